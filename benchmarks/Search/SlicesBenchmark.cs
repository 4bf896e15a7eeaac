using System.Diagnostics;
using Massif.Client;

namespace Massif.Benchmarks;

/// <summary>The CPU time that a search costs each core, with four and with seven cores at f = 1.</summary>
internal static class SlicesBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "slices";

    private const int MaxIdleAttempts = 20; // Indexing the load takes a few of them.

    private const int EventsPerSecondOfRun = 1_000_000;
    private const double WarmJitShare = 0.05;
    private static readonly TimeSpan Round = TimeSpan.FromSeconds(2);

    /// <summary>Measures with 8 million events at the default duration.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        using var load = PreparedLoad.OfVariedLines((long)run.Slices * EventsPerSecondOfRun, cancel);
        var (four, seven) = (await MeasureAsync(run, load, 4, cancel), await MeasureAsync(run, load, 7, cancel));
        return [.. four, .. seven, BenchRow.OfRate($"{Name}: 7 cores compared with 4", seven[0].Value, "ms", four[0].Value, "4 cores")];
    }

    private static async Task<BenchRow[]> MeasureAsync(BenchRun run, PreparedLoad load, int cores, CancellationToken cancel)
    {
        run.Request.Progress($"{Name}: {load.Events:N0} varied lines into {cores} cores, then one search after another");
        using var domain = BenchDomain.CreateDefault(run.Request, defaults => defaults with { Replicas = cores, Faults = 1 });
        await domain.StartAllAsync(cancel);
        await Searchable.MeasureAsync(domain, load, [domain.Syslog], cancel);
        using var client = new OperatorClient(domain);
        var searches = 0;
        for (var watch = Stopwatch.StartNew(); watch.Elapsed < run.WarmUpMax;)
        {
            var round = await CostOfAsync(domain, () => SearchAsync(Round));
            if (watch.Elapsed > run.WarmUp && round.JitShare < WarmJitShare) break;
        }

        var (first, idleAttempts) = (searches, 0);
        var busy = await CostOfAsync(domain, () => SearchAsync(TimeSpan.FromSeconds(run.Slices)));
        await Task.Delay(Round / 2, cancel); // Work that the searches left behind must not count as idle.
        var (count, name) = (searches - first, $"{Name}: {cores} cores");
        List<double> net;
        do
        {
            // A core that uses more at rest than in searches is still indexing or compiling.
            var idle = await CostOfAsync(domain, () => Task.Delay(run.WarmUp / 2, cancel));
            net = [.. busy.Cpu.Zip(idle.Cpu, (used, resting) => (used - (resting * (busy.Time / idle.Time))) / count)];
        }
        while (net.Min() <= 0 && ++idleAttempts < MaxIdleAttempts);

        if (net.Min() <= 0) throw new BenchException("the cores did not come to rest, so the cost of a search is unknown");
        run.Request.Progress($"  {count} searches; the JIT compiler ran for {busy.JitShare:P0} of their CPU time");
        return
        [
            BenchRow.OfTime($"{name}, CPU time per core and search", net.Average()),
            BenchRow.OfTime($"{name}, CPU time of the busiest core", net.Max()),
            BenchRow.OfTime($"{name}, duration of a search", busy.Time.TotalMilliseconds / count),
        ];

        async Task SearchAsync(TimeSpan duration)
        {
            for (var watch = Stopwatch.StartNew(); watch.Elapsed < duration;)
            {
                foreach (var request in Uncached(searches))
                {
                    var answer = await client.Voting.SearchAsync(request, cancel);
                    if (answer.Read() is not ({ Count: > 0 } or { Values.Count: > 0 }))
                        throw new BenchException($"the search {request.Where} failed: {answer.Error ?? "it found nothing"}");
                    searches++;
                }
            }
        }
    }

    /// <summary>Returns searches that read every block. Each number gives other conditions of about the same cost.</summary>
    private static SearchRequest[] Uncached(int number)
    {
        var value = 1_000 + (number % 4_000);
        return
        [
            new() { Kind = SearchKind.Count, Where = $"user{value}" },
            new() { Kind = SearchKind.Count, Where = $"/after (4[0-9]+|{value}) ms/" },
            new() { Kind = SearchKind.Values, Where = $"source.port > {value}", Field = "host.name", Limit = 10 },
        ];
    }

    private static async Task<(double[] Cpu, TimeSpan Time, double JitShare)> CostOfAsync(BenchDomain domain, Func<Task> work)
    {
        var (compiled, before, watch) = (await domain.CompilingAsync(), domain.CpuTime(), Stopwatch.StartNew());
        await work();
        var (time, after, compiledAfter) = (watch.Elapsed, domain.CpuTime(), await domain.CompilingAsync());
        double[] cpu = [.. domain.Replicas.Select(core => (after[core] - before[core]).TotalMilliseconds)];
        return (cpu, time, domain.Replicas.Sum(core => (compiledAfter[core] - compiled[core]).TotalMilliseconds) / cpu.Sum());
    }
}
