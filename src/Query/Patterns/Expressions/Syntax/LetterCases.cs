namespace Massif.Query;

/// <summary>Knows which characters are equal if case is ignored: those with the same invariant lower case, as in .NET.</summary>
internal static class LetterCases
{
    private static readonly Dictionary<char, char[]> Variants = FindVariants();
    private static readonly char[] Letters = [.. Variants.Keys.Order()];

    /// <summary>Returns a set with every case of its letters.</summary>
    public static CharSet WithAllCases(CharSet set)
    {
        List<CharRange> ranges = [.. set.Ranges];
        foreach (var range in set.Ranges)
        {
            var found = Array.BinarySearch(Letters, (char)range.Start);
            for (var at = found < 0 ? ~found : found; at < Letters.Length && Letters[at] < range.End; at++)
            {
                foreach (var variant in Variants[Letters[at]])
                    if (variant < range.Start || variant >= range.End) ranges.Add(new(variant, variant + 1));
            }
        }

        return CharSet.Of(ranges);
    }

    private static Dictionary<char, char[]> FindVariants()
    {
        var byLowerCase = new Dictionary<char, char[]>();
        for (var code = 0; code < CharSet.End; code++)
        {
            var lower = char.ToLowerInvariant((char)code);
            if (lower != code) byLowerCase[lower] = [.. byLowerCase.GetValueOrDefault(lower, [lower]), (char)code];
        }

        var variants = new Dictionary<char, char[]>();
        foreach (var cases in byLowerCase.Values)
            foreach (var letter in cases) variants[letter] = cases;
        return variants;
    }
}
