using Massif.Client;

namespace Massif.WebConsole;

/// <summary>What the console knows of the domain, the same for all browsers.</summary>
/// <param name="StaleAfter">The age from which it counts as old.</param>
internal sealed record DomainNow(TimeSpan StaleAfter)
{
    /// <summary>Gets the last status that f + 1 replicas answered; null before the first.</summary>
    public DomainStatus? Status { get; init; }

    /// <summary>Gets when that was; null before the first.</summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>Gets whether fewer than f + 1 replicas answered the last question. What is known is then from before.</summary>
    public bool IsUnreached { get; init; }

    /// <summary>Gets the state of each replica at the last question, answered or not.</summary>
    public IReadOnlyList<ReplicaStatus> Replicas { get; init; } = [];

    /// <summary>Gets the alarms; null until they are known. The same object changes with every new alarm.</summary>
    public AlarmIndex? Alarms { get; init; }

    /// <summary>Gets what the replicas said last about alarms; null until then. It lists only those that were new.</summary>
    public AlarmList? AlarmNews { get; init; }

    /// <summary>Gets the events per second at the last questions, oldest first.</summary>
    public IReadOnlyList<RatePoint> Rates { get; init; } = [];

    /// <summary>Gets the recent throughput and backlog of the outputs.</summary>
    public OutputHistory OutputHistory { get; init; } = OutputHistory.Empty;

    /// <summary>
    /// Gets whether it is for a visitor who sees some channels only. Then all numbers of events are 0, and outputs are left out: neither
    /// can be divided by channel.
    /// </summary>
    public bool IsLimited { get; init; }

    /// <summary>Gets what is wrong, the worst first.</summary>
    public IReadOnlyList<Finding> Findings { get; init; } = [];

    /// <summary>Returns whether the last answer is old.</summary>
    public bool IsOld(DateTimeOffset now) => At is { } at && now - at > StaleAfter;
}

/// <summary>The events per second between two questions.</summary>
/// <param name="Time">Time of the second one.</param>
/// <param name="PerSecond">Events per second.</param>
public sealed record RatePoint(DateTimeOffset Time, double PerSecond);
