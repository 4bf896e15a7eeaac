# Defects of legal holds, and of the records that rules keep.

- name: A hold ignores its channel
  patches:
    - file: src/Contracts/Holds/LegalHold.cs
      find: 'Channel == channel)'
      replace: 'Channel.Length > 0)'
  test: HoldDecisionTests.A_hold_covers_its_period_and_channel_also_in_the_next_epoch

- name: A later administrator lifts a hold
  patches:
    - file: src/Replicated/Holds/HoldHandler.cs
      find: 'keys.Contains(EarlyRelease.FingerprintOf(signer))'
      replace: 'keys.Count > 0'
  test: HoldDecisionTests.One_administrator_neither_lifts_a_hold_nor_releases_a_record

- name: A later administrator releases a record
  patches:
    - file: src/Replicated/Evidence/RetentionHandler.cs
      find: 'one.Record <= record.Number'
      replace: 'record.Number > 0'
  test: HoldDecisionTests.An_administrator_counts_for_the_records_after_the_appointment

- name: A sole administrator lifts a hold at once
  patches:
    - file: src/Replicated/Holds/HoldHandler.cs
      find: 'hold.ProtectedUntil <= TimeOf(context)'
      replace: 'hold.ProtectedUntil is not null'
  test: HoldDecisionTests.A_sole_administrator_lifts_a_hold_only_after_its_period

- name: A hold is replaced by a narrower one
  patches:
    - file: src/Replicated/Holds/HoldHandler.cs
      find: 'if (Find(hold.Name) is not null)'
      replace: 'if (Find("") is not null)'
  test: HoldDecisionTests.Invalid_holds_are_rejected

- name: A tenant lifts the provider's hold
  patches:
    - file: src/Replicated/Holds/HoldHandler.cs
      find: 'hold.IsImposed is true'
      replace: 'hold.IsImposed is false'
  test: TenantHoldTests.A_tenant_cannot_lift_a_hold_of_the_provider

- name: A held record is released
  patches:
    - file: src/Replicated/Evidence/RetentionHandler.cs
      find: 'holds.Current.Holds.Count == 0'
      replace: 'holds.Current.Holds.Count >= 0'
  test: HoldDecisionTests.A_held_record_is_not_released_even_after_its_period

- name: Ledger erasure ignores the tenants' holds
  patches:
    - file: src/Replicated/Holds/HeldStores.cs
      find: 'provider.WithTenants.Select(check)'
      replace: 'provider.WithTenants.Take(1).Select(check)'
  test: TenantHoldTests.A_hold_covers_only_its_tenant_and_what_all_share

- name: The holds of a removed tenant are dropped
  patches:
    - file: src/Replicated/Holds/AgreedHolds.cs
      find: 'if (holds.Count == 0) return;'
      replace: 'if (holds.Count >= 0) return;'
  test: TenantHoldTests.A_tenant_with_a_hold_is_not_removed_and_its_hold_outlasts_a_removal_that_is_ordered_anyway

- name: The cold store is given up under a hold
  patches:
    - file: src/Replicated/Holds/HeldStores.cs
      find: 'before with { Cold = after?.Cold }'
      replace: 'before'
  test: HoldDecisionTests.A_description_may_shorten_the_days_but_not_put_held_events_out_of_reach

- name: A hold stays in the future after a reset of time
  patches:
    - file: src/Replicated/Holds/AgreedHolds.cs
      find: 'hold.Since - error'
      replace: 'hold.Since + error'
  test: HoldDecisionTests.A_reset_of_time_moves_a_hold_that_began_by_the_wrong_time

- name: Write-offs expire under a hold
  patches:
    - file: src/Replicated/Losses/WriteOffHandler.cs
      find: ' && !IsHeld()'
      replace: ''
  test: WriteOffTests.No_write_off_expires_under_a_legal_hold

- name: Unlisted events use up a quota
  patches:
    - file: src/Replicated/Evidence/EvidenceUsage.cs
      find: 'quota.Most.Bytes / 2'
      replace: 'quota.Most.Bytes'
  test: UnlistedEventTests.Unlisted_events_leave_half_of_a_quota_to_later_alarms

- name: A large revision stays in one record
  patches:
    - file: src/Replicated/Evidence/RuleKeeper.cs
      find: 'if (hasRoom) evidence.StartBuilding(part);'
      replace: ''
  test: UnlistedEventTests.A_large_revision_becomes_several_records

- name: A lagging core confirms its holds
  patches:
    - file: src/Mis.Core/Holds/StateConfirmation.cs
      find: 'ElementAt(quorums.Available - 1)'
      replace: 'ElementAt(quorums.Faults)'
  test: StateConfirmationTests.A_core_must_have_reached_all_but_f_cores

- name: A confirmation never ends
  patches:
    - file: src/Mis.Core/Holds/StateConfirmation.cs
      find: 'return age <= Validity;'
      replace: 'return age < TimeSpan.MaxValue;'
  test: StateConfirmationTests.A_busy_core_is_confirmed_when_it_reaches_an_earlier_position_and_only_for_a_while

- name: Held files expire
  patches:
    - file: src/Archive/Retention.cs
      find: 'isOld[true].Where(file => !isHeld(file))'
      replace: 'isOld[true]'
  test: HoldTests.Held_events_are_found_beyond_their_retention_until_the_hold_is_lifted

- name: Held files are evicted
  patches:
    - file: src/Archive/Retention.cs
      find: 'evicted.RemoveAll(file => isHeld(file));'
      replace: ''
  test: HoldTests.A_size_limit_evicts_only_what_precedes_a_hold

- name: New files are evicted under a hold
  patches:
    - file: src/Archive/Holds/HeldFiles.cs
      find: 'var earliest = SinceOf(null);'
      replace: 'var earliest = SinceOf(null)?.AddDays(1);'
  test: HoldTests.A_size_limit_evicts_no_new_file_under_a_hold

- name: A channel's hold misses its events in the shared files
  patches:
    - file: src/Archive/ArchiveView.cs
      find: 'apart > Reaches[ChannelSplitter.Others].Stored.Runs[0].First'
      replace: 'apart == ulong.MaxValue'
  test: HoldTests.A_hold_on_a_channel_keeps_the_shared_files_from_before_it_had_its_own

- name: Files are deleted before the holds are known
  patches:
    - file: src/Archive/Retention.cs
      find: 'if (!isConfirmed) return [];'
      replace: ''
  test: HoldTests.Nothing_is_deleted_before_the_holds_are_confirmed

- name: Back-fill ignores a new hold
  patches:
    - file: src/Archive/Retention.cs
      find: 'holds.Except(_holds).Any()'
      replace: '_holds.Except(holds).Any()'
  test: HoldTests.A_new_hold_makes_a_core_fetch_what_it_has_deleted

- name: A held gap is not reported
  patches:
    - file: src/Archive/ArchiveLosses.cs
      find: '_retention.Held.Limit(channel, _retention.Cutoff(now, _retention.DaysOf(channel)))'
      replace: '_retention.Cutoff(now, _retention.DaysOf(channel))'
  test: HoldTests.A_gap_under_a_hold_is_a_loss_also_beyond_the_retention

- name: Cold objects expire before the holds are known
  patches:
    - file: src/Archive/ColdHistory.cs
      find: '!retention.Held.Confirm() || '
      replace: ''
  test: HoldTests.Cold_objects_stay_while_they_are_held_or_the_holds_are_unknown

- name: A new core does not claim held objects
  patches:
    - file: src/Archive/ColdTier.cs
      find: '_retention.Held.Limit(channel, _retention.Cutoff(now, _retention.DaysOf(channel)))'
      replace: '_retention.Cutoff(now, _retention.DaysOf(channel))'
  test: HoldTests.Cold_objects_stay_while_they_are_held_or_the_holds_are_unknown

- name: A replacement ignores held events
  patches:
    - file: src/Domain/Archives/ReplacementRule.cs
      find: 'held < cutoff ? held : cutoff'
      replace: 'held > cutoff ? held : cutoff'
  test: ReplacementRuleTests.Held_events_count_beyond_the_retention

- name: A hold on all channels keeps no cold object
  patches:
    - file: src/Archive/Holds/HeldFiles.cs
      find: 'Current.Where(hold => Concerns(hold, files))'
      replace: 'Current.Where(hold => hold.Channel is not null && Concerns(hold, files))'
  scenario: Holds
  replicas: 4
  violates: [Restored, Searchable, Recovered, ObjectKept, CopyKept]
  seed: 10001

- name: 'E12: unlisted events are not reported'
  patches:
    - file: src/Cep/Engine/UnlistedReport.cs
      find: 'rule.Definition.Keep is null ||'
      replace: 'rule.Definition.Keep is not null ||'
  scenario: KeptAlarms
  replicas: 4
  violates: [RecordIsComplete]
  seed: 0
