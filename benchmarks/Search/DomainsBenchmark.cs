using System.Diagnostics;
using Massif.Client;
using Massif.Client.Queries;

namespace Massif.Benchmarks;

/// <summary>What further domains cost each domain, and the client that searches them as one.</summary>
internal static class DomainsBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "scale-domains";

    private const int RealDomains = 8, SimulatedDomains = 64, ComparedDomains = 4;
    private const int EventsPerSecondOfRun = 125_000, RoundsPerSecondOfRun = 8;

    /// <summary>Measures with a million events in each domain at the default duration.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        List<BenchDomain> domains = [];
        List<OperatorClient> clients = [];
        try
        {
            for (var i = 0; i < RealDomains; i++) domains.Add(BenchDomain.CreateDefault(run.Request, one => one with { Relays = 0 }));
            var (alone, together) = (await FillAsync(run, domains[..1], cancel), await FillAsync(run, domains[1..], cancel));
            List<BenchRow> rows =
            [
                BenchRow.OfRate($"{Name}: CPU time of one domain alone", alone, "us/event"),
                BenchRow.OfRate($"{Name}: CPU time of one among {RealDomains}", together, "us/event", alone, "one alone"),
            ];

            // A domain stands in for several, each with its own connections.
            for (var i = 0; i < SimulatedDomains; i++) clients.Add(new(domains[i % RealDomains]));
            List<NamedDomain> named = [.. clients.Select((client, i) => new NamedDomain($"d{i}", client.Voting))];
            rows.Add(await CompareAsync(run, domains[..ComparedDomains], named[..ComparedDomains], cancel));
            foreach (var count in (int[])[2, RealDomains, SimulatedDomains]) rows.AddRange(await ClientAsync(run, named[..count], cancel));
            return rows;
        }
        finally
        {
            clients.ForEach(client => client.Dispose());
            domains.ForEach(domain => domain.Dispose());
        }
    }

    /// <summary>Sends the same load to some new domains at once, and returns the mean CPU time of a domain for each event.</summary>
    private static async Task<double> FillAsync(BenchRun run, List<BenchDomain> domains, CancellationToken cancel)
    {
        using var load = PreparedLoad.OfVariedLines((long)run.Slices * EventsPerSecondOfRun, cancel);
        run.Request.Progress($"{Name}: {load.Events:N0} varied lines into each of {domains.Count}");
        foreach (var domain in domains) await domain.StartAllAsync(cancel);
        var measured = await Task.WhenAll(domains.Select(domain => Searchable.MeasureAsync(domain, load, [domain.Syslog], cancel)));
        foreach (var domain in domains) await Searchable.MeasureIndexedBytesAsync(domain, cancel);
        return measured.Average(one => one.CpuByNode.Values.Sum());
    }

    /// <summary>Compares the CPU time of cores and client for one search with that for a search in each domain, in turns.</summary>
    private static async Task<BenchRow> CompareAsync(
        BenchRun run, List<BenchDomain> domains, List<NamedDomain> named, CancellationToken cancel)
    {
        run.Request.Progress($"{Name}: searches in {named.Count} domains, as one and one by one");
        var (rounds, joint, single) = (run.Slices * RoundsPerSecondOfRun, 0.0, 0.0);
        for (var round = -rounds; round < rounds; round++) // The first half warms up.
        {
            var asOne = await CostOfAsync(() => SearchAsync(new(named), 2 * (round + rounds), cancel));
            var oneByOne = await CostOfAsync(() =>
                Task.WhenAll(named.Select(one => SearchAsync(new([one]), (2 * (round + rounds)) + 1, cancel))));
            if (round >= 0) (joint, single) = (joint + asOne, single + oneByOne);
        }

        return BenchRow.OfRate($"{Name}: CPU time of four searches in {named.Count}", joint / rounds, "ms", single / rounds, "one by one");

        async Task<double> CostOfAsync(Func<Task> search)
        {
            var before = Used();
            await search();
            return Used() - before;
        }

        double Used() => Environment.CpuUsage.TotalTime.TotalMilliseconds + domains
            .SelectMany(domain => domain.CpuTime().Where(node => domain.Replicas.Contains(node.Key)))
            .Sum(core => core.Value.TotalMilliseconds);
    }

    private static async Task<BenchRow[]> ClientAsync(BenchRun run, List<NamedDomain> named, CancellationToken cancel)
    {
        run.Request.Progress($"{Name}: a client of {named.Count} domains");
        var (domains, name) = (new DomainSet(named), $"{Name}: client of {named.Count}");
        await SearchAsync(domains, 1_000 + (100 * named.Count), cancel); // It connects.
        OwnMemory.ResetPeak();
        var (before, watch) = (Environment.CpuUsage.TotalTime, Stopwatch.StartNew());
        for (var round = 1; round <= run.Slices; round++) await SearchAsync(domains, 1_000 + (100 * named.Count) + round, cancel);
        var (time, cpu) = (watch.Elapsed, Environment.CpuUsage.TotalTime - before);
        return
        [
            BenchRow.OfTime($"{name}, its CPU time for four searches", cpu.TotalMilliseconds / run.Slices),
            BenchRow.OfTime($"{name}, their duration", time.TotalMilliseconds / run.Slices),
            BenchRow.OfRate($"{name}, peak memory", OwnMemory.Peak().Values.Single(), "MiB"),
        ];
    }

    /// <summary>Runs four kinds of search, and checks them for gaps as a command does. Each number avoids the caches anew.</summary>
    private static async Task SearchAsync(DomainSet domains, int number, CancellationToken cancel)
    {
        var where = $"source.port > {1_000 + number}";
        SearchRequest[] requests =
        [
            new() { Kind = SearchKind.Count, Where = $"user{1_000 + (number % 4_000)}" },
            new() { Kind = SearchKind.Values, Where = where, Field = "host.name", Limit = 10 },
            new() { Kind = SearchKind.Table, Where = where, Stages = "stats count(), dc(user.name) by host.name" },
            new() { Where = where, NewestFirst = true },
        ];
        foreach (var request in requests)
        {
            var answer = await domains.SearchAsync(request, cancel);
            if (answer.Json is null || answer.Missing is not [])
                throw new BenchException($"the search {request.Where} failed: {answer.Error ?? answer.Missing[0].Sentence}");
            await SearchGap.FindAsync(domains, request, answer, cancel);
        }
    }
}
