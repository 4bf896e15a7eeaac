using Massif.Domain;

namespace Massif.Simulation;

internal static class CommandsScenario
{
    public static Scenario Definition { get; } = new(
        "Commands",
        "As Lines, and operators order, approve and undo commands to edges. Byzantine replicas sign other states, send "
            + "old ones and claim other times.",
        (settings, prng) => AddTo(Workloads.DrawLines(settings, prng), prng).AtAnyLevel(settings.Seed)
            .WithDriver("causes", (world, _) => new CommandCauseChecker(world, () => world.Outputs.Feed)));

    /// <summary>Adds commands to a plan with lines. Their times are seconds and minutes, so the run and its faults last longer.</summary>
    public static RunPlan AddTo(RunPlan plan, Prng parent)
    {
        var prng = parent.Fork("commands");
        return plan.WithMinutes().WithDriver("commands", CommandOrders.Create) with
        {
            SecondOperator = OperatorRole.Admin,
            Tactics = plan.Tactics & ~Tactics.Silent,
            FaultyPeriod = prng.Between(20, 90) * VirtualTime.Second,
            MeanPause = prng.Between(1, 8) * VirtualTime.Second,
        };
    }
}
