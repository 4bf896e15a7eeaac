using System.Text.Json;
using Massif.Client;

namespace Massif.WebConsole;

/// <summary>A result as a chart. A value that the result lacks is a gap, never zero.</summary>
/// <param name="Data">The chart; null if the result does not suit it.</param>
/// <param name="Notes">What the chart leaves out, or why there is none.</param>
internal sealed record ResultChart(ChartData? Data, IReadOnlyList<string> Notes)
{
    /// <summary>The most lines and bars on the search page.</summary>
    public const int MaxSeries = 10, MaxBars = 25;

    private const int MaxIntervals = 2_100, MaxBarSeries = 4, MaxLabel = 300;
    private const int MaxLinks = 3_000; // The page gets a URL for each point, and nobody can hit one among more.

    /// <summary>Returns the chart to show unless the user chooses; null for a table.</summary>
    public static ChartKind? DefaultFor(ResultTable table) => table.Columns.Where(one => one.Role != "value").ToList() switch
    {
        var keys when keys.Exists(key => key.Role == "time") => ChartKind.Lines,
        [_] => ChartKind.Bars,
        _ => null,
    };

    /// <summary>Draws a result with at most a number of bars, or of series over time.</summary>
    public static ResultChart Of(ResultTable table, ChartKind kind, SearchSpan span, int limit)
    {
        var values = table.Columns.Where(one => one is { Role: "value", IsNumber: true }).Select(one => one.Name).ToList();
        if (table.Plan.Stages.Any(stage => stage.Name is "top" or "rare") && values.Contains("count")) values.Remove("percent");
        if (values is []) return new(null, ["A chart needs a column of numbers."]);
        var chart = kind == ChartKind.Bars ? Bars(table, values, limit) : OverTime(table, kind, values, span, limit);
        return chart.Data is not null && table.Rows.Any(row => values.Exists(name => IsTooLarge(row, name)))
            ? chart with { Notes = [.. chart.Notes, "Numbers beyond 1e300 are not drawn."] }
            : chart;
    }

    private static ResultChart Bars(ResultTable table, List<string> values, int limit)
    {
        var keys = table.Columns.Where(one => one.Role != "value").ToList();
        if (keys is []) return new(null, ["Bars need groups, as in: stats count() by host.name"]);

        // Groups arrive ordered by name, and the first names are rarely the ones that matter.
        var isOrdered = keys is [{ IsNumber: true } or { IsTime: true }] && table.Rows.Count <= limit;
        isOrdered |= table.Plan.Stages.Last(stage => stage.Name == "sort" || stage.Aggregates.Count > 0).Name is "sort" or "top" or "rare";
        var rows = table.Rows.OrderByDescending(row => isOrdered ? 0 : NumberOf(row, values[0])).Take(limit).ToList();
        var series = values.Take(MaxBarSeries).Select(name => new ChartSeries(
            name, [.. rows.Select(row => new ChartPoint(LabelOf(row, keys), NumberOf(row, name), table.Links?.LinkTo(row, name)))]));
        return new(
            Create(ChartKind.Bars, values, keys, series),
            [
                .. LeftOut(table.Rows.Count, limit, "rows", isOrdered ? "first" : Largest(table)),
                .. LeftOut(values.Count, MaxBarSeries, "series", "first"),
            ]);
    }

    private static ResultChart OverTime(ResultTable table, ChartKind kind, List<string> values, SearchSpan span, int limit)
    {
        if (table.Step is not { } step || table.Columns.FirstOrDefault(one => one is { Role: "time", IsTime: true }) is not { } time)
            return new(null, ["A chart over time needs the times of a timechart stage."]);
        var (rows, notes) = (table.Rows.Select(row => (Time: TimeOf(row), Row: row)).OrderBy(one => one.Time).ToList(), new List<string>());

        // With a range on the time of arrival, one source with a wrong clock could stretch the axis by years.
        if (Intervals() > MaxIntervals && rows.RemoveAll(one => one.Time + step <= span.Since || one.Time >= span.Until) is > 0 and var far)
            notes.Add($"The chart leaves out {Text.Count(far, "row", "rows")} with a time outside the range.");
        if (rows is [] || Intervals() > MaxIntervals)
            return new(null, [$"A chart has at most {Text.Count(MaxIntervals)} intervals. Choose a longer span."]);

        var keys = table.Columns.Where(one => one.Role == "group").ToList();
        var groups = rows.GroupBy(one => string.Join(',', keys.Select(key => one.Row.GetProperty(key.Name).GetRawText()))).ToList();
        var times = Axis(rows[0].Time, Intervals(), step, table.HasMore ? null : span);
        times = CalendarAxis.Of([.. rows.Select(one => one.Time)], times[0], times[^1], step, span.Zone) ?? times;
        if (rows.Select(one => one.Time).Except(times).Any()
            || groups.Exists(same => same.DistinctBy(one => one.Time).Count() < same.Count()))
            return new(null, ["A chart over time needs one row for each interval and group."]);
        var links = (long)times.Count * Math.Min(limit, groups.Count * values.Count) <= MaxLinks ? table.Links : null;
        var series = groups
            .OrderByDescending(same => same.Select(one => Math.Abs(NumberOf(one.Row, values[0]))).Where(double.IsFinite).Sum())
            .SelectMany(same => values.Select(name => SeriesOf(same.ToDictionary(), name))).Take(limit);
        notes.AddRange(LeftOut(groups.Count * values.Count, limit, "series", keys is [] ? "first" : Largest(table)));
        return new(Create(kind, values, keys, series) with { Step = step, Clock = ClockOf(table.Plan.TimeField) }, notes);

        long Intervals() => ((rows[^1].Time - rows[0].Time).Ticks / step.Ticks) + 1;

        DateTimeOffset TimeOf(JsonElement row) => Text.TryTime(ResultTable.TextOf(row, time.Name), out var at) ? at : default;

        ChartSeries SeriesOf(Dictionary<DateTimeOffset, JsonElement> own, string name) => new(
            keys is [] ? name : LabelOf(own.Values.First(), keys) + (values.Count > 1 ? $": {name}" : ""),
            [.. times.Select(at => own.TryGetValue(at, out var row)
                ? new ChartPoint("", NumberOf(row, name), links?.LinkTo(row, name), at)
                : new ChartPoint("", double.NaN, Time: at))]);
    }

    /// <summary>Returns the clock whose times a field has; null for any other field.</summary>
    public static SearchClock? ClockOf(string? timeField) => timeField switch
    {
        "@timestamp" or "_time" => SearchClock.Event,
        "event.created" => SearchClock.Arrival,
        _ => null,
    };

    private static ChartData Create(ChartKind kind, List<string> values, List<ResultColumn> keys, IEnumerable<ChartSeries> series) =>
        new(kind, string.Join(", ", values) + (keys is [] ? "" : $" by {string.Join(", ", keys.Select(key => key.Name))}"), [.. series])
        {
            Unit = values is [var only] ? Text.Safe(only) : "value",
            IsComputed = true,
        };

    /// <summary>Returns the intervals of the rows, and of the whole range if that fits, so that a silence at its end shows.</summary>
    private static List<DateTimeOffset> Axis(DateTimeOffset first, long count, TimeSpan step, SearchSpan? span)
    {
        var (from, to) = (0L, count);
        if (span is not null && first < span.Until && first + (count * step) > span.Since)
        {
            from = Math.Min(from, (long)Math.Floor((span.Since - first) / step));
            to = Math.Max(to, (long)Math.Ceiling((span.Until - first) / step));
        }

        if (to - from > MaxIntervals) (from, to) = (0, count);
        return [.. Enumerable.Range((int)from, (int)(to - from)).Select(i => first.AddTicks(i * step.Ticks))];
    }

    private static string Largest(ResultTable table) => table.HasMore ? "largest before the truncation" : "largest";

    private static string[] LeftOut(int count, int limit, string what, string which) =>
        count > limit ? [$"The chart leaves out {Text.Count(count - limit)} of {Text.Count(count)} {what}, and shows the {which}."] : [];

    private static string LabelOf(JsonElement row, List<ResultColumn> keys) => Text.Shorten(
        string.Join(", ", keys.Select(key => ResultTable.ItemsOf(row, key.Name).FirstOrDefault("(none)") is [_, ..] one ? one : "(empty)")),
        MaxLabel);

    private static bool IsTooLarge(JsonElement row, string name) =>
        ResultTable.CellOf(row, name).ValueKind == JsonValueKind.Number && double.IsNaN(NumberOf(row, name));

    private static double NumberOf(JsonElement row, string name) =>
        ResultTable.CellOf(row, name) is { ValueKind: JsonValueKind.Number } cell && cell.TryGetDouble(out var number)
        && Math.Abs(number) <= 1e300
            ? number
            : double.NaN;
}
