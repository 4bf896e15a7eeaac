using System.Buffers.Binary;
using System.Globalization;
using System.Runtime.CompilerServices;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;
using Massif.Storage.Marks;
using Massif.Telemetry;

namespace Massif.Reb.Source;

/// <summary>
/// The durable spool of one stream: INITIAL messages exactly as sent, from their sync until their release (R0, Release).
/// </summary>
/// <remarks>
/// The incarnation is part of its file names and changes only when the spool is lost or damaged. Damaged files are counted and kept,
/// so that an operator can examine them. Unreleased batches are in memory up to <see cref="MemoryBytesMax"/>;
/// others are read from the files.
/// </remarks>
internal sealed class Spool : IPurgeable
{
    /// <summary>Most bytes of durable batches in memory: 8 MiB, more than can be in flight to one replica.</summary>
    public const long MemoryBytesMax = 8 * 1024 * 1024;

    private const byte BatchRecord = 1;

    // The highest seq when a file begins. Even if all batches are released, the spool must never use a seq twice.
    private const byte ReachedRecord = 2;
    private const byte MovedRecord = 3;

    // The highest seq before batches that are held back; ulong.MaxValue when none are any more (P4).
    private const byte HeldRecord = 4;

    // A trusted time and events of the next batch, whose record replaces all parts before it.
    private const byte PartRecord = 5;

    // The source marks that a batch advances, and then its INITIAL. A crash keeps both or neither.
    private const byte MarkedBatchRecord = 6;

    // All source marks when a file begins, because the files with their batches may go.
    private const byte MarksRecord = 7;
    private const int ReachedLength = 16;
    /// <summary>Most bytes that are appended but not durable before the spool counts as full: 16 MiB.</summary>
    public const long UnsyncedBytesMax = 16 * 1024 * 1024;

    /// <summary>
    /// With less free space than this the spool counts as full, in bytes: a turn of 64 chunks of 64 KiB still fits. Batches that do not fit
    /// would wait for room, and the file that they belong to could not go to make it.
    /// </summary>
    public const long TurnBytes = 4 * 1024 * 1024;

    private const int PurgeMilliseconds = 180_000;
    private const string Prefix = "spool_";
    private static readonly string[] StreamNames = [.. Enum.GetValues<StreamClass>().Select(NameOf)];

    private readonly IDisk _disk;
    private readonly RecordLog _log;
    private readonly SpoolLimits _limits;
    private readonly SyncTickets _syncs;
    private readonly SpoolIndex _index = new();
    private readonly Dictionary<ulong, (ReadOnlyMemory<byte> Initial, SourceMark[] Marks)> _messages = [];
    private readonly Queue<(ulong Seq, long Ticket, int Bytes)> _inMemory = new();
    private readonly Queue<(long Ticket, ulong Seq, long Bytes)> _tickets = new();
    private readonly Counters.Counter _bytes;
    private long _memoryBytes;
    private long _unsyncedBytes;
    private long _turnBytes;
    private long _syncedTicket, _partTicket;
    private bool _newestHasBatches;
    private bool _hasHole;
    private long _fileWithMarks; // The newest file in which the scan found all marks.
    private ulong _moved; // So many batches came from the previous incarnation.
    private (string Stream, ulong Incarnation)? _previous; // It goes with the first batch of this one, or with a purge.
    private long _purgeBefore; // The files before this one are to be deleted.

    /// <summary>Opens the newest allowed incarnation if it is undamaged and had a batch. Otherwise creates a new one.</summary>
    public Spool(IDisk disk, string stream, SpoolLimits limits, IncarnationChoice choice, Counters counters)
    {
        (_disk, _limits, _syncs) = (disk, limits, choice.Syncs);
        _bytes = counters.Of($"massif_spool_bytes{{stream=\"{stream}\"}}");
        var fileBytes = FileBytes(disk, limits);
        Marks = NewMarks(fileBytes);
        Incarnation = NewestIncarnation(disk, stream);
        var highest = StreamNames.Max(name => NewestIncarnation(disk, name)); // Ids of events do not name the stream.
        while (Incarnation > choice.Above)
        {
            _log = RecordLog.Open(disk, NameOf(stream, Incarnation), fileBytes);
            _log.Scan(Index);
            if (_log.Damage.Count == 0 && !_hasHole && Newest > 0 && Newest >= _moved)
            {
                if (_fileWithMarks != _log.NewestFile) WriteMarks(_log); // A crash can have cut them off.
                return;
            }

            if (_log.Damage.Count > 0 || _hasHole)
            {
                counters.Of($"massif_spool_damaged_total{{stream=\"{stream}\"}}").Add();
                Damage = _log.Damage.Count > 0 ? _log.Damage[0].Reason : "gap in the batch sequence";
                break;
            }

            // Without a batch, the spool is new or an old copy, and this cannot be distinguished (R0). Or a crash happened after it
            // was created and before all batches were moved into it; then they are in the previous incarnation.
            Delete(disk, stream, Incarnation);
            Forget();
            Incarnation = NewestIncarnation(disk, stream);
        }

        Forget();
        Marks.Advance(choice.Marks);
        Incarnation = choice.Next(highest);
        if (choice.Above > 0) _previous = (stream, choice.Above);
        _log = RecordLog.Open(disk, NameOf(stream, Incarnation), fileBytes);
        _log.Roll(WriteReached); // Creates the file, so that the incarnation exists before its first batch.
        if (choice.Moved > 0) WriteNumber(_log, MovedRecord, choice.Moved);
        _turnBytes = 1;
        EndTurn();
    }

    /// <summary>Opens the copy of an incarnation of another machine (<see cref="SpoolCopy"/>).</summary>
    /// <param name="disk">The part of the disk for copies.</param>
    /// <param name="stream">The stream.</param>
    /// <param name="incarnation">The incarnation.</param>
    /// <param name="limits">When it is full.</param>
    /// <param name="syncs">The syncs of the disk.</param>
    /// <param name="counters">Its counters.</param>
    /// <param name="reached">The seq before the first one, to begin a new copy; null to open the one that is there.</param>
    public Spool(
        IDisk disk, string stream, ulong incarnation, SpoolLimits limits, SyncTickets syncs, Counters counters, ulong? reached = null)
    {
        (_disk, _limits, _syncs, Incarnation) = (disk, limits, syncs, incarnation);
        _bytes = counters.Of($"massif_spool_bytes{{stream=\"{stream}\"}}");
        Marks = NewMarks(FileBytes(disk, limits));
        if (reached is not null) Delete(disk, stream, incarnation);
        _log = RecordLog.Open(disk, NameOf(stream, incarnation), FileBytes(disk, limits));
        if (reached is { } before)
        {
            Newest = before;
            _log.Roll(WriteReached);
            _turnBytes = 1;
            return;
        }

        _log.Scan(Index);
        if (_log.Damage.Count > 0 || _hasHole) Damage = _log.Damage.Count > 0 ? _log.Damage[0].Reason : "gap in the batch sequence";
    }

    /// <summary>
    /// Gets the incarnation: its creation time in nanoseconds since 1970 UTC, or the previous incarnation + 1 if that is higher.
    /// </summary>
    public ulong Incarnation { get; }

    /// <summary>Gets the incarnation that has ended before this one, while its files remain; otherwise 0.</summary>
    public ulong EndedIncarnation => _previous?.Incarnation ?? 0;

    /// <summary>Gets the damage of the previous incarnation; null if there was none.</summary>
    public string? Damage { get; }

    /// <summary>Gets the lowest stored seq; one above <see cref="Newest"/> if there is none.</summary>
    public ulong Oldest => _index.IsEmpty ? Newest + 1 : _index.Oldest;

    /// <summary>Gets the highest seq appended; 0 if there was none.</summary>
    public ulong Newest { get; private set; }

    /// <summary>
    /// Gets the seq after which batches were held back, also in the runs before: nobody else has seen them. <see cref="ulong.MaxValue"/> if
    /// there are none.
    /// </summary>
    public ulong HeldAfter { get; private set; } = ulong.MaxValue;

    /// <summary>Gets the wall clock time of the newest batch or part, nanoseconds since 1970 UTC.</summary>
    public long LastWallNanoseconds { get; private set; }

    /// <summary>Gets the source marks of all appended batches, also of the released ones.</summary>
    public MarkTable Marks { get; }

    /// <summary>Gets the source marks of the batches that were deleted before it was opened.</summary>
    public SourceMark[] DeletedMarks { get; private set; } = [];

    /// <summary>Gets what deletes the released batches of the newest file.</summary>
    public PurgeSchedule Purges => field ??= new(this, PurgeMilliseconds);

    bool IPurgeable.HasEvents => _newestHasBatches || OpenParts.Count > 0 || _log.Files > 1 || _previous is not null;

    int IPurgeable.SnapshotBytes => Marks.Count * MarkList.MarkBytesMax;

    bool IPurgeable.IsPurging => _log.OldestFile < _purgeBefore;

    /// <summary>Gets the parts that follow the newest batch.</summary>
    public List<byte[]> OpenParts { get; } = [];

    /// <summary>Gets whether the last part is not durable yet.</summary>
    public bool IsSyncingPart => _syncedTicket < _partTicket;

    /// <summary>Gets the size of the files in bytes.</summary>
    public long Bytes => _log.TotalBytes;

    /// <summary>Gets how many bytes of batches are in memory.</summary>
    public long MemoryBytes => _memoryBytes;

    /// <summary>Gets whether nothing may be appended now, as calculated at the end of the last turn.</summary>
    public bool IsFull { get; private set; }

    /// <summary>Gets whether it is full because the disk is slow, failing or almost full, regardless of the size limit.</summary>
    public bool IsDiskBehind { get; private set; }

    /// <summary>Returns the name of a stream in the names of its files.</summary>
    public static string NameOf(StreamClass streamClass) => streamClass == StreamClass.Bulk ? "bulk" : "urgent";

    /// <summary>Returns how the file names of an incarnation begin.</summary>
    public static string NameOf(string stream, ulong incarnation) =>
        string.Create(CultureInfo.InvariantCulture, $"{Prefix}{stream}_{incarnation:x16}");

    /// <summary>Returns whether a disk has a spool for a stream.</summary>
    public static bool Exists(IDisk disk, StreamClass streamClass) => NewestIncarnation(disk, NameOf(streamClass)) > 0;

    /// <summary>Returns the incarnations of a stream that a disk has.</summary>
    public static IReadOnlyList<ulong> IncarnationsOf(IDisk disk, string stream)
    {
        var prefix = $"{Prefix}{stream}_";
        var all = new SortedSet<ulong>();
        foreach (var file in disk.Files)
        {
            if (file.Length < prefix.Length + 16 || !file.StartsWith(prefix, StringComparison.Ordinal)) continue;
            var digits = file.AsSpan(prefix.Length, 16);
            if (ulong.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var incarnation))
                all.Add(incarnation);
        }

        return [.. all];
    }

    /// <summary>Deletes the files of an incarnation.</summary>
    public static void Delete(IDisk disk, string stream, ulong incarnation)
    {
        foreach (var file in disk.Files.Where(file => file.StartsWith(NameOf(stream, incarnation), StringComparison.Ordinal)).ToList())
            disk.Delete(file);
    }

    /// <summary>Appends the INITIAL of the next batch, with the source marks that it advances.</summary>
    public void Append(ulong seq, byte[] initial, long wallNanoseconds, SourceMark[]? marks = null)
    {
        Invariant.Holds(seq == Newest + 1);
        if (_log.NeedsRoll || _log.NewestFile < _purgeBefore) _log.Roll(WriteReached);
        marks ??= [];
        var address = marks is [] ? _log.Append(BatchRecord, initial) : _log.Append(MarkedBatchRecord, BatchMarks.Write(marks), initial);
        Remember(seq, address, initial.Length, wallNanoseconds);
        Marks.Advance(marks);
        var bytes = initial.Length + (marks.Length * Unsafe.SizeOf<SourceMark>());
        _messages.Add(seq, (initial, marks));
        _inMemory.Enqueue((seq, _syncs.Last + 1, bytes));
        _memoryBytes += bytes;
        _turnBytes += bytes;
    }

    /// <summary>Stores source marks whose events are kept elsewhere.</summary>
    public void Adopt(ReadOnlySpan<SourceMark> marks)
    {
        Marks.Advance(marks);
        _turnBytes += WriteMarks(_log);
    }

    /// <summary>Appends a part of the next batch. It never begins a file, so all open parts are in the newest one, which stays.</summary>
    public void AppendPart(byte[] part, long wallNanoseconds)
    {
        var time = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(time, LastWallNanoseconds = wallNanoseconds);
        _log.Append(PartRecord, time, part);
        OpenParts.Add(part);
        _partTicket = _syncs.Last + 1;
        _turnBytes += part.Length;
    }

    /// <summary>Notes that the batches after a seq are held back, before they come; or that none are any more.</summary>
    public void Hold(ulong after)
    {
        if (after == HeldAfter) return;
        HeldAfter = after;
        WriteNumber(_log, HeldRecord, after);
        _turnBytes += sizeof(ulong);
    }

    /// <summary>Requests one sync of the appended data.</summary>
    public void EndTurn()
    {
        _bytes.Value = _log.TotalBytes;
        IsDiskBehind = _unsyncedBytes + _turnBytes > UnsyncedBytesMax
            || _disk.Error is not null
            || _disk.FreeBytes < Math.Max(Math.Min(TurnBytes, _disk.TotalBytes / 8), _disk.TotalBytes / 100 * _limits.StopAtFreePercent);
        IsFull = _log.TotalBytes >= _limits.Bytes || IsDiskBehind;
        // On a small file system, a full file without needed batches could otherwise keep the spool full for ever.
        if (IsFull && _index.IsEmpty) CloseFile();
        if (Newest > 0) DeletePrevious();
        if (_turnBytes == 0) return;
        _disk.Sync(++_syncs.Last);
        _tickets.Enqueue((_syncs.Last, Newest, _turnBytes));
        _unsyncedBytes += _turnBytes;
        _turnBytes = 0;
    }

    /// <summary>Everything up to a ticket is durable; returns the highest durable seq.</summary>
    public ulong OnSynced(long ticket)
    {
        ulong newest = 0;
        while (_tickets.TryPeek(out var first) && first.Ticket <= ticket)
        {
            newest = first.Seq;
            _unsyncedBytes -= first.Bytes;
            _tickets.Dequeue();
        }

        _syncedTicket = Math.Max(_syncedTicket, ticket);
        Purges.OnSynced(ticket);
        TrimMemory();
        return newest;
    }

    /// <summary>Returns the INITIAL of a stored batch.</summary>
    public ReadOnlyMemory<byte> Read(ulong seq) => ReadWithMarks(seq).Initial;

    /// <summary>Returns the INITIAL of a stored batch, and the source marks that it advanced.</summary>
    public (ReadOnlyMemory<byte> Initial, SourceMark[] Marks) ReadWithMarks(ulong seq)
    {
        if (_messages.TryGetValue(seq, out var message)) return message;
        var result = _log.Read(_index[seq].Address, out var kind, out var body);
        if (result == LogReadResult.Damaged) throw DiskFailedException.Changed(_log.Damage[^1]); // A lost batch cannot be sent.
        Invariant.Holds(result == LogReadResult.Read);
        if (kind == BatchRecord) return (body, []);
        Invariant.Holds(BatchMarks.TryRead(body, out var marks, out var initialAt));
        return (body.AsMemory(initialAt), marks);
    }

    /// <summary>Returns the length of the INITIAL of a stored batch, in bytes.</summary>
    public int BytesOf(ulong seq) => _index[seq].Bytes;

    /// <summary>Removes the batches up to a seq. A file is deleted when all its batches are released.</summary>
    public void Release(ulong upTo)
    {
        _index.Release(upTo);
        TrimMemory();
        _log.DropBefore(_index.IsEmpty ? _log.NewestFile : _index.OldestFile);
        _bytes.Value = _log.TotalBytes;
    }

    void IPurgeable.BeginPurge()
    {
        DeletePrevious(); // The turn that ended it has moved its undelivered batches here.
        CloseFile();
        Release(0);
        _purgeBefore = _log.NewestFile + (OpenParts.Count > 0 ? 1 : 0); // The batch of open parts begins the next file.
    }

    long IPurgeable.RequestSync()
    {
        _disk.Sync(++_syncs.Last);
        return _syncs.Last;
    }

    private void DeletePrevious()
    {
        if (_previous is var (stream, incarnation)) Delete(_disk, stream, incarnation);
        _previous = null;
    }

    /// <summary>Begins a new file if the newest one has batches, but no open parts.</summary>
    private void CloseFile()
    {
        if (!_newestHasBatches || OpenParts.Count > 0) return;
        _log.Roll(WriteReached);
        if (_index.IsEmpty) _log.DropBefore(_log.NewestFile);
        _newestHasBatches = false;
        _turnBytes += ReachedLength;
    }

    private static ulong NewestIncarnation(IDisk disk, string stream) => IncarnationsOf(disk, stream) is [.., var newest] ? newest : 0;

    // Many files on a small file system too: only whole ones go.
    private static int FileBytes(IDisk disk, SpoolLimits limits) => (int)Math.Clamp(
        Math.Min(limits.Bytes, disk.TotalBytes) / 16, 64 * 1024, RecordLog.FileBytesDefault / 4);

    // Every file repeats them, so they must leave most of it to the batches.
    private static MarkTable NewMarks(int fileBytes) => new(Math.Min(MarkTable.DefaultCapacity, fileBytes / 2 / MarkList.MarkBytesMax));

    private void Index(RecordAddress address, byte kind, ReadOnlySpan<byte> body)
    {
        if (kind == ReachedRecord && body.Length == ReachedLength)
        {
            Newest = Math.Max(Newest, BinaryPrimitives.ReadUInt64LittleEndian(body));
            LastWallNanoseconds = BinaryPrimitives.ReadInt64LittleEndian(body[8..]);
            return;
        }

        if (kind is MovedRecord or HeldRecord && body.Length == sizeof(ulong))
        {
            var number = BinaryPrimitives.ReadUInt64LittleEndian(body);
            if (kind == MovedRecord) _moved = number;
            else HeldAfter = number;
            return;
        }

        if (kind == PartRecord && body.Length > sizeof(long))
        {
            LastWallNanoseconds = BinaryPrimitives.ReadInt64LittleEndian(body);
            OpenParts.Add(body[sizeof(long)..].ToArray());
            return;
        }

        if (kind == MarksRecord && MarkList.TryDecode(body, out var all))
        {
            Marks.Advance(all);
            if (_index.IsEmpty) DeletedMarks = all;
            _fileWithMarks = address.FileIndex;
            return;
        }

        if (kind == MarkedBatchRecord && BatchMarks.TryRead(body, out var marks, out var initialAt))
        {
            Marks.Advance(marks);
            Index(address, BatchRecord, body[initialAt..]);
            return;
        }

        if (kind != BatchRecord || !InitialMessage.TryRead(body, out var message))
            throw new StorageFormatException($"The spool has a record at {address} that this version cannot read.");
        var seq = message.Header.Instance.Seq;
        if (!_index.IsEmpty && seq != _index.Next)
        {
            _hasHole = true; // The scan reports damage; the rest is left for the operator.
            _index.Clear();
        }

        Remember(seq, address, body.Length, message.Header.WallNanoseconds);
    }

    private static void WriteNumber(RecordLog log, byte kind, ulong number)
    {
        var body = new byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64LittleEndian(body, number);
        log.Append(kind, body);
    }

    private void WriteReached(RecordLog log)
    {
        var body = new byte[ReachedLength];
        BinaryPrimitives.WriteUInt64LittleEndian(body, Newest);
        BinaryPrimitives.WriteInt64LittleEndian(body.AsSpan(8), LastWallNanoseconds);
        log.Append(ReachedRecord, body);
        if (HeldAfter != ulong.MaxValue) WriteNumber(log, HeldRecord, HeldAfter); // The file with the first such record may go.
        WriteMarks(log);
    }

    private int WriteMarks(RecordLog log)
    {
        var body = MarkList.Encode(Marks.ToArray());
        if (body.Length > 0) log.Append(MarksRecord, body);
        return body.Length;
    }

    private void Remember(ulong seq, RecordAddress address, int bytes, long wallNanoseconds)
    {
        _index.Add(seq, address, bytes);
        OpenParts.Clear();
        Newest = seq;
        _newestHasBatches = true;
        LastWallNanoseconds = wallNanoseconds;
    }

    private void Forget()
    {
        _index.Clear();
        OpenParts.Clear();
        Marks.Clear();
        (Newest, _moved, _fileWithMarks, HeldAfter, DeletedMarks) = (0, 0, 0, ulong.MaxValue, []);
    }

    private void TrimMemory()
    {
        while (_inMemory.TryPeek(out var first)
            && first.Ticket <= _syncedTicket
            && (first.Seq < Oldest || _memoryBytes > MemoryBytesMax))
        {
            _inMemory.Dequeue();
            _memoryBytes -= first.Bytes;
            _messages.Remove(first.Seq);
        }
    }
}
