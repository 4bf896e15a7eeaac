# Defects in searches of several domains.

- name: A domain without a result is not reported
  patches:
    - file: src/Client/Federation/FederatedSearch.cs
      find: 'one is { HasFailed: true, Answer.IsInvalid: false }'
      replace: 'one is { HasFailed: true, Answer.IsInvalid: true }'
  test: FaultyDomainTests.An_absent_domain_is_a_gap_of_every_search

- name: A subsearch accepts a missing domain
  patches:
    - file: src/Client/Search/SubsearchRun.cs
      find: 'answer.Missing is [var missing, ..]'
      replace: 'answer.Missing is [var missing, _, ..]'
  test: FaultyDomainTests.An_absent_domain_is_a_gap_of_every_search

- name: Forwarded events are counted in both domains
  patches:
    - file: src/Client/Federation/CopyFinder.cs
      find: 'upper.Copies = copies;'
      replace: 'upper.Copies = [];'
  test: FaultyDomainTests.Forwarded_events_count_only_in_the_domain_that_had_them_first

- name: Domains at different levels are merged
  patches:
    - file: src/Client/Federation/FederatedSearch.cs
      find: 'lowest.State.Level == highest.State.Level'
      replace: 'lowest.State.Level <= highest.State.Level'
  test: FaultyDomainTests.Different_feature_levels_are_refused

- name: The rows of all domains have the same places
  patches:
    - file: src/Query/Search/DomainMark.cs
      find: '(long)Number << 55'
      replace: '(long)Number >> 55'
  test: MergedResultTests.Equal_events_in_two_domains_are_each_listed_once
  arguments: ['sort user.name', 7]

- name: Rows are merged in the order of arrival
  patches:
    - file: src/Client/Federation/ShareMerge.cs
      find: '!isByTime && !plan.GroupsFirst'
      replace: '!isByTime && plan.GroupsFirst'
  test: MergedResultTests.Stages_that_need_the_order_of_arrival_are_refused
