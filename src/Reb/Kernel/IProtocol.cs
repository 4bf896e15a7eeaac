using Massif.Domain;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Storage;
using Massif.Telemetry;

namespace Massif.Reb.Kernel;

/// <summary>A protocol of a replica, which runs on its <see cref="ReplicaKernel"/>.</summary>
/// <remarks>
/// It owns types of frames and kinds of journal records, and acts through its <see cref="IKernel"/>. Its messages of a turn are sent
/// when all records of the turn are durable. Only the methods that a protocol needs must be implemented.
/// </remarks>
public interface IProtocol
{
    /// <summary>Gets the name, for messages to the operator.</summary>
    string Name { get; }

    /// <summary>Gets the types of frames that it receives from peers. 1 to 15 belong to links, and 16 to envelopes.</summary>
    IReadOnlyCollection<byte> FrameTypes => [];

    /// <summary>Gets the types of frames that it receives from gateways; none of them may be in <see cref="FrameTypes"/> of any.</summary>
    IReadOnlyCollection<byte> GatewayFrameTypes => [];

    /// <summary>Gets whether a gateway that belongs to a tenant may send those frames. It must then get only that tenant's data.</summary>
    bool ServesGatewaysOfTenants => false;

    /// <summary>Gets the contents of envelopes from edges that it receives.</summary>
    IReadOnlyCollection<EnvelopeContent> Contents => [];

    /// <summary>Gets the kinds of its journal records. 1 to 15 belong to the kernel.</summary>
    IReadOnlyCollection<RecordKind> RecordKinds => [];

    /// <summary>Gets when <see cref="OnDeadline"/> is due; null if there is no deadline.</summary>
    Instant? NextDeadline => null;

    /// <summary>Reads one of its records in the first pass over the whole journal, in which it can build an index.</summary>
    void Index(in JournalRecord record)
    {
    }

    /// <summary>Restores one of its records, in journal order and before <see cref="Start"/>.</summary>
    /// <exception cref="StorageFormatException">The record has another format version.</exception>
    void Restore(in JournalRecord record)
    {
    }

    /// <summary>Starts the protocol after everything is restored.</summary>
    void Start(in ClockReading now)
    {
    }

    /// <summary>Processes a frame from the direct link of a replica. False if it is malformed, which closes the link.</summary>
    bool OnFrame(ReplicaId from, ReadOnlyMemory<byte> frame, in ClockReading now) => false;

    /// <summary>Processes a frame from the link of a gateway. False if it is malformed, which closes the link.</summary>
    bool OnGatewayFrame(NodeIndex from, ReadOnlyMemory<byte> frame, in ClockReading now) => false;

    /// <summary>
    /// Processes an authentic envelope of an edge. False if the body was changed, which is counted as a fault of the path.
    /// </summary>
    /// <param name="envelope">The opened envelope.</param>
    /// <param name="frame">The frame with the envelope, whose bytes the protocol owns from now on.</param>
    /// <param name="now">The time.</param>
    bool OnEnvelope(in Envelope envelope, ReadOnlyMemory<byte> frame, in ClockReading now) => false;

    /// <summary>The link to a neighbour is up, was replaced, or is down.</summary>
    void OnLink(NodeIndex node, bool isUp, in ClockReading now)
    {
    }

    /// <summary>Processes expired deadlines. Late and early calls must be harmless.</summary>
    void OnDeadline(in ClockReading now)
    {
    }

    /// <summary>All journal records up to this number are durable.</summary>
    void OnDurable(long record, in ClockReading now)
    {
    }

    /// <summary>The turn ends. The protocol can still write records and send messages.</summary>
    void EndTurn(in ClockReading now)
    {
    }

    /// <summary>Follows <see cref="EndTurn"/> if the turn has decided a cut. Records that are soon due can share its sync.</summary>
    void EndRound(in ClockReading now)
    {
    }

    /// <summary>A new journal file follows. What is appended to other logs now is durable before its snapshot is.</summary>
    void BeforeSnapshot()
    {
    }

    /// <summary>
    /// Writes its state as the first records of a new journal file. At a start they are restored like other records.
    /// </summary>
    void Snapshot(SnapshotWriter writer)
    {
    }

    /// <summary>Retention has deleted the journal files up to this one.</summary>
    void OnDropped(long file)
    {
    }

    /// <summary>Adds the memory that others can make it use.</summary>
    void AddTo(MemoryBound bound)
    {
    }
}

/// <summary>A kind of journal records.</summary>
/// <param name="Number">Its number, from 16 on.</param>
/// <param name="IsHistory">
/// Whether it is restored from the oldest file on, not only from the snapshot with the state.
/// </param>
public readonly record struct RecordKind(byte Number, bool IsHistory = false);

/// <summary>The position of a record relative to the snapshot from which the state of the applications is restored.</summary>
public enum RecordPlace : byte
{
    /// <summary>Before the snapshot.</summary>
    Before,

    /// <summary>In the snapshot.</summary>
    Inside,

    /// <summary>After the snapshot. Deliveries in such records are new to the applications.</summary>
    After,
}

/// <summary>A journal record that is being restored.</summary>
public readonly ref struct JournalRecord
{
    internal JournalRecord(byte kind, RecordAddress address, ReadOnlySpan<byte> body, RecordPlace place)
    {
        Kind = kind;
        Address = address;
        Body = body;
        Place = place;
    }

    /// <summary>Gets its kind.</summary>
    public byte Kind { get; }

    /// <summary>Gets its address.</summary>
    public RecordAddress Address { get; }

    /// <summary>Gets its content.</summary>
    public ReadOnlySpan<byte> Body { get; }

    /// <summary>Gets its position relative to the snapshot of the applications.</summary>
    public RecordPlace Place { get; }
}
