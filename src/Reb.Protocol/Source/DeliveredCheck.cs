namespace Massif.Reb.Protocol;

/// <summary>
/// Finds out which batches of an incarnation that ends the replicas have delivered (R0). The others are published again in the next one.
/// </summary>
/// <remarks>
/// That the replicas have delivered as many batches is no proof: if two machines ran with copies of one spool, these can be the batches of
/// the other one. So a batch counts as delivered when f + 1 replicas have it with the same digest. What cannot be found out in time counts
/// as not delivered, because an event that comes twice is better than none.
/// </remarks>
/// <param name="quorums">The replicas.</param>
/// <param name="first">The first batch.</param>
/// <param name="last">The last batch; less than the first one if there is none.</param>
/// <param name="most">Most batches in one question.</param>
/// <param name="now">The time.</param>
public sealed class DeliveredCheck(Quorums quorums, ulong first, ulong last, int most, Instant now)
{
    /// <summary>After this time, in milliseconds, a question is sent again.</summary>
    public const int RepeatMs = 200;

    /// <summary>For this time, in milliseconds, replicas may still deliver what is on its way.</summary>
    public const int LateMs = 500;

    /// <summary>After this time without enough answers, in milliseconds, nothing more is asked.</summary>
    public const int SilentMs = 5_000;

    private readonly Instant _begin = now;
    private readonly Dictionary<ulong, ReplicaSet> _have = [];
    private readonly List<ulong> _missing = [];
    private ReplicaSet _answered;
    private Instant _since = now;
    private Instant? _repeat;

    /// <summary>Gets the first batch of the present question.</summary>
    public ulong First { get; private set; } = first;

    /// <summary>Gets its last batch.</summary>
    public ulong Last => Math.Min(last, First + (ulong)most - 1);

    /// <summary>Gets the last batch of all.</summary>
    public ulong End => last;

    /// <summary>Gets whether everything is known that can be known.</summary>
    public bool IsDone => First > last;

    /// <summary>Gets the batches that are not known to be delivered, in order.</summary>
    public IReadOnlyList<ulong> Missing => _missing;

    /// <summary>Gets when <see cref="MustAsk"/> is due.</summary>
    public Instant? Due => IsDone ? null : _repeat ?? _since;

    /// <summary>A replica answers the present question.</summary>
    /// <param name="from">The replica.</param>
    /// <param name="delivered">The batches that it has delivered with the same digest.</param>
    public void OnAnswer(ReplicaId from, IEnumerable<ulong> delivered)
    {
        _answered = _answered.With(from);
        foreach (var seq in delivered) _have[seq] = _have.GetValueOrDefault(seq).With(from);
    }

    /// <summary>Looks at the answers, and returns whether to ask for <see cref="First"/> to <see cref="Last"/> now.</summary>
    /// <param name="isLinked">Whether enough replicas can be reached. Otherwise the time does not count, as nothing could be sent.</param>
    /// <param name="now">The time.</param>
    public bool MustAsk(bool isLinked, Instant now)
    {
        if (!isLinked) _since = now;
        var isSilent = now >= _since.PlusMilliseconds(SilentMs);
        while (!IsDone && (isSilent || IsAnswered(now))) GoOn(now);
        if (IsDone || (_repeat is { } next && now < next)) return false;
        _repeat = now.PlusMilliseconds(RepeatMs);
        return isLinked;
    }

    private bool IsAnswered(Instant now)
    {
        if (_answered.Count >= quorums.Available && now >= _begin.PlusMilliseconds(LateMs)) return true;
        for (var seq = First; seq <= Last; seq++)
            if (!IsDelivered(seq)) return false;
        return true;
    }

    private bool IsDelivered(ulong seq) => _have.GetValueOrDefault(seq).Count >= quorums.OneCorrect;

    private void GoOn(Instant now)
    {
        var next = Last + 1;
        for (var seq = First; seq < next; seq++)
            if (!IsDelivered(seq)) _missing.Add(seq);
        _have.Clear();
        (First, _answered, _since, _repeat) = (next, default, now, null);
    }
}
