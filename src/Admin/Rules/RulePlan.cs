using Massif.Cep;
using Massif.Configuration;
using Massif.Domain;
using Massif.RuleFiles;

namespace Massif.Admin;

/// <summary>A validated replacement for the rules of a domain.</summary>
/// <param name="Before">The current rules.</param>
/// <param name="After">The new rules.</param>
/// <param name="Packed">The text to sign.</param>
internal sealed record RulePlan(RuleSet Before, RuleSet After, string Packed)
{
    /// <summary>Longest signed text, in characters: the rest of the decision needs room too.</summary>
    public const int LengthMax = SignedText.BytesMax - 4096;

    /// <summary>Gets the differences.</summary>
    public RuleChanges Changes { get; } = RuleChanges.Between(Before, After);

    /// <summary>Gets the rules that are new or changed.</summary>
    public IEnumerable<RuleDefinition> Edited => Changes.Added.Concat(Changes.Changed.Select(change => change.After));

    /// <summary>Validates a new rule file, also against the feature level if the domain is known. Returns null on error.</summary>
    public static RulePlan? Create(string current, string next, DomainDescription? domain, out IReadOnlyList<string> errors)
    {
        var found = new ConfigErrors();
        var (before, after) = (RuleFile.Parse("rules", current, found), RuleFile.Parse("rules", next, found));
        if (before is null || after is null || (domain is not null && !RuleFile.CheckLevel("rules", after, domain, found)))
        {
            errors = [.. found.Items.Select(error => error.Explain())];
            return null;
        }

        var plan = new RulePlan(before, after, PackedText.Pack(next));
        var cost = after.Cost.ExcessOver(PatternCost.OfRules.AtLeast(before.Cost))
            ?? (domain?.Has(Feature.BoundedPatterns) == false ? plan.Changes.CostError() : null);
        errors = (CheckSize(plan.Packed) ?? cost) is { } refusal ? [refusal] : UntypedRules.Errors(plan.Edited, domain);
        return errors.Count == 0 ? plan : null;
    }

    /// <summary>Returns an error if packed rules are too long for a decision.</summary>
    public static string? CheckSize(string packed) => packed.Length <= LengthMax ? null : FormattableString.Invariant(
        $"The rules are {packed.Length / 1024} KiB compressed; the limit is {LengthMax / 1024} KiB. Add fewer rules.");
}
