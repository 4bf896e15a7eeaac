using System.Text;
using System.Text.RegularExpressions;
using Massif.Query.Tables;

namespace Massif.Admin;

/// <summary>Makes a lookup table of a CSV file or a list of keys, or names the lines that prevent it.</summary>
internal sealed partial class TableImport
{
    /// <summary>The largest file. UTF-16 and quotes make it larger than its table.</summary>
    public const int FileBytesMax = 4 * LookupTable.BytesMax;

    private const int ErrorsShown = 10, LinesShown = 10;

    private readonly TableCsv _csv;
    private readonly int[] _columns; // The indexes of the named columns, the key first.
    private readonly List<string[]> _rows = [];
    private readonly OrderedDictionary<(string? Network, string? Text), (string Key, List<int> Lines)> _linesOfKeys = [];
    private readonly List<string> _errors = [];
    private readonly List<string> _notes = [];

    /// <summary>Reads a file. It is a <see cref="KeyList"/> if <paramref name="key"/> is null.</summary>
    /// <exception cref="FormatException">It is no valid table. The message has a line for each cause.</exception>
    public TableImport(string name, ReadOnlySpan<byte> content, string? key, Encoding? encoding = null)
    {
        _csv = new(content, key, encoding);
        var header = _csv.Header.Cells;
        var others = Enumerable.Range(0, header.Length).Where(index => index != _csv.KeyIndex && header[index].Length > 0);
        _columns = [_csv.KeyIndex, .. others];
        if (_columns.Length > LookupTable.ColumnsMax) throw new FormatException($"a table can have {LookupTable.ColumnsMax} columns");
        if (_csv.TitleRows > 0) _notes.Add($"The header is on line {_csv.Header.Line}. The lines above it were left out.");
        if (_columns.Length == 1 && key is not null) _notes.Add("The file has no column besides the key, so lookup adds nothing.");
        ReadRows();
        NoteDoubtfulKeys();
        for (var column = 1; column < _columns.Length; column++) ReadFormattedNumbers(column);
        Table = LookupTable.Create(name, [.. _columns.Select(NameOf)], _rows);
    }

    public LookupTable Table { get; }

    /// <summary>Gets what was guessed or left out.</summary>
    public IReadOnlyList<string> Notes => _notes;

    [GeneratedRegex(@"\A-?[0-9]+(,[0-9]+)?\z")]
    private static partial Regex WithDecimalComma();

    [GeneratedRegex(@"\A[-+(]?\p{Sc}?\s?[0-9][0-9.,'\s]*[%\p{Sc}]?\)?\z")]
    private static partial Regex FormattedNumber();

    [GeneratedRegex(@"\A[-+]?[0-9.]+\z")]
    private static partial Regex DigitsAndPoints();

    [GeneratedRegex(@"\A-?[1-9][0-9]{0,2}\.[0-9]{3}\z")]
    private static partial Regex WithThousandsPoint();

    // A range, a mask, or a prefix that is too long.
    [GeneratedRegex(@"\A([0-9]+(\.[0-9]+){3}|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:]*)(\s*/\s*|\s*-\s*|\s+)[0-9][0-9A-Fa-f.:]*\z")]
    private static partial Regex AddressesAsText();

    // A header can wrap in its cell.
    private string NameOf(int index) => _csv.Header.Cells[index].Replace('\n', ' ');

    private void ReadRows()
    {
        foreach (var row in _csv.Rows)
        {
            if (_rows.Count + _errors.Count >= LookupTable.RowsMax)
                throw new FormatException($"a table can have {LookupTable.RowsMax} rows");
            if (ErrorIn(row) is { } error) _errors.Add($"line {row.Line}: {error}");
            else Add(row);
        }

        foreach (var (key, lines) in _linesOfKeys.Values.Where(one => one.Lines.Count > 1))
        {
            var shown = string.Join(", ", lines.Take(LinesShown)) + (lines.Count > LinesShown ? ", ..." : "");
            _errors.Add($"duplicate key {TableCsv.Quoted(key)} on lines {shown}");
        }

        var more = _errors.Count > ErrorsShown ? $"\nand {_errors.Count - ErrorsShown:N0} more errors" : "";
        if (_errors.Count > 0) throw new FormatException(string.Join('\n', _errors.Take(ErrorsShown)) + more);
        // A failed export must not empty a table.
        if (_rows.Count == 0) throw new FormatException("it has no rows; to clear a table, remove it");
    }

    private string? ErrorIn(CsvRow row)
    {
        if (row.HasOpenQuote) return "a quote is not closed";
        if (row.Cells.Skip(_csv.Header.Cells.Length).Any(cell => cell.Length > 0))
            return "it has more columns than the header; quote a value that contains the delimiter";
        if (row.Cells.ElementAtOrDefault(_csv.KeyIndex) is null or "") return $"the key {TableCsv.Quoted(NameOf(_csv.KeyIndex))} is empty";
        return row.Cells.Any(cell => Encoding.UTF8.GetByteCount(cell) > LookupTable.CellBytesMax)
            ? $"a cell can have {LookupTable.CellBytesMax} bytes"
            : null;
    }

    private void Add(CsvRow row)
    {
        var header = _csv.Header.Cells;
        for (var index = 0; index < Math.Min(header.Length, row.Cells.Length); index++)
            if (header[index].Length == 0 && row.Cells[index].Length > 0) NoteOnce($"Column {index + 1} has no name, and was left out.");
        // Excel omits the delimiters of empty cells at the end of some rows, but so does a file that was cut off.
        if (row.Cells.Length <= _columns.Max()) NoteOnce("Some rows have fewer columns than the header. Check that the file is complete.");
        var cells = Array.ConvertAll(_columns, index => row.Cells.ElementAtOrDefault(index) ?? "");
        _rows.Add(cells);
        var network = LookupTable.NetworkOf(cells[0]);
        var meaning = (network, network is null ? cells[0] : null);
        _linesOfKeys.TryAdd(meaning, (cells[0], []));
        _linesOfKeys[meaning].Lines.Add(row.Line);
    }

    private void NoteDoubtfulKeys()
    {
        var texts = _linesOfKeys.Keys.Select(key => key.Text).OfType<string>().ToList();
        if (texts.GroupBy(LookupTable.LooseFormOf).FirstOrDefault(same => same.Count() > 1)?.ToList() is [var one, var other, ..])
            _notes.Add($"One value can match both {TableCsv.Quoted(one)} and {TableCsv.Quoted(other)}. The row in its own spelling wins.");
        if (texts.Find(key => key.Contains('*', StringComparison.Ordinal)) is { } pattern)
            _notes.Add($"Keys such as {TableCsv.Quoted(pattern)} match only a literal asterisk. A table has no wildcards.");
        if (texts.Find(AddressesAsText().IsMatch) is { } range)
            _notes.Add($"Keys such as {TableCsv.Quoted(range)} are text, and match no address. Write networks like 192.0.2.0/24.");
    }

    private void NoteOnce(string note)
    {
        if (!_notes.Contains(note)) _notes.Add(note);
    }

    /// <summary>Spreadsheets separate with semicolons where the comma is the decimal sign. Other formats are ambiguous.</summary>
    private void ReadFormattedNumbers(int column)
    {
        var values = _rows.Select(row => row[column]).Where(cell => cell.Length > 0).ToList();
        if (!values.TrueForAll(FormattedNumber().IsMatch)) return;
        var name = TableCsv.Quoted(NameOf(_columns[column]));
        if (_csv.Delimiter == ";" && values.Find(WithThousandsPoint().IsMatch) is { } ambiguous)
            _notes.Add($"In the column {name}, the point in values such as '{ambiguous}' is a decimal point, and separates no thousands.");
        if (values.Find(cell => !DigitsAndPoints().IsMatch(cell)) is not { } example) return;
        if (_csv.Delimiter == ";" && values.TrueForAll(WithDecimalComma().IsMatch))
        {
            foreach (var row in _rows) row[column] = row[column].Replace(',', '.');
            _notes.Add($"In the column {name}, the comma in values such as {TableCsv.Quoted(example)} was read as a decimal point.");
        }
        else
        {
            _notes.Add($"In the column {name}, values such as {TableCsv.Quoted(example)} are text. Write numbers like 1234.5.");
        }
    }
}
