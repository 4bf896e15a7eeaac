using System.Data;
using DuckDB.NET.Data;
using Massif.Archive.Search;

namespace Massif.Archive.Sql;

/// <summary>The child process in which DuckDB parses and runs one statement. See <see cref="SqlWire"/> for its protocol.</summary>
public static class SqlWorker
{
    /// <summary>The argument with which an application that searches an archive must call <see cref="Run"/> and do nothing else.</summary>
    public const string Argument = "--sql-worker";

    /// <summary>What DuckDB allows for tables, joins and sorting. It counts neither single values nor rows being loaded.</summary>
    internal const long MaxDatabaseBytes = 256 * 1000 * 1000;

    /// <summary>What the kernel lets the worker allocate in all.</summary>
    internal const long MaxBytes = 3 * MaxDatabaseBytes;

    /// <summary>The runtime and an empty database.</summary>
    internal const long BaseBytes = 100 * 1000 * 1000;

    private const long MaxBytesAfterLoad = 2 * MaxDatabaseBytes;
    private const int MaxErrorLength = 16 * 1024;

    /// <summary>Serves the standard streams, and returns the exit code.</summary>
    public static int Run()
    {
        try
        {
            WorkerLimits.Isolate();
            using var input = new BinaryReader(new BufferedStream(Console.OpenStandardInput(), SqlWire.BufferBytes));
            using var output = new BinaryWriter(new BufferedStream(Console.OpenStandardOutput(), SqlWire.BufferBytes));
            using var database = Open();
            WorkerLimits.LimitMemoryGrowth(MaxBytes);
            WorkerLimits.AbortOnFailedAllocation();
            Serve(database, input, output);
            output.Flush();
            return 0;
        }
        catch (IOException failure)
        {
            Console.Error.WriteLine(failure.Message);
            return 1;
        }
    }

    private static DuckDBConnection Open()
    {
        var database = new DuckDBConnection("DataSource=:memory:;threads=1");
        database.Open();

        // Nobody can read files, load extensions or change settings with a query.
        Execute(database, $"""
            SET temp_directory = '';
            SET memory_limit = '{MaxDatabaseBytes}B';
            SET TimeZone = 'UTC';
            SET autoinstall_known_extensions = false;
            SET autoload_known_extensions = false;
            SET enable_external_access = false;
            SET lock_configuration = true;
            """);
        return database;
    }

    private static void Serve(DuckDBConnection database, BinaryReader input, BinaryWriter output)
    {
        try
        {
            var sql = input.ReadText();
            var readsWholeRows = SqlGuard.Check(database, sql);
            output.WriteToken(SqlToken.Accepted);
            output.WriteText([Convert.ToByte(readsWholeRows)]);
            output.Flush();
            Load(database, input);
            WorkerLimits.LimitMemoryGrowth(MaxBytesAfterLoad);
            Query(database, sql, output);
        }
        catch (Exception failure) when (failure is not IOException)
        {
            var message = MessageOf(failure);
            output.WriteToken(SqlToken.Error);
            output.WriteText(message[..Math.Min(message.Length, MaxErrorLength)].ReplaceLineEndings(" "));
        }
    }

    // Clients compare the errors of cores, so which allocation has failed must not show.
    private static string MessageOf(Exception failure) => failure switch
    {
        OutOfMemoryException => SqlWire.OutOfMemory,
        DuckDBException when IsFailedAllocation(failure.Message) => SqlWire.OutOfMemory,
        DuckDBException or SearchException => failure.Message,
        _ => $"the result cannot be returned: {failure.Message}",
    };

    private static bool IsFailedAllocation(string message) => message.Contains("bad_alloc", StringComparison.Ordinal)
        || message.Contains("bad allocation", StringComparison.Ordinal) || message.Contains("Allocation failure", StringComparison.Ordinal);

    private static void Load(DuckDBConnection database, BinaryReader input)
    {
        var (table, columns) = (input.ReadText(), new EventColumn[input.ReadInt32()]);
        for (var i = 0; i < columns.Length; i++) columns[i] = new(input.ReadText(), (ColumnType)input.ReadByte());
        Execute(database, $"CREATE TABLE {table} ({string.Join(", ", columns.Select(column => $"{column.Name} {column.SqlType}"))})");

        // Not disposed after a failure, because that would try to append the same rows again.
        var rows = new ColumnWriter(database.NativeConnection, table, columns);
        byte[] text = [];
        while (input.ReadByte() is not SqlWire.EndOfTable and var index)
        {
            if (index == SqlWire.EndOfRow) rows.EndRow();
            else if (columns[index].Type == ColumnType.Text) rows.Set(index, input.ReadText(ref text));
            else rows.Set(index, input.ReadInt64());
        }

        rows.End();
        rows.Dispose();
    }

    private static void Query(DuckDBConnection database, string sql, BinaryWriter output)
    {
        using var command = database.CreateCommand();
        command.CommandText = sql;
        command.UseStreamingMode = true;
        using var reader = command.ExecuteReader(CommandBehavior.SingleResult);
        while (reader.Read())
        {
            output.WriteToken(SqlToken.Row);
            output.Flush(); // The core may need no more than this, and the next row can take long.
            SqlValue.WriteRow(output, reader);
        }

        output.WriteToken(SqlToken.End);
        output.Flush();
    }

    private static void Execute(DuckDBConnection database, string text)
    {
        using var command = database.CreateCommand();
        command.CommandText = text;
        command.ExecuteNonQuery();
    }
}
