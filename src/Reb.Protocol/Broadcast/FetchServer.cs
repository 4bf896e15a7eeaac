namespace Massif.Reb.Protocol;

/// <summary>
/// Limits how much a peer can make this replica read and send. For FETCH: one reply per (peer, instance) and RTO, and a byte rate
/// (R7). For announcements: a number of digests of delivered batches per second (R9).
/// </summary>
internal sealed class FetchServer
{
    private const int Remembered = 1_024;

    private readonly BroadcastOptions _options;
    private readonly Reply[][] _replies;
    private readonly RateCredit[] _bytes;
    private readonly RateCredit[] _digests;

    public FetchServer(int replicas, BroadcastOptions options)
    {
        _options = options;
        _replies = new Reply[replicas][];
        _bytes = new RateCredit[replicas];
        _digests = new RateCredit[replicas];
        Array.Fill(_bytes, new(options.FetchBytesPerSecond));
        Array.Fill(_digests, new(options.DigestsPerSecond));
    }

    /// <summary>
    /// Returns whether a reply of this cost in bytes may be sent now, and if so charges it. At most the amount of one second is
    /// charged.
    /// </summary>
    public bool Allow(ReplicaId to, in InstanceId instance, int bytes, Instant now)
    {
        ref var last = ref SlotOf(to.Index, instance);
        if (last.Instance == instance && now < last.Until) return false;
        if (!Allow(to, bytes, now)) return false;
        last = new(instance, now.PlusMilliseconds(_options.RtoMs));
        return true;
    }

    /// <summary>The same for a reply that a correct peer may need twice within an RTO: only the byte rate limits it.</summary>
    public bool Allow(ReplicaId to, int bytes, Instant now)
    {
        bytes = Math.Min(bytes, _options.FetchBytesPerSecond);
        ref var credit = ref _bytes[to.Index];
        credit.Refill(now);
        if (credit.Left < bytes) return false;
        credit.Left -= bytes;
        return true;
    }

    /// <summary>Charges bytes of a reply whose length was not known before. Later replies wait until the rate has covered them.</summary>
    public void Charge(ReplicaId to, int bytes) => _bytes[to.Index].Left -= bytes;

    /// <summary>Returns how many of the wanted digests may be announced to a peer now, and charges them.</summary>
    public int AllowDigests(ReplicaId to, int wanted, Instant now)
    {
        ref var credit = ref _digests[to.Index];
        credit.Refill(now);
        var allowed = (int)Math.Min(wanted, credit.Left);
        credit.Left -= allowed;
        return allowed;
    }

    /// <summary>Uses a table of fixed size. A collision removes the older reply, which costs at most one additional reply.</summary>
    private ref Reply SlotOf(int peer, in InstanceId instance)
    {
        var table = _replies[peer] ??= new Reply[Remembered];
        var stream = ((ulong)instance.Stream.Source << 1) | (ulong)instance.Stream.Class;
        var hash = (instance.Seq + (instance.IncarnationNumber * 31) + (stream * 977)) * 0x9E3779B97F4A7C15;
        return ref table[(int)(hash >> 54)];
    }

    private readonly record struct Reply(InstanceId Instance, Instant Until);
}
