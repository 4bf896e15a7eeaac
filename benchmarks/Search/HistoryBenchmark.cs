using System.Diagnostics;
using Massif.Events.Terms;

namespace Massif.Benchmarks;

/// <summary>One archive with a cold tier as it grows to a billion events, and from that the figures for a year.</summary>
internal static class HistoryBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "history";

    private const double SecondsPerYear = 365 * 86_400, Billion = 1e9;
    private const int RareValuesPerSecond = 16;
    private const int EventsPerSegment = 65_536;

    // The store has index files of 4,096 segments, and up to 15 of 256 like those of a shorter run.
    private const int SegmentsPerLargeFile = 4_096, MaxSmallFiles = 15;

    // A segment with 100,000 terms seems to have this share of all others. A few values in a repeated pool may not show that.
    private const double CollisionShare = 100_000.0 / (1 << TermHash.Bits);

    private static readonly (string Name, string Where)[] Frequent =
    [
        ("count a value of a field", "event.outcome:failure"),
        ("count a word that all segments have", "user1234"),
    ];

    /// <summary>Measures. Each halving of the default duration stores a tenth of the events.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var halvings = Math.Max(0, Math.Log2((double)BenchRequest.SecondsDefault / run.Slices));
        var total = (long)Math.Round(Billion / Math.Pow(10, halvings));
        run.Request.Progress($"{Name}: {total:N0} events from a repeated pool into one archive with a cold tier in a directory");
        using var archive = new ColdBenchArchive(total);
        var (rows, empty, prefix) = (new List<BenchRow>(), OwnMemory.Live(), "");
        var (costs, smaller) = (new Dictionary<string, Cost>(), new Dictionary<string, Cost>());
        foreach (var events in total < Billion ? [total / 10, total] : (long[])[total / 100, total / 10, total])
        {
            prefix = FormattableString.Invariant($"{events / 1e6:#,0.#} million");
            await FillAsync(events);
            (smaller, costs) = (costs, []);
            SearchRare();
            SearchFrequent();
        }

        prefix = "a billion (extrapolated)";
        if (total < Billion) ExtrapolateRequests(Billion);
        ExtrapolateYear(5_000);
        ExtrapolateYear(50_000);
        return rows;

        async Task FillAsync(long events)
        {
            OwnMemory.ResetPeak();
            var (before, watch) = (archive.Events, Stopwatch.StartNew());
            await archive.FillAsync(events, cancel);
            Add("storing", Math.Round((archive.Events - before) / watch.Elapsed.TotalSeconds), "events/s");
            Add("local disk with a limit of 256 MiB", archive.LocalBytes / 1e6, "MB");
            Add("open files while storing", archive.OpenFiles, "files");
            archive.Offload(cancel);
            Add("local disk with all events cold", archive.LocalBytes / 1e3, "kB");
            Add("bucket", archive.BucketBytes / 1e6, "MB");
            Add("index on the disk", archive.Index.Bytes / 1e6, "MB");
            Add("index in the bucket", archive.Index.ColdBytes / 1e6, "MB");
            Add("start-up", archive.Reopen().TotalMilliseconds, "ms");
        }

        void SearchRare()
        {
            foreach (var (name, all) in RareValues.Kinds)
            {
                var searches = all.Take(RareValuesPerSecond * run.Slices).ToList();
                if (smaller.Count == 0) Measure(archive, searches, isRare: true, cancel); // Warms up the code.
                var cost = Report(name, Measure(archive, searches, isRare: true, cancel));
                Add($"{name}, requests for the index", cost.IndexRequests, "requests");
                if (smaller.TryGetValue(name, out var before))
                    Add($"{name}, CPU time against a tenth", cost.Cpu / before.Cpu, "times");
            }
        }

        void SearchFrequent()
        {
            foreach (var (name, where) in Frequent) Report(name, Measure(archive, [where], isRare: false, cancel));
            Add("growth of the live heap after a full search", OwnMemory.Live() - empty, "MiB");
            Add("open files after a full search", archive.OpenFiles, "files");
            archive.Reopen();
            var watch = Stopwatch.StartNew();
            if (archive.ReadNewest("password", cancel) != 100) throw new BenchException("the newest 100 events were not found");
            Add("the newest 100 events with a frequent word", watch.Elapsed.TotalMilliseconds, "ms");
            Add("peak memory, with the pool", OwnMemory.Peak().Values.Single(), "MiB");
        }

        Cost Report(string name, Cost cost)
        {
            Add(name, cost.Milliseconds, "ms");
            Add($"{name}, CPU time", cost.Cpu, "ms");
            Add($"{name}, fetched", 100.0 * cost.FetchedBytes / archive.BucketBytes, "%");
            Add($"{name}, requests", cost.Requests, "requests");
            return costs[name] = cost;
        }

        // A search reads the value's own segment, some pages of each index file, and a fixed share of the other segments in vain.
        // A large file takes up to twice the requests, because it needs one more term to exclude 16 times the segments.
        void ExtrapolateRequests(double events)
        {
            if (archive.Index.ColdFiles == 0) return;
            var segments = events / EventsPerSegment;
            var files = MaxSmallFiles + (2 * Math.Floor(segments / SegmentsPerLargeFile));
            foreach (var (name, _) in RareValues.Kinds)
            {
                var cost = costs[name];
                var pages = cost.IndexRequests / archive.Index.ColdFiles * files;
                var measured = (cost.Requests - cost.IndexRequests - cost.OwnRequests) * events / archive.Events;
                var inVain = Math.Max(measured, CollisionShare * segments * cost.OwnRequests);
                Add($"{name}, requests", Math.Round(cost.OwnRequests + pages + inVain), "requests");
            }
        }

        void ExtrapolateYear(int rate)
        {
            prefix = FormattableString.Invariant($"a year at {rate:N0} events/s (extrapolated)");
            var events = rate * SecondsPerYear;
            var factor = events / archive.Events;
            Add("bucket", factor * archive.BucketBytes / 1e12, "TB");
            Add("local disk besides limit_gib", factor * archive.LocalBytes / 1e6, "MB");
            Add("index of all events", factor * (archive.Index.Bytes + archive.Index.ColdBytes) / 1e9, "GB");
            foreach (var (name, _) in Frequent) Add(name, factor * costs[name].Milliseconds / 1e3, "s");
            ExtrapolateRequests(events);
        }

        void Add(string name, double value, string unit)
        {
            run.Request.Progress($"  {prefix}, {name}: {value:#,0.###} {unit}");
            rows.Add(BenchRow.OfRate($"{Name}: {prefix}, {name}", value, unit));
        }
    }

    /// <summary>Counts the matches of each search with empty caches, and returns the mean cost.</summary>
    private static Cost Measure(ColdBenchArchive archive, IReadOnlyList<string> searches, bool isRare, CancellationToken cancel)
    {
        var each = searches.Select(MeasureOne).ToList();
        return new()
        {
            Milliseconds = each.Average(one => one.Milliseconds),
            Cpu = each.Average(one => one.Cpu),
            FetchedBytes = each.Average(one => one.FetchedBytes),
            Requests = each.Average(one => one.Requests),
            IndexRequests = each.Average(one => one.IndexRequests),
            OwnRequests = each.Min(one => one.Requests - one.IndexRequests),
        };

        Cost MeasureOne(string where)
        {
            archive.Reopen();
            var (cpu, watch) = (Environment.CpuUsage.TotalTime, Stopwatch.StartNew());
            var found = archive.Count(where, cancel);
            var (time, used) = (watch.Elapsed, Environment.CpuUsage.TotalTime - cpu);
            if (found == 0 || (isRare && found > 1)) throw new BenchException($"\"{where}\" found {found} events");
            return new()
            {
                Milliseconds = time.TotalMilliseconds,
                Cpu = used.TotalMilliseconds,
                FetchedBytes = archive.Status.FetchedBytes,
                Requests = archive.Status.Requests,
                IndexRequests = archive.Index.ColdRequests,
            };
        }
    }

    /// <summary>What a search takes.</summary>
    private sealed record Cost
    {
        public double Milliseconds { get; init; }

        /// <summary>Gets the CPU time of the process in milliseconds.</summary>
        public double Cpu { get; init; }

        public double FetchedBytes { get; init; }

        /// <summary>Gets all requests to the store, including those for the index.</summary>
        public double Requests { get; init; }

        public double IndexRequests { get; init; }

        /// <summary>Gets the requests for the one segment that has a rare value.</summary>
        public double OwnRequests { get; init; }
    }
}
