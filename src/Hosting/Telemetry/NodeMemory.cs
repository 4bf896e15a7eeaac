using Massif.Domain;
using Massif.Reb.Links;
using Massif.Telemetry;

namespace Massif.Hosting;

/// <summary>The memory limits of links and web servers.</summary>
public static class NodeMemory
{
    /// <summary>Adds the limits of every node: its links, and the connections to its metrics.</summary>
    public static void AddNode(this MemoryBound bound, DomainDescription domain, NodeIndex self, IReadOnlyList<Uplink>? uplinks = null)
    {
        var links = new LinkOptions();
        var near = domain.Nodes.Where(node => domain.Dials(self, node.Index) || domain.Dials(node.Index, self)).ToList();
        var (neighbours, machines) = (near.Count, near.Sum(node => node.Role == NodeRole.Edge ? 2 : 1)); // An edge can be a pair.
        var queue = links.QueueBytesMax + ((long)links.QueueFramesMax * NodeLimits.QueueEntryBytes);
        bound.Add("queued outgoing frames", machines, queue);
        bound.Add("queued incoming frames", neighbours,
            (NodeLimits.FramesPerNeighbour + 2L) * Frames.MaxLength);
        bound.Add("link buffers", machines, NodeLimits.LinkBufferBytes);
        if (domain.Has(Feature.Uplinks) && near.Sum(UplinksOf) is > 0 and var connections)
            bound.Add("connections of uplinks", connections, NodeLimits.LinkBufferBytes + LinkManager.UplinkBytesMax);
        if (domain[self].Role != NodeRole.Edge) // An edge does not accept links.
            bound.Add("unauthenticated connections to the bus", links.UnauthenticatedMax, NodeLimits.NewcomerBytes);
        bound.Add("connections to /metrics", MetricsServer.ConnectionsMax, NodeLimits.WebConnectionBytes);

        // The uplinks of a neighbour that dials are in its own configuration, so the maximum counts.
        int UplinksOf(DomainNode node) => domain.Dials(self, node.Index)
            ? uplinks?.Count(uplink => uplink.Serves(node.Id)) ?? 0
            : node.Role switch { NodeRole.Core => 0, NodeRole.Edge => 2 * Uplink.CountMax, _ => Uplink.CountMax };
    }
}

/// <summary>Limits of every node, and measured memory of objects that Massif does not allocate itself.</summary>
public static class NodeLimits
{
    /// <summary>Most frames of one neighbour that wait for the host: at most 32 MiB, usually about 4 MiB.</summary>
    public const int FramesPerNeighbour = 32;

    /// <summary>Bytes of an entry in a link's queue.</summary>
    public const int QueueEntryBytes = 48;

    /// <summary>Bytes of the buffers of a link: 2 of 256 KiB to the socket, 2 of 64 KiB for small frames, and those of TLS.</summary>
    public const int LinkBufferBytes = 768 * 1024;

    /// <summary>Bytes of an unauthenticated connection in the middle of its TLS handshake; measured, rounded up.</summary>
    public const int NewcomerBytes = 64 * 1024;

    /// <summary>Bytes of a connection to a web server, with its request and the waiting answer; measured, rounded up.</summary>
    public const int WebConnectionBytes = 192 * 1024;
}
