using System.Buffers;
using System.Text.Json;
using System.Text.RegularExpressions;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Events;
using Massif.Query.Results;

namespace Massif.Archive.Sql;

/// <summary>Runs a query in SQL: sends it to a worker process, which fetches the events that match the question.</summary>
internal static partial class SqlSearch
{
    /// <summary>Memory of the worker in bytes.</summary>
    public const long BytesMax = SqlWorker.BaseBytes + SqlWorker.MaxBytes;

    /// <summary>Writes an object with the rows, and whether there are more. For a slice, it has the part instead.</summary>
    /// <exception cref="SearchException">The query is wrong, or needs too much memory.</exception>
    /// <exception cref="IOException">The worker cannot be started, or has died.</exception>
    public static void Write(
        Utf8JsonWriter json,
        IReadOnlyList<ArchiveBlock> blocks,
        SearchQuestion question,
        Action<long>? onPeakMemory,
        Func<bool> isFull,
        CancellationToken cancel)
    {
        if (question.PartialRows is { } rows) PartialRows.Validate(rows.Span);
        if (question.Pass is null)
        {
            Run(blocks, question, onPeakMemory, (worker, chunks) => CopyRows(json, worker, chunks, question, isFull), cancel);
            return;
        }

        byte[] part = [];
        try
        {
            Run(blocks, question, onPeakMemory, (worker, chunks) => part = ReadPart(worker, chunks, question.Turn), cancel);
        }
        catch (SearchException)
        {
            // The part stays empty, so the statement runs in one piece. Only that shows whether it fails too, and with which error.
        }

        json.WriteStartObject();
        json.WriteBase64String("part", part);
        json.WriteEndObject();
    }

    public static void SendTable(SqlProcess worker, string table, List<EventColumn> columns, SqlStep step = SqlStep.Whole, int maxRows = 0)
    {
        worker.Request.WriteText(table);
        worker.Request.Write(columns.Count);
        foreach (var column in columns)
        {
            worker.Request.WriteText(column.Name);
            worker.Request.Write((byte)column.Type);
        }

        worker.Request.Write((byte)step);
        worker.Request.Write(maxRows);
        worker.Send();
    }

    /// <summary>Sends the chunks that the worker fetches, and returns its next other token.</summary>
    /// <remarks>A scan that fails throws here, so the worker never takes it for the end of the table.</remarks>
    public static SqlToken Feed(SqlProcess worker, ChunkSource chunks, ISearchTurn? turn)
    {
        SqlToken token;
        while ((token = worker.Read(out var request)) == SqlToken.Fetch)
        {
            worker.Request.WriteText(chunks.Read(BitConverter.ToInt64(request), request[sizeof(long)..]));
            turn?.Release();
            worker.Send();
        }

        return token;
    }

    private static void Run(
        IReadOnlyList<ArchiveBlock> blocks,
        SearchQuestion question,
        Action<long>? onPeakMemory,
        Action<SqlProcess, ChunkSource> readRows,
        CancellationToken cancel)
    {
        var step = (question.PartialRows, question.Pass) switch
        {
            (null, null) => SqlStep.Whole,
            (null, _) => SqlStep.Slice,
            (_, null) => SqlStep.Finish,
            _ => SqlStep.Combine,
        };

        // Each slice would merge its own connections, so the table would have other rows.
        var isConnections = question.Sql.Contains(ConnectionRows.Table, StringComparison.OrdinalIgnoreCase);
        if (isConnections && step != SqlStep.Whole) throw new SearchException($"{ConnectionRows.Table} cannot be sliced");
        question.Turn?.ReserveMemory(); // This also limits the number of workers.
        question.Turn?.Release();
        using var worker = new SqlProcess(cancel);
        worker.Request.WriteText(question.Sql);
        worker.Send();
        if (worker.Read(out var readsWholeRows) != SqlToken.Accepted) throw InvalidOutput();
        var columns = ColumnsIn(question.Sql, readsWholeRows is [1]);
        if (isConnections) SendTable(worker, ConnectionRows.Table, ConnectionRows.Columns);
        else SendTable(worker, "events", columns, step, question.Limit + 1); // One more shows that there are more.
        var events = new OrderedRows(new(blocks, question), question.Turn, cancel);
        var clock = question.Clock == EventClock.Event ? EventClock.Event : EventClock.Arrival; // As earlier releases have it.
        using var chunks = new ChunkSource(request => question.PartialRows is { } rows ? PartialRows.Read(rows, request.Columns)
            : isConnections ? ConnectionRows.Read(events, request.Columns, columns.Exists(column => column.Name == EventColumn.Time), clock)
            : ReadEvents(events, columns, request, clock));
        readRows(worker, chunks);
        onPeakMemory?.Invoke(worker.PeakBytes);
    }

    /// <summary>Returns the partial rows of a worker as a part; empty if they are too large.</summary>
    private static byte[] ReadPart(SqlProcess worker, ChunkSource chunks, ISearchTurn? turn)
    {
        if (worker.Read(out var split) != SqlToken.Split) throw InvalidOutput();
        var (rows, count, enough) = (new ArrayBufferWriter<byte>(), 0, BitConverter.ToInt32(split));
        for (; Feed(worker, chunks, turn) is not SqlToken.End and var token; count++)
        {
            if (token != SqlToken.Row) throw InvalidOutput();
            for (var column = 0; worker.Read() == SqlToken.Name; column++)
            {
                if (worker.Read(out var text) == SqlToken.Text) rows.Set(column, text); // Anything else is NULL.
                if (rows.WrittenCount >= SqlParts.MaxRowBytes) return [];
            }

            rows.EndRow();
        }

        return SqlParts.ToPart(rows.WrittenSpan, count, enough);
    }

    /// <summary>Returns the columns whose names are in a query; all if it reads whole rows.</summary>
    private static List<EventColumn> ColumnsIn(string sql, bool wantsAll)
    {
        var names = Word().Matches(sql).Select(word => word.Value).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var columns = EventColumn.All.Where(column => wantsAll || names.Contains(column.Name)).ToList();
        return columns.Count > 0 ? columns : [EventColumn.All[0]]; // A table needs one.
    }

    private static IEnumerable<ReadOnlyMemory<byte>> ReadEvents(
        OrderedRows events, List<EventColumn> columns, ScanRequest request, EventClock clock)
    {
        using var writer = new EventWriter([.. request.Columns.Select(index => columns[index])], request.Labels, clock);
        foreach (var row in events.Read(writer.Write, writer.Reads)) yield return row;
    }

    private static void CopyRows(Utf8JsonWriter json, SqlProcess worker, ChunkSource chunks, SearchQuestion question, Func<bool> isFull)
    {
        var more = false;
        json.WriteStartObject();
        json.WriteStartArray("rows");
        for (var number = 0; !more && Feed(worker, chunks, question.Turn) is not SqlToken.End and var token; number++)
        {
            if (token != SqlToken.Row) throw InvalidOutput();
            more = number == question.Limit || isFull();
            if (!more) CopyRow(json, worker, isFull);
        }

        json.WriteEndArray();
        json.WriteBoolean("more", more);
        json.WriteEndObject();
    }

    private static void CopyRow(Utf8JsonWriter json, SqlProcess worker, Func<bool> isFull)
    {
        var depth = json.CurrentDepth;
        json.WriteStartObject();
        while (json.CurrentDepth > depth)
        {
            var token = worker.Read(out var value);

            // One row can have many long values.
            if (token is not (SqlToken.EndObject or SqlToken.EndArray) && isFull()) throw new SearchException(SqlWire.TooLarge);
            switch (token)
            {
                case SqlToken.StartObject: json.WriteStartObject(); break;
                case SqlToken.EndObject: json.WriteEndObject(); break;
                case SqlToken.StartArray: json.WriteStartArray(); break;
                case SqlToken.EndArray: json.WriteEndArray(); break;
                case SqlToken.Name: json.WritePropertyName(value); break;
                case SqlToken.Text: json.WriteStringValue(value); break;
                case SqlToken.Literal: json.WriteRawValue(value); break;
                case SqlToken.Double: json.WriteNumberValue(BitConverter.ToDouble(value)); break;
                default: throw InvalidOutput();
            }
        }
    }

    private static IOException InvalidOutput() => new("the output of the SQL process is invalid");

    [GeneratedRegex(@"\w+")]
    private static partial Regex Word();
}
