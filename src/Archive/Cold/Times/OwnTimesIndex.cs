using System.Collections.Concurrent;
using Massif.Events;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>The bounds of <see cref="EventView.OwnTime"/> in cold objects, with which a search skips them unread. Thread-safe.</summary>
/// <remarks>
/// The catalog has only the bounds of arrival, and cores sign its entries. So each core keeps these in a file that earlier releases ignore.
/// It learns them when it uploads an object, or when a search has opened all blocks of one. Losing the file only costs time.
/// </remarks>
internal sealed class OwnTimesIndex
{
    public const string FileName = "cold-times";

    private const byte Format = 1;
    private const int RowsPerChange = 1_024; // The file is written whole, so a large one waits for more changes.

    private readonly ConcurrentDictionary<string, Known> _byHash = new(StringComparer.Ordinal);
    private readonly string? _path;
    private long _changes;

    /// <summary>Reads the index of an archive. Without a directory, it stays in memory.</summary>
    public OwnTimesIndex(string? directory)
    {
        _path = directory is null ? null : Path.Combine(directory, FileName);
        try
        {
            if (File.Exists(_path)) Load(File.ReadAllBytes(_path));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The bounds are learned again, and the next write reports a failing disk.
        }
    }

    /// <summary>Returns the bounds of an object, by the hash that covers its contents; all times if they are unknown.</summary>
    public TimeBounds Of(string hash) => _byHash.TryGetValue(hash, out var known) ? known.Times : TimeBounds.All;

    /// <summary>Records the bounds of the object with a hash and a last position.</summary>
    public void Add(string hash, ulong last, TimeBounds times)
    {
        if (times != TimeBounds.All && _byHash.TryAdd(hash, new(last, times))) Interlocked.Increment(ref _changes);
    }

    /// <summary>Writes the file if enough bounds are new, without those of objects that end before a position.</summary>
    /// <exception cref="IOException">It cannot be written.</exception>
    public void Save(ulong first)
    {
        var changes = Volatile.Read(ref _changes);
        if (_path is null || changes == 0 || changes * RowsPerChange < _byHash.Count) return;
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        writer.Write(Format);
        foreach (var (hash, known) in _byHash)
        {
            if (known.Last < first && _byHash.TryRemove(hash, out _)) continue;
            writer.Write(hash);
            writer.Write(known.Last);
            writer.Write(known.Times.First);
            writer.Write(known.Times.Last);
        }

        writer.Write(Crc32C.Of(bytes.ToArray()));
        AtomicFile.Write(_path, bytes.ToArray());
        Interlocked.Add(ref _changes, -changes);
    }

    // Wrong bounds would hide events, so a damaged file is ignored whole.
    private void Load(byte[] bytes)
    {
        var length = bytes.Length - sizeof(uint);
        if (length < 1 || bytes[0] != Format || Crc32C.Of(bytes.AsSpan(0, length)) != BitConverter.ToUInt32(bytes, length)) return;
        using var reader = new BinaryReader(new MemoryStream(bytes, 1, length - 1));
        while (reader.BaseStream.Position < reader.BaseStream.Length)
        {
            var hash = reader.ReadString();
            _byHash[hash] = new(reader.ReadUInt64(), new(reader.ReadInt64(), reader.ReadInt64()));
        }
    }

    private readonly record struct Known(ulong Last, TimeBounds Times);
}
