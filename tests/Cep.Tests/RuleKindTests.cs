using Massif.Events;
using Massif.Query;

namespace Massif.Cep.Tests;

/// <summary>The kinds of rules beside the one that counts events.</summary>
public sealed class RuleKindTests
{
    private const string Failures = "event.outcome == failure";

    [Fact]
    public void Different_values_are_counted_once_each()
    {
        var engine = Engine(Rule() with { Distinct = "user.name", Threshold = 3 });
        engine.Take(Login(1, "ann"), Login(2, "bob"), Login(3, "ann"), Login(4, "bob"));
        Assert.Empty(engine.Alarms);

        engine.Take(Login(5, "eve"));
        var alarm = Assert.Single(engine.Alarms);
        Assert.Equal((3, 3, 5), (alarm.Count, Seconds(alarm.First), Seconds(alarm.Last))); // The latest event of each name.
    }

    [Fact]
    public void A_value_is_forgotten_after_the_window()
    {
        var engine = Engine(Rule() with { Distinct = "user.name", Threshold = 3 });
        engine.Take(Login(1, "ann"), Login(61, "bob"), Login(62, "eve"));
        Assert.Empty(engine.Alarms);

        engine.Take(Login(63, "ann"));
        Assert.Single(engine.Alarms);
    }

    [Fact]
    public void Amounts_are_added_up_however_many_events_there_are()
    {
        var engine = Engine(Rule(window: 100_000) with { Sum = "massif.count", Threshold = 90_000 });
        var events = Enumerable.Range(0, 30_000).Select(i => new TestEvent(i, Count: 3)).ToArray();
        foreach (var batch in events[..^1].Chunk(1_000)) engine.TakeBatch(batch);
        Assert.Empty(engine.Alarms);

        engine.TakeBatch(events[^1]);
        Assert.Equal(90_000, Assert.Single(engine.Alarms).Count);
    }

    [Fact]
    public void A_sequence_needs_its_steps_in_order()
    {
        var engine = Engine(Sequence());
        engine.Take(Success(1), new TestEvent(2), new TestEvent(3), new TestEvent(4));
        Assert.Empty(engine.Alarms);

        engine.Take(Success(5));
        var alarm = Assert.Single(engine.Alarms);
        Assert.Equal((2, 5, 4), (Seconds(alarm.First), Seconds(alarm.Last), alarm.Events.Length));
    }

    [Theory]
    [InlineData(61, 1)]
    [InlineData(62, 0)]
    public void A_sequence_must_fit_into_the_window(int last, int alarms)
    {
        var engine = Engine(Sequence());
        engine.Take(new TestEvent(2), new TestEvent(3), new TestEvent(4), Success(last));
        Assert.Equal(alarms, engine.Alarms.Count);
    }

    [Fact]
    public void A_late_event_can_complete_a_sequence()
    {
        var engine = Engine(Sequence());
        engine.Take(new TestEvent(2), new TestEvent(4), Success(5));
        Assert.Empty(engine.Alarms);

        engine.Take(new TestEvent(3));
        Assert.Equal(5, Seconds(Assert.Single(engine.Alarms).Last));
    }

    [Fact]
    public void Unless_starts_a_sequence_over()
    {
        var engine = Engine(Sequence() with { Unless = new() { Where = "event.outcome == success" } });
        engine.Take(new TestEvent(1), new TestEvent(2), Success(3), new TestEvent(4), new TestEvent(6), Success(7));
        Assert.Empty(engine.Alarms);

        engine.Take(new TestEvent(5)); // From an edge that lags.
        var alarm = Assert.Single(engine.Alarms);
        Assert.Equal((4, 7), (Seconds(alarm.First), Seconds(alarm.Last)));
    }

    [Fact]
    public void Released_levels_reject_unless_in_a_sequence()
    {
        var withReset = Sequence() with { Unless = new() { Where = Failures } };
        Assert.False(RuleSet.TryCreate([withReset], out _, out var errors, dialect: Dialect.Untyped));
        Assert.Equal("cannot be combined with 'sequence'", Assert.Single(errors).Message);
    }

    [Fact]
    public void Without_order_the_steps_only_have_to_happen()
    {
        var engine = Engine(Sequence() with { InOrder = false });
        engine.Take(Success(1), new TestEvent(2), new TestEvent(3));
        Assert.Empty(engine.Alarms);

        engine.Take(new TestEvent(4));
        Assert.Equal(1, Seconds(Assert.Single(engine.Alarms).First));
    }

    [Fact]
    public void A_step_can_name_the_same_entity_by_another_field()
    {
        var engine = Engine(Rule() with
        {
            Where = "",
            Key = ["user.name"],
            InOrder = true,
            Steps =
            [
                new() { Where = "not exists source.user.name" },
                new() { Where = "exists source.user.name", Key = ["source.user.name"] },
            ],
        });
        engine.Take(Login(1, "ann"), Login(2, "root") with { SourceUser = "bob" });
        Assert.Empty(engine.Alarms);

        engine.Take(Login(3, "root") with { SourceUser = "ann" });
        Assert.Equal(("user.name", "ann"), (engine.Alarms[0].Key[0].Field, engine.Alarms[0].Key[0].Value));
    }

    [Fact]
    public void An_event_without_an_answer_raises_an_alarm_when_the_window_is_over()
    {
        var engine = Engine(Rule() with { Unless = new() { Where = "event.outcome == success" } });
        engine.Take(new TestEvent(10), new TestEvent(10, "192.0.2.2"), Success(20));
        Assert.Equal(76_000_000_000, engine.Engine.Deadline); // 5 seconds after the window, because events take their time.

        engine.Engine.LatestTime = 75_999_999_999;
        engine.Engine.OnTime(engine);
        Assert.Empty(engine.Alarms);

        engine.Engine.LatestTime++;
        engine.Engine.OnTime(engine);
        var alarm = Assert.Single(engine.Alarms);
        Assert.Equal(("192.0.2.2", 10), (alarm.Key[0].Value, Seconds(alarm.First)));
        Assert.Null(engine.Engine.Deadline);
    }

    [Fact]
    public void Every_key_without_an_answer_raises_an_alarm_when_the_table_has_grown()
    {
        var engine = Engine(Rule() with { Unless = new() { Where = "event.outcome == success" } });
        engine.TakeBatch([.. Enumerable.Range(1, 100).Select(host => new TestEvent(10, $"192.0.2.{host}"))]);
        engine.Engine.LatestTime = 76_000_000_000;
        engine.Engine.OnTime(engine);
        Assert.Equal(100, engine.Alarms.Count);
    }

    [Fact]
    public void At_level_4_the_times_of_replayed_lines_pass()
    {
        var engine = new TestEngine(Rule() with { Unless = new() { Where = "event.outcome == success" } }, TestBatches.Level4);
        engine.Take(new TestEvent(10) { ReplayedAt = 1_000 }, new TestEvent(70, "192.0.2.2") { ReplayedAt = 1_000 });
        Assert.Empty(engine.Alarms);

        engine.Take(new TestEvent(80, "192.0.2.2") { ReplayedAt = 1_000 });
        Assert.Equal("192.0.2.1", Assert.Single(engine.Alarms).Key[0].Value);
    }

    [Fact]
    public void At_level_4_a_replayed_line_from_the_future_lets_no_time_pass()
    {
        var engine = new TestEngine(Rule() with { Unless = new() { Where = "event.outcome == success" } }, TestBatches.Level4);
        engine.Engine.LatestTime = 1_000_000_000_000;
        engine.Take(new TestEvent(10) { ReplayedAt = 1_000 }, new TestEvent(90_000, "192.0.2.2") { ReplayedAt = 1_000 });
        Assert.Empty(engine.Alarms);
        engine.Take(Success(20) with { Address = "192.0.2.1", ReplayedAt = 1_000 }, new TestEvent(80, "192.0.2.3") { ReplayedAt = 1_000 });
        Assert.Equal("192.0.2.2", Assert.Single(engine.Alarms).Key[0].Value); // It counts with the line before.
    }

    [Fact]
    public void A_new_value_raises_an_alarm_once_the_key_is_known()
    {
        var rule = Rule(window: 3_600) with { Key = ["user.name"], FirstSeen = "source.ip", LearnSeconds = 100, CloseSeconds = 0 };
        var engine = Engine(rule);
        engine.Take(new TestEvent(1), new TestEvent(50, "192.0.2.2"), new TestEvent(3_500), new TestEvent(3_550, "192.0.2.2"));
        Assert.Empty(engine.Alarms);

        engine.Take(new TestEvent(3_560, "192.0.2.3"), new TestEvent(3_570, "192.0.2.3"), new TestEvent(7_050));
        Assert.Equal(3_560, Seconds(Assert.Single(engine.Alarms).Last));

        engine.Take(new TestEvent(7_200, "192.0.2.2")); // It was not there for longer than the window.
        Assert.Equal(2, engine.Alarms.Count);
    }

    [Fact]
    public void An_average_and_a_percentile_are_compared()
    {
        TestEvent[] events = [new(1, Count: 1), new(2, Count: 1), new(3, Count: 1), new(4, Count: 9)];
        Assert.Single(Engine(Rule() with { Average = "massif.count", Threshold = 3 }).Take(events).Alarms);
        Assert.Empty(Engine(Rule() with { Average = "massif.count", Threshold = 4 }).Take(events).Alarms);
        Assert.Single(Engine(Rule() with { Percentile = "massif.count", PercentileOf = 76, Threshold = 9 }).Take(events).Alarms);
        Assert.Empty(Engine(Rule() with { Percentile = "massif.count", PercentileOf = 75, Threshold = 9 }).Take(events).Alarms);
    }

    [Fact]
    public void A_field_of_the_key_can_be_missing_if_the_rule_says_so()
    {
        var rule = Rule() with { Key = ["source.ip", "user.name?"] };
        Assert.Empty(Engine(rule with { Key = ["source.ip", "user.name"] }).Take(Login(1, "")).Alarms);
        Assert.Equal("source.ip", Assert.Single(Assert.Single(Engine(rule).Take(Login(1, "")).Alarms).Key).Field);
        Assert.Equal(2, Assert.Single(Engine(rule).Take(Login(1, "ann")).Alarms).Key.Length);
    }

    [Fact]
    public void All_tables_together_keep_their_limit()
    {
        var definitions = Enumerable.Range(0, 40).Select(i => Rule() with { Id = $"rule-{i}", Threshold = 100 }).ToArray();
        var engine = new CorrelationEngine(RuleSet.Of(definitions), new() { BytesInAll = 1024 * 1024 });
        var alarms = new Collector();
        var events = Enumerable.Range(1, 3_000).Select(i => new TestEvent(i, $"10.0.{i / 250}.{i % 250}")).ToArray();
        foreach (var (number, batch) in events.Chunk(1_000).Index())
            engine.OnBatch(TestBatches.Edge, (ulong)number + 1, TestBatches.Of(batch), alarms);

        Assert.InRange(engine.Counters.ForgottenKeys, 40 * 2_000, 40 * 3_000);
        Assert.InRange(TestBatches.SnapshotOf(engine).Length, 100_000, 1024 * 1024);
    }

    [Fact]
    public void A_rule_with_errors_is_refused_with_all_of_them()
    {
        var wrong = Rule() with
        {
            Sum = "user.name",
            Attack = ["1110"],
            Steps = [new() { Where = "user.nmae == 1" }, new() { Where = Failures, Count = 0 }],
        };
        Assert.False(RuleSet.TryCreate([wrong], out _, out var errors));
        Assert.Equal(
            ["attack", "all_of", "where 1", "count 2"],
            errors.Select(error => error.Property + (error.Step > 0 ? $" {error.Step}" : "")));
    }

    private static RuleDefinition Rule(int window = 60) => TestBatches.Rule(threshold: 1, window: window) with { Where = Failures };

    private static RuleDefinition Sequence() => Rule() with
    {
        Where = "",
        InOrder = true,
        Steps = [new() { Where = Failures, Count = 3 }, new() { Where = "event.outcome == success" }],
    };

    private static TestEngine Engine(RuleDefinition rule) => new(rule);

    private static TestEvent Login(long seconds, string user) => new(seconds) { User = user };

    private static TestEvent Success(long seconds) => new(seconds) { Outcome = EventOutcome.Success };

    private static long Seconds(long time) => time / 1_000_000_000;
}
