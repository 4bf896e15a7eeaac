using System.Buffers;
using Massif.Archive.Search;
using Massif.Archive.Sql;
using Massif.Query.Results;

namespace Massif.Archive.Tests;

public sealed class SqlWorkerTests
{
    private static readonly string Endless = "WITH t(n) AS (VALUES (1), (2), (3), (4), (5)) "
        + $"SELECT sum(hash({string.Join(", ", Enumerable.Range(1, 20).Select(n => $"t{n}.n"))})) FROM "
        + string.Join(", ", Enumerable.Range(1, 20).Select(n => $"t t{n}"));

    /// <summary>Each round makes the text eight times as long, and DuckDB does not count that memory.</summary>
    [Theory]
    [InlineData(9)]
    [InlineData(14)]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_value_cannot_exceed_the_memory_limit(int rounds)
    {
        using var archive = new TestArchive();
        archive.With(["a line"]);
        var error = Assert.Throws<SearchException>(() => Rows(archive, $"SELECT length({Chain(rounds)}) AS n"));
        Assert.StartsWith("the statement exceeds its memory limit", error.Message, StringComparison.Ordinal);
        Assert.Equal("""{"rows":[{"n":4194304}],"more":false}""", Rows(archive, $"SELECT length({Chain(7)}) AS n"));
    }

    [Fact]
    public void A_chain_of_casts_that_cannot_fit_is_not_evaluated()
    {
        using var worker = new SqlProcess(default);
        worker.Request.WriteText($"SELECT {Chain(10)}");
        worker.Send();
        Assert.Equal(SqlWire.OutOfMemory, Assert.Throws<SearchException>(() => worker.Read()).Message);
    }

    [Fact]
    public void A_value_that_no_client_accepts_does_not_reach_the_core()
    {
        using var archive = new TestArchive();
        archive.With(["a line"]);
        var error = Assert.Throws<SearchException>(() => Rows(archive, $"SELECT {Chain(8)} AS text"));
        Assert.Contains("too large", error.Message, StringComparison.Ordinal);
    }

    /// <summary>The expected text is that of release 0.2.0.</summary>
    [Fact]
    public void Values_of_all_types_keep_their_bytes()
    {
        using var archive = new TestArchive();
        archive.With(["a line"]);
        const string Sql = """
            SELECT 'é😀<"' AS "ü", 1e100 AS d, 0.1::FLOAT AS f, 'nan'::DOUBLE AS n, 1.50 AS m, 9::HUGEINT AS h, 'ab'::BLOB AS b,
              '2026-01-02 03:04:05.6'::TIMESTAMP AS t, '2026-01-02'::DATE AS day, '{"a": [1]}'::JSON AS j, '{a: 1}'::STRUCT(a INT) AS s,
              '{k=2}'::MAP(VARCHAR, INT) AS p, json_extract_string('[1, 2]', '$[*]') AS l
            """;
        Assert.Equal(
            """{"rows":[{"ü":"é\uD83D\uDE00<\"","d":1E+100,"f":0.1,"n":null,"m":1.50,"h":9,"b":"2 bytes","t":"2026-01-02T03:04:05.6Z","day":"01/02/2026","j":"{\"a\": [1]}","s":{"a":1},"p":{"k":2},"l":["1","2"]}],"more":false}""",
            Rows(archive, Sql));
    }

    [Fact]
    public void A_worker_has_nothing_of_its_parent_and_is_the_first_to_be_killed()
    {
        using var worker = StartEndless(default);
        var variables = File.ReadAllText($"/proc/{worker.Id}/environ").Split('\0', StringSplitOptions.RemoveEmptyEntries);
        Assert.All(
            variables,
            variable => Assert.Matches("^(DOTNET_(EnableDiagnostics|gcConcurrent)|DUCKDB_JE_MALLOC_CONF|LD_LIBRARY_PATH)=", variable));
        var files = Directory.GetFileSystemEntries($"/proc/{worker.Id}/fd").Select(path => new FileInfo(path).LinkTarget ?? "");
        Assert.DoesNotContain(files, file => file.StartsWith("socket:", StringComparison.Ordinal));
        Assert.Equal("1000\n", File.ReadAllText($"/proc/{worker.Id}/oom_score_adj"));
    }

    [Fact]
    public void A_canceled_worker_is_gone()
    {
        using var cancel = new CancellationTokenSource();
        var worker = StartEndless(cancel.Token);
        var path = $"/proc/{worker.Id}";
        using (worker)
        {
            cancel.CancelAfter(TimeSpan.FromMilliseconds(50));
            Assert.ThrowsAny<OperationCanceledException>(() => worker.Read());
        }

        Assert.False(Directory.Exists(path));
    }

    /// <summary>For the kernel, the parent is the thread that started the process.</summary>
    [Fact]
    public async Task A_worker_dies_with_its_parent_and_its_death_is_reported()
    {
        using var worker = await Task.Factory.StartNew(
            () => StartEndless(default), default, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        var error = await Assert.ThrowsAsync<IOException>(() => Task.Run(() => worker.Read()).WaitAsync(Wait.Hang));
        Assert.StartsWith("the SQL process ended with code 137", error.Message, StringComparison.Ordinal);
    }

    /// <summary>The rows have 400 MB, which is more than the database may store.</summary>
    [Theory]
    [InlineData("SELECT sum(strlen(message)) FROM events")]
    [Trait(Tier.Name, Tier.Deep)]
    public void Rows_need_not_fit_in_memory(string sql)
    {
        using var worker = Start(sql, default);
        using var chunks = new ChunkSource(_ => Enumerable.Repeat(Row(new byte[2_000]), 200_000));
        SqlSearch.SendTable(worker, "events", [new("message", ColumnType.Text)]);
        Assert.Equal((SqlToken.Row, SqlToken.Name), (SqlSearch.Feed(worker, chunks, null), worker.Read()));
        worker.Read(out var sum);
        Assert.Equal("400000000"u8, sum);
        Assert.InRange(worker.PeakBytes, 1, SqlWorker.MaxDatabaseBytes);
    }

    [Theory]
    [Trait(Tier.Name, Tier.Deep)]
    [InlineData("WITH e AS (FROM events) SELECT sum(strlen(message)) FROM e WHERE message = (SELECT max(message) FROM e)")]
    [InlineData("SELECT sum(strlen(message)) FROM events JOIN (SELECT DISTINCT message FROM events) USING (message)")]
    public void Rows_that_a_statement_reads_twice_need_not_fit_in_memory(string sql) => Rows_need_not_fit_in_memory(sql);

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_join_that_stores_too_many_rows_says_so()
    {
        using var worker = Start("SELECT count(*) FROM events a JOIN events b USING (message)", default);
        using var chunks = new ChunkSource(_ => Enumerable.Repeat(Row(new byte[2_000]), 200_000));
        SqlSearch.SendTable(worker, "events", [new("message", ColumnType.Text)]);
        var error = Assert.Throws<SearchException>(() => SqlSearch.Feed(worker, chunks, null));
        Assert.StartsWith("Out of Memory", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_limit_ends_the_scan()
    {
        var read = 0;
        using var worker = Start("SELECT message FROM events LIMIT 1", default);
        using var chunks = new ChunkSource(_ => Enumerable.Range(0, 1_000_000).Select(_ => Row([(byte)read++])));
        SqlSearch.SendTable(worker, "events", [new("message", ColumnType.Text)]);
        while (SqlSearch.Feed(worker, chunks, null) != SqlToken.End) continue;
        Assert.InRange(read, 1, 2 * SqlWire.ChunkRows);
    }

    [Fact]
    public void An_error_after_the_first_rows_is_not_the_end_of_the_result()
    {
        using var worker = Start("SELECT message::HUGEINT AS n FROM events", default);
        using var chunks = new ChunkSource(_ => Enumerable.Repeat(Row("1"u8), 100_000).Append(Row("x"u8)));
        SqlSearch.SendTable(worker, "events", [new("message", ColumnType.Text)]);
        Assert.Equal(SqlToken.Row, SqlSearch.Feed(worker, chunks, null));
        var error = Assert.Throws<SearchException>(() =>
        {
            while (SqlSearch.Feed(worker, chunks, null) != SqlToken.End) continue;
        });
        Assert.Contains("Could not convert", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_scan_continues_after_another()
    {
        using var chunks = new ChunkSource(request => Enumerable.Range(0, 9_000)
            .Select(n => new ReadOnlyMemory<byte>([request.Bytes[0], (byte)(n / SqlWire.ChunkRows)])));
        byte[][] fetches = [[7, 0], [8, 0], [7, 1], [7, 2], [7, 0], [7, 3]];
        foreach (var fetch in fetches) Assert.Equal(fetch, chunks.Read(fetch[1], [fetch[0]])[..2].ToArray());
    }

    private static ReadOnlyMemory<byte> Row(ReadOnlySpan<byte> text)
    {
        var row = new ArrayBufferWriter<byte>();
        row.Set(0, text);
        row.EndRow();
        return row.WrittenMemory;
    }

    private static string Chain(int rounds) => "'ab'" + string.Concat(Enumerable.Repeat("::BLOB::BIT::VARCHAR", rounds));

    private static string Rows(TestArchive archive, string sql) =>
        archive.Ask(archive.All() with { Result = SearchResult.Rows, Sql = sql });

    private static SqlProcess Start(string sql, CancellationToken cancel)
    {
        var worker = new SqlProcess(cancel);
        worker.Request.WriteText(sql);
        worker.Send();
        Assert.Equal(SqlToken.Accepted, worker.Read());
        return worker;
    }

    private static SqlProcess StartEndless(CancellationToken cancel)
    {
        var worker = Start(Endless, cancel);
        SqlSearch.SendTable(worker, "events", [new(EventColumn.Position, ColumnType.Number)]);
        return worker;
    }
}
