# Defects in approval rules and proposals.

- name: An analyst counts as an administrator
  patches:
    - file: src/Domain/ApprovalRules.cs
      find: 'signers.Where(one => one.Role == OperatorRole.Admin)'
      replace: 'signers'
  test: ApprovalTests.A_rule_counts_distinct_administrators_and_their_organizations
  arguments: [admins, 'guest+ann', needs_approval]

- name: One organization counts twice
  patches:
    - file: src/Domain/ApprovalRules.cs
      find: '.OfType<string>().Distinct()'
      replace: '.OfType<string>()'
  test: ApprovalTests.A_rule_counts_distinct_administrators_and_their_organizations
  arguments: [organizations, 'ann+al', needs_approval]

- name: One administrator removes a rule
  patches:
    - file: src/Domain/ApprovalRules.cs
      find: '? Kinds : names'
      replace: '? ["domain"] : names'
  test: ApprovalTests.The_current_rule_judges_its_own_change_and_a_recovery

- name: A reaction bypasses the rule for commands
  patches:
    - file: src/Domain/DecisionKinds.cs
      find: 'null, Analyst, Console: true, Approvals: ["rules", "contexts", "commands"]'
      replace: 'null, Analyst, Console: true, Approvals: ["rules"]'
  test: ApprovalTests.A_rule_covers_its_kind_and_the_kinds_that_could_bypass_it
  arguments: [commands, rules, needs_approval]

- name: A decision without an expiry needs no approval
  patches:
    - file: src/Domain/Changes/ApprovalSignatures.cs
      find: ' : Check(signers)'
      replace: ' : null'
  test: ApprovalTests.A_rule_covers_its_kind_and_the_kinds_that_could_bypass_it
  arguments: [users, people, needs_approval]

- name: An approval is not bound to its proposal
  patches:
    - file: src/Domain/Changes/ApprovalSignatures.cs
      find: '{id}\n{digest}'
      replace: '{id}'
  test: ApprovalTests.An_approval_is_valid_for_one_proposal_only

- name: A proposal is valid for any time
  patches:
    - file: src/Domain/Changes/ApprovalSignatures.cs
      find: 'FromHours(domain.Approvals.ValidHours)'
      replace: 'FromDays(999)'
  test: ApprovalTests.The_expiry_is_signed_and_limited

- name: The expiry is not signed
  patches:
    - file: src/Domain/Changes/SignedText.cs
      find: '{Format(end)}\n{TextSha256}'
      replace: '{TextSha256}'
  test: ApprovalTests.The_expiry_is_signed_and_limited

- name: Approvals change the digest
  patches:
    - file: src/Domain/Changes/SignedText.cs
      find: 'GetBytes(WithOwnSignature())'
      replace: 'GetBytes(ToString())'
  test: ApprovalTests.The_digest_does_not_depend_on_the_approvals

- name: Operators share a key
  patches:
    - file: src/Domain/DomainReader.cs
      find: 'key.Equals(other.Key)'
      replace: 'other.Id == id'
  test: ApprovalTests.Two_operators_cannot_share_a_key

- name: A receipt is dropped while its proposal is valid
  patches:
    - file: src/Replicated/Decisions/ReceiptLog.cs
      find: '(decision.Expires ?? decision.Time)'
      replace: 'decision.Time'
  test: ProposalTests.A_proposal_is_applied_days_later_and_only_once_whoever_approved_it

- name: A proposal lasts ten minutes
  patches:
    - file: src/Replicated/Decisions/ReceiptLog.cs
      find: 'CheckAge(context, maxAge)'
      replace: 'CheckAge(context, Receipt.Validity)'
  test: ProposalTests.A_proposal_is_applied_days_later_and_only_once_whoever_approved_it

- name: A proposal never expires
  patches:
    - file: src/Replicated/Decisions/ReceiptLog.cs
      find: 'context.Time > context.Decision.ExpiresAt'
      replace: 'context.Time < 0'
  test: ProposalTests.An_expired_proposal_is_rejected
  arguments: [alarms]

- name: An expired description ends the epoch
  patches:
    - file: src/Reb.Protocol/Order/AgreedOrder.cs
      find: ' && (value.Request.ExpiresByClocks ? clocks : Time) <= value.Request.Expires'
      replace: ''
  test: AgreedOrderTests.An_expired_request_does_not_end_the_epoch
  arguments: [1, false]
