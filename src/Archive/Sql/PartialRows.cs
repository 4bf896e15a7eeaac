using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Unicode;
using Massif.Query.Results;

namespace Massif.Archive.Sql;

/// <summary>Reads the rows of slices, which a client sends back to be merged. They are a <see cref="RowBuffer"/> of texts.</summary>
internal static class PartialRows
{
    /// <summary>Checks rows before any of them reaches a worker, which trusts what it gets.</summary>
    /// <exception cref="SearchException">They are malformed.</exception>
    public static void Validate(ReadOnlySpan<byte> rows)
    {
        var cells = new Range?[SqlWire.EndOfRow];
        for (var at = 0; at < rows.Length;) at = ReadRow(rows, at, cells);
    }

    /// <summary>Returns valid rows with only some of their columns. Each is valid until the next one is read.</summary>
    public static IEnumerable<ReadOnlyMemory<byte>> Read(ReadOnlyMemory<byte> rows, byte[] columns)
    {
        var (cells, row) = (new Range?[SqlWire.EndOfRow], new ArrayBufferWriter<byte>());
        for (var at = 0; at < rows.Length;)
        {
            at = ReadRow(rows.Span, at, cells);
            row.ResetWrittenCount();
            for (var i = 0; i < columns.Length; i++)
                if (cells[columns[i]] is { } cell) row.Set(i, rows.Span[cell]);
            row.EndRow();
            yield return row.WrittenMemory;
        }
    }

    /// <summary>Finds the cells of one row, and returns where the next one begins.</summary>
    private static int ReadRow(ReadOnlySpan<byte> rows, int at, Range?[] cells)
    {
        Array.Clear(cells);
        while (at < rows.Length && rows[at] < SqlWire.EndOfRow && MemoryMarshal.TryRead<int>(rows[(at + 1)..], out var length))
        {
            var start = at + 1 + sizeof(int);
            if (length < 0 || length > rows.Length - start || !Utf8.IsValid(rows.Slice(start, length))) break;
            cells[rows[at]] = start..(start + length);
            at = start + length;
        }

        return at < rows.Length && rows[at] == SqlWire.EndOfRow ? at + 1 : throw new SearchException("the body is not rows of slices");
    }
}
