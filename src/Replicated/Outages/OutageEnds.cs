using Massif.Cep;
using Massif.Contracts;
using Massif.Replicated.Alarms;

namespace Massif.Replicated.Outages;

/// <summary>Closes the newest alarm about a node or an agent that has returned, and tells the outputs.</summary>
/// <remarks>Its index only speeds up the search in the store, so the result does not depend on when the index was begun.</remarks>
/// <param name="triage">The alarms and their cases.</param>
/// <param name="publish">Adds a change of an incident to the feed.</param>
internal sealed class OutageEnds(AlarmTriage triage, Action<IncidentChange> publish)
{
    private const string Cause = "cause.outage_ended";
    private const string Reason = "the outage has ended"; // The text is part of the feed.

    private readonly Dictionary<(string Rule, string Host), SortedSet<(long Time, UInt128 Id)>> _index = [];
    private long _ordinal, _entries;

    /// <summary>Forgets the index, because the store has been replaced.</summary>
    public void Reset()
    {
        _index.Clear();
        (_ordinal, _entries) = (0, 0);
    }

    /// <summary>Ends an outage at an agreed time, unless it has no alarm or has ended before.</summary>
    public void End(BuiltInRule rule, string host, long time)
    {
        if (FindNewest(rule.Id, Alarm.Of(rule, host, time).Key is [var key] ? key.Value : "") is not { } alarm) return;
        var known = triage.Find(alarm.Id.ToString());
        if (known?.State == AlarmState.Closed || known?.Notes.Any(note => note.Cause?.Code == Cause) == true) return;
        triage.Close(alarm.Id, time, Cause);
        if (alarm.Incident is { } incident) publish(new(incident, IncidentChangeKind.Recovered, null, [alarm.Id], "", Reason, time));
        triage.Casework?.OnClosed(alarm.Id, time, Reason);
    }

    private Alarm? FindNewest(string rule, string host)
    {
        UpdateIndex();
        if (!_index.TryGetValue((rule, host), out var alarms)) return null;
        for (; alarms.Count > 0; alarms.Remove(alarms.Max))
        {
            // It may have been evicted, erased or dated back since.
            var alarm = triage.Store.LatestOf(new(alarms.Max.Id));
            if (alarm is { Key: [var key] } && key.Value == host && alarm.Last == alarms.Max.Time) return alarm;
        }

        return null;
    }

    private void UpdateIndex()
    {
        var store = triage.Store;
        if (_entries > 2L * store.Count) Reset();
        while (store.After(_ordinal, AlarmStore.PageMax) is { Alarms.IsEmpty: false } page)
        {
            _ordinal = page.Next;
            foreach (var alarm in page.Alarms.Select(stored => stored.Read()))
            {
                if (!BuiltInRule.IsOutage(alarm.RuleId) || alarm.Key is not [var key]) continue;
                if (!_index.TryGetValue((alarm.RuleId, key.Value), out var alarms)) _index[(alarm.RuleId, key.Value)] = alarms = [];
                if (alarms.Add((alarm.Last, alarm.Id.Value))) _entries++;
            }
        }
    }
}
