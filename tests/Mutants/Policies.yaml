# Defects in the rules X1 to X11 of response policies.

- name: 'X1: an alarm about a stranger restricts the role'
  patches:
    - file: src/Replicated/Policies/ContextSwitcher.cs
      find: 'group && subject is null'
      replace: 'group && subject is ""'
  test: PolicyTests.An_alarm_restricts_its_subject_until_the_context_expires

- name: 'X1: a closed alarm starts a context'
  patches:
    - file: src/Replicated/Policies/ContextSwitcher.cs
      find: 'if (IsClosed(id)) return;'
      replace: ''
  test: PolicyTests.Closing_the_last_alarm_ends_the_context_and_closed_or_excepted_alarms_start_none

- name: 'X1: a replayed alarm is enforced'
  patches:
    - file: src/Replicated/Policies/AgreedPolicy.cs
      find: 'mayBeReplayed && !_domain.Demo'
      replace: 'false'
  test: PolicyTests.The_default_mode_and_replayed_alarms_only_simulate

- name: 'X2: a context outlives its alarm'
  patches:
    - file: src/Replicated/Policies/ContextSwitcher.cs
      find: 'DropAlarms(IsClosed,'
      replace: 'DropAlarms(_ => false,'
  test: PolicyTests.Closing_the_last_alarm_ends_the_context_and_closed_or_excepted_alarms_start_none

- name: 'X2: a withdrawal is ignored'
  patches:
    - file: src/Replicated/Policies/ContextSwitcher.cs
      find: 'known => known == id'
      replace: '_ => false'
  test: PolicyTests.A_prediction_acts_until_it_is_withdrawn_and_cannot_flap_without_limit

- name: 'X2: an ended context comes back'
  patches:
    - file: src/Replicated/Policies/ContextSwitcher.cs
      find: '!state.Dismissed.Contains(new(context.Name, id))'
      replace: 'true'
  test: PolicyTests.What_a_user_ended_or_undid_does_not_come_back_by_itself

- name: 'X2: a context outlives its definition'
  patches:
    - file: src/Replicated/Policies/ContextSwitcher.cs
      find: '!IsDefined(running)'
      replace: 'false'
  test: PolicyTests.Commands_follow_new_assets_policies_and_edges

- name: 'X3: hours ask for no cut'
  patches:
    - file: src/Replicated/Policies/ContextSwitcher.cs
      find: 'context.Hours?.NextChange(state.Now)'
      replace: '(DateTimeOffset?)null'
  test: PolicyTests.Hours_start_and_end_a_context_whose_commands_are_renewed_without_a_gap

- name: 'X4: subjects are unbounded'
  patches:
    - file: src/Replicated/Policies/ContextSwitcher.cs
      find: '>= context.Limit;'
      replace: '< 0;'
  test: PolicyTests.Forged_lines_have_a_bounded_and_reversible_effect

- name: 'X4: a context flaps'
  patches:
    - file: src/Replicated/Policies/ContextSwitcher.cs
      find: 'starts >= StartsPerSubject * context.Limit'
      replace: 'starts < 0'
  test: PolicyTests.A_prediction_acts_until_it_is_withdrawn_and_cannot_flap_without_limit

- name: 'X4: an alarm extends an approval'
  patches:
    - file: src/Replicated/Policies/ContextSwitcher.cs
      find: 'context.NeedsApproval || '
      replace: ''
  test: PolicyTests.An_approval_covers_renewals_but_no_extension

- name: 'X5: an analyst''s context is enforced'
  patches:
    - file: src/Replicated/Policies/ContextsHandler.cs
      find: '>= PersonRole.Operator'
      replace: 'is not null'
  test: PolicyTests.An_analyst_can_only_propose

- name: 'X5: an analyst edits a trigger'
  patches:
    - file: src/Replicated/Policies/AgreedPolicy.cs
      find: 'Contexts?.Triggers.ActsWithoutApproval(rule.Id) == true'
      replace: 'false'
  test: PolicyTests.An_analyst_can_only_propose

- name: 'X5: an analyst proposes a year'
  patches:
    - file: src/Replicated/Policies/ContextSwitcher.cs
      find: 'DurationOf(request) > longest'
      replace: 'false'
  test: PolicyTests.A_proposal_is_no_longer_than_the_policy_says_and_names_its_end

- name: 'X6: a proposal permits'
  patches:
    - file: src/Replicated/Policies/ContextPlan.cs
      find: ', AwaitsApproval: false'
      replace: ''
  test: PolicyTests.Only_live_and_approved_contexts_permit

- name: 'X6: a simulated policy is enforced'
  patches:
    - file: src/Replicated/Policies/ContextPlan.cs
      find: ' || !policy.IsEnforced'
      replace: ''
  test: PolicyTests.The_default_mode_and_replayed_alarms_only_simulate

- name: 'X7: a rejection goes unnoticed'
  patches:
    - file: src/Replicated/Policies/PolicyCommands.cs
      find: 'book.Automatic.Check(order)'
      replace: 'null'
  test: PolicyTests.A_rejected_context_issues_nothing_says_why_and_is_retried

- name: 'X7: a block ends before its replacement'
  patches:
    - file: src/Replicated/Policies/PolicyCommands.cs
      find: 'missing.Exists(flow.Overlaps)'
      replace: 'false'
  test: PolicyTests.A_split_flow_stays_blocked_until_its_parts_are_in_force_or_its_context_ends

- name: 'X7: commands are never lifted'
  patches:
    - file: src/Replicated/Policies/PolicyCommands.cs
      find: 'book.Find(id)?.Until > state.Now'
      replace: 'false'
  test: PolicyTests.Contexts_share_a_command_but_a_proposed_one_does_not_keep_it

- name: 'X8: a proposal keeps a command'
  patches:
    - file: src/Replicated/Policies/PolicyCommands.cs
      find: 'issued.IsProposal && proposed[issued.Key].Any(issued.Owners.Contains)'
      replace: 'proposed.Contains(issued.Key)'
  test: PolicyTests.Contexts_share_a_command_but_a_proposed_one_does_not_keep_it

- name: 'X8: one approval covers two contexts'
  patches:
    - file: src/Replicated/Policies/PolicyCommands.cs
      find: 'open.Exists(issued => issued.Owners.Contains(plan.Activation))'
      replace: 'open.Count > 0'
  test: PolicyTests.An_approved_command_approves_only_the_context_that_proposed_it

- name: 'X8: leases bypass the second person'
  patches:
    - file: src/Replicated/Policies/PolicyCommands.cs
      find: 'TotalLength = remaining,'
      replace: ''
  test: PolicyTests.Neither_a_context_nor_its_lease_bypasses_the_second_person

- name: 'X9: a renewal comes too late'
  patches:
    - file: src/Replicated/Policies/PolicyCommands.cs
      find: '-command!.Seconds / 4'
      replace: '0'
  test: PolicyTests.Hours_start_and_end_a_context_whose_commands_are_renewed_without_a_gap

- name: 'X10: an undone command is renewed'
  patches:
    - file: src/Replicated/Policies/PolicyCommands.cs
      find: 'issued is { UndoneBy: not null, IsHeld: false }'
      replace: 'false'
  test: PolicyTests.What_a_user_ended_or_undid_does_not_come_back_by_itself

- name: 'X10: a new context repeats a rollback'
  patches:
    - file: src/Replicated/Policies/PolicyCommands.cs
      find: '!issued.IsHeld ||'
      replace: 'true ||'
  test: PolicyTests.A_rolled_back_command_waits_for_its_end_time_even_in_a_new_context

- name: 'X11: a policy cuts off a core'
  patches:
    - file: src/Replicated/Policies/AgreedPolicy.cs
      find: 'all, _domain)'
      replace: 'all)'
  test: PolicyTests.A_policy_must_be_current_and_must_not_cut_off_a_core

- name: 'X11: assets break the policy'
  patches:
    - file: src/Replicated/ReplicatedState.cs
      find: 'Policy.CheckAssets(assets)'
      replace: 'null'
  test: PolicyTests.Commands_follow_new_assets_policies_and_edges

- name: A snapshot lacks the policy's commands
  patches:
    - file: src/Replicated/Policies/PolicyCommands.cs
      find: 'state.Commands = [.. _issued.Values];'
      replace: ''
  test: PolicyTests.An_alarm_restricts_its_subject_until_the_context_expires

- name: An attack that is over starts a context
  patches:
    - file: src/Replicated/Policies/ContextSwitcher.cs
      find: 'if (!alarm.CanReact) return;'
      replace: ''
  test: ScheduledBlockTests.An_attack_that_is_over_starts_no_context
