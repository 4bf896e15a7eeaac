# One defect for each rule of resilient storage.

- name: 'E1: a period is shortened'
  patches:
    - file: src/Replicated/Evidence/EvidenceHandler.cs
      find: 'until > record.Info.Until'
      replace: 'until != record.Info.Until'
  test: AgreedEvidenceTests.Keeping_again_extends_a_record_until_the_alarm_changes

- name: 'E2: a record has no secret'
  patches:
    - file: src/Replicated/Evidence/AgreedEvidence.cs
      find: 'ledger.NextSecret()'
      replace: 'new byte[32]'
  test: AgreedEvidenceTests.Keeping_again_extends_a_record_until_the_alarm_changes

- name: 'E3: f + 1 cores leave out events'
  patches:
    - file: src/Replicated/Evidence/AgreedEvidence.cs
      find: 'manifest.Missing == 0'
      replace: 'manifest.Missing >= 0'
  test: AgreedEvidenceTests.Two_cores_cannot_leave_out_events_that_the_others_have

- name: 'E4: f + 1 cores start the timeout'
  patches:
    - file: src/Replicated/Evidence/AgreedEvidence.cs
      find: 'Count >= _table.SafeHolders'
      replace: 'Count >= _table.Head.Needed'
  test: AgreedEvidenceTests.Without_agreement_in_a_minute_the_alarms_are_kept_alone

- name: 'E5: f + 1 pieces are safe'
  patches:
    - file: src/Replicated/Evidence/EvidenceTable.cs
      find: '>= SafeHolders'
      replace: '>= Head.Needed'
  test: AgreedEvidenceTests.A_record_is_sealed_by_two_cores_and_safe_on_three

- name: 'E5: a record without its key is safe'
  patches:
    - file: src/Replicated/Evidence/EvidenceQueries.cs
      find: ' || custody.IsForLostKey(header.WrapBytes())'
      replace: ''
  test: AgreedEvidenceTests.A_record_whose_key_is_lost_or_replaced_is_listed_as_unreadable

- name: 'E6: a renewed core still holds its pieces'
  patches:
    - file: src/Replicated/Evidence/EvidenceTable.cs
      find: 'node.Since != core.Since'
      replace: 'node.Since < core.Since'
  test: AgreedEvidenceTests.New_keys_and_a_new_f_void_what_cores_held

- name: 'E7: a read permits everybody'
  patches:
    - file: src/Replicated/Evidence/EvidenceQueries.cs
      find: 'read.Reader == reader && '
      replace: ''
  test: AgreedEvidenceTests.A_read_permits_one_reader_one_record_for_a_while

- name: 'E8: rules fill the store'
  patches:
    - file: src/Replicated/Evidence/EvidenceUsage.cs
      find: 'limits.Rules,'
      replace: 'limits.Store,'
  test: AgreedEvidenceTests.A_flood_is_counted_and_leaves_room_for_operators

- name: 'E9: later revisions are not kept'
  patches:
    - file: src/Replicated/Evidence/RuleKeeper.cs
      find: 'var quiet ='
      replace: 'if (!isFirst) return; var quiet ='
  test: AgreedEvidenceTests.A_rule_keeps_a_settled_alarm_and_later_revisions_in_another_record

- name: 'E10: one administrator releases early'
  patches:
    - file: src/Replicated/Decisions/EarlyRelease.cs
      find: 'Admins: >= 2'
      replace: 'Admins: >= 1'
  test: AgreedEvidenceTests.An_early_release_needs_a_rule_of_two_administrators

- name: 'E11: pieces of a leaving core count'
  patches:
    - file: src/Replicated/Evidence/EvidenceQueries.cs
      find: '!cores.Contains(holder)'
      replace: 'true'
  test: AgreedEvidenceTests.New_keys_and_a_new_f_void_what_cores_held

- name: 'E13: a tenant uses the records of another'
  patches:
    - file: src/Replicated/Evidence/EvidenceTable.cs
      find: ' && record.Info.ListedIn() == tenant.Name'
      replace: ''
  test: TenantEvidenceTests.A_rule_keeps_all_events_of_its_alarm_in_a_record_that_only_its_tenant_can_use

- name: 'E13: a tenant extends the record of another'
  patches:
    - file: src/Replicated/Evidence/EvidenceHandler.cs
      find: ' && one.Info.Tenant == StoredRecord.TenantOf(tenant)'
      replace: ''
  test: TenantEvidenceTests.Alarms_with_the_same_ID_in_two_tenants_get_a_record_each

- name: 'E13: tenants share the quota of a rule'
  patches:
    - file: src/Replicated/Evidence/EvidenceUsage.cs
      find: '((tenant, owner), isRule'
      replace: '((null, owner), isRule'
  test: TenantEvidenceTests.A_flood_uses_up_only_the_quota_of_its_tenant_which_cannot_raise_it

- name: 'E13: an inherited record escapes its hold'
  patches:
    - file: src/Replicated/Evidence/RetentionHandler.cs
      find: 'record.IsInherited is true'
      replace: 'record.IsInherited is false'
  test: TenantEvidenceTests.A_hold_stops_the_release_in_its_tenant_also_after_the_provider_has_inherited_the_record
