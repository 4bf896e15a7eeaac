using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Massif.Archive.Blocks;
using Massif.Client;
using Massif.Client.Queries;
using Massif.Events;
using Massif.Query;
using Massif.Query.Admission;
using Massif.Query.Stages;

namespace Massif.Cli;

/// <summary><c>massif search</c>: finds events that the replicas have kept.</summary>
internal static class SearchCommand
{
    private const int LimitMax = 1_000_000;

    private static readonly QueryAdvice Advice = new(Statistics: null);

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var where = QueryArgument.Argument(
            Advice,
            "A filter of words, addresses, KQL or Lucene terms or rule conditions (docs/detect/search.md), optionally followed by " +
            "stages such as \"| stats count() by host.name\" (docs/detect/stages.md). Several arguments form one query. Put -- before " +
            "text that starts with two hyphens. Default: all events.");
        var times = new ClockOptions();
        var since = times.Time(
            "--since",
            "Match events from this time on: 7d, 12h, 30m, or a timestamp such as 2026-12-01T08:00:00Z.");
        var until = times.Time("--until", "Match events before this time.");
        var count = new Option<bool>("--count") { Description = "Print only the number of matching events." };
        var countBy = FieldOption();
        var sql = new Option<string?>("--sql")
        {
            Description = "Run a SQL SELECT on the table events. Column names are field names with underscores instead of dots.",
            HelpName = "QUERY",
        };
        var limit = new Option<int?>("--limit")
        {
            Description = "Return the newest N events (the oldest N with --csv or --parquet), or the first N values or rows. Default: " +
                "100. With --json, --csv, or --parquet: all events, or 100,000 rows of stages that group or sort.",
            HelpName = "N",
        };
        limit.Validators.Add(result =>
        {
            if (result.Tokens is [{ Value: var text }] && int.TryParse(text, CultureInfo.InvariantCulture, out var wanted)
                && wanted is < 1 or > LimitMax)
                result.AddError($"--limit must be between 1 and {LimitMax}.");
        });
        var json = new Option<bool>("--json") { Description = "Print one JSON object per line." };
        var csv = new Option<bool>("--csv") { Description = "Print CSV with a header row." };
        var parquet = new Option<string?>("--parquet") { Description = "Write the results to a Parquet file.", HelpName = "FILE" };
        var domain = DomainLocation.CreateRepeatedOption();
        var timeout = OperatorAccess.TimeoutOption();
        var command = new Command(
            "search",
            "Search stored events. A result is accepted only if f + 1 cores return it identically; a core that differs is " +
            "reported on standard error. Events become searchable a few seconds after " +
            "consensus. Warnings on standard error report terms that look like mistyped fields, and results that are truncated or " +
            "may be incomplete.\n\n" +
            "Exit status:\n0: The search completed, with or without matches.\n1: Fewer than f + 1 cores returned the same result, or " +
            "too few responded for one domain or part of the time range. The other matches are still printed.")
        {
            where, since, until, times.Clock, times.Zone, count, countBy, sql, limit, json, csv, parquet, new TenantOption(allowsAll: true),
            domain, timeout,
        };
        command.Validators.Add(result =>
        {
            AtMostOne(result, count, countBy, sql);
            AtMostOne(result, json, csv, parquet);
            var hasStages = SplunkQuery.HasStages(string.Join(' ', result.GetResult(where)?.Tokens ?? []));
            if (hasStages && Array.Find<Option>([count, countBy, sql], one => result.GetResult(one) is { Implicit: false }) is { } other)
                result.AddError($"{other.Name} cannot be used with stages. Add a stage such as: | stats count()");
        });
        command.SetAction((parse, cancel) =>
        {
            var query = QueryArgument.Read(parse.GetValue(where), Advice, parse, parse.GetValue(times.Zone));
            var request = new SearchRequest
            {
                Kind = KindOf(parse.GetValue(count), parse.GetValue(countBy), parse.GetValue(sql)),
                Where = query.Condition,
                Clock = parse.GetValue(times.Clock),
                Zone = parse.GetValue(times.Zone),
                Since = parse.GetValue(since),
                Until = parse.GetValue(until),
                Field = parse.GetValue(countBy) is { } counted ? CountedField(counted) : null,
                IsExact = true,
                Sql = parse.GetValue(sql),
            };
            var form = new SearchForm(parse.GetValue(json), parse.GetValue(csv), parse.GetValue(parquet), query);
            return SearchPrinter.RunAsync(parse, request, parse.GetValue(limit), form, cancel);
        });
        return command.WithExamples(
            "massif search \"source.ip == 10.0.0.5 and event.action == login\" --since 7d",
            "massif search \"198.51.100.77 AND failed\"",
            "massif search failed password -root",
            "massif search \"user.name:(root OR admin) source.port:[1 TO 1023]\"",
            "massif search segfault --count",
            "massif search \"198.51.100.77 | stats count() by massif.tenant\" --tenant all",
            "massif search \"198.51.100.77 | stats count() by massif.domain\" --domain eu --domain us",
            "massif search \"event.action:login event.outcome:failure NOT tags has same_attempt\" --count-by user.name",
            "massif search \"process.name:api | stats p99(labels.took_ms) by labels.route\"",
            "massif search \"user.name:deploy | sort @timestamp\" --since yesterday --timezone Europe/Berlin",
            "massif search --since 1h --sql \"SELECT host_name, count(*) FROM events GROUP BY ALL\"",
            "massif search \"host.name == web-1\" --since 2026-12-01T00:00:00Z --parquet web-1.parquet");
    }

    private static SearchKind KindOf(bool count, string? countBy, string? sql)
    {
        if (count) return SearchKind.Count;
        if (countBy is not null) return SearchKind.Values;
        return sql is null ? SearchKind.Events : SearchKind.Rows;
    }

    private static Option<string?> FieldOption()
    {
        var field = new Option<string?>("--count-by")
        {
            Description = "Count the matching events for each value of this field. One login attempt can log several events.",
            HelpName = "FIELD",
        };
        field.CompletionSources.Add(_ => FieldNames.All.Where(one => one != EventField.Flags).Select(FieldNames.NameOf));
        field.Validators.Add(result =>
        {
            if (result.Tokens is not [{ Value: var name }]) return;
            if (FieldSyntax.IsField(name) && SearchField.Find(name) is null)
                result.AddError($"--count-by: {name} stands for several fields. Use: massif search \"* | top {name}\"");
            else if (SearchField.Find(CountedField(name)) is not { } known)
                result.AddError($"--count-by: {Output.Printable(UnknownField(name))}");
            else if (known.Id == EventField.Flags)
                result.AddError("--count-by: tags are not supported. To count one tag: massif search \"tags has NAME\" --count");
        });
        return field;
    }

    private static string CountedField(string name) =>
        SearchField.Find(name) is null && FieldSuggestions.IsUsable(name) ? StageSyntax.NameInRules(name) : name;

    private static string UnknownField(string name) => FieldSuggestions.Closest(name) is { } meant
        ? $"there is no field '{name}'. Did you mean {FieldNames.NameOf(meant)}?"
        : $"there is no field '{name}'. See docs/reference/event-fields.md for the list of fields.";

    private static void AtMostOne(CommandResult result, params Option[] options)
    {
        var used = options.Where(option => result.GetResult(option) is { Implicit: false }).Select(option => option.Name).ToList();
        if (used.Count > 1) result.AddError($"{string.Join(" and ", used)} cannot be used together.");
    }
}
