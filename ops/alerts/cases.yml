# promtool test rules cases.yml: each alert once silent and once firing, then whole outages.
# The cases of the alerts that read vigie_problem are in tests/ops/alert_scenarios.py.
rule_files: [rules.yml]
evaluation_interval: 1m
group_eval_order: [vigie-service, vigie-recorded, vigie-centres, vigie-disks, vigie-doors, vigie-guard, vigie-pacs, vigie-watchdog]
tests:
  - name: VigieNodeDown
    interval: 30s
    input_series:
      - {series: 'up{job="vigie",site="lyon"}', values: '1x4 0x20'}
      - {series: 'up{job="vigie",site="bordeaux"}', values: '1x30'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieNodeDown",alertstate="firing"})', eval_time: 3m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieNodeDown",alertstate="firing"})'
        eval_time: 4m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  - name: a dead or unready board pages, but not one that restarts or whose node is down too
    interval: 1m
    input_series:
      - {series: 'up{job="vigie-board",site="dead"}', values: '1 0x5'}
      - {series: 'vigie_board_ready{site="unready"}', values: '1 0x5'}
      - {series: 'up{job="vigie-board",site="restarted"}', values: '1 1 0 1 1 1'}
      - {series: 'up{job="vigie-board",site="lost"}', values: '1 0x5'}
      - {series: 'vigie_in_service{site="dead"}', values: '1x6'}
      - {series: 'vigie_in_service{site="unready"}', values: '1x6'}
      - {series: 'vigie_in_service{site="restarted"}', values: '1x6'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieBoardDown",alertstate="firing"})', eval_time: 1m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieBoardDown",alertstate="firing"})'
        eval_time: 2m
        exp_samples: [{labels: '{site="dead"}', value: 1}, {labels: '{site="unready"}', value: 1}]
  - name: VigieStoredMessageRefused
    interval: 1m
    input_series:
      - {series: 'vigie_local_room_failed_replays_total{site="reunion"}', values: '0 0 1x3'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieStoredMessageRefused",alertstate="firing"})', eval_time: 1m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieStoredMessageRefused",alertstate="firing"})'
        eval_time: 3m
        exp_samples: [{labels: '{site="reunion"}', value: 1}]
  - name: VigieNotWatched
    interval: 30s
    input_series:
      - {series: 'up{job="vigie"}', values: '1x2'}
    promql_expr_test:
      - {expr: 'count by (severity) (ALERTS{alertname="VigieNotWatched",alertstate="firing"})', eval_time: 6m, exp_samples: []}
      - expr: 'count by (severity) (ALERTS{alertname="VigieNotWatched",alertstate="firing"})'
        eval_time: 8m
        exp_samples: [{labels: '{severity="page"}', value: 1}]
  # One gateway loses the waiting room, and later the other one stops.
  - name: VigiePacsNotWatched
    interval: 30s
    input_series:
      - {series: 'vigie_in_service{site="lyon"}', values: '1x30'}
      - {series: 'vigie_pacs_worklist_age_seconds{pacs="a",site="lyon"}', values: '0+30x30'}
      - {series: 'vigie_pacs_worklist_age_seconds{pacs="a",site="pau"}', values: '1x10 stale'}
    promql_expr_test:
      - {expr: 'count by (pacs) (ALERTS{alertname="VigiePacsNotWatched",alertstate="firing"})', eval_time: 5m, exp_samples: []}
      - expr: 'count by (pacs) (ALERTS{alertname="VigiePacsNotWatched",alertstate="firing"})'
        eval_time: 8m
        exp_samples: [{labels: '{pacs="a"}', value: 1}]
  # No gateway has ever answered.
  - name: VigiePacsNotWatched
    interval: 30s
    input_series:
      - {series: 'vigie_in_service{site="lyon"}', values: '1x30'}
      - {series: 'up{job="vigie-pacs",site="lyon"}', values: '0x10'}
    promql_expr_test:
      - {expr: 'count by (team) (ALERTS{alertname="VigiePacsNotWatched",alertstate="firing"})', eval_time: 0m, exp_samples: []}
      - expr: 'count by (team) (ALERTS{alertname="VigiePacsNotWatched",alertstate="firing"})'
        eval_time: 2m
        exp_samples: [{labels: '{team="both"}', value: 1}]
  - name: VigiePacsSilent
    interval: 30s
    input_series:
      - {series: 'vigie_pacs_failing_seconds{pacs="a",site="lyon"}', values: '0+30x20'}
      - {series: 'vigie_pacs_failing_seconds{pacs="a",site="pau"}', values: '0x8 30+30x12'}
    promql_expr_test:
      - {expr: 'count by (pacs) (ALERTS{alertname="VigiePacsSilent",alertstate="firing"})', eval_time: 4m, exp_samples: []}
      - expr: 'count by (pacs) (ALERTS{alertname="VigiePacsSilent",alertstate="firing"})'
        eval_time: 6m
        exp_samples: [{labels: '{pacs="a"}', value: 1}]
  - name: VigiePacsGatewayFails
    interval: 30s
    input_series:
      - {series: 'vigie_pacs_requests_total{pacs="a",site="lyon",result="failed"}', values: '0+1x50'}
      - {series: 'vigie_pacs_requests_total{pacs="a",site="pau",result="failed"}', values: '0 3x50'}
      - {series: 'vigie_pacs_sweep_cut{pacs="a",site="dax"}', values: '1x50'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigiePacsGatewayFails",alertstate="firing"})', eval_time: 10m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigiePacsGatewayFails",alertstate="firing"})'
        eval_time: 20m
        exp_samples: [{labels: '{site="lyon"}', value: 1}, {labels: '{site="dax"}', value: 1}]
  - name: VigiePacsUnknownHospital
    interval: 30s
    input_series:
      - {series: 'vigie_pacs_unknown_studies{pacs="a",site="lyon"}', values: '0x8 1x12'}
      - {series: 'vigie_pacs_disabled_hospitals{pacs="a",site="lyon"}', values: '0x20'}
    promql_expr_test:
      - {expr: 'count by (pacs) (ALERTS{alertname="VigiePacsUnknownHospital",alertstate="firing"})', eval_time: 4m, exp_samples: []}
      - expr: 'count by (pacs) (ALERTS{alertname="VigiePacsUnknownHospital",alertstate="firing"})'
        eval_time: 8m
        exp_samples: [{labels: '{pacs="a"}', value: 1}]
  # One centre in service is enough.
  - name: VigieNoLeader
    interval: 30s
    input_series:
      - {series: 'up{job="vigie",site="lyon"}', values: '1x30'}
      - {series: 'vigie_in_service{site="lyon"}', values: '1x4 0x20'}
      - {series: 'vigie_in_service{site="bordeaux"}', values: '1x8 0x20'}
    promql_expr_test:
      - {expr: 'count by (team) (ALERTS{alertname="VigieNoLeader",alertstate="firing"})', eval_time: 4m, exp_samples: []}
      - expr: 'count by (team) (ALERTS{alertname="VigieNoLeader",alertstate="firing"})'
        eval_time: 6m
        exp_samples: [{labels: '{team="both"}', value: 1}]
  # No node answers at all.
  - name: VigieNoLeader
    interval: 30s
    input_series:
      - {series: 'up{job="vigie",site="lyon"}', values: '1x4 0x20'}
      - {series: 'vigie_in_service{site="lyon"}', values: '1x4 stale'}
    promql_expr_test:
      - {expr: 'count by (team) (ALERTS{alertname="VigieNoLeader",alertstate="firing"})', eval_time: 2m, exp_samples: []}
      - expr: 'count by (team) (ALERTS{alertname="VigieNoLeader",alertstate="firing"})'
        eval_time: 4m
        exp_samples: [{labels: '{team="both"}', value: 1}]
  - name: VigieErasurePending
    interval: 5m
    input_series:
      - {series: 'vigie_storage_erasure_pending{site="lyon"}', values: '0 1x15'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieErasurePending",alertstate="firing"})', eval_time: 60m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieErasurePending",alertstate="firing"})'
        eval_time: 70m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  - name: VigieReportPdfFails
    interval: 30s
    input_series:
      - {series: 'vigie_report_pdfs_total{site="lyon",result="failed"}', values: '0x4 1x10'}
      - {series: 'vigie_report_pdfs_total{site="lyon",result="ok"}', values: '0+1x14'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieReportPdfFails",alertstate="firing"})', eval_time: 2m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieReportPdfFails",alertstate="firing"})'
        eval_time: 3m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  - name: VigieAuditLinesLost
    interval: 30s
    input_series:
      - {series: 'vigie_audit_lost_lines_total{site="lyon"}', values: '0x4 7x10'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieAuditLinesLost",alertstate="firing"})', eval_time: 2m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieAuditLinesLost",alertstate="firing"})'
        eval_time: 3m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  - name: VigieAuditSyslogFailing
    interval: 5m
    input_series:
      - {series: 'vigie_audit_syslog_failing{site="lyon"}', values: '0 1x5'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieAuditSyslogFailing",alertstate="firing"})', eval_time: 10m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieAuditSyslogFailing",alertstate="firing"})'
        eval_time: 20m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  - name: VigieAuditSyslogFailing
    interval: 5m
    input_series:
      - {series: 'vigie_audit_syslog_dropped_lines_total{site="lyon"}', values: '0 9x5'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieAuditSyslogFailing",alertstate="firing"})', eval_time: 10m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieAuditSyslogFailing",alertstate="firing"})'
        eval_time: 20m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  # Of five centres one is down, then another is cut off.
  - name: VigieMajorityAtRisk
    interval: 30s
    input_series:
      - {series: 'vigie_raft_voters{site="lyon"}', values: '5x40'}
      - {series: 'vigie_raft_role{site="lyon",role="follower"}', values: '1x40'}
      - {series: 'vigie_raft_role{site="bordeaux",role="follower"}', values: '1x40'}
      - {series: 'vigie_raft_role{site="marseille",role="follower"}', values: '1x40'}
      - {series: 'vigie_raft_role{site="nice",role="follower"}', values: '1x8 stale'}
      - {series: 'vigie_raft_role{site="pau",role="follower"}', values: '1x40'}
      - {series: 'vigie_in_service{site="lyon"}', values: '1x40'}
      - {series: 'vigie_in_service{site="bordeaux"}', values: '1x40'}
      - {series: 'vigie_in_service{site="marseille"}', values: '1x40'}
      - {series: 'vigie_in_service{site="nice"}', values: '1x8 stale'}
      - {series: 'vigie_in_service{site="pau"}', values: '1x16 0x24'}
    promql_expr_test:
      - {expr: 'count by (severity) (ALERTS{alertname="VigieMajorityAtRisk",alertstate="firing"})', eval_time: 8m, exp_samples: []}
      - expr: 'count by (severity) (ALERTS{alertname="VigieMajorityAtRisk",alertstate="firing"})'
        eval_time: 11m
        exp_samples: [{labels: '{severity="ticket"}', value: 1}]
  - name: VigieNodeRestarts
    interval: 30s
    input_series:
      - {series: 'vigie_crashes_total{site="lyon"}', values: '1x4 2x4 3x4 4x10'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieNodeRestarts",alertstate="firing"})', eval_time: 7m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieNodeRestarts",alertstate="firing"})'
        eval_time: 8m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  - name: VigieRoomsDiffer
    interval: 30s
    input_series:
      - {series: 'vigie_state_digest_mismatches_total{site="lyon"}', values: '0x4 1x10'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieRoomsDiffer",alertstate="firing"})', eval_time: 2m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieRoomsDiffer",alertstate="firing"})'
        eval_time: 3m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  # What is on its way for a moment is well.
  - name: VigieNotReplicated
    interval: 30s
    input_series:
      - {series: 'vigie_intake_unreplicated{site="lyon"}', values: '3x2 0x2 3x20'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieNotReplicated",alertstate="firing"})', eval_time: 4m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieNotReplicated",alertstate="firing"})'
        eval_time: 6m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  - name: VigieLeaderChanges
    interval: 30s
    input_series:
      - {series: 'vigie_raft_leader_changes_total{site="lyon"}', values: '0x4 1x40'}
      - {series: 'vigie_raft_leader_changes_total{site="bordeaux"}', values: '0x12 1 2 3 4x40'}
    promql_expr_test:
      - {expr: 'count by (severity) (ALERTS{alertname="VigieLeaderChanges",alertstate="firing"})', eval_time: 6m, exp_samples: []}
      - expr: 'count by (severity) (ALERTS{alertname="VigieLeaderChanges",alertstate="firing"})'
        eval_time: 10m
        exp_samples: [{labels: '{severity="ticket"}', value: 1}]
  - name: VigieCommitSlow
    interval: 30s
    input_series:
      - {series: 'vigie_raft_commit_duration_seconds_bucket{site="lyon",le="1"}', values: '0+10x20 200x40'}
      - {series: 'vigie_raft_commit_duration_seconds_bucket{site="lyon",le="2.5"}', values: '0+10x60'}
      - {series: 'vigie_raft_commit_duration_seconds_bucket{site="lyon",le="+Inf"}', values: '0+10x60'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieCommitSlow",alertstate="firing"})', eval_time: 10m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieCommitSlow",alertstate="firing"})'
        eval_time: 20m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  # Two builds of one release.
  - name: VigieVersionsDiffer
    interval: 5m
    input_series:
      - {series: 'vigie_build_info{site="lyon",version="0.1.0",commit="1111111"}', values: '1x320'}
      - {series: 'vigie_build_info{site="bordeaux",version="0.1.0",commit="2222222"}', values: '1x320'}
    promql_expr_test:
      - {expr: 'count by (severity) (ALERTS{alertname="VigieVersionsDiffer",alertstate="firing"})', eval_time: 23h, exp_samples: []}
      - expr: 'count by (severity) (ALERTS{alertname="VigieVersionsDiffer",alertstate="firing"})'
        eval_time: 25h
        exp_samples: [{labels: '{severity="ticket"}', value: 1}]
  # It fills within the day.
  - name: VigieDiskFilling
    interval: 5m
    input_series:
      - {series: 'vigie_storage_free_bytes{site="lyon"}', values: '900-5x60'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieDiskFilling",alertstate="firing"})', eval_time: 3h, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieDiskFilling",alertstate="firing"})'
        eval_time: 3h15m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  - name: VigieDiskDamaged
    interval: 30s
    input_series:
      - {series: 'vigie_storage_checksum_errors_total{site="lyon",kind="archive"}', values: '0x4 1x10'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieDiskDamaged",alertstate="firing"})', eval_time: 2m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieDiskDamaged",alertstate="firing"})'
        eval_time: 3m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  - name: VigieKeysRefused
    interval: 30s
    input_series:
      - {series: 'vigie_handshakes_refused_total{site="lyon",reason="unknown_key"}', values: '0 2x10 2+2x20'}
    promql_expr_test:
      - {expr: 'count by (reason) (ALERTS{alertname="VigieKeysRefused",alertstate="firing"})', eval_time: 5m, exp_samples: []}
      - expr: 'count by (reason) (ALERTS{alertname="VigieKeysRefused",alertstate="firing"})'
        eval_time: 10m
        exp_samples: [{labels: '{reason="unknown_key"}', value: 1}]
  - name: VigieEventsMissed
    interval: 30s
    input_series:
      - {series: 'vigie_notify_gaps_total{site="lyon"}', values: '0x4 1x10'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieEventsMissed",alertstate="firing"})', eval_time: 2m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieEventsMissed",alertstate="firing"})'
        eval_time: 3m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  - name: VigieExamWaits
    interval: 30s
    input_series:
      - {series: 'vigie_in_service{site="lyon"}', values: '1x400'}
      - {series: 'vigie_exam_oldest_wait_seconds{site="lyon",urgency="p2"}', values: '0+30x140'}
    promql_expr_test:
      - {expr: 'count by (severity,urgency) (ALERTS{alertname="VigieExamWaits",alertstate="firing"})', eval_time: 45m, exp_samples: []}
      - expr: 'count by (severity,urgency) (ALERTS{alertname="VigieExamWaits",alertstate="firing"})'
        eval_time: 46m
        exp_samples: [{labels: '{severity="ticket",urgency="p2"}', value: 1}]
  - name: VigieRequestWaits
    interval: 30s
    input_series:
      - {series: 'vigie_in_service{site="lyon"}', values: '1x400'}
      - {series: 'vigie_exam_oldest_request_seconds{site="lyon",urgency="p3"}', values: '0+30x140'}
    promql_expr_test:
      - {expr: 'count by (severity,urgency) (ALERTS{alertname="VigieRequestWaits",alertstate="firing"})', eval_time: 60m, exp_samples: []}
      - expr: 'count by (severity,urgency) (ALERTS{alertname="VigieRequestWaits",alertstate="firing"})'
        eval_time: 61m
        exp_samples: [{labels: '{severity="ticket",urgency="p3"}', value: 1}]
  # A node that restarts counts its log again; that is no news.
  - name: VigieLateReport
    interval: 30s
    input_series:
      - {series: 'vigie_reports_total{site="lyon",kind="late"}', values: '0x4 7x10 8x20'}
      - {series: 'vigie_reports_total{site="bordeaux",kind="late"}', values: '7x14 8x20'}
    promql_expr_test:
      - {expr: 'count by (severity) (ALERTS{alertname="VigieLateReport",alertstate="firing"})', eval_time: 5m, exp_samples: []}
      - expr: 'count by (severity) (ALERTS{alertname="VigieLateReport",alertstate="firing"})'
        eval_time: 9m
        exp_samples: [{labels: '{severity="ticket"}', value: 1}]
  # A node that restarts counts its log again; that is no news.
  - name: VigieExamsLate
    interval: 30s
    input_series:
      - {series: 'vigie_exams_late_total{site="lyon",urgency="p0"}', values: '0x4 7x10 8x20'}
      - {series: 'vigie_exams_late_total{site="bordeaux",urgency="p0"}', values: '7x14 8x20'}
    promql_expr_test:
      - {expr: 'count by (severity) (ALERTS{alertname="VigieExamsLate",alertstate="firing"})', eval_time: 5m, exp_samples: []}
      - expr: 'count by (severity) (ALERTS{alertname="VigieExamsLate",alertstate="firing"})'
        eval_time: 9m
        exp_samples: [{labels: '{severity="ticket"}', value: 1}]
  - name: VigieGuardSlow
    interval: 5m
    input_series:
      - {series: 'vigie_exam_first_image_to_report_seconds_sum{site="lyon",urgency="p1"}', values: '0+900x12 12300+1500x80'}
      - {series: 'vigie_exam_first_image_to_report_seconds_count{site="lyon",urgency="p1"}', values: '0+1x500'}
    promql_expr_test:
      - {expr: 'count by (severity) (ALERTS{alertname="VigieGuardSlow",alertstate="firing"})', eval_time: 1h, exp_samples: []}
      - expr: 'count by (severity) (ALERTS{alertname="VigieGuardSlow",alertstate="firing"})'
        eval_time: 4h
        exp_samples: [{labels: '{severity="ticket"}', value: 1}]
  - name: VigieHospitalWaits
    interval: 1m
    input_series:
      - {series: 'vigie_in_service{site="lyon"}', values: '1x200'}
      - {series: 'vigie_establishments_slow{site="lyon",urgency="p2"}', values: '0x10 1x200'}
    promql_expr_test:
      - {expr: 'count by (urgency) (ALERTS{alertname="VigieHospitalWaits",alertstate="firing"})', eval_time: 1h, exp_samples: []}
      - expr: 'count by (urgency) (ALERTS{alertname="VigieHospitalWaits",alertstate="firing"})'
        eval_time: 1h15m
        exp_samples: [{labels: '{urgency="p2"}', value: 1}]
  - name: VigieOffersExpire
    interval: 1m
    input_series:
      - {series: 'vigie_offers_made_total{site="lyon"}', values: '0+1x200'}
      - {series: 'vigie_offers_total{site="lyon",result="expired"}', values: '0x60 0+1x100'}
    promql_expr_test:
      - {expr: 'count by (severity) (ALERTS{alertname="VigieOffersExpire",alertstate="firing"})', eval_time: 1h, exp_samples: []}
      - expr: 'count by (severity) (ALERTS{alertname="VigieOffersExpire",alertstate="firing"})'
        eval_time: 1h40m
        exp_samples: [{labels: '{severity="ticket"}', value: 1}]
  # A node that restarts counts its log again; that is no news.
  - name: VigieReaderInterrupted
    interval: 30s
    input_series:
      - {series: 'vigie_read_interruptions_total{site="lyon"}', values: '0x4 7x10 8x20'}
      - {series: 'vigie_read_interruptions_total{site="bordeaux"}', values: '7x14 8x20'}
    promql_expr_test:
      - {expr: 'count by (severity) (ALERTS{alertname="VigieReaderInterrupted",alertstate="firing"})', eval_time: 5m, exp_samples: []}
      - expr: 'count by (severity) (ALERTS{alertname="VigieReaderInterrupted",alertstate="firing"})'
        eval_time: 9m
        exp_samples: [{labels: '{severity="ticket"}', value: 1}]
  # Lyon's third and fourth do not come; bordeaux has been there for a moment only.
  - name: VigieCanaryFails
    interval: 1m
    input_series:
      - {series: 'vigie_canary_total{site="lyon",result="ok"}', values: '1x4 2x4 3x20'}
      - {series: 'vigie_canary_total{site="bordeaux",result="ok"}', values: '_x18 0x12'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieCanaryFails",alertstate="firing"})', eval_time: 19m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieCanaryFails",alertstate="firing"})'
        eval_time: 22m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  # One in two thousand is late, then one in two hundred.
  - name: VigieCanarySlow
    interval: 5m
    input_series:
      - {series: 'vigie_canary_total{site="lyon",result="ok"}', values: '0+2000x30'}
      - {series: 'vigie_canary_total{site="lyon",result="bad"}', values: '0x30'}
      - {series: 'vigie_canary_duration_seconds_count{site="lyon"}', values: '0+2000x30'}
      - {series: 'vigie_canary_duration_seconds_bucket{site="lyon",le="30"}', values: '0+1999x12 25987+1990x18'}
    promql_expr_test:
      - {expr: 'count by (severity) (ALERTS{alertname="VigieCanarySlow",alertstate="firing"})', eval_time: 1h, exp_samples: []}
      - expr: 'count by (severity) (ALERTS{alertname="VigieCanarySlow",alertstate="firing"})'
        eval_time: 2h
        exp_samples: [{labels: '{severity="ticket"}', value: 1}]
  # Time begins in 1970: the backup of the evening before becomes old after an hour.
  - name: VigieBackupOld
    interval: 1m
    input_series:
      - {series: 'vigie_storage_last_backup_timestamp_seconds{site="lyon"}', values: '-90000x90'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieBackupOld",alertstate="firing"})', eval_time: 1h5m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieBackupOld",alertstate="firing"})'
        eval_time: 1h15m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  - name: VigieSecondFactorLocked
    interval: 1m
    input_series:
      - {series: 'vigie_second_factor_locks_total{site="lyon"}', values: '0x4 1x10'}
    promql_expr_test:
      - {expr: 'count by (site) (ALERTS{alertname="VigieSecondFactorLocked",alertstate="firing"})', eval_time: 4m, exp_samples: []}
      - expr: 'count by (site) (ALERTS{alertname="VigieSecondFactorLocked",alertstate="firing"})'
        eval_time: 6m
        exp_samples: [{labels: '{site="lyon"}', value: 1}]
  # While all is well, nothing else fires.
  - name: VigieWatchdog
    interval: 1m
    input_series:
      - {series: 'up{job="vigie",site="lyon"}', values: '1x20'}
      - {series: 'vigie_in_service{site="lyon"}', values: '1x20'}
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 10m
        exp_samples: [{labels: '{alertname="VigieWatchdog"}', value: 1}]

  # A centre of three is lost: the others see one alert, and its own Prometheus, cut off, one besides (which silences
  # the rest: alertmanager.yml).
  - name: a lost centre, as the others see it
    interval: 15s
    input_series:
      - {series: 'up{job="vigie",site="lyon"}', values: '1x8 0x60'}
      - {series: 'up{job="vigie",site="bordeaux"}', values: '1x60'}
      - {series: 'up{job="vigie",site="marseille"}', values: '1x60'}
      - {series: 'vigie_in_service{site="lyon"}', values: '1x8 stale'}
      - {series: 'vigie_in_service{site="bordeaux"}', values: '1x60'}
      - {series: 'vigie_in_service{site="marseille"}', values: '1x60'}
      - {series: 'vigie_raft_voters{site="bordeaux"}', values: '3x60'}
      - {series: 'vigie_raft_role{site="lyon",role="follower"}', values: '1x8 stale'}
      - {series: 'vigie_raft_role{site="bordeaux",role="leader"}', values: '1x60'}
      - {series: 'vigie_raft_role{site="marseille",role="follower"}', values: '1x60'}
    promql_expr_test:
      - expr: 'count by (alertname, site) (ALERTS{alertstate="firing",severity="page"})'
        eval_time: 12m
        exp_samples: [{labels: '{alertname="VigieNodeDown",site="lyon"}', value: 1}]

  - name: a disagreement is one page
    interval: 1m
    input_series:
      - {series: 'up{job="vigie",site="lyon"}', values: '1x20'}
      - {series: 'vigie_in_service{site="lyon"}', values: '1x20'}
      - {series: 'vigie_state_digest_mismatches_total{site="lyon"}', values: '0 1x5'}
      - {series: 'vigie_state_digest_mismatches_total{site="pau"}', values: '0 1x5'}
    promql_expr_test:
      - expr: 'count by (alertname) (count_over_time(ALERTS{severity="page",alertstate="firing"}[1h]))'
        eval_time: 5m
        exp_samples: [{labels: '{alertname="VigieNodeDamaged"}', value: 1}]
    alert_rule_test:
      - alertname: VigieNodeDamaged
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: page, team: oncall, cause: VigieRoomsDiffer, detail: One centre may show wrong exam data}
            exp_annotations:
              summary: "Find the damaged node. One centre may show wrong exam data (VigieRoomsDiffer)."
              link: ""
              second_link: ""
              runbook: ops/docs/runbook-alerts.md#vigienodedamaged
  - name: one failing kind of search pages, unless it is the sweep
    interval: 1m
    input_series:
      - {series: 'up{job="vigie",site="lyon"}', values: '1x20'}
      - {series: 'vigie_in_service{site="lyon"}', values: '1x20'}
      - {series: 'vigie_pacs_failing_seconds{pacs="a"}', values: '0x2'}
      - {series: 'vigie_pacs_search_failing_seconds{pacs="a",search="PatientID"}', values: '90x2'}
      - {series: 'vigie_pacs_search_failing_seconds{pacs="b",search="StudyDate"}', values: '90x2'}
    promql_expr_test:
      - expr: 'count by (alertname) (count_over_time(ALERTS{severity="page",alertstate="firing"}[1h]))'
        eval_time: 1m
        exp_samples: [{labels: '{alertname="VigieImagesMissing"}', value: 1}]
    alert_rule_test:
      - alertname: VigieImagesMissing
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: page, team: both, pacs: a}
            exp_annotations:
              summary: "Exams may be waiting for images in the PACS a. A technologist or regulator can mark them complete. Its searches fail (VigiePacsSilent)."
              link: ""
              second_link: ""
              runbook: ops/docs/runbook-alerts.md#vigieimagesmissing
