using Massif.Client;

namespace Massif.WebConsole;

/// <summary>What a panel shows: an error, or its data.</summary>
/// <param name="Error">Why the panel failed; null if it has data.</param>
/// <param name="Series">One series for each value if the panel is over time; otherwise a single one.</param>
public sealed record PanelResult(string? Error, IReadOnlyList<ChartSeries> Series)
{
    /// <summary>Gets the URL of everything that the panel counts.</summary>
    internal string? Link { get; init; }

    /// <summary>Gets a note on which values are shown.</summary>
    internal string? Caption { get; init; }

    /// <summary>Gets the warnings that concern this panel alone.</summary>
    internal IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Gets the first response of the cores; null for alarms.</summary>
    internal SearchAnswer? Answer { get; init; }

    /// <summary>Gets the rows of a panel with stages.</summary>
    internal ResultTable? Table { get; init; }

    /// <summary>Gets the chart of those rows, if they are drawn.</summary>
    internal ChartData? Chart { get; init; }

    /// <summary>Gets the search for fields that no event has, which can take longer than the result.</summary>
    internal Task<IReadOnlyList<string>>? FieldCheck { get; init; }

    /// <summary>Gets the warnings with those of a finished field check, which quote names from events.</summary>
    internal IEnumerable<string> AllWarnings => Warnings.Concat(FieldCheck is { IsCompletedSuccessfully: true } done ? done.Result : []);

    internal string Number => Table?.Number ?? Text.Count(Total);

    internal bool IsEmpty => (Table?.Rows.Count ?? Total) == 0;

    internal long Total => (long)Series.SelectMany(series => series.Points).Sum(point => point.Value);

    /// <summary>Arranges counts for a chart, and links each mark to what it counts.</summary>
    /// <param name="panel">The panel.</param>
    /// <param name="axis">Its intervals.</param>
    /// <param name="tally">The counts.</param>
    /// <param name="linkTo">Returns the URL for a further condition and a part of the range, each of which may be missing.</param>
    internal static PanelResult Of(Panel panel, TimeAxis axis, Tally tally, Func<string?, SearchSpan?, string> linkTo)
    {
        var hasTwin = Conditions.TwinsIn(panel.Count == PanelCount.Alarms ? [] : tally.Cells.Select(cell => cell.Value).OfType<string>());
        var hasField = !panel.IsOverTime && panel.Field.Length > 0 ? $"exists {panel.Field}" : null;
        var top = tally.Cells.Where(cell => cell.Value is not null).AggregateBy(cell => cell.Value!, 0L, (sum, cell) => sum + cell.Count)
            .OrderByDescending(one => one.Value).ThenBy(one => one.Key, StringComparer.Ordinal)
            .Take(panel.Limit).Select(one => one.Key).ToList();
        var cells = tally.Cells.ToLookup(cell => top.Contains(cell.Value!) ? cell.Value : null);
        List<(string Name, string? Where, IEnumerable<Cell> Cells)> groups =
            [.. top.Select(value => (value, Conditions.Equal(panel.Field, value, hasTwin(value)), cells[value]))];
        var hasRest = panel.IsOverTime || panel.Chart == PanelChart.Pie;
        if (hasRest && cells[null].Any(cell => cell.Count > 0))
        {
            var rest = top.Count == 0 ? null : $"not ({string.Join(" or ", groups.Select(group => group.Where))})";
            groups.Add((panel.Field.Length == 0 ? panel.Unit : "(other)", Conditions.And(hasField, rest), cells[null]));
        }

        var number = panel.Field.Length > 0 ? tally.Distinct : tally.Cells.Sum(cell => cell.Count);
        IEnumerable<ChartPoint> points = panel.Chart == PanelChart.Number
            ? [new(panel.Unit, number, linkTo(hasField, null))]
            : groups.Select(group => new ChartPoint(group.Name, group.Cells.Sum(cell => cell.Count), linkTo(group.Where, null)));
        return new(
            null,
            panel.IsOverTime
                ? [.. groups.Select(group => new ChartSeries(group.Name, [.. OverTime(group.Where, group.Cells)]))]
                : [new(panel.Unit, [.. points])])
        {
            Link = linkTo(hasField, null),
            Caption = panel.Chart is PanelChart.Bars or PanelChart.Table && tally.Distinct > top.Count
                ? $"Top {Text.Count(top.Count)} of {Text.Count(tally.Distinct)}"
                : panel.IsOverTime && top is [var only] && groups.Count == 1 ? $"Only {Text.Safe(only)}" // One series has no legend.
                : null,
        };

        IEnumerable<ChartPoint> OverTime(string? also, IEnumerable<Cell> own)
        {
            var counts = own.ToLookup(cell => axis.StartOf(DateTimeOffset.FromUnixTimeSeconds(cell.Time)), cell => cell.Count);
            foreach (var (start, part, _) in axis.Intervals)
            {
                var count = counts[start].Sum();
                yield return new(Text.DateClock(start), count, count == 0 ? null : linkTo(also, part), start);
            }
        }
    }
}
