using System.Collections.Immutable;
using Massif.Cep;
using Massif.Cep.Level1;
using Massif.Domain;
using Massif.Query.Intel;

namespace Massif.Replicated.Preparation;

/// <summary>Everything besides a batch that its matches depend on. A change creates a new instance, which is their version.</summary>
/// <param name="FeatureLevel">The feature level of the domain.</param>
/// <param name="Channels">The names of its channels.</param>
/// <param name="Rules">The result of <see cref="RulesAt"/>.</param>
internal sealed record MatchSetup(int FeatureLevel, ImmutableArray<string> Channels, RuleSet Rules)
{
    /// <summary>Gets the decided text of the rules, followed by the parts that it names; no text for the node's own file.</summary>
    public ImmutableArray<string> RuleTexts { get; init; } = [];

    /// <summary>Gets the indicator lists.</summary>
    public ImmutableArray<IndicatorList> Lists { get; init; } = [];

    /// <summary>Gets the IDs of the disabled rules.</summary>
    public ImmutableHashSet<string> Disabled { get; init; } = [];

    /// <summary>Gets what lends the matchers of a tenant; null for the default tenant, for which each preparer has its own.</summary>
    public MatcherPool? Pool { get; init; }

    /// <summary>Gets the rules that are a tenant's own; null if there are none.</summary>
    public OwnRules? Own { get; init; }

    /// <summary>Gets whether it has neither lists nor disabled rules, like the setup of a member.</summary>
    public bool IsPlain => Lists.IsEmpty && Disabled.IsEmpty;

    /// <summary>Returns rules as they match at a feature level.</summary>
    public static RuleSet RulesAt(int featureLevel, RuleSet rules) =>
        Feature.ExtendedRules.IsAt(featureLevel) ? rules : Level1Needles.ApplyTo(rules);

    /// <summary>Gives the lists, and the own and disabled rules, to a matcher of these rules.</summary>
    public void Configure(EventMatcher matcher)
    {
        matcher.FoldsNames = matcher.SplitsArrays = Feature.EventTimes.IsAt(FeatureLevel);
        if (matcher.Own != Own) matcher.Own = Own;
        if (matcher.Lists != Lists) matcher.Lists = Lists;
        if (matcher.Disabled != Disabled) matcher.Disabled = Disabled;
    }

    /// <summary>Returns the same rules without lists, and with none disabled.</summary>
    public MatchSetup ToPlain() => this with { Lists = [], Disabled = [] };
}
