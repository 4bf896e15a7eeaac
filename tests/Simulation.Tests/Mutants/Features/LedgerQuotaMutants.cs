namespace Massif.Simulation.Tests.Mutants;

/// <summary>Errors in the quotas of the ledger, each killed by a named test of Mis.Core.Tests.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class LedgerQuotaMutants
{
    private const string Quotas = "src/Replicated/Ledgers/LedgerQuotas.cs", Account = "src/Replicated/Ledgers/QuotaAccount.cs";
    private const string Writer = "src/Replicated/Ledgers/LedgerWriter.cs";
    private const string Flood = "A_flood_is_summarized_and_raises_one_alarm_while_others_keep_their_entries";
    private const string Reserve = "Several_flooders_leave_the_reserve_to_others_and_cannot_exceed_the_edge";
    private const string Signer = "A_signer_over_its_quota_is_rejected_until_an_administrator_raises_it";
    private const string User = "A_user_cannot_flood_the_ledger", Epochs = "An_administrator_cannot_flood_the_chain_of_descriptions";

    internal static readonly Mutant[] Mutants =
    [
        Of("A source has no quota", Account, "used < limits.Share", "used >= 0", Flood),
        Of("An edge has no quota", Account, "=> Used < limits.Total", "=> Used >= 0", Reserve),
        Of("Flooders take the reserve", Account, "Used >= total / 4 * 3", "Used >= total", Reserve),
        Of("Container records share the quota of sources", Writer, "isInternal ? ofEdge : ofSources", "ofSources", Reserve),
        Of("Rules share one quota", Writer, "alarm.RuleId, _json", "\"\", _json", "A_rule_cannot_displace_the_alarms_of_another"),
        Of("Omitted entries have no summary", Quotas, "omission.Entries++;", "", Flood),
        Of("Every summary raises an alarm", Quotas, " || _state.Alarms.Exists(alarm => alarm.Name == name)", "", Flood),
        Of("A quota does not refill", Account, "(share * seconds / Day)", "(share * 0)",
            "A_quota_survives_a_restore_and_refills_in_agreed_time"),
        Of("Decisions are free", Writer, "quotas?.Charge(decision, signed.Length);", "", Signer),
        Of("A quota blocks its own change", Quotas, "DecisionKind.Ledger when SetsQuotas(decision.Text) => null,", "", Signer),
        Of("Decisions about the ledger are free", Quotas, " when SetsQuotas(decision.Text)", "", $"{User} ledger"),
        Of("Descriptions are free", Quotas, "CoreOf(decision) is not null", "CoreOf(decision) is null", Epochs),
        Of("A quota blocks the reset of time", Quotas, "|| MayBeReset(decision, time)", "", Epochs),
        Of("Alarms are free", Writer, "Edge is { Length: > 0 }", "Edge is { Length: > 99 }", "Rules_cannot_flood_the_ledger 1 1"),
    ];

    private static readonly NamedTests Tests = new("Ledgers.LedgerQuotaTests", "tests/Mis.Core.Tests/Ledgers", "Replicated", "Mis.Core");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(mutant => mutant.Name == name));

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, file, Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}
