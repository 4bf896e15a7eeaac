using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;
using Massif.Telemetry;

namespace Massif.Reb.Protocols.Broadcast;

/// <content>Snapshot, restore and retention (R11, R13).</content>
/// <remarks>
/// With a damaged journal, ECHO is forbidden (R13). Its votes and its undelivered payloads are ignored, because it is unknown which
/// records are missing. Deliveries are used up to the first gap; later batches are fetched from the peers.
/// </remarks>
public sealed partial class BroadcastProtocol : IStateSink
{
    private const int AddressBytes = 192; // An entry of the payload store and its place in a dictionary.
    private const int PageBytes = 96;

    private readonly Dictionary<StreamIncarnation, ulong> _reached = []; // During restore: the last delivered seq of each incarnation.
    private SnapshotWriter? _snapshot;
    private long _movedBytes;

    /// <inheritdoc />
    public IReadOnlyCollection<RecordKind> RecordKinds => [.. Enum.GetValues<BroadcastRecord>()
        .Select(kind => new RecordKind((byte)kind, IsHistory: kind is BroadcastRecord.Incarnation or BroadcastRecord.Delivered))];

    /// <summary>Gets the largest number of incarnations that all streams together can have here.</summary>
    public long IncarnationsMax => Core.Bound(Streams).Incarnations;

    /// <summary>Gets how many bytes of payloads are in memory.</summary>
    public long PayloadBytesInMemory => _payloads.HeldBytes;

    /// <summary>Gets the number of streams: one per edge and class that a channel uses.</summary>
    private int Streams => _domain.Edges.Count * _domain.Channels.Select(channel => channel.Class).Distinct().Count();

    /// <summary>Smallest number of bytes for one batch in the journal: header, payload, and the record of its delivery.</summary>
    private static int LeastBatchBytes => (2 * BatchHeader.Length) + (2 * RecordLog.RecordOverheadBytes);

    /// <inheritdoc />
    public void Index(in JournalRecord record) => _payloads.Index((BroadcastRecord)record.Kind, record.Body, record.Address);

    /// <inheritdoc />
    public void Restore(in JournalRecord record)
    {
        var isDamaged = _kernel.Journal.WasDamaged;
        switch ((BroadcastRecord)record.Kind)
        {
            case BroadcastRecord.Page: break;
            case BroadcastRecord.Delivered: RestoreDelivered(record); break;
            case BroadcastRecord.Incarnation when !isDamaged || record.Place == RecordPlace.Inside:
                RestoreIncarnation(BroadcastRecords.ReadIncarnation(record.Body));
                break;
            case BroadcastRecord.Incarnation or BroadcastRecord.Vote or BroadcastRecord.Payload or BroadcastRecord.HeldPayload
                when isDamaged:
                break;
            case BroadcastRecord.Vote: Core.RestoreVote(BroadcastRecords.ReadVote(record.Body)); break;
            case BroadcastRecord.Payload: RestorePayload(record.Body); break;
            case BroadcastRecord.HeldPayload: RestoreHeldPayload(record.Body); break;
            default: throw new InvariantViolationException($"No rule to restore a record of kind {record.Kind}.");
        }
    }

    /// <inheritdoc />
    public void Start(in ClockReading now)
    {
        // Finds the batches that retention has deleted in earlier runs.
        var tips = new List<StreamTip>();
        Core.CopyTips(tips);
        foreach (var tip in tips)
        {
            Core.OnRetention(tip.Incarnation, _payloads.HeldFrom(tip.Incarnation, tip.Delivered));
            _payloads.OnRestored(tip.Incarnation, tip.Delivered);
        }

        _payloads.WritePages();
        _reached.Clear();
    }

    /// <inheritdoc />
    /// <remarks>
    /// Deliveries that the core does not know as durable are in the previous file. Retention may delete that file before this
    /// one is read, so they are repeated in the snapshot. A snapshot with an end record is therefore complete.
    /// </remarks>
    public void Snapshot(SnapshotWriter writer)
    {
        (_snapshot, _movedBytes) = (writer, 0);
        Core.Snapshot(this);
        foreach (var delivered in _notDurable) writer.Append((byte)BroadcastRecord.Delivered, delivered.Body);
        _snapshot = null;
    }

    /// <inheritdoc />
    public void OnDropped(long file)
    {
        foreach (var (incarnation, highest) in _payloads.Forget(file)) Core.OnRetention(incarnation, highest + 1);
    }

    /// <inheritdoc />
    public void AddTo(MemoryBound bound)
    {
        var (constants, replicas) = (_domain.Protocol, _domain.Replicas.Count);
        bound.Add("windows, votes and digests of the incarnations of streams",
            BroadcastMemory.BytesOf(Core.Bound(Streams), OptionsOf(_domain), replicas));
        bound.Add("payloads kept in memory (payload_memory_mib)", constants.PayloadMemoryMebibytes, 1024 * 1024);
        bound.Add("gathered batches", BatchGatherer<AcceptedInitial>.MaxBytes + (2L * Frames.MaxLength));
        bound.Add("undecided payloads being copied to a new file", _kernel.Journal.FileBytes + constants.BatchBytesMax);
        bound.Add("addresses of payloads, by incarnation", IncarnationsMax,
            AddressBytes * (constants.CheckpointInterval + (2L * constants.Window)));
        var pages = _kernel.Parts.JournalLimitBytes / (constants.CheckpointInterval * (long)LeastBatchBytes);
        bound.Add("pages of delivered batches", pages, PageBytes);
    }

    void IStateSink.Incarnation(in IncarnationRecord incarnation) =>
        _snapshot!.Append((byte)BroadcastRecord.Incarnation, BroadcastRecords.Incarnation(incarnation));

    void IStateSink.Payload(in InstanceId instance, in Digest digest, int length)
    {
        if (!_payloads.TryGetAddress(instance, digest, out var address))
        {
            // The source equivocated, and the other payload was delivered. This one was removed, and the delivery that follows
            // settles the votes.
            Invariant.Holds(_payloads.Knows(instance));
            return;
        }

        if (MovesAlong(address) && _payloads.TryRead(instance, digest, out var batch))
        {
            // An old undecided payload is copied, so that its old file can be deleted. Until the sync it can be read only from
            // memory.
            address = _payloads.Store(instance, digest, batch);
            _movedBytes += batch.Header.Length + batch.Payload.Length;
        }

        _snapshot!.Keep(address.FileIndex);
        _snapshot.Append((byte)BroadcastRecord.HeldPayload, BroadcastRecords.HeldPayload(instance, digest, length, address));
    }

    void IStateSink.Vote(in Vote vote) => _snapshot!.Append((byte)BroadcastRecord.Vote, BroadcastRecords.Vote(vote));

    /// <summary>
    /// Restores the jump of an incarnation to a checkpoint. Held payloads of skipped instances are not needed any more. It is called
    /// in journal order, after the applications have accepted the checkpoint.
    /// </summary>
    internal void RestoreJump(in InstanceId last, in Digest chain)
    {
        _payloads.RemoveGap(last.Incarnation, _reached.GetValueOrDefault(last.Incarnation), last.Seq);
        _reached[last.Incarnation] = last.Seq;
        Core.RestoreJump(last.Incarnation, last.Seq, chain);
    }

    /// <summary>Removes the payloads between the last delivery and a checkpoint to which an incarnation jumps.</summary>
    internal void RemoveGap(StreamIncarnation incarnation, ulong delivered, ulong seq) =>
        _payloads.RemoveGap(incarnation, delivered, seq);

    private bool MovesAlong(RecordAddress address) =>
        address.FileIndex + 1 < _kernel.Journal.NewestFile
        && _snapshot!.IsDue(address.FileIndex)
        && _movedBytes < _kernel.Journal.FileBytes; // Copied payloads stay in memory until the sync.

    private void RestoreIncarnation(in IncarnationRecord incarnation)
    {
        Reach(incarnation.Incarnation, incarnation.Durable);
        Core.RestoreIncarnation(incarnation);
    }

    private void RestorePayload(ReadOnlySpan<byte> body)
    {
        if (!ReplicaFrames.TryReadPayload(body, out var header)) return;
        Core.RestorePayload(header.Instance, Digest.Of(body[..BatchHeader.Length]), header.PayloadLength);
    }

    private void RestoreHeldPayload(ReadOnlySpan<byte> body)
    {
        var (instance, digest, length, _) = BroadcastRecords.ReadHeldPayload(body);

        // If a file was lost, its payloads are missing too; they are fetched again.
        if (_payloads.TryGetAddress(instance, digest, out _)) Core.RestorePayload(instance, digest, length);
    }

    private void RestoreDelivered(in JournalRecord record)
    {
        var (instance, digest, length, chain) = BroadcastRecords.ReadDelivered(record.Body);

        // The state of the applications is at the end of its snapshot and includes the deliveries in it. Later deliveries are
        // applied again.
        var applied = _kernel.Applications.Applied(instance.Incarnation);
        if (record.Place == RecordPlace.After && instance.Seq > applied && !TryApply(instance, applied, digest)) return;
        Reach(instance.Incarnation, instance.Seq);
        Core.RestoreDelivered(instance, digest, length, chain);
    }

    private void Reach(StreamIncarnation incarnation, ulong seq) =>
        _reached[incarnation] = Math.Max(_reached.GetValueOrDefault(incarnation), seq);

    /// <summary>
    /// Returns false if this payload or an earlier delivery is damaged. The batch then counts as not delivered, and is fetched.
    /// </summary>
    private bool TryApply(in InstanceId instance, ulong applied, in Digest digest)
    {
        if (instance.Seq != applied + 1 || !_payloads.TryRead(instance, digest, out var batch)) return false;
        if (!BatchHeader.TryRead(batch.Header.Span, out var header)) return false;
        _kernel.Applications.Deliver(header, digest, batch.Payload);
        return true;
    }
}
