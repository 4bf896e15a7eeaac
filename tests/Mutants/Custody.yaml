# Defects in the rules of key custody, and in the decision that deals the threshold RSA key.

- name: A change of custodians opens no round (S1)
  patches:
    - file: src/Vault/Custody/CustodyBook.cs
      find: '?.IsFor(domain) == false'
      replace: '?.Id < 0'
  test: CustodyTests.The_key_survives_growth_and_shrinking

- name: A late join keeps the dealings (S2)
  patches:
    - file: src/Vault/Custody/RoundRules.cs
      find: 'Retry(round, [])'
      replace: 'round'
  test: CustodyTests.A_late_custodian_takes_the_place_of_one_that_falls_silent

- name: A dealer deals twice (S3)
  patches:
    - file: src/Vault/Custody/RoundRules.cs
      find: 'All(other => other.Dealer != dealer)'
      replace: 'Count >= 0'
  test: CustodyTests.A_dealer_can_deal_only_its_own_share_and_only_once

- name: A dealer reshares another secret (S4)
  patches:
    - file: src/Vault/Custody/RoundRules.cs
      find: 'state.Key is { } key && !'
      replace: 'state.Key is { Round.Id: 0 } key && !'
  test: CustodyTests.A_dealer_can_deal_only_its_own_share_and_only_once

- name: A dealer copies an ephemeral key (S4)
  patches:
    - file: src/Vault/Sharing/Dealings.cs
      find: 'Proofs.IsKnown(dealing.Ephemeral, ContextOf(round, dealing.Dealer))'
      replace: 'true'
  test: CustodyTests.A_dealer_can_deal_only_its_own_share_and_only_once

- name: The proof omits the sub-shares (S4)
  patches:
    - file: src/Vault/Sharing/Dealings.cs
      find: ', .. dealing.Shares]'
      replace: ']'
  test: CustodyTests.A_core_cannot_change_the_dealing_of_its_warden

- name: A complaint needs no proof (S5)
  patches:
    - file: src/Vault/Sharing/Dealings.cs
      find: '&& Proofs.IsProduct(complaint,'
      replace: '&& !Proofs.IsProduct(complaint,'
  test: CustodyTests.A_correct_dealer_cannot_be_accused

- name: A false dealer deals again (S5)
  patches:
    - file: src/Vault/Custody/RoundRules.cs
      find: '&& !state.FalseDealers.Contains(owner)'
      replace: ''
  test: CustodyTests.A_false_dealer_is_excluded
  arguments: [true]

- name: A round commits with f + 1 (S6)
  patches:
    - file: src/Vault/Custody/RoundRules.cs
      find: 'Holders.Count < QuorumOf(round)'
      replace: 'Holders.Count <= round.Faults'
  test: CustodyTests.A_late_custodian_takes_the_place_of_one_that_falls_silent

- name: An outdated confirmation counts (S6)
  patches:
    - file: src/Vault/Custody/RoundRules.cs
      find: 'attempt != state.Round!.Attempt'
      replace: 'attempt < 0'
  test: CustodyTests.A_late_custodian_takes_the_place_of_one_that_falls_silent

- name: The old share stays (S7)
  patches:
    - file: src/Vault/Custody/CustodianMachine.cs
      find: 'Secrets.Shares.Any(IsObsolete)'
      replace: 'round.Id < 0'
  test: CustodyTests.An_old_share_and_a_current_one_give_nothing

- name: The inbox key stays (S7)
  patches:
    - file: src/Vault/Custody/CustodianMachine.cs
      find: 'used.Round <= round.Id'
      replace: 'used.Round < 0'
  test: CustodyTests.An_old_share_and_a_current_one_give_nothing

- name: Repairs have no limit (S8)
  patches:
    - file: src/Vault/Custody/RoundRules.cs
      find: 'time + pause'
      replace: 'time'
  test: CustodyTests.A_custodian_causes_few_rounds_in_a_day

- name: Any point can be read (S9)
  patches:
    - file: src/Vault/Custody/CustodyBook.cs
      find: ' || !KeyWrap.IsFor(PublicKey, request.Wrap)'
      replace: ''
  test: CustodyTests.A_read_accepts_neither_a_coin_nor_a_disguised_wrap

- name: A flood evicts other readers (S9)
  patches:
    - file: src/Vault/Custody/CustodyBook.cs
      find: '.MaxBy(own => own.Count())'
      replace: '.First()'
  test: CustodyTests.A_flood_of_reads_neither_evicts_nor_delays_another_reader

- name: Answers outlive their sharing (S10)
  patches:
    - file: src/Vault/Custody/RoundRules.cs
      find: 'read with { Answers = [] }'
      replace: 'read'
  test: CustodyTests.A_read_survives_a_resharing_and_names_a_false_share

- name: Coin shares are not verified (S11)
  patches:
    - file: src/Vault/Custody/CustodyBook.cs
      find: 'if (!ThresholdCoin'
      replace: 'if (share.Index < 0 && !ThresholdCoin'
  test: CustodyTests.A_coin_does_not_depend_on_who_reveals_it

- name: A change may leave f + 1 shares (S12)
  patches:
    - file: src/Vault/Custody/HandoverRules.cs
      find: '(2 * key.Round.Faults)'
      replace: 'key.Round.Faults'
  test: CustodyTests.A_change_that_endangers_the_key_is_rejected

- name: A lost key stays in use (S13)
  patches:
    - file: src/Vault/Custody/CustodyBook.cs
      find: 'value.Key?.IsLostIn(domain) == false'
      replace: 'value.Key is not null'
  test: CustodyTests.A_recovery_keeps_the_key_while_enough_shares_remain

- name: f custodians restore a sharing (S14)
  patches:
    - file: src/Vault/Custody/HandoverRules.cs
      find: 'voters.Count <='
      replace: 'voters.Count <'
  test: CustodyTests.A_recovery_from_a_state_before_the_last_resharing_keeps_the_key

- name: A signing key replaces one that its dealer has not seen
  patches:
    - file: src/Replicated/Signing/SigningHandler.cs
      find: 'request.Replaces != '
      replace: 'request.Replaces > '
  test: SigningTests.A_key_needs_an_administrator_and_all_custodians_and_stays_in_the_ledger

- name: A signing key has any holders and threshold
  patches:
    - file: src/Replicated/Signing/SigningHandler.cs
      find: '!request.IsCurrent(domain)'
      replace: 'domain.Epoch == 0'
  test: SigningTests.A_key_needs_an_administrator_and_all_custodians_and_stays_in_the_ledger

- name: A malformed signing key is accepted
  patches:
    - file: src/Replicated/Signing/SigningHandler.cs
      find: '&& new ThresholdRsa(request).IsWellFormed'
      replace: ''
  test: SigningTests.A_key_needs_an_administrator_and_all_custodians_and_stays_in_the_ledger

- name: A signing key refers to another ledger entry
  patches:
    - file: src/Replicated/Signing/SigningHandler.cs
      find: 'ledger.Size - 1'
      replace: 'ledger.Size'
  test: SigningTests.A_key_needs_an_administrator_and_all_custodians_and_stays_in_the_ledger
