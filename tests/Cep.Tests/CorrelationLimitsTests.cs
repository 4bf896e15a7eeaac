using Massif.Query;

namespace Massif.Cep.Tests;

public sealed class CorrelationLimitsTests
{
    /// <param name="occurrences">Most events of a table: with few the numbers of streams are used again and again.</param>
    [Theory]
    [InlineData(262_144)]
    [InlineData(1_500)]
    public void An_edge_that_invents_thousands_of_incarnations_changes_no_alarm_of_others(int occurrences)
    {
        var limits = new CorrelationLimits { Occurrences = occurrences };
        var quiet = new TestEngine(TestBatches.Rule(), limits);
        var disturbed = new TestEngine(TestBatches.Rule(), limits);
        for (var second = 0; second < 6_000; second++)
        {
            disturbed.TakeBatchOf(new("edge-2", 0, (ulong)second + 1), new TestEvent(second, $"198.51.100.{second % 250}"));
            if (second % 100 >= 6) continue;
            var stream = new SourceStream(second % 2 == 0 ? "edge-1" : "edge-3", 0, 7);
            foreach (var engine in (TestEngine[])[quiet, disturbed]) engine.TakeBatchOf(stream, new TestEvent(second));
        }

        Assert.Equal(60, quiet.Alarms.Count);
        Assert.Equal(quiet.Alarms.Select(alarm => alarm.ToBytes()), disturbed.Alarms.Select(alarm => alarm.ToBytes()));
        Assert.Equal(180UL, disturbed.Engine.LastSeqOf(new("edge-1", 0, 7)));
        Assert.Equal(0UL, disturbed.Engine.LastSeqOf(new("edge-2", 0, 5_984)));
        Assert.Equal(1UL, disturbed.Engine.LastSeqOf(new("edge-2", 0, 5_985))); // The last 16.
    }

    [Fact]
    public void An_edges_stream_that_goes_on_is_remembered_whatever_others_it_begins()
    {
        var engine = new TestEngine(TestBatches.Rule());
        for (ulong incarnation = 100; incarnation < 200; incarnation++)
        {
            engine.TakeBatch(new TestEvent(1));
            engine.TakeBatchOf(TestBatches.Edge with { Incarnation = incarnation }, new TestEvent(1));
        }

        Assert.Equal(100UL, engine.Engine.LastSeqOf(TestBatches.Edge));
    }

    [Fact]
    public void The_table_of_streams_is_bounded_by_the_events_that_are_remembered()
    {
        var limits = new CorrelationLimits { Occurrences = 3_000 };
        var state = new EngineState(RuleSet.Of(TestBatches.Rule(threshold: 5_000)), limits, new());
        for (var i = 0; i < 50_000; i++)
        {
            var number = state.NumberOf(new(new("edge-1", 0, (ulong)i)), "events");
            byte[] name = [1, (byte)(i % 100)];
            state.TableOf(0, replaying: null).Add(name, KeyHash.Of(name), new(i, number, (ulong)i, 0, 1, 1), out _, out _);
        }

        var table = state.TableOf(0, replaying: null);
        Assert.InRange(table.OccurrenceCount, 2_000, 3_000);
        Assert.InRange(state.Streams.Length, 3_000, 8_000); // 8/3 of what it holds.
        for (var key = 0; key < table.KeyCount; key++)
        {
            foreach (var item in table.ItemsOf(key)) Assert.Equal(item.Seq, state.Streams[item.Stream].Stream.Incarnation);
        }
    }

    [Fact]
    public void A_full_table_forgets_the_keys_whose_last_event_is_oldest()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 2, window: 1_000), new() { Keys = 8 });
        for (var i = 1; i <= 8; i++) engine.Take(new TestEvent(i, $"192.0.2.{i}"));
        engine.Take(new TestEvent(9, "192.0.2.9"));
        Assert.Equal(3, engine.Engine.Counters.ForgottenKeys); // Up to and including the quartile.

        engine.Take(new TestEvent(10, "192.0.2.1"), new TestEvent(11, "192.0.2.8"));
        Assert.Equal("192.0.2.8", Assert.Single(engine.Alarms).Key[0].Value);
    }

    [Fact]
    public void A_flood_of_new_keys_does_not_push_out_an_attack_that_has_begun()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 3, window: 1_000), new() { Keys = 8 });
        engine.Take(new TestEvent(1), new TestEvent(2));
        for (var i = 0; i < 200; i++) engine.Take(new TestEvent(3, $"198.51.100.{i}"));
        engine.Take(new TestEvent(4));
        Assert.Equal("192.0.2.1", Assert.Single(engine.Alarms).Key[0].Value);
    }

    public static TheoryData<CorrelationLimits> SmallLimits =>
        [new() { Keys = 100 }, new() { Occurrences = 300 }, new() { BytesInAll = 20_000 }];

    /// <param name="limits">An attacker fills one of them.</param>
    [Theory]
    [MemberData(nameof(SmallLimits))]
    public void An_edge_with_very_many_events_pushes_out_none_of_others(CorrelationLimits limits)
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 5, window: 100_000), limits);
        var (quiet, attacker) = (TestBatches.Edge, new SourceStream("edge-9", 0, 7));
        engine.TakeBatchOf(quiet, new TestEvent(1), new TestEvent(2));
        for (var i = 0; i < 2_000; i++)
        {
            var address = $"198.51.{i / 250}.{i % 250}";
            engine.TakeBatchOf(attacker, new TestEvent(10 + i, address), new TestEvent(10 + i, address));
            if (i % 300 == 0) engine.TakeBatchOf(attacker, new TestEvent(10 + i, "192.0.2.250")); // Not the key of the others.
            if (i == 1_000) engine.Engine.Restore(TestBatches.SnapshotOf(engine.Engine));
        }

        Assert.True(engine.Engine.Counters.ForgottenKeys > 500);
        engine.TakeBatchOf(quiet, new TestEvent(3_000), new TestEvent(3_001), new TestEvent(3_002));
        Assert.Equal(5, Assert.Single(engine.Alarms, alarm => alarm.Key[0].Value == "192.0.2.1").Count);
    }

    /// <summary>Where the events of two edges meet in a key, only those of the one that has too many go.</summary>
    [Fact]
    public void Who_adds_to_the_key_of_another_edge_takes_nothing_from_it()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 5, window: 100_000), new() { Occurrences = 300 });
        var attacker = new SourceStream("edge-9", 0, 7);
        engine.Take(new TestEvent(1), new TestEvent(2), new TestEvent(3));
        engine.TakeBatchOf(attacker, new TestEvent(4));
        for (var i = 0; i < 2_000; i++) engine.TakeBatchOf(attacker, new TestEvent(10 + i, $"198.51.{i / 250}.{i % 250}"));
        engine.Take(new TestEvent(3_000));
        Assert.Empty(engine.Alarms); // The event of the attacker is gone.
        engine.Take(new TestEvent(3_001));
        Assert.Equal("edge-1", Assert.Single(Assert.Single(engine.Alarms).Edges));
    }

    /// <summary>Who repeats it cannot lose it with a flood, and so make it new again.</summary>
    [Fact]
    public void A_known_value_stays_that_of_the_edge_that_taught_it()
    {
        var rule = TestBatches.Rule(1, window: 100_000) with { Key = ["user.name"], FirstSeen = "source.ip", LearnSeconds = 100 };
        var engine = new TestEngine(rule, new() { Occurrences = 300 });
        var attacker = new SourceStream("edge-9", 0, 7);
        engine.Take(new TestEvent(1), new TestEvent(2, "192.0.2.2"));
        engine.TakeBatchOf(attacker, new TestEvent(3));
        for (var i = 0; i < 2_000; i++) engine.TakeBatchOf(attacker, new TestEvent(10 + i) { User = $"user{i}" });
        engine.Take(new TestEvent(3_000));
        Assert.Empty(engine.Alarms);
        engine.Take(new TestEvent(3_001, "192.0.2.3"));
        Assert.Single(engine.Alarms);
    }

    [Fact]
    public void Who_wants_little_gets_it_and_the_others_share_the_rest()
    {
        Assert.Equal(long.MaxValue, FairShare.Of([3, 3, 4], 10));
        Assert.Equal(4, FairShare.Of([3, 3, 5], 10));
        Assert.Equal(3, FairShare.Of([9, 4, 9], 10));
        Assert.Equal(8, FairShare.Of([2, 100], 10));
        Assert.Equal(0, FairShare.Of([5, 5], 1));
    }

    [Fact]
    public void A_silent_key_is_not_forgotten_while_others_are_older()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 2, window: 10, close: 1_000), new() { Keys = 8 });
        engine.Take(new TestEvent(1), new TestEvent(1));
        for (var i = 2; i <= 40; i++) engine.Take(new TestEvent(i, $"198.51.100.{i}"));
        engine.Take(new TestEvent(50), new TestEvent(50));
        Assert.Single(engine.Alarms);
    }

    [Fact]
    public void A_key_that_floods_still_reaches_the_largest_threshold()
    {
        var engine = new TestEngine(TestBatches.Rule(RuleDefinition.ThresholdMax, window: 100_000));
        var limit = new CorrelationLimits().OccurrencesPerKey;
        Assert.True(limit - (limit / 4) >= RuleDefinition.ThresholdMax);

        // Most are older than the window, and must make room.
        var window = new TestEngine(TestBatches.Rule(RuleDefinition.ThresholdMax, window: 100));
        for (var i = 0; i < 300; i++) window.TakeBatch([.. Enumerable.Repeat(new TestEvent(i), i < 200 ? 49 : 60)]);
        Assert.Equal(RuleDefinition.ThresholdMax, Assert.Single(window.Alarms).Count);
        Assert.True(window.Engine.Counters.ForgottenEvents > 0);
        for (var i = 0; i < 30; i++) engine.TakeBatch([.. Enumerable.Repeat(new TestEvent(i), 500)]);
        engine.Engine.OnTime(engine);
        Assert.Equal((RuleDefinition.ThresholdMax, 15_000), (Assert.Single(engine.Alarms).Count, engine.Changes[^1].Count));
    }

    [Fact]
    public void When_too_many_alarms_are_open_the_oldest_ones_end_with_all_that_belongs_to_them()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 1));
        var addresses = Enumerable.Range(0, OpenAlarms.Most + 1).Select(i => $"10.{i / 62_500}.{i / 250 % 250}.{i % 250}").ToArray();
        engine.TakeBatch(new TestEvent(0, addresses[0]), new TestEvent(0, addresses[0], 2));
        engine.Engine.LatestTime = 60_000_000_000;
        engine.TakeBatch(new TestEvent(1, addresses[0]));
        var before = engine.Changes.Count;
        foreach (var some in addresses[1..].Chunk(1_000)) engine.TakeBatch([.. some.Select(address => new TestEvent(2, address))]);
        Assert.Equal(before + 1, engine.Changes.Count);
        Assert.Equal((addresses[0], 4), (engine.Changes[^1].Key[0].Value, engine.Changes[^1].Count));

        engine.TakeBatch(new TestEvent(3, addresses[0]), new TestEvent(3, addresses[^1]));
        Assert.Equal(addresses.Length + 1, engine.Alarms.Count);
    }

    [Fact]
    public void An_edge_that_raises_very_many_alarms_ends_none_of_others()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 2));
        var attacker = new SourceStream("edge-9", 0, 7);
        engine.Take(new TestEvent(0, Count: 2));
        engine.TakeBatchOf(attacker, new TestEvent(1)); // It belongs to the alarm of the other edge.
        var addresses = Enumerable.Range(0, OpenAlarms.Most).Select(i => $"10.{i / 62_500}.{i / 250 % 250}.{i % 250}");
        foreach (var some in addresses.Chunk(1_000))
            engine.TakeBatchOf(attacker, [.. some.Select(address => new TestEvent(2, address, Count: 2))]);
        engine.Take(new TestEvent(3));
        Assert.Equal(4, Assert.Single(engine.Changes).Count);
    }

    [Fact]
    public void All_events_together_are_bounded()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 5_000, window: 100_000), new() { Occurrences = 1_000 });
        for (var i = 0; i < 5_000; i++) engine.Take(new TestEvent(i, $"192.0.2.{i % 100}"));
        var counters = engine.Engine.Counters;
        Assert.InRange(counters.Matches - counters.ForgottenEvents, 700, 1_000);
    }

    [Fact]
    public void An_alarm_lists_the_first_events_and_counts_the_rest_which_its_id_covers()
    {
        var limits = new CorrelationLimits { EventsPerAlarm = 3 };
        var one = new TestEngine(TestBatches.Rule(), limits);
        one.Take([.. Enumerable.Range(0, 5).Select(i => new TestEvent(i))]);
        var alarm = Assert.Single(one.Alarms);
        Assert.Equal((3, 2, 5L), (alarm.Events.Length, alarm.EventsOmitted, alarm.Count));

        // The same first three events, but a different fourth one.
        var other = new TestEngine(TestBatches.Rule(), limits);
        other.Take(new TestEvent(0), new TestEvent(1), new TestEvent(2), new TestEvent(3, "192.0.2.9"), new TestEvent(3), new TestEvent(4));
        Assert.Equal(alarm.Events.AsEnumerable(), Assert.Single(other.Alarms).Events);
        Assert.NotEqual(alarm.Id, other.Alarms[0].Id);
    }
}
