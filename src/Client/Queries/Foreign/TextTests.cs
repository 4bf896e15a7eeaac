using System.Text.RegularExpressions;
using static Massif.Client.Queries.Foreign.ForeignScanner;

namespace Massif.Client.Queries.Foreign;

/// <summary>Translates the tests of texts, which differ between the languages in their wildcards and in letter case.</summary>
internal static partial class TextTests
{
    // A term of KQL is a run of letters and digits.
    private const string TermStart = "(^|[^A-Za-z0-9])", TermEnd = "($|[^A-Za-z0-9])";

    /// <summary>Returns the test for the <c>LIKE</c> of ES|QL, which is case-sensitive, unlike Massif's.</summary>
    public static Clause Wildcards(string subject, string pattern)
    {
        var inner = pattern.Trim('*');
        if (inner.Length == 0 || inner.AsSpan().ContainsAny(@"*?\"))
            return Clause.Matches(subject, $"(?s)^{PatternPart().Replace(pattern, ExpressionOf)}$");
        var comparison = (pattern[0], pattern[^1]) switch
        {
            ('*', '*') => "contains",
            ('*', _) => "ends_with",
            (_, '*') => "starts_with",
            _ => "==",
        };
        return new($"{subject} {comparison} {Quote(inner)}");

        static string ExpressionOf(Match part) => part.Value switch
        {
            "*" => ".*",
            "?" => ".",
            _ => Regex.Escape(part.Value[^1..]),
        };
    }

    /// <summary>Returns the test for one of KQL's operators on strings; null if it is none, or has no text.</summary>
    public static Clause? OfKusto(string subject, string name, string? text)
    {
        if (text is null) return null;
        var pattern = WildcardOrEscape().Replace(text, @"\$0");
        return name switch
        {
            "=~" when text.Contains('%', StringComparison.Ordinal) => Clause.Matches(subject, $"(?i)^{Regex.Escape(text)}$"),
            "=~" => new($"{subject} like {Quote(pattern)}"),
            "contains" => new($"{subject} like {Quote($"*{pattern}*")}"),
            "startswith" => new($"{subject} like {Quote($"{pattern}*")}"),
            "endswith" => new($"{subject} like {Quote($"*{pattern}")}"),
            "contains_cs" => new($"{subject} contains {Quote(text)}"),
            "startswith_cs" => new($"{subject} starts_with {Quote(text)}"),
            "endswith_cs" => new($"{subject} ends_with {Quote(text)}"),
            "has" => Clause.Matches(subject, $"(?i){WholeTerms(text)}"),
            "has_cs" => Clause.Matches(subject, WholeTerms(text)),
            _ => null,
        };
    }

    private static string WholeTerms(string text)
    {
        var before = char.IsAsciiLetterOrDigit(text.FirstOrDefault()) ? TermStart : "";
        var after = char.IsAsciiLetterOrDigit(text.LastOrDefault()) ? TermEnd : "";
        return before + Regex.Escape(text) + after;
    }

    [GeneratedRegex(@"\\?.", RegexOptions.Singleline)]
    private static partial Regex PatternPart();

    [GeneratedRegex(@"[*?\\]")]
    private static partial Regex WildcardOrEscape();
}
