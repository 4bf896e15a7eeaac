using System.Text.RegularExpressions;
using Massif.Query.Intel;
using static Massif.Admin.IndicatorLines;

namespace Massif.Admin;

/// <summary>Reads indicators from CSV. It detects the delimiter and the header.</summary>
internal static class IndicatorCsv
{
    private const int SampleRows = 200, ColumnsMax = 10_000;

    private static readonly Regex RangeNames = new(@"^(ip|range)?(start|first|from|begin)(ip|address)? (ip|range)?(end|last|to)");

    /// <summary>Returns whether a text such as <c>source.ip</c> names a column, although it looks like a domain.</summary>
    public static bool IsDottedTitle(string text) => text.Split('.', 3) is ["source" or "destination", "ip" or "url" or "fqdn" or "domain"];

    /// <summary>Reads the file; false if it has neither several columns nor a header.</summary>
    /// <exception cref="FormatException">The file is damaged, or the column is ambiguous.</exception>
    public static bool TryRead(Func<TextReader> open, string? column, IndicatorImport import)
    {
        var delimiter = DelimiterOf(open, column);
        var (data, header, isNamed) = Inspect(RowsOf(open, delimiter).Take(SampleRows).ToList(), column);
        if (column is null && !isNamed && (data.Exists(row => row.Cells.Length < 2) || data.TrueForAll(row => row.IsPlain))) return false;
        var columns = (header?.Cells ?? []).Select((title, i) => new IndicatorColumn(title, i + 1)).ToList();
        var range = columns.Zip(columns.Skip(1), (one, next) => $"{one.Name} {next.Name}").ToList().FindIndex(RangeNames.IsMatch);
        // DShield's list has no header.
        if (header is null && data.TrueForAll(row => row.Cells is [[.., '0'], [.., '.', '2', '5', '5'], ..])) range = 0;
        if (range >= 0) column ??= $"{range + 1}";
        var rows = RowsOf(open, delimiter).Where(row => row.Line > (header?.Line ?? 0) && !row.IsComment);
        IndicatorRecords.Read("CSV, column", rows.Select(RecordOf), column, import);
        return true;

        IndicatorRecord RecordOf(Row row)
        {
            if (row.IsUnclosed) throw new FormatException($"line {row.Line}: a quote is not closed");
            var cells = header?.Cells.Length == 1 && row.IsUrl ? WordsOf(row.Raw) : [.. row.Cells];
            if (isNamed && cells.Skip(header!.Cells.Length).Any(cell => cell != "") && !row.Raw.Mentions("\"") && row.Raw.Mentions("://"))
                throw new FormatException($"line {row.Line} has more columns than the header; quote a URL that contains the delimiter");
            if (range >= 0 && range + 1 < cells.Length) cells[range] += $"-{cells[range + 1]}";
            while (columns.Count < cells.Length) columns.Add(new("", columns.Count + 1));
            return new(row.Line, [.. columns.Zip(cells)]);
        }
    }

    /// <summary>Returns the delimiter of the header, or else that of the rows with indicators.</summary>
    private static string DelimiterOf(Func<TextReader> open, string? column)
    {
        using var text = open();
        var rows = Csv.FirstRowsOf(text).Take(SampleRows).Where(row => !new Row(row).IsComment).ToList();
        return rows.TakeWhile(row => !IsData(row)).LastOrDefault(row => row.Cells.Length > 1 && IsHeader(row.Cells, column))?.Delimiter
            ?? Csv.DelimiterOf(rows.Where(IsData).Select(row => row.Raw));

        static bool IsData(CsvRow row) => new Row(row with { Cells = row.Raw.Split([.. Csv.Delimiters]) }).HasIndicator;
    }

    private static bool IsHeader(string[] cells, string? column) => cells.Select(title => new IndicatorColumn(title))
        .Any(one => one.IsKnown || one.Name == "email" || one.IsCalled(column?.Split(',')[0] ?? ""));

    private static (List<Row> Data, Row? Header, bool IsNamed) Inspect(List<Row> rows, string? column)
    {
        var (data, titles) = (rows.FindAll(row => row.HasIndicator), rows.TakeWhile(row => !row.HasIndicator).ToList());
        var width = data.Select(row => row.Cells.Length).DefaultIfEmpty().Min();
        // Some feeds put the header into a comment.
        var named = titles.FindLast(row => (!row.IsComment || (width > 1 && row.Cells.Length == data[0].Cells.Length))
            && IsHeader(row.Cells, column));
        return (data, named ?? titles.Find(row => !row.IsComment && row.Cells.Length >= width), named is not null);
    }

    private static IEnumerable<Row> RowsOf(Func<TextReader> open, string delimiter)
    {
        // Each enumeration opens the text again.
        foreach (var row in Csv.RowsOf(open(), delimiter, ColumnsMax)) yield return new(row);
    }

    private sealed class Row(CsvRow row)
    {
        public int Line => row.Line;

        public string[] Cells => row.Cells;

        public string Raw => row.Raw;

        public bool IsComment => Raw.TrimStart() is ['#', ..] or [';', ' ', ..] or ['/', '/', ..];

        public bool HasIndicator => !IsComment && Cells.Any(cell => IndicatorImport.TypeOf(cell) is not null) && !Cells.Any(IsDottedTitle);

        /// <summary>Gets whether the whole line is one URL, which can contain the delimiter.</summary>
        public bool IsUrl => WordsOf(Raw) is [var word] && !HasQuote(word) && IndicatorImport.TypeOf(Cells[0]) == IndicatorType.Url
            && IndicatorImport.IsIndicator(word[..Math.Min(word.Length, Indicator.KeyBytesMax / 2)]);

        /// <summary>Gets whether it is one indicator with an optional comment, or a line of a hosts file.</summary>
        public bool IsPlain => WordsOf(Raw) is var words && (IsHostsEntry(words) || words.SequenceEqual([Cells[0]]) || IsUrl);

        public bool IsUnclosed => row.HasOpenQuote;

        private static bool HasQuote(string cell) => cell.Contains('"', StringComparison.Ordinal);
    }
}
