using System.Buffers;
using System.Buffers.Binary;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Storage;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Agent;

/// <summary>Consecutive messages of the queue.</summary>
/// <param name="First">The number of the first one.</param>
/// <param name="Messages">The messages as they are sent.</param>
internal sealed record QueuedMessages(long First, IReadOnlyList<ReadOnlyMemory<byte>> Messages)
{
    /// <summary>Gets the mark of each message.</summary>
    public required IReadOnlyList<SentMark> Marks { get; init; }

    /// <summary>Gets whether the queue has no later durable message.</summary>
    public bool AreLast { get; init; }
}

/// <summary>The durable queue of an agent: messages from their sync until the edge has acknowledged them.</summary>
/// <remarks>
/// Messages are numbered from 1, and the files have blocks of consecutive ones. Beside them stands up to which number the edge has
/// acknowledged them. After a crash the last quarter of a second before it may be missing there, so these messages are sent again.
/// A block's marks are in the record before it, and count only together with it (M1). Every file begins with a snapshot of them. Both
/// follow a place, because releases without marks read any record but a block as a place, and ignore what follows it.
/// </remarks>
internal sealed class MessageQueue : IPurgeable
{
    /// <summary>Most bytes of messages that wait for a sync before the queue counts as full: 16 MiB.</summary>
    public const long UnsyncedBytesMax = 16 * 1024 * 1024;

    /// <summary>A block is written at this size even if the disk is busy with the one before, in bytes.</summary>
    private const int BlockBytes = 512 * 1024;

    private const int FileBytesMin = 1024 * 1024;
    private const long FreeBytesMin = 4 * 1024 * 1024; // A turn of 64 chunks of 64 KiB.
    private const byte BlockRecord = 1;
    private const byte PlaceRecord = 2;
    private const byte MarksRecord = 3;
    private const int PlaceBytes = 28;

    private readonly IDisk _disk;
    private readonly RecordLog _log;
    private readonly long _bytesMax;
    private readonly int _stopAtFreePercent;
    private readonly Queue<(long End, RecordAddress Address)> _read = []; // Blocks that were read and not wholly acknowledged.
    private readonly List<(long First, long End)> _gaps = []; // Counted as lost, and not acknowledged yet. At most one per file.
    private readonly QueueMarks _marks = new();
    private readonly UInt128 _run = SourceMark.OriginOf("run", Guid.NewGuid().ToString()); // The origin of messages without one.
    private ArrayBufferWriter<byte> _block = new();
    private (long Acknowledged, RecordAddress OldestNeeded) _saved; // The last place that was saved.
    private (RecordAddress Block, byte[] Entries)? _restoredMarks; // While the log is opened: those of the next block.
    private RecordAddress _next; // Where reading goes on.
    private RecordAddress _written; // The end of what was appended.
    private long _writtenNext = 1; // The number behind it.
    private RecordAddress _synced; // The end of what is durable.
    private long _expected; // The number of the next message to read.
    private (long Ticket, RecordAddress End, long Messages, long Bytes)? _syncing;
    private long _unsynced;
    private long _ticket;
    private long _newestWithBlocks; // The newest file that may have messages.
    private long _purgeBefore; // The files before this one are to be deleted.
    private long _purgeNext; // The number behind their messages.

    /// <summary>Opens the queue, and continues where the last run ended.</summary>
    /// <param name="disk">Its directory.</param>
    /// <param name="bytesMax">Its largest size in bytes.</param>
    /// <param name="stopAtFreePercent">It also counts as full if less than this percentage of the file system is free.</param>
    /// <exception cref="StorageFormatException">It has another format version.</exception>
    public MessageQueue(IDisk disk, long bytesMax, int stopAtFreePercent)
    {
        (_disk, _bytesMax, _stopAtFreePercent) = (disk, bytesMax, stopAtFreePercent);
        _log = RecordLog.Open(disk, "queue", (int)Math.Clamp(bytesMax / 8, FileBytesMin, RecordLog.FileBytesDefault / 4));
        (Acknowledged, Next, _next) = (1, 1, RecordLog.FirstOf(Math.Max(1, _log.OldestFile)));
        _log.Scan(RecordLog.FirstOf(FindLastPlace()), Restore);
        (Durable, _writtenNext, _expected) = (Next, Next, Acknowledged);
        (_saved, _restoredMarks) = ((Acknowledged, _next), null);
        _newestWithBlocks = _log.NewestFile;
        _marks.Identify();
        BeginFile(); // Behind a file that ends with a crash.
        _synced = RecordLog.FirstOf(_log.NewestFile);
    }

    /// <summary>Gets the number of the next message that is added.</summary>
    public long Next { get; private set; }

    /// <summary>Gets the number before which all messages are durable.</summary>
    public long Durable { get; private set; }

    /// <summary>Gets the number before which the edge has acknowledged all messages.</summary>
    public long Acknowledged { get; private set; }

    /// <summary>Gets whether the edge has acknowledged messages since <see cref="SavePlace"/>.</summary>
    public bool HasMoved { get; private set; }

    /// <summary>Gets how many messages were lost because the disk did not return them.</summary>
    public long Lost { get; private set; }

    /// <summary>Gets its size on disk in bytes.</summary>
    public long Bytes => _log.TotalBytes;

    /// <summary>Gets whether nothing more should be added.</summary>
    public bool IsFull => _log.TotalBytes >= _bytesMax
        || _unsynced + _block.WrittenCount >= UnsyncedBytesMax
        || _disk.Error is not null
        || _disk.FreeBytes < Math.Max(Math.Min(FreeBytesMin, _disk.TotalBytes / 8), _disk.TotalBytes / 100 * _stopAtFreePercent);

    /// <inheritdoc />
    public bool HasEvents => _block.WrittenCount > 0 || _newestWithBlocks >= _log.OldestFile;

    /// <inheritdoc />
    public int SnapshotBytes { get; private set; }

    /// <inheritdoc />
    public bool IsPurging => _log.OldestFile < _purgeBefore;

    /// <summary>Returns the highest number of an origin's messages that were added, durable or not; 0 for none.</summary>
    public long NumberOf(UInt128 origin) => _marks.NumberOf(origin);

    /// <summary>Adds a message that no input can read again. It is durable after the next sync.</summary>
    public void Add(ReadOnlySpan<byte> message) => Add(message, new(_run, 0), Crc32C.Of(message));

    /// <summary>Adds a message with a mark above <see cref="NumberOf"/>. Both are durable after the next sync.</summary>
    /// <param name="message">The message.</param>
    /// <param name="source">Its place in its source.</param>
    /// <param name="content">A CRC of those parts that are the same whenever it is read.</param>
    public void Add(ReadOnlySpan<byte> message, in SourceMark source, uint content)
    {
        if (_block.WrittenCount == 0)
        {
            BinaryPrimitives.WriteInt64LittleEndian(_block.GetSpan(sizeof(long)), Next);
            _block.Advance(sizeof(long));
        }

        BinaryPrimitives.WriteInt32LittleEndian(_block.GetSpan(sizeof(int)), message.Length);
        _block.Advance(sizeof(int));
        _block.Write(message);
        _marks.Add(source, content);
        Next++;
        if (_block.WrittenCount >= BlockBytes || _marks.OpenCount == QueueMarks.BlockMarksMax) WriteBlock();
    }

    /// <summary>Lets the edge see origins as new ones, also for the messages that are queued.</summary>
    public void Renew(IEnumerable<UInt128> origins)
    {
        foreach (var origin in origins) _marks.Renew(origin);
        if (_log.NeedsRoll) BeginFile();
        else Append(PlaceRecord, _marks.Snapshot());
    }

    /// <summary>Ends a turn: writes and syncs what was added, unless the disk is still busy with what came before.</summary>
    public void EndTurn()
    {
        if (IsPurging) DropAcknowledged();
        if (_syncing is not null) return;
        if (_block.WrittenCount > 0) WriteBlock();
        if (_written > _synced) Sync();
    }

    /// <summary>
    /// Writes down how far the edge has acknowledged the messages, and deletes the files before that. <see cref="EndTurn"/> syncs it.
    /// </summary>
    public void SavePlace()
    {
        if (!HasMoved) return;
        HasMoved = false;
        if (_block.WrittenCount > 0) WriteBlock(); // It can report a gap, which nobody finds again behind this place.
        _saved = (Acknowledged, OldestNeeded);
        if (_log.NeedsRoll) BeginFile();
        else Append(PlaceRecord, default);
        _log.DropBefore(OldestNeeded.FileIndex);
    }

    /// <inheritdoc />
    public void BeginPurge()
    {
        if (_block.WrittenCount > 0) WriteBlock();
        if (_newestWithBlocks == _log.NewestFile) BeginFile();
        (_purgeBefore, _purgeNext) = (_newestWithBlocks + 1, Next);
    }

    /// <summary>Writes everything, even if the disk is busy, because the agent stops.</summary>
    public void Flush()
    {
        if (_block.WrittenCount > 0) WriteBlock();
        SavePlace();
    }

    /// <summary>Requests a sync for another log on the same disk, and returns its ticket.</summary>
    public long RequestSync()
    {
        _disk.Sync(++_ticket);
        return _ticket;
    }

    /// <summary>The disk has made everything up to a ticket durable.</summary>
    public void OnSynced(long ticket)
    {
        if (_syncing is not { } syncing || syncing.Ticket > ticket) return;
        (_synced, Durable, _syncing) = (syncing.End, syncing.Messages, null);
        _unsynced -= syncing.Bytes;
    }

    /// <summary>Begins to read again with the first message that the edge has not acknowledged.</summary>
    public void ReadAgain()
    {
        (_next, _expected) = (OldestNeeded, Acknowledged);
        _read.Clear();
    }

    /// <summary>Reads the next durable messages; null if there are none.</summary>
    public QueuedMessages? Read()
    {
        (RecordAddress At, byte[] Body)? marksOfNext = null;
        while (_next < _synced)
        {
            var at = _next;
            var result = _log.Read(at, out var kind, out var body);
            // Behind the last record of a file, and behind damage, reading goes on with the next file.
            _next = result == LogReadResult.Read ? RecordLog.After(at, body.Length) : RecordLog.FirstOf(at.FileIndex + 1);
            if (_next.FileIndex > _log.NewestFile) BeginFile(); // Otherwise new messages would be passed over too.
            var marks = marksOfNext;
            marksOfNext = result == LogReadResult.Read && kind == MarksRecord ? (at, body) : null;
            if (result != LogReadResult.Read || kind != BlockRecord) continue;
            var messages = Split(body, out var first);
            var skipped = (int)Math.Clamp(_expected - first, 0, messages.Count); // The edge has them.
            if (skipped == messages.Count) continue;
            LoseBefore(first);
            _expected = first + messages.Count;
            _read.Enqueue((_expected, marks?.At ?? at));
            var sent = marks is { } own ? _marks.ToSent(own.Body.AsSpan(PlaceBytes)) : [.. new SentMark[messages.Count]];
            return new(first + skipped, messages[skipped..]) { Marks = sent[skipped..], AreLast = _expected == Durable };
        }

        LoseBefore(Durable); // The last messages can be missing too.
        return null;
    }

    /// <summary>The edge has acknowledged all messages before a number.</summary>
    /// <returns>How many more messages it has now.</returns>
    public long Acknowledge(long before)
    {
        if (before <= Acknowledged) return 0;
        Invariant.Holds(before <= Next);
        var arrived = OutsideGaps(Acknowledged, before);
        _gaps.RemoveAll(gap => gap.End <= before);
        (Acknowledged, HasMoved) = (before, true);
        while (_read.TryPeek(out var oldest) && oldest.End <= before) _read.Dequeue();
        return arrived;
    }

    /// <summary>Gets the address from which on messages are still needed.</summary>
    private RecordAddress OldestNeeded => _read.TryPeek(out var oldest) ? oldest.Address : _next;

    /// <summary>Deletes the files of a purge once the edge has their messages, even if no session reads on to their end.</summary>
    private void DropAcknowledged()
    {
        if (Acknowledged < _purgeNext) return;
        while (_read.TryPeek(out var oldest) && oldest.End <= _purgeNext) _read.Dequeue();
        if (_next < RecordLog.FirstOf(_purgeBefore))
            (_next, _expected) = (RecordLog.FirstOf(_purgeBefore), Math.Max(_expected, _purgeNext));
        HasMoved = true;
        SavePlace();
    }

    /// <summary>Counts the messages up to a number as lost. Reading again finds the same gap, which counts once.</summary>
    private void LoseBefore(long end)
    {
        var first = _expected;
        if (end <= first) return;
        Lost += OutsideGaps(first, end);
        _expected = end;
        foreach (var gap in _gaps.Where(gap => gap.First <= end && gap.End >= first).ToList())
        {
            (first, end) = (Math.Min(first, gap.First), Math.Max(end, gap.End));
            _gaps.Remove(gap);
        }

        _gaps.Add((first, end));
    }

    private long OutsideGaps(long first, long end) =>
        end - first - _gaps.Sum(gap => Math.Max(0, Math.Min(end, gap.End) - Math.Max(first, gap.First)));

    /// <summary>
    /// Returns the newest complete file that begins with a place. Each crash during a start can leave a file without one.
    /// </summary>
    private long FindLastPlace()
    {
        var file = _log.NewestFile - 1;
        while (file > _log.OldestFile && _log.Read(RecordLog.FirstOf(file), out _, out _) != LogReadResult.Read) file--;
        return Math.Max(1, file);
    }

    private void Restore(RecordAddress address, byte kind, ReadOnlySpan<byte> body)
    {
        if (kind == BlockRecord)
        {
            Next = Split(body.ToArray(), out var first).Count + first;
            if (_restoredMarks is { } marks && marks.Block == address) _marks.Apply(marks.Entries);
            return;
        }

        if (kind == MarksRecord) _restoredMarks = (RecordLog.After(address, body.Length), body[PlaceBytes..].ToArray());
        else if (body.Length > PlaceBytes) _marks.Restore(body[PlaceBytes..]);
        Acknowledged = BinaryPrimitives.ReadInt64LittleEndian(body);
        Next = BinaryPrimitives.ReadInt64LittleEndian(body[8..]);
        _next = new(BinaryPrimitives.ReadInt64LittleEndian(body[16..]), BinaryPrimitives.ReadInt32LittleEndian(body[24..]));
    }

    private byte[] Place()
    {
        var place = new byte[PlaceBytes];
        BinaryPrimitives.WriteInt64LittleEndian(place, _saved.Acknowledged);
        BinaryPrimitives.WriteInt64LittleEndian(place.AsSpan(8), _writtenNext);
        BinaryPrimitives.WriteInt64LittleEndian(place.AsSpan(16), _saved.OldestNeeded.FileIndex);
        BinaryPrimitives.WriteInt32LittleEndian(place.AsSpan(24), _saved.OldestNeeded.Offset);
        return place;
    }

    private void WriteBlock()
    {
        var block = _block.WrittenMemory;
        _block = new(); // The disk keeps the old one until it is written.
        _unsynced += block.Length;
        if (_log.NeedsRoll) BeginFile();
        var entries = _marks.CloseBlock();
        Append(MarksRecord, entries);
        _written = RecordLog.After(_log.Append(BlockRecord, block), block.Length);
        _marks.Apply(entries.Span);
        (_writtenNext, _newestWithBlocks) = (Next, _log.NewestFile);
    }

    /// <summary>Appends a record that begins with the saved place.</summary>
    private void Append(byte kind, ReadOnlyMemory<byte> rest) =>
        _written = RecordLog.After(_log.Append(kind, Place(), rest), PlaceBytes + rest.Length);

    private void BeginFile()
    {
        var snapshot = _marks.Snapshot();
        SnapshotBytes = snapshot.Length;
        _log.Roll(_ => Append(PlaceRecord, snapshot));
    }

    private void Sync()
    {
        _syncing = (++_ticket, _written, _writtenNext, _unsynced);
        _disk.Sync(_ticket);
    }

    private static List<ReadOnlyMemory<byte>> Split(ReadOnlyMemory<byte> block, out long first)
    {
        first = BinaryPrimitives.ReadInt64LittleEndian(block.Span);
        var messages = new List<ReadOnlyMemory<byte>>();
        for (block = block[sizeof(long)..]; !block.IsEmpty;)
        {
            var length = BinaryPrimitives.ReadInt32LittleEndian(block.Span);
            messages.Add(block.Slice(sizeof(int), length));
            block = block[(sizeof(int) + length)..];
        }

        return messages;
    }
}
