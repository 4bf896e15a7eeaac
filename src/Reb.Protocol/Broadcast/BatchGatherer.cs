using System.Diagnostics.CodeAnalysis;

namespace Massif.Reb.Protocol;

/// <summary>Keeps the bulk batches of edges that send too often, so that they share syncs, votes and cuts (H11).</summary>
/// <remarks>It is local to a replica, and never affects what is decided. To the protocol, it looks like a slow network.</remarks>
/// <typeparam name="T">A batch.</typeparam>
/// <param name="window">The window of the broadcast.</param>
public sealed class BatchGatherer<T>(int window)
{
    /// <summary>The rate that no edge with rounds exceeds for long with few events, for each tenant.</summary>
    public const int BatchesPerSecond = 6;

    /// <summary>With this many bytes, the batches do not wait any longer.</summary>
    public const int MaxBytes = 2 * 1024 * 1024;

    private const int BusyBytes = 32 * 1024, BusyPeriodMilliseconds = Rounds.PeriodMilliseconds / 4;
    private const long Second = 1_000_000_000, SavedNanoseconds = 10 * Second;

    // The batches of edges that keep the pace arrive in this time, and then share their cut with the gathered ones.
    private const long AfterRoundNanoseconds = 10_000_000;

    // An urgent batch waits for the watermarks of the other edges, which their next batches bring.
    private const int AfterUrgentMilliseconds = 25;

    private readonly Dictionary<ushort, long> _paidUntil = [];
    private readonly Queue<T> _batches = [];
    private readonly HashSet<Digest> _digests = [];
    private long _bytes;
    private Instant? _openUntil;

    /// <summary>Gets when <see cref="TryTake"/> returns the batches; null if there are none.</summary>
    public Instant? Due { get; private set; }

    /// <summary>Returns whether a batch is here.</summary>
    public bool Has(in Digest digest) => _digests.Contains(digest);

    /// <summary>Counts a new batch of an edge, and returns whether the edge has exceeded its rate.</summary>
    /// <param name="edge">The edge.</param>
    /// <param name="tenants">The number of tenants whose batches it may send.</param>
    /// <param name="now">The time.</param>
    public bool Exceeds(ushort edge, int tenants, Instant now)
    {
        const long Price = Second / BatchesPerSecond;
        var paid = Math.Max(_paidUntil.GetValueOrDefault(edge, long.MinValue), now.Nanoseconds - SavedNanoseconds);

        // Gathered batches cost too, so that none overtakes them. The debt is small, so that it ends soon after a burst.
        _paidUntil[edge] = Math.Min(paid + (Price / tenants), now.Nanoseconds + (2 * Price));
        return paid > now.Nanoseconds;
    }

    /// <summary>Keeps a batch.</summary>
    /// <param name="batch">The batch.</param>
    /// <param name="digest">Its digest.</param>
    /// <param name="bytes">The length of its payload.</param>
    /// <param name="now">The time.</param>
    /// <param name="wallNanoseconds">The clock, by which all replicas take their batches at the same moment.</param>
    public void Add(T batch, in Digest digest, int bytes, Instant now, long wallNanoseconds)
    {
        _batches.Enqueue(batch);
        _digests.Add(digest);
        _bytes += bytes;
        var period = _bytes >= BusyBytes ? BusyPeriodMilliseconds : Rounds.PeriodMilliseconds;
        var isFull = _bytes >= MaxBytes || _batches.Count >= window / 2;
        var wait = isFull || now < _openUntil ? 0 : Rounds.Until(wallNanoseconds - AfterRoundNanoseconds, period);
        Due = Instant.Earlier(Due, new Instant(now.Nanoseconds + wait));
    }

    /// <summary>The replica takes another batch at once. Those here share its syncs and its cut, so none is overtaken.</summary>
    public void OnPassed(StreamClass kind, Instant now)
    {
        if (kind == StreamClass.Urgent) _openUntil = now.PlusMilliseconds(AfterUrgentMilliseconds);
        if (Due is not null) Due = now;
    }

    /// <summary>Returns the oldest batch, once they are due.</summary>
    public bool TryTake(Instant now, [MaybeNullWhen(false)] out T batch)
    {
        batch = default;
        if (!(Due <= now)) return false;
        if (_batches.TryDequeue(out batch)) return true;
        _digests.Clear();
        (_bytes, Due) = (0, null);
        return false;
    }
}
