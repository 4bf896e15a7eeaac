namespace Massif.Reb.Protocol;

/// <summary>The constants of forwarding: from the replicas to a gateway.</summary>
public sealed record ForwardingOptions
{
    /// <summary>Gets the number of positions that one replica forwards before the next one does (F1).</summary>
    public int Block { get; init; } = 1_024;

    /// <summary>Gets how many positions above the acknowledged one may be on their way with their payload (F3).</summary>
    public int Payloads { get; init; } = 64;

    /// <summary>Gets how many positions above the acknowledged one are attested.</summary>
    public int Window { get; init; } = 256;

    /// <summary>
    /// Gets the first time-out in milliseconds. A forwarder must send a quarter of <see cref="Payloads"/> in this time. For digests it
    /// doubles with each attempt.
    /// </summary>
    public int TimeOutMs { get; init; } = 100;

    /// <summary>Gets the longest time-out in milliseconds.</summary>
    public int TimeOutMaxMs { get; init; } = 1_600;

    /// <summary>Gets after what time a gateway acknowledges again although nothing changed, in milliseconds (F5).</summary>
    public int AckMs { get; init; } = 1_000;

    /// <summary>
    /// Gets the longest such time, in milliseconds. It doubles while nothing is to be written, because each time wakes all replicas.
    /// </summary>
    public int AckMaxMs { get; init; } = 16_000;

    /// <summary>Gets how long a gateway waits for a replica in a series of gaps, in milliseconds (F7).</summary>
    public int GapMs { get; init; } = 10_000;

    /// <summary>Gets how long a forwarder that stalled or lied is passed over, in milliseconds.</summary>
    public int SuspicionMs { get; init; } = 30_000;

    /// <summary>Returns the time-out of an attempt in milliseconds; the first is 0.</summary>
    internal int TimeOutFor(int attempt) => (int)Math.Min(TimeOutMaxMs, (long)TimeOutMs << Math.Min(attempt, 10));
}

/// <summary>
/// The order in which replicas forward a block of an output: rendezvous hashing, so that the work is shared and everybody knows whose
/// turn it is (F1).
/// </summary>
public static class ForwardingRanks
{
    /// <summary>Returns the replicas in their order for the block of a position. The first forwards, 2f + k + 1 attest.</summary>
    /// <param name="quorums">The group.</param>
    /// <param name="epoch">The epoch.</param>
    /// <param name="output">The number of the output.</param>
    /// <param name="block">The number of the block.</param>
    public static ReplicaId[] Of(Quorums quorums, uint epoch, uint output, ulong block)
    {
        var ranks = new ReplicaId[quorums.Replicas];
        var keys = new ulong[ranks.Length];
        for (byte i = 0; i < ranks.Length; i++)
            (ranks[i], keys[i]) = (new(i), Mix(Mix(Mix(Mix(epoch) ^ output) ^ block) ^ i));
        Array.Sort(keys, ranks);
        return ranks;
    }

    // The finaliser of SplitMix64 (Steele, Lea, Flood 2014).
    private static ulong Mix(ulong value)
    {
        value += 0x9E3779B97F4A7C15;
        value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9;
        value = (value ^ (value >> 27)) * 0x94D049BB133111EB;
        return value ^ (value >> 31);
    }
}
