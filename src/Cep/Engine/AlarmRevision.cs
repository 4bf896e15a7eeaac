using System.Runtime.InteropServices;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Brings the alarms of a key up to date after a change of its history: it raises, moves, merges and withdraws them.</summary>
/// <remarks>
/// It applies the difference between the timelines before and after the change. So an alarm keeps the count of events that the
/// history no longer has, and their loss never withdraws it.
/// </remarks>
internal sealed class AlarmRevision(AlarmPublisher alarms)
{
    /// <summary>The most alarms that a key keeps for late events.</summary>
    public const int AlarmsPerKey = 64;

    private readonly KeyTimeline _before = new(), _after = new();
    private readonly List<Occurrence> _earlier = [];
    private readonly HashSet<Attack> _unchanged = [];
    private readonly HashSet<(int Stream, ulong Seq, int Index)> _counted = [];
    private long _learnedUntil;

    /// <summary>Notes the history before its change.</summary>
    /// <param name="history">The history.</param>
    /// <param name="without">The index of an event that is already added, as part of the change; -1 for none.</param>
    /// <param name="learnedUntil">The end of learning before the change.</param>
    public void Begin(KeyHistory history, int without = -1, long learnedUntil = EventTime.Never)
    {
        _earlier.Clear();
        _earlier.AddRange(history.Items);
        if (without >= 0) _earlier.RemoveAt(without);
        _learnedUntil = learnedUntil == EventTime.Never ? history.LearnsUntil : learnedUntil;
    }

    /// <summary>Applies the change to the alarms.</summary>
    /// <param name="history">The changed history.</param>
    /// <param name="mayRefute">Whether an alarm can lose its cause.</param>
    /// <param name="output">Receives the alarms.</param>
    public void End(KeyHistory history, bool mayRefute, ICorrelationOutput output)
    {
        var known = alarms.State.Open.AllOf(history.Table, history.Name);
        BuildTimelines(history, known, mayRefute);
        var (fresh, refuted, next) = (new List<Attack>(), new Queue<OpenAlarm>(), 0);
        foreach (var attack in _after.Attacks)
        {
            for (; next < known.Count && known[next].Latest.Time < attack.Trigger; next++) refuted.Enqueue(known[next]);
            var first = next;
            while (next < known.Count && known[next].Trigger.Time <= attack.Last) next++;
            var isUnchanged = _unchanged.Contains(attack.WithoutPlace());
            if (next > first + (isUnchanged ? 1 : 0)) Update(attack, known[first..next], output);
            else if (!isUnchanged) fresh.Add(attack);
        }

        known[next..].ForEach(refuted.Enqueue);

        // An alarm whose events no longer raise it follows those that do, so that people keep working on the same one.
        var moved = Math.Min(fresh.Count, refuted.Count);
        foreach (var attack in fresh[..moved]) Update(attack, [refuted.Dequeue()], output);
        foreach (var alarm in refuted) alarms.Withdraw(alarm, AlarmWithdrawal.Refuted, output);
        foreach (var attack in fresh[moved..])
        {
            if (Raise(history, _after.WindowOf(attack), output, ++alarms.State.Serial) is not { } raised) continue;
            foreach (ref readonly var item in _after.RestOf(attack)) alarms.Add(raised, item, attack.Total, output);
        }

        if (fresh.Count > moved) EndDistant(history, _after.EventsOf(fresh[^1])[^1], output);
    }

    /// <summary>Raises the alarm of a window that ends with the newest event of a key.</summary>
    public void RaiseLatest(KeyHistory history, ReadOnlySpan<Occurrence> window, ICorrelationOutput output)
    {
        if (Raise(history, window, output, serial: 0) is { } raised) EndDistant(history, raised.Latest, output);
    }

    /// <summary>Returns the new alarm; null if another spelling of the key has one, which takes the events.</summary>
    private OpenAlarm? Raise(KeyHistory history, ReadOnlySpan<Occurrence> window, ICorrelationOutput output, long serial)
    {
        if (!alarms.TryJoin(history.Table, history.Name, window, window[^1], output))
            return alarms.Open(history.Table, history.Name, window, output, serial);
        history.Forget(window[0].Time, window[^1].Time);
        return null;
    }

    private void BuildTimelines(KeyHistory history, List<OpenAlarm> known, bool mayRefute)
    {
        var rule = history.Rule;
        var earlier = CollectionsMarshal.AsSpan(_earlier);
        var given = known;
        if (rule.KeepsAllEvents && mayRefute)
        {
            _before.Build(history.Table, earlier, _learnedUntil, given: []);
            var derived = _before.Attacks.Select(attack => (attack.Trigger, attack.Last)).ToHashSet();
            given = known.FindAll(alarm => !derived.Contains((alarm.Trigger.Time, alarm.Latest.Time)));
        }

        if (given.Count > 0 || given == known) _before.Build(history.Table, earlier, _learnedUntil, given);
        _after.Build(history.Table, history.Items, history.LearnsUntil, given);
        _unchanged.Clear();
        foreach (var attack in _before.Attacks) _unchanged.Add(attack.WithoutPlace());
        if (rule.KeepsAllEvents) return;
        for (var i = _after.Attacks.Count - 1; i >= 0; i--)
        {
            var attack = _after.Attacks[i];
            history.RemoveRange(attack.Start + attack.WindowLength, attack.Length - attack.WindowLength);
        }
    }

    private void Update(Attack attack, List<OpenAlarm> owners, ICorrelationOutput output)
    {
        var alarm = owners.MinBy(owner => (output.IsClosed(owner.Id), owner.Raised, owner.Trigger.Time))!;
        var earlier = _before.Attacks.FindAll(old => owners.Exists(owner => Overlap(old, owner)));
        var total = TotalOf(attack, owners, earlier);
        var window = _after.WindowOf(attack);
        var first = window.IsEmpty ? long.MaxValue : AlarmMaker.FirstOf(window, alarms.State.Streams);
        if (window.IsEmpty || !HasWholeWindow(owners[0], earlier)) first = Math.Min(first, owners[0].First);
        var latest = _after.EventsOf(attack) is [.., var last] && last.Time == attack.Last
            ? last
            : owners.MaxBy(owner => owner.Latest.Time)!.Latest;

        _counted.Clear();
        foreach (var old in earlier.Where(old => Overlap(old, alarm)))
            foreach (ref readonly var item in _before.EventsOf(old)) _counted.Add((item.Stream, item.Seq, item.Index));
        foreach (ref readonly var item in _after.EventsOf(attack))
            if (!_counted.Contains((item.Stream, item.Seq, item.Index))) alarms.Add(alarm, item, total, output);
        foreach (var other in owners.Where(owner => owner != alarm))
        {
            alarm.TakeOriginsOf(other);
            alarms.Withdraw(other, AlarmWithdrawal.Merged, output);
        }

        var hasMoved = first != alarm.First || attack.Trigger != alarm.Trigger.Time;
        (alarm.First, alarm.Latest, alarm.Total) = (first, latest, total);
        if (hasMoved && !window.IsEmpty) alarms.Move(alarm, window, output);
        else if (hasMoved) alarms.State.Open.Move(alarm, alarm.Trigger with { Time = attack.Trigger });
        alarms.Touch(alarm);
    }

    private static bool Overlap(Attack attack, OpenAlarm alarm) => attack.Trigger <= alarm.Latest.Time && attack.Last >= alarm.Trigger.Time;

    private static Amount TotalOf(Attack attack, List<OpenAlarm> owners, List<Attack> earlier)
    {
        if (owners[0].Table.Rule.Kind != RuleKind.Distinct)
        {
            var sum = owners.Aggregate(attack.Total, (all, owner) => all + owner.Total);
            return earlier.Aggregate(sum, (all, old) => all - old.Total);
        }

        // The count is the most values in one window, which the history may have lost.
        var lost = owners.Where(owner => !earlier.Exists(old => old.Total == owner.Total)).Select(owner => owner.Count);
        return new(lost.Append(attack.Total.Whole).Max());
    }

    private bool HasWholeWindow(OpenAlarm alarm, List<Attack> earlier) =>
        earlier is [{ WindowLength: > 0 } old, ..] && AlarmMaker.FirstOf(_before.WindowOf(old), alarms.State.Streams) == alarm.First;

    /// <summary>Ends the alarms of a key that are too old for late events, and those furthest from an event if it has too many.</summary>
    private void EndDistant(KeyHistory history, Occurrence recent, ICorrelationOutput output)
    {
        var known = alarms.State.Open.AllOf(history.Table, history.Name);
        while (known.Count > 1)
        {
            var isOld = known[0].Latest.IsLongBefore(recent, history.Rule.ReachNanoseconds + CorrelationLimits.LatenessMax);
            if (!isOld && known.Count <= AlarmsPerKey) return;
            var alarm = isOld || known[known.Count / 2].Trigger.Time <= recent.Time ? known[0] : known[^1];
            known.Remove(alarm);
            alarms.End(alarm, output);
            history.Forget(alarm.First, alarm.Latest.Time);
        }
    }
}
