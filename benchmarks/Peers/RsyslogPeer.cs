using System.Diagnostics;

namespace Massif.Benchmarks;

/// <summary>The installed rsyslog with the lines of our benchmarks: from one input to a file, without parsers or syncs.</summary>
internal static class RsyslogPeer
{
    private static readonly TimeSpan StallTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Measures one protocol.</summary>
    /// <exception cref="BenchException">It did not start, or accepted no data.</exception>
    public static async Task<BenchRow> RunAsync(BenchRun run, IngestWay way, CancellationToken cancel)
    {
        run.Request.Progress($"{NameOf(way)}, {run.Rsyslog}");
        using var rsyslog = Rsyslog.Start(run.Rsyslog!, way);
        using var sender = await rsyslog.ConnectAsync(() => way.Connect(rsyslog.Listener), cancel);
        var work = new Workload(
            () => Task.FromResult(rsyslog.WrittenBytes / SyslogLines.LineBytes), () => Task.FromResult(rsyslog.Server.Used()));
        var measured = await Measurement.TakeAsync(run, work, cancel);
        var (limit, what) = way.LimitOf(run.Machine);
        return BenchRow.OfNodes(NameOf(way), measured, limit, what, rsyslog.Server.Memory());
    }

    /// <summary>Measures a prepared load over TCP, from the first byte until the file has the last line.</summary>
    /// <exception cref="BenchException">It did not start, or did not write exactly the bytes that were sent.</exception>
    public static async Task<BenchRow> RunAsync(BenchRun run, PreparedLoad load, CancellationToken cancel)
    {
        const string Name = $"peer {Rsyslog.Name}: varied lines to file";
        run.Request.Progress($"{Name}, {run.Rsyslog}");
        using var rsyslog = Rsyslog.Start(run.Rsyslog!, IngestWay.Tcp);
        using var connections = await rsyslog.ConnectAsync(() => new Connections([rsyslog.Listener]), cancel);
        var (before, watch) = (rsyslog.Server.Used(), Stopwatch.StartNew());
        var written = await Load.UntilAsync(stop => load.SendAsync(connections.Sockets, stop), WaitAsync, cancel);
        var perSecond = load.Events / watch.Elapsed.TotalSeconds;
        var measured = Measurement.Between(before, rsyslog.Server.Used(), load.Events, perSecond);
        if (written != load.Bytes) throw new BenchException($"{load.Bytes} bytes were sent, but {Rsyslog.Name} wrote {written}");
        return BenchRow.OfNodes(Name, measured, run.Machine.Tcp * load.Events / load.Bytes, "loopback TCP", rsyslog.Server.Memory());

        async Task<long> WaitAsync(CancellationToken stop)
        {
            var (last, stalled) = (0L, Stopwatch.StartNew());
            while (last < load.Bytes && stalled.Elapsed < StallTimeout)
            {
                await Task.Delay(10, stop);
                var length = rsyslog.WrittenBytes;
                if (length > last) stalled.Restart();
                last = length;
            }

            return last;
        }
    }

    /// <summary>Returns the name of the row for a protocol.</summary>
    public static string NameOf(IngestWay way) => $"peer {Rsyslog.Name}: {way.Protocol} to file";
}
