using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Simulation;

/// <summary>
/// A Byzantine edge: every batch is part of an equivocation plan, with holes between the seqs, wrong MAC entries, several incarnations at
/// once, and old batches again.
/// </summary>
internal sealed class ByzantineEdge : SimulatedNode
{
    private const int NewPlan = -1;

    private readonly Prng _prng;
    private readonly List<(EquivocationPlan Plan, byte[][] Messages)> _plans = [];
    private readonly bool _hasWrongMacs;
    private readonly bool _showsOneInTheEnd;
    private readonly bool _changesItsMind;
    private NodeLinks? _links;
    private ulong _seq;
    private ulong _envelopes;

    public ByzantineEdge(DomainWorld world, int index)
        : base(world, index)
    {
        _prng = Prng.Fork("lies");
        (_hasWrongMacs, _showsOneInTheEnd, _changesItsMind) = (_prng.Chance(40), _prng.Chance(30), _prng.Chance(30));
    }

    protected override Instant? NextDeadline => null;

    /// <summary>Makes the next two batches, or shows earlier ones again.</summary>
    public void Act(int plan)
    {
        if (plan != NewPlan)
        {
            if (Alive) Show(_plans[plan].Plan, _plans[plan].Messages);
            return;
        }

        if (World.HasHealed || _plans.Count >= World.Plan.LinesPerEdge) return;
        PlanNext();
        if (!Alive) return;
        MakePair();
        for (var times = 0; times < 3; times++)
            PlanAct(_prng.Between(0, (1 + (times * 100)) * 5 * VirtualTime.Millisecond), _plans.Count - 1);
    }

    public void PlanNext() => PlanAct(_prng.Between(0, 2 * World.Plan.FaultyPeriod / World.Plan.LinesPerEdge), NewPlan);

    protected override void Open(in ClockReading now) => _links = new(World, this);

    protected override void Drop() => _links = null;

    protected override void Step(in Mis.Edge.Inputs.EdgeInput input, in ClockReading now)
    {
    }

    protected override void OnDeadline(in ClockReading now)
    {
    }

    protected override void EndTurn(in ClockReading now)
    {
    }

    private void PlanAct(long delay, int plan) => World.Schedule(delay, new(WorldEventKind.Act, Index, 0, plan, default));

    private void MakePair()
    {
        _seq += _prng.OneIn(12) ? 2UL : 1; // A hole now and then.
        var seq = _prng.OneIn(20) ? _seq + (ulong)_prng.Below(1_000) : _seq;
        var number = _prng.OneIn(16) ? 8 + (_seq % 5) : 7;
        var instance = new InstanceId(Domain.Epoch, new((ushort)Index, StreamClass.Bulk), number, seq);
        var payload = NewPayload();
        var one = Make(instance, payload, World.Time.Now);
        var other = _prng.Below(10) switch
        {
            0 => one,
            < 6 => Make(instance, payload, World.Time.Now + 1), // Nothing but the header differs.
            _ => Make(instance, NewPayload(), World.Time.Now),
        };
        _plans.Add((World.Adversary.Begin(instance, one.Digest, other.Digest), [one.Message, other.Message]));
    }

    private void Show(EquivocationPlan plan, byte[][] messages)
    {
        for (byte replica = 0; replica < World.Kit.Replicas; replica++)
        {
            // The Byzantine replicas are shown everything: they need the payload to answer FETCH with it.
            var shown = World.Plan.Byzantine.Contains(new(replica)) || (_showsOneInTheEnd && _prng.Chance(20))
                ? 0
                : plan.ShownTo(PlannedMessage.Initial, new(replica));
            if (_changesItsMind && shown >= 0 && _prng.Chance(50)) shown = 1 - shown; // Who forgot its ECHO makes another one now.
            if (shown >= 0) Send(replica, messages[shown]);
        }
    }

    private byte[] NewPayload()
    {
        var payload = new byte[_prng.Between(1, 400)];
        for (var i = 0; i < payload.Length; i++) payload[i] = (byte)_prng.Next();
        return payload;
    }

    /// <summary>Half of the time the payload's own length; else one to which it cannot be unpacked, or that no batch may have.</summary>
    private static int StatedLength(byte[] payload) => payload[0] switch
    {
        < 128 => payload.Length,
        < 250 => payload.Length + payload[0],
        _ => int.MaxValue,
    };

    private (Digest Digest, byte[] Message) Make(in InstanceId instance, byte[] payload, long wall)
    {
        var header = new BatchHeader(
            instance, 0, payload.Length, StatedLength(payload), Digest.Of(payload), wall, World.Time.Now, Guid.Empty);
        var wrong = _hasWrongMacs ? _prng.Next() & _prng.Next() : 0;
        var message = InitialMessage.Build(header, Domain.Replicas.Count, payload, (ReplicaId replica, in Digest digest, Span<byte> mac) =>
        {
            Span<byte> bytes = stackalloc byte[Digest.Length];
            digest.Write(bytes);
            Epoch.Keys.Of(Index).Mac(Domain.NodeOf(replica), MacPurpose.Initial, bytes, mac);
            if ((wrong >> replica.Index & 1) != 0) mac[0] ^= 1;
        });
        var made = Digest.Of(message.AsSpan(0, BatchHeader.Length));
        // The checker knows replicas by their node: after one was removed, the others have other numbers.
        var nodes = default(ReplicaSet);
        foreach (var replica in Domain.Replicas)
            if ((wrong >> Domain.ReplicaOf(replica.Index)!.Value.Index & 1) != 0) nodes = nodes.With(new((byte)replica.Index.Value));
        World.Checker.MadeWithWrongMacs(made, nodes);
        return (made, message);
    }

    private void Send(int replica, byte[] message)
    {
        var prefix = message.AsSpan(0, InitialMessage.PrefixLength(message[BatchHeader.Length]));
        if (replica >= Domain.Replicas.Count) return; // It was removed.
        var core = Domain.NodeOf(new((byte)replica));
        var address = new EnvelopeAddress(Node, 99, ++_envelopes, EnvelopeContent.Initial, 0, default);
        var frame = Envelope.Build(address, [core], Digest.Of(prefix), message, Epoch.Keys.Of(Index));
        _links!.TrySend(core, frame);
    }
}
