namespace Massif.Query;

/// <summary>Treats words as a set of small numbers.</summary>
internal static class Bits
{
    public const int PerWord = 64;

    public static int WordsFor(int bits) => (bits + PerWord - 1) / PerWord;

    public static bool Has(ReadOnlySpan<ulong> words, int bit) => (words[bit >> 6] & (1UL << bit)) != 0;

    public static void Add(Span<ulong> words, int bit) => words[bit >> 6] |= 1UL << bit;

    public static void Flip(Span<ulong> words, int bit) => words[bit >> 6] ^= 1UL << bit;

    /// <summary>Returns whether any bit from <paramref name="first"/> to <paramref name="last"/> is set.</summary>
    public static bool HasAny(ReadOnlySpan<ulong> words, int first, int last)
    {
        var mask = ulong.MaxValue << first;
        for (var word = first >> 6; word < last >> 6; word++)
        {
            if ((words[word] & mask) != 0) return true;
            mask = ulong.MaxValue;
        }

        return (words[last >> 6] & mask & (ulong.MaxValue >> ~last)) != 0;
    }
}

/// <summary>Compares sets of bits by their contents.</summary>
internal sealed class BitsComparer : IEqualityComparer<ulong[]>, IAlternateEqualityComparer<ReadOnlySpan<ulong>, ulong[]>
{
    public static BitsComparer Instance { get; } = new();

    public bool Equals(ulong[]? x, ulong[]? y) => x.AsSpan().SequenceEqual(y);

    public bool Equals(ReadOnlySpan<ulong> alternate, ulong[] other) => alternate.SequenceEqual(other);

    public int GetHashCode(ulong[] obj) => GetHashCode(obj.AsSpan());

    public int GetHashCode(ReadOnlySpan<ulong> alternate)
    {
        var hash = default(HashCode);
        hash.AddBytes(System.Runtime.InteropServices.MemoryMarshal.AsBytes(alternate));
        return hash.ToHashCode();
    }

    public ulong[] Create(ReadOnlySpan<ulong> alternate) => alternate.ToArray();
}
