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
      find: 'provider.WithTenants.FirstOrDefault('
      replace: 'provider.WithTenants.Take(1).FirstOrDefault('
  test: TenantHoldTests.A_hold_covers_only_the_events_and_ledger_entries_of_its_tenant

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
      find: 'isOld[true].Where(file => !held.Contains(file))'
      replace: 'isOld[true]'
  test: HoldTests.Held_events_are_found_beyond_their_retention_until_the_hold_is_lifted

- name: Held files are evicted
  patches:
    - file: src/Archive/Retention.cs
      find: 'held.Contains(file) || (holds.Count > 0'
      replace: '(holds.Count > 0'
  test: HoldTests.A_size_limit_evicts_only_what_precedes_a_hold

- name: New files are evicted under a hold
  patches:
    - file: src/Archive/Retention.cs
      find: 'held.Contains(file) || (holds.Count > 0 && file is BlockFile { IsPacked: false })'
      replace: 'held.Contains(file) && file is not BlockFile { IsPacked: false }'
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
      find: 'if (!isConfirmed) return ([], []);'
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
      find: 'if (old is null) return true;'
      replace: 'if (old is null) return true; files.ChangeCold(channel, new(0, old.Last));'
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
      find: 'holds.Where(hold => Concerns(hold, files))'
      replace: 'holds.Where(hold => hold.Channel is not null && Concerns(hold, files))'
  scenario: Holds
  replicas: 4
  violates: [Restored, Searchable, Recovered, ObjectKept, CopyKept]
  seed: 10003

- name: 'E12: unlisted events are not reported'
  patches:
    - file: src/Cep/Engine/UnlistedReport.cs
      find: 'rule.Definition.Keep is null ||'
      replace: 'rule.Definition.Keep is not null ||'
  scenario: KeptAlarms
  replicas: 4
  violates: [RecordIsComplete]
  seed: 1

- name: A hold has no end
  patches:
    - file: src/Archive/Holds/HeldFiles.cs
      find: 'following.Where(file => hold.EndsAfter(file.Earliest))'
      replace: 'following'
  test: HoleTests.Events_after_the_end_of_a_hold_expire_and_their_hole_is_no_loss

- name: A held event that was ordered late expires
  patches:
    - file: src/Archive/Holds/HeldFiles.cs
      find: 'hold.EndsAfter(file.Earliest)'
      replace: 'hold.EndsAfter(file.Blocks[0].Head.Ordered)'
  test: HoleTests.An_event_that_waited_in_a_spool_until_after_the_hold_stays

- name: A hole counts as the start of the archive
  patches:
    - file: src/Archive/Holds/HeldFiles.cs
      find: 'later.UnionWith(following);'
      replace: ''
  test: HeldHistoryTests.A_core_that_expires_what_it_has_just_fetched_still_goes_on_to_the_held_events

- name: A search ignores the holes of other cores
  patches:
    - file: src/Archive/ArchiveView.cs
      find: 'MayHave(block, expired) ?'
      replace: '!MayHave(block, expired) ?'
  test: HoleTests.Archives_with_different_holes_agree_on_a_question_that_leaves_out_both

- name: One core hides events from a search as expired
  patches:
    - file: src/Client/Losses/HoleVote.cs
      find: 'ClaimedBy(faults + 1, claims)'
      replace: 'ClaimedBy(faults, claims)'
  test: HoleVoteTests.A_search_leaves_out_only_what_has_expired_on_a_correct_core

- name: One core makes back-fill skip events as expired
  patches:
    - file: src/Mis.Core/Healing/CopyFetcher.cs
      find: 'rank >= faults ||'
      replace: 'rank >= faults - 1 ||'
  test: HeldHistoryTests.A_new_core_skips_a_hole_that_f_plus_1_cores_report_and_fetches_the_held_events

- name: Back-fill waits for copies of unsealed events that it would delete
  patches:
    - file: src/Mis.Core/Healing/CopyFetcher.cs
      find: 'claims.Add((source, first));'
      replace: 'claims.Remove((source, first));'
  test: HeldHistoryTests.A_new_core_skips_unsealed_events_that_one_core_has_expired_and_another_is_about_to

- name: A copy within the retention counts as a claim of expiry
  patches:
    - file: src/Archive/Holds/ExpiredCopies.cs
      find: 'batch.Time >= cutoff ||'
      replace: 'batch.Time < cutoff &&'
  test: HeldHistoryTests.One_false_claim_of_expiry_does_not_make_a_core_skip_what_it_must_keep

- name: A held copy counts as a claim of expiry
  patches:
    - file: src/Archive/Holds/ExpiredCopies.cs
      find: 'hold.Times.Has(view.OwnTime)) return true;'
      replace: 'hold.Times.Has(view.OwnTime)) return false;'
  test: HeldHistoryTests.One_false_claim_of_expiry_does_not_make_a_core_skip_what_it_must_keep

- name: One core deletes the cold objects of its hole
  patches:
    - file: src/Archive/Holds/StoreNeeds.cs
      find: '_holes.Exists('
      replace: '_holes.TrueForAll('
  test: HoleTests.Cold_objects_after_the_end_of_a_hold_are_deleted_once_no_core_needs_them

- name: The seals of held events expire
  patches:
    - file: src/Mis.Core/Ledgers/SealRetention.cs
      find: 'IsCurrent(seal) || IsHeld(seal) ||'
      replace: 'IsCurrent(seal) ||'
  test: HeldHistoryTests.Held_events_stay_provable_and_the_seals_after_them_expire

- name: A hold keeps all later seals
  patches:
    - file: src/Mis.Core/Ledgers/SealRetention.cs
      find: ' && seal.NumberAt(0) <= (long)run.Last'
      replace: ''
  test: HeldHistoryTests.The_seals_after_the_last_event_of_a_tenant_with_a_hold_expire

- name: Held seals take no room of their tenant
  patches:
    - file: src/Archive/Retention.cs
      find: ' + Held.SealBytes'
      replace: ''
  test: HoleTests.Held_files_and_seals_take_the_room_of_a_tenant_until_it_is_full

- name: A full tenant still gets credit (R19)
  patches:
    - file: src/Mis.Core/Host/FullTenants.cs
      find: 'ArchiveCredit.Unlimited : 0;'
      replace: 'ArchiveCredit.Unlimited : ArchiveCredit.Initial;'
  test: TenantEdgeTests.The_edges_of_a_full_tenant_wait_and_lose_nothing_while_another_goes_on

- name: The cores trust the edge of a full tenant (R19)
  patches:
    - file: src/Mis.Core/Host/FullTenants.cs
      find: '_batchesOf[owner]++;'
      replace: '_batchesOf[owner] = 0;'
  test: TenantEdgeTests.The_edges_of_a_full_tenant_wait_and_lose_nothing_while_another_goes_on

- name: One core pauses a tenant at a shared edge (R19)
  patches:
    - file: src/Mis.Edge/Modules/SpaceModule.cs
      find: 'ElementAtOrDefault(_parts.Domain.Quorums.Faults)'
      replace: 'FirstOrDefault()'
  test: FullTenantTests.A_tenant_is_paused_while_f_plus_1_cores_have_no_room_for_it_and_no_other_is

- name: An erasure reaches the held entries of another tenant
  patches:
    - file: src/Ledger/Copies/LedgerReader.cs
      find: '.Tenant == erasure.Tenant'
      replace: '.Tenant.Length > 0'
  test: ErasureTests.An_erasure_that_names_a_tenant_spares_the_entries_of_others

- name: An empty tenant evicts the events of others
  patches:
    - file: src/Mis.Core/Keeping/ArchiveShares.cs
      find: 'Math.Min(ReserveOf(one), Math.Max(one.Bytes, _taken[one.Tenant]))'
      replace: 'ReserveOf(one)'
  test: TenantArchiveTests.New_tenants_take_room_from_a_full_core_only_as_they_store_events

- name: 'An erasure reaches a dropped alarm on hold'
  patches:
    - file: src/Mis.Core/Erasures/HeldQuotes.cs
      find: 'held.UnionWith(batches);'
      replace: 'held.IntersectWith(batches);'
  test: HeldErasureTests.The_cores_refuse_events_that_a_dropped_alarm_on_hold_quotes

- name: 'A hold on the arrival of a late alarm does not cover it'
  patches:
    - file: src/Replicated/Erasures/HeldAlarms.cs
      find: 'lateSeconds > 0 ?'
      replace: 'lateSeconds < 0 ?'
  test: HeldErasureTests.A_hold_covers_a_late_alarm_from_when_its_events_arrived

- name: 'A hold omits an erasure that is only hidden'
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: 'one.Tenant == tenant && !IsDone(state, one)'
      replace: 'one.Tenant == tenant && one.Batches.Count > 0'
  test: HeldErasureTests.A_hold_names_the_erasures_that_are_under_way_and_no_finished_one

- name: 'What expired after a hold is a loss'
  patches:
    - file: src/Mis.Core/Cold/Adoption/ColdAdopter.cs
      find: 'await fill(all, positions.Expired, cancel);'
      replace: ''
  test: ColdAdopterTests.What_has_expired_after_a_hold_is_no_loss_and_hides_no_held_event

- name: 'A hold of the provider fills the disk (R19)'
  patches:
    - file: src/Archive/Retention.cs
      find: 'space.Room < space.TotalBytes / DiskShares'
      replace: 'space.Room < space.TotalBytes / -DiskShares'
  test: HoleTests.Held_files_beyond_the_limit_of_the_default_tenant_are_full_before_the_disk_is

- name: 'A full provider stops a shared stream (R19)'
  patches:
    - file: src/Mis.Core/Host/FullTenants.cs
      find: ' && Domain.Nodes[edge].Serves.Count == 0'
      replace: ''
  test: TenantEdgeTests.A_full_default_tenant_stops_an_edge_of_the_provider_unless_that_serves_others

- name: A hold within a hole keeps no object that the catalogs lack
  patches:
    - file: src/Archive/Holds/HolePeriods.cs
      find: 'holds.Where(hold => !(hold.Until <= since))'
      replace: 'holds.Where(hold => previous is null && !(hold.Until <= since))'
  test: HoleTests.A_held_period_within_a_hole_is_needed

- name: An adoption leaves a lost object although an earlier one has its events
  patches:
    - file: src/Archive/ColdTier.cs
      find: 'damaged.Hash == entry.Hash ||'
      replace: 'damaged.Hash != entry.Hash ||'
  test: ColdLossTests.An_object_with_the_same_events_in_other_blocks_takes_the_place_of_a_lost_one
