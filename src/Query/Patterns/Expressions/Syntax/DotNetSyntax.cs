using System.Collections.Concurrent;
using System.Text.RegularExpressions;

namespace Massif.Query;

/// <summary>Asks .NET what is valid syntax and which characters a named class has. It never compiles a user's expression.</summary>
internal static class DotNetSyntax
{
    // The letter completes no escape, and the line break ends a comment.
    private const string Separator = "\u00e9\n";

    // Bounded by the names that .NET knows: about 150, each also negated and without case.
    private static readonly ConcurrentDictionary<string, CharSet> NamedSets = new(StringComparer.Ordinal);

    /// <summary>Returns .NET's error for an expression; null if its syntax is valid.</summary>
    /// <remarks>
    /// .NET analyzes a valid expression at a cost without a known bound. Surplus parentheses make it stop after parsing, and if the first
    /// of them is the first error, the expression before it is valid.
    /// </remarks>
    public static string? ErrorIn(string expression)
    {
        var surplus = new string(')', expression.AsSpan().Count('(') + 1);
        var afterFirstSurplus = expression.Length + Separator.Length + 1;
        var first = FirstErrorIn(expression + Separator + surplus);
        var isValid = first is { Error: RegexParseError.InsufficientOpeningParentheses } && first.Offset == afterFirstSurplus;
        return isValid ? null : FirstErrorIn(expression)?.Message;
    }

    /// <summary>Returns the characters of one valid escape that names a class, such as <c>\w</c> or <c>\P{IsGreek}</c>.</summary>
    public static CharSet NamedSet(string escape, bool ignoresCase) =>
        NamedSets.GetOrAdd(ignoresCase ? $"(?i){escape}+" : $"{escape}+", ListCharacters);

    private static RegexParseException? FirstErrorIn(string expression)
    {
        try
        {
            _ = new Regex(expression, RegexOptions.CultureInvariant);
            return null;
        }
        catch (RegexParseException error)
        {
            return error;
        }
    }

    private static CharSet ListCharacters(string expression)
    {
        var all = new char[CharSet.End];
        for (var code = 0; code < all.Length; code++) all[code] = (char)code;
        var ranges = new List<CharRange>();
        foreach (var run in new Regex(expression, RegexOptions.CultureInvariant).EnumerateMatches(all))
            ranges.Add(new(run.Index, run.Index + run.Length));
        return CharSet.Of(ranges);
    }
}
