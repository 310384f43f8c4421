"""A centre that can be cut off, with its regulator, its readers and two hospitals: the rig of
`ops/check alone` and tests/e2e/cluster/alone_test.py."""
import re
import time
from collections.abc import Iterable
from pathlib import Path

import hl7_sender
from federation import Federation, Trouble, kill, wait_until
from federation.cut import TIMEOUT, Cuttable, wait_for_state
from federation.desk import Desk
from hospitals.messages import segment

OVERSEAS, OVERSEAS_ROUND_TRIP = "reunion", 0.220
REGULATOR = 201
#: The first sends orders only to the centre that works alone; the second to every centre.
OWN_HOSPITAL, OTHER_HOSPITAL = "ch-gap", "ch-avignon"


def stroke(number: str, control: str = "NW", status: str = "") -> list[str]:
    return [segment("ORC", {1: control, 2: number, 5: status}),
            segment("OBR", {2: number, 4: "EAQH002^TDM AVC: crane, angio-TDM TSA et perfusion^CCAM", 5: "S",
                            13: "AVC ? hemiplegie droite", 24: "CT"})]


def with_side(number: str, control: str, side: str) -> list[str]:
    """A radiograph; with SC, its images are complete."""
    return [segment("ORC", {1: control, 2: number, 5: "CM" * (control == "SC")}),
            segment("OBR", {2: number, 4: "ZBQK002^Thorax^CCAM", 24: "CR", 46: side})]


def expect(condition: object, problem: str) -> None:
    if not condition:
        raise Trouble(problem)


class Ward(hl7_sender.Sender):
    """One hospital's system. `reply` is the last acknowledgement."""

    def __init__(self, nodes: Federation, site: str, hospital: str):
        super().__init__(nodes, site)
        self.port, self.facility, self.reply = nodes.port(site, f"{hospital}-ris"), hospital, ""

    def exchange(self, message: str, seconds: float) -> str:
        self.reply = super().exchange(message, seconds)
        return self.reply

    def send_alone(self, number: str, segments: list[str]) -> str:
        """Sends a message that must be acknowledged as LOCAL. @return Its exam."""
        exams = self.send(number, segments, TIMEOUT)
        expect("ack=LOCAL" in self.reply and exams, f"order {number} was answered {self.reply!r}")
        return exams[0]


class AloneCentre(Cuttable):
    """The last of `sites` is the one that works alone. Réunion is a learner and needs no confirmation."""

    def __init__(self, folder: str, bin_dir: str, sites: Iterable[str]):
        super().__init__(folder, bin_dir, sites,
                         lambda *pair: OVERSEAS_ROUND_TRIP if OVERSEAS in pair else 0.020)
        self.centre, self.desks = self.sites[-1], []

    def found(self, seconds: int, profile: str = "wan") -> None:
        """Creates and starts it. @param seconds Of the two timers; 0: their default."""
        is_overseas = self.centre == OVERSEAS
        self.create("--profile", profile, *(("--learner", OVERSEAS, "--overseas", OVERSEAS) * is_overseas),
                    seconds=seconds, automatic=[OVERSEAS] * is_overseas, moved={REGULATOR: self.centre})
        self.edit("directory.toml", (rf'(?m)^(name = "{OWN_HOSPITAL}"\n(?:.+\n)*?doors = ).*',
                                     rf'\1["{self.centre}"]'))
        self.readers = [person["id"] for person in self.toml("directory.toml")["person"]  # neuro comes first
                        if "reader" in person["roles"] and person["site"] == self.centre]
        self.set_rules(relax_any="100 ms", relax_overflow="200 ms", offer_timeout="10 min",
                       offer_timeout_p0="10 min", claim_lease="1 h")
        self.edit(self.settings(self.centre), hl7_sender.READY_SETTINGS[1])
        self.listen()
        self.start()
        self.own, self.other = (Ward(self, self.centre, name) for name in (OWN_HOSPITAL, OTHER_HOSPITAL))
        self.regulator = self.desk("regulate", REGULATOR, "--auto", "--think-seconds", "0")

    def desk(self, subcommand: str, person: int, *words: str) -> Desk:
        desk = Desk(self, subcommand, "--person", str(person), "--patience", "3600", "--history",
                    self.path("histories"), *words, log=self.log_file(f"{subcommand}-{person}"))
        self.desks.append(desk)
        desk.hears("attached", TIMEOUT)
        return desk

    def automatic_reader(self, person: int) -> Desk:
        return self.desk("read", person, "--auto", "--read-seconds", "0")

    def remote(self, role: str) -> int:
        """A person of another centre."""
        return next(person["id"] for person in self.toml("directory.toml")["person"]
                    if role in person["roles"] and person["site"] != self.centre)

    def remote_reader(self) -> Desk:
        return self.automatic_reader(self.remote("reader"))

    def work_alone(self) -> None:
        """Cuts the centre off, and a reader opens its local room without waiting."""
        self.cut(self.centre)
        wait_until("the cut to be noticed", lambda: not self.is_ready(self.centre), TIMEOUT, every=0.2)
        self.vigie("local", "confirm", config=self.person(self.readers[1]), patience=50)
        wait_for_state(self, self.centre, "open")

    def repair(self) -> float:
        """Ends the cut. @return When the centre was in service again."""
        count = self.count_in_log("in_service")
        self.heal()
        wait_until("service", lambda: self.count_in_log("in_service") > count, TIMEOUT, every=0.02)
        return time.monotonic()

    def count_in_log(self, event: str) -> int:
        return len(re.findall(rf"\b{event}\b", Path(self.log_file(self.centre)).read_text("utf-8")))

    def wait_for_hand_over(self) -> None:
        wait_until("the hand-over", lambda: not self.ask("local", config=self.only(self.centre))["exams"],
                   3 * TIMEOUT, self.log_file(self.centre), 0.5)

    def image_a_stroke(self, ward: Ward, number: str) -> str:
        """While the centre works alone: the order, its protocol, then its images. @return The exam."""
        exam = ward.send_alone(number, stroke(number))
        self.regulator.hears("accepted", TIMEOUT, exam=exam)
        ward.send_alone(number, stroke(number, "SC", "CM"))
        return exam

    def wait_for_report(self, number: str, status: str) -> None:
        wait_until(f"a report of order {number} with status {status}",
                   lambda: status in self.statuses(number), TIMEOUT, self.log_file(self.centre))

    def statuses(self, number: str) -> list[str]:
        """OBR-25 of each different report of the order; a repetition has the same MSH-10."""
        return list({row["id"]: row["status"] for row in self.reports(number)}.values())

    def wait_for_log(self, event: str) -> None:
        log = Path(self.log_file(self.centre))
        wait_until(f"{self.centre} to log {event}", lambda: event in log.read_text("utf-8"), TIMEOUT,
                   str(log), 0.02)

    def check_agreement(self) -> None:
        """Ends the run: all centres have one digest, and ops/verify finds nothing."""
        for desk in self.desks:
            desk.process.terminate()
        for desk in self.desks:
            desk.end(TIMEOUT)
        self.wait_for_equal_digests()
        self.verify()

    def end(self) -> None:
        kill(*(desk.process for desk in self.desks))
        super().end()
