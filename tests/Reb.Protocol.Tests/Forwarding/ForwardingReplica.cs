namespace Massif.Reb.Protocol.Tests.Forwarding;

/// <summary>What a Byzantine replica does. It can do several things at once.</summary>
[Flags]
internal enum Lies
{
    None = 0,

    /// <summary>It sends neither items nor digests.</summary>
    Silence = 1,

    /// <summary>It names the digests of forged items, and names them twice.</summary>
    Digests = 2,

    /// <summary>It sends forged items.</summary>
    Items = 4,

    /// <summary>It says that it has deleted what it has.</summary>
    Gone = 8,

    /// <summary>It sends an item only now and then.</summary>
    Slowness = 16,

    /// <summary>It sends no items; everything else is right.</summary>
    NoItems = 32,
}

/// <summary>One replica: its core, and the items and digests that it still has.</summary>
internal sealed class ForwardingReplica : IForwardingSenderEffects
{
    private readonly ForwardingWorld _world;
    private readonly List<Action> _waiting = [];
    private bool _isFrozen;
    private long _slowUntil;
    private RateCredit _questions = new(20);

    public ForwardingReplica(ForwardingWorld world, ReplicaId id)
    {
        (_world, Id, Link) = (world, id, new(world, this));
        Core = NewCore();
    }

    public ReplicaId Id { get; }

    public ForwardingLink Link { get; }

    public ForwardingSender Core { get; private set; }

    /// <summary>Gets the highest position that it has.</summary>
    public ulong Head { get; private set; }

    /// <summary>Gets the lowest item that it still has.</summary>
    public ulong Low { get; private set; } = 1;

    /// <summary>Gets the lowest position whose digest it still has.</summary>
    public ulong LowDigest { get; private set; } = 1;

    /// <summary>Gets the positions above <see cref="Low"/> that retention has deleted out of order.</summary>
    public HashSet<ulong> Holes { get; } = [];

    /// <summary>Gets or sets whether it ignores more than 20 questions a second, as a core does.</summary>
    public bool LimitsQuestions { get; set; }

    /// <summary>Gets the last position that the gateway asked for.</summary>
    public ulong Wanted { get; private set; }

    public bool IsDown { get; private set; }

    public bool IsByzantine { get; set; }

    public Lies Lies { get; set; }

    /// <summary>Gets or sets how long it waits between two items if it is slow on purpose, in microseconds.</summary>
    public int Pause { get; set; } = 30_000;

    /// <summary>Gets or sets since when every frame between it and the gateway has come through at once.</summary>
    public Instant ReachableSince { get; set; }

    public Instant? LastDeletion { get; private set; }

    public Instant? LastButOneDeletion { get; private set; }

    /// <summary>Gets the number of turns, each of which costs the host some work.</summary>
    public int Turns { get; private set; }

    /// <summary>Gets or sets whether it stands still. What arrives waits until it goes on.</summary>
    public bool IsFrozen
    {
        get => _isFrozen;
        set
        {
            _isFrozen = value;
            ReachableSince = _world.Now;
            if (value) return;
            foreach (var input in _waiting.ToList()) input();
            _waiting.Clear();
            Step();
        }
    }

    public void Publish(ulong head) => Take(() => Head = Math.Max(Head, head));

    /// <summary>Retention deletes the items below a position, and their digests unless these are kept for longer.</summary>
    public void Delete(ulong low)
    {
        if (low <= Low) return;
        (Low, LastDeletion, LastButOneDeletion) = (low, _world.Now, LastDeletion);
        if (!_world.KeepsDigests) LowDigest = Low;
    }

    public bool HasItem(ulong position) => position >= Low && !Holes.Contains(position);

    public bool HasDigest(ulong position) => position >= LowDigest && (_world.KeepsDigests || !Holes.Contains(position));

    /// <summary>It has had so many questions that it ignores those of the next 100 ms.</summary>
    public void UseUpQuestions()
    {
        _questions.Refill(_world.Now);
        _questions.Left = -1;
    }

    /// <summary>The gateway sends a question.</summary>
    public void Ask(ulong position, Action answer) => Link.ToReplica(() =>
    {
        _questions.Refill(_world.Now);
        if (LimitsQuestions && _questions.Left <= 0) return;
        _questions.Left--;
        Wanted = position;
        answer();
    });

    public void OnLink()
    {
        ReachableSince = _world.Now;
        if (!IsDown) Take(Core.OnLink);
    }

    /// <summary>It stops, and has forgotten everything but what the gateway said when it starts again.</summary>
    public void Stop()
    {
        Link.Close();
        IsDown = true;
        _waiting.Clear();
        _isFrozen = false;
    }

    public void Start()
    {
        var (life, acked) = (Core.Life, Core.Acked);
        (IsDown, Core) = (false, NewCore());
        Core.Restore(life, acked);
        Link.Open();
    }

    /// <summary>Processes an input, or keeps it while the replica stands still.</summary>
    public void Take(Action input)
    {
        if (_isFrozen)
        {
            _waiting.Add(input);
            return;
        }

        input();
        Step();
    }

    public void SendDigests(ulong first, ulong last)
    {
        Assert.True(first <= last && last <= Head, $"{Id} has no digests from {first} to {last}.");
        if (Lies.HasFlag(Lies.Silence)) return;
        var digests = new Digest[last - first + 1];
        var isForged = Lies.HasFlag(Lies.Digests) && _world.Random.Next(4) > 0;
        for (var i = 0; i < digests.Length; i++)
            digests[i] = isForged ? ForwardingWorld.ForgedAt(first + (ulong)i) : ForwardingWorld.ItemAt(first + (ulong)i);
        if (isForged) Tell(first, digests);
        if (!IsByzantine && !HasDigest(first))
        {
            SendGone(LowFrom(first));
            return;
        }

        Tell(first, [.. digests.TakeWhile((_, i) => IsByzantine || HasDigest(first + (ulong)i))]);
    }

    public bool SendItem(ulong position)
    {
        Assert.True(position <= Head, $"{Id} has no item {position}.");
        if ((Lies & (Lies.Silence | Lies.NoItems)) != 0) return true;
        if (Lies.HasFlag(Lies.Gone) && _world.Random.Next(2) == 0) SendGone(position + (ulong)_world.Random.Next(1, 60));
        var isForged = Lies.HasFlag(Lies.Items) && _world.Random.Next(4) > 0;
        var digest = isForged ? ForwardingWorld.ForgedAt(position) : ForwardingWorld.ItemAt(position);
        if (position < Low) return SendGone(Low);

        // A core reports a hole only when the gateway has come to it.
        if (Holes.Contains(position)) return (position > Core.Acked + 1 && position != Wanted) || SendGone(LowFrom(position));
        if (digest == default) return true;
        if (!Lies.HasFlag(Lies.Slowness)) return Tell(position, digest);
        Later(() => Tell(position, digest));
        return true;
    }

    public void SendLow(ulong position)
    {
        if ((Lies & (Lies.Silence | Lies.NoItems)) != 0) return;
        var low = LowFrom(position);
        // For a deleted position, a core names the same lowest one whichever way it is asked.
        while (HasItem(position) && low <= Head && ForwardingWorld.ItemAt(low) == default) low++;
        if (low > position) SendGone(low);
    }

    private ulong LowFrom(ulong position)
    {
        while (!HasItem(position)) position++;
        return position;
    }

    private ForwardingSender NewCore() => new(Id, _world.Quorums, 1, 1, _world.Options);

    private void Step()
    {
        if (_isFrozen || IsDown) return;
        Turns++;
        Core.Advance(Head, _world.Now, this);
        if (Core.NextDeadline(Head) is not { } due) return;
        Assert.True(due > _world.Now, $"The deadline of {Id} has passed.");
        var core = Core;
        _world.At(due.Nanoseconds, () =>
        {
            if (core == Core && Core.NextDeadline(Head) <= _world.Now) Step();
        });
    }

    private void Later(Action send)
    {
        _slowUntil = Math.Max(_slowUntil, _world.Now.Nanoseconds) + (Pause * 1_000L);
        _world.At(_slowUntil, send);
    }

    private void Tell(ulong first, Digest[] digests) => Link.ToGateway(() => _world.Gateway.OnDigests(Id, first, digests));

    private bool Tell(ulong position, Digest digest) => Link.ItemToGateway(() => _world.Gateway.OnItem(Id, position, digest));

    private bool SendGone(ulong low) => Link.ToGateway(() => _world.Gateway.OnGone(Id, low));
}
