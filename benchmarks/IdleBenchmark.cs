using System.Globalization;

namespace Massif.Benchmarks;

/// <summary>How often the nodes of a domain without events wake up.</summary>
internal static class IdleBenchmark
{
    private const int Replicas = 4;
    private const int Relays = 2;

    /// <summary>After this time the JIT compiler is idle, and unused threads of the pool have ended.</summary>
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(30);

    /// <summary>Measures. There is one row for each role, of the node that wakes up most.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        run.Request.Progress($"idle: {Replicas} replicas, {Relays} relays, edge, gateway with an output, no events");
        using var domain = BenchDomain.Create(run.Request, Replicas, Relays, paths: null, gateways: 1);
        await domain.StartAsync(domain.Domain.Nodes.Select(node => node.Id), untilReady: true, cancel);
        using var output = await OutputFile.DefineAsync(domain, packs: false, cancel);
        await Task.Delay(SettleTime, cancel);
        var before = domain.Domain.Nodes.ToDictionary(node => node.Id, node => WakeUps(domain, node.Id));
        var time = TimeSpan.FromSeconds(run.Slices);
        await Task.Delay(time, cancel);
        return
        [
            .. domain.Domain.Nodes.GroupBy(node => node.Role).Select(nodes => BenchRow.OfRate(
                $"idle: {nodes.Key.ToString().ToLowerInvariant()}",
                nodes.Max(node => Since(before[node.Id], WakeUps(domain, node.Id))) / time.TotalSeconds,
                "wake-ups/s")),
        ];
    }

    /// <summary>
    /// Returns how often each thread of a node has given up the processor to wait (proc(5), /proc/PID/status, voluntary_ctxt_switches).
    /// </summary>
    private static Dictionary<string, long> WakeUps(BenchDomain domain, string id)
    {
        const string Field = "voluntary_ctxt_switches:";
        var process = domain.ProcessOf(id);
        var tasks = $"/proc/{process.ProcessId ?? throw new BenchException($"{id} exited unexpectedly: {process.LastWords()}")}/task";
        if (!Directory.Exists(tasks)) throw new BenchException("this system does not report how often a process wakes up");
        var threads = new Dictionary<string, long>();
        foreach (var thread in Directory.EnumerateDirectories(tasks))
        {
            try
            {
                var line = File.ReadLines(Path.Combine(thread, "status")).First(line => line.StartsWith(Field, StringComparison.Ordinal));
                threads[thread] = long.Parse(line.AsSpan(Field.Length), NumberStyles.AllowLeadingWhite, CultureInfo.InvariantCulture);
            }
            catch (IOException)
            {
                // The thread has just ended.
            }
        }

        return threads;
    }

    private static double Since(Dictionary<string, long> before, Dictionary<string, long> now) =>
        now.Sum(thread => thread.Value - before.GetValueOrDefault(thread.Key));
}
