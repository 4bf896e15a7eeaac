namespace Massif.Reb.Protocol;

/// <summary>Times of the total order, in milliseconds.</summary>
public sealed record OrderOptions
{
    /// <summary>Gets the epoch; every signed statement names it.</summary>
    public uint Epoch { get; init; } = 1;

    /// <summary>Gets the number of nodes in the domain description, of which a report can name faults.</summary>
    public int Nodes { get; init; }

    /// <summary>Gets whether replicas may make statements (T15), which requires feature level 2.</summary>
    public bool HasStatements { get; init; }

    /// <summary>
    /// Gets the least time between the first reports for two cuts (T1). Each cut costs every replica about ten signature checks, so more
    /// cuts cost throughput.
    /// </summary>
    public int BetweenCutsMs { get; init; } = 25;

    /// <summary>Gets the least time between two cuts under heavy load, while only bulk batches wait for one (T1).</summary>
    public int BetweenBulkCutsMs { get; init; } = 50;

    /// <summary>Gets whether urgent batches get a cut of their own directly after a heavy one (T1).</summary>
    public bool HasUrgentCuts { get; init; }

    /// <summary>
    /// Gets how far an unsynchronized clock may be ahead of the derived time and still be used (T9). It is below
    /// <see cref="WithoutQuorumMs"/>, so that a replica that sees a deadline too early does not change views alone.
    /// </summary>
    public int ClockLeadMaxMs { get; init; } = 5_000;

    /// <summary>Gets after what time everything for the cut under way is said again (T7).</summary>
    public int RepeatMs { get; init; } = 300;

    /// <summary>Gets the first time-out of a view (T5).</summary>
    public int ViewMinMs { get; init; } = 250;

    /// <summary>Gets the longest time-out of a view (T5).</summary>
    public int ViewMaxMs { get; init; } = 4_000;

    /// <summary>Gets the longest time-out that a cut begins with (T5).</summary>
    public int FirstViewMaxMs { get; init; } = 2_000;

    /// <summary>Gets after what time a view ends for which too few replicas are there (T4).</summary>
    public int WithoutQuorumMs { get; init; } = 8_000;

    /// <summary>
    /// Gets how many decided cuts may wait for their batches. A replica that is further behind takes no decision until it has caught up.
    /// </summary>
    public int WaitingCutsMax { get; init; } = 1_024;
}
