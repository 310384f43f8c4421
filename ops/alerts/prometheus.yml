# Sample: the Prometheus of one centre. Install it as /etc/prometheus/prometheus.yml, with rules.yml beside it.
#
# Each centre runs its own Prometheus and Alertmanager, so that a centre that is cut off can still page. All centres use
# the same file. Do not add a label that names this centre: the Alertmanagers could no longer recognise duplicates.
global:
  # Longer intervals delay VigieUrgentReportUndelivered beyond two minutes.
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [rules.yml]

alerting:
  # A node's address may differ between centres; the label `site` identifies it.
  alert_relabel_configs:
    - {action: labeldrop, regex: instance|job}
  alertmanagers:
    # Only this centre's. What a cut-off Prometheus sees must not inhibit the alerts of the other centres.
    - static_configs:
        - targets: ["127.0.0.1:9093"]

scrape_configs:
  # The rules depend on this job name.
  - job_name: vigie
    # Nodes export their own `site` label. The labels below apply to `up`, and so to a node that does not answer.
    honor_labels: true
    static_configs:
      # One entry for each centre: http_listen and site from its site.toml. That port has no encryption or login, so use
      # a management network, never the internet.
      - targets: ["10.8.0.1:7402"]
        labels: {site: lyon}
      - targets: ["10.8.0.2:7402"]
        labels: {site: bordeaux}
      - targets: ["10.8.0.3:7402"]
        labels: {site: marseille}
  # The boards, at the addresses that users open: pages link to them. The rules depend on this job name too.
  - job_name: vigie-board
    honor_labels: true
    scheme: https
    # A new board has a self-signed certificate, and a scrape sends no secret. Without this line, a certificate that this
    # machine does not trust also raises the alert.
    tls_config: {insecure_skip_verify: true}
    static_configs:
      - targets: ["10.8.0.1:7403"]
        labels: {site: lyon}
      - targets: ["10.8.0.2:7403"]
        labels: {site: bordeaux}
      - targets: ["10.8.0.3:7403"]
        labels: {site: marseille}
  # This centre's Alertmanager, for its failed notifications.
  - job_name: vigie-alertmanager
    static_configs:
      - targets: ["127.0.0.1:9093"]
  # The PACS gateways, if you run any: http_listen and site from each pacs.toml. The rules depend on this job name too.
  # - job_name: vigie-pacs
  #   honor_labels: true
  #   static_configs:
  #     - targets: ["10.8.0.1:7404"]
  #       labels: {site: lyon}
