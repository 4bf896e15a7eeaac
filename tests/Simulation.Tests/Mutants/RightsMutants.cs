namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the table of decision kinds and in its enforcement, each killed by a named test of Mis.Core.Tests.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class RightsMutants
{
    private const string Table = "src/Domain/DecisionKinds.cs", Row = "src/Domain/DecisionKindRow.cs";
    private const string Dispatcher = "src/Replicated/Decisions/DecisionDispatcher.cs";
    private const string Level2 = "src/Domain/Changes/Level2/Level2Rights.cs";
    private const string Matrix = "Every_kind_is_tried_by_every_signer";
    private const string Operations = "Every_operation_needs_its_role";
    private const string Strict = "Unknown_and_repeated_keys_are_rejected_from_level_3";

    internal static readonly Mutant[] Mutants =
    [
        Of("A viewer changes the workspace", Table, "Feature.Workspace, Analyst", "Feature.Workspace, Viewer", $"{Matrix} 2"),
        Of("A viewer imports scans", Table, "Feature.Scans, Analyst", "Feature.Scans, Viewer", $"{Matrix} 2"),
        Of("An analyst changes the assets", Table, "Feature.Assets, Administrator", "Feature.Assets, Analyst", $"{Matrix} 2"),
        Of("An analyst erases", Table, "Feature.Ledger, Administrator", "Feature.Ledger, Analyst", $"{Matrix} 2"),
        Of("A console offers what only operators may sign", Table, " && (row.Console || !isConsole)", "", $"{Matrix} 3"),
        Of("A restricted operator decides", Table, "{ Channels.Count: > 0 } => Viewer,", "", $"{Matrix} 3"),
        Of("An analyst ends a context", Table, "[\"end\"], Operator", "[\"end\"], Analyst", Operations),
        Of("An undeclared operation is allowed", Row, ": new(null, ", ": new(Role, ", Operations),
        Of("A console replaces the signing key", "src/Replicated/Decisions/Authorizer.cs", "isConsole && !row.Console", "false",
            $"{Matrix} 3"),
        Of("Only admission enforces the table", Dispatcher, "_hasRights && !isDescription", "false", $"{Matrix} 3"),
        Of("Level 2 enforces the table", Dispatcher, "_hasRights && !isDescription", "!isDescription", $"{Matrix} 2"),
        Of("A console sets the quotas at level 2", Level2, "Kind: DecisionKind.Retention", "Kind: \"none\"",
            "A_console_sets_no_quota_at_any_level 2"),
        Of("Level 3 ignores unknown keys", Dispatcher, "IsStrictJson = _hasRights", "IsStrictJson = false", $"{Strict} 3"),
        Of("Level 2 rejects unknown keys", Dispatcher, "IsStrictJson = _hasRights", "IsStrictJson = true", $"{Strict} 2"),
        Of("The last of two keys counts", "src/Contracts/History/DecisionJson.cs", "AllowDuplicateProperties = false,", "", $"{Strict} 3"),
        Of("Packed rules have any size", Dispatcher, "checksAll ? MaxYamlValues : int.MaxValue", "int.MaxValue",
            "Packed_rules_are_limited_when_they_are_applied"),
    ];

    private static readonly Dictionary<string, NamedTests> Tests = Mutants.Select(mutant => mutant.Project).Distinct().ToDictionary(
        project => project,
        project => new NamedTests("Rights.RightsTests", "tests/Mis.Core.Tests/Rights", Path.GetFileName(project), "Mis.Core"));

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name)
    {
        var mutant = Mutants.Single(listed => listed.Name == name);
        Tests[mutant.Project].Check(mutant);
    }

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, file, Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}
