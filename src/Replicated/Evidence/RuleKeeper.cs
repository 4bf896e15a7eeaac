using Massif.Cep;
using Massif.Contracts;

namespace Massif.Replicated.Evidence;

/// <summary>Keeps the alarms of rules with <c>keep</c>. Each revision enters a record, or is counted as rejected (E9).</summary>
internal sealed class RuleKeeper(AgreedEvidence evidence)
{
    // Revisions of a long attack are up to 10 minutes apart, and should share a record.
    private const int FirstQuietSeconds = 10, LaterQuietSeconds = 15 * 60;
    private const int MaxRevisions = 64, MaxWeight = 128 * 1024;

    private RuleSet? _rules;
    private Dictionary<string, RuleDefinition> _keeping = [];

    public void OnAlarm(Alarm alarm, RuleSet rules)
    {
        if (_rules != rules)
            _keeping = (_rules = rules).Rules.Select(one => one.Definition).Where(one => one.Keep is not null).ToDictionary(one => one.Id);
        if (!_keeping.TryGetValue(alarm.RuleId, out var rule)) return;
        var id = alarm.Id.ToString();
        var record = evidence.Table.Settling.GetValueOrDefault(id)
            ?? evidence.Draft(new(id, [id], rule.Keep!), EvidenceUsage.Rules + rule.Id, evidence.Time);
        var isFirst = record.Revisions == alarm.Revision - 1;
        var quiet = Math.Clamp(rule.CloseSeconds, 1, isFirst ? FirstQuietSeconds : LaterQuietSeconds);
        record = AgreedEvidence.WithAlarm(record, alarm);
        var draft = record.Draft! with { Due = evidence.Time + (quiet * AgreedEvidence.Second) };
        record = new(record.Info with { State = RecordState.Settling }, isFirst ? alarm.Revision : 0, draft);
        if (evidence.CheckQuota(record) is { } reason) evidence.CountRejection(record.Info.Owner, reason);
        else if (draft.Alarms.Count == MaxRevisions || draft.Weight() > MaxWeight) evidence.StartBuilding(record);
        else evidence.Put(record);
    }
}
