using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Massif.Contracts;
using Massif.Events;
using Massif.Query.Stages;

namespace Massif.WebConsole;

/// <summary>A column of a result.</summary>
/// <param name="Name">Its key in each row.</param>
/// <param name="Role">See <see cref="SearchColumn.Role"/>.</param>
/// <param name="IsNumber">Whether all its values are numbers.</param>
/// <param name="IsTime">Whether all its values are times.</param>
/// <param name="Field">The field in which a filter finds its values; null if a stage may have computed them.</param>
internal sealed record ResultColumn(string Name, string Role, bool IsNumber, bool IsTime, string? Field);

/// <summary>The first rows of a query with stages, and the columns to show.</summary>
public sealed partial class ResultTable
{
    /// <summary>The most rows of one response.</summary>
    internal const int MaxRows = 10_000;

    private const int MaxColumns = 50;

    internal ResultTable(StagePlan plan, SearchResponse response, EventSelection? events = null)
    {
        (Plan, Rows, HasMore) = (plan, response.Rows ?? [], response.More == true);
        Step = response.Span is { } seconds ? TimeSpan.FromMilliseconds(Math.Round(seconds * 1000)) : null;
        var isSelection = plan.Stages.Any(stage => stage is { Name: "fields" or "table", Text: not ['-', ..] });
        HasEvents = plan.ReturnsEvents && !isSelection && Rows.All(row => row.TryGetProperty("event.id", out _));
        var columns = ColumnsOf(plan, response);
        var names = NamesIn(plan, columns, Rows);
        if (HasEvents)
        {
            var line = Rows.All(row => row.TryGetProperty("message", out _)) ? "message" : "event.original";
            var read = plan.Fields.Select(StageSyntax.FullName).Except(["message", "event.original"]);
            string[] wanted = ["@timestamp", Client.DomainField.Name, "host.name", .. read, .. columns, line];
            names = [.. wanted.Intersect(names)];
        }

        Columns = [.. names.Take(MaxColumns).Select(name => Describe(name, response.Columns?.FirstOrDefault(one => one.Name == name)))];
        Notes = [.. response.Notes?.Select(note => note.Text) ?? []];
        if (HasMore) Notes.Add($"The result is truncated after row {Text.Count(Rows.Count)}.");
        if (names.Count > MaxColumns) Notes.Add($"Only {MaxColumns} of {Text.Count(names.Count)} columns are shown.");
        Links = events is null ? null : RowEvents.Of(this, events);
    }

    internal StagePlan Plan { get; }

    internal IReadOnlyList<JsonElement> Rows { get; }

    internal IReadOnlyList<ResultColumn> Columns { get; }

    /// <summary>Gets what is estimated or left out. Notes quote the query, but nothing from events.</summary>
    internal List<string> Notes { get; }

    /// <summary>Gets the interval of a timechart.</summary>
    internal TimeSpan? Step { get; }

    internal bool HasMore { get; }

    /// <summary>Gets the links from its rows to their events; null if there are none.</summary>
    internal RowEvents? Links { get; }

    /// <summary>Gets the URL of the events behind <see cref="Number"/>; null if there is none.</summary>
    internal string? NumberLink => (Rows, Columns) is ([var row], [var only]) ? Links?.LinkTo(row, only.Name) : null;

    /// <summary>Gets whether each row is an event, with more fields than the columns show.</summary>
    internal bool HasEvents { get; }

    /// <summary>Gets the result as one number, or a dash if that is missing; null if it has another shape.</summary>
    internal string? Number => (Rows, Columns) switch
    {
        ([], _) => "–",
        ([var row], [var only]) when !HasMore => !ItemsOf(row, only.Name).Any() ? "–"
            : only.IsNumber ? Readable(TextOf(row, only.Name), groupsDigits: true) : null,
        _ => null,
    };

    /// <summary>Returns the names of the columns. Only the cores know those of a lookup table.</summary>
    internal static List<string> ColumnsOf(StagePlan plan, SearchResponse response) =>
        [.. plan.Lookups.Any() && response.Columns is { } known ? known.Select(column => column.Name) : plan.Columns];

    /// <summary>Returns the names of all columns and fields in some rows.</summary>
    internal static List<string> NamesIn(StagePlan plan, IEnumerable<string> columns, IEnumerable<JsonElement> rows) =>
        [.. columns.Union(plan.ReturnsEvents ? rows.SelectMany(row => row.EnumerateObject().Select(one => one.Name)) : [])];

    /// <summary>Returns the value of a cell, or the items of its array; nothing if it is missing.</summary>
    internal static IEnumerable<string> ItemsOf(JsonElement row, string name) => CellOf(row, name) switch
    {
        { ValueKind: JsonValueKind.Undefined or JsonValueKind.Null } => [],
        { ValueKind: JsonValueKind.Array } array => array.EnumerateArray().Select(EventFields.TextOf),
        var value => [EventFields.TextOf(value)],
    };

    internal static string TextOf(JsonElement row, string name) => string.Join(", ", ItemsOf(row, name));

    internal static JsonElement CellOf(JsonElement row, string name) => row.TryGetProperty(name, out var value) ? value : default;

    /// <summary>Cuts a long fraction, such as that of an average, and marks the cut. No digit changes.</summary>
    internal static string Readable(string number, bool groupsDigits = false)
    {
        var (cut, whole) = (LongFraction().Replace(number, "$1…"), number.Split('.')[0]);
        return groupsDigits && long.TryParse(whole, CultureInfo.InvariantCulture, out var value) && value != 0
            ? Text.Count(value) + cut[whole.Length..]
            : cut;
    }

    private ResultColumn Describe(string name, SearchColumn? declared)
    {
        var cells = Rows.Select(row => CellOf(row, name))
            .Where(cell => cell.ValueKind is not (JsonValueKind.Undefined or JsonValueKind.Null)).DefaultIfEmpty().ToList();
        var full = StageSyntax.FullName(name);
        var isField = declared is null || (Plan.Fields.Contains(name) && !Plan.Stages.Any(MayCompute));
        return new(
            name,
            declared?.Role ?? "value",
            cells.TrueForAll(cell => cell.ValueKind == JsonValueKind.Number),
            cells.TrueForAll(cell => cell.ValueKind == JsonValueKind.String && Rfc3339.TryParse(cell.GetString()!, out _)),
            isField && (full == "tags" || EventFields.IsSearchable(full)) ? full : null);

        bool MayCompute(StageOutline stage) => stage.Name == "fillnull" || stage.Aggregates.Any(one => one.Column == name)
            || stage.Text.Contains(
                stage.Name is "eval" or "rex" or "rename" or "spath" ? name : $" as {name}", StringComparison.OrdinalIgnoreCase);
    }

    [GeneratedRegex(@"(\.0*[1-9][0-9]{2})[0-9]{7,}\z")]
    private static partial Regex LongFraction();
}
