using System.Buffers;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Unicode;
using Massif.Query.Intel;

namespace Massif.Query.Tables;

/// <summary>Rows of text, which <c>lookup</c> and <c>listed_in</c> find by their first column. Any thread can read it.</summary>
/// <remarks>
/// The content is the number of columns in one byte, their names, and then the rows in ascending order of their keys' bytes. Each name and
/// cell is UTF-8 followed by the byte 255, which UTF-8 never uses. Equal tables thus have equal bytes.
/// </remarks>
public sealed class LookupTable
{
    /// <summary>The most columns. Each takes one of the 128 slots of a search.</summary>
    public const int ColumnsMax = 64;

    /// <summary>The most rows. A core checks them all in one turn.</summary>
    public const int RowsMax = 250_000;

    /// <summary>The largest content. It is part of every checkpoint.</summary>
    public const int BytesMax = 16 * 1024 * 1024;

    /// <summary>The largest cell. A search copies it into every row that matches.</summary>
    public const int CellBytesMax = 4_096;

    /// <summary>The longest name of a column. Every listing of the tables has them all.</summary>
    public const int ColumnNameMax = 128;

    /// <summary>The name under which <c>lookup</c> reads the assets.</summary>
    public const string AssetsName = "assets";

    /// <summary>The number of hexadecimal digits in a revision.</summary>
    public const int RevisionLength = 32;

    private const byte CellEnd = 0xFF;

    private readonly byte[] _content;
    private readonly int[] _rowStarts;
    private readonly Lazy<TableKeys> _keys;

    private LookupTable(string name, byte[] content, ImmutableArray<string> columns, int[] rowStarts)
    {
        _content = content;
        _rowStarts = rowStarts;
        _keys = new(() => new(rowStarts.Select(at => Encoding.UTF8.GetString(ReadCell(content, ref at)))));
        Name = name;
        Columns = columns;
        Revision = Convert.ToHexStringLower(SHA256.HashData(content))[..RevisionLength];
    }

    /// <summary>Gets its name in searches.</summary>
    public string Name { get; }

    /// <summary>Gets the names of its columns. The first is the key.</summary>
    public ImmutableArray<string> Columns { get; }

    /// <summary>Gets the hash of its content.</summary>
    public string Revision { get; }

    /// <summary>Gets the number of rows.</summary>
    public int Count => _rowStarts.Length;

    /// <summary>Gets the bytes that are sent and stored.</summary>
    public ReadOnlySpan<byte> Content => _content;

    /// <summary>Gets the index of its keys, which the first search builds.</summary>
    internal TableKeys Keys => _keys.Value;

    /// <summary>Returns a text that is equal for the spellings of one address or network; null for any other key.</summary>
    public static string? NetworkOf(string key) => TableKeys.NetworkOf(key) is var (first, bits) ? $"{first:x}/{bits:x}" : null;

    /// <summary>Returns a text that is equal for keys that one value can match: in any letter case, or as a number.</summary>
    public static string LooseFormOf(string key) => IsValue.NumberOfLiteral(key) ?? WindowsNames.Fold(key);

    /// <summary>Returns why a text cannot name a table; null if it can.</summary>
    public static string? CheckName(string name)
    {
        if (name.Equals(AssetsName, StringComparison.OrdinalIgnoreCase)) return $"lookup already knows '{AssetsName}'; choose another name";
        if (name.Equals(IndicatorList.Any, StringComparison.OrdinalIgnoreCase))
            return $"lookup already knows '{IndicatorList.Any}', which stands for all indicator lists; choose another name";
        return IndicatorList.CheckName(name) is null
            ? null
            : "a table name has 1 to 64 letters, digits, '-', '_' and '.', and begins with a letter or digit";
    }

    /// <summary>Returns the error for a table with the name of an indicator list.</summary>
    public static string TakenByList(string name) => $"lookup already knows '{name}', which is an indicator list; choose another name";

    /// <summary>Returns an error for the first name after <c>lookup</c> that no table or list has; null if there is none.</summary>
    public static string? CheckKnown(IEnumerable<string> names, IReadOnlyCollection<string> tables, IReadOnlyCollection<string> lists)
    {
        if (names.Except(tables).Except(lists).FirstOrDefault() is not { } unknown) return null;
        var known = string.Join(", ", tables.Concat(lists).Prepend(AssetsName));
        return $"there is no table and no indicator list '{unknown}'; lookup knows {known}. Add a table with: massif table set";
    }

    /// <summary>Creates a table from rows in any order. The first column is the key, and an empty cell is a missing value.</summary>
    /// <exception cref="FormatException">A key is empty or repeated, a name is invalid, or a limit is exceeded.</exception>
    public static LookupTable Create(string name, IReadOnlyList<string> columns, IEnumerable<IReadOnlyList<string>> rows)
    {
        CheckColumnCount(columns.Count);
        var content = new ArrayBufferWriter<byte>();
        content.Write([(byte)columns.Count]);
        var byteOrder = Comparer<byte[]>.Create((left, right) => left.AsSpan().SequenceCompareTo(right));
        foreach (var row in rows.OrderBy(row => Encoding.UTF8.GetBytes(row[0]), byteOrder).Prepend(columns))
        {
            if (row.Count != columns.Count) throw new FormatException("a row does not have one cell for each column");
            foreach (var cell in row)
            {
                Encoding.UTF8.GetBytes(cell, content);
                content.Write([CellEnd]);
            }
        }

        return Read(name, content.WrittenSpan.ToArray());
    }

    /// <summary>Checks a content and returns its table, which keeps the array.</summary>
    /// <exception cref="FormatException">It is no valid table.</exception>
    public static LookupTable Read(string name, byte[] content)
    {
        if (CheckName(name) is { } error) throw new FormatException(error);
        if (content.Length > BytesMax) throw new FormatException($"a table can have {BytesMax >> 20} MiB");
        var at = 0;
        var columns = ReadColumns(content, ref at);
        var rowStarts = new List<int>();
        var previous = ReadOnlySpan<byte>.Empty;
        while (at < content.Length)
        {
            if (rowStarts.Count == RowsMax) throw new FormatException($"a table can have {RowsMax} rows");
            rowStarts.Add(at);
            var key = ReadCheckedCell(content, ref at);
            if (key.IsEmpty) throw new FormatException("a row has no key");
            if (key.SequenceEqual(previous)) throw new FormatException($"two rows have the key '{Encoding.UTF8.GetString(key)}'");
            if (key.SequenceCompareTo(previous) < 0) throw new FormatException("the rows are not ordered by their keys");
            previous = key;
            for (var column = 1; column < columns.Length; column++) ReadCheckedCell(content, ref at);
        }

        return new(name, content, columns, [.. rowStarts]);
    }

    /// <summary>Returns the cells of the row with exactly this key; null if there is none.</summary>
    public string[]? Find(string key) => IndexOf(key) is { } index ? RowAt(index) : null;

    /// <summary>Returns it as <c>listed_in</c> reads it.</summary>
    public IndicatorList AsList() => new(Name, IndicatorSet.Empty) { Table = new ListedTable(this) };

    /// <summary>Returns the place of the row with exactly this key, and tries a likely one first; null if there is none.</summary>
    internal int? IndexOf(string key, int? likely = null)
    {
        var wanted = Encoding.UTF8.GetBytes(key);
        if (likely is { } first && _rowStarts[first] is var start && ReadCell(_content, ref start).SequenceEqual(wanted)) return first;
        var low = 0;
        var high = Count - 1;
        while (low <= high)
        {
            var middle = (low + high) / 2;
            var at = _rowStarts[middle];
            var order = ReadCell(_content, ref at).SequenceCompareTo(wanted);
            if (order == 0) return middle;
            if (order < 0) low = middle + 1;
            else high = middle - 1;
        }

        return null;
    }

    /// <summary>Returns the cells of a row, by its place in the order of the keys.</summary>
    public string[] RowAt(int index)
    {
        var at = _rowStarts[index];
        var cells = new string[Columns.Length];
        foreach (ref var cell in cells.AsSpan()) cell = Encoding.UTF8.GetString(ReadCell(_content, ref at));
        return cells;
    }

    private static void CheckColumnCount(int count)
    {
        if (count is < 1 or > ColumnsMax) throw new FormatException($"a table can have 1 to {ColumnsMax} columns");
    }

    private static ImmutableArray<string> ReadColumns(byte[] content, ref int at)
    {
        var count = content.Length > 0 ? content[at++] : 0;
        CheckColumnCount(count);
        var columns = new List<string>();
        while (columns.Count < count)
        {
            var name = Encoding.UTF8.GetString(ReadCheckedCell(content, ref at));
            if (name.Length is 0 or > ColumnNameMax || name.Any(char.IsControl))
                throw new FormatException($"the name of a column has 1 to {ColumnNameMax} characters, and no control characters");
            if (columns.Contains(name)) throw new FormatException($"two columns are named '{name}'");
            columns.Add(name);
        }

        return [.. columns];
    }

    private static ReadOnlySpan<byte> ReadCheckedCell(byte[] content, scoped ref int at)
    {
        var cell = ReadCell(content, ref at);
        if (cell.Length > CellBytesMax) throw new FormatException($"a cell can have {CellBytesMax} bytes");
        return Utf8.IsValid(cell) ? cell : throw new FormatException("a cell is not UTF-8");
    }

    private static ReadOnlySpan<byte> ReadCell(byte[] content, scoped ref int at)
    {
        var length = content.AsSpan(at).IndexOf(CellEnd);
        if (length < 0) throw new FormatException("the table ends inside a row");
        var cell = content.AsSpan(at, length);
        at += length + 1;
        return cell;
    }
}
