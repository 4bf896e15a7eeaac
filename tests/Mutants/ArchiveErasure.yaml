# Defects of the erasure of events in archives, the cold tier and copies.

- name: A search reads the erased rows of a segment
  patches:
    - file: src/Archive/Search/TableScan.cs
      find: 'if (Erased is not null) RemoveErased(places!, Erased);'
      replace: 'if (Erased is { IsEmpty: true }) RemoveErased(places!, Erased);'
  test: FileErasureTests.Every_search_gives_the_same_bytes_before_and_after_the_rewrite

- name: A count comes from the head of a block with erased events
  patches:
    - file: src/Archive/Search/BlockCounter.cs
      find: 'if (block.Erased is not null) return Scan(block, cancel);'
      replace: ''
  test: FileErasureTests.Every_search_gives_the_same_bytes_before_and_after_the_rewrite

- name: A member searches a block with erased events
  patches:
    - file: src/Archive/Search/RemoteScan.cs
      find: ', Erased: null }'
      replace: ' }'
  test: FileErasureTests.Members_hide_the_events_and_delete_their_files_when_they_are_available

- name: A block stays clean after a further erasure
  patches:
    - file: src/Archive/Erasing/KnownErasures.cs
      find: 'mark.Fingerprint == erased.FingerprintOf(first, last)'
      replace: 'mark.First == first'
  test: FileErasureTests.A_second_erasure_in_a_rewritten_block_gives_the_bytes_of_both_at_once

- name: A rewrite loses the blocks that were appended meanwhile
  patches:
    - file: src/Archive/Erasing/FileEraser.cs
      find: 'file.Blocks.Skip(blocks.Count))'
      replace: 'file.Blocks.Take(0))'
  test: FileErasureTests.Events_that_arrive_after_their_erasure_or_during_a_rewrite_are_handled

- name: An erasure outlasts the recovery of its positions
  patches:
    - file: src/Archive/EventArchive.cs
      find: 'Erasures.Rewind(position);'
      replace: ''
  test: FileErasureTests.A_recovery_frees_the_positions_behind_it

- name: The terms of erased events wait for the expiry of the index
  patches:
    - file: src/Archive/Index/IndexExpiry.cs
      find: 'if (file.Blocks.Any(block => file.Expired.Contains(block.Key) && MayHaveErased(block))) return true;'
      replace: ''
  test: FileErasureTests.The_index_loses_the_terms_and_finds_the_other_events

- name: Erased events are uploaded
  patches:
    - file: src/Archive/ColdTier.cs
      find: 'known.MayHave(known.Current, one)'
      replace: 'known.MayHave(ErasedSet.Empty, one)'
  test: ColdErasureTests.Events_are_not_uploaded_after_their_erasure_and_the_objects_equal_those_of_a_late_core

- name: An old object is deleted while another core lists it
  patches:
    - file: src/Archive/Erasing/ObsoleteObjects.cs
      find: 'is [_, ..] users'
      replace: 'is [_, _, ..] users'
  test: ColdErasureTests.Cores_build_equal_objects_and_delete_the_old_ones_when_none_needs_them

- name: An old object is deleted without a replacement
  patches:
    - file: src/Archive/Erasing/ObsoleteObjects.cs
      find: ' && catalog.RunUpTo(channel, entry.First).Last >= entry.Last'
      replace: ''
  test: ColdErasureTests.An_object_that_no_catalog_replaces_is_reported_and_stays

- name: A verified copy passes on its erased events
  patches:
    - file: src/Mis.Core/Healing/SealCheck.cs
      find: 'ByPosition(copy).Where(parts => !_eventless'
      replace: 'copy.Batches.Chunk(1).Where(parts => !_eventless'
  test: RedactedCopyTests.A_forged_event_in_the_place_of_an_erased_one_is_not_stored

- name: Any content passes for a redacted batch
  patches:
    - file: src/Mis.Core/Healing/SealCheck.cs
      find: 'current is not null && Matches(current, parts, span.Channels, allowsOthers)'
      replace: 'current is not null && (current != item || Matches(current, parts, span.Channels, allowsOthers))'
  test: RedactedCopyTests.A_copy_that_lacks_another_event_is_rejected

- name: One core's record of an erasure is enough for a restore
  patches:
    - file: src/Mis.Core/Cold/Adoption/ColdTimeline.cs
      find: 'epoch.Keys.Count(keys.Contains) > epoch.Faults'
      replace: 'epoch.Keys.Any(keys.Contains)'
  test: ColdTimelineTests.Only_an_erasure_that_enough_cores_of_one_epoch_have_signed_is_vouched_for
