# Prometheus alert rules for Massif. docs/operate/runbook.md has a section for each alert.
# The rules expect the job names and target labels of prometheus.yaml. Test them with: promtool test rules *.test.yaml
#
# Some counters do not exist until their first increment, or are incremented before the first scrape, and increase() misses both.
# The term "X > 0 unless last_over_time(X[1d] offset WINDOW)" covers these cases: it matches a nonzero series that is younger than the window.
groups:
  - name: massif-availability
    rules:
      - alert: MassifNodeDown
        expr: up{job="massif"} == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is down"
          description: "Prometheus cannot scrape {{ $labels.instance }}. The process has stopped, hangs, or is unreachable."
          runbook: docs/operate/runbook.md#massifnodedown

      # With remote write, a dead machine does not report up == 0. Its series disappear.
      - alert: MassifNodeMissing
        expr: max_over_time(up{job="massif"}[1d]) unless up{job="massif"}
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} no longer reports metrics"
          description: "{{ $labels.instance }} reported during the last day, but its series have disappeared."
          runbook: docs/operate/runbook.md#massifnodemissing

      - alert: MassifNodeIsolated
        expr: max by (domain, peer) (massif_link_up) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "No node has a link to {{ $labels.peer }}"
          description: "All monitored neighbors of {{ $labels.peer }} report its link as down."
          runbook: docs/operate/runbook.md#massifnodeisolated

      - alert: MassifLinkDown
        expr: |
          massif_link_up == 0
          unless on (domain, peer) max by (domain, peer) (massif_link_up) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has no link to {{ $labels.peer }}"
          description: "The link is down although other nodes reach {{ $labels.peer }}."
          runbook: docs/operate/runbook.md#massiflinkdown

      - alert: MassifPairDegraded
        expr: massif_pair_together == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is running without its partner"
          description: "Acknowledged events are stored on only one machine of this paired edge."
          runbook: docs/operate/runbook.md#massifpairdegraded

      - alert: MassifAgentDisconnected
        expr: massif_agent_connected == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Agent {{ $labels.instance }} is not connected to its edge"
          description: "Messages accumulate in the queue of the agent."
          runbook: docs/operate/runbook.md#massifagentdisconnected

  - name: massif-consensus
    rules:
      - alert: MassifQuorumLost
        expr: |
          max by (domain) (massif_replicas_voting) < max by (domain) (massif_replicas_voting_needed)
          or max by (domain) (up{job="massif", role="core"}) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Domain {{ $labels.domain }} has no quorum"
          description: "Too few cores can vote. New events wait at the edges and raise no alarms."
          runbook: docs/operate/runbook.md#massifquorumlost

      # A domain with a single core never has a spare vote.
      - alert: MassifQuorumAtRisk
        expr: |
          max by (domain) (massif_replicas_voting) == max by (domain) (massif_replicas_voting_needed)
          and max by (domain) (massif_replicas_voting_needed) > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Domain {{ $labels.domain }} cannot tolerate another core failure"
          description: "Exactly as many cores can vote as the quorum requires."
          runbook: docs/operate/runbook.md#massifquorumatrisk

      - alert: MassifCoreNotVoting
        expr: max by (domain) (massif_replicas_voting) < count by (domain) (massif_replicas_voting)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A core of domain {{ $labels.domain }} runs but does not vote"
          description: "It has lost its vote log, its disk is full or failing, or it is cut off from the other cores."
          runbook: docs/operate/runbook.md#massifcorenotvoting

      - alert: MassifOrderingStalled
        expr: |
          increase(massif_batches_delivered_total[5m]) > 0
          and increase(massif_batches_ordered_total[5m]) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is not ordering events"
          description: "The core receives batches but has ordered none for 5 minutes."
          runbook: docs/operate/runbook.md#massiforderingstalled

      - alert: MassifEdgeStalled
        expr: |
          increase(massif_batches_published_total[5m]) > 0
          and sum without (stream) (increase(massif_batches_released_total[5m])) == 0
          unless massif_edge_holding_back == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The cores are not storing the events of {{ $labels.instance }}"
          description: "The edge writes batches to its spool, but has released none for 5 minutes."
          runbook: docs/operate/runbook.md#massifedgestalled

      - alert: MassifFaultyNodeEvidence
        expr: |
          increase(massif_evidence_total[1h]) > 0
          or (massif_evidence_total > 0 unless last_over_time(massif_evidence_total[1d] offset 1h))
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has evidence of a faulty node"
          description: "During the last hour, the core recorded evidence of the kind {{ $labels.kind }}."
          runbook: docs/operate/runbook.md#massiffaultynodeevidence

      - alert: MassifWardenBypassed
        expr: max by (domain) (massif_wardens_bypassed) > 0
        labels:
          severity: critical
        annotations:
          summary: "A node has bypassed its warden"
          description: "{{ $value }} nodes have run without their wardens, and no attested start has followed."
          runbook: docs/operate/runbook.md#massifwardenbypassed

      - alert: MassifPathFaults
        expr: |
          increase(massif_path_faults_total[15m]) > 0
          or (massif_path_faults_total > 0 unless last_over_time(massif_path_faults_total[1d] offset 15m))
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} received invalid messages through {{ $labels.neighbour }}"
          description: "During the last 15 minutes, envelopes were rejected as {{ $labels.reason }}."
          runbook: docs/operate/runbook.md#massifpathfaults

  - name: massif-losses
    rules:
      - alert: MassifEventsDropped
        expr: |
          increase(massif_listener_lost_datagrams_total[15m]) > 0
          or increase(massif_listener_gaps_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "Listener {{ $labels.listener }} of {{ $labels.instance }} lost messages"
          description: "During the last 15 minutes, UDP datagrams were dropped or an input detected a gap."
          runbook: docs/operate/runbook.md#massifeventsdropped

      - alert: MassifEventsLost
        expr: |
          increase(massif_batches_lost_total[1h]) > 0
          or (massif_batches_lost_total > 0 unless last_over_time(massif_batches_lost_total[1d] offset 1h))
          or increase(massif_agent_lost_messages_total[1h]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} lost events that it had accepted"
          description: "During the last hour, a domain recovery lost batches or an agent could not read its queue."
          runbook: docs/operate/runbook.md#massifeventslost

      - alert: MassifSpoolDamaged
        expr: |
          increase(massif_spool_damaged_total[1h]) > 0
          or (massif_spool_damaged_total > 0 unless last_over_time(massif_spool_damaged_total[1d] offset 1h))
          or increase(massif_spool_lost_total[1h]) > 0
          or (massif_spool_lost_total > 0 unless last_over_time(massif_spool_lost_total[1d] offset 1h))
        labels:
          severity: critical
        annotations:
          summary: "The spool of {{ $labels.instance }} was damaged or out of date"
          description: "The edge started a new incarnation during the last hour. Undelivered events may be lost."
          runbook: docs/operate/runbook.md#massifspooldamaged

      - alert: MassifBatchesSkipped
        expr: increase(massif_batches_skipped_total[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} skipped batches to catch up"
          description: "The core loaded a checkpoint during the last hour and lacks the events before it."
          runbook: docs/operate/runbook.md#massifbatchesskipped

      - alert: MassifRuleStateEvicted
        expr: max by (domain) (increase(massif_rule_keys_forgotten_total[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "Rules in domain {{ $labels.domain }} are evicting state"
          description: "A rule reached its memory limit during the last 15 minutes. Attacks may be missed."
          runbook: docs/operate/runbook.md#massifrulestateevicted

  - name: massif-storage
    rules:
      # Half of the default spool_limit_mib. The limit is not exported, so adjust this if you changed it.
      - alert: MassifSpoolFilling
        expr: massif_spool_bytes > 5 * 1024 ^ 3
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The spool of {{ $labels.instance }} is filling up"
          description: "The spool holds {{ $value | humanize1024 }}B. When it is full, TCP senders wait and UDP messages are lost."
          runbook: docs/operate/runbook.md#massifspoolfilling

      - alert: MassifArchiveLagging
        expr: massif_archive_lag_seconds > 60 or massif_archive_lag_bytes > massif_archive_lag_limit_bytes / 2
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The archive of {{ $labels.instance }} is lagging"
          description: "It is more than a minute behind, or halfway to the lag at which edges hold back events."
          runbook: docs/operate/runbook.md#massifarchivelagging

      - alert: MassifEdgeHoldingBack
        expr: massif_edge_holding_back == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is holding back events"
          description: "Archives lag, or its tenant exceeds its rate. Bulk events wait in the spool and reach the rules late."
          runbook: docs/operate/runbook.md#massifedgeholdingback

      - alert: MassifArchiveGap
        expr: |
          increase(massif_archive_skipped_positions_total[1h]) > 0
          or (massif_archive_skipped_positions_total > 0 unless last_over_time(massif_archive_skipped_positions_total[1d] offset 1h))
        labels:
          severity: warning
        annotations:
          summary: "The archive of {{ $labels.instance }} has a gap"
          description: "During the last hour, it skipped events that the core no longer had or never received."
          runbook: docs/operate/runbook.md#massifarchivegap

      - alert: MassifArchiveDamaged
        expr: massif_archive_damaged_blocks > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "The archive of {{ $labels.instance }} is damaged"
          description: "For 30 minutes, it has had blocks that are corrupt or lost and that it has not replaced."
          runbook: docs/operate/runbook.md#massifarchivedamaged

      # A single damaged file is rebuilt, and needs nobody.
      - alert: MassifIndexFailing
        expr: sum without (reason) (increase(massif_archive_index_errors_total[1h])) > 0
        for: 2h
        labels:
          severity: warning
        annotations:
          summary: "The index of {{ $labels.instance }} keeps failing"
          description: "For two hours, it has had errors. Searches for rare values are slower, but complete."
          runbook: docs/operate/runbook.md#massifindexfailing

      # The median, so that one faulty core can neither raise nor suppress it.
      - alert: MassifHistoryLost
        expr: quantile by (domain) (0.5, massif_archive_losses) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "The domain {{ $labels.domain }} has lost history"
          description: "For 10 minutes, at least half of its cores have lacked events or seals that they cannot restore."
          runbook: docs/operate/runbook.md#massifhistorylost

      - alert: MassifColdTierFailing
        expr: massif_cold_failing > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The cold tier of {{ $labels.instance }} is failing"
          description: "For 15 minutes, its store or key has not worked, or an object has been lost or altered."
          runbook: docs/operate/runbook.md#massifcoldtierfailing

      - alert: MassifArchiveTooSmall
        expr: massif_archive_needed_bytes > massif_archive_limit_bytes
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The archive of {{ $labels.instance }} is too small for its retention"
          description: "At the current rate, it needs {{ $value | humanize1024 }}B. Its size limit will delete events early."
          runbook: docs/operate/runbook.md#massifarchivetoosmall

      - alert: MassifArchiveEvicting
        expr: massif_archive_last_eviction_timestamp_seconds > 0 and time() - massif_archive_last_eviction_timestamp_seconds < 86400
        labels:
          severity: warning
        annotations:
          summary: "The archive of {{ $labels.instance }} deletes events early"
          description: "During the last day, a size limit deleted events within their retention."
          runbook: docs/operate/runbook.md#massifarchiveevicting

      - alert: MassifBackupOld
        expr: time() - quantile by (domain) (0.5, massif_last_backup_timestamp_seconds) > 26 * 3600
        for: 2h
        labels:
          severity: warning
        annotations:
          summary: "The domain {{ $labels.domain }} has no recent backup"
          description: "Half of its cores or more know of no complete backup in the last 26 hours."
          runbook: docs/operate/runbook.md#massifbackupold

      - alert: MassifLimitsExceedDisk
        expr: massif_disk_shortfall_bytes > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The size limits of {{ $labels.instance }} exceed its disk"
          description: "The journal and the archive may grow {{ $value | humanize1024 }}B beyond the free space. A full disk stops the core."
          runbook: docs/operate/runbook.md#massiflimitsexceeddisk

      - alert: MassifWrongTime
        expr: abs(massif_agreed_time_offset_seconds) > 60
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Agreed time has left the clock of {{ $labels.instance }}"
          description: "They differ by {{ $value | humanizeDuration }}, so decisions, proofs and expiry can stall."
          runbook: docs/operate/runbook.md#massifwrongtime

      # Massif does not export free disk space. This rule needs the node exporter.
      - alert: MassifDiskLow
        expr: |
          node_filesystem_avail_bytes{job="massif-host", fstype!~"tmpfs|ramfs|squashfs"}
          / node_filesystem_size_bytes{job="massif-host"} < 0.1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.instance }} is almost full"
          description: "{{ $value | humanizePercentage }} is free. By default, nodes stop writing below 5%."
          runbook: docs/operate/runbook.md#massifdisklow

      - alert: MassifJournalDamaged
        expr: |
          increase(massif_journal_damage_total[1h]) > 0
          or (massif_journal_damage_total > 0 unless last_over_time(massif_journal_damage_total[1d] offset 1h))
        labels:
          severity: warning
        annotations:
          summary: "The journal of {{ $labels.instance }} is damaged"
          description: "The core found damaged records during the last hour."
          runbook: docs/operate/runbook.md#massifjournaldamaged

      - alert: MassifLedgerIncomplete
        expr: massif_ledger_incomplete_files > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "The ledger of {{ $labels.instance }} is incomplete"
          description: "{{ $value }} files are missing or corrupt, and no reachable core has them."
          runbook: docs/operate/runbook.md#massifledgerincomplete

      - alert: MassifLedgerNotWritten
        expr: increase(massif_restarts_total{service="ledger"}[10m]) > 2
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot write its ledger"
          description: "The core signs no new checkpoints, and its staging log grows."
          runbook: docs/operate/runbook.md#massifledgernotwritten

      - alert: MassifLedgerForked
        expr: massif_ledger_forked == 1
        labels:
          severity: critical
        annotations:
          summary: "Holder {{ $labels.instance }} has evidence of a fork"
          description: "The cores signed a checkpoint that contradicts one that the holder has endorsed."
          runbook: docs/operate/runbook.md#massifledgerforked

      - alert: MassifHolderBehind
        expr: massif_ledger_sync_age_seconds > 900
        labels:
          severity: warning
        annotations:
          summary: "Holder {{ $labels.instance }} is not following the ledger"
          description: "It has accepted no checkpoint for {{ $value | humanizeDuration }}."
          runbook: docs/operate/runbook.md#massifholderbehind

  - name: massif-outputs
    rules:
      - alert: MassifOutputStalled
        expr: massif_output_stuck == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Output {{ $labels.output }} is stalled"
          description: "Data is pending, but {{ $labels.instance }} cannot write it to the destination."
          runbook: docs/operate/runbook.md#massifoutputstalled

      - alert: MassifOutputRejectingRecords
        expr: massif_output_refused_records > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The destination of output {{ $labels.output }} rejected records"
          description: "{{ $value }} records were rejected permanently and are waiting for massif output retry."
          runbook: docs/operate/runbook.md#massifoutputrejectingrecords

      - alert: MassifBrokerWithoutEdge
        expr: massif_mqtt_edge_connected == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "MQTT clients of {{ $labels.instance }} cannot publish"
          description: "The gateway reaches none of its edges."
          runbook: docs/operate/runbook.md#massifbrokerwithoutedge

      - alert: MassifRetainedMessagesRejected
        expr: |
          increase(massif_topic_retained_refused_total[15m]) > 0
          or (massif_topic_retained_refused_total > 0 unless massif_topic_retained_refused_total offset 15m)
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has no room for retained MQTT messages"
          description: "Acknowledged messages were delivered, but not retained."
          runbook: docs/operate/runbook.md#massifretainedmessagesrejected

      - alert: MassifOutputFallingBehind
        expr: |
          max by (domain, output) (massif_output_lag_events) > 10000
          and max by (domain, output) (delta(massif_output_lag_events[10m])) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Output {{ $labels.output }} is falling behind"
          description: "{{ $value | humanize }} events are pending, and the backlog is growing."
          runbook: docs/operate/runbook.md#massifoutputfallingbehind

      - alert: MassifReportsUndelivered
        expr: max by (domain) (massif_reports_undelivered) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "Scheduled reports are late or have failed"
          description: "{{ $value }} reports are overdue, stopped or rejected."
          runbook: docs/operate/runbook.md#massifreportsundelivered

  - name: massif-blocking
    rules:
      - alert: MassifEnforcerStuck
        expr: massif_enforcer_stuck == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Enforcer {{ $labels.enforcer }} on {{ $labels.instance }} is not working"
          description: "The enforcer cannot apply any block."
          runbook: docs/operate/runbook.md#massifenforcerstuck

      - alert: MassifEnforcerFailing
        expr: |
          increase(massif_enforcer_failures_total[15m]) > 0
          unless massif_enforcer_stuck == 1
        labels:
          severity: warning
        annotations:
          summary: "Enforcer {{ $labels.enforcer }} on {{ $labels.instance }} failed to apply commands"
          description: "Some commands failed during the last 15 minutes."
          runbook: docs/operate/runbook.md#massifenforcerfailing

      - alert: MassifBlockingStopped
        expr: massif_commands_stopped == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Blocking is disabled on {{ $labels.instance }}"
          description: "The file commands.stop exists in the data directory of the edge."
          runbook: docs/operate/runbook.md#massifblockingstopped

  - name: massif-time
    rules:
      - alert: MassifClockUnsynchronized
        expr: massif_clock_state{state="unsync"} == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The clock of {{ $labels.instance }} is not synchronized"
          description: "The error of the system clock is unknown."
          runbook: docs/operate/runbook.md#massifclockunsynchronized

      - alert: MassifClockOffset
        expr: abs(massif_clock_offset_seconds) > 0.15
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The clock of {{ $labels.instance }} is off"
          description: "It differs from its time source by {{ $value | humanizeDuration }}."
          runbook: docs/operate/runbook.md#massifclockoffset

      # The maximum, because a core reports the old certificate until the operator connects to it again.
      - alert: MassifOperatorCertificateExpiring
        expr: max by (domain, operator) (massif_operator_certificate_days) < 30
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The certificate of {{ $labels.operator }} expires soon"
          description: "It expires in {{ $value }} days."
          runbook: docs/operate/runbook.md#massifoperatorcertificateexpiring
