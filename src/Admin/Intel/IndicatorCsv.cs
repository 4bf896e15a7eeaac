using System.Globalization;
using System.Text.RegularExpressions;
using CsvHelper;
using CsvHelper.Configuration;
using Massif.Query.Intel;
using static Massif.Admin.IndicatorLines;

namespace Massif.Admin;

/// <summary>Reads indicators from CSV. It detects the delimiter and the header.</summary>
internal static class IndicatorCsv
{
    private const int SampleRows = 200, ColumnsMax = 10_000;

    private static readonly string[] Delimiters = [",", ";", "\t", "|"];
    private static readonly Regex RangeNames = new(@"^(ip|range)?(start|first|from|begin)(ip|address)? (ip|range)?(end|last|to)");

    /// <summary>Returns whether a text such as <c>source.ip</c> names a column, although it looks like a domain.</summary>
    public static bool IsDottedTitle(string text) => text.Split('.', 3) is ["source" or "destination", "ip" or "url" or "fqdn" or "domain"];

    /// <summary>Reads the file; false if it has neither several columns nor a header.</summary>
    /// <exception cref="FormatException">The file is damaged, or the column is ambiguous.</exception>
    public static bool TryRead(Func<TextReader> open, string? column, IndicatorImport import)
    {
        var (delimiter, data, header, isNamed) = Delimiters.Select(one => Inspect(open, one, column)).MaxBy(one => (
            one is { IsNamed: true, Header.Cells.Length: > 1 }, one.Data.Count(row => row.Cells.Length > 1), one.Delimiter == "\t",
            one.Data.Sum(row => row.Cells.Length)))!;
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
            var cells = header?.Cells.Length == 1 && row.IsUrl ? WordsOf(row.Raw) : Array.ConvertAll(row.Cells, cell => cell.Trim());
            if (isNamed && cells.Skip(header!.Cells.Length).Any(cell => cell != "") && !row.Raw.Mentions("\"") && row.Raw.Mentions("://"))
                throw new FormatException($"line {row.Line} has more columns than the header; quote a URL that contains the delimiter");
            if (range >= 0 && range + 1 < cells.Length) cells[range] += $"-{cells[range + 1]}";
            while (columns.Count < cells.Length) columns.Add(new("", columns.Count + 1));
            return new(row.Line, [.. columns.Zip(cells)]);
        }
    }

    private static Sample Inspect(Func<TextReader> open, string delimiter, string? column)
    {
        var rows = RowsOf(open, delimiter).Take(SampleRows).ToList();
        var (data, titles) = (rows.FindAll(row => row.HasIndicator), rows.TakeWhile(row => !row.HasIndicator).ToList());
        var width = data.Select(row => row.Cells.Length).DefaultIfEmpty().Min();
        // Some feeds put the header into a comment.
        var named = titles.FindLast(row => (!row.IsComment || (width > 1 && row.Cells.Length == data[0].Cells.Length))
            && row.Cells.Select(title => new IndicatorColumn(title))
                .Any(one => one.IsKnown || one.Name == "email" || one.IsCalled(column?.Split(',')[0] ?? "")));
        return new(delimiter, data, named ?? titles.Find(row => !row.IsComment && row.Cells.Length >= width), named is not null);
    }

    private static IEnumerable<Row> RowsOf(Func<TextReader> open, string delimiter)
    {
        var options = new CsvConfiguration(CultureInfo.InvariantCulture)
        {
            Delimiter = delimiter,
            BadDataFound = null,
            IgnoreBlankLines = false,
            TrimOptions = TrimOptions.Trim,
            WhiteSpaceChars = [' '],
        };
        using var csv = new CsvParser(open(), options);
        for (var line = 1; csv.Read(); line = csv.RawRow + 1)
        {
            if (csv.Count > ColumnsMax) throw new FormatException($"line {line} has more than {ColumnsMax:N0} columns");
            if (csv.Record is { } cells && !cells.All(string.IsNullOrWhiteSpace)) yield return new(line, cells, csv.RawRecord);
        }
    }

    private sealed record Sample(string Delimiter, List<Row> Data, Row? Header, bool IsNamed);

    private sealed record Row(int Line, string[] Cells, string Raw)
    {
        public bool IsComment => Raw.TrimStart() is ['#', ..] or [';', ' ', ..] or ['/', '/', ..];

        public bool HasIndicator => !IsComment && Cells.Any(cell => IndicatorImport.TypeOf(cell) is not null) && !Cells.Any(IsDottedTitle);

        /// <summary>Gets whether the whole line is one URL, which can contain the delimiter.</summary>
        public bool IsUrl => WordsOf(Raw) is [var word] && !HasQuote(word) && IndicatorImport.TypeOf(Cells[0]) == IndicatorType.Url
            && IndicatorImport.IsIndicator(word[..Math.Min(word.Length, Indicator.KeyBytesMax / 2)]);

        /// <summary>Gets whether it is one indicator with an optional comment, or a line of a hosts file.</summary>
        public bool IsPlain => WordsOf(Raw) is var words && (IsHostsEntry(words) || words.SequenceEqual([Cells[0]]) || IsUrl);

        public bool IsUnclosed => Raw.AsSpan().Count('"') % 2 == 1 && (Raw.AsSpan().Trim().Contains('\n') || !Cells.Any(HasQuote));

        private static bool HasQuote(string cell) => cell.Contains('"', StringComparison.Ordinal);
    }
}
