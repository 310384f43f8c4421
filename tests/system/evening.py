"""An ordinary evening on three nodes and their boards, beside faulty clients: the rig of `ops/check clients`
and tests/e2e/cluster/clients_test.py.

One hospital sends strokes under a standing protocol, which are offered at once as P0. Another sends CTs,
which regulators handle at each board in turn. Automatic readers sign both. The faulty clients and the strokes
go to the leader."""
import itertools
import json
import re
import resource
import signal
import sys
import time
from collections.abc import Callable, Iterable
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple

import hl7_sender
from alone_centre import Ward, expect, stroke
from faulty_peers import NOTE_BYTES
from federation import Trouble, kill, launch, stop, wait_until
from federation.board import Refused
from federation.cut import Cuttable
from federation.desk import Desk
from federation.ports import free_base

SITES = ("lyon", "bordeaux", "marseille")
STROKE_HOSPITAL, CT_HOSPITAL, REPLAYING_HOSPITAL, LEAKING_HOSPITAL = ("ch-avignon", "ch-pau", "ch-gap",
                                                                      "ch-orange")
READERS, REGULATORS = (101, 102, 104, 105, 107, 108), dict(zip(SITES, (201, 202, 203)))
REPLAYING_REQUESTER = 501
#: Each faulty client has a key of its own.
PERSON_OF_MODE = {"queries": 103, "burst": 106, "commands": 106, "events": 109, "reconnect": 305, "leak": 306,
                  "subscribe": 404, "overflow": 204}
OPEN_ORDERS, STROKES_PER_CT = 500, 10
LAST_REMINDER_SECONDS = 300  # after a waiting order; the log grows until then
STROKE_AGREEMENT = f"""[[agreement]]
name = "AVC"
kind = "provider"
legal_basis = "CSP L. 6146-2"
establishments = ["{STROKE_HOSPITAL}"]
modalities = ["CT"]
group = "tous"
regulation = "none"
requester = {{ by = "direction", on = 2026-01-05 }}
provider = {{ by = "direction", on = 2026-01-05 }}

"""


class Fault(NamedTuple):
    """A mode of faulty_client/main.cpp, or `replay` or `sockets` of faulty_peers.py."""
    mode: str
    number: int = 0

    @property
    def is_finite(self) -> bool:
        return self.mode in ("events", "burst", "replay")


def every_fault(connections: int, sockets: int, replayed: int) -> list[Fault]:
    return [Fault("queries"), Fault("commands", 1000), Fault("reconnect"), Fault("subscribe", 16),
            Fault("overflow", 16), Fault("leak", connections), Fault("sockets", sockets),
            Fault("replay", replayed)]


def boot_ms() -> float:
    """The clock of the consoles' timestamps."""
    return 1000 * time.clock_gettime(time.CLOCK_BOOTTIME)


def until_available(request: Callable[[], Any], seconds: float) -> None:
    """Repeats a request that the board answers with 503. A closed connection is a failure."""
    def is_done() -> bool:
        try:
            request()
        except Refused as refusal:
            if refusal.status != 503:
                raise
            return False
        return True
    wait_until("a board to be available", is_done, seconds)


class Hospital(Ward):
    """Stops repeating an order when its node has exited."""

    def __init__(self, evening: "Evening", name: str):
        super().__init__(evening, evening.leader, name)
        self.node = evening.running[evening.leader]

    def exchange(self, message: str, seconds: float) -> str:
        expect(self.node.poll() is None, f"{self.site} has exited with {self.node.returncode}")
        return super().exchange(message, seconds)


class Evening(Cuttable):
    """@param timeout Seconds for any one step.
    @param is_timed The faulty clients stand for other machines, and get only idle processor time."""

    def __init__(self, folder: str, bin_dir: str, timeout: float, is_timed: bool = False):
        super().__init__(folder, bin_dir, SITES)
        self.timeout, self.desks, self.screen = timeout, [], None
        self.faults: dict[str, Fault] = {}  # those that are running, by process name
        self.counters: dict[str, dict[str, int]] = {}  # of those that have ended, by mode
        self.sdk_program, self.may_abort, self.aborts = self.program("vigie-faulty-client"), False, 0
        self.is_timed = is_timed
        self.numbers, self.orders, self.replayed = itertools.count(1), set(), 0
        self.senders, self.regulating = ThreadPoolExecutor(6), ThreadPoolExecutor(1)

    def run(self, name: str, command: list[str]) -> None:
        # With autogroups, Linux compares priorities only within a session.
        self.running[name] = launch(command, self.log_file(name), self.variables,
                                    own_session=not self.is_timed)

    def begin(self, profile: str) -> None:
        descriptors_max = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (descriptors_max, descriptors_max))
        self.make(free_base(len(SITES)), "--profile", profile)
        self.configure()
        directory = self.toml("directory.toml")
        self.names = {person["id"]: person["name"] for person in directory["person"]}
        self.owners = {key["id"]: key.get("person") or key["node"] for key in directory["key"]}
        self.listen()
        self.start()
        self.leader = next(site for site in SITES if self.metric(site, "vigie_raft_is_leader"))
        self.terms = self.current_terms()
        self.strokes, self.cts = (Hospital(self, name) for name in (STROKE_HOSPITAL, CT_HOSPITAL))
        ward = Hospital(self, REPLAYING_HOSPITAL)  # it awaits each acknowledgement here, and is not slowed
        sent = [self.senders.submit(ward.send, f"O{i}", hl7_sender.order(f"O{i}", NOTE_BYTES), self.timeout)
                for i in range(OPEN_ORDERS)]
        self.staff()
        for order in sent:
            self.result_of(order)
        self.replayed = OPEN_ORDERS

    def configure(self) -> None:
        self.set_rules(relax_any="100 ms", relax_overflow="200 ms")
        self.edit("directory.toml", (r'(?m)^skills = \[(?!"neuro")', 'skills = ["neuro", '),
                  (r"(?s)\A(.*?)(?=\[\[agreement\]\])", rf"\1{STROKE_AGREEMENT}"))
        for site in SITES:
            self.edit(self.settings(site), hl7_sender.READY_SETTINGS[0],
                      (r"(?m)^(?=\[feed\.identifiers\])",
                       '[[feed.procedure]]\ncode = "EAQH002"\npathway = "AVC-TDM v3"\n\n'))

    def staff(self) -> None:
        self.boards = {site: self.start_board(site, [person]).log_in(person)
                       for site, person in REGULATORS.items()}
        self.desks = [Desk(self, "read", "--person", str(person), "--patience", "3600", "--auto",
                           "--read-seconds", "0", log=self.log_file(f"read-{person}")) for person in READERS]
        self.screen = self.boards[self.leader].listen("regulator")
        for desk in self.desks:
            desk.hears("attached", self.timeout)

    def end(self) -> None:
        for pool in (self.senders, self.regulating):
            pool.shutdown(wait=False, cancel_futures=True)
        kill(*(desk.process for desk in self.desks))
        for desk in self.desks:
            desk.end()
        if self.screen:
            self.screen.close()
        super().end()

    # --- ordinary work ----------------------------------------------------------------------------

    def play(self, strokes_min: int, pause: float) -> list[float]:
        """Sends a stroke every `pause` seconds, however late the earlier ones are, until every fault has
        reached its size. @return Each stroke's milliseconds from order to first offer."""
        begun, sent, cts = time.monotonic(), [], []
        while not (self.have_faults_reached_their_size() and len(sent) >= strokes_min):
            expect(time.monotonic() < begun + strokes_min * pause + self.timeout,
                   "a faulty client did not finish, or did not open all its connections")
            sent.append((boot_ms(), self.senders.submit(self.order, self.strokes)))
            if len(sent) % STROKES_PER_CT == 1 and (not cts or cts[-1].done()):
                cts.append(self.regulating.submit(self.regulate, SITES[len(cts) % len(SITES)]))
            time.sleep(max(0.0, begun + len(sent) * pause - time.monotonic()))
        for work in cts:
            self.result_of(work)
        ordered_at = {self.result_of(exam): at for at, exam in sent}
        offers = self.wait_for("every stroke's offer", lambda: self.offers_of(ordered_at))
        expect(all(offer["urgency"] == "p0" for offer in offers.values()), "a stroke is not a P0")
        return [offers[exam]["t"] - at for exam, at in ordered_at.items()]

    def order(self, ward: Hospital) -> str:
        number = f"E{next(self.numbers)}"
        segments = stroke(number, "SC", "CM") if ward is self.strokes else hl7_sender.order(number)
        exam = ward.send(number, segments, self.timeout)[0]
        self.orders.add(number)
        return exam

    def regulate(self, site: str) -> None:
        exam, board = self.order(self.cts), self.boards[site]
        for command, fields in (("claim", {}),
                                ("accept", {"relevance": "yes", "protocol": "CRANE-TDM v2", "urgency": "p2"}),
                                ("acquisition_complete", {"images": 12})):
            try:
                until_available(lambda: board.do(command, exam=exam, **fields), self.timeout)
            except (OSError, Refused) as why:
                raise Trouble(f"the board of {site} failed a regulator's {command}: {why}") from why

    def offers_of(self, exams: Iterable[str]) -> dict[str, dict[str, Any]] | None:
        """The first offer of each exam, once all have one."""
        rows = [row for desk in self.desks for row in list(desk.said) if row["op"] == "offered"]
        first = {row["exam"]: row for row in sorted(rows, key=lambda row: -row["t"])}
        return {exam: first[exam] for exam in exams} if first.keys() >= set(exams) else None

    def wait_for(self, what: str, check: Callable[[], Any]) -> Any:
        return wait_until(what, lambda: self.check_processes() or check(), self.timeout)

    def result_of(self, work: Future) -> Any:
        if not work.done():
            self.wait_for("an order to be handled", work.done)
        return work.result()

    # --- faulty clients ---------------------------------------------------------------------------

    def start_faults(self, faults: Iterable[Fault]) -> None:
        for fault in faults:
            name = f"faulty-{fault.mode}"
            self.faults[name] = fault
            self.run(name, ["chrt", "--idle", "0"] * self.is_timed + self.command_of(fault))

    def command_of(self, fault: Fault) -> list[str]:
        peers = [sys.executable, str(Path(__file__).with_name("faulty_peers.py"))]
        if fault.mode == "replay":
            return [*peers, "replay", self.folder, self.leader, REPLAYING_HOSPITAL, str(fault.number)]
        if fault.mode == "sockets":
            return [*peers, "leak", str(fault.number), self.boards[self.leader].address.rpartition(":")[2],
                    str(self.port(self.leader, f"{LEAKING_HOSPITAL}-ris"))]
        file = Path(self.person(PERSON_OF_MODE[fault.mode]))
        head, *centres = file.read_text("utf-8").split("[[centre]]")
        centres.sort(key=lambda centre: f'site = "{self.leader}"' not in centre)
        file.write_text("[[centre]]".join([head, *centres]), "utf-8")
        return [self.sdk_program, fault.mode, str(file), str(fault.number)]

    def have_faults_reached_their_size(self) -> bool:
        self.check_processes()
        leaks = [name for name, fault in self.faults.items() if fault.mode in ("leak", "sockets")]
        return (not any(fault.is_finite for fault in self.faults.values())
                and all("full" in Path(self.log_file(name)).read_text("utf-8") for name in leaks))

    def check_processes(self) -> None:
        """A released SDK may abort its own program, which is then restarted."""
        for name, process in [*self.running.items(), *(("a reader", desk.process) for desk in self.desks)]:
            if process.poll() is None:
                continue
            expect(name in self.faults, f"{name} has exited with {process.returncode}")
            fault = self.faults[name]
            if self.collect(name):
                expect(fault.is_finite, f"{name} has ended early")
            else:
                self.start_faults([fault])

    def collect(self, name: str) -> bool:
        """Notes how a faulty client ended. @return False: it aborted, as it may."""
        fault, code = self.faults.pop(name), self.running.pop(name).returncode
        if code == -signal.SIGABRT and self.may_abort and not fault.is_finite:
            self.aborts += 1
            return False
        last_line = "".join(Path(self.log_file(name)).read_text("utf-8").splitlines()[-1:])
        expect(code == 0, f"{name} has exited with {code}: {last_line}")
        self.counters[fault.mode] = json.loads(last_line)
        expect(self.counters[fault.mode]["sent"], f"{name} has sent nothing")
        self.replayed += fault.number if fault.mode == "replay" else 0
        return True

    def stop_faults(self) -> None:
        stop(*(self.running[name] for name in self.faults), seconds=self.timeout)
        for name in list(self.faults):
            self.collect(name)

    # --- results ----------------------------------------------------------------------------------

    def current_terms(self) -> list[float]:
        return [self.metric(site, "vigie_raft_term") for site in SITES]

    def slowed_clients(self) -> dict[str, int]:
        """The keys in the nodes' metric, by the faulty client's mode or else by their owner's name."""
        metrics = "".join(self.http(site, "/metrics") for site in SITES)
        slowed = set(map(int, re.findall(r'(?m)^vigie_client_slowed_total\{.*\bkey="(\d+)"', metrics)))
        modes = {self.names[person]: mode for mode, person in PERSON_OF_MODE.items()}
        return {modes.get(owner, owner): key for key, owner in self.owners.items() if key in slowed}

    def slowed_hospitals(self) -> set[str]:
        rows = self.ask("incidents", patience=50).get("slowed_hospitals", [])
        return {row["establishment"] for row in rows}

    def peak_memory(self) -> dict[str, int]:
        """Each node's highest resident size so far, in bytes."""
        status = {site: Path(f"/proc/{self.running[site].pid}/status").read_text("utf-8") for site in SITES}
        return {site: 1024 * int(text.partition("VmHWM:")[2].split()[0]) for site, text in status.items()}

    def check_nothing_is_lost(self) -> None:
        self.wait_for("a final report of every order", lambda: self.orders <= {
            row["order"] for row in self.reports() if row["status"] == "F"})
        waiting = self.ask("exams", config=self.person(REPLAYING_REQUESTER), patience=50)["matching"]
        expect(waiting == self.replayed, f"{self.replayed} replayed orders became {waiting} exams")
        self.wait_for_equal_digests(LAST_REMINDER_SECONDS + self.timeout)
        acknowledged = max((one["index"] for one in self.counters.values()), default=0)
        expect(self.own_status(self.leader)["applied_index"] >= acknowledged, "a command is lost")
        expect(self.current_terms() == self.terms, "there was an election")
        self.check_processes()
