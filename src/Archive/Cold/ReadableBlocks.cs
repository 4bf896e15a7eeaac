using System.Collections;

namespace Massif.Archive;

/// <summary>Caches which blocks of altered objects can still be read, because finding that out takes a download. Thread-safe.</summary>
internal sealed class ReadableBlocks
{
    private const int MaxObjects = 4_096; // About 2 MiB.

    private readonly Lock _gate = new();
    private readonly Dictionary<string, BitArray> _objects = [];

    /// <summary>Returns a bit for each block of an object; null if they are not known.</summary>
    public BitArray? Find(ColdObject entry)
    {
        lock (_gate) return _objects.GetValueOrDefault(entry.Hash);
    }

    public void Add(ColdObject entry, BitArray readable)
    {
        lock (_gate)
        {
            if (_objects.Count >= MaxObjects) _objects.Clear();
            _objects[entry.Hash] = readable;
        }
    }

    /// <summary>Drops the bits of an object, because it may have changed.</summary>
    public void Forget(ColdObject entry)
    {
        lock (_gate) _objects.Remove(entry.Hash);
    }
}
