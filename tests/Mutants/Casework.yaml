# Defects in the cases of incidents.

- name: A note is published for each decision
  patches:
    - file: src/Replicated/Casework/CaseDesk.cs
      find: '? last : null'
      replace: '? null : null'
  test: CaseworkTests.A_note_is_recorded_once_and_names_its_ledger_entry

- name: A note names another ledger entry
  patches:
    - file: src/Replicated/Casework/CaseDesk.cs
      find: 'Size - 1'
      replace: 'Size - 2'
  test: CaseworkTests.A_note_is_recorded_once_and_names_its_ledger_entry

- name: Notes stay behind in a merge
  patches:
    - file: src/Replicated/Casework/CaseDesk.cs
      find: 'part.File with { Incident = incident }'
      replace: 'part.File'
  test: CaseworkTests.Notes_follow_a_merge_and_return_with_a_split

- name: Notes stay behind in a split
  patches:
    - file: src/Replicated/Casework/CaseDesk.cs
      find: 'Resolve(id) == other ? other : incident'
      replace: 'incident'
  test: CaseworkTests.Notes_follow_a_merge_and_return_with_a_split

- name: One alarm hands over a case
  patches:
    - file: src/Replicated/Casework/CaseDesk.cs
      find: ' && !assignees.Contains(before.Owner ?? "")'
      replace: ''
  test: CaseworkTests.The_owner_stays_and_the_last_alarm_closes_the_case

- name: One alarm closes a case
  patches:
    - file: src/Replicated/Casework/CaseDesk.cs
      find: 'open.Count == 0'
      replace: 'open.Count < triaged.Count'
  test: CaseworkTests.The_owner_stays_and_the_last_alarm_closes_the_case

- name: A case stays closed under attack
  patches:
    - file: src/Replicated/Casework/CaseDesk.cs
      find: 'Closed = false'
      replace: 'Closed = true'
  test: CaseworkTests.A_new_alarm_reopens_its_case

- name: A case forgets evicted alarms
  patches:
    - file: src/Replicated/Casework/CaseDesk.cs
      find: '.UnionBy(file.Alarms, one => one.Id)'
      replace: ''
  test: CaseworkTests.A_case_outlives_its_alarms

- name: An incident merges with itself
  patches:
    - file: src/Replicated/Casework/CaseworkHandler.cs
      find: 'incidents.Count < ids.Count'
      replace: 'ids.Count < 0'
  test: CaseworkTests.Invalid_edits_change_nothing

- name: A split empties an incident
  patches:
    - file: src/Replicated/Casework/CaseworkHandler.cs
      find: 'alarms.Count =='
      replace: 'alarms.Count >'
  test: CaseworkTests.Invalid_edits_change_nothing

- name: An open case is evicted
  patches:
    - file: src/Replicated/Casework/CaseFiles.cs
      find: 'isPlain || file.Closed'
      replace: 'true'
  test: CaseworkTests.A_full_store_evicts_only_closed_cases_and_then_refuses

- name: A case has any size
  patches:
    - file: src/Replicated/Casework/CaseFiles.cs
      find: '< PartByteLimit'
      replace: '> 0'
  test: CaseworkTests.A_full_store_evicts_only_closed_cases_and_then_refuses

- name: One user takes the whole store
  patches:
    - file: src/Replicated/Casework/CaseFiles.cs
      find: 'hasReserves && _usage.HasReserveFor(user, ByteLimit)'
      replace: 'false'
  test: CaseworkTests.A_user_who_fills_the_store_leaves_others_their_cases_and_room_for_notes

- name: One user displaces the cases of others
  patches:
    - file: src/Replicated/Casework/CaseFiles.cs
      find: 'if (IsProtected(parts)) continue;'
      replace: ''
  test: CaseworkTests.A_user_who_fills_the_store_leaves_others_their_cases_and_room_for_notes

- name: One user takes a whole case
  patches:
    - file: src/Replicated/Casework/CaseFiles.cs
      find: 'hasReserves && UsageOf([part])'
      replace: 'id.Length == 0 && UsageOf([part])'
  test: CaseworkTests.A_user_who_fills_a_case_leaves_others_a_bounded_reserve

- name: Level 3 has reserves
  patches:
    - file: src/Replicated/Casework/ReplicatedCasework.cs
      find: 'Feature.StoreReserves'
      replace: 'Feature.Incidents'
  test: CaseworkTests.Level_3_has_no_reserves

- name: The reserve is for everyone
  patches:
    - file: src/Replicated/Casework/CaseUsage.cs
      find: 'is { } other && other != user'
      replace: 'is not null'
  test: CaseworkTests.A_user_who_fills_a_case_leaves_others_a_bounded_reserve

- name: The reserve has no limit
  patches:
    - file: src/Replicated/Casework/CaseUsage.cs
      find: 'Bytes < limit + (limit / 4)'
      replace: 'limit > 0'
  test: CaseworkTests.A_user_who_fills_a_case_leaves_others_a_bounded_reserve

- name: Bulk triage displaces cases
  patches:
    - file: src/Replicated/Casework/CaseFiles.cs
      find: 'routine.Union(spare)'
      replace: 'spare'
  test: CaseworkTests.Triage_in_bulk_does_not_displace_an_investigation

- name: A new case takes the ID of another alarm
  patches:
    - file: src/Contracts/Casework/IncidentEdit.cs
      find: 'IdFor(seed) != Incident'
      replace: 'IdFor(seed) == ""'
  test: CaseworkTests.An_analyst_opens_a_case_once_and_only_readers_of_all_channels_see_it

- name: A case is opened twice
  patches:
    - file: src/Replicated/Casework/CaseworkHandler.cs
      find: 'desk.Resolve(request.Incident) is not null ?'
      replace: 'desk.Resolve(request.Incident) is "" ?'
  test: CaseworkTests.An_analyst_opens_a_case_once_and_only_readers_of_all_channels_see_it

- name: A case is opened at level 4
  patches:
    - file: src/Replicated/Casework/CaseworkHandler.cs
      find: 'domain.Has(Feature.ManualCases)'
      replace: 'domain.Has(Feature.Incidents)'
  test: CaseworkTests.Level_4_has_neither_new_cases_nor_rows

- name: The rows of a hunt outlast their events
  patches:
    - file: src/Replicated/Erasures/QuoteEraser.cs
      find: 'part.File.Entries.Any(HasErased)'
      replace: 'part.File.Entries.Take(0).Any(HasErased)'
  test: ErasedCaseTests.A_hunt_keeps_its_events_until_it_is_closed_and_then_loses_its_rows_and_title

- name: The events of an open hunt are erased
  patches:
    - file: src/Contracts/Casework/CaseworkApi.cs
      find: 'Result?.Events ?? []'
      replace: 'Result?.Events.Take(0) ?? []'
  test: ErasedCaseTests.A_hunt_keeps_its_events_until_it_is_closed_and_then_loses_its_rows_and_title
