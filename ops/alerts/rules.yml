# Vigie's alert rules. prometheus.yml, beside this file, loads them.
#
# severity: page (a phone call, also at night), detail (a cause: it raises a page, whose text has its label `detail`)
#           or ticket (mail, for the next working day).
# team:     oncall (the engineer), clinical (the duty head) or both.
# runbook:  the section that says what to do, relative to /usr/share/doc/vigie.
# link:     a page's view for a phone, on a working board of another centre.
# second_link: the board of a centre that reaches no other. It cannot tell whether it is cut off or the last one running.
#
# The nodes decide what is a problem (vigie_problem). These rules add grace periods, dead processes and trends.
# Every node exports the whole waiting room, so figures about the room are taken once, from nodes that are in service.
# A node that restarts replays its log and counts it again; min() over the nodes hides that jump.
groups:
  # The rules of a group are evaluated in order, so a record, a cause and its page take one evaluation together.
  - name: vigie-service
    rules:
      # vigie-watch-prometheus.service pages when this is no longer recorded.
      - {record: "vigie:evaluated", expr: vector(1)}
      - {record: "vigie:in_service", expr: max by (site) (vigie_in_service)}
      - record: vigie:node_current
        expr: vigie:in_service == 1
      # By now, everything else that was cut off with it has been scraped again.
      - record: vigie:node_steady
        expr: vigie:node_current and vigie:node_current offset 45s
      # Including what the nodes in service say of the centre.
      - record: vigie:site_in_service
        expr: >-
          min by (site) (vigie:in_service
          or label_replace(min by (centre) (vigie_site_in_service and on (site) vigie:node_current), "site", "$1", "centre", "(.+)"))
      # Voters that answer and are in service.
      - record: vigie:voters_up
        expr: sum(vigie_raft_role{role!="learner"} and on (site) vigie:site_in_service == 1)

      # While no centre is in service, no wait can end. The records below then follow the nodes that have applied the
      # most, and never fall below their own last value, so clinical alerts keep firing even if no node answers.
      - record: vigie:node_freshest
        expr: max by (site) (vigie_raft_applied_index) == scalar(max(vigie_raft_applied_index))
      - record: vigie:exam_oldest_wait_seconds:max
        expr: >-
          max by (urgency) (vigie_exam_oldest_wait_seconds and on (site) vigie:node_current)
          or max by (urgency) ((vigie_exam_oldest_wait_seconds and on (site) vigie:node_freshest)
          or vigie:exam_oldest_wait_seconds:max)
      - record: vigie:exam_oldest_request_seconds:max
        expr: >-
          max by (urgency) (vigie_exam_oldest_request_seconds and on (site) vigie:node_current)
          or max by (urgency) ((vigie_exam_oldest_request_seconds and on (site) vigie:node_freshest)
          or vigie:exam_oldest_request_seconds:max)
      - record: vigie:establishments_slow:max
        expr: max by (urgency) (vigie_establishments_slow and on (site) vigie:node_current) or vigie:establishments_slow:max

      # No other centre can be in service, since those that do not answer are no majority. Otherwise this Prometheus may
      # be cut off with its node, in whose outdated shared room every exam under way would become overdue.
      - record: vigie:service_stopped
        expr: >-
          2 * count(vigie_raft_role{role!="learner"} == 1) >= max(vigie_raft_voters) unless on () vigie:node_current

      # Each node's own rows and those of nodes in service; without service, also the urgent ones of the freshest node.
      # A row stays until a node that knows its scope no longer lists it, or its centre is removed.
      # Other nodes have only a summary of a local room, without its deferrals, so its own node's word on waits prevails.
      - record: vigie:listed
        expr: >-
          max without (site, instance, job) ((vigie_problem and on (site, scope) vigie_problems_known == 1)
          or (vigie_problem and on (site) vigie_problems_known{scope="federation"} == 1
          unless (vigie_problem{kind="exam_waits"} and on (scope) vigie_problems_known == 1))
          or (vigie_problem{kind=~"exam_waits|request_waits|urgent_undelivered|nobody_reads|duty_lost|halted|quarantined|time_.*"}
          and on (site) vigie:node_freshest unless on () vigie:node_current)
          or (vigie_problem{kind=~".*_waits"} and on (site) vigie:node_freshest and on () vigie:service_stopped))
          or (vigie:listed unless on (scope) (vigie_problems_known == 1
          or (vigie:listed unless on (scope) vigie_problems_known and on () vigie_problems_known{scope="federation"} == 1)))
      # The same under the alerts' label names. Each alert keeps the one that fits its subject.
      - record: vigie:problem
        expr: >-
          label_join(label_join(label_join(vigie:listed, "site", "", "centre"), "establishment", "", "subject"), "pacs", "", "subject")

      # --- Causes ---
      # A centre that is down, quarantined, halted or stalled has its own alert.
      - alert: VigieCutOff
        expr: >-
          max by (site) (vigie:problem{kind=~"cut_off|node_down|no_service"}) and on (site) up{job="vigie"} == 1
          and on () vigie:node_current unless on (site) vigie:problem{kind=~"quarantined|halted|disk_stalled"}
        for: 1m
        labels: {severity: detail, team: oncall, detail: It is cut off from the other centres}
        annotations:
          summary: "{{ $labels.site }} is out of service: its requests are not being committed."
          runbook: ops/docs/runbook-alerts.md#vigiecutoff
      # The next five alerts come from the centre's own node. During a cut, only its own Prometheus may see them.
      - alert: VigieAwaitsConfirmation
        expr: max by (site) (vigie:problem{kind="awaits_confirmation"})
        labels: {severity: detail, team: both, detail: Confirm on its board that it works alone}
        annotations:
          summary: "{{ $labels.site }} is cut off, and does not answer its hospitals."
          runbook: ops/docs/runbook-alerts.md#vigieawaitsconfirmation
      - alert: VigieWorksAlone
        expr: max by (site) (vigie:problem{kind="works_alone"})
        labels: {severity: detail, team: both, detail: It works alone and needs a reader there}
        annotations:
          summary: "{{ $labels.site }} is working alone."
          runbook: ops/docs/runbook-alerts.md#vigieworksalone
      - alert: VigieReturnStuck
        expr: max by (site) (vigie:problem{kind="returning"})
        for: 15m
        labels: {severity: detail, team: oncall, detail: It has not handed over its local exams}
        annotations:
          summary: "{{ $labels.site }} is back in service, but has not handed over all its local exams and messages in 15 minutes."
          runbook: ops/docs/runbook-alerts.md#vigiereturnstuck
      - alert: VigieLocalRoomUnusable
        expr: max by (site) (vigie:problem{kind="local_room_unusable"})
        labels: {severity: detail, team: both, detail: The exams of its local room are not being read}
        annotations:
          summary: "{{ $labels.site }} cannot use the journal of its local room."
          runbook: ops/docs/runbook-alerts.md#vigielocalroomunusable
      - alert: VigieStoredMessageRefused
        expr: max by (site) (increase(vigie_local_room_failed_replays_total[15m])) > 0
        labels: {severity: detail, team: both, detail: An acknowledged HL7 message has had no effect}
        annotations:
          summary: "An HL7 message that {{ $labels.site }} acknowledged while working alone has had no effect."
          runbook: ops/docs/runbook-alerts.md#vigiestoredmessagerefused
      - alert: VigieSideUnacknowledged
        expr: max by (establishment, phone) (vigie:problem{kind="side_unacknowledged"})
        for: 2m
        labels: {severity: detail, team: clinical, detail: A report may name the wrong side}
        annotations:
          summary: "{{ $labels.establishment }} has changed an exam's side, and its report may have the old one."
          runbook: ops/docs/runbook-alerts.md#vigiesideunacknowledged
      - alert: VigieResendNeeded
        expr: max by (centre) (vigie:problem{kind="resend_needed"})
        labels: {severity: detail, team: clinical, detail: Acknowledged orders may be lost and must be resent}
        annotations:
          summary: "{{ $labels.centre }} may have lost orders that it had acknowledged."
          runbook: ops/docs/runbook-alerts.md#vigieresendneeded
      # A centre whose node is out of service has its own alert.
      - alert: VigieBoardDown
        expr: >-
          max by (site) (up{job="vigie-board"} == 0 or vigie_board_ready == 0 or vigie:problem{kind="board_down"})
          and on (site) vigie:node_current
        for: 1m
        labels: {severity: detail, team: oncall, detail: Its web board is down or reaches no node}
        annotations:
          summary: "The board at {{ $labels.site }} is down or reaches no node."
          runbook: ops/docs/runbook-alerts.md#vigieboarddown
      - alert: VigieBoardCertificateExpired
        # A board without a key of its own cannot report to the nodes.
        expr: max by (site) (vigie:problem{kind="board_certificate_expired"} or 0 < vigie_board_certificate_expiry_timestamp_seconds < time())
        labels: {severity: detail, team: oncall, detail: Its board's certificate has expired}
        annotations:
          summary: Browsers refuse the board at {{ $labels.site }}, because its certificate has expired.
          runbook: ops/docs/runbook-alerts.md#vigieboardcertificateexpired
      - alert: VigieNodeRestarts
        expr: changes(vigie_crashes_total[15m]) >= 3
        labels: {severity: detail, team: oncall, detail: It keeps restarting}
        annotations:
          summary: "The node at {{ $labels.site }} crashed {{ $value }} times in 15 minutes."
          runbook: ops/docs/runbook-alerts.md#vigienoderestarts
      - alert: VigieQuarantined
        expr: max by (site) (vigie:problem{kind=~"quarantined|local_room_frozen"})
        for: 1m  # if the service has stopped, VigieNoLeader comes first and inhibits this
        labels: {severity: detail, team: oncall, detail: It has lost data or was cloned}
        annotations:
          summary: "{{ $labels.site }} has lost data or was cloned, and is out of service until it rejoins."
          runbook: ops/docs/runbook-alerts.md#vigiequarantined
      - alert: VigieHalted
        expr: max by (site) (vigie:problem{kind="halted"})
        labels: {severity: detail, team: oncall, detail: A log entry crashes it}
        annotations:
          summary: "{{ $labels.site }} has halted at a log entry that crashed it three times, and is out of service."
          runbook: ops/docs/runbook-alerts.md#vigiehalted
      - alert: VigieRoomsDiffer
        expr: increase(vigie_state_digest_mismatches_total[15m]) > 0
        labels: {severity: detail, team: oncall, detail: One centre may show wrong exam data}
        annotations:
          summary: "{{ $labels.site }} and another centre computed different waiting rooms."
          runbook: ops/docs/runbook-alerts.md#vigieroomsdiffer
      - alert: VigieNotReplicated
        expr: vigie_intake_unreplicated > 0
        for: 2m
        labels: {severity: detail, team: oncall, detail: Its requests are not being committed}
        annotations:
          summary: "{{ $labels.site }} has had uncommitted requests for two minutes."
          runbook: ops/docs/runbook-alerts.md#vigienotreplicated
      # Each centre submits a synthetic exam every five minutes. Two in a row have failed or are missing.
      - alert: VigieCanaryFails
        expr: >-
          sum by (site) (increase(vigie_canary_total{result="ok"}[11m])) == 0
          and on (site) vigie_canary_total{result="ok"} offset 11m
        labels: {severity: detail, team: oncall, detail: Its synthetic exams fail}
        annotations:
          summary: "Synthetic exams at {{ $labels.site }} have failed for ten minutes."
          runbook: ops/docs/runbook-alerts.md#vigiecanaryfails
      - alert: VigieIntakeStopped
        expr: max by (site) (vigie:problem{kind="disk_full"})
        labels: {severity: detail, team: oncall, detail: It is full and new requests are refused}
        annotations:
          summary: "The disk at {{ $labels.site }} is full."
          runbook: ops/docs/runbook-alerts.md#vigieintakestopped
      - alert: VigieDiskStalled
        expr: max by (site) (vigie:problem{kind="disk_stalled"})
        for: 1m
        labels: {severity: detail, team: oncall, detail: It has stalled and the centre is out of service}
        annotations:
          summary: "The disk at {{ $labels.site }} has stalled."
          runbook: ops/docs/runbook-alerts.md#vigiediskstalled
      - alert: VigieArchiveDamaged
        expr: max by (site) (vigie:problem{kind="archive_damaged"})
        labels: {severity: detail, team: oncall, detail: Its archive is damaged}
        annotations:
          summary: "An archive file at {{ $labels.site }} is damaged."
          runbook: ops/docs/runbook-alerts.md#vigiearchivedamaged
      - alert: VigieAuditFailing
        expr: max by (site) (vigie:problem{kind="audit_failing"})
        for: 1m
        labels: {severity: detail, team: oncall, detail: Do not restart the node while its audit trail is only in memory}
        annotations:
          summary: "{{ $labels.site }} cannot write its audit trail."
          runbook: ops/docs/runbook-alerts.md#vigieauditfailing
      - alert: VigieReportUndelivered
        expr: max by (establishment, phone) (vigie:problem{kind="report_undelivered"}) > 600
        labels: {severity: detail, team: oncall, detail: A signed report has waited ten minutes}
        annotations:
          summary: "{{ $labels.establishment }} has waited {{ humanizeDuration $value }} for a signed report."
          runbook: ops/docs/runbook-alerts.md#vigiereportundelivered
      - alert: VigieFeedSilent
        expr: max by (establishment, phone, feed) (vigie:problem{kind="feed_silent"})
        for: 2m
        labels: {severity: detail, team: oncall, detail: Its orders may not be arriving}
        annotations:
          summary: "{{ $labels.feed }} has sent nothing for longer than expected."
          runbook: ops/docs/runbook-alerts.md#vigiefeedsilent
      - alert: VigieOrderRefused
        # The regulators see it at once.
        expr: max by (establishment, phone) (vigie:problem{kind="order_refused"})
        for: 5m
        labels: {severity: detail, team: both, detail: An order or a change was refused}
        annotations:
          summary: "An HL7 message from {{ $labels.establishment }} was refused, and no regulator has dealt with it."
          runbook: ops/docs/runbook-alerts.md#vigieorderrefused
      - alert: VigieExamWaits
        expr: max by (site, urgency) (vigie:problem{kind="exam_waits"})
        labels: {severity: detail, team: clinical, detail: An urgent exam is waiting too long for a reader}
        annotations:
          summary: >-
            An urgent exam ({{ $labels.urgency }}) has waited {{ humanizeDuration $value }} for a
            reader{{ with $labels.site }} in the local room of {{ . }}{{ end }}.
          runbook: ops/docs/runbook-alerts.md#vigieexamwaits
      - alert: VigieRequestWaits
        expr: max by (site, urgency) (vigie:problem{kind="request_waits"})
        labels: {severity: detail, team: clinical, detail: An urgent request is waiting too long for a regulator}
        annotations:
          summary: >-
            An urgent request ({{ $labels.urgency }}) has waited {{ humanizeDuration $value }} for a
            regulator{{ with $labels.site }} in the local room of {{ . }}{{ end }}.
          runbook: ops/docs/runbook-alerts.md#vigierequestwaits
      # VigieHospitalWaits is a ticket about turnaround times.
      - alert: VigieScanWaits
        expr: max by (site, urgency) (vigie:problem{kind="hospital_waits"})
        labels: {severity: detail, team: clinical, detail: Phone the hospital for its overdue answer or images}
        annotations:
          summary: "An urgent exam ({{ $labels.urgency }}) has waited {{ humanizeDuration $value }} for its hospital."
          runbook: ops/docs/runbook-alerts.md#vigiescanwaits
      - alert: VigieReadingWaits
        expr: max by (site, urgency) (vigie:problem{kind="reading_waits"})
        labels: {severity: detail, team: clinical, detail: Its report is overdue. Phone the reader or take the exam over}
        annotations:
          summary: "An urgent exam ({{ $labels.urgency }}) has waited {{ humanizeDuration $value }} for its report."
          runbook: ops/docs/runbook-alerts.md#vigiereadingwaits
      - alert: VigieCallWaits
        expr: max by (site, urgency) (vigie:problem{kind="call_waits"})
        labels: {severity: detail, team: clinical, detail: Nobody has phoned an instruction or a result to its hospital}
        annotations:
          summary: "A call about an urgent exam ({{ $labels.urgency }}) has waited {{ humanizeDuration $value }}."
          runbook: ops/docs/runbook-alerts.md#vigiecallwaits
      - alert: VigieCriticalWaits
        expr: max by (site, urgency) (vigie:problem{kind="critical_waits"})
        labels: {severity: detail, team: clinical, detail: A critical result has not reached the doctor. Phone it now}
        annotations:
          summary: "A critical result has waited {{ humanizeDuration $value }} to reach the doctor."
          runbook: ops/docs/runbook-alerts.md#vigiecriticalwaits
      - alert: VigieTaskWaits
        expr: max by (site, urgency) (vigie:problem{kind="task_waits"})
        labels: {severity: detail, team: clinical, detail: A hold or a task is overdue. Open the duty screen}
        annotations:
          summary: "A hold or a task of an urgent exam ({{ $labels.urgency }}) has lasted {{ humanizeDuration $value }}."
          runbook: ops/docs/runbook-alerts.md#vigietaskwaits
      - alert: VigieNobodyReads
        expr: max(vigie:problem{kind="nobody_reads"})
        for: 1m
        labels: {severity: detail, team: clinical, detail: Exams are waiting and no reader is logged in}
        annotations:
          summary: "Exams are waiting, and no reader is logged in at any centre."
          runbook: ops/docs/runbook-alerts.md#vigienobodyreads
      - alert: VigieDutyLost
        expr: max(vigie:problem{kind="duty_lost"})
        labels: {severity: detail, team: clinical, detail: The duty head is unreachable and has no deputy}
        annotations:
          summary: "The duty head has been unreachable for {{ humanizeDuration $value }}, and no deputy has taken over."
          runbook: ops/docs/runbook-alerts.md#vigiedutylost
      # Two gateways may watch one PACS. A page needs all of them to fail; one that fails alone is a ticket.
      # The nodes do not list a gateway that has never reached them, so the gateways' own metrics count too.
      - record: vigie:pacs_watched
        expr: count by (pacs) (vigie_pacs_worklist_age_seconds < 30)
      - alert: VigiePacsNotWatched
        expr: >-
          (max by (pacs) (vigie:problem{kind="pacs_not_watched"})
          or (max by (pacs) (vigie_pacs_worklist_age_seconds or (max_over_time(vigie_pacs_worklist_age_seconds[1d])
          and on (instance) up{job="vigie-pacs"} == 0)) unless on (pacs) vigie:pacs_watched)
          or (count(up{job="vigie-pacs"}) unless on () count(up{job="vigie-pacs"} == 1) unless on ()
          max_over_time(vigie_pacs_worklist_age_seconds[1d]))) and on () vigie:node_current
        for: 1m
        labels: {severity: detail, team: both, detail: No gateway is watching it}
        annotations:
          summary: "No gateway reports the images in {{ with $labels.pacs }}the PACS {{ . }}{{ else }}any PACS{{ end }}."
          runbook: ops/docs/runbook-alerts.md#vigiepacsnotwatched
      - alert: VigiePacsSilent
        # No exam depends on the sweep by date.
        expr: >-
          min by (pacs) (max without (search) (vigie_pacs_search_failing_seconds{search!="StudyDate"}) > 60
          or vigie_pacs_failing_seconds) > 60 or max by (pacs) (vigie:problem{kind="pacs_silent"})
        labels: {severity: detail, team: both, detail: Its searches fail}
        annotations:
          summary: "Searches in the PACS {{ $labels.pacs }} have failed for over a minute."
          runbook: ops/docs/runbook-alerts.md#vigiepacssilent
      - alert: VigiePacsUnknownHospital
        expr: max by (pacs) (vigie:problem{kind="pacs_unknown_hospital"} or vigie_pacs_unknown_studies + vigie_pacs_disabled_hospitals > 0)
        for: 2m
        labels: {severity: detail, team: oncall, detail: Some studies fit no enabled hospital}
        annotations:
          summary: "The PACS {{ $labels.pacs }} has studies, or a hospital, that the gateway cannot report."
          runbook: ops/docs/runbook-alerts.md#vigiepacsunknownhospital
      # The window spans the retries of a ticket, and those of a failing watchdog service.
      - alert: VigiePagingFails
        expr: max by (integration) (increase(alertmanager_notifications_failed_total[6m])) > 0
        labels: {severity: detail, team: both, detail: Pages may not be arriving}
        annotations:
          summary: Alertmanager cannot send to a destination of the kind {{ $labels.integration }}.
          runbook: ops/docs/runbook-alerts.md#vigiepagingfails
      # Only evidence of a repair ends a cause. It stays while its grace period runs again, as after a restart of
      # Prometheus, and while the gateways or the node that could show the repair are away.
      - record: vigie:cause
        expr: >-
          group without (alertname, alertstate, severity, instance, job)
          (label_join(ALERTS{alertstate="firing",severity="detail"}, "cause", "", "alertname"))
          or (vigie:cause and on (detail, site, establishment, pacs) ALERTS{alertstate="pending"})
          or (vigie:cause{pacs!=""} and on (pacs) ALERTS{alertname="VigiePacsNotWatched"})
          or (vigie:cause{cause=~"Vigie(CutOff|Board.*|NodeRestarts|RoomsDiffer|NotReplicated|CanaryFails|Stored.*)"}
          and on (site) up{job="vigie"} unless on (site) vigie:node_steady)
          or (vigie:cause{cause=~"VigiePacs.*"} unless on () vigie:node_steady)
      # The boards for a page's link, best first: healthy, ready, answering, or only out of this centre's reach. The last
      # is the only board that answers but has no service, which is that of a cut-off centre. A cut hides the other centres
      # together, so if the last of them went alone, that board is the survivor's. The link uses the subject's own board
      # only if no other works.
      - {record: "vigie:down_since", expr: 'max by (site) (ALERTS_FOR_STATE{alertname="VigieNodeDown"})'}
      - record: vigie:board_rank
        expr: >-
          (up{job="vigie-board"} * 0 and on (site) (vigie:problem{kind="board_down"} or vigie:cause{cause=~"VigieBoard.*"}))
          or (5 * (vigie_board_ready == 1) and on (site) vigie:node_current unless on (site) vigie:cause)
          or (4 * (vigie_board_ready == 1) and on () vigie:node_current)
          or (3 * (up{job="vigie-board"} == 1) and on () (sum(up{job="vigie-board"}) > 1
          or count(vigie:down_since > scalar(max(vigie:down_since)) - 45) == 1))
          or 2 - up{job="vigie-board"}

      # --- Pages ---
      # Also when the nodes have a leader but commit nothing, and when no node answers. The Prometheus of a cut-off
      # centre cannot tell whether the others are in service, so the text names the centres that it reaches.
      - alert: VigieNoLeader
        expr: >-
          count(up{job="vigie"}) unless on () (vigie:node_steady
          or (vigie:node_current unless on () ALERTS{alertname="VigieNoLeader",alertstate="firing"}))
        for: 30s
        labels: {severity: page, team: both}
        annotations:
          summary: >-
            No service{{ range $i, $node := query "up{job='vigie'} == 1" | sortByLabel "site" }}{{ if $i }},{{ else }} at{{ end }}
            {{ $node.Labels.site }}{{ end }}. Hospitals must phone, unless their centre works
            alone.{{ with query "up{job='vigie'} == 0" | sortByLabel "site" }} No answer
            from{{ range $i, $node := . }}{{ if $i }},{{ end }} {{ $node.Labels.site }}{{ end }}: phone to ask whether
            the service continues there.{{ end }}
          link: &link >-
            {{ $site := or $labels.site $labels.centre -}}
            {{ with printf "sort_desc(vigie:board_rank{site!=%q} or clamp_max(vigie:board_rank > 2, 2.5) or -vigie:board_rank)" $site | query -}}
            https://{{ first . | label "instance" }}/#federation?alert=
            {{- if $labels.cause }}{{ $labels.cause }}{{ else if $labels.instance }}VigieNodeDown{{ else if or $site $labels.pacs }}
            {{- range $i, $one := printf "vigie:cause{site=%q,pacs=%q}" $site $labels.pacs | query | sortByLabel "cause" }}
            {{- if $i }},{{ end }}{{ $one.Labels.cause }}{{ end }}{{ end -}}
            &subject={{ or $labels.establishment $site $labels.pacs $labels.integration | urlquery }}{{ end }}
          second_link: &second_link >-
            {{ range query "up{job='vigie-board'} == 1 and on () sum(up{job='vigie-board'}) == 1 unless on () vigie:node_current" -}}
            https://{{ .Labels.instance }}/#federation{{ end }}
          runbook: ops/docs/runbook-alerts.md#vigienoleader
      # From signature to call: 45 s, plus at most 15 s each for scrape and evaluation, 10 s of group_wait, and 3 s for
      # each Alertmanager that is ahead in the cluster. The 45 s allow one attempt from a second centre.
      - alert: VigieUrgentReportUndelivered
        expr: max by (establishment, phone, urgency) (vigie:problem{kind="urgent_undelivered"}) > 45
        labels: {severity: page, team: both}
        annotations:
          summary: >-
            {{ $labels.establishment }} has not received a {{ $labels.urgency }} report that was signed
            {{ humanizeDuration $value }} ago. Phone the result now{{ with $labels.phone }}: {{ . }}{{ end }}.
          link: *link
          second_link: *second_link
          runbook: ops/docs/runbook-alerts.md#vigieurgentreportundelivered
      - alert: VigieNodeDown
        expr: up{job="vigie"} == 0
        for: 1m
        labels: {severity: page, team: oncall}
        annotations:
          summary: >-
            The node at {{ $labels.site }} does not answer: it may be stopped or cut off. Its hospitals and users must use
            another centre, unless it works alone. With three voters, one more failure stops the service.
          link: *link
          second_link: *second_link
          runbook: ops/docs/runbook-alerts.md#vigienodedown
      - alert: VigieNotWatched
        # A new Prometheus gets a minute for its first scrape.
        expr: >-
          vigie:cause{cause="VigiePagingFails"} or (absent(up{job="vigie"}) and on () vigie:evaluated offset 1m)
        labels: {severity: page, team: '{{ or $labels.team "oncall" }}'}
        annotations:
          summary: >-
            {{ with $labels.integration }}Notifications by {{ . }} fail, so pages may not be arriving. Watch the linked list,
            and have the engineer run `vigie test-page`.{{ else -}}
            This Prometheus is not monitoring any node, so it cannot raise any other alert.{{ end }}
          link: *link
          second_link: *second_link
          runbook: ops/docs/runbook-alerts.md#vigienotwatched
      - alert: VigieTimeWrong
        # A restart of Prometheus would interrupt a `for` of this length.
        expr: max(vigie:problem{kind=~"time_wrong|time_unconfirmed"}) and on () vigie:problem{kind=~"time_.*"} offset 2m
        labels: {severity: page, team: oncall}
        annotations:
          summary: >-
            Most centres' clocks do not show the federation's time. Reports may be dated wrongly, and valid keys refused.
          link: *link
          second_link: *second_link
          runbook: ops/docs/runbook-alerts.md#vigietimewrong
      # After a repair, the next synthetic exam is up to five minutes away. Another page prevents this one, but does not end it.
      - alert: VigieCentreFailing
        expr: >-
          group by (site) (vigie:cause{cause=~"Vigie(CutOff|ReturnStuck|BoardDown|BoardCertificateExpired)"}
          or (vigie:cause{cause=~"Vigie(AwaitsConfirmation|WorksAlone|NotReplicated|CanaryFails)"}
          and on (site) ALERTS{alertname="VigieCentreFailing"})
          or (vigie:cause{cause=~"Vigie(AwaitsConfirmation|WorksAlone|NotReplicated)"}
          unless on (site) vigie:cause{cause=~"Vigie(Quarantined|Halted|DiskStalled)"})
          or (vigie:cause{cause="VigieCanaryFails"} unless on (site)
          last_over_time(ALERTS{alertstate="firing",alertname=~"Vigie(NodeDown|Quarantined|Halted|IntakeStopped|DiskStalled)"}[6m])))
        labels: {severity: page, team: oncall}
        annotations:
          summary: >-
            Restore the service at {{ $labels.site }}.{{ range printf "vigie:cause{site=%q}" $labels.site | query | sortByLabel "cause" }}
            {{ .Labels.detail }} ({{ .Labels.cause }}).{{ end }}
          link: *link
          second_link: *second_link
          runbook: ops/docs/runbook-alerts.md#vigiecentrefailing
      # Every node of a disagreement reports it.
      - alert: VigieNodeDamaged
        expr: >-
          group by (site) (vigie:cause{cause=~"Vigie(Quarantined|Halted|ArchiveDamaged|NodeRestarts)"})
          or group by (cause, detail) (vigie:cause{cause="VigieRoomsDiffer"})
        labels: {severity: page, team: oncall}
        annotations:
          summary: >-
            {{ if $labels.cause }}Find the damaged node. {{ $labels.detail }} ({{ $labels.cause }}).{{ else -}}
            Repair the node at {{ $labels.site }}.{{ range printf "vigie:cause{site=%q}" $labels.site | query | sortByLabel "cause" }}
            {{ .Labels.detail }} ({{ .Labels.cause }}).{{ end }}{{ end }}
          link: *link
          second_link: *second_link
          runbook: ops/docs/runbook-alerts.md#vigienodedamaged
      - alert: VigieDiskUnwritable
        expr: >-
          group by (site) (vigie:cause{cause=~"Vigie(IntakeStopped|DiskStalled|AuditFailing|LocalRoomUnusable)"})
        labels: {severity: page, team: oncall}
        annotations:
          summary: >-
            Repair the disk at {{ $labels.site }}, and check VigieAuditFailing before any
            restart.{{ range printf "vigie:cause{site=%q}" $labels.site | query | sortByLabel "cause" }}
            {{ .Labels.detail }} ({{ .Labels.cause }}).{{ end }}
          link: *link
          second_link: *second_link
          runbook: ops/docs/runbook-alerts.md#vigiediskunwritable
      # An urgent report for the same hospital has already paged.
      - alert: VigieHospitalLink
        expr: >-
          group by (cause, detail, feed, establishment) (vigie:cause{cause=~"Vigie(FeedSilent|OrderRefused)"})
          or vigie:cause{cause="VigieStoredMessageRefused"}
          or (vigie:cause{cause="VigieReportUndelivered"} unless on (establishment) (ALERTS{alertname="VigieUrgentReportUndelivered"}
          unless on (establishment) ALERTS{cause="VigieReportUndelivered"}))
        labels: {severity: page, team: oncall}
        annotations:
          summary: >-
            Check the HL7 link with {{ or $labels.establishment $labels.feed (print "the hospitals of " $labels.site) }}
            {{- with printf "vigie:cause{establishment=%q,phone!=''}" $labels.establishment | query }}: {{ first . | label "phone" }}{{ end }}.
            {{ $labels.detail }} ({{ $labels.cause }}).
          link: *link
          second_link: *second_link
          runbook: ops/docs/runbook-alerts.md#vigiehospitallink
      - alert: VigieImagesMissing
        expr: >-
          group by (pacs, team) (vigie:cause{cause=~"Vigie(PacsNotWatched|PacsSilent|PacsUnknownHospital)"})
        labels: {severity: page}
        annotations:
          summary: >-
            Exams may be waiting for images in {{ with $labels.pacs }}the PACS {{ . }}{{ else }}every PACS{{ end }}.
            A technologist or regulator can mark them
            complete.{{ range printf "vigie:cause{cause=~'VigiePacs.*',pacs=%q}" $labels.pacs | query | sortByLabel "cause" }}
            {{ .Labels.detail }} ({{ .Labels.cause }}).{{ end }}
          link: *link
          second_link: *second_link
          runbook: ops/docs/runbook-alerts.md#vigieimagesmissing
      # The duty head's pages. In the last two, each cause may concern another patient, so each one calls.
      - alert: VigieCentreAlone
        expr: >-
          group by (site) (vigie:cause{cause=~"Vigie(AwaitsConfirmation|WorksAlone)"})
        labels: {severity: page, team: clinical}
        annotations:
          summary: >-
            Phone the centre {{ $labels.site }}, and check that a reader is logged in
            there.{{ range printf "vigie:cause{site=%q}" $labels.site | query | sortByLabel "cause" }}
            {{ .Labels.detail }} ({{ .Labels.cause }}).{{ end }}
          link: *link
          second_link: *second_link
          runbook: ops/docs/runbook-alerts.md#vigiecentrealone
      - alert: VigiePhoneHospital
        expr: >-
          vigie:cause{cause=~"Vigie(SideUnacknowledged|ResendNeeded|OrderRefused|StoredMessageRefused|LocalRoomUnusable)"}
        labels: {severity: page, team: clinical}
        annotations:
          summary: >-
            Phone {{ with or $labels.centre $labels.site }}the hospitals of {{ . }}{{ else }}{{ $labels.establishment }}{{ end }}
            {{- with $labels.phone }}: {{ . }}{{ end }}. {{ $labels.detail }} ({{ $labels.cause }}).
          link: *link
          second_link: *second_link
          runbook: ops/docs/runbook-alerts.md#vigiephonehospital
      - alert: VigieStaffNeeded
        expr: >-
          vigie:cause{cause=~"Vigie((Exam|Request|Scan|Reading|Call|Critical|Task)Waits|NobodyReads|DutyLost)"}
        labels: {severity: page, team: clinical}
        annotations:
          summary: >-
            {{ if match "Exam|Request|Nobody|Duty" $labels.cause }}Call in staff{{ else }}Action is needed{{ end -}}
            {{ with $labels.urgency }} for a {{ . }}{{ end }}{{ with $labels.site }} at {{ . }}{{ end }}.
            {{ $labels.detail }} ({{ $labels.cause }}).
          link: *link
          second_link: *second_link
          runbook: ops/docs/runbook-alerts.md#vigiestaffneeded

  - name: vigie-recorded
    rules:
      # No rule reads the next five, but operators' dashboards may.
      - record: vigie:quarantined
        expr: group by (site) (vigie:problem{kind="quarantined"})
      - record: vigie:urgent_report_undelivered_seconds:max
        expr: max by (establishment, phone, urgency) (vigie:problem{kind="urgent_undelivered"})
      - record: vigie:duty_lost_seconds:max
        expr: >-
          max(vigie_duty_lost_seconds and on (site) vigie:node_current)
          or max((vigie_duty_lost_seconds and on (site) vigie:node_freshest) or vigie:duty_lost_seconds:max)
      - record: vigie:readers:max
        expr: max(sum by (site) (vigie_readers and on (site) vigie:node_current)) or vigie:readers:max
      - record: vigie:local_wait_seconds:max
        expr: >-
          max by (site, urgency) (label_replace(max by (centre, urgency) (vigie_outstanding_seconds{kind="local_wait"}),
          "site", "$1", "centre", "(.+)") or vigie_local_room_oldest_wait_seconds)
      - record: vigie:storage_sync_seconds:p99
        expr: histogram_quantile(0.99, sum by (site, le) (rate(vigie_storage_sync_duration_seconds_bucket[5m])))
      - record: vigie:raft_commit_seconds:p99
        expr: histogram_quantile(0.99, sum by (site, le) (rate(vigie_raft_commit_duration_seconds_bucket[5m])))
      # The share of synthetic exams that failed or took over 30 seconds.
      - record: vigie:canary_late:ratio3d
        expr: >-
          (sum(increase(vigie_canary_total{result="bad"}[3d])) + sum(increase(vigie_canary_duration_seconds_count[3d]))
          - sum(increase(vigie_canary_duration_seconds_bucket{le="30"}[3d]))) / sum(increase(vigie_canary_total[3d]))
      - record: vigie:canary_late:ratio6h
        expr: >-
          (sum(increase(vigie_canary_total{result="bad"}[6h])) + sum(increase(vigie_canary_duration_seconds_count[6h]))
          - sum(increase(vigie_canary_duration_seconds_bucket{le="30"}[6h]))) / sum(increase(vigie_canary_total[6h]))
      # The main service indicator; its target is 16 minutes.
      - record: vigie:first_image_to_report_seconds:mean24h
        expr: >-
          min(sum by (site) (increase(vigie_exam_first_image_to_report_seconds_sum[24h]))
          / sum by (site) (increase(vigie_exam_first_image_to_report_seconds_count[24h])))

  - name: vigie-centres
    rules:
      - alert: VigieLinkRelayed
        expr: max by (site, peer, via) (vigie_peer_relayed and on (site) vigie:node_current) and on () vigie:problem{kind="link_relayed"}
        for: 2m
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            {{ $labels.site }} reaches {{ $labels.peer }} only through {{ $labels.via }}, because the direct link is broken.
          runbook: ops/docs/runbook-alerts.md#vigielinkrelayed
      - alert: VigieMajorityAtRisk
        # For federations that tolerate two failures. Each missing centre has already paged.
        expr: >-
          vigie:voters_up <= floor(max(vigie_raft_voters) / 2) + 1
          and max(vigie_raft_voters) - vigie:voters_up > 1
        for: 2m
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            Only {{ $value }} voting centres are in service. One more failure stops the service.
          runbook: ops/docs/runbook-alerts.md#vigiemajorityatrisk
      - alert: VigieLeaderChanges
        expr: sum(increase(vigie_raft_leader_changes_total[15m])) > 3
        for: 1m
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            The leader changed {{ printf "%.0f" $value }} times in 15 minutes. Each change pauses the service briefly.
          runbook: ops/docs/runbook-alerts.md#vigieleaderchanges
      - alert: VigieCommitSlow
        expr: vigie:raft_commit_seconds:p99 > 1
        for: 5m
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            Commits take over a second (the leader is {{ $labels.site }}). Readers and regulators wait that long at each
            step.
          runbook: ops/docs/runbook-alerts.md#vigiecommitslow
      - alert: VigieClockWrong
        expr: max by (site) (vigie:problem{kind=~"clock_wrong|clocks_differ"})
        for: 2m
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            The clock at {{ or $labels.site "one centre" }} is wrong. Its log and its checks of certificates are affected.
          runbook: ops/docs/runbook-alerts.md#vigieclockwrong
      - alert: VigieRetentionSuspended
        expr: max(vigie:problem{kind="retention_suspended"})
        for: 1h
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: No exam expires, because no majority of the clocks confirms the federation's time.
          runbook: ops/docs/runbook-alerts.md#vigieretentionsuspended
      # The objective is 99.9 % within 30 s. It has been missed over three days, and over the last six hours.
      - alert: VigieCanarySlow
        expr: vigie:canary_late:ratio3d > 0.001 and vigie:canary_late:ratio6h > 0.001
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            Over three days, {{ humanizePercentage $value }} of the synthetic exams failed or took over 30 seconds. The
            limit is 0.1 %.
          runbook: ops/docs/runbook-alerts.md#vigiecanaryslow
      - alert: VigieVersionsDiffer
        expr: count(count by (version, commit) (vigie_build_info)) > 1
        for: 24h
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            The centres have run different builds for a day. An upgrade was not finished; patients are not affected.
          runbook: ops/docs/runbook-alerts.md#vigieversionsdiffer

  - name: vigie-disks
    rules:
      - alert: VigieDiskFilling
        # The prediction needs at least three hours of history.
        expr: >-
          max by (site) (vigie:problem{kind=~"disk_filling|disk_full|backup_disk_filling|audit_disk_filling|board_disk_filling"})
          or on (site) predict_linear(vigie_storage_free_bytes[6h], 86400) < 0 and vigie_storage_free_bytes offset 3h
        for: 10m
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            A disk at {{ $labels.site }} is filling up. Once it is full, requests, backups, auditing or drafts fail.
          runbook: ops/docs/runbook-alerts.md#vigiediskfilling
      - alert: VigieDiskSlow
        expr: vigie:storage_sync_seconds:p99 > 0.5 or max by (site) (vigie:problem{kind="disk_slow"})
        for: 10m
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            The disk at {{ $labels.site }} is slow. While this centre is the leader, readers and regulators wait at each
            step.
          runbook: ops/docs/runbook-alerts.md#vigiediskslow
      - alert: VigieBackupOld
        # 0: never.
        expr: time() - vigie_storage_last_backup_timestamp_seconds > 26 * 3600
        for: 10m
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            {{ $labels.site }} has had no backup for over a day. If all centres were lost, everything since the last
            backup would be lost too.
          runbook: ops/docs/runbook-alerts.md#vigiebackupold
      - alert: VigieDiskDamaged
        expr: >-
          sum by (site) (increase(vigie_storage_checksum_errors_total[1h])) > 0
          or on (site) max by (site) (vigie:problem{kind="records_damaged"})
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            {{ $labels.site }} found damaged records on its disk. The other centres have copies of them.
          runbook: ops/docs/runbook-alerts.md#vigiediskdamaged
      - alert: VigieSnapshotUnreadable
        expr: max by (site) (vigie:problem{kind="snapshot_unreadable"})
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            {{ $labels.site }} cannot load its new snapshots, so its log keeps growing. Once the log is full, the service stops.
          runbook: ops/docs/runbook-alerts.md#vigiesnapshotunreadable
      - alert: VigieErasurePending
        expr: vigie_storage_erasure_pending == 1
        for: 1h
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            {{ $labels.site }} has not completed an erasure for an hour. Erased patient data is still on its disk.
          runbook: ops/docs/runbook-alerts.md#vigieerasurepending
      - alert: VigieAuditLinesLost
        expr: increase(vigie_audit_lost_lines_total[1h]) > 0
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            {{ $labels.site }} has lost lines of its audit trail. Tell the data protection officer.
          runbook: ops/docs/runbook-alerts.md#vigieauditlineslost
      - alert: VigieAuditSyslogFailing
        expr: vigie_audit_syslog_failing == 1 or increase(vigie_audit_syslog_dropped_lines_total[1h]) > 0
        for: 10m
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            {{ $labels.site }} cannot copy its audit trail to syslog. Its own files are complete.
          runbook: ops/docs/runbook-alerts.md#vigieauditsyslogfailing

  - name: vigie-doors
    rules:
      - alert: VigieReportPdfFails
        expr: increase(vigie_report_pdfs_total{result="failed"}[1h]) > 0
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            {{ $labels.site }} could not render a report as a PDF. The hospital was sent its text instead.
          runbook: ops/docs/runbook-alerts.md#vigiereportpdffails
      - alert: VigieKeysRefused
        expr: >-
          sum by (site, reason) (increase(vigie_handshakes_refused_total[5m])) > 5
          or sum by (site, reason) (increase(vigie_messages_rejected_total{reason="unauthorised"}[5m])) > 5
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            {{ $labels.site }} keeps refusing connections or messages ({{ $labels.reason }}). A user or hospital cannot
            work, or is not authorised.
          runbook: ops/docs/runbook-alerts.md#vigiekeysrefused
      - alert: VigieRemovedCentreRuns
        expr: max by (centre) (label_join(vigie:problem{kind="peer_refused"}, "centre", "", "subject"))
        for: 5m
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: "A node that is not a member keeps connecting (centre: {{ $labels.centre }})."
          runbook: ops/docs/runbook-alerts.md#vigieremovedcentreruns
      - alert: VigieTableFilling
        expr: max by (subject) (vigie:problem{kind="table_filling"})
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: The table {{ $labels.subject }} is nearly full, and will then refuse new rows.
          runbook: ops/docs/runbook-alerts.md#vigietablefilling
      - alert: VigieLinkFails
        # The regulators see it at once. Silence and undelivered reports have their own alerts.
        expr: >-
          max by (establishment, feed, phone, reason) (vigie:problem{kind=~"link_fails|hospital_certificate_ending",
          reason=~".*certificate.*|tls_failed|address_refused|bad_framing"})
        for: 2m
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            The HL7 link with {{ $labels.establishment }} reports {{ $labels.reason }}. Phone the
            hospital{{ with $labels.phone }}: {{ . }}{{ end }}.
          runbook: ops/docs/runbook-alerts.md#vigielinkfails
      - alert: VigieCertificateEnds
        expr: >-
          (vigie_certificate_expiry_timestamp_seconds == on (site, feed) group_left
          min by (site, feed) (vigie_certificate_expiry_timestamp_seconds > 0)
          and on (site, feed) label_join(vigie:problem{kind="certificate_ending"}, "feed", "", "subject"))
          or max by (site) (vigie:problem{kind="board_certificate_ending"})
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            The {{ or $labels.certificate "certificate" }} of {{ with $labels.feed }}feed {{ . }}{{ else }}the board{{ end }}
            at {{ $labels.site }} expires within two weeks.
          runbook: ops/docs/runbook-alerts.md#vigiecertificateends
      - alert: VigieKeyEnds
        expr: max by (role) (label_join(vigie:problem{kind="key_ends"}, "role", "", "reason"))
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            An account, key or token with the role {{ $labels.role }} expires within two weeks, or has expired.
            `vigie expiries` names it.
          runbook: ops/docs/runbook-alerts.md#vigiekeyends
      - alert: VigieRightEnds
        expr: max(vigie:problem{kind=~"right_ends|agreement_ends"})
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            A qualification, privilege or agreement ends within 30 days, or has ended. `vigie expiries` names it.
          runbook: ops/docs/runbook-alerts.md#vigierightends
      - alert: VigieRosterEnds
        expr: max(vigie:problem{kind="roster_ends"})
        labels: {severity: ticket, team: clinical}
        annotations:
          summary: >-
            The roster ends within a week, or has ended. Import the next one.
          runbook: ops/docs/runbook-alerts.md#vigierosterends
      - alert: VigieSecondFactorLocked
        expr: increase(vigie_second_factor_locks_total[1h]) > 0
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            A board has reported to {{ $labels.site }} five wrong codes after a right password. The password may be
            stolen, or its owner may be unable to log in.
          runbook: ops/docs/runbook-alerts.md#vigiesecondfactorlocked
      - alert: VigieEventsMissed
        expr: increase(vigie_notify_gaps_total[10m]) > 0
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            A client at {{ $labels.site }} was disconnected for so long that it missed events and reloaded its view. Its
            network may be unreliable.
          runbook: ops/docs/runbook-alerts.md#vigieeventsmissed

  - name: vigie-guard
    rules:
      # The next two are silent while nothing in their queue is due, as after a deferral. While no centre is in
      # service this record is absent, and the age alone decides.
      - record: vigie:waits_due:max
        expr: max by (wait, urgency, stage) (vigie_waits_due{room="shared"} and on (site) vigie:node_current)
      - alert: VigieExamWaits
        expr: >-
          (vigie:exam_oldest_wait_seconds:max{urgency="p2"} > 2700
          or vigie:exam_oldest_wait_seconds:max{urgency="p3"} > 7200)
          unless sum by (urgency) (vigie:waits_due:max{wait="reader"}) == 0
        labels: {severity: ticket, team: clinical}
        annotations:
          summary: An exam ({{ $labels.urgency }}) has waited {{ humanizeDuration $value }} for a reader.
          runbook: ops/docs/runbook-alerts.md#vigieexamwaits
      - alert: VigieRequestWaits
        expr: >-
          (vigie:exam_oldest_request_seconds:max{urgency="p2"} > 1800
          or vigie:exam_oldest_request_seconds:max{urgency="p3"} > 3600)
          unless sum by (urgency) (vigie:waits_due:max{wait="regulator"}) == 0
        labels: {severity: ticket, team: clinical}
        annotations:
          summary: No regulator has claimed a request ({{ $labels.urgency }}) for {{ humanizeDuration $value }}.
          runbook: ops/docs/runbook-alerts.md#vigierequestwaits
      - alert: VigieLateReport
        expr: min(increase(vigie_reports_total{kind="late"}[1h])) > 0
        labels: {severity: ticket, team: clinical}
        annotations:
          summary: >-
            A reader signed a report after the exam had gone to another reader. The duty head must decide which report
            stands.
          runbook: ops/docs/runbook-alerts.md#vigielatereport
      - alert: VigieExamsIdle
        expr: max(vigie:problem{kind="exams_idle"})
        labels: {severity: ticket, team: clinical}
        annotations:
          summary: Some exams are idle, and no longer page. List them with `vigie exams idle`.
          runbook: ops/docs/runbook-alerts.md#vigieexamsidle
      - alert: VigieExamsLate
        expr: min(sum by (site) (increase(vigie_exams_late_total{urgency=~"p0|p1"}[1h]))) > 0
        labels: {severity: ticket, team: clinical}
        annotations:
          summary: >-
            In the last hour, at least one urgent exam was reported later than its target.
          runbook: ops/docs/runbook-alerts.md#vigieexamslate
      - alert: VigieGuardSlow
        expr: vigie:first_image_to_report_seconds:mean24h > 960
        for: 1h
        labels: {severity: ticket, team: clinical}
        annotations:
          summary: >-
            Over the last day, the mean time from first image to report was {{ humanizeDuration $value }}. The target is
            16 minutes.
          runbook: ops/docs/runbook-alerts.md#vigieguardslow
      - alert: VigieHospitalWaits
        expr: vigie:establishments_slow:max > 0
        for: 1h
        labels: {severity: ticket, team: clinical}
        annotations:
          summary: >-
            {{ $value }} hospital(s) wait over 1.5 times as long as the others for {{ $labels.urgency }} reports.
          runbook: ops/docs/runbook-alerts.md#vigiehospitalwaits
      - alert: VigieOffersExpire
        expr: >-
          min(sum by (site) (increase(vigie_offers_total{result="expired"}[1h]))
          / on (site) (increase(vigie_offers_made_total[1h]) > 10)) > 0.1
        for: 15m
        labels: {severity: ticket, team: clinical}
        annotations:
          summary: >-
            More than a tenth of the offers to readers time out. Each such exam then waits for the next reader.
          runbook: ops/docs/runbook-alerts.md#vigieoffersexpire
      - alert: VigieReaderInterrupted
        expr: min(increase(vigie_read_interruptions_total[1h])) > 0
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            A reader was notified about another exam while reading. This is a bug.
          runbook: ops/docs/runbook-alerts.md#vigiereaderinterrupted
      - alert: VigieCalendarsEnd
        expr: max(vigie:problem{kind="calendars_end"})
        for: 1h
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            The guard calendars end within 60 days. After that Vigie cannot tell which requests fall within guard hours.
          runbook: ops/docs/runbook-alerts.md#vigiecalendarsend

  - name: vigie-pacs
    rules:
      - alert: VigiePacsGatewayFails
        expr: >-
          max by (site) (up{job="vigie-pacs"} == 0 or vigie:problem{kind="gateway_down"} or vigie_pacs_worklist_age_seconds > 30
          or increase(vigie_pacs_requests_total{result="failed"}[5m]) > 0
          or increase(vigie_pacs_notes_total{result="refused"}[5m]) > 0
          or min_over_time(vigie_pacs_sweep_cut[2h]) > 0)
        for: 15m
        labels: {severity: ticket, team: oncall}
        annotations:
          summary: >-
            The PACS gateway of {{ $labels.site }} is down, or some of its searches or reports keep failing.
          runbook: ops/docs/runbook-alerts.md#vigiepacsgatewayfails

  - name: vigie-watchdog
    rules:
      # An outside service must raise an alarm when it stops arriving.
      - alert: VigieWatchdog
        expr: vector(1) unless on () increase(alertmanager_notifications_failed_total[2m]) > 0
        labels: {severity: none}
        annotations:
          summary: >-
            This alert fires while notifications succeed. If it stops arriving, this centre cannot send alerts.
          runbook: ops/docs/runbook-alerts.md#vigiewatchdog
