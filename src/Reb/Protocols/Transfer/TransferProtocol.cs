using System.Buffers;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Reb.Protocols.Transfer;

/// <summary>State transfer at a replica: creates, offers and sends checkpoints, and jumps to those of other replicas (R11).</summary>
/// <remarks>
/// Its rules are part of <see cref="ReliableBroadcast"/>, because one step changes the window, the votes and the fetches of an
/// incarnation.
/// </remarks>
public sealed class TransferProtocol : IProtocol, ITransferEffects
{
    /// <summary>Most gaps that are stored. The number of skipped batches is always exact.</summary>
    private const int GapsMax = 32;

    private const int CheckpointBytes = 512;

    private readonly IKernel _kernel;
    private readonly BroadcastProtocol _broadcast;
    private readonly ReliableBroadcast _core;
    private readonly CheckpointStore _checkpoints;
    private readonly Dictionary<StreamIncarnation, ArrayBufferWriter<byte>> _incoming = [];
    private readonly Queue<StreamGap> _gaps = [];
    private readonly VerdictCounters _onQuery, _onOffer, _onFetch, _onPart, _onQuestion, _onDigests;
    private readonly Counters.Counter _transfers;
    private readonly Counters.Counter _notUnderstood;
    private readonly Counters.Counter _skipped;
    private readonly Counters.Counter _unserved;

    /// <summary>Creates the protocol for one replica.</summary>
    public TransferProtocol(IKernel kernel, BroadcastProtocol broadcast)
    {
        (_kernel, _broadcast, _core) = (kernel, broadcast, broadcast.Core);
        _checkpoints = new(kernel.Journal, kernel.Parts.Domain.Protocol.CheckpointInterval);
        kernel.Journal.Index.Add(new CheckpointIndex(_checkpoints));
        (_onQuery, _onOffer) = (kernel.VerdictsOn("checkpoint_query"), kernel.VerdictsOn("checkpoint_offer"));
        (_onFetch, _onPart) = (kernel.VerdictsOn("checkpoint_fetch"), kernel.VerdictsOn("checkpoint_part"));
        (_onQuestion, _onDigests) = (kernel.VerdictsOn("digests_question"), kernel.VerdictsOn("digests"));
        _transfers = kernel.Parts.Counters.Of("massif_state_transfers_total");
        _notUnderstood = kernel.Parts.Counters.Of("massif_state_transfers_refused_total{reason=\"not_understood\"}");
        _skipped = kernel.Parts.Counters.Of("massif_batches_skipped_total{reason=\"state_transfer\"}");
        _unserved = kernel.Parts.Counters.Of("massif_fetches_unserved_total{reason=\"unreadable\"}");
        broadcast.Connect(this);
    }

    /// <inheritdoc />
    public string Name => "state transfer";

    /// <inheritdoc />
    public IReadOnlyCollection<byte> FrameTypes =>
    [
        (byte)FrameType.CheckpointQuery, (byte)FrameType.CheckpointOffer, (byte)FrameType.CheckpointFetch, (byte)FrameType.CheckpointPart,
        (byte)FrameType.DigestsQuestion, (byte)FrameType.Digests,
    ];

    /// <inheritdoc />
    public IReadOnlyCollection<RecordKind> RecordKinds =>
        [.. Enum.GetValues<TransferRecord>().Select(kind => new RecordKind((byte)kind, IsHistory: true))];

    /// <summary>Gets the checkpoints that are kept, also those of the total order.</summary>
    internal CheckpointStore Checkpoints => _checkpoints;

    /// <summary>Gets the latest gaps since this start, oldest first: the batches that this replica skipped with a checkpoint.</summary>
    public IReadOnlyCollection<StreamGap> Gaps => _gaps;

    /// <inheritdoc />
    public bool OnFrame(ReplicaId from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        var body = Frames.BodyOf(frame.Span);
        switch ((FrameType)Frames.TypeOf(frame.Span))
        {
            case FrameType.CheckpointQuery when TransferFrames.TryReadQuery(body, out var above):
                _onQuery.Count(_core.OnCheckpointQuery(from, above, now.Now, _broadcast));
                return true;
            case FrameType.CheckpointOffer when TransferFrames.TryReadOffer(body, out var named, out var offer):
                _onOffer.Count(_core.OnCheckpointOffer(from, named.Incarnation, offer, now.Now, _broadcast));
                return true;
            case FrameType.CheckpointFetch when TransferFrames.TryReadFetch(body, out var wanted, out var state, out var offset):
                _onFetch.Count(_core.OnCheckpointFetch(from, wanted, state, offset, now.Now, _broadcast));
                return true;
            case FrameType.CheckpointPart when TransferFrames.TryReadPart(body, out var checkpoint, out var at, out var bytes):
                _onPart.Count(TakePart(from, checkpoint, at, bytes, now));
                return true;
            case FrameType.DigestsQuestion when TransferFrames.TryReadDigestsQuestion(body, out var asked, out var count):
                _onQuestion.Count(_core.OnDigestsQuestion(from, asked, count, now.Now, _broadcast));
                return true;
            case FrameType.Digests when TransferFrames.TryReadDigests(body, out var first, out var digests):
                _onDigests.Count(_core.OnDigests(from, first, digests, now.Now, _broadcast));
                return true;
            default: return false;
        }
    }

    /// <inheritdoc />
    public void Restore(in JournalRecord record)
    {
        switch ((TransferRecord)record.Kind)
        {
            case TransferRecord.CheckpointState or TransferRecord.SharedState or TransferRecord.Checkpoint or TransferRecord.Withdrawn:
                _checkpoints.Index((TransferRecord)record.Kind, record.Body, record.Address);
                break;
            case TransferRecord.Jump: RestoreJump(record); break;
            default: throw new InvariantViolationException($"No rule to restore a record of kind {record.Kind}.");
        }
    }

    /// <inheritdoc />
    public void Start(in ClockReading now)
    {
        foreach (var kept in _checkpoints.All) _core.RestoreCheckpoint(kept.Incarnation, kept.Offer.Seq);
    }

    /// <inheritdoc />
    public void Snapshot(SnapshotWriter writer) => _checkpoints.Move(writer);

    /// <inheritdoc />
    public void OnDropped(long file) => _checkpoints.Forget(file);

    /// <inheritdoc />
    public void AddTo(MemoryBound bound)
    {
        bound.Add("descriptions of stored checkpoints", _broadcast.IncarnationsMax * CheckpointRetention.Most, CheckpointBytes);
        bound.Add("chained digests of incarnations that catch up", _broadcast.IncarnationsMax, _core.CatchUpBytesMax);
    }

    void ITransferEffects.SendQuery(ReplicaSet to, in InstanceId above)
    {
        var frame = TransferFrames.BuildQuery(above);
        foreach (var peer in to) _kernel.Send(peer, frame);
    }

    void ITransferEffects.SendOffers(ReplicaId to, in InstanceId above)
    {
        foreach (var offer in _checkpoints.OffersFrom(above.Incarnation, above.Seq))
            _kernel.Send(to, TransferFrames.BuildOffer(above.Epoch, above.Incarnation, offer));
    }

    void ITransferEffects.SendStateFetch(ReplicaId to, in InstanceId checkpoint, in Digest state, int offset) =>
        _kernel.Send(to, TransferFrames.BuildFetch(checkpoint, state, offset));

    void ITransferEffects.SendStatePart(ReplicaId to, in InstanceId checkpoint, in Digest state, int offset)
    {
        if (_checkpoints.TryFind(checkpoint.Incarnation, checkpoint.Seq, out var kept)
            && kept.Offer.State == state
            && _checkpoints.ReadPart(kept, offset) is { } part)
            _kernel.Send(to, TransferFrames.BuildPart(checkpoint, offset, part));
        else
            _unserved.Add(); // Replaced by a newer one or not durable yet. The peer will query again.
    }

    void ITransferEffects.SendDigestsQuestion(ReplicaId to, in InstanceId first, int count) =>
        _kernel.Send(to, TransferFrames.BuildDigestsQuestion(first, count));

    void ITransferEffects.SendDigests(ReplicaId to, in InstanceId first, int count)
    {
        var digests = new Digest[count];
        var read = 0;
        while (read < count && _broadcast.TryGetDigest(first.Incarnation, first.Seq + (ulong)read, out digests[read])) read++;
        if (read == count) _kernel.Send(to, TransferFrames.BuildDigests(first, digests));
        else _unserved.Add(); // A page of the journal is damaged. The peer asks the other replicas too.
    }

    void ITransferEffects.MakeCheckpoint(in InstanceId last, in Digest chain)
    {
        var incarnation = last.Incarnation;
        if (_kernel.Applications.Applied(incarnation) != last.Seq) return; // After damage they may be ahead.
        _checkpoints.Make(incarnation, last.Seq, chain, destination => _kernel.Applications.Checkpoint(incarnation, destination));
    }

    long ITransferEffects.LogJump(in InstanceId last, in Digest chain)
    {
        _kernel.Journal.Append((byte)TransferRecord.Jump, TransferRecords.Jump(last, chain));
        return _kernel.Journal.LastRecord;
    }

    void ITransferEffects.AccuseOfWrongState(ReplicaId who, in InstanceId checkpoint, in Digest state) =>
        _kernel.Evidence.Add(nameof(EvidenceKind.WrongState), ReplicaSet.Of(who), checkpoint, state, default);

    void ITransferEffects.AccuseOfWrongDigests(ReplicaId who, in InstanceId last, in Digest chain, in Digest claimed) =>
        _kernel.Evidence.Add(nameof(EvidenceKind.WrongDigests), ReplicaSet.Of(who), last, chain, claimed);

    private Verdict TakePart(ReplicaId from, in InstanceId checkpoint, int offset, ReadOnlySpan<byte> bytes, in ClockReading now)
    {
        var verdict = _core.OnCheckpointPart(from, checkpoint, offset, bytes.Length, now.Now, _broadcast, out var isLast);
        if (verdict != Verdict.Accepted) return verdict;
        if (offset == 0) _incoming[checkpoint.Incarnation] = new();
        _incoming[checkpoint.Incarnation].Write(bytes);
        if (!isLast) return verdict;

        _incoming.Remove(checkpoint.Incarnation, out var whole);
        var offer = _core.AwaitedCheckpoint(checkpoint.Incarnation)!.Value;
        var received = Jump(checkpoint.Incarnation, offer, whole!.WrittenMemory);
        _core.OnCheckpointComplete(checkpoint.Incarnation, received, now.Now, _broadcast);
        return verdict;
    }

    /// <summary>Passes a checkpoint to the applications if its state matches the offer of enough replicas.</summary>
    private ReceivedState Jump(StreamIncarnation incarnation, in CheckpointOffer offer, ReadOnlyMemory<byte> state)
    {
        var applied = _kernel.Applications.Applied(incarnation);
        if (Digest.Of(state.Span) != offer.State) return ReceivedState.Forged;
        if (!_kernel.Applications.TryJump(incarnation, offer.Seq, offer.Chain, state.Span))
        {
            _notUnderstood.Add();
            return ReceivedState.NotUnderstood;
        }

        _checkpoints.Make(incarnation, offer.Seq, offer.Chain, destination => destination.Write(state.Span));
        _transfers.Add();
        if (applied >= offer.Seq) return ReceivedState.Taken;
        _broadcast.RemoveGap(incarnation, applied, offer.Seq);
        _skipped.Add((long)(offer.Seq - applied));
        if (_gaps.Count == GapsMax) _gaps.Dequeue();
        _gaps.Enqueue(new(incarnation, applied + 1, offer.Seq));
        return ReceivedState.Taken;
    }

    private void RestoreJump(in JournalRecord record)
    {
        var (last, chain) = TransferRecords.ReadJump(record.Body);
        if (record.Place == RecordPlace.After && last.Seq > _kernel.Applications.Applied(last.Incarnation))
        {
            // The state is damaged. The replica stays where it was before the jump, and its peers help it again.
            if (!_checkpoints.TryFind(last.Incarnation, last.Seq, out var kept) || _checkpoints.Read(kept) is not { } state) return;
            if (!_kernel.Applications.TryJump(last.Incarnation, last.Seq, chain, state.Span)) return;
        }

        _broadcast.RestoreJump(last, chain);
    }
}

/// <summary>Batches that were skipped with a checkpoint. Their effects are in the state, but their payloads are not here.</summary>
/// <param name="Incarnation">The incarnation.</param>
/// <param name="From">First seq.</param>
/// <param name="To">Last seq.</param>
public readonly record struct StreamGap(StreamIncarnation Incarnation, ulong From, ulong To);
