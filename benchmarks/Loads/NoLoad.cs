using System.Net.Sockets;

namespace Massif.Benchmarks;

/// <summary>The time from a line to its voted alarm in a new domain that has no other traffic.</summary>
internal static class NoLoad
{
    private static readonly TimeSpan AlarmTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Raises alarms one at a time through the first edge, and returns the median time in milliseconds.</summary>
    /// <exception cref="BenchException">An alarm did not arrive.</exception>
    public static async Task<double> MeasureAsync(BenchRun run, int edges, CancellationToken cancel)
    {
        var count = Math.Min((2 * run.Slices) + 1, 101);
        run.Request.Progress($"sustained: {count} alarms without load, edges: {edges}");
        using var domain = BenchDomain.CreateDefault(run.Request, edges);
        await domain.StartAllAsync(cancel);
        using var client = new OperatorClient(domain);
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(domain.Syslog, cancel);
        var probes = new AlarmProbes(count);
        try
        {
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            timeout.CancelAfter(AlarmTimeout);
            return await Load.UntilAsync(
                stop => SendAsync(socket, probes, count, timeout, stop),
                async stop =>
                {
                    await probes.ReadAsync(client.Voting, stop);
                    return Measurement.Median(probes.Times);
                },
                timeout.Token);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new BenchException($"no alarm was agreed within {AlarmTimeout.TotalSeconds} s");
        }
    }

    private static async Task SendAsync(
        Socket socket, AlarmProbes probes, int count, CancellationTokenSource timeout, CancellationToken cancel)
    {
        await probes.BeginAsync(socket, TimeSpan.FromSeconds(1), cancel);
        var random = new Random(1);
        for (var i = 0; i < count; i++)
        {
            // The pause lets the domain become idle. It varies, so that the probes do not lock on to a timer of the nodes.
            await Task.Delay(random.Next(300, 500), cancel);
            timeout.CancelAfter(AlarmTimeout);
            await probes.SendAsync(socket, AlarmProbes.AddressOf(i), cancel);
            while (probes.IsPending(AlarmProbes.AddressOf(i))) await Task.Delay(50, cancel);
        }
    }
}
