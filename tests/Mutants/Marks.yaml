# Defects in how source marks keep an edge from storing a line twice (docs/internals/collection.md).

- name: A batch is stored without its marks
  patches:
    - file: src/Reb/Source/Spool.cs
      find: 'var address = marks is [] ?'
      replace: 'var address = marks.Length >= 0 ?'
  scenario: Marks
  replicas: 4
  violates: [NoDuplicate]
  seed: 0

- name: A new spool file does not repeat the marks
  patches:
    - file: src/Reb/Source/Spool.cs
      find: '        WriteMarks(log);'
      replace: ''
  test: SpoolTests.Marks_outlast_the_files_of_their_batches

- name: Marks that a crash has cut off the start of a file are not written again
  patches:
    - file: src/Reb/Source/Spool.cs
      find: 'if (_fileWithMarks != _log.NewestFile)'
      replace: 'if (_fileWithMarks > _log.NewestFile)'
  test: SpoolTests.Marks_that_a_crash_cut_off_the_start_of_a_file_are_written_again

- name: A damaged spool keeps the marks of its lost events
  patches:
    - file: src/Reb/Source/Spool.cs
      find: 'Marks.Clear();'
      replace: ''
  test: SpoolTests.A_damaged_spool_forgets_its_marks_so_that_its_lines_can_be_read_again

- name: The first part of a served tenant's split batch has the marks of the second
  patches:
    - file: src/Mis.Edge/Streams/ServedBatches.cs
      find: 'next.Event <= moved'
      replace: 'next.Event <= moved + 1'
  test: EdgeMarksTests.A_batch_that_is_full_or_split_has_the_mark_of_its_own_last_event

- name: A mark passes an event that the pipeline keeps
  patches:
    - file: src/Mis.Edge/Streams/RepeatFilter.cs
      find: 'pipeline?.HasPassed(kept) != false &&'
      replace: '(pipeline?.HasPassed(kept) != false || _isOn) &&'
  test: EdgeMarksTests.No_mark_passes_an_event_that_a_step_keeps

- name: A stream takes again what it has while the other one is behind
  patches:
    - file: src/Mis.Edge/Streams/EventPlacer.cs
      find: 'Source.Marks.Covers(mark))'
      replace: 'Source.Marks.Covers(default))'
  test: EdgeMarksTests.The_mark_of_the_urgent_stream_hides_no_line_that_the_bulk_stream_has_lost

- name: Marks outlast a change of the steps that choose the stream
  patches:
    - file: src/Mis.Edge/Streams/RepeatFilter.cs
      find: 'SaltOf(description)'
      replace: 'SaltOf(description[..1])'
  test: EdgeMarksTests.A_lost_line_is_stored_although_other_steps_send_it_to_the_stream_that_is_ahead

- name: The spool gets marks below their feature level
  patches:
    - file: src/Mis.Edge/Streams/RepeatFilter.cs
      find: '_isOn = domain.Has(Feature.SourceMarks);'
      replace: '_isOn = true;'
  test: EdgeMarksTests.Below_its_feature_level_the_spool_gets_no_marks

- name: A paired machine ignores the marks of the other one
  patches:
    - file: src/Mis.Edge/Pairs/PairedStream.cs
      find: 'own.Marks.Advance(marks);'
      replace: 'own.Marks.Advance([]);'
  test: PairWorldTests.A_machine_that_takes_over_a_source_repeats_no_line_of_the_other_one

- name: A stored mark is not verified against the contents of its file
  patches:
    - file: src/Mis.Edge.Inputs/Files/FileOrigin.cs
      find: 'stored == 0 || Fits('
      replace: 'stored >= 0 || Fits('
  test: FileMarksTests.Lines_that_take_the_place_of_stored_ones_are_not_hidden

- name: A file keeps its origin when it is emptied
  patches:
    - file: src/Mis.Edge.Inputs/Files/FollowedFile.cs
      find: 'Origin = Origin.Next(Identity);'
      replace: ''
  test: FileMarksTests.A_file_that_is_emptied_can_get_the_same_lines_again

- name: An input without a position continues the old reading
  patches:
    - file: src/Mis.Edge.Inputs/Positions/InputOrigins.cs
      find: 'if (hasPosition && saved is not null)'
      replace: 'if (saved is not null)'
  test: FileMarksTests.Without_its_position_an_input_reads_the_lines_again_or_reports_that_it_skips_them

- name: A reset of a Kafka group counts as a crash
  patches:
    - file: src/Mis.Edge.Inputs/Kafka/PartitionMarks.cs
      find: '|| offset < pass.Committed '
      replace: ''
  test: OriginTests.A_Kafka_message_is_a_repeat_only_after_a_crash

- name: A full table of marks takes from a small group
  patches:
    - file: src/Storage/Marks/MarkTable.cs
      find: '(-Entries.Count, '
      replace: '(0, '
  test: MarkTableTests.A_group_with_many_origins_pushes_out_only_its_own_least_recently_advanced

- name: A collector without a position continues the old reading
  patches:
    - file: src/Mis.Edge.Collectors/Running/PositionFile.cs
      find: 'SaltOf(reading)'
      replace: 'SaltOf(Prefix)'
  test: CollectorMarksTests.A_record_is_stored_again_only_after_the_position_is_deleted

- name: A collector does not save its reading before its first record
  patches:
    - file: src/Mis.Edge.Collectors/Running/PositionFile.cs
      find: 'else Save(NewReading(), position ?? (IsLost ? Lost : None));'
      replace: 'else if (position is null) Use(InputOrigins.NewId());'
  test: CollectorMarksTests.A_crash_before_the_first_position_repeats_nothing_and_is_no_loss

- name: A stored mark is not verified against its journal entry
  patches:
    - file: src/Mis.Edge.Inputs/Journal/JournalMarks.cs
      find: 'NumberOf(found) == stored'
      replace: 'found.Number == stored >> ChecksumBits'
  test: OriginTests.A_stored_mark_counts_only_while_the_journal_has_its_entry

- name: The marks of a tenant outlast its cut-off
  patches:
    - file: src/Mis.Edge/Streams/RepeatFilter.cs
      find: '_routing ^ cutOff ^'
      replace: '_routing ^ (cutOff >> 64) ^'
  test: EdgeMarksTests.A_tenant_that_was_cut_off_stores_again_what_the_cores_may_have_rejected

- name: An edge that starts does not note the tenants that are cut off
  patches:
    - file: src/Mis.Edge/EdgeHost.cs
      find: 'Note(Tenants.CutOff,'
      replace: 'Note([],'
  test: EdgeMarksTests.A_cut_off_that_a_crash_has_kept_from_the_spool_counts_at_the_next_start

- name: An edge that starts forgets the cut-off of a tenant that has only agents
  patches:
    - file: src/Mis.Edge/Tenants/EdgeTenants.cs
      find: 'ofInputs.Union(ofAgents)'
      replace: 'ofInputs.Intersect(ofAgents)'
  test: EdgeMarksTests.A_lost_cut_off_also_counts_for_a_tenant_that_no_input_names

- name: A recreated Kafka topic has the origins of the old one
  patches:
    - file: src/Mis.Edge.Inputs/Kafka/PartitionMarks.cs
      find: '_topicIds.GetValueOrDefault(message.Topic)'
      replace: '_topicIds.Count'
  test: KafkaInputTests.A_restored_input_does_not_apply_its_marks_to_a_recreated_topic
