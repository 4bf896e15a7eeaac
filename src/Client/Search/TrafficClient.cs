using System.Text.Json;
using Massif.Analysis.Policies;
using Massif.Analysis.Traffic;
using Massif.Cep;
using Massif.Events;
using Massif.Query;

namespace Massif.Client;

/// <summary>Selects observed traffic.</summary>
/// <param name="Since">The start of the period.</param>
public sealed record TrafficQuery(DateTimeOffset Since)
{
    /// <summary>Gets the end of the period; null for now.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>Gets an additional condition for connections.</summary>
    public string? FlowsWhere { get; init; }

    /// <summary>Gets an additional condition for logins.</summary>
    public string? LoginsWhere { get; init; }

    /// <summary>Gets the hours of the week to count; null for all.</summary>
    public WeeklyHours? Hours { get; init; }

    /// <summary>Gets whether to omit connections to the internet, and to merge clients on the internet into one example address.</summary>
    public bool MergesPublic { get; init; }

    /// <summary>Gets the networks that do not count as the internet even if they are public.</summary>
    public IReadOnlyList<AssetNetwork> Own { get; init; } = [];
}

/// <summary>Reads from the archive who connected and logged in to what.</summary>
public static class TrafficClient
{
    /// <summary>The condition for an allowed connection. Suricata also reports flows that got no response.</summary>
    public const string Connections =
        "event.category == network and event.action in (connected, disconnected) and not event.outcome == failure "
        + "and exists source.ip and exists destination.ip and exists destination.port "
        + "and not (event.dataset starts_with suricata and labels.bytes_received == 0)";

    /// <summary>The condition for a successful login.</summary>
    public const string Logins = "event.action == login and event.outcome == success and exists user.name and not tags has same_attempt";

    private const int MaxNetworksLength = 1_500; // The list occurs twice in a condition of at most 4,096 characters.
    private static readonly CountedTable FlowTable =
        new("massif_connections", "destination_ip AS target, destination_port AS port, transport AS protocol", "target, port, protocol");

    // Windows logon types 2 and 10 are the console and Remote Desktop.
    private static readonly CountedTable LoginTable = new(
        "events",
        "lower(host_name) AS target, user_name AS account, event_dataset AS service, "
            + "event_dataset IN ('sshd', 'dropbear', 'login') OR json_extract_string(labels, '$.logon_type') IN ('2', '10') AS shell",
        "target, account, service, shell");

    /// <summary>Returns the traffic. A search that fails or exceeds a limit adds a warning.</summary>
    public static async Task<ObservedTraffic> ReadAsync(
        Func<SearchRequest, CancellationToken, Task<SearchAnswer>> search, TrafficQuery query, CancellationToken cancel)
    {
        var (own, warnings) = (query.MergesPublic ? OwnNetworks(query.Own) : null, new List<string>());
        var hours = query.Hours is null ? null : HoursFilter(query.Hours);
        var connections = And(And(Connections, query.FlowsWhere), own is null ? null : $"destination.ip in {own}");
        var flows = await CountAsync("connections", connections, FlowTable);
        var logins = await CountAsync("logins", And(Logins, query.LoginsWhere), LoginTable);
        flows.RemoveAll(row => Text(row, "protocol") is not ("tcp" or "udp" or ""));
        return new(
            [.. Sum(flows, ReadFlow).Select(one => one.Key with { Count = one.Value })],
            [.. Sum(logins, ReadLogin).Select(one => one.Key with { Count = one.Value })],
            [.. warnings.Distinct()]);

        async Task<List<CountedRow>> CountAsync(string what, string where, CountedTable table)
        {
            var external = $"exists source.ip and not source.ip in {own}";
            (string Source, string? Where)[] parts =
                own is null ? [("source_ip", null)] : [("source_ip", $"not ({external})"), ("min(source_ip)", external)];
            var rows = new List<CountedRow>();
            foreach (var part in parts)
            {
                var count = new GroupedCount(search, And(where, part.Where), table) { Client = part.Source, Filter = hours };
                if (await count.ReadAsync(query.Since, query.Until, cancel) is { } error)
                    warnings.Add($"Some {what} are missing: {error}");
                rows.AddRange(count.Rows);
            }

            return rows;
        }
    }

    /// <summary>Returns the traffic, and also warns if the archives lack part of the period.</summary>
    public static async Task<ObservedTraffic> ReadWithGapsAsync(
        Func<SearchRequest, CancellationToken, Task<SearchAnswer>> search,
        Func<SearchAnswer, CancellationToken, Task<IReadOnlyList<KeptSince>>> keptSince,
        TrafficQuery query,
        CancellationToken cancel)
    {
        var limits = new Dictionary<SearchScope, IReadOnlyList<KeptSince>>();
        var traffic = await ReadAsync(SearchAsync, query, cancel);
        var gaps = limits.Values.SelectMany(list => list).Where(limit => limit.Concerns(query.Since))
            .Select(limit => limit.Sentence(time => FormattableString.Invariant($"{time:u}")));
        return traffic with { Warnings = [.. traffic.Warnings.Union(gaps)] };

        async Task<SearchAnswer> SearchAsync(SearchRequest request, CancellationToken token)
        {
            var answer = await search(request, token);
            var start = answer.Scope with { Last = 0 };
            if (answer.Json is not null && !limits.ContainsKey(start)) limits.Add(start, await keptSince(answer, token));
            return answer;
        }
    }

    private static string? OwnNetworks(IReadOnlyList<AssetNetwork> own)
    {
        var networks = AddressScope.Private.ToList();
        foreach (var network in own.OrderBy(one => one.Bits))
        {
            if (networks.Any(known => known.Bits <= network.Bits && known.Has(network.First))) continue;
            networks.Add(network);
            if (networks.Sum(one => one.ToString().Length + 4) > MaxNetworksLength) return null;
        }

        return $"({string.Join(", ", networks.Select(network => $"\"{network}\""))})";
    }

    private static string HoursFilter(WeeklyHours hours) => string.Join(" OR ", hours.Periods.Select(period =>
        FormattableString.Invariant($"(isodow(time)-1)*1440+hour(time)*60+minute(time) BETWEEN {period.First} AND {period.Last}")));

    private static string And(string first, string? second) => second is null ? first : $"{first} and ({second})";

    private static IEnumerable<KeyValuePair<T, long>> Sum<T>(List<CountedRow> rows, Func<CountedRow, T> read)
        where T : notnull => rows.AggregateBy(read, 0L, (sum, row) => sum + row.Count);

    private static ObservedFlow ReadFlow(CountedRow row) => new(
        Address(row.Client)!.Value, Address(Text(row, "target"))!.Value,
        Text(row, "protocol"), row.Group.GetProperty("port").GetInt32(), 0);

    private static ObservedLogin ReadLogin(CountedRow row) => new(
        Address(row.Client), Text(row, "target"), Text(row, "account"), Text(row, "service"),
        row.Group.TryGetProperty("shell", out var shell) && shell.ValueKind == JsonValueKind.True, 0);

    private static string Text(CountedRow row, string name) =>
        row.Group.TryGetProperty(name, out var value) ? value.GetString() ?? "" : "";

    private static IpAddress? Address(string text) => IpAddress.TryParse(text, out var found) ? found : null;
}
