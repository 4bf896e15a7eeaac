using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Massif.Archive;
using Massif.Archive.Members;

namespace Massif.Client.Tests;

/// <summary>Searches with four replicas over real TLS. Some of them are Byzantine, behind or silent.</summary>
public sealed class SearchTests : IAsyncLifetime, IDisposable
{
    private const long Day = 86_400_000_000_000;

    private TestReplicas _replicas = null!;
    private VotingClient _client = null!;

    public async Task InitializeAsync()
    {
        _replicas = await TestReplicas.StartAsync();
        _client = new(_replicas.Options);
    }

    public async Task DisposeAsync() => await _replicas.DisposeAsync();

    public void Dispose() => _client.Dispose();

    [Fact]
    public async Task What_f_plus_one_answer_identically_counts_and_the_others_are_named()
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 2));
        _replicas.Deliver(2, FakeReplica.Logins(10, 3), 0, 1, 2);
        _replicas.Deliver(2, FakeReplica.Logins(10, 4), 3); // A liar has other events at the same position.
        for (var i = 0; i < 4; i++) await _replicas.ArchiveAsync(i, last: 2);
        var answer = await _client.SearchAsync(new() { Kind = SearchKind.Count, Where = "event.outcome == failure" }, default);
        Assert.Equal((5, null), (answer.Json!.Value.GetProperty("count").GetInt32(), answer.Error));
        Assert.Equal(
            [ReplicaState.Agrees, ReplicaState.Agrees, ReplicaState.Agrees, ReplicaState.Differs],
            answer.Replicas.Select(replica => replica.State));
    }

    [Fact]
    public async Task Pages_go_on_where_the_last_one_ended()
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 5));
        for (var i = 0; i < 4; i++) await _replicas.ArchiveAsync(i, last: 1);
        var (request, ids) = (new SearchRequest { Limit = 2, NewestFirst = true }, new List<string?>());
        while (true)
        {
            var answer = await _client.SearchAsync(request, default);
            ids.AddRange(IdsOf(answer));
            if (!answer.Json!.Value.TryGetProperty("next", out var next)) break;
            request = request with { From = next.GetString(), Scope = answer.Scope };
        }

        Assert.Equal(["edge1/7/1/4", "edge1/7/1/3", "edge1/7/1/2", "edge1/7/1/1", "edge1/7/1/0"], ids);
    }

    [Fact]
    public async Task An_answer_says_since_when_there_are_events_if_older_ones_were_deleted()
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 1));
        _replicas.Deliver(2, FakeReplica.Logins(10, 1));
        for (var i = 0; i < 4; i++) await _replicas.ArchiveAsync(i, last: 2);
        Assert.Empty(await KeptSinceAsync(new(1, 2)));
        Assert.Empty(await KeptSinceAsync(new(1, 0)));
        var first = (await _client.SearchAsync(new() { Scope = new(1, 1) }, default)).Json!.Value.GetProperty("events")[0];
        var kept = await KeptSinceAsync(new(2, 2));
        Assert.Equal([new(null, first.GetProperty("event.created").GetDateTimeOffset() + TimeSpan.FromSeconds(10), 0, 0, 2)], kept);
        var channel = await KeptSinceAsync(new(1, 2) { Channels = Firsts(("events", 2)) });
        Assert.Equal([kept[0] with { Channel = "events", What = "Events in channel events" }], channel);

        // Here no event is of another channel.
        var answer = await _client.SearchAsync(new() { Scope = new(2, 2) { Channels = Firsts(("events", 1)) } }, default);
        var others = Assert.Single(await _client.KeptSinceAsync(answer with { Silent = 2 }, default));
        Assert.Equal((kept[0].Time, true), (others.Time, others.IsIncomplete));

        async Task<IReadOnlyList<KeptSince>> KeptSinceAsync(SearchScope scope) =>
            await _client.KeptSinceAsync(await _client.SearchAsync(new() { Scope = scope }, default), default);
    }

    [Fact]
    public async Task Pages_go_on_with_fewer_positions_if_the_oldest_were_deleted_meanwhile()
    {
        var directory = Scratch.CreateDirectory("massif-archive-").FullName;
        var time = new ManualTime();
        using (var archive = new EventArchive(new(directory, Days: 1) { FileBytes = 1, Time = time }))
        {
            void Deliver(ulong position, int day)
            {
                time.Elapsed = TimeSpan.FromDays(day);
                var batch = FakeReplica.Logins(0, 2);
                archive.Add(new(position, day * Day, "edge1", 7, position, new(batch, batch.Length)));
                archive.Commit(position + 1);
            }

            Deliver(1, day: 10);
            Deliver(2, day: 20);
            Deliver(3, day: 20);
            await using var replicas = await TestReplicas.StartAsync(archive: archive);
            using var client = new VotingClient(replicas.Options);
            var request = new SearchRequest { Clock = SearchClock.Arrival, Limit = 3, NewestFirst = true };
            var first = await client.SearchAsync(request, default);
            Assert.Equal(["edge1/7/3/1", "edge1/7/3/0", "edge1/7/2/1"], IdsOf(first));

            Deliver(4, day: 20);
            archive.Tidy(DateTimeOffset.UnixEpoch.AddDays(20), long.MaxValue);
            var next = first.Json!.Value.GetProperty("next").GetString();
            var second = await client.SearchAsync(request with { From = next, Scope = first.Scope }, default);
            Assert.Equal(["edge1/7/2/0"], IdsOf(second));
            Assert.Equal((new(1, 3), new(2, 3)), (first.Scope, second.Scope));

            async Task<string> NoteAsync() =>
                Assert.Single(await client.KeptSinceAsync(await client.SearchAsync(request, default), default)).Sentence(_ => "then");
            Assert.Equal("Events before then are no longer retained.", await NoteAsync());
            archive.Tidy(DateTimeOffset.UnixEpoch.AddDays(20), archive.Range.Bytes - 1);
            Assert.Equal("Events before then were deleted early: the archives reached their size limit (limit_gib).", await NoteAsync());
        }

        Directory.Delete(directory, recursive: true);
    }

    [Fact]
    public async Task Cores_that_miss_a_member_abstain_and_the_error_names_it_if_too_few_are_left()
    {
        var directory = Scratch.CreateDirectory("massif-archive-").FullName;
        using (var whole = Filled(new(Path.Combine(directory, "whole"), Days: 1), last: 1))
        using (var cut = Filled(new(Path.Combine(directory, "cut"), Days: 1) { Members = new LostMember(directory) }, last: 2))
        {
            await using var replicas = await TestReplicas.StartAsync(archive: cut);
            using var client = new VotingClient(replicas.Options);
            replicas.OwnArchives[3] = whole;
            var failed = await client.SearchAsync(new() { Kind = SearchKind.Count }, default);
            Assert.Null(failed.Json);
            Assert.Contains("core1: member m1: unreachable", failed.Error, StringComparison.Ordinal);
            replicas.OwnArchives[2] = whole;
            Assert.Equal("""{"count":2}""", (await client.SearchAsync(new() { Kind = SearchKind.Count }, default)).Json.ToString());
        }

        Directory.Delete(directory, recursive: true);

        static EventArchive Filled(ArchiveOptions options, ulong last)
        {
            var (archive, batch) = (new EventArchive(options with { IsColumnar = true, UnitEvents = 1 }), FakeReplica.Logins(0, 2));
            archive.Add(new(1, 0, "edge1", 7, 1, new(batch, batch.Length)));
            archive.Commit(last + 1);
            for (var step = 0; step < 2; step++) archive.Exchange(DateTimeOffset.UnixEpoch);
            return archive;
        }
    }

    /// <summary>A query in SQL without ORDER BY can have another answer at each replica.</summary>
    [Fact]
    public async Task If_enough_replicas_differ_no_fewer_positions_are_tried()
    {
        for (var i = 0; i < 4; i++) _replicas.Deliver(1, FakeReplica.Logins(0, 1, $"192.0.2.{i}"), i);
        _replicas.Deliver(2, FakeReplica.Logins(10, 1, "192.0.2.9"), 0, 1, 2);
        for (var i = 0; i < 4; i++) await _replicas.ArchiveAsync(i, last: i < 3 ? 2UL : 1);
        var answer = await _client.SearchAsync(new(), default);
        Assert.Equal((null, new(1, 2)), (answer.Json, answer.Scope));
        Assert.Equal("no 2 cores returned the same result", answer.Error);
    }

    [Fact]
    public async Task Stopped_cores_are_not_mistaken_for_cores_without_an_archive()
    {
        for (var i = 0; i < 4; i++) await _replicas.StopAsync(i);
        var answer = await _client.SearchAsync(new() { Kind = SearchKind.Count }, default);
        Assert.Equal("fewer than 2 cores responded", answer.Error);
    }

    [Fact]
    public async Task Two_archives_are_enough_and_one_is_not()
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 1));
        await _replicas.ArchiveAsync(2, last: 1);
        var alone = await _client.SearchAsync(new() { Kind = SearchKind.Count }, default);
        Assert.Null(alone.Json);
        Assert.Contains("fewer than 2 cores", alone.Error, StringComparison.Ordinal);
        await _replicas.ArchiveAsync(3, last: 1);
        Assert.Equal("""{"count":1}""", (await _client.SearchAsync(new() { Kind = SearchKind.Count }, default)).Json.ToString());
    }

    [Fact]
    public async Task A_wrong_question_is_answered_with_what_is_wrong()
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 1));
        for (var i = 0; i < 4; i++) await _replicas.ArchiveAsync(i, last: 1);
        var answer = await _client.SearchAsync(new() { Kind = SearchKind.Rows, Sql = "SELECT x FROM events" }, default);
        Assert.Null(answer.Json);
        Assert.StartsWith("Binder Error", answer.Error, StringComparison.Ordinal);
        Assert.All(answer.Replicas, replica => Assert.Equal(ReplicaState.Agrees, replica.State));
    }

    [Theory]
    [InlineData("nothing", "there is no field 'nothing'")]
    [InlineData("labels.", "there is no field 'labels.'")]
    [InlineData("tags", "by 'tags', because it has several values")]
    public async Task A_sort_or_split_that_is_impossible_names_the_cause(string field, string error)
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 1));
        for (var i = 0; i < 4; i++) await _replicas.ArchiveAsync(i, last: 1);
        foreach (var request in new SearchRequest[] { new() { SortBy = field }, new() { Kind = SearchKind.Times, SplitBy = field } })
            Assert.EndsWith(error, (await _client.SearchAsync(request, default)).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_core_resolves_a_relative_time_with_the_time_of_the_request()
    {
        await using var newest = await TestReplicas.StartAsync(isNewest: true);
        using var client = new VotingClient(newest.Options);
        newest.Deliver(1, FakeReplica.Logins(0, 5));
        for (var i = 0; i < 4; i++) await newest.ArchiveAsync(i, last: 1);
        var request = new SearchRequest { Kind = SearchKind.Count, Where = "@timestamp >= now-2s" };
        Assert.Contains("depends on the current time", (await client.SearchAsync(request, default)).Error, StringComparison.Ordinal);
        var answer = await client.SearchAsync(request with { Now = DateTimeOffset.FromUnixTimeSeconds(5) }, default);
        Assert.Equal(2, answer.Read()?.Count);
    }

    /// <summary>Each has the positions that it claims, or is one liar.</summary>
    [Fact]
    public void A_scope_is_one_that_enough_replicas_have_whatever_one_claims()
    {
        var vote = new SearchVote(_replicas.Options, []);
        Assert.Equal([new(1, 9), new(5, 8)], vote.ScopesOf([new(1, 9), new(1, 9), new(5, 8)]));
        Assert.Equal(new(3, 9), vote.ScopesOf([new(1, ulong.MaxValue), new(3, 9), new(5, 8), new(4, 7)]).First());
        Assert.Empty(vote.ScopesOf([new(1, 9)]));
    }

    /// <summary>Replicas delete at different positions. Those that have one channel for long may not have another one for long.</summary>
    [Fact]
    public void A_scope_is_one_that_enough_replicas_have_for_each_channel()
    {
        var scopes = new SearchVote(_replicas.Options, []).ScopesOf(
        [
            new(1, 9) { Channels = Firsts(("debug", 7), ("payments", 1)) },
            new(1, 9) { Channels = Firsts(("debug", 8), ("payments", 4)) },
            new(5, 9) { Channels = Firsts(("debug", 6), ("payments", 1)) },
            new(1, ulong.MaxValue),
        ]).ToList();
        Assert.Equal(
            [new(1, 9) { Channels = Firsts(("debug", 7)) }, new(5, 9) { Channels = Firsts(("debug", 7), ("payments", 1)) }], scopes);
    }

    /// <summary>Each try may take as long as a search, so a liar must not cause many.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(21)]
    public void Whatever_liars_claim_the_second_scope_at_the_latest_is_one_that_enough_correct_replicas_have(int faults)
    {
        var vote = new SearchVote(_replicas.Options with { Faults = faults }, []);
        string[] names = ["debug", "payments", "web"];
        for (var seed = 0; seed < 2_000; seed++)
        {
            var random = new Random(seed);
            SearchScope Range(int first, int last) => new((ulong)random.Next(1, first), (ulong)random.Next(last, 1_000))
            {
                Channels = Firsts([.. names.Where(_ => random.Next(2) == 0).Select(name => (name, (ulong)random.Next(1, first)))]),
            };
            var correct = Enumerable.Range(0, (2 * faults) + 1).Select(_ => Range(500, 900)).ToList();
            var scopes = vote.ScopesOf([.. correct, .. Enumerable.Range(0, faults).Select(_ => Range(1_000, 1))]).ToList();
            Assert.InRange(scopes.Count, 1, 2);
            Assert.True(scopes.Exists(scope => correct.Count(range => Has(range, scope)) > faults), $"seed {seed}");
        }

        bool Has(SearchScope range, SearchScope scope) =>
            range.First <= scope.First && range.Last >= scope.Last && names.All(name => range.FirstOf(name) <= scope.FirstOf(name));
    }

    /// <summary>Replicas delete at different positions. So a liar can claim to have older events than others, and no new ones.</summary>
    [Fact]
    public void No_liar_can_hide_the_newest_events()
    {
        var vote = new SearchVote(_replicas.Options, []);
        Assert.Equal(new(120, 999), vote.ScopesOf([new(100, 999), new(120, 1_000), new(140, 1_000), new(110, 111)]).First());
    }

    [Fact]
    public async Task A_search_does_not_wait_long_for_a_dead_replica()
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 1));
        for (var i = 0; i < 2; i++) await _replicas.ArchiveAsync(i, last: 1); // The third has none, and says so.
        using var dead = new TcpListener(OwnAddress.Value, 0);
        dead.Start(); // It takes connections, and nothing comes of them.
        var addresses = _replicas.Options.Replicas.ToArray();
        addresses[3] = addresses[3] with { Port = ((IPEndPoint)dead.LocalEndpoint).Port };
        using var client = new VotingClient(
            _replicas.Options with { Replicas = addresses, Timeout = 2 * Wait.Hang, SearchWaitsForAll = false });
        var answer = await client.SearchAsync(new() { Kind = SearchKind.Count }, default).WaitAsync(Wait.Hang);
        Assert.Equal("""{"count":1}""", answer.Json.ToString());
    }

    private static IEnumerable<string?> IdsOf(SearchAnswer answer) =>
        answer.Json!.Value.GetProperty("events").EnumerateArray().Select(one => one.GetProperty("event.id").GetString());

    private static ImmutableSortedDictionary<string, ulong> Firsts(params (string Name, ulong First)[] channels) =>
        channels.ToImmutableSortedDictionary(one => one.Name, one => one.First);

    /// <summary>One that claims to have little, or nothing, hides nothing.</summary>
    [Theory]
    [InlineData(9_000_000_000_000_000_000, ulong.MaxValue)]
    [InlineData(8, 9)]
    [InlineData(8, ulong.MaxValue)]
    [InlineData(1, 0)]
    [InlineData(0, 0)]
    public void No_liar_can_shorten_the_time_that_is_searched(ulong first, ulong last)
    {
        var scopes = new SearchVote(_replicas.Options, []).ScopesOf([new(1, 9), new(1, 8), new(1, 8), new(first, last)]).ToList();
        Assert.All(scopes.TakeWhile(scope => scope != new SearchScope(1, 8)), scope => Assert.Equal((1UL, 9UL), (scope.First, scope.Last)));
        Assert.Contains(new(1, 8), scopes);
        Assert.DoesNotContain(new(1, 0), scopes);
    }

    [Theory]
    [InlineData("[]")]
    [InlineData("7")]
    [InlineData("""{"rows":7,"more":false}""")]
    [InlineData("""{"rows":[],"more":"no"}""")]
    [InlineData("""{"first":1}""")]
    [InlineData("""{"first":1,"last":-9}""")]
    [InlineData("""{"first":"1","last":9}""")]
    [InlineData("""{"\ud800aaa":0,"\ud800aa":0}""")]
    public void An_answer_that_makes_no_sense_is_no_answer(string json)
    {
        using var answer = JsonDocument.Parse(json);
        Assert.Null(SearchVote.ReadRange(answer.RootElement));
        Assert.Null(SearchVote.KeyOf(new() { Kind = SearchKind.Rows, Sql = "SELECT 1" }, answer.RootElement));
    }

    [Fact]
    public void Nothing_is_found_when_no_correct_replica_has_events()
    {
        var vote = new SearchVote(_replicas.Options, []);
        Assert.Equal([new(1, 0)], vote.ScopesOf([new(1, 0), new(1, 0), new(1, 0), new(1, 9)]));
        Assert.Empty(vote.ScopesOf([new(1, 0), new(1, 9)]));
    }

    /// <summary>Stores blocks, but cannot be reached for searches.</summary>
    private sealed class LostMember(string directory) : IArchiveMembers
    {
        public IReadOnlyList<ArchiveMember> Listed => [new("m1", true, false, 0)];

        public bool CanPlace => true;

        public Task<(string Member, ReadOnlyMemory<byte> Reply)> PlaceAsync(ulong key, ReadOnlyMemory<byte> request) =>
            Task.FromResult<(string, ReadOnlyMemory<byte>)>(("m1", new BlockStore(directory, () => 1).Handle(request, default)));

        public Task<ReadOnlyMemory<byte>> AskAsync(string member, ReadOnlyMemory<byte> request) =>
            throw new MemberException(member, "unreachable");

        public void Warn(string problem) => Assert.Fail(problem);
    }
}
