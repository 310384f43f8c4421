"""Three centres with the settings and the directory that `vigie install` and `vigie connect` give them.

Each centre has a loopback address and a folder in place of a machine, and this process stands in for systemd.
"""
import contextlib
import os
import re
import shlex
import shutil
import socket
import subprocess
import time
from datetime import datetime, timedelta
from pathlib import Path

from federation import Federation, Trouble, fetch, kill, ports, stop, wait_until
from hospitals.scripts import ZONE
from hospitals.stories import Hospital
from installer import channel, connect_feed, inventory, settings
from installer.federation import Federation as Installer
from installer.system import public_key
from support.clock import Clock
from support.programs import OPS, bin_dir

TIMEOUT = 1200  # seconds; only a failure reaches it
CERTIFICATE_DAYS = 825
SYSTEMCTL = '#!/bin/sh\ntouch "$0.restart"\nwhile [ -e "$0.restart" ]; do sleep 0.05; done\n'


class Service(Federation):
    def __init__(self, folder: Path, cleanup: contextlib.ExitStack):
        folder.mkdir()
        manual = (OPS / "docs/install.md").read_text("utf-8")
        (folder / "inventory.toml").write_text(re.findall(r"(?s)```toml\n(.*?)```", manual)[0], "utf-8")
        self.inventory = inventory.load(folder / "inventory.toml")
        super().__init__(str(folder), bin_dir(), (centre.name for centre in self.inventory.centre))
        self.first_port = ports.free_base(len(self.sites))
        self.network = "127.{}.{}.".format(*divmod(self.first_port, 256))
        self.hosts = {site: f"{self.network}{number}" for number, site in enumerate(self.sites, 1)}
        self.clock = Clock(self)
        cleanup.callback(lambda: kill(*self.running.values()))

    def now(self) -> datetime:
        return datetime.fromtimestamp(time.time() + self.clock.skipped.total_seconds(), ZONE)

    def skip_to(self, when: datetime) -> None:
        self.clock.skip(timedelta(seconds=max(0, when.timestamp() - self.now().timestamp())))

    def administer(self, *words: str) -> str:
        return self.vigie(*words, patience=600)

    def http(self, site: str, path: str) -> str:
        return fetch(socket.create_connection((self.hosts[site], settings.HTTP_PORT), 60), path)

    def install(self) -> None:
        members = []
        for number, centre in enumerate(self.inventory.centre, 1):
            os.makedirs(self.path(centre.name, "board"))
            os.mkdir(self.path(centre.name, "backups"))
            centre.address, centre.board_url = self.hosts[centre.name], ""
            members.append(settings.Member(centre, number, self.key(centre.name, settings.NODE_KEY.name)))
        inventory.normalise_board_urls(self.inventory.centre)
        view = self.inventory, members
        self.write("founding.toml", settings.founding_directory(*view, self.key("admin.key")))
        self.write("client.toml",
                   settings.client(*view, members[0], key_file="admin.key", role="administrator"))
        self.write("backup.pub", {"public": self.key("backup.key")})
        for site, own in zip(self.sites, members):
            self.write(f"{site}/site.toml", settings.site(*view, own) | {"directory": "../founding.toml"})
        self.start_nodes()
        for site, own in zip(self.sites, members):
            self.write(f"{site}/site.toml", settings.site(*view, own))
            self.write(f"{site}/board.toml", settings.board(*view, own))
            Installer(Path(self.path("client.toml"))).authorise(own.centre, {
                "board": self.key(site, "board", settings.BOARD_KEY.name), "gateway": "",
                "oncall": self.key(site, settings.ONCALL_KEY.name)})
        self.renew_certificates()
        self.start_boards()

    def key(self, *parts: str) -> str:
        return public_key(Path(self.path(*parts)))

    def write(self, file: str, table: dict[str, object]) -> None:
        text = settings.toml(table).replace("/var/lib/vigie-board/", "board/").replace("/var/lib/vigie/", "")
        Path(self.path(file)).write_text(text, "utf-8")

    def certificate(self, site: str) -> str:
        return self.path(site, "board", settings.CERTIFICATE.name)

    def renew_certificates(self) -> None:
        """They begin on the real date, by which this process checks them."""
        days = self.clock.skipped.days + CERTIFICATE_DAYS
        for site, host in self.hosts.items():
            subprocess.run([*channel.NEW_CERTIFICATE, "-days", str(days),
                            "-subj", f"/CN={site}", "-addext", f"subjectAltName=IP:{host}",
                            "-keyout", self.path(site, "board", settings.CERTIFICATE_KEY.name),
                            "-out", self.certificate(site)], check=True, capture_output=True)

    def connect(self, hospital: Hospital, results: str) -> None:
        centres = hospital.centre, self.sites[self.sites.index(hospital.centre) - 1]
        options = ["--set", "profile=tlr"] if hospital.style.is_national else []
        options += [] if hospital.style.technologists_log_in else ["--protocols"]
        printed = self.vigie(
            "-C", self.path("client.toml"), "connect", hospital.name, "--phone", "04 00 00 01 01",
            "--centres", *centres, "--results", results, "--vpn", "--legal-basis", "CSP L. 6146-2",
            "--signed-by", "l'hôpital", "la garde", "--ssh", "none", *options, config=None)
        command = shlex.split(re.findall(r"(?m)^  (vigie connect .*)", printed)[0])
        for site in centres:  # their test feeds share one address here
            port = self.first_port + 100 * (1 + self.sites.index(site)) + 1
            self.run_at(site, [*command, "--site", self.settings(site), "--first-port", str(port)])

    def run_at(self, site: str, command: list[str]) -> None:
        script = Path(self.path(site, "systemctl"))
        script.write_text(SYSTEMCTL)
        script.chmod(0o700)
        self.run("connect", ["env", f"PATH={script.parent}:{os.environ['PATH']}", *command])

        def has_ended() -> bool:
            if (asked := script.with_suffix(".restart")).exists():
                self.restart(site)
                asked.unlink()
            return self.running["connect"].poll() is not None
        wait_until("vigie connect", has_ended, TIMEOUT)
        if self.running.pop("connect").returncode:
            raise Trouble(self.log("connect"))

    def wait_for_node(self, site: str) -> None:
        def is_ready() -> bool:
            if self.running[site].poll() is not None:
                raise Trouble(f"{site} has stopped: {self.log(site)[-1000:]}")
            return self.is_ready(site)
        wait_until(f"{site} to be ready", is_ready, TIMEOUT, every=0.01)

    def start_nodes(self) -> None:
        for site in self.sites:
            self.spawn(site)
        for site in self.sites:
            self.wait_for_node(site)

    def start_boards(self) -> None:
        for board in [self.start_board(site, wait=False) for site in self.sites]:
            board.wait()

    def start(self) -> None:
        self.start_nodes()
        self.start_boards()

    def restart(self, site: str) -> float:
        """@return Seconds from the node's start until it is in service."""
        stop(self.running.pop(site), seconds=TIMEOUT)
        begun = time.monotonic()
        self.spawn(site)
        self.wait_for_node(site)
        return time.monotonic() - begun

    def stop(self) -> None:
        for names in ([f"board-{site}" for site in self.sites], self.sites):
            if set(stop(*map(self.running.pop, names), seconds=TIMEOUT)) != {0}:
                raise Trouble(f"one of {names} did not stop cleanly")

    def copy(self, folder: Path, cleanup: contextlib.ExitStack) -> "Service":
        """Of a stopped service, with its own addresses and clock."""
        copy = Service(folder, cleanup)
        shutil.copytree(self.folder, folder, dirs_exist_ok=True,
                        ignore=shutil.ignore_patterns("clock", "*.vigie-backup"))
        for file in (folder / "client.toml", *folder.glob("*/*.toml")):
            text = file.read_text("utf-8").replace(self.network, copy.network)
            file.write_text(text.replace(connect_feed.TEST_HOST, copy.network + "9"), "utf-8")
        copy.clock.skip(self.clock.skipped)
        copy.renew_certificates()
        return copy

    def test_backup(self, site: str) -> int:
        """Makes the nightly backup, and tests it as the runbook says. @return Its size."""
        backups, restored = Path(self.path(site, "backups")), self.path("restored-" + site)
        self.administer("backup", self.path(site, "data"), str(backups), "--to", self.path("backup.pub"),
                        "--sign-with", self.path(site, settings.NODE_KEY.name))
        (backup,) = backups.glob("*.vigie-backup")
        self.administer("restore", str(backup), restored, "--key", self.path("backup.key"),
                        "--require-signature")
        self.administer("journal", "replay", restored)
        size = backup.stat().st_size
        backup.unlink()
        shutil.rmtree(restored)
        return size
