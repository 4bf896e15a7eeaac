using System.Diagnostics;
using System.Net;

namespace Massif.Benchmarks;

/// <summary>What the default domain costs when lines arrive one by one, beside one VictoriaLogs if it is installed.</summary>
internal static class EverydayBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "everyday";

    private const int SpreadRate = 300, SpreadEdges = 5, AgentsPerEdge = 4;
    private const int WarmUpFactor = 3, DurationFactor = 5; // Of --seconds. The kernel reports CPU time in steps of 10 ms.

    private static readonly int[] Rates = [0, 30, 300, 3_000];

    /// <summary>Measures each rate on one domain, and then one rate over many agents and edges.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        if (new DriveInfo(Path.GetTempPath()).DriveType == DriveType.Ram)
            throw new BenchException($"{Path.GetTempPath()} is in memory, where writes are not counted; set TMPDIR to another directory");
        var rows = new List<BenchRow>();
        using (var domain = BenchDomain.CreateDefault(run.Request))
        using (var peer = await VictoriaLogs.StartAsync(copies: 1, run.Request.Progress, cancel))
        {
            await domain.StartAllAsync(cancel);
            var site = new Site(domain, [domain.Syslog], domain.Processes, peer);
            foreach (var rate in Rates) rows.AddRange(await MeasureAsync(run, $"{Name}: {rate} lines/s", rate, site, cancel));
        }

        var name = $"{Name}: {SpreadRate} lines/s over {SpreadEdges * AgentsPerEdge} agents and {SpreadEdges} edges";
        run.Request.Progress($"{Name}: enrolling the agents");
        using var wide = BenchDomain.CreateDefault(run.Request, SpreadEdges);
        var agents = await BenchAgents.StartWithDomainAsync(wide, AgentsPerEdge, cancel);
        var spread = new Site(wide, agents.Listeners, wide.Processes.Concat(agents.Processes).ToDictionary(), Peer: null);
        return [.. rows, .. await MeasureAsync(run, name, SpreadRate, spread, cancel)];
    }

    private static Task<List<BenchRow>> MeasureAsync(BenchRun run, string name, int rate, Site site, CancellationToken cancel)
    {
        run.Request.Progress(name);
        return Load.UntilAsync(stop => Trickle.RunAsync(site.Listeners, rate, stop), BesidePeerAsync, cancel);

        Task<List<BenchRow>> BesidePeerAsync(CancellationToken stop) => site.Peer is { } peer
            ? Load.UntilAsync(end => Trickle.RunAsync([peer.Syslog], rate, end), ReadAsync, stop)
            : ReadAsync(stop);

        async Task<List<BenchRow>> ReadAsync(CancellationToken stop)
        {
            await Task.Delay(TimeSpan.FromSeconds(WarmUpFactor * run.Slices), stop);
            var (before, peerBefore, watch) = (site.ReadCosts(), site.ReadPeerCost(), Stopwatch.StartNew());
            await Task.Delay(TimeSpan.FromSeconds(DurationFactor * run.Slices), stop);
            var costs = site.ReadCosts().ToDictionary(node => node.Key, node => node.Value.Since(before[node.Key], watch.Elapsed));
            var peer = site.ReadPeerCost()?.Since(peerBefore!, watch.Elapsed);
            var delays = await TailDelay.MeasureAsync(site.Domain, site.Listeners[0], (2 * run.Slices) + 1, stop); // A tail costs, too.
            return
            [
                Row("CPU of all nodes", costs.Values.Sum(cost => cost.Percent), "%", peer?.Percent),
                .. costs.GroupBy(node => node.Key.TrimEnd([.. "0123456789"]), node => node.Value).SelectMany(role => new[]
                {
                    Row($"{role.Key}, CPU", role.Max(cost => cost.Percent), "%", peer?.Percent),
                    Row($"{role.Key}, disk writes", role.Max(cost => cost.GigabytesPerDay), "GB/day", peer?.GigabytesPerDay),
                }),
                BenchRow.OfTime($"{name}: line to tail, median", Measurement.Median(delays)),
                BenchRow.OfTime($"{name}: line to tail, slowest", delays.Max()),
            ];
        }

        BenchRow Row(string what, double value, string unit, double? peer) => peer >= 0.001 // A ratio needs more than nothing.
            ? BenchRow.OfRate($"{name}: {what}", value, unit, peer, $"peer {VictoriaLogs.Name}")
            : BenchRow.OfRate($"{name}: {what}", value, unit);
    }

    private sealed record Site(
        BenchDomain Domain, IReadOnlyList<IPEndPoint> Listeners, IReadOnlyDictionary<string, INodeProcess> Processes, VictoriaLogs? Peer)
    {
        public Dictionary<string, Cost> ReadCosts() => Processes.ToDictionary(node => node.Key, node => BenchDomain.Read(
            node.Value, process => new Cost(process.TotalProcessorTime, Usage.WrittenBytes(process.Id))));

        public Cost? ReadPeerCost() => Peer?.Used() is { } used ? new(used.Cpu.Values.Single(), used.DiskBytes) : null;
    }

    private sealed record Cost(TimeSpan Cpu, double? Written)
    {
        public (double Percent, double GigabytesPerDay) Since(Cost before, TimeSpan time) => (
            100 * (Cpu - before.Cpu) / time,
            (Written - before.Written ?? throw new BenchException("this system does not report disk writes")) / 1e9 / time.TotalDays);
    }
}
