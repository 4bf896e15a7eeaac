# Defects in the order of claims (T17), in the audit trail and in the history's limits.

- name: A claim is recorded twice
  patches:
    - file: src/Replicated/Audit/AuditTrail.cs
      find: 'account.Times.Contains(claim.Time.UtcTicks)'
      replace: 'account.Times.Count < 0'
  test: AuditTrailTests.A_claim_is_recorded_once_also_in_the_next_epoch_and_after_it_is_forgotten

- name: A forgotten claim is recorded again
  patches:
    - file: src/Replicated/Audit/AuditTrail.cs
      find: '<= account.Floor'
      replace: '< account.Floor'
  test: AuditTrailTests.A_claim_is_recorded_once_also_in_the_next_epoch_and_after_it_is_forgotten

- name: Claims have no quota
  patches:
    - file: src/Replicated/Audit/AuditTrail.cs
      find: '> BurstBytes * NanosecondsPerByte'
      replace: '> long.MaxValue - 1'
  test: AuditTrailTests.A_flood_uses_up_only_the_quota_of_its_claimant_which_refills

- name: An idle claimant saves up without a limit
  patches:
    - file: src/Replicated/Audit/AuditTrail.cs
      find: 'Math.Max(account.FullAt, time)'
      replace: 'account.FullAt'
  test: AuditTrailTests.A_flood_uses_up_only_the_quota_of_its_claimant_which_refills

- name: A claim names another claimant
  patches:
    - file: src/Replicated/Audit/AuditTrail.cs
      find: 'record.Claimant is null && '
      replace: ''
  test: AuditTrailTests.A_claimant_makes_only_records_of_its_own

- name: A core claims a sign-in
  patches:
    - file: src/Replicated/Audit/AuditTrail.cs
      find: 'AuditAction.IsOf(record.Action, Claim.IsCore(claimant))'
      replace: 'true'
  test: AuditTrailTests.A_claimant_makes_only_records_of_its_own

- name: An operator claims for a user
  patches:
    - file: src/Replicated/Audit/AuditTrail.cs
      find: 'record.User == owner'
      replace: 'owner.Length > 0'
  test: AuditTrailTests.A_claimant_makes_only_records_of_its_own

- name: Level 2 accepts a claim for a token
  patches:
    - file: src/Replicated/Audit/AuditTrail.cs
      find: 'domain.Has(Feature.Tokens) && '
      replace: ''
  test: AuditTrailTests.A_personal_console_claims_for_tokens_from_level_3

- name: A token does more than search
  patches:
    - file: src/Replicated/Audit/AuditTrail.cs
      find: 'is AuditAction.Search or'
      replace: 'is AuditAction.Search or AuditAction.Export or'
  test: AuditTrailTests.A_personal_console_claims_for_tokens_from_level_3

- name: A claim is dated in the future
  patches:
    - file: src/Replicated/Audit/AuditTrail.cs
      find: 'claim.IsAhead(time)'
      replace: 'time < 0'
  test: AuditTrailTests.A_claim_from_the_future_is_rejected

- name: A block displaces a decision
  patches:
    - file: src/Replicated/Decisions/DecisionHistory.cs
      find: 'domain.Has(Feature.Audit)'
      replace: 'domain.FeatureLevel < 0'
  test: AuditTrailTests.Automatic_changes_displace_no_decision

- name: A claim asks for no cut (T17)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.cs
      find: '_statements.Want(Agreed.Height + (ulong)_claims.Count);'
      replace: ''
  test: ClaimTests.Claims_are_ordered_once_in_an_idle_group_which_then_rests
  arguments: [4]

- name: An ordered claim keeps waiting (T17)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.cs
      find: '_claims.Remove(value.Request);'
      replace: ''
  test: ClaimTests.Claims_are_ordered_once_in_an_idle_group_which_then_rests
  arguments: [4]

- name: A claim starts a cut (T17)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.cs
      find: '_claims.Put(claimant, claim);'
      replace: '_requests.Add(claim);'
  test: ClaimTests.A_claim_that_only_one_replica_gets_starts_no_cut_and_no_view

- name: Claims come before decisions (T17)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Views.cs
      find: '_requests.FirstOrDefault() ?? _claims.First'
      replace: '_claims.First ?? _requests.FirstOrDefault()'
  test: ClaimTests.A_flood_of_claims_delays_neither_a_decision_nor_another_claimant

- name: Tenants share the room for waiting decisions (T13)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.cs
      find: '_requests.Count(other => other.Tenant == request.Tenant)'
      replace: '_requests.Count'
  test: ClaimTests.A_tenant_that_floods_leaves_room_for_the_decisions_of_others

- name: A claimant has many places (T17)
  patches:
    - file: src/Reb.Protocol/Order/ClaimQueue.cs
      find: 'place < 0'
      replace: 'place < int.MaxValue'
  test: ClaimTests.A_flood_of_claims_delays_neither_a_decision_nor_another_claimant

- name: One core's signature suffices for an audit report
  patches:
    - file: src/Ledger/Proofs/AuditFile.cs
      find: '>= threshold;'
      replace: '>= Math.Min(1, threshold);'
  test: AuditScopeTests.A_report_needs_the_signatures_of_f_plus_one_cores

- name: An audit report uses storage statements that no core signed
  patches:
    - file: src/Mis.Core/Audit/Reports/CoreStorage.cs
      find: '|| !key.Verifies(line,'
      replace: '|| !key.IsNamedBy(line) && !key.Verifies(line,'
  test: AuditScopeTests.Only_recent_signed_statements_about_the_tenant_count

- name: One core chooses which events an audit report covers
  patches:
    - file: src/Mis.Core/Audit/Reports/ReportScope.cs
      find: 'Math.Max(Votes.Highest(firsts), Votes.Lowest(firsts))'
      replace: 'firsts.Max()'
  test: AuditScopeTests.One_core_cannot_move_the_start_of_the_history

- name: An audit report believes dates that a reset has shown to be wrong
  patches:
    - file: src/Mis.Core/Audit/Reports/LedgerOutline.cs
      find: 'time > reset.To) time = reset.To;'
      replace: 'time < reset.LastRight) time = leaf.When;'
  test: AuditLedgerTests.Entries_with_a_wrong_date_count_at_the_time_of_the_reset

- name: An audit report is complete although a wrong time spans its end
  patches:
    - file: src/Mis.Core/Audit/Reports/LedgerFigures.cs
      find: 'reset.LastRight < scope.Until)'
      replace: 'reset.To < scope.Until)'
  test: AuditLedgerTests.A_wrong_time_that_may_have_begun_in_the_period_and_ended_after_it_makes_it_incomplete

- name: An audit report counts the reads that one core claims
  patches:
    - file: src/Mis.Core/Audit/Reports/AccessTally.cs
      find: 'votes.Highest(alike.Select(one => one.Value.Count)),'
      replace: 'alike.Max(one => one.Value.Count),'
  test: AccessTallyTests.One_core_can_neither_accuse_nor_displace_anyone

- name: One core makes an audit report incomplete
  patches:
    - file: src/Mis.Core/Audit/Reports/StorageFigures.cs
      find: 'cut.Count >= scope.Votes.OneCorrect'
      replace: 'cut.Count >= 1'
  test: AuditScopeTests.One_core_cannot_make_the_list_of_gaps_incomplete

- name: An audit report uses a malformed statement
  patches:
    - file: src/Mis.Core/Audit/Reports/CoreStorage.cs
      find: '&& Losses.All(loss => loss.FindError() is null)'
      replace: ''
  test: AuditScopeTests.Only_recent_signed_statements_about_the_tenant_count

- name: The ledger records outages below its feature level
  patches:
    - file: src/Replicated/Outages/ReplicatedOutages.cs
      find: 'Feature.AuditReports'
      replace: 'Feature.Outages'
  test: OutageAlarmsTests.The_ledger_records_the_start_and_the_end_of_an_outage

- name: A claimant chooses the owner of a record
  patches:
    - file: src/Replicated/Audit/AuditTrail.cs
      find: ' && record.Owner is null'
      replace: ''
  test: AuditTrailTests.A_claimant_makes_only_records_of_its_own

- name: A tenant's console writes into the audit report of another
  patches:
    - file: src/Mis.Core/Audit/Reports/AccessTally.cs
      find: '(record.Owner ?? named) == tenant.Name'
      replace: 'named == tenant.Name'
  test: AccessTallyTests.A_tenant_sees_its_removed_keys_and_its_tokens_and_nothing_that_another_tenant_claims

- name: An audit report ignores a restore after its period
  patches:
    - file: src/Mis.Core/Audit/Reports/LedgerFigures.cs
      find: 'kept >= scope.Until ||'
      replace: 'resumed >= scope.Until ||'
  test: AuditLedgerTests.A_restore_that_may_have_lost_a_part_of_the_period_makes_it_incomplete

- name: An audit report counts lost history as kept
  patches:
    - file: src/Mis.Core/Audit/Reports/StorageFigures.cs
      find: 'oldest = loss.Until;'
      replace: 'oldest = loss.Since;'
  test: AuditScopeTests.Lost_history_does_not_count_as_kept
