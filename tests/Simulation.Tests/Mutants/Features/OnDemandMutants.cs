namespace Massif.Simulation.Tests.Mutants;

/// <summary>Mistakes in details, collections and commands to agents (K10 to K13), each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class OnDemandMutants
{
    private const string Folder = "src/Replicated/Commands/";
    private const string Follower = "src/Reb.Protocol/Commands/CommandFollower";
    private const string Edge = "src/Mis.Edge/";

    internal static readonly Mutant[] Mutants =
    [
        new("A detail is accepted at level 1 (K10)", Folder + "CommandChecks.cs",
            Find: "IsOnDemand && !domain.Has(Feature.OnDemand)",
            Replace: "IsOnDemand && domain.FeatureLevel < FeatureLevels.Level1",
            Replicas: 4, KilledBy: "Level_1_rejects_them_and_keeps_its_state"),
        new("A command for one agent replaces that for another (K10)", Folder + "CommandForms.cs",
            Find: "OnDemand.TargetOf(verb, target, agent)",
            Replace: "OnDemand.TargetOf(verb, target, null)",
            Replicas: 4, KilledBy: "Each_agent_has_a_command_of_its_own_and_a_later_one_replaces_it"),
        new("An edge executes the commands of its agents (K10)", $"{Follower}.Steps.cs",
            Find: "!IsInDoubt && !IsOnlyAnswered;",
            Replace: "!IsInDoubt && Command.Kind != CommandKind.Query;",
            Replicas: 4, KilledBy: "K10_a_command_for_another_node_is_reported_and_never_in_force"),
        new("A detail lasts longer than a day (K10)", $"{Follower}.Steps.cs",
            Find: "is CommandKind.Set or CommandKind.Detail && Longest",
            Replace: "is CommandKind.Set && Longest",
            Replicas: 4, KilledBy: "K10_a_detail_ends_after_a_day_whatever_the_replicas_say"),
        new("An agent executes the commands of other agents (K10)", Edge + "Agent/AgentCommandOptions.cs",
            Find: "Names.Contains(command.Value)",
            Replace: "Names.Count > 0",
            Replicas: 4, KilledBy: "K10_a_detail_is_on_only_at_the_agents_that_it_names_and_until_it_expires web2 False"),
        new("A name is accepted that the configuration lacks (K10)", Edge + "Commands/OnDemandCommands.cs",
            Find: "if (names.Contains(name)) return null;",
            Replace: "if (names.Count > 0) return null;",
            Replicas: 4, KilledBy: "K10_a_name_that_the_configuration_lacks_is_refused"),
        new("A collection runs again after a restart (K11)", $"{Follower}.cs",
            Find: "IsForOthers: false, Command.Kind: CommandKind.Collect }",
            Replace: "IsForOthers: true, Command.Kind: CommandKind.Collect }",
            Replicas: 4, KilledBy: "K11_a_collection_is_not_run_again_after_a_restart False refused"),
        new("A running collection is started again (K11)", Edge + "Commands/OnDemandCommands.cs",
            Find: "if (_running.Add(name)) ",
            Replace: "",
            Replicas: 4, KilledBy: "K11_each_command_runs_a_collection_once_and_runs_do_not_overlap"),
        new("An agent trusts the signatures that its edge relays (K12)", Edge + "Commands/CommandHost.cs",
            Find: "else if (Verify(core, certificate.Offer, signature))",
            Replace: "else",
            Replicas: 4, KilledBy: "K12_the_edge_cannot_order_anything own_key"),
        new("An agent follows a description that the cores never ordered (K13)", Edge + "Agent/AgentDomain.cs",
            Find: "if (!new DescriptionVotes(_current).HasEnded(decision))",
            Replace: "if (decision.Ends.Count == 0)",
            Replicas: 4, KilledBy: "K13_a_description_needs_an_administrator_and_2f_plus_1_cores 2 True"),
        new("An agent returns to an earlier epoch after a restart (K13)", Edge + "Agent/AgentDomain.cs",
            Find: "        _files.Store(decision);\n",
            Replace: "",
            Replicas: 4, KilledBy: "K13_only_signatures_of_the_newest_epoch_count_also_after_a_restart"),
        new("A block stays although it has cut off the agent (K6)", Edge + "Agent/AgentCommands.cs",
            Find: "        _host.Post(new FetchedBlocks(applied));\n",
            Replace: "",
            Replicas: 4, KilledBy: "K6_a_new_block_stays_only_if_the_edge_still_responds False"),
    ];

    private static readonly Dictionary<string, NamedTests> TestsByProject = new()
    {
        ["src/Replicated"] = new("Commands.OnDemandBookTests", "tests/Mis.Core.Tests/Commands", "Replicated", testProject: "Mis.Core"),
        ["src/Reb.Protocol"] = new("Commands.CommandFollowerTests", "tests/Reb.Protocol.Tests"),
        ["src/Mis.Edge"] = new("Signed.SignedCommandTests", "tests/Mis.Edge.Tests/Signed", "Mis.Edge"),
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
