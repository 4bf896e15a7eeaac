# Unit tests of the alerts that take a day to fire or to end. The others are in alerts.test.yaml.
# promtool evaluates all rules at every interval, so these tests use a longer one.
rule_files:
  - alerts.yaml
evaluation_interval: 10m

tests:
  - name: backup old, although one core claims a recent one
    interval: 1m
    input_series:
      - {series: 'massif_last_backup_timestamp_seconds{domain="d", instance="core1"}', values: 60x1740}
      - {series: 'massif_last_backup_timestamp_seconds{domain="d", instance="core2"}', values: 60x1740}
      - {series: 'massif_last_backup_timestamp_seconds{domain="d", instance="core3"}', values: 60x1740}
      - {series: 'massif_last_backup_timestamp_seconds{domain="d", instance="core4"}', values: 0+60x1740}
    promql_expr_test:
      - expr: &firing sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 25h
        exp_samples: []
      - expr: *firing
        eval_time: 29h
        exp_samples:
          - {labels: '{alertname="MassifBackupOld", domain="d"}', value: 1}

  - name: archive evicting
    interval: 1m
    input_series:
      - {series: 'massif_archive_last_eviction_timestamp_seconds{domain="d", instance="core1"}', values: 0x4 300x1500}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="MassifArchiveEvicting", domain="d", instance="core1"}', value: 1}
      - expr: *firing
        eval_time: 1450m
        exp_samples: []
