namespace Massif.Benchmarks;

/// <summary>A steady load from a calm edge, whose relay in use freezes or lies: the longest gap between deliveries at any core.</summary>
internal static class RelayFaultsBenchmark
{
    private const int EventsPerSecondMax = 10_000, EventsPerSecondForEachSlice = 1_250;
    private const int LinesPerWrite = 50;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    /// <summary>Measures each fault in a new domain, because an edge remembers the faults of its paths.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel) =>
        [.. await MeasureAsync(run, freezes: true, cancel), .. await MeasureAsync(run, freezes: false, cancel)];

    private static async Task<BenchRow[]> MeasureAsync(BenchRun run, bool freezes, CancellationToken cancel)
    {
        var name = $"relay-faults: the relay in use {(freezes ? "frozen" : "lying")}";
        var rate = Math.Min(EventsPerSecondMax, EventsPerSecondForEachSlice * run.Slices);
        run.Request.Progress($"{name}, at {rate:N0} events/s");
        using var domain = BenchDomain.CreateDefault(run.Request, options => options with { Demo = !freezes });
        await domain.StartAllAsync(cancel);
        using var client = new OperatorClient(domain);
        using var sender = new SyslogSender(domain.Syslog, allowed: 0, next: new VariedLines(seed: 2).Live(LinesPerWrite));
        var time = TimeSpan.FromSeconds(run.Slices);
        return await Load.DuringAsync(stop => Load.SteadyAsync(sender, rate, stop), InjectAsync, cancel);

        async Task<BenchRow[]> InjectAsync()
        {
            await Task.Delay(run.WarmUp, cancel);
            var before = await LongestGapAsync(domain, time, cancel);
            var relay = await WaitForRelayInUseAsync(domain, client, cancel);
            run.Request.Progress($"  {relay} is in use; {EdgeMetrics.DescribePaths(await domain.MetricsAsync(domain.Edge.Id, cancel))}");
            var gap = LongestGapAsync(domain, time + TimeSpan.FromSeconds(2), cancel);
            try
            {
                await Task.Delay(5 * PollInterval, cancel); // The gap begins with the last delivery before the fault.
                if (freezes) domain.ProcessOf(relay).Freeze();
                else await File.WriteAllTextAsync(domain.MisbehaveFile(relay), "", cancel);
                await gap;
            }
            finally
            {
                if (freezes) domain.ProcessOf(relay).Resume();
            }

            if (!freezes && (await domain.MetricsAsync(relay, cancel)).Sum("massif_relay_misbehaving") == 0)
                throw new BenchException($"{relay} did not begin to misbehave");
            run.Request.Progress($"  afterwards: {EdgeMetrics.DescribePaths(await domain.MetricsAsync(domain.Edge.Id, cancel))}");
            return [BenchRow.OfTime($"{name}, longest gap", await gap), BenchRow.OfTime($"{name}, longest gap before the fault", before)];
        }
    }

    /// <summary>A path report can be a second old, so the relay that it names must also carry nearly all bytes of the edge.</summary>
    private static async Task<string> WaitForRelayInUseAsync(BenchDomain domain, OperatorClient client, CancellationToken cancel)
    {
        const string Sent = "massif_link_sent_bytes_total";
        for (var attempt = 0; attempt < 20; attempt++)
        {
            var relay = await client.WaitForCalmAsync(cancel);
            var before = await domain.MetricsAsync(domain.Edge.Id, cancel);
            await Task.Delay(500, cancel);
            var after = await domain.MetricsAsync(domain.Edge.Id, cancel);
            if (after.Sum(Sent, ("peer", relay)) - before.Sum(Sent, ("peer", relay)) > 0.9 * (after.Sum(Sent) - before.Sum(Sent)))
                return relay;
        }

        throw new BenchException("the edge does not stay on one relay");
    }

    /// <summary>Returns the longest gap in milliseconds. The few events that the edge generates itself do not end a gap.</summary>
    private static async Task<double> LongestGapAsync(BenchDomain domain, TimeSpan time, CancellationToken cancel)
    {
        var gaps = await Task.WhenAll(domain.Replicas.Select(core => Measurement.LongestPauseAsync(
            async () => (await domain.MetricsAsync(core, cancel)).Sum("massif_events_delivered_total"),
            step: LinesPerWrite / 2,
            PollInterval,
            time,
            cancel)));
        return gaps.Max().TotalMilliseconds;
    }
}
