using Massif.Client;
using Massif.Contracts;
using Massif.Events;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Sources.Pages;

/// <summary>A source, with its events in the chosen time range and in the last five minutes.</summary>
public sealed record SourceRow(string Name, SourceState State, long Events, long Unparsed, long Recent)
{
    /// <summary>Gets the share of unparsed events, from 0 to 1.</summary>
    public double UnparsedShare => Events == 0 ? 0 : (double)Unparsed / Events;
}

/// <summary>The content of the Sources page.</summary>
internal sealed record SourceView(
    SourceRow Total,
    IReadOnlyList<SourceRow> Rows,
    ChartData Chart,
    EventFields? Last,
    IReadOnlyList<EventFields> Samples,
    IReadOnlyList<EventFields> Reports,
    IReadOnlyList<string> Caveats);

/// <summary>Derives the state of sources from agreed events. It uses no SQL, which would load all of them into the cores' memory.</summary>
/// <param name="Span">The time range.</param>
/// <param name="By">What a row is.</param>
/// <param name="Only">The source to break down; null for all events.</param>
internal sealed record SourceQuery(SearchSpan Span, SourceGroup By, (SourceGroup Group, string Name)? Only)
{
    /// <summary>The condition for unparsed lines.</summary>
    public const string IsUnparsed = "event.dataset == generic";

    /// <summary>The time over which the current rate is measured. No edge reports a shorter silence.</summary>
    public static readonly TimeSpan Recent = TimeSpan.FromMinutes(5);

    private const int RowsMax = 10_000, ReportsMax = 2_000, SamplesRead = 200, SamplesMax = 10, ReportDays = 7, SilencesChecked = 20;

    /// <summary>Gets the condition for the events of the sources, without those that Massif generates.</summary>
    public string Where => $"{(Only is var (group, name) ? $"{group.Condition(name)} and " : "")}"
        + $"not event.dataset in (massif, {ProbeFinding.Dataset})";

    /// <summary>Gets the condition for their unparsed lines.</summary>
    public string WhereUnparsed => Only is var (group, name) ? $"{group.Condition(name)} and {IsUnparsed}" : IsUnparsed;

    /// <summary>Runs the searches, all on the same positions of the feed.</summary>
    /// <exception cref="IOException">The cores gave no agreed response; the message says why.</exception>
    public async Task<SourceView> RunAsync(UserClient client, DateTimeOffset now, CancellationToken cancel)
    {
        SearchAnswer? first = null;
        var caveats = new List<string>();
        var all = new SearchRequest { Where = Where, Since = Span.Since, Until = Span.Until };
        var (generic, lately) = (all with { Where = WhereUnparsed }, all with { Since = now - Recent, Until = null });
        var (times, unparsedTimes) = (await TimesAsync(all), await TimesAsync(generic));
        var recentCount = (await SearchAsync(lately with { Kind = SearchKind.Count })).Read()!.Count ?? 0;
        var reports = await NewestAsync(new() { Where = SourceReports.Condition, Since = now.AddDays(-ReportDays) }, ReportsMax);
        if (reports.Count == ReportsMax) caveats.Add($"States reflect only the newest {Text.Count(ReportsMax)} reports of the edges.");
        var open = SourceReports.Open(reports.Where(one => Only is not var (group, name) || SourceReports.NameIn(one, group) == name), now);
        foreach (var report in open.Take(SilencesChecked).ToList())
        {
            // Another site may have a host of the same name.
            var later = SourceReports.EventsAfter(report) is { } search ? await NewestAsync(search, SamplesRead) : [];
            if (later.Exists(one => one.Edge == report.Edge)) open.Remove(report);
        }

        var state = SourceReports.StateOf(open, recentCount > 0);
        var total = new SourceRow("", state, times.Sum(one => one.Count), unparsedTimes.Sum(one => one.Count), recentCount);
        var rows = RowsOf(
            await CountAsync(all, total.Events), await CountAsync(generic, total.Unparsed), await CountAsync(lately, total.Recent), open);
        var last = Only is null ? [] : await NewestAsync(all, 1);
        var samples = total.Unparsed == 0 ? [] : Varied(await NewestAsync(generic, SamplesRead));
        if (await client.GetLagAsync(first!, null, cancel) is { } lag) caveats.Add(lag.Message);
        var kept = await client.KeptSinceAsync(first!, cancel);
        caveats.AddRange(kept.Where(one => one.Concerns(Span.Since)).Select(one => one.Sentence(Text.Utc)));
        return new(total, rows, ChartOf(times, unparsedTimes), last.FirstOrDefault(), samples, open, [.. caveats.Distinct()]);

        async Task<SearchAnswer> SearchAsync(SearchRequest request)
        {
            var answer = await client.SearchAsync(request with { Scope = first?.Scope, IsUrgent = true }, cancel);
            first ??= answer;
            return answer.Json is null ? throw new IOException(answer.Error) : answer;
        }

        async Task<IReadOnlyList<TimeCount>> TimesAsync(SearchRequest request)
        {
            var answer = await SearchAsync(request with { Kind = SearchKind.Times, Step = (long)Span.Step.TotalSeconds });
            return EventCounts.Fill(answer.Json!.Value, Span.Since, Span.Until, Span.Step);
        }

        async Task<List<EventFields>> NewestAsync(SearchRequest request, int limit)
        {
            var answer = await SearchAsync(request with { NewestFirst = true, Limit = limit });
            return [.. answer.Json!.Value.GetProperty("events").EnumerateArray().Select(one => new EventFields(one.GetRawText()))];
        }

        async Task<ILookup<string, long>> CountAsync(SearchRequest request, long events)
        {
            request = request with { Kind = SearchKind.Values, Field = By.Field, Limit = RowsMax };
            List<ValueCount> values = events == 0 ? [] : [.. (await SearchAsync(request)).Read()!.Values!];
            if (values.Count == RowsMax) caveats.Add($"Only the {Text.Count(RowsMax)} busiest sources are counted.");
            else if (events - values.Sum(value => value.Count) is > 0 and var unnamed) values.Add(new("", unnamed));
            return values.ToLookup(value => value.Value, value => value.Count);
        }
    }

    /// <summary>Takes lines from each source in turn, so that a busy one does not hide the others.</summary>
    private static List<EventFields> Varied(List<EventFields> lines) =>
    [
        .. lines.GroupBy(line => (line["host.name"], line["process.name"])).SelectMany(source => source.Index())
            .OrderBy(one => one.Index).Take(SamplesMax).Select(one => one.Item).OrderByDescending(one => one.Time, StringComparer.Ordinal),
    ];

    private List<SourceRow> RowsOf(
        ILookup<string, long> events, ILookup<string, long> unparsed, ILookup<string, long> recent, IReadOnlyList<EventFields> open)
    {
        var reports = open.ToLookup(one => SourceReports.NameIn(one, By));
        return
        [
            .. from name in events.Select(one => one.Key).Union(reports.Select(one => one.Key).OfType<string>())
               let state = SourceReports.StateOf([.. reports[name]], recent.Contains(name))
               orderby state == SourceState.Idle ? SourceState.Sending : state
               select new SourceRow(name, state, events[name].Sum(), unparsed[name].Sum(), recent[name].Sum()),
        ];
    }

    private ChartData ChartOf(IReadOnlyList<TimeCount> all, IReadOnlyList<TimeCount> unparsed)
    {
        var parsed = all.Zip(unparsed, (one, other) => one with { Count = one.Count - other.Count });
        ChartSeries[] series = [Series("Parsed", parsed, $"{Where} and not {IsUnparsed}"), Series("Unparsed", unparsed, WhereUnparsed)];
        return new(ChartKind.Columns, "Events over time", series) { Step = Span.Step };

        ChartSeries Series(string name, IEnumerable<TimeCount> counts, string where) =>
            new(name, [.. counts.Select(one => new ChartPoint("", one.Count, Link(where, one.Start, one.Start + Span.Step), one.Start))]);

        string Link(string where, DateTimeOffset start, DateTimeOffset end) =>
            SearchLink.To(where, start < Span.Since ? Span.Since : start, end > Span.Until ? Span.Until : end);
    }
}
