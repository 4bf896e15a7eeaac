# Defects of the cold tier (G11), and of the rules by which signatures vouch for cold objects. Tests kill those that few seeds
# reach, or that make a seed run without end.

- name: An upload is not read back
  patches:
    - file: src/Archive/Cold/ColdWriter.cs
      find: 'await FindDamageAsync(entry, ColdDepth.Whole, now, cancel)) is null'
      replace: 'await FindDamageAsync(entry, ColdDepth.Table, now, cancel)) is null'
  scenario: ColdStore
  replicas: 4
  violates: [CopyKept]
  seed: 10003

- name: A copy is dropped before its upload
  patches:
    - file: src/Archive/ColdTier.cs
      find: '!_files.Cold.Uncovered(file.Blocks).Any() && '
      replace: ''
  scenario: ColdStore
  replicas: 4
  violates: [CopyKept]
  seed: 10006

- name: A valid tag is trusted without the hash
  patches:
    - file: src/Archive/Cold/ColdKey.cs
      find: 'hash is null || Convert'
      replace: 'plain is not null || Convert'
  scenario: ColdStore
  replicas: 4
  violates: [NothingForged, CopyKept]
  seed: 10006

- name: An ignored lock goes unnoticed
  patches:
    - file: src/Archive/Cold/ColdWriter.cs
      find: 'IsLocked(await Store.LockAsync(entry.Name, entry.Version, until, cancel))'
      replace: 'await Store.LockAsync(entry.Name, entry.Version, until, cancel) is not null'
  test: ColdTierTests.Nothing_is_dropped_while_the_store_fails
  arguments: [has ignored the lock]

- name: An object is deleted once any core no longer needs it
  patches:
    - file: src/Archive/Holds/StoreNeeds.cs
      find: '_starts.Exists('
      replace: '_starts.TrueForAll('
  scenario: ColdStore
  replicas: 4
  violates: [ObjectKept]
  seed: 10006

- name: A sweep ignores the retention of a channel
  patches:
    - file: src/Archive/Holds/StoreNeeds.cs
      find: 'core.ByTag[tag].DefaultIfEmpty(core.Others).Min()'
      replace: 'core.Others'
  scenario: ColdStore
  replicas: 4
  violates: [ObjectKept]
  seed: 10006

- name: A core does not need all that it lists
  patches:
    - file: src/Archive/ColdTier.cs
      find: 'ColdObject.TimeOf(page.Oldest))'
      replace: 'ColdObject.TimeOf(page.Oldest)).Take(0)'
  scenario: ColdStore
  replicas: 4
  violates: [ObjectKept]
  seed: 10014

- name: An undeletable object ends the sweep
  patches:
    - file: src/Archive/Cold/ColdWriter.cs
      find: 'await Store.FindAsync($"{prefix}probe", null, cancel);'
      replace: 'throw;'
  scenario: ColdStore
  replicas: 4
  violates: [ExpiredDeleted]
  seed: 10015

- name: The catalog expires by the wall clock
  patches:
    - file: src/Archive/ColdHistory.cs
      find: 'retention.Cutoff(now, retention.DaysOf(channel))'
      replace: 'now.AddDays(-retention.DaysOf(channel))'
  scenario: ColdStore
  replicas: 4
  violates: [Searchable, Recovered, Restored]
  seed: 10023

- name: A new core expires the objects that it adopts by its wall clock
  patches:
    - file: src/Archive/ColdHistory.cs
      find: '.Where(retention.MayExpire)'
      replace: ''
  test: NewArchiveClockTests.Adopted_objects_expire_only_when_it_has_run_for_their_retention

- name: A new core expires the events that it copies by its wall clock
  patches:
    - file: src/Archive/Retention.cs
      find: '.Where(files => MayExpire(files.Key))'
      replace: ''
  test: NewArchiveClockTests.Copied_events_stay

- name: The catalog never expires
  patches:
    - file: src/Archive/ColdHistory.cs
      find: 'if (old is null) return true;'
      replace: 'if (old?.Last is null or > 0) return true;'
  scenario: ColdStore
  replicas: 4
  violates: [ExpiredDeleted]
  seed: 10014

- name: The scrub reads no object
  patches:
    - file: src/Archive/ColdTier.cs
      find: 'Wait(_writer.FindDamageAsync(_scrubbing.Current, ColdDepth.Sample, now, cancel))'
      replace: 'default(string)'
  scenario: ColdStore
  replicas: 4
  violates: [Scrubbed]
  seed: 10000

- name: The catalog is compared with the store only daily
  patches:
    - file: src/Archive/Losses/CatalogComparison.cs
      find: 'TimeSpan.FromHours(1)'
      replace: 'TimeSpan.FromDays(1)'
  scenario: ColdStore
  replicas: 4
  violates: [LossReported]
  seed: 10001

- name: The comparison ignores lengths
  patches:
    - file: src/Archive/Losses/CatalogComparison.cs
      find: 'if (stored.Length != entry.Length) return DamageKind.Unreadable;'
      replace: ''
  scenario: ColdStore
  replicas: 4
  violates: [LossReported]
  seed: 10000

- name: A restart forgets the damage
  patches:
    - file: src/Archive/ColdTier.cs
      find: 'Damages.Marks.Save();'
      replace: ''
  test: ColdLossTests.A_loss_is_found_within_an_hour_outlasts_a_restart_and_clears_when_the_object_is_back

- name: A search skips a lost object that is not written off
  patches:
    - file: src/Archive/ArchiveView.cs
      find: 'block.IsDamaged) && WriteOffs.Covers(block);'
      replace: 'block.IsDamaged);'
  scenario: ColdStore
  replicas: 4
  violates: [CompleteResults]
  seed: 10003

- name: An upload is not signed
  patches:
    - file: src/Archive/ColdTier.cs
      find: 'Signatures.Store(entry, now, cancel);'
      replace: ''
  scenario: ColdStore
  replicas: 4
  violates: [Restored]
  seed: 10001

- name: The catalog of one core is adopted
  patches:
    - file: src/Mis.Core/Cold/ColdPeers.cs
      find: '_votes.GroupItems(lists, entry => entry.Unplaced())'
      replace: 'new Votes(0).GroupItems(lists, entry => entry.Unplaced())'
  scenario: ColdStore
  replicas: 4
  violates: [NothingForged]
  seed: 10001

- name: A sweep does not wait for a core that is down
  patches:
    - file: src/Mis.Core/Cold/ColdPeers.cs
      find: 'ErrorsIn(replies) is { Length: > 0 } errors'
      replace: 'ErrorsIn(replies) is { Length: > 9_999 } errors'
  scenario: ColdStore
  replicas: 4
  violates: [ObjectKept]
  seed: 10003

- name: A restore adopts another timeline
  patches:
    - file: src/Mis.Core/Cold/Adoption/NewerObjects.cs
      find: 'one.Standing == ColdStanding.Vouched'
      replace: 'one.Standing != ColdStanding.Unvouched'
  scenario: ColdStore
  replicas: 4
  violates: [NothingForged]
  seed: 10000

- name: An adoption accepts what too few cores have signed
  patches:
    - file: src/Mis.Core/Cold/Adoption/ColdAdopter.cs
      find: 'judgment is null || judgment.Standing == ColdStanding.Unvouched'
      replace: 'judgment is null'
  scenario: ColdStore
  replicas: 4
  violates: [NothingForged]
  seed: 10003

- name: A copy is dropped without reading its object again
  patches:
    - file: src/Archive/ColdTier.cs
      find: '.Where(entry => !_verified.ContainsKey(entry))'
      replace: '.Take(0)'
  test: ColdTierTests.An_object_that_is_lost_after_its_upload_is_replaced_before_the_local_copy_goes

- name: An object is adopted although the archive has its positions
  patches:
    - file: src/Archive/ColdHistory.cs
      find: ' || Has(entry.Channel)) return false;'
      replace: ') return false;'
  test: ColdTierTests.An_object_is_not_adopted_where_the_archive_has_events

- name: A damaged object is not looked for in the store
  patches:
    - file: src/Archive/ColdTier.cs
      find: ': Wait(_writer.LocateAsync(entry, ColdDepth.Whole, now, cancel));'
      replace: ': null;'
  test: ColdTierTests.A_lost_object_is_replaced_with_another_copy_in_the_store

- name: A write-off hides an object that is back
  patches:
    - file: src/Archive/ArchiveView.cs
      find: '(block.File is ColdFile cold ? cold.IsLost : block.IsDamaged) && '
      replace: ''
  test: ColdLossTests.What_is_unreadable_of_a_written_off_object_is_skipped_until_it_can_be_read_again
  arguments: [false]

- name: A restore does not record the hole at the end of a channel
  patches:
    - file: src/Archive/Cold/Adoption/RestorePlan.cs
      find: 'if (next <= LastPosition) yield'
      replace: 'if (next == 0) yield'
  test: ColdInventoryTests.A_restore_plan_takes_what_ends_after_the_backup_and_finds_the_holes_of_each_channel

- name: An upload has only the names that a faulty core can take
  patches:
    - file: src/Archive/Cold/Stores/CopyNumbers.cs
      find: '.Append(own)'
      replace: ''
  test: ColdInventoryTests.The_last_name_of_one_object_does_not_reveal_that_of_the_next

- name: A restore adopts what too few cores have signed
  patches:
    - file: src/Mis.Core/Cold/Adoption/NewerObjects.cs
      find: 'one.Standing == ColdStanding.Vouched'
      replace: 'one.Standing != ColdStanding.Abandoned'
  test: ColdTimelineTests.A_restore_adopts_what_is_vouched_for_and_names_all_other_newer_events

- name: A core is replaced by one that keeps less
  patches:
    - file: src/Domain/Archives/ReplacementRule.cs
      find: 'if (successor is not null && Shortfall'
      replace: 'if (successor is { Core: "" } && Shortfall'
  test: ReplacementRuleTests.A_successor_must_keep_as_much

- name: A liar's claim lets a second core go while the first cannot fill its gap
  patches:
    - file: src/Domain/Archives/ReplacementRule.cs
      find: 'covering <= 2 * faults'
      replace: 'covering <= faults'
  test: ReplacementRuleTests.A_gap_that_the_others_do_not_fill_makes_their_claims_doubtful

- name: f cores vouch for an object
  patches:
    - file: src/Mis.Core/Cold/Adoption/ColdTimeline.cs
      find: 'Count(epoch.Keys.Contains) > epoch.Faults'
      replace: 'Count(epoch.Keys.Contains) >= epoch.Faults'
  test: ColdTimelineTests.Enough_cores_of_one_epoch_vouch_for_its_positions

- name: One core vouches twice
  patches:
    - file: src/Mis.Core/Cold/Adoption/ColdTimeline.cs
      find: '.Distinct().Count('
      replace: '.Count('
  test: ColdTimelineTests.Enough_cores_of_one_epoch_vouch_for_its_positions

- name: Retired cores vouch for later positions
  patches:
    - file: src/Mis.Core/Cold/Adoption/ColdTimeline.cs
      find: 'entry.Last <= epoch.LastPosition && '
      replace: ''
  test: ColdTimelineTests.Enough_cores_of_one_epoch_vouch_for_its_positions

- name: An abandoned timeline is adopted
  patches:
    - file: src/Mis.Core/Cold/Adoption/ColdTimeline.cs
      find: 'alike.Where(Has).ToList()'
      replace: 'alike.ToList()'
  test: ColdTimelineTests.Enough_cores_of_one_epoch_vouch_for_its_positions

- name: Signatures of another domain count
  patches:
    - file: src/Mis.Core/Cold/Adoption/ColdTimeline.cs
      find: 'signature.Domain == Domain && '
      replace: ''
  test: ColdTimelineTests.A_signature_counts_only_for_its_domain_entry_and_origin

- name: Signatures of objects are not verified
  patches:
    - file: src/Mis.Core/Cold/Adoption/ColdTimeline.cs
      find: ' && ColdSigning.IsValid(signature)'
      replace: ''
  test: ColdTimelineTests.A_signature_counts_only_for_its_domain_entry_and_origin

- name: Objects stay open when a core is replaced
  patches:
    - file: src/Archive/EventArchive.cs
      find: '_requestedEnd = position;'
      replace: '_requestedEnd = null;'
  test: ReplacedCoreTests.Two_cores_sign_each_position_alike

- name: A write-off of the end of a lost object hides all of its loss
  patches:
    - file: src/Archive/Cold/WriteOffSet.cs
      find: 'where entry.First < run.First'
      replace: 'where entry.First > run.First'
  test: ColdLossTests.An_object_of_which_only_the_end_is_written_off_stays_lost
