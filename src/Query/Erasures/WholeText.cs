using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Events;

namespace Massif.Query.Erasures;

/// <summary>Tells where a word, address or number begins and ends in a text of unknown format.</summary>
/// <remarks>In doubt, a value is longer: what an erasure leaves out can be erased later, but not the other way around.</remarks>
internal static partial class WholeText
{
    /// <summary>The expression for a character that a value can have.</summary>
    public const string ValueCharacter = @"[\w.@+'%-]";

    private const string Joiners = ".@+'%-", AddressJoiners = ".";
    private const int MaxGroupLength = 4; // Between the colons of an address or a time.

    /// <summary>Returns a text without the escapes of JSON, XML, syslog and URLs.</summary>
    public static string Decode(string text)
    {
        if (!text.AsSpan().ContainsAny("\\&#%")) return text;
        var depth = text.Contains("\\\\\\\":", StringComparison.Ordinal) ? 3
            : text.Contains("\\\":", StringComparison.Ordinal) ? 2
            : text.Contains("\":", StringComparison.Ordinal) ? 1
            : 0;
        // Outside of JSON, CORP\tina has no tab.
        var bytes = Encoding.UTF8.GetBytes(depth == 0 ? ControlEscape().Replace(text, @"\\") : text);
        var length = bytes.Length;
        for (var round = 0; round < Math.Max(1, depth); round++) length = Escapes.Decode(bytes.AsSpan(0, length), bytes);
        return Uri.UnescapeDataString(Encoding.UTF8.GetString(bytes, 0, length));
    }

    /// <summary>Returns whether a text has a value as a whole, in any letter case.</summary>
    public static bool Has(string text, string value)
    {
        var isAddress = IpAddress.TryParse(value, out _);
        for (var at = Next(0); at >= 0; at = Next(at + 1))
        {
            var end = at + value.Length;
            if (Extend(text, at, end, isAddress) == (at, end) && !(isAddress && HasMoreGroups(text, at, end))) return true;
        }

        return false;

        int Next(int from) => value.Length == 0 ? -1 : text.IndexOf(value, from, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Returns the bounds of the value that contains a part of a text. They are the part's own if it is whole.</summary>
    public static (int Start, int End) Extend(string text, int start, int end, bool isAddress = false)
    {
        var joiners = isAddress ? AddressJoiners : Joiners;
        while (start > 0 && Joins(start)) start--;
        while (end < text.Length && Joins(end)) end++;
        return (start, end);

        // Whether the characters before and at an offset belong to one value.
        bool Joins(int at) => (IsLetter(text, at - 1), IsLetter(text, at)) switch
        {
            (true, true) => true,
            (true, false) => IsJoiner(at) || (text[at] == '$' && !isAddress), // The account of a Windows computer.
            (false, true) => IsJoiner(at - 1),
            _ => false,
        };

        bool IsJoiner(int at) => IsLetter(text, at - 1) && IsLetter(text, at + 1) && (text[at] == ':'
            ? !isAddress && IsGroup(text, at, step: -1) && IsGroup(text, at, step: 1)
            : joiners.Contains(text[at], StringComparison.Ordinal));
    }

    private static bool IsLetter(string text, int at) => at >= 0 && at < text.Length && (char.IsLetterOrDigit(text, at)
        || text[at] == '_' || char.IsSurrogate(text[at]) || char.GetUnicodeCategory(text[at])
            is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark);

    // An IPv6 address that omits groups becomes another address with each further one.
    private static bool HasMoreGroups(string text, int start, int end)
    {
        return text.AsSpan(start..end).Contains("::", StringComparison.Ordinal)
            && (Continues(text[start] == ':' ? start : start - 1, step: -1) || Continues(text[end - 1] == ':' ? end - 1 : end, step: 1));

        bool Continues(int colon, int step) => IsLetter(text, colon + step) && text[colon] == ':' && IsGroup(text, colon, step);
    }

    private static bool IsGroup(string text, int colon, int step)
    {
        var length = 0;
        for (var at = colon + step; IsLetter(text, at); at += step)
            if (!char.IsAsciiHexDigit(text[at]) || ++length > MaxGroupLength) return false;
        return true;
    }

    [GeneratedRegex(@"(?<!\\)\\(?=[bfnrt])")]
    private static partial Regex ControlEscape();
}
