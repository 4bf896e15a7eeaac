using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Massif.Events.Shaped;

/// <summary>Finds the names of members in a line of JSON. They are half of its words, and hardly vary within a shape.</summary>
/// <remarks>A name with a digit may be an ID, and one with an escape may be a quotation within a string, so neither counts.</remarks>
internal static class MemberNames
{
    /// <summary>Clears the bits of the names.</summary>
    /// <param name="line">The line and its padding.</param>
    /// <param name="length">The length of the line.</param>
    /// <param name="bits">A bit for each byte.</param>
    public static void Remove(ReadOnlySpan<byte> line, int length, Span<ulong> bits)
    {
        for (var (at, last) = (0, 0); at < length; at += 64)
        {
            var (low, high) = (MasksOf(line[at..]), MasksOf(line[(at + 32)..]));
            var (stops, ends) = (low.Stops | (high.Stops << 32), low.Ends | (high.Ends << 32));
            if (length - at <= 64) ends &= (1UL << (length - at - 1)) - 1;
            for (; ends != 0; ends &= ends - 1)
            {
                var (end, before) = (ends & (~ends + 1), stops & (ends - 1) & ~ends);
                var start = before == 0 ? last : at + BitOperations.Log2(before);
                if (line[start] != '"' || start < at - 64) continue;
                if (start < at) bits[start >> 6] &= (1UL << start) - 1;
                bits[at >> 6] &= ~(end - (1UL << Math.Max(start, at)));
            }

            if (stops != 0) last = at + BitOperations.Log2(stops);
        }
    }

    /// <summary>Returns for 32 bytes where no name can continue, and where a quotation mark precedes a colon.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static (ulong Stops, ulong Ends) MasksOf(ReadOnlySpan<byte> text)
    {
        var bytes = Vector256.Create(text);
        var quotes = Vector256.Equals(bytes, Vector256.Create((byte)'"'));
        var stops = quotes | Vector256.Equals(bytes, Vector256.Create((byte)'\\'))
            | Vector256.LessThan(bytes - Vector256.Create((byte)'0'), Vector256.Create((byte)10));
        var ends = quotes & Vector256.Equals(Vector256.Create(text[1..]), Vector256.Create((byte)':'));
        return (stops.ExtractMostSignificantBits(), ends.ExtractMostSignificantBits());
    }
}
