using Massif.Cep;
using Massif.Client;

namespace Massif.WebConsole;

/// <summary>The latest revision of each alarm, for all browsers whose visitors may see the same. Thread-safe.</summary>
internal sealed class AlarmIndex
{
    private readonly Dictionary<string, AlarmEntry> _byId = new(StringComparer.Ordinal);
    private readonly MinuteCounts _times = new();
    private readonly MinuteCounts _serious = new();
    private readonly Lock _gate = new();
    private AlarmEntry[]? _entries;
    private int _version;

    /// <summary>Gets a number that grows with every change.</summary>
    public int Version => Volatile.Read(ref _version);

    /// <summary>Gets how many alarms there are.</summary>
    public int Count
    {
        get
        {
            lock (_gate) return _byId.Count;
        }
    }

    /// <summary>Adds and removes alarms.</summary>
    public void Change(IEnumerable<AlarmInfo> added, IEnumerable<string> gone)
    {
        lock (_gate)
        {
            foreach (var alarm in added) Replace(alarm);
            foreach (var revision in gone)
            {
                var id = revision[..revision.IndexOf('/', StringComparison.Ordinal)];
                if (!_byId.TryGetValue(id, out var entry) || entry.Alarm.RevisionId != revision) continue;
                _byId.Remove(id);
                Put(entry, -1);
            }
        }
    }

    /// <summary>Returns an alarm; null if it is not known.</summary>
    public AlarmInfo? Find(string id)
    {
        lock (_gate) return _byId.GetValueOrDefault(id)?.Alarm;
    }

    /// <summary>Returns all alarms that fulfil a condition, in any order.</summary>
    public IReadOnlyList<AlarmInfo> Where(Func<AlarmInfo, bool> isWanted) => [.. Entries().Select(one => one.Alarm).Where(isWanted)];

    /// <summary>Returns all entries, in any order. Later changes do not affect the list.</summary>
    public IReadOnlyList<AlarmEntry> Entries()
    {
        lock (_gate) return _entries ??= [.. _byId.Values];
    }

    /// <summary>Returns the entries of some alarms, without those that are no longer retained.</summary>
    public IReadOnlyList<AlarmEntry> Entries(IEnumerable<string> ids)
    {
        lock (_gate) return [.. ids.Select(id => _byId.GetValueOrDefault(id)).OfType<AlarmEntry>()];
    }

    /// <summary>Returns how many alarms were last reported in the minutes from one time until before another.</summary>
    public int CountIn(DateTimeOffset since, DateTimeOffset until)
    {
        lock (_gate) return _times.Between(since, until);
    }

    /// <summary>Returns how many of them are high or critical.</summary>
    public int CountSeriousIn(DateTimeOffset since, DateTimeOffset until)
    {
        lock (_gate) return _serious.Between(since, until);
    }

    private void Replace(AlarmInfo alarm)
    {
        if (_byId.TryGetValue(alarm.Id, out var before))
        {
            if ((before.Alarm.Revision, before.Alarm.Moves).CompareTo((alarm.Revision, alarm.Moves)) >= 0) return;
            Put(before, -1);
        }

        Put(_byId[alarm.Id] = new(alarm), 1);
    }

    private void Put(AlarmEntry entry, int number)
    {
        _entries = null;
        _version++;
        _times.Add(entry.Reported, number);
        if (entry.Severity >= AlarmSeverity.High) _serious.Add(entry.Reported, number);
    }
}
