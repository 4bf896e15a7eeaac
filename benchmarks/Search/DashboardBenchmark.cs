using System.Diagnostics;
using Massif.Client;

namespace Massif.Benchmarks;

/// <summary>The eight searches of a dashboard over the last 24 hours, through the voting client on the default domain.</summary>
internal static class DashboardBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "dashboard";

    private const int EventsPerSecondOfRun = 1_250_000;
    private const int Repeats = 5;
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
        run.Request.Progress($"{Name}: {events:N0} varied lines into the default domain, then {Panels.Length} searches at once");
        using var load = PreparedLoad.OfVariedLines(events, cancel);
        using var domain = BenchDomain.CreateDefault(run.Request);
        await domain.StartAllAsync(cancel);
        await Searchable.MeasureAsync(domain, load, [domain.Syslog], cancel);
        using var client = new OperatorClient(domain);
        var rows = new List<BenchRow>();
        await MeasureAsync("eight panels", Panels);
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

    private static async Task<double> BesideSlowSearchAsync(VotingClient client, CancellationToken cancel)
    {
        // No index helps with a negation, so every event is tested against every pattern.
        var where = string.Join(" and ", Enumerable.Range(0, 60).Select(i => $"not message like \"*e*{i}*never*\""));
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var slow = client.SearchAsync(new() { Kind = SearchKind.Count, Where = where }, stop.Token);
        try
        {
            await LoadAsync(client, Panels, cancel); // Meanwhile the slow search starts on all cores.
            var time = await LoadAsync(client, Panels, cancel);
            return slow.IsCompleted ? throw new BenchException($"the slow search ended first: {(await slow).Error ?? "no error"}") : time;
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAny(slow);
        }
    }

    private static async Task<double> LoadAsync(VotingClient client, SearchRequest[] panels, CancellationToken cancel)
    {
        var (now, watch) = (TimeProvider.System.GetUtcNow(), Stopwatch.StartNew());
        var answers = await Task.WhenAll(panels.Select(panel => client.SearchAsync(
            panel with { Since = now.AddDays(-1), Until = now, Step = 1_800, Limit = 10, IsUrgent = true }, cancel)));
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
