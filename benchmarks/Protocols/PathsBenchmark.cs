using Massif.Domain;

namespace Massif.Benchmarks;

/// <summary>The load of <c>sustained</c> with each setting of <c>paths</c>: uplink bytes, throughput, and the cost of encryption.</summary>
internal static class PathsBenchmark
{
    /// <summary>The settings whose throughput is not reported get this fraction of the load.</summary>
    private const int ShortLoadDivisor = 8;

    /// <summary>Measures each setting in a new domain.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var events = (long)run.Slices * SustainedBenchmark.EventsPerSecondOfRun;
        using var full = PreparedLoad.OfVariedLines(events, cancel);
        var copies = await MeasureAsync(run, new("copies", ChannelPaths.Copies, Relays: 2, Payloads: 6), full, cancel);
        var adaptive = await MeasureAsync(run, new("adaptive", ChannelPaths.Adaptive, Relays: 2, Payloads: 1), full, cancel);
        List<BenchRow> rows = [copies.Uplink, adaptive.Uplink];
        using var part = PreparedLoad.OfVariedLines(events / ShortLoadDivisor, cancel);
        Setting[] others =
        [
            new("one", ChannelPaths.One, Relays: 2, Payloads: 4),
            new("coded, 2 relays", ChannelPaths.Coded, Relays: 2, Payloads: 3),
            new("coded, 3 relays", ChannelPaths.Coded, Relays: 3, Payloads: 1.5),
        ];
        foreach (var setting in others) rows.Add((await MeasureAsync(run, setting, part, cancel)).Uplink);
        return
        [
            .. rows,
            copies.Rate,
            adaptive.Rate,
            BenchRow.OfRate(
                "paths: sustained, adaptive compared with copies", adaptive.Rate.Value, "events/s", copies.Rate.Value, "copies"),
            EncryptionCost.Estimate(run, adaptive.Relayed, adaptive.BatchBytes, adaptive.CpuSeconds, cancel),
        ];
    }

    private static async Task<Result> MeasureAsync(BenchRun run, Setting setting, PreparedLoad load, CancellationToken cancel)
    {
        run.Request.Progress($"paths: {setting.Name}, {load.Events:N0} varied lines until all are searchable");
        using var domain = BenchDomain.CreateDefault(
            run.Request, options => options with { Paths = setting.Paths, Relays = setting.Relays });
        await domain.StartAllAsync(cancel);
        using var client = new OperatorClient(domain);
        await (setting.Paths == ChannelPaths.Adaptive ? client.WaitForCalmAsync(cancel) : WaitForLinksAsync(domain, cancel));
        var (before, relayed) = (await domain.MetricsAsync(domain.Edge.Id, cancel), await RelayedTraffic.ReadAsync(domain, cancel));
        var measured = await Searchable.MeasureAsync(domain, load, [domain.Syslog], cancel);
        var after = await domain.MetricsAsync(domain.Edge.Id, cancel);
        relayed = (await RelayedTraffic.ReadAsync(domain, cancel)).Since(relayed);
        var payload = Increase("massif_batches_published_bytes_total");
        var batchBytes = (int)(payload / Increase("massif_batches_published_total"));
        run.Request.Progress($"  {batchBytes:N0} bytes per batch; {EdgeMetrics.DescribePaths(after)}");
        var uplink = Increase("massif_link_sent_bytes_total") / payload;
        var limit = run.Machine.Tcp * load.Events / load.Bytes;
        return new(
            BenchRow.OfRate($"paths: uplink, {setting.Name}", uplink, "B/payload B", setting.Payloads, "payloads alone"),
            BenchRow.OfNodes($"paths: sustained, {setting.Name}", measured, limit, "loopback TCP", domain.Memory()),
            relayed,
            batchBytes,
            measured.CpuByNode.Values.Sum() * load.Events / 1e6);

        double Increase(string metric) => after.Sum(metric) - before.Sum(metric);
    }

    /// <summary>A node is ready before all its links are up, and a path without a link would carry nothing.</summary>
    private static async Task WaitForLinksAsync(BenchDomain domain, CancellationToken cancel)
    {
        const int Attempts = 600;
        foreach (var node in domain.Domain.Nodes)
        {
            for (var i = 0; (await domain.MetricsAsync(node.Id, cancel)).By("massif_link_up", "peer").Any(link => link.Value == 0); i++)
            {
                if (i == Attempts) throw new BenchException($"{node.Id} did not connect to all its neighbors");
                await Task.Delay(100, cancel);
            }
        }
    }

    /// <summary>A setting, with the number of payloads that it puts on the uplink by design.</summary>
    private sealed record Setting(string Name, ChannelPaths Paths, int Relays, double Payloads);

    private sealed record Result(BenchRow Uplink, BenchRow Rate, RelayedTraffic Relayed, int BatchBytes, double CpuSeconds);
}
