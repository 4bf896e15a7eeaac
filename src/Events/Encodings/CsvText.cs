using System.Text;

namespace Massif.Events;

/// <summary>Keeps untrusted text in a CSV file from becoming a formula in a spreadsheet (OWASP, "CSV Injection").</summary>
/// <remarks>
/// Quoting is not enough. A spreadsheet that splits at semicolons does not see the quotes of a comma-separated file as quotes, so a cell
/// can start after any semicolon. Tabs are escaped like other control characters, so they never separate cells.
/// </remarks>
public static class CsvText
{
    /// <summary>Returns a value as one cell: printable, guarded against formulas, and quoted if necessary (RFC 4180).</summary>
    public static string Cell(string text)
    {
        var safe = Guard(text is ['\t' or '\r', ..] ? $"'{text}" : text, guardStart: true);
        return safe.AsSpan().ContainsAny(",\"") ? $"\"{safe.Replace("\"", "\"\"", StringComparison.Ordinal)}\"" : safe;
    }

    /// <summary>Escapes control characters, and inserts an apostrophe after each semicolon that is followed by a formula.</summary>
    /// <param name="text">A value, or a line of a CSV file.</param>
    /// <param name="guardStart">Whether a formula at the start of the text also gets an apostrophe.</param>
    public static string Guard(string text, bool guardStart)
    {
        var printable = EventText.Printable(text);
        var guarded = new StringBuilder(printable.Length);
        foreach (var range in printable.AsSpan().Split(';'))
        {
            var isFirst = range.Start.Value == 0;
            var part = printable.AsSpan(range);
            if (!isFirst) guarded.Append(';');
            // Spreadsheets can strip spaces and quotes before they look at a cell.
            if ((guardStart || !isFirst) && part.TrimStart(" \"") is ['=' or '+' or '-' or '@', ..]) guarded.Append('\'');
            guarded.Append(part);
        }

        return guarded.ToString();
    }
}
