using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Replicated.Evidence;

/// <summary>Keeps the alarms of rules with <c>keep</c>. Each revision enters a record, or is counted as rejected (E9).</summary>
/// <param name="evidence">The store.</param>
/// <param name="tenant">The tenant of the rules.</param>
/// <param name="unlisted">The events that the revisions do not list; null below their feature level.</param>
internal sealed class RuleKeeper(AgreedEvidence evidence, DomainTenant tenant, UnlistedEvents? unlisted)
{
    // Revisions of a long attack are up to 10 minutes apart, and should share a record.
    private const int FirstQuietSeconds = 10, LaterQuietSeconds = 15 * 60;
    private const int MaxRevisions = 64, MaxWeight = 128 * 1024;

    // About half of a record, because the size of the events is only an estimate.
    private const int MaxEstimate = 8 * 1024 * 1024, BytesPerEvent = 1024;

    private RuleSet? _rules;
    private Dictionary<string, RuleDefinition> _keeping = [];

    public void OnAlarm(Alarm alarm, RuleSet rules)
    {
        if (_rules != rules)
            _keeping = (_rules = rules).Rules.Select(one => one.Definition).Where(one => one.Keep is not null).ToDictionary(one => one.Id);
        if (!_keeping.TryGetValue(alarm.RuleId, out var rule)) return;
        var id = alarm.Id.ToString();
        var key = EvidenceTable.SettlingKey(StoredRecord.TenantOf(tenant), id);
        var record = evidence.Table.Settling.GetValueOrDefault(key) ?? Draft(id, rule);
        var isFirst = record.Revisions == alarm.Revision - 1;
        var quiet = Math.Clamp(rule.CloseSeconds, 1, isFirst ? FirstQuietSeconds : LaterQuietSeconds);
        record = AgreedEvidence.WithAlarm(record, alarm);
        var draft = record.Draft! with { Due = evidence.Time + (quiet * AgreedEvidence.Second) };
        record = new(record.Info with { State = RecordState.Settling }, isFirst ? alarm.Revision : 0, draft);
        if (evidence.CheckQuota(record) is { } reason) evidence.CountRejection(record.Info, reason);
        else if (unlisted is null || alarm.EventsOmitted == 0) Store(record, isFull: false);
        else StoreWithEvents(record, alarm, rule);
    }

    private static int CountOf(EventRange range) => range.Last.Index - range.First.Index + 1;

    /// <summary>Returns the record with as many of some events as fit, and removes those from the queue.</summary>
    private static StoredRecord Fill(StoredRecord record, Queue<EventRange> ranges)
    {
        var added = new List<EventRange>();
        var room = (MaxEstimate - record.Info.Bytes) / BytesPerEvent;
        while (ranges.TryPeek(out var next) && (room -= CountOf(next)) >= 0) added.Add(ranges.Dequeue());
        var events = added.Sum(CountOf);
        var info = record.Info with
        {
            Bytes = record.Info.Bytes + ((long)BytesPerEvent * events),
            UnlistedEvents = (record.Info.UnlistedEvents ?? 0) + events,
        };
        var draft = record.Draft! with { Events = [.. record.Draft.Events, .. added.Select(range => $"{range}")] };
        return record with { Info = info, Draft = draft };
    }

    private StoredRecord Draft(string alarm, RuleDefinition rule) =>
        evidence.Draft(new(alarm, [alarm], rule.Keep!), tenant, EvidenceUsage.Rules + rule.Id, evidence.Time);

    private void Store(StoredRecord record, bool isFull)
    {
        if (isFull || record.Draft!.Alarms.Count == MaxRevisions || record.Draft.Weight() > MaxWeight) evidence.StartBuilding(record);
        else evidence.Put(record);
    }

    // E12. What does not fit goes into further records, each with the revision.
    private void StoreWithEvents(StoredRecord record, Alarm alarm, RuleDefinition rule)
    {
        var ranges = new Queue<EventRange>(unlisted!.Take(alarm.Id));
        var isComplete = ranges.Sum(CountOf) >= alarm.EventsOmitted;
        var filled = Fill(record, ranges);
        var hasRoom = HasRoom(filled);
        Store(hasRoom ? filled : record, isFull: hasRoom && ranges.Count > 0);
        while (hasRoom && ranges.Count > 0)
        {
            var part = Fill(AgreedEvidence.WithAlarm(Draft(record.Info.Label, rule), alarm), ranges);
            hasRoom = part.Info.UnlistedEvents > 0 && HasRoom(part);
            if (hasRoom) evidence.StartBuilding(part);
        }

        // The cores never know the IDs of the other events of a search, a process or a counted alarm.
        var areKnown = rule is { Schedule: null, Process: null } && !rule.CountedRules().Any();
        if (areKnown && !(isComplete && hasRoom)) evidence.CountRejection(record.Info, RejectedKeeps.UnlistedEvents);
    }

    // A flood of events for one alarm must not use up the room for later alarms.
    private bool HasRoom(StoredRecord record) => evidence.CheckQuota(record) is null
        && evidence.Table.Usage.IsWithinHalf(evidence.Table.Find(record.Info.Id), record, evidence.Table.Head.Limits, tenant);
}
