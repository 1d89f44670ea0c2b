# Prometheus alerting rules for Kimberlite nodes. List this file under rule_files, and scrape NODE:7300 in a job named
# "kimberlite", with "scheme: https" if the node has TLS. See manual/operations/monitor.md.
groups:
  - name: kimberlite
    rules:
      - alert: KimberliteNodeDown
        expr: up{job="kimberlite"} == 0
        for: 2m
        annotations:
          summary: "{{ $labels.instance }} is not responding. Run 'systemctl status kimberlited' on that machine."
      - alert: KimberliteStandsStill
        expr: kimberlite_progressing == 0
        for: 1m
        annotations:
          summary: "{{ $labels.instance }} is not making progress. Request its /readyz page for the reason."
      - alert: KimberliteHasNoVote
        expr: kimberlite_votes == 0
        for: 10m
        annotations:
          summary: "{{ $labels.instance }} is not voting. Run 'kimberlite status' for the reason."
      - alert: KimberliteValidatorAway
        expr: kimberlite_validator_away == 1
        for: 10m
        annotations:
          summary: "Validator {{ $labels.participant }} is offline or cannot vote. Contact its operator."
      - alert: KimberliteClockOff
        expr: abs(kimberlite_validator_clock_ahead_seconds) > 10
        for: 5m
        annotations:
          summary: "The clock of validator {{ $labels.participant }} is off by {{ $value }} s (positive means ahead). Its operator must correct the clock."
      - alert: KimberliteEvidence
        expr: kimberlite_evidence > 0
        annotations:
          summary: "A validator signed conflicting messages; its key may be in use on two machines. Run 'kimberlite evidence' to identify it."
      - alert: KimberliteRecoveryConflict
        expr: kimberlite_recovery_conflicts > 0
        annotations:
          summary: "{{ $labels.instance }} detected a disaster recovery that conflicts with a final block. See manual/operations/disaster-recovery.md."
      - alert: KimberliteCertificateEnds
        expr: kimberlite_certificate_end_seconds > 0 and kimberlite_certificate_end_seconds - time() < 30 * 86400
        annotations:
          summary: "The TLS certificate of {{ $labels.instance }} has expired or expires within 30 days. Renew it."
      - alert: KimberliteDiskLow
        expr: kimberlite_disk_free_bytes > 0 and kimberlite_disk_free_bytes < 1073741824
        annotations:
          summary: "{{ $labels.instance }} has less than 1 GiB of free disk space, and stops at 64 MiB. Free some space."
      - alert: KimberliteDocumentDamaged
        expr: kimberlite_documents_damaged > 0
        for: 1h
        annotations:
          summary: "{{ $labels.instance }} has a damaged document that no peer has replaced. Check its disk, and run 'kimberlite audit --documents'."
      - alert: KimberlitePrivateDataLost
        expr: kimberlite_private_data_lost > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has lost data that no other node has. Keep all backups, and run 'kimberlited doctor'."
      # These two limits fit the packaged timers. A node that has never had a backup reports the time 0, and gets
      # the same periods for its first one.
      - alert: KimberliteBackupOld
        expr: >-
          time() - kimberlite_last_backup_seconds > 3 * 3600
          and (kimberlite_last_backup_seconds > 0 or kimberlite_last_backup_seconds offset 3h == 0)
        for: 15m
        annotations:
          summary: "{{ $labels.instance }} has had no complete backup for 3 hours. Run 'journalctl -u kimberlite-backup-quick', and see manual/operations/backup.md."
      - alert: KimberliteFullBackupOld
        expr: >-
          time() - kimberlite_last_full_backup_seconds > 26 * 3600
          and (kimberlite_last_full_backup_seconds > 0 or kimberlite_last_full_backup_seconds offset 26h == 0)
        for: 15m
        annotations:
          summary: "{{ $labels.instance }} has had no complete full backup for 26 hours. Run 'journalctl -u kimberlite-backup', and see manual/operations/backup.md."
      - alert: KimberliteMailFailing
        expr: kimberlite_mail_failing > 0
        for: 15m
        annotations:
          summary: "{{ $labels.instance }} has e-mail that its mail server does not accept. See mail_failed in its log."
      - alert: KimberliteMailDropped
        expr: increase(kimberlite_mail_dropped_total[1h]) > 0
        annotations:
          summary: "{{ $labels.instance }} has given up e-mail. See mail_dropped in its log, and ask your officers to send any open invitations again."
      - alert: KimberliteToMend
        expr: kimberlite_warnings > 0
        for: 5m
        annotations:
          summary: "{{ $labels.instance }} has warnings. Run 'kimberlited doctor' or request its /readyz page to list them."
