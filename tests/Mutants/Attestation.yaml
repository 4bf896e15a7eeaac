# One defect for each of the rules AT1 to AT5.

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
      find: ' && WardenOf(node) == account.Warden'
      replace: ''
  test: AttestationTests.A_replaced_warden_leaves_nothing_behind
