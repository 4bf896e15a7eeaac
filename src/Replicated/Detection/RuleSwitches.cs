using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Detection;

/// <summary>The disabled rules. They are stored apart from the rule file, so that a new version of a rule stays disabled.</summary>
public sealed class RuleSwitches(DomainDescription domain)
    : StoredValue<DisabledRules>("rule-switches", Format, domain, new(0, [])), IOrderedApplication
{
    internal const int Most = 1_000;

    /// <summary>Returns a tenant's part of <see cref="Most"/>.</summary>
    internal static int MostOf(DomainTenant tenant) => tenant.Scale(Most, least: 100);

    private static readonly StateFormat Format =
        new StateFormat().With<DisabledRules>("version switches").With<RuleSwitch>("rules since by until reason");

    /// <inheritdoc />
    public void ResetTime(TimeReset reset)
    {
        if (Current.Switches.Count == 0) return;
        Set(Current.Switches.Select(one => reset.Clamp(one.Since) == one.Since ? one
            : one with { Since = reset.Clamp(one.Since), Until = one.Until is { } until ? reset.Move(until) : null }));
    }

    /// <summary>Returns the switches after an edit. Only this drops expired ones, because the time may be wrong (T18).</summary>
    internal List<RuleSwitch> After(TuningEdit edit, string who, DateTimeOffset now)
    {
        var kept = Without([.. edit.Rules]).Where(one => one.HoldsAt(now)).ToList();
        if (edit.Do == TuningEdit.Disable)
            kept.Add(new(edit.Rules, now, who, edit.EndFrom(now), edit.Reason));
        return kept;
    }

    /// <summary>Drops the switches of removed rules, so that a later rule with the same ID is not disabled unnoticed.</summary>
    internal void ForgetRemoved(RuleSet rules)
    {
        var removed = Current.Switches.SelectMany(one => one.Rules).Except(rules.Rules.Select(rule => rule.Definition.Id)).ToHashSet();
        if (removed.Count > 0) Set(Without(removed));
    }

    internal void Set(IEnumerable<RuleSwitch> switches) => Current = new(Current.Version + 1, [.. switches]);

    private IEnumerable<RuleSwitch> Without(HashSet<string> ids) => Current.Switches
        .Select(one => one with { Rules = [.. one.Rules.Where(id => !ids.Contains(id))] }).Where(one => one.Rules.Count > 0);
}
