# Prometheus alerting rules for `kimberlite monitor`. See manual/operations/log-monitor.md. The monitor has already
# waited for --grace when it raises an alert, so the rules for its alerts do not wait again.
groups:
  - name: kimberlite-monitor
    rules:
      - alert: KimberliteLogForked
        expr: kimberlite_monitor_alert{alert="fork"} == 1
        labels:
          severity: critical
        annotations:
          summary: "Validators' keys signed two contradicting logs. Copy the evidence in split-view/ from {{ $labels.instance }}, and see manual/guides/monitor.md#fork."
      - alert: KimberliteAuditFailed
        expr: kimberlite_monitor_alert{alert="audit_failed"} == 1
        labels:
          severity: critical
        annotations:
          summary: "The signed log failed the audit on {{ $labels.instance }}. See manual/guides/monitor.md#audit_failed."
      - alert: KimberliteDisasterRecovery
        expr: kimberlite_monitor_alert{alert="recovery"} == 1
        labels:
          severity: critical
        annotations:
          summary: "Root keys replaced the validators in a disaster recovery. Confirm it with the participants, and see manual/guides/monitor.md#recovery."
      - alert: KimberliteLogFrozen
        expr: kimberlite_monitor_alert{alert="frozen"} == 1
        annotations:
          summary: "The log that {{ $labels.instance }} follows has stopped growing. See manual/guides/monitor.md#frozen."
      - alert: KimberliteAuditStopped
        expr: kimberlite_monitor_alert{alert="audit_stopped"} == 1
        annotations:
          summary: "{{ $labels.instance }} can no longer audit new blocks. Check its key, and see manual/guides/monitor.md#audit_stopped."
      - alert: KimberliteSourceFailing
        expr: kimberlite_monitor_alert{source!=""} == 1
        annotations:
          summary: "{{ $labels.source }} is {{ $labels.alert }}. Contact its operator, and see manual/guides/monitor.md#{{ $labels.alert }}."
      # The node exporter keeps serving the last file of a monitor that has stopped or hangs. Keep this limit well above
      # --interval.
      - alert: KimberliteMonitorDead
        expr: time() - kimberlite_monitor_last_round_timestamp_seconds > 15 * 60
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The monitor on {{ $labels.instance }} has checked nothing for 15 minutes. Run 'systemctl status kimberlite-monitor' on that machine."
      # The first part notices for a day that one of several monitors has disappeared.
      - alert: KimberliteMonitorMissing
        expr: >-
          (max_over_time(kimberlite_monitor_last_round_timestamp_seconds[1d]) unless kimberlite_monitor_last_round_timestamp_seconds)
          or on() absent(kimberlite_monitor_last_round_timestamp_seconds)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Prometheus gets no metrics from {{ or $labels.instance \"any monitor\" }}. Check that machine and its node exporter."
