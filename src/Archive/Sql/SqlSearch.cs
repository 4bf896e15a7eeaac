using System.Text.Json;
using System.Text.RegularExpressions;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Events;

namespace Massif.Archive.Sql;

/// <summary>Runs a query in SQL: sends it to a worker process, along with the events that match the rest of the question.</summary>
internal static partial class SqlSearch
{
    /// <summary>Memory of the worker in bytes.</summary>
    public const long BytesMax = SqlWorker.BaseBytes + SqlWorker.MaxBytes;

    /// <summary>Writes an object with the rows, and whether there are more.</summary>
    /// <exception cref="SearchException">The query is wrong, or needs too much memory.</exception>
    /// <exception cref="IOException">The worker cannot be started, or has died.</exception>
    public static void Write(
        Utf8JsonWriter json,
        IReadOnlyList<ArchiveBlock> blocks,
        SearchQuestion question,
        bool isColumnar,
        Func<bool> isFull,
        CancellationToken cancel)
    {
        question.Turn?.ReserveMemory(); // This also limits the number of workers.
        question.Turn?.Release();
        using var worker = new SqlProcess(cancel);
        worker.Request.WriteText(question.Sql);
        worker.Send();
        if (worker.Read(out var readsWholeRows) != SqlToken.Accepted) throw InvalidOutput();
        var columns = ColumnsIn(question.Sql, readsWholeRows is [1], isColumnar);
        question.Turn?.Yield();
        if (isColumnar && question.Sql.Contains(ConnectionWriter.Table, StringComparison.OrdinalIgnoreCase))
            LoadConnections(worker, new(blocks, question), columns.Exists(column => column.Name == EventColumn.Time), cancel);
        else Load(worker, new(blocks, question), columns, cancel);
        question.Turn?.Release();
        CopyRows(json, worker, question.Limit, isFull);
    }

    /// <summary>Returns the columns whose names are in a query; all if it reads whole rows.</summary>
    private static List<EventColumn> ColumnsIn(string sql, bool wantsAll, bool isColumnar)
    {
        var names = Word().Matches(sql).Select(word => word.Value).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var columns = EventColumn.All
            .Where(column => (wantsAll || names.Contains(column.Name)) && (isColumnar || column.Field != EventField.Late)).ToList();
        return columns.Count > 0 ? columns : [EventColumn.All[0]]; // A table needs one.
    }

    private static void Load(SqlProcess worker, BlockScan scan, List<EventColumn> columns, CancellationToken cancel)
    {
        var rows = new RowSender(worker, "events", columns);
        var writer = new EventWriter(rows, columns);
        bool Take(in EventView view, in PlacedBatch batch, int index)
        {
            writer.Write(view, batch, index);
            return true;
        }

        foreach (var block in scan.Blocks) scan.Read(block, Take, cancel);
        rows.End();
    }

    private static void LoadConnections(SqlProcess worker, BlockScan scan, bool hasTime, CancellationToken cancel)
    {
        var rows = new RowSender(worker, ConnectionWriter.Table, ConnectionWriter.Columns);
        var writer = new ConnectionWriter(rows, hasTime);
        bool Take(in EventView view, in PlacedBatch batch, int index)
        {
            writer.Write(view);
            return true;
        }

        foreach (var block in scan.Blocks) scan.Read(block, Take, cancel);
        writer.Flush();
        rows.End();
    }

    private static void CopyRows(Utf8JsonWriter json, SqlProcess worker, int limit, Func<bool> isFull)
    {
        var more = false;
        json.WriteStartObject();
        json.WriteStartArray("rows");
        for (var number = 0; !more && worker.Read() is not SqlToken.End and var token; number++)
        {
            if (token != SqlToken.Row) throw InvalidOutput();
            more = number == limit || isFull();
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
