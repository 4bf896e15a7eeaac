namespace Massif.Simulation.Tests.Mutants;

/// <summary>Mistakes in the replicated ledger, each killed by a named test of Mis.Core.Tests.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class LedgerMutants
{
    private const string Ledger = "src/Replicated/Ledgers/AgreedLedger.cs";
    private const string Blocks = "A_block_is_sealed_two_seconds_after_its_first_item";
    private const string Origins = "A_new_epoch_keeps_the_origin_and_a_recovery_starts_another";
    private const string Continues = "A_restore_continues_after_newer_cold_objects_and_no_seal_covers_those";
    private const string Erasure = "Only_an_administrator_erases_and_only_entries_that_exist";

    internal static readonly Mutant[] Mutants =
    [
        Of("A recovery keeps the origin of the ledger", Ledger, " || domain.RestartState is not null", "", Origins),
        Of("Every epoch has a new origin", Ledger, "domain.RestartState is not null", "domain.Epoch > 1", Origins),
        Of("A new origin waits for an event", Ledger, "&& domain.Epoch > 1 ?", "&& domain.Epoch > 9 ?", Origins),
        Of("A restore reuses the positions of cold objects", Ledger, "ContinueFeed(continuation);", "", $"{Continues} 4 50 50"),
        Of("A seal covers skipped positions", Ledger, "_state.First = continuation + 1;", "", $"{Continues} 4 50 50"),
        Of("A restore moves the feed back", Ledger, "if (continuation > position()) Skip", "if (continuation > 0) Skip",
            $"{Continues} 4 1 2"),
        Of("A block is sealed late", Ledger, "time >= _state.ClosesAt", "time > _state.ClosesAt", Blocks),
        Of("Seals overlap", Ledger, "(position() + 1, Size, null)", "(position(), Size, null)", Blocks),
        Of("A block has no size limit", Ledger, "if (_state.Batches.Count == BatchesMax) Close();", "", "A_full_block_is_sealed_at_once"),
        Of("Salts are predictable", Ledger, "_salts.Mix(bytes);", "", "Salts_depend_on_what_only_the_edge_and_the_cores_know"),
        Of("A restored core has other salts", Ledger, "read, new(salts));", "read, new(default));",
            "A_restored_core_continues_the_same_log"),
        Of("Every event gets an entry", "src/Replicated/Ledgers/LedgerWriter.cs", ".Where(channel => channel.Ledger)", "",
            "Only_the_events_of_a_ledger_channel_get_entries"),
        Of("A future entry is erased", "src/Replicated/Ledgers/LedgerHandler.cs", "< ledger.Size", "<= ledger.Size", Erasure),
    ];

    private static readonly NamedTests Tests = new("Ledgers.AgreedLedgerTests", "tests/Mis.Core.Tests/Ledgers", "Replicated", "Mis.Core");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(mutant => mutant.Name == name));

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, file, Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}
