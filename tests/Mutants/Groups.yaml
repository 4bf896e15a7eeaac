# Defects in the roles from groups.

- name: A console states an unmapped group
  patches:
    - file: src/Replicated/Users/MembershipHandler.cs
      find: 'current.Groups.Select(group => group.Name)'
      replace: 'request'
  test: GroupTests.The_current_mapping_caps_the_role

- name: A membership holds at every console
  patches:
    - file: src/Replicated/Decisions/Authorizer.cs
      find: 'FindUser(decision.Signer'
      replace: 'FindUser("console1"'
  test: GroupTests.The_current_mapping_caps_the_role

- name: A new mapping revives memberships
  patches:
    - file: src/Replicated/Users/GroupsHandler.cs
      find: '.Except([request.Group])'
      replace: ''
  test: GroupTests.The_current_mapping_caps_the_role

- name: A member becomes the first administrator
  patches:
    - file: src/Replicated/Decisions/Authorizer.cs
      find: ' && groups().Version == 0'
      replace: ''
  test: GroupTests.A_group_gives_no_lasting_role_and_no_other_name

- name: A member changes the user list
  patches:
    - file: src/Replicated/Decisions/Authorizer.cs
      find: 'RoleOf(decision) is not null'
      replace: 'RoleOf(decision) is null'
  test: GroupTests.A_group_gives_no_lasting_role_and_no_other_name

- name: A console maps a group alone
  patches:
    - file: src/Replicated/Decisions/Authorizer.cs
      find: ' && decision.Approvals.Count > 0'
      replace: ''
  test: GroupTests.A_group_gives_no_lasting_role_and_no_other_name

- name: A console proposes every kind
  patches:
    - file: src/Replicated/Decisions/Authorizer.cs
      find: 'row.IsProposable && '
      replace: ''
  test: GroupTests.A_group_gives_no_lasting_role_and_no_other_name

- name: An operator states groups
  patches:
    - file: src/Replicated/Decisions/Authorizer.cs
      find: 'return isConsole ? null'
      replace: 'return row.Console ? null'
  test: GroupTests.A_group_gives_no_lasting_role_and_no_other_name

- name: A member has a listed name
  patches:
    - file: src/Replicated/Users/MembershipHandler.cs
      find: 'users.List.Find(next.User)'
      replace: 'users.List.Find(next.Console)'
  test: GroupTests.A_group_gives_no_lasting_role_and_no_other_name

- name: A member has an operator's name
  patches:
    - file: src/Replicated/Users/MembershipHandler.cs
      find: 'one.Id == next.User'
      replace: 'false'
  test: GroupTests.A_group_gives_no_lasting_role_and_no_other_name

- name: A member has any name
  patches:
    - file: src/Replicated/Users/MembershipHandler.cs
      find: 'IsName(next.User)'
      replace: 'IsName(next.Console)'
  test: GroupTests.A_group_gives_no_lasting_role_and_no_other_name

- name: A delayed sign-in undoes leaving
  patches:
    - file: src/Replicated/Users/MembershipHandler.cs
      find: 'known.Expires < next'
      replace: 'known.Expires != next'
  test: GroupTests.A_membership_survives_a_restart_and_ends_by_leaving_expiry_or_a_reset

- name: A membership never expires
  patches:
    - file: src/Replicated/Users/AgreedGroups.cs
      find: 'EndOf(member) > time'
      replace: 'true'
  test: GroupTests.A_membership_survives_a_restart_and_ends_by_leaving_expiry_or_a_reset

- name: A membership outlasts a reset of time
  patches:
    - file: src/Replicated/Users/AgreedGroups.cs
      find: 'Replace([])'
      replace: 'Replace(Current.Members)'
  test: GroupTests.A_membership_survives_a_restart_and_ends_by_leaving_expiry_or_a_reset

- name: Members exceed their limit
  patches:
    - file: src/Replicated/Users/MembershipHandler.cs
      find: ') < most'
      replace: ') <= most'
  test: GroupTests.Groups_and_members_are_checked_and_bounded

- name: One console uses up the members of all
  patches:
    - file: src/Replicated/Users/MembershipHandler.cs
      find: 'one.Console == next.Console'
      replace: 'true'
  test: GroupTests.Groups_and_members_are_checked_and_bounded

- name: Level 2 stores groups
  patches:
    - file: src/Replicated/Users/ReplicatedUsers.cs
      find: 'Feature.Groups'
      replace: 'Feature.Audit'
  test: GroupTests.Level_2_has_no_groups
