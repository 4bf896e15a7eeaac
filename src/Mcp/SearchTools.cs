using System.Text.Json;
using System.Text.RegularExpressions;
using Massif.Admin;
using Massif.Client;
using Massif.Client.Queries;
using Massif.Get.Parsers;
using static System.FormattableString;

namespace Massif.Mcp;

/// <summary>The tools that read events.</summary>
internal static partial class SearchTools
{
    private const int TopValues = 5;
    private const int SampleEvents = 100_000; // The most that the cores accept. All events would take as long as a full scan.

    private const string Language = """
        Search stored log events. A query is a filter, optionally followed by stages.
        Filter, as in KQL or Lucene: words and "phrases" match anywhere in an event; 198.51.100.7 and 10.0.0.0/8 match addresses;
        user.name:deploy, host.name:web-*, user.name:(root OR admin), source.port:>1023 and user.name:* test fields. Combine them with
        AND, OR, NOT and parentheses. * selects all events.
        Fields follow the Elastic Common Schema: @timestamp, message, host.name, user.name, source.ip, destination.ip, process.name,
        event.action, event.outcome, event.dataset, and labels.NAME for all others. The tool fields lists them.
        Stages, as in Splunk's SPL, each after a |: stats count() as n, dc(user.name) by source.ip; top 10 host.name;
        timechart span=1h count(); where n > 5; eval; rex; sort -n; dedup; head 20; table a, b; join user [search ...]; append [search ...].
        Example: event.action:login event.outcome:failure | stats count() as tries by source.ip | sort -tries
        Without stages, the rows are whole events, newest first. Answers are limited in size, so count with stats, and choose columns
        with table. An empty result comes with hints.
        """;

    private static readonly Parameter Clock = new(
        "clock", "Whether since, until and the order refer to when an event happened (default), or to its trusted arrival.")
    {
        Choices = ["arrival", "event"],
    };

    private static readonly Parameter Zone =
        new("timezone", "The zone of typed times and of timechart, such as Europe/Berlin. Default: UTC.");

    private static readonly Parameter Sql = new(
        "sql", "Instead of stages: a DuckDB SELECT on the table events, which has the matches of the filter. Columns are like source_ip.");

    public static ReadTool Search { get; } = new(
        "search", "Search events", Language,
        [
            new("query", "A filter with optional stages.") { IsRequired = true }, Parameter.Since, Parameter.Until, Parameter.Limit, Clock,
            Zone, Sql,
        ],
        SearchAsync)
    {
        ReadsOnlyEvents = true,
        CombinesDomains = true,
    };

    public static ReadTool Fields { get; } = new(
        "fields", "List fields",
        "List the fields that the newest matching events have, with their types and most frequent values. Use it to write a search.",
        [new("query", "A filter as in search, without stages. Default: all events."), Parameter.Since, Parameter.Until, Clock, Zone],
        ListFieldsAsync)
    {
        ReadsOnlyEvents = true,
        CombinesDomains = true,
    };

    private static async Task<ToolAnswer> SearchAsync(CallerSet callers, ToolCall call, CancellationToken cancel)
    {
        var answer = new ToolAnswer();
        var limit = call.ReadLimit(answer);
        var (typed, sql) = (call["query"]!, call[Sql.Name]);
        if (sql is null && SqlOnEvents().IsMatch(typed))
        {
            (typed, sql) = ("", typed);
            answer.Say("The query was run as SQL. To search for its text, put it in quotes.");
        }

        var advice = new QueryAdvice(sql is null ? null : "Use either stages or the argument sql.");
        var (query, request) = Parse(RowCounts.Lower(typed, limit, answer), advice, call, answer);
        var kind = sql is not null ? SearchKind.Rows : query.Plan is null ? SearchKind.Events : SearchKind.Table;
        request =
            request with { Kind = kind, Stages = query.Plan?.Text, Sql = sql, NewestFirst = kind == SearchKind.Events, Limit = limit };
        var name = kind == SearchKind.Events ? "events" : "rows";
        var (rows, hasMore) = await new SearchRun(callers, answer).ReadAsync(query, request, name, cancel);
        if (rows.Count == 0) answer.Say($"The search found no {name}.");
        answer.AddRows(name, rows, limit, "Narrow the filter or the time range, choose columns with table, or count with stats.", hasMore);
        return answer;
    }

    private static async Task<ToolAnswer> ListFieldsAsync(CallerSet callers, ToolCall call, CancellationToken cancel)
    {
        var answer = new ToolAnswer();
        var (query, request) = Parse(call["query"] ?? "", new("Use the tool search for stages."), call, answer);
        request = request with { Kind = SearchKind.Fields, Sample = SampleEvents, Limit = TopValues };
        var (fields, hasMore) = await new SearchRun(callers, answer).ReadAsync(query, request, "fields", cancel);
        answer.Say(fields.Count == 0 ? "No events match." : Invariant($"The counts are of at most the newest {SampleEvents:N0} matches."));
        answer.Add("names", fields.Select(field => ((JsonElement)field).GetProperty("name"))); // The details may not all fit.
        answer.AddRows("fields", fields, ToolCall.RowsMax, "Narrow the filter, such as to one event.dataset.", hasMore);
        return answer;
    }

    private static (UserQuery Query, SearchRequest Request) Parse(string typed, QueryAdvice advice, ToolCall call, ToolAnswer answer)
    {
        var now = TimeProvider.System.GetUtcNow();
        var zone = call[Zone.Name] is { } name
            ? TimeZones.Find(name) ?? throw Failure.Invalid($"timezone: must be {TimeZones.AllowedHere}.")
            : null;
        var (since, until) = call.ReadRange(now, zone);
        var query = UserQuery.Parse(typed, advice, Massif.Query.SearchMoment.At(now, zone));
        if (query.Error is { } error) throw Failure.Invalid($"query: {error}");
        if (WiderRange.For(query.Condition, since, until, now) is not null) answer.Warn(WiderRange.Warning);
        return (query, new()
        {
            Where = query.Condition,
            SubsearchColumns = query.SubsearchColumns,
            Clock = call[Clock.Name] == "arrival" ? SearchClock.Arrival : SearchClock.Event,
            Zone = zone,
            Since = since,
            Until = until,
        });
    }

    [GeneratedRegex(@"\A\s*select\s.*\sfrom\s+events\b", RegexOptions.IgnoreCase | RegexOptions.Singleline | RegexOptions.CultureInvariant)]
    private static partial Regex SqlOnEvents();
}
