namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the rules X1 to X11 of response policies, each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class PolicyMutants
{
    private const string Agreed = "Policies/AgreedPolicy.cs", Contexts = "Policies/ContextSwitcher.cs";
    private const string Plan = "Policies/ContextPlan.cs", Commands = "Policies/PolicyCommands.cs";
    private const string Life = "An_alarm_restricts_its_subject_until_the_context_expires";
    private const string Closing = "Closing_the_last_alarm_ends_the_context_and_closed_or_excepted_alarms_start_none";
    private const string Simulated = "The_default_mode_and_replayed_alarms_only_simulate";
    private const string Prediction = "A_prediction_acts_until_it_is_withdrawn_and_cannot_flap_without_limit";
    private const string Undone = "What_a_user_ended_or_undid_does_not_come_back_by_itself";
    private const string Hours = "Hours_start_and_end_a_context_whose_commands_are_renewed_without_a_gap";
    private const string Shared = "Contexts_share_a_command_but_a_proposed_one_does_not_keep_it";
    private const string Changes = "Commands_follow_new_assets_policies_and_edges", Analyst = "An_analyst_can_only_propose";

    private static readonly NamedTests Tests = new("Policies.PolicyTests", "tests/Mis.Core.Tests/Policies", "Replicated", "Mis.Core");

    internal static readonly Mutant[] Mutants =
    [
        Of("X1: an alarm about a stranger restricts the role", Contexts, "group && subject is null", "group && subject is \"\"", Life),
        Of("X1: a closed alarm starts a context", Contexts, "if (IsClosed(id)) return;", "", Closing),
        Of("X1: a replayed alarm is enforced", Agreed, "alarm.Replayed && !_domain.Demo", "false", Simulated),
        Of("X2: a context outlives its alarm", Contexts, "DropAlarms(IsClosed,", "DropAlarms(_ => false,", Closing),
        Of("X2: a withdrawal is ignored", Contexts, "known => known == id", "_ => false", Prediction),
        Of("X2: an ended context comes back", Contexts, "!state.Dismissed.Contains(new(context.Name, id))", "true", Undone),
        Of("X2: a context outlives its definition", Contexts, "!IsDefined(running)", "false", Changes),
        Of("X3: hours ask for no cut", Contexts, "context.Hours?.NextChange(state.Now)", "(DateTimeOffset?)null", Hours),
        Of("X4: subjects are unbounded", Contexts, ">= context.Limit;", "< 0;", "Forged_lines_have_a_bounded_and_reversible_effect"),
        Of("X4: a context flaps", Contexts, "starts >= StartsPerSubject * context.Limit", "starts < 0", Prediction),
        Of("X4: an alarm extends an approval", Contexts, "context.NeedsApproval || ", "", "An_approval_covers_renewals_but_no_extension"),
        Of("X5: an analyst's context is enforced", "Policies/ContextsHandler.cs", ">= PersonRole.Operator", "is not null", Analyst),
        Of("X5: an analyst edits a trigger", Agreed, "Contexts?.Triggers.ActsWithoutApproval(rule.Id) == true", "false", Analyst),
        Of("X5: an analyst proposes a year", Contexts, "DurationOf(request) > longest", "false",
            "A_proposal_is_no_longer_than_the_policy_says_and_names_its_end"),
        Of("X6: a proposal permits", Plan, ", AwaitsApproval: false", "", "Only_live_and_approved_contexts_permit"),
        Of("X6: a simulated policy is enforced", Plan, " || !policy.IsEnforced", "", Simulated),
        Of("X7: a rejection goes unnoticed", Commands, "book.Automatic.Check(order)", "null",
            "A_rejected_context_issues_nothing_says_why_and_is_retried"),
        Of("X7: a block ends before its replacement", Commands, "missing.Exists(flow.Overlaps)", "false",
            "A_split_flow_stays_blocked_until_its_parts_are_in_force_or_its_context_ends"),
        Of("X7: commands are never lifted", Commands, "book.Find(id)?.Until > state.Now", "false", Shared),
        Of("X8: a proposal keeps a command", Commands, "issued.IsProposal && proposed[issued.Key].Any(issued.Owners.Contains)",
            "proposed.Contains(issued.Key)", Shared),
        Of("X8: one approval covers two contexts", Commands, "open.Exists(issued => issued.Owners.Contains(plan.Activation))",
            "open.Count > 0", "An_approved_command_approves_only_the_context_that_proposed_it"),
        Of("X8: leases bypass the second person", Commands, "TotalLength = remaining,", "",
            "Neither_a_context_nor_its_lease_bypasses_the_second_person"),
        Of("X9: a renewal comes too late", Commands, "-command!.Seconds / 4", "0", Hours),
        Of("X10: an undone command is renewed", Commands, "issued is { UndoneBy: not null, IsHeld: false }", "false", Undone),
        Of("X10: a new context repeats a rollback", Commands, "!issued.IsHeld ||", "true ||",
            "A_rolled_back_command_waits_for_its_end_time_even_in_a_new_context"),
        Of("X11: a policy cuts off a core", Agreed, "all, _domain)", "all)",
            "A_policy_must_be_current_and_must_not_cut_off_a_core"),
        Of("X11: assets break the policy", "ReplicatedState.cs", "Policy.CheckAssets(assets)", "null", Changes),
        Of("A snapshot lacks the policy's commands", Commands, "state.Commands = [.. _issued.Values];", "", Life),
    ];

    public static TheoryData<string> All => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(All))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(listed => listed.Name == name));

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, $"src/Replicated/{file}", Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}
