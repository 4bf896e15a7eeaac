using System.Text;
using System.Text.Json;
using Massif.Client;
using Massif.Contracts;
using Massif.Events;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Search.Pages;

/// <summary>Sends the events of a search as a file: one JSON object per line, or CSV.</summary>
internal static class EventExport
{
    private const int MaxEvents = 100_000;
    private const int MaxSortedEvents = 5_000; // A sorted result is a single response of at most 8 MiB.
    private const int PageSize = 2_000;

    internal static readonly string[] DefaultColumns =
    [
        "@timestamp", "event.id", "host.name", "process.name", "event.action", "event.outcome", "user.name", "source.ip", "message",
        "event.dataset", // Distinguishes a probe's finding from a line of the program in process.name.
        "event.created",
    ];

    /// <summary>Returns the maximum number of events in a file. The page says so if there are more.</summary>
    public static int LimitFor(EventLayout layout) => layout.IsByTime ? MaxEvents : MaxSortedEvents;

    /// <summary>Answers <c>GET /export</c> with the parameters of a search and <c>format</c>.</summary>
    public static async Task SendAsync(HttpContext context, UserDomains domains, TimeProvider clock)
    {
        var zone = new UserZone();
        zone.Choose(context.Request.Cookies[UserZone.Cookie]);
        var query = context.Request.Query;
        var typed = Condition.ParseWithStages(query["where"], zone.Info);
        var (where, error, _) = typed;
        if (query["own"] == "hide") where = OwnEvents.Hide(where);
        var layout = EventLayout.Read(query["columns"], (string?)query["sort"] ?? EventLayout.Time);
        var client = domains.Choose(query[SiteRoot.DomainsParameter]);
        var areSeveral = client.Names.Count > 1;
        var columns = query.ContainsKey("columns") ? EventLayout.WithDomain([EventLayout.Time, .. layout.Columns], areSeveral) : null;
        var inTable = columns ?? EventLayout.WithDomain(DefaultColumns, areSeveral);
        error ??= client.Error ?? layout.Error ?? SearchSpan.ErrorIn(query["since"], query["until"], query["range"], clock.GetUtcNow());
        context.Response.ContentType = "text/plain; charset=utf-8"; // For errors, which quote the request.
        if (error is not null)
        {
            context.Response.StatusCode = StatusCodes.Status400BadRequest;
            await context.Response.WriteAsync(error);
            return;
        }

        var (isTable, cancel) = (query["format"] == "csv", context.RequestAborted);
        var span = SearchSpan.Read(query["since"], query["until"], query["range"], clock.GetUtcNow())
            .On(query["clock"], zone.Info);
        var format = isTable ? "csv" : "jsonl";
        client.Record(AuditAction.Export, [("where", where), ("stages", typed.Plan?.Text), .. span.Details, ("format", format)]);
        if (typed.Plan is { } plan)
        {
            await TableExport.SendAsync(context, client, where, plan, span, isTable);
            return;
        }

        var request = layout.Order(span.Select(new() { Where = where, Limit = layout.IsByTime ? PageSize : MaxSortedEvents }));
        for (var sent = 0; sent < MaxEvents;)
        {
            var answer = await client.SearchAsync(request, cancel);
            var gap = await SearchCoverage.WhyNotExportAsync(client, request, answer, span, cancel);
            if (answer.Json is not { } page || gap is not null)
            {
                // A file that lacks events would look complete, so the browser must see a broken one.
                if (context.Response.HasStarted)
                {
                    context.Abort();
                    return;
                }

                context.Response.StatusCode = StatusCodes.Status502BadGateway;
                await context.Response.WriteAsync(gap ?? answer.Error ?? "", cancel);
                return;
            }

            if (page.TryGetProperty("more", out var more) && more.GetBoolean()
                && page.GetProperty("events").GetArrayLength() is < MaxSortedEvents and var fitting)
            {
                context.Response.StatusCode = StatusCodes.Status422UnprocessableEntity;
                await context.Response.WriteAsync(
                    $"Only {Text.Count(fitting)} of these events fit into a sorted export. Narrow the search, or sort by time.", cancel);
                return;
            }

            if (sent == 0) await BeginAsync(context, isTable, inTable);
            var text = new StringBuilder();
            foreach (var one in page.GetProperty("events").EnumerateArray())
            {
                var line = isTable ? Row(new(one.GetRawText()), inTable, span.Clock) : Json(one, columns, span.Clock);
                text.Append(line).Append('\n');
                sent++;
            }

            await context.Response.WriteAsync(text.ToString(), cancel);
            if (!page.TryGetProperty("next", out var next)) break;
            request = request with { From = next.GetString(), Scope = answer.Scope };
        }
    }

    /// <summary>Returns the first line of a CSV file. Without the byte order mark, Excel does not read UTF-8.</summary>
    internal static string HeaderOf(IEnumerable<string> cells) => $"\uFEFF{string.Join(',', cells)}\n";

    /// <summary>Returns the text of an event in each column.</summary>
    internal static IEnumerable<string> Cells(EventFields one, string[] columns, SearchClock clock) => columns.Select(name =>
        Derived(one, name, columns, clock) ?? string.Join(' ', one.All.Where(value => value.Name == name).Select(value => value.Value)));

    private static string Row(EventFields one, string[] columns, SearchClock clock) =>
        string.Join(',', Cells(one, columns, clock).Select(CsvText.Cell));

    private static string Json(JsonElement one, string[]? columns, SearchClock clock)
    {
        if (columns is null) return one.GetRawText();
        var (fields, row) = (new EventFields(one.GetRawText()), new Dictionary<string, object>());
        foreach (var name in columns)
        {
            if (Derived(fields, name, columns, clock) is { } text) row[name] = text;
            else if (one.TryGetProperty(name, out var value)) row[name] = value;
        }

        return JsonSerializer.Serialize(row);
    }

    // The cells in which the table shows something other than the field.
    private static string? Derived(EventFields one, string name, string[] columns, SearchClock clock) => name switch
    {
        EventLayout.Time => one.TimeOn(clock),
        "message" => one[name] ?? one["event.original"],
        "process.name" when one.IsProbeFinding && !columns.Contains("event.dataset") => ProbeFinding.Program,
        _ => null,
    };

    private static Task BeginAsync(HttpContext context, bool isTable, string[] columns)
    {
        context.Response.ContentType = isTable ? "text/csv; charset=utf-8" : "application/jsonl; charset=utf-8";
        context.Response.Headers.ContentDisposition = $"attachment; filename=\"events.{(isTable ? "csv" : "jsonl")}\"";
        return isTable ? context.Response.WriteAsync(HeaderOf(columns)) : Task.CompletedTask;
    }
}
