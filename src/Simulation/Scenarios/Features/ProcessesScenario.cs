using Massif.Cep;

namespace Massif.Simulation;

/// <summary>The address of a failed login is its activity, and the host its case.</summary>
internal static class ProcessesScenario
{
    private static readonly PetriNet Net = new(
        ["new"], ["done"], [new("a", ["new"], ["open"]), new("b", ["open"], ["open"]), new("c", ["open"], ["done"])]);

    public static Scenario Definition { get; } = new(
        "Processes",
        "As Chains, with a process that raises and withdraws predictions.",
        Draw);

    private static RuleSet Rules { get; } = RuleSet.Of(DomainKit.Rules.Rules[0].Definition, new RuleDefinition
    {
        Id = "process",
        Version = 1,
        Title = "Process",
        Where = "",
        Key = ["host.name"],
        Process = new(Net)
        {
            Activities = [new("a", "source.ip == 10.0.0.0"), new("b", "source.ip == 10.0.0.1"), new("c", "source.ip == 10.0.0.2")],
            Grace = TimeSpan.FromMilliseconds(200),
            Goals =
            [
                new("first", ProcessGoalKind.Precedes, "b", "c"),
                new("once", ProcessGoalKind.AtMost, "b") { Count = 1 },
                new("soon", ProcessGoalKind.Responds, "c", "a") { Within = TimeSpan.FromSeconds(2), Warn = TimeSpan.FromSeconds(1) },
            ],
        },
    });

    private static RunPlan Draw(RunSettings settings, Prng prng) => ChainsScenario.Draw(settings, prng) with { Rules = Rules };
}
