using System.Text;

namespace Massif.Contracts;

/// <summary>Topic names and filters as MQTT 5 section 4.7 defines them: <c>+</c> is one level, and <c>#</c> is all that remain.</summary>
public static class TopicFilter
{
    /// <summary>The longest name or filter in bytes of UTF-8.</summary>
    public const int BytesMax = 256;

    /// <summary>Returns whether a text contains a wildcard.</summary>
    public static bool HasWildcard(ReadOnlySpan<char> text) => text.ContainsAny('+', '#');

    /// <summary>Returns why a text is not a valid filter; null if it is one.</summary>
    public static string? ErrorIn(ReadOnlySpan<char> filter)
    {
        if (filter.IsEmpty) return "is empty";
        if (Encoding.UTF8.GetByteCount(filter) > BytesMax) return "is longer than 256 bytes";
        if (filter.ContainsAnyInRange('\0', '\x1f') || filter.ContainsAnyInRange('\x7f', '\x9f')) return "contains a control character";
        if (filter.ContainsAnyInRange('\ufffd', '\uffff')) return "is not valid UTF-8";
        if (!HasWildcard(filter)) return null;
        foreach (var level in filter.Split('/'))
            if (filter[level].Length > 1 && HasWildcard(filter[level])) return "has a wildcard that is not a whole level";
        return filter[..^1].Contains('#') ? "has a level after #" : null;
    }

    /// <summary>Returns whether a text is a valid name to publish to: a filter without wildcards.</summary>
    public static bool IsName(ReadOnlySpan<char> name) => !HasWildcard(name) && ErrorIn(name) is null;

    /// <summary>Returns whether some name matches both valid filters. If one is a name, that is whether the other matches it.</summary>
    public static bool Overlap(ReadOnlySpan<char> left, ReadOnlySpan<char> right)
    {
        if (left[0] == '$' != (right[0] == '$')) return false; // A leading wildcard does not match a leading $.
        var lefts = left.Split('/');
        var rights = right.Split('/');
        while (true)
        {
            var (hasLeft, hasRight) = (lefts.MoveNext(), rights.MoveNext());
            var one = hasLeft ? left[lefts.Current] : default;
            var other = hasRight ? right[rights.Current] : default;
            if (one is "#" || other is "#") return true;
            if (!hasLeft || !hasRight) return hasLeft == hasRight;
            if (one is not "+" && other is not "+" && !one.SequenceEqual(other)) return false;
        }
    }
}
