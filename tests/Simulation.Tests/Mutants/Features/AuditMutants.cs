namespace Massif.Simulation.Tests.Mutants;

/// <summary>Mistakes in the order of claims (T17), in the audit trail and in the history's limits, each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class AuditMutants
{
    private const string Trail = "src/Replicated/Audit/AuditTrail.cs", History = "src/Replicated/Decisions/DecisionHistory.cs";
    private const string Order = "src/Reb.Protocol/Order/TotalOrder.cs";
    private const string Once = "A_claim_is_recorded_once_also_in_the_next_epoch_and_after_it_is_forgotten";
    private const string Quota = "A_flood_uses_up_only_the_quota_of_its_claimant_which_refills";
    private const string Own = "A_claimant_makes_only_records_of_its_own";
    private const string Idle = "Claims_are_ordered_once_in_an_idle_group_which_then_rests 4";
    private const string Flood = "A_flood_of_claims_delays_neither_a_decision_nor_another_claimant";

    internal static readonly Mutant[] Mutants =
    [
        Of("A claim is recorded twice", Trail, "account.Times.Contains(claim.Time.UtcTicks)", "account.Times.Count < 0", Once),
        Of("A forgotten claim is recorded again", Trail, "<= account.Floor", "< account.Floor", Once),
        Of("Claims have no quota", Trail, "> BurstBytes * NanosecondsPerByte", "> long.MaxValue - 1", Quota),
        Of("An idle claimant saves up without a limit", Trail, "Math.Max(account.FullAt, time)", "account.FullAt", Quota),
        Of("A claim names another claimant", Trail, "record.Claimant is null && ", "", Own),
        Of("A core claims a sign-in", Trail, " && AuditAction.IsOf(record.Action, Claim.IsCore(claimant))", "", Own),
        Of("An operator claims for a user", Trail, "record.User == owner", "owner.Length > 0", Own),
        Of("Level 2 accepts a claim for a token", Trail, "domain.Has(Feature.Tokens) && ", "",
            "A_personal_console_claims_for_tokens_from_level_3"),
        Of("A token does more than search", Trail, "is AuditAction.Search or", "is AuditAction.Search or AuditAction.Export or",
            "A_personal_console_claims_for_tokens_from_level_3"),
        Of("A claim is dated in the future", Trail, "claim.IsAhead(time)", "time < 0", "A_claim_from_the_future_is_rejected"),
        Of("A block displaces a decision", History, "domain.Has(Feature.Audit)", "domain.FeatureLevel < 0",
            "Automatic_changes_displace_no_decision"),
        Of("A claim asks for no cut (T17)", Order, "_statements.Want(Agreed.Height + (ulong)_claims.Count);", "", Idle),
        Of("An ordered claim keeps waiting (T17)", Order, "_claims.Remove(value.Request);", "", Idle),
        Of("A claim starts a cut (T17)", Order, "_claims.Put(claimant, claim);", "_requests.Add(claim);",
            "A_claim_that_only_one_replica_gets_starts_no_cut_and_no_view"),
        Of("Claims come before decisions (T17)", "src/Reb.Protocol/Order/TotalOrder.Views.cs",
            "_requests.FirstOrDefault() ?? _claims.First", "_claims.First ?? _requests.FirstOrDefault()", Flood),
        Of("A claimant has many places (T17)", "src/Reb.Protocol/Order/ClaimQueue.cs", "place < 0", "place < int.MaxValue", Flood),
    ];

    private static readonly NamedTests OrderTests = new("Order.ClaimTests", "tests/Reb.Protocol.Tests/Order");
    private static readonly NamedTests TrailTests = new("Audit.AuditTrailTests", "tests/Mis.Core.Tests/Audit", "Replicated", "Mis.Core");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) =>
        (name.EndsWith("(T17)", StringComparison.Ordinal) ? OrderTests : TrailTests).Check(Mutants.Single(mutant => mutant.Name == name));

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, file, Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}
