using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Simulation;

/// <summary>The links of a Byzantine replica: its host is the production one, and these change what it sends.</summary>
internal sealed class ByzantineLinks : ILinks, IFrameOutput
{
    private const int OldFramesMax = 32;

    private readonly DomainWorld _world;
    private readonly CoreProcess _node;
    private readonly NodeIndex _self;
    private readonly ILinks _inner;
    private readonly Prng _prng;
    private readonly EnvelopeSender _sender;
    private readonly ulong _avoided;
    private readonly List<Lie> _lies = [];
    private readonly Vote[] _votes = new Vote[VotesFrame.MaxVotes];
    private readonly StreamStatus[] _statuses = new StreamStatus[StatusFrame.MaxStatuses];
    private readonly List<ReadOnlyMemory<byte>> _old = [];

    public ByzantineLinks(DomainWorld world, CoreProcess node, ILinks inner, Prng prng)
    {
        (_world, _node, _self, _inner, _prng) = (world, node, node.Node, inner, prng);
        var paths = new OverlayPaths(node.Domain, node.Node, [.. node.Domain.Edges.Select(edge => edge.Index)]);
        _sender = new(node.Node, prng.Next(), paths, node.Epoch.Keys.Of(node.Index), node.Domain.Nodes.Count, new Counters());
        _avoided = Uses(Tactics.Withhold) ? prng.Next() & prng.Next() : 0;
        ToGateways = new(world, inner, prng.Fork("outputs"));
        foreach (var (planned, driver) in world.Plan.Drivers.Zip(world.Drivers.ToArray()))
            if (driver.CreateLie(this, prng.Fork(planned.Name)) is { } lie) _lies.Add(lie);
    }

    public CoreProcess Core => _node;

    /// <summary>Gets the links that send a frame as it is.</summary>
    public ILinks Inner => _inner;

    public OutputLies ToGateways { get; }

    public bool IsUp(NodeIndex to) => _inner.IsUp(to);

    public void Close(NodeIndex to, string reason) => _inner.Close(to, reason);

    bool IFrameOutput.TrySend(NodeIndex to, ReadOnlyMemory<byte> frame) => _inner.TrySend(to, frame);

    public bool TrySend(NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        var type = (FrameType)Frames.TypeOf(frame.Span);
        if (type == FrameType.Votes) Learn(frame);
        if (Uses(Tactics.Silent) && _prng.Chance(90)) return true;
        if ((_avoided >> to.Value & 1) != 0 && _prng.Chance(80)) return true;
        var isToGateway = _node.Domain[to].Role == NodeRole.Gateway;
        if (!isToGateway) SpeakOutOfTurn(to);
        foreach (var lie in _lies)
            if (lie(to, frame) is { } isSent) return isSent;
        if (isToGateway) return ToGateways.TrySend(to, frame);
        return type switch
        {
            FrameType.Votes when Uses(Tactics.Split) => SendUnplanned(to, frame),
            FrameType.Votes when Uses(Tactics.ChangeVotes) => _inner.TrySend(to, Changed(to, frame)),
            FrameType.Status when Uses(Tactics.ForgeStatus) => _inner.TrySend(to, ForgedStatus(frame)),
            FrameType.VoterState when Uses(Tactics.ForgeStatus) =>
                _inner.TrySend(to, VoterFrame.Build(to.Value % 2 == 0 ? VoterState.Votes : VoterState.VotesLost)),
            FrameType.StartAnswer when Uses(Tactics.FalseStarts) => _prng.Chance(30) || _inner.TrySend(to, WithoutEarlierStart(frame)),
            FrameType.JournalMarkResponse when Uses(Tactics.FalseStarts) && frame.Length > Frames.HeaderLength =>
                _inner.TrySend(to, WithRaisedCounter(frame)),
            FrameType.Payload when Uses(Tactics.WithholdPayloads) && _prng.Chance(60) => true,
            FrameType.Payload or FrameType.CheckpointOffer or FrameType.CheckpointPart or FrameType.Digests
                when Uses(Tactics.ChangePayloads) => _inner.TrySend(to, WithOneByteChanged(frame)),
            FrameType.Envelope when Uses(Tactics.ForgeSourceStatus) => SendForgedSourceStatus(to, frame),
            _ => _inner.TrySend(to, frame),
        };
    }

    /// <summary>Sends what a plan shows to a replica; several votes in one frame.</summary>
    public void Send(EquivocationPlan plan, ReplicaId to)
    {
        var count = 0;
        for (var message = PlannedMessage.Echo; message <= PlannedMessage.Done; message++)
        {
            if (plan.ShownTo(message, to) is >= 0 and var shown)
                _votes[count++] = new((VoteKind)(message - PlannedMessage.Echo), plan.Instance, plan.Digests[shown]);
        }

        if (count > 0) _inner.TrySend(new(to.Index), VotesFrame.Build(_votes.AsSpan(0, count)));
    }

    /// <summary>Returns whether a frame is an envelope, which is decrypted if it is sealed.</summary>
    public bool TryOpen(ReadOnlyMemory<byte> frame, out Envelope envelope)
    {
        envelope = default;
        return (FrameType)Frames.TypeOf(frame.Span) == FrameType.Envelope && Envelope.TryOpen(Opened(frame), out envelope);
    }

    /// <summary>Sends an envelope in the name of this core, by default on any path.</summary>
    public bool Send(EnvelopeContent content, byte[] body, NodeIndex edge, int? path = null) =>
        _sender.Send(content, Digest.Of(body), body, [edge], path ?? _prng.Below(_sender.Paths.Count), this);

    private bool Uses(Tactics tactic) => _world.Plan.Uses(tactic);

    private ReadOnlySpan<byte> Opened(ReadOnlyMemory<byte> frame) => Wiretap.Open(frame, _node.Epoch.Keys).Span;

    private void Learn(ReadOnlyMemory<byte> frame)
    {
        var count = VotesFrame.Read(Frames.BodyOf(frame.Span), _votes);
        for (var i = 0; i < count; i++) _world.Adversary.Know(_votes[i].Instance, _votes[i].Digest);
        if (_old.Count < OldFramesMax) _old.Add(frame);
    }

    /// <summary>Old frames, and what the plans of a Byzantine edge call for.</summary>
    private void SpeakOutOfTurn(NodeIndex to)
    {
        if (Uses(Tactics.Replay) && _old.Count > 0 && _prng.OneIn(8)) _inner.TrySend(to, _prng.Pick(_old));
        var plans = _world.Adversary.Plans;
        if (Uses(Tactics.Split) || to.Value >= _world.Kit.Replicas || plans.Count == 0 || !_prng.OneIn(4)) return;
        var plan = plans[^(1 + _prng.Below(Math.Min(4, plans.Count)))];
        var digest = plan.Digests[to.Value % 2];
        var echo = new Vote(VoteKind.Echo, plan.Instance, digest);
        _inner.TrySend(to, VotesFrame.Build([echo, new((VoteKind)_prng.Between(1, 2), plan.Instance, digest)]));
    }

    /// <summary>Sends the votes of the host but for those on which a plan has the say.</summary>
    private bool SendUnplanned(NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        var count = VotesFrame.Read(Frames.BodyOf(frame.Span), _votes);
        var kept = 0;
        for (var i = 0; i < count; i++)
            if (!_world.Adversary.IsPlanned(_votes[i].Instance)) _votes[kept++] = _votes[i];
        return kept == 0 || _inner.TrySend(to, VotesFrame.Build(_votes.AsSpan(0, kept)));
    }

    private ReadOnlyMemory<byte> Changed(NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        var count = VotesFrame.Read(Frames.BodyOf(frame.Span), _votes);
        foreach (ref var vote in _votes.AsSpan(0, count))
        {
            if (_prng.Chance(60)) continue;
            vote = _prng.Below(7) switch
            {
                0 => vote with { Digest = vote.Digest with { A = vote.Digest.A ^ (ulong)(to.Value % 2) } },
                1 => vote with { Kind = (VoteKind)_prng.Below(3) },
                2 => vote with { Instance = vote.Instance with { Seq = vote.Instance.Seq + (ulong)_prng.Below(20) } },
                3 => vote with { Instance = vote.Instance with { Seq = Math.Max(1, vote.Instance.Seq - 1) } },
                4 => vote with { Instance = vote.Instance with { IncarnationNumber = vote.Instance.IncarnationNumber + 1 } },
                5 => vote with { Instance = vote.Instance with { Epoch = vote.Instance.Epoch + 1 } },
                _ => vote with { Digest = _world.Adversary.AnyDigest(vote.Instance) },
            };
        }

        return VotesFrame.Build(_votes.AsSpan(0, count));
    }

    private ReadOnlyMemory<byte> ForgedStatus(ReadOnlyMemory<byte> frame)
    {
        if (_old.Count < OldFramesMax) _old.Add(frame);
        var count = StatusFrame.Read(Frames.BodyOf(frame.Span), _statuses);
        foreach (ref var status in _statuses.AsSpan(0, count)) status = _world.Adversary.Forged(status);
        return StatusFrame.Build(_statuses.AsSpan(0, count));
    }

    private ReadOnlyMemory<byte> WithoutEarlierStart(ReadOnlyMemory<byte> frame) =>
        _prng.Chance(50) && StartFrames.TryReadAnswer(Frames.BodyOf(frame.Span), out var answered, out _, out _)
            ? StartFrames.BuildAnswer(answered, default, [])
            : frame;

    private static byte[] WithRaisedCounter(ReadOnlyMemory<byte> markResponse)
    {
        var forged = markResponse.ToArray();
        forged[Frames.HeaderLength + sizeof(uint) + sizeof(ulong) - 1] = 1;
        return forged;
    }

    private bool SendForgedSourceStatus(NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        if (!Envelope.TryOpen(Opened(frame), out var envelope)) return _inner.TrySend(to, frame);
        if (envelope.Content == EnvelopeContent.Receipt) return _prng.Chance(30) || _inner.TrySend(to, frame);
        var count = StatusFrame.ReadForSource(envelope.Body, _statuses, out var canAgree, out _);
        if (count < 1 || _prng.Chance(50)) return _inner.TrySend(to, frame);
        if (_prng.Chance(50)) SpeakForAnother(envelope.Destination(0), _statuses[0]);
        foreach (ref var status in _statuses.AsSpan(0, count)) status = _world.Adversary.Forged(status);
        var body = StatusFrame.BuildForSource(_statuses.AsSpan(0, count), !canAgree);
        return Send(EnvelopeContent.Status, body, envelope.Destination(0));
    }

    /// <summary>STATUS in the name of another replica, as if it had come along here: only its MAC shows that it did not (R1).</summary>
    private void SpeakForAnother(NodeIndex edge, in StreamStatus status)
    {
        var (counter, low) = (status.StartCounter + 1_000, status.Low + 8);
        var forged = status with { StartCounter = counter, Low = low, Durable = low - 1, High = low + 1 };
        var body = StatusFrame.BuildForSource([forged], canAgree: false);
        var another = new NodeIndex((ushort)_prng.Below(_world.Kit.Replicas));
        var address = new EnvelopeAddress(another, _prng.Next(), 1, EnvelopeContent.Status, 0, new[] { _self });
        var frame = Envelope.Build(address, [edge], Digest.Of(body), body, _node.Epoch.Keys.Of(_node.Index));
        Envelope.CountHop(frame);
        _inner.TrySend(edge, frame);
    }

    private byte[] WithOneByteChanged(ReadOnlyMemory<byte> frame)
    {
        var copy = frame.ToArray();
        copy[_prng.Between(Frames.HeaderLength, copy.Length - 1)] ^= 0x55;
        return copy;
    }
}
