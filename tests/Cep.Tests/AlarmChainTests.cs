using Massif.Query;

namespace Massif.Cep.Tests;

/// <summary>Rules that count the alarms of other rules.</summary>
public sealed class AlarmChainTests
{
    private static readonly RuleDefinition Burst = TestBatches.Rule(threshold: 2, window: 5, close: 5) with { Id = "burst" };

    private static readonly RuleDefinition Silent =
        Burst with { Id = "silent", Threshold = 1, Unless = new() { Where = "event.outcome == success" } };

    [Fact]
    public void Each_alarm_counts_once_and_its_events_are_the_evidence()
    {
        var run = new Run(Counting("again", "burst") with { Threshold = 2, Where = "source.ip == 192.0.2.0/24" }, Burst);
        run.Take(new(1), new(2), new(3), new(4));
        Assert.Empty(run.Of("again"));

        run.Take(new(20), new(21));
        var alarm = Assert.Single(run.Of("again"));
        Assert.Equal(run.Of("burst").SelectMany(one => one.Events), alarm.Events);
        Assert.Equal((2, 1_000_000_000, 21_000_000_000), (alarm.Count, alarm.First, alarm.Last));
    }

    [Fact]
    public void A_sequence_mixes_alarms_and_events_of_one_batch()
    {
        RuleStep[] steps = [new() { AlarmsOf = ["burst"], Where = "" }, new() { Where = "event.outcome == success" }];
        var run = new Run(Counting("entered") with { Steps = steps, InOrder = true }, Burst);
        run.Take(new(1), new(2), new(2) { Outcome = Events.EventOutcome.Success });
        Assert.Equal(3, Assert.Single(run.Of("entered")).Events.Length);
    }

    [Fact]
    public void An_alarm_is_the_answer_of_unless()
    {
        var run = new Run(Burst with { Id = "lone", Threshold = 1, Unless = new() { AlarmsOf = ["burst"], Where = "" } }, Burst);
        run.Take(new(1), new(2), new(3, "192.0.2.9"));
        run.Engine.OnTime(run);
        Assert.Equal("192.0.2.9", Assert.Single(run.Of("lone")).Key[0].Value);
    }

    [Fact]
    public void Alarms_count_after_all_rules_have_seen_the_event_and_before_the_next_one()
    {
        var run = new Run(Counting("again", "burst"), Burst, Burst with { Id = "other" });
        run.Take(new(1), new(2), new(3, "192.0.2.9"), new(4, "192.0.2.9"));
        Assert.Equal(["burst", "other", "again", "burst", "other", "again"], run.Alarms.Select(alarm => alarm.RuleId));
    }

    [Fact]
    public void An_alarm_of_unless_counts_at_the_end_of_its_window_and_answers_a_rule_that_is_also_due()
    {
        var lone = Silent with { Id = "lone", WindowSeconds = 10, Unless = new() { AlarmsOf = ["silent"], Where = "" } };
        var run = new Run(lone, Counting("again", "silent"), Silent);
        run.Take(new TestEvent(1));
        run.Engine.OnTime(run);
        Assert.Empty(run.Of("lone"));
        Assert.Equal(6_000_000_000, Assert.Single(run.Of("again")).Last);
    }

    [Fact]
    public void At_level_4_replayed_and_live_alarms_are_counted_separately()
    {
        var rules = RuleSet.Of(Counting("again", "burst") with { Threshold = 2 }, Burst);
        var run = new Run { Engine = new(rules, TestBatches.Level4) };
        run.Take(new(1), new(2), new(20) { ReplayedAt = 100 }, new(21) { ReplayedAt = 100 });
        Assert.Empty(run.Of("again"));

        run.Take(new(40) { ReplayedAt = 100 }, new(41) { ReplayedAt = 100 });
        Assert.True(Assert.Single(run.Of("again")).Replayed);
    }

    [Fact]
    public void The_condition_of_a_rule_applies_except_to_steps_with_their_own_alarms_of()
    {
        const string Where = "source.ip == 192.0.2.9";
        RuleStep inherited = new() { Where = "" }, own = new() { AlarmsOf = ["other"], Where = "" };
        var run = new Run(
            Counting("plain", "burst") with { Where = Where },
            Counting("steps", "burst") with { Where = Where, Key = ["massif.alarm.severity"], Steps = [inherited, own] },
            Burst with { Where = "user.name == root" },
            Burst with { Id = "other", Where = "user.name == ann" });
        run.Take(new(1), new(2), new(3) { User = "ann" }, new(4) { User = "ann" });
        Assert.Equal(["burst", "other"], run.Alarms.Select(alarm => alarm.RuleId));

        run.Take(new(5, "192.0.2.9"), new(6, "192.0.2.9"));
        Assert.Equal(["burst", "plain", "steps"], run.Alarms.Skip(2).Select(alarm => alarm.RuleId));
    }

    [Fact]
    public void A_step_takes_only_the_alarms_of_its_rules()
    {
        RuleStep[] steps = [new() { AlarmsOf = ["burst"], Where = "" }, new() { AlarmsOf = ["silent"], Where = "" }];
        var run = new Run(Counting("both") with { Steps = steps }, Burst, Silent);
        run.Take(new(1), new(2), new(20), new(21));
        Assert.Empty(run.Of("both"));
    }

    [Fact]
    public void An_alarm_without_a_required_key_field_does_not_count()
    {
        var run = new Run(Counting("again", "burst") with { Key = ["user.name"] }, Burst with { Key = ["source.ip", "user.name?"] });
        run.Take(new(1) { User = "" }, new(2) { User = "" }, new(3), new(4));
        Assert.Equal((2, 1), (run.Of("burst").Count(), run.Of("again").Count()));
    }

    [Fact]
    public void The_evidence_has_the_latest_events_once_and_the_edges_of_all()
    {
        var many = Burst with { Threshold = 20 };
        var run = new Run(Counting("again", "burst", "other") with { Threshold = 2 }, many, many with { Id = "other" });
        run.Engine.OnBatch(new("edge-2", 0, 7), 1, TestBatches.Of(new TestEvent(1)), run);
        run.Take([.. Enumerable.Repeat(new TestEvent(2), 19)]);
        var alarm = Assert.Single(run.Of("again"));
        Assert.Equal(Assert.Single(run.Of("burst")).Events.TakeLast(16), alarm.Events);
        Assert.Equal(["edge-1", "edge-2"], alarm.Edges.ToArray());
    }

    [Fact]
    public void A_rule_that_counts_other_alarms_starts_without_state()
    {
        var again = Counting("again", "burst") with { Threshold = 2 };
        var other = Burst with { Id = "other" };
        var (before, after) = (new Run(again, Burst, other), new Run(again with { AlarmsOf = ["other"] }, Burst, other));
        before.Take(new(1), new(2));
        after.Engine.Restore(TestBatches.SnapshotOf(before.Engine));
        after.Engine.OnBatch(TestBatches.Edge, 2, TestBatches.Of(new(20), new(21)), after);
        Assert.Equal((1, 0), (after.Of("other").Count(), after.Of("again").Count()));
    }

    [Fact]
    public void Only_rules_that_count_alarms_change_the_snapshot_version()
    {
        static int VersionOf(params RuleDefinition[] rules) => TestBatches.SnapshotOf(new Run(rules).Engine)[5];
        Assert.Equal((8, 9), (VersionOf(Burst), VersionOf(Burst, Counting("again", "burst"))));
    }

    [Fact]
    public void A_suppressed_alarm_does_not_count()
    {
        var run = new Run(Counting("again", "burst"), Burst) { Suppressed = "burst" };
        run.Take(new(1), new(2));
        Assert.Empty(run.Of("again"));
    }

    [Fact]
    public void Restored_engines_have_the_same_alarms_and_state()
    {
        RuleDefinition[] rules =
        [
            Counting("wide", "again") with { Key = ["massif.alarm.severity"], Distinct = "source.ip", Threshold = 3 },
            Counting("again", "burst") with { Threshold = 3, CloseSeconds = 0 }, Burst,
        ];
        var (steady, restarted) = (new Run(rules), new Run(rules));
        for (var i = 0; i < 1_200; i++) // More alarms than the stream table has numbers.
        {
            var time = (3 * i) + (i / 100 * 200_000); // A pause of days ends the histories, which frees their numbers.
            TestEvent[] events = [new(time, $"192.0.2.{i % 5}"), new(time, $"192.0.2.{i % 5}")];
            Assert.Null(Record.Exception(() => steady.Take(events))); // A number that is reused must be free of old evidence.
            restarted.Take(events);
            if (i % 7 == 0) restarted.Engine.Restore(TestBatches.SnapshotOf(restarted.Engine));
        }

        Assert.NotEmpty(steady.Of("wide"));
        Assert.Equal(steady.Alarms.Select(alarm => alarm.ToBytes()), restarted.Alarms.Select(alarm => alarm.ToBytes()));
        Assert.Equal(steady.Engine.StateDigest(), restarted.Engine.StateDigest());
    }

    [Theory]
    [InlineData("a:gone", "'a' counts the alarms of 'gone', which is not in the rule set")]
    [InlineData("a:a", "'a' cannot count its own alarms")]
    [InlineData("x:a a:b b:c c:a", "in a cycle: a -> b -> c -> a")]
    public void A_wrong_chain_is_rejected(string links, string message) =>
        Assert.Contains(message, ErrorOf(links.Split(' ').Select(link => Counting(link[..1], link[2..]))), StringComparison.Ordinal);

    [Fact]
    public void The_depth_is_limited() =>
        A_wrong_chain_is_rejected("a:b b:c c:d d:e e:burst", "at most 4 rules in a row can count alarms: a -> b -> c -> d -> e -> burst");

    [Fact]
    public void The_work_per_alarm_is_limited() => Assert.Contains(
        "can reach 257 rules", ErrorOf(Enumerable.Range(0, 257).Select(i => Counting($"r{i}", "burst"))), StringComparison.Ordinal);

    [Fact]
    public void A_key_field_that_the_alarms_lack_is_rejected() => Assert.Contains(
        "have no field 'user.name'", ErrorOf([Counting("a", "burst") with { Key = ["user.name"] }]), StringComparison.Ordinal);

    [Fact]
    public void Risk_adds_the_weight_of_each_rule_once()
    {
        var risk = Counting("risk", AlarmRisk.AllRules) with { Sum = AlarmRisk.Field, Threshold = 7, WindowSeconds = 1_000 };
        var success = Burst with { Id = "success", Where = "event.outcome == success", Threshold = 1, Severity = AlarmSeverity.Low };
        var run = new Run(risk, Burst with { Severity = AlarmSeverity.High }, success, Counting("again", "burst"));
        run.Take(new(1), new(2), new(20), new(21), new(40), new(41));
        Assert.Equal((3, 1, 0), (run.Of("burst").Count(), run.Of("again").Count(), run.Of("risk").Count()));

        run.Engine.Restore(TestBatches.SnapshotOf(run.Engine));
        run.Take(new TestEvent(60) { Outcome = Events.EventOutcome.Success });
        var alarm = Assert.Single(run.Of("risk"));
        Assert.Equal((7, 3), (alarm.Count, alarm.Events.Length));
    }

    [Fact]
    public void Risk_counts_a_rule_once_if_two_edges_raise_its_alarms()
    {
        var risk = Counting("risk", AlarmRisk.AllRules) with { Sum = AlarmRisk.Field, Threshold = 7, WindowSeconds = 1_000 };
        var run = new Run(risk, Burst with { Severity = AlarmSeverity.High });
        run.Take(new(1), new(2));
        run.Engine.OnBatch(TestBatches.Edge with { Edge = "other" }, 1, TestBatches.Of([new(20), new(21)]), run);
        Assert.Equal((2, 0), (run.Of("burst").Count(), run.Of("risk").Count()));
    }

    [Fact]
    public void A_full_window_of_risk_keeps_the_weights()
    {
        const int Rules = CorrelationLimits.TestedPerKey + 50;
        var risk = Counting("risk", AlarmRisk.AllRules) with { Sum = AlarmRisk.Field, Threshold = Rules + 1 };
        var low = Enumerable.Range(0, Rules).Select(n => Burst with { Id = $"low-{n}", Threshold = 1, Severity = AlarmSeverity.Low });
        var run = new Run([risk, .. low]);
        run.Take(new TestEvent(1));
        Assert.Equal((Rules, 0), (run.Alarms.Count, run.Of("risk").Count()));
    }

    [Fact]
    public void Only_a_few_rules_can_count_all_others()
    {
        var rules = Enumerable.Range(0, 17).Select(n => Counting($"all-{n}", AlarmRisk.AllRules));
        Assert.Contains("at most 16 rules", ErrorOf(rules), StringComparison.Ordinal);
    }

    [Fact]
    public void Earlier_levels_know_neither_all_rules_nor_risk()
    {
        Assert.False(RuleSet.TryCreate([Counting("a", AlarmRisk.AllRules), Burst], out _, out var errors, dialect: Dialect.Typed));
        Assert.Contains("the alarms of '*', which is not in the rule set", errors[0].Message, StringComparison.Ordinal);
        var risk = Counting("a", "burst") with { Sum = AlarmRisk.Field };
        Assert.False(RuleSet.TryCreate([risk, Burst], out _, out _, dialect: Dialect.Typed));
    }

    [Fact]
    public void A_rule_that_counts_all_rules_depends_on_those_that_count_no_alarms()
    {
        var all = Counting("all", AlarmRisk.AllRules);
        var rules = RuleSet.Of(all, Burst, Counting("again", "burst"));
        Assert.Equal(["all", "burst"], rules.WithCounted([all]).Select(rule => rule.Id));
    }

    private static string ErrorOf(IEnumerable<RuleDefinition> rules)
    {
        Assert.False(RuleSet.TryCreate([.. rules, Burst], out _, out var errors));
        return Assert.Single(errors).Message;
    }

    private static RuleDefinition Counting(string id, params string[] counted) =>
        TestBatches.Rule(threshold: 1) with { Id = id, AlarmsOf = counted, Where = "" };

    private sealed class Run(params RuleDefinition[] rules) : ICorrelationOutput
    {
        private ulong _seq;

        public CorrelationEngine Engine { get; init; } = new(RuleSet.Of(rules));

        public List<Alarm> Alarms { get; } = [];

        public string? Suppressed { get; init; }

        public IEnumerable<Alarm> Of(string rule) => Alarms.Where(alarm => alarm.RuleId == rule && alarm.Revision == 1);

        public void Take(params TestEvent[] events) => Engine.OnBatch(TestBatches.Edge, ++_seq, TestBatches.Of(events), this);

        public void OnAlarm(Alarm alarm) => Alarms.Add(alarm);

        public bool IsSuppressed(Alarm alarm) => alarm.RuleId == Suppressed;
    }
}
