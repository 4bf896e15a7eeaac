using Massif.Query;

namespace Massif.Cep;

/// <summary>Which changes of a rule keep its state.</summary>
public enum KeptEdits
{
    /// <summary>Only a new title.</summary>
    Titles,

    /// <summary>Every change after which the remembered events mean the same: the key and the measured field are unchanged.</summary>
    SameKey,
}

/// <summary>Finds the rule that continues the state which a snapshot has under a digest.</summary>
internal sealed class EditedRules
{
    private readonly Dictionary<byte[], Heir> _heirs = new(new KeyComparer());

    /// <summary>Compares the rules with those that wrote the snapshot, which are null if no edit keeps state.</summary>
    public EditedRules(RuleSet rules, RuleSet? previous, KeptEdits kept)
    {
        var before = (previous?.Rules ?? []).ToDictionary(rule => rule.Definition.Id, StringComparer.Ordinal);
        foreach (var (index, rule) in rules.Rules.Index())
        {
            if (before.GetValueOrDefault(rule.Definition.Id) is not { } old || old.Digest.SequenceEqual(rule.Digest))
                _heirs[[.. rule.Digest]] = new(index, KeepsAlarms: true, LearnsLonger: 0);
            else if (kept == KeptEdits.Titles)
                _heirs[rule.DigestWithTitle(old.Definition.Title)] = new(index, KeepsAlarms: true, LearnsLonger: 0);
            else if (RemembersEqually(old, rule))
                _heirs[[.. old.Digest]] = new(index, AlarmsEqually(old, rule), rule.LearnNanoseconds - old.LearnNanoseconds);
        }
    }

    /// <summary>Returns who continues the state of a digest; null if that rule was removed, or changed too much.</summary>
    public Heir? Find(ReadOnlySpan<byte> digest) => _heirs.GetValueOrDefault(digest.ToArray());

    private static bool RemembersEqually(Rule old, Rule rule)
    {
        var (one, other) = (old.Definition, rule.Definition);
        return old.Kind == rule.Kind && old.KeyNames.SequenceEqual(rule.KeyNames) && Measure(one) == Measure(other)
            && old.CountsAlarms == rule.CountsAlarms && HaveSameSteps(one, other);
    }

    private static (string, string, string, string, string) Measure(RuleDefinition rule) =>
        (rule.Distinct, rule.FirstSeen, rule.Sum, rule.Average, rule.Percentile);

    // An event is remembered by the numbers of its steps, so a step may be edited, but not moved.
    private static bool HaveSameSteps(RuleDefinition old, RuleDefinition rule)
    {
        if (old.Steps.Count != rule.Steps.Count || old.Unless is null != rule.Unless is null) return false;
        var known = old.Steps.Select(Selection).ToList();
        return rule.Steps.Select(Selection).Index().All(step => known[step.Index] == step.Item || !known.Contains(step.Item));
    }

    private static string Selection(RuleStep step) => $"{string.Join(',', step.AlarmsOf)} {step.Where}";

    // The revisions of an alarm have one version and one severity.
    private static bool AlarmsEqually(Rule old, Rule rule) =>
        old.Definition.Version == rule.Definition.Version && old.Definition.Severity == rule.Definition.Severity;

    /// <summary>A rule that continues a state.</summary>
    /// <param name="Rule">Its index.</param>
    /// <param name="KeepsAlarms">Whether the open alarms stay open.</param>
    /// <param name="LearnsLonger">By how many nanoseconds the time in which a key learns has grown.</param>
    internal sealed record Heir(int Rule, bool KeepsAlarms, long LearnsLonger);
}
