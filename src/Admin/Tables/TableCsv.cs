using System.Text;
using Massif.Configuration;

namespace Massif.Admin;

/// <summary>The rows of a CSV file as spreadsheets save it. It detects the delimiter and the header.</summary>
internal sealed class TableCsv
{
    private const int TitleRowsMax = 20;

    /// <summary>Finds the header, which is the widest of the first rows that name the key. Without a key, it reads a list.</summary>
    /// <exception cref="FormatException">The file is no text, or has no such header.</exception>
    public TableCsv(ReadOnlySpan<byte> content, string? key, Encoding? encoding)
    {
        var text = Decode(content, encoding);
        if (key is null)
        {
            (Header, Rows) = KeyList.Read(text);
            return;
        }

        var candidates = Csv.FirstRowsOf(new StringReader(text)).Take(TitleRowsMax).ToList();
        if (candidates.Count == 0) throw new FormatException("it is empty");
        var named = candidates.FindAll(row => IndexOf(key, row.Cells) >= 0);
        if (named.Count == 0)
        {
            var widest = candidates.MaxBy(WidthOf)!;
            var columns = string.Join(", ", widest.Cells.Where(cell => cell.Length > 0).Take(TitleRowsMax).Select(Quoted));
            var remedy = widest.Raw.Mentions(key) ? "; if the delimiter is another, name it in a first line such as sep=;" : "";
            throw new FormatException($"it has no column '{key}'; its columns are {columns}{remedy}");
        }

        Header = named.MaxBy(WidthOf)!;
        KeyIndex = IndexOf(key, Header.Cells);
        TitleRows = candidates.Count(row => row.Line < Header.Line);
        Rows = Csv.RowsOf(new StringReader(text), Delimiter).Where(row => row.Line > Header.Line && !row.Cells.SequenceEqual(Header.Cells));

        static int WidthOf(CsvRow row) => row.Cells.Count(cell => cell.Length > 0);
    }

    public string Delimiter => Header.Delimiter;

    public CsvRow Header { get; }

    public int KeyIndex { get; }

    /// <summary>Gets the number of rows above the header.</summary>
    public int TitleRows { get; }

    /// <summary>Gets the rows below the header, without repetitions of it. They can be read once.</summary>
    public IEnumerable<CsvRow> Rows { get; }

    /// <summary>Returns the start of a cell, for a message.</summary>
    public static string Quoted(string cell) => cell.Length > 60 ? $"'{cell[..60]}...'" : $"'{cell}'";

    private static int IndexOf(string key, string[] cells) => Array.IndexOf(cells, key.Trim()) is >= 0 and var exact
        ? exact
        : Array.FindIndex(cells, cell => cell.Equals(key.Trim(), StringComparison.OrdinalIgnoreCase));

    private static string Decode(ReadOnlySpan<byte> content, Encoding? encoding)
    {
        if (content is [0x1F, 0x8B, ..] or [(byte)'P', (byte)'K', 3, 4, ..] or [0xD0, 0xCF, 0x11, 0xE0, ..])
            throw new FormatException("it is a compressed file or a workbook; unpack it, or save it as CSV");
        try
        {
            var text = TextEncodings.Decode(content.ToArray(), encoding ?? TextEncodings.StrictUtf8);
            return text.Contains('\0', StringComparison.Ordinal)
                ? throw new FormatException($"it has NUL bytes, so it is damaged or not UTF-8; {TextEncodings.Remedy}")
                : text.Replace("\uFEFF", "", StringComparison.Ordinal);
        }
        catch (DecoderFallbackException invalid)
        {
            throw new FormatException($"it is not UTF-8; {TextEncodings.Remedy}", invalid);
        }
    }
}
