namespace Massif.Cep.Tests;

/// <summary>Compares the engine with the oracle for random rules, edges, times, counts and restarts. A seed replays a failure.</summary>
[Trait(Tier.Name, Tier.FastAndDeep)]
public sealed class CorrelationPropertyTests
{
    private static readonly int Seeds = Tier.Cases(400);

    [Fact]
    public void At_level_4_alarms_are_those_of_the_oracle_through_snapshots_and_repeats()
    {
        for (var seed = 0; seed < Seeds; seed++) Compare(new Scenario(seed));
    }

    [Fact]
    public void Snapshots_are_equal_whether_or_not_the_engine_was_restored()
    {
        for (var seed = 0; seed < Seeds; seed++)
        {
            var scenario = new Scenario(seed);
            scenario.Rule = WithKind(scenario.Rule, seed);
            var straight = new CorrelationEngine(RuleSet.Of(scenario.Rule), Scenario.SmallLimits);
            var other = new CorrelationEngine(RuleSet.Of(scenario.Rule), Scenario.SmallLimits);
            var (made, madeByOther) = (new Collector(), new Collector());
            straight.LatestTime = other.LatestTime = 0;
            foreach (var (stream, seq, events) in scenario.Batches)
            {
                straight.OnBatch(stream, seq, TestBatches.Of(events), made);
                other.OnBatch(stream, seq, TestBatches.Of(events), madeByOther);
                straight.LatestTime = other.LatestTime = Math.Max(straight.LatestTime, events[^1].Nanoseconds);
                straight.OnTime(made);
                other.OnTime(madeByOther);
                if (scenario.Random.Next(4) == 0)
                    other = Restored(other, scenario.Rule, Scenario.SmallLimits, straight.LatestTime);
                Assert.True(
                    TestBatches.SnapshotOf(straight).AsSpan().SequenceEqual(TestBatches.SnapshotOf(other)),
                    $"seed {seed}: the state depends on more than the batches");
            }

            Assert.Equal(straight.StateDigest(), other.StateDigest());
            Assert.Equal(made.Alarms.Select(alarm => alarm.ToBytes()), madeByOther.Alarms.Select(alarm => alarm.ToBytes()));
        }
    }

    private static RuleDefinition WithKind(RuleDefinition rule, int seed)
    {
        RuleStep[] steps = [new() { Where = "massif.count == 1", Count = 2 }, new() { Where = "massif.count > 1" }];
        var plain = rule with { Threshold = 1 };
        return (seed % 8) switch
        {
            0 => rule,
            1 => rule with { Distinct = "massif.count" },
            2 => rule with { Sum = "massif.count" },
            3 => rule with { Average = "massif.count" },
            4 => plain with { Steps = steps, InOrder = true },
            5 => plain with { Steps = steps },
            6 => plain with { Unless = steps[1] },
            _ => plain with { FirstSeen = "massif.count", LearnSeconds = 5 },
        };
    }

    private static void Compare(Scenario scenario)
    {
        var oracle = new CorrelationOracle(scenario.Rule);
        var engine = new CorrelationEngine(RuleSet.Of(scenario.Rule), TestBatches.Level4);
        var made = new Collector();
        foreach (var (stream, seq, events) in scenario.Batches)
        {
            oracle.Take(stream, seq, events);
            engine.OnBatch(stream, seq, TestBatches.Of(events), made);
            if (scenario.Random.Next(10) == 0) engine.OnBatch(stream, seq, TestBatches.Of(events), made);
            if (scenario.Random.Next(10) == 0) engine = Restored(engine, scenario.Rule, TestBatches.Level4);
        }

        engine.OnTime(made); // Nothing else is to come, so the last revisions are due.
        var expected = string.Join('\n', oracle.Alarms.Zip(oracle.Ends));
        var first = made.Alarms.Where(alarm => alarm.Revision == 1).ToArray();
        var last = made.Alarms.ToLookup(alarm => alarm.Id);
        var actual = string.Join('\n', first.Select(ExpectedAlarm.Of).Zip(first.Select(alarm => EndOf(last[alarm.Id]))));
        Assert.True(expected == actual, $"seed {scenario.Seed}, {scenario.Rule}\nexpected:\n{expected}\nactual:\n{actual}");
    }

    private static (long Last, long Count) EndOf(IEnumerable<Alarm> revisions)
    {
        var all = revisions.ToArray();
        Assert.Equal(Enumerable.Range(1, all.Length), all.Select(alarm => alarm.Revision));
        return (all[^1].Last / 1_000_000_000, all[^1].Count);
    }

    private static CorrelationEngine Restored(
        CorrelationEngine engine, RuleDefinition rule, CorrelationLimits? limits, long latest = 1L << 62)
    {
        var restored = new CorrelationEngine(RuleSet.Of(rule), limits) { LatestTime = latest };
        restored.Restore(TestBatches.SnapshotOf(engine));
        return restored;
    }

    private sealed class Scenario
    {
        /// <summary>So small that tables and keys are always full.</summary>
        public static readonly CorrelationLimits SmallLimits = new()
        {
            Keys = 3,
            Occurrences = 24,
            OccurrencesPerKey = 8,
            StreamsPerEdge = 2,
        };

        public Scenario(int seed)
        {
            Seed = seed;
            Random = new(seed);
            Rule = TestBatches.Rule(Random.Next(1, 8), Random.Next(1, 40), Random.Next(0, 60));
            var seqs = new Dictionary<SourceStream, ulong>();
            var clock = 1_000L;
            for (var i = 0; i < 60; i++)
            {
                var stream = new SourceStream($"edge-{Random.Next(3)}", (byte)Random.Next(2), (ulong)Random.Next(1, 3));
                var seq = seqs[stream] = seqs.GetValueOrDefault(stream) + 1;
                var events = new TestEvent[Random.Next(1, 8)];
                for (var e = 0; e < events.Length; e++)
                {
                    clock += Random.Next(4);
                    events[e] = Event(clock);
                }

                Batches.Add((stream, seq, events));
            }
        }

        public int Seed { get; }

        public Random Random { get; }

        public RuleDefinition Rule { get; set; }

        public List<(SourceStream Stream, ulong Seq, TestEvent[] Events)> Batches { get; } = [];

        private TestEvent Event(long clock)
        {
            // Most events are on time, some are slightly late, and a few are much too early or too late, as from a faulty edge.
            var time = Random.Next(20) switch
            {
                < 12 => clock,
                < 16 => clock - Random.Next(50),
                < 18 => clock + Random.Next(30),
                _ => Random.Next(2_000),
            };
            var count = Random.Next(6) == 0 ? (uint)Random.Next(1, 6) : 1;
            return new(time, $"192.0.2.{Random.Next(1, 5)}", count) { ReplayedAt = Random.Next(3) == 0 ? clock + 1_000_000 : null };
        }
    }
}

internal sealed class Collector : ICorrelationOutput
{
    public List<Alarm> Alarms { get; } = [];

    public void OnAlarm(Alarm alarm) => Alarms.Add(alarm);
}
