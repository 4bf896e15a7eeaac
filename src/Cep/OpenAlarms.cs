using System.Collections.Immutable;
using Massif.Query;

namespace Massif.Cep;

/// <summary>The alarms whose attacks may still go on.</summary>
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
    public IEnumerable<OpenAlarm> All => _tables.Values.SelectMany(alarms => alarms.Values).OrderBy(alarm => alarm.Id.Value);

    /// <summary>Gets whether there is no more room.</summary>
    public bool IsFull => _count >= most;

    /// <summary>Gets the alarm whose next revision is due first; null if nothing has changed.</summary>
    public OpenAlarm? FirstDue => _changed.Min;

    /// <summary>Returns the open alarm of a key; null if there is none.</summary>
    public OpenAlarm? Find(KeyTable table, ReadOnlySpan<byte> key) =>
        _tables.TryGetValue(table, out var alarms) && alarms.GetAlternateLookup<ReadOnlySpan<byte>>().TryGetValue(key, out var alarm)
            ? alarm
            : null;

    /// <summary>Adds an alarm.</summary>
    public void Add(OpenAlarm alarm)
    {
        if (!_tables.TryGetValue(alarm.Table, out var alarms)) _tables.Add(alarm.Table, alarms = new(new KeyComparer()));
        if (!alarms.TryAdd(alarm.Key, alarm)) throw new FormatException("A key has two open alarms.");
        _count++;
        _spellings.Add(alarm);
        if (alarm.Due != OpenAlarm.Never) _changed.Add(alarm);
    }

    /// <summary>Gets how many alarms have changes that no revision has yet.</summary>
    public int Changed => _changed.Count;

    /// <summary>Adds an event to an alarm.</summary>
    public void Continue(OpenAlarm alarm, in Occurrence item, Amount count, long now, StreamTable streams)
    {
        var isFirstChange = alarm.Due == OpenAlarm.Never;
        alarm.Add(item, count, now, streams[item.Stream], streams.EvidenceOf(item.Stream));
        if (isFirstChange) _changed.Add(alarm);
    }

    /// <summary>Returns the alarm of another spelling of a key that can take an event; null if there is none.</summary>
    public OpenAlarm? FindSpelling(KeyTable table, ReadOnlySpan<byte> key, in Occurrence item) => _spellings.Find(table, key, item);

    /// <summary>Adds the event that completes the window of a key to the alarm of another spelling.</summary>
    public void Join(OpenAlarm alarm, int key, ReadOnlySpan<Occurrence> window, in Occurrence item, long now, StreamTable streams)
    {
        var table = alarm.Table;

        // The other sensor has seen the same values, so they are not different or new ones.
        var countsValues = table.Rule.Kind is RuleKind.Distinct or RuleKind.FirstSeen;
        var measured = table.Rule.SumOf(window);
        Continue(alarm, item, countsValues ? new(Math.Max(alarm.Count, measured.Whole)) : alarm.Total + measured, now, streams);
        table.Clear(key, window[^1].Time);
    }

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
        if (!_tables[alarm.Table].Remove(alarm.Key)) return;
        _count--;
        _spellings.Remove(alarm);
        if (_tables[alarm.Table].Count == 0) _tables.Remove(alarm.Table);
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
        return [.. byEdge.SelectMany(same => same.OrderBy(alarm => alarm.Latest.Time).ThenBy(alarm => alarm.Id.Value).SkipLast(kept))];
    }
}
