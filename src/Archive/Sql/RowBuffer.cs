using System.Buffers;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Unicode;

namespace Massif.Archive.Sql;

/// <summary>Encodes rows for <see cref="ColumnWriter"/>. A column has no value in a row until one is set.</summary>
internal static class RowBuffer
{
    /// <summary>Sets a number, or a time in nanoseconds since 1970 UTC.</summary>
    public static void Set(this ArrayBufferWriter<byte> rows, int column, long value)
    {
        var bytes = rows.GetSpan(1 + sizeof(long));
        bytes[0] = (byte)column;
        MemoryMarshal.Write(bytes[1..], value);
        rows.Advance(1 + sizeof(long));
    }

    /// <summary>Sets a text. Bytes that are not UTF-8 become U+FFFD.</summary>
    public static void Set(this ArrayBufferWriter<byte> rows, int column, ReadOnlySpan<byte> text)
    {
        if (!Utf8.IsValid(text)) text = Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(text));
        var bytes = rows.GetSpan(1 + sizeof(int) + text.Length);
        bytes[0] = (byte)column;
        MemoryMarshal.Write(bytes[1..], text.Length);
        text.CopyTo(bytes[(1 + sizeof(int))..]);
        rows.Advance(1 + sizeof(int) + text.Length);
    }

    public static void EndRow(this ArrayBufferWriter<byte> rows)
    {
        rows.GetSpan(1)[0] = SqlWire.EndOfRow;
        rows.Advance(1);
    }
}
