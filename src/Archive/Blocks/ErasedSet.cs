using System.Buffers.Text;
using System.Runtime.InteropServices;
using Massif.Archive.Blocks;
using Massif.Events;
using Massif.Events.Columns;

namespace Massif.Archive;

/// <summary>Erased events, each named by the feed position of its batch and the index in its ID. Immutable.</summary>
public sealed class ErasedSet
{
    private const int IndexBits = 16;
    private const ulong MaxPosition = ulong.MaxValue >> IndexBits;

    private readonly ReadOnlyMemory<ulong> _keys; // Ascending. A key is the position, followed by the index.

    private ErasedSet(ReadOnlyMemory<ulong> keys) => _keys = keys;

    /// <summary>Gets the set without events.</summary>
    public static ErasedSet Empty { get; } = new(default);

    /// <summary>Gets the number of events.</summary>
    public int Count => _keys.Length;

    /// <summary>Gets whether it has no events.</summary>
    public bool IsEmpty => _keys.IsEmpty;

    /// <summary>Gets the events in ascending order.</summary>
    public IEnumerable<(ulong Position, int Index)> Events =>
        MemoryMarshal.ToEnumerable(_keys).Select(key => (key >> IndexBits, (int)(ushort)key));

    /// <summary>Gets the encoding for <see cref="Decode"/>.</summary>
    internal ReadOnlySpan<byte> Bytes => MemoryMarshal.AsBytes(_keys.Span);

    /// <summary>Creates a set from events in any order.</summary>
    /// <exception cref="ArgumentOutOfRangeException">No batch can have such a position or index.</exception>
    public static ErasedSet Of(IEnumerable<(ulong Position, int Index)> events)
    {
        var keys = events.Select(one => IsPossible(one.Position, one.Index)
            ? KeyOf(one.Position, one.Index)
            : throw new ArgumentOutOfRangeException(nameof(events), one, "No event has this position and index."));
        return OfKeys([.. keys]);
    }

    /// <summary>Reads what <see cref="ToText"/> returns; null if it is not Base64.</summary>
    public static ErasedSet? Parse(string text) =>
        Base64.IsValid(text) ? Decode(Convert.FromBase64String(text)) : null;

    /// <summary>Returns it in Base64.</summary>
    public string ToText() => Convert.ToBase64String(Bytes);

    /// <summary>Returns the events of both sets. That is this instance if the other adds none.</summary>
    public ErasedSet Union(ErasedSet other) => Includes(other) ? this : OfKeys([.. _keys.Span, .. other._keys.Span]);

    /// <summary>Returns its events at some positions, without copying them.</summary>
    public ErasedSet Between(ulong first, ulong last) => Slice(first, last) is var keys && keys.Length < Count ? new(keys) : this;

    /// <summary>Returns whether it has an event.</summary>
    public bool Contains(ulong position, int index) =>
        IsPossible(position, index) && _keys.Span.BinarySearch(KeyOf(position, index)) >= 0;

    /// <summary>Returns whether it has an event at some positions.</summary>
    public bool Overlaps(ulong first, ulong last) => !Slice(first, last).IsEmpty;

    /// <summary>Returns whether it has all events of another set.</summary>
    public bool Includes(ErasedSet other)
    {
        foreach (var key in other._keys.Span)
            if (_keys.Span.BinarySearch(key) < 0) return false;
        return true;
    }

    /// <summary>Returns what remains of some batches. Events keep their numbers, and an emptied batch is left out.</summary>
    public List<PlacedBatch> RemoveFrom(IEnumerable<PlacedBatch> batches)
    {
        var remaining = new List<PlacedBatch>();
        var builder = default(BatchBuilder);
        foreach (var placed in batches)
        {
            if (Overlaps(placed.Position, placed.Position)) AddRemaining(placed, builder ??= new(), remaining);
            else remaining.Add(placed);
        }

        return remaining;
    }

    internal static ErasedSet Decode(ReadOnlySpan<byte> bytes) => OfKeys(MemoryMarshal.Cast<byte, ulong>(bytes).ToArray());

    /// <summary>Returns a hash of its events at some positions.</summary>
    internal ulong FingerprintOf(ulong first, ulong last) => ByteSet.Hash(0, MemoryMarshal.AsBytes(Slice(first, last).Span));

    /// <summary>Returns whether it has one of the events of a batch, given their number.</summary>
    internal bool HasEventOf(in PlacedBatch placed, int count)
    {
        foreach (var key in Slice(placed.Position, placed.Position).Span)
            if (placed.Numbers.IsEmpty ? (ushort)key < count : placed.Numbers.Span.Contains((ushort)key)) return true;
        return false;
    }

    private static bool IsPossible(ulong position, int index) => position <= MaxPosition && (uint)index <= ushort.MaxValue;

    private static ulong KeyOf(ulong position, int index) => (position << IndexBits) | (uint)index;

    private static ErasedSet OfKeys(ulong[] keys)
    {
        Array.Sort(keys);
        var count = 0;
        foreach (var key in keys)
            if (count == 0 || key != keys[count - 1]) keys[count++] = key;
        return count == 0 ? Empty : new(keys.AsMemory(0, count));
    }

    private ReadOnlyMemory<ulong> Slice(ulong first, ulong last)
    {
        if (IsEmpty || first > last || first > MaxPosition) return default;
        var start = _keys.Span.BinarySearch(KeyOf(first, 0));
        var end = _keys.Span.BinarySearch(KeyOf(Math.Min(last, MaxPosition), ushort.MaxValue));
        return _keys[(start < 0 ? ~start : start)..(end < 0 ? ~end : end + 1)];
    }

    // A malformed batch stays as it is, so that whoever verifies it rejects it. A faulty edge's batch may need two parts.
    private void AddRemaining(PlacedBatch placed, BatchBuilder builder, List<PlacedBatch> remaining)
    {
        var isValid = BatchReader.TryOpen(placed.Batch.Unpack().Bytes.Span, out var batch, out _)
            && (placed.Numbers.IsEmpty || placed.Numbers.Length == batch.Count);
        if (!isValid || !HasEventOf(placed, batch.Count))
        {
            remaining.Add(placed);
            return;
        }

        var numbers = new List<ushort>();
        var index = 0;
        foreach (var view in batch)
        {
            var number = placed.NumberOf(index++);
            if (Contains(placed.Position, number)) continue;
            if (!builder.TryAdd(view))
            {
                EndPart();
                builder.TryAdd(view);
            }

            numbers.Add((ushort)number);
        }

        if (numbers.Count > 0) EndPart();

        void EndPart()
        {
            var bytes = builder.Build();
            var packed = new byte[bytes.Length];
            Array.Resize(ref packed, PackedBatch.Pack(bytes, packed));
            remaining.Add(placed with { Batch = new(packed, bytes.Length), Numbers = numbers.ToArray() });
            builder.Reset();
            numbers.Clear();
        }
    }
}
