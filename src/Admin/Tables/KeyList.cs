namespace Massif.Admin;

/// <summary>Reads a file without a header: one key on each line, or Wazuh's <c>key:value</c>.</summary>
internal static class KeyList
{
    /// <summary>Returns the header, which is <c>key</c> and perhaps <c>value</c>, and the rows without repetitions.</summary>
    /// <exception cref="FormatException">The file seems to be CSV, or mixes both forms.</exception>
    public static (CsvRow Header, List<CsvRow> Rows) Read(string text)
    {
        var rows = new List<CsvRow>();
        using var lines = new StringReader(text);
        for (var number = 1; lines.ReadLine()?.Trim() is { } line; number++)
        {
            if (line is "" or ['#', ..]) continue;
            if (rows.Count > Query.Tables.LookupTable.RowsMax) break; // The importer names the limit.
            var cells = CellsOf(line, number);
            if (rows is [var first, ..] && first.Cells.Length != cells.Length)
            {
                throw new FormatException(
                    $"only one of the lines {first.Line} and {number} has the form key:value; quote a key that contains a colon");
            }

            rows.Add(new(number, number, cells, Raw: "", Delimiter: ":"));
        }

        var hasValues = rows.Exists(row => row.Cells is [_, [_, ..]]);
        var header = new CsvRow(0, 0, hasValues ? ["key", "value"] : ["key"], Raw: "", Delimiter: ":");
        return (header, [.. rows.DistinctBy(row => string.Join('\n', row.Cells))]);
    }

    private static string[] CellsOf(string line, int number)
    {
        if (line is ['"', .. var inner, '"'] && !inner.Contains('"', StringComparison.Ordinal)) return [inner];
        var pair = CdbLine.Parse(line);
        if (line[0] == '"' ? pair is null : (pair?.Key ?? line).AsSpan().ContainsAny(Csv.Delimiters))
            throw new FormatException($"line {number} has several columns; name the key of a CSV file with --key, or quote the whole key");
        return pair is not null ? [pair.Key, pair.Value]
            : line[0] == ':' && !CdbLine.HasOwnColons(line) ? throw new FormatException($"line {number}: the key is empty")
            : [line];
    }
}
