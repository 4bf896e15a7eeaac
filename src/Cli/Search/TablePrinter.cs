using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Massif.Archive.Sql;
using Massif.Client;
using Massif.Events;
using Massif.Query.Stages;

namespace Massif.Cli;

/// <summary>Fetches the rows of a query with stages page by page, and prints them.</summary>
internal sealed class TablePrinter(ParseResult parse, StagePlan plan, SearchForm form)
{
    private const int PageMax = 10_000, ForPeople = 100, RepeatedMax = 100_000;

    private readonly TextWriter _output = PipeOutput.Of(parse), _error = parse.InvocationConfiguration.Error;
    private readonly List<JsonElement> _shown = [];

    // Only the cores know those of a table.
    private IEnumerable<string> _columns = plan.Columns;

    /// <summary>Gets the number of rows.</summary>
    public int Rows { get; private set; }

    private bool IsExport => form.Csv || form.Parquet is not null;

    /// <summary>Prints the rows and their notes. Returns the answer that failed, if one did.</summary>
    public async Task<SearchAnswer?> PrintAsync(SearchRequest request, int? limit, Func<SearchRequest, Task<SearchAnswer>> ask)
    {
        var isLimited = plan.Stages.Any(stage => stage.Name is "head" or "timechart");
        var wanted = limit ?? (form.Json || IsExport ? plan.IsStreaming ? int.MaxValue : RepeatedMax : isLimited ? PageMax : ForPeople);
        var notes = new List<string>();
        using var file = IsExport ? new TableFile() : null;
        for (var page = request; page is not null;)
        {
            var early = new EarlyRows(row =>
            {
                if (file is not null) file.Add(row.GetRawText());
                else if (form.Json) _output.WriteLine(Output.Json(parse, PodLabels.AddTo(row.GetRawText())));
                else _shown.Add(row);
            });
            var answer = await ask(page with { Limit = Math.Min(wanted - Rows, PageMax), OnProgress = early.OnProgress });
            if (answer.Read() is not { Rows: { } rows } response) return answer;
            _columns = response.Columns?.Select(column => column.Name) ?? _columns;
            foreach (var column in plan.Lookups.Any() && rows.Count > 0 ? _columns : []) file?.Declare(column);
            Rows += rows.Count;
            early.Add(rows);
            notes.AddRange(response.Notes?.Select(note => $"Note: {Output.Printable(note.Text)}") ?? []);
            page = Rows < wanted && response.Next is { } next ? page with { From = next, Scope = answer.Scope } : null;
            if (page is not null || response.More != true) continue;
            var remedy = Rows == wanted ? "Raise --limit to get more." : "The next row's sort keys are too long to continue; shorten them.";
            notes.Add(string.Create(CultureInfo.InvariantCulture, $"Result truncated after row {Rows:N0}. {remedy}"));
        }

        if (form.Parquet is { } path) file!.WriteParquet(path);
        else if (file is not null) await file.WriteCsvAsync(line => _output.WriteLineAsync(Output.Json(parse, line)));
        else if (_shown.Count > 0) PrintTable(request.Zone);
        foreach (var note in notes.Distinct()) await _error.WriteLineAsync(note);
        return null;
    }

    private static string TextOf(JsonElement value, TimeZoneInfo? zone) => value.ValueKind switch
    {
        JsonValueKind.Null or JsonValueKind.Undefined => "-",
        JsonValueKind.String => value.GetString() is [_, ..] text ? EventLine.InZone(text, zone) : "\"\"",
        JsonValueKind.Array => string.Join(", ", value.EnumerateArray().Select(item => TextOf(item, zone))),
        _ => value.GetRawText(),
    };

    private void PrintTable(TimeZoneInfo? zone)
    {
        const int ColumnsMax = 50;
        var hasLines = plan.ReturnsEvents && _shown.TrueForAll(row => row.TryGetProperty("event.id", out _));
        var keys = _shown.SelectMany(row => row.EnumerateObject().Select(one => one.Name));
        var all = (hasLines ? _columns : _columns.Concat(keys)).Distinct().ToList();
        if (hasLines && all is [])
        {
            var highlighter = form.HighlighterFor(parse);
            foreach (var row in _shown) _output.WriteLine(EventLine.Of(row.GetRawText(), zone: zone, highlighter: highlighter));
            return;
        }

        var names = all.Take(ColumnsMax).ToList();
        var table = new TextTable([.. names.Select(name => Output.Printable(name)), "event"]);
        foreach (var row in _shown)
        {
            var cells = names.Select(name => new Cell(TextOf(row.TryGetProperty(name, out var value) ? value : default, zone)));
            table.Row([.. cells, hasLines ? EventLine.Of(row.GetRawText(), zone: zone) : ""]);
        }

        table.Print(parse);
        if (all.Count > ColumnsMax) _error.WriteLine($"Only {ColumnsMax} of {all.Count} columns are shown. Use --json to get all.");
    }
}
