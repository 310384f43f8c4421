"""Fills the samples for Prometheus and Alertmanager with an inventory's centres and alert destinations."""
import re
from pathlib import Path

import yaml  # type: ignore[import]

from .inventory import MAIL, Centre, Inventory
from .settings import GATEWAY_PORT, HTTP_PORT
from .system import Table, checksum

SAMPLES = Path(__file__).parents[1] / "monitoring"
CLUSTER_PORT = 9094


def prometheus(inventory: Inventory) -> Table:
    config: Table = yaml.safe_load((SAMPLES / "prometheus.yml").read_text("utf-8"))
    config["rule_files"] = ["/usr/share/vigie/monitoring/rules.yml"]
    config["scrape_configs"][0]["static_configs"] = [
        {"targets": [centre.endpoint(HTTP_PORT)], "labels": {"site": centre.name}}
        for centre in inventory.centre]
    config["scrape_configs"][1]["static_configs"] = [
        {"targets": [centre.board_url.removeprefix("https://")], "labels": {"site": centre.name}}
        for centre in inventory.centre]
    # The operator may have appended a job named vigie-pacs, and Prometheus refuses two of one name.
    config["scrape_configs"].append({"job_name": "vigie-gateways", "honor_labels": True, "static_configs": [
        {"targets": [centre.endpoint(GATEWAY_PORT)], "labels": {"site": centre.name, "job": "vigie-pacs"}}
        for centre in inventory.gateway_centres()]})
    return config


def receiver(name: str, destination: str, mail_format: Table) -> Table:
    if re.fullmatch(MAIL, destination):
        return {"name": name, "email_configs": [mail_format | {"to": destination}]}
    webhook = {"url": destination, "send_resolved": not name.startswith("watchdog")}
    return {"name": name, "webhook_configs": [webhook] if destination else []}


def alertmanager(inventory: Inventory, own: Centre) -> Table:
    alerts, watchdog = inventory.alerts, f"watchdog-{own.name}"
    sample = (SAMPLES / "alertmanager.yml").read_text("utf-8")
    config: Table = yaml.safe_load(sample.replace("watchdog-lyon", watchdog))
    config["global"] = {"smtp_smarthost": alerts.smtp, "smtp_from": alerts.smtp_from} if alerts.smtp else {}
    if alerts.smtp_user:
        config["global"] |= {"smtp_auth_username": alerts.smtp_user,
                             "smtp_auth_password_file": "/etc/prometheus/smtp-password"}
    destinations = {"oncall-phone": alerts.oncall, "duty-head-phone": alerts.duty_head or alerts.oncall,
                    "oncall-mail": alerts.tickets, "clinical-mail": alerts.clinical_tickets or alerts.tickets,
                    watchdog: alerts.watchdog.replace("{centre}", own.name)}
    mail_format = config["receivers"][0]["email_configs"][0]
    config["receivers"] = [receiver(one["name"], destinations.get(one["name"], ""), mail_format)
                           for one in config["receivers"]]
    return config


def files(inventory: Inventory, own: Centre) -> dict[str, dict[str, str]]:
    """Texts by unit and path. The web interfaces have no login, so they listen on loopback only."""
    cluster = [f"--cluster.listen-address={own.endpoint(CLUSTER_PORT)}", "--cluster.peer-timeout=3s",
               *(f"--cluster.peer={centre.endpoint(CLUSTER_PORT)}" for centre in inventory.centre)]
    rules = checksum((SAMPLES / "rules.yml").read_text("utf-8"))  # so that new rules restart Prometheus
    return {
        "prometheus": {
            "/etc/prometheus/prometheus.yml": f"# Rules: {rules}\n" + yaml.safe_dump(prometheus(inventory)),
            "/etc/default/prometheus": 'ARGS="--web.listen-address=127.0.0.1:9090"\n'},
        "prometheus-alertmanager": {
            "/etc/prometheus/alertmanager.yml": yaml.safe_dump(alertmanager(inventory, own)),
            "/etc/default/prometheus-alertmanager":
                f'ARGS="--web.listen-address=127.0.0.1:9093 {" ".join(cluster)}"\n'}}
