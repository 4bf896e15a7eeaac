using System.Data;
using System.Text.Json;
using System.Text.RegularExpressions;
using DuckDB.NET.Data;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Events;

namespace Massif.Archive.Sql;

/// <summary>Answers a query in SQL: loads the events that match the rest of the question into a database in memory, and asks it.</summary>
internal static partial class SqlSearch
{
    /// <summary>Memory of the database in bytes.</summary>
    public const long BytesMax = 256 * 1000 * 1000;

    /// <summary>Writes an object with the rows, and whether there are more.</summary>
    /// <exception cref="SearchException">The query is wrong, or needs too much memory.</exception>
    public static void Write(
        Utf8JsonWriter json,
        IReadOnlyList<ArchiveBlock> blocks,
        SearchQuestion question,
        int featureLevel,
        Func<bool> isFull,
        CancellationToken cancel)
    {
        question.Turn?.ReserveMemory();
        using var database = new DuckDBConnection("DataSource=:memory:");
        database.Open();
        try
        {
            // Nobody can read files, load extensions or change settings with a query.
            Do(database, $"""
                SET temp_directory = '';
                SET memory_limit = '{BytesMax}B';
                SET threads = 1;
                SET TimeZone = 'UTC';
                SET autoinstall_known_extensions = false;
                SET autoload_known_extensions = false;
                SET enable_external_access = false;
                SET lock_configuration = true;
                """);
            var columns = ColumnsIn(question.Sql, SqlGuard.Check(database, question.Sql), featureLevel);
            if (featureLevel > 1 && question.Sql.Contains(ConnectionWriter.Table, StringComparison.OrdinalIgnoreCase))
                LoadConnections(database, new(blocks, question), columns.Exists(column => column.Name == EventColumn.Time), cancel);
            else Load(database, new(blocks, question), columns, cancel);
            question.Turn?.Release();
            Ask(json, database, question, isFull, cancel);
        }
        catch (DuckDBException wrong)
        {
            cancel.ThrowIfCancellationRequested();
            throw new SearchException(wrong.Message.ReplaceLineEndings(" "));
        }
    }

    /// <summary>Returns the columns whose names are in a query; all if it reads whole rows.</summary>
    private static List<EventColumn> ColumnsIn(string sql, bool wantsAll, int featureLevel)
    {
        var names = Word().Matches(sql).Select(word => word.Value).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var columns = EventColumn.All
            .Where(column => (wantsAll || names.Contains(column.Name)) && (featureLevel > 1 || column.Field != EventField.Late)).ToList();
        return columns.Count > 0 ? columns : [EventColumn.All[0]]; // A table needs one.
    }

    private static void Load(DuckDBConnection database, BlockScan scan, List<EventColumn> columns, CancellationToken cancel)
    {
        using var rows = CreateTable(database, "events", columns);
        var writer = new EventWriter(rows, columns);
        bool Take(in EventView view, in PlacedBatch batch, int index)
        {
            writer.Write(view, batch, index);
            return true;
        }

        foreach (var block in scan.Blocks) scan.Read(block, Take, cancel);
        rows.End();
    }

    private static void LoadConnections(DuckDBConnection database, BlockScan scan, bool hasTime, CancellationToken cancel)
    {
        using var rows = CreateTable(database, ConnectionWriter.Table, ConnectionWriter.Columns);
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

    private static ColumnWriter CreateTable(DuckDBConnection database, string name, List<EventColumn> columns)
    {
        Do(database, $"CREATE TABLE {name} ({string.Join(", ", columns.Select(column => $"{column.Name} {column.SqlType}"))})");
        return new(database.NativeConnection, name, columns);
    }

    private static void Ask(
        Utf8JsonWriter json, DuckDBConnection database, SearchQuestion question, Func<bool> isFull, CancellationToken cancel)
    {
        using var command = database.CreateCommand();
        command.CommandText = question.Sql;
        command.UseStreamingMode = true;
        using var ending = new RepeatedInterrupt(command.Cancel, cancel);
        cancel.ThrowIfCancellationRequested();
        using var reader = command.ExecuteReader(CommandBehavior.SingleResult);
        var more = false;
        json.WriteStartObject();
        json.WriteStartArray("rows");
        for (var number = 0; !more && reader.Read(); number++)
        {
            cancel.ThrowIfCancellationRequested();
            more = number == question.Limit || isFull();
            if (!more) SqlValue.WriteRow(json, reader, Check);
        }

        json.WriteEndArray();
        json.WriteBoolean("more", more);
        json.WriteEndObject();

        void Check() // One row can have many long values.
        {
            cancel.ThrowIfCancellationRequested();
            if (isFull()) throw new SearchException("The result is too large: select fewer or shorter values.");
        }
    }

    private static void Do(DuckDBConnection database, string text)
    {
        using var command = database.CreateCommand();
        command.CommandText = text;
        command.ExecuteNonQuery();
    }

    [GeneratedRegex(@"\w+")]
    private static partial Regex Word();
}
