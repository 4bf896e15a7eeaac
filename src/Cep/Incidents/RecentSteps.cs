using System.Collections.Immutable;
using Massif.Query;

namespace Massif.Cep;

/// <summary>The recent alarms, by entity and by incident. The rule with the most alarms loses its oldest first.</summary>
/// <param name="maxBytes">The most memory.</param>
/// <param name="isByTime">Whether alarms expire by agreed time, as from feature level 5 on.</param>
internal sealed class RecentSteps(long maxBytes, bool isByTime)
{
    public const int BytesMax = 16 * 1024 * 1024;

    private const int PerEntityMax = 32;

    private readonly Dictionary<AlarmId, LinkedListNode<AttackStep>> _byId = [];
    private readonly Dictionary<string, List<AttackStep>> _byEntity = []; // Each in the order of the numbers.
    private readonly Dictionary<AlarmId, IncidentSummary> _byIncident = [];
    private readonly Shares<AttackStep> _byRule = new();
    private long _bytes;

    public bool IsByTime => isByTime;

    public SortedSet<AttackStep> All { get; } = new(IncidentSummary.ByNumber);

    public AttackStep? Find(AlarmId alarm) => _byId.GetValueOrDefault(alarm)?.Value;

    public List<AttackStep> About(string key) => _byEntity.GetValueOrDefault(key) ?? [];

    /// <summary>Returns the summary of an alarm's incident, or of the alarm alone while it has none.</summary>
    public IncidentSummary SummaryOf(AttackStep step) => step.Incident is { } id ? _byIncident[id] : new IncidentSummary().Count(step, 1);

    /// <summary>Adds an alarm. Returns how many that could still be joined were evicted for it.</summary>
    public int Add(AttackStep step)
    {
        var evicted = Charge(step);
        _byId.Add(step.Id, _byRule.Add(step.Alarm.Rule, step));
        All.Add(step);
        SetTies(step, step.Ties);
        return evicted;
    }

    /// <summary>Adds an event to an alarm. Returns how many alarms were evicted for it, possibly including that one.</summary>
    public int Widen(AttackStep step, RaisingEvent next)
    {
        _bytes -= step.Bytes;
        step.Further = step.Further.Add(next);
        return Charge(step);
    }

    public void Remove(AttackStep step)
    {
        _byId.Remove(step.Id, out var node);
        _byRule.Remove(step.Alarm.Rule, node!);
        _bytes -= step.Bytes;
        All.Remove(step);
        SetTies(step, []);
        SetIncident(step, null);
    }

    public void SetIncident(AttackStep step, AlarmId? incident)
    {
        if (step.Incident is { } left)
        {
            if (_byIncident[left].Count(step, -1).Steps.Count == 0) _byIncident.Remove(left);
            step.Moves++;
        }

        step.Incident = incident;
        if (incident is { } id) _byIncident[id] = (_byIncident.GetValueOrDefault(id) ?? new()).Count(step, 1);
    }

    /// <summary>Changes the period of the events that raise an alarm.</summary>
    public void Move(AttackStep step, long first, long last)
    {
        var summary = SummaryOf(step).Count(step, -1);
        step.Alarm = step.Alarm with { First = first, Last = last };
        summary.Count(step, 1);
    }

    public void SetTies(AttackStep step, ImmutableArray<Tie> ties)
    {
        foreach (var key in step.Ties.Select(tie => tie.Name.Key))
            if (About(key).Remove(step) && About(key).Count == 0) _byEntity.Remove(key);
        step.Ties = ties;
        foreach (var key in ties.Select(tie => tie.Name.Key).Distinct())
        {
            var list = _byEntity[key] = About(key);
            if (list.Count == PerEntityMax)
            {
                var old = list.GroupBy(one => (one.Alarm.Rule, one.IsReplayed)).MaxBy(same => same.Count())!.First();
                old.Ties = old.Ties.RemoveAll(tie => tie.Name.Key == key);
                list.Remove(old);
            }

            list.Insert(~list.BinarySearch(step, IncidentSummary.ByNumber), step);
        }
    }

    private int Charge(AttackStep step)
    {
        var evicted = 0;
        for (_bytes += step.Bytes; _bytes > maxBytes;)
        {
            var old = IsOver(All.Min!) && (isByTime || !step.IsReplayed) ? All.Min! : _byRule.Largest.First!.Value;
            if (!IsOver(old)) evicted++;
            Remove(old);
        }

        return evicted;

        bool IsOver(AttackStep old) =>
            isByTime ? old.Revised + Incidents.Near < step.Revised : old.Last + Incidents.Near < step.Alarm.First;
    }
}

/// <summary>Counts what the limits of an incident need to know of its recent alarms.</summary>
internal sealed class IncidentSummary
{
    private const int MovesMax = 16;

    public static Comparer<AttackStep> ByNumber { get; } = Comparer<AttackStep>.Create((one, other) => one.Number.CompareTo(other.Number));

    public SortedSet<AttackStep> Steps { get; } = new(ByNumber);

    /// <summary>Gets the times of the alarms' first events.</summary>
    public SortedSet<(long Time, long Number)> Firsts { get; } = [];

    public Dictionary<string, int> Subjects { get; } = [];

    public Dictionary<string, int> Rules { get; } = [];

    /// <summary>Gets the rules of the alarms that did not fail.</summary>
    public Dictionary<string, int> Gains { get; } = [];

    /// <summary>Gets how many alarms are more than attempts.</summary>
    public int Intrusions { get; private set; }

    /// <summary>Gets how many alarms have moved so often that further merges would let forged lines flood the list of alarms.</summary>
    public int Restless { get; private set; }

    public IncidentSummary Count(AttackStep step, int change)
    {
        _ = change > 0 ? Steps.Add(step) : Steps.Remove(step);
        _ = change > 0 ? Firsts.Add((step.Alarm.First, step.Number)) : Firsts.Remove((step.Alarm.First, step.Number));
        Add(Subjects, step.Subject?.Value ?? "");
        Add(Rules, step.Alarm.Rule);
        if (!step.HasFailed) Add(Gains, step.Alarm.Rule);
        if (!step.IsAttempt) Intrusions += change;
        if (step.Moves >= MovesMax) Restless += change;
        return this;

        void Add(Dictionary<string, int> counts, string key)
        {
            if ((counts[key] = counts.GetValueOrDefault(key) + change) == 0) counts.Remove(key);
        }
    }
}
