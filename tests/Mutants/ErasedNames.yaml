# Defects of the erasure of names in alarms and audit records.

- name: Named alarms keep their values
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: '.Clear(quotes.Alarms)'
      replace: '.Clear(quotes.Alarms.Take(0))'
  test: NamedQuoteTests.A_named_alarm_loses_its_values_in_the_state_and_the_ledger_after_the_last_batch

- name: An alarm on hold loses its values
  patches:
    - file: src/Replicated/Erasures/QuoteEraser.cs
      find: 'if (_held.Contains(revisions[^1]))'
      replace: 'if (!_held.Contains(revisions[^1]))'
  test: NamedQuoteTests.An_alarm_on_hold_keeps_its_values

- name: Audit records on hold are erased
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: 'records.Any(one => one.IsHeldBy(hold))'
      replace: 'records.Any(one => !one.IsHeldBy(hold))'
  test: NamedQuoteTests.A_hold_protects_the_audit_records_of_its_period_only

- name: A tenant names any number of records
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: '<= MaxQuotesPerTenant'
      replace: '<= MaxQuotes'
  test: NamedQuoteTests.Unfinished_erasures_name_a_bounded_number_of_records

- name: A core believes the time of a named record
  patches:
    - file: src/Mis.Core/Ledgers/TenantRecords.cs
      find: '== named.Second'
      replace: '>= named.Second'
  test: NamedQuoteTests.The_cores_erase_no_entry_of_another_kind_tenant_or_time

- name: A core erases another tenant's record
  patches:
    - file: src/Mis.Core/Ledgers/TenantRecords.cs
      find: ': record.FindTenant()) == tenant'
      replace: ': record.FindTenant()) is not null'
  test: NamedQuoteTests.The_cores_erase_no_entry_of_another_kind_tenant_or_time

- name: An alarm keeps a name from a lookup
  patches:
    - file: src/Replicated/Erasures/QuoteEraser.cs
      find: '{ Lookups.IsEmpty: false }'
      replace: '{ Lookups.IsEmpty: true }'
  test: ScheduleErasureTests.An_alarm_loses_a_name_from_a_lookup_and_its_rule_waits_for_the_new_table

- name: Rules read a table with erased rows
  patches:
    - file: src/Replicated/Erasures/QuoteEraser.cs
      find: 'if (_erasesNames) Remove'
      replace: 'if (!_erasesNames) Remove'
  test: ScheduleErasureTests.An_alarm_loses_a_name_from_a_lookup_and_its_rule_waits_for_the_new_table

- name: A late audit record keeps its query
  patches:
    - file: src/Replicated/Audit/AuditFiling.cs
      find: '> ErasedQuotes.AuditDelay'
      replace: '> TimeSpan.MaxValue'
  test: NamedQuoteTests.A_record_that_has_missed_an_erasure_loses_its_query

- name: A late audit record outlives its tenant
  patches:
    - file: src/Replicated/Audit/AuditFiling.cs
      find: 'isHeld ? record'
      replace: '!isHeld ? record'
  test: AuditTrailTests.A_record_that_arrives_after_the_removal_of_its_tenant_keeps_no_name
