using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Unicode;
using DuckDB.NET.Native;
using Massif.Archive.Search;

namespace Massif.Archive.Sql;

/// <summary>
/// Writes rows into the memory of DuckDB, column by column. That takes a fifth of the time of its appender for single values.
/// </summary>
/// <remarks>A column has no value in a row until one is set. Not thread-safe.</remarks>
internal sealed unsafe class ColumnWriter : IDisposable
{
    /// <summary>Most rows between two calls of <see cref="Flush"/>, as DuckDB defines it.</summary>
    public const int RowsMax = 2048;

    private const int InlineBytes = 12; // DuckDB stores texts up to this length in the column itself.

    private readonly DuckDBAppender _appender;
    private readonly DuckDBDataChunk _chunk;
    private readonly (nint Vector, nint Data, nint Valid)[] _columns;
    private long _textBytes;

    /// <summary>Opens a writer for a table with these columns.</summary>
    public ColumnWriter(DuckDBNativeConnection connection, string table, IReadOnlyList<EventColumn> columns)
    {
        Check(NativeMethods.Appender.DuckDBAppenderCreate(connection, null!, table, out _appender));
        var types = columns.Select(column => NativeMethods.LogicalType.DuckDBCreateLogicalType(TypeOf(column.Type))).ToArray();
        _chunk = NativeMethods.DataChunks.DuckDBCreateDataChunk(
            [.. types.Select(type => type.DangerousGetHandle())], (ulong)types.Length);
        foreach (var type in types) type.Dispose();
        _columns = new (nint, nint, nint)[columns.Count];
        Begin();
    }

    /// <summary>Gets the row that is being written.</summary>
    public int Row { get; private set; }

    /// <summary>Sets a number, or a time in nanoseconds since 1970 UTC.</summary>
    public void Set(int column, long value)
    {
        var (_, data, valid) = _columns[column];
        ((long*)data)[Row] = value;
        ((ulong*)valid)[Row >> 6] |= 1UL << (Row & 63);
    }

    /// <summary>Sets a text. Bytes that are not UTF-8 become U+FFFD.</summary>
    public void Set(int column, ReadOnlySpan<byte> text)
    {
        if (!Utf8.IsValid(text)) text = Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(text));
        var (vector, data, valid) = _columns[column];
        ((ulong*)valid)[Row >> 6] |= 1UL << (Row & 63);
        if (text.Length > InlineBytes)
        {
            _textBytes += text.Length;
            fixed (byte* first = text)
                NativeMethods.Vectors.DuckDBUnsafeVectorAssignStringElementLength(vector, (ulong)Row, first, text.Length);
            return;
        }

        // duckdb_string_t: the length in 4 bytes, then 12 bytes with zeros at the end.
        var place = new Span<byte>((void*)(data + (16 * Row)), 16);
        place.Clear();
        MemoryMarshal.Write(place, text.Length);
        text.CopyTo(place[4..]);
    }

    /// <summary>Ends the row.</summary>
    public void EndRow()
    {
        if (++Row == RowsMax) Flush();
    }

    /// <summary>Gives the rows to the table.</summary>
    public void Flush()
    {
        if (Row == 0) return;
        NativeMethods.DataChunks.DuckDBDataChunkSetSize(_chunk, (ulong)Row);
        Check(NativeMethods.Appender.DuckDBAppendDataChunk(_appender, _chunk));
        NativeMethods.DataChunks.DuckDBDataChunkReset(_chunk);
        Begin();

        // The appender collects 204,800 rows of any length before the database counts their memory.
        if (_textBytes < SqlWorker.MaxDatabaseBytes) return;
        _textBytes = 0;
        Check(NativeMethods.Appender.DuckDBAppenderFlush(_appender));
    }

    /// <summary>Writes everything into the table.</summary>
    public void End()
    {
        Flush();
        Check(NativeMethods.Appender.DuckDBAppenderFlush(_appender));
    }

    /// <inheritdoc />
    public void Dispose()
    {
        _chunk.Dispose();
        _appender.Dispose();
    }

    // The memory may be another one after each chunk.
    private void Begin()
    {
        Row = 0;
        for (var i = 0; i < _columns.Length; i++)
        {
            var vector = NativeMethods.DataChunks.DuckDBDataChunkGetVector(_chunk, i);
            NativeMethods.Vectors.DuckDBVectorEnsureValidityWritable(vector);
            var valid = NativeMethods.Vectors.DuckDBVectorGetValidity(vector);
            Unsafe.InitBlockUnaligned(valid, 0, RowsMax / 8);
            _columns[i] = (vector, (nint)NativeMethods.Vectors.DuckDBVectorGetData(vector), (nint)valid);
        }
    }

    private static void Check(DuckDBState state)
    {
        if (state != DuckDBState.Success)
            throw new SearchException("the events need too much memory; narrow the query or the time range");
    }

    private static DuckDBType TypeOf(ColumnType type) => type switch
    {
        ColumnType.Number => DuckDBType.BigInt,
        ColumnType.Time => DuckDBType.TimestampNs,
        _ => DuckDBType.Varchar,
    };
}
