namespace Massif.WebConsole.Search.Pages;

/// <summary>The ways in which the search page can show the result of a query with stages.</summary>
public sealed class ResultViews
{
    private readonly Dictionary<PanelChart, ResultChart> _charts = [];

    internal ResultViews(ResultTable table, SearchSpan span)
    {
        Table = table;
        if (table.Rows.Count == 0) return;
        if (ResultChart.DefaultFor(table) != ChartKind.Lines)
        {
            _charts[PanelChart.Bars] = ResultChart.Of(table, ChartKind.Bars, span, ResultChart.MaxBars);
            return;
        }

        _charts[PanelChart.Lines] = ResultChart.Of(table, ChartKind.Lines, span, ResultChart.MaxSeries);
        _charts[PanelChart.Columns] = ResultChart.Of(table, ChartKind.Columns, span, ResultChart.MaxSeries);
    }

    internal ResultTable Table { get; }

    /// <summary>Gets the views that suit the result besides the table, the best first.</summary>
    internal IEnumerable<PanelChart> Suitable => IsNumber ? [PanelChart.Number] : _charts.Keys.Where(view => ChartFor(view) is not null);

    private bool IsNumber => Table is { Rows.Count: 1, Number: not null };

    /// <summary>Returns the view that the URL names if it suits the result, and otherwise the default.</summary>
    internal PanelChart Choose(string? name) =>
        Enum.TryParse<PanelChart>(name, ignoreCase: true, out var view) && Suitable.Append(PanelChart.Table).Contains(view) ? view
        : IsNumber || ResultChart.DefaultFor(Table) is not null ? Suitable.FirstOrDefault(PanelChart.Table)
        : PanelChart.Table;

    internal ChartData? ChartFor(PanelChart view) => _charts.GetValueOrDefault(view)?.Data;

    /// <summary>Returns the notes of the result and its chart, or on why a timechart is not drawn.</summary>
    internal IEnumerable<string> NotesFor(PanelChart view) =>
        Table.Notes.Concat(_charts.GetValueOrDefault(Suitable.Any() ? view : PanelChart.Lines)?.Notes ?? []);
}
