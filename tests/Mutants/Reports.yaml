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
      find: 'moved.Next > next'
      replace: 'moved.Next < next'
  test: AgreedReportTests.A_report_that_was_scheduled_at_a_wrong_time_begins_at_the_reset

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

- name: An analyst edits a dashboard that is sent outside
  patches:
    - file: src/Replicated/Reports/AgreedReports.cs
      find: '!MaySchedule(signer, definition)'
      replace: '!MaySchedule(signer, definition with { To = null })'
  test: AgreedReportTests.Only_who_may_choose_the_recipients_changes_a_dashboard_that_is_sent_to_them

- name: A scheduled dashboard is edited without the approvals of its report
  patches:
    - file: src/Replicated/Reports/AgreedReports.cs
      find: 'Missing(DecisionKind.Reports,'
      replace: 'Missing(DecisionKind.Workspace,'
  test: TenantReportTests.A_dashboard_whose_report_needed_approvals_cannot_be_changed_by_one_administrator

- name: A time reset skips the periods that ended during the wrong time
  patches:
    - file: src/Replicated/Reports/ScheduledReport.cs
      find: 'Next = wrong.Next, '
      replace: ''
  test: AgreedReportTests.A_reset_sends_the_periods_that_ended_while_the_time_was_wrong

- name: A period that is sent again after a time reset keeps its ID
  patches:
    - file: src/Replicated/Reports/ScheduledReport.cs
      find: 'Began = now, '
      replace: ''
  test: AgreedReportTests.A_reset_sends_the_periods_that_ended_while_the_time_was_wrong

- name: A gateway reads events before the period of its report
  patches:
    - file: src/Mis.Core/Api/GatewayAccess.cs
      find: 'TimeOf(query["since"]) >= report.Since && '
      replace: ''
  test: GatewayReadTests.A_gateway_reads_events_only_within_the_period

- name: A gateway reads events after the period of its report
  patches:
    - file: src/Mis.Core/Api/GatewayAccess.cs
      find: ' && TimeOf(query["until"]) <= report.Until'
      replace: ''
  test: GatewayReadTests.A_gateway_reads_events_only_within_the_period

- name: A gateway reads the oldest event whole
  patches:
    - file: src/Mis.Core/Api/GatewayAccess.cs
      find: 'scope.WithoutContent()'
      replace: 'scope'
  test: GatewayReadTests.A_gateway_reads_events_only_within_the_period

- name: A gateway tests conditions outside the period
  patches:
    - file: src/Mis.Core/Api/GatewayAccess.cs
      find: '&& ChannelCondition().IsMatch(query["where"].ToString())'
      replace: '&& ChannelCondition().IsMatch("")'
  test: GatewayReadTests.A_gateway_reads_events_only_within_the_period

- name: A gateway reads the feed
  patches:
    - file: src/Mis.Core/Api/GatewayAccess.cs
      find: ' && query["limit"] == "0"'
      replace: ''
  test: GatewayReadTests.A_gateway_learns_whether_the_archive_is_behind_but_cannot_read_the_feed

- name: A gateway reads alarms for a scheduled search
  patches:
    - file: src/Mis.Core/Api/GatewayAccess.cs
      find: 'definition.Dashboard is not null && '
      replace: ''
  test: GatewayReadTests.A_gateway_reads_alarms_and_dashboards_only_for_a_dashboard

- name: An analyst replaces or removes a report that has its own recipients
  patches:
    - file: src/Replicated/Reports/ReportHandler.cs
      find: '{ To: not null } addressed'
      replace: '{ To: "" } addressed'
  test: AgreedReportTests.Only_who_may_choose_the_recipients_replaces_or_removes_a_report_that_has_its_own

- name: A report resumes when the name of its creator returns
  patches:
    - file: src/Replicated/Tokens/AgreedCreators.cs
      find: 'Reports.StopOrphans();'
      replace: ''
  test: AgreedReportTests.From_level_5_a_report_stays_stopped_when_the_name_of_its_creator_returns
