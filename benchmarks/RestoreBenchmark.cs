using System.Diagnostics;

namespace Massif.Benchmarks;

/// <summary>How fast a domain is backed up and restored, compared with how fast it has taken in its events.</summary>
internal static class RestoreBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "restore";

    /// <summary>Runs the load of <see cref="SustainedBenchmark"/>, backs the domain up twice, and restores it on empty nodes.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var events = (long)run.Slices * SustainedBenchmark.EventsPerSecondOfRun;
        run.Request.Progress($"{Name}: {events:N0} varied lines into the default domain, then into a backup, then into empty cores");
        using var load = PreparedLoad.OfVariedLines(events, cancel);
        using var domain = BenchDomain.CreateDefault(run.Request);
        await domain.StartAllAsync(cancel);
        var sustained = await Searchable.MeasureAsync(domain, load, [domain.Syslog], cancel);
        var backup = Path.Combine(Path.GetDirectoryName(domain.OutputPath)!, "backup");
        var (first, second) = (Time("domain", "backup", backup), Time("domain", "backup", backup));
        foreach (var core in domain.Replicas)
        {
            domain.ProcessOf(core).Kill();
            Directory.Delete(domain.DataDirectoryOf(core), recursive: true);
            await File.WriteAllTextAsync(Domain.RestoreMark.PathOf(domain.NodeFile(core)), "", cancel);
        }

        await domain.StartAsync(domain.Replicas, untilReady: false, cancel);
        var restore = Time("domain", "restore", backup, "--yes");
        if (await domain.LowestAsync("massif_archive_events", cancel) is var restored && restored < events)
            throw new BenchException($"a core has only {restored} of {events} events after the restore");
        return
        [
            BenchRow.OfRate("backup", events / first, "events/s", sustained.PerSecond, SustainedBenchmark.Name),
            BenchRow.OfRate("backup-again", events / second, "events/s", events / first, "first backup"),
            BenchRow.OfRate(Name, events / restore, "events/s", sustained.PerSecond, SustainedBenchmark.Name),
        ];

        double Time(params string[] command)
        {
            var began = Stopwatch.GetTimestamp();
            domain.Run(command);
            return Stopwatch.GetElapsedTime(began).TotalSeconds;
        }
    }
}
