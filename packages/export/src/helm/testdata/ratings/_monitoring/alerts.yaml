groups:
  - name: holdfast
    rules:
      - alert: HoldfastSiteDown
        expr: "max by (site) (holdfast_site_verdict{verdict=\"down\"}) > 0"
        for: 1m
        labels:
          severity: critical
          fleet: ratings
        annotations:
          summary: A site is down. Users are sent to other sites
      - alert: HoldfastSiteUnknown
        expr: "max by (site) (holdfast_site_verdict{verdict=\"unknown\"}) > 0"
        for: 5m
        labels:
          severity: warning
          fleet: ratings
        annotations:
          summary: "This site can't determine whether another site is up. Check the connection between them"
      - alert: HoldfastProbesFail
        expr: "sum by (site) (increase(holdfast_probes_total{result=\"failed\"}[5m])) > 10"
        for: 5m
        labels:
          severity: warning
          fleet: ratings
        annotations:
          summary: Some probes of a site are failing. It may be slow
      - alert: HoldfastStandbyLags
        expr: "max by (store, standby) (holdfast_store_lag_bytes) > 16777216"
        for: 1m
        labels:
          severity: warning
          fleet: ratings
        annotations:
          summary: A standby is more than 16 MiB behind its primary
      - alert: HoldfastNotReplicated
        expr: "max by (store) (holdfast_store_durability{durability=\"local-only\"}) > 0"
        for: 1m
        labels:
          severity: critical
          fleet: ratings
        annotations:
          summary: "Commits are only on the primary's disk, and would be lost with its site"
      - alert: HoldfastWritesBlocked
        expr: "max by (store) (holdfast_store_durability{durability=\"blocked\"}) > 0"
        for: 1m
        labels:
          severity: critical
          fleet: ratings
        annotations:
          summary: Writes are blocked because no standby is connected
      - alert: HoldfastLeaseLost
        expr: "max by (store) (holdfast_store_role{role=\"fenced\"}) > 0"
        for: 1m
        labels:
          severity: critical
          fleet: ratings
        annotations:
          summary: "This site's database server stopped accepting writes because it lost the site lease"
      - alert: HoldfastStoreUnreachable
        expr: "max by (store) (holdfast_store_role{role=\"unreachable\"}) > 0"
        for: 2m
        labels:
          severity: critical
          fleet: ratings
        annotations:
          summary: "This site's database server doesn't respond to its controller"
      - alert: HoldfastDnsFails
        expr: "sum by (transport) (increase(holdfast_dns_answers_total{rcode=\"SERVFAIL\"}[5m])) > 0"
        for: 5m
        labels:
          severity: warning
          fleet: ratings
        annotations:
          summary: "DNS queries for the application's host name fail with SERVFAIL"
      - alert: HoldfastRestoreNotRehearsed
        expr: "time() - max by (namespace, cronjob) (kube_cronjob_status_last_successful_time{cronjob=~\".+-rehearsal\"} or kube_cronjob_created{cronjob=~\".+-rehearsal\"}) > 691200"
        for: 60m
        labels:
          severity: warning
          fleet: ratings
        annotations:
          summary: No test restore has succeeded for more than eight days
      - alert: HoldfastBackupBehind
        expr: "time() - max by (store, target) (holdfast_backup_archived_seconds) > 600"
        for: 5m
        labels:
          severity: warning
          fleet: ratings
        annotations:
          summary: "A store's changes haven't been archived for more than ten minutes"
      - alert: HoldfastBackupFailing
        expr: "max by (store, target) (holdfast_backup_failing) > 0"
        for: 30m
        labels:
          severity: warning
          fleet: ratings
        annotations:
          summary: "Backups of a store are failing. `holdfast backups` shows why"
      - alert: HoldfastBackupSilent
        expr: "up{job=~\"ratings-db-backup\"} == 0"
        for: 10m
        labels:
          severity: warning
          fleet: ratings
        annotations:
          summary: "A backup pod doesn't respond, so this site may not be taking backups"
      - alert: HoldfastRestoreOverdue
        expr: "time() - max by (store) (holdfast_backup_rehearsed_seconds) > 691200"
        for: 60m
        labels:
          severity: warning
          fleet: ratings
        annotations:
          summary: "A store's test restore is overdue"
      - alert: HoldfastRestoreFailed
        expr: "min by (store, target) (holdfast_backup_rehearsal_passed) == 0"
        for: 1m
        labels:
          severity: warning
          fleet: ratings
        annotations:
          summary: The test restore of the latest backup failed
      - alert: HoldfastControllerSilent
        expr: "absent(holdfast_site_verdict)"
        for: 2m
        labels:
          severity: critical
          fleet: ratings
        annotations:
          summary: "This site's controller reports no metrics. If it is down, this site has no vote and doesn't answer DNS queries"
