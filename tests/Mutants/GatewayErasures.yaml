# Defects in erasures at gateways (F14).

- name: One core can erase at a gateway (F14)
  patches:
    - file: src/Outputs/Gateway/ErasureWatch.cs
      find: 'vote == digest) < domain.Quorums.OneCorrect'
      replace: 'vote == digest) < domain.Quorums.Faults'
  test: ErasureWatchTests.One_core_cannot_erase_anything

- name: One core permits a gateway to send (F14)
  patches:
    - file: src/Outputs/Gateway/ErasureWatch.cs
      find: '.ElementAt(domain.Quorums.Faults)'
      replace: '.First()'
  test: ErasureWatchTests.Nothing_may_be_sent_until_f_plus_1_cores_have_recently_said_that_nothing_is_erased

- name: A gateway confirms what it has only received (F14)
  patches:
    - file: src/Outputs/Gateway/ErasureWatch.cs
      find: '_received, _applied);'
      replace: '_received, _received);'
  test: ErasureWatchTests.An_erasure_comes_before_any_sending_and_is_confirmed_only_when_the_files_are_rewritten

- name: Lagging cores bring erased events back to a gateway (F14)
  patches:
    - file: src/Outputs/Gateway/ErasureWatch.cs
      find: '_known.GetValueOrDefault(core) >= _begun'
      replace: '_known.GetValueOrDefault(core) >= 0'
  test: ErasureWatchTests.Cores_that_lag_behind_an_erasure_cannot_attest_items

- name: A core takes a query for a confirmation (F14)
  patches:
    - file: src/Mis.Core/Erasures/Copies/GatewayErasures.cs
      find: '_confirmed[from] = query.Erased;'
      replace: '_confirmed[from] = query.After;'
  test: GatewayErasureTests.An_erasure_waits_until_the_gateway_has_confirmed_it

- name: The gateway of a tenant gets the erasures of others (F14)
  patches:
    - file: src/Mis.Core/Erasures/Copies/GatewayErasures.cs
      find: ' && (owner == 0 || owner == leaf.Tenant)'
      replace: ' && owner >= 0'
  test: GatewayErasureTests.The_gateway_of_a_tenant_neither_gets_nor_delays_the_erasures_of_others

- name: A gateway repeats an applied erasure at each start (F14)
  patches:
    - file: src/Outputs/Gateway/ErasureWatch.cs
      find: '(_pending, _begun, _lastTaken) = ([], _received, _lastPending);'
      replace: '(_pending, _begun, _lastTaken) = ([], _received, _begun < 0 ? _lastPending : default);'
  test: ErasureWatchTests.A_restart_or_an_epoch_confirms_an_unfinished_erasure_without_repeating_it

- name: A gateway skips other redactions with the same entry (F14)
  patches:
    - file: src/Outputs/Gateway/ErasureWatch.cs
      find: 'AppliedRedaction.Of(page) == _skipUpTo'
      replace: 'page.Entry == _skipUpTo.Entry'
  test: ErasureWatchTests.Nothing_is_skipped_in_a_ledger_that_lacks_the_applied_redaction
