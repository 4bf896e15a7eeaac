using System.Diagnostics;

namespace Massif.Benchmarks;

/// <summary>The resident memory of the default domain under a long, steady load of varied lines.</summary>
internal static class SoakBenchmark
{
    private const int EventsPerSecond = 20_000;
    private const int LinesPerWrite = 100;
    private const int Reports = 6;
    private const int SamplesPerReport = 30;

    /// <summary>Measures. The rows of a role show its largest node.</summary>
    /// <exception cref="BenchException">A node exited, or the archives do not have exactly the events that were sent.</exception>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var duration = TimeSpan.FromSeconds(run.Request.SoakSeconds);
        run.Request.Progress($"soak: {EventsPerSecond:N0} events/s for {duration.TotalSeconds} s");
        using var domain = BenchDomain.CreateDefault(run.Request);
        await domain.StartAllAsync(cancel);
        using var client = new OperatorClient(domain);
        var before = await domain.UsedAsync();
        using var sender = new SyslogSender(domain.Syslog, allowed: 0, next: new VariedLines(seed: 1).Live(LinesPerWrite));
        var samples = await Load.DuringAsync(
            stop => Load.SteadyAsync(sender, EventsPerSecond, stop), () => SampleAsync(run, domain, duration, cancel), cancel);
        var sent = sender.Sent;
        var total = sent + EventsPerSecond; // The sender may be in the middle of a write, so it stops at a later, known count.
        sender.Allow(total);
        var measured = Measurement.Between(before, await domain.UsedAsync(), sent, sent / samples[^1].Seconds);
        var row = BenchRow.OfNodes("soak", measured, EventsPerSecond, "the offered load", domain.Memory());
        await Searchable.VerifyAsync(client, await Searchable.WaitAsync(domain, client, total, cancel), total, cancel);

        var secondHalf = samples[(samples.Count / 2)..];
        var growth = samples[0].Memory.Keys.ToDictionary(
            node => node, node => Growth([.. secondHalf.Select(sample => (sample.Seconds, sample.Memory[node]))]));
        var reported = samples.Chunk(SamplesPerReport).Select(chunk => chunk[^1]);
        return
        [
            row,
            .. reported.SelectMany(sample => Rows(FormattableString.Invariant($"memory after {sample.Seconds:F0} s"), sample.Memory)),
            .. Rows("growth in the second half", growth),
        ];

        IEnumerable<BenchRow> Rows(string what, Dictionary<string, double> byNode) =>
            domain.ByRole(byNode, Enumerable.Max).Select(role => BenchRow.OfRate($"soak: {role.Key}, {what}", role.Value, "MiB"));
    }

    /// <summary>Returns the rise of the least-squares line over the samples, which evens out garbage collections.</summary>
    internal static double Growth(IReadOnlyList<(double Time, double Value)> samples)
    {
        var (time, value) = (samples.Average(sample => sample.Time), samples.Average(sample => sample.Value));
        var covariance = samples.Sum(sample => (sample.Time - time) * (sample.Value - value));
        return covariance / samples.Sum(sample => Math.Pow(sample.Time - time, 2)) * (samples[^1].Time - samples[0].Time);
    }

    private static async Task<List<Sample>> SampleAsync(BenchRun run, BenchDomain domain, TimeSpan duration, CancellationToken cancel)
    {
        var (samples, watch) = (new List<Sample>(), Stopwatch.StartNew());
        while (samples.Count < Reports * SamplesPerReport)
        {
            var wait = (duration * (samples.Count + 1) / (Reports * SamplesPerReport)) - watch.Elapsed;
            if (wait > TimeSpan.Zero) await Task.Delay(wait, cancel);
            samples.Add(new(watch.Elapsed.TotalSeconds, domain.ResidentMemory()));
            if (samples.Count % SamplesPerReport != 0) continue;
            var roles = domain.ByRole(samples[^1].Memory, Enumerable.Max).Select(role => $"{role.Key} {role.Value:F0} MiB");
            run.Request.Progress($"  after {samples[^1].Seconds:F0} s: {string.Join(", ", roles)}");
        }

        return samples;
    }

    private sealed record Sample(double Seconds, Dictionary<string, double> Memory);
}
