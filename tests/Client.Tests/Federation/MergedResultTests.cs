using System.Text.Json;
using static Massif.Client.Tests.SplitEvents;

namespace Massif.Client.Tests;

/// <summary>Several domains give the answer of one that has all their events.</summary>
public sealed class MergedResultTests(SplitEvents split) : IClassFixture<SplitEvents>
{
    private readonly DomainSet _several = split.Connect(), _one = new([split.All.As("all")]);

    public static TheoryData<string, SearchRequest> Aggregates { get; } = new()
    {
        { "\"count\":150", new() { Kind = SearchKind.Count } },
        { "\"count\":0", new() { Kind = SearchKind.Count, Where = "user.name == nobody" } },
        { "192.0.2.0", new() { Kind = SearchKind.Values, Field = "source.ip", Limit = 4 } },
        { "\"different\":6", new() { Kind = SearchKind.Values, Field = "user.name", IsExact = true } },
        { "00:01:00", new() { Kind = SearchKind.Times, Step = 60 } },
        { "user1", new() { Kind = SearchKind.Times, Step = 60, SplitBy = "user.name", Limit = 3 } },
        { "labels.took", new() { Kind = SearchKind.Fields } },
        { "login 97", new() { SortBy = "message", NewestFirst = true, Limit = 12 } },
        { "\"n\":25", new() { Kind = SearchKind.Rows, Sql = "SELECT count(DISTINCT message) // 6 AS n FROM events" } },
    };

    [Theory]
    [MemberData(nameof(Aggregates), DisableDiscoveryEnumeration = true)]
    public async Task Each_kind_of_result_is_that_of_one_domain(string expected, SearchRequest request)
    {
        var whole = await _one.SearchAsync(request, default);
        Assert.Contains(expected, $"{whole.Json}{whole.Error}", StringComparison.Ordinal);
        var merged = await _several.SearchAsync(request, default);
        Assert.Equal($"{whole.Json}", WithoutDomains($"{merged.Json}{merged.Error}"));
        Assert.Equal(["ap", "eu", "us"], merged.Domains.Select(one => one.Domain.Name));
        Assert.Empty(merged.Missing);
    }

    [Theory]
    [InlineData("stats count(), dc(user.name), avg(took), p90(took), median(took), stdev(took), values(source.ip) by user.name")]
    [InlineData("stats earliest(took), latest(took), min(took), range(took) by source.ip")]
    [InlineData("stats list(took), first(took), last(took) by source.ip")]
    [InlineData("timechart span=1m count() by user.name")]
    [InlineData("top 2 user.name by source.ip")]
    [InlineData("rare user.name")]
    [InlineData("where took > 50")]
    [InlineData("where took > 50 | fields message, took")]
    [InlineData("head 20 | stats sum(took)")]
    [InlineData("sort took, message")]
    [InlineData("sort user.name")]
    [InlineData("dedup user.name")]
    [InlineData("eventstats avg(took) as usual by user.name | where took > usual")]
    [InlineData("sort @timestamp | streamstats count() as n, sum(took) as total by user.name | table message, n, total")]
    [InlineData("transaction user.name maxpause=8s | table user.name, eventcount, duration")]
    [InlineData("lookup owners source.ip | stats count() by team")]
    [InlineData("stats count() by source.ip | lookup owners source.ip")]
    [InlineData("inputlookup owners | join ip [search * | stats count by source.ip | rename source.ip as ip]")]
    [InlineData("head 3 | append [search source.ip:192.0.2.5]")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Every_page_of_stages_is_that_of_one_domain(string stages)
    {
        var request = new SearchRequest { Kind = SearchKind.Table, Stages = stages, Limit = 30 };
        var whole = await ReadAllAsync(_one, request);
        Assert.NotEmpty(whole);
        var merged = await ReadAllAsync(_several, request);
        Assert.Equal(whole, merged.Select(WithoutDomains));
        Assert.All(merged.Where(row => row.Contains("event.id", StringComparison.Ordinal)), AssertOwnDomain);
    }

    [Theory]
    [InlineData(SearchClock.Event, true, true)]
    [InlineData(SearchClock.Event, false, false)]
    [InlineData(SearchClock.Arrival, true, false)]
    [InlineData(SearchClock.Arrival, false, true)]
    public async Task Events_come_in_one_order_and_name_their_domain(SearchClock clock, bool newestFirst, bool keepsScope)
    {
        var request = new SearchRequest { Clock = clock, NewestFirst = newestFirst, Limit = 23 };
        var merged = await ReadAllAsync(_several, request, keepsScope);
        Assert.Equal(150, merged.Count);
        Assert.Equal(await ReadAllAsync(_one, request), merged.Select(WithoutDomains));
        Assert.All(merged, AssertOwnDomain);
    }

    [Theory]
    [InlineData(null, 7)]
    [InlineData("where took >= 0", 7)]
    [InlineData("where took >= 0", 1_001)]
    [InlineData("sort user.name", 7)]
    public async Task Equal_events_in_two_domains_are_each_listed_once(string? stages, int limit)
    {
        var twins = new DomainSet([split.Us.As("a"), split.Us.As("b")]);
        var request = new SearchRequest { Kind = stages is null ? SearchKind.Events : SearchKind.Table, Stages = stages, Limit = limit };
        var rows = await ReadAllAsync(twins, request);
        Assert.Equal((100, 100), (rows.Count, rows.Distinct().Count()));
    }

    [Fact]
    public async Task Sixty_four_domains_are_counted_once_each()
    {
        var client = split.Us.As("us").Client;
        var many = new DomainSet([.. Enumerable.Range(0, 64).Select(number => new NamedDomain($"d{number}", client))]);
        const string Stages = "stats count() as n, dc(massif.domain) as d, dc(message) as m";
        Assert.Equal(["""{"n":3200,"d":64,"m":50}"""], await ReadAllAsync(many, new() { Kind = SearchKind.Table, Stages = Stages }));
    }

    [Fact]
    public async Task A_subsearch_finds_its_values_in_all_domains()
    {
        // Only us has that event.
        var request = new SearchRequest { Kind = SearchKind.Count, Where = "user.name in [message == \"login 15\" | fields user.name]" };
        var whole = (await _one.SearchAsync(request, default)).Read()!.Count;
        Assert.InRange(whole!.Value, 20, 40);
        Assert.Equal(whole, (await _several.SearchAsync(request, default)).Read()!.Count);
    }

    [Fact]
    public async Task Filters_and_stages_read_the_domain()
    {
        var count = new SearchRequest { Kind = SearchKind.Count, Where = "labels.massif.domain in (us, ap) or message == \"login 5\"" };
        Assert.Equal(51, (await _several.SearchAsync(count, default)).Read()!.Count);
        var values = await _several.SearchAsync(new() { Kind = SearchKind.Values, Field = "labels.massif.domain" }, default);
        Assert.Equal("""{"values":[{"value":"eu","count":100},{"value":"us","count":50}],"different":2}""", $"{values.Json}");
        var stages = new SearchRequest { Kind = SearchKind.Table, Stages = "| head 150 | stats count() as n by massif.domain | sort n" };
        Assert.Equal(["""{"massif.domain":"us","n":50}""", """{"massif.domain":"eu","n":100}"""], await ReadAllAsync(_several, stages));
        Assert.Equal(["""{"massif.domain":"all","n":150}"""], await ReadAllAsync(_one, stages));
    }

    [Fact]
    public async Task Each_domain_has_its_own_sample_of_fields()
    {
        var answer = await _several.SearchAsync(new() { Kind = SearchKind.Fields, Sample = 60 }, default);
        Assert.Equal(60 + 50, answer.Read()!.Count);
    }

    [Fact]
    public async Task Stages_that_need_the_order_of_arrival_are_refused()
    {
        var request = new SearchRequest { Kind = SearchKind.Table, Stages = "stats count() by user.name", Clock = SearchClock.Arrival };
        Assert.Equal(await ReadAllAsync(_one, request), await ReadAllAsync(_several, request));
        var answer = await _several.SearchAsync(request with { Stages = "dedup user.name" }, default);
        Assert.StartsWith("the order of arrival holds only within one domain", answer.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("append [search * | stats count() by massif.domain]", "only the filter and the stages of the main query")]
    [InlineData("stats nothing()", "column 7: ")]
    public async Task What_cannot_be_merged_is_refused(string stages, string error)
    {
        var answer = await _several.SearchAsync(new() { Kind = SearchKind.Table, Stages = stages }, default);
        Assert.Equal((null, true), (answer.Json, answer.IsInvalid));
        Assert.StartsWith(error, answer.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wrong_sql_has_its_own_error()
    {
        var answer = await _several.SearchAsync(new() { Kind = SearchKind.Rows, Sql = "SELECT nothing FROM events" }, default);
        Assert.True(answer.IsInvalid);
        Assert.Contains("\"nothing\" not found", answer.Error, StringComparison.Ordinal);
    }

    private static void AssertOwnDomain(string found)
    {
        var batch = int.Parse(JsonElement.Parse(found).GetProperty("event.id").GetString()!.Split('/')[2], null);
        Assert.Equal(batch % 3 == 0 ? "us" : "eu", DomainOf(found));
    }
}
