namespace Massif.Reb.Protocol;

/// <summary>Decides how much credit a replica gives to each edge, based on how far its archive lags (R15).</summary>
/// <remarks>
/// The journal retains at least 7/8 of its limit. The budget is at most half of it, which leaves room for credit that was granted earlier,
/// for the batch by which each edge may exceed its credit, and for urgent batches.
/// </remarks>
public sealed class ArchiveBudget
{
    private const int CreditShare = 8;

    private readonly int _edges;

    /// <summary>Creates the budget of a replica.</summary>
    /// <param name="journalLimitBytes">The size limit of its journal.</param>
    /// <param name="edges">The number of edges in the domain.</param>
    /// <param name="batchBytesMax">The maximum length of a payload.</param>
    public ArchiveBudget(long journalLimitBytes, int edges, int batchBytesMax)
    {
        _edges = Math.Max(1, edges);
        var overshoot = (long)_edges * batchBytesMax;
        Bytes = Math.Max(journalLimitBytes / 4, (journalLimitBytes / 2) - overshoot);
        SafeJournalBytes = 4 * overshoot;
    }

    /// <summary>Gets the lag in journal bytes at which the credit is zero.</summary>
    public long Bytes { get; }

    /// <summary>Gets the smallest journal limit that has room for one batch of every edge beyond its credit.</summary>
    public long SafeJournalBytes { get; }

    /// <summary>Returns the credit of one edge in bytes. It is constant up to 7/8 of the budget, and then falls linearly.</summary>
    public long CreditAt(long lagBytes) => Math.Clamp(Bytes - lagBytes, 0, Bytes / CreditShare) / _edges;

    /// <summary>Returns whether a lag reduces the credit.</summary>
    public bool IsLimiting(long lagBytes) => CreditAt(lagBytes) < CreditAt(0);
}
