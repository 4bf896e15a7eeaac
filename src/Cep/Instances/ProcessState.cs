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

    /// <summary>Gets the table of cases. Below feature level 5, one follows for each edge that has replayed events.</summary>
    public List<InstanceTable> Tables { get; } = [new("")];

    public InstanceTable Live => Tables[0];

    /// <summary>Gets or sets how many cases began, including retracted ones. It only grows, so numbers and IDs can use it.</summary>
    public long Started { get; set; }

    public long Retracted { get; set; }

    public long Finished { get; set; }

    public long Fitting { get; set; }

    public long Deviated { get; set; }

    public long Violated { get; set; }

    public long Expired { get; set; }

    public long Evicted { get; set; }

    public ProcessStatistics Statistics => new(Rule.Id, Started - Retracted, Finished, Fitting, Deviated, Violated, Expired, Evicted);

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
        Count(one.Marks, -1);
        one.Marks ^= mark;
        Count(one.Marks, 1);
    }

    /// <summary>Removes a case from the statistics, because its events are followed again.</summary>
    public void Retract(InstanceMarks marks)
    {
        Retracted++;
        Count(marks, -1);
    }

    private void Count(InstanceMarks marks, int amount)
    {
        if ((marks & InstanceMarks.Finished) != 0) Finished += amount;
        else if ((marks & InstanceMarks.Expired) != 0) Expired += amount;
        if ((marks & (InstanceMarks.Finished | InstanceMarks.Deviated)) == InstanceMarks.Finished) Fitting += amount;
        if ((marks & InstanceMarks.Deviated) != 0) Deviated += amount;
        if ((marks & InstanceMarks.Violated) != 0) Violated += amount;
    }
}
