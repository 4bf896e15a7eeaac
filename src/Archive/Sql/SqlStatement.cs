using System.Text.Json;
using System.Text.RegularExpressions;
using static Massif.Archive.Sql.SqlGuard;

namespace Massif.Archive.Sql;

/// <summary>What the syntax tree of a statement shows about the data that it reads.</summary>
/// <param name="text">The statement.</param>
/// <param name="parts">All objects of its tree.</param>
internal sealed partial class SqlStatement(string text, List<JsonElement> parts)
{
    private const int MaxInlinedReferences = 12; // Inlining nested CTEs multiplies the scans.

    private readonly HashSet<string?> _tables = parts.Where(IsTable)
        .SelectMany(part => new[] { Word(part, "table_name"), Word(part, "alias") })
        .Where(name => name is { Length: > 0 }).ToHashSet(StringComparer.OrdinalIgnoreCase);

    public string Text => text;

    /// <summary>Gets whether it has a star, or the name of a table as a value.</summary>
    public bool ReadsWholeRows =>
        parts.Exists(part => Word(part, "class") == "STAR" || (NamesOf(part) is [var name] && _tables.Contains(name)));

    /// <summary>Gets whether it uses <c>rowid</c>, which only a stored table has.</summary>
    public bool NeedsTable => parts.Exists(part => IsColumn(part, "rowid"));

    public int TableReferences => parts.Count(IsTable);

    /// <summary>Returns the only labels that can affect the result; empty unless that is certain.</summary>
    public string[] Labels()
    {
        if (parts.Exists(MayReadUnnamedColumns)) return [];
        var keys = parts.Select(ExtractedLabel).OfType<string>().ToList();
        var mentions = parts.SelectMany(part => part.EnumerateObject())
            .Sum(one => one.Value.ValueKind == JsonValueKind.Array ? one.Value.EnumerateArray().Sum(Mentions) : Mentions(one.Value));
        return keys.Count == mentions ? [.. keys.Distinct()] : [];

        static int Mentions(JsonElement value) => value.ValueKind == JsonValueKind.String && Same(value.GetString(), "labels") ? 1 : 0;
    }

    /// <summary>Returns the text with NOT MATERIALIZED for its ungrouped outer CTEs. DuckDB would store one that is read twice.</summary>
    public string WithInlinedCtes()
    {
        var inlined = text;
        if (TableReferences > MaxInlinedReferences || parts.Exists(part => part.TryGetProperty("sample_size", out _))) return text;
        foreach (var cte in parts[0].GetProperty("statements")[0].GetProperty("node").GetProperty("cte_map").GetProperty("map")
            .EnumerateArray())
        {
            var (name, value) = (Word(cte, "key"), cte.GetProperty("value"));
            if (Word(value, "materialized") != "CTE_MATERIALIZE_DEFAULT" || IsGrouped(value.GetProperty("query").GetProperty("node"))
                || parts.Count(part => IsTable(part) && Same(Word(part, "table_name"), name)) < 2) continue;
            if (CteStart().Matches(inlined).Where(match => match.Groups["name"].Value == name).ToList() is [var start])
                inlined = inlined.Insert(start.Index + start.Length - 1, " NOT MATERIALIZED ");
        }

        return inlined;
    }

    private static bool IsGrouped(JsonElement query) =>
        HasItems(query, "group_expressions") || Word(query, "aggregate_handling") == "FORCE_AGGREGATES";

    // In e.hash(), the table is parsed as the schema of the function.
    private bool MayReadUnnamedColumns(JsonElement part) => Word(part, "class") is "STAR" or "POSITIONAL_REFERENCE"
        || Word(part, "type") is "PIVOT" or "SHOW_REF" || Word(part, "ref_type") == "NATURAL" || HasItems(part, "column_name_alias")
        || (NamesOf(part) is [.., var name] && _tables.Contains(name)) || _tables.Contains(Word(part, "schema"));

    private static string? ExtractedLabel(JsonElement part)
    {
        JsonElement[] arguments = (Word(part, "class"), Word(part, "function_name")) switch
        {
            ("LAMBDA", _) => [part.GetProperty("lhs"), part.GetProperty("expr")], // The operator ->.
            ("FUNCTION", "->>" or "json_extract" or "json_extract_string" or "json_extract_path" or "json_extract_path_text") =>
                [.. part.GetProperty("children").EnumerateArray()],
            _ => [],
        };
        return arguments is [var column, var path] && IsColumn(column, "labels") && Word(path, "class") == "CONSTANT"
            && PlainPath().Match(Word(path.GetProperty("value"), "value") ?? "") is { Success: true } match
            ? match.Groups["key"].Value
            : null;
    }

    private static bool IsTable(JsonElement part) => Word(part, "type") == "BASE_TABLE";

    private static bool IsColumn(JsonElement part, string name) => NamesOf(part) is [.., var last] && Same(last, name);

    private static bool HasItems(JsonElement part, string name) => part.TryGetProperty(name, out var items) && items.GetArrayLength() > 0;

    private static bool Same(string? one, string? other) => string.Equals(one, other, StringComparison.OrdinalIgnoreCase);

    private static string?[] NamesOf(JsonElement part) =>
        part.TryGetProperty("column_names", out var names) ? [.. names.EnumerateArray().Select(name => name.GetString())] : [];

    [GeneratedRegex("""^(?:(?<key>[\w.@-]+)|\$\.(?<key>\w+)|\$\."(?<key>[\w.@-]+)")\z""")]
    private static partial Regex PlainPath();

    // The first alternative skips string literals.
    [GeneratedRegex("""'[^']*'|\b(?<name>\w+)\b"?\s*(?:\([^()]*\)\s*)?[Aa][Ss]\s*\(""")]
    private static partial Regex CteStart();
}
