# Defects of the erasure of events.

- name: One vote settles a batch
  patches:
    - file: src/Replicated/Erasures/RedactionRound.cs
      find: 'own.Digest) >= quorums.OneCorrect'
      replace: 'own.Digest) >= 1'
  test: AgreedErasureTests.A_redaction_needs_equal_votes_of_two_cores_also_across_a_restart

- name: Unequal votes on a batch add up
  patches:
    - file: src/Replicated/Erasures/RedactionRound.cs
      find: 'one.Digest == own.Digest'
      replace: 'one.Finding == own.Finding'
  test: AgreedErasureTests.A_redaction_needs_equal_votes_of_two_cores_also_across_a_restart

- name: A core votes twice on a batch
  patches:
    - file: src/Replicated/Erasures/RedactionRound.cs
      find: 'one.Batch == key && one.Core == core'
      replace: 'one.Batch == key && one.Core == ""'
  test: AgreedErasureTests.A_redaction_needs_equal_votes_of_two_cores_also_across_a_restart

- name: Votes erase more than the decision names
  patches:
    - file: src/Replicated/Erasures/RedactionRound.cs
      find: 'redaction.Indexes.SequenceEqual(events.Indexes)'
      replace: 'redaction.Indexes.Length > 0'
  test: AgreedErasureTests.Votes_erase_only_what_the_decision_names

- name: Two cores make a batch unprovable
  patches:
    - file: src/Replicated/Erasures/RedactionRound.cs
      find: 'unable >= quorums.Replicas - quorums.Faults'
      replace: 'unable >= quorums.OneCorrect'
  test: AgreedErasureTests.A_redaction_without_a_digest_needs_three_cores_without_the_seal

- name: Holds are checked only against the times that the signer claims
  patches:
    - file: src/Replicated/Erasures/RedactionRound.cs
      find: 'vote.First, vote.Last);'
      replace: 'events.Second, events.Second);'
  test: AgreedErasureTests.A_hold_stops_the_decision_and_one_that_lies_about_the_time

- name: An erasure of held events is admitted
  patches:
    - file: src/Replicated/Erasures/ErasureHandler.cs
      find: 'holds.Check(channel, last, last)'
      replace: 'holds.Check(channel, last - first, 0)'
  test: AgreedErasureTests.A_hold_stops_the_decision_and_one_that_lies_about_the_time

- name: An erasure names future positions
  patches:
    - file: src/Replicated/Erasures/ErasureHandler.cs
      find: 'batch.Position > position()'
      replace: 'batch.Position > position() + 10_000'
  test: AgreedErasureTests.Future_positions_open_batches_and_earlier_levels_are_rejected

- name: Two erasures are open in one batch
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: 'positions.Contains(batch.Position)'
      replace: 'positions.Contains(batch.Position + 1)'
  test: AgreedErasureTests.Future_positions_open_batches_and_earlier_levels_are_rejected

- name: A core reports the deletion of another
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: 'progress.Core == post.Node.Id && '
      replace: ''
  test: AgreedErasureTests.It_is_done_only_when_each_core_has_reported_its_own_deletion

- name: A core reports a deletion in advance
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: 'progress.Hidden <= (_ledger.LastRedaction ?? 0)'
      replace: 'progress.Hidden >= 0'
  test: AgreedErasureTests.It_is_done_only_when_each_core_has_reported_its_own_deletion

- name: An erasure is done when one core is
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: '_domain.Replicas.Min('
      replace: '_domain.Replicas.Max('
  test: AgreedErasureTests.It_is_done_only_when_each_core_has_reported_its_own_deletion

- name: One core erases an entry of the ledger
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: 'votes.Value >= _domain.Quorums.OneCorrect'
      replace: 'votes.Value >= 1'
  test: AgreedErasureTests.An_entry_that_quotes_the_events_is_erased_when_two_cores_name_it

- name: An alarm keeps its erased events
  patches:
    - file: src/Replicated/Erasures/QuoteEraser.cs
      find: 'one.Without(IsErased, keepsAddresses)'
      replace: 'one.Without(_ => false, keepsAddresses)'
  test: AgreedErasureTests.An_alarm_loses_its_erased_events_and_is_deleted_with_the_last

- name: The rules keep erased events
  patches:
    - file: src/Replicated/Erasures/QuoteEraser.cs
      find: '_correlation.Erase(IsErased,'
      replace: '_correlation.Erase(_ => false,'
  test: AgreedErasureTests.The_rules_forget_erased_events

- name: A redaction vouches for a corrupt copy
  patches:
    - file: src/Mis.Core/Erasures/BatchVoter.cs
      find: '!current.Matches(content))'
      replace: 'content.Events == 0)'
  test: AgreedErasureTests.A_core_does_not_vouch_for_a_copy_that_contradicts_the_seal

- name: A tenant erases the events of another
  patches:
    - file: src/Mis.Core/Erasures/BatchVoter.cs
      find: 'item.Tenant != tenant'
      replace: 'item.Tenant == ""'
  test: AgreedErasureTests.Events_of_another_tenant_or_channel_or_beyond_the_batch_are_refused

- name: A redaction keeps the old salt
  patches:
    - file: src/Ledger/Redactions/Redaction.cs
      find: 'Salt = seed.AsMemory(0, Body.SaltLength)'
      replace: 'Salt = current.Salt[..Math.Min(seed.Length, Body.SaltLength)]'
  test: AgreedErasureTests.The_remaining_events_get_a_new_salt_and_digest_with_each_erasure

- name: A redaction is forgotten before it is done
  patches:
    - file: src/Mis.Core/Erasures/RedactionExpiry.cs
      find: 'redaction.Leaf <= done'
      replace: 'redaction.Leaf <= done + 1'
  test: AgreedErasureTests.A_redaction_leaves_the_lookup_once_it_is_done_and_its_batch_has_expired

- name: A redaction is forgotten while the archive has its batch
  patches:
    - file: src/Mis.Core/Erasures/RedactionExpiry.cs
      find: 'redaction.Position < FirstNeededOf'
      replace: 'redaction.Position <= FirstNeededOf'
  test: AgreedErasureTests.A_redaction_leaves_the_lookup_once_it_is_done_and_its_batch_has_expired

- name: The first state is dropped before the other cores have begun
  patches:
    - file: src/Reb/Protocols/Order/EpochBoundary.cs
      find: 'start.Offer.Chain == _core.Agreed.Chain'
      replace: 'start.Offer.Chain == default'
  test: BareStartTests.The_only_core_with_the_first_state_keeps_it_until_the_new_cores_have_begun

- name: One peer chooses the checkpoint after a bare start
  patches:
    - file: src/Reb/Protocols/Order/CheckpointTransfer.cs
      find: '!CheckpointNumber.IsBetweenEpochs(offer.Seq) && who.Count >= _domain.Quorums.OneCorrect'
      replace: '!CheckpointNumber.IsBetweenEpochs(offer.Seq) && who.Count >= 1'
  test: BareStartTests.A_core_that_was_down_begins_with_a_later_checkpoint_that_two_peers_offer

- name: A core with the whole first state offers no bare start
  patches:
    - file: src/Reb/Protocols/Order/OrderCheckpoints.cs
      find: 'return store.OffersFrom(BareKey, 0);'
      replace: 'return [];'
  test: MixedStartTests.It_joins_while_a_third_core_is_down

- name: A restored spool repeats what the cores have forgotten
  patches:
    - file: src/Reb/Source/DeliveredQuery.cs
      find: 'seq <= LastRestored'
      replace: 'seq < LastRestored'
  test: RestoredSpoolTests.A_backup_repeats_no_batch_that_the_cores_have_delivered_and_forgotten

- name: Any old spool drops what the cores have forgotten
  patches:
    - file: src/Reb/Source/IncarnationEnd.cs
      find: 'isRestored ? hold.NewestAtOpen : 0'
      replace: 'hold.NewestAtOpen'
  test: RestoredSpoolTests.A_backup_repeats_no_batch_that_the_cores_have_delivered_and_forgotten

- name: A recovery shows withheld events again
  patches:
    - file: src/Archive/ArchiveErasures.cs
      find: 'Withheld.Between(0, position)'
      replace: 'Withheld.Between(0, 0)'
  test: FileErasureTests.Withheld_events_stay_hidden_and_counted_until_they_are_erased

- name: The digests of erased names are short
  patches:
    - file: src/Cep/Incidents/ErasedTraces.cs
      find: 'ReadUInt64LittleEndian('
      replace: 'ReadUInt16LittleEndian('
  test: ErasedQuoteTests.The_vote_on_a_batch_with_the_most_links_fits_in_a_post_and_recognizes_them

- name: An erasure erases the entries of another tenant's alarm with the same ID
  patches:
    - file: src/Mis.Core/Erasures/QuoteSweep.cs
      find: 'alarms.Contains((tenant, id))'
      replace: 'alarms.Any(one => one.Id == id)'
  test: ErasedQuoteTests.The_alarm_of_another_tenant_with_the_same_ID_stays_whole

- name: A vote has more digests than a post can take
  patches:
    - file: src/Cep/Incidents/TraceCollector.cs
      find: '<= ErasedTraces.MaxDigests'
      replace: '<= 10 * ErasedTraces.MaxDigests'
  test: ErasedQuoteTests.The_vote_on_a_batch_with_the_most_links_fits_in_a_post_and_recognizes_them

- name: An erasure takes the links of others from the same time
  patches:
    - file: src/Cep/Incidents/ErasedTraces.cs
      find: 'Has(OfLink("", link.Address))'
      replace: 'Digests.Length > 0'
  test: ErasedQuoteTests.Only_the_links_that_the_events_have_supplied_go

- name: An erasure takes an equal link from another time
  patches:
    - file: src/Cep/Incidents/ErasedTraces.cs
      find: 'time >= First && time <= Last'
      replace: 'time >= First'
  test: ErasedQuoteTests.A_link_stays_unless_its_own_event_is_erased_whatever_the_clock_of_the_edge

- name: A link from an edge whose clock is ahead stays
  patches:
    - file: src/Cep/Incidents/TraceCollector.cs
      find: 'Math.Min(_first, agreedTime)'
      replace: 'Math.Min(_first, long.MaxValue - agreedTime)'
  test: ErasedQuoteTests.A_link_stays_unless_its_own_event_is_erased_whatever_the_clock_of_the_edge

- name: A vote at feature level 4 has the own time of an event
  patches:
    - file: src/Cep/Incidents/TraceCollector.cs
      find: 'CountsByArrival ? arrival'
      replace: '!CountsByArrival ? arrival'
  test: HeldErasureTests.The_traces_of_a_late_event_begin_at_its_own_time_only_where_the_rules_use_that

- name: One core chooses the traces of erased events
  patches:
    - file: src/Replicated/Erasures/RedactionRound.cs
      find: '{vote.Traces} '
      replace: ''
  test: ErasedQuoteTests.A_vote_with_other_traces_does_not_count

- name: An erasure changes an alarm on hold
  patches:
    - file: src/Replicated/Erasures/HeldAlarms.cs
      find: 'finder.HasEvent(revisions) || finder.HasLink(revisions)'
      replace: 'finder.HasEvent(revisions) && finder.HasLink(revisions)'
  test: ErasedQuoteTests.A_hold_on_an_alarm_protects_its_earlier_lease_and_events

- name: An alarm keeps the name of an erased event that it omits
  patches:
    - file: src/Replicated/Erasures/QuoteFinder.cs
      find: 'one.EventsOmitted == 0'
      replace: 'one.EventsOmitted >= 0'
  test: ErasedQuoteTests.An_alarm_loses_the_name_of_an_event_that_it_omits

- name: An output gets the key in a later revision
  patches:
    - file: src/Mis.Core/Feeds/OutputEntries.cs
      find: 'listsErased || losses.Exists('
      replace: 'listsErased && losses.Exists('
  test: ErasedQuoteTests.An_output_gets_no_revision_with_the_key_and_other_alarms_unchanged

- name: An erasure strips unrelated alarms in a lagging output
  patches:
    - file: src/Mis.Core/Feeds/OutputEntries.cs
      find: 'losses.Count == 0'
      replace: 'losses.Count < 0'
  test: ErasedQuoteTests.Only_the_links_that_the_events_have_supplied_go

- name: One closed archive delays the scheduled searches of all tenants
  patches:
    - file: src/Mis.Core/Ledgers/KnownRedactions.cs
      find: '!hidden.Except.Contains(tenant.Number)'
      replace: 'hidden.Except.Count == 0'
  test: ErasedQuoteTests.An_archive_that_is_not_open_delays_only_the_searches_of_its_tenant

- name: A tenant is not told that a core waits
  patches:
    - file: src/Contracts/Erasures/ErasureApi.cs
      find: 'core.Deleted >= marks.Max()'
      replace: 'core.Deleted >= 0'
  test: ErasedQuoteTests.A_tenant_learns_that_a_core_waits_but_not_for_whom

- name: Entries that no output needs fill the backlog
  patches:
    - file: src/Mis.Core/Feeds/BacklogCopy.cs
      find: 'hasOwner && outputs.IsNeeded('
      replace: '!hasOwner || outputs.IsNeeded('
  test: BacklogTests.An_output_gets_the_same_after_each_purge_and_other_entries_take_no_room

- name: An erasure cuts the feed of all tenants
  patches:
    - file: src/Mis.Core/Feeds/BacklogCopy.cs
      find: 'position >= _recent.First &&'
      replace: 'position > _recent.Last &&'
  test: BacklogTests.Readers_keep_the_newest_entries_within_the_same_bound_after_each_purge

- name: Each purge carries more entries than the one before
  patches:
    - file: src/Mis.Core/Feeds/RecentEntries.cs
      find: 'feed.Backlog.SizeOf(position)'
      replace: '0'
  test: BacklogTests.Readers_keep_the_newest_entries_within_the_same_bound_after_each_purge

- name: A purge keeps entries that may quote the erased events
  patches:
    - file: src/Mis.Core/Feeds/BacklogCopy.cs
      find: 'isNeeded ? found.Entry'
      replace: 'isNeeded || position > 0 ? found.Entry'
  test: BacklogTests.Only_the_erasing_tenant_loses_its_other_entries_and_a_new_output_gets_the_rest

- name: The emptied entries of one tenant are a gap for the outputs of another
  patches:
    - file: src/Mis.Core/Feeds/OutputSession.cs
      find: 'emptied.Head.Tenant == Definition.Tenant.Number'
      replace: 'emptied.Head.Tenant > 0'
  test: BacklogTests.Only_the_erasing_tenant_loses_its_other_entries_and_a_new_output_gets_the_rest

- name: A purge keeps the newest entries of a removed tenant
  patches:
    - file: src/Mis.Core/Feeds/BacklogCopy.cs
      find: 'hasOwner ? Carry('
      replace: 'hasOwner || position > 0 ? Carry('
  test: BacklogTests.A_removed_tenant_leaves_nothing_and_no_gap_for_others

- name: A later output silently misses what the backlog has skipped
  patches:
    - file: src/Mis.Core/Feeds/OutputSession.cs
      find: '!run.Readers.Contains(Reader)'
      replace: 'run.Readers.Length == 0'
  test: BacklogTests.What_was_skipped_is_a_gap_for_a_later_output

- name: A full copy of the backlog stays full
  patches:
    - file: src/Mis.Core/Feeds/BacklogCopy.cs
      find: 'record.Last <= unneeded'
      replace: 'record.Last <= unneeded && _bytes < 0'
  test: BacklogTests.A_full_copy_goes_on_when_the_output_has_received_enough

- name: A tenant's output delays the erasure of another
  patches:
    - file: src/Mis.Core/Feeds/BacklogCopy.cs
      find: '_erasing.All('
      replace: '_erasing.Any('
  test: BacklogTests.A_tenants_output_delays_only_its_own_erasures_and_takes_no_room_from_others

- name: An output that is cut off silently misses the rest
  patches:
    - file: src/Mis.Core/Feeds/BacklogCopy.cs
      find: '!_shares.CutOff.Contains(reader)'
      replace: 'reader >= 0'
  test: BacklogTests.A_tenants_output_delays_only_its_own_erasures_and_takes_no_room_from_others

- name: A tenant's erasure cuts off an output of the provider
  patches:
    - file: src/Mis.Core/Feeds/BacklogCopy.cs
      find: 'owner.IsDefault || '
      replace: ''
  test: BacklogTests.A_full_copy_goes_on_when_the_output_has_received_enough

- name: A part of a copy hides the earlier backlog
  patches:
    - file: src/Mis.Core/Feeds/OutputBacklog.cs
      find: 'found.OrderBy(one => one.First).ThenByDescending('
      replace: 'found.OrderByDescending(one => one.Address.FileIndex).ThenByDescending('
  test: BacklogTests.A_crash_during_a_copy_leaves_the_earlier_backlog
