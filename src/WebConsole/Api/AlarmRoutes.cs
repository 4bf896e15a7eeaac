using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.WebConsole.Tokens;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Api;

/// <summary>Selects a page of alarms.</summary>
/// <param name="After">The <c>next</c> value of the previous page. Default: from the oldest alarm.</param>
/// <param name="Limit">The most items.</param>
internal sealed record AlarmPageRequest(string? After = null, [Range(1, Cursors.LimitMax)] int Limit = Cursors.LimitDefault);

/// <summary>Alarms in the order in which they were raised. An alarm comes again with each new revision.</summary>
/// <param name="Items">The revisions.</param>
/// <param name="Next">Pass it as <c>after</c>, also much later. It stays the same while nothing is new.</param>
internal sealed record AlarmPage(IReadOnlyList<RawJson<AlarmRecord>> Items, string Next);

/// <summary>Names an alarm or an incident.</summary>
/// <param name="Id">Its ID: 32 hex digits.</param>
internal sealed record IdRequest(string Id);

/// <summary>An optional comment.</summary>
/// <param name="Text">The comment, of at most 1,000 characters.</param>
internal sealed record NoteBody(string? Text = null);

/// <summary>A comment.</summary>
/// <param name="Text">The comment, of at most 1,000 characters.</param>
internal sealed record CommentBody(string Text);

/// <summary>An assignment.</summary>
/// <param name="To">A user or an operator, or <c>nobody</c>.</param>
/// <param name="Text">A comment.</param>
internal sealed record AssignBody(string To, string? Text = null);

/// <summary>How alarms are closed. They reopen if the attack continues.</summary>
/// <param name="Verdict">The conclusion, which counts toward the rule's false positive rate.</param>
/// <param name="Text">A comment.</param>
internal sealed record CloseBody(AlarmVerdict? Verdict = null, string? Text = null);

/// <summary>The routes that read and triage alarms.</summary>
internal static class AlarmRoutes
{
    /// <summary>Returns the IDs of the alarms on which an action works.</summary>
    public delegate Task<IReadOnlyList<string>> Choice(TokenContext context, string id, AlarmVerb verb, CancellationToken cancel);

    public static IEnumerable<ApiRoute> All =>
    [
        new ApiRoute("listAlarms", HttpMethods.Get, "/alarms", TokenScopes.AlarmsRead, "Follow the alarms")
            .Reads<AlarmPageRequest, AlarmPage>(ListAsync),
        new ApiRoute("getAlarm", HttpMethods.Get, "/alarms/{id}", TokenScopes.AlarmsRead, "Get an alarm")
            .Reads<IdRequest, RawJson<AlarmRecord>>(async (context, request, cancel) =>
                WithState(await FindAsync(context, request.Id, cancel), await context.Cores.GetAlarmWorkAsync(null, cancel))),
        .. Triage("Alarm", "/alarms", "an alarm", ChooseAsync),
    ];

    /// <summary>Returns the routes that triage alarms, or incidents.</summary>
    public static IEnumerable<ApiRoute> Triage(string noun, string path, string what, Choice choose)
    {
        return
        [
            Of<NoteBody>("ack", "Acknowledge", body => new(AlarmVerb.Acknowledge) { Text = body.Text }),
            Of<AssignBody>("assign", "Assign", body => new(AlarmVerb.Assign) { To = AssigneeOf(body.To), Text = body.Text }),
            Of<CommentBody>("comment", "Comment on", body => new(AlarmVerb.Comment) { Text = body.Text }),
            Of<CloseBody>("close", "Close", body => new(AlarmVerb.Close) { Verdict = body.Verdict, Text = body.Text }),
            Of<NoteBody>("reopen", "Reopen", body => new(AlarmVerb.Reopen) { Text = body.Text }),
        ];

        ApiRoute Of<TBody>(string name, string does, Func<TBody, AlarmAction> make)
            where TBody : class =>
            new ApiRoute(name + noun, HttpMethods.Post, $"{path}/{{id}}/{name}", TokenScopes.AlarmsWrite, $"{does} {what}")
                .Changes<IdRequest, TBody>((request, body) => Plan(ApiInput.CheckId(request.Id), make(body), choose));
    }

    private static string? AssigneeOf(string name)
    {
        UserOperations.CheckName(name);
        return name == "nobody" ? null : name;
    }

    private static PlannedChange Plan(string id, AlarmAction action, Choice choose) =>
        new(ActionResult.Of(action.Verb, id), async (context, cancel) =>
        {
            await AlarmOperations.CheckAssigneeAsync(context, action, cancel);
            var chosen = await choose(context, id, action.Verb, cancel);
            var alarms = await AlarmOperations.WithoutClosedAsync(context, action.Verb, chosen, cancel)
                ?? throw new QueryException(StatusCodes.Status409Conflict, "conflict", "It is closed. Reopen it first.");

            // Only the last decision has the key, so that a retry finishes what an interrupted request has left.
            var last = Math.Max(0, alarms.Length - AlarmAction.AlarmsMax);
            await AlarmOperations.ApplyAsync(context.WithoutKey(), action, alarms[..last], null, cancel);
            await AlarmOperations.ApplyAsync(context, action, alarms[last..], null, cancel);
        });

    private static async Task<AlarmPage> ListAsync(TokenContext context, AlarmPageRequest request, CancellationToken cancel)
    {
        var cursor = string.IsNullOrEmpty(request.After) ? "0" : request.After;
        if (!long.TryParse(cursor, NumberStyles.None, CultureInfo.InvariantCulture, out var after))
            throw QueryException.BadRequest("after: must be the value of next in an earlier response.");
        var page = await context.Cores.GetAlarmPageAsync(after, request.Limit, cancel) ?? throw context.Unknown("the alarms");
        var work = page.Alarms.Count > 0 ? await context.Cores.GetAlarmWorkAsync(null, cancel) : AlarmWork.None;
        return new([.. page.Alarms.Select(alarm => WithState(alarm, work))], page.Next.ToString(CultureInfo.InvariantCulture));
    }

    // The full lookup also reads the events, so it only explains why an alarm is not confirmed.
    private static async Task<IReadOnlyList<string>> ChooseAsync(TokenContext context, string id, AlarmVerb verb, CancellationToken cancel)
    {
        if (await context.Cores.QueryAsync(AlarmApi.Get, new(id), cancel) is null) await FindAsync(context, id, cancel);
        return [id];
    }

    private static async Task<AlarmInfo> FindAsync(TokenContext context, string id, CancellationToken cancel) =>
        await context.Cores.GetAlarmAsync(ApiInput.CheckId(id), cancel) switch
        {
            { Alarm: { } alarm } => alarm,
            { Error: AlarmDetail.Absent } => throw QueryException.NotFound($"There is no alarm {id}."),
            _ => throw context.Unknown("the alarm"),
        };

    private static RawJson<AlarmRecord> WithState(AlarmInfo alarm, AlarmWork work)
    {
        var state = work.WordOf(work.StateOf(alarm.Id, TimeProvider.System.GetUtcNow()));
        return new(Encoding.UTF8.GetBytes($"{alarm.Json[..^1]},\"state\":\"{state}\"}}"));
    }
}
