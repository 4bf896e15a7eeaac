namespace Massif.Cep;

/// <summary>Limits of the engine's memory. They affect the alarms, so they must be equal at all replicas.</summary>
/// <remarks>
/// A table has the state of one rule. At its limit it removes a quarter: the events that arrived first, of the edges that have the most.
/// It counts what it removed. An alarm is exact unless an event that is at most w older than its window was removed.
/// <see cref="RuleSet.StateBytesMax"/> returns the memory.
/// </remarks>
public sealed record CorrelationLimits
{
    /// <summary>For how long a key keeps its history for late events, in nanoseconds: 24 hours.</summary>
    public const long LatenessMax = 24 * 3_600 * 1_000_000_000L;

    /// <summary>
    /// How long after its window a rule still waits for an event, in nanoseconds: 5 s. An event can be agreed seconds after its time,
    /// because it waits in its edge until the batch is closed.
    /// </summary>
    public const long AnswerDelayNanoseconds = 5_000_000_000;

    /// <summary>
    /// Whether live events count at their arrival, and replayed ones in separate tables for each edge, as below feature level 5.
    /// </summary>
    public bool CountsByArrival { get; init; }

    /// <summary>Most keys of a table. Default 100,000.</summary>
    public int Keys { get; init; } = 100_000;

    /// <summary>Most events in a table, over all keys. Default 262,144.</summary>
    public int Occurrences { get; init; } = 262_144;

    /// <summary>
    /// Most events of one key; at the limit the oldest quarter is removed. Default 8,192: the remaining 6,144 are still enough for
    /// <see cref="RuleDefinition.ThresholdMax"/>, and to insert a late event moves at most 330 kB.
    /// </summary>
    public int OccurrencesPerKey { get; init; } = 8_192;

    /// <summary>
    /// Most events or values of one key, where a rule looks at all of them at each event: for distinct values, sequences, averages.
    /// </summary>
    public const int TestedPerKey = 1_024;

    /// <summary>
    /// Most bytes of keys and events in all tables together. Above it, a quarter goes: the oldest events of the edges that have the most,
    /// and of these in the tables where they have the most. Default 64 MiB.
    /// </summary>
    public long BytesInAll { get; init; } = 64 * 1024 * 1024;

    /// <summary>
    /// Most streams of one edge with a stored seq; above the limit, the one without a batch for the longest time is removed. Default 16: a
    /// correct edge has one incarnation in each of two classes, and perhaps late batches of the previous ones. If a batch of a removed
    /// stream is repeated, it is counted again.
    /// </summary>
    public int StreamsPerEdge { get; init; } = 16;

    /// <summary>Maximum bytes of the cases of all processes together; above it, a quarter is evicted. Default 48 MiB.</summary>
    public long InstanceBytes { get; init; } = 48 * 1024 * 1024;

    /// <summary>Most alarms whose attacks may still go on; above it, a quarter ends. Default 50,000.</summary>
    public int OpenAlarms { get; init; } = Cep.OpenAlarms.Most;

    /// <summary>Most event ids in an alarm; further events are only counted. Default 1,024: an alarm stays below 20 kB.</summary>
    public int EventsPerAlarm { get; init; } = 1_024;
}
