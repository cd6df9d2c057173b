# Alert rules for Prometheus. They expect the job `iris` of prometheus.yml; docs/operations.md says what to do.
groups:
  - name: iris
    rules:
      - alert: IrisDown
        expr: up{job="iris"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }}: the server does not answer"
      - alert: IrisNotReady
        expr: iris_ready == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }}: the server is not ready; /readyz says why"
      - alert: IrisRequestsFail
        expr: rate(iris_requests_failed_total[5m]) + rate(iris_requests_shed_total[5m]) > 0.01 * rate(iris_requests_total[5m])
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }}: more than 1 % of the requests fail"
      - alert: IrisWritesSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(iris_storage_write_seconds_bucket[5m]))) > 0.05
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: the slowest 1 % of the writes take more than 50 ms"
      - alert: IrisDiskFull
        expr: iris_phase{phase="read_only"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }}: the disk is nearly full, and sends are refused"
      - alert: IrisDiskFillsUp
        expr: predict_linear(iris_disk_free_bytes[6h], 3 * 86400) < iris_disk_reserve_bytes
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: the disk will be full within three days"
      - alert: IrisDataDamaged
        expr: iris_files_damaged > 0 or iris_forwards_parked > 0 or iris_streams_stopped > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }}: a part of the data cannot be read; the log says how to repair it"
      - alert: IrisDiskDamagesFiles
        expr: increase(iris_files_repaired_total[1d]) > 0
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: the disk has damaged a file, which was repaired"
      - alert: IrisWorkerRestarts
        expr: increase(iris_worker_restarts_total[1h]) > 0
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: a worker has restarted; the log says why"
      - alert: IrisCertificateRenewalFails
        expr: iris_certificate_renewal_failing == 1
        for: 6h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: the server gets no new certificate; /readyz says why"
      - alert: IrisCertificateEndsSoon
        expr: iris_certificate_ends_in_seconds < 14 * 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: a certificate ends within 14 days"
      - alert: IrisCertificateEnds
        expr: iris_certificate_ends_in_seconds < 2 * 86400
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }}: a certificate ends within two days, or has ended"
      - alert: IrisBackupsNotScheduled
        expr: iris_backup_scheduled == 0
        for: 1d
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: the configuration has no section [backup]"
      - alert: IrisBackupMissing
        expr: iris_backup_scheduled == 1 unless iris_backup_age_seconds
        for: 2h
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }}: there is no whole backup"
      - alert: IrisBackupFails
        expr: iris_backup_failing == 1
        for: 30m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }}: backups fail or are overdue; the log says why"
      - alert: IrisBackupCheckFails
        expr: iris_backup_check_failing == 1
        for: 30m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }}: the check of the backup fails or is overdue; the log says why"
      - alert: IrisNotificationsFail
        expr: sum by (instance) (increase(iris_notifications_total{result=~"refused|unreachable|dropped"}[6h])) > 10 + 0.1 * sum by (instance) (increase(iris_notifications_total[6h]))
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: more than 10 % of the notifications are not sent; the log says why"
      - alert: IrisVnodesWithoutOwner
        expr: iris_vnodes_without_owner > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }}: no core serves some users"
      - alert: IrisCoreFailed
        expr: iris_members_failed > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: a core has failed; iris admin status names it"
