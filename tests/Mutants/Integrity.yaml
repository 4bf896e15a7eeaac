# Defects in the input that reports changes of files.

- name: A large file with its old size and modification time counts as unchanged
  patches:
    - file: src/Mis.Edge.Inputs/Integrity/FileEntry.cs
      find: 'Stamp.Changed == old.Stamp.Changed ? null : "ctime"'
      replace: 'null'
  test: IntegrityInputTests.A_change_during_a_stop_is_found_although_size_and_time_are_restored

- name: Changes of files are sent before their report is saved
  patches:
    - file: src/Mis.Edge.Inputs/Integrity/ChangeReporter.cs
      find: 'store.SavePending(report);'
      replace: ''
  test: IntegrityInputTests.A_report_that_was_not_durable_is_repeated_with_its_mark_even_if_the_change_was_undone

- name: A deleted baseline looks like the first start
  patches:
    - file: src/Mis.Edge.Inputs/Integrity/BaselineStore.cs
      find: 'if (!File.Exists(_witness.Path)) _witness.Write([]);'
      replace: ''
  test: IntegrityInputTests.A_lost_baseline_is_reported_once

- name: The scan of watched files follows links
  patches:
    - file: src/Mis.Edge.Inputs/Integrity/OpenEntry.cs
      find: 'Open(Descriptor, name, NoFollowing)'
      replace: 'Open(Descriptor, name, 0)'
  test: HostileTreeTests.Links_are_reported_and_never_followed

- name: An overflow of notifications starts no scan
  patches:
    - file: src/Mis.Edge.Inputs/Integrity/ChangeNotices.cs
      find: 'return new(null, WasWritten: false);'
      replace: 'return null;'
  test: HostileTreeTests.A_change_is_found_although_its_notification_was_lost_in_a_flood

- name: A match of a wildcard has no places of its own
  patches:
    - file: src/Mis.Edge.Inputs/Integrity/Admission.cs
      find: 'all < 2 * filesMax'
      replace: 'all < filesMax'
  test: HostileTreeTests.A_user_who_takes_all_places_does_not_hide_the_files_of_another
