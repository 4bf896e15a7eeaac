using Massif.Events;
using Massif.Mis.Core.Api;

namespace Massif.Client.Tests;

/// <summary>Tails over real TLS, with replicas that stop and start again. Every step waits for its effect.</summary>
public sealed class TailTests : IAsyncLifetime, IDisposable
{
    private readonly CancellationTokenSource _timeout = new(Wait.Hang);
    private TestReplicas _replicas = null!;
    private VotingClient _client = null!;

    public async Task InitializeAsync()
    {
        _replicas = await TestReplicas.StartAsync();
        _client = new(_replicas.Options);
    }

    public async Task DisposeAsync() => await _replicas.DisposeAsync();

    public void Dispose()
    {
        _client.Dispose();
        _timeout.Dispose();
    }

    [Fact]
    public async Task Events_come_once_and_in_order_while_a_replica_dies_and_comes_back()
    {
        await using var tail = _client.TailAsync(TailKind.Events, _timeout.Token).GetAsyncEnumerator();
        var first = tail.MoveNextAsync().AsTask();
        await ListeningAsync(0, 1, 2, 3);
        _replicas.Deliver(1, FakeReplica.Logins(0, 2));
        Assert.True(await first);
        Assert.Equal("edge1/7/1/0", IdOf(tail.Current));
        Assert.Equal("edge1/7/1/1", await NextAsync(tail));

        await _replicas.StopAsync(0);
        Assert.StartsWith("core1 silent", await NextAsync(tail), StringComparison.Ordinal);
        _replicas.Deliver(2, FakeReplica.Logins(10, 1));
        Assert.Equal("edge1/7/2/0", await NextAsync(tail));

        await _replicas.RestartAsync(0);
        Assert.Equal("core1 reconnected", await NextAsync(tail));
        await _replicas.StopAsync(1);
        Assert.StartsWith("core2 silent", await NextAsync(tail), StringComparison.Ordinal);
        await _replicas.StopAsync(2);
        Assert.StartsWith("core3 silent", await NextAsync(tail), StringComparison.Ordinal);

        // Now the vote needs the replica that came back. It also sends the items that it missed, which were already printed.
        _replicas.Deliver(3, FakeReplica.Logins(20, 1));
        Assert.Equal("edge1/7/3/0", await NextAsync(tail));
    }

    [Fact]
    public async Task A_liar_is_named_and_its_lie_is_not_shown()
    {
        await using var tail = _client.TailAsync(TailKind.Events, _timeout.Token).GetAsyncEnumerator();
        var first = tail.MoveNextAsync().AsTask();
        await ListeningAsync(0, 1, 2, 3);
        _replicas.Deliver(1, FakeReplica.Logins(0, 1, message: "nothing happened"), 3);
        _replicas.Deliver(1, FakeReplica.Logins(0, 1), 0, 1);
        Assert.True(await first);
        Assert.Equal("edge1/7/1/0", IdOf(tail.Current));
        Assert.DoesNotContain("nothing happened", tail.Current.Json!, StringComparison.Ordinal);
        Assert.Equal("core4 differs: sent 1.1 with different contents", await NextAsync(tail));
    }

    [Fact]
    public async Task Alarms_come_once_when_two_replicas_have_them()
    {
        await using var tail = _client.TailAsync(TailKind.Alarms, _timeout.Token).GetAsyncEnumerator();
        var first = tail.MoveNextAsync().AsTask();
        await ListeningAsync(0, 1, 2, 3);
        _replicas.Deliver(1, FakeReplica.Logins(0, 2), 3); // Sent by only one replica, so never shown.
        _replicas.Deliver(1, FakeReplica.Logins(0, 2, "192.0.2.2"), 0, 1);
        _replicas.Deliver(2, FakeReplica.Logins(0, 2, "192.0.2.3"), 0, 1);
        Assert.True(await first);
        Assert.Equal("192.0.2.2", AlarmInfo.Parse(tail.Current.Json!).Key[0].Value);
        var others = new HashSet<string>(); // What the fourth sent may arrive before the next alarm or behind it.
        while (others.Count < 2 && await tail.MoveNextAsync())
            others.Add(tail.Current.Json is { } json ? AlarmInfo.Parse(json).Key[0].Value : $"{tail.Current.Replica} {tail.Current.News}");
        Assert.Equal(["192.0.2.3", "core4 differs: sent 2.1 with different contents"], others.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task An_event_that_is_too_long_is_skipped_and_told_and_hides_no_other()
    {
        using var client = new VotingClient(_replicas.Options with { LineBytesMax = 2_000 });
        await using var tail = client.TailAsync(TailKind.Events, _timeout.Token).GetAsyncEnumerator();
        var first = tail.MoveNextAsync().AsTask();
        await ListeningAsync(0, 1, 2, 3);
        _replicas.Deliver(1, FakeReplica.Logins(0, 1, message: new string('x', 100_000)));
        Assert.True(await first);
        Assert.Equal("skipped an entry longer than 2,000 bytes before 1.1", tail.Current.News);
        _replicas.Deliver(2, FakeReplica.Logins(10, 1));
        Assert.Equal("edge1/7/2/0", await NextAsync(tail));
    }

    [Fact]
    public async Task A_reader_that_was_away_while_replicas_restarted_goes_on_behind_its_last_event()
    {
        _replicas.Deliver(1, FakeReplica.Logins(0, 3));
        var tail = _client.OpenTail(new(TailKind.Events) { From = "beginning" });
        await using (var reading = tail.RunAsync(_timeout.Token).GetAsyncEnumerator())
            for (var i = 0; i < 2; i++) Assert.Equal($"edge1/7/1/{i}", await NextAsync(reading));
        Assert.Equal("1.2", tail.Next);
        for (var i = 0; i < 4; i++)
        {
            await _replicas.StopAsync(i);
            _replicas.Deliver((ulong)i + 2, FakeReplica.Logins(100 * (i + 1), 1));
            await _replicas.RestartAsync(i);
        }

        await using var later = _client.OpenTail(new(TailKind.Events) { From = tail.Next! }).RunAsync(_timeout.Token).GetAsyncEnumerator();
        foreach (var id in new[] { "1/2", "2/0", "3/0", "4/0", "5/0" }) Assert.Equal($"edge1/7/{id}", await NextAsync(later));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_slow_reader_gets_every_event_of_a_burst_though_replicas_close_its_streams()
    {
        await using var replicas = await TestReplicas.StartAsync(PatientLimits.Value with { ReadTimeout = TimeSpan.FromMilliseconds(200) });
        using var client = new VotingClient(replicas.Options);
        await using var tail = client.TailAsync(TailKind.Events, _timeout.Token).GetAsyncEnumerator();
        var first = tail.MoveNextAsync().AsTask();
        await Wait.UntilAsync(() => replicas.Replicas.All(replica => replica.IsFollowed));
        var batch = FakeReplica.Logins(0, 500, message: new string('x', 200));
        for (ulong seq = 1; seq <= 60; seq++) replicas.Deliver(seq, batch); // About 20 MB of JSON, more than the system's buffers.
        Assert.True(await first);
        await Wait.UntilAsync(() => replicas.ClosedSlowReaders >= 4); // Nothing is read meanwhile.
        for (var i = tail.Current.Json is null ? 0 : 1; i < 60 * 500;) // On a busy machine a slow replica is told first.
        {
            var next = await NextAsync(tail);
            if (next.Contains(" silent", StringComparison.Ordinal) || next.EndsWith("reconnected", StringComparison.Ordinal)) continue;
            Assert.Equal($"edge1/7/{(i / 500) + 1}/{i % 500}", next);
            i++;
        }
    }

    [Fact]
    public async Task What_all_have_deleted_is_told_with_its_size_and_what_two_have_still_comes()
    {
        for (ulong seq = 1; seq <= 5; seq++) _replicas.Deliver(seq, FakeReplica.Logins(100 * (long)seq, 1));
        foreach (var replica in _replicas.Replicas) replica.Forget(1);
        foreach (var replica in _replicas.Replicas) replica.Forget(2);
        _replicas.Replicas[0].Forget(3);
        _replicas.Replicas[1].Forget(3);
        var opened = _client.OpenTail(new(TailKind.Events) { From = "beginning" });
        await using var tail = opened.RunAsync(_timeout.Token).GetAsyncEnumerator();
        Assert.True(await tail.MoveNextAsync());
        Assert.Equal("gap: 2 events between 1.0 and 3.0 are no longer retained", tail.Current.News);
        Assert.Equal("3.0", opened.Next); // A reader that ends here has not got the next event.
        foreach (var seq in new[] { 3, 4, 5 }) Assert.Equal($"edge1/7/{seq}/0", await NextAsync(tail));
    }

    [Fact]
    public async Task What_a_stopped_replica_could_confirm_is_not_told_as_deleted()
    {
        for (ulong seq = 1; seq <= 2; seq++) _replicas.Deliver(seq, FakeReplica.Logins(100 * (long)seq, 1));
        _replicas.Replicas[2].Forget(1);
        _replicas.Replicas[3].Forget(1);
        await _replicas.StopAsync(1);
        using var client = new VotingClient(_replicas.Options with { LongestTimeout = TimeSpan.FromSeconds(2) }); // Then it goes on.
        await using var tail = client.OpenTail(new(TailKind.Events) { From = "beginning" }).RunAsync(_timeout.Token).GetAsyncEnumerator();
        do Assert.True(await tail.MoveNextAsync());
        while (tail.Current.Replica is not null);
        Assert.EndsWith(
            "between 1.0 and 2.0 is skipped because too few cores responded; when they recover, read again from 1.0",
            tail.Current.News,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("skips", "core4 differs: omitted 1.1")]
    [InlineData("invents", "core4 differs: sent 1.2, which the other cores do not have")]
    [InlineData("claims a gap", null)]
    [InlineData("says nothing", null)]
    public async Task A_Byzantine_replica_changes_nothing(string how, string? named)
    {
        _replicas.Replicas[3].LieInFeed = part => (how, part.Entries) switch
        {
            ("skips", _) => part with { Entries = [.. part.Entries.Skip(1)] },
            ("invents", [var first, ..]) => part with { Entries = [first with { Batch = LongerBatch }, .. part.Entries.Skip(1)] },
            ("claims a gap", [_, ..]) => new(part.Next, true, []),
            _ => part,
        };
        if (how == "says nothing") _replicas.Replicas[3].Silence = new TaskCompletionSource().Task;
        for (ulong seq = 1; seq <= 3; seq++) _replicas.Deliver(seq, FakeReplica.Logins(100 * (long)seq, 1));
        await using var tail = _client.OpenTail(new(TailKind.Events) { From = "beginning" }).RunAsync(_timeout.Token).GetAsyncEnumerator();
        var (events, news) = (new List<string>(), new List<string>());
        for (ulong seq = 4; events.Count < 3 || (named is not null && news.Count == 0); seq++)
        {
            Assert.True(await tail.MoveNextAsync());
            (tail.Current.Json is null ? news : events).Add(IdOf(tail.Current));
            _replicas.Deliver(seq, FakeReplica.Logins(100 * (long)seq, 1)); // So that there is always one more.
        }

        Assert.Equal(Enumerable.Range(1, events.Count).Select(seq => $"edge1/7/{seq}/0"), events);
        Assert.Equal(named is null ? [] : [named], news);
    }

    private static DeliveredBatch LongerBatch { get; } = new(FakeReplica.Stream, 1, PackedOf(FakeReplica.Logins(100, 2)));

    private static PackedBatch PackedOf(byte[] batch) => new(batch, batch.Length);

    private async Task ListeningAsync(params int[] replicas)
    {
        foreach (var i in replicas)
        {
            var replica = _replicas.Replicas[i];
            await Wait.UntilAsync(() => replica.IsFollowed);
        }
    }

    private static async Task<string> NextAsync(IAsyncEnumerator<TailEntry> tail)
    {
        Assert.True(await tail.MoveNextAsync());
        return IdOf(tail.Current);
    }

    private static string IdOf(TailEntry entry)
    {
        if (entry.Json is null) return $"{entry.Replica} {entry.News}";
        using var json = System.Text.Json.JsonDocument.Parse(entry.Json);
        return json.RootElement.GetProperty("event.id").GetString()!;
    }
}
