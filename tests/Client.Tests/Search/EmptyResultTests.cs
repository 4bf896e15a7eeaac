using Massif.Client.Queries;

namespace Massif.Client.Tests;

/// <summary>What further searches say about a result, with four cores.</summary>
public sealed class EmptyResultTests(ThreeEvents cores) : IClassFixture<ThreeEvents>, IDisposable
{
    private static readonly QueryAdvice Advice = new(Statistics: null);

    private readonly List<SearchRequest> _asked = [];
    private readonly VotingClient _client = new(cores.Replicas.Options);

    public void Dispose() => _client.Dispose();

    [Theory]
    [InlineData("payment AND zebra", "The term 'zebra' excludes everything: 2 events match without it.")]
    [InlineData("host=web-1 -payment | stats count", "The term '-payment' excludes everything: 1 event matches without it.")]
    [InlineData("(zebra OR lion) | top host", "The term '(zebra OR lion)' excludes everything: 3 events match without it.")]
    [InlineData("payment zebra lion", "The term 'lion' matches no event, even on its own.")]
    [InlineData("failure timeout accepted", "Each term has matches, but no event matches all of them, or all but one.")]
    [InlineData("payment | where took_ms > 9 | stats count", "The stage '| where took_ms > 9' drops every row: 2 rows reach it.")]
    [InlineData("| stats count by host | where count > 9", "The stage '| where count > 9' drops every row: 2 rows reach it.")]
    public async Task The_cause_is_named_as_it_was_typed(string typed, string cause)
    {
        var advice = await ExplainAsync(typed);
        Assert.Contains(new(cause), advice.Explanations);
        Assert.DoesNotContain(advice.Explanations, hint => hint.Message.Contains("incomplete", StringComparison.Ordinal));
        Assert.Empty(advice.Warnings);
    }

    [Theory]
    [InlineData("payment host:DC01", "\"DC01.corp.example\" (1)", "payment host.name == \"DC01.corp.example\"")]
    [InlineData("host.name:web-1.corp.example", "\"web-1\" (1)", "host.name == \"web-1\"")]
    [InlineData("process.name:powershell | stats count", "\"powershell.exe\" (2)", "process.name == \"powershell.exe\" | stats count")]
    [InlineData("user.name == DEPLOY", "differ only in letter case: \"Deploy\" (2).", "user.name == \"Deploy\"")]
    [InlineData("user.name in (DEPLOY, b)", "\"Deploy\" (2)", "user.name == \"Deploy\"")]
    [InlineData(@"user.name:CORP\kim", "\"kim\" (1)", "user.name == \"kim\"")]
    [InlineData("| where user == \"KIM\" | head 1", "\"kim\" (1)", "| where user.name == \"kim\" | head 1")]
    [InlineData("host.name starts_with Web", "case-sensitive", "host.name like \"Web*\"")]
    [InlineData("message contains Payment", "case-sensitive", "message like \"*Payment*\"")]
    [InlineData("host.name:nginx", "occurs in the field process.name", "process.name == \"nginx\"")]
    [InlineData("host=web-1 agent.type:accept", "occurs as text", "host=web-1 \"accept\"")]
    [InlineData("user.name:lee kim", "not as another value", "user.name:(lee OR kim)")]
    public async Task A_near_miss_is_shown_with_a_query_that_finds_it(string typed, string text, string corrected)
    {
        var hint = Assert.Single((await ExplainAsync(typed)).Explanations, hint => hint.Corrected is not null);
        Assert.Contains(text, hint.Message, StringComparison.Ordinal);
        Assert.Equal(corrected, hint.Corrected);
        Assert.Empty((await ExplainAsync(corrected)).Explanations);
    }

    [Theory]
    [InlineData("user.name:KIM zebra")]
    [InlineData("user.name:KIM | where took_ms > 9")]
    [InlineData("user.name:lee max")]
    [InlineData("took_sm:9")]
    [InlineData("user.name == \"z*\"")]
    public async Task A_correction_that_finds_nothing_is_not_offered(string typed)
    {
        var advice = await ExplainAsync(typed);
        Assert.NotEmpty(advice.Explanations);
        Assert.Empty(advice.Corrections);
        Assert.All(advice.Explanations.Concat(advice.Warnings), hint => Assert.Null(hint.Corrected));
        Assert.DoesNotContain(advice.Warnings, hint => hint.Message.Contains("Did you mean", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_correction_of_the_syntax_is_confirmed_even_if_the_query_has_matches() =>
        Assert.Equal(["not user.name like \"ki*\""], (await ExplainAsync("not user.name == \"ki*\"")).Corrections);

    [Theory]
    [InlineData("took_sm:5", "took_sm or the text 'took_sm:5'. Did you mean labels.took_ms?")]
    [InlineData("took_sm > 9", "took_sm. Similar fields that occur: labels.took_ms.")]
    [InlineData("NOT labels.took_sm:9", "labels.took_sm. Did you mean labels.took_ms?")]
    [InlineData("| stats avg(took_sm)", "took_sm. Did you mean labels.took_ms?")]
    [InlineData("src_ip=10.0.0.1", "src_ip or the text 'src_ip=10.0.0.1'.")]
    [InlineData("sshd:auth zebra", null)]
    [InlineData("host=nowhere", null)]
    [InlineData("host.name.keyword:nowhere", null)]
    [InlineData("-user:kim | stats count by host", null)]
    public async Task A_field_is_reported_only_if_no_event_has_it(string typed, string? warning) => Assert.Equal(
        warning is null ? [] : [$"No event in the time range has the field {warning}"],
        (await ExplainAsync(typed)).Warnings.Select(hint => hint.Message));

    [Theory]
    [InlineData(ThreeEvents.OwnTime, SearchClock.Arrival, SearchClock.Event)]
    [InlineData(ThreeEvents.Arrival, SearchClock.Event, SearchClock.Arrival)]
    [InlineData(0, SearchClock.Arrival, null)]
    public async Task The_other_clock_is_offered_if_it_has_matches(long second, SearchClock clock, SearchClock? other)
    {
        var since = DateTimeOffset.FromUnixTimeSeconds(second);
        var hints = (await ExplainAsync("payment", new() { Since = since, Until = since.AddMinutes(1), Clock = clock })).Explanations;
        Assert.Equal(new("The time range has no events at all."), hints[0]);
        Assert.Equal(other is null ? [] : [other], hints.Skip(1).Select(hint => hint.Clock));
        Assert.All(hints.Skip(1), hint => Assert.StartsWith("2 events match", hint.Message, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_other_clock_is_tried_last_because_it_may_read_all_history()
    {
        var since = DateTimeOffset.FromUnixTimeSeconds(ThreeEvents.Arrival);
        await ExplainAsync("payment zebra", new() { Since = since, Until = since.AddMinutes(1), Clock = SearchClock.Arrival });
        Assert.Equal(_asked.Count - 1, _asked.FindIndex(request => request.Clock == SearchClock.Event));
    }

    [Theory]
    [InlineData("code>=500", 1)]
    [InlineData("host=web-1 code>=500", 0)]
    public async Task Values_that_are_no_numbers_count_only_in_events_that_the_other_terms_find(string typed, int count) =>
        Assert.Equal(count, (await ExplainAsync(typed)).Warnings.Count(hint => hint.Message.StartsWith("Some", StringComparison.Ordinal)));

    [Theory]
    [InlineData("roles{}=admin", "roles=admin")]
    [InlineData("NOT items{}.parts{}.sku=S1 payment", "NOT items.parts.sku=S1 payment")]
    public void The_braces_of_an_array_are_no_part_of_its_name(string typed, string corrected) =>
        Assert.EndsWith($"write: {corrected}", UserQuery.Parse(typed, Advice).Error, StringComparison.Ordinal);

    [Theory]
    [InlineData("payment")]
    [InlineData("host=web-1 took_ms:5")]
    [InlineData("payment | stats count")]
    [InlineData("| top user")]
    public async Task A_result_that_shows_its_fields_costs_no_further_search(string typed)
    {
        var advice = await ExplainAsync(typed);
        Assert.Empty(advice.Explanations.Concat(advice.Warnings));
        Assert.Empty(_asked);
    }

    [Fact]
    public async Task The_further_searches_are_limited_and_the_reader_is_told()
    {
        var advice = await ExplainAsync(string.Join(' ', Enumerable.Range(0, 40).Select(i => $"word{i}")));
        Assert.Equal(Probes.SearchesMax, _asked.Count);
        Assert.Equal(new("The explanation is incomplete, because it needs more than 24 further searches."), advice.Explanations[^1]);
        Assert.All(_asked, request => Assert.Equal(new(1, 1), request.Scope));
    }

    [Fact]
    public async Task A_failed_search_explains_nothing()
    {
        var query = UserQuery.Parse("payment zebra", Advice);
        var request = new SearchRequest { Where = query.Condition };
        var check = new ResultCheck((_, _) => Task.FromResult(new SearchAnswer(null, new(1, 1), [], "no response")));
        var advice = await check.ExplainAsync(query, request, await _client.SearchAsync(request, default), default);
        Assert.Equal([new("The explanation is incomplete, because a further search failed: no response.")], advice.Explanations);
    }

    private async Task<ResultAdvice> ExplainAsync(string typed, SearchRequest? range = null)
    {
        var query = UserQuery.Parse(typed, Advice);
        Assert.Null(query.Error);
        var kind = query.Plan is null ? SearchKind.Events : SearchKind.Table;
        var request = (range ?? new()) with { Kind = kind, Where = query.Condition, Stages = query.Plan?.Text };
        var answer = await _client.SearchAsync(request, default);
        Assert.Null(answer.Error);
        var check = new ResultCheck((further, cancel) =>
        {
            _asked.Add(further);
            return _client.SearchAsync(further, cancel);
        });
        return await check.ExplainAsync(query, request, answer, default);
    }
}
