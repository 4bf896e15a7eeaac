namespace Massif.Storage;

/// <summary>An append-only log of records in segment files, over an <see cref="IDisk"/>: spool, journal, vote log.</summary>
/// <remarks>
/// <para>
/// An appended record is not durable yet. The owner requests a sync from the disk and waits for its answer, once for all its logs.
/// After a crash the log has every record that was confirmed by a sync, and perhaps some later ones, without a gap. An incomplete
/// end after a crash is removed when the log is opened (<see cref="Cut"/>). All other damage is not removed but reported (<see
/// cref="Damage"/>), and the owner decides what to do.
/// </para>
/// <para>Not thread-safe. The format is described in <c>SegmentFormat</c>; other versions are refused.</para>
/// </remarks>
public sealed class SegmentLog
{
    /// <summary>Largest body of a record, in bytes: 1 MiB, the same as a frame.</summary>
    public const int BodyBytesMax = SegmentFormat.BodyBytesMax;

    /// <summary>Bytes of a record in addition to its body.</summary>
    public const int RecordOverheadBytes = SegmentFormat.RecordHeaderBytes;

    /// <summary>Default size at which a file is full: 64 MiB. So 10 GiB are 160 files, and one file can be read quickly.</summary>
    public const int SegmentBytesDefault = 64 * 1024 * 1024;

    /// <summary>
    /// Up to this size a record is copied into one piece, because a copy is cheaper than another piece to write. A larger body is
    /// written without a copy.
    /// </summary>
    private const int CopiedBytesMax = 2048;
    private const int SlabBytes = 64 * 1024;

    private readonly IDisk _disk;
    private readonly int _segmentBytes;
    private readonly List<Segment> _segments = [];
    private readonly List<LogDamage> _damage = [];

    // Headers and small records are parts of a slab. The disk keeps the slab until the parts are written.
    private byte[] _slab = [];
    private int _slabUsed;

    private SegmentLog(IDisk disk, string name, int segmentBytes) =>
        (_disk, Name, _segmentBytes, Reader) = (disk, name, segmentBytes, new(disk, name));

    /// <summary>Gets the reader for other threads.</summary>
    public SegmentReader Reader { get; }

    /// <summary>Gets the name; its files have the names NAME-(16 hexadecimal digits).log.</summary>
    public string Name { get; }

    /// <summary>Gets the total length of its files in bytes, including data that is appended but not written yet.</summary>
    public long TotalBytes { get; private set; }

    /// <summary>Gets the number of its files.</summary>
    public int Files => _segments.Count;

    /// <summary>Gets the index of the oldest file; 0 if there is none.</summary>
    public long OldestFile => _segments.Count == 0 ? 0 : _segments[0].Index;

    /// <summary>Gets the index of the file to which records are appended; 0 if there is none yet.</summary>
    public long NewestFile => _segments.Count == 0 ? 0 : _segments[^1].Index;

    /// <summary>Gets whether the newest file is full, so that <see cref="Roll"/> must be called before the next append.</summary>
    public bool NeedsRoll => _segments.Count > 0 && _segments[^1].Length >= _segmentBytes;

    /// <summary>Gets the damage found so far: in the newest file when it was opened, in the others by a scan or a read.</summary>
    public IReadOnlyList<LogDamage> Damage => _damage;

    /// <summary>Gets the incomplete end that was removed when the log was opened; null if there was none.</summary>
    public LogCut? Cut { get; private set; }

    /// <summary>
    /// Opens the log with this name, or creates an empty one. Reads the newest file completely, and the headers of the others.
    /// </summary>
    /// <param name="disk">The directory; no data of this log may be waiting to be written.</param>
    /// <param name="name">Name of the log, at most 32 of a-z, 0-9 and '_'.</param>
    /// <param name="segmentBytes">Size at which a file is full, from 4 KiB to 1 GiB.</param>
    /// <param name="isComplete">Whether the newest file is known to end with a complete record. It is then not read.</param>
    /// <exception cref="StorageFormatException">A file has another format version.</exception>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public static SegmentLog Open(IDisk disk, string name, int segmentBytes = SegmentBytesDefault, bool isComplete = false)
    {
        ArgumentNullException.ThrowIfNull(disk);
        ArgumentOutOfRangeException.ThrowIfLessThan(segmentBytes, 4096);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(segmentBytes, 1024 * 1024 * 1024);
        var isName = name is { Length: > 0 and <= SegmentFormat.NameCharactersMax }
            && name.All(c => c is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '_');
        if (!isName) throw new ArgumentException("A log name must be 1 to 32 characters of a-z, 0-9 and '_'.", nameof(name));

        var log = new SegmentLog(disk, name, segmentBytes);
        log.FindFiles();
        if (!isComplete) log.CutTornTail();
        log.CheckSequence();
        return log;
    }

    /// <summary>Appends one record, its body given in two parts, and returns where it is.</summary>
    /// <param name="kind">The kind of record, defined by the owner; not 0.</param>
    /// <param name="first">First part; its bytes must not change afterwards.</param>
    /// <param name="second">Second part, which may be empty; its bytes must not change afterwards.</param>
    public RecordAddress Append(byte kind, ReadOnlyMemory<byte> first, ReadOnlyMemory<byte> second = default)
    {
        ArgumentOutOfRangeException.ThrowIfZero(kind);
        var bodyBytes = first.Length + second.Length;
        ArgumentOutOfRangeException.ThrowIfGreaterThan(bodyBytes, BodyBytesMax, nameof(first));
        if (_segments.Count == 0) BeginFile();

        var segment = _segments[^1];
        var place = new RecordAddress(segment.Index, segment.Length);
        var check = Crc32C.Finish(Crc32C.Continue(Crc32C.Continue(Crc32C.Start, first.Span), second.Span));
        var recordBytes = SegmentFormat.RecordHeaderBytes + bodyBytes;
        if (recordBytes <= CopiedBytesMax)
        {
            var record = Slab(recordBytes);
            SegmentFormat.WriteRecordHeader(record.Span, kind, bodyBytes, check, place);
            first.Span.CopyTo(record.Span[SegmentFormat.RecordHeaderBytes..]);
            second.Span.CopyTo(record.Span[(SegmentFormat.RecordHeaderBytes + first.Length)..]);
            _disk.Append(segment.File, record);
        }
        else
        {
            var header = Slab(SegmentFormat.RecordHeaderBytes);
            SegmentFormat.WriteRecordHeader(header.Span, kind, bodyBytes, check, place);
            _disk.Append(segment.File, header);
            if (!first.IsEmpty) _disk.Append(segment.File, first);
            if (!second.IsEmpty) _disk.Append(segment.File, second);
        }

        segment.LastRecord = (place.Offset, check);
        Grow(segment, recordBytes);
        return place;
    }

    /// <summary>Begins a new file, in which the owner can first write a snapshot, so that the file can be read alone.</summary>
    /// <remarks>
    /// The disk creates a file only after everything appended before is durable. So only the newest file can have an incomplete end.
    /// </remarks>
    public void Roll(Action<SegmentLog>? writeSnapshot = null)
    {
        BeginFile();
        writeSnapshot?.Invoke(this);
    }

    /// <summary>Deletes the oldest file after everything appended so far is durable; false if only the newest is left.</summary>
    public bool DropOldest()
    {
        if (_segments.Count < 2) return false;
        var oldest = _segments[0];
        _segments.RemoveAt(0);
        TotalBytes -= oldest.Length;
        _disk.Delete(oldest.File);
        return true;
    }

    /// <summary>Deletes the last file of a log that is not written to any more.</summary>
    public void DropNewest()
    {
        if (_segments.Count != 1) return;
        TotalBytes = 0;
        _disk.Delete(_segments[0].File);
        _segments.Clear();
    }

    /// <summary>Deletes every file before this index except the newest, in the same way as <see cref="DropOldest"/>.</summary>
    public void DropBefore(long fileIndex)
    {
        while (OldestFile < fileIndex && DropOldest())
        {
        }
    }

    /// <summary>Returns the number of bytes from an address to the end of the log; all of them if its file is deleted.</summary>
    public long BytesFrom(RecordAddress address) => _segments
        .Where(segment => segment.Index >= address.FileIndex)
        .Sum(segment => (long)segment.Length - (segment.Index == address.FileIndex ? address.Offset : 0));

    /// <summary>Returns the address of the first record of a file.</summary>
    public static RecordAddress FirstOf(long fileIndex) => new(fileIndex, SegmentFormat.FileHeaderBytes);

    /// <summary>Returns the address behind a record with this body.</summary>
    public static RecordAddress After(RecordAddress address, int bodyBytes) =>
        address with { Offset = address.Offset + RecordOverheadBytes + bodyBytes };

    /// <summary>Visits all records in order. Only for the start, before anything is appended.</summary>
    public void Scan(RecordVisitor visit) => Scan(default, visit);

    /// <summary>Visits all records from an address on. Damaged bytes are skipped and added to <see cref="Damage"/>.</summary>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public void Scan(RecordAddress from, RecordVisitor visit) => Scan(from, long.MaxValue, visit);

    /// <summary>Visits the records from an address on that are in files before the given one.</summary>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public void Scan(RecordAddress from, long beforeFile, RecordVisitor visit)
    {
        ArgumentNullException.ThrowIfNull(visit);
        foreach (var segment in _segments)
        {
            if (segment.Index < from.FileIndex || segment.Index >= beforeFile) continue;
            var offset = segment.Index == from.FileIndex ? from.Offset : 0;
            Walk(segment, Math.Max(offset, SegmentFormat.FileHeaderBytes), visit);
        }
    }

    /// <summary>Reads and checks one durable record.</summary>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public LogReadResult Read(RecordAddress address, out byte kind, out byte[] body)
    {
        (kind, body) = (0, []);
        var segment = Find(address.FileIndex);
        if (segment is null || address.Offset >= segment.Length) return LogReadResult.Gone;
        return Reader.Read(segment.File, address, out kind, out body) is var (reason, bytes)
            ? Damaged(segment, address.Offset, bytes, reason)
            : LogReadResult.Read;
    }

    /// <summary>Returns the offset and check value of a file's last record; null if none was appended to it or found in it.</summary>
    internal (int Offset, uint Check)? LastRecordOf(long fileIndex) => Find(fileIndex)?.LastRecord;

    private void FindFiles()
    {
        foreach (var file in _disk.Files)
        {
            if (!SegmentFormat.TryParseFileName(Name, file, out var index)) continue;
            var segment = new Segment(index, file) { Length = checked((int)_disk.LengthOf(file)) };
            ReadHeader(segment);
            _segments.Add(segment);
            TotalBytes += segment.Length;
        }

        _segments.Sort((left, right) => left.Index.CompareTo(right.Index));
    }

    private void ReadHeader(Segment segment)
    {
        Span<byte> bytes = stackalloc byte[SegmentFormat.FileHeaderBytes];
        bytes = bytes[..Reader.ReadFully(segment.File, 0, bytes)];
        var verdict = SegmentFormat.ReadFileHeader(bytes, Name, segment.Index, out var version, out var before);
        if (verdict == SegmentFormat.FileHeaderVerdict.OtherVersion)
        {
            throw new StorageFormatException(
                $"{segment.File} has format version {version}, but this program uses version {SegmentFormat.Version}. "
                + "Run the version that wrote it, or move the node's data directory aside to start with no data.");
        }

        segment.HeaderIsValid = verdict == SegmentFormat.FileHeaderVerdict.Valid;
        segment.LengthOfFileBefore = segment.HeaderIsValid ? before : 0;
    }

    /// <summary>
    /// Reads the newest file to its end and removes an incomplete end. Deletes the file if a crash left no valid data in it.
    /// </summary>
    private void CutTornTail()
    {
        while (_segments.Count > 0)
        {
            var newest = _segments[^1];
            var records = 0;
            var end = Walk(newest, SegmentFormat.FileHeaderBytes, (_, _, _) => records++, tailIsTorn: true);
            var isEmpty = records == 0 && !newest.HeaderIsValid;
            if (isEmpty) end = 0;
            if (end < newest.Length) RememberCut(newest, end);
            if (!isEmpty) return;

            _disk.Delete(newest.File);
            _segments.RemoveAt(_segments.Count - 1);
        }
    }

    private void RememberCut(Segment segment, int end)
    {
        var bytes = segment.Length - end;
        Cut ??= new(segment.File, end, bytes);
        TotalBytes -= bytes;
        segment.Length = end;
        if (end > 0) _disk.Truncate(segment.File, end);
    }

    /// <summary>Reports files that are missing, are shorter than recorded in the next file, or have a damaged header.</summary>
    private void CheckSequence()
    {
        for (var i = 0; i < _segments.Count; i++)
        {
            var segment = _segments[i];
            if (!segment.HeaderIsValid)
                Report(segment, 0, Math.Min(segment.Length, SegmentFormat.FileHeaderBytes), "Corrupt file header");
            if (i == 0) continue;

            var before = _segments[i - 1];
            if (before.Index + 1 < segment.Index)
                Report(before, before.Length, 0, $"Files are missing between this one and {segment.File}");
            else if (before.Length < segment.LengthOfFileBefore)
                Report(before, before.Length, segment.LengthOfFileBefore - before.Length, "The file is truncated");
        }
    }

    /// <summary>Visits the records of a file, reports damage, and returns the end of its last valid record.</summary>
    private int Walk(Segment segment, int offset, RecordVisitor visit, bool tailIsTorn = false)
    {
        var scanner = new SegmentScanner(_disk, segment.File, segment.Index, Math.Min(offset, segment.Length));
        while (true)
        {
            switch (scanner.Next())
            {
                case SegmentScanner.Piece.Record:
                    segment.LastRecord = (scanner.Start, scanner.Check);
                    visit(new(segment.Index, scanner.Start), scanner.Kind, scanner.Body);
                    break;
                case SegmentScanner.Piece.Damage:
                    ReportBadRecords(segment, scanner);
                    break;
                case SegmentScanner.Piece.Tail when tailIsTorn:
                    return scanner.Start;
                case SegmentScanner.Piece.Tail:
                    ReportBadRecords(segment, scanner);
                    return scanner.Start;
                default:
                    return scanner.Start;
            }
        }
    }

    private void ReportBadRecords(Segment segment, SegmentScanner scanner) =>
        Report(segment, scanner.Start, scanner.Position - scanner.Start, "Corrupt records");

    private LogReadResult Damaged(Segment segment, long offset, long bytes, string reason)
    {
        Report(segment, offset, bytes, reason);
        return LogReadResult.Damaged;
    }

    private void Report(Segment segment, long offset, long bytes, string reason)
    {
        var damage = new LogDamage(segment.File, segment.Index, offset, bytes, $"{reason}: {segment.File}, byte {offset}, {bytes} bytes.");
        if (!_damage.Contains(damage)) _damage.Add(damage); // The same damage may be found several times.
    }

    private void BeginFile()
    {
        var index = NewestFile + 1;
        var before = _segments.Count == 0 ? 0 : _segments[^1].Length;
        var segment = new Segment(index, SegmentFormat.FileName(Name, index)) { HeaderIsValid = true };
        var header = Slab(SegmentFormat.FileHeaderBytes);
        SegmentFormat.WriteFileHeader(header.Span, Name, index, before);
        _segments.Add(segment);
        _disk.Append(segment.File, header);
        Grow(segment, header.Length);
    }

    private void Grow(Segment segment, int bytes)
    {
        // The format is limited to 2 GiB per file. An owner that never begins a new file gets this error.
        segment.Length += bytes;
        if (segment.Length >= int.MaxValue - (2 * BodyBytesMax))
            throw new InvalidOperationException("A segment is too large for an address.");
        TotalBytes += bytes;
    }

    private Memory<byte> Slab(int bytes)
    {
        if (_slabUsed + bytes > _slab.Length) (_slab, _slabUsed) = (GC.AllocateUninitializedArray<byte>(SlabBytes), 0);
        var piece = _slab.AsMemory(_slabUsed, bytes);
        _slabUsed += bytes;
        return piece;
    }

    private Segment? Find(long fileIndex)
    {
        // Files are numbered without a gap, except after damage.
        var guess = fileIndex - OldestFile;
        if (guess >= 0 && guess < _segments.Count && _segments[(int)guess].Index == fileIndex) return _segments[(int)guess];
        return _segments.Find(segment => segment.Index == fileIndex);
    }

    private sealed class Segment(long index, string file)
    {
        public long Index { get; } = index;

        public string File { get; } = file;

        public int Length { get; set; }

        public (int Offset, uint Check)? LastRecord { get; set; }

        public bool HeaderIsValid { get; set; }

        public int LengthOfFileBefore { get; set; }
    }
}
