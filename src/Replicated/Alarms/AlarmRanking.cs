using Massif.Cep;

namespace Massif.Replicated.Alarms;

/// <summary>An alarm with its stored revisions.</summary>
/// <param name="kind">Its rule and severity.</param>
internal sealed class KeptAlarm(AlarmKind kind)
{
    /// <summary>Gets its rule and severity.</summary>
    public AlarmKind Kind => kind;

    /// <summary>Gets the revisions, oldest first.</summary>
    public List<LinkedListNode<StoredAlarm>> Revisions { get; } = [];

    /// <summary>Gets or sets the memory of the revisions, in bytes.</summary>
    public long Bytes { get; set; }

    /// <summary>Gets or sets whether people work on it.</summary>
    public bool IsInWork { get; set; }

    /// <summary>Gets the edge whose event raised it. Another edge cannot make the alarm its own with a later event.</summary>
    public string Edge => Revisions[0].Value.Edge;

    /// <summary>Gets the last revision.</summary>
    public StoredAlarm Latest => Revisions[^1].Value;
}

/// <summary>Says which alarm is dropped first. A function of the alarms alone, so all replicas drop the same.</summary>
/// <remarks>
/// It is an alarm of the edge that has the most, and there of the rule that has the most. So a flood costs no alarms of other edges and
/// rules. One of a severity counts half as much as one of the severity below it. Of one rule, those whose attack did not go on are first,
/// then the oldest: who invents addresses has to attack from each of them again and again.
/// </remarks>
internal sealed class AlarmRanking
{
    private static readonly Comparer<KeptAlarm> FirstToGo = Comparer<KeptAlarm>.Create(static (one, other) =>
        (one.Latest.Revision > 1, one.Latest.Ordinal).CompareTo((other.Latest.Revision > 1, other.Latest.Ordinal)));

    // Sorted, so that of two that have as much every replica takes the same.
    private readonly SortedDictionary<string, EdgeAlarms> _edges = new(StringComparer.Ordinal);

    /// <summary>Gets how much is here.</summary>
    public AlarmAmount Amount { get; private set; }

    /// <summary>Adds an alarm. It must not change while it is here.</summary>
    public void Add(KeptAlarm alarm)
    {
        if (!_edges.TryGetValue(alarm.Edge, out var edge)) _edges.Add(alarm.Edge, edge = new());
        if (!edge.Rules.TryGetValue(alarm.Kind, out var rule)) edge.Rules.Add(alarm.Kind, rule = new());
        var amount = AlarmAmount.Of(alarm);
        rule.Alarms.Add(alarm);
        (Amount, edge.Amount, rule.Amount) = (Amount + amount, edge.Amount + amount, rule.Amount + amount);
    }

    /// <summary>Removes an alarm.</summary>
    public void Remove(KeptAlarm alarm)
    {
        var edge = _edges[alarm.Edge];
        var rule = edge.Rules[alarm.Kind];
        var amount = AlarmAmount.Of(alarm);
        rule.Alarms.Remove(alarm);
        (Amount, edge.Amount, rule.Amount) = (Amount - amount, edge.Amount - amount, rule.Amount - amount);
        if (rule.Alarms.Count == 0) edge.Rules.Remove(alarm.Kind);
        if (edge.Rules.Count == 0) _edges.Remove(alarm.Edge);
    }

    /// <summary>Returns the alarm that is dropped first; null if there is none.</summary>
    /// <param name="measure">What there is too much of.</param>
    public KeptAlarm? First(Func<AlarmAmount, long> measure) => _edges.Count == 0
        ? null
        : _edges.MaxBy(edge => measure(edge.Value.Amount)).Value.Rules
            .MaxBy(rule => measure(rule.Value.Amount) << (AlarmSeverity.Critical - rule.Key.Severity)).Value.Alarms.Min;

    /// <summary>The alarms that events of one edge raised.</summary>
    private sealed class EdgeAlarms
    {
        public SortedDictionary<AlarmKind, RuleAlarms> Rules { get; } = [];

        public AlarmAmount Amount { get; set; }
    }

    /// <summary>Those of one rule among them.</summary>
    private sealed class RuleAlarms
    {
        public SortedSet<KeptAlarm> Alarms { get; } = new(FirstToGo);

        public AlarmAmount Amount { get; set; }
    }
}

/// <summary>What alarms have in common that are compared by their age.</summary>
/// <param name="Rule">Id of the rule.</param>
/// <param name="Severity">The severity, which another version of the rule can change.</param>
internal readonly record struct AlarmKind(string Rule, AlarmSeverity Severity) : IComparable<AlarmKind>
{
    /// <inheritdoc />
    public int CompareTo(AlarmKind other)
    {
        var byRule = string.CompareOrdinal(Rule, other.Rule);
        return byRule != 0 ? byRule : Severity.CompareTo(other.Severity);
    }
}

/// <summary>How many revisions there are, and their memory.</summary>
/// <param name="Revisions">How many.</param>
/// <param name="Bytes">Their memory in bytes.</param>
internal readonly record struct AlarmAmount(int Revisions, long Bytes)
{
    /// <summary>Returns the amount of one alarm.</summary>
    public static AlarmAmount Of(KeptAlarm alarm) => new(alarm.Revisions.Count, alarm.Bytes);

    public static AlarmAmount operator +(AlarmAmount one, AlarmAmount other) =>
        new(one.Revisions + other.Revisions, one.Bytes + other.Bytes);

    public static AlarmAmount operator -(AlarmAmount one, AlarmAmount other) =>
        new(one.Revisions - other.Revisions, one.Bytes - other.Bytes);
}
