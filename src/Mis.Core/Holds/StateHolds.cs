using Massif.Archive;
using Massif.Contracts;

namespace Massif.Mis.Core;

/// <summary>Gives an archive the holds of a replicated state.</summary>
/// <param name="read">Returns the holds, which are immutable.</param>
/// <param name="confirm">See <see cref="StateConfirmation.Confirm"/>.</param>
internal sealed class StateHolds(Func<HoldsResponse> read, Func<bool> confirm) : IArchiveHolds
{
    public IReadOnlyList<HeldPeriod> Current =>
        [.. read().Holds.Where(hold => hold.RemovedTenant is null)
            .Select(hold => new HeldPeriod(hold.Channel, hold.Since, hold.Until))];

    public bool Confirm() => confirm();
}
