using Massif.Archive;
using Massif.Contracts;
using Massif.Events;

namespace Massif.Mis.Core;

/// <summary>Gives an archive the holds of a replicated state, and what its open cases keep.</summary>
/// <param name="read">Returns the holds, which are immutable.</param>
/// <param name="confirm">See <see cref="StateConfirmation.Confirm"/>.</param>
internal sealed class StateHolds(Func<HoldsResponse> read, Func<bool> confirm) : IArchiveHolds
{
    /// <summary>Gets the function that returns when the events arrived that are attached to open cases.</summary>
    public Func<IReadOnlyList<TimeBounds>> ReadAttached { get; init; } = static () => [];

    public IReadOnlyList<HeldPeriod> Current =>
    [
        .. read().Holds.Where(hold => hold.RemovedTenant is null).Select(hold => new HeldPeriod(hold.Channel, hold.Since, hold.Until)),
        .. ReadAttached().Select(times => new HeldPeriod(null, TimeOf(times.First), TimeOf(times.Last).AddTicks(1))),
    ];

    public bool Confirm() => confirm();

    private static DateTimeOffset TimeOf(long time) => DateTimeOffset.UnixEpoch.AddTicks(time / TimeSpan.NanosecondsPerTick);
}
