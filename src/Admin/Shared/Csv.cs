using System.Text;
using System.Text.RegularExpressions;
using CsvHelper;

namespace Massif.Admin;

/// <summary>A row of a CSV file, with the lines on which it begins and ends.</summary>
internal sealed record CsvRow(int Line, int LastLine, string[] Cells, string Raw, string Delimiter)
{
    /// <summary>Gets whether a quote is not closed. One inside a cell without quotes, as in 24" monitor, is only a character.</summary>
    public bool HasOpenQuote => Raw.AsSpan().Count('"') % 2 == 1
        && (Raw.AsSpan().Trim().Contains('\n') || !Cells.Any(cell => cell.Contains('"', StringComparison.Ordinal)));
}

/// <summary>Reads CSV as spreadsheets and feeds write it.</summary>
internal static partial class Csv
{
    /// <summary>The possible delimiters. Of equally frequent ones, the first wins.</summary>
    public const string Delimiters = "\t;,|";

    private const int RowLengthMax = 64 * 1024;

    private static readonly CsvReaderOptions Options = new()
    {
        HasHeader = false,
        DetectSeparatorHint = false,
        SeparatorCandidates = Delimiters,
        TrackLineNumbers = true,
        TrimWhitespace = true,
        WhitespaceCharacters = " ",
    };

    /// <summary>Returns the delimiter that these rows have most regularly; a comma if there is none.</summary>
    public static string DelimiterOf(params IEnumerable<string> rows)
    {
        // Commas are common inside values, and tabs are not.
        string[] sample = [.. rows];
        if (sample.Length > 0 && sample.All(row => Read(new StringReader(row), "\t").Any(read => read.Cells.Length > 1))) return "\t";
        using var csv = CsvReader.FromText(string.Join('\n', sample), Options);
        return csv.Separator is not '\t' and var found ? $"{found}" : ",";
    }

    /// <summary>Returns the rows of a text as they are, and disposes it. A stray quote is taken for a character.</summary>
    /// <exception cref="CsvFormatException">A row has more than <paramref name="bytesMax"/> bytes.</exception>
    public static IEnumerable<CsvRow> Read(TextReader text, string delimiter, int? bytesMax = null)
    {
        using var csv = CsvReader.Create(text, Options with { Separator = delimiter[0], MaxRecordSize = bytesMax });
        while (csv.Read())
        {
            var (line, raw) = ((int)csv.LineNumber, csv.Current.ToString());
            yield return new(line, line + LineBreak().Count(raw.AsSpan().TrimEnd()), csv.Current.ToArray(), raw, delimiter);
        }
    }

    /// <summary>Returns the rows of a text that have a value, with trimmed cells, and disposes it.</summary>
    public static IEnumerable<CsvRow> RowsOf(TextReader text, string delimiter, int columnsMax = int.MaxValue)
    {
        foreach (var row in Read(text, delimiter))
        {
            if (row.Cells.Length > columnsMax) throw new FormatException($"line {row.Line} has more than {columnsMax:N0} columns");
            var cells = Array.ConvertAll(row.Cells, cell => cell.Trim());
            if (cells.Any(cell => cell.Length > 0)) yield return row with { Cells = cells };
        }
    }

    /// <summary>Returns the rows among which a header can be found, and reads no further than the current one.</summary>
    /// <remarks>Titles and comments lack the delimiter, so each row gets its own, unless Excel's <c>sep=</c> line names it.</remarks>
    public static IEnumerable<CsvRow> FirstRowsOf(TextReader text)
    {
        string? declared = null;
        for (var line = 1; ReadRow(text) is { } raw; line += raw.AsSpan().Count('\n') + 1)
        {
            if (line == 1 && SeparatorLine().Match(raw) is { Success: true } found)
                declared = found.Groups[1].Value;
            else if (RowsOf(new StringReader(raw), declared ?? DelimiterOf(raw)).FirstOrDefault() is { } row)
                yield return row with { Line = line, LastLine = line + row.LastLine - 1 };
        }
    }

    [GeneratedRegex("""\A"?sep=([\t -!#-~])"?[,; \t]*\z""", RegexOptions.IgnoreCase)]
    private static partial Regex SeparatorLine();

    [GeneratedRegex(@"\r\n?|\n")]
    private static partial Regex LineBreak();

    // A quoted cell can wrap.
    private static string? ReadRow(TextReader text)
    {
        var (row, isQuoted, canOpen) = (new StringBuilder(), false, true);
        while (row.Length < RowLengthMax)
        {
            var next = text.Read();
            if (next < 0) return row.Length > 0 ? row.ToString() : null;
            if (next == '\r' && text.Peek() == '\n') continue;
            if (next is '\r' or '\n' && !isQuoted) break;
            var isMark = next == '"' && (isQuoted || canOpen);
            isQuoted ^= isMark;
            if (next != ' ') canOpen = isMark || Delimiters.Contains((char)next, StringComparison.Ordinal);
            row.Append(next == '\r' ? '\n' : (char)next);
        }

        return row.ToString();
    }
}
