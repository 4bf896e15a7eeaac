# Defects in the ends of accounts and tokens, and in their history.

- name: A replaced key keeps its tokens
  patches:
    - file: src/Replicated/Tokens/AgreedCreators.cs
      find: ' || KeyOf(token.Creator) != token.Key'
      replace: ''
  test: TokenCreatorTests.The_tokens_of_an_operator_end_with_its_key_and_do_not_return

- name: A demoted creator keeps tokens
  patches:
    - file: src/Replicated/Tokens/AgreedCreators.cs
      find: '!= PersonRole.Administrator'
      replace: 'is null'
  test: TokenCreatorTests.The_tokens_of_an_operator_end_with_its_key_and_do_not_return

- name: An idle domain keeps the tokens of a removed operator
  patches:
    - file: src/Replicated/Tokens/AgreedCreators.cs
      find: 'all.Exists(HasLostAccess) || '
      replace: ''
  test: TokenCreatorTests.The_tokens_of_an_operator_end_with_its_key_and_do_not_return

- name: A user of the provider keeps tokens in tenants
  patches:
    - file: src/Replicated/Tokens/AgreedCreators.cs
      find: 'WithTenants.Skip(1)'
      replace: 'WithTenants.Take(0)'
  test: TokenCreatorTests.The_agent_tokens_of_a_user_end_with_the_role_in_all_tenants_at_once

- name: Tokens are reviewed only between cuts
  patches:
    - file: src/Replicated/Decisions/DecisionDispatcher.cs
      find: 'Applied?.Invoke(time);'
      replace: ''
  test: TokenCreatorTests.The_agent_tokens_of_a_user_end_with_the_role_in_all_tenants_at_once

- name: An expired membership keeps tokens
  patches:
    - file: src/Replicated/Decisions/Authorizer.cs
      find: ' + groups().Version + '
      replace: ' + '
  test: TokenCreatorTests.The_agent_token_of_a_group_member_ends_with_the_membership

- name: Level 4 ends tokens
  patches:
    - file: src/Replicated/Tokens/ReplicatedTokens.cs
      find: 'Feature.Accounts'
      replace: 'Feature.Fleet'
  test: TokenCreatorTests.Level_4_ends_nothing_and_the_upgrade_finds_the_creators_in_the_history

- name: A name that returns is the same account
  patches:
    - file: src/Replicated/Users/AgreedAccounts.cs
      find: 'new(user.Name, after.Version, 0)'
      replace: 'new(user.Name, 0, 0)'
  test: AccountHistoryTests.An_account_and_its_role_have_the_version_that_began_them

- name: Each list promotes its administrators again
  patches:
    - file: src/Replicated/Users/AgreedAccounts.cs
      find: ' && role != user.Role'
      replace: ''
  test: AccountHistoryTests.An_account_and_its_role_have_the_version_that_began_them

- name: A tenant writes into the history of another
  patches:
    - file: src/Replicated/Users/AccountHistory.cs
      find: 'one.Id == console'
      replace: 'one.Id == named'
  test: AccountHistoryTests.An_action_is_in_the_history_of_its_tenant_and_a_tenant_cannot_name_another

- name: Level 4 accepts account actions
  patches:
    - file: src/Replicated/Users/AccountHistory.cs
      find: 'Feature.Accounts'
      replace: 'Feature.Audit'
  test: AccountHistoryTests.Only_a_team_console_claims_an_action_and_only_from_level_5

- name: Account actions displace changes of users
  patches:
    - file: src/Replicated/Decisions/DecisionHistory.cs
      find: 'AccountAction.HistoryKind,'
      replace: ''
  test: AccountHistoryTests.Many_actions_do_not_displace_a_change_of_users

- name: A request is recorded as done
  patches:
    - file: src/Replicated/Commands/CommandRequests.cs
      find: '!NeedsApproval(request, context.Decision)'
      replace: 'context.Time > 0'
  test: RequestHistoryTests.A_request_and_its_approval_have_one_ID_and_name_the_block

- name: Level 4 records requests
  patches:
    - file: src/Replicated/Commands/CommandRequests.cs
      find: 'Feature.Accounts'
      replace: 'Feature.Audit'
  test: RequestHistoryTests.Level_4_keeps_its_entries

- name: A requested context is recorded as started
  patches:
    - file: src/Replicated/Policies/ContextsHandler.cs
      find: '"context.requested"'
      replace: '"context.started"'
  test: PolicyTests.The_history_shows_the_context_of_an_analyst_as_requested_with_the_ID_of_its_command
