using System.Buffers;
using System.Globalization;
using System.Text;

namespace Massif.Get.Tables;

/// <summary>The columns of a tabular log. It writes a row as the JSON object that Zeek would write, so one parser reads both.</summary>
/// <param name="names">The names of the columns.</param>
/// <param name="separator">The byte between two values.</param>
/// <param name="types">Zeek's type of each column; null if they are unknown.</param>
/// <param name="hasEscapes">Whether a backslash begins an escape.</param>
internal sealed class TableColumns(string[] names, byte separator, string[]? types = null, bool hasEscapes = true)
{
    // Without types, these are the columns that the parsers need as something other than a string.
    private static readonly string[] KnownFlags = ["auth_success", "established", "rejected", "resumed", "success"];
    private static readonly string[] KnownLists = ["actions", "answers", "client_header_names", "resp_mime_types"];

    private readonly byte[][] _names = Array.ConvertAll(names, Encoding.UTF8.GetBytes);
    private readonly ColumnType[] _types = [.. names.Select((name, column) => TypeOf(name, types?[column]))];

    private enum ColumnType
    {
        Text,
        Flag,
        List,
    }

    public string[] Names => names;

    /// <summary>Returns the value in a column; empty if the row is shorter.</summary>
    public ReadOnlySpan<byte> ValueOf(ReadOnlySpan<byte> row, string name)
    {
        var before = Array.IndexOf(names, name);
        foreach (var range in row.Split(separator))
            if (before-- == 0) return row[range];
        return [];
    }

    /// <summary>Returns whether a row has one value for each column.</summary>
    public bool Matches(ReadOnlySpan<byte> row) => row.Count(separator) + 1 == names.Length;

    /// <summary>Returns a row as JSON, without unset values and without those beyond the last column.</summary>
    public ReadOnlyMemory<byte> ToJson(ReadOnlySpan<byte> row)
    {
        var json = new ArrayBufferWriter<byte>(row.Length + (16 * names.Length));
        json.Write("{"u8);
        var values = row.Split(separator);
        for (var column = 0; column < names.Length && values.MoveNext(); column++)
        {
            var value = row[values.Current];
            if (value.SequenceEqual("-"u8)) continue;
            if (json.WrittenCount > 1) json.Write(","u8);
            WriteString(json, _names[column]);
            json.Write(":"u8);
            WriteValue(json, _types[column], value.SequenceEqual("(empty)"u8) ? [] : value);
        }

        json.Write("}"u8);
        return json.WrittenMemory;
    }

    private static ColumnType TypeOf(string name, string? type)
    {
        if (type?.Equals("bool", StringComparison.Ordinal) ?? KnownFlags.Contains(name)) return ColumnType.Flag;
        return type?.EndsWith(']') ?? KnownLists.Contains(name) ? ColumnType.List : ColumnType.Text;
    }

    private void WriteValue(ArrayBufferWriter<byte> json, ColumnType type, ReadOnlySpan<byte> value)
    {
        if (type == ColumnType.List) WriteList(json, value);
        else if (type == ColumnType.Flag && value is [(byte)'T']) json.Write("true"u8);
        else if (type == ColumnType.Flag && value is [(byte)'F']) json.Write("false"u8);
        else WriteString(json, value);
    }

    private void WriteList(ArrayBufferWriter<byte> json, ReadOnlySpan<byte> items)
    {
        json.Write("["u8);
        if (!items.IsEmpty)
        {
            foreach (var range in items.Split((byte)','))
            {
                if (range.Start.Value > 0) json.Write(","u8);
                WriteString(json, items[range]);
            }
        }

        json.Write("]"u8);
    }

    private void WriteString(ArrayBufferWriter<byte> json, ReadOnlySpan<byte> text)
    {
        json.Write("\""u8);
        while (!text.IsEmpty)
        {
            var next = TakeByte(ref text);
            if (next is (byte)'"' or (byte)'\\') json.Write([(byte)'\\', next]);
            else if (next < ' ') json.Write(Encoding.ASCII.GetBytes($"\\u{next:x4}"));
            else json.Write([next]);
        }

        json.Write("\""u8);
    }

    // Zeek doubles a backslash, and writes separators and unprintable bytes as \xNN.
    private byte TakeByte(ref ReadOnlySpan<byte> text)
    {
        var next = text[0];
        var length = hasEscapes && text.StartsWith(@"\\"u8) ? 2 : 1;
        if (hasEscapes && text is [(byte)'\\', (byte)'x', _, _, ..]
            && byte.TryParse(text[2..4], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var escaped))
        {
            next = escaped;
            length = 4;
        }

        text = text[length..];
        return next;
    }
}
