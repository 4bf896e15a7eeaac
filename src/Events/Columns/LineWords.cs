using System.Numerics;
using System.Runtime.CompilerServices;

namespace Massif.Events.Columns;

/// <summary>Where the words of one line are, as a bit for each byte. It is reused for all lines.</summary>
internal sealed class LineWords
{
    /// <summary>The room that <see cref="Split"/> needs.</summary>
    public const int BoundsMax = (2 * ColumnFormat.WordsMax) + 64;

    private readonly ulong[] _masks = new ulong[(ushort.MaxValue / 64) + 1];
    private readonly (ulong Ends, int Before)[] _ranks = new (ulong, int)[(ushort.MaxValue / 64) + 1];
    private int _length;

    /// <summary>Reads a line in a padded buffer, and returns a number that is equal for lines with the same text between words.</summary>
    public int Read(byte[] bytes, int start, int length)
    {
        var (words, between, carry) = (0, length, 0UL);
        for (var at = 0; at <= length; at += 64)
        {
            var mask = Words.MaskOf(bytes.AsSpan(start + at));
            if (length - at < 64) mask &= (1UL << (length - at)) - 1;
            _masks[at >> 6] = mask;
            words += BitOperations.PopCount(mask & ~((mask << 1) | carry));
            between -= BitOperations.PopCount(mask);
            carry = mask >> 63;
        }

        _length = length;
        return (words << 16) | between;
    }

    /// <summary>Returns the offset of the first byte from an offset on that belongs to no word.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int EndOfWord(int at)
    {
        while (~_masks[at >> 6] >> at == 0) at = (at | 63) + 1;
        return at + BitOperations.TrailingZeroCount(~_masks[at >> 6] >> at);
    }

    /// <summary>Returns the start and end of each word. What follows the last word that fits the encoding counts as one text.</summary>
    public Span<ushort> Split(Span<ushort> bounds)
    {
        var (count, carry, ends) = (0, 0UL, 0);
        for (var at = 0; at <= _length; at += 64)
        {
            var mask = _masks[at >> 6];
            var changes = mask ^ ((mask << 1) | carry);
            carry = mask >> 63;
            _ranks[at >> 6] = (changes & ~mask, ends);
            ends += BitOperations.PopCount(changes & ~mask);
            if (count >= 2 * ColumnFormat.WordsMax) continue;
            for (; changes != 0; changes &= changes - 1) bounds[count++] = (ushort)(at + BitOperations.TrailingZeroCount(changes));
        }

        count = Math.Min(count, 2 * ColumnFormat.WordsMax);
        if (_length <= ColumnFormat.WordBytesMax) return bounds[..count];
        var kept = 0;
        while (kept < count && bounds[kept + 1] - bounds[kept] <= ColumnFormat.WordBytesMax) kept += 2;
        return bounds[..kept];
    }

    /// <summary>After <see cref="Split"/>, returns an offset as the number of words before it and the distance from the last.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int PositionOf(int offset, ReadOnlySpan<ushort> bounds)
    {
        if (offset <= 0) return offset << 8; // In the values.
        var (ends, before) = _ranks[offset >> 6];
        var words = Math.Min(before + BitOperations.PopCount(ends << (63 - (offset & 63))), bounds.Length / 2);
        return words == 0 ? offset << 8 : ((offset - bounds[(2 * words) - 1]) << 8) | words;
    }
}
