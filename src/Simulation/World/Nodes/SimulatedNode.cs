using System.Numerics;
using System.Runtime.InteropServices;
using Massif.Domain;
using Massif.Mis.Edge.Inputs;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;

namespace Massif.Simulation;

/// <summary>
/// The process of one node: inboxes served in turn as the actor loop serves them, one turn at a time, kills and restarts.
/// </summary>
internal abstract class SimulatedNode
{
    /// <summary>Frames of one neighbour that wait before it is no longer read, as in a node's process.</summary>
    private const int FramesPerNeighbour = 32;

    private const int BurstMax = 64;

    private readonly Queue<EdgeInput>[] _inboxes;
    private readonly bool[] _unread;
    private readonly Prng _turnDelays;
    private readonly Prng _syncDelays;
    private readonly SortedDictionary<uint, SignedText> _received = []; // In its data directory, by the epoch that each leads to.
    private RunEpoch _installed;
    private DescriptionVotes _shown;
    private SignedText? _nextEpoch;
    private int _next;
    private long _plannedAt = long.MaxValue;

    protected SimulatedNode(DomainWorld world, int index)
    {
        (World, Index) = (world, index);
        Prng = world.Fork(FormattableString.Invariant($"node {index}"));
        _turnDelays = Prng.Fork("turns");
        _syncDelays = Prng.Fork("syncs");
        Clock = world.NewClock(Prng.Fork("clock"));
        Disk = new(DomainWorld.DiskBytes, Prng.Fork("disk"), ticket => SyncAsked(ticket));
        _inboxes = [.. Enumerable.Range(0, world.Places + 2).Select(_ => new Queue<EdgeInput>())];
        _unread = new bool[world.Places];
        Epoch = _installed = world.Newest;
        _shown = new(Domain);
    }

    /// <summary>Gets its place in the network.</summary>
    public int Index { get; }

    /// <summary>Gets which node of the domain it is; a stolen machine has another place than its edge.</summary>
    public virtual NodeIndex Node => new((ushort)Index);

    public bool Alive { get; private set; }

    /// <summary>Gets the number of this incarnation; what was planned in an earlier one does not happen.</summary>
    public int Incarnation { get; private set; }

    /// <summary>Gets the epoch in which the process runs.</summary>
    public RunEpoch Epoch { get; private set; }

    /// <summary>Gets the description of that epoch.</summary>
    public DomainDescription Domain => Epoch.Domain;

    /// <summary>Gets since which epoch the keys of this machine count.</summary>
    public uint KeysSince => _installed.SinceOf(Node.Value);

    /// <summary>Gets whether it belongs to the domain as it is now: it was neither removed nor replaced.</summary>
    public bool IsMember => !IsGone && World.Newest.SinceOf(Index) == KeysSince;

    /// <summary>
    /// Gets whether it was removed or replaced, and knows it: it found a description without its keys, and stopped for good.
    /// </summary>
    public bool IsGone { get; private set; }

    /// <summary>Gets whether the machine was stolen, and no new one is installed yet.</summary>
    public bool IsStolen { get; protected set; }

    /// <summary>Gets or sets the start nonce in its handshakes.</summary>
    public ulong StartNonce { get; set; }

    /// <summary>Gets the random stream of this machine, from which its parts fork theirs.</summary>
    public Prng Prng { get; }

    public SimulatedClock Clock { get; }

    public SimulatedDisk Disk { get; }

    /// <summary>Gets or sets by how many nanoseconds each sync that is requested from now on takes longer.</summary>
    public long SyncStall { get; set; }

    protected DomainWorld World { get; }

    protected Queue<EdgeInput> Collectors => _inboxes[^1];

    /// <summary>Gets the next deadline of the host.</summary>
    protected abstract Instant? NextDeadline { get; }

    /// <summary>Makes the host from what the disk holds.</summary>
    public void Start(long connectWithin)
    {
        Invariant.Holds(!Alive);
        if (IsStolen) return;
        Enter(_received.Count > 0 && _received.Last() is var (number, newest) && number > _installed.Domain.Epoch
            ? World.Kit.EpochOf(newest)
            : _installed);
        if (IsGone) return; // The node was removed or replaced.
        Alive = true;
        Incarnation++;
        Disk.SyncAll(); // A process that opens its files makes durable what it reads.
        World.Trace.Add(0x500, Index, (ulong)Incarnation, 0);
        if (World.Trace.IsRead) World.Trace.Write($"{Name} starts, incarnation {Incarnation}");
        Open(Clock.Read());
        World.Network.Start(Index, connectWithin);
        PlanNext();
    }

    /// <summary>kill -9, or the power goes: nothing but what the disk keeps survives.</summary>
    public virtual void Kill(bool power)
    {
        if (!Alive) return;
        World.Trace.Add(0x501, Index, (ulong)Incarnation, power ? 1UL : 0);
        if (World.Trace.IsRead) World.Trace.Write($"{Name} {(power ? "loses power" : "is killed")}");
        Alive = false;
        _nextEpoch = null;
        Drop();
        foreach (var inbox in _inboxes) inbox.Clear();
        for (var from = 0; from < _unread.Length; from++) ReadAgain(from);
        World.Network.Stop(Index);
        if (power) Disk.CutPower();
        else Disk.KillProcess();
        _plannedAt = long.MaxValue;
    }

    public virtual string Name => Domain.Nodes[Index].Id;

    /// <summary>An operator installs a machine with new keys, an empty disk and the present description.</summary>
    public void Install(RunEpoch epoch)
    {
        Kill(power: false);
        LoseDisk();
        _installed = epoch;
        (IsGone, IsStolen) = (false, false);
        World.Trace.Add(0x505, Index, epoch.Domain.Epoch, 0);
        if (World.Trace.IsRead) World.Trace.Write($"{Name} is installed for epoch {epoch.Domain.Epoch}");
        Start(20 * VirtualTime.Millisecond);
    }

    /// <summary>Everything that the node ever wrote is gone.</summary>
    public void LoseDisk()
    {
        Disk.Wipe();
        _received.Clear();
    }

    /// <summary>Copies the data directory.</summary>
    public Backup TakeBackup() => new(KeysSince, Disk.Duplicate(), [.. _received.Values]);

    /// <summary>Puts a copy onto an empty disk.</summary>
    public void Restore(Backup backup)
    {
        Disk.Restore(backup.Disk);
        foreach (var description in backup.Descriptions) _received.Add(description.Epoch + 1, description);
    }

    /// <summary>Returns whether the two could authenticate each other: each has the present keys of the other in its description.</summary>
    public bool Knows(SimulatedNode other) => Epoch.SinceOf(other.Node.Value) == other.KeysSince;

    /// <summary>Returns the signed description that follows an epoch, for a peer that is still there; null if this node has none.</summary>
    public SignedText? DescriptionAfter(uint epoch) => _received.GetValueOrDefault(epoch + 1);

    /// <summary>A peer of a later epoch shows how to go on.</summary>
    public void TakeDescription(SimulatedNode from, SignedText description)
    {
        if (_shown.Add(from.Node, description.ToFile()) is { } shown) OnShown(shown);
    }

    /// <summary>The node goes on in the next epoch, soon. It may die before.</summary>
    protected void GoOnWith(SignedText next)
    {
        if (_nextEpoch is not null) return;
        _nextEpoch = next;
        World.Schedule(Prng.Between(0, 5 * VirtualTime.Millisecond), new(WorldEventKind.GoOn, Index, Incarnation, 0, default));
    }

    /// <summary>Stores the next description and begins the epoch.</summary>
    public void GoOn()
    {
        if (_nextEpoch is not { } next) return;
        _received[next.Epoch + 1] = next;
        World.Trace.Add(0x506, Index, next.Epoch + 1, 0);
        if (World.Trace.IsRead) World.Trace.Write($"{Name} goes on in epoch {next.Epoch + 1}");
        BeginEpoch(World.Kit.EpochOf(next));
    }

    /// <summary>The process starts again. What it did not sync may be lost, as in a crash.</summary>
    protected virtual void BeginEpoch(RunEpoch next)
    {
        Kill(power: Prng.OneIn(4));
        Start(20 * VirtualTime.Millisecond);
    }

    /// <summary>Enough cores, or not yet enough, have shown the description of the next epoch.</summary>
    protected virtual void OnShown(ShownDescription shown)
    {
        if (shown.IsTrue) GoOnWith(shown.Text);
    }

    /// <summary>The process uses this description from now on.</summary>
    protected void Enter(RunEpoch epoch)
    {
        (Epoch, _shown, _nextEpoch) = (epoch, new(epoch.Domain), null);
        IsGone = epoch.SinceOf(Node.Value) != KeysSince;
    }

    /// <summary>Gets whether inputs of neighbours wait.</summary>
    protected bool NeighboursWait => _inboxes.Take(_unread.Length).Any(inbox => inbox.Count > 0);

    public void Receive(int from, ReadOnlyMemory<byte> frame)
    {
        if (!Alive) return;
        if (IsRefusedByTheLink(frame.Span))
        {
            World.Network.Reset(Index, from, Prng.Between(1, 100 * VirtualTime.Millisecond));
            return;
        }

        Post(from, new(EdgeInputKind.Bus, HostInput.OfFrame(World.NodeOf(from), Owned(frame))));
        if (_inboxes[from].Count < FramesPerNeighbour || _unread[from]) return;
        _unread[from] = true;
        World.Network.Block(from, Index);
    }

    public void LinkChanged(int other, bool up)
    {
        if (!Alive || !World.IsLinked(Index, other)) return;
        var node = World.NodeOf(other);
        Post(other, new(EdgeInputKind.Bus, up ? HostInput.OfLinkUp(node, World.StartNonceAt(other)) : HostInput.OfLinkDown(node)));
    }

    /// <summary>The time of a sync has come; the disk says whether it can.</summary>
    public void SyncDue(long ticket)
    {
        if (Disk.CompleteSync(ticket))
        {
            OnCompleted(ticket);
            Post(_inboxes.Length - 2, new(EdgeInputKind.Bus, HostInput.OfSynced(ticket)));
        }
        else if (Disk.Error is not null)
        {
            World.Schedule(100 * VirtualTime.Millisecond, new(WorldEventKind.Synced, Index, Incarnation, ticket, default));
        }
    }

    /// <summary>Takes a turn if its time was not moved meanwhile.</summary>
    public void Turn(long plannedAt)
    {
        if (plannedAt != _plannedAt) return;
        _plannedAt = long.MaxValue;
        var due = NextDeadline is { } deadline && deadline <= Clock.Now;
        if (due) OnDeadline(Clock.Read());
        if (TakeInTurn() > 0 || due) EndTurn(Clock.Read());
        if (Alive) TurnOver();
        if (Alive) PlanNext();
    }

    /// <summary>Returns the bytes of a frame as the host may use them: those that only read share them.</summary>
    protected virtual ReadOnlyMemory<byte> Owned(ReadOnlyMemory<byte> frame) => frame;

    protected abstract void Open(in ClockReading now);

    protected abstract void Drop();

    protected abstract void Step(in EdgeInput input, in ClockReading now);

    protected abstract void OnDeadline(in ClockReading now);

    protected abstract void EndTurn(in ClockReading now);

    /// <summary>A turn is over.</summary>
    protected virtual void TurnOver()
    {
    }

    /// <summary>The disk has made everything up to a ticket durable.</summary>
    protected virtual void OnCompleted(long ticket)
    {
    }

    protected virtual void SyncAsked(long ticket) =>
        World.Schedule(SyncStall + World.SyncDelay(this, _syncDelays), new(WorldEventKind.Synced, Index, Incarnation, ticket, default));

    protected void PostCollected(in EdgeInput input) => Post(_inboxes.Length - 1, input);

    private void Post(int inbox, in EdgeInput input)
    {
        _inboxes[inbox].Enqueue(input);
        PlanAt(World.Time.Now + World.TurnDelay(_turnDelays));
    }

    private int TakeInTurn()
    {
        var (taken, emptyInARow) = (0, 0);
        while (taken < BurstMax && emptyInARow < _inboxes.Length)
        {
            if (_next >= _inboxes.Length) _next = 0;
            var at = _next++;
            if (!_inboxes[at].TryDequeue(out var input))
            {
                emptyInARow++;
                continue;
            }

            Step(input, Clock.Read());
            taken++;
            emptyInARow = 0;
            if (at < _unread.Length && _inboxes[at].Count < FramesPerNeighbour) ReadAgain(at);
        }

        return taken;
    }

    private void ReadAgain(int from)
    {
        if (!_unread[from]) return;
        _unread[from] = false;
        World.Network.Unblock(from, Index);
    }

    private void PlanNext()
    {
        foreach (var inbox in _inboxes)
        {
            if (inbox.Count == 0) continue;
            PlanAt(World.Time.Now + World.TurnDelay(_turnDelays));
            return;
        }

        if (NextDeadline is { } deadline) PlanAt(Math.Max(Clock.WhenReaches(deadline), World.Time.Now) + 1_000);
    }

    private void PlanAt(long time)
    {
        if (time >= _plannedAt) return;
        _plannedAt = time;
        World.Schedule(time - World.Time.Now, new(WorldEventKind.Turn, Index, Incarnation, time, default));
    }

    /// <summary>A copy of a data directory.</summary>
    /// <param name="KeysSince">Whose it is: since when its keys count.</param>
    /// <param name="Disk">Journals or spools.</param>
    /// <param name="Descriptions">The descriptions that it received.</param>
    public sealed record Backup(uint KeysSince, SimulatedDisk.Copy Disk, IReadOnlyList<SignedText> Descriptions);

    /// <summary>What the link itself refuses before a host sees it.</summary>
    private static bool IsRefusedByTheLink(ReadOnlySpan<byte> frame) =>
        frame.Length < Frames.HeaderLength
        || Frames.TryReadHeader(frame, out var header) is not null
        || header.TotalLength != frame.Length
        || header.Type < Frames.FirstOpaque;
}

/// <summary>The links of one node in one incarnation.</summary>
internal sealed class NodeLinks(DomainWorld world, SimulatedNode node) : ILinks
{
    private readonly int _incarnation = node.Incarnation;

    /// <summary>Gets or sets what looks at everything that leaves.</summary>
    public Action<NodeIndex, ReadOnlyMemory<byte>>? Tap { get; set; }

    public bool TrySend(NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        Invariant.Holds(node.Incarnation == _incarnation);
        if (!IsUp(to)) return false;
        Tap?.Invoke(to, frame);
        return world.Network.TrySend(node.Index, world.PlaceOf(to, node), frame);
    }

    public bool IsUp(NodeIndex to) =>
        node.Alive && to.Value < world.Places && world.PlaceOf(to, node) is var place
        && world.IsLinked(node.Index, place) && world.Network.IsUp(node.Index, place);

    public void Close(NodeIndex to, string reason)
    {
        if (!IsUp(to)) return;
        if (world.Trace.IsRead) world.Trace.Write($"{node.Name} closes the link to {to}: {reason}");
        world.Network.Reset(node.Index, world.PlaceOf(to, node), node.Prng.Between(1, 100 * VirtualTime.Millisecond));
    }
}

/// <summary>Frames as the trace sees them.</summary>
internal static class FrameTrace
{
    /// <summary>Returns a check sum of a frame.</summary>
    public static ulong SumOf(ReadOnlySpan<byte> frame)
    {
        uint sum = (uint)frame.Length;
        if (frame.Length < Frames.HeaderLength) return sum;
        var words = MemoryMarshal.Cast<byte, ulong>(frame);
        foreach (var word in words) sum = BitOperations.Crc32C(sum, word);
        foreach (var rest in frame[(words.Length * sizeof(ulong))..]) sum = BitOperations.Crc32C(sum, rest);
        return ((ulong)Frames.TypeOf(frame) << 32) | sum;
    }
}
