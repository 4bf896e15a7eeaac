using Massif.Domain;

namespace Massif.Simulation;

/// <param name="world">The domain.</param>
/// <param name="step">By how many levels the operators raise the feature level at a time.</param>
internal sealed class UpgradeScenario(DomainWorld world, int step) : Driver
{
    private readonly OldDecisionsScenario _decisions = world.DriverOf<OldDecisionsScenario>();
    private int _levelWithDecisions; // The last feature level at which decisions were required.

    public static Scenario Definition { get; } = new(
        "Upgrade",
        "As OldDecisions, but the domain is upgraded to the newest feature level while nodes crash: from each earlier "
            + "level at once, or step by step. Operators make decisions at each level.",
        Draw);

    /// <summary>Requires decisions at each feature level, and signs the upgrade once those of the old level are ordered.</summary>
    public override void OnOperatorTurn()
    {
        var level = world.Domain.FeatureLevel;
        if (_levelWithDecisions < level)
        {
            _levelWithDecisions = level;
            _decisions.Rules.RequireAnother();
            _decisions.People.RequireAnother();
        }

        if (level == FeatureLevels.Newest || world.Administration.IsChangePending) return;
        if (!_decisions.Rules.HasRequired || !_decisions.People.HasRequired) return;
        world.Administration.SignChange(next => DomainKit.WithoutFormerOperator(next, Math.Min(level + step, FeatureLevels.Newest)));
    }

    public override string? Missing() => _levelWithDecisions < FeatureLevels.Newest ? "the domain is not upgraded" : null;

    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = OldDecisionsScenario.Draw(settings, prng, hasWorkspace: false);
        var step = settings.Seed % 3 == 2 ? 1 : FeatureLevels.Newest;
        return plan.WithDriver("upgrade", (world, _) => new UpgradeScenario(world, step)) with
        {
            FeatureLevel = settings.Seed % 3 == 0 ? FeatureLevels.Level2 : FeatureLevels.Level1,
            Faults = plan.Faults | FaultKinds.Crash | FaultKinds.PowerCut,
            FaultyPeriod = plan.FaultyPeriod + (2 * VirtualTime.Second),
        };
    }
}
