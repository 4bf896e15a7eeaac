using System.Net.Sockets;
using Massif.Domain;

namespace Massif.Benchmarks;

/// <summary>
/// The highest steady rate of datagrams at which an edge, and rsyslog, lose none; and what they lose when the sender is as fast as it can.
/// </summary>
internal static class DatagramBenchmark
{
    private const int SearchSteps = 6; // To a sixty-fourth of the rate of the sender.
    private const int AttemptsMax = 20;
    private const double NextAttempt = 0.95;
    private static readonly TimeSpan SearchTime = TimeSpan.FromSeconds(2);

    /// <summary>Measures.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var rows = await RunEdgeAsync(run, cancel);
        return run.Rsyslog is null ? rows : [.. rows, .. await RunPeerAsync(run, cancel)];
    }

    private static async Task<IReadOnlyList<BenchRow>> RunEdgeAsync(BenchRun run, CancellationToken cancel)
    {
        var way = IngestWay.Udp;
        run.Request.Progress($"{way.Name}: the rate at which an edge loses no datagram");
        using var domain = BenchDomain.Create(run.Request, replicas: 4, relays: 0, ChannelPaths.One);
        var listener = domain.AddInput(way.EdgeList, way.EdgeProtocol, way.HasTls);
        await domain.StartAsync([domain.Edge.Id], untilReady: false, cancel);
        var work = domain.Doing(async () => (await domain.MetricsAsync(domain.Edge.Id, cancel)).Sum("massif_events_received_total"));
        using var receiver = new DatagramReceiver(listener, work);
        return await MeasureAsync(run, way.Name, receiver, domain.Memory, cancel);
    }

    private static async Task<IReadOnlyList<BenchRow>> RunPeerAsync(BenchRun run, CancellationToken cancel)
    {
        var name = RsyslogPeer.NameOf(IngestWay.Udp);
        run.Request.Progress($"{name}, {run.Rsyslog}");
        using var rsyslog = Rsyslog.Start(run.Rsyslog!, IngestWay.Udp);
        await rsyslog.ConnectAsync(
            () => DatagramReceiver.Listens(rsyslog.Listener) ? true : throw new SocketException((int)SocketError.ConnectionRefused),
            cancel);
        var work = new Workload(
            () => Task.FromResult(rsyslog.WrittenBytes / SyslogLines.LineBytes), () => Task.FromResult(rsyslog.Server.Used()));
        using var receiver = new DatagramReceiver(rsyslog.Listener, work);
        return await MeasureAsync(run, name, receiver, rsyslog.Server.Memory, cancel);
    }

    private static async Task<IReadOnlyList<BenchRow>> MeasureAsync(
        BenchRun run, string name, DatagramReceiver receiver, Func<Dictionary<string, double>> memory, CancellationToken cancel)
    {
        await receiver.WarmUpAsync(run, cancel);
        var time = TimeSpan.FromSeconds(run.Slices);
        var full = await receiver.TakeAsync(double.PositiveInfinity, time, cancel);
        var best = full.Lost == 0 ? full : await SearchAsync(run, receiver, full.SentPerSecond, time, cancel);
        var atFull = $"{name}, sender at full speed";
        return
        [
            BenchRow.OfEvents(name, best.ReceivedPerSecond, best.Cpu, full.SentPerSecond, "the sender", memory()),
            BenchRow.OfEvents(atFull, full.ReceivedPerSecond, full.Cpu, full.SentPerSecond, "the sender"),
            BenchRow.OfRate($"{atFull}: lost", 100 * full.Lost, "%"),
            BenchRow.OfRate($"{atFull}: lost because the kernel's buffer was full", 100 * full.LostInKernel, "%"),
        ];
    }

    /// <summary>Finds the rate in short attempts, and then lowers it until nothing is lost for the whole time.</summary>
    private static async Task<DatagramResult> SearchAsync(
        BenchRun run, DatagramReceiver receiver, double most, TimeSpan time, CancellationToken cancel)
    {
        var (low, high) = (0.0, most);
        for (var step = 0; step < SearchSteps; step++)
        {
            var middle = (low + high) / 2;
            if ((await AttemptAsync(run, receiver, middle, SearchTime, cancel)).Lost == 0) low = middle;
            else high = middle;
        }

        for (var (attempt, rate) = (0, Math.Max(low, high / 2)); attempt < AttemptsMax; attempt++, rate *= NextAttempt)
            if (await AttemptAsync(run, receiver, rate, time, cancel) is { Lost: 0 } result) return result;
        throw new BenchException("datagrams were lost at every rate; the machine may be too busy");
    }

    private static async Task<DatagramResult> AttemptAsync(
        BenchRun run, DatagramReceiver receiver, double perSecond, TimeSpan time, CancellationToken cancel)
    {
        var result = await receiver.TakeAsync(perSecond, time, cancel);
        run.Request.Progress(FormattableString.Invariant($"  {result.SentPerSecond:N0} datagrams/s: {result.Lost:P2} lost"));
        return result;
    }
}
