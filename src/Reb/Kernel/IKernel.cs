using Massif.Domain;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;

namespace Massif.Reb.Kernel;

/// <summary>The services of the kernel for the protocols of a replica.</summary>
public interface IKernel
{
    /// <summary>Gets the parts of the replica: domain, keys, random numbers, counters.</summary>
    ReplicaParts Parts { get; }

    /// <summary>Gets this replica.</summary>
    ReplicaId Self { get; }

    /// <summary>Gets the journal, to which protocols append their records.</summary>
    Journal Journal { get; }

    /// <summary>Gets the applications, to which batches are delivered.</summary>
    Applications Applications { get; }

    /// <summary>Gets the log of evidence against replicas and sources.</summary>
    EvidenceLog Evidence { get; }

    /// <summary>Sends a frame to a replica.</summary>
    void Send(ReplicaId to, ReadOnlyMemory<byte> frame);

    /// <summary>Sends a frame to any neighbor, like <see cref="Send"/>, but drops it long before the outbox is full.</summary>
    void SendLowPriority(NodeIndex to, ReadOnlyMemory<byte> frame);

    /// <summary>
    /// Sends a frame without waiting for the disk. Only for messages that depend on no record, such as the message that the disk fails.
    /// </summary>
    void SendAtOnce(ReplicaId to, ReadOnlyMemory<byte> frame);

    /// <summary>Sends a body to an edge in an envelope, over the first available path, beginning with <paramref name="path"/>.</summary>
    void SendToEdge(NodeIndex edge, EnvelopeContent content, ReadOnlySpan<byte> body, uint path);

    /// <summary>Returns the counters for the verdicts on one kind of input, identified by its name in metrics.</summary>
    VerdictCounters VerdictsOn(string input);
}
