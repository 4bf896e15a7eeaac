using Massif.Client;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Sources.Pages;

/// <summary>Adds each source's size and last event. That reads every line, so the page shows the counts first.</summary>
/// <param name="client">The client of the user.</param>
/// <param name="query">The query of the view.</param>
internal sealed class SourceVolumes(UserClient client, SourceQuery query)
{
    /// <summary>Returns the view with these values, or with the reason why they are missing.</summary>
    public async Task<SourceView> AddToAsync(SourceView view, CancellationToken cancel)
    {
        if (view.Rows.Count == 0) return view;
        var events = new SearchRequest { Where = query.Where, Since = query.Span.Since, Until = query.Span.Until, Scope = view.Scope };
        var request = SourceTotals.Request(events, [query.By.Key], "sort -events");
        var answer = await client.SearchAsync(request with { Limit = SourceQuery.RowsMax, IsUrgent = true }, cancel);
        if (answer.Read() is not { Rows: { } found } response)
            return view with { Caveats = [.. view.Caveats, $"The sizes and last events are unknown: {answer.Error}"] };

        var totals = found.Select(row => new SourceTotals(row)).ToList();
        var byName = totals.ToLookup(one => one[query.By.Key] ?? "");
        var rows = view.Rows.Select(row => Add(row, [.. byName[row.Name]])).ToList();
        foreach (var (index, row) in rows.Index().Where(one => one.Item.Events == 0).Take(SourceQuery.SilencesChecked).ToList())
            rows[index] = row with { LastEvent = await FindLastEarlierAsync(row.Name, events, cancel) };
        return view with { Rows = rows, Total = response.More == true ? view.Total : Add(view.Total, totals) };
    }

    private static SourceRow Add(SourceRow row, List<SourceTotals> totals)
    {
        if (totals is []) return row with { Bytes = row.Events == 0 ? 0 : null };
        var last = totals.MaxBy(one => one.LastEvent)!;
        return row with { Bytes = totals.Sum(one => one.Bytes), LastEvent = last.LastEvent, Clock = last.Clock };
    }

    /// <summary>Returns the time of the last event of a source that stopped before the range. An edge reports that within a day.</summary>
    private async Task<DateTimeOffset?> FindLastEarlierAsync(string name, SearchRequest events, CancellationToken cancel)
    {
        var request = events with
        {
            Where = $"{query.By.Condition(name)} and {query.Where}",
            Since = query.Span.Since - SourceNotices.Age - TimeSpan.FromDays(1),
            Until = query.Span.Since,
            NewestFirst = true,
            Limit = 1,
            IsUrgent = true,
        };
        var answer = await client.SearchAsync(request, cancel);
        return answer.Json is { } json && EventFields.In(json) is [var last] && Text.TryTime(last.Time, out var time) ? time : null;
    }
}
