using Massif.Admin;
using Massif.Client;

namespace Massif.Cli;

/// <summary>A line of <c>massif sources</c>.</summary>
/// <param name="Totals">Its name and what it has sent.</param>
/// <param name="Quiet">The time from its last event to the end of the range.</param>
/// <param name="State">Its state; null if that is unknown, or the range ends in the past.</param>
internal sealed record ListedSource(SourceTotals Totals, TimeSpan Quiet, SourceState? State);

/// <summary>Reads the sources of a time range, and their states.</summary>
/// <param name="searchLogs">Runs a search in the range.</param>
/// <param name="searchReports">Runs the search for the edges' reports, whose range is another.</param>
internal sealed class SourceListing(
    Func<SearchRequest, Task<SearchAnswer>> searchLogs, Func<SearchRequest, Task<SearchAnswer>> searchReports)
{
    /// <summary>The most sources that are listed. Each further page repeats the search.</summary>
    public const int RowsMax = 100_000;

    private const int PageMax = 10_000;
    private const string Names = "rename host.name as host, process.name as application, log.source.address as address";

    private static readonly string[] Keys = ["host.name", "process.name", "log.source.address", SourceTotals.Edge, SourceTotals.File];

    /// <summary>Gets the values of <c>--sort</c>, with the columns by which they sort.</summary>
    public static OrderedDictionary<string, string> Orders { get; } = new()
    {
        ["name"] = "host, application",
        ["events"] = "-events",
        ["bytes"] = "-bytes",
        ["quiet"] = "last_seen",
    };

    /// <summary>Gets the notes on gaps in the list.</summary>
    public List<string> Notes { get; } = [];

    public async Task<List<ListedSource>> ReadAsync(TimeRange range, string order, DateTimeOffset now)
    {
        var events = new SearchRequest
        {
            Where = SourceEvents.Logs,
            Clock = SearchClock.Arrival,
            Since = range.Since,
            Until = range.Until,
            Limit = PageMax,
        };
        var totals = await ReadTotalsAsync(SourceTotals.Request(events, Keys, $"{Names} | sort {Orders[order]}"));
        var end = range.Until < now ? range.Until.Value : now;
        var open = end == now ? await ReadOpenNoticesAsync(now) : null;
        var byName = open?.ToLookup(one => (one.Edge, one["host.name"], one["labels.application"]));
        var listed = new HashSet<SourceNotice>();
        var sources = totals.ConvertAll(source =>
        {
            var quiet = source.LastSeen < end ? end - source.LastSeen : TimeSpan.Zero;
            var own = byName?[(source[SourceTotals.Edge]!, source["host"], source["application"])].Where(one => IsAbout(one, source));
            if (own is null) return new ListedSource(source, quiet, null);
            listed.UnionWith(own);
            var applying = own.Where(one => one.IsJump || source.LastSeen <= one.Time);
            return new(source, quiet, SourceNotices.StateOf([.. applying], quiet < SourceNotices.Recent));
        });
        if (range.Since is not null && open?.Exists(one => !one.IsJump && !listed.Contains(one)) == true)
            Notes.Add("An edge has reported silent sources that have no events in this period. To list them, omit --since.");
        return sources;
    }

    private static bool IsAbout(SourceNotice notice, SourceTotals source) =>
        IsSameIfNamed(notice.File, source[SourceTotals.File]) && IsSameIfNamed(notice["log.source.address"], source["address"]);

    private static bool IsSameIfNamed(string? reported, string? listed) => reported is null || reported == listed;

    private async Task<List<SourceTotals>> ReadTotalsAsync(SearchRequest page)
    {
        var totals = new List<SourceTotals>();
        while (true)
        {
            var answer = await searchLogs(page);
            if (answer.Read() is not { Rows: { } rows } response) throw Failure.NotDone($"The sources are unknown: {answer.Error}");
            totals.AddRange(rows.Select(row => new SourceTotals(row)));
            Notes.AddRange(response.Notes?.Select(note => $"Note: {note.Text}") ?? []);
            if (totals.Count >= RowsMax || response.Next is not { } next)
            {
                if (response.More == true) Notes.Add(FormattableString.Invariant($"Result truncated after row {totals.Count:N0}."));
                return totals;
            }

            page = page with { From = next, Scope = answer.Scope };
        }
    }

    private async Task<List<SourceNotice>?> ReadOpenNoticesAsync(DateTimeOffset now)
    {
        var answer = await searchReports(SourceNotices.Request(now));
        if (answer.Json is not { } response)
        {
            Notes.Add($"The states are unknown: {answer.Error}");
            return null;
        }

        var notices = SourceNotices.In(response);
        if (notices.Count == SourceNotices.ReadMax) Notes.Add(SourceNotices.CutWarning);
        return SourceNotices.Open(notices, now).FindAll(one => one.NamesSource);
    }
}
