using System.Buffers;
using System.Text.Json;
using Massif.Archive;
using Massif.Archive.Search;
using Massif.Events;
using Massif.Query;
using Massif.Query.Results;
using Massif.Query.Stages;
using static System.FormattableString;
using static Massif.Events.EventActions;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>The tables that are computed from the archive: the sources, and what edges and agents have reported.</summary>
internal sealed class EventFigures(ReportScope scope)
{
    private const string OfSources = "event.dataset != massif", OfNodes = "event.dataset == massif";
    private const int MaxSources = 20_000, MaxReports = 3_000; // A few more than fit into their tables.
    private const int MaxHours = 5 * 366 * 24;

    private static readonly EventWord[] SilenceStarts = [SourceSilent, AgentDown, CollectorFailed, CollectorBehind];
    private static readonly EventWord[] SilenceEnds = [SourceBack, AgentBack, CollectorRecovered];

    public AuditTable Totals { get; } = new("totals", "Events from all sources", "events hours_with_events");

    public AuditTable Sources { get; } =
        new("sources", "Sources", "host application address first_event last_event events", maxBytes: 2_200_000);

    public AuditTable QuietHours { get; } = new("quiet_hours", "Whole hours without an event from any source", "since until hours");

    public AuditTable Reports { get; } = new("reports", "What edges and agents reported, in total", "action reports events_lost");

    public AuditTable Silences { get; } = ListOf("silences", "Sources, agents and collectors that fell silent or resumed");

    public AuditTable EarlierSilences { get; } =
        new("earlier_silences", "Reported silent before the period, and not back by its start", "time action input host application");

    public AuditTable Losses { get; } = ListOf("losses", "Events that were lost, dropped or refused");

    public AuditTable Restarts { get; } = ListOf("restarts", "Starts and stops of edges, and errors of their clocks");

    /// <summary>Fills the tables.</summary>
    /// <param name="archive">The tenant's archive.</param>
    /// <param name="positions">What to search.</param>
    /// <param name="covered">The part of the period in which an hour without events is a gap.</param>
    /// <param name="cancel">Ends the searches.</param>
    public void Read(
        EventArchive archive, SearchQuestion positions, (DateTimeOffset Since, DateTimeOffset Until) covered, CancellationToken cancel)
    {
        const string Sender = "host.name, process.name, log.source.address";
        const string Figures = "count() as events, min(event.created) as oldest, max(event.created) as newest";
        foreach (var row in Search(Sources, OfSources, $"stats {Figures} by {Sender}", MaxSources))
        {
            Sources.Add(
                TextOf(row, "host.name"), TextOf(row, "process.name"), TextOf(row, "log.source.address"), TimeOf(row, "oldest"),
                TimeOf(row, "newest"), NumberOf(row, "events"));
        }

        var hours = Search(QuietHours, OfSources, "eval hour = bin(event.created, 1h) | stats count() as events by hour", MaxHours);
        Totals.IsCut = QuietHours.IsCut;
        if (!Totals.IsCut) Totals.Add(hours.Sum(row => NumberOf(row, "events")), hours.Count);
        if (!Totals.IsCut) AddQuietHours(hours.Select(row => TimeOf(row, "hour")), covered);

        (AuditTable Table, EventWord[] Actions)[] lists =
        [
            (Silences, [.. SilenceStarts, .. SilenceEnds]),
            (Losses, [Loss, Refused]),
            (Restarts, [Started, Stopped, ClockStepped, ClockSkewed, ClockRecovered]),
        ];
        const string Sums = "stats count() as reports, sum(labels.lost) as lost by event.action";
        foreach (var row in Search(Reports, Matching(lists.SelectMany(list => list.Actions)), Sums, MaxReports))
            Reports.Add(TextOf(row, "event.action"), NumberOf(row, "reports"), TextOf(row, "lost"));
        foreach (var (table, actions) in lists)
        {
            const string Lines = "eval text = substr(event.original, 1, 256) | fields event.created, event.id, event.action, text";
            foreach (var row in Search(table, Matching(actions), Lines, MaxReports))
                table.Add(TimeOf(row, "event.created"), TextOf(row, "event.action"), TextOf(row, "text"), TextOf(row, "event.id"));
        }

        try
        {
            AddEarlierSilences(archive, Between(positions, scope.Since - ReportScope.Lookback, scope.Since), cancel);
        }
        catch (IOException)
        {
            // The cause differs between cores, and must not prevent a report on a period that is intact.
            scope.Missing.Add("Events before the period cannot be read, so silences that began then are not listed. Run massif check.");
        }

        List<JsonElement> Search(AuditTable table, string where, string stages, int limit) =>
            SearchFor(table, archive, Asking(Between(positions, scope.Since, scope.Until), where, stages, limit), cancel);
    }

    /// <summary>Notes the events that were ordered in the period, but that a wrong clock has dated after it.</summary>
    public void FindMisdated(EventArchive archive, SearchQuestion positions, (ulong First, ulong Last) ordered, CancellationToken cancel)
    {
        var later = positions with
        {
            First = Math.Max(positions.First, ordered.First),
            Channels = positions.Channels.ToDictionary(one => one.Key, one => Math.Max(one.Value, ordered.First)),
            Last = ordered.Last,
            Since = NanosecondsOf(scope.Until + CoreStorage.MaxAge),
        };
        if (later.Channels.Values.Append(later.First).Min() > later.Last) return;
        var rows = SearchFor(Totals, archive, Asking(later, OfSources, "stats count() as events", 1), cancel);
        var count = rows.Sum(row => NumberOf(row, "events"));
        if (count == 0) return;
        scope.Missing.Add(Invariant($"A wrong clock has dated {count} of this period's events after its end. Parts 1 and 2 lack them."));
    }

    private static SearchQuestion Between(SearchQuestion positions, DateTimeOffset since, DateTimeOffset until) =>
        positions with { Since = NanosecondsOf(since), Until = NanosecondsOf(until) };

    private static SearchQuestion Asking(SearchQuestion range, string where, string stages, int limit) =>
        EventFilter.TryParseSearch(where, out var filter, out var error)
            ? range with { Result = SearchResult.Table, Where = filter, Stages = StagePlan.Parse(stages, new()), Limit = limit }
            : throw new ArgumentException(error, nameof(where));

    private static AuditTable ListOf(string id, string title) => new(id, $"{title}, newest first", "time action message event");

    private static string Matching(IEnumerable<EventWord> actions) => $"{OfNodes} and event.action in ({string.Join(", ", actions)})";

    private static JsonElement Run(EventArchive archive, SearchQuestion question, CancellationToken cancel)
    {
        const int MaxResultBytes = 16 * 1024 * 1024; // Senders choose the names of sources.
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes))
            archive.Search(json, question, () => json.BytesCommitted + json.BytesPending >= MaxResultBytes, cancel);
        return JsonElement.Parse(bytes.WrittenSpan);
    }

    private static long NanosecondsOf(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick;

    private static string? TextOf(JsonElement row, string column) =>
        row.TryGetProperty(column, out var value) && value.ValueKind != JsonValueKind.Null ? value.ToString() : null;

    private static long NumberOf(JsonElement row, string column) => row.GetProperty(column).GetInt64();

    private static DateTimeOffset TimeOf(JsonElement row, string column) => row.GetProperty(column).GetDateTimeOffset();

    private static DateTimeOffset HourOf(DateTimeOffset time) => time.AddTicks(-(time.UtcTicks % TimeSpan.TicksPerHour));

    private List<JsonElement> SearchFor(AuditTable table, EventArchive archive, SearchQuestion question, CancellationToken cancel)
    {
        try
        {
            var result = Run(archive, question, cancel);
            table.IsCut |= result.GetProperty("more").GetBoolean();
            return [.. result.GetProperty("rows").EnumerateArray()];
        }
        catch (Exception tooLarge) when (tooLarge is StageException or SearchException)
        {
            table.IsCut = true;
            scope.Missing.Add($"\"{table.Title}\" could not be computed: {tooLarge.Message}.");
            return [];
        }
    }

    private void AddEarlierSilences(EventArchive archive, SearchQuestion earlier, CancellationToken cancel)
    {
        string[] subject = ["labels.listener", "labels.collector", "host.name", "labels.application"];
        var stages = $"stats max(event.created) as newest by event.action, {string.Join(", ", subject)}";
        var question = Asking(earlier, Matching([.. SilenceStarts, .. SilenceEnds]), stages, MaxSources);
        var lastReports = SearchFor(EarlierSilences, archive, question, cancel)
            .GroupBy(row => string.Join('\n', subject.Select(field => TextOf(row, field))))
            .Select(reports => reports.MaxBy(row => TimeOf(row, "newest")));
        foreach (var row in lastReports.OrderBy(row => TimeOf(row, "newest")))
        {
            var action = TextOf(row, "event.action");
            if (!SilenceStarts.Any(start => start.Text == action)) continue;
            var input = TextOf(row, "labels.listener") ?? TextOf(row, "labels.collector");
            EarlierSilences.Add(TimeOf(row, "newest"), action, input, TextOf(row, "host.name"), TextOf(row, "labels.application"));
        }
    }

    private void AddQuietHours(IEnumerable<DateTimeOffset> busy, (DateTimeOffset Since, DateTimeOffset Until) covered)
    {
        var (next, end) = (HourOf(covered.Since.AddTicks(TimeSpan.TicksPerHour - 1)), HourOf(covered.Until));
        foreach (var hour in busy.Where(hour => hour < end).Order().Append(end))
        {
            if (hour > next) QuietHours.Add(next, hour, (long)(hour - next).TotalHours);
            if (hour >= next) next = hour.AddHours(1);
        }
    }
}
