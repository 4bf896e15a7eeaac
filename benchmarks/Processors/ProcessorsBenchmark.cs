using System.Globalization;

namespace Massif.Benchmarks;

/// <summary>The serial share of a core and of an edge that are set up for 16 processors, and the rates that it predicts.</summary>
internal static class ProcessorsBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "processors";

    private const int Processors = 16;
    private const string HostThread = "host";

    private static readonly int[] PredictedProcessors = [16, 32];

    /// <summary>Sends two loads of varied lines, and measures the second.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        using var load = PreparedLoad.OfVariedLines((long)run.Slices * SustainedBenchmark.EventsPerSecondOfRun, cancel);
        using var warmUp = PreparedLoad.OfVariedLines(load.Events, cancel, seed: 2); // Rules treat repeated values differently.
        run.Request.Progress($"{Name}: {load.Events:N0} varied lines after a warm-up, on nodes that count {Processors} processors");
        using var domain = BenchDomain.CreateDefault(run.Request with { Launch = Launch });
        await domain.StartAllAsync(cancel);
        await Searchable.MeasureAsync(domain, warmUp, [domain.Syslog], cancel);

        using var connections = new Connections([domain.Syslog]);
        using var client = new OperatorClient(domain);
        var before = ReadCpuTimes(domain);
        var sent = warmUp.Events + load.Events;
        var count = await Load.UntilAsync(
            stop => load.SendAsync(connections.Sockets, stop), stop => Searchable.WaitAsync(domain, client, sent, stop), cancel);
        var after = ReadCpuTimes(domain);
        await Searchable.VerifyAsync(client, count, sent, cancel);
        return [.. RowsOf("core", domain.Replicas), .. RowsOf("edge", [domain.Edge.Id])];

        INodeProcess Launch(string id, IReadOnlyList<string> arguments, string logFile)
        {
            var process = run.Request.Launch(id, arguments, logFile);
            process.SetVariable("DOTNET_PROCESSOR_COUNT", Processors.ToString(CultureInfo.InvariantCulture));
            return process;
        }

        IEnumerable<BenchRow> RowsOf(string role, IReadOnlyList<string> nodes) => Rows(
            role,
            nodes.Average(id => (after[id].Host - before[id].Host).TotalMicroseconds) / load.Events,
            nodes.Average(id => (after[id].Total - before[id].Total).TotalMicroseconds) / load.Events);
    }

    /// <summary>Returns the events per second by Amdahl's law, from the microseconds per event of the host and of all threads.</summary>
    internal static double Predict(double host, double total, int processors) => 1e6 / (host + ((total - host) / processors));

    private static IEnumerable<BenchRow> Rows(string role, double host, double total) =>
    [
        BenchRow.OfRate($"{Name}: {role}, host thread's share of CPU time", 100 * host / total, "%"),
        BenchRow.OfRate($"{Name}: {role}, host thread", host, "us/event"),
        BenchRow.OfRate($"{Name}: {role}, all threads", total, "us/event"),
        .. PredictedProcessors.Select(count => BenchRow.OfRate(
            $"{Name}: {role}, prediction for {count} processors", Math.Round(Predict(host, total, count)), "events/s")),
    ];

    private static Dictionary<string, (TimeSpan Host, TimeSpan Total)> ReadCpuTimes(BenchDomain domain) =>
        domain.CpuTime().ToDictionary(
            node => node.Key, node => (ThreadTimes.Read(domain.ProcessOf(node.Key), HostThread), node.Value));
}
