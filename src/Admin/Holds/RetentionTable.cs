using System.Text.Json;
using Massif.Client;

namespace Massif.Admin;

/// <summary>The retention of one channel of a tenant, or of those without their own.</summary>
/// <param name="Tenant">The tenant.</param>
/// <param name="Channel">The channel; null for all that have no row.</param>
/// <param name="Days">The retention.</param>
/// <param name="Bytes">The size on one core and its members.</param>
/// <param name="ColdBytes">The size in the cold store.</param>
/// <param name="Oldest">When an edge received the oldest event that a search finds; null if there is none.</param>
/// <param name="Holds">The names of the legal holds on its events.</param>
/// <param name="Sources">The sources that have sent most, largest first.</param>
internal sealed record RetentionRow(
    string Tenant, string? Channel, int Days, long Bytes, long ColdBytes, DateTimeOffset? Oldest, IReadOnlyList<string> Holds,
    IReadOnlyList<SourceVolume> Sources);

/// <summary>What one source has sent.</summary>
/// <param name="Host">Its <c>host.name</c>.</param>
/// <param name="Dataset">Its <c>event.dataset</c>.</param>
/// <param name="Events">The number of its events.</param>
/// <param name="Size">The length of their lines in characters, before compression.</param>
/// <param name="Percent">Its share of that in the row.</param>
internal sealed record SourceVolume(string Host, string Dataset, long Events, long Size, int Percent);

/// <summary>Builds the rows of <c>massif retention ls</c> for one tenant.</summary>
/// <param name="context">The domain.</param>
/// <param name="tenant">The tenant.</param>
/// <param name="sourcesSince">From when the lines of the sources are counted. That reads each of them.</param>
/// <param name="sourcesUntil">The end of that period; null for none.</param>
internal sealed class RetentionTable(OperationContext context, string tenant, DateTimeOffset sourcesSince, DateTimeOffset? sourcesUntil)
{
    private const int MaxSources = 5;

    private const string SourceStages = """
        eval host = coalesce(host.name, ""), dataset = coalesce(event.dataset, ""), length = coalesce(len(event.original), 0)
        | stats count() as events, sum(length) as size by host, dataset | eventstats sum(size) as total | sort -size, host, dataset
        """;

    /// <summary>Gets why a search failed, so that a row lacks its oldest event or its sources; null if none did.</summary>
    public string? SearchError { get; private set; }

    private VotingClient Cores { get; } = context.Cores.In(tenant);

    public async Task<IReadOnlyList<RetentionRow>> ReadAsync(CancellationToken cancel)
    {
        var sizes = await ArchiveSizes.ReadAsync(Cores, cancel) ?? throw context.Unknown($"the archive of the tenant {tenant}");
        var holds = (await context.ReadHoldsAsync(tenant, cancel)).Where(hold => hold.RemovedTenant is null).ToList();
        var apart = sizes.Select(size => size.Channel).Where(name => name.Length > 0).ToList();
        var rows = new List<RetentionRow>();
        foreach (var (name, days, bytes, coldBytes) in sizes)
        {
            var channel = name.Length > 0 ? name : null;
            var where = channel is not null ? ConditionOf([channel]) : apart.Count > 0 ? $"not {ConditionOf(apart)}" : null;
            var own = holds.Where(hold => hold.Channel is null || name == (apart.Contains(hold.Channel) ? hold.Channel : ""));
            rows.Add(new(
                tenant, channel, days, bytes, coldBytes, await FindOldestAsync(where, cancel), [.. own.Select(hold => hold.Name)],
                await FindSourcesAsync(where, cancel)));
        }

        return rows;
    }

    private static string ConditionOf(List<string> channels) => $"massif.channel in (\"{string.Join("\", \"", channels)}\")";

    private static SourceVolume VolumeOf(JsonElement row)
    {
        var (size, total) = (row.GetProperty("size").GetInt64(), row.GetProperty("total").GetInt64());
        return new(
            $"{row.GetProperty("host")}", $"{row.GetProperty("dataset")}", row.GetProperty("events").GetInt64(), size,
            (int)Math.Round(100.0 * size / Math.Max(1, total)));
    }

    private async Task<DateTimeOffset?> FindOldestAsync(string? where, CancellationToken cancel)
    {
        var page = await SearchAsync(new() { Where = where, Limit = 1 }, cancel);
        return page?.GetProperty("events").EnumerateArray()
            .Select(one => (DateTimeOffset?)one.GetProperty("event.created").GetDateTimeOffset()).FirstOrDefault();
    }

    private async Task<List<SourceVolume>> FindSourcesAsync(string? where, CancellationToken cancel)
    {
        var request = new SearchRequest
        {
            Kind = SearchKind.Table,
            Where = where,
            Since = sourcesSince,
            Until = sourcesUntil,
            Stages = SourceStages,
            Limit = MaxSources,
        };
        return await SearchAsync(request, cancel) is { } table ? [.. table.GetProperty("rows").EnumerateArray().Select(VolumeOf)] : [];
    }

    private async Task<JsonElement?> SearchAsync(SearchRequest request, CancellationToken cancel)
    {
        var answer = await Cores.SearchAsync(request with { Clock = SearchClock.Arrival }, cancel);
        if (answer.Json is null) SearchError ??= $"{answer.Error}";
        return answer.Json;
    }
}
