using Massif.Domain;

namespace Massif.Benchmarks;

/// <summary>The memory of an edge to which many machines send.</summary>
internal static class SourcesBenchmark
{
    private const int Sources = 1000;

    /// <summary>Measures.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        run.Request.Progress($"sources: {Sources} senders with an address and lines of their own");
        using var domain = BenchDomain.Create(run.Request, replicas: 4, relays: 0, ChannelPaths.One);
        await domain.StartAsync([domain.Edge.Id], untilReady: false, cancel);
        using var senders = new ManySenders(domain.Syslog, Sources);
        var measured = await Measurement.TakeAsync(run, domain.Doing(() => EdgeMetrics.SyncedAsync(domain, cancel)), cancel);
        var known = (await domain.MetricsAsync(domain.Edge.Id, cancel)).Sum("massif_sources");
        if (known < Sources) throw new BenchException($"the edge knows only {known} of {Sources} sources");
        var (memory, limit) = (domain.Memory(), run.Machine.Tcp / SyslogLines.LineBytes);
        return
        [
            BenchRow.OfNodes($"sources: {Sources} senders", measured, limit, "loopback TCP", memory),
            BenchRow.OfRate($"sources: most memory of an edge with {Sources}", memory[domain.Edge.Id], "MiB"),
        ];
    }
}
