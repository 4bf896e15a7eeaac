using System.Net.Sockets;

namespace Massif.Benchmarks;

/// <summary>The time from a line to the alarm that a client accepts, at a steady rate below the highest.</summary>
internal static class HalfLoad
{
    /// <summary>Number of alarms, the smallest for which one alarm is one percent.</summary>
    private const int Alarms = 100;

    private static readonly TimeSpan ProbeEveryMin = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan LastAlarmTime = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Sends at a steady rate, raises alarms for separate addresses, and returns their times and those of the order as p50 and p99.
    /// </summary>
    /// <param name="run">The benchmark run with its times.</param>
    /// <param name="domain">The domain. No other code may control its sender any more.</param>
    /// <param name="sender">The sender of the load.</param>
    /// <param name="name">Name of the benchmark.</param>
    /// <param name="perSecond">The rate of the load, in events per second.</param>
    /// <param name="blocks">Notes when an address is blocked; null if the edge has no firewall.</param>
    /// <param name="cancel">Ends the measurement.</param>
    /// <exception cref="BenchException">Some alarms did not arrive.</exception>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(
        BenchRun run,
        BenchDomain domain,
        SyslogSender sender,
        string name,
        double perSecond,
        BlockWatch? blocks,
        CancellationToken cancel)
    {
        run.Request.Progress($"{name}: {Alarms} alarms at half load, {perSecond:N0} events/s");
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var every = TimeSpan.FromSeconds((double)run.Slices / Alarms);
        if (every < ProbeEveryMin) every = ProbeEveryMin;
        stop.CancelAfter(run.WarmUp + (every * Alarms * 2) + LastAlarmTime);
        using var client = new OperatorClient(domain);
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(domain.Syslog, cancel);
        var probes = new AlarmProbes(Alarms);
        var pacing = Load.SteadyAsync(sender, perSecond, stop.Token);
        var reading = probes.ReadAsync(client.Voting, stop.Token);
        IReadOnlyList<BenchRow> order;
        try
        {
            await Task.Delay(run.WarmUp, stop.Token); // After this, events sent at full load are processed.
            await probes.BeginAsync(socket, every, stop.Token);
            var delay = await OrderDelay.BeginAsync(domain, stop.Token);
            for (var i = 0; i < Alarms; i++)
            {
                blocks?.Expect(AlarmProbes.AddressOf(i));
                await probes.SendAsync(socket, AlarmProbes.AddressOf(i), stop.Token);
                await Task.Delay(every, stop.Token);
            }

            await reading;
            while (blocks is not null && probes.Blocked(blocks) < Alarms) await Task.Delay(every, stop.Token);
            order = await delay.EndAsync($"{name.Replace("whole-way", "ordered", StringComparison.Ordinal)} at half load", stop.Token);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new BenchException($"{probes.Times.Count} of {Alarms} alarms at half load were agreed in time"
                + (blocks is null ? "" : $", and {probes.Blocked(blocks)} addresses blocked"));
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAll(pacing, reading).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return
        [
            BenchRow.OfTime($"{name} at half load: line to voted alarm, p50", Measurement.Quantile(probes.Times, 0.5)),
            BenchRow.OfTime($"{name} at half load: line to voted alarm, p99", Measurement.Quantile(probes.Times, 0.99)),
            .. order,
            .. blocks is null ? [] : BlockRows(name, probes.TimesToBlock(blocks)),
        ];
    }

    private static BenchRow[] BlockRows(string name, IReadOnlyCollection<double> times) =>
    [
        BenchRow.OfTime($"{name} at half load: alarm to block in nftables, p50", Measurement.Quantile(times, 0.5)),
        BenchRow.OfTime($"{name} at half load: alarm to block in nftables, p99", Measurement.Quantile(times, 0.99)),
    ];
}
