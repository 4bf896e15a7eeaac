using Massif.Contracts;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Broker.Cores;

/// <summary>Adopts the topic table that f + 1 cores send, and stores it for a start without them (B3).</summary>
internal sealed class TableVote
{
    private const byte Kind = 1;

    private readonly BrokerContext _context;
    private readonly RecordLog _log;
    private (Digest Digest, ReadOnlyMemory<byte> Bytes)[] _latest = []; // By replica.
    private Digest _adopted;
    private long _lowestVersion;

    public TableVote(BrokerContext context)
    {
        (_context, _log) = (context, RecordLog.Open(context.Parts.Disk, "mqtt_table", RecordLog.BodyBytesMax));
        ForgetVotes();
        byte[] stored = [];
        _log.Scan((_, _, body) => stored = body.ToArray());
        if (TopicTable.Read(stored) is { } table) Use(table, Digest.Of(stored));
    }

    /// <summary>Gets whether there is a table, possibly from before this start.</summary>
    public bool IsKnown => _adopted != default;

    /// <summary>Gets whether f + 1 cores have sent a table since this start.</summary>
    public bool IsConfirmed { get; private set; }

    /// <summary>Starts an epoch, in which the votes of earlier cores do not count.</summary>
    public void ForgetVotes() => _latest = new (Digest, ReadOnlyMemory<byte>)[_context.Parts.Domain.Replicas.Count];

    /// <summary>Asks a core for its table, unless that is the one which it sent last.</summary>
    public void Query(ReplicaId core)
    {
        Span<byte> digest = stackalloc byte[Digest.Length];
        _latest[core.Index].Digest.Write(digest);
        var node = _context.Parts.Domain.NodeOf(core);
        if (_context.Parts.Links.IsUp(node)) _context.Parts.Links.TrySend(node, Frames.Make((byte)FrameType.TopicQuery, digest));
    }

    /// <summary>Counts the table of a core, and returns whether the broker's table has changed.</summary>
    public bool OnTable(ReplicaId from, ReadOnlyMemory<byte> bytes)
    {
        _latest[from.Index] = (Digest.Of(bytes.Span), bytes);
        return Adopt(_latest[from.Index]);
    }

    /// <summary>A disaster recovery may have undone changes. Returns whether the broker's table has changed.</summary>
    public bool OnRecovery()
    {
        _lowestVersion = 0;
        return _latest.Aggregate(false, (hasChanged, offer) => Adopt(offer) || hasChanged);
    }

    private bool Adopt((Digest Digest, ReadOnlyMemory<byte> Bytes) offer)
    {
        var votes = _latest.Count(other => other.Digest == offer.Digest);
        if (offer.Digest == default || votes < _context.Parts.Domain.Quorums.OneCorrect) return false;
        IsConfirmed = true;
        if (offer.Digest == _adopted || TopicTable.Read(offer.Bytes.Span) is not { } table) return false;
        // A lagging core and a lying one can agree on an old table. All cores do so only after a recovery.
        if (table.Version < _lowestVersion && votes < _latest.Length) return false;
        if (_log.NeedsRoll) _log.Roll();
        _log.Append(Kind, offer.Bytes);
        _log.DropBefore(_log.NewestFile);
        _context.MustSync = true;
        Use(table, offer.Digest);
        return true;
    }

    private void Use(TopicTable table, Digest digest)
    {
        (_context.Table, _adopted, _lowestVersion) = (table, digest, table.Version);
        _context.Parts.Counters.Of("massif_mqtt_table_version").Value = table.Version;
    }
}
