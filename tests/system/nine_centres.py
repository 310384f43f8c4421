"""The federation of `ops/check nine`: seven voters and two learners, connected through wide_area.py."""
import re
import time
from pathlib import Path

import hl7_sender
from federation import Federation, Trouble, wait_until
from federation.ports import free_base
from federation.wide_area import HOST, WideArea

VOTERS = ("lyon", "bordeaux", "marseille", "toulouse", "nantes", "lille", "paris")
OVERSEAS = "reunion"
LEARNERS = ("brest", OVERSEAS)
MAINLAND_ROUND_TRIP, OVERSEAS_ROUND_TRIP = 0.020, 0.220
#: One reader of the demonstration directory for each centre where offers are timed.
READERS = {VOTERS[0]: 101, VOTERS[1]: 104, OVERSEAS: 102}


def round_trip(one: str, other: str) -> float:
    return OVERSEAS_ROUND_TRIP if OVERSEAS in (one, other) else MAINLAND_ROUND_TRIP


class NineCentres(Federation):
    def __init__(self, folder: str, bin_dir: str):
        super().__init__(folder, bin_dir, (*VOTERS, *LEARNERS))
        self.network = WideArea(round_trip)
        self.ports: dict[tuple[str, str], int] = {}
        self.senders: dict[str, hl7_sender.Sender] = {}
        self.acknowledged: set[str] = set()  # order numbers

    def create(self, profile: str) -> None:
        learners = [word for site in LEARNERS for word in ("--learner", site)]
        self.make(free_base(len(self.sites)), "--profile", profile, *learners, "--overseas", OVERSEAS)
        self.edit("directory.toml", (r"(?m)^recipients = .*\n", ""))  # no hospital listens for reports
        for site, person in READERS.items():
            self.move_reader(person, site)
        for site in self.sites:
            self.edit(self.settings(site), (r"(?m)^results = .*\n", ""), *hl7_sender.READY_SETTINGS,
                      *(self.relayed(site, peer) for peer in self.sites if peer != site))
            self.senders[site] = hl7_sender.Sender(self, site)

    def port(self, site: str, key: str) -> int:
        """Cached, because parsing the settings for each poll would take time from the relays."""
        if (site, key) not in self.ports:
            self.ports[site, key] = super().port(site, key)
        return self.ports[site, key]

    def relayed(self, site: str, peer: str) -> tuple[str, str]:
        """The change to `site`'s settings that routes its connection to `peer` through a relay."""
        port = self.port(peer, "peer_listen")
        return f'address = "{HOST}:{port}"', f'address = "{HOST}:{self.network.relay(site, peer, port)}"'

    def move_reader(self, person: int, site: str) -> None:
        """The reader works at `site` and connects to no other centre."""
        entry = rf"(\[\[person\]\]\nid = {person}\n(?:.+\n)*?site = )"
        self.edit("directory.toml", (entry + '".*"', rf'\1"{site}"'))
        file = next(Path(self.path("people")).glob(f"{person}-*.toml"))
        head, *centres = file.read_text("utf-8").split("[[centre]]")
        file.write_text(re.sub(r'(?m)^site = ".*"', f'site = "{site}"', head) + "[[centre]]"
                        + next(centre for centre in centres if f'site = "{site}"' in centre), "utf-8")

    def start(self) -> None:
        for site in self.sites:
            self.spawn(site)
        self.settle()
        wait_until("the feature level to be raised",
                   lambda: any(row["level"] > 1 for row in self.status(VOTERS[0])["sites"]), 60, every=0.5)

    def restart(self, site: str) -> None:
        self.spawn(site)
        self.settle()

    def settle(self) -> None:
        """Waits until every node is ready and has applied what any node has applied now."""
        for site in self.sites:
            wait_until(f"{site} to be ready", lambda s=site: self.is_ready(s), 90, self.log_file(site), 0.2)
        index = max(self.applied(site) for site in self.sites)
        for site in self.sites:
            wait_until(f"{site} to apply index {index}", lambda s=site: self.applied(s) >= index, 90,
                       self.log_file(site), 0.2)

    def end(self) -> None:
        try:
            super().end()
        finally:
            self.network.close()

    def metric(self, site: str, name: str) -> float:
        try:
            found = re.search(rf"(?m)^{name}(?:\{{.*\}})? (\S+)$", self.http(site, "/metrics"))
        except OSError as why:
            raise Trouble(f"{site} does not serve its metrics: {why}", self.log_file(site)) from None
        if not found:
            raise Trouble(f"{site} has no metric {name}", self.log_file(site))
        return float(found[1])

    def applied(self, site: str) -> int:
        return int(self.metric(site, "vigie_raft_applied_index"))

    def leader(self) -> str:
        return wait_until("a leader", lambda: next(
            (site for site in VOTERS if self.metric(site, "vigie_raft_is_leader")), ""), 60, every=0.2)

    def followers(self, leader: str) -> list[str]:
        return [site for site in VOTERS if site != leader]

    def status(self, site: str) -> dict:
        return self.ask("status", config=self.only(site), code=None)

    def isolate(self, site: str) -> None:
        for other in self.sites:
            if other != site:
                self.network.block(site, other)
                self.network.block(other, site)

    def order(self, site: str, text_bytes: int = 0, *, ready: bool = False) -> tuple[str, float]:
        """Sends an HL7 order to `site`. @return The exam, and the seconds until the acknowledgement."""
        number, begun = hl7_sender.new_number(), time.monotonic()
        exams = self.senders[site].send(number, hl7_sender.order(number, text_bytes, ready=ready))
        if not exams:
            raise Trouble(f"{site} acknowledged order {number} without an exam number", self.log_file(site))
        self.acknowledged.add(number)
        return exams[0], time.monotonic() - begun

    def problems(self) -> list[str]:
        """After the faults: nodes that exited, states that differ, acknowledged orders that are missing."""
        if ended := [site for site, node in self.running.items() if node.poll() is not None]:
            return [f"{site} exited with {self.running[site].returncode}" for site in ended]
        self.settle()
        rows = self.status(VOTERS[0])["sites"]
        found = []
        digests = {row["applied_index"]: row["digest"] for row in rows}
        if any(digests[row["applied_index"]] != row["digest"] for row in rows):
            found.append("two nodes have different digests at one index")
        known = {exam["placer_order"] for exam in self.ask("exams", config=self.only(OVERSEAS))["exams"]}
        if missing := sorted(self.acknowledged - known):
            found.append(f"{OVERSEAS} lacks acknowledged orders: {' '.join(missing)}")
        return found
