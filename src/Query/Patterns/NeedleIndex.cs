using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Massif.Query;

/// <summary>Looks for many short texts at once. Upper and lower case of a to z are equal.</summary>
/// <remarks>
/// Each text is found by three of its bytes, those that the fewest of the others have: many begin or end equally. A set of bits says which
/// three bytes these are, so most places cost one look-up, however many texts there are. A <see cref="TrigramFilter"/> skips most places
/// of a longer text.
/// </remarks>
internal sealed class NeedleIndex
{
    private const int Length = 3;

    // Real texts need a small part of this. Needles that resemble each other and the text could need their total length at each place.
    private const int MaxComparisonsPerByte = 16;
    private const int SpareComparisons = 256;

    private const int ComparisonsPerStep = 4;

    private readonly ulong[] _begins;
    private readonly int _hashShift;
    private readonly IReadOnlyList<byte[]> _needles;
    private readonly Dictionary<uint, (int Number, int Offset)[]> _numbers;
    private readonly int[] _others;
    private readonly TrigramFilter _filter;

    /// <summary>Makes the index.</summary>
    /// <param name="needles">In lower case. Those with fewer than three bytes are found everywhere.</param>
    public NeedleIndex(IReadOnlyList<byte[]> needles)
    {
        _needles = needles;
        var common = CountParts(needles);
        var others = new List<int>();
        var numbers = new Dictionary<uint, List<(int Number, int Offset)>>();
        for (var number = 0; number < needles.Count; number++)
        {
            if (needles[number].Length < Length)
            {
                others.Add(number);
                continue;
            }

            var rarest = RarestOf(needles[number], common);
            (CollectionsMarshal.GetValueRefOrAddDefault(numbers, PartAt(needles[number], rarest), out _) ??= []).Add((number, rarest));
        }

        _others = [.. others];
        _numbers = new(numbers.Count);
        foreach (var (part, same) in numbers) _numbers.Add(part, [.. same]);

        // Some hundred bits for each needle make false hits rare, and keep the memory proportional to the needles.
        var hashBits = Math.Min(16, BitOperations.Log2((uint)needles.Count) + 9);
        _hashShift = 32 - hashBits;
        _begins = new ulong[(1 << hashBits) / 64];
        foreach (var start in _numbers.Keys) _begins[Hash(start) / 64] |= 1UL << (int)(Hash(start) % 64);
        _filter = new(_numbers.Keys);
    }

    /// <summary>Gets whether a search ends without a result when it takes more than linear time.</summary>
    public bool MayGiveUp { get; init; } = true;

    /// <summary>Returns whether a test holds for a number whose text occurs; null if it gave up. Each number is tested once.</summary>
    /// <param name="text">The text.</param>
    /// <param name="state">The first argument of the test.</param>
    /// <param name="test">The test.</param>
    /// <param name="steps">Gets the steps of the search, without those of the test.</param>
    public bool? Any<T>(ReadOnlySpan<byte> text, T state, Test<T> test, out long steps)
    {
        steps = StepsOf(_needles.Count, text.Length, comparisons: 0);
        foreach (var number in _others)
            if (test(state, number, text)) return true;
        var at = Next(text, 0);
        if (at < 0) return false;
        var found = AnyFrom(text, at, state, test, out var comparisons);
        steps = StepsOf(_needles.Count, text.Length, Math.Min(comparisons, MaxComparisons(text.Length)));
        return found;
    }

    /// <summary>Returns the most steps of a search in a text of some length.</summary>
    public long Steps(int length) => Steps(_needles.Count, length);

    /// <summary>Returns the same for an index of so many needles.</summary>
    public static long Steps(int needles, int length) => StepsOf(needles, length, MaxComparisons(length));

    /// <summary>A test of the text with a number.</summary>
    public delegate bool Test<in T>(T state, int number, ReadOnlySpan<byte> text);

    private static long MaxComparisons(int length) => SpareComparisons + ((long)MaxComparisonsPerByte * length);

    private static long StepsOf(int needles, int length, long comparisons) =>
        4 + (needles / 512) + ((length + comparisons) / ComparisonsPerStep);

    // Counts only places whose three bytes belong to a needle, so the count does not depend on the hash or the processor.
    private bool? AnyFrom<T>(ReadOnlySpan<byte> text, int at, T state, Test<T> test, out long comparisons)
    {
        Span<ulong> tested = stackalloc ulong[(_needles.Count / 64) + 1];
        tested.Clear();
        var limit = MayGiveUp ? MaxComparisons(text.Length) : long.MaxValue;
        for (comparisons = 0; at >= 0; at = Next(text, at + 1))
        {
            var start = (uint)(ByteText.Lower(text[at]) << 16 | ByteText.Lower(text[at + 1]) << 8 | ByteText.Lower(text[at + 2]));
            if (!_numbers.TryGetValue(start, out var numbers)) continue;
            foreach (var (number, offset) in numbers)
            {
                if (++comparisons > limit) return null;
                ref var bits = ref tested[number / 64];
                var first = at - offset;
                if (first < 0 || (bits >> (number % 64) & 1) != 0) continue;
                var needle = _needles[number];
                var equal = ByteText.CommonPrefix(text[first..], needle);
                comparisons += equal;
                if (equal < needle.Length) continue;
                bits |= 1UL << (number % 64);
                if (test(state, number, text)) return true;
            }
        }

        return false;
    }

    /// <summary>Returns the next position whose three bytes may belong to a needle; -1 if there is none.</summary>
    private int Next(ReadOnlySpan<byte> text, int from)
    {
        var positions = text.Length - Length + 1;
        var lastBlock = positions - TrigramFilter.Positions;
        if (lastBlock < 0 && from < positions)
        {
            var start = (uint)(text[from] << 8 | text[from + 1]);
            for (; from < positions; from++)
                if (MayBegin(start = (start << 8 | text[from + 2]) & 0xFFFFFF)) return from;
        }

        while (from < positions)
        {
            var block = Math.Min(from, lastBlock); // The last block overlaps the previous one.
            for (var candidates = _filter.Candidates(text[block..]) >> (from - block); candidates != 0; candidates &= candidates - 1)
            {
                var at = from + BitOperations.TrailingZeroCount(candidates);
                if (MayBegin((uint)(text[at] << 16 | text[at + 1] << 8 | text[at + 2]))) return at;
            }

            from = block + TrigramFilter.Positions;
        }

        return -1;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool MayBegin(uint start)
    {
        var hash = Hash(start);
        return (_begins[hash / 64] >> (int)(hash % 64) & 1) != 0;
    }

    /// <summary>Returns for each three bytes how many needles have them, and the last of those.</summary>
    private static Dictionary<uint, (int Needles, int Last)> CountParts(IReadOnlyList<byte[]> needles)
    {
        var common = new Dictionary<uint, (int Needles, int Last)>();
        for (var number = 0; number < needles.Count; number++)
        {
            var needle = needles[number];
            for (var at = 0; at + Length <= needle.Length; at++)
            {
                ref var count = ref CollectionsMarshal.GetValueRefOrAddDefault(common, PartAt(needle, at), out var isKnown);
                if (!isKnown || count.Last != number) count = (count.Needles + 1, number);
            }
        }

        return common;
    }

    private static int RarestOf(byte[] needle, Dictionary<uint, (int Needles, int Last)> common)
    {
        var rarest = 0;
        var fewest = int.MaxValue;
        for (var at = 0; at + Length <= needle.Length && fewest > 1; at++)
        {
            var count = common[PartAt(needle, at)].Needles;
            if (count >= fewest) continue;
            rarest = at;
            fewest = count;
        }

        return rarest;
    }

    private static uint PartAt(byte[] needle, int at) => (uint)(needle[at] << 16 | needle[at + 1] << 8 | needle[at + 2]);

    /// <summary>Ignores the bit that distinguishes upper from lower case, so the text needs no conversion.</summary>
    private uint Hash(uint start) => ((start | 0x202020) * 0x9E3779B1) >> _hashShift;
}
