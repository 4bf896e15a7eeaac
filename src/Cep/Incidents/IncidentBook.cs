using System.Buffers;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Records the incident of each retained alarm. An incident keeps its ID, and ends when its last alarm is dropped.</summary>
public sealed class IncidentBook
{
    /// <summary>Most alarms of an incident: as many as one command can close.</summary>
    public const int AlarmsMax = 10_000;

    private const int SpareAliases = 4; // Beyond one for each alarm.

    private readonly Dictionary<AlarmId, Member> _members = [];
    private readonly Dictionary<AlarmId, Group> _groups = []; // By ID and by alias.
    private long _next;

    /// <summary>Gets or sets the callback for each alarm that a merge or split has moved, with its new incident.</summary>
    public Action<AlarmId, AlarmId>? Moved { get; set; }

    internal bool IsUnused => _next == 0;

    /// <summary>Returns the incident with this ID, or else with this alias or alarm; null if there is none.</summary>
    public AlarmId? Resolve(AlarmId id) => _groups.GetValueOrDefault(id)?.Id ?? IncidentOf(id);

    /// <summary>Returns the incident of an alarm, which may have left the one that it opened; null for an unknown alarm.</summary>
    public AlarmId? IncidentOf(AlarmId alarm) => _members.GetValueOrDefault(alarm)?.Group.Id;

    /// <summary>Returns the alarms of an incident in the order in which they were raised.</summary>
    public IReadOnlyList<AlarmId> AlarmsOf(AlarmId incident) => _groups.GetValueOrDefault(incident)?.Alarms.Values.ToList() ?? [];

    /// <summary>Adds a new alarm to an incident, which is opened if it does not exist.</summary>
    public void Add(AlarmId alarm, AlarmId incident) =>
        Put(alarm, new(_next++, incident, _groups.GetValueOrDefault(incident) ?? Open(incident, _next)));

    /// <summary>Forgets an alarm that is no longer retained.</summary>
    public void Remove(AlarmId alarm)
    {
        if (!_members.Remove(alarm, out var member)) return;
        member.Group.Alarms.Remove(member.Number);
        Trim(member.Group);
    }

    /// <summary>Merges two existing incidents. Returns the ID of the older one; the other ID becomes an alias.</summary>
    public AlarmId Merge(AlarmId into, AlarmId from)
    {
        var (kept, gone) = (_groups[into], _groups[from]);
        if (kept == gone) return kept.Id;
        if (gone.Number < kept.Number) (kept, gone) = (gone, kept);
        if (kept.Origin == 0) kept.Origin = gone.Origin;
        if (gone.Origin != 0 && gone.Origin != kept.Origin)
            _groups.Values.Where(one => one.Origin == gone.Origin).ToList().ForEach(one => one.Origin = kept.Origin);
        foreach (var alias in gone.Aliases.Append(gone.Id)) AddAlias(kept, alias);
        AlarmId[] moved = [.. gone.Alarms.Values];
        foreach (var alarm in moved) Put(alarm, _members[alarm] with { Group = kept });
        Trim(kept);
        foreach (var alarm in moved) Moved?.Invoke(alarm, kept.Id);
        return kept.Id;
    }

    /// <summary>Moves some, but not all, alarms of one incident to a new one, and returns its ID.</summary>
    /// <param name="alarms">The alarms. If they were an incident before a merge, they get its ID back.</param>
    /// <param name="isFinal">Whether only an analyst can merge the two again.</param>
    public AlarmId Split(IEnumerable<AlarmId> alarms, bool isFinal = true)
    {
        var moved = alarms.Distinct().OrderBy(alarm => _members[alarm].Number).ToList();
        var from = _members[moved[0]].Group;
        foreach (var alarm in moved) from.Alarms.Remove(_members[alarm].Number);
        // An alias follows the alarm with its ID. Without that alarm, it follows the first ones that leave.
        var aliases = moved.Select(alarm => _members[alarm].Home).Distinct().Intersect(from.Aliases)
            .Where(home => !_members.TryGetValue(home, out var opener) || !from.Alarms.ContainsKey(opener.Number)).ToList();
        from.Aliases.RemoveAll(aliases.ToHashSet().Contains);
        foreach (var alias in aliases) _groups.Remove(alias);
        var id = aliases.Concat(moved).FirstOrDefault(one => !_groups.ContainsKey(one), moved[0]);
        while (_groups.ContainsKey(id)) id = new(UInt128.RotateLeft(id.Value, 61) + (ulong)++_next); // IDs are abbreviated to a prefix.
        var group = Open(id, ++_next);
        foreach (var alias in aliases.Skip(1)) AddAlias(group, alias);
        if (isFinal) group.Origin = from.Origin = from.Origin == 0 ? _next : from.Origin;
        foreach (var alarm in moved)
        {
            var (number, home, _) = _members[alarm];
            Put(alarm, new(number, _groups.GetValueOrDefault(home) == group ? home : id, group));
        }

        Trim(from);
        foreach (var alarm in moved) Moved?.Invoke(alarm, id);
        return id;
    }

    internal int SizeOf(AlarmId incident) => _groups[incident].Alarms.Count;

    internal bool WereSplit(AlarmId one, AlarmId other) => _groups[one].Origin != 0 && _groups[one].Origin == _groups[other].Origin;

    internal void Write(IBufferWriter<byte> to)
    {
        to.WriteInt64(_next);
        to.WriteList(_groups.Values.Distinct().OrderBy(group => group.Number).ToList(), group =>
        {
            to.WriteId(group.Id);
            to.WriteInt64(group.Number);
            to.WriteInt64(group.Origin);
            to.WriteList(group.Aliases, to.WriteId);
            to.WriteList(group.Alarms, alarm =>
            {
                to.WriteId(alarm.Value);
                to.WriteInt64(alarm.Key);
                to.WriteId(_members[alarm.Value].Home);
            });
        });
    }

    internal void Read(ref BinaryFormReader reader)
    {
        _members.Clear();
        _groups.Clear();
        _next = reader.ReadInt64();
        for (var groups = reader.ReadCount(1); groups > 0; groups--)
        {
            var group = Open(reader.ReadId(), reader.ReadInt64());
            group.Origin = reader.ReadInt64();
            for (var left = reader.ReadCount(1); left > 0; left--) AddAlias(group, reader.ReadId());
            for (var left = reader.ReadCount(1); left > 0; left--) Put(reader.ReadId(), new(reader.ReadInt64(), reader.ReadId(), group));
        }
    }

    private Group Open(AlarmId id, long number) => _groups[id] = new(id, number);

    private void Put(AlarmId alarm, Member member) => (_members[alarm], member.Group.Alarms[member.Number]) = (member, alarm);

    private void AddAlias(Group group, AlarmId alias)
    {
        group.Aliases.Add(alias);
        _groups[alias] = group;
    }

    private void Trim(Group group)
    {
        var excess = Math.Max(0, group.Aliases.Count - (group.Alarms.Count == 0 ? 0 : group.Alarms.Count + SpareAliases));
        foreach (var alias in group.Aliases.Take(excess)) _groups.Remove(alias);
        group.Aliases.RemoveRange(0, excess);
        if (group.Alarms.Count == 0) _groups.Remove(group.Id);
    }

    /// <summary>An alarm, with its place in the order and the incident that it had before any merge.</summary>
    private sealed record Member(long Number, AlarmId Home, Group Group);

    private sealed class Group(AlarmId id, long number)
    {
        public AlarmId Id => id;

        public long Number => number;

        /// <summary>Gets or sets the number that the parts of an analyst's split share; 0 for none.</summary>
        public long Origin { get; set; }

        public List<AlarmId> Aliases { get; } = [];

        public SortedDictionary<long, AlarmId> Alarms { get; } = [];
    }
}
