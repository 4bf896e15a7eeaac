using System.Buffers;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Protocols.Order;

/// <summary>Kinds of journal records that belong to the total order: 64 to 79.</summary>
internal enum OrderRecord : byte
{
    /// <summary>A vote of this replica; with COMMIT the certificate behind it.</summary>
    Vote = 64,

    /// <summary>No vote of this replica follows in a lower view.</summary>
    Change = 65,

    /// <summary>A decided cut with its proof.</summary>
    Decided = 66,

    /// <summary>What was handed on when a snapshot was made.</summary>
    State = 67,

    /// <summary>A decided value that waited when a snapshot was made.</summary>
    Waiting = 68,
}

/// <content>Records, snapshot and restore.</content>
/// <remarks>
/// The state of the order and that of the ordered applications come from one snapshot, the last whole one: they are functions of the same
/// cuts. What was decided after it is handed on again.
/// </remarks>
public sealed partial class OrderProtocol : IOrderStateSink
{
    private const int DecisionsMax = 16_384; // More than two minutes of cuts: who is further behind gets a checkpoint.
    private const int DecisionBytes = 64;
    private const int MessagesPerReplica = 6 + 8; // The newest of each kind, and what came early.
    private const int ReportBytes = 64 * 1024; // Of the largest report.

    private readonly SortedDictionary<ulong, (RecordAddress Address, long Record)> _decisions = [];
    private SnapshotWriter? _snapshot;

    /// <inheritdoc />
    public IReadOnlyCollection<RecordKind> RecordKinds =>
        [.. Enum.GetValues<OrderRecord>().Select(kind => new RecordKind((byte)kind, IsHistory: kind == OrderRecord.Decided))];

    /// <inheritdoc />
    public void Restore(in JournalRecord record)
    {
        var reader = new WireReader(record.Body);
        if ((OrderRecord)record.Kind == OrderRecord.Decided)
        {
            var decision = Checked(OrderFrames.ReadProof(ref reader), reader);
            Remember(decision.Value.At.Height, record.Address, record: 0);
            if (record.Place == RecordPlace.After) Core.RestoreDecided(decision);
            return;
        }

        var isSnapshot = (OrderRecord)record.Kind is OrderRecord.State or OrderRecord.Waiting;
        if (record.Place == RecordPlace.Before || (isSnapshot && record.Place != RecordPlace.Inside)) return; // Of another snapshot.
        switch ((OrderRecord)record.Kind)
        {
            case OrderRecord.Vote:
                var vote = OrderFrames.ReadVote(ref reader);
                var certificate = OrderFrames.ReadProof(ref reader);
                Core.RestoreVote(Checked(vote, reader), certificate);
                break;
            case OrderRecord.Change:
                var change = OrderFrames.ReadChange(ref reader);
                var named = OrderFrames.ReadProof(ref reader);
                Core.RestoreChange(Checked(change, reader), named);
                break;
            case OrderRecord.Waiting: Core.RestoreWaiting(Checked(OrderFrames.ReadValue(ref reader), reader)); break;
            case OrderRecord.State: RestoreState(record.Body); break;
            default: throw new InvariantViolationException($"No rule to restore a record of kind {record.Kind}.");
        }
    }

    /// <inheritdoc />
    public void Snapshot(SnapshotWriter writer)
    {
        _snapshot = writer;
        Core.Snapshot(this);
        _snapshot = null;

        // What is to be handed on stays, and what too few replicas have: else nobody could help the others.
        _tips.Clear();
        _broadcast.Core.CopyTips(_tips);
        foreach (var tip in _tips) _broadcast.Keep(tip.Incarnation, Core.HandedOn(tip.Incarnation) + 1, tip.Delivered, writer);
        foreach (var (incarnation, seq) in _broadcast.Core.NotYetAtEnough()) _broadcast.Keep(incarnation, seq, ulong.MaxValue, writer);

        // The last cut names the next epoch: without it this replica could not leave after a restart.
        if (Core.Agreed.HasEnded && _decisions.TryGetValue(Core.Agreed.Height, out var last)) writer.Keep(last.Address.FileIndex);
    }

    /// <inheritdoc />
    public void OnDropped(long file)
    {
        while (_decisions.Count > 0 && _decisions.First() is var oldest && oldest.Value.Address.FileIndex <= file)
            _decisions.Remove(oldest.Key);
    }

    void IOrderStateSink.State(AgreedOrder state, CutProgress? progress) =>
        _snapshot!.Append((byte)OrderRecord.State, OrderFrames.Encode(body =>
        {
            state.Write(body);
            WriteProgress(body, progress);
        }));

    void IOrderStateSink.Waiting(CutValue value) =>
        _snapshot!.Append((byte)OrderRecord.Waiting, OrderFrames.Encode(body => OrderFrames.Write(body, value)));

    void IOrderStateSink.Vote(OrderVote vote, ProvenValue? certificate) =>
        _snapshot!.Append((byte)OrderRecord.Vote, VoteRecord(vote, certificate));

    void IOrderStateSink.Change(ViewChange change, ProvenValue? certificate) =>
        _snapshot!.Append((byte)OrderRecord.Change, ChangeRecord(change, certificate));

    private static ReadOnlyMemory<byte> VoteRecord(OrderVote vote, ProvenValue? certificate) => OrderFrames.Encode(body =>
    {
        OrderFrames.Write(body, vote);
        OrderFrames.Write(body, certificate);
    });

    private static ReadOnlyMemory<byte> ChangeRecord(ViewChange change, ProvenValue? certificate) => OrderFrames.Encode(body =>
    {
        OrderFrames.Write(body, change);
        OrderFrames.Write(body, certificate);
    });

    private static void WriteProgress(ArrayBufferWriter<byte> body, CutProgress? progress)
    {
        var ranges = progress?.Cut.Ranges ?? [];
        var writer = new WireWriter(body.GetSpan(128 + (27 * ranges.Length)));
        writer.Byte(progress is null ? (byte)0 : (byte)1);
        if (progress is { } underWay)
        {
            writer.UInt64(underWay.Cut.Height);
            writer.Int64(underWay.Cut.Time);
            writer.Digest(underWay.Cut.Chain);
            writer.UInt32((uint)underWay.Range);
            writer.UInt64(underWay.Batches);
            writer.UInt32((uint)ranges.Length);
            foreach (var range in ranges)
            {
                writer.Incarnation(range.Incarnation);
                writer.UInt64(range.First);
                writer.UInt64(range.Last);
            }
        }

        body.Advance(writer.Written);
        if (progress is not null) OrderFrames.Write(body, progress.Value.Cut.Request);
    }

    private static CutProgress? ReadProgress(ref WireReader reader)
    {
        if (reader.Byte() == 0) return null;
        var (height, time, chain) = (reader.UInt64(), reader.Int64(), reader.Digest());
        var (range, batches, count) = ((int)reader.UInt32(), reader.UInt64(), reader.UInt32());
        var ranges = new List<OrderedRange>();
        for (; count > 0 && reader.Ok; count--) ranges.Add(new(reader.Incarnation(), reader.UInt64(), reader.UInt64()));
        return new(new(height, time, chain, [.. ranges], OrderFrames.ReadRequest(ref reader)), range, batches);
    }

    private static T Checked<T>(T? value, in WireReader reader)
        where T : class => RecordFormat.Checked(reader, value)
            ?? throw new StorageFormatException("A total order record has an unsupported format version.");

    private void RestoreState(ReadOnlySpan<byte> body)
    {
        var state = AgreedOrder.Read(_kernel.Parts.Domain.Quorums, ref body);
        var reader = new WireReader(body);
        var progress = ReadProgress(ref reader);
        Core.RestoreState(RecordFormat.Checked(reader, state), progress);
        _checkpoints.ContinueAfter(state);
    }

    private SignedText? ReadLastDecision()
    {
        if (!_decisions.TryGetValue(Core.Agreed.Height, out var last) || _kernel.Journal.Read(last.Address) is not { } body) return null;
        var reader = new WireReader(body);
        var request = OrderFrames.ReadProof(ref reader)?.Value.Request;
        return request is not null && SignedText.TryParse(request.Bytes.AsSpan(), out var decision) ? decision : null;
    }

    private void Remember(ulong height, RecordAddress address, long record)
    {
        _decisions[height] = (address, record);
        while (_decisions.Count > DecisionsMax) _decisions.Remove(_decisions.First().Key);
    }
}
