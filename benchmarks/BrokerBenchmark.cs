using System.Diagnostics;
using System.Net.Sockets;
using System.Text.Json;

namespace Massif.Benchmarks;

/// <summary>The rate and latency of the MQTT broker in the default domain, beside the installed brokers under the same load.</summary>
internal static class BrokerBenchmark
{
    /// <summary>The name of the benchmark.</summary>
    public const string Name = "broker";

    private const string Byzantine = "byzantine", Crash = "crash";
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(60);

    private static readonly MqttScenario[] Scenarios =
    [
        new("10 topics", Topics: 10),
        new("50 topics", Topics: 50),
        new("10 topics, each of 4 subscribers", Topics: 10, Subscribers: 4),
        new("10 topics, 20 in flight per publisher", Topics: 10, InFlight: 20),
    ];

    /// <summary>Measures one broker after the other. The limit of each of our rates is that of the first installed peer.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var rows = await MeasureDomainAsync(run, cancel);
        foreach (var peer in MqttPeer.All)
        {
            try
            {
                var theirs = await MeasurePeerAsync(run, peer, cancel);
                for (var i = 0; i < Scenarios.Length; i++)
                    if (rows[i].Limit is null) rows[i] = rows[i] with { Limit = theirs[i].Value, LimitedBy = peer.Name };
                rows.AddRange(theirs);
            }
            catch (BenchException failure)
            {
                run.Request.Progress($"{Name}: {peer.Name} is left out: {failure.Message}");
            }
        }

        return rows;
    }

    private static async Task<List<BenchRow>> MeasureDomainAsync(BenchRun run, CancellationToken cancel)
    {
        run.Request.Progress($"{Name}: 4 cores, {SensorReadings.Bytes}-byte messages, QoS 1");
        using var domain = BenchDomain.CreateDefault(run.Request, options => options with { Gateways = 1, MqttPort = 0 });
        await domain.StartAllAsync(cancel);
        var output = domain.Run("topic", "client", "add", "bench", "--json");
        var client = output.Split('\n').LastOrDefault(line => line.StartsWith('{')) ?? throw new BenchException(output);
        var target = new MqttTarget(domain.Mqtt, "bench", JsonElement.Parse(client).GetProperty("password").GetString()!);
        foreach (var kind in (string[])[Byzantine, Crash])
        {
            output = domain.Run("topic", "add", $"{kind}/+", "--publish", target.User, "--subscribe", target.User, "--tolerate", kind);
            await WaitAsync(target, kind, () => output, cancel);
        }

        // The JIT compilers of eight processes share the machine, so they need longer than those of the other benchmarks.
        await MqttLoad.RateAsync(target, Byzantine, Scenarios[0], run.WarmUpMax, cancel);
        var rows = await RatesAsync(run, Name, target, domain.UsedAsync, domain.Memory, cancel);
        foreach (var kind in (string[])[Byzantine, Crash])
        {
            await MqttLoad.LatenciesAsync(target, kind, run.WarmUp, cancel);
            rows.AddRange(await LatenciesAsync(run, $"{Name}: {kind} latency", target, kind, cancel));
        }

        return rows;
    }

    private static async Task<List<BenchRow>> MeasurePeerAsync(BenchRun run, MqttPeer peer, CancellationToken cancel)
    {
        if (peer.Program is null) throw new BenchException("it is not installed");
        using var server = peer.Start(out var target);
        await WaitAsync(target, Byzantine, server.LastWords, cancel);
        var latencies = await LatenciesAsync(run, $"peer {peer.Name}: latency", target, Byzantine, cancel);
        var rates = await RatesAsync(run, $"peer {peer.Name}", target, () => Task.FromResult(server.Used()), server.Memory, cancel);
        return [.. rates, .. latencies];
    }

    private static async Task<List<BenchRow>> RatesAsync(
        BenchRun run, string broker, MqttTarget target, Func<Task<Usage>> used, Func<Dictionary<string, double>> memory,
        CancellationToken cancel)
    {
        var rows = new List<BenchRow>();
        foreach (var scenario in Scenarios)
        {
            var name = $"{broker}: {scenario.Name}";
            run.Request.Progress(name);
            var before = await used();
            var (count, perSecond) = await MqttLoad.RateAsync(target, Byzantine, scenario, TimeSpan.FromSeconds(run.Slices), cancel);
            var row = BenchRow.OfNodes(name, Measurement.Between(before, await used(), count, perSecond), 0, "", memory());
            rows.Add(row with { Unit = "messages/s", Limit = null, LimitedBy = null });
        }

        return rows;
    }

    private static async Task<BenchRow[]> LatenciesAsync(
        BenchRun run, string name, MqttTarget target, string prefix, CancellationToken cancel)
    {
        run.Request.Progress(name);
        var latencies = await MqttLoad.LatenciesAsync(target, prefix, TimeSpan.FromSeconds(run.Slices), cancel);
        return
        [
            BenchRow.OfTime($"{name}, median", Measurement.Median(latencies)),
            BenchRow.OfTime($"{name}, p99", Measurement.Quantile(latencies, 0.99)),
        ];
    }

    /// <summary>Waits until the broker grants a subscription.</summary>
    private static async Task WaitAsync(MqttTarget target, string prefix, Func<string> log, CancellationToken cancel)
    {
        for (var watch = Stopwatch.StartNew(); ; await Task.Delay(100, cancel))
        {
            try
            {
                using var client = new MqttLoadClient();
                await client.ConnectAsync(target, $"{prefix}/+", cancel).WaitAsync(StartTimeout, cancel);
                return;
            }
            catch (Exception failure) when (failure is SocketException or BenchException or TimeoutException)
            {
                if (watch.Elapsed > StartTimeout) throw new BenchException($"cannot subscribe: {failure.Message} {log()}");
            }
        }
    }
}
