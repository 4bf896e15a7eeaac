using System.Text.RegularExpressions;

namespace Massif.Client.Queries.Foreign;

/// <summary>Removes Splunk's command <c>search</c>, which Massif does not have, because its filter needs no name.</summary>
internal static partial class SplunkSearch
{
    /// <summary>Returns a query without the command; null if it has none.</summary>
    /// <param name="typed">The query.</param>
    /// <param name="unquoted">The same with its quoted texts blanked.</param>
    /// <param name="isValid">Returns whether a text is a valid query.</param>
    public static ForeignQuery? Recognize(string typed, string unquoted, Predicate<string> isValid)
    {
        var outer = Brackets().Replace(unquoted, inner => new string('_', inner.Length));
        var leading = Leading().Match(outer);
        var stages = Stage().Matches(outer, leading.Length);
        if (!leading.Success && stages.Count == 0) return null;

        var equivalent = Rewrite(typed, outer, leading.Length);
        if (equivalent is not null && !isValid(equivalent)) equivalent = null;
        var remedy = equivalent is null ? "Put its terms before the first '|', or use where." : $"Write: {equivalent}";
        var at = (leading.Success ? leading : stages[0]).Groups["word"].Index;

        // "search failed" may well look for both words.
        var isCertain = stages.Count > 0 || leading.Groups["pipe"].Success || SplunkField().IsMatch(outer);
        if (isCertain) return new(at, $"There is no command 'search'. {remedy}", equivalent, IsCertain: true);
        var warning = $"'search' is searched as a word. If you meant Splunk's command, omit it: {equivalent}";
        return equivalent is null ? null : new(at, warning, equivalent, IsCertain: false);
    }

    private static string? Rewrite(string typed, string outer, int start)
    {
        List<string> filters = [];
        List<string> stages = [];
        foreach (var part in Part().Matches(outer, start).Where(part => part.Value.Trim().Length > 0))
        {
            var command = Stage().Match(part.Value);
            var text = typed.Substring(part.Index, part.Length);
            if (!text.StartsWith('|')) filters.Add(text.Trim());
            else if (!command.Success) stages.Add(text.Trim());
            else if (stages.Count == 0) filters.Add(text[command.Length..].Trim());
            else if (AsCondition(text[command.Length..].Trim()) is { } condition) stages.Add($"| where {condition}");
            else return null;
        }

        var enclosed = filters.Select(filter => filters.Count > 1 && Alternative().IsMatch(filter) ? $"({filter})" : filter);
        return string.Join(' ', enclosed.Concat(stages));
    }

    /// <summary>Returns adjacent comparisons as the condition of a stage; null for any other terms.</summary>
    private static string? AsCondition(string terms)
    {
        var pairs = Comparison().Matches(terms);
        return pairs.Sum(pair => pair.Length) == terms.Length ? string.Join(" and ", pairs.Select(ComparisonOf)) : null;
    }

    private static string ComparisonOf(Match pair)
    {
        var symbol = pair.Groups["symbol"].Value;
        var value = pair.Groups["number"].Success ? pair.Groups["number"].Value : $"\"{pair.Groups["text"].Value}\"";
        var name = pair.Groups["name"].Value;
        if (symbol is "=" or "!=" && value.Any(one => one == '*' || char.IsLetter(one)))
            return symbol == "=" ? $"{name} like {value}" : $"{name} != \"\" and not {name} like {value}";
        return $"{name} {(symbol == "=" ? "==" : symbol)} {value}";
    }

    [GeneratedRegex(@"\[.*\]", RegexOptions.Singleline)]
    private static partial Regex Brackets();

    [GeneratedRegex(@"^\s*(?<pipe>\|\s*)?(?<word>search)\s+(?=[^\s|])")]
    private static partial Regex Leading();

    [GeneratedRegex(@"(?<![|\\])\|\s*(?<word>search)\s+(?=[^\s|])")]
    private static partial Regex Stage();

    [GeneratedRegex(@"\G\|?([^|]|\|\|)*")]
    private static partial Regex Part();

    [GeneratedRegex(@"\s(index|sourcetype|earliest|latest|EventCode)\s*=")]
    private static partial Regex SplunkField();

    [GeneratedRegex(@"(?i:\bor\b)|\|\|")]
    private static partial Regex Alternative();

    [GeneratedRegex(@"\G(?<name>[\w.@]+)\s*(?<symbol>[!<>]?=|[<>])\s*"
        + """((?<number>-?[0-9]+(\.[0-9]+)?)|"(?<text>[^"\\]*)"|(?<text>[^\s"()\\]+))(\s+(AND\s+)?|\z)""")]
    private static partial Regex Comparison();
}
