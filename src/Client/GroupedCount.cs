using System.Text.Json;
using static System.FormattableString;

namespace Massif.Client;

/// <summary>Counts events by several columns, beyond the row, memory and time limits of a single SQL search.</summary>
internal sealed class GroupedCount(Func<SearchRequest, CancellationToken, Task<SearchAnswer>> search, string where, string columns)
{
    private const int PageSize = 10_000, MaxSearches = 32;
    private SearchScope? _scope;
    private int _searches;

    /// <summary>Gets an SQL condition for what a search condition cannot express.</summary>
    public string? Filter { get; init; }

    /// <summary>Gets the rows, with the count in <c>n</c>. A group has one row for each part of the period.</summary>
    public List<JsonElement> Rows { get; } = [];

    /// <summary>Reads a period, and halves it if it is too large, newer half first. Returns why rows are missing, or null.</summary>
    public async Task<string?> ReadAsync(DateTimeOffset since, DateTimeOffset? until, CancellationToken cancel)
    {
        for (var offset = 0; _searches++ < MaxSearches;)
        {
            var sql = Invariant($"SELECT sum(ifnull(massif_count, 1))::BIGINT AS n, {columns} FROM events ")
                + (Filter is null ? "" : $"WHERE {Filter} ")
                + Invariant($"GROUP BY ALL ORDER BY ALL DESC OFFSET {offset}");
            var request = new SearchRequest { Kind = SearchKind.Rows, Where = where, Sql = sql, Limit = PageSize, IsUrgent = true };
            var answer = await search(request with { Since = since, Until = until, Scope = _scope }, cancel);
            if (answer.Read() is not { Rows: { } rows } page)
            {
                var error = answer.Trouble ?? "the response is invalid.";
                if (offset > 0 || !IsTooLarge(error)) return error;
                var middle = since + (((until ?? DateTimeOffset.UtcNow) - since) / 2);
                return await ReadAsync(middle, until, cancel) ?? await ReadAsync(since, middle, cancel);
            }

            Rows.AddRange(rows);
            if (page.More != true) return null;
            (offset, _scope) = (offset + rows.Count, answer.Scope);
        }

        return "the period has too many. Choose a shorter one.";
    }

    private static bool IsTooLarge(string error) =>
        error.Contains("memory", StringComparison.OrdinalIgnoreCase) || error.Contains("took longer", StringComparison.Ordinal);
}
