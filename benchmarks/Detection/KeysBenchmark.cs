using System.Buffers;
using System.Diagnostics;
using Massif.Cep;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Benchmarks;

/// <summary>The rules of one core with failed logins from 10,000 to a million addresses, all within one rule window.</summary>
internal static class KeysBenchmark
{
    private const int KeysMax = 1_000_000;
    private const long StartNanoseconds = 1_796_000_000_000_000_000;
    private const long StepNanoseconds = 30_000; // A million events span 30 s.

    /// <summary>Measures. Each point evaluates a million events, with a new engine whenever it has seen all keys.</summary>
    public static Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var (rules, rows) = (CorrelateBenchmark.RulesOf(run), new List<BenchRow>());
        foreach (var keys in (int[])[10_000, 100_000, KeysMax])
        {
            var name = FormattableString.Invariant($"scale-keys: {keys:N0}");
            run.Request.Progress($"{name} addresses with a failed login each");
            var batches = MakeBatches(keys);
            // The JIT compiler optimizes the code before the first point.
            for (var watch = Stopwatch.StartNew(); rows.Count == 0 && watch.Elapsed < run.WarmUp;) Evaluate(rules, batches, cancel);
            rows.AddRange(Measure(run, name, rules, batches, keys, cancel));
        }

        return Task.FromResult<IReadOnlyList<BenchRow>>(rows);
    }

    private static BenchRow[] Measure(
        BenchRun run, string name, RuleSet rules, List<PublishedBatch> batches, int keys, CancellationToken cancel)
    {
        var empty = OwnMemory.Live();
        OwnMemory.ResetPeak();
        var before = Environment.CpuUsage.TotalTime;
        for (var pass = 1; pass < KeysMax / keys; pass++) Evaluate(rules, batches, cancel);
        var engine = Evaluate(rules, batches, cancel);
        var cpu = (Environment.CpuUsage.TotalTime - before).TotalMicroseconds / KeysMax;
        var (peak, held) = (OwnMemory.Peak(), OwnMemory.Live() - empty);
        var (snapshot, began) = (new ArrayBufferWriter<byte>(), Stopwatch.GetTimestamp());
        engine.Snapshot(snapshot);
        var written = Stopwatch.GetElapsedTime(began);
        GC.KeepAlive(batches); // They are part of both readings of the live memory.
        return
        [
            BenchRow.OfEvents(name, 1e6 / cpu, cpu, run.Machine.MemoryCopy / SyslogLines.LineBytes, "memory copy of the lines", peak),
            BenchRow.OfRate($"{name}, live memory of the rules", held, "MiB"),
            BenchRow.OfRate($"{name}, evicted from all tables", engine.Counters.ForgottenKeys, "keys"),
            BenchRow.OfTime($"{name}, write a snapshot", written.TotalMilliseconds),
        ];
    }

    private static CorrelationEngine Evaluate(RuleSet rules, List<PublishedBatch> batches, CancellationToken cancel)
    {
        var (engine, alarms, sequence) = (new CorrelationEngine(rules), new IgnoredAlarms(), 0UL);
        foreach (var (batch, _) in batches)
        {
            cancel.ThrowIfCancellationRequested();
            engine.OnBatch(new("edge1", 0, 1), ++sequence, engine.Find(batch.Bytes.Span, batch.UnpackedLength), alarms);
        }

        return engine.Counters.UnreadableBatches == 0 ? engine : throw new BenchException("the rules could not read a batch");
    }

    private static List<PublishedBatch> MakeBatches(int keys)
    {
        var (batches, draft, builder) = (new List<PublishedBatch>(), new EventDraft(), new BatchBuilder());
        for (var key = 0; key < keys; key++)
        {
            var time = StartNanoseconds + (key * StepNanoseconds);
            var context = new ReceiveContext { ReceivedWallNanoseconds = time, Trusted = new() { Nanoseconds = time } };
            var line = SyslogLines.FailedLogins($"11.{key >> 16}.{(key >> 8) & 255}.{key & 255}", 1);
            ParserSet.Standard.Translator.Translate(line.AsSpan(..^1), context, draft);
            if (builder.TryAdd(draft)) continue;
            batches.Add(SyslogLines.Published(builder));
            builder.Reset();
            builder.TryAdd(draft);
        }

        batches.Add(SyslogLines.Published(builder));
        return batches;
    }
}
