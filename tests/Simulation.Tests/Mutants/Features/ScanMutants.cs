namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the replicated scan inventory, each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class ScanMutants
{
    private const string Handler = "Scans/ScansHandler.cs", State = "Scans/AgreedScans.cs";
    private const string Atomic = "A_large_host_is_replaced_atomically_across_a_restart";
    private const string Rejected = "Conflicting_future_and_unauthorized_edits_are_rejected";

    private static readonly NamedTests Tests = new("Decisions.ScanTests", "tests/Mis.Core.Tests/Decisions", "Replicated", "Mis.Core");

    internal static readonly Mutant[] Mutants =
    [
        Of("A snapshot lacks the scans", State, "Revision == 0", "Revision >= 0", Atomic),
        Of("A restart drops a running import", State, "keepsUnused: true", "keepsUnused: false", Atomic),
        Of("Unused vulnerabilities pile up", Handler, "edit.More", "true", "Only_a_newer_vulnerability_scan_replaces_findings"),
        Of("A scan from the future is accepted", Handler, "record.Time > latest", "record.Time == latest", Rejected),
        Of("The inventory is unbounded", Handler, "request.After.CheckSize()", "null", "The_inventory_is_bounded"),
        Of("Outputs name scanned hosts", Handler, "\", hosts)", "\", request.Records[^1].Key)", "Outputs_get_no_hosts_or_findings"),
    ];

    public static TheoryData<string> All => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(All))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(listed => listed.Name == name));

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, $"src/Replicated/{file}", Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}
