using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>Remembers how the store described each object when it was verified, and until when it is locked. Thread-safe.</summary>
/// <remarks>A comparison reads what the store describes differently. If the file is lost, it reads each table once more.</remarks>
internal sealed class VerifiedObjects
{
    /// <summary>The name of the file in an archive.</summary>
    public const string FileName = "cold-verified";

    /// <summary>Its most memory in bytes, including the old array while its list grows.</summary>
    public const long MaxBytes = 3L * MaxRows * RowBytes / 2;

    private const int MaxRows = 1 << 21; // Twice the million objects of 30 TiB.
    private const int RowBytes = 16;
    private const int SaltBytes = 16;
    private const int RowsPerChange = 1_024; // The file is written whole, so a large one waits for more changes.

    private static readonly Comparer<Row> ByName = Comparer<Row>.Create((one, other) => one.Name.CompareTo(other.Name));

    private readonly Lock _gate = new();
    private readonly byte[] _salt = RandomNumberGenerator.GetBytes(SaltBytes); // Nobody can choose a stamp that passes for another.
    private readonly string? _path;
    private List<Row> _rows = [];
    private long _changes;

    /// <summary>Reads the file, unless it is corrupt. Without a path, everything stays in memory.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public VerifiedObjects(string? path)
    {
        _path = path;
        var file = File.Exists(path) ? File.ReadAllBytes(path) : [];
        if (file.Length < SaltBytes + SHA256.HashSizeInBytes) return;
        var rows = file.AsSpan(SaltBytes..^SHA256.HashSizeInBytes);
        if (!file.AsSpan(^SHA256.HashSizeInBytes).SequenceEqual(SHA256.HashData(rows))) return;
        _salt = file[..SaltBytes];
        _rows.AddRange(MemoryMarshal.Cast<byte, Row>(rows));
    }

    /// <summary>Returns whether an object has never been verified, and can be recorded.</summary>
    public bool IsNew(string name)
    {
        lock (_gate) return IndexOf(name) < 0 && _rows.Count < MaxRows;
    }

    /// <summary>Returns whether an object was verified under another description.</summary>
    public bool HasChanged(string name, string? version, string? stamp) => Find(name) is { } row && row.Stamp != HashOf(version, stamp);

    /// <summary>Returns whether the store has confirmed a lock up to a time for what was verified.</summary>
    public bool IsLocked(string name, DateTimeOffset until) => Find(name)?.LockedUntil >= MinuteOf(until);

    /// <summary>Records a successful verification. Only that of all bytes replaces an earlier description.</summary>
    public void Add(string name, StoredObject stored, bool isWhole)
    {
        var lockedUntil = stored is { Version: not null, LockedUntil: { } until } ? MinuteOf(until) : 0;
        var row = new Row(HashOf(name), HashOf(stored.Version, stored.Stamp), lockedUntil);
        lock (_gate)
        {
            var index = _rows.BinarySearch(row, ByName);
            if (index < 0 && _rows.Count < MaxRows) _rows.Insert(~index, row);
            else if (index >= 0 && _rows[index] != row && (isWhole || _rows[index].Stamp == row.Stamp)) _rows[index] = row;
            else return;
            _changes++;
        }
    }

    /// <summary>Forgets the objects that have left a catalog, once those are more than a quarter of all.</summary>
    /// <param name="count">The size of the catalog.</param>
    /// <param name="names">Its names, which are read only then.</param>
    public void Trim(long count, IEnumerable<string> names)
    {
        lock (_gate)
        {
            if (3L * _rows.Count <= 4 * count) return;
        }

        var retained = names.Select(Find).OfType<Row>().ToList();
        retained.Sort(ByName);
        lock (_gate)
        {
            _changes += _rows.Count;
            _rows = retained;
        }
    }

    /// <summary>Writes the file, if enough has changed. One caller at a time.</summary>
    /// <exception cref="IOException">The disk cannot be written.</exception>
    public void Save()
    {
        byte[] file;
        long saved;
        lock (_gate)
        {
            if (_path is null || _changes == 0 || _changes * RowsPerChange < _rows.Count) return;
            var rows = MemoryMarshal.AsBytes(CollectionsMarshal.AsSpan(_rows));
            file = [.. _salt, .. rows, .. SHA256.HashData(rows)];
            saved = _changes;
        }

        AtomicFile.Write(_path, file);
        lock (_gate) _changes -= saved;
    }

    private static uint MinuteOf(DateTimeOffset time) => uint.CreateSaturating(time.ToUnixTimeSeconds() / 60);

    private int IndexOf(string name) => _rows.BinarySearch(new(HashOf(name), 0, 0), ByName);

    private Row? Find(string name)
    {
        lock (_gate) return IndexOf(name) is >= 0 and var index ? _rows[index] : null;
    }

    // S3 gives an object from a time without versions either no version ID or "null".
    private uint HashOf(string? version, string? stamp) => (uint)HashOf($"{version ?? "null"} {stamp}");

    private ulong HashOf(string text)
    {
        byte[] salted = [.. _salt, .. Encoding.UTF8.GetBytes(text)];
        return BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(salted));
    }

    /// <summary>The hashes of a name and of its description, and the end of its lock in minutes since 1970.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Row(ulong Name, uint Stamp, uint LockedUntil);
}
