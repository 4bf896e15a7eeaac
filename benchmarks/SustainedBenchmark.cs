using System.Diagnostics;

namespace Massif.Benchmarks;

/// <summary>The domain of <c>massif init</c> with varied lines, from the first byte until the last event is searchable.</summary>
internal static class SustainedBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "sustained";

    /// <summary>The size of the load for each second of <c>--seconds</c>.</summary>
    public const int EventsPerSecondOfRun = 500_000;

    /// <summary>Measures the domain, then the requested peers with the same lines, then alarms without load.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var events = (long)run.Slices * EventsPerSecondOfRun;
        run.Request.Progress($"{Name}: {events:N0} varied lines into the default domain, until all are searchable");
        using var load = PreparedLoad.OfVariedLines(events, cancel);
        var rows = await RunDomainAsync(run, load, cancel);
        if (run.Rsyslog is not null) Compare(Rsyslog.Name, await RsyslogPeer.RunAsync(run, load, cancel));
        if (run.OpenSearch is not null) Compare(OpenSearch.Name, await OpenSearchPeer.RunAsync(run, load, cancel));
        rows.Add(BenchRow.OfTime($"{Name} without load: line to voted alarm, 1 edge", await NoLoad.MeasureAsync(run, 1, cancel)));
        rows.Add(BenchRow.OfTime($"{Name} without load: line to voted alarm, 3 edges", await NoLoad.MeasureAsync(run, 3, cancel)));
        return rows;

        void Compare(string name, BenchRow peer) =>
            rows.AddRange(peer, BenchRow.OfRate($"{Name}: compared with {name}", rows[0].Value, peer.Unit, peer.Value, $"peer {name}"));
    }

    private static async Task<List<BenchRow>> RunDomainAsync(BenchRun run, PreparedLoad load, CancellationToken cancel)
    {
        using var domain = BenchDomain.CreateDefault(run.Request);
        var ready = await domain.StartAllAsync(cancel);
        var measured = await Searchable.MeasureAsync(domain, load, [domain.Syslog], cancel);
        run.Request.Progress($"  {measured.PerSecond:N0} events/s, {measured.CpuByNode.Values.Sum():F2} us of CPU time per event");
        var (memory, lineBytes) = (domain.Memory(), (double)load.Bytes / load.Events);
        var indexing = Stopwatch.StartNew();
        var archived = await Searchable.MeasureIndexedBytesAsync(domain, cancel) / load.Events;
        List<BenchRow> rows =
        [
            BenchRow.OfNodes(Name, measured, run.Machine.Tcp / lineBytes, "loopback TCP", memory),
            BenchRow.OfRate($"{Name}: peak memory of a core", domain.Replicas.Max(core => memory[core]), "MiB"),
            BenchRow.OfRate($"{Name}: archive size", archived, "B/event", lineBytes, "length of a line"),
            BenchRow.OfTime($"{Name}: indexing afterward", indexing.Elapsed.TotalMilliseconds),
            BenchRow.OfTime($"{Name}: start until ready", ready.TotalMilliseconds),
        ];
        using var sender = new SyslogSender(domain.Syslog, allowed: 0, next: new VariedLines(seed: 2).Live(lines: 100));
        rows.AddRange(await HalfLoad.RunAsync(run, domain, sender, Name, measured.PerSecond / 2, blocks: null, cancel));
        return rows;
    }
}
