using Massif.Cep;
using Massif.Domain;
using Massif.Events;

namespace Massif.Admin;

/// <summary>Finds what a domain without typed fields accepts in rules, but evaluates differently from their examples.</summary>
internal static class UntypedRules
{
    /// <summary>Returns an error for each condition that would never match.</summary>
    public static IReadOnlyList<string> Errors(IEnumerable<RuleDefinition> rules, DomainDescription? domain) =>
    [
        .. from rule in domain?.Has(Feature.TypedFields) == false ? rules : []
           from what in rule.EventConditions().Select(EventFilter.UntypedRefusal).OfType<string>()
           select $"{rule.Id}: {Feature.TypedFields.UpgradeMessage($"{what} requires")}",
    ];

    /// <summary>Returns a warning for each rule that would skip some values.</summary>
    public static IEnumerable<string> Warnings(IEnumerable<RuleDefinition> rules, DomainDescription domain) =>
        from rule in domain.Has(Feature.TypedFields) ? [] : rules
        let amount = rule.Sum + rule.Average + rule.Percentile
        let warning = amount.StartsWith("labels.", StringComparison.Ordinal) && !FieldNames.TryParse(amount, out _)
            ? EventFilter.UntypedWarning($"{FieldSyntax.Quote(amount)} > 0")
            : rule.EventConditions().Select(condition => EventFilter.UntypedWarning(condition)).FirstOrDefault(one => one is not null)
        where warning is not null
        select $"Warning: {rule.Id}: {EventText.Printable(warning)} Run: {Features.UpgradeCommand}";
}
