using System.Buffers;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Epochs;
using Massif.Reb.Protocols.Transfer;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Reb.Protocols.Order;

/// <content>Checkpoints of the order: made, named, handed out in parts, and gone to (T11).</content>
public sealed partial class OrderProtocol : IOrderTransferEffects
{
    /// <summary>The name of the order among the incarnations in the store of checkpoints: no source has this number.</summary>
    private static readonly StreamIncarnation OrderKey = new(new(ushort.MaxValue, StreamClass.Bulk), 0);

    /// <summary>The same for the one checkpoint that is made on request.</summary>
    private static readonly StreamIncarnation RestKey = new(OrderKey.Stream, 1);

    private const int RestMs = 1_000;
    private const int IntervalsPerCheckpoint = 16; // Each is the whole state of all applications, and not that of one incarnation.

    private readonly CheckpointStore _checkpoints;
    private readonly OrderTransfer _transfer;
    private readonly CheckpointDemand? _demand; // Null at feature level 1.
    private readonly ulong _interval; // In ordered batches; a multiple of the interval of the store.
    private readonly RateCredit[] _serving; // Parts that each peer may have.
    private readonly VerdictCounters _onCheckpoint;
    private readonly Counters.Counter _jumps;
    private ArrayBufferWriter<byte> _incoming = new();
    private ReplicaSet _gone; // Who has forgotten the cut that is next here.
    private ulong _goneHeight;
    private ulong _lastCheckpoint;
    private (ulong Height, Instant Since) _rest; // Where the order stood when a peer asked, and since when that counts as rest.

    void IOrderTransferEffects.SendCheckpointQuery(ReplicaSet to) =>
        Send(to, TransferFrames.BuildQuery(Named(Core.BatchesHandedOn), FrameType.OrderCheckpointQuery));

    void IOrderTransferEffects.SendCheckpointFetch(ReplicaId to, in CheckpointOffer checkpoint, int offset) =>
        _kernel.Send(to, TransferFrames.BuildFetch(Named(checkpoint.Seq), checkpoint.State, offset, FrameType.OrderCheckpointFetch));

    private InstanceId Named(ulong seq) => new(_kernel.Parts.Domain.Epoch, OrderKey.Stream, OrderKey.Number, seq);

    private bool OnCheckpointFrame(ReplicaId from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        var body = Frames.BodyOf(frame.Span);
        switch ((FrameType)Frames.TypeOf(frame.Span))
        {
            case FrameType.OrderGone when new WireReader(body) is var reader:
                var height = reader.UInt64();
                if (!reader.OkAndEmpty) return false;
                _onCheckpoint.Count(OnGone(from, height, now));
                return true;
            case FrameType.OrderCheckpointQuery when TransferFrames.TryReadQuery(body, out var above):
                _onCheckpoint.Count(NameCheckpoints(from, above.Seq, now));
                return true;
            case FrameType.OrderCheckpointOffer when TransferFrames.TryReadOffer(body, out _, out var offer):
                _onCheckpoint.Count(_transfer.OnOffer(from, offer));
                return true;
            case FrameType.OrderCheckpointFetch when TransferFrames.TryReadFetch(body, out var wanted, out var state, out var offset):
                _onCheckpoint.Count(SendPart(from, wanted, state, offset, now));
                return true;
            case FrameType.OrderCheckpointPart when TransferFrames.TryReadPart(body, out var checkpoint, out var at, out var bytes):
                _onCheckpoint.Count(TakePart(from, checkpoint.Seq, at, bytes, now));
                return true;
            default: return false;
        }
    }

    /// <summary>The decision of the next cut is forgotten at a peer. When one of those who say so is correct, a checkpoint helps.</summary>
    private Verdict OnGone(ReplicaId from, ulong height, in ClockReading now)
    {
        var next = Core.Position.Height;
        if (height != next) return Verdict.Old;
        if (_goneHeight != next) (_goneHeight, _gone) = (next, default);
        _gone = _gone.With(from);
        if (_gone.Count >= _kernel.Parts.Domain.Quorums.OneCorrect) _transfer.Begin(now.Now, this);
        return Verdict.Accepted;
    }

    /// <summary>
    /// Names the checkpoints that help a replica that has handed on so many batches: the regular ones, and one where the order rests.
    /// </summary>
    /// <remarks>
    /// The next regular one may be far away in an idle domain. Where the order rests, all replicas come to the same state.
    /// </remarks>
    private Verdict NameCheckpoints(ReplicaId from, ulong batches, in ClockReading now)
    {
        if (!MayServe(from, now)) return Verdict.Refused;
        if (Core.Applied is { } state && state.Batches >= batches && Core.WaitingCuts == 0)
        {
            if (_rest.Height != state.Height) _rest = (state.Height, now.Now.PlusMilliseconds(RestMs));
            else if (now.Now >= _rest.Since && _checkpoints.Newest(RestKey)?.Offer.Chain != state.Chain)
                MakeCheckpoint(RestKey, CheckpointNumber.AtRest(state.Batches), state);
        }

        var above = CheckpointNumber.Regular(batches) + 1;
        var regular = _checkpoints.OffersFrom(OrderKey, above).Where(offer => offer.Seq >= above).ToList();
        _demand?.OnQuery(from, batches, Core.Agreed.Height, regular.Count > 0);
        foreach (var offer in regular.Concat(_checkpoints.OffersFrom(RestKey, 0)).Concat(_checkpoints.OffersFrom(PastEpoch.StartKey, 0)))
            _kernel.Send(from, TransferFrames.BuildOffer(_kernel.Parts.Domain.Epoch, OrderKey, offer, FrameType.OrderCheckpointOffer));
        return Verdict.Accepted;
    }

    private Verdict SendPart(ReplicaId from, in InstanceId wanted, in Digest state, int offset, in ClockReading now)
    {
        if (!MayServe(from, now)) return Verdict.Refused;
        if (!_checkpoints.TryFind(OrderKey, wanted.Seq, out var kept) && !_checkpoints.TryFind(RestKey, wanted.Seq, out kept)
            && !_checkpoints.TryFind(PastEpoch.StartKey, wanted.Seq, out kept))
            return Verdict.Old;
        if (kept.Offer.State != state) return Verdict.Old;
        if (kept.Incarnation == RestKey) _demand?.OnFetch(from);
        if (offset < 0 || _checkpoints.ReadPart(kept, offset) is not { } part) return Verdict.Refused; // Not durable yet, for example.
        _kernel.Send(from, TransferFrames.BuildPart(wanted, offset, part, FrameType.OrderCheckpointPart));
        return Verdict.Accepted;
    }

    private void MakeCheckpoint(StreamIncarnation key, ulong seq, AgreedOrder state) =>
        _checkpoints.Make(key, seq, state.Chain, destination =>
        {
            state.Write(destination);
            _kernel.Applications.CheckpointOrdered(destination);
        });

    private bool MayServe(ReplicaId peer, in ClockReading now)
    {
        ref var credit = ref _serving[peer.Index];
        credit.Refill(now.Now);
        if (credit.Left < 1) return false;
        credit.Left--;
        return true;
    }

    private Verdict TakePart(ReplicaId from, ulong seq, int offset, ReadOnlySpan<byte> bytes, in ClockReading now)
    {
        var verdict = _transfer.OnPart(from, seq, offset, bytes.Length, now.Now, this, out var isLast);
        if (verdict != Verdict.Accepted) return verdict;
        if (offset == 0) _incoming = new();
        _incoming.Write(bytes);
        if (!isLast) return verdict;
        var state = _incoming.WrittenMemory;
        _incoming = new();
        var received = GoTo(_transfer.Chosen!.Value, state);
        _transfer.Completed(received, now.Now, this);
        if (received != ReceivedState.Taken) return verdict;
        // Asks for the cuts after the checkpoint. In an idle domain nobody would speak of them.
        foreach (var peer in _kernel.Parts.Domain.Replicas)
            if (_kernel.Parts.Links.IsUp(peer.Index)) Core.OnPeerConnected(_kernel.Parts.Domain.ReplicaOf(peer.Index)!.Value, this);
        return verdict;
    }

    /// <summary>Goes to a checkpoint if its state is what enough replicas named.</summary>
    private ReceivedState GoTo(in CheckpointOffer offer, ReadOnlyMemory<byte> state)
    {
        if (Digest.Of(state.Span) != offer.State) return ReceivedState.Forged;
        if (LacksStart) return Begin(state) ? ReceivedState.Taken : ReceivedState.NotUnderstood;
        var rest = state.Span;
        var agreed = AgreedOrder.Read(_kernel.Parts.Domain.Quorums, ref rest);
        var isAhead = agreed.Batches > Core.BatchesHandedOn || agreed.Height >= Core.Position.Height;
        if (!isAhead) return ReceivedState.Taken; // It got on without.
        if (!_kernel.Applications.TryRestoreOrdered(rest)) return ReceivedState.NotUnderstood;
        Core.Jump(agreed);
        _lastCheckpoint = agreed.Batches / _interval;
        _kernel.Journal.RequestSnapshot();
        _jumps.Add();
        return ReceivedState.Taken;
    }
}
