using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Replicated.Decisions;
using Massif.Replicated.Detection;
using static Massif.Replicated.Casework.CaseDesk;

namespace Massif.Replicated.Casework;

/// <summary>Opens, attaches to, merges and splits incidents. The hash of a report only goes into the history and the ledger.</summary>
internal sealed class CaseworkHandler(CaseDesk desk, Correlation correlation, DomainDescription domain)
    : DecisionHandler<IncidentEdit>(DecisionKind.Incidents, "casework")
{
    protected override IncidentEdit? Parse(string text, ConfigErrors errors)
    {
        if (domain.Has(Feature.ManualCases) || !IncidentEdit.NamesManualCase(text))
        {
            var edit = IncidentEdit.Parse(text, errors);
            if (domain.Has(Feature.WholeHolds) || edit?.NamesArrivals(text) is not true) return edit;
        }

        errors.Add(DecisionKind.Incidents, 0, "", IncidentEdit.Malformed);
        return null;
    }

    protected override Rejection? Validate(IncidentEdit request, DecisionContext context) => Rejection.Invalid(
        request.Do == IncidentEdit.Create ? CreationError(request, context)
        : desk.Resolve(request.Incident) is not { } incident ? $"there is no incident {request.Incident}" : request.Do switch
        {
            IncidentEdit.Report => null,
            IncidentEdit.Merge => MergeError([incident, .. request.Ids!], UserOf(context)),
            IncidentEdit.Split => SplitError(IdOf(incident), request.Ids!) ?? WhyFull(request, incident, context),
            _ => AttachmentError(request, desk.Files.Join(incident).Attachments()) ?? WhyFull(request, incident, context),
        });

    protected override IReadOnlyList<Change> Describe(IncidentEdit request) => [request.Describe()];

    protected override void Apply(IncidentEdit request, DecisionContext context, PastDecision entry)
    {
        if (request.Do == IncidentEdit.Report) return;
        var incident = IdOf(desk.Resolve(request.Incident) ?? request.Incident);
        var note = desk.EntryOf(context, request.Note(), request.Text) with { Attachments = request.Attachments };
        if (request.Do == IncidentEdit.Create)
        {
            correlation.OnAlarm(AlarmOf(request, context));
        }
        else if (request.Do == IncidentEdit.Merge)
        {
            var aliases = new List<string>();
            foreach (var id in request.Ids!)
            {
                // Moving alarms lists them again, which can evict others from a full store.
                if (desk.Book.Resolve(IdOf(id)) is not { } other || desk.Book.Resolve(incident) is null) continue;
                var (first, kept) = (incident, desk.Book.Merge(incident, other));
                (incident, other) = (kept, kept == first ? other : first);
                aliases.Add($"{other}");
                desk.Files.Put($"{other}", desk.Files.Get($"{other}")); // Even an empty part keeps its ID after the alarms are evicted.
                Publish(new(incident, IncidentChangeKind.Merged, other, [], note.By, "", context.Time));
            }

            note = note with { Action = (request with { Ids = aliases }).Note() };
        }
        else if (request.Do == IncidentEdit.Split)
        {
            var other = desk.Book.Split(request.Ids!.Select(IdOf));
            Publish(new(incident, IncidentChangeKind.Split, other, [.. request.Ids!.Select(IdOf)], note.By, "", context.Time));
            note = note with { Action = note.Action.With(("from", $"{incident}"), ("to", $"{other}")) };
            desk.Record($"{other}", note);
        }

        desk.Record($"{incident}", note);
        desk.Files.Trim();
    }

    private static string? AttachmentError(IncidentEdit request, IReadOnlyList<CaseAttachment> attached) =>
        (request.Attachments ?? [])
        .Select(item => item.ListedEvents().FirstOrDefault(id => !EventId.TryParse(id, out _)) is { } id ? $"{id} is not an event ID"
            : request.Do == IncidentEdit.Detach && !attached.Contains(item) ? $"the {item} is not attached" : null)
        .FirstOrDefault(error => error is not null);

    private Alarm AlarmOf(IncidentEdit request, DecisionContext context) => Alarm.OfCase(
        IdOf(request.Incident), request.Title!, Enum.Parse<AlarmSeverity>(request.Severity!, ignoreCase: true), context.Time,
        domain.Channels.Select(channel => channel.Name));

    private string? CreationError(IncidentEdit request, DecisionContext context) =>
        desk.Resolve(request.Incident) is not null ? $"the incident {request.Incident} already exists"
        : correlation.IsSuppressed(AlarmOf(request, context)) ? $"an exception holds back the alarms of {BuiltInRule.Manual.Id}"
        : AttachmentError(request, []) ?? desk.WhyFull(request.Incident, UserOf(context));

    private string? WhyFull(IncidentEdit request, string incident, DecisionContext context) =>
        request is { Do: not IncidentEdit.Attach, Text: null } ? null : desk.WhyFull(incident, UserOf(context));

    private string? MergeError(List<string> ids, string user)
    {
        if (ids.Find(id => desk.Book.Resolve(IdOf(id)) is null) is { } gone) return $"the cores retain no alarm of the incident {gone}";
        var incidents = ids.Select(id => desk.Book.Resolve(IdOf(id))!.Value).Distinct().ToList();
        return incidents.Count < ids.Count ? "some of these are already one incident"
            : incidents.Sum(one => desk.Book.AlarmsOf(one).Count) > IncidentBook.AlarmsMax ? "an incident has at most 10,000 alarms"
            : incidents.Select(one => desk.WhyFull($"{one}", user)).FirstOrDefault(error => error is not null);
    }

    private string? SplitError(AlarmId incident, IReadOnlyList<string> alarms) =>
        alarms.FirstOrDefault(id => desk.Book.IncidentOf(IdOf(id)) != incident) is { } other ? $"the alarm {other} is not in this incident"
        : alarms.Count == desk.Book.AlarmsOf(incident).Count ? "at least one alarm must stay in the incident" : null;

    private void Publish(IncidentChange change)
    {
        desk.Publish(change);
        desk.Follow(change);
    }
}
