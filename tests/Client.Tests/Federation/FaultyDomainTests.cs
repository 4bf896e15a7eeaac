using System.Net;
using System.Net.Sockets;
using System.Text;
using Massif.Archive;
using Massif.Client.Queries;
using Massif.Domain;
using Massif.Events;

namespace Massif.Client.Tests;

/// <summary>Domains that are absent, lie, differ or overlap. The domain eu has 20 events, and us has 10.</summary>
public sealed class FaultyDomainTests : IAsyncLifetime
{
    private static readonly SearchRequest Count = new() { Kind = SearchKind.Count };

    private TestDomain _eu = null!, _us = null!;

    private DomainSet Both => new([_eu.As("eu"), _us.As("us")]);

    public async Task InitializeAsync() => (_eu, _us) = (await TestDomain.StartAsync([1, 2, 3, 4]), await TestDomain.StartAsync([5, 6]));

    public async Task DisposeAsync()
    {
        await _eu.DisposeAsync();
        await _us.DisposeAsync();
    }

    [Fact]
    public async Task An_absent_domain_is_a_gap_of_every_search()
    {
        await StopAsync(_us);
        var domains = Both;
        var answer = await domains.SearchAsync(Count, default);
        Assert.Equal((20, "us"), (answer.Read()!.Count, Assert.Single(answer.Missing).Name));
        var gap = (await SearchGap.FindAsync(domains, Count, answer, default))[0];
        Assert.True(gap.IsError);
        Assert.StartsWith("Domain us was not searched: ", gap.Sentence, StringComparison.Ordinal);
        Assert.Single((await domains.SearchAsync(new() { Scope = answer.Scope }, default)).Missing);

        var inner = await domains.SearchAsync(Count with { Where = "not user.name in [* | fields user.name]" }, default);
        Assert.Null(inner.Json);
        Assert.Contains("is incomplete. Domain us was not searched", inner.Error, StringComparison.Ordinal);

        await StopAsync(_eu);
        answer = await domains.SearchAsync(Count, default);
        Assert.Null(answer.Json);
        Assert.StartsWith("domains eu, us: ", answer.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_domain_that_hangs_is_missing()
    {
        using var silent = new TcpListener(OwnAddress.Value, 0);
        silent.Start();
        var (port, limit) = (((IPEndPoint)silent.LocalEndpoint).Port, TimeSpan.FromMilliseconds(100));
        var hanging = _us.As("us", change: options => options with
        {
            Replicas = [.. options.Replicas.Select(core => core with { Port = port })],
            Timeout = limit,
            LongestTimeout = limit,
        });
        var answer = await new DomainSet([_eu.As("eu"), hanging]).SearchAsync(Count, default);
        Assert.Equal((20, "us"), (answer.Read()!.Count, Assert.Single(answer.Missing).Name));
    }

    [Theory]
    [InlineData(SearchKind.Events)]
    [InlineData(SearchKind.Table)]
    public async Task A_later_page_fails_if_a_domain_has_gone(SearchKind kind)
    {
        var (domains, request) = (Both, new SearchRequest { Kind = kind, Stages = "where took >= 0", NewestFirst = true, Limit = 3 });
        var answer = await domains.SearchAsync(request, default);
        await StopAsync(_us);
        while (answer.Read() is { Next: { } next })
            answer = await domains.SearchAsync(request with { From = next, Scope = answer.Scope }, default);
        Assert.StartsWith("domain us: ", answer.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_lying_core_changes_nothing_and_cores_that_all_differ_make_their_domain_missing()
    {
        var request = new SearchRequest { Kind = SearchKind.Table, Stages = "stats dc(message) as n, max(lie) as lie" };
        foreach (var core in new[] { 0, 1, 2, 3 })
        {
            Array.Clear(_us.Cores.OwnArchives);
            _us.Cores.OwnArchives[core] = Lie(core);
            var answer = await Both.SearchAsync(request, default);
            Assert.Equal("""{"n":30,"lie":null}""", $"{Assert.Single(answer.Read()!.Rows!)}");
            Assert.Empty(answer.Missing);
        }

        for (var core = 0; core < 4; core++) _us.Cores.OwnArchives[core] = Lie(core);
        var split = await Both.SearchAsync(request, default);
        Assert.Equal("""{"n":20,"lie":null}""", $"{Assert.Single(split.Read()!.Rows!)}");
        Assert.Equal("us", Assert.Single(split.Missing).Name);

        EventArchive Lie(int core) => _us.Archive([5, 6], (draft, _) => draft.AddAttribute("lie"u8, core));
    }

    [Theory]
    [InlineData("""{"massif.domain":"eu","a":1}""")]
    [InlineData("""{"a":1,"massif\u002edomain":"eu"}""")]
    public void A_domain_cannot_name_another(string json) =>
        Assert.Equal("""{"massif.domain":"us","a":1}""", DomainField.AddTo(json, "us"));

    [Theory]
    [InlineData(null, "stats count() by source.ip | lookup owners source.ip")]
    [InlineData("source.ip listed_in owners", null)]
    public async Task A_table_must_be_the_same_in_all_domains(string? where, string? stages)
    {
        var request = new SearchRequest { Kind = stages is null ? SearchKind.Events : SearchKind.Table, Where = where, Stages = stages };
        _eu.SetOwners("dev");
        var answer = await Both.SearchAsync(request, default);
        Assert.Equal((null, true), (answer.Json, answer.IsInvalid));
        Assert.Matches("^domain us: .*owners", answer.Error);

        _us.SetOwners("sales");
        answer = await Both.SearchAsync(request, default);
        Assert.Equal((null, true), (answer.Json, answer.IsInvalid));
        Assert.Contains("the table owners, in which domain us differs from domain eu", answer.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Different_feature_levels_are_refused()
    {
        var floor = _us.Cores.Domain.At(FeatureLevels.Floor);
        foreach (var replica in _us.Cores.Replicas) replica.Features = new(FeatureLevels.Newest, floor.FeatureLevel, 1, [], []);
        var older = _us.As("us", change: options => ClientOptions.For(floor, options.Certificate, options.Tenant) with
        {
            Replicas = options.Replicas,
            Timeout = Wait.Hang,
            LongestTimeout = Wait.Hang,
        });
        var answer = await new DomainSet([_eu.As("eu"), older]).SearchAsync(Count, default);
        Assert.Equal((null, true), (answer.Json, answer.IsInvalid));
        Assert.StartsWith("domain us is at feature level 4 and domain eu at 5", answer.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Forwarded_events_count_only_in_the_domain_that_had_them_first()
    {
        await using var upper = await TestDomain.StartAsync([1, 2, 7, 8], (draft, serial) =>
        {
            if (serial / TestDomain.BatchEvents == 8) return;
            draft.AddTag(EventWord.Of("massif.forwarded"));
            draft.AddAttribute("origin_domain"u8, Encoding.UTF8.GetBytes(serial / TestDomain.BatchEvents == 7 ? "asia" : "europe/eu"));
        });
        var domains = new DomainSet([upper.As("hq"), _eu.As("eu")]);
        Assert.Equal(30, (await domains.SearchAsync(Count, default)).Read()!.Count);
        Assert.Equal(30, (await SplitEvents.ReadAllAsync(domains, new() { Where = "message contains login or exists user.name" })).Count);
        Assert.Equal(30, (await new DomainSet([upper.As("hq"), _us.As("us")]).SearchAsync(Count, default)).Read()!.Count);

        var restricted = await new DomainSet([upper.As("hq"), _eu.As("eu", change: own => own with { IsRestricted = true })])
            .SearchAsync(Count, default);
        Assert.StartsWith("domain hq has events from eu, where you read", restricted.Error, StringComparison.Ordinal);

        var joined = await domains.SearchAsync(new() { Kind = SearchKind.Table, Stages = "append [search *] | stats count()" }, default);
        Assert.StartsWith("domain hq has copies of events from europe/eu", joined.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Forwarded_events_that_their_first_domain_has_deleted_count_in_the_upper_one()
    {
        await using var upper = await TestDomain.StartAsync([1, 2, 3, 4], (draft, _) =>
        {
            draft.AddTag(EventWord.Of("massif.forwarded"));
            draft.AddAttribute("origin_domain"u8, "eu"u8);
            draft.AddAttribute("origin_created"u8, Encoding.UTF8.GetBytes(Rfc3339.ToString(draft.TimeObserved)));
        });
        Array.Fill(_eu.Cores.OwnArchives, _eu.Archive([3, 4], firstPosition: 3));
        Assert.Equal(10, (await _eu.As("eu").Client.SearchAsync(Count, default)).Read()!.Count);
        var values = new SearchRequest { Kind = SearchKind.Values, Field = DomainField.Name };
        var answer = await new DomainSet([upper.As("hq"), _eu.As("eu")]).SearchAsync(values, default);
        Assert.Equal(["eu 10", "hq 10"], answer.Read()!.Values!.Select(one => $"{one.Value} {one.Count}"));

        answer = await new DomainSet([upper.As("hq1"), upper.As("hq2")]).SearchAsync(Count, default);
        Assert.StartsWith("domains hq1 and hq2 both have events from eu", answer.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rare_labels_are_ranked_over_all_domains()
    {
        static void Label(EventDraft draft, int serial)
        {
            for (var i = 0; i < 12; i++) draft.AddAttribute(Encoding.UTF8.GetBytes($"own{serial}_{i}"), i);
        }

        await using var first = await TestDomain.StartAsync(Enumerable.Range(1, 20), Label);
        await using var second = await TestDomain.StartAsync([21, 22], Label);
        await using var all = await TestDomain.StartAsync(Enumerable.Range(1, 22), Label);
        var request = new SearchRequest { Kind = SearchKind.Fields, Sample = 1_000 };
        var whole = await all.As("all").Client.SearchAsync(request, default);
        Assert.True(whole.Read()!.More);
        Assert.Equal($"{whole.Json}", $"{(await new DomainSet([first.As("a"), second.As("b")]).SearchAsync(request, default)).Json}");
    }

    [Fact]
    public void Domains_need_different_names()
    {
        var (eu, other) = (_eu.Cores.Domain.Domain, _us.Cores.Domain.Domain);
        using var third = new ApiDomain("third");
        Assert.Null(DomainSet.FindConflict([("a", eu), ("b", third.Domain)]));
        Assert.Equal("The domain test is given twice: as a and as b.", DomainSet.FindConflict([("a", eu), ("b", eu)]));
        Assert.StartsWith(
            "a and b are two domains with the name test", DomainSet.FindConflict([("a", eu), ("b", other)]), StringComparison.Ordinal);
    }

    private static async Task StopAsync(TestDomain domain)
    {
        for (var core = 0; core < 4; core++) await domain.Cores.StopAsync(core);
    }
}
