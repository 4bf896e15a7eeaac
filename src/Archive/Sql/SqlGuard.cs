using System.Text.Json;
using DuckDB.NET.Data;
using Massif.Query.Results;

namespace Massif.Archive.Sql;

/// <summary>Accepts only what reads, and rejects the common ways to exceed the memory limit of the database.</summary>
/// <remarks>
/// The database limits the memory of tables, joins, sorting and grouping, but not of single values. <c>SELECT len(range(2000000000))</c>
/// would need 16 GB. So a query has only functions whose values are not longer than what they get.
/// <see cref="WorkerLimits"/> stops the rest.
/// </remarks>
internal static class SqlGuard
{
    private const int DepthMax = 1_000;

    // Each ::BLOB::BIT::VARCHAR makes a text eight times as long, so ten of them turn one character into a gigabyte.
    private const int MaxBitExpansions = 9;

    /// <summary>The aggregate functions. Slicing takes any other function for one that reads a single row.</summary>
    public static readonly HashSet<string> Aggregates = NamesIn(
        """
        count count_star sum avg min max first last any_value arg_min arg_max min_by max_by bool_and bool_or string_agg
        stddev stddev_samp stddev_pop variance var_samp var_pop approx_count_distinct
        """);

    private static readonly HashSet<string> Functions = NamesIn(
        """
        + - * / // % ^ ** & | << >> -> ->> ~~ !~~ ~~* !~~* ~~~ like_escape not_like_escape ilike_escape not_ilike_escape
        row_number rank dense_rank percent_rank cume_dist ntile lag lead first_value last_value nth_value
        lower upper trim ltrim rtrim left right substr substring split_part length len strlen contains prefix suffix starts_with ends_with
        strpos instr position regexp_matches regexp_full_match regexp_extract md5 hash
        abs round floor ceil ceiling trunc sign ln log log2 log10 sqrt pow power greatest least nullif ifnull if
        date_part date_trunc date_diff datediff date_sub datesub time_bucket strftime epoch epoch_ms epoch_us make_date make_timestamp
        year month day hour minute second dayofweek isodow dayname monthname to_timestamp to_seconds to_minutes to_hours to_days to_weeks
        to_months to_years json_extract json_extract_string json_extract_path json_extract_path_text json_type json_valid
        """);

    /// <summary>Checks a query of a person.</summary>
    /// <exception cref="SearchException">It is not exactly one SELECT, or has something that is not allowed.</exception>
    public static SqlStatement Check(DuckDBConnection connection, string text)
    {
        using var command = connection.CreateCommand();
        command.CommandText = $"SELECT json_serialize_sql({Quote(text)})"; // DuckDB parses it; it translates nothing but SELECT.
        using var parsed = Parse((string)command.ExecuteScalar()!);
        if (parsed.RootElement.GetProperty("error").GetBoolean())
            throw new SearchException(parsed.RootElement.GetProperty("error_message").GetString()!.ReplaceLineEndings(" "));
        if (parsed.RootElement.GetProperty("statements").GetArrayLength() != 1) throw new SearchException("one SELECT at a time");
        var parts = PartsOf(parsed.RootElement.Clone()).ToList();
        foreach (var part in parts) CheckPart(part);
        return new(text, parts);
    }

    private static HashSet<string> NamesIn(string text) =>
        new(text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries), StringComparer.OrdinalIgnoreCase);

    private static void CheckPart(JsonElement part)
    {
        // Clients compare the errors of cores, so these keep their released wording. The page links to the list.
        if (Word(part, "function_name") is { } function && !Functions.Contains(function) && !Aggregates.Contains(function))
            throw new SearchException($"{function} is not allowed here; docs/detect/search.md says which functions are");
        if (Word(part, "type") == "RECURSIVE_CTE_NODE") throw new SearchException("WITH RECURSIVE is not allowed here");
        // The memory of lists is not limited, and + doubles one.
        if (Word(part, "id") is "ARRAY" or "LIST") throw new SearchException("lists and arrays are not allowed here");
        if (Word(part, "class") == "WINDOW" && Word(part, "function_name") == "string_agg")
            throw new SearchException("string_agg with OVER is not allowed here");

        // The memory limit stops this too, but slowly: the optimizer evaluates a failed constant again for each of its casts.
        if (CountBitExpansions(part) > MaxBitExpansions) throw new SearchException(SqlWire.OutOfMemory);
    }

    /// <summary>Counts the casts from BLOB to BIT in a chain of casts.</summary>
    private static int CountBitExpansions(JsonElement part)
    {
        var count = 0;
        for (; CastTypeOf(part) is { } type; part = part.GetProperty("child"))
            if (type == "BIT" && CastTypeOf(part.GetProperty("child")) == "BLOB") count++;
        return count;
    }

    private static string? CastTypeOf(JsonElement part) => Word(part, "class") == "CAST" ? Word(part.GetProperty("cast_type"), "id") : null;

    private static JsonDocument Parse(string json)
    {
        try
        {
            return JsonDocument.Parse(json, new() { MaxDepth = DepthMax });
        }
        catch (JsonException)
        {
            throw new SearchException("the query is nested too deeply");
        }
    }

    /// <summary>Returns all objects in a parsed query.</summary>
    private static IEnumerable<JsonElement> PartsOf(JsonElement root)
    {
        var waiting = new Stack<JsonElement>([root]);
        while (waiting.TryPop(out var next))
        {
            if (next.ValueKind == JsonValueKind.Array)
            {
                foreach (var item in next.EnumerateArray()) waiting.Push(item);
            }
            else if (next.ValueKind == JsonValueKind.Object)
            {
                yield return next;
                foreach (var property in next.EnumerateObject()) waiting.Push(property.Value);
            }
        }
    }

    /// <summary>Returns a property of a part of the syntax tree, if it is a text.</summary>
    public static string? Word(JsonElement part, string name) =>
        part.TryGetProperty(name, out var word) && word.ValueKind == JsonValueKind.String ? word.GetString() : null;

    // DuckDB reads a query up to its first NUL.
    private static string Quote(string text) =>
        $"'{text.Replace("'", "''", StringComparison.Ordinal).Replace("\0", "", StringComparison.Ordinal)}'";
}
