using DuckDB.NET.Data;
using Massif.Archive.Sql;

namespace Massif.Archive.Tests;

public sealed class TableFileTests
{
    private static readonly string Huge = $"-{new string('7', 60)}.{new string('3', 40)}";

    [Fact]
    public async Task Csv_keeps_names_order_and_digits()
    {
        using var table = new TableFile();
        table.Add($$"""{"z":{{Huge}},"Z":-1,"=cmd":null,"avg(\"x\")":["a",1.10],"":true,"z":"01-02-03","t":"2026-01-02T03:04:05Z"}""");
        table.Add("""{"z":1,"Z":"-1+1","=cmd":null,"avg(\"x\")":[],"":false,"z":"","t":null}""");
        string[] expected =
        [
            """z,Z,'=cmd,"avg(""x"")","",z,t""",
            $"""{Huge},-1,,"[""a"",1.10]",true,01-02-03,2026-01-02 03:04:05""",
            """1,'-1+1,,[],false,"",""",
        ];
        Assert.Equal(expected, await LinesAsync(table));
    }

    [Theory]
    [InlineData("9007199254740993", "null", "BIGINT 9007199254740993")]
    [InlineData("0.1", "1E+100", "DOUBLE 0.1")]
    [InlineData("9007199254740993", "0.5", "DECIMAL(38,1) 9007199254740993.0")]
    [InlineData("1.234567890123456789012345678901234567891", "1", "VARCHAR 1.234567890123456789012345678901234567891")]
    [InlineData("1.10", "\"slow\"", "VARCHAR 1.10")]
    [InlineData("true", "null", "BOOLEAN true")]
    [InlineData("[\"a\"]", "null", "VARCHAR[] [a]")]
    [InlineData("[1.10,\"a\"]", "[]", "VARCHAR [1.10,\"a\"]")]
    [InlineData("\"2026-01-02T03:04:05.123456789Z\"", "null", "TIMESTAMP_NS 2026-01-02 03:04:05.123456789")]
    public void Parquet_has_a_type_that_rounds_nothing(string first, string second, string expected)
    {
        using var table = new TableFile();
        foreach (var value in new[] { first, second }) table.Add($$"""{"c1":0,"a":{{value}},"A":7,"":null,"\"'\u0000":1}""");
        Assert.Equal($"{expected} 7", ReadParquet(table, "concat_ws(' ', typeof(a), a::VARCHAR, A_1)"));
    }

    [Fact]
    public async Task An_empty_result_has_no_rows()
    {
        using var table = new TableFile();
        Assert.Empty(await LinesAsync(table));
        Assert.Equal(0L, ReadParquet(table, "count(*)"));
    }

    [Fact]
    public async Task Labels_share_a_column_and_other_columns_are_limited()
    {
        var labels = string.Join(',', Enumerable.Range(0, 5_000).Select(n => $"\"labels.l{n}\":{Huge}"));
        using TableFile events = new(), rows = new();
        events.AddEvent($$"""{"event.id":"e","@timestamp":"2026-01-02T03:04:05Z",{{labels}}}""");
        var lines = await LinesAsync(events);
        Assert.Equal("event_id,timestamp,labels", lines[0]);
        Assert.Contains($"l4999\"\":{Huge}", lines[1], StringComparison.Ordinal);
        Assert.Contains("4,096 columns", Assert.Throws<IOException>(() => rows.Add($"{{{labels}}}")).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_domain_of_an_event_is_the_first_column()
    {
        using var events = new TableFile();
        events.AddEvent("""{"massif.domain":"eu","event.id":"e"}""");
        Assert.Equal(["massif_domain,event_id", "eu,e"], await LinesAsync(events));
    }

    private static object? ReadParquet(TableFile table, string expression)
    {
        var path = Path.GetTempFileName();
        try
        {
            table.WriteParquet(path);
            using var database = new DuckDBConnection("DataSource=:memory:");
            database.Open();
            using var command = database.CreateCommand();
            command.CommandText = $"SELECT {expression} FROM read_parquet('{path}')";
            return command.ExecuteScalar();
        }
        finally
        {
            File.Delete(path);
        }
    }

    private static async Task<List<string>> LinesAsync(TableFile table)
    {
        var lines = new List<string>();
        await table.WriteCsvAsync(line =>
        {
            lines.Add(line);
            return Task.CompletedTask;
        });
        return lines;
    }
}
