using System.Collections.Immutable;
using Massif.Query;

namespace Massif.Cep;

/// <summary>The alarms whose attacks may still go on, or that late events may still change.</summary>
/// <param name="most">The limit of their number.</param>
internal sealed class OpenAlarms(int most = OpenAlarms.Most)
{
    /// <summary>Most alarms. Above it <see cref="FirstToGo"/> go: their keys raise new alarms.</summary>
    public const int Most = 50_000;

    private readonly Dictionary<KeyTable, Dictionary<byte[], OpenAlarm>> _tables = [];
    private readonly SortedSet<OpenAlarm> _changed = new(Comparer<OpenAlarm>.Create(
        static (one, other) => (one.Due, one.Id.Value).CompareTo((other.Due, other.Id.Value))));

    private readonly OpenSpellings _spellings = new();
    private int _count;

    /// <summary>Gets the alarms, ordered by their id.</summary>
    public IEnumerable<OpenAlarm> All =>
        _tables.Values.SelectMany(alarms => alarms.Values).SelectMany(ChainOf).OrderBy(alarm => alarm.Id.Value);

    /// <summary>Gets whether there is no more room.</summary>
    public bool IsFull => _count >= most;

    /// <summary>Gets the alarm whose next revision is due first; null if nothing has changed.</summary>
    public OpenAlarm? FirstDue => _changed.Min;

    /// <summary>Returns the latest alarm of a key; null if there is none.</summary>
    public OpenAlarm? Find(KeyTable table, ReadOnlySpan<byte> key) =>
        _tables.TryGetValue(table, out var alarms) && alarms.GetAlternateLookup<ReadOnlySpan<byte>>().TryGetValue(key, out var alarm)
            ? alarm
            : null;

    /// <summary>Returns all alarms of a key, oldest first.</summary>
    public List<OpenAlarm> AllOf(KeyTable table, ReadOnlySpan<byte> key) => [.. ChainOf(Find(table, key)).Reverse()];

    /// <summary>Adds an alarm.</summary>
    public void Add(OpenAlarm alarm)
    {
        Link(alarm);
        _count++;
        if (alarm.Due != OpenAlarm.Never) _changed.Add(alarm);
    }

    /// <summary>Changes the trigger of an alarm, and with it its place among those of its key.</summary>
    public void Move(OpenAlarm alarm, in Occurrence trigger)
    {
        Unlink(alarm);
        alarm.Trigger = trigger;
        Link(alarm);
    }

    /// <summary>Gets how many alarms have changes that no revision has yet.</summary>
    public int Changed => _changed.Count;

    /// <summary>Schedules the next revision of an alarm that has changed at an agreed time.</summary>
    public void Touch(OpenAlarm alarm, long now)
    {
        if (alarm.Due != OpenAlarm.Never) return;
        alarm.Schedule(now);
        _changed.Add(alarm);
    }

    /// <summary>Returns the alarm of another spelling of a key that can take an event; null if there is none.</summary>
    public OpenAlarm? FindSpelling(KeyTable table, ReadOnlySpan<byte> key, in Occurrence item) => _spellings.Find(table, key, item);

    /// <summary>Notes that a revision has everything.</summary>
    public void Told(OpenAlarm alarm)
    {
        _changed.Remove(alarm);
        alarm.Told();
    }

    /// <summary>Removes an alarm: its attack is over.</summary>
    public void Remove(OpenAlarm alarm)
    {
        _changed.Remove(alarm);
        Unlink(alarm);
        _count--;
    }

    /// <summary>Returns a quarter: those without an event for the longest time, of the edges that have more than their share.</summary>
    /// <remarks>
    /// An alarm with events of several edges counts for the one that has the fewest alarms. So nobody can add an event to the alarm of
    /// another edge, and end it with a flood.
    /// </remarks>
    public ImmutableArray<OpenAlarm> FirstToGo()
    {
        var all = All.ToArray();
        var amounts = all.SelectMany(alarm => alarm.Edges).CountBy(edge => edge).ToDictionary();
        var byEdge = all.GroupBy(alarm => alarm.Edges.MinBy(edge => amounts[edge])!).ToArray();
        var share = FairShare.Of([.. byEdge.Select(same => (long)same.Count())], most / 4 * 3);
        var kept = (int)Math.Min(share, most);
        return [.. byEdge.SelectMany(same => same.OrderBy(alarm => (alarm.Latest.Arrival, alarm.Id.Value)).SkipLast(kept))];
    }

    private static IEnumerable<OpenAlarm> ChainOf(OpenAlarm? alarm)
    {
        for (; alarm is not null; alarm = alarm.Earlier) yield return alarm;
    }

    private static bool IsBefore(OpenAlarm one, OpenAlarm other) =>
        (one.Trigger.Time, one.Id.Value).CompareTo((other.Trigger.Time, other.Id.Value)) < 0;

    private void Link(OpenAlarm alarm)
    {
        var later = Find(alarm.Table, alarm.Key);
        if (later is null || IsBefore(later, alarm))
        {
            alarm.Earlier = later;
            SetLatest(alarm.Table, alarm.Key, later, alarm);
            return;
        }

        while (later.Earlier is { } earlier && IsBefore(alarm, earlier)) later = earlier;
        (alarm.Earlier, later.Earlier) = (later.Earlier, alarm);
    }

    private void Unlink(OpenAlarm alarm)
    {
        var latest = Find(alarm.Table, alarm.Key);
        if (latest == alarm) SetLatest(alarm.Table, alarm.Key, alarm, alarm.Earlier);
        else ChainOf(latest).First(later => later.Earlier == alarm).Earlier = alarm.Earlier;
    }

    private void SetLatest(KeyTable table, byte[] key, OpenAlarm? before, OpenAlarm? latest)
    {
        if (!_tables.TryGetValue(table, out var alarms)) _tables.Add(table, alarms = new(new KeyComparer()));
        if (before is not null) _spellings.Remove(before);
        if (latest is not null)
        {
            alarms[key] = latest;
            _spellings.Add(latest);
        }
        else if (alarms.Remove(key) && alarms.Count == 0)
        {
            _tables.Remove(table);
        }
    }
}
