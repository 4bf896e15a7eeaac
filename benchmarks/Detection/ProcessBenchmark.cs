using System.Buffers;
using System.Diagnostics;
using System.Text;
using Massif.Cep;
using Massif.Events;

namespace Massif.Benchmarks;

/// <summary>One process with all five goals on one thread. Each case has six events, and every hundredth violates a goal.</summary>
internal static class ProcessBenchmark
{
    /// <summary>The name of the benchmark.</summary>
    public const string Name = "processes";

    private const int Concurrent = 50_000, Waves = 4, ViolatingEvery = 100;
    private const long Start = 1_796_000_000_000_000_000, NanosecondsPerEvent = 50_000; // Each event waits out its grace alone.

    private static readonly string[] Steps = ["order", "check", "approve", "book", "pay", "archive"];

    /// <summary>Measures with a state that fits, with one that forces evictions, and with events of no activity.</summary>
    public static Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        run.Request.Progress(FormattableString.Invariant($"{Name}: {Concurrent:N0} concurrent cases"));
        var rules = RuleSet.Of(MakeRule());
        var (few, many, other) = (MakeBatches(Steps, 1), MakeBatches(Steps, Waves), MakeBatches(["login"], 1));
        var (snapshot, empty) = (new ArrayBufferWriter<byte>(), OwnMemory.Live());
        var engine = Evaluate(rules, few, cancel);
        var mebibytes = OwnMemory.Live() - empty;
        if (engine.Processes is not [{ Fitting: Concurrent, Violated: Concurrent / ViolatingEvery }])
            throw new BenchException("the process miscounted its cases");
        engine.Snapshot(snapshot);
        return Task.FromResult<IReadOnlyList<BenchRow>>(
        [
            Measure(run, Name, () => Evaluate(rules, few, cancel)),
            Measure(run, $"{Name}: at the memory limit", () => Evaluate(rules, many, cancel)),
            Measure(run, $"{Name}: events of no activity", () => Evaluate(rules, other, cancel)),
            BenchRow.OfRate($"{Name}: memory per case", mebibytes * 1024 * 1024 / Concurrent, "bytes"),
            BenchRow.OfRate($"{Name}: snapshot per case", (double)snapshot.WrittenCount / Concurrent, "bytes"),
        ]);
    }

    private static BenchRow Measure(BenchRun run, string name, Func<CorrelationEngine> evaluate)
    {
        for (var warming = Stopwatch.StartNew(); warming.Elapsed < run.WarmUp;) evaluate();
        var (before, watch) = (Environment.CpuUsage.TotalTime, Stopwatch.StartNew());
        var events = evaluate().Counters.Events;
        while (watch.Elapsed.TotalSeconds < run.Request.Seconds) events += evaluate().Counters.Events;
        var cpu = (Environment.CpuUsage.TotalTime - before).TotalMicroseconds / events;
        return BenchRow.OfEvents(name, 1e6 / cpu, cpu, run.Machine.MemoryCopy / SyslogLines.LineBytes, "memory copy of the lines");
    }

    private static CorrelationEngine Evaluate(RuleSet rules, List<PublishedBatch> batches, CancellationToken cancel)
    {
        var (engine, alarms, sequence) = (new CorrelationEngine(rules) { LatestTime = Start }, new IgnoredAlarms(), 0UL);
        foreach (var (batch, _) in batches)
        {
            cancel.ThrowIfCancellationRequested();
            var matches = engine.Find(batch.Bytes.Span, batch.UnpackedLength);
            engine.LatestTime += matches.Events * NanosecondsPerEvent;
            engine.OnBatch(new("edge1", 0, 1), ++sequence, matches, alarms);
            engine.OnTime(alarms);
        }

        engine.Finish(alarms);
        return engine;
    }

    private static RuleDefinition MakeRule() => new()
    {
        Id = "payment",
        Version = 1,
        Title = "Payment",
        Where = "",
        Key = ["host.name"],
        Process = new(new PetriNet(["0"], [], [.. Steps.Select((name, at) => new NetTransition(name, [$"{at}"], [$"{at + 1}"]))]))
        {
            Goals =
            [
                new("approved", ProcessGoalKind.Precedes, "approve", "pay"),
                new("in time", ProcessGoalKind.Responds, "pay", "approve") { Within = TimeSpan.FromHours(1) },
                new("once", ProcessGoalKind.AtMost, "pay") { Count = 1 },
                new("four eyes", ProcessGoalKind.DifferentPerson, "approve", "order"),
                new("final", ProcessGoalKind.Never, "book", "pay"),
            ],
        },
    };

    private static List<PublishedBatch> MakeBatches(string[] steps, int waves)
    {
        const int Shuffle = 7_919; // A prime, so each step visits all cases, in an order that defeats the processor's caches.
        var (batches, draft, builder) = (new List<PublishedBatch>(), new EventDraft(), new BatchBuilder());
        var actions = Array.ConvertAll(steps, EventWord.Of);
        for (var i = 0L; i < waves * steps.Length * Concurrent; i++)
        {
            var (wave, step) = Math.DivRem(i / Concurrent, steps.Length);
            var number = (wave * Concurrent) + (i * (step == 0 ? 1 : Shuffle) % Concurrent);
            var person = (number + (number % ViolatingEvery == 0 ? 0 : step)) % 500;
            draft.Reset("a step of a payment"u8);
            (draft.Action, draft.Count, draft.TimeObserved) = (actions[step], 1, Start + (i * NanosecondsPerEvent));
            draft.SetText(EventField.Host, Encoding.UTF8.GetBytes($"payment-{number}"));
            draft.SetText(EventField.UserName, Encoding.UTF8.GetBytes($"user-{person}"));
            if (builder.TryAdd(draft)) continue;
            batches.Add(SyslogLines.Published(builder));
            builder.Reset();
            builder.TryAdd(draft);
        }

        batches.Add(SyslogLines.Published(builder));
        return batches;
    }
}
