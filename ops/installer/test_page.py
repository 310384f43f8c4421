"""`vigie test-page`: sends a page to each destination of this centre, and prints the results.

The running Alertmanager counts failures only by kind of service. So a second Alertmanager process, with the
same user and settings but one receiver for each destination, sends the pages, and its log gives the results.
"""
import json
import os
import re
import shutil
import socket
import subprocess
import tempfile
import time
from pathlib import Path
from urllib.parse import urlsplit

import yaml  # type: ignore[import]

from . import monitoring
from .destinations import Destination, destinations_of
from .system import Failure, Table, read, echo, wait_until
from .watch_prometheus import query, raise_page

ROLES = {"oncall-phone": "oncall", "duty-head-phone": "duty_head", "oncall-mail": "tickets",
         "clinical-mail": "clinical_tickets"}
TIMEOUT = 30
INVALID = f"Alertmanager cannot start: run `amtool check-config {monitoring.ALERTMANAGER_FILE}`"


def events(log: Path) -> list[Table]:
    return [json.loads(line) for line in read(log).split("\n")[:-1] if line.startswith("{")]


def outcomes(log: Path) -> dict[str, str]:
    """The error by receiver; empty for a success. URLs are removed, because they may be secrets."""
    found = {}
    for event in events(log):
        name = event.get("receiver") or event.get("err", "").partition("/")[0]
        if event.get("msg", "").startswith("Notify "):
            error = re.sub(r'^.*? attempts: |:? "?https?://\S+', "", event.get("err", ""))
            found[name] = " ".join(error.split())[:200]
    return found


def notify(names: list[str], log: Path) -> list[str]:
    wait_until(lambda: any("address" in event or event["level"] == "error" for event in events(log)), TIMEOUT)
    address = next((event["address"] for event in events(log) if "address" in event), "")
    if not address:
        raise Failure(INVALID)
    board = "".join(f"https://{labels['instance']}" for labels in query("topk(1, vigie:board_rank)"))
    for name in names:
        raise_page(address, f"Test page from Vigie at {socket.gethostname()}. Nothing is wrong: check that "
                   "the link opens, then close this page.", board, "ops/docs/paging.md",
                   alertname="VigieTestPage", destination=name, sent=str(int(time.time())))
    wait_until(lambda: set(names) <= outcomes(log).keys(), TIMEOUT)
    return [outcomes(log).get(name, f"no answer in {TIMEOUT} s") for name in names]


def errors_of(config: Table, destinations: list[Destination], user: str | None) -> list[str]:
    names = [f"test-{number}" for number in range(len(destinations))]
    config = config | {
        "receivers": [{"name": name, f"{one.kind}_configs": [one.address]}
                      for name, one in zip(names, destinations)],
        "route": {"receiver": names[0], "group_by": ["..."], "group_wait": "0s",
                  "routes": [{"receiver": name, "matchers": [f'destination="{name}"']} for name in names]}}
    with tempfile.TemporaryDirectory() as folder, Path(folder, "log").open("w", encoding="utf-8") as log:
        Path(folder, "alertmanager.yml").write_text(yaml.safe_dump(config), "utf-8")
        if user:
            shutil.chown(folder, user)
        with subprocess.Popen(
                ["prometheus-alertmanager", "--config.file=alertmanager.yml", "--storage.path=data",
                 "--web.listen-address=127.0.0.1:0", "--cluster.listen-address=", "--log.level=debug",
                 "--log.format=json"], cwd=folder, stderr=log, user=user, group=user) as process:
            try:
                return notify(names, Path(log.name))
            finally:
                process.kill()


def send(user: str | None = "prometheus") -> tuple[str, bool]:
    """A line for each destination, and whether all accepted. One that has several roles gets one page."""
    try:
        config = yaml.safe_load(monitoring.ALERTMANAGER_FILE.read_text("utf-8"))
        entries = destinations_of(config)
    except (yaml.YAMLError, AttributeError, KeyError, TypeError) as error:
        raise Failure(INVALID) from error
    distinct = list({str(one.address): one for _, one in entries}.values())
    errors = errors_of(config, distinct, user) if distinct else []
    report = ""
    for one, problem in zip(distinct, errors):
        roles = ", ".join(ROLES.get(name, name) for name, other in entries if other == one)
        target = one.address.get("to") or urlsplit(one.address.get("url", "")).hostname or ""
        title = f"{roles}: {one.kind} {target}".strip()
        report += f"FAILED   {title}: {problem}\n" if problem else f"accepted {title}\n"
    return report, not any(errors)


def main() -> int:
    if os.geteuid() != 0 or not monitoring.ALERTMANAGER_FILE.exists():
        raise Failure("run `vigie test-page` as root on a centre", os.EX_NOPERM)
    if faults := monitoring.alertmanager_faults():
        raise Failure(faults[0], os.EX_UNAVAILABLE)
    report, is_accepted = send()
    if not report:
        raise Failure("nobody is paged: set alerts.oncall in the inventory, and run `vigie install`")
    echo(report.rstrip())
    return os.EX_OK if is_accepted else os.EX_UNAVAILABLE
