using System.Buffers.Binary;
using System.Security.Cryptography;
using Massif.Storage;

namespace Massif.Archive.Members;

/// <summary>The durable list of the files that members hold for a core. Not thread-safe.</summary>
/// <remarks>
/// <para>
/// The file is a log of records: u32 length, u32 CRC-32C of the length, u32 CRC-32C of the body, body. The first body is the u32 version.
/// Every other one is an atomic change with three lists: new series of IDs, IDs of removed files, and added files with their member and the
/// heads of their blocks. The log is rewritten when most of it is obsolete. It is created when the first file is sent to a member.
/// </para>
/// <para>
/// A file ID has 50 random bits for the series, 6 for the request within the series, and 8 for the file within the request. A series is
/// recorded before its first use, so a catalog recognizes the files that it caused, and no others.
/// </para>
/// </remarks>
internal sealed class Catalog
{
    private const string FileName = "catalog";
    private const uint Version = 1;
    private const int HeadBytes = 12;
    private const ulong RequestStep = 1 << 8;
    private const ulong SeriesMask = ~((1UL << 14) - 1);
    private const int FilesPerRecord = 1_024;
    private const int ObsoleteMin = 256; // Entries that are tolerated in the log, however few files there are.

    private readonly string _directory;
    private readonly string _path;
    private readonly Dictionary<ulong, MemberFile> _files = [];
    private readonly Dictionary<string, long> _bytes = [];
    private readonly HashSet<ulong> _series = [];
    private long _length;
    private long _entries;
    private ulong _nextId;

    /// <summary>Reads the catalog in a directory, if there is one.</summary>
    /// <exception cref="IOException">It cannot be read, is damaged, or has another version.</exception>
    public Catalog(string directory, IArchiveMembers? members)
    {
        (_directory, _path) = (directory, Path.Combine(directory, FileName));
        if (!File.Exists(_path)) return;
        ReadOnlyMemory<byte> log = File.ReadAllBytes(_path);
        if (BodyOf(log) is not { Length: sizeof(uint) } first) throw Damaged();
        if (BinaryPrimitives.ReadUInt32LittleEndian(first.Span) is not Version and var version)
            throw new IOException($"{_path} has format {version}, and this program reads {Version}.");
        for (_length = HeadBytes + first.Length; BodyOf(log[(int)_length..]) is { } body; _length += HeadBytes + body.Length)
        {
            using var record = StoreMessages.Open(body);
            _series.UnionWith(record.ReadList(record.ReadUInt64));
            var removed = record.ReadList(record.ReadUInt64);
            Apply(removed, record.ReadList(() => new MemberFile(members, record.ReadString(), record.ReadFile())));
        }

        // A crash can tear only the last record.
        for (var offset = (int)_length + 1; offset < log.Length; offset++)
            if (BodyOf(log[offset..]) is not null) throw Damaged();
    }

    /// <summary>Gets the files by ID.</summary>
    public IReadOnlyDictionary<ulong, MemberFile> Files => _files;

    /// <summary>Gets the bytes on each member that holds a file.</summary>
    public IReadOnlyDictionary<string, long> Bytes => _bytes;

    /// <summary>Gets the number of events in the files.</summary>
    public long Events { get; private set; }

    /// <summary>Returns the ID with which the request for a file began.</summary>
    public static ulong RequestOf(ulong id) => id & ~(RequestStep - 1);

    /// <summary>Returns whether this catalog gave out the ID of a file.</summary>
    public bool HasIssued(ulong id) => _series.Contains(id & SeriesMask);

    /// <summary>Returns an unused ID for the first file of a request.</summary>
    /// <exception cref="IOException">The disk cannot be written.</exception>
    public ulong NewId()
    {
        if ((_nextId & ~SeriesMask) == 0)
        {
            ulong series;
            do series = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))) & SeriesMask;
            while (series == 0 || _series.Contains(series));
            Append(Record([series], [], []));
            _series.Add(_nextId = series);
        }

        return (_nextId += RequestStep) - RequestStep;
    }

    /// <summary>Removes and adds files, atomically and durably.</summary>
    /// <exception cref="IOException">The disk cannot be written.</exception>
    public void Change(IReadOnlyList<MemberFile> removed, IReadOnlyList<MemberFile> added)
    {
        // A local file that replaces one of these must survive a power failure, and one that they replaced must not reappear.
        if (removed.Count > 0) DirectoryEntries.Sync(_directory);
        List<ulong> ids = [.. removed.Select(file => file.Id)];
        Append(Record([], ids, added));
        Append(Record([], [], [])); // The caller deletes the originals, so later damage to the change must not look like a torn write.
        Apply(ids, added);
        if (_entries > (2 * _files.Count) + ObsoleteMin) Rewrite();
    }

    private static byte[] Record(IReadOnlyCollection<ulong> series, IReadOnlyList<ulong> removed, IReadOnlyList<MemberFile> added) =>
        Frame(StoreMessages.Encode(record =>
        {
            record.WriteList(series, record.Write);
            record.WriteList(removed, record.Write);
            record.WriteList(added, file =>
            {
                record.Write(file.Member);
                record.WriteFile(file.Id, file.Channel, file.Held);
            });
        }));

    private static byte[] Frame(byte[] body)
    {
        var record = new byte[HeadBytes + body.Length];
        BinaryPrimitives.WriteInt32LittleEndian(record, body.Length);
        BinaryPrimitives.WriteUInt32LittleEndian(record.AsSpan(4), Crc32C.Of(record.AsSpan(0, 4)));
        BinaryPrimitives.WriteUInt32LittleEndian(record.AsSpan(8), Crc32C.Of(body));
        body.CopyTo(record, HeadBytes);
        return record;
    }

    /// <summary>Returns the body of the record at the start of some bytes; null if there is no valid one.</summary>
    private static ReadOnlyMemory<byte>? BodyOf(ReadOnlyMemory<byte> log)
    {
        var bytes = log.Span;
        if (bytes.Length < HeadBytes || BinaryPrimitives.ReadUInt32LittleEndian(bytes[4..]) != Crc32C.Of(bytes[..4])) return null;
        var length = BinaryPrimitives.ReadInt32LittleEndian(bytes);
        if (length <= 0 || length > bytes.Length - HeadBytes) return null;
        if (BinaryPrimitives.ReadUInt32LittleEndian(bytes[8..]) != Crc32C.Of(bytes.Slice(HeadBytes, length))) return null;
        return log.Slice(HeadBytes, length);
    }

    private void Apply(List<ulong> removed, IReadOnlyList<MemberFile> added)
    {
        foreach (var id in removed)
            if (_files.Remove(id, out var file)) Count(file, -1);
        foreach (var file in added) Count(_files[file.Id] = file, 1);
        _entries += removed.Count + added.Count;
    }

    private void Count(MemberFile file, int sign)
    {
        Events += sign * file.Events;
        if ((_bytes[file.Member] = _bytes.GetValueOrDefault(file.Member) + (sign * file.Length)) == 0) _bytes.Remove(file.Member);
    }

    private void Append(byte[] record)
    {
        if (_length == 0) Rewrite();
        using var file = File.OpenHandle(_path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        if (RandomAccess.GetLength(file) > _length) RandomAccess.SetLength(file, _length); // A torn record.
        RandomAccess.Write(file, record, _length);
        file.Sync();
        _length += record.Length;
    }

    private void Rewrite() => AtomicFile.Write(_path, file =>
    {
        file.Write(Frame(StoreMessages.Encode(body => body.Write(Version))));
        file.Write(Record(_series, [], []));
        foreach (var files in _files.Values.Chunk(FilesPerRecord)) file.Write(Record([], [], files));
        file.Write(Record([], [], [])); // So that damage to the record before it does not look like a torn write.
        file.Sync(); // If the disk is full, the length of the old file must stay.
        (_length, _entries) = (file.Length, _files.Count);
    });

    private IOException Damaged() => new(FormattableString.Invariant(
        $"{_path} is damaged at byte {_length}. To give up the events on this core's members, delete {_directory}"));
}
