# Defects in the rights of tokens, and in their idempotency keys.

- name: A token decides outside its scopes
  patches:
    - file: src/Replicated/Tokens/TokenRights.cs
      find: '!token.Has(scope)'
      replace: 'scope is ""'
  test: TokenScopeTests.Each_scope_allows_only_its_own_decisions

- name: A token decides every kind
  patches:
    - file: src/Replicated/Tokens/TokenRights.cs
      find: '!row.IsForTokens'
      replace: 'row.Name is ""'
  test: TokenScopeTests.Each_scope_allows_only_its_own_decisions

- name: A token keeps alarms closed
  patches:
    - file: src/Replicated/Tokens/TokenRights.cs
      find: 'AlarmAction { Until: not null } => null,'
      replace: ''
  test: TokenScopeTests.Each_scope_allows_only_its_own_decisions

- name: A token replaces a list
  patches:
    - file: src/Replicated/Tokens/TokenRights.cs
      find: '{ IsMerge: true } edit'
      replace: 'edit'
  test: TokenScopeTests.Each_scope_allows_only_its_own_decisions

- name: A scope for one list covers all
  patches:
    - file: src/Contracts/Tokens/TokenScopes.cs
      find: 'list is [] || list.SequenceEqual(wantedList)'
      replace: 'list.Length + wantedList.Length >= 0'
  test: TokenScopeTests.Each_scope_allows_only_its_own_decisions

- name: A token that may propose blocks orders them
  patches:
    - file: src/Contracts/Tokens/TokenScopes.cs
      find: 'token.Has(BlocksWrite) ?'
      replace: 'token.Has(BlocksPropose) ?'
  test: TokenScopeTests.Only_blocks_write_orders_and_lifts_blocks_or_edits_a_list_that_blocks

- name: A token ends any command
  patches:
    - file: src/Replicated/Tokens/TokenRights.cs
      find: 'is null or CommandVerb.Deny'
      replace: 'is not CommandVerb.Policy'
  test: TokenScopeTests.Only_blocks_write_orders_and_lifts_blocks_or_edits_a_list_that_blocks

- name: An expired token decides
  patches:
    - file: src/Replicated/Tokens/TokenRights.cs
      find: 'context.Time / 100'
      replace: '0'
  test: TokenScopeTests.An_expired_or_revoked_token_and_that_of_another_tenant_decide_nothing

- name: A token of the provider decides in a tenant
  patches:
    - file: src/Replicated/Decisions/Authorizer.cs
      find: 'OwnNameOf(client, name) is { } own ? Tokens()'
      replace: '(OwnNameOf(client, name) ?? name) is { } own ? Tokens()'
  test: TokenScopeTests.An_expired_or_revoked_token_and_that_of_another_tenant_decide_nothing

- name: A retry is applied again
  patches:
    - file: src/Replicated/Tokens/TokenRights.cs
      find: 'requests.Find(key, context.Time / Second) is null'
      replace: 'key is not ""'
  test: TokenScopeTests.A_key_counts_once_for_a_day_also_after_a_restart

- name: Idempotency keys never expire
  patches:
    - file: src/Replicated/Tokens/AgreedRequests.cs
      find: '< TokenRequestRecord.Lifetime'
      replace: '< long.MaxValue'
  test: TokenScopeTests.A_key_counts_once_for_a_day_also_after_a_restart

- name: A busy token displaces the keys of others
  patches:
    - file: src/Replicated/Tokens/AgreedRequests.cs
      find: 'all.MaxBy('
      replace: 'all.MinBy('
  test: TokenScopeTests.A_busy_token_displaces_only_its_own_keys

- name: A token uses up the receipts of its console
  patches:
    - file: src/Replicated/Decisions/ReceiptLog.cs
      find: '? 2 : 1'
      replace: '? 1 : 1'
  test: TokenScopeTests.Tokens_leave_half_of_the_receipts_of_their_console

- name: A merge repeats a revision
  patches:
    - file: src/Replicated/Intel/IntelHandler.cs
      find: 'request.IsMerge ? edit.Replaces : ""'
      replace: '""'
  test: TokenScopeTests.Edits_for_any_revision_add_up_and_keep_the_expiry

- name: A merge removes the expiry of a list
  patches:
    - file: src/Replicated/Intel/IntelHandler.cs
      find: 'Expires = list.Expires, '
      replace: ''
  test: TokenScopeTests.Edits_for_any_revision_add_up_and_keep_the_expiry

- name: Level 4 merges edits of a list
  patches:
    - file: src/Replicated/Intel/ReplicatedIntel.cs
      find: 'Feature.TokenScopes'
      replace: 'Feature.Intel'
  test: TokenScopeTests.Scopes_are_checked_and_level_4_has_none

- name: Level 4 stores scopes
  patches:
    - file: src/Replicated/Tokens/TokensHandler.cs
      find: 'Feature.TokenScopes'
      replace: 'Feature.Tokens'
  test: TokenScopeTests.Scopes_are_checked_and_level_4_has_none

- name: The console of an administrator approves for its tokens
  patches:
    - file: src/Domain/Changes/ApprovalSignatures.cs
      find: 'decision.IsOfToken() ? [] : [proposer]'
      replace: '[proposer]'
  test: TokenScopeTests.An_administrator_signs_for_a_token_without_approving
  arguments: [Admin, commands, needs_approval]

- name: An analyst signs for a token
  patches:
    - file: src/Domain/Changes/TokenSigner.cs
      find: ' && signer.SignsForTokens()'
      replace: ''
  test: TokenScopeTests.An_administrator_signs_for_a_token_without_approving
  arguments: [Analyst, alarms, forbidden]
