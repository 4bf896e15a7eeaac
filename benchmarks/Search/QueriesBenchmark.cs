using System.Diagnostics;
using System.Globalization;
using System.Text;
using Massif.Archive.Search;
using Massif.Query;
using Massif.Query.Stages;

namespace Massif.Benchmarks;

/// <summary>Ten queries with stages and one in SQL on one archive of JSON application logs, at 10 and 100 million events.</summary>
internal static class QueriesBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "queries";

    private const string Average = "SELECT avg((labels->>'took_ms')::DOUBLE) FROM events";

    private static readonly (string Name, string? Filter, string Stages)[] Queries =
    [
        ("count above a decimal", "labels.took_ms > 899.5", "stats count()"),
        ("average and p99 by route", null, "stats avg(took_ms) as mean, p99(took_ms) by route | sort -mean | head 3"),
        ("p95 over time", null, "timechart span=1m p95(took_ms) by host.name"),
        ("distinct requests", null, "stats dc(request)"),
        ("accounts per address", "log.level == error", "stats dc(account) as names by peer | where names > 2 | sort -names | head 20"),
        ("top accounts", null, "top 10 account"),
        ("slowest events", null, "sort -took_ms | head 10"),
        ("computed sum", "log.level == warning", "eval kib = size / 1024 | stats sum(kib) by route"),
        ("extracted field", "log.level == error", "rex field=message \"upstream (?<upstream>\\w+)\" | rare upstream"),
        ("last event per account", "log.level == warning", "dedup account | table @timestamp, account, route"),
    ];

    /// <summary>Measures. A run of fewer seconds than the default stores proportionally fewer events.</summary>
    public static Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var rows = new List<BenchRow>();
        using var archive = BenchArchive.Of(Lines());
        foreach (var size in (long[])[10_000_000, 100_000_000])
        {
            var events = size * Math.Min(run.Slices, BenchRequest.SecondsDefault) / BenchRequest.SecondsDefault;
            var prefix = FormattableString.Invariant($"{Name}: {events / 1e6:0.##} million");
            run.Request.Progress($"{prefix} events are being stored");
            archive.Fill(run, prefix, events, cancel);
            foreach (var (name, filter, stages) in Queries)
            {
                var question = archive.Everything with { Result = SearchResult.Table, Stages = StagePlan.Parse(stages, new()) };
                rows.Add(Measure($"{prefix}, {name}", question with { Where = FilterOf(filter) }));
            }

            rows.Add(Measure($"{prefix}, average in SQL", archive.Everything with { Result = SearchResult.Rows, Sql = Average }));
            rows.Add(BenchRow.OfRate($"{prefix}, peak memory of the SQL process", archive.SqlPeakBytes >> 20, "MiB"));
        }

        return Task.FromResult<IReadOnlyList<BenchRow>>(rows);

        BenchRow Measure(string name, SearchQuestion question)
        {
            run.Request.Progress(name);
            OwnMemory.ResetPeak();
            var began = Stopwatch.GetTimestamp();
            var found = archive.Ask(question, cancel).GetProperty("rows");
            var row = BenchRow.OfTime(name, Stopwatch.GetElapsedTime(began).TotalMilliseconds) with { MemoryMebibytes = OwnMemory.Peak() };
            return found.GetArrayLength() > 0 && found[0].EnumerateObject().Last().Value.GetRawText() is not ("0" or "null")
                ? row
                : throw new BenchException($"{name} found nothing");
        }
    }

    private static EventFilter? FilterOf(string? text) =>
        text is null ? null : EventFilter.TryParseSearch(text, out var filter, out var error) ? filter : throw new BenchException(error);

    private static IEnumerable<byte[]> Lines()
    {
        for (var random = new Random(1); ;)
        {
            var (level, text) = random.Next(100) switch
            {
                < 3 => ("error", $"upstream db{random.Next(9)} timed out"),
                < 13 => ("warn", "slow request"),
                _ => ("info", "request served"),
            };
            yield return Encoding.UTF8.GetBytes(string.Create(
                CultureInfo.InvariantCulture,
                $$"""<14>1 - web-{{random.Next(8)}} api - - - {"level":"{{level}}","msg":"{{text}}","route":"/v1/r{{random.Next(40)}}",""" +
                $$""" "took_ms":{{Math.Pow(1_000, random.NextDouble()):0.##}},"size":{{random.Next(90_000)}},""" +
                $$""" "account":"u{{random.Next(5_000)}}","peer":"10.0.{{random.Next(16)}}.{{random.Next(250)}}",""" +
                $$""" "request":"{{random.NextInt64():x16}}"}"""));
        }
    }
}
