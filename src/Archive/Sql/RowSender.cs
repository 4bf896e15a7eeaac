namespace Massif.Archive.Sql;

/// <summary>Sends a table to a worker. A column has no value in a row until one is set. Not thread-safe.</summary>
internal sealed class RowSender
{
    private readonly SqlProcess _worker;
    private readonly BinaryWriter _output;

    public RowSender(SqlProcess worker, string table, IReadOnlyList<EventColumn> columns)
    {
        (_worker, _output) = (worker, worker.Request);
        _output.WriteText(table);
        _output.Write(columns.Count);
        foreach (var column in columns)
        {
            _output.WriteText(column.Name);
            _output.Write((byte)column.Type);
        }
    }

    /// <summary>Sets a number, or a time in nanoseconds since 1970 UTC.</summary>
    public void Set(int column, long value)
    {
        _output.Write((byte)column);
        _output.Write(value);
    }

    /// <summary>Sets a text. Bytes that are not UTF-8 become U+FFFD.</summary>
    public void Set(int column, ReadOnlySpan<byte> text)
    {
        _output.Write((byte)column);
        _output.WriteText(text);
    }

    public void EndRow()
    {
        _output.Write(SqlWire.EndOfRow);
        if (_worker.UnsentBytes >= SqlWire.BufferBytes) _worker.Send();
    }

    public void End()
    {
        _output.Write(SqlWire.EndOfTable);
        _worker.Send();
    }
}
