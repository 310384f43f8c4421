# Sample: the Alertmanager beside one centre's Prometheus, here Lyon's. Install it as /etc/prometheus/alertmanager.yml.
#
# The centres' Alertmanagers form a cluster (prometheus-alertmanager.default), so an alert that all of them have is sent
# once. A centre that is cut off from the cluster sends its own.
#
# The cluster remembers one notification for each group and receiver name. Two things follow:
#  - Each centre needs its own name for the watchdog receiver. Replace "watchdog-lyon" everywhere in this file;
#    otherwise only one centre's watchdog is called.
#  - group_by must separate alerts that only some centres see. Otherwise the centres overwrite each other's
#    notification and call again at every group_interval.
global:
  smtp_smarthost: smtp.guard.example:587
  smtp_from: vigie@guard.example
  smtp_auth_username: vigie@guard.example
  smtp_auth_password_file: /etc/prometheus/smtp-password

route:
  receiver: oncall-mail
  group_by: [alertname, site, establishment, urgency, role, pacs, cause, feed, centre, team, integration]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 24h
  routes:
    - matchers: [alertname="VigieWatchdog"]
      receiver: watchdog-lyon
      group_wait: 0s
      group_interval: 1m
      repeat_interval: 50s  # a full minute would skip every other call
    - matchers: [severity="detail"]
      receiver: nobody
    # This page goes to every destination. The broken one keeps failing, so the page lasts until that one accepts it.
    - {matchers: [cause="VigiePagingFails"], receiver: oncall-mail, group_wait: 10s, group_interval: 1m, continue: true}
    - {matchers: [cause="VigiePagingFails"], receiver: clinical-mail, group_wait: 10s, group_interval: 1m, continue: true}
    - matchers: [severity="page", team=~"clinical|both"]
      receiver: duty-head-phone
      group_wait: 10s
      group_interval: 1m
      repeat_interval: 30m
      continue: true
    - matchers: [severity="page", team!="clinical"]
      receiver: oncall-phone
      group_wait: 10s
      group_interval: 1m
      repeat_interval: 1h
    - matchers: [severity!="page", team="clinical"]
      receiver: clinical-mail

inhibit_rules:
  # A dead Prometheus's alerts expire, and would be sent as resolved. vigie-watch-prometheus.service raises this cause.
  - source_matchers: [cause="VigiePrometheusDown"]
    target_matchers: [alertname=~"Vigie.*", cause!="VigiePrometheusDown"]
  # When the service has stopped, the engineer's other alerts are its consequences. Clinical alerts are never inhibited.
  - source_matchers: [alertname="VigieNoLeader"]
    target_matchers: [team="oncall", cause!="VigiePrometheusDown"]
  # One call is enough for a centre that is down.
  - source_matchers: [alertname="VigieNodeDown"]
    target_matchers: [team="oncall", alertname!="VigieNodeDown", cause!="VigiePrometheusDown"]
    equal: [site]

receivers:
  # Replace the webhooks with those of your paging service. An alert's summary gives its impact, and its runbook the steps.
  - name: oncall-phone
    webhook_configs:
      - {url: "http://127.0.0.1:9095/oncall"}
    email_configs: &oncall
      - to: oncall@guard.example
        headers: {Subject: 'Vigie: {{ .GroupLabels.alertname }} {{ .GroupLabels.site }} {{ .Status }}'}
        text: |
          {{ range .Alerts }}{{ .Status }}: {{ .Annotations.summary }}
          {{ .Annotations.link }} {{ .Annotations.second_link }}
          /usr/share/doc/vigie/{{ .Annotations.runbook }}
          {{ end }}
        html: ""
  - name: duty-head-phone
    webhook_configs:
      - {url: "http://127.0.0.1:9095/duty-head"}
  - name: oncall-mail
    email_configs: *oncall
  - name: clinical-mail
    email_configs:
      - {to: guard-office@guard.example}
  # A cause is sent as a part of its page.
  - name: nobody
  # A service outside the centres that raises an alarm when these calls stop.
  - name: watchdog-lyon
    webhook_configs:
      - {url: "https://watchdog.guard.example/watchdog-lyon", send_resolved: false}
