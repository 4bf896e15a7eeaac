using Massif.Reb.Overlay;
using Massif.Storage.Marks;

namespace Massif.Reb.Source;

/// <content>What the modules of an edge need.</content>
public sealed partial class SourceHost
{
    /// <summary>Gets the handlers for other types of envelope, which all streams of the edge share.</summary>
    public EnvelopeHandlers Handlers { get; }

    /// <summary>Gets whether this machine continues its incarnation. Otherwise another one may have batches that it lacks.</summary>
    public bool OwnsIncarnation => !IsEnding && !HoldsNew;

    /// <summary>Gets the number of the last batch that is durable and may be sent, so that no other batch can get its seq (R0).</summary>
    public ulong LastFinalBatch => IsEnding ? 0 : _beforeSpool + _core.MayLeave;

    /// <inheritdoc cref="Spool.Purges" />
    public PurgeSchedule Purges => _spool.Purges;

    /// <inheritdoc cref="Spool.DeletedMarks" />
    public IReadOnlyList<SourceMark> DeletedMarks => _spool.DeletedMarks;

    /// <summary>Returns how the file names begin for each spool that is neither sent nor deleted, because it is damaged.</summary>
    public IEnumerable<string> ListDamagedSpools() =>
        SpoolCopy.ListOthers(_parts.Disk, Incarnation.Stream.Class, [_spool.Incarnation, _spool.EndedIncarnation]);

    /// <summary>Returns the seq of a batch of this incarnation, given its number (<see cref="LastBatch"/>).</summary>
    public ulong SeqOf(ulong batch) => batch - _beforeSpool;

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
