using Massif.Archive;
using Massif.Archive.Members;
using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Client.Tests;

/// <summary>Searches in slices on four replicas over real TLS. An archive has 40 positions with 5 events each.</summary>
public sealed class SlicedSearchTests : IAsyncLifetime, IDisposable
{
    private static readonly SearchRequest Count = new() { Kind = SearchKind.Count, Where = "message contains \"password\"" };

    private readonly string _directory = Scratch.CreateDirectory("massif-slices-").FullName;
    private readonly List<IDisposable> _owned = [];
    private TestReplicas _replicas = null!;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _replicas.DisposeAsync();

    public void Dispose()
    {
        _owned.ForEach(one => one.Dispose());
        Directory.Delete(_directory, recursive: true);
    }

    [Theory]
    [InlineData(SearchClock.Event)]
    [InlineData(SearchClock.Arrival)]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Every_kind_of_search_equals_the_unsliced_one_page_by_page_despite_a_liar(SearchClock clock)
    {
        var sliced = await StartAsync(Archive(hasLateEvents: true));
        using var whole = new VotingClient(_replicas.Options);
        _replicas.OwnArchives[2] = Archive(size: 6, hasLateEvents: true);
        var table = new SearchRequest { Kind = SearchKind.Table, Limit = 70 };
        SearchRequest[] requests =
        [
            Count, new() { Limit = 70 }, new() { Limit = 70, NewestFirst = true }, new() { SortBy = "source.ip", Limit = 33 },
            new() { Kind = SearchKind.Values, Field = "source.ip", Limit = 3 }, new() { Kind = SearchKind.Values, Field = "none" },
            new() { Kind = SearchKind.Times, Step = 60, SplitBy = "source.ip", Limit = 2 }, new() { Kind = SearchKind.Fields },
            table with { Stages = "eval x = 1" }, table with { Stages = "stats dc(source.ip)" },
            table with { Stages = "eval x = split(\"a b c\", \" \") | mvexpand x" }, table with { Stages = "streamstats count" },
            table with { Stages = "head 3", From = "?" },
            table with { Stages = "timechart count()", Since = DateTimeOffset.UnixEpoch, Until = DateTimeOffset.UnixEpoch.AddMinutes(5) },
        ];
        foreach (var request in requests.Select(one => one with { Clock = clock, OnProgress = _ => { } }))
            Assert.Equal(await PagesAsync(whole, request), await PagesAsync(sliced, request));
        Assert.Contains("\"span\"", await PagesAsync(sliced, requests[^1]), StringComparison.Ordinal);
        var named = Assert.Single((await sliced.SearchAsync(Count, default)).Replicas, core => core.State == ReplicaState.Differs);
        Assert.Equal("core3", named.Id);

        static async Task<string> PagesAsync(VotingClient client, SearchRequest request)
        {
            var answer = await client.SearchAsync(request, default);
            var rest = answer.Read()?.Next is { } next ? await PagesAsync(client, request with { From = next, Scope = answer.Scope }) : "";
            return $"{answer.Json}{answer.Error}{rest}";
        }
    }

    [Theory]
    [InlineData(SearchKind.Events)]
    [InlineData(SearchKind.Table)]
    public async Task Events_that_arrive_last_are_not_shown_as_the_newest(SearchKind kind)
    {
        var (client, shown) = (await StartAsync(Archive(hasLateEvents: true)), new List<List<string>>());
        var request = new SearchRequest { Kind = kind, Stages = "eval x = 1", NewestFirst = true, Limit = 1_000 };
        var answer = await client.SearchAsync(request with { OnProgress = progress => shown.Add(TimesOf(progress)) }, default);
        var times = TimesOf(new(1, 1, 1, answer.Json));
        Assert.Equal(200, times.Count);
        Assert.Equal(times.OrderDescending(StringComparer.Ordinal), times);
        Assert.NotEmpty(shown[0]);
        Assert.All(shown, some => Assert.Equal(times.Take(some.Count), some));

        static List<string> TimesOf(SearchProgress progress) => [.. progress.Rows.Select(row => $"{row.GetProperty("@timestamp")}")];
    }

    [Fact]
    public async Task The_newest_events_are_shown_first_and_the_search_can_be_canceled()
    {
        var client = await StartAsync(Archive());
        using var end = new CancellationTokenSource();
        var shown = new List<string>();
        var request = new SearchRequest { NewestFirst = true, Limit = 1_000 };
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => client.SearchAsync(request with { OnProgress = Show }, end.Token));
        Assert.InRange(shown.Count, 1, 20);
        Assert.Equal((await client.SearchAsync(request, default)).Read()!.Events!.Take(shown.Count).Select(one => one.ToString()), shown);

        void Show(SearchProgress progress)
        {
            shown.AddRange(progress.Rows.Select(row => row.GetRawText()));
            end.Cancel();
        }
    }

    [Theory]
    [InlineData(SearchKind.Count)]
    [InlineData(SearchKind.Times)]
    public async Task What_retention_deletes_during_a_search_leaves_its_scope(SearchKind kind)
    {
        var (client, shorter) = (await StartAsync(Archive()), Archive(first: 6));
        var request = Count with { Kind = kind, SplitBy = "source.ip" };
        var answer = await client.SearchAsync(request with { OnProgress = _ => Array.Fill(_replicas.OwnArchives, shorter) }, default);
        Assert.Equal(new(6, 40), answer.Scope);
        Assert.Equal((await client.SearchAsync(request, default)).Json.ToString(), answer.Json.ToString());
        Assert.False(Assert.Single(await client.KeptSinceAsync(answer, default)).IsIncomplete);
    }

    [Fact]
    public async Task A_search_survives_a_restart_of_all_cores_and_fails_if_they_stay_down()
    {
        var client = await StartAsync(Archive());
        Assert.Equal("""{"count":200}""", (await SearchAsync(restarts: true)).Json.ToString());
        Assert.Contains("were not searched: too few cores", (await SearchAsync(restarts: false)).Error, StringComparison.Ordinal);

        Task<SearchAnswer> SearchAsync(bool restarts)
        {
            var stop = new Lazy<Task>(() => Task.Run(async () =>
            {
                for (var i = 0; i < 4; i++) await _replicas.StopAsync(i);
                for (var i = 0; i < 4 && restarts; i++) await _replicas.RestartAsync(i);
            }));
            return Task.Run(() => client.SearchAsync(Count with { OnProgress = _ => stop.Value.Wait() }, default));
        }
    }

    [Fact]
    public async Task A_slice_outlasts_the_time_limit_and_a_later_read_error_is_final()
    {
        var member = new SlowMember(_directory);
        var limits = PatientLimits.Value with { SearchTimeout = TimeSpan.Zero, Heartbeat = TimeSpan.FromMilliseconds(1) };
        var client = await StartAsync(Archive(member: member), limits);
        Assert.Equal("""{"count":200}""", (await client.SearchAsync(Count, default)).Json.ToString());
        member.Error = "object 7 is lost";
        var failed = await client.SearchAsync(Count, default);
        Assert.Matches(@"^positions \d+ to 40 were not searched: .*core\d: object 7 is lost", failed.Error);
        Assert.True(failed.IsFinal);
    }

    [Theory]
    [InlineData(long.MaxValue, ulong.MaxValue)]
    [InlineData(-1, 0)]
    public async Task False_hints_do_not_change_the_slices(long events, ulong position)
    {
        var options = (await StartAsync(Archive())).Options;
        var hint = new ArchiveCuts(5_000, [.. Enumerable.Range(0, SlicePlan.Shares + 1).Select(i => 100UL * (ulong)i).Reverse()]);
        var lie = new ArchiveCuts(events, [.. hint.Positions.Select(_ => position)]);
        var slices = SlicePlan.From([lie, hint, hint, null], options).Cut(1, 16_800, options);
        Assert.Equal(slices.Select(slice => slice.First - 1).Prepend(16_800UL), slices.Select(slice => slice.Last).Append(0UL));
        Assert.All(slices, slice => Assert.InRange(slice.Last - slice.First, 32UL, 34UL));
        Assert.False(SlicePlan.From([lie, null, null, null], options).HasCuts);
    }

    [Fact]
    public async Task A_single_core_needs_only_one_slice_for_the_same_result()
    {
        await StartAsync(Archive());
        var options = _replicas.Options with { Faults = 0, Replicas = [_replicas.Options.Replicas[0]], SlicedFromEvents = 1 };
        using var single = new VotingClient(options);
        using var whole = new VotingClient(_replicas.Options);
        var request = new SearchRequest { Kind = SearchKind.Table, Stages = "top 3 source.ip" };

        var answer = await single.SearchAsync(request, default);

        Assert.Equal(1, answer.Scope.Plan.CountSlices(options));
        Assert.Equal((await whole.SearchAsync(request, default)).Json!.Value.GetRawText(), answer.Json!.Value.GetRawText());
    }

    private async Task<VotingClient> StartAsync(EventArchive archive, CoreApiLimits? limits = null)
    {
        _replicas = await TestReplicas.StartAsync(limits, archive, isNewest: true);
        foreach (var replica in _replicas.Replicas) replica.Order = new(_replicas.Domain.With());
        var client = new VotingClient(_replicas.Options with { SlicedFromEvents = 1, MaxSliceEvents = 10 });
        _owned.Add(client);
        return client;
    }

    private EventArchive Archive(int first = 1, int size = 5, IArchiveMembers? member = null, bool hasLateEvents = false)
    {
        var options = new ArchiveOptions(Path.Combine(_directory, $"a{_owned.Count}"), Days: 1) { IsColumnar = true, UnitEvents = 100 };
        var archive = new EventArchive(options with { Members = member });
        _owned.Add(archive);
        if (first > 1) archive.SkipTo((ulong)first);
        for (var i = first; i <= 40; i++)
        {
            var second = hasLateEvents && i % 4 == 0 ? (10 * i) - (7 * (i % 12)) - 13 : 10 * i;
            var batch = FakeReplica.Logins(second, size, $"192.0.2.{i % 7}");
            archive.Add(new((ulong)i, 0, "edge1", 7, (ulong)i, new(batch, batch.Length)));
            archive.Commit((ulong)i + 1);
        }

        for (var step = 0; step < 4; step++) archive.Exchange(DateTimeOffset.UnixEpoch);
        return archive;
    }

    private sealed class SlowMember(string directory) : IArchiveMembers
    {
        private readonly BlockStore _store = new(directory, () => 1);

        public string? Error { get; set; }

        public IReadOnlyList<ArchiveMember> Listed => [new("m1", true, false, 0)];

        public bool CanPlace => true;

        public Task<(string Member, ReadOnlyMemory<byte> Reply)> PlaceAsync(ulong key, ReadOnlyMemory<byte> request) =>
            Task.FromResult<(string, ReadOnlyMemory<byte>)>(("m1", _store.Handle(request, default)));

        public async Task<ReadOnlyMemory<byte>> AskAsync(string member, ReadOnlyMemory<byte> request)
        {
            await RealTime.PassAsync(TimeSpan.FromMilliseconds(30), because: "the member takes longer than a heartbeat");
            return Error is null ? _store.Handle(request, default) : throw new IOException(Error);
        }

        public void Warn(string problem) => Assert.Fail(problem);
    }
}
