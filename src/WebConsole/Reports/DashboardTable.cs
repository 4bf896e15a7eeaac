using System.Globalization;

namespace Massif.WebConsole.Reports;

/// <summary>Puts the panels of a dashboard into one table, with a row for each value.</summary>
internal static class DashboardTable
{
    private const int MaxRows = 100_000;

    public static ReportTable Of(DashboardReport report)
    {
        var table = new ReportTable(["panel", "row", "column", "value"], MaxRows);
        foreach (var (panel, result) in report.Dashboard.Panels.Zip(report.Results))
        {
            foreach (var (row, column, value) in ValuesOf(result)) table.Add([[new(panel.Title), new(row), new(column), value]]);
        }

        return table;
    }

    private static IEnumerable<(string Row, string Column, ReportCell Value)> ValuesOf(PanelResult result) => result switch
    {
        { Error: { } error } => [("", "error", new(error))],
        { Table: { } table } => table.Rows.SelectMany((row, index) =>
            table.Columns.Select(column => (Plain(index + 1), column.Name, SearchReport.CellOf(row, column.Name)))),
        _ => result.Series.SelectMany(series =>
            series.Points.Select(point => (point.Label, series.Name, new ReportCell(Plain(point.Value), IsNumber: true)))),
    };

    private static string Plain(double number) => number.ToString(CultureInfo.InvariantCulture);
}
