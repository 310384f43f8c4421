"""A federation whose centres each run a node, a board and the installer's monitoring in their own network
namespace. The mock pager and mail server are in the office, which every centre always reaches."""
import os
import re
import ssl
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from alertmanagers import ALERTS, read_calls
from federation import Trouble, fetch, kill, launch, wait_until
from installer import monitoring
from installer.destinations import read_alerts
from installer.inventory import BOARD_PORT, Centre, Inventory
from mail_server import make_certificate
from stage import HERE, OFFICE, OPS, PHONE, Stage

SITES = ["lyon", "bordeaux", "marseille"]
PAGE_SECONDS_MAX = 120
Call = dict[str, Any]


def subject_of(call: Call) -> str:
    return str(next(filter(None, map(call.get, ("establishment", "site", "centre", "integration"))), ""))


class Monitored(Stage):
    def __init__(self, name: str, folder: str, bin_dir: str, announce: Callable[[str], None]):
        super().__init__(name, folder, bin_dir, SITES, "", {})
        self.announce, self.office = announce, self.net.addresses[OFFICE]
        self.watched = list(SITES)
        self.alerts: dict[str, object] = {role: f"http://{self.office}:{PHONE}/{role}"
                                          for role in ("oncall", "duty_head", "tickets", "clinical_tickets")}
        self.alerts["watchdog"] = f"http://{self.office}:{PHONE}/watchdog-{{centre}}"
        self.pacs: list[dict[str, Any]] = []  # as in an inventory
        self.commands: dict[str, list[str]] = {}
        self.expected: set[tuple[str, str, str]] = set()  # role, alert and subject
        self.repaired = float("inf")
        self.faults: list[str] = []

    def board_url(self, site: str) -> str:
        return f"https://{self.net.addresses[site]}:{BOARD_PORT}"

    def watch(self) -> None:
        monitoring.SAMPLES = ALERTS
        make_certificate(Path(self.path("mail")), self.office)
        self.beside("phone", sys.executable, str(HERE / "phone.py"), str(PHONE), self.path("calls"),
                    self.office)
        self.beside("mail", sys.executable, str(HERE / "mail_server.py"), self.office, "587", self.folder)
        centres = [Centre(site, "", self.net.addresses[site], board_url=self.board_url(site))
                   for site in self.watched]
        inventory = Inventory(self.toml("client.toml")["federation"], "A", centres,
                              read_alerts(self.alerts, Path(self.folder)), pacs=self.pacs)
        for centre in centres:
            self.install_board(centre.name)
            self.install_monitoring(inventory, centre)
        wait_until("every watchdog", lambda: len({call["who"] for call in self.calls("VigieWatchdog", 0)})
                   == len(centres), 180, every=2)

    def install_board(self, site: str) -> None:
        self.edit(f"{site}/board.toml", (
            r"(?m)^listen = .*",
            f'listen = "0.0.0.0:{BOARD_PORT}"\ncertificate = "tls.pem"\nprivate_key = "tls.key"'))
        self.commands[f"board-{site}"] = [self.program("vigie-board"), self.path(site, "board.toml")]
        self.renew_certificate(site, 90)

    def install_monitoring(self, inventory: Inventory, centre: Centre) -> None:
        """Only the paths differ from an installed machine's."""
        site, at = centre.name, Path(self.path(centre.name))
        texts = {os.path.basename(path): text.replace("/usr/share/vigie/monitoring", str(ALERTS))
                 .replace("/usr/share/vigie", str(OPS))
                 for unit in monitoring.files(inventory, centre).values() for path, text in unit.items()}
        for name, program, storage in (("prometheus", "prometheus", "storage.tsdb.path"),
                                       ("alertmanager", "prometheus-alertmanager", "storage.path")):
            (at / f"{name}.yml").write_text(texts[f"{name}.yml"], "utf-8")
            self.commands[f"{name}-{site}"] = [program, f"--config.file={at}/{name}.yml",
                                               f"--{storage}={at}/{name}",
                                               *texts[program].split('"')[1].split()]
        self.commands[f"watch-{site}"] = re.findall(
            "ExecStart=(.*)", texts["vigie-watch-prometheus.service"])[0].split()
        for name in ("alertmanager", "prometheus", "watch"):
            self.restart(name, site)

    def crash(self, program: str, site: str) -> float:
        if process := self.running.pop(f"{program}-{site}", None):
            kill(process)
        return time.time()

    def restart(self, program: str, site: str) -> None:
        self.crash(program, site)
        name = f"{program}-{site}"
        self.running[name] = launch([*self.net.inside(site), *self.commands[name]], self.log_file(name),
                                    {"SSL_CERT_FILE": self.path("mail.pem")})

    def renew_certificate(self, site: str, days: int) -> float:
        make_certificate(Path(self.path(site, "tls")), self.net.addresses[site], days)
        self.restart("board", site)
        return time.time()

    def opens(self, link: str, site: str) -> bool:
        """The link is to this centre's board, with a valid certificate. Only the last one may be unready."""
        if not link.startswith(self.board_url(site) + "/#federation?"):
            return False
        tls = ssl.create_default_context(cafile=self.path(site, "tls.pem"))
        try:
            web = tls.wrap_socket(self.net.connect(site, BOARD_PORT, 10),
                                  server_hostname=self.net.addresses[site])
            is_last = not any(f"board-{other}" in self.running for other in SITES if other != site)
            return " 200 " in fetch(web, "/" if is_last else "/readyz")
        except OSError:
            return False

    def history(self, role: str, alert: str, subject: str) -> list[Call]:
        return [call for call in self.calls(alert, 0, who=role) if subject_of(call) == subject]

    def expect(self, role: str, alert: str, subject: str, threshold: float, text: str = "") -> None:
        """Waits for a notification. `threshold` is the time at which the fault became worth one."""
        self.expected.add((role, alert, subject))
        call = wait_until(f"{alert} {subject} at {role}", lambda: self.history(role, alert, subject),
                          threshold + 2 * PAGE_SECONDS_MAX - time.time(), every=1)[0]
        delay = call["at"] - threshold
        self.announce(f"{role} after {delay:.0f} s: {alert}: {call['summary']} {call.get('link', '')}")
        if delay > PAGE_SECONDS_MAX:
            self.faults.append(f"{alert} {subject} took {delay:.0f} s")
        if subject not in call["summary"] or text not in call["summary"]:
            self.faults.append(f"{alert} does not name {subject} {text}")
        others = [site for site in self.watched if site not in (subject, text)]
        if not any(f"board-{site}" in self.running for site in others):
            others = [subject]  # the only board left
        if call["severity"] == "page" and not any(self.opens(call["link"], site) for site in others):
            self.faults.append(f"{alert} {subject} links to no other working board")

    def verify(self) -> None:
        """After the repairs: each page came once, and was resolved only then. There was no other page."""
        pages = [key for key in self.expected if self.history(*key)[0]["severity"] == "page"]

        def still_open() -> list[tuple[str, str, str]]:
            return [key for key in pages if self.history(*key)[-1]["status"] == "firing"]
        try:
            wait_until("the end of the pages", lambda: not still_open(), 540, every=2)
        except Trouble:
            self.faults.append(f"never resolved: {still_open()}")
        for key in self.expected:
            statuses = [call["status"] for call in self.history(*key)]
            is_early = any(call["status"] == "resolved" and call["at"] < self.repaired
                           for call in self.history(*key))
            if is_early or statuses.count("firing") != 1:
                self.faults.append(f"{key}: {statuses}" + (", before its repair" if is_early else ""))
        paged = {(call["who"], call["alertname"], subject_of(call)) for call in read_calls(self.path("calls"))
                 if call["severity"] == "page" or call["alertname"] == "VigieKeysRefused"}
        self.faults += [f"unexpected: {key}" for key in paged - self.expected]
