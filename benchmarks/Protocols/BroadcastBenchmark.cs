using System.Runtime;
using Massif.Domain;

namespace Massif.Benchmarks;

/// <summary>Reliable broadcast of full batches among real replicas. The source runs in this process, and nothing is parsed.</summary>
internal static class BroadcastBenchmark
{
    private const string Source = "source";

    /// <summary>Measures. The events of a batch count when it is delivered and durable at every replica.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, int replicas, CancellationToken cancel)
    {
        run.Request.Progress($"broadcast-{replicas}: compressed batches of sshd lines, one source, {replicas} replicas");
        using var domain = BenchDomain.Create(run.Request, replicas, relays: 0, ChannelPaths.One);
        await domain.StartAsync(domain.Replicas, untilReady: true, cancel);
        var (source, host) = await SourceNode.StartAsync(domain.NodeFile(domain.Edge.Id), SyslogLines.Batches);
        await using var running = host;
        var work = new Workload(() => Task.FromResult<double>(source.EventsDeliveredEverywhere), UsedAsync, CompilingAsync);
        var measured = await Measurement.TakeAsync(run, work, cancel);
        var limit = run.Machine.Tls / (replicas * SyslogLines.PackedBytes);
        run.Request.Progress($"broadcast-{replicas}: {source.Repeats} repeats of {source.Published} batches");
        return [BenchRow.OfNodes($"broadcast-{replicas}", measured, limit, $"TLS to {replicas} replicas", domain.Memory())];

        async Task<Usage> UsedAsync()
        {
            var used = await domain.UsedAsync();
            return used with { Cpu = new Dictionary<string, TimeSpan>(used.Cpu) { [Source] = Environment.CpuUsage.TotalTime } };
        }

        async Task<IReadOnlyDictionary<string, TimeSpan>> CompilingAsync() =>
            new Dictionary<string, TimeSpan>(await domain.CompilingAsync()) { [Source] = JitInfo.GetCompilationTime() };
    }
}
