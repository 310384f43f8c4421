"""Fills the samples for Prometheus and Alertmanager from an inventory, and checks that a centre runs them."""
import hashlib
from pathlib import Path

import yaml  # type: ignore[import]

from .destinations import FORMATS, Destination, destinations_of, receiver
from .inventory import Centre, Inventory
from .settings import GATEWAY_PORT, HTTP_PORT
from .system import Table, checksum, read, write
from .watch_prometheus import ALERTMANAGER, PROMETHEUS, fetch, query

SAMPLES = Path(__file__).parents[1] / "monitoring"
ALERTMANAGER_FILE = Path("/etc/prometheus/alertmanager.yml")
SMTP_PASSWORD = Path("/etc/prometheus/smtp-password")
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


def alertmanager(inventory: Inventory, own: Centre) -> Table:
    alerts, watchdog = inventory.alerts, f"watchdog-{own.name}"
    sample = (SAMPLES / "alertmanager.yml").read_text("utf-8")
    config: Table = yaml.safe_load(sample.replace("watchdog-lyon", watchdog))
    config["global"] = {"smtp_smarthost": alerts.smtp, "smtp_from": alerts.smtp_from} if alerts.smtp else {}
    if alerts.smtp_user:
        config["global"]["smtp_auth_username"] = alerts.smtp_user
        config["global"] |= ({"smtp_auth_password": alerts.smtp_password} if alerts.smtp_password
                             else {"smtp_auth_password_file": str(SMTP_PASSWORD)})
    destinations = {"oncall-phone": alerts.oncall, "duty-head-phone": alerts.duty_head or alerts.oncall,
                    "oncall-mail": alerts.tickets, "clinical-mail": alerts.clinical_tickets or alerts.tickets}
    if url := alerts.watchdog.replace("{centre}", own.name):
        destinations[watchdog] = (Destination("webhook", {"url": url, "send_resolved": False}),)
    config["receivers"] = [receiver(one["name"], destinations.get(one["name"], ()))
                           for one in config["receivers"]]
    return config


def files(inventory: Inventory, own: Centre) -> dict[str, dict[str, str]]:
    """Texts by unit and path, with secrets. The web interfaces have no login, so they listen on loopback."""
    cluster = [f"--cluster.listen-address={own.endpoint(CLUSTER_PORT)}", "--cluster.peer-timeout=3s",
               *(f"--cluster.peer={centre.endpoint(CLUSTER_PORT)}" for centre in inventory.centre)]
    rules = checksum((SAMPLES / "rules.yml").read_text("utf-8"))  # so that new rules restart Prometheus
    boards = [centre.board_url for centre in inventory.centre if centre != own] or [own.board_url]
    watch = (SAMPLES / "vigie-watch-prometheus.service").read_text("utf-8")
    watch += f"# Program: {checksum(read(Path(__file__).with_name('watch_prometheus.py')))}\n"
    return {
        "prometheus": {
            "/etc/prometheus/prometheus.yml": f"# Rules: {rules}\n" + yaml.safe_dump(prometheus(inventory)),
            "/etc/default/prometheus": f'ARGS="--web.listen-address={PROMETHEUS}"\n'},
        "prometheus-alertmanager": {
            str(ALERTMANAGER_FILE): yaml.safe_dump(alertmanager(inventory, own)),
            "/etc/default/prometheus-alertmanager":
                f'ARGS="--web.listen-address={ALERTMANAGER} {" ".join(cluster)}"\n'},
        "vigie-watch-prometheus": {"/etc/systemd/system/vigie-watch-prometheus.service":
                                   watch.replace("CENTRE BOARD_URL...", " ".join([own.name, *boards]))}}


def trim_smtp_password() -> None:
    """Alertmanager would send a final newline as a part of the password."""
    write(SMTP_PASSWORD, read(SMTP_PASSWORD).strip("\r\n"), "prometheus")


def destinations_checksum(text: str) -> str:
    """Of the addresses and secrets in an alertmanager.yml, without its routes and message formats."""
    config = yaml.safe_load(text) or {}
    return checksum([config.get("global"), *(
        (name, one.address | FORMATS.get(one.kind, {})) for name, one in destinations_of(config))])


def alertmanager_faults() -> list[str]:
    """Alertmanager exports the first six bytes of its file's MD5 checksum."""
    expected = int.from_bytes(hashlib.md5(ALERTMANAGER_FILE.read_bytes()).digest()[:6], "little")
    loaded = [float(line.split()[1]) for line in fetch(f"http://{ALERTMANAGER}/metrics").splitlines()
              if line.startswith("alertmanager_config_hash ")]
    return [] if loaded == [expected] else [
        f"Alertmanager is not running with {ALERTMANAGER_FILE}: restart prometheus-alertmanager"]


def faults(centres: list[str]) -> list[str]:
    """Why this machine could not page for these centres."""
    if not query("vigie:board_rank[40s]"):
        return ["Prometheus is not evaluating Vigie's rules: see `journalctl -u prometheus`"]
    scraped = {labels.get("site") for labels in query('up{job="vigie"} == 1')}
    missing = [f"the node at {name}" for name in centres if name not in scraped]
    missing += [] if query('up{job="vigie-alertmanager"} == 1') else ["Alertmanager"]
    return [f"Prometheus does not reach {name}" for name in missing] + alertmanager_faults()
