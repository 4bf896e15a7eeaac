using Massif.Client;
using Massif.Contracts;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Sources.Pages;

/// <summary>A source, with its events in the chosen time range and in the last five minutes.</summary>
public sealed record SourceRow(string Name, SourceState State, long Events, long Unparsed, long Recent)
{
    /// <summary>Gets the share of unparsed events, from 0 to 1.</summary>
    public double UnparsedShare => Events == 0 ? 0 : (double)Unparsed / Events;

    /// <summary>Gets the size of its lines in the range; null while it is unknown.</summary>
    public long? Bytes { get; init; }

    /// <summary>Gets when its last event before the end of the range happened; null if that is unknown.</summary>
    public DateTimeOffset? LastEvent { get; init; }

    /// <summary>Gets the error of its clock and its learned or assumed zone; null if there is neither.</summary>
    public string? Clock { get; init; }
}

/// <summary>The content of the Sources page.</summary>
internal sealed record SourceView(
    SourceRow Total,
    IReadOnlyList<SourceRow> Rows,
    ChartData Chart,
    EventFields? Last,
    IReadOnlyList<EventFields> Samples,
    IReadOnlyList<SourceNotice> Reports,
    IReadOnlyList<string> Caveats)
{
    /// <summary>Gets the positions of the feed that were searched.</summary>
    public required SearchScope Scope { get; init; }
}

/// <summary>Derives the state of sources from agreed events. It uses no SQL, which would load all of them into the cores' memory.</summary>
/// <param name="Span">The time range.</param>
/// <param name="By">What a row is.</param>
/// <param name="Only">The source to break down; null for all events.</param>
internal sealed record SourceQuery(SearchSpan Span, SourceGroup By, (SourceGroup Group, string Name)? Only)
{
    /// <summary>The most rows, which is what a core returns at once.</summary>
    public const int RowsMax = 10_000;

    /// <summary>The most silent sources for which a search of their own is made.</summary>
    public const int SilencesChecked = 20;

    private const int SamplesRead = 200, SamplesMax = 10;

    /// <summary>Gets the condition for the events of the sources, without those that Massif generates.</summary>
    public string Where => Narrow(SourceEvents.Logs);

    /// <summary>Gets the condition for their unparsed lines.</summary>
    public string WhereUnparsed => Narrow(SourceEvents.Unparsed);

    /// <summary>Runs the searches, all on the same positions of the feed.</summary>
    /// <exception cref="IOException">The cores gave no agreed response; the message says why.</exception>
    public async Task<SourceView> RunAsync(UserClient client, DateTimeOffset now, CancellationToken cancel)
    {
        SearchAnswer? first = null;
        var (caveats, axis) = (new List<string>(), new TimeAxis(Span));
        var all = new SearchRequest { Where = Where, Since = Span.Since, Until = Span.Until };
        var generic = all with { Where = WhereUnparsed };
        var lately = all with { Since = now - SourceNotices.Recent, Until = null, Clock = SearchClock.Arrival }; // A late source sends too.
        var (times, unparsedTimes) = (await TimesAsync(all), await TimesAsync(generic));
        var recentCount = (await SearchAsync(lately with { Kind = SearchKind.Count })).Read()!.Count ?? 0;
        var reports = SourceNotices.In((await SearchAsync(SourceNotices.Request(now))).Json!.Value);
        if (reports.Count == SourceNotices.ReadMax) caveats.Add(SourceNotices.CutWarning);
        var open = SourceNotices.Open(reports.Where(one => Only is not var (group, name) || group.NameIn(one) == name), now);
        foreach (var report in open.Take(SilencesChecked).ToList())
        {
            // Another site may have a host of the same name.
            var later = EventsAfter(report) is { } search ? await NewestAsync(search, SamplesRead) : [];
            if (later.Exists(one => one.Edge == report.Edge)) open.Remove(report);
        }

        var state = SourceNotices.StateOf(open, recentCount > 0);
        var total = new SourceRow("", state, times.Sum(one => one.Count), unparsedTimes.Sum(one => one.Count), recentCount);
        var rows = RowsOf(
            await CountAsync(all, total.Events), await CountAsync(generic, total.Unparsed), await CountAsync(lately, total.Recent), open);
        var last = Only is null ? [] : await NewestAsync(all, 1);
        var samples = total.Unparsed == 0 ? [] : Varied(await NewestAsync(generic, SamplesRead));
        if (await client.GetLagAsync(first!, null, cancel) is { } lag) caveats.Add(lag.Message);
        var kept = await client.KeptSinceAsync(first!, cancel);
        caveats.AddRange(kept.Where(one => one.Concerns(Span.Since)).Select(one => one.Sentence(Text.Utc)));
        return new(total, rows, ChartOf(times, unparsedTimes), last.FirstOrDefault(), samples, open, [.. caveats.Distinct()])
        {
            Scope = first!.Scope,
        };

        async Task<SearchAnswer> SearchAsync(SearchRequest request)
        {
            var answer = await client.SearchAsync(request with { Scope = first?.Scope, IsUrgent = true }, cancel);
            first ??= answer;
            return answer.Json is null ? throw new IOException(answer.Error) : answer;
        }

        async Task<IReadOnlyList<TimeCount>> TimesAsync(SearchRequest request) =>
            axis.Read((await SearchAsync(axis.Count(request))).Json!.Value);

        async Task<List<EventFields>> NewestAsync(SearchRequest request, int limit)
        {
            var answer = await SearchAsync(request with { NewestFirst = true, Limit = limit });
            return [.. answer.Json!.Value.GetProperty("events").EnumerateArray().Select(one => new EventFields(one.GetRawText()))];
        }

        async Task<ILookup<string, long>> CountAsync(SearchRequest request, long events)
        {
            request = request with { Kind = SearchKind.Values, Field = By.Field, Limit = RowsMax };
            if (By == SourceGroup.File) request = request with { Where = $"{request.Where} and {By.HasName}" };
            List<ValueCount> values = events == 0 ? [] : [.. (await SearchAsync(request)).Read()!.Values!];
            if (values.Count == RowsMax) caveats.Add($"Only the {Text.Count(RowsMax)} busiest sources are counted.");
            else if (events - values.Sum(value => value.Count) is > 0 and var unnamed) values.Add(new("", unnamed));
            return values.ToLookup(value => value.Value, value => value.Count);
        }
    }

    /// <summary>Returns the search for events that end a reported silence; null for other reports.</summary>
    private static SearchRequest? EventsAfter(SourceNotice report)
    {
        if (report.IsJump || !report.NamesSource) return null;
        var conditions = new[] { SourceGroup.Host, SourceGroup.Application }.Select(group => group.Condition(group.NameIn(report)!));
        if (report.File is { } file) conditions = conditions.Append(SourceGroup.File.Condition(file));
        var where = string.Join(" and ", conditions.Append(SourceEvents.Logs));
        return new() { Where = where, Since = report.Time, Clock = SearchClock.Arrival };
    }

    /// <summary>Takes lines from each source in turn, so that a busy one does not hide the others.</summary>
    private static List<EventFields> Varied(List<EventFields> lines) =>
    [
        .. lines.GroupBy(line => (line["host.name"], line["process.name"])).SelectMany(source => source.Index())
            .OrderBy(one => one.Index).Take(SamplesMax).Select(one => one.Item).OrderByDescending(one => one.Time, StringComparer.Ordinal),
    ];

    private string Narrow(string condition) => Only is var (group, name) ? $"{group.Condition(name)} and {condition}" : condition;

    private List<SourceRow> RowsOf(
        ILookup<string, long> events, ILookup<string, long> unparsed, ILookup<string, long> recent, IReadOnlyList<SourceNotice> open)
    {
        var reports = open.ToLookup(By.NameIn);
        return
        [
            .. from name in events.Select(one => one.Key).Union(reports.Select(one => one.Key).OfType<string>())
               let state = SourceNotices.StateOf([.. reports[name]], recent.Contains(name))
               orderby state == SourceState.Idle ? SourceState.Sending : state
               select new SourceRow(name, state, events[name].Sum(), unparsed[name].Sum(), recent[name].Sum()),
        ];
    }

    private ChartData ChartOf(IReadOnlyList<TimeCount> all, IReadOnlyList<TimeCount> unparsed)
    {
        var parsed = all.Zip(unparsed, (one, other) => one with { Count = one.Count - other.Count });
        ChartSeries[] series =
            [Series("Parsed", parsed, $"{Where} and not ({SourceEvents.Unparsed})"), Series("Unparsed", unparsed, WhereUnparsed)];
        return new(ChartKind.Columns, "Events over time", series) { Step = Span.Step };

        ChartSeries Series(string name, IEnumerable<TimeCount> counts, string where) =>
            new(name, [.. counts.Select(one => new ChartPoint("", one.Count, SearchLink.In(where, one.Part), one.Start))]);
    }
}
