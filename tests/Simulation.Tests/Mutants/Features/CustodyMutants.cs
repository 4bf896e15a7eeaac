namespace Massif.Simulation.Tests.Mutants;

/// <summary>Errors in the rules of key custody, each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class CustodyMutants
{
    private const string Book = "Custody/CustodyBook", Rounds = "Custody/RoundRules", Handover = "Custody/HandoverRules";
    private const string Machine = "Custody/CustodianMachine", Dealings = "Sharing/Dealings";
    private const string Late = "A_late_custodian_takes_the_place_of_one_that_falls_silent";
    private const string Own = "A_dealer_can_deal_only_its_own_share_and_only_once", Old = "An_old_share_and_a_current_one_give_nothing";

    internal static readonly Mutant[] Mutants =
    [
        Of("A change of custodians opens no round (S1)", Book, "?.IsFor(domain) == false", "?.Id < 0",
            "The_key_survives_growth_and_shrinking"),
        Of("A late join keeps the dealings (S2)", Rounds, "Retry(round, [])", "round", Late),
        Of("A dealer deals twice (S3)", Rounds, "All(other => other.Dealer != dealer)", "Count >= 0", Own),
        Of("A dealer reshares another secret (S4)", Rounds, "state.Key is { } key && !", "state.Key is { Round.Id: 0 } key && !", Own),
        Of("A dealer copies an ephemeral key (S4)", Dealings, "Proofs.IsKnown(dealing.Ephemeral, ContextOf(round, dealing.Dealer))", "true",
            Own),
        Of("The proof omits the sub-shares (S4)", Dealings, ", .. dealing.Shares]", "]", "A_core_cannot_change_the_dealing_of_its_warden"),
        Of("A complaint needs no proof (S5)", Dealings, "&& Proofs.IsProduct(complaint,", "&& !Proofs.IsProduct(complaint,",
            "A_correct_dealer_cannot_be_accused"),
        Of("A false dealer deals again (S5)", Rounds, "&& !state.FalseDealers.Contains(owner)", "", "A_false_dealer_is_excluded true"),
        Of("A round commits with f + 1 (S6)", Rounds, "Holders.Count < QuorumOf(round)", "Holders.Count <= round.Faults", Late),
        Of("An outdated confirmation counts (S6)", Rounds, "attempt != state.Round!.Attempt", "attempt < 0", Late),
        Of("The old share stays (S7)", Machine, "Secrets.Shares.Any(IsObsolete)", "round.Id < 0", Old),
        Of("The inbox key stays (S7)", Machine, "used.Round <= round.Id", "used.Round < 0", Old),
        Of("Repairs have no limit (S8)", Rounds, "time + pause", "time", "A_custodian_causes_few_rounds_in_a_day"),
        Of("Any point can be read (S9)", Book, " || !KeyWrap.IsFor(PublicKey, request.Wrap)", "",
            "A_read_accepts_neither_a_coin_nor_a_disguised_wrap"),
        Of("A flood evicts other readers (S9)", Book, ".MaxBy(own => own.Count())", ".First()",
            "A_flood_of_reads_neither_evicts_nor_delays_another_reader"),
        Of("Answers outlive their sharing (S10)", Rounds, "read with { Answers = [] }", "read",
            "A_read_survives_a_resharing_and_names_a_false_share"),
        Of("Coin shares are not verified (S11)", Book, "if (!ThresholdCoin", "if (share.Index < 0 && !ThresholdCoin",
            "A_coin_does_not_depend_on_who_reveals_it"),
        Of("A change may leave f + 1 shares (S12)", Handover, "(2 * key.Round.Faults)", "key.Round.Faults",
            "A_change_that_endangers_the_key_is_rejected"),
        Of("A lost key stays in use (S13)", Book, "value.Key?.IsLostIn(domain) == false", "value.Key is not null",
            "A_recovery_keeps_the_key_while_enough_shares_remain"),
        Of("f custodians restore a sharing (S14)", Handover, "voters.Count <=", "voters.Count <",
            "A_recovery_from_a_state_before_the_last_resharing_keeps_the_key"),
    ];

    private static readonly NamedTests Tests = new("Custody.CustodyTests", "tests/Vault.Tests/Custody", "Vault");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(mutant => mutant.Name == name));

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, $"src/Vault/{file}.cs", Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}
