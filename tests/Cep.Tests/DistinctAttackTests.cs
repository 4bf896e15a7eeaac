namespace Massif.Cep.Tests;

/// <summary>Rules that count different values, when several edges report the same ones.</summary>
public sealed class DistinctAttackTests
{
    private static readonly SourceStream Other = new("edge-9", 0, 7);

    /// <param name="isFirst">Whether the attacker's lines arrive before those of the other edge, which are from second 10.</param>
    /// <param name="seconds">The time of the attacker's lines.</param>
    [Theory]
    [InlineData(false, 20)]
    [InlineData(true, 1)]
    [InlineData(true, 20)]
    public void Who_repeats_the_values_of_another_edge_cannot_lose_them_with_a_flood(bool isFirst, int seconds)
    {
        var engine = new TestEngine(Rule(threshold: 5), new() { Occurrences = 300 });
        if (isFirst) engine.TakeBatchOf(Other, FourUsers(seconds));
        engine.TakeBatch(FourUsers(10));
        if (!isFirst) engine.TakeBatchOf(Other, FourUsers(seconds));
        engine.Engine.Restore(TestBatches.SnapshotOf(engine.Engine));
        for (var i = 0; i < 2_000; i++)
        {
            var one = new TestEvent(100 + i, $"198.51.{i / 250}.{i % 250}");
            engine.TakeBatchOf(Other, one, one with { User = "bob" });
        }

        Assert.Empty(engine.Alarms);
        engine.Take(new TestEvent(3_000) { User = "user5" });
        var alarm = Assert.Single(engine.Alarms);
        Assert.Equal((5, 5, "edge-1"), (alarm.Count, alarm.Events.Length, Assert.Single(alarm.Edges)));
    }

    [Fact]
    public void Values_that_two_edges_report_leave_room_for_the_largest_threshold()
    {
        var engine = new TestEngine(Rule(RuleDefinition.DistinctMax));
        for (var i = 0; i < RuleDefinition.DistinctMax; i++)
        {
            Assert.Empty(engine.Alarms);
            foreach (var stream in (SourceStream[])[TestBatches.Edge, Other])
                engine.TakeBatchOf(stream, new TestEvent(i) { User = $"user{i}" });
        }

        Assert.Equal(RuleDefinition.DistinctMax, Assert.Single(engine.Alarms).Count);
    }

    [Fact]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public void It_does_not_matter_which_edge_reports_a_value()
    {
        for (var seed = 0; seed < Tier.Cases(300); seed++)
        {
            var random = new Random(seed);
            var rule = TestBatches.Rule(threshold: 4, window: 20, close: 5) with { Distinct = "user.name" };
            var (one, several) = (new TestEngine(rule), new TestEngine(rule));
            for (var clock = 100; clock < 300; clock += random.Next(6))
            {
                var login = new TestEvent(clock - (random.Next(4) == 0 ? random.Next(15) : 0)) { User = $"user{random.Next(7)}" };
                one.Take(login);
                several.TakeBatchOf(new($"edge-{random.Next(3)}", 0, 7), login);
            }

            one.Engine.OnTime(one);
            several.Engine.OnTime(several);
            Assert.Equal(Measured(one.Alarms), Measured(several.Alarms));
            Assert.Equal(Measured(one.Changes).Order(), Measured(several.Changes).Order()); // IDs order those due together.
        }
    }

    private static IEnumerable<(int Revision, long Last, long Count)> Measured(List<Alarm> alarms) =>
        alarms.Select(alarm => (alarm.Revision, alarm.Last, alarm.Count));

    private static RuleDefinition Rule(int threshold) =>
        TestBatches.Rule(threshold, window: 100_000) with { Distinct = "user.name" };

    private static TestEvent[] FourUsers(int seconds) =>
        [.. Enumerable.Range(1, 4).Select(i => new TestEvent(seconds) { User = $"user{i}" })];
}
