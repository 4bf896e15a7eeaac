using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;

namespace Massif.Benchmarks;

/// <summary>What a million indicators cost the load of <see cref="SustainedBenchmark"/>.</summary>
internal static class IntelBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "intel";

    private const int Indicators = 1_000_000;

    /// <summary>Measures four new domains: without, with, with and without the list, so that a drift of the machine cancels out.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        using var load = PreparedLoad.OfVariedLines((long)run.Slices * SustainedBenchmark.EventsPerSecondOfRun, cancel);
        var results = new List<Result>();
        for (var round = 0; round < 4; round++) results.Add(await MeasureAsync(run, load, hasList: round is 1 or 2, cancel));
        double Mean(bool hasList, Func<Result, double> of) => results.Where(one => one.HasList == hasList).Average(of);
        BenchRow Compare(string name, string unit, Func<Result, double> of) =>
            BenchRow.OfRate(name, Mean(true, of), unit, Mean(false, of), "without indicators");
        return
        [
            Compare($"{Name}: sustained with a million indicators", "events/s", one => one.Rate),
            Compare($"{Name}: peak memory of a core", "MiB", one => one.Memory),
            BenchRow.OfTime($"{Name}: adding the list", Mean(true, one => one.Upload.TotalMilliseconds)),
        ];
    }

    private static async Task<Result> MeasureAsync(BenchRun run, PreparedLoad load, bool hasList, CancellationToken cancel)
    {
        using var domain = BenchDomain.CreateDefault(run.Request);
        await domain.StartAllAsync(cancel);
        var upload = hasList ? AddList(domain) : default;
        var measured = await Searchable.MeasureAsync(domain, load, [domain.Syslog], cancel);
        run.Request.Progress($"{Name}: {measured.PerSecond:N0} events/s {(hasList ? "with" : "without")} indicators");
        var memory = domain.Memory();
        return new(hasList, measured.PerSecond, domain.Replicas.Max(core => memory[core]), upload);
    }

    private static TimeSpan AddList(BenchDomain domain)
    {
        var path = domain.OperatorFile("indicators.txt");
        File.WriteAllLines(path, Enumerable.Range(0, Indicators).Select(IndicatorOf));
        var began = Stopwatch.GetTimestamp();
        var output = domain.Run("intel", "add", "bench", path);
        return output.Contains("listed_in bench", StringComparison.Ordinal)
            ? Stopwatch.GetElapsedTime(began)
            : throw new BenchException($"The list was not added: {output}");
    }

    private static string IndicatorOf(int number)
    {
        var random = SHA256.HashData(BitConverter.GetBytes(number));
        return (number % 100) switch
        {
            < 1 => $"{new IPAddress(random[..4])}/{24 + (random[4] % 8)}",
            < 70 => $"{new IPAddress(random[..4])}",
            < 85 => $"{Convert.ToHexString(random[..6])}.example",
            < 90 => $"https://files.example/{Convert.ToHexString(random[..12])}",
            _ => Convert.ToHexString(random),
        };
    }

    private sealed record Result(bool HasList, double Rate, double Memory, TimeSpan Upload);
}
