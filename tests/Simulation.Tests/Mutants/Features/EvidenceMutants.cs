namespace Massif.Simulation.Tests.Mutants;

/// <summary>One defect for each rule of resilient storage, each killed by a named test of Mis.Core.Tests.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class EvidenceMutants
{
    private const string Again = "Keeping_again_extends_a_record_until_the_alarm_changes";
    private const string Epochs = "New_keys_and_a_new_f_void_what_cores_held";

    internal static readonly Mutant[] Mutants =
    [
        Of("E1: a period is shortened", "EvidenceHandler", "until > record.Info.Until", "until != record.Info.Until", Again),
        Of("E2: a record has no secret", "AgreedEvidence", "ledger.NextSecret()", "new byte[32]", Again),
        Of("E3: f + 1 cores leave out events", "AgreedEvidence", "manifest.Missing == 0", "manifest.Missing >= 0",
            "Two_cores_cannot_leave_out_events_that_the_others_have"),
        Of("E4: f + 1 cores start the timeout", "AgreedEvidence", "Count >= _table.SafeHolders", "Count >= _table.Head.Needed",
            "Without_agreement_in_a_minute_the_alarms_are_kept_alone"),
        Of("E5: f + 1 pieces are safe", "EvidenceTable", ">= SafeHolders", ">= Head.Needed",
            "A_record_is_sealed_by_two_cores_and_safe_on_three"),
        Of("E5: a record without its key is safe", "EvidenceQueries", " || custody.IsForLostKey(header.WrapBytes())", "",
            "A_record_whose_key_is_lost_or_replaced_is_listed_as_unreadable"),
        Of("E6: a renewed core still holds its pieces", "EvidenceTable", "node.Since != core.Since", "node.Since < core.Since", Epochs),
        Of("E7: a read permits everybody", "EvidenceQueries", "read.Reader == reader && ", "",
            "A_read_permits_one_reader_one_record_for_a_while"),
        Of("E8: rules fill the store", "EvidenceUsage", "limits.Rules,", "limits.Store,",
            "A_flood_is_counted_and_leaves_room_for_operators"),
        Of("E9: later revisions are not kept", "RuleKeeper", "var quiet =", "if (!isFirst) return; var quiet =",
            "A_rule_keeps_a_settled_alarm_and_later_revisions_in_another_record"),
        Of("E10: one administrator releases early", "RetentionHandler", "Admins: >= 2", "Admins: >= 1",
            "An_early_release_needs_a_rule_of_two_administrators"),
        Of("E11: pieces of a leaving core count", "EvidenceQueries", "!cores.Contains(holder)", "true", Epochs),
    ];

    private static readonly NamedTests Tests =
        new("Evidence.Agreed.AgreedEvidenceTests", "tests/Mis.Core.Tests/Evidence/Agreed", "Replicated", "Mis.Core");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(mutant => mutant.Name == name));

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, $"src/Replicated/Evidence/{file}.cs", Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}
