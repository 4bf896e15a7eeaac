using System.Net.Sockets;
using static System.FormattableString;

namespace Massif.Benchmarks;

/// <summary>The time from a tenant's line to its voted alarm, alone and beside a tenant that sends ten times its quota.</summary>
internal static class FloodingTenant
{
    private const int Quota = 5_000, Excess = 10;
    private const string Quiet = "quiet", Loud = "loud";

    private static readonly TimeSpan AlarmTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Measures in a domain in which each of the two tenants owns an edge.</summary>
    /// <exception cref="BenchException">An alarm did not arrive.</exception>
    public static async Task<IReadOnlyList<BenchRow>> MeasureAsync(BenchRun run, CancellationToken cancel)
    {
        var count = Math.Min(20 * run.Slices, 100);
        run.Request.Progress($"{TenantsBenchmark.Name}: {count} alarms alone, and beside {Excess * Quota:N0} events/s of another tenant");
        using var domain = BenchDomain.CreateDefault(run.Request, edges: 2);
        TenantsBenchmark.Describe(domain, [Quiet, Invariant($"{Loud}\n    rate: {Quota}")]);
        TenantsBenchmark.DescribeNode(domain, domain.Domain.Edges[0].Id, $"tenant: {Quiet}");
        TenantsBenchmark.DescribeNode(domain, domain.Domain.Edges[1].Id, $"tenant: {Loud}");
        await domain.StartAllAsync(cancel);
        using var client = new OperatorClient(domain);
        var probes = new AlarmProbes(2 * count);
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        timeout.CancelAfter(AlarmTimeout);
        try
        {
            await Load.UntilAsync(stop => SendAsync(run, domain, probes, count, timeout, stop), ReadAsync, timeout.Token);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new BenchException($"no alarm was agreed within {AlarmTimeout.TotalSeconds} s");
        }

        var alone = Measurement.Median(probes.Times[..count]);
        var beside = Measurement.Median(probes.Times[count..]);
        return
        [
            BenchRow.OfTime($"{TenantsBenchmark.Name}: line to voted alarm, alone", alone),
            BenchRow.OfRate($"{TenantsBenchmark.Name}: line to voted alarm, beside ten times a quota", beside, "ms", alone, "alone"),
        ];

        async Task<bool> ReadAsync(CancellationToken stop)
        {
            await probes.ReadAsync(client.Voting.In(Quiet), stop);
            return true;
        }
    }

    private static async Task SendAsync(
        BenchRun run, BenchDomain domain, AlarmProbes probes, int count, CancellationTokenSource timeout, CancellationToken cancel)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(domain.Syslog, cancel);
        await probes.BeginAsync(socket, TimeSpan.FromSeconds(1), cancel);
        await ProbeAsync(first: 0);
        var lines = new VariedLines(seed: 2).Live(lines: 100);
        using var sender = new SyslogSender(domain.SyslogOf(domain.Domain.Edges[1].Id), allowed: 0, next: lines);
        await Load.DuringAsync(stop => Load.SteadyAsync(sender, Excess * Quota, stop), () => ProbeAsync(first: count), cancel);

        async Task<bool> ProbeAsync(int first)
        {
            await Task.Delay(run.WarmUp, cancel);
            var random = new Random(1);
            for (var i = first; i < first + count; i++)
            {
                await Task.Delay(random.Next(50, 150), cancel); // It varies, so that the probes do not lock on to a timer.
                timeout.CancelAfter(AlarmTimeout);
                await probes.SendAsync(socket, AlarmProbes.AddressOf(i), cancel);
                while (probes.IsPending(AlarmProbes.AddressOf(i))) await Task.Delay(20, cancel);
            }

            return true;
        }
    }
}
