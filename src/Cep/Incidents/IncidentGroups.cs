using Massif.Query;

namespace Massif.Cep;

/// <summary>Puts alarms into groups, one after the other (a union-find structure). A group has limits.</summary>
/// <param name="alarms">The alarms, ordered by their first event.</param>
/// <param name="table">Reads their keys.</param>
internal sealed class IncidentGroups(IReadOnlyList<IncidentAlarm> alarms, EntityTable table)
{
    /// <summary>Most different entities that the alarms of a group are about.</summary>
    /// <remarks>Without a limit, a day with many alarms would be one incident: everybody has met everybody through others.</remarks>
    public const int SubjectsMax = 20;

    private readonly int[] _parents = [.. Enumerable.Range(0, alarms.Count)];
    private readonly int[] _sizes = [.. Enumerable.Repeat(1, alarms.Count)];
    private readonly List<Entity>?[] _subjects = new List<Entity>?[alarms.Count];

    /// <summary>Returns the groups, each with its alarms in their order.</summary>
    public IEnumerable<IReadOnlyList<IncidentAlarm>> Make()
    {
        var links = IncidentLinks.Of(alarms, table);
        var latest = new Dictionary<Entity, (int Alarm, long Last)>();
        for (var i = 0; i < alarms.Count; i++)
        {
            _subjects[i] = [.. links[i].Take(1)];
            foreach (var entity in links[i])
            {
                var last = alarms[i].Last;
                if (latest.TryGetValue(entity, out var before)
                    && alarms[i].First - Incidents.Near <= before.Last
                    && TryJoin(before.Alarm, i)) last = Math.Max(last, before.Last);
                latest[entity] = (i, last);
            }
        }

        return alarms.Select((alarm, i) => (alarm, Group: GroupOf(i)))
            .GroupBy(one => one.Group, one => one.alarm).Select(same => same.ToList());
    }

    // The first alarm stands for the group, so it also has the time of its begin.
    private bool TryJoin(int before, int latest)
    {
        var (one, other) = (GroupOf(before), GroupOf(latest));
        if (one == other) return true;
        var (first, second) = (Math.Min(one, other), Math.Max(one, other));
        if (_sizes[first] + _sizes[second] > Incidents.AlarmsMax) return false;
        if (alarms[latest].First - Incidents.Longest > alarms[first].First) return false;
        var subjects = _subjects[first]!.Union(_subjects[second]!).ToList();
        if (subjects.Count > SubjectsMax) return false;

        _parents[second] = first;
        _sizes[first] += _sizes[second];
        (_subjects[first], _subjects[second]) = (subjects, null);
        return true;
    }

    private int GroupOf(int alarm)
    {
        while (_parents[alarm] != alarm) alarm = _parents[alarm] = _parents[_parents[alarm]];
        return alarm;
    }
}
