namespace Massif.Simulation.Tests.Mutants;

/// <summary>Mistakes in commands to edges that whole hosts show, and the promise by which the simulation notices each.</summary>
public static class CommandMutantList
{
    private const string Adversary = nameof(Scenario.Commands);
    private const string Host = "src/Mis.Edge/Commands/CommandHost.cs";

    public static IReadOnlyList<Mutant> Commands { get; } =
    [
        new("A command counts that f replicas signed (K3)", "src/Reb.Protocol/Commands/CommandFollower.cs",
            Find: "same.Count < _quorums.OneCorrect",
            Replace: "same.Count < _quorums.Faults",
            Replicas: 4, KilledBy: "OnlyAgreed|Crash", Seeds: 10, Scenario: Adversary),
        new("A new replica signs its empty book (K2)", "src/Mis.Core/Host/Replica.cs",
            Find: "new CommandProtocol(Kernel, state.Commands) { LacksState = () => Order.LacksStart }",
            Replace: "new CommandProtocol(Kernel, state.Commands) { LacksState = () => false }",
            Replicas: 4, KilledBy: "NoEmptyBook", Seeds: 10, Scenario: nameof(Scenario.CommandsInEpochs)),
        new("An edge blocks larger networks than its operator allows (K7)", Host,
            Find: "if (_options.IsLarge(range))",
            Replace: "if (range.Prefix == 0)",
            Replicas: 4, KilledBy: "OwnLimits", Seeds: 10, Scenario: Adversary),
        new("The cores order blocks of addresses that edges have named (K9)", "src/Replicated/Commands/CommandChecks.cs",
            Find: "        if (EdgeAddress.RefusalOf(range, table.Addresses.Of(domain)) is { } own) return own;\n",
            Replace: "",
            Replicas: 4, KilledBy: "NeverAnEdge", Seeds: 10, Scenario: Adversary),
        new("Reports do not confirm blocks (K6)", "src/Replicated/Commands/EdgeReports.cs",
            Find: "                Confirm(edge, command);\n",
            Replace: "",
            Replicas: 4, KilledBy: "Progress", Seeds: 10, Scenario: Adversary),
    ];
}
