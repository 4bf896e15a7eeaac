using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Massif.Query;

/// <summary>Finds the positions in a text at which one of a set of three-byte sequences may start, 16 positions at a time.</summary>
/// <remarks>
/// The sequences are spread over eight groups. For each half of each of the three bytes, a table says which groups allow its value. A
/// position is a candidate if one group passes all six tables. There are false positives, but no false negatives.
/// </remarks>
internal sealed class TrigramFilter
{
    /// <summary>The number of positions in a block.</summary>
    public const int Positions = 16;

    private const int Groups = 8;

    private readonly Vector128<byte> _low0, _high0, _low1, _high1, _low2, _high2;

    /// <summary>Creates a filter that ignores the case of a to z.</summary>
    /// <param name="trigrams">The sequences in lower case, with the first byte in bits 16 to 23.</param>
    public TrigramFilter(IEnumerable<uint> trigrams)
    {
        var sorted = trigrams.Order().ToArray(); // Similar sequences share a group, which causes fewer false positives.
        (_low0, _high0) = TablesOf(sorted, 16);
        (_low1, _high1) = TablesOf(sorted, 8);
        (_low2, _high2) = TablesOf(sorted, 0);
    }

    /// <summary>Returns one bit for each candidate among the first 16 positions of a text, which must have at least 18 bytes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public uint Candidates(ReadOnlySpan<byte> text)
    {
        var groups = GroupsOf(text, _low0, _high0) & GroupsOf(text[1..], _low1, _high1) & GroupsOf(text[2..], _low2, _high2);
        return Vector128.Equals(groups, Vector128<byte>.Zero).ExtractMostSignificantBits() ^ 0xFFFF;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector128<byte> GroupsOf(ReadOnlySpan<byte> text, Vector128<byte> low, Vector128<byte> high)
    {
        var bytes = Vector128.Create(text);
        return Vector128.ShuffleNative(low, bytes & Vector128.Create((byte)0xF)) & Vector128.ShuffleNative(high, bytes >>> 4);
    }

    private static (Vector128<byte> Low, Vector128<byte> High) TablesOf(uint[] trigrams, int shift)
    {
        var (low, high) = (new byte[16], new byte[16]);
        for (var i = 0; i < trigrams.Length; i++)
        {
            var (value, group) = ((byte)(trigrams[i] >> shift), (byte)(1 << (i * Groups / trigrams.Length)));
            low[value & 0xF] |= group;
            high[value >> 4] |= group;
            if (char.IsAsciiLetterLower((char)value)) high[(value & ~0x20) >> 4] |= group;
        }

        return (Vector128.Create(low), Vector128.Create(high));
    }
}
