using System.Globalization;

namespace Massif.Query;

/// <summary>A position in an expression whose syntax is valid.</summary>
internal sealed class PatternInput(string text)
{
    public int At { get; set; }

    public ReadOnlySpan<char> Rest => text.AsSpan(At);

    /// <summary>Returns whether a character can be part of a group's name.</summary>
    public static bool IsNameChar(char one) => one is '\u200c' or '\u200d' || char.IsLetterOrDigit(one)
        || char.GetUnicodeCategory(one) is UnicodeCategory.NonSpacingMark or UnicodeCategory.ConnectorPunctuation;

    public char Take() => text[At++];

    public string Take(int length)
    {
        At += length;
        return text.Substring(At - length, length);
    }

    public string TakeWhile(Func<char, bool> belongs)
    {
        var length = 0;
        while (length < Rest.Length && belongs(Rest[length])) length++;
        return Take(length);
    }

    /// <summary>Skips a text if it comes next, and returns whether it did.</summary>
    public bool Skip(string expected)
    {
        if (!Rest.StartsWith(expected)) return false;
        At += expected.Length;
        return true;
    }

    /// <summary>Skips up to and including the next occurrence of a character, or else to the end.</summary>
    public void SkipPast(char last) => At = Rest.IndexOf(last) is >= 0 and var found ? At + found + 1 : text.Length;
}
