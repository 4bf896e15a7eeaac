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

    /// <summary>Measures all rates in one default domain.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        using var domain = BenchDomain.CreateDefault(run.Request);
        await domain.StartAllAsync(cancel);
        var rows = new List<BenchRow>();
        foreach (var rate in Rates) rows.AddRange(await MeasureAsync(run, domain, Name, rate, cancel));
        return rows;
    }

    /// <summary>Measures both loads at one rate, in a domain without other load.</summary>
    public static async Task<BenchRow[]> MeasureAsync(BenchRun run, BenchDomain domain, string name, int rate, CancellationToken cancel)
    {
        return [.. await OfLoadAsync("unmatched", LineFormat.Unparsed), .. await OfLoadAsync("varied", null)];

        async Task<BenchRow[]> OfLoadAsync(string kind, LineFormat? format)
        {
            var title = string.Create(CultureInfo.InvariantCulture, $"{name}: {rate:N0} {kind} lines/s");
            run.Request.Progress(title);
            var lines = new VariedLines(seed: rate) { Format = format }.Live(Math.Max(1, rate / WritesPerSecondMax));
            using var sender = new SyslogSender(domain.Syslog, allowed: 0, next: lines);
            return await Load.DuringAsync(stop => Load.SteadyAsync(sender, rate, stop), () => RowsAsync(title), cancel);
        }

        async Task<BenchRow[]> RowsAsync(string title)
        {
            await Task.Delay(Settling, cancel);
            var (before, watch) = (await SampleAsync(domain, cancel), Stopwatch.StartNew());
            var after = before;
            while (after.Events == before.Events)
            {
                if (watch.Elapsed > TimeSpan.FromMinutes(1)) throw new BenchException("no events reach the cores");
                await Task.Delay(TimeSpan.FromSeconds(run.Slices), cancel);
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
                BenchRow.OfRate($"{title}, archive", (after.Archive - before.Archive) / events, "B/event"),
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
            core.Sum("massif_archive_bytes"));
    }

    private sealed record Sample(
        double Sent, double Packed, double Events, double Batches, double Cuts, double Journal, double Seals, double Archive);
}
