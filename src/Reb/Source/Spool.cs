using System.Buffers.Binary;
using System.Globalization;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;
using Massif.Telemetry;

namespace Massif.Reb.Source;

/// <summary>
/// The durable spool of one stream: INITIAL messages exactly as sent, from their sync until their release (R0, Release).
/// </summary>
/// <remarks>
/// The incarnation is part of its file names and changes only when the spool is lost or damaged. Damaged files are counted and kept,
/// so that an operator can examine them. Unreleased batches are in memory up to <see cref="MemoryBytesMax"/>; others are read from
/// the files.
/// </remarks>
internal sealed class Spool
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
    private const int ReachedLength = 16;
    /// <summary>Most bytes that are appended but not durable before the spool counts as full: 16 MiB.</summary>
    public const long UnsyncedBytesMax = 16 * 1024 * 1024;

    /// <summary>
    /// With less free space than this the spool counts as full, in bytes: a turn of 64 chunks of 64 KiB still fits. Batches that do not fit
    /// would wait for room, and the file that they belong to could not go to make it.
    /// </summary>
    public const long TurnBytes = 4 * 1024 * 1024;

    private const string Prefix = "spool_";
    private static readonly string[] StreamNames = [.. Enum.GetValues<StreamClass>().Select(NameOf)];

    private readonly IDisk _disk;
    private readonly RecordLog _log;
    private readonly SpoolLimits _limits;
    private readonly SyncTickets _syncs;
    private readonly SpoolIndex _index = new();
    private readonly Dictionary<ulong, ReadOnlyMemory<byte>> _messages = [];
    private readonly Queue<(ulong Seq, long Ticket, int Bytes)> _inMemory = new();
    private readonly Queue<(long Ticket, ulong Seq, long Bytes)> _tickets = new();
    private readonly Counters.Counter _bytes;
    private long _memoryBytes;
    private long _unsyncedBytes;
    private long _turnBytes;
    private long _syncedTicket, _partTicket;
    private bool _newestHasBatches;
    private bool _hasHole;
    private ulong _moved; // So many batches came from the previous incarnation.

    /// <summary>Opens the newest allowed incarnation if it is undamaged and had a batch. Otherwise creates a new one.</summary>
    public Spool(IDisk disk, string stream, SpoolLimits limits, IncarnationChoice choice, Counters counters)
    {
        (_disk, _limits, _syncs) = (disk, limits, choice.Syncs);
        _bytes = counters.Of($"massif_spool_bytes{{stream=\"{stream}\"}}");
        var fileBytes = FileBytes(disk, limits);
        Incarnation = NewestIncarnation(disk, stream);
        var highest = StreamNames.Max(name => NewestIncarnation(disk, name)); // Ids of events do not name the stream.
        while (Incarnation > choice.Above)
        {
            _log = RecordLog.Open(disk, NameOf(stream, Incarnation), fileBytes);
            _log.Scan(Index);
            if (_log.Damage.Count == 0 && !_hasHole && Newest > 0 && Newest >= _moved) return;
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
        Incarnation = choice.Next(highest);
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

    /// <summary>Appends the INITIAL of the next batch.</summary>
    public void Append(ulong seq, byte[] initial, long wallNanoseconds)
    {
        Invariant.Holds(seq == Newest + 1);
        if (_log.NeedsRoll) _log.Roll(WriteReached);
        Remember(seq, _log.Append(BatchRecord, initial), initial.Length, wallNanoseconds);
        _messages.Add(seq, initial);
        _inMemory.Enqueue((seq, _syncs.Last + 1, initial.Length));
        _memoryBytes += initial.Length;
        _turnBytes += initial.Length;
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
        if (IsFull) EmptyLastFile();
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
        TrimMemory();
        return newest;
    }

    /// <summary>Returns the INITIAL of a stored batch.</summary>
    public ReadOnlyMemory<byte> Read(ulong seq)
    {
        if (_messages.TryGetValue(seq, out var message)) return message;
        var result = _log.Read(_index[seq].Address, out _, out var body);
        if (result == LogReadResult.Damaged) throw DiskFailedException.Changed(_log.Damage[^1]); // A lost batch cannot be sent.
        Invariant.Holds(result == LogReadResult.Read);
        return body;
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

    /// <summary>
    /// Replaces the newest file if all its batches are released. Otherwise, on a small file system, a full file without needed
    /// batches could keep the spool full for ever.
    /// </summary>
    private void EmptyLastFile()
    {
        if (!_index.IsEmpty || !_newestHasBatches || OpenParts.Count > 0) return;
        _log.Roll(WriteReached);
        _log.DropBefore(_log.NewestFile);
        _newestHasBatches = false;
        _turnBytes += ReachedLength;
    }

    private static string NameOf(string stream, ulong incarnation) =>
        string.Create(CultureInfo.InvariantCulture, $"{Prefix}{stream}_{incarnation:x16}");

    private static ulong NewestIncarnation(IDisk disk, string stream) => IncarnationsOf(disk, stream) is [.., var newest] ? newest : 0;

    // Many files on a small file system too: only whole ones go.
    private static int FileBytes(IDisk disk, SpoolLimits limits) => (int)Math.Clamp(
        Math.Min(limits.Bytes, disk.TotalBytes) / 16, 64 * 1024, RecordLog.FileBytesDefault / 4);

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
        (Newest, _moved, HeldAfter) = (0, 0, ulong.MaxValue);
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

/// <summary>The limits at which a spool is full.</summary>
/// <param name="Bytes">Size limit of its files, in bytes.</param>
/// <param name="StopAtFreePercent">It is also full if less than this percentage of the file system is free.</param>
internal readonly record struct SpoolLimits(long Bytes, int StopAtFreePercent);

/// <summary>Determines which incarnation to open.</summary>
/// <param name="Above">Only an incarnation above this number is opened; 0 for any.</param>
/// <param name="New">The number for a new incarnation: nanoseconds since 1970 UTC.</param>
/// <param name="Syncs">The syncs of the disk.</param>
/// <param name="Moved">
/// How many batches of the previous incarnation come into a new one first. Without all of them it does not count.
/// </param>
/// <param name="Machine">Which machine of a paired edge this is, 1 or 2; null if the edge has one machine.</param>
internal readonly record struct IncarnationChoice(ulong Above, ulong New, SyncTickets Syncs, ulong Moved = 0, byte? Machine = null)
{
    /// <summary>
    /// Returns the number of a new incarnation, when the disk has others up to <paramref name="highest"/>. The first machine of a pair uses
    /// even numbers and the second one odd numbers, so they never publish different batches under one number (P4).
    /// </summary>
    public ulong Next(ulong highest)
    {
        var next = Math.Max(New, highest + 1);
        return IsOf(next, Machine) ? next : next + 1;
    }

    /// <summary>Returns whether a machine of a pair uses this number. An edge with one machine uses all.</summary>
    public static bool IsOf(ulong incarnation, byte? machine) => machine is null || (incarnation & 1) == machine - 1UL;
}

/// <summary>Numbers the syncs of one disk for all spools on it. Each sync makes everything durable that was appended before.</summary>
internal sealed class SyncTickets
{
    /// <summary>Gets or sets the last ticket given to the disk.</summary>
    public long Last { get; set; }
}
