using System.Globalization;
using System.Text.Json;
using Massif.Contracts;
using Massif.Query;

namespace Massif.Client.Queries;

/// <summary>Looks for what a term without matches has nearly found: another spelling of its value, or the value in another field.</summary>
internal sealed class SimilarValues(UserQuery query, SearchRequest request, Probes probes)
{
    // An alias stands for up to three fields, and each costs a search.
    private const int FieldsMax = 3;
    private const int ValuesMax = 5, EventsMax = 5;

    // Shorter values occur by chance in many fields and values. Longer ones do not fit into a hint.
    private const int LengthMin = 3, LengthMax = 200;

    // What joins a name to its domain, extension or directory.
    private const string Separators = @".@\/";

    /// <summary>Returns the hints for one term.</summary>
    /// <param name="term">The term as typed.</param>
    /// <param name="others">The condition of the other terms; null if there are none.</param>
    /// <param name="replace">Returns the whole query with a comparison in place of the term.</param>
    public async Task<List<QueryHint>> FindAsync(string term, string? others, Func<string, string> replace)
    {
        var wanted = SearchOutline.ComparisonsOf(query.Variant(term).Condition)
            .Where(one => one is { Excludes: false, IsWord: false, Value.Length: > 0 and <= LengthMax }).ToList();
        var equalities = wanted.FindAll(one => one.Operator is "==" or "has");
        List<QueryHint> hints = [];
        foreach (var field in equalities.Where(one => one.Value.Any(char.IsLetter)).GroupBy(one => one.Field).Take(FieldsMax))
        {
            if (await FindSpellingsAsync(field.Key, field.Select(one => one.Value), others, replace) is { } hint) hints.Add(hint);
        }

        if (wanted is [var only] && await IgnoreCaseAsync(only, replace) is { } caseless) hints.Add(caseless);
        if (hints is [] && equalities is [var first, ..] && await FindInOtherFieldAsync(first, others, replace) is { } moved)
            hints.Add(moved);
        return hints;
    }

    private static string Both(string? others, string condition) => others is null ? condition : $"({others}) and {condition}";

    private static string Comparison(string field, string op, string value) =>
        $"{FieldSyntax.Quote(field)} {op} {SearchOutline.Quote(value)}";

    /// <summary>Returns the patterns for a value in any case, with a suffix or prefix, and without its own.</summary>
    private static IEnumerable<string> PatternsNear(string value)
    {
        var whole = SearchOutline.PatternOf(value);
        var cuts = Enumerable.Range(0, value.Length).Where(at => Separators.Contains(value[at], StringComparison.Ordinal)).ToList();
        var parts = cuts.Take(1).Concat(cuts.TakeLast(1)).SelectMany(at => new[] { value[..at], value[(at + 1)..] });
        var shorter = parts.Where(part => part.Length >= LengthMin).Select(SearchOutline.PatternOf);
        return value.Length < LengthMin ? [whole, $"{whole}.*"] : [$"{whole}*", $"*{whole}", .. shorter];
    }

    private static string Describe(ValueCount one) =>
        string.Create(CultureInfo.InvariantCulture, $"{SearchOutline.Quote(one.Value)} ({one.Count:N0})");

    private async Task<QueryHint?> FindSpellingsAsync(string field, IEnumerable<string> typed, string? others, Func<string, string> replace)
    {
        var values = typed.Distinct().Take(ValuesMax).ToList();
        var patterns = values.SelectMany(PatternsNear).Distinct().Select(SearchOutline.Quote);
        var isNear = $"{FieldSyntax.Quote(field)} like ({string.Join(", ", patterns)})";
        if (!EventFilter.TryParseSearch(isNear, out _, out _)) return null; // The field holds no text.
        var counting = probes.Range with { Kind = SearchKind.Values, Field = field, Where = Both(others, isNear), Limit = ValuesMax };
        var found = ((await probes.ReadAsync(counting))?.Values ?? [])
            .Where(one => one.Value.Length <= LengthMax && !values.Contains(one.Value))
            .OrderByDescending(DiffersOnlyInCase).ToList();
        if (found is []) return null;
        var difference = found.TrueForAll(DiffersOnlyInCase) ? "in letter case" : "in letter case, or by a prefix or suffix";
        var message = $"These values of {field} differ only {difference}: {string.Join(", ", found.Select(Describe))}.";
        return new(message, await ConfirmAsync(replace(Comparison(field, "==", found[0].Value))));

        bool DiffersOnlyInCase(ValueCount one) => values.Contains(one.Value, StringComparer.OrdinalIgnoreCase);
    }

    private async Task<QueryHint?> IgnoreCaseAsync(SearchComparison comparison, Func<string, string> replace)
    {
        var text = SearchOutline.PatternOf(comparison.Value);
        var pattern = comparison.Operator switch
        {
            "starts_with" => $"{text}*",
            "ends_with" => $"*{text}",
            "contains" => $"*{text}*",
            _ => null,
        };
        if (pattern is null || !comparison.Value.Any(char.IsLetter)) return null;
        return await ConfirmAsync(replace(Comparison(comparison.Field, "like", pattern))) is { } corrected
            ? new($"The operator {comparison.Operator} is case-sensitive.", corrected)
            : null;
    }

    private async Task<QueryHint?> FindInOtherFieldAsync(SearchComparison comparison, string? others, Func<string, string> replace)
    {
        if (comparison.Value.Length < LengthMin) return null;
        var anywhere = Both(others, Comparison("_all", "like", $"*{SearchOutline.PatternOf(comparison.Value)}*"));
        if (await probes.AskAsync(probes.Range with { Where = anywhere, NewestFirst = true, Limit = EventsMax }) is not { Json: { } page })
            return null;
        if (page.GetProperty("events").GetArrayLength() == 0) return null;
        var holders = page.GetProperty("events").EnumerateArray().SelectMany(one => one.EnumerateObject()).Where(Holds);
        foreach (var holder in holders.Take(1))
        {
            var test = Comparison(holder.Name, "==", holder.Value.ToString());
            if (await ConfirmAsync(replace(test)) is { } corrected) return new($"The value occurs in the field {holder.Name}.", corrected);
        }

        return await ConfirmAsync(replace(SearchOutline.Quote(comparison.Value))) is { } asText
            ? new("The value occurs as text.", asText)
            : null;

        // A program's name is often known only as the end of its path.
        bool Holds(JsonProperty field) =>
            field.Name != comparison.Field && field.Name != "event.original"
            && field.Value.ValueKind is JsonValueKind.String or JsonValueKind.Number
            && field.Value.ToString() is { Length: <= LengthMax } text
            && (text.Equals(comparison.Value, StringComparison.OrdinalIgnoreCase)
                || text.Split('\\', '/')[^1].Equals(comparison.Value, StringComparison.OrdinalIgnoreCase));
    }

    private async Task<string?> ConfirmAsync(string corrected) =>
        await probes.FindsAsync(query.Variant(corrected), request) ? corrected : null;
}
