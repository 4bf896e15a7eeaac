using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Massif.Events.Shaped;

/// <summary>Numbers distinct integers in the order of their first appearance, up to a fixed capacity.</summary>
internal ref struct IntegerSet
{
    // Differs between processes, so that senders cannot choose integers that collide. The numbers do not depend on it.
    private static readonly ulong Seed = ((ulong)(uint)HashCode.Combine(3) << 32) | (uint)HashCode.Combine(4) | 1;

    private readonly Span<long> _values;
    private readonly Span<int> _slots; // The number of a value plus 1, or 0.
    private readonly ulong _seed = Seed;

    public IntegerSet(Arena arena, int capacity)
    {
        _values = arena.Rent(capacity);
        _slots = MemoryMarshal.Cast<long, int>(arena.Filled((int)BitOperations.RoundUpToPowerOf2((uint)capacity + 1), 0));
    }

    public int Count { get; private set; }

    public readonly Span<long> Values => _values[..Count];

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int Add(long value)
    {
        var hash = (ulong)value * _seed;
        var slot = (int)(((hash ^ (hash >> 32)) * 0x9E37_79B9_7F4A_7C15) >> 36) & (_slots.Length - 1);
        for (; _slots[slot] - 1 is >= 0 and var number; slot = (slot + 1) & (_slots.Length - 1))
            if (_values[number] == value) return number;
        _values[Count] = value;
        return (_slots[slot] = ++Count) - 1;
    }
}
