# Unit tests of alerts.yaml. Run them with: promtool test rules *.test.yaml
# Samples are one minute apart. Each check lists all firing alerts, so it also shows that no other alert fires.
rule_files:
  - alerts.yaml
evaluation_interval: 1m

tests:
  - name: healthy domain
    interval: 1m
    input_series:
      - {series: 'up{domain="d", instance="core1", job="massif", role="core"}', values: 1x60}
      - {series: 'massif_link_up{domain="d", instance="core1", peer="edge1"}', values: 1x60}
      - {series: 'massif_pair_together{domain="d", instance="edge1"}', values: 1x60}
      - {series: 'massif_agent_connected{domain="d", instance="web1"}', values: 1x60}
      - {series: 'massif_replicas_voting{domain="d", instance="core1"}', values: 4x60}
      - {series: 'massif_replicas_voting{domain="d", instance="core2"}', values: 4x60}
      - {series: 'massif_replicas_voting{domain="d", instance="core3"}', values: 4x60}
      - {series: 'massif_replicas_voting{domain="d", instance="core4"}', values: 4x60}
      - {series: 'massif_replicas_voting_needed{domain="d", instance="core1"}', values: 3x60}
      - {series: 'massif_batches_delivered_total{domain="d", instance="core1"}', values: 0+100x60}
      - {series: 'massif_batches_ordered_total{domain="d", instance="core1"}', values: 0+100x60}
      - {series: 'massif_batches_published_total{domain="d", instance="edge1"}', values: 0+100x60}
      - {series: 'massif_batches_released_total{domain="d", instance="edge1"}', values: 0+100x60}
      - {series: 'massif_batches_released_total{domain="d", instance="edge1", stream="urgent"}', values: 0x60}
      - {series: 'massif_evidence_total{domain="d", instance="core1", kind="echo_equivocation"}', values: 0x60}
      - {series: 'massif_path_faults_total{domain="d", instance="core1", neighbour="relay1", reason="bad_mac"}', values: 0x60}
      - {series: 'massif_listener_lost_datagrams_total{domain="d", instance="edge1", listener="udp"}', values: 0x60}
      - {series: 'massif_listener_gaps_total{domain="d", instance="edge1", listener="files"}', values: 0x60}
      - {series: 'massif_batches_lost_total{domain="d", instance="edge1"}', values: 0x60}
      - {series: 'massif_agent_lost_messages_total{domain="d", instance="web1"}', values: 0x60}
      - {series: 'massif_spool_damaged_total{domain="d", instance="edge1", stream="events"}', values: 0x60}
      - {series: 'massif_spool_lost_total{domain="d", instance="edge1"}', values: 0x60}
      - {series: 'massif_batches_skipped_total{domain="d", instance="core1", reason="state_transfer"}', values: 0x60}
      - {series: 'massif_rule_keys_forgotten_total{domain="d", instance="core1"}', values: 0x60}
      - {series: 'massif_edge_holding_back{domain="d", instance="edge1"}', values: 0x60}
      - {series: 'massif_archive_lag_seconds{domain="d", instance="core1"}', values: 1x60}
      - {series: 'massif_archive_lag_bytes{domain="d", instance="core1"}', values: 1000000x60}
      - {series: 'massif_archive_lag_limit_bytes{domain="d", instance="core1"}', values: 5000000000x60}
      - {series: 'massif_archive_skipped_positions_total{domain="d", instance="core1"}', values: 0x60}
      - {series: 'massif_archive_damaged_blocks{domain="d", instance="core1"}', values: 0x60}
      - {series: 'massif_archive_index_errors_total{domain="d", instance="core1", reason="other"}', values: 0x60}
      - {series: 'massif_archive_losses{domain="d", instance="core1"}', values: 0x60}
      - {series: 'massif_cold_failing{domain="d", instance="core1"}', values: 0x60}
      - {series: 'massif_reports_undelivered{domain="d", instance="core1"}', values: 0x60}
      - {series: 'massif_wardens_bypassed{domain="d", instance="core1"}', values: 0x60}
      - {series: 'massif_archive_needed_bytes{domain="d", instance="core1"}', values: 9x60}
      - {series: 'massif_archive_limit_bytes{domain="d", instance="core1"}', values: 10x60}
      - {series: 'massif_archive_last_eviction_timestamp_seconds{domain="d", instance="core1"}', values: 0x60}
      - {series: 'massif_last_backup_timestamp_seconds{domain="d", instance="core1"}', values: 1x60}
      - {series: 'massif_disk_shortfall_bytes{domain="d", instance="core1"}', values: 0x60}
      - {series: 'massif_journal_damage_total{domain="d", instance="core1"}', values: 0x60}
      - {series: 'massif_ledger_incomplete_files{domain="d", instance="core1"}', values: 0x60}
      - {series: 'massif_restarts_total{domain="d", instance="core1", service="ledger"}', values: 0x10 1x49}
      - {series: 'massif_ledger_forked{domain="d", instance="bank"}', values: 0x60}
      - {series: 'massif_ledger_sync_age_seconds{domain="d", instance="bank"}', values: 1x60}
      - {series: 'massif_agreed_time_offset_seconds{domain="d", instance="core1"}', values: 0x60}
      - {series: 'massif_output_stuck{domain="d", instance="gateway1", output="siem"}', values: 0x60}
      - {series: 'massif_mqtt_edge_connected{domain="d", instance="gateway1"}', values: 1x60}
      - {series: 'massif_topic_retained_refused_total{domain="d", instance="core1"}', values: 0x60}
      - {series: 'massif_output_refused_records{domain="d", instance="gateway1", output="siem"}', values: 0x60}
      - {series: 'massif_enforcer_stuck{domain="d", instance="edge1", enforcer="nft"}', values: 0x60}
      - {series: 'massif_enforcer_failures_total{domain="d", instance="edge1", enforcer="nft"}', values: 0x60}
      - {series: 'massif_commands_stopped{domain="d", instance="edge1"}', values: 0x60}
      - {series: 'massif_clock_state{domain="d", instance="edge1", state="unsync"}', values: 0x60}
      - {series: 'massif_clock_state{domain="d", instance="edge1", state="sync"}', values: 1x60}
      - {series: 'massif_clock_offset_seconds{domain="d", instance="edge1"}', values: 0.002x60}
      - {series: 'massif_spool_bytes{domain="d", instance="edge1", stream="events"}', values: 16000000x60}
      - {series: 'node_filesystem_avail_bytes{domain="d", instance="h1", job="massif-host", fstype="ext4", mountpoint="/"}', values: 40x60}
      - {series: 'node_filesystem_size_bytes{domain="d", instance="h1", job="massif-host", fstype="ext4", mountpoint="/"}', values: 100x60}
      - {series: 'massif_output_lag_events{domain="d", instance="core1", output="siem"}', values: 100+1x60}
      - {series: 'massif_operator_certificate_days{domain="d", instance="core1", operator="bob"}', values: 300x60}
    promql_expr_test:
      - expr: count_over_time(ALERTS[1h])
        eval_time: 60m
        exp_samples: []

  - name: node down
    interval: 1m
    input_series:
      - {series: 'up{domain="d", instance="edge1", job="massif", role="edge"}', values: 1x4 0x10}
    promql_expr_test:
      - expr: &firing sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []
      - expr: *firing
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="MassifNodeDown", domain="d", instance="edge1", job="massif", role="edge"}', value: 1}

  - name: remote write stops
    interval: 1m
    input_series:
      - {series: 'up{domain="d", instance="edge1", job="massif", role="edge"}', values: 1x4}
    promql_expr_test:
      - expr: *firing
        eval_time: 8m
        exp_samples: []
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="MassifNodeMissing", domain="d", instance="edge1", job="massif", role="edge"}', value: 1}

  - name: all links to a node are down
    interval: 1m
    input_series:
      - {series: 'massif_link_up{domain="d", instance="core1", peer="edge1"}', values: 0x10}
      - {series: 'massif_link_up{domain="d", instance="core2", peer="edge1"}', values: 0x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="MassifNodeIsolated", domain="d", peer="edge1"}', value: 1}

  - name: one link is down
    interval: 1m
    input_series:
      - {series: 'massif_link_up{domain="d", instance="core1", peer="edge1"}', values: 0x10}
      - {series: 'massif_link_up{domain="d", instance="core2", peer="edge1"}', values: 1x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples: []
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="MassifLinkDown", domain="d", instance="core1", peer="edge1"}', value: 1}

  - name: partner away
    interval: 1m
    input_series:
      - {series: 'massif_pair_together{domain="d", instance="edge1"}', values: 0x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="MassifPairDegraded", domain="d", instance="edge1"}', value: 1}

  - name: agent disconnected
    interval: 1m
    input_series:
      - {series: 'massif_agent_connected{domain="d", instance="web1"}', values: 0x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="MassifAgentDisconnected", domain="d", instance="web1"}', value: 1}

  - name: two of four cores stopped
    interval: 1m
    input_series:
      - {series: 'massif_replicas_voting{domain="d", instance="core1"}', values: 2x10}
      - {series: 'massif_replicas_voting{domain="d", instance="core2"}', values: 2x10}
      - {series: 'massif_replicas_voting_needed{domain="d", instance="core1"}', values: 3x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="MassifQuorumLost", domain="d"}', value: 1}

  - name: all cores stopped
    interval: 1m
    input_series:
      - {series: 'up{domain="d", instance="core1", job="massif", role="core"}', values: 0x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="MassifQuorumLost", domain="d"}', value: 1}
          - {labels: '{alertname="MassifNodeDown", domain="d", instance="core1", job="massif", role="core"}', value: 1}

  - name: one of four cores stopped
    interval: 1m
    input_series:
      - {series: 'massif_replicas_voting{domain="d", instance="core1"}', values: 3x15}
      - {series: 'massif_replicas_voting{domain="d", instance="core2"}', values: 3x15}
      - {series: 'massif_replicas_voting{domain="d", instance="core3"}', values: 3x15}
      - {series: 'massif_replicas_voting_needed{domain="d", instance="core1"}', values: 3x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples: []
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="MassifQuorumAtRisk", domain="d"}', value: 1}

  - name: a single core is not at risk
    interval: 1m
    input_series:
      - {series: 'massif_replicas_voting{domain="d", instance="core1"}', values: 1x15}
      - {series: 'massif_replicas_voting_needed{domain="d", instance="core1"}', values: 1x15}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples: []

  - name: lost vote log
    interval: 1m
    input_series:
      - {series: 'massif_replicas_voting{domain="d", instance="core1"}', values: 3x15}
      - {series: 'massif_replicas_voting{domain="d", instance="core2"}', values: 3x15}
      - {series: 'massif_replicas_voting{domain="d", instance="core3"}', values: 3x15}
      - {series: 'massif_replicas_voting{domain="d", instance="core4"}', values: 3x15}
      - {series: 'massif_replicas_voting_needed{domain="d", instance="core1"}', values: 3x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="MassifQuorumAtRisk", domain="d"}', value: 1}
          - {labels: '{alertname="MassifCoreNotVoting", domain="d"}', value: 1}

  - name: ordering stalled
    interval: 1m
    input_series:
      - {series: 'massif_batches_delivered_total{domain="d", instance="core1"}', values: 0+10x10}
      - {series: 'massif_batches_ordered_total{domain="d", instance="core1"}', values: 7x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="MassifOrderingStalled", domain="d", instance="core1"}', value: 1}

  - name: edge stalled
    interval: 1m
    input_series:
      - {series: 'massif_batches_published_total{domain="d", instance="edge1"}', values: 0+10x10}
      - {series: 'massif_batches_released_total{domain="d", instance="edge1"}', values: 7x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="MassifEdgeStalled", domain="d", instance="edge1"}', value: 1}

  - name: an idle domain is not stalled
    interval: 1m
    input_series:
      - {series: 'massif_batches_delivered_total{domain="d", instance="core1"}', values: 7x10}
      - {series: 'massif_batches_ordered_total{domain="d", instance="core1"}', values: 7x10}
      - {series: 'massif_batches_published_total{domain="d", instance="edge1"}', values: 7x10}
      - {series: 'massif_batches_released_total{domain="d", instance="edge1"}', values: 7x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples: []

  - name: evidence
    interval: 1m
    input_series:
      - {series: 'massif_evidence_total{domain="d", instance="core1", kind="echo_equivocation"}', values: 0x69 1x70}
    promql_expr_test:
      - expr: *firing
        eval_time: 69m
        exp_samples: []
      - expr: *firing
        eval_time: 71m
        exp_samples:
          - {labels: '{alertname="MassifFaultyNodeEvidence", domain="d", instance="core1", kind="echo_equivocation"}', value: 1}
      - expr: *firing
        eval_time: 135m
        exp_samples: []

  - name: evidence before the first scrape
    interval: 1m
    input_series:
      - {series: 'massif_evidence_total{domain="d", instance="core1", kind="echo_equivocation"}', values: 1x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="MassifFaultyNodeEvidence", domain="d", instance="core1", kind="echo_equivocation"}', value: 1}

  - name: path fault counter appears at 1 and rises later
    interval: 1m
    input_series:
      - {series: 'massif_path_faults_total{domain="d", instance="core1", neighbour="relay1", reason="bad_mac"}', values: _x20 1x29 2x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 19m
        exp_samples: []
      - expr: *firing
        eval_time: 21m
        exp_samples:
          - {labels: '{alertname="MassifPathFaults", domain="d", instance="core1", neighbour="relay1", reason="bad_mac"}', value: 1}
      - expr: *firing
        eval_time: 40m
        exp_samples: []
      - expr: *firing
        eval_time: 52m
        exp_samples:
          - {labels: '{alertname="MassifPathFaults", domain="d", instance="core1", neighbour="relay1", reason="bad_mac"}', value: 1}

  - name: datagrams lost and a gap
    interval: 1m
    input_series:
      - {series: 'massif_listener_lost_datagrams_total{domain="d", instance="edge1", listener="udp"}', values: 0x4 9x30}
      - {series: 'massif_listener_gaps_total{domain="d", instance="edge1", listener="files"}', values: 0x4 1x30}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="MassifEventsDropped", domain="d", instance="edge1", listener="udp"}', value: 1}
          - {labels: '{alertname="MassifEventsDropped", domain="d", instance="edge1", listener="files"}', value: 1}
      - expr: *firing
        eval_time: 25m
        exp_samples: []

  - name: accepted events lost
    interval: 1m
    input_series:
      - {series: 'massif_batches_lost_total{domain="d", instance="edge1"}', values: _x5 3x70}
      - {series: 'massif_agent_lost_messages_total{domain="d", instance="web1"}', values: 0x4 2x70}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="MassifEventsLost", domain="d", instance="edge1"}', value: 1}
          - {labels: '{alertname="MassifEventsLost", domain="d", instance="web1"}', value: 1}
      - expr: *firing
        eval_time: 70m
        exp_samples: []

  - name: spools damaged and lost
    interval: 1m
    input_series:
      - {series: 'massif_spool_damaged_total{domain="d", instance="edge1", stream="events"}', values: _x5 1x70}
      - {series: 'massif_spool_lost_total{domain="d", instance="edge2"}', values: _x5 1x70}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="MassifSpoolDamaged", domain="d", instance="edge1", stream="events"}', value: 1}
          - {labels: '{alertname="MassifSpoolDamaged", domain="d", instance="edge2"}', value: 1}
      - expr: *firing
        eval_time: 70m
        exp_samples: []

  - name: batches skipped
    interval: 1m
    input_series:
      - {series: 'massif_batches_skipped_total{domain="d", instance="core1", reason="state_transfer"}', values: 0x4 500x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="MassifBatchesSkipped", domain="d", instance="core1", reason="state_transfer"}', value: 1}

  - name: rule state evicted
    interval: 1m
    input_series:
      - {series: 'massif_rule_keys_forgotten_total{domain="d", instance="core1"}', values: 0x4 500x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="MassifRuleStateEvicted", domain="d"}', value: 1}

  - name: spool filling
    interval: 1m
    input_series:
      - {series: 'massif_spool_bytes{domain="d", instance="edge1", stream="events"}', values: 0+1000000000x15}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples: []
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="MassifSpoolFilling", domain="d", instance="edge1", stream="events"}', value: 1}

  - name: archive lagging
    interval: 1m
    input_series:
      - {series: 'massif_archive_lag_seconds{domain="d", instance="core1"}', values: 90x10}
      - {series: 'massif_archive_lag_bytes{domain="d", instance="core2"}', values: 600x10}
      - {series: 'massif_archive_lag_limit_bytes{domain="d", instance="core2"}', values: 1000x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="MassifArchiveLagging", domain="d", instance="core1"}', value: 1}
          - {labels: '{alertname="MassifArchiveLagging", domain="d", instance="core2"}', value: 1}

  - name: an edge that holds back is not stalled
    interval: 1m
    input_series:
      - {series: 'massif_batches_published_total{domain="d", instance="edge1"}', values: 0+10x10}
      - {series: 'massif_batches_released_total{domain="d", instance="edge1"}', values: 7x10}
      - {series: 'massif_edge_holding_back{domain="d", instance="edge1"}', values: 1x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="MassifEdgeHoldingBack", domain="d", instance="edge1"}', value: 1}

  - name: archive gap
    interval: 1m
    input_series:
      - {series: 'massif_archive_skipped_positions_total{domain="d", instance="core1"}', values: 0x69 40x70}
    promql_expr_test:
      - expr: *firing
        eval_time: 71m
        exp_samples:
          - {labels: '{alertname="MassifArchiveGap", domain="d", instance="core1"}', value: 1}
      - expr: *firing
        eval_time: 135m
        exp_samples: []

  - name: archive damaged
    interval: 1m
    input_series:
      - {series: 'massif_archive_damaged_blocks{domain="d", instance="core1"}', values: 1x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 35m
        exp_samples:
          - {labels: '{alertname="MassifArchiveDamaged", domain="d", instance="core1"}', value: 1}

  - name: index failing
    interval: 1m
    input_series:
      - {series: 'massif_archive_index_errors_total{domain="d", instance="core1", reason="other"}', values: 0+1x140}
      - {series: 'massif_archive_index_errors_total{domain="d", instance="core2", reason="damaged_file"}', values: 0x5 1x135}
    promql_expr_test:
      - expr: *firing
        eval_time: 130m
        exp_samples:
          - {labels: '{alertname="MassifIndexFailing", domain="d", instance="core1"}', value: 1}

  - name: history lost
    interval: 1m
    input_series:
      - {series: 'massif_archive_losses{domain="d", instance="core1"}', values: 9x20 0x20}
      - {series: 'massif_archive_losses{domain="d", instance="core2"}', values: 0x20 1x20}
      - {series: 'massif_archive_losses{domain="d", instance="core3"}', values: 0x20 1x20}
      - {series: 'massif_archive_losses{domain="d", instance="core4"}', values: 0x20 1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples: []
      - expr: *firing
        eval_time: 35m
        exp_samples:
          - {labels: '{alertname="MassifHistoryLost", domain="d"}', value: 1}

  - name: cold tier failing
    interval: 1m
    input_series:
      - {series: 'massif_cold_failing{domain="d", instance="core1"}', values: 1x25}
      - {series: 'massif_cold_failing{domain="d", instance="core2"}', values: 0x25}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="MassifColdTierFailing", domain="d", instance="core1"}', value: 1}

  - name: archive too small
    interval: 1m
    input_series:
      - {series: 'massif_archive_needed_bytes{domain="d", instance="core1"}', values: 11x70}
      - {series: 'massif_archive_limit_bytes{domain="d", instance="core1"}', values: 10x70}
      - {series: 'massif_archive_needed_bytes{domain="d", instance="core1", channel="pay"}', values: 2x70}
      - {series: 'massif_archive_limit_bytes{domain="d", instance="core1", channel="pay"}', values: 3x70}
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples: []
      - expr: *firing
        eval_time: 61m
        exp_samples:
          - {labels: '{alertname="MassifArchiveTooSmall", domain="d", instance="core1"}', value: 1}

  - name: limits exceed the disk
    interval: 1m
    input_series:
      - {series: 'massif_disk_shortfall_bytes{domain="d", instance="core1"}', values: 1000x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="MassifLimitsExceedDisk", domain="d", instance="core1"}', value: 1}

  - name: disk low
    interval: 1m
    input_series:
      - {series: 'node_filesystem_avail_bytes{domain="d", instance="h1", job="massif-host", fstype="ext4", mountpoint="/"}', values: 9x10}
      - {series: 'node_filesystem_size_bytes{domain="d", instance="h1", job="massif-host", fstype="ext4", mountpoint="/"}', values: 100x10}
      - series: 'node_filesystem_avail_bytes{domain="d", instance="h1", job="massif-host", fstype="squashfs", mountpoint="/snap"}'
        values: 0x10
      - series: 'node_filesystem_size_bytes{domain="d", instance="h1", job="massif-host", fstype="squashfs", mountpoint="/snap"}'
        values: 100x10
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="MassifDiskLow", domain="d", instance="h1", job="massif-host", fstype="ext4", mountpoint="/"}', value: 1}

  - name: wrong time
    interval: 1m
    input_series:
      - {series: 'massif_agreed_time_offset_seconds{domain="d", instance="core1"}', values: 86400x10}
      - {series: 'massif_agreed_time_offset_seconds{domain="d", instance="core2"}', values: 0x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="MassifWrongTime", domain="d", instance="core1"}', value: 1}

  - name: journal damaged
    interval: 1m
    input_series:
      - {series: 'massif_journal_damage_total{domain="d", instance="core1"}', values: 1x70}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="MassifJournalDamaged", domain="d", instance="core1"}', value: 1}
      - expr: *firing
        eval_time: 65m
        exp_samples: []

  - name: ledger incomplete and not written
    interval: 1m
    input_series:
      - {series: 'massif_ledger_incomplete_files{domain="d", instance="core1"}', values: 2x30}
      - {series: 'massif_restarts_total{domain="d", instance="core2", service="ledger"}', values: 0+2x30}
      - {series: 'massif_restarts_total{domain="d", instance="core2", service="link-core1"}', values: 0+2x30}
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="MassifLedgerIncomplete", domain="d", instance="core1"}', value: 1}
          - {labels: '{alertname="MassifLedgerNotWritten", domain="d", instance="core2", service="ledger"}', value: 1}

  - name: a holder rejects a fork and falls behind
    interval: 1m
    input_series:
      - {series: 'massif_ledger_forked{domain="d", instance="bank"}', values: 1x20}
      - {series: 'massif_ledger_sync_age_seconds{domain="d", instance="bank"}', values: 0+60x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="MassifLedgerForked", domain="d", instance="bank"}', value: 1}
          - {labels: '{alertname="MassifHolderBehind", domain="d", instance="bank"}', value: 1}

  - name: output stalled
    interval: 1m
    input_series:
      - {series: 'massif_output_stuck{domain="d", instance="gateway1", output="siem"}', values: 1x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="MassifOutputStalled", domain="d", instance="gateway1", output="siem"}', value: 1}

  - name: retained messages rejected
    interval: 1m
    input_series:
      - {series: 'massif_topic_retained_refused_total{domain="d", instance="core1"}', values: 1x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="MassifRetainedMessagesRejected", domain="d", instance="core1"}', value: 1}

  - name: broker without an edge
    interval: 1m
    input_series:
      - {series: 'massif_mqtt_edge_connected{domain="d", instance="gateway1"}', values: 0x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="MassifBrokerWithoutEdge", domain="d", instance="gateway1"}', value: 1}

  - name: output rejects records until they are retried
    interval: 1m
    input_series:
      - {series: 'massif_output_refused_records{domain="d", instance="gateway1", output="siem"}', values: 4x5 0x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="MassifOutputRejectingRecords", domain="d", instance="gateway1", output="siem"}', value: 1}
      - expr: *firing
        eval_time: 7m
        exp_samples: []

  - name: output falls behind, then catches up
    interval: 1m
    input_series:
      - {series: 'massif_output_lag_events{domain="d", instance="core1", output="siem"}', values: 20000+5000x20 115000-5000x15}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="MassifOutputFallingBehind", domain="d", output="siem"}', value: 1}
      - expr: *firing
        eval_time: 30m
        exp_samples: []

  - name: a warden is bypassed until it starts its node again
    interval: 1m
    input_series:
      - {series: 'massif_wardens_bypassed{domain="d", instance="core1"}', values: 0x4 1x10 0x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="MassifWardenBypassed", domain="d"}', value: 1}
      - expr: *firing
        eval_time: 18m
        exp_samples: []

  - name: a report is late until it is sent
    interval: 1m
    input_series:
      - {series: 'massif_reports_undelivered{domain="d", instance="core1"}', values: 1x35 0x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples: []
      - expr: *firing
        eval_time: 31m
        exp_samples:
          - {labels: '{alertname="MassifReportsUndelivered", domain="d"}', value: 1}
      - expr: *firing
        eval_time: 38m
        exp_samples: []

  - name: enforcer stuck
    interval: 1m
    input_series:
      - {series: 'massif_enforcer_stuck{domain="d", instance="edge1", enforcer="nft"}', values: 1x5}
      - {series: 'massif_enforcer_failures_total{domain="d", instance="edge1", enforcer="nft"}', values: 0+2x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="MassifEnforcerStuck", domain="d", instance="edge1", enforcer="nft"}', value: 1}

  - name: enforcer fails for some commands
    interval: 1m
    input_series:
      - {series: 'massif_enforcer_stuck{domain="d", instance="edge1", enforcer="nft"}', values: 0x5}
      - {series: 'massif_enforcer_failures_total{domain="d", instance="edge1", enforcer="nft"}', values: 0x2 1x2}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="MassifEnforcerFailing", domain="d", instance="edge1", enforcer="nft"}', value: 1}

  - name: kill switch
    interval: 1m
    input_series:
      - {series: 'massif_commands_stopped{domain="d", instance="edge1"}', values: 1x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="MassifBlockingStopped", domain="d", instance="edge1"}', value: 1}

  - name: clock not synchronized
    interval: 1m
    input_series:
      - {series: 'massif_clock_state{domain="d", instance="edge1", state="unsync"}', values: 1x15}
    promql_expr_test:
      - expr: *firing
        eval_time: 14m
        exp_samples: []
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="MassifClockUnsynchronized", domain="d", instance="edge1", state="unsync"}', value: 1}

  - name: clock behind
    interval: 1m
    input_series:
      - {series: 'massif_clock_offset_seconds{domain="d", instance="edge1"}', values: -0.5x15}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="MassifClockOffset", domain="d", instance="edge1"}', value: 1}

  - name: certificate expires, then one core sees the renewed one
    interval: 1m
    input_series:
      - {series: 'massif_operator_certificate_days{domain="d", instance="core1", operator="bob"}', values: 20x15}
      - {series: 'massif_operator_certificate_days{domain="d", instance="core2", operator="bob"}', values: 20x9 396x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="MassifOperatorCertificateExpiring", domain="d", operator="bob"}', value: 1}
      - expr: *firing
        eval_time: 11m
        exp_samples: []

  - name: a failed scrape does not make an old counter look new
    interval: 1m
    input_series:
      - {series: 'massif_evidence_total{domain="d", instance="core1"}', values: '1x120 stale 1x80'}
    alert_rule_test:
      - {eval_time: 181m, alertname: MassifFaultyNodeEvidence, exp_alerts: []}
