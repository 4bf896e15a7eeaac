using System.Text;
using DuckDB.NET.Data;
using Massif.Archive.Sql;
using Massif.Query.Results;
using static System.FormattableString;

namespace Massif.Archive.Tests;

/// <summary>Runs the jobs of a worker in this process, because starting one for each step of many statements takes minutes.</summary>
public sealed class SqlSplitTests : IDisposable
{
    private const int MaxRows = 101;

    private static readonly List<EventColumn> Columns =
    [
        new("host_name", ColumnType.Text), new("user_name", ColumnType.Text), new("message", ColumnType.Text),
        new("labels", ColumnType.Text), new("time", ColumnType.Time), new("destination_port", ColumnType.Number),
        new("position", ColumnType.Number),
    ];

    // One slice is empty, and one has a single position.
    private static readonly (int First, int Last)[] Slices = [(1, 3), (4, 3), (4, 4), (5, 10)];

    private readonly DuckDBConnection _database = new("DataSource=:memory:");

    public SqlSplitTests()
    {
        _database.Open();
        Execute("""
            SET threads = 1;
            SET TimeZone = 'UTC';
            CREATE TABLE history AS SELECT
                'host' || n % 3 AS host_name,
                [NULL, '', 'NULL', 'é''"' || chr(10), 'ann', 'Ann'][1 + n * n % 7] AS user_name,
                (n * 7919 % 1000)::VARCHAR AS message,
                json_object('ms', nullif(n * 31 % 997, 5) / 7, 'kind', ['a', 'b'][1 + n % 3])::VARCHAR AS labels,
                make_timestamp_ns(1795177800000000000 + n * 713 % 1000 * 300000001) AS time,
                nullif(n * n % 11, 0) AS destination_port,
                1 + n // 100 AS position
            FROM range(1000) t(n);
            CREATE TABLE sent AS FROM history;
            CREATE MACRO massif_scan() AS TABLE FROM sent;
            """);
    }

    public void Dispose() => _database.Dispose();

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Groups_are_merged() => Compare(SliceStatements.Groups, "groups");

    // Sums above 53 bits are rounded as a DOUBLE, and the constants have quotients that differ if they are rounded twice.
    [Theory]
    [InlineData("(hash(message) >> 8)::BIGINT")]
    [InlineData("-(hash(message) >> 9)::BIGINT")]
    [InlineData("((hash(message) >> 8)::BIGINT * 0.001)::DECIMAL(30,3)")]
    [InlineData("1.000444::DECIMAL(18,6)")]
    [InlineData("1.000444::DECIMAL(7,6)")]
    [InlineData("((message::INT - 500) * 0.001)::DECIMAL(4,3)")]
    [InlineData("(destination_port - 1)::SMALLINT")]
    [InlineData("position * 0")]
    [Trait(Tier.Name, Tier.Deep)]
    public void An_average_has_the_same_last_digit(string value) =>
        Compare([$"SELECT message::INT % 97 AS g, avg({value}) FROM events GROUP BY g ORDER BY g"], "groups");

    [Fact]
    public void An_average_with_a_sum_above_64_bits_fails_the_merge() => Assert.Contains(
        "out of range for the destination type UINT64",
        Record.Exception(() => Compare(["SELECT avg(epoch_us(time) * 1000) FROM events"], "groups"))?.Message,
        StringComparison.Ordinal);

    [Fact]
    public void A_limit_keeps_the_first_events_of_each_slice() => Compare(SliceStatements.FirstEvents, "first");

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void What_depends_on_order_or_on_all_rows_gets_all_events_that_pass_its_filter() =>
        Compare(SliceStatements.FilteredEvents, "filtered");

    [Fact]
    public void What_depends_on_the_clock_or_reads_the_events_twice_gets_all_events() => Compare(SliceStatements.AllEvents, "all");

    [Theory]
    [InlineData("SELECT message FROM events", MaxRows)]
    [InlineData("SELECT message FROM events LIMIT 3 OFFSET 4", 7)]
    [InlineData("SELECT count(*) FROM (FROM events LIMIT 500)", 500)]
    [InlineData("SELECT message FROM events ORDER BY message LIMIT 3", 0)]
    [InlineData("SELECT host_name FROM events GROUP BY 1 LIMIT 3", 0)]
    public void Only_unsorted_events_can_be_enough(string sql, int enough) => Assert.Equal(enough, JobFor(sql, SqlStep.Slice).EnoughRows);

    [Theory]
    [InlineData("SELECT 1")]
    [InlineData("SELECT max(rowid) FROM events")]
    [InlineData("SELECT count(*) FROM events\0 WHERE false")]
    public void Some_statements_have_no_slices(string sql) => Assert.Throws<SearchException>(() => JobFor(sql, SqlStep.Slice));

    [Fact]
    public void An_invalid_statement_stays_invalid() =>
        Assert.Throws<DuckDBException>(() => JobFor("SELECT count(*) FROM events ORDER BY 2", SqlStep.Slice));

    private static string KindOf(SqlJob slice, SqlJob finish) => finish.Table != "events" ? "groups"
        : slice.Statement.Text.Contains(" LIMIT ", StringComparison.Ordinal) ? "first"
        : slice.Statement.Text.Contains(" WHERE ", StringComparison.Ordinal) ? "filtered"
        : "all";

    private void Compare(string[] statements, string kind) => Assert.All(statements, sql =>
    {
        var (slice, combine, finish) = (JobFor(sql, SqlStep.Slice), JobFor(sql, SqlStep.Combine), JobFor(sql, SqlStep.Finish));
        var whole = Run(JobFor(sql, SqlStep.Whole), "history", Read);
        Execute($"CREATE OR REPLACE TABLE parts ({string.Join(", ", finish.Columns.Select(column => $"\"{column.Name}\" VARCHAR"))})");
        foreach (var (first, last) in Slices)
        {
            if (last == Slices[^1].Last) Run(combine, "parts", query => Execute($"DELETE FROM parts; INSERT INTO parts {query}"));
            Run(slice, Invariant($"history WHERE position BETWEEN {first} AND {last}"), query => Execute($"INSERT INTO parts {query}"));
        }

        Assert.Equal(whole, Run(finish, "parts", Read));
        Assert.Equal(kind, KindOf(slice, finish));
    });

    private SqlJob JobFor(string sql, SqlStep step) =>
        new SqlJob(SqlGuard.Check(_database, sql), "events", Columns).For(step, MaxRows, _database);

    private T Run<T>(SqlJob job, string input, Func<string, T> use)
    {
        Execute($"CREATE OR REPLACE TABLE sent AS FROM {input}; CREATE VIEW {job.Table} AS {job.Source}");
        try
        {
            return use(job.Statement.Text);
        }
        finally
        {
            Execute($"DROP VIEW {job.Table}");
        }
    }

    /// <summary>Returns the names and values of the first rows, as a worker sends them.</summary>
    private string Read(string query)
    {
        using var command = _database.CreateCommand();
        command.CommandText = query;
        using var reader = command.ExecuteReader();
        using var bytes = new MemoryStream();
        using var output = new BinaryWriter(bytes);
        for (var row = 0; row < MaxRows && reader.Read(); row++) SqlValue.WriteRow(output, reader);
        return Encoding.Latin1.GetString(bytes.ToArray());
    }

    private int Execute(string text)
    {
        using var command = _database.CreateCommand();
        command.CommandText = text;
        return command.ExecuteNonQuery();
    }
}
