using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Massif.Events.Shaped;

/// <summary>Some rows of a shape, with a bit for each. Not thread-safe.</summary>
public sealed class RowSet
{
    private readonly ulong[] _words;

    /// <summary>Creates the set of all rows.</summary>
    public RowSet(int rows)
    {
        Array.Fill(_words = new ulong[(rows / 64) + 1], ulong.MaxValue);
        _words[^1] = (1UL << rows) - 1;
    }

    private RowSet(ulong[] words) => _words = words;

    /// <summary>Gets the set without rows of any shape. It never changes.</summary>
    public static RowSet None { get; } = new([]);

    /// <summary>Gets whether it has no row.</summary>
    public bool IsEmpty => !_words.AsSpan().ContainsAnyExcept(0UL);

    /// <summary>Returns whether it has a row.</summary>
    public bool Has(int row) => (uint)(row >> 6) < (uint)_words.Length && (_words[row >> 6] >> row & 1) != 0;

    /// <summary>Removes a row.</summary>
    public void Remove(int row)
    {
        if ((uint)(row >> 6) < (uint)_words.Length) _words[row >> 6] &= ~(1UL << row);
    }

    /// <summary>Returns the number of its rows.</summary>
    public int Count()
    {
        var count = 0;
        foreach (var word in _words) count += BitOperations.PopCount(word);
        return count;
    }

    internal void Clear() => Array.Clear(_words);

    internal RowSet Copy() => new([.. _words]);

    internal void Remove(RowSet other)
    {
        for (var i = 0; i < _words.Length; i++) _words[i] &= ~other._words[i];
    }

    /// <summary>Keeps the rows that pass any of some filters. Each sees only the rows that the earlier ones have rejected.</summary>
    internal void KeepAny<T>(IEnumerable<T> filters, Action<T, RowSet> narrow)
    {
        var rejected = Copy();
        foreach (var filter in filters)
        {
            if (rejected.IsEmpty) return;
            var some = rejected.Copy();
            narrow(filter, some);
            rejected.Remove(some);
        }

        Remove(rejected);
    }

    /// <summary>Keeps the rows whose number in a column is within bounds. The column is read only if its bounds do not decide.</summary>
    internal void KeepBetween(Column column, long least, long most)
    {
        if (least > most || column.Bounds.Max < least || column.Bounds.Min > most) Clear();
        else if (column.Bounds.Min < least || column.Bounds.Max > most) KeepBetween(column.Load().Numbers, least, most);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal void KeepBetween(ReadOnlySpan<long> numbers, long least, long most)
    {
        var (low, high) = (Vector256.Create(least), Vector256.Create(most));
        for (var word = 0; word < numbers.Length / 64; word++)
        {
            if (_words[word] == 0) continue;
            var outside = 0UL;
            foreach (var four in MemoryMarshal.Cast<long, Vector256<long>>(numbers.Slice(64 * word, 64)))
            {
                ulong bits = (Vector256.LessThan(four, low) | Vector256.GreaterThan(four, high)).ExtractMostSignificantBits();
                outside = (outside >> 4) | (bits << 60);
            }

            _words[word] &= ~outside;
        }

        for (var row = numbers.Length & ~63; row < numbers.Length; row++)
            if (numbers[row] < least || numbers[row] > most) Remove(row);
    }

    /// <summary>Keeps the rows in which some bits of the number have a value. Both are given for each stem.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal void KeepEqual(Column column, ReadOnlySpan<long> values, ReadOnlySpan<long> bits, Arena arena)
    {
        foreach (var row in List(arena))
        {
            var code = column.CodeAt((int)row);
            Decide(row, (column.NumberAt((int)row) & bits[code]) == values[code] ? 1 : 0);
        }
    }

    /// <summary>Removes a row unless a verdict of 0 or 1 is 1, without a branch.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void Decide(long row, long verdict) => _words[row >> 6] &= ~((ulong)(verdict ^ 1) << (int)row);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal Span<long> List(Arena arena)
    {
        Span<long> rows = arena.Rent(Count());
        for (var (word, next) = (0, 0); word < _words.Length; word++)
            for (var bits = _words[word]; bits != 0; bits &= bits - 1) rows[next++] = (word << 6) + BitOperations.TrailingZeroCount(bits);
        return rows;
    }
}
