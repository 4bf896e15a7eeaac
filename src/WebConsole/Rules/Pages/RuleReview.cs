using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.RuleLanguages;

namespace Massif.WebConsole.Rules.Pages;

/// <summary>A change that waits for the user's confirmation.</summary>
/// <param name="Before">The rules that it is based on. The cores reject the change if they have others.</param>
/// <param name="After">The new rules; null if there are errors.</param>
/// <param name="Errors">Why it cannot be applied.</param>
public sealed record RuleReview(RuleSnapshot Before, RuleSnapshot? After, IReadOnlyList<string> Errors)
{
    /// <summary>Gets the text to sign.</summary>
    internal string Packed { get; private init; } = "";

    /// <summary>Gets the parts that <see cref="Packed"/> names.</summary>
    internal IReadOnlyList<RuleFilePart> Parts { get; private init; } = [];

    /// <summary>Gets the IDs of the rules whose text differs.</summary>
    internal IReadOnlyList<string> Changed { get; } = After is null
        ? []
        : [.. After.Rules.Concat(Before.Rules).Select(rule => rule.Id).Distinct().Where(id => Before.SourceOf(id) != After.SourceOf(id))];

    /// <summary>Replaces all rules.</summary>
    internal static RuleReview Replace(RuleSnapshot before, string file) =>
        RulePlan.Create(before.File, file, out var errors) is { } plan
            ? new(before, RuleSnapshot.Read(file), []) { Packed = plan.Packed, Parts = plan.Parts }
            : new(before, null, errors);

    /// <summary>Adds or replaces one rule, whose examples must pass.</summary>
    internal static RuleReview Save(RuleSnapshot before, RuleDraft draft, OwnParsers parsers, CancellationToken cancel)
    {
        var failed = TestRuns.Examples(draft.Rule!, before, parsers, cancel).Where(result => result.Difference is not null)
            .Select(result => $"The example in line {result.Example.Line} fails: {result.Difference}.").ToList();
        return failed.Count > 0
            ? new(before, null, failed)
            : Edit(before, errors =>
                RuleFileEdit.Copy(before.File, draft.Admitted, new HashSet<string> { draft.Rule!.Id }, errors));
    }

    /// <summary>Removes one rule.</summary>
    internal static RuleReview Remove(RuleSnapshot before, string id)
    {
        if (before.Set.Rules.Length == 1) return new(before, null, ["A domain needs at least one rule."]);
        return before.Rules.FirstOrDefault(rule => rule.CountedRules().Contains(id)) is { } dependent
            ? new(before, null, [$"The rule {dependent.Id} counts the alarms of this rule. Change or remove it first."])
            : Edit(before, errors => RuleFileEdit.Replace(before.File, one => one == id, "", errors));
    }

    private static RuleReview Edit(RuleSnapshot before, Func<ConfigErrors, string?> edit)
    {
        var errors = new ConfigErrors();
        return edit(errors) is { } file ? Replace(before, file) : new(before, null, [.. errors.Items.Select(one => one.Explain())]);
    }
}
