using Massif.Client;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Status.Pages;

/// <summary>A host and the edge that got its events.</summary>
/// <param name="Edge">Id of the edge.</param>
/// <param name="Host">Name of the host, as the events have it.</param>
/// <param name="Events">Number of events in the last quarter of an hour.</param>
public sealed record SourceCount(string Edge, string Host, long Events);

/// <summary>The hosts that sent events lately, counted once a minute for all browsers.</summary>
internal sealed class RecentHosts(TimeProvider time) : IDisposable
{
    private const int Most = 12;
    private const string Query =
        "SELECT edge, host_name, count(*) AS events FROM events WHERE host_name IS NOT NULL "
        + "GROUP BY edge, host_name ORDER BY events DESC, edge, host_name";

    private static readonly TimeSpan Lately = TimeSpan.FromMinutes(15);
    private readonly KeptAnswers<IReadOnlyList<SourceCount>> _sources = new(time);

    /// <summary>Returns those with the most events; none while the replicas do not answer.</summary>
    public async Task<IReadOnlyList<SourceCount>> GetAsync(UserClient client, CancellationToken cancel) => await _sources.GetAsync(
        client,
        async now =>
        {
            var lately = new SearchRequest { Where = "event.dataset != massif", Clock = SearchClock.Arrival, Since = now - Lately };
            var answer = await client.SearchAsync(lately with { Kind = SearchKind.Rows, Sql = Query, Limit = Most }, cancel);
            return answer.Json is { } json
                ?
                [
                    .. json.GetProperty("rows").EnumerateArray().Select(row => new SourceCount(
                        row.GetProperty("edge").ToString(), row.GetProperty("host_name").ToString(), row.GetProperty("events").GetInt64())),
                ]
                : null;
        },
        cancel) ?? [];

    /// <inheritdoc />
    public void Dispose() => _sources.Dispose();
}
