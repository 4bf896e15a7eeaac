using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Massif.Client;

namespace Massif.Benchmarks;

/// <summary>Measures how long a new domain takes to make events searchable, including the deferred work of every archive.</summary>
internal static class Searchable
{
    private const string InternalEvents = "event.dataset starts_with massif";
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan StallTimeout = TimeSpan.FromMinutes(2);

    /// <summary>Sends a load with one connection to each of the listeners, and measures from the first byte.</summary>
    /// <exception cref="BenchException">The domain stalled, or does not have exactly the events that were sent.</exception>
    public static async Task<Measurement> MeasureAsync(
        BenchDomain domain, PreparedLoad load, IReadOnlyList<IPEndPoint> listeners, CancellationToken cancel,
        IReadOnlyList<string>? tenants = null)
    {
        using var connections = Connect(listeners);
        using var client = new OperatorClient(domain);
        var before = await domain.UsedAsync();
        var watch = Stopwatch.StartNew();
        var answer = await Load.UntilAsync(
            stop => load.SendAsync(connections.Sockets, stop), stop => WaitAsync(domain, client, load.Events, stop), cancel);
        var measured = Measurement.Between(before, await UsedAtEndAsync(), load.Events, load.Events / watch.Elapsed.TotalSeconds);
        if (tenants is [_, ..]) await VerifyTenantsAsync(client, tenants, load.Events, cancel);
        else await VerifyAsync(client, answer, load.Events, cancel);
        return measured;

        Task<Usage> UsedAtEndAsync()
        {
            watch.Stop();
            return domain.UsedAsync();
        }
    }

    /// <summary>Waits until every archive has the events and no backlog, then counts them with a voted search.</summary>
    /// <exception cref="BenchException">The domain stalled, or the search failed.</exception>
    public static async Task<SearchAnswer> WaitAsync(BenchDomain domain, OperatorClient client, long sent, CancellationToken cancel)
    {
        // One core at a time, so that polling takes little CPU time from the nodes.
        foreach (var core in domain.Replicas) await WaitForArchiveAsync(domain, core, sent, cancel);
        return await SearchAsync(client, new() { Kind = SearchKind.Count }, cancel);
    }

    /// <summary>Waits until every core has built its index, and returns the size of the largest archive with that.</summary>
    /// <exception cref="BenchException">A core stalled.</exception>
    public static async Task<double> MeasureIndexedBytesAsync(BenchDomain domain, CancellationToken cancel)
    {
        var (last, stalled) = (0.0, Stopwatch.StartNew());
        for (; ; await Task.Delay(PollInterval, cancel))
        {
            var cores = await Task.WhenAll(domain.Replicas.Select(core => domain.MetricsAsync(core, cancel)));
            var left = cores.Sum(core => core.Sum("massif_archive_unindexed_events"));
            if (left == 0) return cores.Max(core => core.Sum("massif_archive_bytes") + core.Sum("massif_archive_index_bytes"));
            if (left != last) stalled.Restart();
            last = left;
            if (stalled.Elapsed >= StallTimeout) throw new BenchException($"the cores stalled with {left} events left to index");
        }
    }

    /// <summary>Checks that a count, less the events that the edges generated themselves, equals the number sent.</summary>
    /// <exception cref="BenchException">It does not.</exception>
    public static async Task VerifyAsync(OperatorClient client, SearchAnswer all, long sent, CancellationToken cancel)
    {
        var own = await SearchAsync(client, new() { Kind = SearchKind.Count, Where = InternalEvents, Scope = all.Scope }, cancel);
        var counted = all.Read()?.Count - own.Read()?.Count;
        if (counted != sent) throw new BenchException($"{sent} events were sent, but a search counts {counted}");
    }

    private static async Task VerifyTenantsAsync(OperatorClient client, IReadOnlyList<string> tenants, long sent, CancellationToken cancel)
    {
        var request = new SearchRequest { Kind = SearchKind.Count, Where = $"not {InternalEvents}", IsUrgent = true };
        long? counted = 0;
        foreach (var tenant in tenants) counted += (await client.Voting.In(tenant).SearchAsync(request, cancel)).Read()?.Count;
        if (counted != sent) throw new BenchException($"{sent} events were sent, but the searches of the tenants count {counted}");
    }

    private static async Task WaitForArchiveAsync(BenchDomain domain, string core, long sent, CancellationToken cancel)
    {
        var (last, stalled) = (default((double, double, double)), Stopwatch.StartNew());
        for (; ; await Task.Delay(PollInterval, cancel))
        {
            var metrics = await domain.MetricsAsync(core, cancel);
            var (events, backlog) = (metrics.Sum("massif_archive_events"), metrics.Sum("massif_archive_backlog_files"));
            if (events >= sent && backlog == 0 && events >= sent + await CountInternalAsync(domain, cancel)) return;
            var progress = (events, backlog, metrics.Sum("massif_events_correlated_total"));
            if (progress != last) stalled.Restart();
            last = progress;
            if (stalled.Elapsed < StallTimeout) continue;
            throw new BenchException(
                $"{sent} events were sent, but the archive of {core} stalled at {events} with {backlog} files to compact");
        }
    }

    private static async Task<double> CountInternalAsync(BenchDomain domain, CancellationToken cancel) =>
        (await Task.WhenAll(domain.Domain.Edges.Select(edge => domain.MetricsAsync(edge.Id, cancel))))
            .Sum(metrics => metrics.Sum("massif_internal_events_total"));

    private static async Task<SearchAnswer> SearchAsync(OperatorClient client, SearchRequest request, CancellationToken cancel)
    {
        var answer = await client.Voting.SearchAsync(request with { IsUrgent = true }, cancel);
        return answer.Json is null ? throw new BenchException($"the search failed: {answer.Error}") : answer;
    }

    private static Connections Connect(IReadOnlyList<IPEndPoint> listeners)
    {
        try
        {
            return new(listeners);
        }
        catch (SocketException failure)
        {
            var hint = failure.SocketErrorCode == SocketError.TooManyOpenSockets ? "; raise the limit with ulimit -n" : "";
            throw new BenchException($"cannot open {listeners.Count} connections: {failure.Message}{hint}");
        }
    }
}
