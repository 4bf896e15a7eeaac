# Defects in the replicated query tokens.

- name: A revoked token stays
  patches:
    - file: src/Replicated/Tokens/TokensHandler.cs
      find: '.Where(one => one.Name != request.Name)'
      replace: ''
  test: TokenTests.A_token_survives_a_restart_and_ends_by_expiry_or_revocation

- name: A change of tokens keeps the version
  patches:
    - file: src/Replicated/Tokens/TokensHandler.cs
      find: 'version + 1'
      replace: 'version'
  test: TokenTests.A_token_survives_a_restart_and_ends_by_expiry_or_revocation

- name: An expired token is valid
  patches:
    - file: src/Replicated/Tokens/AgreedTokens.cs
      find: ' && !token.IsExpiredAt(now)'
      replace: ''
  test: TokenTests.A_token_survives_a_restart_and_ends_by_expiry_or_revocation

- name: Two tokens have one name
  patches:
    - file: src/Replicated/Tokens/TokensHandler.cs
      find: 'if (exists)'
      replace: 'if (all.Count < 0)'
  test: TokenTests.Invalid_changes_are_rejected

- name: Two tokens have one secret
  patches:
    - file: src/Replicated/Tokens/TokensHandler.cs
      find: 'one.Sha256 == token.Sha256'
      replace: 'false'
  test: TokenTests.Invalid_changes_are_rejected

- name: An unknown token is revoked
  patches:
    - file: src/Replicated/Tokens/TokensHandler.cs
      find: 'exists ? null'
      replace: 'all.Count > 0 ? null'
  test: TokenTests.Invalid_changes_are_rejected

- name: An expired token is created
  patches:
    - file: src/Replicated/Tokens/TokensHandler.cs
      find: 'context.Time / 100'
      replace: '0'
  test: TokenTests.Invalid_changes_are_rejected

- name: A token has an unknown channel
  patches:
    - file: src/Replicated/Tokens/TokensHandler.cs
      find: 'domain.Channels.Select(known => known.Name)'
      replace: 'token.Channels'
  test: TokenTests.Invalid_changes_are_rejected

- name: Tokens exceed their limit
  patches:
    - file: src/Replicated/Tokens/TokensHandler.cs
      find: 'all.Count >='
      replace: 'all.Count >'
  test: TokenTests.Their_number_is_bounded

- name: Level 2 stores tokens
  patches:
    - file: src/Replicated/Tokens/ReplicatedTokens.cs
      find: 'Feature.Tokens'
      replace: 'Feature.Audit'
  test: TokenTests.Level_2_has_neither_the_decision_nor_the_state

- name: A token gets the right to read alarms at a released level
  patches:
    - file: src/Replicated/Tokens/TokensHandler.cs
      find: 'domain.Has(Feature.AlarmTokens)'
      replace: 'true'
  test: TokenTests.Only_level_4_stores_the_right_to_read_alarms
