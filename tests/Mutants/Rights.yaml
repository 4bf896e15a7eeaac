# Defects in the table of decision kinds and in its enforcement.

- name: A viewer changes the workspace
  patches:
    - file: src/Domain/DecisionKinds.cs
      find: 'Feature.Workspace, Analyst'
      replace: 'Feature.Workspace, Viewer'
  test: RightsTests.Every_kind_is_tried_by_every_signer
  arguments: [2]

- name: A viewer imports scans
  patches:
    - file: src/Domain/DecisionKinds.cs
      find: 'Feature.Scans, Analyst'
      replace: 'Feature.Scans, Viewer'
  test: RightsTests.Every_kind_is_tried_by_every_signer
  arguments: [2]

- name: An analyst changes the assets
  patches:
    - file: src/Domain/DecisionKinds.cs
      find: 'Feature.Assets, Administrator'
      replace: 'Feature.Assets, Analyst'
  test: RightsTests.Every_kind_is_tried_by_every_signer
  arguments: [2]

- name: An analyst erases
  patches:
    - file: src/Domain/DecisionKinds.cs
      find: 'Feature.Ledger, Administrator'
      replace: 'Feature.Ledger, Analyst'
  test: RightsTests.Every_kind_is_tried_by_every_signer
  arguments: [2]

- name: A console offers what only operators may sign
  patches:
    - file: src/Domain/DecisionKinds.cs
      find: ' && (row.Console || !isConsole)'
      replace: ''
  test: RightsTests.Every_kind_is_tried_by_every_signer
  arguments: [3]

- name: A restricted operator decides
  patches:
    - file: src/Domain/DecisionKinds.cs
      find: '{ Channels.Count: > 0 } => Viewer,'
      replace: ''
  test: RightsTests.Every_kind_is_tried_by_every_signer
  arguments: [3]

- name: An analyst ends a context
  patches:
    - file: src/Domain/DecisionKinds.cs
      find: '["end"], Operator'
      replace: '["end"], Analyst'
  test: RightsTests.Every_operation_needs_its_role

- name: An undeclared operation is allowed
  patches:
    - file: src/Domain/DecisionKindRow.cs
      find: ': new(null, '
      replace: ': new(Role, '
  test: RightsTests.Every_operation_needs_its_role

- name: A console replaces the signing key
  patches:
    - file: src/Replicated/Decisions/Authorizer.cs
      find: 'isConsole && !row.Console'
      replace: 'false'
  test: RightsTests.Every_kind_is_tried_by_every_signer
  arguments: [3]

- name: Only admission enforces the table
  patches:
    - file: src/Replicated/Decisions/DecisionDispatcher.cs
      find: '_hasRights && !isDescription'
      replace: 'false'
  test: RightsTests.Every_kind_is_tried_by_every_signer
  arguments: [3]

- name: Level 2 enforces the table
  patches:
    - file: src/Replicated/Decisions/DecisionDispatcher.cs
      find: '_hasRights && !isDescription'
      replace: '!isDescription'
  test: RightsTests.Every_kind_is_tried_by_every_signer
  arguments: [2]

- name: A console sets the quotas at level 2
  patches:
    - file: src/Domain/Changes/Level2/Level2Rights.cs
      find: 'Kind: DecisionKind.Retention'
      replace: 'Kind: "none"'
  test: RightsTests.A_console_sets_no_quota_at_any_level
  arguments: [2]

- name: Level 3 ignores unknown keys
  patches:
    - file: src/Replicated/Decisions/DecisionDispatcher.cs
      find: 'IsStrictJson = _hasRights'
      replace: 'IsStrictJson = false'
  test: RightsTests.Unknown_and_repeated_keys_are_rejected_from_level_3
  arguments: [3]

- name: Level 2 rejects unknown keys
  patches:
    - file: src/Replicated/Decisions/DecisionDispatcher.cs
      find: 'IsStrictJson = _hasRights'
      replace: 'IsStrictJson = true'
  test: RightsTests.Unknown_and_repeated_keys_are_rejected_from_level_3
  arguments: [2]

- name: The last of two keys counts
  patches:
    - file: src/Contracts/History/DecisionJson.cs
      find: 'AllowDuplicateProperties = false,'
      replace: ''
  test: RightsTests.Unknown_and_repeated_keys_are_rejected_from_level_3
  arguments: [3]

- name: Packed rules have any size
  patches:
    - file: src/Replicated/Decisions/DecisionDispatcher.cs
      find: 'checksAll ? MaxYamlValues : int.MaxValue'
      replace: 'int.MaxValue'
  test: RightsTests.Packed_rules_are_limited_when_they_are_applied
