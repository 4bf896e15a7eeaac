using System.Text;
using Massif.Events;

namespace Massif.WebConsole.Reports;

/// <summary>A value in a report. Only the cores' numbers are exempt from the guard against formulas, which would change -1.</summary>
/// <param name="Value">The text.</param>
/// <param name="IsNumber">Whether it is a JSON number.</param>
public readonly record struct ReportCell(string Value, bool IsNumber = false);

/// <summary>The rows of a report, up to its limits.</summary>
/// <param name="columns">The headings.</param>
/// <param name="maxRows">The most rows.</param>
public sealed class ReportTable(IReadOnlyList<string> columns, int maxRows)
{
    // With its markup and in base64, a report stays below the 10 MB that Postfix accepts by default.
    private const int MaxBytes = 5 << 20, MarkupBytesOfCell = 9, BytesOfEscape = 10;

    private readonly List<ReportCell[]> _rows = [];
    private long _bytes;

    internal IReadOnlyList<string> Columns => columns;

    internal IReadOnlyList<ReportCell[]> Rows => _rows;

    /// <summary>Gets or sets whether rows were left out.</summary>
    internal bool IsTruncated { get; set; }

    /// <summary>Gets the sentence that says so; nothing if all rows are there.</summary>
    internal IEnumerable<string> Notes => IsTruncated
        ? [$"The report is truncated after row {Text.Count(_rows.Count)}. {Advice}"]
        : [];

    /// <summary>Gets whether each row is an event, rather than a summary.</summary>
    internal bool HasEvents { get; init; }

    private string Advice => HasEvents ? "Narrow the search, or summarize it with the stats stage." : "Narrow the search or the period.";

    /// <summary>Adds rows until the table is full.</summary>
    internal void Add(IEnumerable<ReportCell[]> rows)
    {
        foreach (var row in rows)
        {
            _bytes += row.Sum(cell => MarkupBytesOfCell + EncodedLength(Text.Safe(cell.Value)));
            IsTruncated |= _rows.Count == maxRows || _bytes > MaxBytes;
            if (IsTruncated) return;
            _rows.Add(row);
        }
    }

    internal string ToCsv()
    {
        var csv = new StringBuilder().AppendJoin(',', columns.Select(CsvText.Cell)).Append('\n');
        foreach (var row in _rows) csv.AppendJoin(',', row.Select(one => one.IsNumber ? one.Value : CsvText.Cell(one.Value))).Append('\n');
        return csv.ToString();
    }

    // An upper bound for both formats.
    private static long EncodedLength(string text) =>
        text.Sum(letter => letter is > '~' or '<' or '>' or '&' or '"' or '\'' or '+' or ';' ? BytesOfEscape : 1L);
}
