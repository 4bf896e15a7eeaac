using System.Globalization;
using System.Text;
using Massif.Cep;
using Massif.Configuration;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Processes;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.RuleFiles;

namespace Massif.Benchmarks;

/// <summary>The rules of one replica on one core, without agreement and disk.</summary>
internal static class CorrelateBenchmark
{
    /// <summary>The time of the first event, in nanoseconds since 1970 UTC.</summary>
    public const long Time = 1_796_000_000_000_000_000;

    private const int EventsWanted = 200_000;

    /// <summary>Measures one rule with the lines of sshd, then all rules with lines of every kind that has a parser.</summary>
    public static Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var rules = RulesOf(run);
        var one = RuleSet.Of(rules.Rules.Select(rule => rule.Definition).FirstOrDefault(rule => rule.Id == "ssh-bruteforce")
            ?? rules.Rules[0].Definition);
        var parsers = ParserSet.Standard.Files;
        var sshd = MakeBatches(SyslogLines.All, EventsWanted);
        var mixed = MakeBatches(MixedLines(run), EventsWanted);
        return Task.FromResult<IReadOnlyList<BenchRow>>(
        [
            Measure(run, "correlate: one rule, lines of sshd", one, sshd, cancel),
            Measure(run, Text($"correlate: {rules.Rules.Length} rules, lines of sshd"), rules, sshd, cancel),
            Measure(run, Text($"correlate: {rules.Rules.Length} rules, lines of {parsers.Count} parsers"), rules, mixed, cancel),
        ]);
    }

    /// <summary>Returns the rules of the request.</summary>
    public static RuleSet RulesOf(BenchRun run)
    {
        var errors = new ConfigErrors();
        return RuleFile.Parse("rules", run.Request.RulesText, errors) ?? throw new BenchException(string.Join("; ", errors.Items));
    }

    /// <summary>Returns the lines of the request, or realistic ones: the examples of all parsers.</summary>
    private static IReadOnlyList<string> MixedLines(BenchRun run) => run.Request.ArchiveLines
        ?? [.. ParserSet.Standard.Files.SelectMany(parser => parser.Examples).Select(one => one.Example.Line)];

    /// <summary>Returns batches of lines, a thousand a second, which repeat until there are enough events.</summary>
    public static List<byte[]> MakeBatches(IReadOnlyList<string> lines, int count)
    {
        var (batches, draft, builder, earlier) = (new List<byte[]>(), new EventDraft(), new BatchBuilder(), new EventMemory());
        for (var i = 0; i < count; i++)
        {
            var now = Time + (i * 1_000_000L);
            var context = new ReceiveContext { ReceivedWallNanoseconds = now, Trusted = new() { Nanoseconds = now }, Earlier = earlier };
            ParserSet.Standard.Translator.Translate(Encoding.UTF8.GetBytes(lines[i % lines.Count]), context, draft);
            if (builder.TryAdd(draft)) continue;
            batches.Add(builder.Build());
            builder.Reset();
            builder.TryAdd(draft);
        }

        batches.Add(builder.Build());
        return batches;
    }

    private static BenchRow Measure(BenchRun run, string name, RuleSet rules, List<byte[]> batches, CancellationToken cancel)
    {
        run.Request.Progress(name);
        var alarms = new IgnoredAlarms();
        Pass(rules, batches, alarms); // The first pass is not counted: the compiler is busy.
        var costs = new List<double>();
        for (var slice = 0; slice < run.Slices; slice++)
        {
            cancel.ThrowIfCancellationRequested();
            var before = Environment.CpuUsage.TotalTime;
            var events = Pass(rules, batches, alarms);
            costs.Add((Environment.CpuUsage.TotalTime - before).TotalMicroseconds / events);
        }

        var cost = Measurement.Median(costs);
        return BenchRow.OfEvents(name, 1e6 / cost, cost, run.Machine.MemoryCopy / SyslogLines.LineBytes, "memory copy of the lines");
    }

    /// <summary>Gives all batches to an engine without state.</summary>
    private static long Pass(RuleSet rules, List<byte[]> batches, IgnoredAlarms alarms)
    {
        var engine = new CorrelationEngine(rules);
        var seq = 0UL;
        foreach (var batch in batches) engine.OnBatch(new("edge1", 0, 1), ++seq, batch, alarms);
        return engine.Counters.Events;
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
