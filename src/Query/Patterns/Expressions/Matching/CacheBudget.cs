namespace Massif.Query;

/// <summary>Holds the cache of one pattern, so that the budget can take it away without keeping the pattern alive.</summary>
internal sealed class CacheSlot
{
    private volatile StateCache? _cache;

    public StateCache? Cache
    {
        get => _cache;
        set => _cache = value;
    }

    /// <summary>Gets or sets what the budget has charged for the cache. Only the budget uses it.</summary>
    public long Bytes { get; set; }
}

/// <summary>Bounds the cached states of all patterns together, by dropping caches. That changes no result. Thread-safe.</summary>
internal static class CacheBudget
{
    /// <summary>Enough for the usual states of a few thousand patterns, and half of what a pattern may cost a node.</summary>
    public const long MaxBytes = 16 * 1024 * 1024;

    /// <summary>One pattern whose states multiply starts again, before it displaces the others.</summary>
    public const long MaxBytesPerPattern = MaxBytes / 16;

    private static readonly Lock Gate = new();
    private static readonly HashSet<CacheSlot> Slots = [];
    private static long _bytes;

    /// <summary>Records the size of a cache, if it is still that of its slot.</summary>
    public static void Charge(CacheSlot slot, StateCache cache, long bytes)
    {
        lock (Gate)
        {
            if (slot.Cache != cache) return;
            Slots.Add(slot);
            _bytes += bytes - slot.Bytes;
            slot.Bytes = bytes;
            if (bytes > MaxBytesPerPattern) Drop(slot);
            if (_bytes <= MaxBytes) return;
            foreach (var other in Slots.ToList()) Drop(other);
        }
    }

    private static void Drop(CacheSlot slot)
    {
        Slots.Remove(slot);
        _bytes -= slot.Bytes;
        slot.Bytes = 0;
        slot.Cache = null;
    }
}
