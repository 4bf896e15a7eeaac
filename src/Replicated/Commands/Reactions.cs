using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.RuleFiles;

namespace Massif.Replicated.Commands;

/// <summary>Makes orders of alarms whose rules have a reaction (docs/detect/rules.md). Equal rules and alarms make equal orders.</summary>
/// <param name="rules">The rules.</param>
/// <param name="takesReplayed">Whether replayed events count like those of now, as in a demonstration.</param>
public sealed class Reactions(RuleSet rules, bool takesReplayed = false)
{
    private readonly Dictionary<string, (RuleReaction Reaction, AddressRange[] Except)> _byRule = rules.Rules
        .Select(rule => rule.Definition)
        .Where(rule => rule.Reaction is { Mode: not ReactionMode.Off })
        .ToDictionary(
            rule => rule.Id,
            rule => (rule.Reaction!, RangesOf(rule.Reaction!.Except)),
            StringComparer.Ordinal);

    /// <summary>Gets the rules.</summary>
    internal RuleSet Rules { get; } = rules;

    /// <summary>Returns why rules cannot hold in a domain: a reaction names an edge that it does not have. Null if they can.</summary>
    public static string? ErrorIn(RuleSet rules, DomainDescription domain)
    {
        foreach (var rule in rules.Rules.Select(rule => rule.Definition))
        {
            if (rule.Reaction?.Edges.Select(domain.WhyNotOwnEdge).FirstOrDefault(reason => reason is not null) is { } foreign)
                return $"{rule.Id}: reaction.edges: {foreign}";
        }

        return null;
    }

    /// <summary>Returns why only somebody who may order blocks can change rules like this; null if an analyst can.</summary>
    internal static string? WhyNotByAnalyst(RuleSet before, RuleSet after, Func<RuleDefinition, bool> actsWithoutApproval)
    {
        var changes = RuleChanges.Between(before, after);
        var changed = changes.Added.Concat(changes.Changed.Select(rule => rule.After)).ToList();
        if (changed.Find(Blocks) is { Id: var id })
            return $"{id}: an analyst can only propose blocks, so the reaction needs approval: true, or an operator changes this rule";
        if (changed.FirstOrDefault(actsWithoutApproval) is { } trigger)
            return $"{trigger.Id}: the response policy acts on its alarms without approval, so only an operator can change it";
        var leadToBlocks = after.WithSources(actsWithoutApproval);
        var tables = after.TablesReadBy(leadToBlocks);
        // A rule that no longer fills its table leaves it out of date.
        var touched = changed.Concat(changes.Removed).Concat(changes.Changed.Select(rule => rule.Before));
        if (touched.FirstOrDefault(rule => rule.Schedule?.Into is { } table && tables.Contains(table)) is { } filler)
            return $"{filler.Id}: a rule that blocks without approval depends on its table, so only an operator can change it";
        return changed.IntersectBy(leadToBlocks.Select(rule => rule.Id), rule => rule.Id).FirstOrDefault() is { } counted
            ? $"{counted.Id}: a rule that blocks without approval counts its alarms, so only an operator can change it"
            : null;
    }

    /// <summary>Returns whether a rule reacts without approval.</summary>
    internal static bool Blocks(RuleDefinition rule) => rule.Reaction is { Mode: ReactionMode.On, NeedsApproval: false };

    /// <summary>Returns which address an alarm makes a rule block; null if none.</summary>
    /// <param name="rule">The id of the rule.</param>
    /// <param name="key">The key of the alarm.</param>
    /// <param name="count">What the rule measured.</param>
    public AddressRange? TargetOf(string rule, IEnumerable<AlarmKeyField> key, long count)
    {
        if (!_byRule.TryGetValue(rule, out var known) || count < known.Reaction.AtLeast) return null;
        var address = key.FirstOrDefault(field => field.Field == known.Reaction.Deny).Value; // Null for a field that may be absent.
        return address is not null && AddressRange.Parse(address, out _) is { } range && !known.Except.Any(range.Overlaps) ? range : null;
    }

    /// <summary>Returns what a revision of an alarm orders; null if nothing.</summary>
    /// <remarks>Who attacked in an old log does not attack now, so replayed events are only simulated.</remarks>
    public ReactionOrder? OrderOf(Alarm alarm)
    {
        if (!alarm.CanReact || alarm.Process is { Kind: not ProcessFindingKind.Violated }) return null;
        if (!_byRule.TryGetValue(alarm.RuleId, out var known) || alarm.Count < known.Reaction.AtLeast) return null;
        var reaction = known.Reaction;
        var target = reaction.Detail ?? reaction.Collect ?? TargetOf(alarm.RuleId, alarm.Key, alarm.Count)?.ToString();
        // The value comes from a log. It can name one agent, but never all of them (K10).
        var agent = OnDemand.AgentOf(alarm.Key.FirstOrDefault(field => field.Field == reaction.Agent).Value);
        if (target is null || (reaction.Agent is not null && agent is null)) return null;
        var cause = CauseOf(alarm);
        return new(
            alarm.RuleId,
            alarm.Id.ToString(),
            target,
            TimeSpan.FromSeconds(reaction.Seconds),
            reaction.IsAtOrigin ? alarm.Edges : reaction.Edges,
            ReleasedWording.Of(cause),
            IsSimulated: reaction.Mode == ReactionMode.Simulated || (alarm.Replayed && !takesReplayed),
            reaction.NeedsApproval)
        {
            Verb = reaction.Deny is not null ? CommandVerb.Deny : reaction.Detail is not null ? CommandVerb.Detail : CommandVerb.Collect,
            Agent = agent,
            Cause = cause,
        };
    }

    private static AddressRange[] RangesOf(IEnumerable<string> texts) =>
        [.. texts.Select(text => AddressRange.Parse(text, out _)).OfType<AddressRange>()];

    private static Change CauseOf(Alarm alarm) => Change.Of(
        "cause.alarm",
        ("title", alarm.Title),
        ("severity", YamlMap.Word(alarm.Severity)),
        ("count", alarm.Count),
        ("within", Math.Max(1, (alarm.Last - alarm.First) / 1_000_000_000)));
}
