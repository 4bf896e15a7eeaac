using Massif.Cep;
using Massif.Contracts;
using Massif.Replicated.Alarms;
using Massif.Replicated.Decisions;
using Massif.Replicated.Feeds;
using Massif.Replicated.Framework;
using Massif.Replicated.Ledgers;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Casework;

/// <summary>Keeps each case in step with its incident and its alarms, and publishes its changes. It has no state of its own.</summary>
internal sealed class CaseDesk(ModuleSet state, AgreedFeed feed) : ICasework
{
    private const int MaxCopies = 20, MaxValueLength = 200;
    private const int Sample = 100; // Of a flood, so many of the first and the last alarms are candidates for a copy.

    public CaseFiles Files => state.Get<CaseFiles>();

    public IncidentBook Book => state.Get<AgreedIncidents>().Book;

    private AlarmTriage Triage => state.Get<AlarmTriage>();

    public static AlarmId IdOf(string text) => AlarmId.TryParse(text, out var id) ? id : default;

    public static string UserOf(DecisionContext context) => context.Decision.PersonName ?? context.Decision.Operator;

    /// <summary>Returns the current ID of an incident, even if all its alarms are evicted; null if it is unknown.</summary>
    public string? Resolve(string id) =>
        Book.Resolve(IdOf(id))?.ToString() ?? (Files.Get(id).Incident is var stored && Files.PartsOf(stored).Count > 0 ? stored : null);

    public CaseworkResponse Query(string? prefix)
    {
        bool Matches(string id) => id.StartsWith(prefix!, StringComparison.Ordinal);
        var parts = Files.Parts.Where(part => prefix is null
            ? part.File.Alarms.Count > 0 && Book.AlarmsOf(IdOf(part.File.Incident)).Count == 0
            : Matches(part.Id) || Matches(part.File.Incident) || part.File.Alarms.Any(alarm => Matches(alarm.Id)));
        var ids = prefix is not null && Resolve(prefix) is { } exact ? [exact] : parts.Select(part => part.File.Incident).Distinct();
        var files = prefix is null ? ids.Select(id => Files.Join(id) with { Entries = [] }) : ids.Take(5).Select(Files.Join);
        return new(Files.LastChange, Files.Dropped, [.. files]);
    }

    public CaseworkResponse ListAll() =>
        new(Files.LastChange, Files.Dropped, [.. Files.Parts.Select(part => part.File.Incident).Distinct().Select(Files.Join)]);

    public string? WhyFull(string incident, string user) => Files.HasRoom(incident, user) ? null
        : Files.IsFullFor(user) ? $"open cases fill the store of {SizeText.Of(Files.ByteLimit)}; close some, without a note"
        : $"the case {incident} has reached its limit of {SizeText.Of(Files.PartByteLimit)}; " +
            "triage, split and detach still work without a note";

    public string? Validate(AlarmAction action, DecisionContext context) => action is { Text: null } or { Verb: AlarmVerb.Except }
        ? null
        : Group(action).Select(alarms => WhyFull(alarms.Key, UserOf(context))).FirstOrDefault(error => error is not null);

    public IReadOnlyList<Change> Describe(AlarmAction action)
    {
        if (action.Verb != AlarmVerb.Comment) return action.Describe();
        var several = Group(action).FindAll(alarms => alarms.Count() > 1);
        return
        [
            .. several.Select(one => Change.Of("case.comment", ("count", one.Count()), ("incident", one.Key), ("reason", action.Text))),
            .. (action with { Alarms = [.. action.Alarms.Except(several.SelectMany(alarms => alarms))] }).Describe(),
        ];
    }

    public void Apply(AlarmAction action, DecisionContext context)
    {
        var entry = EntryOf(context, action.Note(), action.Text);
        foreach (var alarms in Group(action)) Record(alarms.Key, entry with { Alarm = alarms.First(), Alarms = alarms.Count() }, action);
        Files.Trim();
    }

    public void OnAlarm(Alarm alarm)
    {
        if (alarm.Incident is { } incident) Reopen($"{incident}", () => [alarm.Id]);
    }

    /// <remarks>The case gets no entry, because each entry is proven by a signed decision. The alarm has the note.</remarks>
    public void OnClosed(AlarmId alarm, long time, string reason)
    {
        if (Book.IncidentOf(alarm) is not { } incident) return;
        if (Book.AlarmsOf(incident).Any(id => Triage.Find($"{id}")?.State != AlarmState.Closed)) return;
        foreach (var part in Files.PartsOf($"{incident}")) Files.Put(part.Id, part.File with { Closed = true });
        Publish(new(incident, IncidentChangeKind.Closed, null, [], "", reason, time));
    }

    /// <summary>Lets the parts of cases follow a merge or a split.</summary>
    public void Follow(IncidentChange change)
    {
        var (incident, other) = ($"{change.Incident}", $"{change.Other}");
        if (change.Kind == IncidentChangeKind.Merged)
        {
            foreach (var part in Files.PartsOf(other)) Files.Put(part.Id, part.File with { Incident = incident });
            Reopen(incident, () => Book.AlarmsOf(change.Incident));
            return;
        }

        foreach (var (id, _, file) in Files.PartsOf(incident))
        {
            var home = Resolve(id) == other ? other : incident;
            var own = file.Alarms.Where(alarm => Book.IncidentOf(IdOf(alarm.Id)) is not { } its || its == IdOf(home)).ToList();
            if (home == incident && own.Count == file.Alarms.Count) continue;
            // Without any copy, the case could not be found after its alarms are evicted.
            if (own.Count == 0) own = CopiesOf([.. Book.AlarmsOf(IdOf(home)).Take(1)], file with { Alarms = [] });
            Files.Put(id, file with { Incident = home, Alarms = own });
        }
    }

    /// <summary>Returns the entry for the decision that has just been appended to the ledger.</summary>
    public CaseEntry EntryOf(DecisionContext context, Change action, string? text) => new(
        DateTimeOffset.UnixEpoch.AddTicks(context.Time / 100), UserOf(context), action,
        text is null ? null : StateText.Fit(state.Domain, text), Ledger: state.Get<AgreedLedger>().Size - 1);

    /// <summary>Adds a change of an incident to the feed.</summary>
    public void Publish(IncidentChange change) => feed.Add(change, state.Domain.Tenant);

    /// <summary>Adds an entry to a case, and updates its owner and state.</summary>
    public void Record(string incident, CaseEntry entry, AlarmAction? action = null)
    {
        var (before, alarms) = (Files.Join(incident), Book.AlarmsOf(IdOf(incident)));
        // Without retained alarms, the action's own alarm stands for the incident.
        var triaged = alarms.Select(id => (string?)$"{id}").DefaultIfEmpty(entry.Alarm).Select(id => Triage.Find(id ?? "")).ToList();
        var open = triaged.FindAll(one => one?.State != AlarmState.Closed);
        var keepsState = action?.Verb is null or AlarmVerb.Comment or AlarmVerb.Assign;
        var isClosed = alarms.Count == 0 && keepsState ? before.Closed : open.Count == 0;
        var wasClosed = before.Entries.Count > 0 ? before.Closed : keepsState ? isClosed : action!.Verb == AlarmVerb.Reopen;
        var assignees = open.Select(one => one?.Assignee).OfType<string>().ToList();
        var isHandedOver = action?.Verb == AlarmVerb.Assign && !assignees.Contains(before.Owner ?? "");
        var owner = (isHandedOver ? action!.To : before.Owner) ?? assignees.FirstOrDefault();

        var own = Files.Get(incident) with { Incident = incident };
        if (Files.HasRoom(incident, entry.By) || (entry.Text is not null && action?.Verb != AlarmVerb.Except)) // Notes were validated.
        {
            Files.Put(incident, own with { Entries = [.. own.Entries, entry], Alarms = CopiesOf(alarms, own) });
        }
        else
        {
            if (before.Entries.Count > 0) Files.Put(incident, own with { Omitted = own.Omitted + 1 });
            Files.Count("action_omitted");
            // A detachment without an entry takes effect by deleting its items, which also makes room.
            foreach (var (id, _, file) in entry.Attachments is null ? [] : Files.PartsOf(incident))
            {
                var rest = file.Entries.Select(one => one with { Attachments = one.Attachments?.Except(entry.Attachments!).ToList() });
                Files.Put(id, file with { Entries = [.. rest] });
            }
        }

        foreach (var (id, _, file) in Files.PartsOf(incident))
            Files.Put(id, file with { Closed = isClosed, Owner = owner == before.Owner ? file.Owner : owner });
        if (entry.Text is not null && !entry.Continues(before.Entries is [.., var last] ? last : null))
            Publish(incident, IncidentChangeKind.Noted, entry.By, entry.Text);
        if (owner != before.Owner) Publish(incident, IncidentChangeKind.Assigned, entry.By, owner);
        var verdict = action?.Verdict is { } given ? VerdictWording.NameOf(given) : null;
        if (isClosed != wasClosed) Publish(incident, isClosed ? IncidentChangeKind.Closed : IncidentChangeKind.Reopened, entry.By, verdict);
    }

    /// <summary>Reopens a closed case if one of some alarms is not closed.</summary>
    private void Reopen(string incident, Func<IReadOnlyList<AlarmId>> alarms)
    {
        var parts = Files.PartsOf(incident);
        if (!parts.Exists(part => part.File.Closed) || alarms().All(id => Triage.Find($"{id}")?.State == AlarmState.Closed)) return;
        if (Files.Join(incident).Closed) Publish(incident, IncidentChangeKind.Reopened, "", null);
        foreach (var part in parts) Files.Put(part.Id, part.File with { Closed = false });
    }

    private void Publish(string incident, IncidentChangeKind kind, string by, string? text) =>
        Publish(new(IdOf(incident), kind, null, [], by, text ?? "", state.Get<AgreedLedger>().Time));

    /// <summary>Returns the known alarms of an action by their incident.</summary>
    private List<IGrouping<string, string>> Group(AlarmAction action)
    {
        var incidents = action.Alarms.ToDictionary(id => id, id => Book.IncidentOf(IdOf(id))?.ToString());
        foreach (var part in incidents.ContainsValue(null) ? Files.Parts : [])
            foreach (var copy in part.File.Alarms.Where(copy => incidents.ContainsKey(copy.Id))) incidents[copy.Id] ??= part.File.Incident;
        return [.. action.Alarms.Where(id => incidents[id] is not null).GroupBy(id => incidents[id]!)];
    }

    private List<CaseAlarm> CopiesOf(IReadOnlyList<AlarmId> alarms, CaseFile file)
    {
        string Fit(string text) => StateText.Fit(state.Domain, text, MaxValueLength);
        var stored = alarms.Take(Sample).Union(alarms.TakeLast(Sample)).SelectMany(id => Triage.Store.RevisionsOf(id).TakeLast(1));
        var copies = stored.Select(one => one.Read()).Select(one => new CaseAlarm(
            $"{one.Id}", one.RuleId, Fit(one.Title), (int)one.Severity,
            new(one.Key.DistinctBy(key => key.Field).Select(key => KeyValuePair.Create(key.Field, Fit(key.Value)))),
            one.First, one.Last, one.Count));
        return [.. copies.UnionBy(file.Alarms, one => one.Id).OrderBy(one => (-one.Severity, one.First)).Take(MaxCopies)];
    }
}
