using System.Buffers;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Telemetry;
using static Massif.Reb.Protocols.Order.OrderCheckpoints;

namespace Massif.Reb.Protocols.Order;

/// <summary>Sends checkpoints of the order to peers, and fetches one when this replica cannot continue without it (T11).</summary>
internal sealed class CheckpointTransfer : IOrderTransferEffects
{
    private readonly IKernel _kernel;
    private readonly DomainDescription _domain;
    private readonly OrderProtocol _order;
    private readonly OrderCheckpoints _checkpoints;
    private readonly OrderTransfer _transfer;
    private readonly RateCredit[] _serving; // Parts that each peer may have.
    private readonly VerdictCounters _onCheckpoint;
    private readonly Counters.Counter _jumps, _unattested;
    private ArrayBufferWriter<byte> _incoming = new();
    private ReplicaSet _gone; // Who has forgotten the cut that is next here.
    private ulong _goneHeight;
    private ulong? _repairFrom; // While the state is wrong, the lowest height of a checkpoint that can replace it.

    public CheckpointTransfer(IKernel kernel, OrderProtocol order, OrderCheckpoints checkpoints)
    {
        (_kernel, _domain, _order, _checkpoints) = (kernel, kernel.Parts.Domain, order, checkpoints);
        _transfer = new(kernel.Self, _domain.Quorums) { IsTrue = IsTrue };
        var partsPerSecond = _domain.Protocol.FetchMebibytesPerSecond * 1024L * 1024 / CheckpointOffer.PartBytes;
        _serving = [.. _domain.Replicas.Select(_ => new RateCredit(Math.Max(2, partsPerSecond)))];
        _onCheckpoint = kernel.VerdictsOn("order_checkpoint");
        _jumps = kernel.Parts.Counters.Of("massif_order_state_transfers_total");
        _unattested = kernel.Parts.Counters.Of("massif_order_checkpoints_unattested_total");
    }

    public Instant? NextDeadline => _transfer.NextDeadline;

    public bool IsRepairing => _repairFrom is not null;

    private TotalOrder Core => _order.Core;

    public void Begin(Instant now) => _transfer.Begin(now, this);

    public void BeginRepair(Instant now)
    {
        _repairFrom = Core.Strand();
        Begin(now);
    }

    public void OnDeadline(Instant now)
    {
        var before = _transfer.Unattested;
        _transfer.OnDeadline(now, this);
        _unattested.Add(_transfer.Unattested - before);
    }

    void IOrderTransferEffects.SendCheckpointQuery(ReplicaSet to)
    {
        var frame = TransferFrames.BuildQuery(Named(Core.BatchesHandedOn), FrameType.OrderCheckpointQuery);
        foreach (var peer in to) _kernel.Send(peer, frame);
    }

    void IOrderTransferEffects.SendCheckpointFetch(ReplicaId to, in CheckpointOffer checkpoint, int offset) =>
        _kernel.Send(to, TransferFrames.BuildFetch(Named(checkpoint.Seq), checkpoint.State, offset, FrameType.OrderCheckpointFetch));

    private InstanceId Named(ulong seq) => new(_domain.Epoch, OrderKey.Stream, OrderKey.Number, seq);

    public bool OnFrame(ReplicaId from, ReadOnlyMemory<byte> frame, in ClockReading now)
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
                _onCheckpoint.Count(SendOffers(from, above.Seq, now));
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
        if (_gone.Count >= _domain.Quorums.OneCorrect) _transfer.Begin(now.Now, this);
        return Verdict.Accepted;
    }

    /// <summary>
    /// Returns whether a checkpoint is that of a correct replica. For the first state of an epoch, f + 1 of the cores are enough that were
    /// there in the epoch before, with its f: when a single core becomes four, it alone has the state. After a restart the operator has
    /// signed the hash.
    /// </summary>
    private bool IsTrue(CheckpointOffer offer, ReplicaSet who)
    {
        if (_order.Epoch.HasBareStart)
            return !CheckpointNumber.IsBetweenEpochs(offer.Seq) && who.Count >= _domain.Quorums.OneCorrect;
        if (_order.LacksStart && !CheckpointNumber.IsBetweenEpochs(offer.Seq)) return false; // Later ones need the start.
        if (IsRepairing && (CheckpointNumber.BatchesOf(offer.Seq) < Core.BatchesHandedOn || _transfer.IsContested(offer))) return false;
        if (IsRepairing && CheckpointNumber.IsBetweenEpochs(offer.Seq)) return false;
        if (who.Count >= _domain.Quorums.OneCorrect || (_order.LacksStart && offer.State == _domain.RestartState)) return true;
        var stayed = 0;
        foreach (var replica in who)
            if (_domain.Replicas[replica.Index].Since < _domain.Epoch) stayed++;
        return _order.LacksStart && stayed > _domain.PreviousFaults;
    }

    private Verdict SendOffers(ReplicaId from, ulong batches, in ClockReading now)
    {
        if (!MayServe(from, now)) return Verdict.Refused;
        foreach (var offer in _checkpoints.OffersFor(from, batches, now.Now))
            _kernel.Send(from, TransferFrames.BuildOffer(_domain.Epoch, OrderKey, offer, FrameType.OrderCheckpointOffer));
        return Verdict.Accepted;
    }

    private Verdict SendPart(ReplicaId from, in InstanceId wanted, in Digest state, int offset, in ClockReading now)
    {
        if (!MayServe(from, now)) return Verdict.Refused;
        if (_checkpoints.OnFetch(from, wanted.Seq, state) is not { } kept)
        {
            foreach (var offer in _checkpoints.OffersAtRest())
                _kernel.Send(from, TransferFrames.BuildOffer(_domain.Epoch, OrderKey, offer, FrameType.OrderCheckpointOffer));
            return Verdict.Old;
        }

        if (offset < 0 || _checkpoints.Store.ReadPart(kept, offset) is not { } part) return Verdict.Refused; // Perhaps not durable yet.
        _kernel.Send(from, TransferFrames.BuildPart(wanted, offset, part, FrameType.OrderCheckpointPart));
        return Verdict.Accepted;
    }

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
        foreach (var peer in _domain.Replicas)
            if (_kernel.Parts.Links.IsUp(peer.Index)) Core.OnPeerConnected(_domain.ReplicaOf(peer.Index)!.Value, _order);
        return verdict;
    }

    /// <summary>Goes to a checkpoint if its state is what enough replicas named.</summary>
    private ReceivedState GoTo(in CheckpointOffer offer, ReadOnlyMemory<byte> state)
    {
        if (Digest.Of(state.Span) != offer.State) return ReceivedState.Forged;
        if (_order.Epoch.HasBareStart) return _order.Epoch.BeginLater(state) ? ReceivedState.Taken : ReceivedState.NotUnderstood;
        if (_order.LacksStart) return _order.Epoch.Begin(state) ? ReceivedState.Taken : ReceivedState.NotUnderstood;
        var rest = state.Span;
        var agreed = AgreedOrder.Read(_domain.Quorums, ref rest);
        var isAhead = agreed.Batches > Core.BatchesHandedOn || agreed.Height >= Core.Position.Height;
        if (!isAhead && !(agreed.Height >= _repairFrom)) return ReceivedState.Taken; // It got on without.
        if (!_kernel.Applications.TryRestoreOrdered(rest)) return ReceivedState.NotUnderstood;
        Core.Jump(agreed);
        _repairFrom = null;
        _checkpoints.ContinueAfter(agreed);
        _kernel.Journal.RequestSnapshot();
        _jumps.Add();
        return ReceivedState.Taken;
    }
}
