using System.Text.Json;
using Massif.Client;

namespace Massif.Cli.Tests;

/// <summary>How <c>massif search --tenant all</c> joins the results of the tenants acme and beta.</summary>
public sealed class AllTenantsSearchTests
{
    private static readonly SearchRequest Table = new() { Kind = SearchKind.Table, Stages = "stats count() as n" };

    [Fact]
    public async Task Counts_are_added()
    {
        var answer = await Join(new("""{"count":3}"""), new("""{"count":4}""")).SearchAsync(new() { Kind = SearchKind.Count }, default);
        Assert.Equal(7, answer.Read()!.Count);
    }

    [Fact]
    public async Task A_few_tenants_are_asked_at_once()
    {
        var (asked, response) = (0, new TaskCompletionSource<SearchAnswer>());
        var search = new AllTenantsSearch([.. "abcdefghij".Select(name => $"{name}")], (_, _, _) =>
        {
            Interlocked.Increment(ref asked);
            return response.Task;
        });
        var total = search.SearchAsync(new() { Kind = SearchKind.Count }, default);
        Assert.Equal(TenantReads.MaxAtOnce, asked);
        response.SetResult(new(JsonElement.Parse("""{"count":3}"""), new(1, 1), [], null));
        Assert.Equal(30, (await total).Read()!.Count);
    }

    [Theory]
    [InlineData(SearchKind.Count, """{"count":3}""")]
    [InlineData(SearchKind.Events, """{"events":[]}""")]
    [InlineData(SearchKind.Rows, """{"rows":[{"n":1}]}""")]
    public async Task A_failure_in_one_tenant_fails_the_search_and_names_it(SearchKind kind, string page)
    {
        var answer = await Join(new(page), new()).SearchAsync(new() { Kind = kind }, default);
        Assert.Null(answer.Json);
        Assert.Equal($"tenant beta: {ScriptedPages.Failure}", answer.Error);
    }

    [Fact]
    public async Task The_most_frequent_value_may_be_the_first_in_no_tenant()
    {
        var acme = new ScriptedPages("""{"values":[{"value":"ann","count":5},{"value":"root","count":4}],"different":2}""");
        var beta = new ScriptedPages("""{"values":[{"value":"bob","count":5},{"value":"root","count":3}],"different":2}""");
        var result = (await Join(acme, beta).SearchAsync(new() { Kind = SearchKind.Values, Limit = 1 }, default)).Read()!;
        Assert.Equal([new("root", 7)], result.Values!);
        Assert.Equal(3, result.Different);
        Assert.True(acme.Requests[0].Limit > 1);
    }

    [Fact]
    public async Task Values_are_not_added_if_a_tenant_returns_only_some()
    {
        var acme = new ScriptedPages("""{"values":[{"value":"ann","count":5}],"different":20000}""");
        var answer = await Join(acme, new("""{"values":[],"different":0}""")).SearchAsync(new() { Kind = SearchKind.Values }, default);
        Assert.Null(answer.Json);
        Assert.StartsWith("tenant acme has too many values", answer.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Events_are_merged_by_time_across_pages()
    {
        var acme = new ScriptedPages(Events("p2", 1), Events(null, 4));
        var search = Join(acme, new(Events(null, 2, 3, 5)));

        var first = await search.SearchAsync(new() { Limit = 3 }, default);
        Assert.Equal(["acme 1", "beta 2", "beta 3"], Items(first, "events"));
        Assert.NotNull(first.Read()!.Next);

        var second = await search.SearchAsync(new() { Limit = 3, From = first.Read()!.Next }, default);
        Assert.Equal(["acme 4", "beta 5"], Items(second, "events"));
        Assert.Null(second.Read()!.Next);
        Assert.Equal(("p2", ScriptedPages.Scope), (acme.Requests[1].From, acme.Requests[1].Scope));
    }

    [Fact]
    public async Task The_newest_events_are_the_newest_of_all_tenants()
    {
        var search = Join(new(Events(null, 4, 1)), new(Events(null, 5, 3)));
        var answer = await search.SearchAsync(new() { NewestFirst = true, Limit = 2 }, default);
        Assert.Equal(["beta 5", "acme 4"], Items(answer, "events"));
    }

    [Fact]
    public async Task A_row_cannot_name_another_tenant()
    {
        var search = Join(new("""{"rows":[{"massif.tenant":"beta","n":1}]}"""), new("""{"rows":[{"n":2}]}"""));
        var answer = await search.SearchAsync(Table, default);
        Assert.Equal(["acme 1", "beta 2"], Items(answer, "rows"));
    }

    [Fact]
    public async Task The_tenant_is_the_first_column_and_each_note_names_its_tenant()
    {
        const string Page = """{"rows":[],"columns":[{"name":"n","role":"value"}],"notes":[{"kind":"estimate","text":"n is rounded"}]}""";
        var result = (await Join(new(Page), new(Page)).SearchAsync(Table, default)).Read()!;
        Assert.Equal(["massif.tenant", "n"], result.Columns!.Select(column => column.Name));
        Assert.Equal(["tenant acme: n is rounded", "tenant beta: n is rounded"], result.Notes!.Select(note => note.Text));
    }

    [Fact]
    public async Task A_stage_can_group_by_the_tenant()
    {
        var beta = new ScriptedPages("""{"rows":[]}""");
        await Join(new("""{"rows":[]}"""), beta).SearchAsync(Table with { Stages = "| stats count() by massif.tenant" }, default);
        Assert.Matches("""^eval massif.tenant = "beta" \| +stats count\(\) by massif.tenant$""", beta.Requests[0].Stages);
    }

    [Theory]
    [InlineData("true", true)]
    [InlineData("false", false)]
    public async Task The_result_is_truncated_if_that_of_any_tenant_is(string more, bool isTruncated)
    {
        var search = Join(new($$"""{"rows":[{"n":1}],"more":{{more}}}"""), new("""{"rows":[{"n":2}]}"""));
        var answer = await search.SearchAsync(new() { Kind = SearchKind.Rows }, default);
        Assert.Equal(isTruncated, answer.Read()!.More);
    }

    private static AllTenantsSearch Join(ScriptedPages acme, ScriptedPages beta) =>
        new(["acme", "beta"], (tenant, request, _) => (tenant == "acme" ? acme : beta).AskAsync(request));

    private static string Events(string? next, params int[] seconds)
    {
        var events = string.Join(',', seconds.Select(n => $$"""{"event.created":"2026-03-01T08:00:0{{n}}Z","n":{{n}}}"""));
        return $$"""{"events":[{{events}}]{{(next is null ? "" : $",\"next\":{JsonSerializer.Serialize(next)}")}}}""";
    }

    private static IEnumerable<string> Items(SearchAnswer answer, string list) =>
        answer.Json!.Value.GetProperty(list).EnumerateArray().Select(one => $"{one.GetProperty("massif.tenant")} {one.GetProperty("n")}");
}
