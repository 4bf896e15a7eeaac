namespace Massif.Reb.Protocol.Tests.Forwarding;

/// <summary>The gateway: its core, the items that it holds, and a destination that writes one block after the other.</summary>
internal sealed class ForwardingGateway : IForwardingReceiverEffects
{
    private readonly ForwardingWorld _world;
    private readonly HashSet<(ulong Position, Digest Digest)> _held = [];
    private ulong _next = 1; // What must come next in this life.
    private ulong _life = 1;
    private bool _isWriting;
    private Instant _movedAt;

    public ForwardingGateway(ForwardingWorld world)
    {
        (_world, _movedAt) = (world, world.Now);
        Core = NewCore();
    }

    public ForwardingReceiver Core { get; private set; }

    /// <summary>Gets the highest position that the destination has written.</summary>
    public ulong Written { get; private set; }

    public bool IsDown { get; private set; }

    /// <summary>Gets or sets how long the destination takes for a block, in microseconds.</summary>
    public int WriteTime { get; set; } = 500;

    /// <summary>Gets or sets whether the destination writes nothing.</summary>
    public bool IsStuck { get; set; }

    /// <summary>Gets or sets when the line of the gateway is free again, in nanoseconds.</summary>
    public long LineFreeAt { get; set; }

    /// <summary>Gets the positions that no replica had any more.</summary>
    public List<(ulong From, ulong To)> Gaps { get; } = [];

    /// <summary>Gets the number of turns, each of which costs the host some work.</summary>
    public int Turns { get; private set; }

    /// <summary>Gets the number of items that it holds.</summary>
    public int Held => _held.Count;

    /// <summary>Gets the number of items that arrived.</summary>
    public int Items { get; private set; }

    /// <summary>Gets the longest time without a new position, in milliseconds.</summary>
    public double LongestWait { get; private set; }

    public void Step()
    {
        if (IsDown) return;
        Turns++;
        Core.Advance(_world.Now, this);
        Write();
        Assert.True(Core.NextDeadline > _world.Now, "The deadline of the gateway has passed.");
        var core = Core;
        _world.At(Core.NextDeadline.Nanoseconds, () =>
        {
            if (core == Core && Core.NextDeadline <= _world.Now) Step();
        });
    }

    public void Stop()
    {
        IsDown = true;
        foreach (var replica in _world.Replicas) replica.Link.Close();
    }

    /// <summary>Starts with what is written, or with an older copy of that state.</summary>
    public void Start(ulong written)
    {
        _held.Clear();
        (_life, Written, _next, _isWriting, IsDown) = (_life + 1, written, written + 1, false, false);
        Core = NewCore();
        foreach (var replica in _world.Replicas) replica.Link.Open();
        Step();
    }

    public void OnLink(ReplicaId replica, bool isUp)
    {
        if (IsDown) return;
        Core.OnLink(replica, isUp);
        Step();
    }

    public void OnDigests(ReplicaId from, ulong first, Digest[] digests)
    {
        if (IsDown) return;
        Core.OnDigests(from, first, digests);
        Step();
    }

    public void OnItem(ReplicaId from, ulong position, Digest digest)
    {
        if (IsDown) return;
        Items++;
        if (Core.OnItem(from, position, digest) == Verdict.Accepted) Assert.True(_held.Add((position, digest)), "An item is held twice.");
        Assert.True(_held.Count <= _world.Options.Payloads * _world.Quorums.OneCorrect, $"{_held.Count} items are held.");
        Step();
    }

    public void OnGone(ReplicaId from, ulong low)
    {
        if (IsDown) return;
        Core.OnGone(from, low, _world.Now);
        Step();
    }

    public void Deliver(ulong position, in Digest digest)
    {
        Assert.Contains((position, digest), _held);
        Take(position, digest);
    }

    public void Skip(ulong position) => Take(position, default);

    public void ReportGap(ulong from, ulong to)
    {
        Assert.Equal(_next, from);
        Assert.True(to >= from, $"A gap from {from} to {to}.");
        _world.Trace($"{from} to {to} are gone");
        for (var position = from; position <= to; position++)
            Assert.False(IsWithinReach(position), $"{position} is skipped although it is within reach.");
        Gaps.Add((from, to));
        _held.Clear();
        Moved(to);
    }

    public void Forget(ulong position) => _held.RemoveWhere(item => item.Position == position);

    public void SendFetch(ReplicaId to, ulong from)
    {
        if (from > 0) _world.Trace($"asks {to} to forward from {from}");
        var replica = _world.Replicas[to.Index];
        replica.Ask(from, () => replica.Core.OnFetch(from, replica.Head, replica));
    }

    public void SendFind(ReplicaId to, ulong from)
    {
        _world.Trace($"asks {to} what it has from {from} on");
        var replica = _world.Replicas[to.Index];
        replica.Ask(from, () => replica.Core.OnFind(from, replica.Head, replica));
    }

    public void SendQuestion(ulong from)
    {
        _world.Trace($"asks all for digests from {from}");
        foreach (var replica in _world.Replicas)
            replica.Ask(from, () => replica.Core.OnQuestion(from, replica.Head, replica));
    }

    public void SendAck(ulong position)
    {
        Assert.Equal(Written, position);
        var life = _life;
        foreach (var replica in _world.Replicas)
            replica.Link.ToReplica(() => Assert.True(replica.Core.OnAck(life, position, _world.Now)));
    }

    private ForwardingReceiver NewCore() => new(_world.Quorums, 1, 1, _world.Options, Written);

    private void Take(ulong position, Digest digest)
    {
        Assert.Equal(_next, position);
        Assert.Equal(ForwardingWorld.ItemAt(position), digest);
        Moved(position);
    }

    private void Moved(ulong position)
    {
        _world.Moved(_next, position);
        _next = position + 1;
        LongestWait = Math.Max(LongestWait, (_world.Now.Nanoseconds - _movedAt.Nanoseconds) / 1e6);
        _movedAt = _world.Now;
    }

    private void Write()
    {
        if (_isWriting || IsStuck || Core.Taken == Written) return;
        var (core, position) = (Core, Core.Taken);
        _isWriting = true;
        _world.After(WriteTime, () =>
        {
            if (core != Core || IsDown) return;
            (Written, _isWriting) = (position, false);
            Core.OnWritten(position);
            Step();
        });
    }

    /// <summary>
    /// Returns whether a correct replica has had the item, and f + 1 the digest, without a fault for the whole time-out. A replica that has
    /// deleted items twice in this time may have been missed.
    /// </summary>
    private bool IsWithinReach(ulong position)
    {
        var since = _world.Now.PlusMilliseconds(-_world.Options.GapMs);
        var reachable = _world.Replicas.Where(replica =>
            !replica.IsByzantine && !replica.IsFrozen && replica.Link.IsUp && replica.Head >= position && replica.ReachableSince <= since
            && !(replica.LastButOneDeletion?.PlusMilliseconds(_world.Options.GapMs) > since)).ToList();
        return reachable.Any(replica => replica.HasItem(position))
            && reachable.Count(replica => replica.HasDigest(position)) >= _world.Quorums.OneCorrect;
    }
}
