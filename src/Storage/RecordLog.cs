namespace Massif.Storage;

/// <summary>An append-only log of records in files, over an <see cref="IDisk"/>: spool, journal, vote log.</summary>
/// <remarks>
/// <para>
/// An appended record is not durable yet. The owner requests a sync from the disk and waits for its answer, once for all its logs.
/// After a crash the log has every record that was confirmed by a sync, and perhaps some later ones, without a gap. An incomplete
/// end after a crash is removed when the log is opened (<see cref="Cut"/>). All other damage is not removed but reported (<see
/// cref="Damage"/>), and the owner decides what to do.
/// </para>
/// <para>Not thread-safe. The format is described in <c>LogFileFormat</c>; other versions are refused.</para>
/// </remarks>
public sealed class RecordLog
{
    /// <summary>Largest body of a record, in bytes: 1 MiB, the same as a frame.</summary>
    public const int BodyBytesMax = LogFileFormat.BodyBytesMax;

    /// <summary>Bytes of a record in addition to its body.</summary>
    public const int RecordOverheadBytes = LogFileFormat.RecordHeaderBytes;

    /// <summary>Default size at which a file is full: 64 MiB. So 10 GiB are 160 files, and one file can be read quickly.</summary>
    public const int FileBytesDefault = 64 * 1024 * 1024;

    /// <summary>
    /// Up to this size a record is copied into one piece, because a copy is cheaper than another piece to write. A larger body is
    /// written without a copy.
    /// </summary>
    private const int CopiedBytesMax = 2048;
    private const int SlabBytes = 64 * 1024;

    private readonly IDisk _disk;
    private readonly int _fileBytes;
    private readonly List<LogFile> _files = [];
    private readonly List<LogDamage> _damage = [];

    // Headers and small records are parts of a slab. The disk keeps the slab until the parts are written.
    private byte[] _slab = [];
    private int _slabUsed;

    private RecordLog(IDisk disk, string name, int fileBytes) =>
        (_disk, Name, _fileBytes, Reader) = (disk, name, fileBytes, new(disk, name));

    /// <summary>Gets the reader for other threads.</summary>
    public LogFileReader Reader { get; }

    /// <summary>Gets the name; its files have the names NAME-(16 hexadecimal digits).log.</summary>
    public string Name { get; }

    /// <summary>Gets the total length of its files in bytes, including data that is appended but not written yet.</summary>
    public long TotalBytes { get; private set; }

    /// <summary>Gets the number of its files.</summary>
    public int Files => _files.Count;

    /// <summary>Gets the index of the oldest file; 0 if there is none.</summary>
    public long OldestFile => _files.Count == 0 ? 0 : _files[0].Index;

    /// <summary>Gets the index of the file to which records are appended; 0 if there is none yet.</summary>
    public long NewestFile => _files.Count == 0 ? 0 : _files[^1].Index;

    /// <summary>Gets whether the newest file is full, so that <see cref="Roll"/> must be called before the next append.</summary>
    public bool NeedsRoll => _files.Count > 0 && _files[^1].Length >= _fileBytes;

    /// <summary>Gets the damage found so far: in the newest file when it was opened, in the others by a scan or a read.</summary>
    public IReadOnlyList<LogDamage> Damage => _damage;

    /// <summary>Gets the incomplete end that was removed when the log was opened; null if there was none.</summary>
    public LogCut? Cut { get; private set; }

    /// <summary>
    /// Opens the log with this name, or creates an empty one. Reads the newest file completely, and the headers of the others.
    /// </summary>
    /// <param name="disk">The directory; no data of this log may be waiting to be written.</param>
    /// <param name="name">Name of the log, at most 32 of a-z, 0-9 and '_'.</param>
    /// <param name="fileBytes">Size at which a file is full, from 4 KiB to 1 GiB.</param>
    /// <param name="isComplete">Whether the newest file is known to end with a complete record. It is then not read.</param>
    /// <exception cref="StorageFormatException">A file has another format version.</exception>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public static RecordLog Open(IDisk disk, string name, int fileBytes = FileBytesDefault, bool isComplete = false)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(fileBytes, 4096);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(fileBytes, 1024 * 1024 * 1024);
        var isName = name is { Length: > 0 and <= LogFileFormat.NameCharactersMax }
            && name.All(c => c is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '_');
        if (!isName) throw new ArgumentException("A log name must be 1 to 32 characters of a-z, 0-9 and '_'.", nameof(name));

        var log = new RecordLog(disk, name, fileBytes);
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
        if (_files.Count == 0) BeginFile();

        var file = _files[^1];
        var place = new RecordAddress(file.Index, file.Length);
        var check = Crc32C.Finish(Crc32C.Continue(Crc32C.Continue(Crc32C.Start, first.Span), second.Span));
        var recordBytes = LogFileFormat.RecordHeaderBytes + bodyBytes;
        if (recordBytes <= CopiedBytesMax)
        {
            var record = Slab(recordBytes);
            LogFileFormat.WriteRecordHeader(record.Span, kind, bodyBytes, check, place);
            first.Span.CopyTo(record.Span[LogFileFormat.RecordHeaderBytes..]);
            second.Span.CopyTo(record.Span[(LogFileFormat.RecordHeaderBytes + first.Length)..]);
            _disk.Append(file.Name, record);
        }
        else
        {
            var header = Slab(LogFileFormat.RecordHeaderBytes);
            LogFileFormat.WriteRecordHeader(header.Span, kind, bodyBytes, check, place);
            _disk.Append(file.Name, header);
            if (!first.IsEmpty) _disk.Append(file.Name, first);
            if (!second.IsEmpty) _disk.Append(file.Name, second);
        }

        file.LastRecord = (place.Offset, check);
        Grow(file, recordBytes);
        return place;
    }

    /// <summary>Begins a new file, in which the owner can first write a snapshot, so that the file can be read alone.</summary>
    /// <remarks>
    /// The disk creates a file only after everything appended before is durable. So only the newest file can have an incomplete end.
    /// </remarks>
    public void Roll(Action<RecordLog>? writeSnapshot = null)
    {
        BeginFile();
        writeSnapshot?.Invoke(this);
    }

    /// <summary>Deletes the oldest file after everything appended so far is durable; false if only the newest is left.</summary>
    public bool DropOldest()
    {
        if (_files.Count < 2) return false;
        var oldest = _files[0];
        _files.RemoveAt(0);
        TotalBytes -= oldest.Length;
        _disk.Delete(oldest.Name);
        return true;
    }

    /// <summary>Deletes the last file of a log that is not written to any more.</summary>
    public void DropNewest()
    {
        if (_files.Count != 1) return;
        TotalBytes = 0;
        _disk.Delete(_files[0].Name);
        _files.Clear();
    }

    /// <summary>Deletes every file before this index except the newest, in the same way as <see cref="DropOldest"/>.</summary>
    public void DropBefore(long fileIndex)
    {
        while (OldestFile < fileIndex && DropOldest())
        {
        }
    }

    /// <summary>Replaces the records of a closed and durable file at once. Addresses in that file become invalid.</summary>
    /// <param name="fileIndex">The file.</param>
    /// <param name="records">Its new records.</param>
    /// <param name="paddingKind">The kind of the records of zeros that keep it from shrinking, which would count as damage.</param>
    /// <exception cref="IOException">It could not be replaced and has its old contents.</exception>
    public void Rewrite(long fileIndex, IEnumerable<(byte Kind, byte[] Body)> records, byte paddingKind)
    {
        var file = Find(fileIndex)!;
        using var bytes = new MemoryStream();
        var fileHeader = new byte[LogFileFormat.FileHeaderBytes];
        LogFileFormat.WriteFileHeader(fileHeader, Name, fileIndex, file.LengthOfFileBefore);
        bytes.Write(fileHeader);
        foreach (var (kind, body) in records) Add(kind, body);
        while (bytes.Length < file.Length) Add(paddingKind, new byte[Math.Min(file.Length - bytes.Length, BodyBytesMax)]);
        _disk.Replace(file.Name, bytes.ToArray());
        TotalBytes += bytes.Length - file.Length;
        (file.Length, file.LastRecord) = ((int)bytes.Length, null);

        void Add(byte kind, byte[] body)
        {
            var (header, check) = (new byte[RecordOverheadBytes], Crc32C.Finish(Crc32C.Continue(Crc32C.Start, body)));
            LogFileFormat.WriteRecordHeader(header, kind, body.Length, check, new(fileIndex, (int)bytes.Length));
            bytes.Write(header);
            bytes.Write(body);
        }
    }

    /// <summary>Returns the number of bytes from an address to the end of the log; all of them if its file is deleted.</summary>
    public long BytesFrom(RecordAddress address) => _files
        .Where(file => file.Index >= address.FileIndex)
        .Sum(file => (long)file.Length - (file.Index == address.FileIndex ? address.Offset : 0));

    /// <summary>Returns the address of the first record of a file.</summary>
    public static RecordAddress FirstOf(long fileIndex) => new(fileIndex, LogFileFormat.FileHeaderBytes);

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
        foreach (var file in _files)
        {
            if (file.Index < from.FileIndex || file.Index >= beforeFile) continue;
            var offset = file.Index == from.FileIndex ? from.Offset : 0;
            Walk(file, Math.Max(offset, LogFileFormat.FileHeaderBytes), visit);
        }
    }

    /// <summary>Reads and checks one durable record.</summary>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public LogReadResult Read(RecordAddress address, out byte kind, out byte[] body)
    {
        (kind, body) = (0, []);
        var file = Find(address.FileIndex);
        if (file is null || address.Offset >= file.Length) return LogReadResult.Gone;
        return Reader.Read(file.Name, address, out kind, out body) is var (reason, bytes)
            ? Damaged(file, address.Offset, bytes, reason)
            : LogReadResult.Read;
    }

    /// <summary>Returns the offset and check value of a file's last record; null if none was appended to it or found in it.</summary>
    internal (int Offset, uint Check)? LastRecordOf(long fileIndex) => Find(fileIndex)?.LastRecord;

    private void FindFiles()
    {
        foreach (var name in _disk.Files)
        {
            if (!LogFileFormat.TryParseFileName(Name, name, out var index)) continue;
            var file = new LogFile(index, name) { Length = checked((int)_disk.LengthOf(name)) };
            ReadHeader(file);
            _files.Add(file);
            TotalBytes += file.Length;
        }

        _files.Sort((left, right) => left.Index.CompareTo(right.Index));
    }

    private void ReadHeader(LogFile file)
    {
        Span<byte> bytes = stackalloc byte[LogFileFormat.FileHeaderBytes];
        bytes = bytes[..Reader.ReadFully(file.Name, 0, bytes)];
        var verdict = LogFileFormat.ReadFileHeader(bytes, Name, file.Index, out var version, out var before);
        if (verdict == LogFileFormat.FileHeaderVerdict.OtherVersion)
        {
            throw new StorageFormatException(
                $"{file.Name} has format version {version}, but this program uses version {LogFileFormat.Version}. "
                + "Run the version that wrote it, or move the node's data directory aside to start with no data.");
        }

        file.HeaderIsValid = verdict == LogFileFormat.FileHeaderVerdict.Valid;
        file.LengthOfFileBefore = file.HeaderIsValid ? before : 0;
    }

    /// <summary>
    /// Reads the newest file to its end and removes an incomplete end. Deletes the file if a crash left no valid data in it.
    /// </summary>
    private void CutTornTail()
    {
        while (_files.Count > 0)
        {
            var newest = _files[^1];
            var records = 0;
            var end = Walk(newest, LogFileFormat.FileHeaderBytes, (_, _, _) => records++, tailIsTorn: true);
            var isEmpty = records == 0 && !newest.HeaderIsValid;
            if (isEmpty) end = 0;
            if (end < newest.Length) RememberCut(newest, end);
            if (!isEmpty) return;

            _disk.Delete(newest.Name);
            _files.RemoveAt(_files.Count - 1);
        }
    }

    private void RememberCut(LogFile file, int end)
    {
        var bytes = file.Length - end;
        Cut ??= new(file.Name, end, bytes);
        TotalBytes -= bytes;
        file.Length = end;
        if (end > 0) _disk.Truncate(file.Name, end);
    }

    /// <summary>Reports files that are missing, are shorter than recorded in the next file, or have a damaged header.</summary>
    private void CheckSequence()
    {
        for (var i = 0; i < _files.Count; i++)
        {
            var file = _files[i];
            if (!file.HeaderIsValid)
                Report(file, 0, Math.Min(file.Length, LogFileFormat.FileHeaderBytes), "Corrupt file header");
            if (i == 0) continue;

            var before = _files[i - 1];
            if (before.Index + 1 < file.Index)
                Report(before, before.Length, 0, $"Files are missing between this one and {file.Name}");
            else if (before.Length < file.LengthOfFileBefore)
                Report(before, before.Length, file.LengthOfFileBefore - before.Length, "The file is truncated");
        }
    }

    /// <summary>Visits the records of a file, reports damage, and returns the end of its last valid record.</summary>
    private int Walk(LogFile file, int offset, RecordVisitor visit, bool tailIsTorn = false)
    {
        var scanner = new LogFileScanner(_disk, file.Name, file.Index, Math.Min(offset, file.Length));
        while (true)
        {
            switch (scanner.Next())
            {
                case LogFileScanner.Piece.Record:
                    file.LastRecord = (scanner.Start, scanner.Check);
                    visit(new(file.Index, scanner.Start), scanner.Kind, scanner.Body);
                    break;
                case LogFileScanner.Piece.Damage:
                    ReportBadRecords(file, scanner);
                    break;
                case LogFileScanner.Piece.Tail when tailIsTorn:
                    return scanner.Start;
                case LogFileScanner.Piece.Tail:
                    ReportBadRecords(file, scanner);
                    return scanner.Start;
                default:
                    return scanner.Start;
            }
        }
    }

    private void ReportBadRecords(LogFile file, LogFileScanner scanner) =>
        Report(file, scanner.Start, scanner.Position - scanner.Start, "Corrupt records");

    private LogReadResult Damaged(LogFile file, long offset, long bytes, string reason)
    {
        Report(file, offset, bytes, reason);
        return LogReadResult.Damaged;
    }

    private void Report(LogFile file, long offset, long bytes, string reason)
    {
        var damage = new LogDamage(file.Name, file.Index, offset, bytes, $"{reason}: {file.Name}, byte {offset}, {bytes} bytes.");
        if (!_damage.Contains(damage)) _damage.Add(damage); // The same damage may be found several times.
    }

    private void BeginFile()
    {
        var index = NewestFile + 1;
        var before = _files.Count == 0 ? 0 : _files[^1].Length;
        var file = new LogFile(index, LogFileFormat.FileName(Name, index)) { HeaderIsValid = true };
        var header = Slab(LogFileFormat.FileHeaderBytes);
        LogFileFormat.WriteFileHeader(header.Span, Name, index, before);
        _files.Add(file);
        _disk.Append(file.Name, header);
        Grow(file, header.Length);
    }

    private void Grow(LogFile file, int bytes)
    {
        // The format is limited to 2 GiB per file. An owner that never begins a new file gets this error.
        file.Length += bytes;
        if (file.Length >= int.MaxValue - (2 * BodyBytesMax))
            throw new InvalidOperationException("A file is too large for an address.");
        TotalBytes += bytes;
    }

    private Memory<byte> Slab(int bytes)
    {
        if (_slabUsed + bytes > _slab.Length) (_slab, _slabUsed) = (GC.AllocateUninitializedArray<byte>(SlabBytes), 0);
        var piece = _slab.AsMemory(_slabUsed, bytes);
        _slabUsed += bytes;
        return piece;
    }

    private LogFile? Find(long fileIndex)
    {
        // Files are numbered without a gap, except after damage.
        var guess = fileIndex - OldestFile;
        if (guess >= 0 && guess < _files.Count && _files[(int)guess].Index == fileIndex) return _files[(int)guess];
        return _files.Find(file => file.Index == fileIndex);
    }

    private sealed class LogFile(long index, string name)
    {
        public long Index { get; } = index;

        public string Name { get; } = name;

        public int Length { get; set; }

        public (int Offset, uint Check)? LastRecord { get; set; }

        public bool HeaderIsValid { get; set; }

        public int LengthOfFileBefore { get; set; }
    }
}
