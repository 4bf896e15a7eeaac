namespace Massif.Query.Stages;

/// <summary>A comparison in an expression.</summary>
/// <param name="At">Its offset.</param>
/// <param name="Holds">Its result.</param>
/// <param name="Reads">The slots that it reads, and <see cref="StageFacts.Now"/>.</param>
/// <param name="IsNegated">Whether it is under an odd number of negations.</param>
internal sealed record BoundTest(int At, Formula Holds, List<int> Reads, bool IsNegated = false);

/// <summary>A column that counts within groups.</summary>
/// <param name="Field">The full name of the field whose values it counts; empty if every row of a group adds to it.</param>
/// <param name="IntervalSeconds">The length of the intervals, of which the empty ones have rows too; null if only groups have.</param>
internal sealed record GroupCount(string Field, double? IntervalSeconds);

/// <summary>What the columns of stages stand for, and how they are compared. It has no effect on a result.</summary>
internal sealed class StageFacts
{
    /// <summary>Stands for the current time among slots.</summary>
    public const int Now = -1;

    /// <summary>Gets the slots that expressions have read, in the order of binding.</summary>
    public List<int> Reads { get; } = [];

    /// <summary>Gets the formula of each slot that is computed from others, and those.</summary>
    public Dictionary<int, (Formula Of, List<int> Reads)> Derived { get; } = [];

    public List<BoundTest> Tests { get; } = [];

    public Dictionary<int, GroupCount> Counts { get; } = [];

    /// <summary>Returns the slots that some others are ultimately computed from.</summary>
    public IEnumerable<int> SourcesOf(BoundTest test) => Closure(test).Where(slot => !Derived.ContainsKey(slot));

    /// <summary>Returns the result of a test with its negations, if one of its sources has a value and the others have none.</summary>
    public bool Evaluate(BoundTest test, StageScope scope, int source, FieldValue value)
    {
        var row = new StageRow(scope.Slots, scope.Omissions.Count) { Pace = static () => { }, Fork = static () => { } };
        row.Slots[source] = value;
        foreach (var slot in Closure(test).Where(Derived.ContainsKey)) row.Slots[slot] = Derived[slot].Of(row);
        return test.Holds(row).IsTrue != test.IsNegated;
    }

    // A slot is computed from earlier ones.
    private SortedSet<int> Closure(BoundTest test)
    {
        var slots = new SortedSet<int>(test.Reads);
        foreach (var (slot, (_, reads)) in Derived.OrderByDescending(one => one.Key))
            if (slots.Contains(slot)) slots.UnionWith(reads);
        return slots;
    }
}
