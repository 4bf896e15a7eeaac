using Massif.Domain;
using Massif.Telemetry;

namespace Massif.Benchmarks;

/// <summary>
/// Syslog into the synced spool of a real edge, and the same lines into rsyslog. The replicas are not running, so that only the edge is
/// measured.
/// </summary>
internal static class IngestBenchmark
{
    /// <summary>Measures one protocol.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, IngestWay way, CancellationToken cancel)
    {
        run.Request.Progress($"{way.Name}: {way.Protocol} to the synced spool of an edge");
        var edge = await RunEdgeAsync(run, way, cancel);
        return run.Rsyslog is null ? [edge] : [edge, await RsyslogPeer.RunAsync(run, way, cancel)];
    }

    private static async Task<BenchRow> RunEdgeAsync(BenchRun run, IngestWay way, CancellationToken cancel)
    {
        using var domain = BenchDomain.Create(run.Request, replicas: 4, relays: 0, ChannelPaths.One);
        var listener = domain.AddInput(way.EdgeList, way.EdgeProtocol, way.HasTls);
        await domain.StartAsync([domain.Edge.Id], untilReady: false, cancel);
        using var sender = way.Connect(listener);
        var work = domain.Doing(async () => sender.Acknowledged ?? await EdgeMetrics.SyncedAsync(domain, cancel));
        var measured = await Measurement.TakeAsync(run, work, cancel);
        var (limit, what) = way.LimitOf(run.Machine);
        return BenchRow.OfNodes(way.Name, measured, limit, what, domain.Memory());
    }
}

/// <summary>Calculates values from the metrics of an edge.</summary>
internal static class EdgeMetrics
{
    /// <summary>Returns the number of events in the spool of the only edge that are synced.</summary>
    public static async Task<double> SyncedAsync(BenchDomain domain, CancellationToken cancel) =>
        EventsIn(await domain.MetricsAsync(domain.Edge.Id, cancel), "massif_batches_synced_total");

    /// <summary>Returns the number of events for a counter of batches. All batches have about the same number of events.</summary>
    public static double EventsIn(MetricsText metrics, string batches) => metrics.Sum(batches) * EventsPerBatch(metrics);

    /// <summary>Describes the repetitions of batches and the news about paths since the start, for the progress output.</summary>
    public static string DescribePaths(MetricsText metrics) =>
        $"{metrics.Sum("massif_initial_repeats_total")} repeats of {metrics.Sum("massif_batches_published_total")} batches"
        + string.Concat(metrics.By("massif_path_events_total", "reason").Select(news => $", {news.Value} x {news.Label}"));

    /// <summary>Returns the mean number of events in a batch; 0 before the first batch.</summary>
    public static double EventsPerBatch(MetricsText metrics)
    {
        var published = metrics.Sum("massif_batches_published_total");
        return published == 0 ? 0 : metrics.Sum("massif_events_received_total") / published;
    }
}
