using System.Text;
using Massif.Contracts;

namespace Massif.Client.Tests;

/// <summary>A client with four replicas over real TLS. Some of them are Byzantine, behind or silent.</summary>
public sealed class VotingClientTests : IAsyncLifetime, IDisposable
{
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
    public async Task Four_that_say_the_same_agree()
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 1));
        var status = await _client.GetStatusAsync(default);
        Assert.True(status.Agreed);
        Assert.All(status.Replicas, replica => Assert.Equal((ReplicaState.Agrees, null), (replica.State, replica.Note)));
        var stream = Assert.Single(status.Streams);
        Assert.Equal(("edge1", "7", 1UL, 4), (stream.Edge, stream.Incarnation, stream.Seq, stream.Agreeing.Count));
        var report = status.Replicas[0].Report!;
        Assert.Equal((4711, 3UL, "lost"), (report.ProcessId, report.StartCounter, report.VoteLog));
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(2, 3)]
    public async Task An_earlier_list_of_outputs_that_one_behind_and_one_that_lies_have_is_not_taken(int behind, int liar)
    {
        foreach (var replica in _replicas.Replicas) replica.Outputs = ("later", 2);
        _replicas.Replicas[behind].Outputs = _replicas.Replicas[liar].Outputs = ("earlier", 1);
        Assert.Equal("later", await _client.GetOutputsAsync(default));
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(2, 3)]
    public async Task Earlier_decisions_that_one_behind_and_one_that_lies_tell_hide_no_later_one(int behind, int liar)
    {
        var ordered = Enumerable.Range(1, 12).Select(number => new PastDecision(number, default, default, "ann", "rules", 1, []));
        PastDecision[] all = [.. ordered];
        foreach (var replica in _replicas.Replicas) replica.History = all;
        _replicas.Replicas[behind].History = _replicas.Replicas[liar].History = all[..9];
        Assert.Equal(12, (await _client.GetHistoryAsync(default))!.Count);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(2, 3)]
    public async Task An_earlier_revision_that_one_behind_and_one_that_lies_have_is_not_taken(int behind, int liar)
    {
        var revisions = TestAlarms.MakeRevisions(2);
        for (var i = 0; i < 4; i++)
            foreach (var alarm in i == behind || i == liar ? revisions[..1] : revisions) _replicas.Replicas[i].OnAlarm(alarm);
        Assert.Equal(2, (await _client.GetAlarmAsync(revisions[0].Id.ToString(), default)).Alarm?.Revision);
    }

    [Fact]
    public async Task One_that_lies_and_one_behind_are_named_and_the_domain_still_agrees()
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 1));
        _replicas.Deliver(2, FakeReplica.Logins(1, 1), 0, 2, 3);
        LieAbout(0);
        var status = await _client.GetStatusAsync(default);
        Assert.Equal(
            [ReplicaState.Differs, ReplicaState.Behind, ReplicaState.Agrees, ReplicaState.Agrees],
            status.Replicas.Select(replica => replica.State));
        Assert.Equal("1 batches of edge1 behind", status.Replicas[1].Note);
        Assert.Equal(2UL, Assert.Single(status.Streams).Seq);
        Assert.True(status.Agreed);
    }

    [Fact]
    public async Task One_that_lies_and_one_silent_are_more_than_f_and_two_still_prove_what_both_have()
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 1));
        _replicas.Deliver(2, FakeReplica.Logins(1, 1), 0, 1, 3);
        LieAbout(0);
        await _replicas.StopAsync(3);
        var status = await _client.GetStatusAsync(default);
        Assert.Equal(
            [ReplicaState.Differs, ReplicaState.Agrees, ReplicaState.Agrees, ReplicaState.Silent],
            status.Replicas.Select(replica => replica.State));
        Assert.Equal(["core2", "core3"], Assert.Single(status.Streams).Agreeing);
        Assert.Equal(1UL, status.Streams[0].Seq);
        Assert.False(status.Agreed);
    }

    [Fact]
    public async Task A_silent_replica_is_one_that_does_not_answer_in_time()
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 1));
        _replicas.Replicas[2].Silence = new TaskCompletionSource().Task;
        // The short time limit begins when the three others have answered, however long they took.
        using var client = new VotingClient(_replicas.Options with { Timeout = TimeSpan.FromMilliseconds(100) });
        var status = await client.GetStatusAsync(default);
        Assert.Equal(ReplicaState.Silent, status.Replicas[2].State);
        Assert.Matches(@"^no response within [\d.]+ s$", status.Replicas[2].Note);
        Assert.True(status.Agreed);
    }

    [Fact]
    public async Task A_replica_whose_answers_are_not_UTF_8_is_named_and_harms_nobody()
    {
        foreach (var replica in _replicas.Replicas) replica.Rules = ("rules: []\n", 1);
        byte[] answer = [.. "{\"version\":1,\"text\":\""u8, 0xFF, .. "\"}"u8];
        await using var liar = await LyingReplica.StartAsync(_replicas.Domain.Certificate("core", "core4"), _ => Task.FromResult(answer));
        using var client = new VotingClient(With(liar));
        Assert.Equal("rules: []\n", await client.GetRulesAsync(default));
        var alarms = await client.GetAlarmsAsync(default);
        Assert.True(alarms.Answered);
        Assert.Equal((ReplicaState.Silent, "the response is not UTF-8"), (alarms.Replicas[3].State, alarms.Replicas[3].Note));
    }

    [Fact]
    public async Task A_replica_whose_list_of_alarms_never_ends_is_named_and_delays_nobody_for_long()
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 2));
        var pages = 0;
        async Task<byte[]> NextAsync(string question)
        {
            await RealTime.PassAsync(TimeSpan.FromMilliseconds(30), because: "the most pages that a client reads take half a minute");
            return Encoding.UTF8.GetBytes($$"""{"alarms":[],"next":{{++pages}},"oldest":1,"dropped":0}""");
        }

        await using var liar = await LyingReplica.StartAsync(_replicas.Domain.Certificate("core", "core4"), NextAsync);
        using var client = new VotingClient(With(liar) with { Timeout = TimeSpan.FromSeconds(5) }); // Also for pages of correct ones.
        var alarms = await client.GetAlarmsAsync(default);
        Assert.Single(alarms.Alarms);
        Assert.Equal(ReplicaState.Silent, alarms.Replicas[3].State);
        // The second one if the machine is busy.
        Assert.Matches("^(timed out while listing alarms|no response within .* s)$", alarms.Replicas[3].Note);
    }

    [Fact]
    public async Task When_all_are_slow_it_says_so_and_waits_longer()
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 2));
        var busy = new TaskCompletionSource();
        foreach (var replica in _replicas.Replicas) replica.Silence = busy.Task;
        var notes = new List<string>();
        using var client = new VotingClient(_replicas.Options with
        {
            Timeout = TimeSpan.FromMilliseconds(100),
            OnSlow = note =>
            {
                notes.Add(note);
                busy.TrySetResult();
            },
        });
        var status = await client.GetStatusAsync(default);
        Assert.True(status.Agreed);
        Assert.Equal("Fewer than 3 cores responded within 0.1 s; waiting up to 300 s.", Assert.Single(notes));
    }

    [Fact]
    public async Task When_nobody_ever_answers_the_longer_wait_ends_too()
    {
        foreach (var replica in _replicas.Replicas) replica.Silence = new TaskCompletionSource().Task;
        using var client = new VotingClient(_replicas.Options with
        {
            Timeout = TimeSpan.FromMilliseconds(100),
            LongestTimeout = TimeSpan.FromSeconds(1),
        });
        var alarms = await client.GetAlarmsAsync(default);
        Assert.False(alarms.Answered);
        // On a busy machine the last one is given up because the three others have ended.
        Assert.All(alarms.Replicas, replica => Assert.Matches("^(no response within |timed out while listing alarms$)", replica.Note));
        Assert.InRange(alarms.Replicas.Count(replica => replica.Note!.StartsWith("no response", StringComparison.Ordinal)), 3, 4);
    }

    [Fact]
    public async Task A_certificate_of_the_right_name_for_another_key_is_not_believed()
    {
        var addresses = _replicas.Options.Replicas;
        var pinned = _replicas.Options with { Replicas = [addresses[0] with { PublicKey = addresses[1].PublicKey }, .. addresses.Skip(1)] };
        using var client = new VotingClient(pinned);
        var status = await client.GetStatusAsync(default);
        Assert.Equal(
            (ReplicaState.Silent, "its key does not match the one in domain.yaml"),
            (status.Replicas[0].State, status.Replicas[0].Note));
    }

    [Fact]
    public async Task A_replica_at_the_wrong_address_is_not_believed()
    {
        var addresses = _replicas.Options.Replicas;
        var swapped = _replicas.Options with
        {
            Replicas = [addresses[0], addresses[1], addresses[2], addresses[3] with { Port = addresses[0].Port }],
        };
        using var client = new VotingClient(swapped);
        var status = await client.GetStatusAsync(default);
        Assert.Equal(
            (ReplicaState.Silent, "it is a node of this domain, but not the expected peer for this connection"),
            (status.Replicas[3].State, status.Replicas[3].Note));
    }

    [Fact]
    public async Task A_replica_of_another_domain_is_not_believed()
    {
        using var other = new ApiDomain();
        var addresses = _replicas.Options.Replicas
            .Select(address => address with { PublicKey = other.Domain.Find(address.Id)!.PublicKey });
        using var client = new VotingClient(_replicas.Options with { Replicas = [.. addresses] });
        var status = await client.GetStatusAsync(default);
        Assert.All(status.Replicas, replica => Assert.Equal(ReplicaState.Silent, replica.State));
        Assert.Equal("its key does not match the one in domain.yaml", status.Replicas[0].Note);
    }

    [Fact]
    public async Task Alarms_are_what_f_plus_1_replicas_have()
    {
        _replicas.Deliver(1, FakeReplica.Logins(100, 2, "192.0.2.2"));
        _replicas.Deliver(2, FakeReplica.Logins(0, 2), 0, 1, 2);
        _replicas.Deliver(3, FakeReplica.Logins(0, 2, "192.0.2.66"), 2); // An invention of one.

        var alarms = await _client.GetAlarmsAsync(default);
        Assert.True(alarms.Answered);
        Assert.Equal(["192.0.2.1", "192.0.2.2"], alarms.Alarms.Select(alarm => alarm.Key[0].Value)); // By event time.
        Assert.Equal(["core3"], Assert.Single(alarms.Unconfirmed).Value);
        Assert.Equal(
            [ReplicaState.Agrees, ReplicaState.Agrees, ReplicaState.Agrees, ReplicaState.Behind],
            alarms.Replicas.Select(replica => replica.State));
    }

    [Fact]
    public async Task An_alarm_is_shown_with_the_events_that_f_plus_1_replicas_tell_alike()
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 1));
        _replicas.Deliver(2, FakeReplica.Logins(1, 1));
        for (var i = 0; i < 3; i++) _replicas.Replicas[i].Forget(1);
        var id = (await _client.GetAlarmsAsync(default)).Alarms[0].Id;
        var shown = await _client.GetAlarmAsync(id, default);
        Assert.Equal(["core1", "core2", "core3", "core4"], shown.Agreeing);
        Assert.Equal(id, shown.Alarm!.Id);
        Assert.Contains("\"event.id\":\"edge1/7/2/0\"", Assert.Single(shown.Events), StringComparison.Ordinal);
        Assert.Equal(["edge1/7/1/0"], shown.Missing); // One replica still tells it, which is no proof.
        Assert.Contains("no such alarm", (await _client.GetAlarmAsync(new string('0', 32), default)).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task More_alarms_than_a_page_are_all_seen()
    {
        for (ulong seq = 1; seq <= 1_100; seq++)
            _replicas.Deliver(seq, FakeReplica.Logins((long)seq * 100, 2));
        Assert.Equal(1_100, (await _client.GetAlarmsAsync(default)).Alarms.Count);
    }

    /// <summary>These replicas keep two alarms.</summary>
    [Fact]
    public async Task With_a_memory_each_answer_has_only_what_is_new_and_what_is_gone()
    {
        await using var replicas = await TestReplicas.StartAsync(alarmsKept: 2);
        using var client = new VotingClient(replicas.Options);
        var memory = new AlarmMemory();
        var ids = new List<string>();
        for (ulong seq = 1; seq <= 4; seq++)
        {
            replicas.Deliver(seq, FakeReplica.Logins((long)seq * 100, 2));
            var alarms = await client.GetAlarmsAsync(memory, default);
            ids.Add(Assert.Single(alarms.Alarms).Id);
            Assert.Equal(seq > 2 ? [ids[^3] + "/1"] : [], alarms.Gone);
            Assert.Empty(alarms.Unconfirmed);
            Assert.All(alarms.Replicas, replica => Assert.Equal(ReplicaState.Agrees, replica.State));
        }

        Assert.Empty((await client.GetAlarmsAsync(memory, default)).Alarms);
    }

    [Fact]
    public async Task Without_f_plus_1_answers_nothing_is_claimed()
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 2));
        for (var i = 0; i < 3; i++) await _replicas.StopAsync(i);
        var alarms = await _client.GetAlarmsAsync(default);
        Assert.False(alarms.Answered);
        Assert.Empty(alarms.Alarms);
        Assert.False((await _client.GetStatusAsync(default)).Agreed);
    }

    /// <summary>Returns the options for a client that finds another one at the place of the last replica.</summary>
    private ClientOptions With(LyingReplica liar)
    {
        var addresses = _replicas.Options.Replicas;
        return _replicas.Options with { Replicas = [.. addresses.Take(3), addresses[3] with { Port = liar.Port }] };
    }

    private void LieAbout(int replica) => _replicas.Replicas[replica].Lie = status => status with
    {
        Streams = [status.Streams[0] with { Chain = [.. status.Streams[0].Chain.Select(point => point with { Digest = "f00d" })] }],
    };
}
