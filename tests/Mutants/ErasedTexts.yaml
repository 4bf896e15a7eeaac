# Defects of the erasure of notes and decisions, and of what the cores spare.

- name: Named texts stay
  patches:
    - file: src/Replicated/Erasures/TextEraser.cs
      find: 'in places) place.Erase()'
      replace: 'in places.Skip(1)) place.Erase()'
  test: ErasedTextTests.A_closed_case_loses_the_named_notes_and_searches_and_keeps_the_rest

- name: An open case loses its notes
  patches:
    - file: src/Replicated/Erasures/TextEraser.cs
      find: 'FirstOrDefault(_open.Has)'
      replace: 'FirstOrDefault(string.IsNullOrEmpty)'
  test: ErasedTextTests.An_open_case_keeps_its_notes_and_their_decisions

- name: Notes on hold are erased
  patches:
    - file: src/Replicated/Erasures/TextEraser.cs
      find: 'one => one.IsHeldBy(hold)'
      replace: 'one => !one.IsHeldBy(hold)'
  test: ErasedTextTests.A_hold_protects_notes_and_decisions

- name: A reopened case loses its notes
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: 'texts.FindRefusal(quotes) is not null'
      replace: 'texts.FindRefusal(quotes) is ""'
  test: ErasedTextTests.A_case_that_is_reopened_before_the_last_batch_keeps_its_notes

- name: An erasure takes the reason of another from the history
  patches:
    - file: src/Replicated/Erasures/TextEraser.cs
      find: 'Leaf.IsPermanent(past.Kind)'
      replace: 'Leaf.IsPermanent("")'
  test: ErasedTextTests.Decisions_about_access_and_erasures_stay

- name: An erasure takes decisions about access from the ledger
  patches:
    - file: src/Mis.Core/Ledgers/TenantRecords.cs
      find: '|| ErasedQuotes.IsConfiguration(kind)'
      replace: '|| !ErasedQuotes.IsConfiguration(kind)'
  test: ErasedTextTests.Decisions_about_access_and_erasures_stay

- name: An erasure removes an active exception
  patches:
    - file: src/Replicated/Alarms/AlarmTriage.cs
      find: '_exceptions.Where(HasEnded)'
      replace: '_exceptions'
  test: ErasedTextTests.Configuration_is_erased_only_once_it_is_no_longer_in_effect

- name: An erasure removes an active block
  patches:
    - file: src/Replicated/Erasures/TextEraser.cs
      find: '{ IsOpen: false }'
      replace: '{ }'
  test: ErasedTextTests.Configuration_is_erased_only_once_it_is_no_longer_in_effect

- name: An erasure removes the current version of the rules
  patches:
    - file: src/Replicated/Erasures/TextEraser.cs
      find: '.Versions.SkipLast(1)'
      replace: '.Versions'
  test: ErasedTextTests.Configuration_is_erased_only_once_it_is_no_longer_in_effect

- name: A lagging output sends an erased note
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: 'texts.Run(quotes).Select'
      replace: 'texts.Run(quotes).Take(0).Select'
  test: ErasedTextTests.A_lagging_output_gets_the_note_and_its_decision_without_the_text

- name: An open case loses the events of its alarms
  patches:
    - file: src/Replicated/Erasures/OpenCases.cs
      find: 'finder.HasEvent(one.Revisions)'
      replace: 'finder.HasLink(one.Revisions)'
  test: OpenCaseTests.A_case_that_is_opened_after_the_decision_keeps_its_events

- name: An open case loses an attached event
  patches:
    - file: src/Replicated/Erasures/OpenCases.cs
      find: 'finder.IsErased(one.Id)'
      replace: 'finder.IsErased(default)'
  test: OpenCaseTests.An_attached_event_stays_until_its_case_is_closed

- name: An alarm of an open case loses its values
  patches:
    - file: src/Replicated/Erasures/QuoteEraser.cs
      find: 'spared?.Has(id) == true'
      replace: 'spared?.Has(id) == false'
  test: OpenCaseTests.A_named_alarm_of_an_open_case_keeps_its_values

- name: An erasure changes any number of alarms
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: '.CountUnlinked() <= room'
      replace: '.CountUnlinked() >= 0'
  test: ManyAlarmsTests.The_events_whose_alarms_exceed_the_limit_are_refused_and_no_alarm_is_left_out

- name: The list of changed alarms drops the excess
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: 'AwaitsCopies ? alike : '
      replace: ''
  test: ManyAlarmsTests.Named_alarms_are_listed_beyond_that_limit
