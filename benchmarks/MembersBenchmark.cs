using System.Diagnostics;
using System.Globalization;
using Massif.Domain;
using Massif.Replicated.Detection;

namespace Massif.Benchmarks;

/// <summary>The rules of one core that has members, without agreement and disk; and what members cost without events.</summary>
internal static class MembersBenchmark
{
    private const int MembersMost = 2;
    private const int EventsWanted = 1_000_000; // Of one pass.
    private const double WaitsSeconds = 0.5; // So much may wait, at the rate without members. A batch is due after 0.15 s.
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(15); // Then the compiler is idle.

    /// <summary>Measures each number of members in turns, so that all of them see the same machine.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var rules = CorrelateBenchmark.RulesOf(run);
        var processors = Processors.Own();
        using var nodes = BenchDomain.Create(run.Request, replicas: 4, relays: 0, ChannelPaths.One); // Only described: none starts.
        await using var core = HelpedCore.Start(run, nodes.Domain, MembersMost);
        try
        {
            run.Request.Progress($"members: {core.UseProcessors(processors)}");
            var correlation = new Correlation(WithIdleEdge(nodes.Domain), rules, new()) { Ahead = core.Matches };
            await core.UseAsync(MembersMost, cancel);
            var idle = await IdleAsync(run, core, cancel);
            var batches = CorrelateBenchmark.MakeBatches(CorrelateBenchmark.MixedLines(run), EventsWanted);
            var waiting = batches.Count / (EventsWanted / WaitsSeconds);
            var passes = await MeasureAsync(run, core, new(core, nodes.Domain, correlation, batches), waiting, cancel);
            string NameOf(int members) => Text(
                $"members: {rules.Rules.Length} rules, {Name(members)}{(members < processors.Count ? "" : " (share processors)")}");
            return
            [
                .. passes.SelectMany((results, members) => Rows(run, members > 0 ? core.Memory() : null, NameOf(members), results)),
                .. idle,
            ];
        }
        finally
        {
            Processors.Use(Environment.ProcessId, processors);
        }
    }

    /// <summary>Batches wait only if another edge may have an earlier one, and members use that time.</summary>
    private static DomainDescription WithIdleEdge(DomainDescription domain)
    {
        var idle = domain.Edges[0] with { Index = new((ushort)domain.Nodes.Count), Id = "idle-edge" };
        return new(
            domain.Name, domain.Quorums.Faults, domain.Quorums.Recovering, domain.PathFaults, domain.Epoch, domain.Demo,
            [.. domain.Nodes, idle], domain.Channels, domain.Protocol, domain.FeatureLevel);
    }

    /// <summary>Returns the results for each number of members.</summary>
    /// <param name="run">The benchmark run.</param>
    /// <param name="core">The core with its members.</param>
    /// <param name="pass">One measurement.</param>
    /// <param name="waiting">How many batches may wait, for each event per second without members.</param>
    /// <param name="cancel">Ends it.</param>
    private static async Task<List<PassResult>[]> MeasureAsync(
        BenchRun run, HelpedCore core, CorrelationPass pass, double waiting, CancellationToken cancel)
    {
        var results = Enumerable.Range(0, MembersMost + 1).Select(_ => new List<PassResult>()).ToArray();
        for (var slice = -1; slice < run.Slices; slice++)
        {
            for (var members = 0; members <= MembersMost; members++)
            {
                await core.UseAsync(members, cancel);
                var result = await pass.RunAsync(cancel);
                run.Request.Progress(Text($"  {Name(members)}: {result.PerSecond:N0} events/s, {result.Found:F0} % found by members"));
                if (slice >= 0) results[members].Add(result); // The first ones are for the compiler.
                else if (members == 0) pass.WaitingMost = (int)(result.PerSecond * waiting);
            }
        }

        return results;
    }

    private static IEnumerable<BenchRow> Rows(
        BenchRun run, Dictionary<string, double>? memory, string name, List<PassResult> results)
    {
        var cpu = results[0].Cpu.Keys.ToDictionary(
            id => id, id => Math.Round(Measurement.Median(results.Select(result => result.Cpu[id])), 3));
        var row = BenchRow.OfEvents(
            name,
            Measurement.Median(results.Select(result => result.PerSecond)),
            cpu.Values.Sum(),
            run.Machine.MemoryCopy / SyslogLines.LineBytes,
            "memory copy of the lines",
            memory);
        yield return row with { CpuMicrosecondsPerEventByNode = cpu };
        yield return BenchRow.OfRate($"{name}: CPU of the core", cpu[HelpedCore.Id], "us/event");
        if (memory is null) yield break;
        yield return BenchRow.OfRate(
            $"{name}: batches in which they found the matches", Measurement.Median(results.Select(result => result.Found)), "%");
    }

    private static async Task<IReadOnlyList<BenchRow>> IdleAsync(BenchRun run, HelpedCore core, CancellationToken cancel)
    {
        run.Request.Progress("members: no events");
        await Task.Delay(SettleTime, cancel);
        var (began, before) = (Stopwatch.GetTimestamp(), core.Cpu());
        await Task.Delay(TimeSpan.FromSeconds(run.Slices), cancel);
        var (seconds, after, memory) = (Stopwatch.GetElapsedTime(began).TotalSeconds, core.Cpu(), core.Memory());
        return
        [
            .. after.Select(node => BenchRow.OfRate(
                $"members: no events, {node.Key}", (node.Value - before[node.Key]).TotalMilliseconds / seconds, "ms of CPU/s") with
            {
                MemoryMebibytes = memory.Where(one => one.Key == node.Key).ToDictionary(),
            }),
        ];
    }

    private static string Name(int members) => members switch { 0 => "none", 1 => "1 member", _ => Text($"{members} members") };

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
