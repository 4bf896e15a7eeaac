using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Simulation;

/// <summary>Leaves a batch at only one correct core, and then lets the epoch end (F8 to F10).</summary>
/// <remarks>
/// One correct core hears nothing. Another misses decisions until it has skipped a batch with a checkpoint, and the responses to its
/// requests are lost for a while. The third is replaced in half of the runs. Byzantine cores deny that they have anything.
/// </remarks>
internal sealed class HandoverDriver
{
    private const long MaxWait = 10 * VirtualTime.Second; // For the end of the epoch without the deaf core.

    private readonly DomainWorld _world;
    private readonly Prng _prng;
    private readonly CoreProcess _deaf, _jumper;
    private readonly int _beginsAt; // Number of published messages.
    private readonly long _lossDuration;
    private bool _hasBegun;
    private long? _jumpedAt;
    private ulong _checked; // The jumper has skipped no batch up to this position.

    public HandoverDriver(DomainWorld world, Prng prng)
    {
        (_world, _prng) = (world, prng);
        var cores = world.CorrectCores.ToArray();
        prng.Shuffle(cores.AsSpan());
        (_deaf, _jumper) = (cores[0], cores[1]);
        Replaced = prng.Chance(50) ? cores[2] : null;
        _beginsAt = 2 + prng.Below(8);
        _lossDuration = (prng.OneIn(5) ? 14 : prng.Between(1, 5)) * VirtualTime.Second; // A gateway waits 10 s before it reports a gap.
    }

    /// <summary>Adapts a plan of the broker scenario. The driver makes the only network faults, so that the jump is quick.</summary>
    public static RunPlan Adapt(RunPlan plan) => plan with
    {
        Scenario = Scenario.Handover,
        Faults = FaultKinds.Crash | FaultKinds.PowerCut,
        MeanPause = 2 * plan.MeanPause,
    };

    /// <summary>Gets the core that the next epoch replaces; null for none.</summary>
    public CoreProcess? Replaced { get; }

    /// <summary>Gets whether the epoch may end.</summary>
    public bool HasJumped => _jumpedAt is not null;

    private long Now => _world.Time.Now;

    /// <summary>Returns what arrives in place of a frame; null if it is lost.</summary>
    public byte[]? Intercept(SimulatedNode from, SimulatedNode to, byte[] frame)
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
        _hasBegun |= _world.Brokers!.Published >= _beginsAt;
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
