namespace Massif.Cep.Tests;

/// <summary>Rules that count the alarms of other rules.</summary>
public sealed class AlarmChainTests
{
    private static readonly RuleDefinition Burst = TestBatches.Rule(threshold: 2, window: 5, close: 5) with { Id = "burst" };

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
            TestEvent[] events = [new(3 * i, $"192.0.2.{i % 5}"), new(3 * i, $"192.0.2.{i % 5}")];
            steady.Take(events);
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
    [InlineData("a:b b:c c:d d:e e:burst", "at most 4 rules in a row can count alarms: a -> b -> c -> d -> e -> burst")]
    public void A_wrong_chain_is_rejected(string links, string message) =>
        Assert.Contains(message, ErrorOf(links.Split(' ').Select(link => Counting(link[..1], link[2..]))), StringComparison.Ordinal);

    [Fact]
    public void The_work_per_alarm_is_limited() => Assert.Contains(
        "can reach 257 rules", ErrorOf(Enumerable.Range(0, 257).Select(i => Counting($"r{i}", "burst"))), StringComparison.Ordinal);

    [Fact]
    public void A_key_field_that_the_alarms_lack_is_rejected() => Assert.Contains(
        "have no field 'user.name'", ErrorOf([Counting("a", "burst") with { Key = ["user.name"] }]), StringComparison.Ordinal);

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

        public CorrelationEngine Engine { get; } = new(RuleSet.Of(rules));

        public List<Alarm> Alarms { get; } = [];

        public string? Suppressed { get; init; }

        public IEnumerable<Alarm> Of(string rule) => Alarms.Where(alarm => alarm.RuleId == rule && alarm.Revision == 1);

        public void Take(params TestEvent[] events) => Engine.OnBatch(TestBatches.Edge, ++_seq, TestBatches.Of(events), this);

        public void OnAlarm(Alarm alarm) => Alarms.Add(alarm);

        public bool IsSuppressed(Alarm alarm) => alarm.RuleId == Suppressed;
    }
}
