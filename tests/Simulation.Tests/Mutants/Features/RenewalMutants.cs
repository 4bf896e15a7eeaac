namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the rules of recovery, each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class RenewalMutants
{
    private const string Rules = "src/Contracts/Renewals/RenewalRules.cs", State = "src/Replicated/Renewals/AgreedRenewals.cs";
    private const string Signed = "src/Domain/Changes/Renewal.cs";
    private const string Away = "A_core_is_away_until_its_warden_reports", Expired = "An_expired_grant_counts_against_f";
    private const string Next = "src/Domain/Changes/NextDomain.cs", Text = "src/Domain/Changes/SignedText.cs";
    private const string Outlasts = "A_proposal_outlasts_any_renewals_but_no_other_change";
    private const string Carried = "A_proposed_description_is_carried_once_and_unchanged";
    private const string Permits = "Permits_are_bound_to_their_grant";

    internal static readonly Mutant[] Mutants =
    [
        Of("A missed slot is skipped (W1)", Rules, "isScheduled = now >=", "isScheduled = now ==", "A_slot_is_used_once_or_made_up"),
        Of("One accuser is a detection (W2)", State, "!fault.IsProved || ", "", "Detections_renew_twice_per_period"),
        Of("A suspicion lasts (W3)", Rules, "Settings.Slot * 2", "Settings.Slot * 200", "Suspicions_expire"),
        Of("A suspicion renews at once (W4)", Rules, " && IsReserveFree(now)", "", "Suspicions_use_only_the_reserve"),
        Of("A request is never used up (W5)", State, "Requested = null, ", "", "With_k_0_only_an_administrator_renews"),
        Of("Requests have no limit (W5)", State, "isLimited || ", "", "Requests_are_limited_per_core_and_period 3 True"),
        Of("k + 1 cores are away (W6)", Rules, "away.Count >=", "away.Count >", Away),
        Of("Failed renewals do not count (W7)", Rules, "missing.Count <", "missing.Count <=", Expired),
        Of("A permit outlives its grant (W8)", Signed, "{deadline.UtcTicks}", "", Permits),
        Of("One core permits twice (W9)", Signed, ".DistinctBy(permit => permit.Operator)", "", Permits),
        Of("Any change passes (W9)", Signed, "|| DomainText.Of(next) !=", "|| \"\" ==", "A_warden_changes_only_the_keys_of_its_core"),
        Of("A renewal ends with old keys (W10)", State, "{ NewEpoch: not null }", "{ }", Away),
        Of("The alarm is raised only once (W11)", State, ", Alarmed = false", "", "An_overdue_renewal_raises_one_alarm"),
        Of("An administrator counts renewals (W12)", Next, "next.ConsecutiveRenewals > 0", "next.ConsecutiveRenewals > 9", Outlasts),
        Of("A carried proposal is replayed (W12)", Text, "!domain.HasOnlyRenewalsSince(original.Epoch)", "original.Epoch == 0", Carried),
        Of("Carrying changes a proposal (W12)", Text, " ?? CarriedProposal.Verify(domain, this, original)", "", Carried),
    ];

    private static readonly Dictionary<string, NamedTests> Tests = Mutants.Select(mutant => mutant.Project).Distinct().ToDictionary(
        project => project,
        project => new NamedTests("Renewals.RenewalTests", "tests/Mis.Core.Tests/Renewals", Path.GetFileName(project), "Mis.Core"));

    public static TheoryData<string> All => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(All))]
    public void The_test_that_a_mutant_names_fails(string name)
    {
        var mutant = Mutants.Single(listed => listed.Name == name);
        Tests[mutant.Project].Check(mutant);
    }

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, file, Find: find, Replace: replace, Replicas: 6, KilledBy: test);
}
