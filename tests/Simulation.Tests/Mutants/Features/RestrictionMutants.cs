namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in restrict and suspend commands (K15, K16), each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class RestrictionMutants
{
    private const string Folder = "src/Replicated/Commands/";
    private const string Plan = "src/Mis.Edge/Commands/RestrictionPlan.cs";
    private const string EdgeSources = "tests/Mis.Edge.Tests/Commands/RestrictionTests.cs;tests/Mis.Edge.Tests/Commands/OrderedEdge.cs;"
        + "tests/Mis.Edge.Tests/Pipeline/TestPipeline.cs;tests/Reb.Tests/Kernel/FakeLinks.cs";

    internal static readonly Mutant[] Mutants =
    [
        new("A flow is restricted at level 1 (K15)", Folder + "CommandChecks.cs",
            Find: "=> Restrictions.NeedsUpgrade,",
            Replace: "=> null,",
            Replicas: 4, KilledBy: "Level_1_rejects_them"),
        new("A new never-list leaves restrictions in force (K15)", Folder + "CommandChecks.cs",
            Find: "RestrictionCause(command.Action, command.Target) is not null",
            Replace: "command.Target.Length == 0",
            Replicas: 4, KilledBy: "Never_lists_end_and_reject_commands_for_destinations_and_accounts"),
        new("A context bypasses the limits (K15)", Folder + "AutomaticCommands.cs",
            Find: "if (count == 0) return null;",
            Replace: "if (count >= 0) return null;",
            Replicas: 4, KilledBy: "A_context_opens_all_commands_or_none"),
        new("A context bypasses the second person (K15)", Folder + "AutomaticCommands.cs",
            Find: "requests.Exists(",
            Replace: "requests.TrueForAll(",
            Replicas: 4, KilledBy: "A_context_waits_for_approval_and_ends_on_time"),
        new("An edge suspends root (K16)", Plan,
            Find: "!options.SuspendsRoot",
            Replace: "options.SuspendsRoot",
            Replicas: 4, KilledBy: "Local_limits_reject_flows_and_accounts"),
        new("A restriction cuts the connections of Massif (K16)", Plan,
            Find: ".. surroundings.Needed, ",
            Replace: "",
            Replicas: 4, KilledBy: "Enforcers_receive_all_exemptions"),
        new("A flow is active without an enforcer (K16)", Plan,
            Find: "EnforcersOf(CommandKind.Restrict)",
            Replace: "EnforcersOf(CommandKind.Deny)",
            Replicas: 4, KilledBy: "An_edge_without_a_capable_enforcer_says_so"),
    ];

    private static readonly Dictionary<string, NamedTests> TestsByProject = new()
    {
        ["src/Replicated"] = new("Commands.RestrictionBookTests", "tests/Mis.Core.Tests/Commands", "Replicated", testProject: "Mis.Core"),
        ["src/Mis.Edge"] = new("Commands.RestrictionTests", EdgeSources, "Mis.Edge"),
    };

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name)
    {
        var mutant = Mutants.Single(listed => listed.Name == name);
        TestsByProject[mutant.Project].Check(mutant);
    }
}
