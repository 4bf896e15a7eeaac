namespace Massif.Cep.Tests;

/// <summary>A random log raises the same alarms however it is delivered. A seed replays a failure.</summary>
[Trait(Tier.Name, Tier.FastAndDeep)]
public sealed class DeliveryOrderTests
{
    private const long Second = 1_000_000_000, Day = 86_400, Start = 1_000_000;
    private const int Hosts = 3;
    private static readonly int Seeds = Tier.Cases(60);

    public static TheoryData<string> Kinds { get; } =
        ["count", "distinct", "sum", "average", "percentile", "sequence", "in a row", "all of", "unless", "first seen", "chain"];

    [Theory]
    [MemberData(nameof(Kinds))]
    [InlineData("own window")]
    public void Every_delivery_raises_the_alarms_of_the_ordered_log(string kind)
    {
        var alarms = 0;
        for (var seed = 0; seed < Seeds; seed++)
        {
            var random = new Random(seed);
            var (rules, log) = (RulesOf(kind, random), LogOf(random));
            var expected = Run(rules, Live(log), random: null);
            alarms += expected.Count;
            foreach (var (name, batches) in DeliveriesOf(log, random))
                Compare(expected, Run(rules, batches, random), $"seed {seed}, {name}");
        }

        Assert.InRange(alarms, Seeds / 2, int.MaxValue);
    }

    // Feature level 4 also lists a value that two edges report twice, and accepts an answer that is some seconds late.
    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_live_log_raises_the_alarms_that_it_raises_at_feature_level_4(string kind)
    {
        for (var seed = 0; seed < Seeds; seed++)
        {
            var random = new Random(seed);
            var (rules, log) = (RulesOf(kind, random), LogOf(random));
            log = log.ConvertAll(line => line with { Host = 0 });
            if (kind == "unless") log.RemoveAll(one => one.Event.Outcome == Events.EventOutcome.Success);
            var before = Run(rules, Live(log), random: null, TestBatches.Level4);
            Compare(before, Run(rules, Live(log), random: null), $"seed {seed}");
        }
    }

    private static void Compare(List<string> expected, List<string> actual, string context) => Assert.True(
        expected.SequenceEqual(actual),
        $"{context}\nmissing:\n{string.Join('\n', expected.Except(actual))}\nextra:\n{string.Join('\n', actual.Except(expected))}");

    private static RuleSet RulesOf(string kind, Random random)
    {
        var window = random.Next(5, 200);
        var plain = TestBatches.Rule(threshold: 1, window, close: random.Next(3) == 0 ? random.Next(window) : random.Next(window, 600));
        var any = plain with { Where = "event.action == login" };
        RuleStep failure = new() { Where = "event.outcome == failure", Count = 3 }, success = new() { Where = "event.outcome == success" };
        var counting = plain with { Threshold = random.Next(1, 7) };
        return kind switch
        {
            "count" => RuleSet.Of(counting),
            "distinct" => RuleSet.Of(plain with { Distinct = "user.name", Threshold = random.Next(2, 5) }),
            "sum" => RuleSet.Of(plain with { Sum = "massif.count", Threshold = random.Next(3, 12) }),
            "average" => RuleSet.Of(plain with { Average = "massif.count", Threshold = 2 }),
            "percentile" => RuleSet.Of(plain with { Percentile = "massif.count", PercentileOf = 60, Threshold = 2 }),
            "sequence" => RuleSet.Of(any with { Steps = [failure, success], InOrder = true }),
            "in a row" => RuleSet.Of(any with { Steps = [failure, success], InOrder = true, Unless = success }),
            "own window" => RuleSet.Of(any with
            {
                Steps = [failure with { WindowSeconds = random.Next(5, 400), Key = [.. any.Key, "user.name"] }, success],
                InOrder = random.Next(2) == 0,
            }),
            "all of" => RuleSet.Of(any with { Steps = [failure, success] }),
            "unless" => RuleSet.Of(plain with { Unless = success }),
            "first seen" => RuleSet.Of(plain with { FirstSeen = "user.name", LearnSeconds = random.Next(1, 300) }),
            _ => RuleSet.Of(
                counting,
                plain with { Id = "again", AlarmsOf = [plain.Id], Where = "", Threshold = 2, WindowSeconds = 900, CloseSeconds = 900 }),
        };
    }

    /// <summary>Returns bursts and pauses. No two events have the same time, because only their arrival could order them.</summary>
    private static List<Line> LogOf(Random random)
    {
        var (log, time) = (new List<Line>(), Start);
        for (var i = 0; i < 100; i++)
        {
            time += random.Next(30) switch { 0 => random.Next(2_000), < 6 => random.Next(200), _ => random.Next(12) } + 1;
            var count = random.Next(5) == 0 ? (uint)random.Next(2, 5) : 1;
            log.Add(new(random.Next(Hosts), new(time, $"192.0.2.{random.Next(1, 3)}", count)
            {
                User = $"user-{random.Next(6)}",
                Outcome = random.Next(4) == 0 ? Events.EventOutcome.Success : Events.EventOutcome.Failure,
            }));
        }

        return log;
    }

    private static IEnumerable<Batch> Live(List<Line> log) => log.Select(line => new Batch(line.Event.Seconds, [line]));

    private static IEnumerable<(string Name, IEnumerable<Batch> Batches)> DeliveriesOf(List<Line> log, Random random)
    {
        var end = log[^1].Event.Seconds;
        var middle = log[log.Count / 2].Event.Seconds;
        var (back, chunks) = (log[^10].Event.Seconds, log.Chunk(random.Next(1, 12)).ToArray());
        yield return ("one host after an outage", Live(log)
            .Select(batch => IsQueued(batch) ? batch with { Arrival = back } : batch)
            .OrderBy(batch => batch.Arrival));
        yield return ("all at once", [new(end + Day, [.. log])]);
        yield return ("host after host", log.GroupBy(line => line.Host).Select(lines => new Batch(end + (600 * lines.Key), [.. lines]))
            .OrderBy(batch => batch.Arrival));
        yield return ("backward", log.AsEnumerable().Reverse().Select(line => new Batch(end + (end - line.Event.Seconds), [line])));
        yield return ("shuffled batches", chunks.Select(lines => new Batch(lines[^1].Event.Seconds + random.Next((int)Day - 9_000), lines))
            .OrderBy(batch => batch.Arrival).ToList());
        yield return ("shuffled lines", log.Select(line => new Batch(line.Event.Seconds + random.Next((int)Day), [line]))
            .OrderBy(batch => batch.Arrival).ToList());

        bool IsQueued(Batch batch) => batch.Lines[0].Host == 0 && batch.Arrival > middle && batch.Arrival < back;
    }

    /// <summary>Returns the last revisions of the alarms that are not withdrawn. With random choices, it restarts now and then.</summary>
    private static List<string> Run(RuleSet rules, IEnumerable<Batch> batches, Random? random, CorrelationLimits? limits = null)
    {
        var (engine, made, seq) = (new CorrelationEngine(rules, limits), new Collector(), 0UL);
        foreach (var (arrival, lines) in batches)
        {
            engine.LatestTime = arrival * Second;
            engine.OnTime(made);
            var events = lines.Select(line => line.Event with { ArrivedAt = arrival }).ToArray();
            engine.OnBatch(new($"edge-{lines[0].Host}", 0, 1), ++seq, TestBatches.Of(events), made);
            if (random?.Next(20) != 0) continue;
            var snapshot = TestBatches.SnapshotOf(engine);
            engine = new(rules, limits) { LatestTime = engine.LatestTime };
            engine.Restore(snapshot);
        }

        engine.LatestTime += Day * Second;
        engine.OnTime(made);
        engine.Finish(made);
        return
        [
            .. made.Alarms.GroupBy(alarm => alarm.Id).Select(revisions => revisions.Last()).Where(alarm => !alarm.Timing.IsWithdrawn)
                .Select(alarm => $"{alarm.RuleId} {alarm.Key[0].Value} {alarm.First / Second} to {alarm.Last / Second}: {alarm.Count}")
                .Order(StringComparer.Ordinal),
        ];
    }

    private sealed record Line(int Host, TestEvent Event);

    private sealed record Batch(long Arrival, Line[] Lines);
}
