using System.Diagnostics;
using Massif.Domain;

namespace Massif.Benchmarks;

/// <summary>A steady half load on four replicas, one of which fails: how long the others, or the gateway, stand still.</summary>
internal sealed class FaultsBenchmark
{
    private const int Replicas = 4;

    /// <summary>Every replica leads in turn, for some milliseconds. So many attempts find both a leader and another one.</summary>
    private const int AttemptsMax = 16;

    private static readonly TimeSpan FrozenTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan AfterKill = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(10);

    private readonly BenchDomain _domain;
    private readonly OutputFile _output;
    private readonly CancellationToken _cancel;

    private FaultsBenchmark(BenchDomain domain, OutputFile output, CancellationToken cancel) =>
        (_domain, _output, _cancel) = (domain, output, cancel);

    /// <summary>Measures the highest rate, and then the faults at half of it.</summary>
    /// <exception cref="BenchException">No attempt met a leader, or each did.</exception>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        run.Request.Progress($"faults: {Replicas} replicas and a gateway; one replica is frozen, the leader and the forwarder are killed");
        using var domain = BenchDomain.Create(run.Request, Replicas, relays: 0, ChannelPaths.One, gateways: 1);
        await domain.StartAsync(domain.Domain.Nodes.Select(node => node.Id), untilReady: true, cancel);
        using var output = await OutputFile.DefineAsync(domain, packs: false, cancel);
        using var sender = new SyslogSender(domain.Syslog, Load.UnderWay);
        var highest = await Load.DuringAsync(
            stop => Load.HighestAsync(domain, sender, output, stop),
            () => Measurement.TakeAsync(run, domain.Doing(() => output.CountAsync(cancel)), cancel),
            cancel);
        run.Request.Progress($"faults: half load is {highest.PerSecond / 2:N0} events/s");
        return await Load.DuringAsync(
            stop => Load.SteadyAsync(sender, highest.PerSecond / 2, stop),
            async () =>
            {
                await Task.Delay(run.WarmUp, cancel);
                var faults = new FaultsBenchmark(domain, output, cancel);
                return (IReadOnlyList<BenchRow>)
                    [.. await faults.FreezeAsync(), await faults.KillLeaderAsync(), await faults.KillForwarderAsync()];
            },
            cancel);
    }

    /// <summary>Freezes a replica that does not lead.</summary>
    private async Task<IReadOnlyList<BenchRow>> FreezeAsync()
    {
        for (var attempt = 0; attempt < AttemptsMax; attempt++)
        {
            var (victim, observer) = Pair(attempt);
            var before = await RateAsync(observer, () => Task.Delay(FrozenTime, _cancel));
            var views = await ViewsAsync(observer);
            var pause = TimeSpan.Zero;
            _domain.ProcessOf(victim).Freeze();
            double during;
            try
            {
                during = await RateAsync(observer, async () => pause = await LongestPauseAsync(() => OrderedAsync(observer), FrozenTime));
            }
            finally
            {
                _domain.ProcessOf(victim).Resume();
            }

            var hasLed = await ViewsAsync(observer) > views;
            await _domain.StartAsync([victim], untilReady: true, _cancel);
            if (hasLed) continue;
            return
            [
                BenchRow.OfTime("faults: a replica frozen, longest time without order", pause.TotalMilliseconds),
                BenchRow.OfRate("faults: a replica frozen, events in order", during, "events/s", before, "the same before"),
            ];
        }

        throw new BenchException("every frozen replica was the leader at that moment");
    }

    /// <summary>Kills replicas until one of them led.</summary>
    private async Task<BenchRow> KillLeaderAsync()
    {
        for (var attempt = 0; attempt < AttemptsMax; attempt++)
        {
            var (victim, observer) = Pair(attempt);
            var views = await ViewsAsync(observer);
            var pause = await KillAsync(victim, () => OrderedAsync(observer));
            if (await ViewsAsync(observer) > views)
                return BenchRow.OfTime("faults: the leader killed, longest time without order", pause.TotalMilliseconds);
        }

        throw new BenchException("no killed replica was the leader at that moment");
    }

    /// <summary>Kills the replica that sends the events to the gateway.</summary>
    private async Task<BenchRow> KillForwarderAsync()
    {
        var before = await SentAsync();
        await Task.Delay(TimeSpan.FromMilliseconds(300), _cancel);
        var victim = (await SentAsync()).Zip(before, (now, then) => (now.Id, Bytes: now.Bytes - then.Bytes)).MaxBy(one => one.Bytes).Id;
        var pause = await KillAsync(victim, () => _output.CountAsync(_cancel));
        return BenchRow.OfTime("faults: the forwarder killed, longest time without a new record in the file", pause.TotalMilliseconds);

        async Task<(string Id, double Bytes)[]> SentAsync() => await Task.WhenAll(_domain.Replicas.Select(async id => (
            id, (await _domain.MetricsAsync(id, _cancel)).Sum("massif_link_sent_bytes_total", ("peer", _domain.Domain.Gateways[0].Id)))));
    }

    /// <summary>Kills a replica, returns the longest pause of a value, and starts the replica again.</summary>
    private async Task<TimeSpan> KillAsync(string victim, Func<Task<double>> value)
    {
        var pause = LongestPauseAsync(value, AfterKill);
        _domain.ProcessOf(victim).Kill();
        var longest = await pause;
        await _domain.StartAsync([victim], untilReady: true, _cancel);
        await Task.Delay(AfterKill, _cancel); // It catches up.
        return longest;
    }

    private Task<TimeSpan> LongestPauseAsync(Func<Task<double>> value, TimeSpan time) =>
        Measurement.LongestPauseAsync(value, step: 1, LookEvery, time, _cancel);

    private async Task<double> RateAsync(string replica, Func<Task> wait)
    {
        var (before, watch) = ((await _domain.MetricsAsync(replica, _cancel)).Sum("massif_events_correlated_total"), Stopwatch.StartNew());
        await wait();
        var after = (await _domain.MetricsAsync(replica, _cancel)).Sum("massif_events_correlated_total");
        return (after - before) / watch.Elapsed.TotalSeconds;
    }

    private async Task<double> OrderedAsync(string replica) =>
        (await _domain.MetricsAsync(replica, _cancel)).Sum("massif_batches_ordered_total");

    private async Task<double> ViewsAsync(string replica) =>
        (await _domain.MetricsAsync(replica, _cancel)).Sum("massif_order_view_changes_total");

    private (string Victim, string Observer) Pair(int attempt) =>
        (_domain.Replicas[attempt % Replicas], _domain.Replicas[(attempt + 1) % Replicas]);
}
