using System.Diagnostics;
using Massif.Client;
using Massif.Domain;

namespace Massif.Benchmarks;

/// <summary>The CPU time that a node's own process needs for an event, alone and with two members.</summary>
internal static class MembersBenchmark
{
    /// <summary>The names on the command line.</summary>
    public const string CoreName = "members", EdgeName = "members-edge";

    private const int Members = 2;
    private const int EdgeEventsPerSecondOfRun = 20_000;
    private static readonly TimeSpan JoinTime = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan StallTime = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Measures the first core under the load of <c>sustained</c>, and where its archive is stored.</summary>
    public static async Task<IReadOnlyList<BenchRow>> CoreAsync(BenchRun run, CancellationToken cancel)
    {
        using var load = PreparedLoad.OfVariedLines((long)run.Slices * SustainedBenchmark.EventsPerSecondOfRun, cancel);
        var alone = await MeasureCoreAsync(run, load, 0, null, cancel);
        return [.. alone, .. await MeasureCoreAsync(run, load, Members, alone[0].Value, cancel)];
    }

    /// <summary>Measures an edge with OSSIM plug-ins.</summary>
    public static async Task<IReadOnlyList<BenchRow>> EdgeAsync(BenchRun run, CancellationToken cancel)
    {
        using var load = new PreparedLoad(GeneratedPlugins.Lines(run.Slices * EdgeEventsPerSecondOfRun), cancel);
        var alone = await MeasureEdgeAsync(run, load, 0, null, cancel);
        return [.. alone, .. await MeasureEdgeAsync(run, load, Members, alone[0].Value, cancel)];
    }

    private static async Task<List<BenchRow>> MeasureCoreAsync(
        BenchRun run, PreparedLoad load, int count, double? cpuAlone, CancellationToken cancel)
    {
        using var domain = BenchDomain.CreateDefault(run.Request);
        var core = domain.Domain.Replicas[0];
        var name = NameOf(CoreName, core, count);
        run.Request.Progress($"{name}: {load.Events:N0} varied lines, until all are searchable");
        using var members = new BenchMembers(run.Request, domain, core, count);
        await domain.StartAllAsync(cancel);
        using var client = new OperatorClient(domain);
        await UntilJoinedAsync(members, async () => (await client.Voting.GetStatusAsync(cancel)).Replicas
            .Single(replica => replica.Id == core.Id).Report?.Members.Count(member => member.Trouble is null) == count, cancel);
        var before = members.Used();
        var measured = await Searchable.MeasureAsync(domain, load, [domain.Syslog], cancel);
        var rows = Rows(name, core, measured, Measurement.Between(before, members.Used(), load.Events, 0), cpuAlone);
        var stored = members.Stored();
        stored.Add(core.Id, BenchMembers.BytesUnder(Path.Combine(domain.DataDirectoryOf(core.Id), "archive")));
        var total = (double)Math.Max(1, stored.Values.Sum()) / load.Events;
        rows.AddRange(stored.Select(one =>
            BenchRow.OfRate($"{name}: archive at {one.Key}", (double)one.Value / load.Events, "B/event", total, "whole archive")));
        return rows;
    }

    private static async Task<List<BenchRow>> MeasureEdgeAsync(
        BenchRun run, PreparedLoad load, int count, double? cpuAlone, CancellationToken cancel)
    {
        const string Parsed = "massif_member_parsed_events_total", Received = "massif_events_received_total";
        using var domain = BenchDomain.CreateDefault(run.Request);
        var edge = domain.Domain.Edges[0];
        var name = NameOf(EdgeName, edge, count);
        run.Request.Progress($"{name}: {load.Events:N0} lines for {GeneratedPlugins.Count} OSSIM plug-ins, after a warm-up");
        GeneratedPlugins.Write(Path.Combine(Path.GetDirectoryName(domain.NodeFile(edge.Id))!, "plugins"));
        domain.Change(edge.Id, "\nedge:\n", "\nedge:\n  parsers: plugins\n");
        using var members = new BenchMembers(run.Request, domain, edge, count);
        await domain.StartAllAsync(cancel);
        using var connections = new Connections([domain.Syslog]);
        await UntilJoinedAsync(members, async () => await SendAsync() > 0 || count == 0, cancel);
        await SendAsync(); // For the JIT compiler of the members, and for those that joined later.
        var (before, beforeMembers, watch) = (await domain.UsedAsync(), members.Used(), Stopwatch.StartNew());
        var parsed = await SendAsync();
        var perSecond = load.Events / watch.Elapsed.TotalSeconds;
        var measured = Measurement.Between(before, await domain.UsedAsync(), load.Events, perSecond);
        var rows = Rows(name, edge, measured, Measurement.Between(beforeMembers, members.Used(), load.Events, 0), cpuAlone);
        if (count > 0) rows.Add(BenchRow.OfRate($"{name}: parsed by members", 100 * parsed / load.Events, "%"));
        return rows;

        // Returns how many of the lines the members have parsed.
        async Task<double> SendAsync()
        {
            var first = await domain.MetricsAsync(edge.Id, cancel);
            return await Load.UntilAsync(stop => load.SendAsync(connections.Sockets, stop), WaitAsync, cancel);

            async Task<double> WaitAsync(CancellationToken stop)
            {
                for (var (last, stalled) = (0.0, Stopwatch.StartNew()); ; await Task.Delay(PollInterval, stop))
                {
                    var now = await domain.MetricsAsync(edge.Id, stop);
                    var done = now.Sum(Received) - first.Sum(Received);
                    if (done >= load.Events) return now.Sum(Parsed) - first.Sum(Parsed);
                    if (done > last) (last, stalled) = (done, Stopwatch.StartNew());
                    if (stalled.Elapsed > StallTime) throw new BenchException($"{edge.Id} stalled at {done} of {load.Events} events");
                }
            }
        }
    }

    private static async Task UntilJoinedAsync(BenchMembers members, Func<Task<bool>> haveJoined, CancellationToken cancel)
    {
        for (var watch = Stopwatch.StartNew(); !await haveJoined(); await Task.Delay(PollInterval, cancel))
            if (watch.Elapsed > JoinTime) throw new BenchException($"the members did not join: {members.LastWords}");
    }

    /// <summary>Returns the rows of a measurement. The first has the CPU time of the node's own process.</summary>
    private static List<BenchRow> Rows(string name, DomainNode node, Measurement nodes, Measurement members, double? cpuAlone) =>
    [
        BenchRow.OfRate($"{name}: own CPU", nodes.CpuByNode[node.Id], "us/event", cpuAlone, cpuAlone is null ? null : "alone"),
        .. members.CpuByNode.Select(member => BenchRow.OfRate($"{name}: CPU of {member.Key}", member.Value, "us/event")),
        BenchRow.OfRate(name, Math.Round(nodes.PerSecond), "events/s"),
    ];

    private static string NameOf(string benchmark, DomainNode node, int members) =>
        $"{benchmark}: {node.Id} {(members == 0 ? "alone" : $"with {members} members")}";
}
