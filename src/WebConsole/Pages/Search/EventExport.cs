using System.Text;
using Massif.Client;
using Massif.Contracts;
using Massif.Events;
using Massif.WebConsole.Access;
using Massif.WebConsole.Shared;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Pages.Search;

/// <summary>Sends the events of a search as a file: one JSON object per line, or CSV.</summary>
internal static class EventExport
{
    /// <summary>Most events of a file. The page says so if there are more.</summary>
    public const int EventsMax = 100_000;

    private const int PageSize = 2_000;
    private static readonly string[] Columns =
    [
        "event.created", "event.id", "host.name", "process.name", "event.action", "event.outcome", "user.name", "source.ip", "message",
        "event.dataset", // Distinguishes a probe's finding from a line of the program in process.name.
    ];

    /// <summary>Answers <c>GET /export</c> with the parameters of a search and <c>format</c>.</summary>
    public static async Task SendAsync(HttpContext context, VisitorClient client, TimeProvider clock, Visitor visitor, ConsoleAudit audit)
    {
        var query = context.Request.Query;
        var (where, mistake) = Condition.Read(query["where"]);
        if (mistake is not null)
        {
            context.Response.StatusCode = StatusCodes.Status400BadRequest;
            await context.Response.WriteAsync(mistake);
            return;
        }

        var (isTable, cancel) = (query["format"] == "csv", context.RequestAborted);
        var span = SearchSpan.Read(query["since"], query["until"], query["range"], clock.GetUtcNow());
        audit.Record(visitor, AuditAction.Export, [("where", where), .. span.Details, ("format", isTable ? "csv" : "jsonl")]);
        var request = new SearchRequest
        {
            Where = where,
            Since = span.Since,
            Until = span.Until,
            Limit = PageSize,
        };
        for (var sent = 0; sent < EventsMax;)
        {
            var answer = await client.SearchAsync(request, cancel);
            var gap = request.Scope != answer.Scope
                ? (await client.KeptSinceAsync(answer, cancel)).FirstOrDefault(kept => kept.IsIncomplete && kept.Concerns(span.Since))
                : null;
            var lag = request.Scope is null ? await client.GetLagAsync(answer, span.Until, cancel) : null;
            var behind = lag is { Reason: SearchLagReason.ArchiveBehind } ? $"{lag.Message} Try again, or choose an earlier end." : null;
            if (answer.Json is not { } page || gap is not null || behind is not null)
            {
                // A file that lacks events would look complete, so the browser must see a broken one.
                if (context.Response.HasStarted)
                {
                    context.Abort();
                    return;
                }

                context.Response.StatusCode = StatusCodes.Status502BadGateway;
                await context.Response.WriteAsync(gap?.Sentence(Text.DateClock) ?? behind ?? answer.Trouble ?? "", cancel);
                return;
            }

            if (sent == 0) await BeginAsync(context, isTable);
            var text = new StringBuilder();
            foreach (var one in page.GetProperty("events").EnumerateArray())
            {
                text.Append(isTable ? Row(new(one.GetRawText())) : one.GetRawText()).Append('\n');
                sent++;
            }

            await context.Response.WriteAsync(text.ToString(), cancel);
            if (!page.TryGetProperty("next", out var next)) break;
            request = request with { From = next.GetString(), Scope = answer.Scope };
        }
    }

    private static string Row(EventFields one) => string.Join(',', Columns.Select(name => CsvText.Cell(one[name] ?? "")));

    private static Task BeginAsync(HttpContext context, bool isTable)
    {
        context.Response.ContentType = isTable ? "text/csv; charset=utf-8" : "application/jsonl; charset=utf-8";
        context.Response.Headers.ContentDisposition = $"attachment; filename=\"events.{(isTable ? "csv" : "jsonl")}\"";
        return isTable ? context.Response.WriteAsync(string.Join(',', Columns) + "\n") : Task.CompletedTask;
    }
}
