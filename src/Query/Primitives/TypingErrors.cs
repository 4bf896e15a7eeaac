namespace Massif.Query;

/// <summary>Recognizes words that were probably mistyped.</summary>
internal static class TypingErrors
{
    /// <summary>Returns whether texts differ in so many slips at most: a letter that is wrong, missing or added, or two swapped.</summary>
    public static bool AreNear(ReadOnlySpan<char> one, ReadOnlySpan<char> other, int slips)
    {
        var same = one.CommonPrefixLength(other);
        one = one[same..];
        other = other[same..];
        if (one.IsEmpty || other.IsEmpty) return one.Length + other.Length <= slips;
        if (slips-- == 0) return false;
        var isSwapped = one.Length > 1 && other.Length > 1 && one[0] == other[1] && one[1] == other[0];
        return AreNear(one[1..], other[1..], slips) || AreNear(one[1..], other, slips) || AreNear(one, other[1..], slips)
            || (isSwapped && AreNear(one[2..], other[2..], slips));
    }
}
