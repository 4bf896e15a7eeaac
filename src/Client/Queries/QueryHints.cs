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

    /// <summary>Returns whether a word starts a pipeline such as <c>| stats count</c>.</summary>
    public bool IsPipe(TypedWord word) => !word.IsField && (word.Text == "|" || PipeCommand().IsMatch(query, word.Index));

    /// <summary>Returns the hint for a word that is searched as text; null if it looks like ordinary text.</summary>
    public QueryHint? ForText(TypedWord word)
    {
        if (Prefix().Match(word.Text) is { Success: true } prefix)
        {
            var meant = (word.Text[0] == '+' ? "" : "NOT ") + word.Text[1..];
            var purpose = word.Text[0] == '+' ? "All terms are required by default" : "To exclude a term, use NOT";
            var example = prefix.Groups["phrase"].Success ? "" : $": {meant}";
            return new($"'{word.Text}' is searched as text. {purpose}{example}.", Replace(word.Index, word.Text.Length, meant));
        }

        if (Existence().Match(query, word.Index) is { Success: true } test && FieldFor(test.Groups["name"].Value) is { } tested)
        {
            var meant = $"{(test.Groups["missing"].Success ? "not " : "")}exists {tested}";
            return new($"'{test.Value}' is searched as text. Did you mean {meant}?", Replace(word.Index, test.Length, meant));
        }

        if (Pair().Match(query, word.Index) is { Success: true } pair) return IsInCall(word) ? null : ForPair(pair);
        return word.Text.Contains('.', StringComparison.Ordinal) && FieldNames.TryParse(word.Text, out _)
            ? new($"'{word.Text}' is searched as text because no operator follows it. Write {word.Text}:VALUE, or exists {word.Text}.")
            : null;
    }

    /// <summary>Returns the hint for a valid comparison whose value is taken literally although it looks like a pattern.</summary>
    public QueryHint? ForComparison(TypedWord field)
    {
        var after = field.Index + field.Text.Length;
        if (Range().IsMatch(query, after)) return new($"Ranges in brackets are searched as text. {RangeAdvice(field)}");
        if (Expression().Match(query, after) is { Success: true } expression)
            return new($"Slashes do not delimit a regular expression. Write {field.Text} matches \"{expression.Groups["body"].Value}\".");
        if (Wildcard().Match(query, after) is not { Success: true } wildcard) return null;
        var meant = $"{field.Text}:{wildcard.Groups["value"].Value}";
        var corrected = Replace(field.Index, field.Text.Length + wildcard.Length, meant);
        return new($"With ==, * is not a wildcard. Did you mean {meant}?", corrected);
    }

    /// <summary>Explains why a comparison is invalid; null to keep the parser's error.</summary>
    public string? ErrorIn(TypedWord field)
    {
        var after = field.Index + field.Text.Length;
        var isKnown = FieldNames.TryParse(field.Text, out var known);
        if (!isKnown && !IsLabel(field.Text))
            return FieldFor(field.Text) is { } meant ? $"there is no field '{field.Text}'. Did you mean {meant}?" : null;
        if (isKnown && FieldNames.KindOf(known) == FieldKind.Time && !TextOperator().IsMatch(query, after))
            return $"a query cannot compare times. {advice.TimeRange}";
        if (ColonAndOperator().Match(query, after) is { Success: true } both)
            return $"omit the '{both.Groups["colon"].Value}': {field.Text} {both.Groups["operator"].Value} {both.Groups["value"].Value}";
        if (Range().IsMatch(query, after)) return $"ranges in brackets are not supported. {RangeAdvice(field)}";
        if (Group().Match(query, after) is not { Success: true } group) return null;
        var values = group.Groups["values"].Value.Split([" OR ", " or ", ","], StringSplitOptions.TrimEntries);
        return $"to match one of several values, write {field.Text} in ({string.Join(", ", values)})";
    }

    private QueryHint? ForPair(Match pair)
    {
        var (name, value) = (pair.Groups["name"].Value, pair.Groups["value"].Value);
        var isColon = pair.Groups["colon"].Success;
        if (isColon && Address().IsMatch(pair.Value)) return null;
        var field = FieldSuggestions.Synonym(name) ?? FieldSuggestions.Closest(name);
        if (FieldSuggestions.Synonym(name) is null && isColon)
        {
            // Log lines are full of "program: text", "host:port", "image:1.2" and "scheme:path".
            if (pair.Groups["space"].Success && !name.Contains('.', StringComparison.Ordinal)) return null;
            if (value.All(char.IsAsciiDigit) && field is { } near && FieldNames.KindOf(near) != FieldKind.Number) field = null;
            if (field is null && (value.Length == 0 || char.IsAsciiDigit(value[0]) || Identifier().IsMatch(pair.Value))) return null;
        }

        var problem = $"There is no field '{name}', so '{pair.Value.TrimEnd()}' is searched as text.";
        if (field is not { } meant) return new($"{problem} {UseQuotes}");
        if (FieldNames.KindOf(meant) == FieldKind.Time) return new($"{problem} {advice.TimeRange}");
        var comparison = Comparison(meant, value);
        return TypedSearch.TryRead(comparison, out _, out _)
            ? new($"{problem} Did you mean {comparison}?", Replace(pair.Index, pair.Length, comparison))
            : new($"{problem} Did you mean the field {FieldNames.NameOf(meant)}?");
    }

    private static string Comparison(EventField field, string value) => (field, value.ToUpperInvariant()) switch
    {
        (EventField.Flags, _) => $"tags has {value}",
        (EventField.Outcome, "FAIL" or "FAILED" or "DENIED") => "event.outcome:failure",
        (EventField.Outcome, "OK" or "SUCCEEDED" or "ACCEPTED") => "event.outcome:success",
        (EventField.Outcome, [>= '1' and <= '5', _, _]) => $"{FieldNames.NameOf(EventField.HttpStatus)}:{value}",
        _ => $"{FieldNames.NameOf(field)}:{value}",
    };

    private static string? FieldFor(string name)
    {
        if (FieldNames.TryParse(name, out _) || IsLabel(name)) return name;
        return FieldSuggestions.Closest(name) is { } field ? FieldNames.NameOf(field) : null;
    }

    private static bool IsLabel(string name) => name.StartsWith("labels.", StringComparison.Ordinal);

    private static string RangeAdvice(TypedWord field) => $"For numbers, write {field.Text} >= LOW and {field.Text} <= HIGH.";

    // As in "pam_unix(sshd:auth)".
    private bool IsInCall(TypedWord word) => word.Index > 1 && query[word.Index - 1] == '(' && char.IsLower(query[word.Index - 2]);

    private string Replace(int index, int length, string text) => query[..index] + text + query[(index + length)..];

    [GeneratedRegex(@"\G[^\s|]*\|\s*(stats|count|top|rare|where|sort|head|tail|table|fields|dedup|eval|timechart|summarize|project)\b")]
    private static partial Regex PipeCommand();

    // Not options such as -i and -rf, negative numbers, or time zone offsets.
    [GeneratedRegex(@"^[-!+]((?<phrase>[""'])|[A-Za-z][\w.-]{2}|\d+\.\d+\.\d+\.\d+)")]
    private static partial Regex Prefix();

    [GeneratedRegex(@"\G((_exists_|(?<missing>_missing_)):(?<name>[@\w.]+)|(exists|EXISTS)\s+(?<name>\w+\.[\w.]+))")]
    private static partial Regex Existence();

    // A name, ':' or '=', and a value. A slash or backslash after the colon makes it a URL or a path, unless it is a single slash.
    [GeneratedRegex("""\G(?<name>[@_]?[A-Za-z][\w.-]+)(\s*=|(?<colon>:)(?![:\\]|//))(?<space>\s+)?(?<value>"[^"]*"|'[^']*'|[^\s()]*)""")]
    private static partial Regex Pair();

    // IPv6 and MAC addresses, with a zone or a prefix length.
    [GeneratedRegex("^[0-9A-Fa-f]{1,4}:[0-9A-Fa-f]{0,4}:")]
    private static partial Regex Address();

    // Digests, URNs, ARNs, mail addresses and remote paths.
    [GeneratedRegex(@"^(sha\d+|md5):|:.*[:/@]", RegexOptions.IgnoreCase)]
    private static partial Regex Identifier();

    [GeneratedRegex(@"\G\s*[:=]\s*[\[{]\S+\s+TO\s")]
    private static partial Regex Range();

    [GeneratedRegex(@"\G:/(?<body>\S*\.[*+]\S*)/(\s|$)")]
    private static partial Regex Expression();

    [GeneratedRegex("""\G\s*==\s*(?<value>[^\s"'()]*\*[^\s()]*)""")]
    private static partial Regex Wildcard();

    [GeneratedRegex(@"\G\s+(like|matches|same_as)\s")]
    private static partial Regex TextOperator();

    [GeneratedRegex(@"\G\s*(?<colon>:)\s*(?<operator>[<>]=?|[!=]=)\s*(?<value>[^\s()]*)")]
    private static partial Regex ColonAndOperator();

    [GeneratedRegex(@"\G\s*(:|==?)\s*\((?<values>[^()]*)\)")]
    private static partial Regex Group();
}
