using System.Diagnostics;
using System.Globalization;

namespace Massif.Benchmarks;

/// <summary>How fast a core's stores grow at steady rates, with varied lines and with lines that no shipped rule matches.</summary>
internal static class GrowthBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "growth";

    private const int WritesPerSecondMax = 1_000;

    private static readonly int[] Rates = [200, 280, 5_000, 50_000];
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(2);

    /// <summary>Measures each load in a new domain, because compacting the previous one would shrink the archive.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var rows = new List<BenchRow>();
        foreach (var load in Rates.SelectMany(rate => new[] { (rate, false), (rate, true) }))
        {
            using var domain = BenchDomain.CreateDefault(run.Request);
            await domain.StartAllAsync(cancel);
            rows.AddRange(await MeasureAsync(run, domain, Name, load, cancel));
        }

        return rows;
    }

    /// <summary>Measures one load, in a domain without another.</summary>
    public static async Task<BenchRow[]> MeasureAsync(
        BenchRun run, BenchDomain domain, string name, (int Rate, bool IsVaried) load, CancellationToken cancel)
    {
        var kind = load.IsVaried ? "varied" : "unmatched";
        var title = string.Create(CultureInfo.InvariantCulture, $"{name}: {load.Rate:N0} {kind} lines/s");
        run.Request.Progress(title);
        var lines = new VariedLines(seed: 4) { Format = load.IsVaried ? null : LineFormat.Unparsed };
        using var sender = new SyslogSender(domain.Syslog, allowed: 0, next: lines.Live(Math.Max(1, load.Rate / WritesPerSecondMax)));
        return await Load.DuringAsync(stop => Load.SteadyAsync(sender, load.Rate, stop), RowsAsync, cancel);

        async Task<BenchRow[]> RowsAsync()
        {
            await Task.Delay(Settling, cancel);
            var (before, watch) = (await SampleAsync(domain, cancel), Stopwatch.StartNew());
            var after = before;
            while (after.Events == before.Events || after.Stored == before.Stored)
            {
                if (watch.Elapsed > TimeSpan.FromMinutes(1)) throw new BenchException("no events reach the cores");
                await Task.Delay(TimeSpan.FromSeconds(0.75 * run.Slices), cancel);
                after = await SampleAsync(domain, cancel);
            }

            var (events, seconds) = (after.Events - before.Events, watch.Elapsed.TotalSeconds);
            return
            [
                BenchRow.OfRate($"{title}, reached", events / seconds, "events/s"),
                BenchRow.OfRate($"{title}, batches", (after.Batches - before.Batches) / seconds, "batches/s"),
                BenchRow.OfRate($"{title}, cuts", (after.Cuts - before.Cuts) / seconds, "cuts/s"),
                BenchRow.OfRate($"{title}, packed", (after.Packed - before.Packed) / Math.Max(1, after.Sent - before.Sent), "B/event"),
                BenchRow.OfRate($"{title}, journal", (after.Journal - before.Journal) / events, "B/event"),
                BenchRow.OfRate($"{title}, seals", (after.Seals - before.Seals) / events, "B/event"),
                BenchRow.OfRate($"{title}, archive", (after.Archive - before.Archive) / (after.Stored - before.Stored), "B/event"),
            ];
        }
    }

    private static async Task<Sample> SampleAsync(BenchDomain domain, CancellationToken cancel)
    {
        var (edge, core) = (await domain.MetricsAsync(domain.Edge.Id, cancel), await domain.MetricsAsync(domain.Replicas[0], cancel));
        var seals = new DirectoryInfo(Path.Combine(domain.DataDirectoryOf(domain.Replicas[0]), "ledger", "seals"));
        return new(
            edge.Sum("massif_events_received_total"),
            edge.Sum("massif_batches_published_bytes_total"),
            core.Sum("massif_events_delivered_total"),
            core.Sum("massif_batches_delivered_total"),
            core.Sum("massif_order_cuts_total"),
            core.Sum("massif_journal_bytes"),
            seals.Exists ? seals.EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Exists ? file.Length : 0) : 0,
            core.Sum("massif_archive_bytes"),
            core.Sum("massif_archive_events"));
    }

    private sealed record Sample(
        double Sent, double Packed, double Events, double Batches, double Cuts, double Journal, double Seals, double Archive,
        double Stored);
}
