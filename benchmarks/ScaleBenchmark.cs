namespace Massif.Benchmarks;

/// <summary>Curves for growing numbers of edges, cores and connections. Each point is measured as in <c>sustained</c>.</summary>
internal static class ScaleBenchmark
{
    private const int EventsPerSecondOfRun = 125_000;
    private const int LinesPerConnectionWrite = 16;

    /// <summary>Spreads the same events over 1, 10 and 50 edges.</summary>
    public static Task<IReadOnlyList<BenchRow>> EdgesAsync(BenchRun run, CancellationToken cancel) => CurveAsync(
        run, "edges", [1, 10, 50], async (name, edges) =>
        {
            using var load = PreparedLoad.OfVariedLines(EventsOf(run), cancel);
            using var domain = BenchDomain.CreateDefault(run.Request, edges);
            return await PointAsync(run, name, domain, load, connectionsPerEdge: 1, cancel);
        });

    /// <summary>Sends the same events to 4, 7 and 10 cores.</summary>
    public static Task<IReadOnlyList<BenchRow>> CoresAsync(BenchRun run, CancellationToken cancel) => CurveAsync(
        run, "cores", [4, 7, 10], async (name, cores) =>
        {
            using var load = PreparedLoad.OfVariedLines(EventsOf(run), cancel);
            using var domain = BenchDomain.CreateDefault(run.Request, replicas: cores);
            return await PointAsync(run, name, domain, load, connectionsPerEdge: 1, cancel);
        });

    /// <summary>Spreads the events over 100, 1,000 and 10,000 connections, each with its own address and host name.</summary>
    public static Task<IReadOnlyList<BenchRow>> ConnectionsAsync(BenchRun run, CancellationToken cancel) => CurveAsync(
        run, "connections", [100, 1_000, 10_000], async (name, connections) =>
        {
            using var load = PreparedLoad.OfVariedLines(EventsOf(run), cancel, LinesPerConnectionWrite, connections);
            using var domain = BenchDomain.CreateDefault(run.Request);
            domain.Change(domain.Edge.Id, "max_connections: 1000\n", $"max_connections: {Math.Max(connections, 1000)}\n");
            return await PointAsync(run, name, domain, load, connections, cancel);
        });

    private static long EventsOf(BenchRun run) => (long)run.Slices * EventsPerSecondOfRun;

    private static async Task<IReadOnlyList<BenchRow>> CurveAsync(
        BenchRun run, string what, int[] sizes, Func<string, int, Task<BenchRow[]>> measure)
    {
        var rows = new List<BenchRow>();
        foreach (var size in sizes)
        {
            var name = FormattableString.Invariant($"scale-{what}: {size:N0}");
            run.Request.Progress($"{name}, {EventsOf(run):N0} events until all are searchable");
            rows.AddRange(await measure(name, size));
        }

        return rows;
    }

    private static async Task<BenchRow[]> PointAsync(
        BenchRun run, string name, BenchDomain domain, PreparedLoad load, int connectionsPerEdge, CancellationToken cancel)
    {
        await domain.StartAllAsync(cancel);
        var listeners = domain.Domain.Edges.SelectMany(edge => Enumerable.Repeat(domain.SyslogOf(edge.Id), connectionsPerEdge));
        var measured = await Searchable.MeasureAsync(domain, load, [.. listeners], cancel);
        var ofCore = domain.Replicas.Average(core => measured.CpuByNode[core]);
        var byRole = measured with { CpuByNode = domain.ByRole(measured.CpuByNode, Enumerable.Sum) };
        var limit = run.Machine.Tcp * load.Events / load.Bytes;
        return
        [
            BenchRow.OfNodes(name, byRole, limit, "loopback TCP", domain.ByRole(domain.Memory(), Enumerable.Max)),
            BenchRow.OfRate($"{name}, CPU time of a core", ofCore, "us/event"),
        ];
    }
}
