namespace Massif.Benchmarks;

/// <summary>The bytes that each core sends to a gateway with eight outputs, with four and seven cores and f = 1.</summary>
internal static class ForwardingBenchmark
{
    private const int Outputs = 8, Fewer = 4, More = 7;
    private const int EventsPerSecond = 5_000;

    /// <summary>Measures both domains under the same steady load.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var (fewer, more) = (await MeasureAsync(run, Fewer, cancel), await MeasureAsync(run, More, cancel));
        return
        [
            .. new[] { fewer, more }.SelectMany(sent => (BenchRow[])
            [
                BenchRow.OfRate($"forwarding: {sent.Length} cores, sent per core", sent.Average(), "B/event"),
                BenchRow.OfRate($"forwarding: {sent.Length} cores, sent by the busiest core", sent.Max(), "B/event"),
            ]),
            BenchRow.OfRate(
                $"forwarding: sent per core, {Fewer} compared with {More} cores",
                fewer.Average() / more.Average(),
                "times",
                (double)More / Fewer,
                "ratio of the cores"),
        ];
    }

    /// <summary>Returns the bytes that each core sent to the gateway, per event that all outputs wrote.</summary>
    private static async Task<double[]> MeasureAsync(BenchRun run, int cores, CancellationToken cancel)
    {
        run.Request.Progress($"forwarding: {cores} cores, f = 1, {Outputs} outputs, {EventsPerSecond:N0} events/s");
        using var domain = BenchDomain.CreateDefault(run.Request, options => options with { Replicas = cores, Faults = 1, Gateways = 1 });
        await domain.StartAllAsync(cancel);
        await OutputFile.DefineAsync(domain, Outputs, packs: true, cancel);
        var gateway = domain.Domain.Gateways[0].Id;
        using var sender = new SyslogSender(domain.Syslog, allowed: 0, next: new VariedLines(seed: 2).Live(lines: 50));
        var before = await SendAsync(run.WarmUp);
        var after = await SendAsync(TimeSpan.FromSeconds(run.Slices));
        return [.. after.Bytes.Zip(before.Bytes, (now, then) => (now - then) / (after.Events - before.Events))];

        // Returns the totals once the outputs have everything, so that the bytes and the events belong together.
        async Task<(double Events, double[] Bytes)> SendAsync(TimeSpan time)
        {
            await Load.DuringAsync(
                stop => Load.SteadyAsync(sender, EventsPerSecond, stop),
                async () =>
                {
                    await Task.Delay(time, cancel);
                    return true;
                },
                cancel);
            for (var attempt = 0; attempt < 600; attempt++)
            {
                await Task.Delay(200, cancel);
                var written = (await domain.MetricsAsync(gateway, cancel)).By("massif_output_records_total", "output");
                if (written.Count < Outputs || written.Any(output => output.Value < sender.Sent)) continue;
                var metrics = await Task.WhenAll(domain.Replicas.Select(core => domain.MetricsAsync(core, cancel)));
                return (sender.Sent, [.. metrics.Select(core => core.Sum("massif_link_sent_bytes_total", ("peer", gateway)))]);
            }

            throw new BenchException($"the outputs did not write all {sender.Sent} events");
        }
    }
}
