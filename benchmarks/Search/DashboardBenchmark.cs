using System.Diagnostics;
using Massif.Client;
using Massif.Configuration;

namespace Massif.Benchmarks;

/// <summary>The searches of dashboards over the last 24 hours, through the voting client on the default domain.</summary>
internal static class DashboardBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "dashboard";

    private const int EventsPerSecondOfRun = 1_250_000;
    private const int Repeats = 3;
    private const int ValuesPerPanel = 7;
    private const string FailedLogins = "event.action == login and event.outcome == failure and not tags has same_attempt";

    private static readonly SearchRequest[] Panels =
    [
        new() { Kind = SearchKind.Count },
        new() { Kind = SearchKind.Count, Where = FailedLogins },
        new() { Kind = SearchKind.Times, Where = FailedLogins },
        new() { Kind = SearchKind.Times, SplitBy = "host.name" },
        new() { Kind = SearchKind.Times, SplitBy = "event.outcome", Where = "event.action == login" },
        new() { Kind = SearchKind.Values, Field = "source.ip", Where = FailedLogins },
        new() { Kind = SearchKind.Values, Field = "user.name", Where = FailedLogins },
        new() { Kind = SearchKind.Values, Field = "host.name" },
    ];

    /// <summary>Measures with 10 million events at the default duration.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var events = (long)run.Slices * EventsPerSecondOfRun;
        run.Request.Progress($"{Name}: {events:N0} varied lines into the default domain, then the searches of each dashboard at once");
        using var load = PreparedLoad.OfVariedLines(events, cancel);
        using var domain = BenchDomain.CreateDefault(run.Request);
        await domain.StartAllAsync(cancel);
        await Searchable.MeasureAsync(domain, load, [domain.Syslog], cancel);
        await Searchable.MeasureIndexedBytesAsync(domain, cancel); // Otherwise indexing competes with the searches.
        using var client = new OperatorClient(domain);
        var rows = new List<BenchRow>();
        await MeasureAsync("eight panels", Panels);
        await MeasureAsync("Web", [.. WebPanels().Distinct()]); // The console sends equal searches once.
        await MeasureAsync("top of all addresses", [new() { Kind = SearchKind.Values, Field = "source.ip" }]);
        await MeasureAsync("a panel that reads events", [new() { Kind = SearchKind.Values, Field = "url.path" }]);
        rows.Add(BenchRow.OfTime($"{Name}: eight panels beside a slow search", await BesideSlowSearchAsync(client.Voting, cancel)));
        var memory = domain.Memory();
        return [.. rows, BenchRow.OfRate($"{Name}: peak memory of a core", domain.Replicas.Max(core => memory[core]), "MiB")];

        async Task MeasureAsync(string name, SearchRequest[] panels)
        {
            rows.Add(BenchRow.OfTime($"{Name}: {name}, first load", await LoadAsync(client.Voting, panels, cancel)));
            var times = new List<double>();
            while (times.Count < Repeats) times.Add(await LoadAsync(client.Voting, panels, cancel));
            rows.Add(BenchRow.OfTime($"{Name}: {name}, repeated", Measurement.Median(times)));
        }
    }

    /// <summary>Returns the search that the console sends for each panel of its built-in Web dashboard.</summary>
    internal static SearchRequest[] WebPanels()
    {
        const string File = "web.yaml";
        using var reader = new StreamReader(typeof(DashboardBenchmark).Assembly.GetManifestResourceStream(File)!);
        return [.. YamlDocument.Parse(File, reader.ReadToEnd(), new())!.Maps("panels", 1, int.MaxValue).Select(SearchOf)];

        static SearchRequest SearchOf(YamlMap panel)
        {
            var search = new SearchRequest { Where = panel.Text("search", ""), Limit = ValuesPerPanel };
            return (panel.Text("chart", ""), panel.Text("field", "")) switch
            {
                ("number", "") => search with { Kind = SearchKind.Count },
                ("columns" or "lines", var field) => search with { Kind = SearchKind.Times, SplitBy = field },
                (_, var field) => search with { Kind = SearchKind.Values, Field = field },
            };
        }
    }

    private static async Task<double> BesideSlowSearchAsync(VotingClient client, CancellationToken cancel)
    {
        return await Load.UntilAsync(SearchSlowlyAsync, LoadTwiceAsync, cancel);

        async Task SearchSlowlyAsync(CancellationToken stop)
        {
            for (var round = 0; !stop.IsCancellationRequested; round++)
            {
                // No index helps with a negation, and no cache with a new pattern.
                var where = string.Join(" and ", Enumerable.Range(round, 60).Select(i => $"not message like \"*e*{i}*r*t*\""));
                var answer = await client.SearchAsync(new() { Kind = SearchKind.Count, Where = where }, stop);
                if (answer.Json is null) throw new BenchException($"the slow search failed: {answer.Error}");
            }
        }

        async Task<double> LoadTwiceAsync(CancellationToken stop)
        {
            await LoadAsync(client, Panels, stop); // Meanwhile the slow search starts on all cores.
            return await LoadAsync(client, Panels, stop);
        }
    }

    private static async Task<double> LoadAsync(VotingClient client, SearchRequest[] panels, CancellationToken cancel)
    {
        var (now, watch) = (TimeProvider.System.GetUtcNow(), Stopwatch.StartNew());
        var answers = await Task.WhenAll(panels.Select(panel => client.SearchAsync(
            panel with { Since = now.AddDays(-1), Until = now, Step = 1_800, Limit = Math.Min(panel.Limit, 10), IsUrgent = true },
            cancel)));
        watch.Stop();
        foreach (var answer in answers)
        {
            if (answer.Read() is not ({ Count: > 0 } or { Times.Count: > 0 } or { Values.Count: > 0 }))
                throw new BenchException($"a search failed: {answer.Error ?? "it found nothing"}");
            if (answer.Replicas.FirstOrDefault(core => core.State == ReplicaState.Differs) is { } differing)
                throw new BenchException($"{differing.Id} returned a different result");
        }

        return watch.Elapsed.TotalMilliseconds;
    }
}
