using System.Net.Sockets;

namespace Massif.Benchmarks;

/// <summary>The time from a line in the urgent channel to its voted alarm, under full bulk load and in the same domain when idle.</summary>
internal static class UrgentBenchmark
{
    private const int AlarmsMax = 100, AlarmsPerSecondOfRun = 13;

    // Selects the lines of AlarmProbes.
    private const string Pipeline = """
          pipeline:
            - channel: urgent
              if: host.name == web-1 and user.name == root and source.ip == 198.18.0.0/15

        """;

    private static readonly TimeSpan AlarmTimeout = TimeSpan.FromMinutes(2);

    /// <summary>Measures under load first, so that the idle times do not include JIT compilation.</summary>
    /// <exception cref="BenchException">An alarm did not arrive, or its lines were not urgent.</exception>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var count = Math.Min(AlarmsMax, AlarmsPerSecondOfRun * run.Slices);
        run.Request.Progress($"urgent: {count} alarms from urgent lines under full bulk load, then {count} without load");
        using var domain = BenchDomain.CreateDefault(run.Request);
        domain.Change(domain.Edge.Id, "\nedge:\n", $"\nedge:\n{Pipeline}");
        await domain.StartAllAsync(cancel);
        using var client = new OperatorClient(domain);
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var probes = new AlarmProbes(2 * count);
        List<double> times;
        try
        {
            timeout.CancelAfter(AlarmTimeout);
            times = await Load.UntilAsync(
                stop => SendAsync(run, domain, probes, count, timeout, stop),
                async stop =>
                {
                    await probes.ReadAsync(client.Voting, stop);
                    return probes.Times;
                },
                timeout.Token);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new BenchException($"no alarm was agreed within {AlarmTimeout.TotalSeconds} s");
        }

        var edge = await domain.MetricsAsync(domain.Edge.Id, cancel);
        if (edge.Sum("massif_batches_released_total", ("stream", "urgent")) < count)
            throw new BenchException("the lines did not take the urgent stream");
        run.Request.Progress($"  {EdgeMetrics.DescribePaths(edge)}");
        return [.. Rows("p50", 0.5), .. Rows("p99", 0.99)];

        BenchRow[] Rows(string name, double share)
        {
            var (loaded, idle) = (Measurement.Quantile(times[..count], share), Measurement.Quantile(times[count..], share));
            return
            [
                BenchRow.OfTime($"urgent: line to voted alarm, idle, {name}", idle),
                BenchRow.OfTime($"urgent: line to voted alarm, full bulk load, {name}", loaded),
                BenchRow.OfRate($"urgent: full bulk load compared with idle, {name}", loaded / idle, "times"),
            ];
        }
    }

    private static async Task SendAsync(
        BenchRun run, BenchDomain domain, AlarmProbes probes, int count, CancellationTokenSource timeout, CancellationToken cancel)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(domain.Syslog, cancel);
        await probes.BeginAsync(socket, TimeSpan.FromSeconds(1), cancel);
        var random = new Random(1);
        using var sender = new SyslogSender(domain.Syslog, Load.UnderWay, next: new VariedLines(seed: 2).Live(lines: 400));
        var (rate, alone) = await Load.DuringAsync(
            stop => Load.HighestAsync(domain, sender, output: null, stop),
            async () =>
            {
                await Task.Delay(run.WarmUp, cancel);
                return (await RateDuringAsync(RaiseAsync(first: 0)), await RateDuringAsync(Task.Delay(run.WarmUp, cancel)));
            },
            cancel);
        run.Request.Progress($"  the bulk load was {rate:N0} events/s, and {alone:N0} after the last urgent line");
        timeout.CancelAfter(Timeout.InfiniteTimeSpan); // The wait for the archives has its own.
        using (var client = new OperatorClient(domain)) await Searchable.WaitAsync(domain, client, sender.Sent, cancel);
        await RaiseAsync(first: count);

        async Task<double> RateDuringAsync(Task work)
        {
            var (sent, began) = (sender.Sent, TimeProvider.System.GetTimestamp());
            await work;
            return (sender.Sent - sent) / TimeProvider.System.GetElapsedTime(began).TotalSeconds;
        }

        async Task RaiseAsync(int first)
        {
            foreach (var address in Enumerable.Range(first, count).Select(AlarmProbes.AddressOf))
            {
                await Task.Delay(random.Next(30, 70), cancel); // It varies, so that the probes do not lock on to a timer of the nodes.
                timeout.CancelAfter(AlarmTimeout);
                await probes.SendAsync(socket, address, cancel);
                while (probes.IsPending(address)) await Task.Delay(10, cancel);
            }
        }
    }
}
