namespace Massif.Reb.Protocol;

/// <summary>The durable progress of an incarnation.</summary>
/// <param name="Incarnation">Stream and incarnation.</param>
/// <param name="Durable">Everything up to this seq is delivered and durable.</param>
/// <param name="Chain">The chained digest up to <paramref name="Durable"/>.</param>
/// <param name="ByInitial">Whether an INITIAL enrolled it, so that it counts for the limit per stream.</param>
public readonly record struct IncarnationRecord(StreamIncarnation Incarnation, ulong Durable, Digest Chain, bool ByInitial);

/// <summary>Receives the live state of a core as the first records of a new journal file.</summary>
/// <remarks>
/// Every call becomes one record. At the next start the host passes it back through the Restore method of the same name. Older
/// files are needed for payloads and digests, and the previous file for deliveries that were not durable yet. If retention
/// deletes a file with a payload that is named here, the host must copy the payload first.
/// </remarks>
public interface IStateSink
{
    /// <summary>An incarnation and its progress.</summary>
    void Incarnation(in IncarnationRecord incarnation);

    /// <summary>A held payload of an instance above the durable seq.</summary>
    void Payload(in InstanceId instance, in Digest digest, int length);

    /// <summary>A vote of this replica for an instance above the durable seq (R11).</summary>
    void Vote(in Vote vote);
}

/// <summary>The numbers of objects that a core holds or can hold at most, which limits its memory.</summary>
/// <param name="Incarnations">Enrolled incarnations of streams.</param>
/// <param name="Instances">Instances above the durable seq.</param>
/// <param name="Digests">Decided digests in memory.</param>
/// <param name="NamedIncarnations">Incarnations that peers have named but that are not enrolled.</param>
/// <param name="Payloads">Held payloads that are not delivered, each with at most B bytes.</param>
public readonly record struct Footprint(long Incarnations, long Instances, long Digests, long NamedIncarnations, long Payloads);

/// <summary>The progress of an incarnation at this replica, for comparison with other replicas.</summary>
/// <param name="Incarnation">Stream and incarnation.</param>
/// <param name="Delivered">The highest delivered seq; 0 if none.</param>
/// <param name="Durable">The highest delivered seq that is durable here.</param>
/// <param name="Chain">The chained digest up to <paramref name="Delivered"/>.</param>
/// <param name="Undecided">Higher instances that are known here and not delivered.</param>
public readonly record struct StreamTip(StreamIncarnation Incarnation, ulong Delivered, ulong Durable, Digest Chain, int Undecided);
