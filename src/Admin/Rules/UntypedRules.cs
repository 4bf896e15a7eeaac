using Massif.Cep;
using Massif.Domain;
using Massif.Events;
using Massif.Query;
using Massif.RuleFiles;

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

    /// <summary>Returns the rules that may match less with types, because they exclude by a label. It skips built-in ones.</summary>
    public static IEnumerable<string> Narrowed(string rules)
    {
        var builtIn = DefinitionsIn(ShippedRules.At(FeatureLevels.Level2)).SelectMany(rule => rule.EventConditions()).ToList();
        return from rule in DefinitionsIn(rules)
               where rule.EventConditions().Except(builtIn).Any(text => ConditionPart.TryParse(text, out var part) && Excludes(part))
               select rule.Id;

        static IEnumerable<RuleDefinition> DefinitionsIn(string text) =>
            RuleFile.Parse("rules", text, new(), Dialect.Untyped)?.Rules.Select(rule => rule.Definition) ?? [];

        static bool Excludes(ConditionPart part) => part.Text.Split(' ')[0] == "not"
            ? part.AllFields.Any(name => name.StartsWith("labels.", StringComparison.Ordinal))
            : part.Parts.Any(Excludes);
    }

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
