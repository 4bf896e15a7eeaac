using System.Diagnostics;

namespace Massif.Benchmarks;

/// <summary>Intake, size and first searches, beside VictoriaLogs with as many copies if it is installed.</summary>
internal static class RaceBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "race";

    private const long MixedPerSecondOfRun = 1_000_000, JsonPerSecondOfRun = 375_000;

    private static readonly int[] Copies = [1, 4];

    /// <summary>Measures with 8 million varied lines and 3 million JSON objects at the default duration.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var rows = new List<BenchRow>();
        using (var mixed = PreparedLoad.OfVariedLines(run.Slices * MixedPerSecondOfRun, cancel))
            await CompareAsync("mixed", mixed, LogQuery.Mixed(mixed), peer => peer.SendSyslogAsync(mixed, cancel));
        using var lines = new PreparedLoad(StructuredLines.Generate(run.Slices * JsonPerSecondOfRun, isSyslog: true), cancel);
        using var objects = new PreparedLoad(StructuredLines.Generate(lines.Events, isSyslog: false), cancel);
        await CompareAsync("JSON", lines, LogQuery.Structured, peer => peer.SendJsonAsync(objects, cancel));
        return rows;

        async Task CompareAsync(string kind, PreparedLoad load, IReadOnlyList<LogQuery> queries, Func<VictoriaLogs, Task> sendToPeer)
        {
            foreach (var copies in Copies)
            {
                var heat = new Heat(run, $"{Name}: {kind}, {copies} {(copies == 1 ? "copy" : "copies")}", copies, load, queries);
                var own = await heat.MeasureDomainAsync(cancel);
                rows.AddRange(own.ToRows(await heat.MeasurePeerAsync(sendToPeer, cancel)));
            }
        }
    }

    private sealed class Heat(BenchRun run, string name, int copies, PreparedLoad load, IReadOnlyList<LogQuery> queries)
    {
        public async Task<LogResults> MeasureDomainAsync(CancellationToken cancel)
        {
            run.Request.Progress($"{name}: {load.Events:N0} lines, then {queries.Count} searches");
            using var domain = BenchDomain.CreateDefault(
                run.Request, defaults => defaults with { Replicas = copies, Relays = copies == 1 ? 0 : defaults.Relays });
            await domain.StartAllAsync(cancel);
            var measured = await Searchable.MeasureAsync(domain, load, [domain.Syslog], cancel);
            var searchable = domain.CpuTime();
            var bytes = await Searchable.MeasureIndexedBytesAsync(domain, cancel);
            var intake = IntakeRow(name, measured.WithDeferred(searchable, domain.CpuTime(), load.Events), domain.Memory());
            using var api = await QueryApi.StartAsync(domain, cancel);
            var results = await TimeAsync(query => api.QueryAsync(query.Text, cancel));
            return new(intake, bytes / load.Events, domain.Memory(), results);
        }

        public async Task<LogResults?> MeasurePeerAsync(Func<VictoriaLogs, Task> send, CancellationToken cancel)
        {
            using var peer = await VictoriaLogs.StartAsync(copies, run.Request.Progress, cancel);
            if (peer is null) return null;
            var (before, watch) = (peer.Used(), Stopwatch.StartNew());
            await send(peer);
            await peer.WaitUntilSearchableAsync(load.Events, cancel);
            var (rate, searchable) = (load.Events / watch.Elapsed.TotalSeconds, peer.Used());
            var bytes = await peer.SettledBytesAsync(cancel);
            var measured = Measurement.Between(before, searchable, load.Events, rate);
            var intake = IntakeRow(
                $"peer {VictoriaLogs.Name}: {name}", measured.WithDeferred(searchable.Cpu, peer.Used().Cpu, load.Events), peer.Memory());
            var results = await TimeAsync(query => peer.QueryAsync(query.LogsQl, cancel));
            return new(intake, bytes / load.Events, peer.Memory(), results);
        }

        private BenchRow IntakeRow(string row, Measurement measured, Dictionary<string, double> memory)
        {
            run.Request.Progress($"  {measured.PerSecond:N0} events/s, {measured.CpuByNode.Values.Sum():F2} us of CPU time per event");
            return BenchRow.OfNodes(row, measured, run.Machine.Tcp * load.Events / load.Bytes, "loopback TCP", memory);
        }

        private async Task<List<QueryResult>> TimeAsync(Func<LogQuery, Task<string>> search)
        {
            var results = new List<QueryResult>();
            foreach (var query in queries)
            {
                var watch = Stopwatch.StartNew();
                var result = QueryResult.Parse(query.Name, await search(query), watch.Elapsed);
                run.Request.Progress($"  {query.Name}: {result.Rows.Split(',')[0]} in {result.Time.TotalMilliseconds:N0} ms");
                results.Add(result);
            }

            return results;
        }
    }
}
