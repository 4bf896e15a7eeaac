using System.Diagnostics;
using System.Net.Sockets;
using Massif.Client;
using Massif.Domain;

namespace Massif.Benchmarks;

/// <summary>From TCP syslog through a real edge and four replicas to an alarm that a client accepts.</summary>
internal static class WholeWayBenchmark
{
    private const int Replicas = 4;
    private const int Relays = 2;

    private const int Alarms = 3;
    private static readonly TimeSpan AlarmTime = TimeSpan.FromSeconds(30);

    /// <summary>Measures the throughput, then the time to a voted alarm under the same load and at half of it.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, bool copies, CancellationToken cancel)
    {
        var (name, nameOfOrder) = copies ? ("whole-way-3-paths", "ordered-3-paths") : ("whole-way", "ordered");
        run.Request.Progress($"{name}: TCP syslog, edge, {(copies ? "3 paths, " : "")}{Replicas} replicas, rules, voted alarm");
        using var domain = BenchDomain.Create(run.Request, Replicas, copies ? Relays : 0, copies ? ChannelPaths.Copies : ChannelPaths.One);
        using var blocks = BlockWatch.Begin();
        if (blocks is not null) domain.Change(domain.Edge.Id, "\n    decisions:\n", $"\n{BlockWatch.EdgeText}    decisions:\n");
        await domain.StartAsync(domain.Domain.Nodes.Select(node => node.Id), untilReady: true, cancel);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        using var sender = new SyslogSender(domain.Syslog, Load.UnderWay);
        var pacing = Load.HighestAsync(domain, sender, output: null, stop.Token);
        var ordered = new RateLog();
        try
        {
            var measured = await Measurement.TakeAsync(run, domain.Doing(DoneAsync), cancel);
            var alarm = await AlarmTimeAsync(domain, cancel);
            var metrics = await domain.MetricsAsync(domain.Edge.Id, cancel);
            var (repeats, batches) = (metrics.Sum("massif_initial_repeats_total"), metrics.Sum("massif_batches_published_total"));
            run.Request.Progress($"{name}: {repeats} repeats of {batches} batches");
            // With copies a batch crosses four direct links, two to the relays, and four behind each relay.
            var hops = copies ? Replicas + (Relays * (1 + Replicas)) : Replicas;
            var limit = run.Machine.Tls / (hops * SyslogLines.PackedBytes);
            var row = BenchRow.OfNodes(name, measured, limit, $"TLS over {hops} hops", domain.Memory());
            await stop.CancelAsync(); // The next measurement uses another rate.
            await pacing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return
            [
                row,
                BenchRow.OfRate(nameOfOrder, ordered.PerSecond(run.Slices), "events/s", measured.PerSecond, name),
                BenchRow.OfTime($"{name}: line to voted alarm", Math.Round(alarm.TotalMilliseconds)),
                .. await HalfLoad.RunAsync(run, domain, sender, name, measured.PerSecond / 2, blocks, cancel),
            ];
        }
        finally
        {
            await stop.CancelAsync();
            await pacing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        async Task<double> DoneAsync()
        {
            var batches = await domain.LowestAsync("massif_batches_ordered_total", cancel);
            ordered.Note(batches * EdgeMetrics.EventsPerBatch(await domain.MetricsAsync(domain.Edge.Id, cancel)));
            return await domain.LowestAsync("massif_events_correlated_total", cancel);
        }
    }

    /// <summary>Returns the median time from a fifth failed login to the alarm that f + 1 replicas report identically.</summary>
    private static async Task<TimeSpan> AlarmTimeAsync(BenchDomain domain, CancellationToken cancel)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(AlarmTime);
        using var client = new OperatorClient(domain);
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(domain.Syslog, cancel);
        var times = new List<double>();
        try
        {
            for (var alarm = 0; alarm < Alarms; alarm++)
            {
                var address = $"192.0.2.{alarm + 1}";
                var watch = Stopwatch.StartNew();
                await socket.SendAsync(SyslogLines.FailedLogins(address, 5), cancel);
                while (!(await client.Voting.GetAlarmsAsync(limit.Token)).Alarms.Any(made => made.Key.Any(field => field.Value == address)))
                    await Task.Delay(5, limit.Token);
                times.Add(watch.Elapsed.TotalMilliseconds);
            }
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new BenchException($"no alarm was agreed within {AlarmTime.TotalSeconds} s");
        }

        return TimeSpan.FromMilliseconds(Measurement.Median(times));
    }
}
