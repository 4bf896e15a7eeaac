namespace Massif.Simulation.Tests.Mutants;

/// <summary>Errors in the rule that a description must state which archived events it gives up, each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class ShorteningMutants
{
    private const string Shortening = "src/Domain/ArchiveShortening.cs";
    private const string Stated = "Only_a_stated_shortening_is_accepted";
    private const string Store = "A_cold_store_cannot_be_removed_or_moved_silently";

    internal static readonly Mutant[] Mutants =
    [
        Of("A shortening need not be stated", "losses.SequenceEqual(next.ArchiveShortened)", "losses.Count >= 0", Stated),
        Of("The section is removed silently", "[\"the section archive is removed\"]", "[]", "The_section_cannot_be_removed_silently"),
        Of("The cold store is removed silently", "[.. lines, \"the cold store is removed\"]", "lines", Store),
        Of("The cold store is moved silently", "store.Location() != next.Location()", "store.Url.Length == 0", Store),
        Of("A key is dropped silently", "Except(next.AllKeys())", "Except(store.AllKeys())", "A_key_cannot_be_dropped_silently"),
        new("A stale node.yaml shortens the retention of the domain", "src/Domain/Nodes/ArchiveSettings.cs",
            Find: "Days = Math.Max(ownDays, domain.Days),",
            Replace: "Days = HasOwnDays ? Days : domain.Days,",
            Replicas: 4, KilledBy: "A_stale_node_file_shortens_nothing"),
    ];

    private static readonly NamedTests Tests =
        new("Archives.ArchiveShorteningTests", "tests/Domain.Tests/Archives/ArchiveShorteningTests.cs", "Domain");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(mutant => mutant.Name == name));

    private static Mutant Of(string name, string find, string replace, string test) =>
        new(name, Shortening, Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}
