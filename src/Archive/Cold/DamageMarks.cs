using System.Security.Cryptography;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>What is wrong with a cold object. The values are stored.</summary>
internal enum DamageKind : byte
{
    /// <summary>It can be read, but under another version ID than that in the catalog.</summary>
    Moved = 0,

    /// <summary>The store does not have it.</summary>
    Absent = 1,

    /// <summary>The store may have it, but it has failed a verification.</summary>
    Unreadable = 2,

    /// <summary>It is what was uploaded, but not what the cores ordered.</summary>
    False = 3,

    /// <summary>The core lacks its key.</summary>
    Keyless = 4,
}

/// <summary>The durable set of all damaged cold objects, by channel and last position. Each takes 9 bytes. Thread-safe.</summary>
/// <remarks>Earlier releases ignore its file. A repair clears the marks that have become outdated meanwhile.</remarks>
internal sealed class DamageMarks
{
    private const string FileName = "cold-damage";
    private const byte Format = 1;

    private readonly Lock _gate = new();
    private readonly Lock _saving = new();
    private readonly SortedDictionary<string, SortedList<ulong, DamageKind>> _channels = new(StringComparer.Ordinal);
    private readonly string? _path;
    private long _version, _savedVersion;
    private (long Version, WriteOffSet? WriteOffs, IReadOnlySet<(string, ulong)>? InPart, int Count) _open;

    /// <summary>Reads the marks of an archive. Without a directory, they stay in memory.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public DamageMarks(string? directory)
    {
        _path = directory is null ? null : Path.Combine(directory, FileName);
        if (File.Exists(_path)) Load(File.ReadAllBytes(_path));
    }

    /// <summary>Gets a number that grows with every change.</summary>
    public long Version => Interlocked.Read(ref _version);

    public int Count
    {
        get
        {
            lock (_gate) return _channels.Values.Sum(marks => marks.Count);
        }
    }

    /// <summary>Returns the mark of an object; null if it has none.</summary>
    public DamageKind? KindOf(ColdObject entry)
    {
        lock (_gate)
            return _channels.TryGetValue(entry.Channel, out var marks) && marks.TryGetValue(entry.Last, out var kind) ? kind : null;
    }

    /// <summary>Marks an object. A false one stays so, because only its replacement helps.</summary>
    public void Set(ColdObject entry, DamageKind kind)
    {
        lock (_gate)
        {
            var known = KindOf(entry);
            if (known == kind || known == DamageKind.False) return;
            if (!_channels.TryGetValue(entry.Channel, out var marks)) _channels[entry.Channel] = marks = [];
            marks[entry.Last] = kind;
            Interlocked.Increment(ref _version);
        }
    }

    /// <summary>Removes the marks of the objects that end at some positions.</summary>
    public void Clear(string channel, ulong first, ulong last)
    {
        lock (_gate)
        {
            if (!_channels.TryGetValue(channel, out var marks)) return;
            for (var i = CountUpTo(marks, last) - 1; i >= 0 && marks.GetKeyAtIndex(i) >= first; i--)
            {
                marks.RemoveAt(i);
                Interlocked.Increment(ref _version);
            }
        }
    }

    /// <summary>Returns some marks up to a position, newest first.</summary>
    public List<(string Channel, ulong Last, DamageKind Kind)> Newest(ulong last, int count)
    {
        var newest = new List<(string Channel, ulong Last, DamageKind Kind)>();
        lock (_gate)
        {
            foreach (var (channel, marks) in _channels)
            {
                var end = CountUpTo(marks, last);
                for (var i = Math.Max(0, end - count); i < end; i++)
                    newest.Add((channel, marks.GetKeyAtIndex(i), marks.GetValueAtIndex(i)));
            }
        }

        return [.. newest.OrderByDescending(mark => mark.Last).Take(count)];
    }

    /// <summary>Returns the ascending last positions of a channel's objects that cannot be read and are not written off.</summary>
    public List<ulong> Lost(string channel, WriteOffSet writeOffs, ColdCatalog catalog)
    {
        var inPart = writeOffs.FindCoveredInPart(catalog);
        lock (_gate) return [.. Open(channel, writeOffs, inPart).Where(mark => mark.Value != DamageKind.Moved).Select(mark => mark.Key)];
    }

    /// <summary>Returns whether an object that ends at some positions cannot be read, even if it is written off.</summary>
    public bool HasLost(string channel, ulong first, ulong last)
    {
        lock (_gate)
        {
            if (!_channels.TryGetValue(channel, out var marks)) return false;
            for (var i = CountUpTo(marks, last) - 1; i >= 0 && marks.GetKeyAtIndex(i) >= first; i--)
            {
                if (marks.GetValueAtIndex(i) != DamageKind.Moved) return true;
            }

            return false;
        }
    }

    /// <summary>Returns the number of marks that are not written off.</summary>
    public int CountOpen(WriteOffSet writeOffs, ColdCatalog catalog)
    {
        var inPart = writeOffs.FindCoveredInPart(catalog);
        lock (_gate)
        {
            if (_open.Version != _version || _open.WriteOffs != writeOffs || _open.InPart != inPart)
                _open = (_version, writeOffs, inPart, _channels.Keys.Sum(channel => Open(channel, writeOffs, inPart).Count()));
            return _open.Count;
        }
    }

    /// <summary>Writes the file, if the marks have changed.</summary>
    /// <exception cref="IOException">The disk cannot be written.</exception>
    public void Save()
    {
        lock (_saving) WriteIfChanged();
    }

    private void WriteIfChanged()
    {
        var version = Version;
        if (_path is null || version == _savedVersion) return;
        using var content = new MemoryStream();
        using var writer = new BinaryWriter(content);
        writer.Write(Format);
        lock (_gate)
        {
            foreach (var (channel, marks) in _channels)
            {
                writer.Write(channel);
                writer.Write(marks.Count);
                foreach (var (last, kind) in marks)
                {
                    writer.Write(last);
                    writer.Write((byte)kind);
                }
            }
        }

        writer.Write(SHA256.HashData(content.GetBuffer().AsSpan(0, (int)content.Length)));
        AtomicFile.Write(_path, content.GetBuffer().AsMemory(0, (int)content.Length));
        _savedVersion = version;
    }

    private static int CountUpTo(SortedList<ulong, DamageKind> marks, ulong last)
    {
        var low = 0;
        for (var high = marks.Count; low < high;)
        {
            var middle = (low + high) / 2;
            if (marks.GetKeyAtIndex(middle) <= last) low = middle + 1;
            else high = middle;
        }

        return low;
    }

    private IEnumerable<KeyValuePair<ulong, DamageKind>> Open(string channel, WriteOffSet writeOffs, IReadOnlySet<(string, ulong)> inPart)
    {
        var writtenOff = writeOffs.Of(channel);
        var marks = _channels.GetValueOrDefault(channel) ?? [];
        return marks.Where(mark => !writtenOff.Contains(mark.Key, mark.Key) || inPart.Contains((channel, mark.Key)));
    }

    // A corrupt file must not close the archive. The comparison at startup finds the missing objects again, and the scrub the others.
    private void Load(byte[] file)
    {
        var length = file.Length - SHA256.HashSizeInBytes;
        if (length < 1 || file[0] != Format || !file.AsSpan(length).SequenceEqual(SHA256.HashData(file.AsSpan(0, length)))) return;
        using var reader = new BinaryReader(new MemoryStream(file, 1, length - 1));
        while (reader.BaseStream.Position < reader.BaseStream.Length)
        {
            var marks = _channels[reader.ReadString()] = [];
            for (var left = reader.ReadInt32(); left > 0; left--) marks.Add(reader.ReadUInt64(), (DamageKind)reader.ReadByte());
        }
    }
}
