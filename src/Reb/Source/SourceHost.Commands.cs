using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;

namespace Massif.Reb.Source;

/// <summary>Takes what a replica says of the commands of an edge.</summary>
/// <param name="from">The replica.</param>
/// <param name="body">The body of the envelope.</param>
/// <param name="now">The time.</param>
public delegate void CommandReceiver(ReplicaId from, ReadOnlySpan<byte> body, in ClockReading now);

/// <content>What the part of an edge needs that carries out commands.</content>
public sealed partial class SourceHost
{
    /// <summary>Gets or sets who takes the commands that replicas send to this edge; null for nobody.</summary>
    public CommandReceiver? OnCommands { get; set; }

    /// <summary>Gets or sets the receiver of responses about the fleet.</summary>
    public CommandReceiver? OnFleet { get; set; }

    /// <summary>Sends a body to all replicas over one path, if any of them can be reached. Each call takes another path.</summary>
    public void SendToReplicas(EnvelopeContent content, ReadOnlySpan<byte> body)
    {
        if (_reachable.Contains(true)) _sender.SendToAll(content, body);
    }

    /// <summary>Asks for a sync of everything that is appended to the disk, and returns its ticket.</summary>
    public long RequestSync()
    {
        _parts.Disk.Sync(++_syncs.Last);
        return _syncs.Last;
    }
}
