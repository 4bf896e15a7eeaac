using Massif.Cep;
using Massif.Cep.Level3;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.RuleFiles;

/// <summary>What differs between two sets of rules.</summary>
/// <param name="Added">The new rules, in the order of the file.</param>
/// <param name="Removed">The rules that are gone.</param>
/// <param name="Changed">The rules that are in both, but differ.</param>
public sealed record RuleChanges(
    IReadOnlyList<RuleDefinition> Added,
    IReadOnlyList<RuleDefinition> Removed,
    IReadOnlyList<(RuleDefinition Before, RuleDefinition After)> Changed)
{
    private const int NamesShown = 20;

    /// <summary>Gets whether there is no difference.</summary>
    public bool None => Added.Count + Removed.Count + Changed.Count == 0;

    /// <summary>Compares two sets.</summary>
    public static RuleChanges Between(RuleSet before, RuleSet after)
    {
        var old = before.Rules.ToDictionary(rule => rule.Definition.Id, StringComparer.Ordinal);
        var ids = after.Rules.Select(rule => rule.Definition.Id).ToHashSet(StringComparer.Ordinal);
        return new(
            [.. after.Rules.Where(rule => !old.ContainsKey(rule.Definition.Id)).Select(rule => rule.Definition)],
            [.. before.Rules.Where(rule => !ids.Contains(rule.Definition.Id)).Select(rule => rule.Definition)],
            [
                .. from rule in after.Rules
                   where old.ContainsKey(rule.Definition.Id)
                   let known = old[rule.Definition.Id]
                   where !ReferenceEquals(known.Definition, rule.Definition)
                   where !known.Digest.SequenceEqual(rule.Digest) || Differences(known.Definition, rule.Definition).Count > 0
                   select (known.Definition, rule.Definition),
            ]);
    }

    /// <summary>Returns the error for the first new regular expression that levels 1 to 3 reject; null if there is none.</summary>
    public string? CostError() => Added.Select(rule => (rule.Id, Error: CostlyExpressions.ErrorIn(rule)))
        .Concat(Changed.Select(rule => (rule.After.Id, Error: CostlyExpressions.ErrorIn(rule.After, rule.Before))))
        .Where(rule => rule.Error is not null).Select(rule => $"{rule.Id}: {rule.Error}").FirstOrDefault();

    /// <summary>Returns the properties that differ, each with both values. Examples do not count.</summary>
    public static IReadOnlyList<(string Property, string Before, string After)> Differences(RuleDefinition before, RuleDefinition after) =>
        [.. Properties(before).Zip(Properties(after), (x, y) => (x.Name, x.Value, y.Value)).Where(one => one.Item2 != one.Item3)];

    /// <summary>Returns the changes in words, one line for each kind.</summary>
    public IReadOnlyList<string> ToLines() => ChangeWording.Lines(Describe());

    /// <summary>Returns the changes as codes, one for each kind.</summary>
    public IReadOnlyList<Change> Describe()
    {
        if (None) return [Change.Of("rules.unchanged")];
        var changes = new List<Change>();
        Add("added", Added.Select(rule => rule.Id));
        Add("removed", Removed.Select(rule => rule.Id));
        Add("changed", Changed.Select(
            rule => $"{rule.After.Id} ({string.Join(", ", Differences(rule.Before, rule.After).Select(one => one.Property))})"));
        return changes;

        void Add(string what, IEnumerable<string> names)
        {
            var all = names.ToList();
            if (all.Count == 0) return;
            int? more = all.Count > NamesShown ? all.Count - NamesShown : null;
            changes.Add(Change.Of($"rules.{what}", ("count", all.Count), ("rules", all.Take(NamesShown)), ("more", more)));
        }
    }

    /// <summary>Returns the properties of a rule with their values as text, which are empty for those that it does not have.</summary>
    public static IEnumerable<(string Name, string Value)> Properties(RuleDefinition rule) =>
    [
        ("version", $"{rule.Version}"),
        ("title", rule.Title),
        ("description", rule.Description),
        ("author", rule.Author),
        ("severity", rule.Severity.ToString().ToLowerInvariant()),
        ("attack", string.Join(", ", rule.Attack)),
        ("alarms_of", string.Join(", ", rule.AlarmsOf)),
        ("where", rule.Where),
        .. ScheduleReader.Properties(rule.Schedule),
        ("key", string.Join(", ", rule.Key)),
        ("threshold", rule is { Process: null, Schedule: null } ? FormattableString.Invariant($"{rule.Threshold}") : ""),
        ("distinct", rule.Distinct),
        ("sum", rule.Sum),
        ("average", rule.Average),
        ("percentile", rule.Percentile.Length == 0 ? "" : $"{rule.PercentileOf} of {rule.Percentile}"),
        ("first_seen", rule.FirstSeen),
        ("learn_seconds", rule.FirstSeen.Length == 0 ? "" : $"{rule.LearnSeconds}"),
        (rule.InOrder ? "sequence" : "all_of", string.Join("; ", rule.Steps.Select(StepText))),
        ("unless", rule.Unless is null ? "" : StepText(rule.Unless)),
        ("window_seconds", rule is { Process: null, Schedule: null } ? $"{rule.WindowSeconds}" : ""),
        ("close_seconds", rule.Process is null ? $"{rule.CloseSeconds}" : ""),
        .. ProcessText.Properties(rule.Process),
        ("reaction", rule.Reaction is null ? "" : ReactionText(rule.Reaction)),
        ("keep", rule.Keep ?? ""),
    ];

    /// <summary>Returns everything about a reaction in words, such as <c>simulated: deny source.ip for 1 h at all edges</c>.</summary>
    public static string ReactionText(RuleReaction reaction)
    {
        var edges = reaction.IsAtOrigin ? "the edges of the alarm"
            : reaction.Edges.Count == 0 ? "all edges"
            : string.Join(", ", reaction.Edges);
        var time = CommandRequest.Shown(TimeSpan.FromSeconds(reaction.Seconds));
        var agent = reaction.Agent is null ? "" : $" on the agent in {reaction.Agent}";
        var text = $"{YamlMap.Word(reaction.Mode)}: {reaction.Action.Key} {reaction.Action.Value}{agent} for {time} at {edges}";
        if (reaction.AtLeast > 1) text += $", from a count of {reaction.AtLeast} on";
        if (reaction.Except.Count > 0) text += $", except {string.Join(", ", reaction.Except)}";
        return reaction.NeedsApproval ? $"{text}, if a person approves it" : text;
    }

    private static string StepText(RuleStep step) =>
        (step.AlarmsOf.Count == 0 ? "" : $"alarms of {string.Join(", ", step.AlarmsOf)}{(step.Where.Length > 0 ? " where " : "")}") +
        $"{step.Where}{(step.Count > 1 ? $", {step.Count} times" : "")}{(step.Key.Count > 0 ? $", by {string.Join(", ", step.Key)}" : "")}"
        + (step.WindowSeconds > 0 ? $", within {step.WindowSeconds} s" : "");
}
