using System.Globalization;
using System.Text.Json;
using static System.FormattableString;

namespace Massif.Client;

/// <summary>An SQL table, the columns by which it is grouped, and the aliases of those.</summary>
internal sealed record CountedTable(string Name, string Columns, string Keys);

/// <summary>The number of events of one client in one group.</summary>
internal sealed record CountedRow(JsonElement Group, string Client, long Count);

/// <summary>Counts events by client and group, beyond the row, memory and time limits of a single SQL search.</summary>
internal sealed class GroupedCount(Func<SearchRequest, CancellationToken, Task<SearchAnswer>> search, string where, CountedTable table)
{
    private const int PageSize = 10_000, MaxSearches = 32;
    private SearchScope? _scope;
    private int _searches;

    /// <summary>Gets an SQL condition for what a search condition cannot express.</summary>
    public string? Filter { get; init; }

    /// <summary>Gets the SQL expression for the client's address.</summary>
    public required string Client { get; init; }

    /// <summary>Gets the counts. A client has one row for each part of the period.</summary>
    public List<CountedRow> Rows { get; } = [];

    /// <summary>Reads a period, and halves it if it is too large, newer half first. Returns why rows are missing, or null.</summary>
    public async Task<string?> ReadAsync(DateTimeOffset since, DateTimeOffset? until, CancellationToken cancel)
    {
        for (var offset = 0; _searches++ < MaxSearches;)
        {
            // Each page reads the whole period again, so one row carries all clients of a target.
            var sql = $"SELECT {table.Keys}, string_agg(client, ' ' ORDER BY client) AS clients, "
                + "string_agg(n::VARCHAR, ' ' ORDER BY client) AS counts "
                + $"FROM (SELECT sum(ifnull(massif_count, 1)) AS n, ifnull({Client}, '') AS client, {table.Columns} FROM {table.Name} "
                + Invariant($"WHERE {Filter ?? "true"} GROUP BY ALL) GROUP BY ALL ORDER BY {table.Keys} OFFSET {offset}");
            var request = new SearchRequest { Kind = SearchKind.Rows, Where = where, Sql = sql, Limit = PageSize, IsUrgent = true };
            var answer = await search(request with { Since = since, Until = until, Scope = _scope }, cancel);
            if (answer.Read() is not { Rows: { } rows } page)
            {
                var error = answer.Error ?? "the response is invalid.";
                if (offset > 0 || !IsTooLarge(error)) return error;
                var middle = since + (((until ?? DateTimeOffset.UtcNow) - since) / 2);
                return await ReadAsync(middle, until, cancel) ?? await ReadAsync(since, middle, cancel);
            }

            Rows.AddRange(rows.SelectMany(Expand));
            if (page.More != true) return null;
            (offset, _scope) = (offset + rows.Count, answer.Scope);
        }

        return "the period has too many. Choose a shorter one.";
    }

    private static IEnumerable<CountedRow> Expand(JsonElement row) => row.GetProperty("clients").GetString()!.Split(' ').Zip(
        row.GetProperty("counts").GetString()!.Split(' '),
        (client, count) => new CountedRow(row, client, long.Parse(count, CultureInfo.InvariantCulture)));

    private static bool IsTooLarge(string error) =>
        error.Contains("memory", StringComparison.OrdinalIgnoreCase) || error.Contains("took longer", StringComparison.Ordinal)
        || error.Contains("too large", StringComparison.Ordinal);
}
