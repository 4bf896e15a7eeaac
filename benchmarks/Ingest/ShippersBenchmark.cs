using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Massif.Domain;

namespace Massif.Benchmarks;

/// <summary>The same lines to one edge in each protocol. The protocols take turns, so that a varying machine affects them alike.</summary>
internal static class ShippersBenchmark
{
    public const string Name = "shippers";

    private const int Senders = 4, RequestLines = 2_000;

    private static readonly TimeSpan Turn = TimeSpan.FromMilliseconds(400);
    private static readonly string[] Protocols = ["lines", "json", "bulk", "loki-json", "loki-protobuf", "otlp-grpc", "forward"];

    /// <summary>Measures acknowledged events. The limit of each row is the rate of plain lines over HTTP.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        run.Request.Progress($"{Name}: {string.Join(", ", Protocols)} to the synced spool of an edge");
        using var domain = BenchDomain.Create(run.Request, replicas: 4, relays: 0, ChannelPaths.One);
        var (http, forward) = (domain.AddInput("http", null, hasTls: false), domain.AddInput("forward", null, hasTls: false, "forward"));
        await domain.StartAsync([domain.Edge.Id], untilReady: false, cancel);
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var all = SyslogLines.Current().ToList();
        var lines = Enumerable.Range(0, RequestLines).Select(i => all[i % all.Count]).ToList();
        var turns = new List<(string Protocol, double Rate, double Cpu)>();
        for (var round = -(int)run.WarmUp.TotalSeconds; round < run.Slices; round++)
        {
            foreach (var protocol in Protocols)
            {
                var request = ShipperBodies.Of(protocol, lines);
                var (cpu, watch, events) = (domain.CpuTime()[domain.Edge.Id], Stopwatch.StartNew(), 0);
                bool GoesOn() => Interlocked.Add(ref events, RequestLines) > 0 && watch.Elapsed < Turn;
                await Task.WhenAll(Enumerable.Range(0, Senders).Select(_ => protocol == "forward"
                    ? ForwardAsync(forward, request.Body, GoesOn, cancel)
                    : PostAsync(client, http, request, GoesOn, cancel)));
                var rate = events / watch.Elapsed.TotalSeconds;
                if (round >= 0) turns.Add((protocol, rate, (domain.CpuTime()[domain.Edge.Id] - cpu).TotalMicroseconds / events));
            }
        }

        var byProtocol = turns.ToLookup(turn => turn.Protocol);
        double RateOf(string protocol) => Measurement.Median(byProtocol[protocol].Select(turn => turn.Rate));
        return [.. byProtocol.Select(one => BenchRow.OfEvents(
            $"{Name}: {one.Key}", RateOf(one.Key), one.Average(turn => turn.Cpu), RateOf("lines"), "plain lines over HTTP"))];
    }

    private static async Task PostAsync(
        HttpClient client, IPEndPoint edge, (string Path, string, byte[]) body, Func<bool> goesOn, CancellationToken cancel)
    {
        do
        {
            using var request = ShipperBodies.Request($"http://{edge}", body);
            using var response = await client.SendAsync(request, cancel);
            if (!response.IsSuccessStatusCode || response.Headers.Contains("grpc-status"))
                throw new BenchException($"the edge rejected a request to {body.Path}");
        }
        while (goesOn());
    }

    private static async Task ForwardAsync(IPEndPoint edge, byte[] chunk, Func<bool> goesOn, CancellationToken cancel)
    {
        using var client = new TcpClient { NoDelay = true };
        await client.ConnectAsync(edge, cancel);
        do
        {
            await client.GetStream().WriteAsync(chunk, cancel);
            await client.GetStream().ReadExactlyAsync(ShipperBodies.Map("ack", "c"), cancel);
        }
        while (goesOn());
    }
}
