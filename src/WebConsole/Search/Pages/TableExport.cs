using System.Runtime.InteropServices;
using System.Text.Json;
using Massif.Client;
using Massif.Contracts;
using Massif.Events;
using Massif.Query.Stages;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Search.Pages;

/// <summary>Sends all rows of a query with stages as a file. It collects them first, because any row can add a column.</summary>
internal static class TableExport
{
    private const int MaxRows = 100_000, MaxBytes = 32 << 20, MaxColumns = 1_000;
    private const int TooLarge = StatusCodes.Status422UnprocessableEntity;

    public static async Task SendAsync(
        HttpContext context, SearchedDomains client, string? where, StagePlan plan, SearchSpan span, bool isCsv)
    {
        var (rows, response, cancel) = (new List<JsonElement>(), context.Response, context.RequestAborted);
        var notes = new SortedSet<string>(StringComparer.Ordinal); // The formats have no place for them, so the name has their kinds.
        List<string> columns = [];
        var failure = await CollectAsync(client, span.Table(where, plan, ResultTable.MaxRows), span, rows, Describe, cancel);
        var names = isCsv ? ResultTable.NamesIn(plan, columns, rows) : [];
        if (names.Count > MaxColumns) failure ??= (TooLarge, "A CSV file has at most 1,000 columns. Select some with the fields stage.");
        if (failure is var (status, message))
        {
            response.StatusCode = status;
            await response.WriteAsync(message, cancel);
            return;
        }

        response.ContentType = isCsv ? "text/csv; charset=utf-8" : "application/jsonl; charset=utf-8";
        response.Headers.ContentDisposition = $"attachment; filename=\"rows{string.Concat(notes)}.{(isCsv ? "csv" : "jsonl")}\"";
        if (isCsv) await response.WriteAsync(EventExport.HeaderOf(names.Select(CsvText.Cell)), cancel);
        var lines = rows.Select(row => isCsv ? string.Join(',', names.Select(name => CsvCell(row, name))) : row.GetRawText());
        foreach (var some in lines.Chunk(100)) await response.WriteAsync(string.Join('\n', some) + "\n", cancel);

        void Describe(SearchResponse page)
        {
            columns = ResultTable.ColumnsOf(plan, page);
            var kinds = page.Notes?.Select(note => note.Kind).Where(kind => kind is not ("order" or "lookup")) ?? [];
            notes.UnionWith(kinds.Select(kind => kind == "estimate" ? "-estimated" : "-with-omissions"));
        }
    }

    private static string CsvCell(JsonElement row, string name) => ResultTable.CellOf(row, name) is { ValueKind: JsonValueKind.Number } cell
        ? cell.GetRawText()
        : CsvText.Cell(ResultTable.TextOf(row, name));

    private static async Task<(int Status, string Message)?> CollectAsync(
        SearchedDomains client, SearchRequest request, SearchSpan span, List<JsonElement> rows, Action<SearchResponse> onPage,
        CancellationToken cancel)
    {
        for (var bytes = 0; ;)
        {
            var answer = await client.SearchAsync(request, cancel);
            var gap = await SearchCoverage.WhyNotExportAsync(client, request, answer, span, cancel);
            if (gap is not null || answer.Read() is not { Rows: { } page } result)
                return (StatusCodes.Status502BadGateway, gap ?? answer.Error ?? "");
            rows.AddRange(page);
            onPage(result);
            bytes += page.Sum(row => JsonMarshal.GetRawUtf8Value(row).Length);
            if (result.More != true) return null;
            if (result.Next is null) return (TooLarge, "The sort keys are too long to fetch all rows. Shorten them with substr().");
            if (rows.Count >= MaxRows || bytes >= MaxBytes)
                return (TooLarge, "An export has at most 100,000 rows and 32 MiB. Add a head or fields stage, or use massif search.");
            request = request with { From = result.Next, Scope = answer.Scope };
        }
    }
}
