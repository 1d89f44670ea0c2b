# Tests when the packaged backup alerts fire. alerts_test runs this file with `promtool test rules`.
rule_files: [../../../deploy/package/alerts.yml]
evaluation_interval: 5m
tests:
  # A node starts at hour 30, and never gets a backup.
  - interval: 5m
    input_series:
      - {series: kimberlite_last_backup_seconds, values: "_x360 0+0x360"}
      - {series: kimberlite_last_full_backup_seconds, values: "_x360 0+0x360"}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 33h
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 34h
        exp_samples:
          - {labels: '{alertname="KimberliteBackupOld"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 57h
        exp_samples:
          - {labels: '{alertname="KimberliteBackupOld"}', value: 1}
          - {labels: '{alertname="KimberliteFullBackupOld"}', value: 1}
  # A node with backups is restored on a new machine at hour 30.
  - interval: 5m
    input_series:
      - {series: kimberlite_last_backup_seconds, values: "1+300x359 0+0x60"}
      - {series: kimberlite_last_full_backup_seconds, values: "1+300x359 0+0x60"}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 33h
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 34h
        exp_samples:
          - {labels: '{alertname="KimberliteBackupOld"}', value: 1}
  # Prometheus first sees a node at hour 30, and its backups are already old.
  - interval: 5m
    input_series:
      - {series: kimberlite_last_backup_seconds, values: "_x360 1+0x60"}
      - {series: kimberlite_last_full_backup_seconds, values: "_x360 1+0x60"}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 31h
        exp_samples:
          - {labels: '{alertname="KimberliteBackupOld"}', value: 1}
          - {labels: '{alertname="KimberliteFullBackupOld"}', value: 1}
