using Massif.Client;
using Massif.Client.Queries;

namespace Massif.Cli.Tests;

/// <summary>How <c>massif search</c> fetches and prints the rows of a query with stages.</summary>
public sealed class StageTableTests
{
    private const string PerHost = "* | stats count() as n by host.name";
    private const string Web = """{"host.name":"web-1","n":7}""", Db = """{"host.name":"db-1","n":2}""";
    private const string Login =
        """{"@timestamp":"2026-03-01T08:00:00Z","event.id":"edge1/7/1/0","host.name":"web-1","process.name":"sshd","message":"hi" """;

    private readonly Printout _printout = new();

    [Fact]
    public async Task The_columns_have_the_order_of_the_query()
    {
        await PrintAsync(PerHost, new("""{"rows":[{"n":7,"host.name":"web-1"}]}"""));
        Assert.Equal(["host.name|n", "web-1|7"], _printout.Rows);
        Assert.Equal("", _printout.Error);
    }

    [Theory]
    [InlineData("""{"n":1}""", "-")]
    [InlineData("""{"host.name":null,"n":1}""", "-")]
    [InlineData("""{"host.name":"","n":1}""", "\"\"")]
    [InlineData("""{"host.name":["a","b"],"n":1}""", "a, b")]
    [InlineData("""{"host.name":"a\u001b[2J","n":1}""", @"a\u001b[2J")]
    public async Task Missing_empty_multiple_and_unprintable_values_can_be_told_apart(string row, string cell)
    {
        await PrintAsync(PerHost, new($$"""{"rows":[{{row}}]}"""));
        Assert.Equal($"{cell}|1", _printout.Rows[1]);
    }

    [Fact]
    public async Task A_later_page_continues_in_the_same_range_and_asks_only_for_the_rest()
    {
        var pages = new ScriptedPages($$"""{"rows":[{{Web}}],"next":"p2","more":true}""", $$"""{"rows":[{{Db}}]}""");
        await PrintAsync(PerHost, pages, limit: 5);
        Assert.Equal([(null, null, 5), ("p2", ScriptedPages.Scope, 4)], pages.Requests.Select(one => (one.From, one.Scope, one.Limit)));
        Assert.Equal(["host.name|n", "web-1|7", "db-1|2"], _printout.Rows);
        Assert.Equal("", _printout.Error);
    }

    [Theory]
    [InlineData(PerHost, 100)]
    [InlineData(PerHost + " | head 500", 500)]
    [InlineData("* | timechart span=1m count()", 1_440)]
    public async Task The_default_limit_does_not_cut_a_query_that_limits_itself(string query, int rows)
    {
        var pages = new ScriptedPages("""{"rows":[]}""");
        await PrintAsync(query, pages);
        Assert.InRange(pages.Requests[0].Limit, rows, query == PerHost ? rows : int.MaxValue);
        Assert.Equal("", _printout.Output);
    }

    [Theory]
    [InlineData(1, ""","next":"p2" """, "Raise --limit")]
    [InlineData(5, "", "sort keys are too long")]
    public async Task A_truncated_result_says_what_would_help(int limit, string next, string remedy)
    {
        await PrintAsync(PerHost, new($$"""{"rows":[{{Web}}],"more":true{{next}}}"""), limit);
        Assert.StartsWith("Result truncated after row 1.", _printout.Error, StringComparison.Ordinal);
        Assert.Contains(remedy, _printout.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Json_has_one_object_per_line_and_a_repeated_note_is_printed_once_on_standard_error()
    {
        const string Notes = """ "notes":[{"kind":"estimate","text":"n is an estimate"}]""";
        await PrintAsync(PerHost, new($$"""{"rows":[{{Web}}],"next":"p2",{{Notes}}}""", $$"""{"rows":[{{Db}}],{{Notes}}}"""), json: true);
        Assert.Equal(($"{Web}\n{Db}\n", "Note: n is an estimate\n"), (_printout.Output, _printout.Error));
    }

    [Fact]
    public async Task Csv_has_one_header_for_all_pages()
    {
        await PrintAsync(PerHost, new($$"""{"rows":[{{Web}}],"next":"p2"}""", $$"""{"rows":[{{Db}}]}"""), csv: true);
        Assert.Matches(@"^host.name,n\nweb-1,7\ndb-1,2\n$", _printout.Output);
    }

    [Fact]
    public async Task Parquet_goes_to_the_file_alone()
    {
        using var directory = new TemporaryDirectory();
        await PrintAsync("* | table host.name", new("""{"rows":[{"host.name":"web-1"}]}"""), parquet: directory["hosts.parquet"]);
        Assert.Equal("PAR1"u8.ToArray(), (await File.ReadAllBytesAsync(directory["hosts.parquet"]))[..4]);
        Assert.Equal("", _printout.Output);
    }

    [Fact]
    public async Task A_failed_page_leaves_no_export_that_looks_complete()
    {
        var failed = await PrintAsync(PerHost, new($$"""{"rows":[{{Web}}],"next":"p2"}"""), csv: true);
        Assert.Equal((ScriptedPages.Failure, ""), (failed?.Error, _printout.Output));
    }

    [Fact]
    public async Task Stages_that_keep_events_print_log_lines()
    {
        await PrintAsync("* | head 1", new($$"""{"rows":[{{Login}}}]}"""));
        Assert.Equal("2026-03-01T08:00:00Z edge1 web-1 sshd: hi\n", _printout.Output);
    }

    [Fact]
    public async Task A_computed_field_is_printed_beside_its_event()
    {
        await PrintAsync("* | eval size = len(message)", new($$"""{"rows":[{{Login}},"size":2}]}"""));
        Assert.Equal(["size|event", "2|2026-03-01T08:00:00Z edge1 web-1 sshd: hi"], _printout.Rows);
    }

    [Fact]
    public async Task Columns_that_only_the_cores_know_are_printed_up_to_50_with_a_warning()
    {
        var names = Enumerable.Range(1, 52).Select(i => $"c{i}").ToList();
        var columns = string.Join(',', names.Select(name => $$"""{"name":"{{name}}","role":"group"}"""));
        await PrintAsync(PerHost, new($$"""{"rows":[{"c1":1}],"columns":[{{columns}}]}"""));
        Assert.Equal(names.Take(50), _printout.Rows[0].Split('|'));
        Assert.Equal("Only 50 of 52 columns are shown. Use --json to get all.\n", _printout.Error);
    }

    private Task<SearchAnswer?> PrintAsync(
        string text, ScriptedPages pages, int? limit = null, bool json = false, bool csv = false, string? parquet = null)
    {
        var query = UserQuery.Parse(text, new(Statistics: null));
        Assert.Null(query.Error);
        var printer = new TablePrinter(_printout.Parse, query.Plan!, new(json, csv, parquet, query));
        return printer.PrintAsync(new() { Kind = SearchKind.Table }, limit, pages.AskAsync);
    }
}
