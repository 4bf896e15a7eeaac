using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Ledger.Tests;

/// <summary>Bills and histories from container records, with silent edges and records that are missing or false.</summary>
public sealed class ContainerUsageTests : IDisposable
{
    private readonly TestRecords _it = new();

    public void Dispose() => _it.Dispose();

    [Theory]
    [InlineData(0, 1_000, 70)]
    [InlineData(20, 60, 20)]
    [InlineData(35, 45, 0)]
    public async Task Pauses_and_the_time_outside_the_period_do_not_count(long from, long until, int seconds)
    {
        Life();
        var usage = await _it.UsageAsync(from, until);
        Assert.Equal((seconds, seconds), Bounds(usage));
        Assert.Empty(usage.Problems);
    }

    [Theory]
    [InlineData(false, 190, 190)]
    [InlineData(true, 150, 190)]
    public async Task An_outage_gives_bounds_only_if_the_engine_could_not_replay_it(bool hasMissed, int least, int most)
    {
        _it.Event(10, "start");
        _it.Heartbeat(60);
        _it.Reconnect(complete: 60, 100, hasMissed);
        _it.Found(101, ContainerState.Running, started: 10);
        _it.Event(200, "die");
        var usage = await _it.UsageAsync(until: 200);
        Assert.Equal((least, most), Bounds(usage));
        Assert.Equal(hasMissed ? [new("edge1", "in", TestRecords.At(60), TestRecords.At(100))] : Array.Empty<Silence>(), usage.Silences);
    }

    [Fact]
    public async Task The_time_of_an_exit_limits_an_outage_and_a_silent_edge_leaves_the_rest_open()
    {
        _it.Event(10, "start");
        _it.Event(20, "start", "db");
        _it.Reconnect(complete: 60, 100, hasMissed: true);
        _it.Found(101, ContainerState.Stopped, started: 10, finished: 75);
        _it.Event(110, "pause", "db");
        _it.Event(120, "unpause", "db");
        _it.Heartbeat(160);
        var usage = await _it.UsageAsync(until: 1_000);
        Assert.Equal([("db", 90m, 970m), ("web", 50m, 65m)], usage.Rows.Select(row => (row.Name, row.LeastSeconds, row.MostSeconds)));
    }

    [Fact]
    public async Task Overlapping_outages_and_the_time_before_the_first_record_are_listed_once()
    {
        _it.Reconnect(complete: 10, 20, hasMissed: true);
        _it.Reconnect(complete: 10, 25, hasMissed: true);
        _it.Heartbeat(60);
        Assert.Equal(
            [(TestRecords.At(-5), TestRecords.At(0)), (TestRecords.At(10), TestRecords.At(25))],
            (await _it.UsageAsync(from: -5, until: 60)).Silences.Select(one => (one.From, one.Until)));
    }

    [Fact]
    public async Task Repeated_records_and_events_that_a_crashed_edge_records_again_count_once()
    {
        var start = _it.Sign(new(ContainerRecord.OfContainer, "start", TestRecords.At(10)) { Id = "id-web", Name = "web" });
        _it.Add(start);
        _it.Event(30, "die");
        _it.Add(start);
        _it.Reconnect(complete: 0, 40, hasMissed: false);
        _it.Event(10, "start");
        _it.Event(30, "die");
        var usage = await _it.UsageAsync();
        Assert.Equal(((20m, 20m), 1L), (Bounds(usage), usage.Repeated));
        Assert.Equal(2, (await ContainerHistory.ReadAsync(await _it.OpenAsync(), "web", default)).Entries.Count);
    }

    [Theory]
    [InlineData("erased", "erased,gap")]
    [InlineData("unavailable", "unavailable,gap")]
    [InlineData("removed", "gap")]
    [InlineData("altered", "invalid,gap")]
    [InlineData("other key", "invalid,gap")]
    [InlineData("other domain", "invalid,gap")]
    [InlineData("other edge", "invalid,gap")]
    [InlineData("from a sender", "gap")]
    public async Task A_start_that_cannot_be_used_is_reported_and_widens_the_bounds(string fault, string kinds)
    {
        using var other = Key.Create(SignatureAlgorithm.Ed25519);
        _it.Event(5, "create");
        var start = _it.Sign(
            new(ContainerRecord.OfContainer, "start", TestRecords.At(10)) { Id = "id-web" },
            fault == "other key" ? other : null, fault == "other domain" ? "theirs" : "test");
        if (fault == "altered") start = start with { Text = start.Text.Replace("id-web", "id-bew", StringComparison.Ordinal) };
        var index = fault == "removed" ? -1
            : _it.Add(start, fault == "from a sender" ? "rfc5424" : "internal", fault == "other edge" ? "edge2" : "edge1");
        _it.Event(30, "die");
        if (fault == "erased") _it.Ledger.AddErasure(index);
        if (fault == "unavailable") _it.Ledger.Bodies.Remove(index);

        var usage = await _it.UsageAsync();
        Assert.Equal(kinds.Split(','), usage.Problems.Select(problem => problem.Kind));
        Assert.Equal((0, 25), Bounds(usage));
    }

    [Fact]
    public async Task The_next_run_reveals_that_the_last_records_of_a_run_were_removed()
    {
        _it.Event(10, "start");
        _it.Sign(new(ContainerRecord.OfContainer, "die", TestRecords.At(20)));
        _it.Reconnect(complete: 20, 50, hasMissed: false);
        Assert.EndsWith("record 3 is missing", Assert.Single((await _it.UsageAsync()).Problems).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_replaced_key_counts_only_for_records_from_before_its_replacement()
    {
        using var next = Key.Create(SignatureAlgorithm.Ed25519);
        _it.AddEpoch(next);
        Life();
        Assert.Empty((await _it.UsageAsync()).Problems);
        _it.Heartbeat(1_000_100);
        Assert.Equal("invalid", Assert.Single((await _it.UsageAsync()).Problems).Kind);
    }

    [Fact]
    public async Task An_earlier_size_gives_the_earlier_checkpoint_and_bill_even_after_a_recovery()
    {
        Life();
        var (head, before) = (_it.Ledger.Tree.Head, await _it.UsageAsync());
        _it.Ledger.Add(LeafKind.Restart, null, "massif/test/0", "1", "root");
        _it.Event(200, "start");
        for (var i = 0; i < 300; i++) _it.Heartbeat(300 + i);
        Assert.Equal(head with { Origin = "massif/test/0" }, (await _it.OpenAsync(head.Size)).Head);
        Assert.Equal(before.Rows, (await _it.UsageAsync(size: head.Size)).Rows);
        Assert.NotEqual(before.Rows, (await _it.UsageAsync()).Rows);
    }

    [Fact]
    public async Task Missing_bodies_of_another_channel_matter_unless_it_is_left_out()
    {
        Life();
        _it.Ledger.Bodies.Remove(_it.Ledger.Add(LeafKind.Event, "{}"u8.ToArray(), "payments", "0"));
        Assert.Single((await _it.UsageAsync()).Problems);
        Assert.Empty((await _it.UsageAsync(channels: "billing")).Problems);
        await Assert.ThrowsAsync<LedgerGapException>(() => _it.UsageAsync(channels: "biling"));
    }

    [Fact]
    public async Task A_history_follows_a_rename_prefers_a_name_and_rejects_an_ambiguous_prefix()
    {
        _it.Event(1, "create", "old", "db01");
        _it.Event(2, "rename", "new", "db01");
        _it.Event(3, "create", "db", "db02");
        var reader = await _it.OpenAsync();
        Assert.Equal(["old", "new"], await NamesAsync("new"));
        Assert.Equal(["db"], await NamesAsync("db"));
        Assert.Equal(["db01", "db02"], (await ContainerHistory.ReadAsync(reader, "db0", default)).Ambiguous);

        async Task<IEnumerable<string>> NamesAsync(string wanted) =>
            (await ContainerHistory.ReadAsync(reader, wanted, default)).Entries.Select(entry => entry.Record.Name!);
    }

    [Fact]
    public async Task The_true_running_time_is_within_the_bounds_whatever_the_edge_misses()
    {
        for (var seed = 0; seed < Tier.Cases(2_000); seed++)
        {
            using var it = new TestRecords();
            var (truth, hasMissed) = Simulate(it, new(seed));
            var (least, most) = Bounds(await it.UsageAsync(until: 300));
            Assert.True(least <= truth && truth <= most && (hasMissed || least == most), $"seed {seed}: {least}, {truth}, {most}");
        }
    }

    /// <summary>Records 300 seconds of a random life with random outages, and returns the seconds that it ran.</summary>
    private static (int Seconds, bool HasMissed) Simulate(TestRecords it, Random random)
    {
        var (state, started, finished, seconds, hasMissed) = (ContainerState.Stopped, 0L, 0L, 0, false);
        long? away = null;
        for (var now = 1; now <= 300; now++)
        {
            if (state == ContainerState.Running) seconds++;
            if (away is { } since && (now == 300 || random.Next(20) == 0))
            {
                it.Reconnect(since, now, hasMissed: true);
                if (started > 0) it.Found(now, state, started, state == ContainerState.Stopped ? finished : null);
                (away, hasMissed) = (null, true);
            }
            else if (away is null && now < 290 && random.Next(100) == 0)
            {
                away = now;
            }
            else if (random.Next(15) == 0)
            {
                var action = state == ContainerState.Stopped ? "start"
                    : random.Next(2) == 0 ? "die" : state == ContainerState.Running ? "pause" : "unpause";
                state = ContainerRecord.StateAfter(action)!.Value;
                (started, finished) = (action == "start" ? now : started, action == "die" ? now : finished);
                if (away is null) it.Event(now, action);
            }
        }

        it.Heartbeat(300);
        return (seconds, hasMissed);
    }

    private static (decimal Least, decimal Most) Bounds(ContainerUsage usage) => (usage.Total.LeastSeconds, usage.Total.MostSeconds);

    private void Life()
    {
        foreach (var (time, action) in new[] { (5, "create"), (10, "start"), (30, "pause"), (50, "unpause"), (99, "kill"), (100, "die") })
            _it.Event(time, action);
    }
}
