using System.Diagnostics;

namespace Massif.Benchmarks;

/// <summary>How fast a new core copies the archive, compared with how fast the domain has filled it.</summary>
internal static class BackfillBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "backfill";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50), StallTimeout = TimeSpan.FromMinutes(2);

    /// <summary>Runs the load of <see cref="SustainedBenchmark"/>, and replaces one core.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var events = (long)run.Slices * SustainedBenchmark.EventsPerSecondOfRun;
        run.Request.Progress($"{Name}: {events:N0} varied lines into the default domain, then into a replaced core");
        using var load = PreparedLoad.OfVariedLines(events, cancel);
        using var domain = BenchDomain.CreateDefault(run.Request);
        await domain.StartAllAsync(cancel);
        var sustained = await Searchable.MeasureAsync(domain, load, [domain.Syslog], cancel);
        var core = domain.Replicas[^1];
        domain.ProcessOf(core).Kill();
        domain.Run("domain", "replace", core, "--yes");
        await domain.StartAsync([core], untilReady: false, cancel);

        var (watch, stalled, copied) = (new Stopwatch(), Stopwatch.StartNew(), 0.0);
        for (; copied < events; await Task.Delay(PollInterval, cancel))
        {
            var metrics = await domain.MetricsAsync(core, cancel);
            if (metrics.Sum("massif_archive_gaps") > 0) watch.Start();
            if (metrics.Sum("massif_archive_backfilled_events_total") is var total && total > copied) stalled.Restart();
            copied = total;
            if (stalled.Elapsed > StallTimeout) throw new BenchException($"{core} stalled after copying {copied} of {events} events");
        }

        return [BenchRow.OfRate(Name, copied / watch.Elapsed.TotalSeconds, "events/s", sustained.PerSecond, SustainedBenchmark.Name)];
    }
}
