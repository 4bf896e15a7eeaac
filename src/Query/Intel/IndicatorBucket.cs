using System.Buffers;
using System.Numerics;

namespace Massif.Query.Intel;

/// <summary>A part of a list: records in the order of their keys, with a hash table that is not part of the state. Immutable.</summary>
internal sealed class IndicatorBucket
{
    public const int BytesMax = 1 << OffsetBits;

    private const int OffsetBits = 20;

    // An offset plus one, below the high bits of the hash, so that a miss rarely reads a record. 0 is an empty slot.
    private readonly int[] _slots;

    private IndicatorBucket(byte[] records, int count)
    {
        (Records, Count, _slots) = (records, count, new int[BitOperations.RoundUpToPowerOf2((uint)(count + (count / 2) + 1))]);
        var offset = 0;
        foreach (var entry in Entries)
        {
            var hash = HashOf(entry.Key.Span);
            var slot = hash & (_slots.Length - 1);
            while (_slots[slot] != 0) slot = (slot + 1) & (_slots.Length - 1);
            _slots[slot] = (hash >> OffsetBits << OffsetBits) | (offset + 1);
            offset += entry.Bytes;
        }
    }

    public static IndicatorBucket Empty { get; } = new([], 0);

    public byte[] Records { get; }

    public int Count { get; }

    public IEnumerable<Indicator> Entries => Indicator.ReadAll(Records);

    public Indicator? Find(ReadOnlySpan<byte> key)
    {
        if (Count == 0) return null;
        var hash = HashOf(key);
        for (var slot = hash & (_slots.Length - 1); _slots[slot] is not 0 and var used; slot = (slot + 1) & (_slots.Length - 1))
        {
            if ((used ^ hash) >> OffsetBits != 0) continue;
            var entry = Indicator.Read(Records.AsMemory((used & (BytesMax - 1)) - 1));
            if (entry.Key.Span.SequenceEqual(key)) return entry;
        }

        return null;
    }

    /// <summary>Applies edits, which it sorts. Of several with one key, the one with the latest expiry counts.</summary>
    /// <exception cref="FormatException">The result is too large.</exception>
    public IndicatorBucket With(List<Indicator> edits)
    {
        edits.Sort((one, other) => Compare(one, other) is not 0 and var order ? order : other.Expires.CompareTo(one.Expires));
        var merged = new ArrayBufferWriter<byte>(Records.Length + edits.Sum(edit => edit.Bytes));
        var (count, next, last) = (0, 0, default(Indicator));
        foreach (var entry in Entries)
        {
            while (next < edits.Count && Compare(edits[next], entry) <= 0) Append(edits[next++]);
            Append(entry);
        }

        while (next < edits.Count) Append(edits[next++]);
        return merged.WrittenCount < BytesMax ? new([.. merged.WrittenSpan], count) : throw new FormatException("the list is too large");

        void Append(Indicator entry)
        {
            if (Compare(entry, last) == 0) return;
            last = entry;
            if (entry.Expires == Indicator.Removed) return;
            entry.Write(merged);
            count++;
        }
    }

    private static int Compare(Indicator one, Indicator other) => one.Key.Span.SequenceCompareTo(other.Key.Span);

    // Seeded per process, so that the author of a feed cannot cause collisions.
    private static int HashOf(ReadOnlySpan<byte> key)
    {
        var hash = default(HashCode);
        hash.AddBytes(key);
        return hash.ToHashCode();
    }
}
