# Defects in the rules of recovery.

- name: A missed slot is skipped (W1)
  patches:
    - file: src/Contracts/Renewals/RenewalRules.cs
      find: 'isScheduled = now >='
      replace: 'isScheduled = now =='
  test: RenewalTests.A_slot_is_used_once_or_made_up

- name: One accuser is a detection (W2)
  patches:
    - file: src/Replicated/Renewals/AgreedRenewals.cs
      find: '!fault.IsProved || '
      replace: ''
  test: RenewalTests.Detections_renew_twice_per_period

- name: A suspicion lasts (W3)
  patches:
    - file: src/Contracts/Renewals/RenewalRules.cs
      find: 'Settings.Slot * 2'
      replace: 'Settings.Slot * 200'
  test: RenewalTests.Suspicions_expire

- name: A suspicion renews at once (W4)
  patches:
    - file: src/Contracts/Renewals/RenewalRules.cs
      find: ' && IsReserveFree(now)'
      replace: ''
  test: RenewalTests.Suspicions_use_only_the_reserve

- name: A request is never used up (W5)
  patches:
    - file: src/Replicated/Renewals/AgreedRenewals.cs
      find: 'Requested = null, '
      replace: ''
  test: RenewalTests.With_k_0_only_an_administrator_renews

- name: Requests have no limit (W5)
  patches:
    - file: src/Replicated/Renewals/AgreedRenewals.cs
      find: 'isLimited || '
      replace: ''
  test: RenewalTests.Requests_are_limited_per_core_and_period
  arguments: [3, true]

- name: k + 1 cores are away (W6)
  patches:
    - file: src/Contracts/Renewals/RenewalRules.cs
      find: 'away.Count >='
      replace: 'away.Count >'
  test: RenewalTests.A_core_is_away_until_its_warden_reports

- name: Failed renewals do not count (W7)
  patches:
    - file: src/Contracts/Renewals/RenewalRules.cs
      find: 'missing.Count <'
      replace: 'missing.Count <='
  test: RenewalTests.An_expired_grant_counts_against_f

- name: A permit outlives its grant (W8)
  patches:
    - file: src/Domain/Changes/Renewal.cs
      find: '{deadline.UtcTicks}'
      replace: ''
  test: RenewalTests.Permits_are_bound_to_their_grant

- name: One core permits twice (W9)
  patches:
    - file: src/Domain/Changes/Renewal.cs
      find: '.DistinctBy(permit => permit.Operator)'
      replace: ''
  test: RenewalTests.Permits_are_bound_to_their_grant

- name: Any change passes (W9)
  patches:
    - file: src/Domain/Changes/Renewal.cs
      find: '|| DomainText.Of(next) !='
      replace: '|| "" =='
  test: RenewalTests.A_warden_changes_only_the_keys_of_its_core

- name: A renewal ends with old keys (W10)
  patches:
    - file: src/Replicated/Renewals/AgreedRenewals.cs
      find: '{ NewEpoch: not null }'
      replace: '{ }'
  test: RenewalTests.A_core_is_away_until_its_warden_reports

- name: The alarm is raised only once (W11)
  patches:
    - file: src/Replicated/Renewals/AgreedRenewals.cs
      find: ', Alarmed = false'
      replace: ''
  test: RenewalTests.An_overdue_renewal_raises_one_alarm

- name: An administrator counts renewals (W12)
  patches:
    - file: src/Domain/Changes/NextDomain.cs
      find: 'next.ConsecutiveRenewals > 0'
      replace: 'next.ConsecutiveRenewals > 9'
  test: RenewalTests.A_proposal_outlasts_any_renewals_but_no_other_change

- name: A carried proposal is replayed (W12)
  patches:
    - file: src/Domain/Changes/SignedText.cs
      find: '!domain.HasOnlyRenewalsSince(original.Epoch)'
      replace: 'original.Epoch == 0'
  test: RenewalTests.A_proposed_description_is_carried_once_and_unchanged

- name: Carrying changes a proposal (W12)
  patches:
    - file: src/Domain/Changes/SignedText.cs
      find: ' ?? CarriedProposal.Verify(domain, this, original)'
      replace: ''
  test: RenewalTests.A_proposed_description_is_carried_once_and_unchanged
