using System.ComponentModel.DataAnnotations;
using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.WebConsole.Tokens;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Api;

/// <summary>Selects a page of incidents.</summary>
/// <param name="State"><c>open</c> includes the acknowledged ones, and <c>all</c> also the closed and snoozed ones.</param>
/// <param name="About">A host, user, address, network or rule that they must concern.</param>
/// <param name="After">The <c>next</c> value of the previous page.</param>
/// <param name="Limit">The most items.</param>
internal sealed record IncidentPageRequest(
    [AllowedValues("open", "all")] string State = "open", [MaxLength(1_000)] string? About = null, string? After = null,
    [Range(1, Cursors.LimitMax)] int Limit = Cursors.LimitDefault);

/// <summary>Incidents in the order of their IDs.</summary>
/// <param name="Items">The incidents.</param>
/// <param name="Next">Pass it as <c>after</c>. Absent on the last page.</param>
internal sealed record IncidentPage(IReadOnlyList<IncidentRecord> Items, string? Next);

/// <summary>What to attach to an incident: events, a search, or both.</summary>
/// <param name="Events">The <c>event.id</c> of events.</param>
/// <param name="Search">A query. It also requires the scope <c>events:read</c>.</param>
/// <param name="Since">The start of the search, such as <c>12h</c> or an RFC 3339 time. Default: an hour before the incident.</param>
/// <param name="Until">Its end. Default: now.</param>
/// <param name="Text">A comment.</param>
internal sealed record AttachBody(
    IReadOnlyList<string>? Events = null, string? Search = null, string? Since = null, string? Until = null, string? Text = null);

/// <summary>A case that no rule has raised.</summary>
/// <param name="Title">What it is about, in one line of at most 200 characters.</param>
/// <param name="Severity">Default: <c>medium</c>.</param>
/// <param name="Events">The <c>event.id</c> of events to attach.</param>
/// <param name="Search">A query to attach. It also requires the scope <c>events:read</c>.</param>
/// <param name="Since">The start of the search, such as <c>12h</c> or an RFC 3339 time. Default: 24 hours ago.</param>
/// <param name="Until">Its end. Default: now.</param>
/// <param name="Text">A first comment.</param>
internal sealed record NewCaseBody(
    string Title, AlarmSeverity? Severity = null, IReadOnlyList<string>? Events = null, string? Search = null, string? Since = null,
    string? Until = null, string? Text = null);

/// <summary>The routes that read and work on incidents.</summary>
internal static class IncidentRoutes
{
    private const int MaxAlarmsWithLines = 12;

    public static IEnumerable<ApiRoute> All =>
    [
        new ApiRoute("listIncidents", HttpMethods.Get, "/incidents", TokenScopes.AlarmsRead, "List incidents")
            .Reads<IncidentPageRequest, IncidentPage>(ListAsync),
        new ApiRoute("createIncident", HttpMethods.Post, "/incidents", TokenScopes.AlarmsWrite, "Open a case")
            .Changes<Empty, NewCaseBody>(Create),
        new ApiRoute("getIncident", HttpMethods.Get, "/incidents/{id}", TokenScopes.AlarmsRead, "Get an incident with its case")
            .Reads<IdRequest, IncidentRecord>(ShowAsync),
        .. AlarmRoutes.Triage("Incident", "/incidents", "an incident", ChooseAsync),
        new ApiRoute("attachToIncident", HttpMethods.Post, "/incidents/{id}/attach", TokenScopes.AlarmsWrite, "Attach events or a search")
            .Changes<IdRequest, AttachBody>(Attach),
    ];

    private static async Task<IncidentPage> ListAsync(TokenContext context, IncidentPageRequest request, CancellationToken cancel)
    {
        var about = string.IsNullOrWhiteSpace(request.About) ? null : new AlarmFilter(request.About);
        var (incidents, work, assets) = await ReadAsync(context, mergesFloods: about is null, cancel);
        var wanted = incidents.Where(one => (request.State == "all" || one.NeedsWork) && about?.Holds(one.Incident) != false);
        var (items, next) = Cursors.Take(wanted, one => one.Incident.Id, request.After, request.Limit);
        return new([.. items.Select(one => IncidentRecord.Of(one, work, assets))], next);
    }

    private static async Task<IncidentRecord> ShowAsync(TokenContext context, IdRequest request, CancellationToken cancel)
    {
        var (id, reader) = (ApiInput.CheckId(request.Id), new CaseReader(context.Cores));
        var (incidents, work, assets) = await ReadAsync(context, mergesFloods: true, cancel);
        var incident = await reader.FindAsync([.. incidents.Select(one => one.Incident)], id, cancel);
        var info = incidents.Find(one => one.Incident == incident) ?? IncidentInfo.Of(incident, work, TimeProvider.System.GetUtcNow());
        var lines = await AlarmLines.ReadAsync(AlarmLines.Choose(incident.Alarms, MaxAlarmsWithLines), context.Cores.GetAlarmAsync, cancel);
        return IncidentRecord.Of(info, work, assets, await reader.ReadAsync(info, work, cancel), lines);
    }

    // A program reads no warnings, so a list that may be wrong is an error.
    private static async Task<(List<IncidentInfo>, AlarmWork, Query.Assets)> ReadAsync(
        TokenContext context, bool mergesFloods, CancellationToken cancel)
    {
        var (cores, home) = (context.Cores, context.Grant.Domain.Home ?? "");
        var (worked, ruled) = (cores.GetAlarmWorkAsync(null, cancel), KnownRules.AskAsync(cores, home, cancel));
        var (list, work, rules) = (await cores.GetAlarmsAsync(cancel), await worked, await ruled);
        if (!list.Answered || !(work.Answered || context.IsRestricted)) throw context.Unknown("the incidents");
        var assets = Query.Assets.None;
        try
        {
            if (!context.IsRestricted) assets = await AssetOperations.ReadAsync(cores, home, cancel);
        }
        catch (AssetsUnavailableException)
        {
            // Only the risk depends on them, and this must not hide incidents.
        }

        var (incidents, gap) = await IncidentListing.ReadAsync(cores, list, work, rules, assets, mergesFloods, cancel);
        return gap is null ? (incidents, work, assets) : throw Failure.NotDone(gap);
    }

    private static async Task<Incident> FindAsync(TokenContext context, string id, CancellationToken cancel) =>
        await CaseOperations.FindAsync(context, id, cancel) ?? throw context.Unknown("the incidents");

    private static async Task<IReadOnlyList<string>> ChooseAsync(TokenContext context, string id, AlarmVerb verb, CancellationToken cancel)
    {
        var worked = context.Cores.GetAlarmWorkAsync(null, cancel);
        var incident = AlarmOperations.PartOf(await FindAsync(context, id, cancel), id);
        return await worked is { Answered: true } work
            ? IncidentInfo.AlarmsFor(verb, incident, work, TimeProvider.System.GetUtcNow())
            : throw context.Unknown("the triage state");
    }

    private static PlannedChange Create(Empty none, NewCaseBody body) =>
        new(new(IncidentEdit.Create, ActionResult.Applied), (context, cancel) =>
        {
            var yesterday = TimeProvider.System.GetUtcNow().AddDays(-1);
            var items = ItemsOf(context, new(body.Events, body.Search, body.Since, body.Until), yesterday);
            var wanted = new NewCase(body.Title, body.Severity ?? AlarmSeverity.Medium) { Attachments = items, Text = body.Text };
            return CaseOperations.CreateAsync(context, wanted, cancel);
        });

    private static PlannedChange Attach(IdRequest request, AttachBody body) =>
        new(new(IncidentEdit.Attach, ActionResult.Applied, ApiInput.CheckId(request.Id)), async (context, cancel) =>
        {
            var incident = await FindAsync(context, request.Id, cancel);
            var items = ItemsOf(context, body, DateTimeOffset.UnixEpoch.AddTicks(incident.First / 100).AddHours(-1));
            await CaseOperations.ApplyAsync(context, new(IncidentEdit.Attach, incident.Id, Attachments: items, Text: body.Text), cancel);
        });

    private static List<CaseAttachment> ItemsOf(TokenContext context, AttachBody body, DateTimeOffset defaultStart)
    {
        var items = (body.Events ?? []).Select(id => new CaseAttachment(id)).ToList();
        if (body.Search is not { } query)
            return (body.Since ?? body.Until) is null ? items : throw QueryException.BadRequest("A time range requires search.");
        if (context.Grant.Check(TokenScopes.EventsRead) is { } lack) throw lack;
        return [.. items, CaseOperations.Search(query, TimeOf("since", body.Since) ?? defaultStart, TimeOf("until", body.Until))];
    }

    private static DateTimeOffset? TimeOf(string name, string? text) => text is null
        ? null
        : UserTime.Parse(text, TimeProvider.System.GetUtcNow())
            ?? throw QueryException.BadRequest($"{name}: '{text}' is not a time. Examples: {UserTime.Examples}.");
}
