# Defects in the stages that keep all rows, or make several of one.

- name: A part has its rows in the order of the scan
  patches:
    - file: src/Query/Stages/Collectors/AllRows.cs
      find: 'if (isCanonical) _rows.Sort(order);'
      replace: 'if (!isCanonical) _rows.Sort(order);'
  test: RowStageModelTests.Eventstats_adds_the_aggregates_of_the_whole_group

- name: A window runs against the order of the rows
  patches:
    - file: src/Query/Stages/Collectors/AllRows.cs
      find: 'in _rows.Index().GroupBy('
      replace: 'in Enumerable.Reverse(_rows).Index().GroupBy('
  test: RowStageModelTests.Streamstats_adds_the_aggregates_of_a_window

- name: The rows of one event are tied
  patches:
    - file: src/Query/Stages/Commands/ExpandParser.cs
      find: 'scope.Order.ThenBy(indexSlot)'
      replace: 'scope.Order.ThenBy(factorSlot)'
  test: RowStageModelTests.Mvexpand_makes_a_row_for_each_item

- name: A transaction outlasts its span
  patches:
    - file: src/Query/Stages/Collectors/Transactions.cs
      find: 'TimeOf(open[0]) > rules.SpanMax'
      replace: 'TimeOf(open[^1]) > rules.SpanMax'
  test: RowStageModelTests.Transaction_joins_successive_events

- name: Level 4 has the exact percentiles of level 5
  patches:
    - file: src/Query/Stages/Parsing/GroupParser.cs
      find: 'case "percentile" when scope.Context.IsExact:'
      replace: 'case "percentile" when scope.Context.Span > 0:'
  test: ExactStageTests.Level_4_keeps_its_results

- name: Level 4 has rows for empty intervals
  patches:
    - file: src/Query/Stages/Parsing/GroupParser.cs
      find: 'weight => isOverTime && isExact'
      replace: 'weight => isOverTime'
  test: ExactStageTests.Level_4_keeps_its_results

- name: A subsearch reads channels that its reader may not
  patches:
    - file: src/Mis.Core/Search/StageBinder.cs
      find: 'call.Scope.Narrow(plan.ScanFor(question.Where))'
      replace: 'plan.ScanFor(question.Where)'
  test: ReadLimitTests.A_list_has_only_the_readable_channels
  arguments: ['/v1/search?first=1&last=3&result=table&stages=stats+count|append+[search+*|top+source.ip]']

- name: A join takes a subsearch that was cut at a limit
  patches:
    - file: src/Query/Stages/StageRun.cs
      find: 'reason => _row.Omitted[reason] != 0, -1)'
      replace: 'reason => _row.Omitted[reason] < 0, -1)'
  test: SubsearchStageTests.A_join_is_complete_or_an_error
