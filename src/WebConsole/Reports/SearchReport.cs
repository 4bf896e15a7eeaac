using System.Text.Json;
using Massif.Client;
using Massif.Contracts;
using Massif.Query;
using Massif.Query.Stages;
using Massif.WebConsole.Access;
using Massif.WebConsole.Search.Pages;

namespace Massif.WebConsole.Reports;

/// <summary>The results of a search for a period.</summary>
/// <param name="DomainName">The name of the domain.</param>
/// <param name="Query">The search as it was typed.</param>
/// <param name="Span">The period.</param>
/// <param name="Table">The rows.</param>
/// <param name="Warnings">What the report may lack. Control characters are escaped.</param>
/// <param name="IsComplete">False if too few cores confirmed a part of the period.</param>
public sealed record SearchReport(
    string DomainName, string Query, SearchSpan Span, ReportTable Table, IReadOnlyList<string> Warnings, bool IsComplete)
{
    private const int MaxCsvRows = ResultTable.MaxRows, MaxHtmlRows = 1_000, MaxColumns = 200, PageSize = 2_000;

    /// <summary>Gets one line that names the report.</summary>
    public string Subject => $"{(!IsComplete ? "Incomplete: " : Table.IsTruncated ? "Truncated: " : "")}Search, {DomainName}, {Span}";

    /// <summary>Returns the first error in a query or its columns; null if both are valid.</summary>
    public static string? ErrorIn(string query, string? columns = null) => Condition.ParseWithStages(query) switch
    {
        { Error: { } error } => error,
        { Condition: var condition } when ErrorInTimes(condition) is { } error => error,
        _ when columns is null => null,
        { Plan: not null } => "The stages of this search select its columns.",
        _ => EventLayout.Read(columns, sort: null).Error,
    };

    /// <summary>Returns the warnings about a valid query. Control characters are escaped.</summary>
    public static IEnumerable<string> HintsFor(string? query) => Condition.HintsFor(query).Select(hint => Text.Safe(hint.Message));

    /// <summary>Runs a search. Events come newest first. The cores apply the reader's channel limit.</summary>
    /// <exception cref="IOException">The search is invalid, or has failed.</exception>
    public static async Task<RenderedReport> RenderAsync(
        VotingClient cores, string query, string? columns, SearchSpan span, ReportFormat format, CancellationToken cancel)
    {
        if (ErrorIn(query, columns) is { } error) throw new IOException(error);
        var parsed = Condition.ParseWithStages(query);
        var fields = columns is null
            ? EventExport.DefaultColumns
            : [EventLayout.Time, .. EventLayout.Read(columns, sort: null).Columns];
        var client = new UserClient(cores, new KeyOwner(null));
        var maxRows = format == ReportFormat.Csv ? MaxCsvRows : MaxHtmlRows;
        var notes = parsed.Hints.Select(hint => hint.Message).ToList();
        var events = new EventSelection(parsed.Condition, span, plan: parsed.Plan);
        var (table, first) = parsed.Plan is { } plan
            ? await ReadRowsAsync(client, events.Table(plan, maxRows), plan, notes, cancel)
            : await ReadEventsAsync(client, events.Select(new() { NewestFirst = true }), fields, maxRows, cancel);
        var gaps = await CoverageWarning.FindAsync(client, first, span, cancel);
        if (cores.Options.IsRestricted) notes.Add(DashboardReport.Restricted);
        var warnings = gaps.Select(gap => gap.Message).Concat(table.Notes).Concat(notes).Select(Text.Safe).ToList();
        var isComplete = !gaps.Any(gap => gap.MakesReportIncomplete);
        var report = new SearchReport(cores.Options.Domain, query, span, table, warnings, isComplete);
        var content = format == ReportFormat.Csv ? table.ToCsv() : await DashboardReport.RenderAsync<SearchDocument>(report);
        string[] summary = [report.Subject, "", $"Search: {Text.Safe(query)}", .. warnings, $"Rows: {Text.Count(table.Rows.Count)}"];
        return new(report.Subject, string.Join('\n', summary), format, content, report.IsComplete, warnings);
    }

    /// <summary>Returns an error if a condition limits the time, because the heading would claim more than was searched.</summary>
    internal static string? ErrorInTimes(string? condition) => condition is not null && TimeLimit.In(condition).Count > 0
        ? "A report has its own period. Remove earliest, latest and other limits on the time from the query."
        : null;

    internal static ReportCell CellOf(JsonElement row, string name) =>
        new(ResultTable.TextOf(row, name), ResultTable.CellOf(row, name).ValueKind == JsonValueKind.Number);

    private static async Task<(ReportTable, SearchAnswer)> ReadRowsAsync(
        UserClient client, SearchRequest request, StagePlan plan, List<string> notes, CancellationToken cancel)
    {
        var answer = await client.SearchAsync(request, cancel);
        if (answer.Read() is not { Rows: { } rows } response) throw FailureOf(answer);
        var names = ResultTable.NamesIn(plan, ResultTable.ColumnsOf(plan, response), rows);
        var table = new ReportTable([.. names.Take(MaxColumns)], request.Limit) { HasEvents = plan.ReturnsEvents };
        table.Add(rows.Select(row => table.Columns.Select(name => CellOf(row, name)).ToArray()));
        table.IsTruncated |= response.More == true;
        notes.AddRange(response.Notes?.Select(note => note.Text) ?? []);
        if (names.Count > MaxColumns) notes.Add($"Only {MaxColumns} of {Text.Count(names.Count)} columns are shown.");
        return (table, answer);
    }

    private static async Task<(ReportTable, SearchAnswer)> ReadEventsAsync(
        UserClient client, SearchRequest request, string[] columns, int maxRows, CancellationToken cancel)
    {
        var table = new ReportTable(columns, maxRows) { HasEvents = true };
        request = request with { Limit = Math.Min(PageSize, maxRows + 1) };
        var first = await client.SearchAsync(request, cancel);
        for (var answer = first; ;)
        {
            if (answer.Json is not { } page) throw FailureOf(answer);
            table.Add(page.GetProperty("events").EnumerateArray().Select(one => RowOf(one, columns, request.Clock)));
            if (table.IsTruncated || !page.TryGetProperty("next", out var next)) return (table, first);
            answer = await client.SearchAsync(request with { From = next.GetString(), Scope = first.Scope }, cancel);
        }
    }

    private static ReportCell[] RowOf(JsonElement one, string[] columns, SearchClock clock) =>
        [.. EventExport.Cells(new(one.GetRawText()), columns, clock).Select(text => new ReportCell(text))];

    private static IOException FailureOf(SearchAnswer answer) => new(answer.Error ?? "The response of the cores is invalid.");
}
