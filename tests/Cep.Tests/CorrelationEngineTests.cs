using Massif.Events;

namespace Massif.Cep.Tests;

public sealed class CorrelationEngineTests
{
    private static TestEvent[] At(params long[] seconds) => [.. seconds.Select(s => new TestEvent(s))];

    [Fact]
    public void The_fifth_failure_within_the_window_makes_one_alarm_of_that_window()
    {
        var engine = new TestEngine(TestBatches.Rule()).Take(At(0, 10, 20, 30, 59, 59));

        var alarm = Assert.Single(engine.Alarms);
        Assert.Equal((0L, 59_000_000_000L, 5L), (alarm.First, alarm.Last, alarm.Count));
        Assert.Equal("192.0.2.1", Assert.Single(alarm.Key).Value);
        Assert.Equal(["edge-1/7/1/0", "edge-1/7/2/0", "edge-1/7/3/0", "edge-1/7/4/0", "edge-1/7/5/0"], Ids(alarm));
    }

    [Fact]
    public void The_window_is_open_at_its_start_and_closed_at_its_end()
    {
        Assert.Empty(new TestEngine(TestBatches.Rule()).Take(At(0, 10, 20, 30, 60)).Alarms);
        Assert.Single(new TestEngine(TestBatches.Rule()).Take(At(1, 10, 20, 30, 60)).Alarms);
    }

    [Fact]
    public void Counts_add_up()
    {
        var engine = new TestEngine(TestBatches.Rule()).Take(new TestEvent(0, Count: 2), new TestEvent(1, Count: 4));
        Assert.Equal(6, Assert.Single(engine.Alarms).Count);
    }

    [Fact]
    public void All_events_of_the_key_belong_to_the_alarm_until_it_closes()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 2, close: 100));
        engine.Take(At(0, 1, 101, 201));
        Assert.Equal(101, Assert.Single(engine.Alarms).Closes / 1_000_000_000);

        engine.Take(At(302, 303));
        Assert.Equal(2, engine.Alarms.Count);
        Assert.Equal((302, 2), (engine.Alarms[1].First / 1_000_000_000, engine.Alarms[1].Count));
    }

    [Fact]
    public void A_change_makes_a_revision_when_the_count_has_doubled_and_otherwise_when_it_is_old_enough()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 2));
        engine.Engine.LatestTime = 2_000_000_000;
        engine.Take(At(1, 2, 2, 2));
        var doubled = Assert.Single(engine.Changes);
        Assert.Equal((engine.Alarms[0].Id, 2, 4), (doubled.Id, doubled.Revision, doubled.Count));
        Assert.Equal(["edge-1/7/3/0", "edge-1/7/4/0"], Ids(doubled)); // Those since the revision before.
        Assert.Null(engine.Engine.Deadline);

        engine.Take(At(2));
        Assert.Equal(4_000_000_000, engine.Engine.Deadline);
        engine.Engine.LatestTime = 3_999_999_999;
        engine.Engine.OnTime(engine);
        Assert.Single(engine.Changes);

        engine.Engine.LatestTime++;
        engine.Engine.OnTime(engine);
        Assert.Equal((3, 5), (engine.Changes[1].Revision, engine.Changes[1].Count));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_long_attack_makes_few_revisions()
    {
        var engine = new TestEngine(TestBatches.Rule());
        for (var minute = 0; minute < 24 * 60; minute++)
        {
            engine.Engine.LatestTime = (minute + 1) * 60_000_000_000L;
            engine.TakeBatch([.. Enumerable.Range(minute * 60, 60).Select(second => new TestEvent(second))]);
            engine.Engine.OnTime(engine);
        }

        Assert.Single(engine.Alarms);
        Assert.InRange(engine.Changes.Count, 100, 200); // One in ten minutes.
        Assert.InRange(engine.Changes[^1].Count, 85_000, 86_400);
        Assert.All(engine.Changes, change => Assert.InRange(change.Events.Length, 1, 16));
    }

    [Fact]
    public void Late_events_from_long_before_an_attack_can_be_one_of_their_own()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 2)).Take(At(1_000, 1_001, 100, 20, 10));
        engine.Engine.OnTime(engine);
        Assert.Empty(engine.Changes);
        Assert.Equal([1_000, 10], engine.Alarms.Select(alarm => alarm.First / 1_000_000_000));
    }

    [Fact]
    public void A_late_event_counts_in_the_first_window_that_it_completes()
    {
        // 200 arrives first. The three events around 100 are late, and raise their alarm without it, although 101 came before 100.
        var engine = new TestEngine(TestBatches.Rule(threshold: 3)).Take(At(200, 101, 99, 100));
        var alarm = Assert.Single(engine.Alarms);
        Assert.Equal((99_000_000_000L, 101_000_000_000L, 3L), (alarm.First, alarm.Last, alarm.Count));
        Assert.Equal(["edge-1/7/3/0", "edge-1/7/4/0", "edge-1/7/2/0"], Ids(alarm));
    }

    [Fact]
    public void Addresses_and_other_outcomes_are_kept_apart()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 2));
        engine.Take(
            new TestEvent(1, "192.0.2.1"),
            new TestEvent(1, "192.0.2.2"),
            new TestEvent(1, "192.0.2.1") { Outcome = EventOutcome.Success },
            new TestEvent(1, "192.0.2.1") { Flags = EventFlags.SameAttempt },
            new TestEvent(1, ""));
        Assert.Empty(engine.Alarms);
    }

    [Fact]
    public void A_brute_force_over_two_edges_makes_one_alarm_with_the_events_of_both()
    {
        var engine = new TestEngine(TestBatches.Rule());
        for (var second = 0; second < 3; second++)
        {
            engine.TakeBatchOf(new("edge-2", 0, 9), new TestEvent(second));
            engine.TakeBatchOf(new("edge-1", 1, 8), new TestEvent(second));
        }

        var alarm = Assert.Single(engine.Alarms);
        Assert.Equal(["edge-2/9/1/0", "edge-1/8/1/0", "edge-2/9/2/0", "edge-1/8/2/0", "edge-2/9/3/0"], Ids(alarm));
        Assert.Equal(["edge-1", "edge-2"], alarm.Edges.AsEnumerable());
        Assert.Equal(new SourceStream("edge-2", 0, 9), alarm.Stream);
    }

    [Fact]
    public void An_alarms_id_depends_on_the_edge_class_and_incarnation_of_each_event()
    {
        var ids = new HashSet<AlarmId>();
        foreach (var second in (SourceStream[])[new("edge-1", 0, 7), new("edge-1", 1, 7), new("edge-1", 0, 8), new("edge-2", 0, 7)])
        {
            var engine = new TestEngine(TestBatches.Rule(threshold: 2));
            engine.TakeBatchOf(new("edge-3", 0, 7), new TestEvent(1));
            engine.TakeBatchOf(second, new TestEvent(1));
            ids.Add(Assert.Single(engine.Alarms).Id);
        }

        Assert.Equal(4, ids.Count);
    }

    [Fact]
    public void At_level_4_replayed_events_of_two_edges_are_counted_apart_and_those_of_two_incarnations_are_not()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 2), TestBatches.Level4);
        var replay = new TestEvent(1) { ReplayedAt = 1_000 };
        engine.TakeBatchOf(new("edge-1", 0, 7), replay);
        engine.TakeBatchOf(new("edge-2", 0, 7), replay);
        Assert.Empty(engine.Alarms);
        engine.TakeBatchOf(new("edge-1", 0, 8), replay);
        Assert.Equal(["edge-1/7/1/0", "edge-1/8/1/0"], Ids(Assert.Single(engine.Alarms)));
    }

    [Fact]
    public void An_edge_whose_clock_is_a_year_ahead_does_not_silence_a_key_for_others()
    {
        const int Year = 365 * 86_400;
        var engine = new TestEngine(TestBatches.Rule(threshold: 2, close: 60));
        engine.Engine.LatestTime = 10_000_000_000;
        engine.TakeBatchOf(new("edge-2", 0, 7), new TestEvent(Year), new TestEvent(Year));
        Assert.Equal(10_000_000_000, Assert.Single(engine.Alarms).Last);

        engine.Engine.LatestTime = 100_000_000_000;
        engine.Take(At(80, 81));
        Assert.Equal(2, engine.Alarms.Count);

        // A replay is old by its nature, and its edge's alone: its times stay as they are.
        engine.Engine.LatestTime = 2 * Year * 1_000_000_000L;
        engine.Take(new TestEvent(Year) { ReplayedAt = 2 * Year }, new TestEvent(Year) { ReplayedAt = 2 * Year });
        Assert.Equal(Year * 1_000_000_000L, engine.Alarms[2].Last);
    }

    [Fact]
    public void Replayed_lines_that_got_the_time_of_their_receipt_do_not_count_as_one_moment()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 3));
        var replay = new TestEvent(3_600) { ReplayedAt = 100, Flags = EventFlags.YearAssumed };
        engine.Take(replay, replay with { Seconds = 7_200 }, replay with { Seconds = 10_800 });
        Assert.Empty(engine.Alarms);
        engine.Take(replay with { Seconds = 10_801 }, replay with { Seconds = 10_802 });
        Assert.Single(engine.Alarms);
    }

    [Fact]
    public void A_line_from_the_future_in_a_replay_counts_with_the_one_before_and_ends_no_attack()
    {
        const int Now = 1_000_000;
        var engine = new TestEngine(TestBatches.Rule(threshold: 3));
        engine.Engine.LatestTime = Now * 1_000_000_000L;
        var replay = new TestEvent(100) { ReplayedAt = Now };
        engine.Take(replay, replay with { Seconds = 101 }, replay with { Seconds = 102 });
        engine.Engine.Restore(TestBatches.SnapshotOf(engine.Engine));
        engine.Take(replay with { Seconds = 50 * Now });
        for (var second = 103; second < 120; second++) engine.Take(replay with { Seconds = second });
        engine.Engine.Finish(engine);
        Assert.Single(engine.Alarms);
        Assert.Equal((21, 119_000_000_000), (engine.Changes[^1].Count, engine.Changes[^1].Last));
    }

    [Fact]
    public void At_level_4_a_replay_uses_the_claimed_time_and_lives_apart_from_what_is_live()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 3), TestBatches.Level4);
        var replay = new TestEvent(1_000) { ReplayedAt = 500_000 };
        engine.Take(new TestEvent(1_000), replay, new TestEvent(1_001), replay with { Seconds = 1_100 });
        Assert.Empty(engine.Alarms);

        engine.Take(new TestEvent(1_002));
        Assert.False(Assert.Single(engine.Alarms).Replayed);
        engine.Take(replay with { Seconds = 1_101 }, replay with { Seconds = 1_102 });
        Assert.True(engine.Alarms[1].Replayed);
        Assert.Equal(1_100_000_000_000, engine.Alarms[1].First);
    }

    [Fact]
    public void At_level_4_a_live_source_cannot_choose_its_event_time()
    {
        var batches = new BatchBuilder();
        for (var i = 0; i < 5; i++)
        {
            var draft = TestBatches.Draft(new(1_000 * i));
            draft.Time = 0;
            batches.TryAdd(draft);
        }

        var engine = new TestEngine(TestBatches.Rule(), TestBatches.Level4);
        engine.Engine.OnBatch(TestBatches.Edge, 1, batches.Build(), engine);
        Assert.Empty(engine.Alarms);
    }

    [Fact]
    public void A_batch_that_comes_again_changes_nothing_and_one_that_is_none_is_passed_over()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 2));
        var batch = TestBatches.Of(new TestEvent(1));
        Assert.Equal(BatchOutcome.Correlated, engine.Engine.OnBatch(TestBatches.Edge, 1, batch, engine));
        Assert.Equal(BatchOutcome.Repeated, engine.Engine.OnBatch(TestBatches.Edge, 1, batch, engine));
        Assert.Equal(BatchOutcome.Unreadable, engine.Engine.OnBatch(TestBatches.Edge, 2, batch.AsSpan(1), engine));
        Assert.Empty(engine.Alarms);
        Assert.Equal(BatchOutcome.Correlated, engine.Engine.OnBatch(TestBatches.Edge, 3, batch, engine));
        Assert.Single(engine.Alarms);
        Assert.Equal(new CorrelationCounters(2, 2, 2, 1, 1, 0, 0), engine.Engine.Counters);
    }

    [Fact]
    public void Of_a_faulty_edge_only_the_valid_events_count()
    {
        var batch = TestBatches.Of(new(1), new(2), new(3));
        var address = batch.AsSpan().LastIndexOf(new byte[] { 192, 0, 2, 1 }); // The first value of the last event, after its table.
        batch[address - 1]++; // The high byte of the length of its last field.
        Assert.False(BatchReader.TryOpen(batch, out _, out _));

        var engine = new TestEngine(TestBatches.Rule(threshold: 2));
        Assert.Equal(BatchOutcome.Correlated, engine.Engine.OnBatch(TestBatches.Edge, 1, batch, engine));
        Assert.Equal([0, 1], Assert.Single(engine.Alarms).Events.Select(id => id.Index));
    }

    [Theory]
    [InlineData(long.MaxValue)]
    [InlineData(long.MinValue)]
    public void Times_at_the_end_of_the_world_do_no_harm(long nanoseconds)
    {
        var batches = new BatchBuilder();
        for (var i = 0; i < 3; i++)
        {
            var draft = TestBatches.Draft(new(0) { ReplayedAt = 1 });
            draft.Time = nanoseconds;
            batches.TryAdd(draft);
        }

        var engine = new TestEngine(TestBatches.Rule(threshold: 3));
        engine.Engine.OnBatch(TestBatches.Edge, 1, batches.Build(), engine);
        Assert.Equal(3, Assert.Single(engine.Alarms).Count);
    }

    [Fact]
    public void An_event_that_does_not_match_or_only_counts_allocates_nothing()
    {
        var engine = new TestEngine(TestBatches.Rule(threshold: 5_000, window: 1));
        var batch = TestBatches.Of([.. Enumerable.Range(0, 1_000).Select(i => new TestEvent(i, $"192.0.2.{i % 50}"))]);
        var seq = 0UL;
        while (seq < 20) engine.Engine.OnBatch(TestBatches.Edge, ++seq, batch, engine);

        var perEvent = Allocations.Of(() => engine.Engine.OnBatch(TestBatches.Edge, ++seq, batch, engine)) / 1_000.0;
        Assert.True(perEvent < 64, $"{perEvent} bytes per event: only a window that doubles its array may allocate.");
    }

    private static IEnumerable<string> Ids(Alarm alarm) => alarm.Events.Select(id => id.ToString());
}
