using Massif.Domain;

namespace Massif.Benchmarks;

/// <summary>From TCP syslog through a real edge and four replicas to the file of a gateway.</summary>
internal static class DeliveredBenchmark
{
    private const int Replicas = 4;

    /// <summary>Measures the events that the gateway writes per second.</summary>
    /// <param name="run">The run.</param>
    /// <param name="packs">Whether the file is compressed.</param>
    /// <param name="cancel">Ends it.</param>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, bool packs, CancellationToken cancel)
    {
        var name = packs ? "delivered-zstd" : "delivered";
        run.Request.Progress($"{name}: TCP syslog, edge, {Replicas} replicas, gateway, {(packs ? "compressed " : "")}file of ECS JSON");
        using var domain = BenchDomain.Create(run.Request, Replicas, relays: 0, ChannelPaths.One, gateways: 1);
        await domain.StartAsync(domain.Domain.Nodes.Select(node => node.Id), untilReady: true, cancel);
        using var output = await OutputFile.DefineAsync(domain, packs, cancel);
        using var sender = new SyslogSender(domain.Syslog, Load.UnderWay);
        var measured = await Load.DuringAsync(
            stop => Load.HighestAsync(domain, sender, output, stop),
            () => Measurement.TakeAsync(run, domain.Doing(() => output.CountAsync(cancel)), cancel),
            cancel);
        const int Hops = Replicas + 1; // One replica forwards.
        var limit = run.Machine.Tls / (Hops * SyslogLines.PackedBytes);
        return [BenchRow.OfNodes(name, measured, limit, $"TLS over {Hops} hops", domain.Memory())];
    }
}
