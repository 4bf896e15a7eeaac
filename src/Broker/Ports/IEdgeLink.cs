namespace Massif.Broker;

/// <summary>Passes published messages to an edge. How many bundles are durable there comes back as an input of the host.</summary>
public interface IEdgeLink
{
    /// <summary>Gets the ID of the edge that was connected last; null before the first. Safe on any thread.</summary>
    string? Edge { get; }

    /// <summary>Queues a bundle, and resends it until it is durable. The caller limits the bytes that wait.</summary>
    /// <param name="bundle">A sequence of <see cref="Events.PublishedMessage"/>; the bytes must not change afterward.</param>
    void Send(ReadOnlyMemory<byte> bundle);
}
