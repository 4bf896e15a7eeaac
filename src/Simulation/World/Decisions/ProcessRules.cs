using Massif.Cep;

namespace Massif.Simulation;

/// <summary>The rules of <see cref="Scenario.Processes"/>. The address of a failed login is its activity, and the host its case.</summary>
internal static class ProcessRules
{
    private static readonly PetriNet Net = new(
        ["new"], ["done"], [new("a", ["new"], ["open"]), new("b", ["open"], ["open"]), new("c", ["open"], ["done"])]);

    public static RuleSet All { get; } = RuleSet.Of(DomainKit.Rules.Rules[0].Definition, new RuleDefinition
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
}
