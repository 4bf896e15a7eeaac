# Defects in links and in the grouping of alarms.

- name: A relay is one of its hosts
  patches:
    - file: src/Cep/Incidents/EntityLinks.cs
      find: 'one.IsNear(other.First, pause)'
      replace: 'false'
  test: LinkTests.Only_a_live_sender_of_one_host_has_its_address
  arguments: [2, false, AB]

- name: The holders of an address are one
  patches:
    - file: src/Cep/Incidents/StepTies.cs
      find: 'name with { Realm = holder.Id }'
      replace: 'name'
  test: LinkTests.A_lease_ends_with_the_next_holder_or_its_release

- name: Leases never expire
  patches:
    - file: src/Cep/Incidents/EntityLinks.cs
      find: '!= true) lease = null'
      replace: '== null) lease = null'
  test: LinkTests.Links_expire

- name: Replayed links are live
  patches:
    - file: src/Cep/Incidents/IncidentGrouper.cs
      find: 'seen.IsReplayed && !_isByTime ? _replayed : _links'
      replace: '_links'
  test: LinkTests.At_level_4_replayed_links_apply_at_their_own_time_and_only_to_replayed_alarms

- name: Replayed links join live alarms
  patches:
    - file: src/Cep/Incidents/AttackStep.cs
      find: '!tie.IsReplayed || other.IsReplayed'
      replace: 'true'
  test: LinkTests.At_level_4_replayed_links_apply_at_their_own_time_and_only_to_replayed_alarms

- name: A late link is ignored
  patches:
    - file: src/Cep/Incidents/IncidentGrouper.cs
      find: 'steps.Take(ReviewedMax)'
      replace: 'steps.Take(0)'
  test: LinkTests.At_level_4_replayed_links_apply_at_their_own_time_and_only_to_replayed_alarms

- name: Logs outrank assets
  patches:
    - file: src/Cep/Incidents/EntityLinks.cs
      find: 'listed?.Source == DeclaredLinks.OfAsset'
      replace: 'listed?.Source == ""'
  test: LinkTests.An_asset_links_earlier_alarms_and_outranks_the_logs

- name: A lease takes an asset's name
  patches:
    - file: src/Cep/Incidents/EntityLinks.cs
      find: 'one => one.Source == DeclaredLinks.OfAsset'
      replace: 'one => false'
  test: LinkTests.An_asset_links_earlier_alarms_and_outranks_the_logs

- name: A group is one machine
  patches:
    - file: src/Cep/Incidents/DeclaredLinks.cs
      find: 'asset.Hosts.All('
      replace: 'asset.Hosts.Any('
  test: LinkTests.A_group_of_machines_links_nothing_but_a_scan_does

- name: A stranger takes a group's address
  patches:
    - file: src/Cep/Incidents/EntityLinks.cs
      find: ' && declared.Allows(address, one.Entity)'
      replace: ''
  test: LinkTests.A_group_of_machines_links_nothing_but_a_scan_does

- name: Domains are ignored
  patches:
    - file: src/Cep/Incidents/EntityName.cs
      find: 'Realm == other.Realm'
      replace: 'true'
  test: LinkTests.Hosts_in_different_domains_differ

- name: New links evict old ones
  patches:
    - file: src/Cep/Incidents/LinkTable.cs
      find: 'most.Last!'
      replace: 'most.First'
  test: LinkTests.A_flood_of_forged_leases_evicts_no_established_link

- name: Sites share their leases
  patches:
    - file: src/Cep/Incidents/EntityLinks.cs
      find: '!Agree(its, byEdge[edge])'
      replace: 'false'
  test: LinkTests.Sites_with_one_private_network_keep_their_machines
  arguments: [true]

- name: A third site picks a holder
  patches:
    - file: src/Cep/Incidents/EntityLinks.cs
      find: ' || !byEdge.All(third => Agree(its, third))'
      replace: ''
  test: LinkTests.Sites_with_one_private_network_keep_their_machines
  arguments: [true]

- name: A leasing site takes foreign leases
  patches:
    - file: src/Cep/Incidents/EntityLinks.cs
      find: 'isLeasing && its'
      replace: '!isLeasing && its'
  test: LinkTests.A_site_that_leases_a_network_ignores_the_leases_of_another

- name: One cut regroups everything
  patches:
    - file: src/Cep/Incidents/IncidentGrouper.cs
      find: '.Take(ReviewedPerCall)'
      replace: ''
  test: LinkTests.New_assets_regroup_many_alarms_over_several_cuts

- name: Only the first event ties
  patches:
    - file: src/Cep/Incidents/IncidentGrouper.cs
      find: 'isWider: true'
      replace: 'isWider: false'
  test: GroupingTests.An_alarm_that_continues_ties_a_few_more_hosts

- name: An alarm ties any number of hosts
  patches:
    - file: src/Cep/Incidents/IncidentGrouper.cs
      find: '< FurtherMax'
      replace: '>= 0'
  test: GroupingTests.An_alarm_that_continues_ties_a_few_more_hosts

- name: Failed attempts join their target
  patches:
    - file: src/Cep/Incidents/StepTies.cs
      find: 'isRepelled = step.HasFailed'
      replace: 'isRepelled = false'
  test: GroupingTests.An_attack_is_one_incident_without_those_who_failed

- name: Logins tie nothing
  patches:
    - file: src/Cep/Incidents/StepTies.cs
      find: 'login.Address, TieReach.Earlier'
      replace: 'login.Address, TieReach.None'
  test: GroupingTests.An_attack_is_one_incident_without_those_who_failed

- name: A scan joins its target's past
  patches:
    - file: src/Cep/Incidents/StepTies.cs
      find: 'isFromIntruder ? TieReach.Later'
      replace: 'isFromIntruder ? TieReach.Day'
  test: GroupingTests.An_attack_is_one_incident_without_those_who_failed

- name: Every exploit joins
  patches:
    - file: src/Cep/Incidents/IncidentJoiner.cs
      find: 'step.Incident is not null || step.IsAttempt'
      replace: 'false'
  test: GroupingTests.An_exploit_joins_only_what_follows_at_once

- name: Colleagues join all day
  patches:
    - file: src/Cep/Incidents/StepTies.cs
      find: '? TieReach.Hour'
      replace: '? TieReach.Day'
  test: GroupingTests.A_minor_alarm_in_a_colleagues_session_stays_out

- name: A shared address merges
  patches:
    - file: src/Cep/Incidents/StepTies.cs
      find: 'isShared ? TieReach.None : reach'
      replace: 'reach'
  test: GroupingTests.An_office_address_merges_nothing_but_an_attacker_with_many_accounts_does
  arguments: [true, ABCA]

- name: Victims make an address shared
  patches:
    - file: src/Cep/Incidents/StepTies.cs
      find: 'since ?? long.MaxValue'
      replace: 'long.MaxValue'
  test: GroupingTests.An_office_address_merges_nothing_but_an_attacker_with_many_accounts_does
  arguments: [false, AAAAA]

- name: Crowds join
  patches:
    - file: src/Cep/Incidents/IncidentJoiner.cs
      find: 'MuteCrowds(step);'
      replace: ''
  test: GroupingTests.Many_victims_of_one_rule_bring_no_other_activity

- name: There are no floods
  patches:
    - file: src/Cep/Incidents/IncidentJoiner.cs
      find: 'JoinFlood(step);'
      replace: ''
  test: GroupingTests.A_flood_keeps_its_ID_when_its_first_source_gets_in

- name: An intruder stays in the flood
  patches:
    - file: src/Cep/Incidents/IncidentJoiner.cs
      find: 'if (!staysInFlood) LeaveFlood(other);'
      replace: ''
  test: GroupingTests.A_flood_keeps_its_ID_when_its_first_source_gets_in

- name: The younger ID survives
  patches:
    - file: src/Cep/Incidents/IncidentBook.cs
      find: 'gone.Number < kept.Number'
      replace: 'gone.Number > kept.Number'
  test: GroupingTests.A_split_gives_the_old_ID_back_and_lasts

- name: A split is undone
  patches:
    - file: src/Cep/Incidents/IncidentBook.cs
      find: 'if (isFinal)'
      replace: 'if (!isFinal)'
  test: GroupingTests.A_split_gives_the_old_ID_back_and_lasts

- name: Any number of hosts merge
  patches:
    - file: src/Cep/Incidents/IncidentJoiner.cs
      find: ' || HasTooManySubjects(own, its)'
      replace: ''
  test: GroupingTests.Forged_lines_merge_few_hosts_and_keep_no_new_step_out

- name: A full incident takes no new step
  patches:
    - file: src/Cep/Incidents/IncidentJoiner.cs
      find: ' && !isNews'
      replace: ''
  test: GroupingTests.Forged_lines_merge_few_hosts_and_keep_no_new_step_out

- name: An incident never ends
  patches:
    - file: src/Cep/Incidents/IncidentJoiner.cs
      find: 'Incidents.Longest > begin'
      replace: 'Incidents.Longest < 0'
  test: GroupingTests.An_incident_ends_after_a_quiet_day_or_a_week

- name: An upgrade splits floods
  patches:
    - file: src/Cep/Incidents/IncidentGrouper.cs
      find: 'mergesFloods: true'
      replace: 'mergesFloods: false'
  test: GroupingTests.Incidents_keep_their_IDs_in_an_upgrade

- name: A reset leaves alarms in the future
  patches:
    - file: src/Replicated/Alarms/FutureAlarms.cs
      find: 'alarm.DatedBackTo(reset.To)'
      replace: 'alarm.DatedBackTo(reset.From)'
  test: FutureAlarmTests.A_reset_dates_back_the_alarms_of_the_wrong_time_and_closes_the_one_that_reported_it

- name: A reset closes every alarm of the wrong time
  patches:
    - file: src/Replicated/Alarms/FutureAlarms.cs
      find: 'alarm.RuleId == BuiltInRule.WrongTime.Id && isUntouched'
      replace: 'isUntouched'
  test: FutureAlarmTests.A_reset_dates_back_the_alarms_of_the_wrong_time_and_closes_the_one_that_reported_it

- name: Outputs do not learn that a reset closed an incident
  patches:
    - file: src/Replicated/Casework/CaseDesk.cs
      find: 'new(incident, IncidentChangeKind.Closed, null'
      replace: 'new(incident, IncidentChangeKind.Noted, null'
  test: FutureAlarmTests.Outputs_learn_that_the_reset_closed_an_incident

- name: A reset leaves the case of the wrong time open
  patches:
    - file: src/Replicated/Casework/CaseDesk.cs
      find: 'part.File with { Closed = true }'
      replace: 'part.File'
  test: FutureAlarmTests.A_case_with_a_note_is_closed_too_so_that_it_can_be_reopened

- name: A reset closes an incident that has an open alarm
  patches:
    - file: src/Replicated/Casework/CaseDesk.cs
      find: 'Book.AlarmsOf(incident).Any('
      replace: 'Book.AlarmsOf(incident).All('
  test: FutureAlarmTests.An_incident_with_another_open_alarm_stays_open

- name: Links have the time of arrival
  patches:
    - file: src/Cep/Incidents/IncidentGrouper.cs
      find: 'if (!_isByTime) seen = seen with'
      replace: 'seen = seen with'
  test: LateIncidentTests.Every_order_of_an_attack_gives_the_same_incidents

- name: A late login ties nothing
  patches:
    - file: src/Cep/Incidents/IncidentGrouper.cs
      find: 'isLogin && !_isByTime'
      replace: 'isLogin'
  test: LateIncidentTests.Every_order_of_an_attack_gives_the_same_incidents

- name: An incident grows backward without end
  patches:
    - file: src/Cep/Incidents/IncidentJoiner.cs
      find: '= recent.IsByTime'
      replace: '= !recent.IsByTime'
  test: LateIncidentTests.Alarms_that_arrive_together_are_grouped_by_their_own_times
  arguments: [-23, 2]

- name: A revision keeps its first time
  patches:
    - file: src/Cep/Incidents/IncidentGrouper.cs
      find: '_recent.Move(step, alarm.First,'
      replace: '_recent.Move(step, step.Alarm.First,'
  test: LateIncidentTests.A_revision_that_begins_earlier_joins_the_incident_before_it

- name: Alarms join a void one
  patches:
    - file: src/Replicated/Alarms/AgreedIncidents.cs
      find: '&& IsVoid(alarm)'
      replace: '&& !IsVoid(alarm)'
  test: LateIncidentTests.No_alarm_joins_a_refuted_one_unless_that_was_on_time
  arguments: [2, AB]

- name: Timestamps expire links
  patches:
    - file: src/Cep/Incidents/LinkTable.cs
      find: 'now <= old.Confirmed'
      replace: 'seen.Time <= old.Last'
  test: LateIncidentTests.The_links_of_a_backlog_expire_by_agreed_time

- name: An alarm of two edges has no target
  patches:
    - file: src/Cep/Alarms/AlarmTargets.cs
      find: ' || (_isByTime && alarm.Events.Any(IsInBatch))'
      replace: ''
  test: LateIncidentTests.A_late_event_of_another_edge_gives_its_alarm_a_target_but_no_account

- name: A late attempt names the entered account
  patches:
    - file: src/Cep/Alarms/AlarmTargets.cs
      find: 'alarm.EventsOmitted > 0'
      replace: 'alarm.EventsOmitted >= 0'
  test: LateIncidentTests.A_late_event_of_another_edge_gives_its_alarm_a_target_but_no_account
