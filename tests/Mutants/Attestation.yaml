# One defect for each of the rules AT1 to AT14.

- name: A core attests itself (AT1)
  patches:
    - file: src/Replicated/Attestations/AgreedAttestations.cs
      find: '!post.IsFromWarden'
      replace: 'time < 0'
  test: AttestationTests.A_core_cannot_attest_itself

- name: A malformed attestation is admitted (AT2)
  patches:
    - file: src/Replicated/Attestations/AgreedAttestations.cs
      find: 'Rejection.Invalid("the attestation is malformed")'
      replace: 'null'
  test: AttestationTests.Malformed_attestations_are_rejected

- name: An attestation is recorded twice (AT3)
  patches:
    - file: src/Replicated/Attestations/AgreedAttestations.cs
      find: 'account?.Latest.Attestation == attestation'
      replace: 'time < 0'
  test: AttestationTests.Each_change_is_one_entry_also_across_epochs

- name: Attestations have no quota (AT4)
  patches:
    - file: src/Replicated/Attestations/AgreedAttestations.cs
      find: 'time) + Cost'
      replace: 'time)'
  test: AttestationTests.The_quota_survives_an_epoch_and_refills

- name: An attestation outlives its warden (AT5)
  patches:
    - file: src/Replicated/Attestations/AgreedAttestations.cs
      find: ' && node.AttesterId == account.Warden'
      replace: ''
  test: AttestationTests.A_replaced_warden_leaves_nothing_behind

- name: A core announces its own start (AT6)
  patches:
    - file: src/Replicated/Attestations/AgreedStarts.cs
      find: '!post.IsFromWarden'
      replace: 'time < 0'
  test: AgreedStartsTests.Only_a_warden_announces_starts_and_only_well_formed_ones

- name: A node is watched before its warden has run (AT7)
  patches:
    - file: src/Replicated/Attestations/AgreedStarts.cs
      find: '?? account?.Ids?.Length > 0'
      replace: '?? true'
  test: AgreedStartsTests.The_setting_decides_whether_a_node_is_watched_before_and_after_an_announcement

- name: The statement of a lagging core counts (AT8)
  patches:
    - file: src/Replicated/Attestations/AgreedStarts.cs
      find: ' || statement != standing.Statement'
      replace: ''
  test: AgreedStartsTests.A_statement_from_before_an_announcement_raises_no_alarm

- name: The grace period runs while the cores cannot order (AT9)
  patches:
    - file: src/Reb.Protocol/Presence/StartWatch.cs
      find: 'hasPeriodEnded && height > _height'
      replace: 'hasPeriodEnded'
  test: StartWatchTests.Time_without_cuts_does_not_count

- name: A closed link is forgotten (AT10)
  patches:
    - file: src/Reb.Protocol/Presence/StartWatch.cs
      find: '!(one.OutlastsLink || one.Start == Linked)'
      replace: 'one.Start != Linked'
  test: StartWatchTests.A_brief_link_counts_although_the_real_node_has_replaced_it

- name: A lasting bypass raises alarms all the time (AT11)
  patches:
    - file: src/Replicated/Attestations/AgreedStarts.cs
      find: 'QuietUntil = time + Day'
      replace: 'QuietUntil = time'
  test: AgreedStartsTests.The_next_alarm_needs_another_day_or_another_start_by_the_warden

- name: A restore brings old announcements back (AT12)
  patches:
    - file: src/Replicated/Attestations/AgreedStarts.cs
      find: 'IsRolledBack ? AfterRollback(node) : AccountOf(node)'
      replace: 'AccountOf(node)'
  test: AgreedStartsTests.After_a_restore_a_node_is_watched_only_once_its_warden_has_announced_again

- name: A bypass is forgotten after its alarm (AT13)
  patches:
    - file: src/Replicated/Attestations/AgreedStarts.cs
      find: ', IsBypassed = true }'
      replace: ' }'
  test: AgreedStartsTests.A_node_counts_as_bypassed_until_its_warden_announces_another_start

- name: A start by the warden does not end a bypass (AT13)
  patches:
    - file: src/Replicated/Attestations/AgreedStarts.cs
      find: ', IsBypassed = false }'
      replace: ' }'
  test: AgreedStartsTests.A_node_counts_as_bypassed_until_its_warden_announces_another_start

- name: A restore ends a bypass (AT13)
  patches:
    - file: src/Replicated/Attestations/AgreedStarts.cs
      find: ', IsBypassed = IsBypassed(node)'
      replace: ''
  test: AgreedStartsTests.A_restore_does_not_end_a_bypass

- name: A bypass counts although nothing can end it (AT13)
  patches:
    - file: src/Replicated/Attestations/AgreedStarts.cs
      find: '(domain.RequiresAttestation ?? account.Ids is not "")'
      replace: 'account.Alarms >= 0'
  test: AgreedStartsTests.A_bypass_does_not_count_once_the_warden_need_not_announce_starts

- name: A start that fails ends a bypass (AT14)
  patches:
    - file: src/Mis.Core/Attestations/BypassProtocol.cs
      find: 'accused == start'
      replace: 'accused != start'
  scenario: BypassedWarden
  replicas: 4
  violates: [BypassLasts]
  seed: 2

- name: A start warden can post on the topics of a full warden
  patches:
    - file: src/Domain/Changes/Post.cs
      find: 'StartWardenTopics.Contains(topic)'
      replace: 'StartWardenTopics.Length > 0'
  test: AgreedStartsTests.A_start_warden_can_post_only_about_starts

- name: A released feature level knows start wardens
  patches:
    - file: src/Domain/DomainReader.cs
      find: 'hasStartWardens = Feature.AttestedStarts.IsAt(level)'
      replace: 'hasStartWardens = level > 0'
  test: FoundingTests.Below_level_4_a_start_warden_is_an_unknown_key_as_in_the_releases
