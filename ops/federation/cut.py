"""A federation whose nodes reach each other through relays, so that a centre can be cut off and work
alone."""
import json
import os
import re
import subprocess
import sys
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

from . import Federation, Trouble, kill, stop, wait_until
from .ports import free_base
from .wide_area import HOST, WideArea

OPS = Path(__file__).resolve().parent.parent
TIMEOUT = 240  # seconds; only a hang reaches it


def shorten_timers(nodes: Federation, site: str, seconds: int) -> None:
    """From its next start, the centre works alone, and returns, after so many seconds instead of 60."""
    nodes.edit(nodes.settings(site), (r"\Z", f'\n[timing]\nwork_alone_after = "{seconds} s"\n'
                                             f'return_after = "{seconds} s"\n'))


def local_state(nodes: Federation, site: str) -> str:
    """closed, awaiting, open or returning; empty while the node does not answer."""
    try:
        metrics = nodes.http(site, "/metrics")
    except OSError:
        return ""
    found = re.search(r'(?m)^vigie_local_room_state\{.*state="(\w+)".*\} 1$', metrics)
    return found[1] if found else ""


def wait_for_state(nodes: Federation, site: str, *states: str, every: float = 0.2) -> None:
    wait_until(f"the local room of {site} to be {' or '.join(states)}",
               lambda: local_state(nodes, site) in states, TIMEOUT, nodes.log_file(site), every)


class Cuttable(Federation):
    """@param round_trip Seconds between two centres."""

    def __init__(self, folder: str, bin_dir: str, sites: Iterable[str],
                 round_trip: Callable[[str, str], float] = lambda _one, _other: 0):
        super().__init__(folder, bin_dir, sites)
        self.network = WideArea(round_trip)
        self.ports: dict[tuple[str, str], int] = {}

    def create(self, *words: str, seconds: int = 0, automatic: Iterable[str] = (),
               moved: dict[int, str] | None = None) -> None:
        """Each person and board reaches only the node of their own centre, as they would during a cut.

        @param words More for `vigie init`.
        @param seconds As in shorten_timers(); 0: the default timers.
        @param automatic The centres that work alone without a confirmation.
        @param moved People who work at another centre than `vigie init` says."""
        self.make(free_base(len(self.sites)), *words)
        os.mkdir(self.path("histories"))
        for person, site in (moved or {}).items():
            entry = rf"(\[\[person\]\]\nid = {person}\n(?:.+\n)*?site = )"
            self.edit("directory.toml", (entry + '".*"', rf'\1"{site}"'))
            self.edit(self.person(person), (r'(?m)\A((?:.*\n)*?site = )".*"', rf'\1"{site}"'))
        for site in automatic:
            table = rf'\[\[site\]\]\n.*\nname = "{site}"\n(?:(?!works_alone).+\n)*'
            self.edit("directory.toml", (rf"({table})(?:works_alone.*\n)?", r'\1works_alone = "automatic"\n'))
        for site in self.sites:
            for peer in set(self.sites) - {site}:
                port = self.port(peer, "peer_listen")
                relay = self.network.relay(site, peer, port)
                self.edit(self.settings(site), (f'address = "{HOST}:{port}"', f'address = "{HOST}:{relay}"'))
            if seconds:
                shorten_timers(self, site, seconds)
        for file in [*Path(self.folder).glob("people/*.toml"), *Path(self.folder).glob("*/board.toml")]:
            head, *centres = file.read_text("utf-8").split("[[centre]]")
            if own := re.search(r'(?m)^site = ".*"', head):
                file.write_text(f"{head}[[centre]]{next(one for one in centres if own[0] in one)}", "utf-8")

    def port(self, site: str, key: str) -> int:
        """Cached, because parsing the settings for each poll would take time from the relays."""
        if (site, key) not in self.ports:
            self.ports[site, key] = super().port(site, key)
        return self.ports[site, key]

    def start(self, *sites: str) -> None:
        """Starts these nodes, by default all, and waits until they are in service."""
        for site in sites or self.sites:
            self.spawn(site)
        for site in sites or self.sites:
            wait_until(f"{site} to be in service", lambda: self.is_ready(site), TIMEOUT,
                       self.log_file(site), 0.2)

    def listen(self) -> None:
        """Starts the hospitals' listener, which acknowledges every report."""
        os.mkdir(self.path("reports"))
        address = self.toml(self.sites[0], "site.toml")["feed"][0]["results"].removeprefix("mllp://")
        self.run("hospital", [sys.executable, str(OPS / "story" / "hospital.py"), "--listen", address,
                              "--reports", self.path("reports"), "--log", self.path("reports.log")])

    def reports(self, order: str = "") -> list[dict[str, Any]]:
        """The reports that hospitals have received, of one order or of all: id, order, status, file."""
        log = Path(self.path("reports.log"))
        rows = map(json.loads, log.read_text("utf-8").split("\n")[:-1] if log.exists() else [])
        return [row for row in rows if row.get("control") == "RE" and order in ("", row["order"])]

    def cut(self, site: str) -> None:
        """Silently drops everything between this node and the others."""
        for other in set(self.sites) - {site}:
            self.network.block(site, other)
            self.network.block(other, site)

    def heal(self) -> None:
        self.network.heal()

    def kill9(self, *sites: str) -> None:
        kill(*(self.running.pop(site) for site in sites))

    def own_status(self, site: str) -> dict[str, Any]:
        rows = self.ask("status", config=self.only(site), code=None, patience=50)["sites"]
        return dict(next(row for row in rows if row["site"] == site))

    def wait_for_equal_digests(self, seconds: float = TIMEOUT) -> None:
        def are_equal() -> bool:
            rows = [self.own_status(site) for site in self.sites]
            return len({(row["applied_index"], row["digest"]) for row in rows}) == 1
        wait_until("the same index and digest at every centre", are_equal, seconds, every=0.5)

    def verify(self) -> dict[str, Any]:
        """Stops everything and runs ops/verify. @return Its result. @raise Trouble It found a violation."""
        stop(*(self.running.pop(name) for name in list(self.running)), seconds=TIMEOUT)
        ran = subprocess.run([str(OPS / "verify"), "--json", self.folder], capture_output=True, text=True,
                             env={**os.environ, "VIGIE_BIN": self.bin}, check=False)
        if ran.returncode:
            raise Trouble(f"ops/verify exited with {ran.returncode}: {ran.stdout}{ran.stderr}".strip())
        return dict(json.loads(ran.stdout))

    def end(self) -> None:
        try:
            super().end()
        finally:
            self.network.close()
