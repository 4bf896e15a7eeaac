using System.Collections.Immutable;

namespace Massif.Cep;

/// <summary>Everything that is kept for one process. It does not refer to the rule set, so it can outlive its rule.</summary>
/// <param name="rule">The rule; only what alarms copy from it is used.</param>
/// <param name="keyNames">The fields that identify a case.</param>
internal sealed class ProcessState(RuleDefinition rule, ImmutableArray<string> keyNames)
{
    public RuleDefinition Rule { get; set; } = rule;

    public ImmutableArray<string> KeyNames => keyNames;

    /// <summary>Gets the models in use, oldest first.</summary>
    public List<ProcessVersion> Versions { get; } = [];

    public ProcessVersion Current => Versions[^1];

    /// <summary>Gets the table of live cases, followed by one for each edge that has replayed events.</summary>
    public List<InstanceTable> Tables { get; } = [new("")];

    public InstanceTable Live => Tables[0];

    public long Started { get; set; }

    public long Finished { get; set; }

    public long Fitting { get; set; }

    public long Deviated { get; set; }

    public long Violated { get; set; }

    public long Expired { get; set; }

    public long Evicted { get; set; }

    public ProcessStatistics Statistics => new(Rule.Id, Started, Finished, Fitting, Deviated, Violated, Expired, Evicted);

    /// <summary>Returns the table for the replayed events of an edge, or the live one for an empty name.</summary>
    public InstanceTable TableOf(string edge)
    {
        foreach (var table in Tables)
            if (table.Edge == edge) return table;
        Tables.Add(new(edge));
        return Tables[^1];
    }

    /// <summary>Sets or clears a mark of a case, and updates the statistics.</summary>
    public void Mark(ProcessInstance one, InstanceMarks mark, bool isSet = true)
    {
        if (one.Is(mark) == isSet) return;
        Count(one, -1);
        one.Marks ^= mark;
        Count(one, 1);
    }

    private void Count(ProcessInstance one, int amount)
    {
        if (one.Is(InstanceMarks.Finished)) Finished += amount;
        if (one.Is(InstanceMarks.Finished) && !one.Is(InstanceMarks.Deviated)) Fitting += amount;
        if (one.Is(InstanceMarks.Deviated)) Deviated += amount;
        if (one.Is(InstanceMarks.Violated)) Violated += amount;
    }
}
