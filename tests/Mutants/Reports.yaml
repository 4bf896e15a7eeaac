# Defects in the replicated schedules of reports.

- name: A report's backlog has no limit
  patches:
    - file: src/Replicated/Reports/ScheduledReport.cs
      find: 'Requested is null ? SkippedAt(now) : 0'
      replace: '0'
  test: AgreedReportTests.A_jump_of_the_clock_sends_only_the_backlog_and_a_reset_resumes_the_schedule

- name: Skipped periods of a report are not counted
  patches:
    - file: src/Replicated/Reports/ScheduledReport.cs
      find: 'next.Dropped + Definition.Distance(Next, until)'
      replace: 'next.Dropped'
  test: AgreedReportTests.A_jump_of_the_clock_sends_only_the_backlog_and_a_reset_resumes_the_schedule

- name: A time reset leaves a report in the future
  patches:
    - file: src/Replicated/Reports/AgreedReports.cs
      find: 'report.Next > next ?'
      replace: 'report.Next < next ?'
  test: AgreedReportTests.A_jump_of_the_clock_sends_only_the_backlog_and_a_reset_resumes_the_schedule

- name: A failed report counts as finished
  patches:
    - file: src/Replicated/Reports/ScheduledReport.cs
      find: 'if (post.Outcome == ReportOutcome.Failed) return next;'
      replace: ''
  test: AgreedReportTests.A_period_is_due_from_its_time_until_it_is_sent

- name: A report can be recorded before it is due
  patches:
    - file: src/Replicated/Reports/ScheduledReport.cs
      find: ' && until < Definition.FirstEndAfter(now)'
      replace: ''
  test: AgreedReportTests.Only_the_gateway_of_the_output_reports_and_only_on_what_is_due

- name: Every gateway gets every due report
  patches:
    - file: src/Replicated/Reports/AgreedReports.cs
      find: ' && IsSentBy(report, gateway)'
      replace: ''
  test: AgreedReportTests.A_period_is_due_from_its_time_until_it_is_sent

- name: A report outlives the rights of its creator
  patches:
    - file: src/Replicated/Reports/AgreedReports.cs
      find: ' && WhyStopped(report) is null'
      replace: ''
  test: AgreedReportTests.A_report_stops_while_its_creator_lacks_the_right_or_its_output_is_paused

- name: An analyst chooses the recipients of a report
  patches:
    - file: src/Replicated/Reports/AgreedReports.cs
      find: 'row.For("address")'
      replace: 'row.Minimum'
  test: AgreedReportTests.A_report_stops_while_its_creator_lacks_the_right_or_its_output_is_paused

- name: Scheduled reports have no limit
  patches:
    - file: src/Replicated/Reports/ReportHandler.cs
      find: 'Count >= Limit'
      replace: 'Count > Limit'
  test: AgreedReportTests.Invalid_schedules_and_too_many_are_rejected
