# Alerts as plain Prometheus rules. "critical" needs somebody at once, "warning" within the week. The chart wraps them
# as a PrometheusRule; docker-compose mounts them. A test checks that a running instance has each meter named here.
groups:
  - name: synod
    rules:
      - alert: SynodNoPresident
        # Nodes that are all down or gone report nothing. Then it remembers them for six hours.
        expr: >-
          max by (namespace, job) (synod_presiding) == 0
          or (max by (namespace, job) (last_over_time(synod_presiding[6h]))
          unless max by (namespace, job) (synod_presiding))
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: The cluster has no president; locks, elections and publishing do not work.
          description: >-
            No majority of the voters can vote together. Start the voters that are down. Check whether their disks are
            full or new, and whether a network policy or a certificate blocks the peer port (usually 7172). Do not remove
            members to get a majority. If half of the voters or more have lost their data for good, run synod doctor at
            a remaining voter; it says how to restore.
      - alert: SynodInstanceDown
        expr: up{job=~".*synod.*"} == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not answer."
          description: >-
            The last lines of its log say why it ended. The other nodes go on while a majority is up. Start this one
            again with its old data, or remove it and add a new one under a new id.
      - alert: SynodVotesMissing
        expr: (sum by (namespace, job) (synod_voting) / max by (namespace, job) (synod_members) > 0) < 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Only {{ $value | humanizePercentage }} of the members vote. The next failure may stop the cluster.
          description: >-
            A member is down or gone, or has a new disk. Such a node may be ready all the same, so pause upgrades and
            drains. synod doctor names the member and the remedy.
      - alert: SynodNodeNotReady
        expr: synod_ready == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is not ready."
          description: >-
            It hears no president, or has not caught up with the ledger. /actuator/health names the reason. If only this
            node is affected, check its network and its disk.
      - alert: SynodDiskFull
        expr: synod_disk_full == 1
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has no room on its disk, so it cannot vote or cannot catch up."
          description: >-
            Free space on the volume, or enlarge it; if the journal is in PostgreSQL, on that of the database. The node
            then goes on by itself, and nothing is lost. Do not delete anything in its data directory.
      - alert: SynodDiskSlow
        expr: synod_disk_slow == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has a disk that is too slow to preside."
          description: >-
            Every write waits for the disks of a majority. Check what else writes to the volume, and give the node a
            volume of its own, on an SSD.
      - alert: SynodStateDiffers
        expr: synod_state_differs == 1
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has another state than the other voters."
          description: >-
            If its log says so, it neither presides nor answers until the president has sent it the right state. If
            a president says that its voters differ and no majority agrees, keep a snapshot of each, and report it.
      - alert: SynodStateNearlyFull
        expr: max by (namespace, job) (synod_state_bytes / synod_state_limit_bytes) > 0.7
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: The replicated state takes {{ $value | humanizePercentage }} of its limit.
          description: >-
            At the limit, requests that add something get 429. Check which applications keep so many sessions, locks,
            queues, cursors, runs or pauses. If the limit is below 64 MiB, give every voter at least 256 MB of heap.
      - alert: SynodLittleRoomForEvents
        expr: >-
          max by (namespace, job) (2 * (synod_state_bytes - synod_state_spare_bytes) / synod_state_limit_bytes) >= 0.9
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Without old events, the state takes {{ $value | humanizePercentage }} of the limit for events.
          description: >-
            At half of the state's limit, new events get 429. Each topic keeps its newest event, so delete topics that
            nobody needs. Check which applications keep so many sessions, locks or cursors.
      - alert: SynodSnapshotOld
        expr: synod_snapshot_age_slots > 250000
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has taken no snapshot for {{ $value }} slots."
          description: >-
            A node takes one about every 50,000 slots. Without it the journal grows and a restart takes longer. Check
            the free space on the volume, and look for errors in the node's log.
      - alert: SynodArchiveLags
        expr: synod_archive_lag_slots > 10000 or synod_archive_failing == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot write its events to the archive, or is late."
          description: >-
            Check whether the archive's database is up and has free space; a file stops at synod.archive.min-free-space.
            Events wait in the cluster. If too many wait, the cluster refuses new events until the archive has
            caught up.
      # A node that is behind takes runs for missed, so these believe the node that reports least.
      - alert: SynodJobOverdue
        expr: min by (namespace, job, name) (synod_job_overdue_seconds) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Job {{ $labels.name }} has not run for a firing {{ $value | humanizeDuration }} ago, nor since.
          description: >-
            synod why job {{ $labels.name }} says why. Start an instance of its application. If the job was removed on
            purpose, run synod jobs forget {{ $labels.name }}.
      - alert: SynodJobMissed
        expr: min by (namespace, job, name) (synod_job_missed_firings) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Job {{ $labels.name }} has missed {{ $value }} of its recent firings.
          description: >-
            synod jobs {{ $labels.name }} lists them with their causes, and synod jobs run --firing makes one up. The
            setting catchUp of @OncePerCluster does that by itself.
      - alert: SynodJobFailed
        expr: min by (namespace, job, name) (synod_job_failed) == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: A run of job {{ $labels.name }} has failed for good, or has no result.
          description: >-
            synod why job {{ $labels.name }} shows the error. When its cause is gone, repeat the firing with synod jobs
            run --firing.
      - alert: SynodJobHung
        expr: min by (namespace, job, name) (synod_job_hung_calls) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: A call of job {{ $labels.name }} takes far longer than usual.
          description: >-
            synod why job {{ $labels.name }} names its instance, and a thread dump of that shows what it waits for.
            synod jobs abort {{ $labels.name }} interrupts it.
      - alert: SynodLockWaitLong
        expr: min by (namespace, job) (synod_locks_longest_wait_seconds) > 300
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: A request has waited for a lock for {{ $value | humanizeDuration }}.
          description: >-
            The first page of Synod's dashboard shows the longest waits, and synod why lock shows who is in the way. If
            the holder hangs, take the lock from it with synod locks break.
      - alert: SynodListenerStuck
        expr: max by (namespace, job, topic, consumer) (synod_cursor_failing) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Listener {{ $labels.consumer }} fails again and again with one event of {{ $labels.topic }}.
          description: >-
            Later events wait for it. synod listeners shows its error. Correct the application, or skip the event with
            synod listeners skip.
      - alert: SynodListenerBehind
        expr: max by (namespace, job, topic, consumer) (synod_cursor_used_ratio) >= 0.25
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: >-
            The unread events of {{ $labels.consumer }} take {{ $value | humanizePercentage }} of what
            {{ $labels.topic }} may keep.
          description: >-
            At 100 %, the topic refuses new events. synod listeners shows the lag and the last error. Start or repair
            the listener. If nobody needs it any more, delete its cursor with synod listeners delete.
      - alert: SynodTopicFull
        expr: max by (namespace, job, topic, consumer) (synod_cursor_used_ratio) >= 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Topic {{ $labels.topic }} refuses new events, because {{ $labels.consumer }} has not read the old ones.
          description: >-
            Events of transactions wait in their outbox, and other publishers get 429. Start or repair the listener. To
            do without its unread events, use synod listeners move or synod listeners delete.
      - alert: SynodCertificateExpires
        expr: min by (namespace, job, instance, bundle, chain) (ssl_chain_expiry_seconds) < 14 * 24 * 3600
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has a certificate in bundle {{ $labels.bundle }} that expires within 14 days."
          description: >-
            Renew it; a running instance reads the new files by itself. If a tool renews it, check why the tool did not.
      - alert: SynodRequestsFail
        expr: >-
          sum by (namespace, job) (rate(synod_http_requests_total{endpoint!~"/actuator.*", status=~"5.."}[5m]))
          / sum by (namespace, job) (rate(synod_http_requests_total{endpoint!~"/actuator.*"}[5m])) > 0.05
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests fail."
          description: >-
            The dashboard shows their status. 503: no president, or too many requests for an instance. 504: the cluster
            did not answer in time. Look for other alerts first, then at the time of commands and of the journal.
      - alert: SynodRequestsSlow
        expr: >-
          histogram_quantile(0.99, sum by (namespace, job, le)
          (rate(synod_http_request_seconds_bucket{endpoint!~"/actuator.*"}[5m]))) > 0.5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "One of 100 requests takes {{ $value | humanizeDuration }} or longer."
          description: >-
            Requests that wait for a lock are not counted. The dashboard shows where the time of a command goes: the
            journal's disk, the way between the nodes, or an instance that has too little CPU.
      - alert: SynodSessionsExpire
        expr: sum by (namespace, job) (increase(synod_sessions_expired_total[5m])) > 20
        labels:
          severity: warning
        annotations:
          summary: "{{ printf \"%.0f\" $value }} sessions expired within 5 minutes. Others got their locks and leads."
          description: >-
            Applications crashed, paused for longer than their time to live, or could not reach the cluster. Check their
            memory and garbage collection first, then the network between them and their instance.
      - alert: SynodPresidentChangesOften
        expr: max by (namespace, job) (increase(synod_presidencies_changed_total[15m])) > 3
        labels:
          severity: warning
        annotations:
          summary: The presidency changed {{ printf "%.0f" $value }} times within 15 minutes.
          description: >-
            Nodes replace a president that is still up, because they hear nothing from it for synod.consensus.patience.
            Look for slow disks, for CPU limits that stop a node that long, and for a network that loses packets.
