namespace Massif.Reb.Protocol;

/// <summary>
/// The time of the replicas, as an edge knows it without believing any single one (K3). The error is at most the time of the answer.
/// </summary>
/// <remarks>
/// Of 2f + 1 answers at least f + 1 are from correct replicas. The (f + 1)-th highest is therefore neither later than all correct clocks
/// nor earlier than all of them.
/// </remarks>
/// <param name="quorums">The quorums of the replicas.</param>
/// <param name="before">The clock of the epoch before, which counts until there are answers; null if there is none.</param>
public sealed class AgreedClock(Quorums quorums, AgreedClock? before = null)
{
    /// <summary>An answer that comes later is not used, in milliseconds.</summary>
    public const int AnswerMs = 5_000;

    private readonly (long Time, Instant At)?[] _answers = new (long, Instant)?[quorums.Replicas];
    private ulong _question;
    private Instant _asked;
    private (long Time, Instant At)? _known = before?._known;

    /// <summary>Gets whether enough replicas have ever answered.</summary>
    public bool IsKnown => _known is not null;

    /// <summary>
    /// Gets the result of the first quorum of answers to the latest question; null before it. A late answer cannot lengthen its round trip.
    /// </summary>
    public ClockSample? Sample { get; private set; }

    /// <summary>Begins to collect answers to a new question.</summary>
    public void Ask(ulong question, Instant now)
    {
        (_question, _asked, Sample) = (question, now, null);
        Array.Clear(_answers);
    }

    /// <summary>A replica answers with its clock, nanoseconds since 1970 UTC. Returns whether the time is known better now.</summary>
    public bool OnAnswer(ReplicaId from, ulong question, long time, Instant now)
    {
        // Before 2262, so that no sum below overflows.
        if (question != _question || question == 0 || now > _asked.PlusMilliseconds(AnswerMs) || time is < 0 or > long.MaxValue / 2)
            return false;
        _answers[from.Index] ??= (time, now);
        var times = _answers.Where(one => one is not null).Select(one => one!.Value.Time + (now.Nanoseconds - one.Value.At.Nanoseconds))
            .OrderDescending().ToList();
        if (times.Count < quorums.CorrectMajority) return false;
        _known = (times[quorums.Faults], now);
        Sample ??= new(_known.Value.Time, now.Nanoseconds - _asked.Nanoseconds);
        return true;
    }

    /// <summary>Returns the time now, nanoseconds since 1970 UTC.</summary>
    /// <param name="now">The monotonic time.</param>
    /// <param name="own">The edge's own clock, which counts only before the first answers.</param>
    public long Read(Instant now, long own) => _known is { } known ? known.Time + (now.Nanoseconds - known.At.Nanoseconds) : own;
}
