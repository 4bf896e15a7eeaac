# Defects that delete events within their retention (G11), and defects in the rule that a description must state which archived
# events it gives up.

- name: The archive evicts for free space (G11)
  patches:
    - file: src/Archive/Retention.cs
      find: 'if (bytes <= limitBytes) break;'
      replace: 'if (bytes <= limitBytes && options.Space().Room >= 0) break;'
  scenario: Retention
  replicas: 4
  violates: [Keeping]
  seed: 0

- name: The archive expires by the wall clock (G11)
  patches:
    - file: src/Archive/Retention.cs
      find: '_clock.Cutoff(now, TimeSpan.FromDays(days));'
      replace: 'now.AddDays(-days);'
  scenario: Retention
  replicas: 4
  violates: [Keeping]
  seed: 0

- name: A shortening need not be stated
  patches:
    - file: src/Domain/ArchiveShortening.cs
      find: 'losses.SequenceEqual(next.ArchiveShortened)'
      replace: 'losses.Count >= 0'
  test: ArchiveShorteningTests.Only_a_stated_shortening_is_accepted

- name: The section is removed silently
  patches:
    - file: src/Domain/ArchiveShortening.cs
      find: '["the section archive is removed"]'
      replace: '[]'
  test: ArchiveShorteningTests.The_section_cannot_be_removed_silently

- name: The cold store is removed silently
  patches:
    - file: src/Domain/ArchiveShortening.cs
      find: '[.. lines, "the cold store is removed"]'
      replace: 'lines'
  test: ArchiveShorteningTests.A_cold_store_cannot_be_removed_or_moved_silently

- name: The cold store is moved silently
  patches:
    - file: src/Domain/ArchiveShortening.cs
      find: 'store.Location() != next.Location()'
      replace: 'store.Url.Length == 0'
  test: ArchiveShorteningTests.A_cold_store_cannot_be_removed_or_moved_silently

- name: A key is dropped silently
  patches:
    - file: src/Domain/ArchiveShortening.cs
      find: 'Except(next.AllKeys())'
      replace: 'Except(store.AllKeys())'
  test: ArchiveShorteningTests.A_key_cannot_be_dropped_silently

- name: A stale node.yaml shortens the retention of the domain
  patches:
    - file: src/Domain/Nodes/ArchiveSettings.cs
      find: 'Days = Math.Max(ownDays, domain.Days),'
      replace: 'Days = HasOwnDays ? Days : domain.Days,'
  test: ArchiveShorteningTests.A_stale_node_file_shortens_nothing

- name: History that has expired on the other cores counts as lost
  patches:
    - file: src/Mis.Core/Keeping/TenantArchive.cs
      find: 'gap.Last > expired.LastOf('
      replace: 'gap.Last >= expired.LastOf('
  test: ArchiveKeeperTests.A_gap_is_no_loss_once_enough_cores_say_that_it_has_expired

- name: One core passes a loss off as expired
  patches:
    - file: src/Client/Losses/ExpiredHistory.cs
      find: 'votes.Highest('
      replace: '(votes with { Faults = 0 }).Highest('
  test: ArchiveKeeperTests.A_gap_is_no_loss_once_enough_cores_say_that_it_has_expired

- name: A core reports its own gap as expired
  patches:
    - file: src/Archive/ArchiveLosses.cs
      find: 'gap.First <= end && gap.Last >= end'
      replace: 'gap.First <= end && gap.Last > end'
  test: ColdLossTests.A_core_vouches_only_for_expiry_and_still_does_after_its_retention_is_raised

- name: A core reports evicted events as expired
  patches:
    - file: src/Archive/ArchiveLosses.cs
      find: 'evicted >= last'
      replace: 'evicted > last'
  test: ColdLossTests.What_a_size_limit_has_deleted_has_not_expired
