using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Protocols.Transfer;

namespace Massif.Reb.Protocols.Epochs;

/// <summary>The journal of one earlier epoch: only read, and deleted file by file.</summary>
internal sealed class PastEpoch
{
    /// <summary>The name of the last state of an epoch among the checkpoints: no source has this number.</summary>
    public static readonly StreamIncarnation EndKey = new(new(ushort.MaxValue, StreamClass.Bulk), 2);

    /// <summary>The name of the state with which an epoch began, in its own journal.</summary>
    public static readonly StreamIncarnation StartKey = new(EndKey.Stream, 3);

    private readonly Journal _journal;
    private readonly PayloadStore _payloads;
    private readonly CheckpointStore _checkpoints;

    public PastEpoch(ReplicaParts parts, uint number)
    {
        Number = number;
        var interval = parts.Domain.Protocol.CheckpointInterval;
        _journal = new(parts.Disk, parts.JournalLimitBytes, parts.StopAtFreePercent, parts.Counters, number, interval, isPast: true);
        _payloads = new(_journal, interval, memoryBytesMax: 0);
        _checkpoints = new(_journal, interval);
        _journal.Index.Add(_payloads);
        _journal.Index.Add(new CheckpointIndex(_checkpoints));
        _journal.RestorePast((address, kind, body) =>
        {
            _payloads.Index((BroadcastRecord)kind, body, address);
            _checkpoints.Index((TransferRecord)kind, body, address);
        });
    }

    /// <summary>Adopts the journal of a stopped replica, whose records are all durable, with the index that is in memory.</summary>
    public PastEpoch(Journal journal, PayloadStore payloads, CheckpointStore checkpoints)
    {
        Number = journal.Epoch;
        (_journal, _payloads, _checkpoints) = (journal, payloads, checkpoints);
        payloads.ReleaseMemory();
    }

    /// <summary>Gets the number of the epoch.</summary>
    public uint Number { get; }

    /// <summary>
    /// Gets or sets how far each incarnation was ordered when the epoch ended. What was delivered beyond that came again in the next epoch,
    /// and from a faulty edge perhaps with another payload.
    /// </summary>
    public IReadOnlyDictionary<StreamIncarnation, ulong>? Ordered { get; set; }

    /// <summary>Gets the size of the journal in bytes.</summary>
    public long TotalBytes => _journal.TotalBytes;

    /// <summary>Gets its journal.</summary>
    public Journal Journal => _journal;

    public long BytesFrom(JournalPlace place) => _journal.BytesFrom(place);

    public StoredBatch? Locate(StreamIncarnation incarnation, ulong seq) => _payloads.Locate(incarnation, seq);

    /// <summary>Returns the last state of the epoch; null if it is not here or damaged.</summary>
    public ReadOnlyMemory<byte>? ReadEnd() =>
        _checkpoints.Newest(EndKey) is { } end ? _checkpoints.Read(end) : null;

    /// <summary>Returns the state with which the epoch began; null if it is not here or damaged.</summary>
    public ReadOnlyMemory<byte>? ReadStart() =>
        _checkpoints.Newest(StartKey) is { } start ? _checkpoints.Read(start) : null;

    /// <summary>Deletes the oldest file; false when it was the last.</summary>
    public bool DropOldest()
    {
        var file = _journal.OldestFile;
        var isLast = !_journal.DropOldest();
        _payloads.Forget(file);
        _checkpoints.Forget(file);
        return !isLast;
    }
}
