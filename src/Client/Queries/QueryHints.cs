using System.IO.Enumeration;
using System.Text.RegularExpressions;
using Massif.Cep;
using Massif.Events;

namespace Massif.Client.Queries;

/// <summary>Recognizes mistyped fields, and the syntax of Lucene, KQL and SPL, in the unquoted words of a query.</summary>
/// <param name="query">The query as typed.</param>
/// <param name="advice">What to recommend for time ranges and aggregations.</param>
internal sealed partial class QueryHints(string query, QueryAdvice advice)
{
    private const string UseQuotes = "Quote it to search for the text without this warning.";

    /// <summary>Returns whether a word looks like a stage of another tool, such as <c>| summarize</c>.</summary>
    public bool IsPipe(SearchWord word) =>
        word.Role is WordRole.Text or WordRole.Value
        && (word is { Role: WordRole.Text, Text: ['|', ..] } || PipeCommand().IsMatch(query, word.Index));

    /// <summary>Returns the hint for a part of a valid query; null if it looks intended.</summary>
    public QueryHint? For(SearchWord word) => word.Role switch
    {
        WordRole.Text => ForText(word) ?? ForValue(word),
        WordRole.Value => ForValue(word),
        WordRole.Field => ForComparison(word),
        WordRole.Boost => new($"The boost {word.Text} is ignored, because results are not ranked.", Replace(word, "")),
        WordRole.AmbiguousPrefix => new($"'{word.Text}' applies to only one side of OR. Use parentheses: (a OR b) {word.Text}c."),
        WordRole.Exclusion when ShortOption().Match(query, word.Index) is { Success: true } option => new(
            $"'{option.Value}' excludes events that match '{option.Value[1..]}'. To search for the text, write \"{option.Value}\".",
            Replace(option.Index, option.Length, $"\"{option.Value}\"")),
        _ => null,
    };

    /// <summary>Returns a hint for each quoted text that loses a backslash, as in <c>"C:\Windows"</c>.</summary>
    public IEnumerable<QueryHint> ForQuotes() =>
        from quoted in Quoted().Matches(query)
        let meant = Escape().Replace(quoted.Value, escape => char.IsLetterOrDigit(escape.Value[1]) ? $@"\{escape.Value}" : escape.Value)
        where meant != quoted.Value
        select new QueryHint(
            $"A single backslash in quotes is dropped. Did you mean {meant}?", Replace(quoted.Index, quoted.Length, meant));

    private QueryHint? ForValue(SearchWord word)
    {
        if (word.Text is ['“' or '„', ..])
            return new("Typographic quotes are searched as text. Use \".", query.Replace('“', '"').Replace('”', '"').Replace('„', '"'));
        if (Fuzzy().Match(word.Text) is not { Success: true } fuzzy) return null;
        return new(
            $"Fuzzy matching is not supported, so '{word.Text}' is searched with its '~'. Use the wildcards * and ? instead.",
            Replace(word, word.Text[..fuzzy.Index]));
    }

    private QueryHint? ForText(SearchWord word)
    {
        if (Range().IsMatch(query, word.Index))
            return new("A range without a known field is searched as text. Write it as in source.port:[1 TO 1023].");
        if (NestedField().IsMatch(query, word.Index))
            return new("Nested queries and JSON are searched as text. Write the full name of each field, as in user.name:root.");
        if (FieldPattern().Match(query, word.Index) is { Success: true } pattern)
        {
            var name = pattern.Groups["name"].Value.Replace("\\", "", StringComparison.Ordinal);
            var fields = FieldNames.All.Select(FieldNames.NameOf).Where(one => FileSystemName.MatchesSimpleExpression(name, one)).ToList();
            var choice = fields.Count > 0 ? $" Combine these with OR: {string.Join(", ", fields)}." : "";
            return new($"Field names cannot have wildcards, so '{word.Text}' is searched as text.{choice}");
        }

        if (Existence().Match(query, word.Index) is { Success: true } test && FieldFor(test.Groups["name"].Value) is { } tested)
        {
            var meant = $"exists {tested}";
            return new($"'{test.Value}' is searched as text. Did you mean {meant}?", Replace(word.Index, test.Length, meant));
        }

        if (OddLabel().Match(word.Text) is { Success: true } label)
        {
            var meant = FieldSyntax.Quote(label.Value);
            return new($"'{word.Text}' is searched as text. Write the name as {meant}.", Replace(word.Index, label.Length, meant));
        }

        if (Pair().Match(query, word.Index) is { Success: true } pair) return IsInCall(word) ? null : ForPair(pair);
        return word.Text.Contains('.', StringComparison.Ordinal) && FieldNames.TryParse(word.Text, out _)
            ? new($"'{word.Text}' is searched as text because no operator follows it. Write {word.Text}:VALUE, or exists {word.Text}.")
            : null;
    }

    /// <summary>Returns the hint for a valid comparison whose value is taken literally although it looks like a pattern.</summary>
    private QueryHint? ForComparison(SearchWord field)
    {
        var after = field.Index + field.Text.Length;
        if (Wildcard().Match(query, after) is not { Success: true } wildcard) return null;
        var meant = $"{(wildcard.Groups["operator"].Value == "!=" ? "NOT " : "")}{field.Text}:{wildcard.Groups["value"].Value}";
        var corrected = Replace(field.Index, field.Text.Length + wildcard.Length, meant);
        return new($"With {wildcard.Groups["operator"].Value}, * is not a wildcard. Did you mean {meant}?", corrected);
    }

    /// <summary>Explains why a comparison is invalid; null to keep the parser's error.</summary>
    public string? ErrorIn(SearchWord field)
    {
        var after = field.Index + field.Text.Length;
        var isKnown = FieldNames.TryParse(FieldSyntax.Unquote(field.Text), out _);
        if (!isKnown && !IsField(field.Text))
            return $"there is no field '{field.Text.TrimEnd(':')}'. Did you mean {FieldFor(field.Text) ?? $"labels.{field.Text}"}?";
        if (Group().Match(query, after) is not { Success: true } group) return null;
        var values = group.Groups["values"].Value.Split([" OR ", " or ", ","], StringSplitOptions.TrimEntries);
        return $"to match one of several values, write {field.Text} in ({string.Join(", ", values)})";
    }

    private QueryHint? ForPair(Match pair)
    {
        var (name, value) = (pair.Groups["name"].Value, pair.Groups["value"].Value);
        var isColon = pair.Groups["colon"].Success;
        if (isColon && Address().IsMatch(pair.Value)) return null;
        if (FieldSuggestions.OfOtherTool(name) is { } advised)
            return new($"There is no field '{name}', so '{pair.Value.TrimEnd()}' is searched as text. Did you mean {advised}:{value}?");
        var field = FieldSuggestions.Synonym(name) ?? FieldSuggestions.Closest(name);
        if (FieldSuggestions.Synonym(name) is null && isColon)
        {
            // Log lines are full of "program: text", "host:port", "image:1.2" and "scheme:path".
            if (pair.Groups["space"].Success && !name.Contains('.', StringComparison.Ordinal)) return null;
            if (value.All(char.IsAsciiDigit) && field is { } near && FieldNames.KindOf(near) != FieldKind.Number) field = null;
            if (field is null && (value.Length == 0 || char.IsAsciiDigit(value[0]) || Identifier().IsMatch(pair.Value))
                && !FieldSuggestions.IsInFieldSet(name)) return null;
        }

        var problem = $"There is no field '{name}', so '{pair.Value.TrimEnd()}' is searched as text.";
        if (field is not { } meant) return new($"{problem} {UseQuotes}");
        if (FieldNames.KindOf(meant) == FieldKind.Time) return new($"{problem} {advice.TimeRange}");
        var comparison = Comparison(meant, value);
        return UserSearch.TryRead(comparison, out _, out _)
            ? new($"{problem} Did you mean {comparison}?", Replace(pair.Index, pair.Length, comparison))
            : new($"{problem} Did you mean the field {FieldNames.NameOf(meant)}?");
    }

    private static string Comparison(EventField field, string value) => (field, value.ToUpperInvariant()) switch
    {
        (EventField.Outcome, "FAIL" or "FAILED" or "DENIED") => "event.outcome:failure",
        (EventField.Outcome, "OK" or "SUCCEEDED" or "ACCEPTED") => "event.outcome:success",
        (EventField.Outcome, [>= '1' and <= '5', _, _]) => $"{FieldNames.NameOf(EventField.HttpStatus)}:{value}",
        _ => $"{FieldNames.NameOf(field)}:{value}",
    };

    private static string? FieldFor(string name)
    {
        if (IsField(name)) return name;
        return FieldSuggestions.Closest(name) is { } field ? FieldNames.NameOf(field) : null;
    }

    private static bool IsField(string name) => FieldSyntax.IsField(FieldSyntax.Unquote(name));

    // As in "pam_unix(sshd:auth)".
    private bool IsInCall(SearchWord word) => word.Index > 1 && query[word.Index - 1] == '(' && char.IsLower(query[word.Index - 2]);

    private string Replace(SearchWord word, string text) => Replace(word.Index, word.Text.Length, text);

    private string Replace(int index, int length, string text) => query[..index] + text + query[(index + length)..];

    [GeneratedRegex(@"\G[^\s|]*\|\s*(count|tail|summarize|project)\b")]
    private static partial Regex PipeCommand();

    [GeneratedRegex(@"^labels\.[^:=]+(?=[:=])")]
    private static partial Regex OddLabel();

    // Options such as -i and -rf, and negative numbers.
    [GeneratedRegex(@"\G-([A-Za-z]{1,3}|\d+)(?![^\s)])")]
    private static partial Regex ShortOption();

    [GeneratedRegex(@"(?<=^[^\\/]*\w)~[\d.]*$")]
    private static partial Regex Fuzzy();

    [GeneratedRegex("""(?<![\w\\])("([^"\\]|\\.)*"|'([^'\\]|\\.)*')""")]
    private static partial Regex Quoted();

    [GeneratedRegex(@"\\.")]
    private static partial Regex Escape();

    [GeneratedRegex("""\G([\w.]+\s*:\s*\{\s*[\w.]+\s*:|\{\s*"(query|bool|match\w*|terms?)")""")]
    private static partial Regex NestedField();

    [GeneratedRegex(@"\G(?<name>[a-z][\w.]*\\?\*[\w.]*|\\?\*\.[a-z_]+)\s*:")]
    private static partial Regex FieldPattern();

    [GeneratedRegex(@"\G(exists|EXISTS)\s+(?<name>\w+\.[\w.]+)")]
    private static partial Regex Existence();

    // A name, ':' or '=', and a value. A slash or backslash after the colon makes it a URL or a path, unless it is a single slash.
    [GeneratedRegex("""\G(?<name>[@_]?[A-Za-z][\w.-]+)\s*(=|(?<colon>:)(?![:\\]|//))(?<space>\s+)?""" +
        """(?<value>"[^"]*"|'[^']*'|\([^()]*\)|[\[{]\S+ TO [^\s()]+|[^\s()]*)""")]
    private static partial Regex Pair();

    // IPv6 and MAC addresses, with a zone or a prefix length.
    [GeneratedRegex("^[0-9A-Fa-f]{1,4}:[0-9A-Fa-f]{0,4}:")]
    private static partial Regex Address();

    // Digests, URNs, ARNs, mail addresses and remote paths.
    [GeneratedRegex(@"^(sha\d+|md5):|:.*[:/@]", RegexOptions.IgnoreCase)]
    private static partial Regex Identifier();

    [GeneratedRegex(@"\G[\[{]\S+\s+TO\s")]
    private static partial Regex Range();

    [GeneratedRegex("""\G\s*(?<operator>[=!]=)\s*(?<value>[^\s"'()]*\*[^\s()]*)""")]
    private static partial Regex Wildcard();

    [GeneratedRegex(@"\G\s*==\s*\((?<values>[^()]*)\)")]
    private static partial Regex Group();
}
