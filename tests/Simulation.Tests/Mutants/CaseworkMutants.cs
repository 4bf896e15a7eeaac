namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the cases of incidents, each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class CaseworkMutants
{
    private const string Desk = "CaseDesk.cs", Files = "CaseFiles.cs", Handler = "CaseworkHandler.cs";
    private const string Once = "A_note_is_recorded_once_and_names_its_ledger_entry", Invalid = "Invalid_edits_change_nothing";
    private const string Follow = "Notes_follow_a_merge_and_return_with_a_split";
    private const string Owner = "The_owner_stays_and_the_last_alarm_closes_the_case";
    private const string Full = "A_full_store_evicts_only_closed_cases_and_then_refuses";
    private const string Usage = "CaseUsage.cs";
    private const string Store = "A_user_who_fills_the_store_leaves_others_their_cases_and_room_for_notes";
    private const string OneCase = "A_user_who_fills_a_case_leaves_others_a_bounded_reserve";

    private static readonly NamedTests Tests = new("Decisions.CaseworkTests", "tests/Mis.Core.Tests/Decisions", "Replicated", "Mis.Core");

    internal static readonly Mutant[] Mutants =
    [
        Of("A note is published for each decision", Desk, "? last : null", "? null : null", Once),
        Of("A note names another ledger entry", Desk, "Size - 1", "Size - 2", Once),
        Of("Notes stay behind in a merge", Desk, "part.File with { Incident = incident }", "part.File", Follow),
        Of("Notes stay behind in a split", Desk, "Resolve(id) == other ? other : incident", "incident", Follow),
        Of("One alarm hands over a case", Desk, " && !assignees.Contains(before.Owner ?? \"\")", "", Owner),
        Of("One alarm closes a case", Desk, "open.Count == 0", "open.Count < triaged.Count", Owner),
        Of("A case stays closed under attack", Desk, "Closed = false", "Closed = true", "A_new_alarm_reopens_its_case"),
        Of("A case forgets evicted alarms", Desk, ".UnionBy(file.Alarms, one => one.Id)", "", "A_case_outlives_its_alarms"),
        Of("An incident merges with itself", Handler, "incidents.Count < ids.Count", "ids.Count < 0", Invalid),
        Of("A split empties an incident", Handler, "alarms.Count ==", "alarms.Count >", Invalid),
        Of("An open case is evicted", Files, "isPlain || file.Closed", "true", Full),
        Of("A case has any size", Files, "< MaxPartBytes", "> 0", Full),
        Of("One user takes the whole store", Files, "hasReserves && _usage.HasReserveFor(user, MaxBytes)", "false", Store),
        Of("One user displaces the cases of others", Files, "if (IsProtected(parts)) continue;", "", Store),
        Of("One user takes a whole case", Files, "hasReserves && UsageOf([part])", "id.Length == 0 && UsageOf([part])", OneCase),
        Of("Level 3 has reserves", "ReplicatedCasework.cs", "Feature.StoreReserves", "Feature.Incidents", "Level_3_has_no_reserves"),
        Of("The reserve is for everyone", Usage, "is { } other && other != user", "is not null", OneCase),
        Of("The reserve has no limit", Usage, "Bytes < limit + (limit / 4)", "limit > 0", OneCase),
        Of("Bulk triage displaces cases", Files, "routine.Union(spare)", "spare", "Triage_in_bulk_does_not_displace_an_investigation"),
    ];

    public static TheoryData<string> All => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(All))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(listed => listed.Name == name));

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, $"src/Replicated/Casework/{file}", Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}
