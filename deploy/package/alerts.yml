# Prometheus alerting rules for Kimberlite nodes. Scrape http://NODE:7300/metrics and list this file under rule_files.
# The "Metrics" section of OPERATE.md explains each metric and what to do about it.
groups:
  - name: kimberlite
    rules:
      - alert: KimberliteNodeDown
        expr: up{job="kimberlite"} == 0
        for: 2m
        annotations:
          summary: "{{ $labels.instance }} does not answer: systemctl status kimberlited says why"
      - alert: KimberliteStandsStill
        expr: kimberlite_progressing == 0
        for: 1m
        annotations:
          summary: "{{ $labels.instance }} makes no progress: /readyz says for whom it waits"
      - alert: KimberliteHasNoVote
        expr: kimberlite_votes == 0
        for: 10m
        annotations:
          summary: "the key of {{ $labels.instance }} does not vote: kimberlite status says why"
      - alert: KimberliteValidatorAway
        expr: kimberlite_validator_away == 1
        for: 10m
        annotations:
          summary: "the node of {{ $labels.participant }} cannot vote: call that participant"
      - alert: KimberliteClockOff
        expr: abs(kimberlite_validator_clock_ahead_seconds) > 10
        for: 5m
        annotations:
          summary: "the clock of {{ $labels.participant }} is {{ $value }} s ahead of the others': set it"
      - alert: KimberliteEvidence
        expr: kimberlite_evidence > 0
        annotations:
          summary: "a validator contradicted itself, or its key runs twice: kimberlite evidence names it"
      - alert: KimberliteRecoveryConflict
        expr: kimberlite_recovery_conflicts > 0
        annotations:
          summary: "{{ $labels.instance }} saw a disaster recovery that conflicts with a final block: see manual/rescue.md"
      - alert: KimberliteCertificateEnds
        expr: kimberlite_certificate_end_seconds > 0 and kimberlite_certificate_end_seconds - time() < 30 * 86400
        annotations:
          summary: "the certificate that clients of {{ $labels.instance }} are shown ends soon: renew it"
      - alert: KimberliteDiskLow
        expr: kimberlite_disk_free_bytes > 0 and kimberlite_disk_free_bytes < 1073741824
        annotations:
          summary: "the disk of {{ $labels.instance }} has less than 1 GiB free: the node stops before it is full"
      - alert: KimberliteToMend
        expr: kimberlite_warnings > 0
        for: 5m
        annotations:
          summary: "something is to be mended at {{ $labels.instance }}: kimberlited doctor and /readyz name it"
