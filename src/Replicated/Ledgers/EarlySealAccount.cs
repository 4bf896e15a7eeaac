using Massif.Reb.Kernel;

namespace Massif.Replicated.Ledgers;

/// <summary>Limits how often readers can close a block early. Times are agreed time in nanoseconds.</summary>
/// <param name="LastAt">When the last block was closed on request, or is due to be.</param>
/// <param name="FullAt">When the token bucket is full again.</param>
/// <param name="IsPending">Whether that block is still open.</param>
public sealed record EarlySealAccount(long LastAt, long FullAt, bool IsPending)
{
    /// <summary>The least time between two early seals. Each takes cuts, which compete with those for events.</summary>
    public const long Interval = 200_000_000;

    /// <summary>How many early seals can follow each other at that rate.</summary>
    public const int Burst = 60;

    /// <summary>The time in which one more is gained. Seals are permanent, and this adds at most 40% to those of a busy domain.</summary>
    public const long Cost = 5_000_000_000;

    /// <summary>Gets the account of a ledger that has had no request.</summary>
    internal static EarlySealAccount Unused { get; } = new(0, 0, IsPending: false);

    /// <summary>Gets when the next block may close early (ES2, ES3).</summary>
    internal long NextAt => Math.Max(LastAt + Interval, FullAt - ((Burst - 1) * Cost));

    /// <summary>Returns the account after a request has moved the end of the open block to a time.</summary>
    internal EarlySealAccount Charge(long closesAt) => new(closesAt, Math.Max(FullAt, closesAt) + Cost, IsPending: true);

    /// <summary>Returns the account after a seal. The cut of an early one can be later than planned.</summary>
    internal EarlySealAccount AfterSeal(long time) => IsPending ? this with { LastAt = time, IsPending = false } : this;

    internal EarlySealAccount After(TimeReset reset) => this with { LastAt = reset.Move(LastAt), FullAt = reset.Move(FullAt) };
}
