using Massif.Archive.Blocks;

namespace Massif.Archive.Search;

/// <summary>Keeps the most recently used results that were computed from blocks. Thread-safe.</summary>
/// <remarks>Blocks never change, and a head has the checksum of its block, so no entry needs to be invalidated.</remarks>
internal sealed class BlockCache(int capacity)
{
    public const int DefaultBytes = 8 * 1024 * 1024;

    private const int EntryBytes = 400; // The key, its head and text, and the nodes of both collections.

    private readonly Dictionary<Key, LinkedListNode<(Key Key, byte[] Result)>> _entries = [];
    private readonly LinkedList<(Key Key, byte[] Result)> _byUse = [];
    private readonly Lock _lock = new();
    private long _bytes;

    public int Capacity => capacity;

    public bool IsEmpty => Volatile.Read(ref _bytes) == 0;

    public static int SizeOf(byte[] result) => EntryBytes + result.Length;

    public byte[]? Find(ArchiveBlock block, string query)
    {
        using var scope = _lock.EnterScope();
        if (!_entries.TryGetValue(new(block.Head, block.File.Channel, query), out var entry)) return null;
        _byUse.Remove(entry);
        _byUse.AddLast(entry);
        return entry.Value.Result;
    }

    public void Add(ArchiveBlock block, string query, byte[] result)
    {
        var entry = new LinkedListNode<(Key Key, byte[] Result)>((new(block.Head, block.File.Channel, query), result));
        using var scope = _lock.EnterScope();
        if (!_entries.TryAdd(entry.Value.Key, entry)) return;
        _byUse.AddLast(entry);
        for (_bytes += SizeOf(result); _bytes > capacity; _byUse.RemoveFirst())
        {
            var oldest = _byUse.First!.Value;
            _entries.Remove(oldest.Key);
            _bytes -= SizeOf(oldest.Result);
        }
    }

    /// <summary>Forgets all results, which may have values of erased events.</summary>
    public void Clear()
    {
        using var scope = _lock.EnterScope();
        _entries.Clear();
        _byUse.Clear();
        _bytes = 0;
    }

    /// <summary>Forgets the results of the blocks with some checksums.</summary>
    public void Remove(IReadOnlySet<uint> checks)
    {
        using var scope = _lock.EnterScope();
        foreach (var (key, entry) in _entries.Where(one => checks.Contains(one.Key.Head.Check)).ToList())
        {
            _entries.Remove(key);
            _byUse.Remove(entry);
            _bytes -= SizeOf(entry.Value.Result);
        }
    }

    private sealed record Key(BlockHead Head, string Channel, string Query);
}
