using Massif.Client;
using Massif.Contracts;
using Massif.Events;
using static System.FormattableString;

namespace Massif.WebConsole;

/// <summary>Counts the events of one panel. All its searches cover the same feed positions.</summary>
internal sealed class EventTally(Func<SearchRequest, Task<SearchAnswer>> search, Panel panel, EventSelection selection, TimeAxis axis)
{
    private const int MaxRows = 10_000;
    private const string Repeated = "massif.count > 1";

    /// <summary>Gets the first response, which says what part of the archive was searched.</summary>
    public SearchAnswer? First { get; private set; }

    /// <summary>Gets a warning that the field had too many values to count them all; null if the counts are exact.</summary>
    public string? Estimate { get; private set; }

    private bool IsLabel => panel.Field.Length > 0 && !FieldNames.TryParse(panel.Field, out _);

    /// <summary>Runs the searches.</summary>
    /// <exception cref="IOException">A search failed.</exception>
    public async Task<Tally> RunAsync()
    {
        // With the usual limit, a top list of the same field shares the search.
        if (panel is { Chart: PanelChart.Number, Field.Length: > 0 }) return await CountValuesAsync(Panel.DefaultLimit);
        var repeats = panel.Count == PanelCount.Occurrences ? await CountRepeatsAsync() : new([]);
        var events = panel.IsOverTime ? await CountOverTimeAsync()
            : panel.Chart == PanelChart.Number ? new([new(0, null, await CountAsync(null))])
            : await CountValuesAsync(repeats.Cells.Count > 0 ? MaxRows : panel.Limit); // Repeats can change the ranking.
        var known = events.Cells.Select(cell => cell.Value).ToHashSet();
        var isCut = !panel.IsOverTime && repeats.Cells.Any(cell => !known.Contains(cell.Value));
        return new(
            [.. events.Cells, .. repeats.Cells.Select(cell => isCut || known.Contains(cell.Value) ? cell : cell with { Value = null })],
            events.Distinct,
            isCut ? "The field has too many values to count repeated messages exactly." : repeats.Warning);
    }

    private async Task<long> CountAsync(string? also) => (await SearchAsync(new() { Kind = SearchKind.Count }, also)).Count ?? 0;

    private async Task<Tally> CountValuesAsync(int limit)
    {
        var response = await SearchAsync(new() { Kind = SearchKind.Values, Field = panel.Field, Limit = limit });
        List<Cell> cells = [.. response.Values!.Select(one => new Cell(0, one.Value, one.Count))];
        if (panel.Chart == PanelChart.Pie && response.Different > cells.Count)
            cells.Add(new(0, null, await CountAsync($"exists {panel.Field}") - cells.Sum(cell => cell.Count)));
        return new(cells, response.Different ?? 0);
    }

    private async Task<Tally> CountOverTimeAsync()
    {
        var request = axis.Count(new() { Limit = MaxRows });
        var all = await SearchAsync(panel.Field.Length > 0 ? request with { SplitBy = panel.Field, Limit = panel.Limit } : request);
        var cells = all.Times!.SelectMany(part => (part.Values ?? []).Select(one => At(part, one.Value, one.Count))).ToList();
        var split = cells.ToLookup(cell => cell.Time, cell => cell.Count);
        return new([.. cells, .. all.Times!.Select(part => At(part, null, part.Count - split[part.Time.ToUnixTimeSeconds()].Sum()))]);

        static Cell At(IntervalCount part, string? value, long count) => new(part.Time.ToUnixTimeSeconds(), value, count);
    }

    /// <summary>Counts what "message repeated" lines and aggregated events add. SQL loads its input, so it gets only those.</summary>
    private async Task<Tally> CountRepeatsAsync()
    {
        if (await CountAsync(Repeated) == 0) return new([]); // The cores cache counts, but not SQL.
        var value = panel.Field.Length == 0 ? "NULL"
            : IsLabel ? $"json_extract_string(labels, '/{panel.Field["labels.".Length..]}')"
            : panel.Field.Replace('.', '_');
        var time = panel.IsOverTime ? Invariant($"floor(epoch(time) / {axis.Grain}) * {axis.Grain}") : "0";
        var sql = $"SELECT CAST({time} AS BIGINT) AS t, CAST({value} AS VARCHAR) AS v, CAST(sum(massif_count - 1) AS BIGINT) AS n "
            + "FROM events GROUP BY 1, 2 ORDER BY 3 DESC, 1, 2";
        var response = await SearchAsync(new() { Kind = SearchKind.Rows, Sql = sql, Limit = MaxRows }, Repeated);
        var cells = response.Rows!.Select(row => ApiJson.TryRead<Row>(row)!).Select(row => new Cell(row.T, row.V, row.N));
        return new(
            [.. cells.Where(cell => cell.Value is not null || panel.IsOverTime || panel.Field.Length == 0)],
            Warning: response.More == true ? "There are too many repeated messages to count them all. Shorten the time range." : null);
    }

    private async Task<SearchResponse> SearchAsync(SearchRequest request, string? also = null)
    {
        var scope = First?.Scope is { First: > 0 } known && known.First <= known.Last ? known : null;
        var answer = await search(
            selection.Select(request) with { Where = Conditions.And(selection.Condition, also), Scope = scope, IsUrgent = true });
        First ??= answer;
        var response = answer.Read() ?? throw new IOException(answer.Error);
        if (response.UncountedMax is { } most)
        {
            Estimate = "The number of distinct values is an estimate."
                + (panel.Chart == PanelChart.Number ? "" : $" Values with up to {Text.Count(most, "event", "events")} may be missing.");
        }

        return response;
    }

    private sealed record Row(long T, string? V, long N);
}
