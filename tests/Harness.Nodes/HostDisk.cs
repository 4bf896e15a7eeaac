using Massif.Storage;

namespace Massif.Tests.Support;

/// <summary>A disk that answers syncs when the test allows it. A crash loses data without an answer, completely or in part.</summary>
public sealed class HostDisk(MemoryDisk medium) : IDisk
{
    private readonly Queue<long> _asked = new();
    private readonly System.Collections.Concurrent.ConcurrentDictionary<string, long> _read = [];

    public HostDisk()
        : this(new MemoryDisk { ForbidsUnsyncedReads = true })
    {
    }

    public MemoryDisk Medium => medium;

    public long BytesRead { get; private set; }

    /// <summary>Gets the files of which more than half was read.</summary>
    public IEnumerable<string> ScannedFiles => _read.Keys.Where(file => _read[file] > LengthOf(file) / 2);

    public int Asked => _asked.Count;

    /// <summary>Gets or sets whether no sync is answered.</summary>
    public bool IsStuck { get; set; }

    public IReadOnlyList<string> Files => medium.Files;

    public IReadOnlyList<string> JournalFiles => [.. Files.Where(file => file.StartsWith("journal", StringComparison.Ordinal))];

    public string? Error => medium.Error;

    public long FreeBytes => medium.FreeBytes;

    public long TotalBytes => medium.TotalBytes;

    public Inodes Inodes => medium.Inodes;

    public long LengthOf(string file) => medium.LengthOf(file);

    public int Read(string file, long offset, Span<byte> destination)
    {
        var read = medium.Read(file, offset, destination);
        BytesRead += read;
        _read[file] = _read.GetValueOrDefault(file) + read;
        return read;
    }

    public void Append(string file, ReadOnlyMemory<byte> bytes) => medium.Append(file, bytes);

    public void Sync(long ticket) => _asked.Enqueue(ticket);

    public void Delete(string file) => medium.Delete(file);

    public void Truncate(string file, long length) => medium.Truncate(file, length);

    public void Replace(string file, ReadOnlySpan<byte> bytes) => medium.Replace(file, bytes);

    /// <summary>Makes everything durable and returns the last requested ticket; null if there is none.</summary>
    public long? Answer()
    {
        if (_asked.Count == 0 || IsStuck) return null;
        medium.Sync(0);
        var last = _asked.Last();
        _asked.Clear();
        return last;
    }

    /// <summary>Returns the disk after a power failure, for the next start.</summary>
    public HostDisk Crash(Random random) => Again(medium.Crash(random));

    /// <summary>Returns the disk with all bytes, as after a normal stop.</summary>
    public HostDisk Reopened()
    {
        medium.Sync(0);
        return Again(medium.Crash(new Random(0)));
    }

    private static HostDisk Again(MemoryDisk left)
    {
        left.ForbidsUnsyncedReads = true;
        return new(left);
    }
}
