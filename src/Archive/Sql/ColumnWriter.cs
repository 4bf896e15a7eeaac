using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using DuckDB.NET.Native;

namespace Massif.Archive.Sql;

/// <summary>Writes the rows of a <see cref="RowBuffer"/> directly into the column vectors of DuckDB.</summary>
internal static unsafe class ColumnWriter
{
    private const int InlineBytes = 12; // DuckDB stores texts up to this length in the column itself.

    /// <summary>Fills a chunk that has these columns with at most <see cref="SqlWire.ChunkRows"/> rows.</summary>
    /// <remarks>
    /// Long texts point into <paramref name="rows"/>, which must stay pinned until the next chunk of this scan. DuckDB's function for
    /// copying a text would abort the process at the memory limit.
    /// </remarks>
    public static void Write(nint chunk, EventColumn[] columns, ReadOnlySpan<byte> rows)
    {
        Span<(nint Data, nint Valid)> vectors = stackalloc (nint, nint)[columns.Length];
        for (var i = 0; i < vectors.Length; i++)
        {
            var vector = DuckApi.GetVector(chunk, i);
            NativeMethods.Vectors.DuckDBVectorEnsureValidityWritable(vector);
            var valid = NativeMethods.Vectors.DuckDBVectorGetValidity(vector);
            Unsafe.InitBlockUnaligned(valid, 0, SqlWire.ChunkRows / 8);
            vectors[i] = ((nint)NativeMethods.Vectors.DuckDBVectorGetData(vector), (nint)valid);
        }

        var row = 0;
        for (var at = 0; at < rows.Length; at++, row++)
        {
            while (rows[at] != SqlWire.EndOfRow)
            {
                var column = rows[at++];
                var (data, valid) = vectors[column];
                ((ulong*)valid)[row >> 6] |= 1UL << (row & 63);
                if (columns[column].Type == ColumnType.Text)
                {
                    var text = rows.Slice(at + sizeof(int), MemoryMarshal.Read<int>(rows[at..]));
                    SetText(data, row, text);
                    at += sizeof(int) + text.Length;
                }
                else
                {
                    ((long*)data)[row] = MemoryMarshal.Read<long>(rows[at..]);
                    at += sizeof(long);
                }
            }
        }

        DuckApi.SetSize(chunk, row);
    }

    // duckdb_string_t: the length in 4 bytes, then either 12 bytes with zeros at the end, or the first 4 bytes and a pointer.
    private static void SetText(nint data, int row, ReadOnlySpan<byte> text)
    {
        var place = new Span<byte>((void*)(data + (16 * row)), 16);
        place.Clear();
        MemoryMarshal.Write(place, text.Length);
        text[..Math.Min(text.Length, InlineBytes)].CopyTo(place[4..]);
        if (text.Length > InlineBytes) MemoryMarshal.Write(place[8..], (nint)Unsafe.AsPointer(ref MemoryMarshal.GetReference(text)));
    }
}
