# Each alert, brought to fire: promtool test rules src/test/alerts/alerts.yaml. The first time is before its limit, or
# before it has lasted long enough. An alert that fires beside another fails the test.
rule_files: [../../../synod/alerts/synod.yaml]
evaluation_interval: 30s
tests:
  - name: SynodNoPresident
    interval: 30s
    input_series:
      - {series: 'synod_presiding{job="synod", instance="a"}', values: 1x4 0x10}
      - {series: 'synod_presiding{job="synod", instance="b"}', values: 0x14}
      - {series: 'synod_presiding{job="synod-gone", instance="a"}', values: 1x4 stale}
      - {series: 'synod_presiding{job="synod-well", instance="a"}', values: 1x4 stale}
      - {series: 'synod_presiding{job="synod-well", instance="b"}', values: 0x4 1x10}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 2m30s}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m30s
        exp_samples: [{labels: '{alertname="SynodNoPresident"}', value: 2}]
  - name: SynodInstanceDown
    interval: 30s
    input_series:
      - {series: 'up{job="synod", instance="a"}', values: 1x4 0x10}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 3m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: [{labels: '{alertname="SynodInstanceDown"}', value: 1}]
  - name: SynodVotesMissing
    interval: 30s
    input_series:
      - {series: 'synod_voting{job="synod", instance="a"}', values: 1x4 0x30}
      - {series: 'synod_voting{job="synod", instance="b"}', values: 1x34}
      - {series: 'synod_voting{job="synod", instance="c"}', values: 1x34}
      - {series: 'synod_members{job="synod", instance="b"}', values: 3x34}
      - {series: 'synod_voting{job="synod-sidecars", instance="d"}', values: 0x34}
      - {series: 'synod_members{job="synod-sidecars", instance="d"}', values: 3x34}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 12m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples: [{labels: '{alertname="SynodVotesMissing"}', value: 1}]
  - name: SynodNodeNotReady
    interval: 30s
    input_series:
      - {series: 'synod_ready{job="synod", instance="a"}', values: 1x4 0x10}
      - {series: 'synod_ready{job="synod", instance="b"}', values: 1x14}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 4m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{alertname="SynodNodeNotReady"}', value: 1}]
  - name: SynodDiskFull
    interval: 30s
    input_series:
      - {series: 'synod_disk_full{job="synod", instance="a"}', values: 0x4 1x10}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 2m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m30s
        exp_samples: [{labels: '{alertname="SynodDiskFull"}', value: 1}]
  - name: SynodDiskSlow
    interval: 30s
    input_series:
      - {series: 'synod_disk_slow{job="synod", instance="a"}', values: 0x4 1x10}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 3m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: [{labels: '{alertname="SynodDiskSlow"}', value: 1}]
  - name: SynodStateDiffers
    interval: 30s
    input_series:
      - {series: 'synod_state_differs{job="synod", instance="a"}', values: 0x4 1x10}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 2m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m30s
        exp_samples: [{labels: '{alertname="SynodStateDiffers"}', value: 1}]
  - name: SynodStateNearlyFull
    interval: 30s
    input_series:
      - {series: 'synod_state_bytes{job="synod", instance="a"}', values: 60x4 80x10}
      - {series: 'synod_state_limit_bytes{job="synod", instance="a"}', values: 100x14}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 3m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: [{labels: '{alertname="SynodStateNearlyFull"}', value: 1}]
  - name: SynodLittleRoomForEvents
    interval: 30s
    input_series:
      - {series: 'synod_state_bytes{job="synod", instance="a"}', values: 50x14}
      - {series: 'synod_state_spare_bytes{job="synod", instance="a"}', values: 6x4 5x10}
      - {series: 'synod_state_limit_bytes{job="synod", instance="a"}', values: 100x14}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 3m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: [{labels: '{alertname="SynodLittleRoomForEvents"}', value: 1}]
  - name: SynodSnapshotOld
    interval: 30s
    input_series:
      - {series: 'synod_snapshot_age_slots{job="synod", instance="a"}', values: 250000x4 250001x30}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 12m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples: [{labels: '{alertname="SynodSnapshotOld"}', value: 1}]
  - name: SynodArchiveLags
    interval: 30s
    input_series:
      - {series: 'synod_archive_lag_slots{job="synod", instance="a"}', values: 0x30}
      - {series: 'synod_archive_failing{job="synod", instance="a"}', values: 0x4 1x26}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 7m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples: [{labels: '{alertname="SynodArchiveLags"}', value: 1}]
  - name: SynodJobOverdue
    interval: 30s
    input_series:
      - {series: 'synod_job_overdue_seconds{job="synod", instance="a", name="settlement"}', values: 0x3 60+30x10}
      - {series: 'synod_job_overdue_seconds{job="synod", instance="a", name="mail"}', values: 0x14}
      - {series: 'synod_job_overdue_seconds{job="synod", instance="behind", name="mail"}', values: 60+30x14}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 2m30s}
      - expr: count by (alertname, name) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: '{alertname="SynodJobOverdue", name="settlement"}', value: 1}]
  - name: SynodJobMissed
    interval: 30s
    input_series:
      - {series: 'synod_job_missed_firings{job="synod", instance="a", name="settlement"}', values: 0x3 3x10}
      - {series: 'synod_job_missed_firings{job="synod", instance="a", name="made-up"}', values: 0x3 3 1 0x8}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 2m30s}
      - expr: count by (alertname, name) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: '{alertname="SynodJobMissed", name="settlement"}', value: 1}]
  - name: SynodJobFailed
    interval: 30s
    input_series:
      - {series: 'synod_job_failed{job="synod", instance="a", name="settlement"}', values: 0x3 1x10}
      - {series: 'synod_job_failed{job="synod", instance="a", name="mail"}', values: 0x3 1 0x9}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 2m30s}
      - expr: count by (alertname, name) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: '{alertname="SynodJobFailed", name="settlement"}', value: 1}]
  - name: SynodJobHung
    interval: 30s
    input_series:
      - {series: 'synod_job_hung_calls{job="synod", instance="a", name="settlement"}', values: 0x3 1x10}
      - {series: 'synod_job_hung_calls{job="synod", instance="a", name="mail"}', values: 0x3 1 0x9}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 2m30s}
      - expr: count by (alertname, name) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: '{alertname="SynodJobHung", name="settlement"}', value: 1}]
  - name: SynodLockWaitLong
    interval: 30s
    input_series:
      - {series: 'synod_locks_longest_wait_seconds{job="synod", instance="a"}', values: 0+30x20}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 6m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m30s
        exp_samples: [{labels: '{alertname="SynodLockWaitLong"}', value: 1}]
  - name: SynodListenerStuck
    interval: 30s
    input_series:
      - {series: 'synod_cursor_failing{job="synod", instance="a", topic="orders", consumer="billing"}', values: 1x40}
      - {series: 'synod_cursor_failing{job="synod", instance="b", topic="orders", consumer="billing"}', values: 1x40}
      - {series: 'synod_cursor_failing{job="synod", instance="a", topic="orders", consumer="mail"}', values: 1x15 0x25}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 9m}
      - expr: count by (alertname, consumer) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples: [{labels: '{alertname="SynodListenerStuck", consumer="billing"}', value: 1}]
  - name: SynodListenerBehind
    interval: 30s
    input_series:
      - series: 'synod_cursor_used_ratio{job="synod", instance="a", topic="orders", consumer="billing"}'
        values: 0.2x9 0.3x20
      - series: 'synod_cursor_used_ratio{job="synod", instance="a", topic="orders", consumer="mail"}'
        values: 0 0.9 0.5 0x27
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 6m}
      - expr: count by (alertname, consumer) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples: [{labels: '{alertname="SynodListenerBehind", consumer="billing"}', value: 1}]
  - name: SynodTopicFull
    interval: 30s
    input_series:
      - series: 'synod_cursor_used_ratio{job="synod", instance="a", topic="orders", consumer="billing"}'
        values: 0.1x3 1x20
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 2m30s}
      - expr: count by (alertname, topic) (ALERTS{alertstate="firing"})
        eval_time: 3m30s
        exp_samples: [{labels: '{alertname="SynodTopicFull", topic="orders"}', value: 1}]
  - name: SynodCertificateExpires
    interval: 30s
    input_series:
      - series: 'ssl_chain_expiry_seconds{job="synod", instance="a", bundle="peer", chain="node"}'
        values: 1209600x4 1209599x30
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 12m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples: [{labels: '{alertname="SynodCertificateExpires"}', value: 1}]
  - name: SynodRequestsFail
    interval: 30s
    input_series:
      - series: 'synod_http_requests_total{job="synod", instance="a", endpoint="/v1/locks", status="200"}'
        values: 0+95x40
      - series: 'synod_http_requests_total{job="synod", instance="a", endpoint="/v1/locks", status="503"}'
        values: 0x20 0+15x20
      - series: 'synod_http_requests_total{job="synod", instance="a", endpoint="/actuator/health", status="503"}'
        values: 0+900x40
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 10m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 18m
        exp_samples: [{labels: '{alertname="SynodRequestsFail"}', value: 1}]
  - name: SynodRequestsSlow
    interval: 30s
    input_series:
      - series: 'synod_http_request_seconds_bucket{job="synod", instance="a", endpoint="/v1/locks", le="0.5"}'
        values: 0+100x20 2000+90x40
      - series: 'synod_http_request_seconds_bucket{job="synod", instance="a", endpoint="/v1/locks", le="1.0"}'
        values: 0+100x20 2000+100x40
      - series: 'synod_http_request_seconds_bucket{job="synod", instance="a", endpoint="/v1/locks", le="+Inf"}'
        values: 0+100x20 2000+100x40
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 18m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 24m
        exp_samples: [{labels: '{alertname="SynodRequestsSlow"}', value: 1}]
  - name: SynodSessionsExpire
    interval: 30s
    input_series:
      - {series: 'synod_sessions_expired_total{job="synod", instance="a"}', values: 0x4 30x20}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 2m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: '{alertname="SynodSessionsExpire"}', value: 1}]
  - name: SynodPresidentChangesOften
    interval: 30s
    input_series:
      - {series: 'synod_presidencies_changed_total{job="synod", instance="a"}', values: 1x4 3 4 5 6 7x20}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 2m}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{alertname="SynodPresidentChangesOften"}', value: 1}]
