# Defects in the lookup tables.

- name: A table is replaced although it has changed
  patches:
    - file: src/Replicated/Tables/TableHandler.cs
      find: 'if (request.Edit.Replaces != (current?.Info.Revision ?? ""))'
      replace: 'if (request.Edit.Replaces == "never")'
  test: TableTests.An_edit_of_a_table_that_has_changed_is_a_conflict

- name: A table that does not exist is removed
  patches:
    - file: src/Replicated/Tables/TableHandler.cs
      find: 'Rejection.Invalid(current is null ?'
      replace: 'Rejection.Invalid(name == "never" ?'
  test: TableTests.An_edit_of_a_table_that_has_changed_is_a_conflict

- name: A part continues an upload at any offset
  patches:
    - file: src/Replicated/Tables/TableHandler.cs
      find: 'upload?.Content.Length == part.Offset'
      replace: 'upload?.Content.Length <= part.Offset'
  test: TableTests.A_part_must_continue_its_upload

- name: A part continues the upload of another content
  patches:
    - file: src/Replicated/Tables/TableHandler.cs
      find: 'one.Revision == part.Revision'
      replace: 'one.Revision.Length == part.Revision.Length'
  test: TableTests.A_part_must_continue_its_upload

- name: The hash of a table is not checked
  patches:
    - file: src/Replicated/Tables/TableHandler.cs
      find: 'table.Revision == part.Revision'
      replace: 'table.Revision.Length == part.Revision.Length'
  test: TableTests.The_cores_check_the_content_and_keep_the_last_good_table

- name: A table can repeat a key
  patches:
    - file: src/Query/Tables/LookupTable.cs
      find: 'if (key.SequenceEqual(previous))'
      replace: 'if (key.SequenceEqual("never"u8))'
  test: TableTests.The_cores_check_the_content_and_keep_the_last_good_table

- name: The rows of a table need no order
  patches:
    - file: src/Query/Tables/LookupTable.cs
      find: 'key.SequenceCompareTo(previous) < 0'
      replace: 'key.SequenceCompareTo(previous) == 0'
  test: TableTests.The_cores_check_the_content_and_keep_the_last_good_table

- name: A checkpoint loses the uploads
  patches:
    - file: src/Replicated/Tables/AgreedTables.cs
      find: '[.. tables], [.. uploads]);'
      replace: '[.. tables], [.. uploads.Take(0)]);'
  test: TableTests.The_old_table_stays_until_the_last_part_also_across_a_restart

- name: A finished upload stays
  patches:
    - file: src/Replicated/Tables/TableSet.cs
      find: 'StringComparer.Ordinal)], UploadsWithout(name));'
      replace: 'StringComparer.Ordinal)], Uploads);'
  test: TableTests.The_old_table_stays_until_the_last_part_also_across_a_restart

- name: Uploads are not limited in number
  patches:
    - file: src/Replicated/Tables/TableSet.cs
      find: 'uploads.Count > TableApi.TablesMax'
      replace: 'uploads.Count > 2 * TableApi.TablesMax'
  test: TableTests.Abandoned_uploads_make_room_for_new_ones

- name: Uploads are not limited in size
  patches:
    - file: src/Replicated/Tables/TableSet.cs
      find: '> maxBytes'
      replace: '> 2 * maxBytes'
  test: TableTests.Abandoned_uploads_make_room_for_new_ones

- name: A table takes the name of a list
  patches:
    - file: src/Replicated/Tables/AgreedTables.cs
      find: '(isList(name) ?'
      replace: '(isList("never") ?'
  test: TableTests.Tables_lists_and_the_assets_cannot_share_a_name

- name: A list takes the name of a table
  patches:
    - file: src/Replicated/Intel/IntelHandler.cs
      find: 'isTable(edit.Name)'
      replace: 'isTable("never")'
  test: TableTests.Tables_lists_and_the_assets_cannot_share_a_name

- name: Tables are not limited in number
  patches:
    - file: src/Contracts/Tables/TableApi.cs
      find: 'others.Count >= TableApi.TablesMax'
      replace: 'others.Count > TableApi.TablesMax'
  test: TableTests.The_number_and_size_of_tables_are_limited

- name: Tables are not limited in size
  patches:
    - file: src/Contracts/Tables/TableApi.cs
      find: '+ bytes > TableApi.TotalBytesMax'
      replace: '+ bytes > 2 * TableApi.TotalBytesMax'
  test: TableTests.The_number_and_size_of_tables_are_limited

- name: A rule overwrites a table from a file
  patches:
    - file: src/Replicated/Tables/AgreedTables.cs
      find: 'table.Content.Length, isFromRule: true)'
      replace: 'table.Content.Length, isFromRule: false)'
  test: TableTests.A_file_and_a_rule_do_not_overwrite_each_other

- name: A file overwrites the table of a rule
  patches:
    - file: src/Contracts/Tables/TableApi.cs
      find: '{ Rule: { } rule } && !isFromRule'
      replace: '{ Rule: "never" and var rule } && !isFromRule'
  test: TableTests.A_file_and_a_rule_do_not_overwrite_each_other

- name: A search gets another revision than it names
  patches:
    - file: src/Replicated/Tables/AgreedTables.cs
      find: 'table.Name == name && table.Revision == revision'
      replace: 'table.Name == name && revision.Length > 0'
  test: TableTests.A_search_keeps_its_revision_while_the_table_changes

- name: Level 3 has tables
  patches:
    - file: src/Replicated/Tables/ReplicatedTables.cs
      find: 'Feature.LookupTables'
      replace: 'Feature.Tuning'
  test: TableTests.Level_3_has_neither_the_decision_nor_the_state

- name: A table that a rule reads is removed
  patches:
    - file: src/Replicated/Tables/TableHandler.cs
      find: 'ReadersOf(table.Name) is [var reader, ..]'
      replace: 'ReadersOf(table.Name) is [var reader, _, ..]'
  test: TableTests.A_table_that_a_rule_reads_cannot_be_removed

- name: An analyst blocks through a table that is filled from another
  patches:
    - file: src/Cep/RuleSet.cs
      find: 'if (fillers.Count == 0)'
      replace: 'if (fillers.Count < 99)'
  test: TableTests.An_analyst_cannot_block_through_a_table_or_one_that_is_filled_from_it

- name: A table loses a column that a rule reads
  patches:
    - file: src/Replicated/Tables/TableHandler.cs
      find: 'if (lost.Count == 0) continue;'
      replace: 'if (lost.Count < 1_000) continue;'
  test: TableTests.A_table_keeps_the_columns_that_a_rule_reads

- name: The largest network of a table wins
  patches:
    - file: src/Query/Tables/TableKeys.cs
      find: 'Distinct().Order()'
      replace: 'Distinct().OrderDescending()'
  test: LookupKeyTests.A_value_finds_the_best_key_that_a_filter_matches

- name: An analyst changes a table that a blocking rule tests
  patches:
    - file: src/Replicated/Tables/TableHandler.cs
      find: '.Concat(TestersOf(request.Edit.Name))'
      replace: ''
  test: ListedTableTests.An_analyst_cannot_block_through_a_tested_table

- name: An analyst fills a table that a blocking rule tests
  patches:
    - file: src/Cep/RuleSet.cs
      find: 'rule.Listed.Concat('
      replace: 'rule.Listed.Take(0).Concat('
  test: ListedTableTests.An_analyst_cannot_block_through_a_tested_table

- name: A table that a rule tests is removed
  patches:
    - file: src/Replicated/Tables/TableHandler.cs
      find: 'TestersOf(table.Name).FirstOrDefault()'
      replace: 'TestersOf("").FirstOrDefault()'
  test: ListedTableTests.A_table_that_a_rule_tests_stays_and_a_number_needs_a_table

- name: A rule runs before its table is filled
  patches:
    - file: src/Replicated/Detection/RuleLists.cs
      find: 'if (_waiting.IsEmpty) return'
      replace: 'if (_waiting.Count >= 0) return'
  test: ListedTableTests.A_rule_waits_for_the_search_that_fills_its_table

- name: A list takes the name of a table that a rule will fill
  patches:
    - file: src/Replicated/Tables/AgreedTables.cs
      find: 'NamesFor(rules).Contains(name)'
      replace: 'NamesFor(rules).Contains("")'
  test: ListedTableTests.A_rule_waits_for_the_search_that_fills_its_table

- name: Rules test tables at level 4
  patches:
    - file: src/Replicated/Tables/AgreedTables.cs
      find: 'domain.Has(Feature.ListedTables)'
      replace: 'domain.Has(Feature.LookupTables)'
  test: ListedTableTests.Level_4_rejects_it
