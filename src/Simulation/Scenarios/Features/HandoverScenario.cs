using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Simulation;

/// <summary>Leaves a batch at only one correct core, and then lets the epoch end (F8 to F10).</summary>
/// <remarks>
/// One correct core hears nothing. Another misses decisions until it has skipped a batch with a checkpoint, and the responses to its
/// requests are lost for a while. The third is replaced in half of the runs. Byzantine cores deny that they have anything.
/// </remarks>
internal sealed class HandoverScenario : Driver
{
    private const long MaxWait = 10 * VirtualTime.Second; // For the end of the epoch without the deaf core.

    private readonly DomainWorld _world;
    private readonly Prng _prng;
    private readonly CoreProcess _deaf, _jumper;
    private readonly CoreProcess? _replaced; // By the next epoch.
    private readonly BrokerScenario _broker;
    private readonly int _beginsAt; // Number of published messages.
    private readonly long _lossDuration;
    private bool _hasBegun;
    private long? _jumpedAt;
    private ulong _checked; // The jumper has skipped no batch up to this position.

    private HandoverScenario(DomainWorld world, Prng prng)
    {
        (_world, _prng) = (world, prng);
        var cores = world.CorrectCores.ToArray();
        prng.Shuffle(cores.AsSpan());
        (_deaf, _jumper) = (cores[0], cores[1]);
        _broker = world.DriverOf<BrokerScenario>();
        _replaced = prng.Chance(50) ? cores[2] : null;
        _beginsAt = 2 + prng.Below(8);
        _lossDuration = (prng.OneIn(5) ? 14 : prng.Between(1, 5)) * VirtualTime.Second; // A gateway waits 10 s before it reports a gap.
    }

    public static Scenario Definition { get; } = new(
        "Handover",
        "As Broker, and the epoch ends while one correct core lags and another has skipped messages.",
        Draw);

    public override bool? IsEpochChangeDue => HasJumped;

    private bool HasJumped => _jumpedAt is not null;

    private long Now => _world.Time.Now;

    public override IReadOnlyList<DomainNode> NextNodes(DomainDescription current) =>
        _replaced is null ? current.Nodes : _world.Administration.WithNewKeys(current, _replaced.Index);

    public override ReadOnlyMemory<byte>? Intercept(SimulatedNode from, SimulatedNode to, ReadOnlyMemory<byte> frame)
    {
        // Not a conditional expression, which would convert null to an empty frame.
        if (Replace(from, to, frame.ToArray()) is { } arrived) return arrived;
        return null;
    }

    /// <summary>The driver makes the only network faults, so that the jump is quick.</summary>
    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = BrokerScenario.Draw(settings with { Byzantine = settings.Byzantine ?? 1 }, prng, messages: 30);
        return plan.WithDriver("handover", (world, choices) => new HandoverScenario(world, choices)) with
        {
            Faults = FaultKinds.Crash | FaultKinds.PowerCut,
            MeanPause = 2 * plan.MeanPause,
        };
    }

    private byte[]? Replace(SimulatedNode from, SimulatedNode to, byte[] frame)
    {
        Advance();
        if (!_hasBegun) return frame;
        var type = (FrameType)Frames.TypeOf(frame);
        if (from == _jumper && type == FrameType.OrderEnd) CheckFetched();
        if (to == _deaf && _world.Domain.Epoch == 1 && !(Now > _jumpedAt + _lossDuration + MaxWait)) return null;
        if (from is ByzantineReplica && type is (FrameType.OutputItem or FrameType.OutputDigests)) return Deny(frame);
        if (type is FrameType.RefillRecord or FrameType.RefillBatch)
            return from is ByzantineReplica ? Forge(frame) : Now > _jumpedAt + _lossDuration ? frame : null;
        if (to != _jumper || HasJumped || _jumper.Host is not { } host) return frame;
        if (type == FrameType.OrderVote && OrderFrames.ReadVote(Frames.BodyOf(frame)) is { Kind: OrderVoteKind.Commit }) return null;
        if (type != FrameType.OrderDecided) return frame;

        // Peers respond like this once they have forgotten the cut, which takes thousands of later ones.
        var gone = ReplicaFrames.New(FrameType.OrderGone, sizeof(ulong), out var writer);
        writer.UInt64(host.Replica.Order.Core.Position.Height);
        return gone;
    }

    private void Advance()
    {
        _hasBegun |= _broker.Published >= _beginsAt;
        if (!_hasBegun || HasJumped || !HasSkippedBatch()) return;
        _jumpedAt = Now;
        if (_world.Trace.IsRead) _world.Trace.Write($"{_jumper.Name} has skipped to {_jumper.Host?.Feed.Head}, and {_deaf.Name} lags");
    }

    private bool HasSkippedBatch()
    {
        while (_jumper.Host?.Feed is { } feed && _checked < feed.Head)
        {
            _checked++;
            var isBeyondDeaf = _checked > _deaf.FeedSeen;
            if (isBeyondDeaf && feed.Log.Find(_checked, new()) is null && _world.Outputs.HasMessages(_checked)) return true;
        }

        return false;
    }

    private void CheckFetched()
    {
        if (_jumper.Host?.Feed is not { } feed) return;
        for (var position = 1UL; position <= feed.Head; position++)
        {
            if (feed.Refilled.Find(position)?[position].Head is not { } head) continue;
            var isTrue = feed.Refilled.ReadPayload(head.Source, head.Seq) is not { } payload || Digest.Of(payload.Span) == head.PayloadHash;
            Demand.That(isTrue, "OnlyAgreed", $"{_jumper.Name} has a forged batch at {position}");
        }
    }

    private static byte[]? Deny(byte[] frame) =>
        (FrameType)Frames.TypeOf(frame) == FrameType.OutputDigests
        && OutputFrames.ReadDigests(Frames.BodyOf(frame), out var output, out var first) is { } digests
            ? OutputFrames.Build(FrameType.OutputGone, output, first + (ulong)digests.Length)
            : null;

    private byte[]? Forge(byte[] frame)
    {
        RefillFrames.TryRead(frame.AsMemory(Frames.HeaderLength), out var position, out var content);
        if (_prng.OneIn(4)) return RefillFrames.Build(FrameType.RefillLack, position, [1]);
        if ((FrameType)Frames.TypeOf(frame) == FrameType.RefillRecord && _prng.Chance(50)) return frame; // Its batches are forged.
        frame[^(1 + _prng.Below(content.Length))] ^= 0x55;
        return frame;
    }
}
