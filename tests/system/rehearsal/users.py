"""The users of one shift. Each has a thread, and records the work that Vigie has confirmed to it."""
import re
import threading
import time
from collections.abc import Callable
from typing import Any, NamedTuple

import vigie
from federation import Trouble
from federation.phantom import Study
from support.balancer import Balancer
from support.pacs.rig import order_message
from support.pacs.studies import new_study, write_headers

from .installation import HOSPITALS, Installation, failover_order

POLL_SECONDS, READING_SECONDS, IMAGES = 1, 2, 4
Record = dict[str, Any]  # an exam, as the board's API returns it


class Work(NamedTuple):
    exam: str
    content: str
    sent_at: float
    confirmed_at: float


class Shift:
    """What the users share. The people log in at `site`."""

    def __init__(self, centres: Installation, site: str):
        self.centres, self.site = centres, site
        self.studies: dict[str, Study] = {}  # of the acknowledged orders, by exam
        self.regulated: list[str] = []
        self.users: list[User] = []
        #: From `lost_at`, the centre still commits its users' commands, but its replies are dropped.
        self.lost_at = self.killed_at = self.repaired_at = float("inf")
        self.is_killed = threading.Event()

    def exams(self) -> set[str]:
        return {work.exam for user in self.users if user.creates_exams for work in user.done}

    def is_during_outage(self, work: Work) -> bool:
        return self.lost_at <= work.sent_at and work.confirmed_at < self.repaired_at


class User(threading.Thread):
    kind = ""
    creates_exams = False
    pause_seconds = POLL_SECONDS
    #: One exam for each user further down the workflow. It then holds its next work until `may_send`.
    sends_before_outage = 0
    #: The event that its work adds to an exam's timeline. Empty if it does not send to the lost centre.
    event = ""

    def __init__(self, shift: Shift):
        super().__init__(name=self.kind, daemon=True)
        self.shift, self.centres = shift, shift.centres
        self.done: list[Work] = []
        self.longest_wait = 0.0
        self.error: Exception | None = None
        self.is_holding = False
        self.may_send, self.must_stop = threading.Event(), threading.Event()

    def work(self) -> None:
        """Does the next piece of work, if there is any."""
        raise NotImplementedError

    def is_intact(self, work: Work, record: Record) -> bool:
        raise NotImplementedError

    def run(self) -> None:
        try:
            while not self.must_stop.wait(self.pause_seconds if self.may_send.is_set() else POLL_SECONDS):
                self.work()
        except Exception as error:  # the main thread reports it
            self.error = error

    def timed(self, step: Callable[[], Any]) -> Any:
        began = time.monotonic()
        result = step()
        self.longest_wait = max(self.longest_wait, time.monotonic() - began)
        return result

    def delay_held_work(self) -> float:
        """Keeps the next command back until the outage. @return When it leaves."""
        time.sleep(max(0.0, self.shift.lost_at - time.time()))
        return time.time()

    def submit(self, content: str, send: Callable[[], Any], exam: str = "") -> str:
        """@param exam Empty for a new exam, whose number send() returns."""
        sent_at = time.time()
        if len(self.done) == self.sends_before_outage:
            self.is_holding = True
            self.may_send.wait()
            sent_at = self.delay_held_work()
        result = send()
        self.done.append(Work(exam or result, content, sent_at, time.time()))
        return self.done[-1].exam


class Hospital(User):
    kind, pause_seconds = "Hospital's orders (HAProxy)", 45
    creates_exams = True

    def __init__(self, shift: Shift, name: str, balancer: Balancer):
        super().__init__(shift)
        self.name, self.balancer = name, balancer
        if name == HOSPITALS[shift.site]:
            self.sends_before_outage, self.event = 4, "RequestSubmitted"
        if balancer.connection:  # an earlier outage may have moved it from its home centre
            balancer.connection.close()
            balancer.connection = None

    def delay_held_work(self) -> float:
        if not self.event:  # at a surviving centre, the order must meet the election
            self.shift.is_killed.wait()
        return super().delay_held_work()

    def work(self) -> None:
        study = new_study(issuer=self.name)
        self.submit(study.accession, lambda: self.order(study))

    def order(self, study: Study) -> str:
        message = order_message(study.accession, study.accession, study.patient_number, self.name)
        ack = self.balancer.send(message)
        if not (accepted := re.search(r"MSA\|AA\|.*exam=([\w-]+)", ack)):
            raise Trouble(f"an order was refused: {ack!r}")
        self.shift.studies[accepted[1]] = study
        return accepted[1]

    def is_intact(self, work: Work, record: Record) -> bool:
        return (record["establishment"], record["placer_order"]) == (self.name, work.content)


class Scanner(User):
    """Sends the images of each regulated order to the PACS. Requests by form get none."""
    kind, sends_before_outage = "Images (Orthanc)", 2

    def delay_held_work(self) -> float:
        return time.time()  # this study sets the time of the outage

    def work(self) -> None:
        scanned = {work.exam for work in self.done}
        for exam in self.shift.regulated:
            if exam not in scanned and (study := self.shift.studies.get(exam)):
                folder = write_headers(self.centres.path("images", exam), study, IMAGES)
                self.submit(study.uid, lambda: self.centres.orthanc.store(folder), exam)

    def is_intact(self, work: Work, record: Record) -> bool:
        return ([study["study"] for study in record["linked_studies"]] == [work.content]
                and record["images"] == IMAGES
                and [row["event"] for row in record["timeline"]].count("ExamReady") == 1)


class Reader(User):
    event = "ReportValidated"

    @staticmethod
    def report_for(exam: str) -> str:
        return f"CONCLUSION : {exam} normal"

    def is_intact(self, work: Work, record: Record) -> bool:
        return [(report["kind"], report["text"]) for report in record["reports"]] == [("final", work.content)]


class PythonReader(Reader):
    kind, person = "Reader (Python SDK)", 104

    def __init__(self, shift: Shift, token: str):
        super().__init__(shift)
        self.session = vigie.Reader(map(self.centres.board_url, failover_order(shift.site)), token,
                                    state_folder=self.centres.path("python-reader"))

    def work(self) -> None:
        if assignment := self.session.next_offer(POLL_SECONDS):
            self.timed(assignment.accept)
            time.sleep(READING_SECONDS)
            text = self.report_for(assignment.request.exam)
            self.submit(text, lambda: assignment.sign(text), assignment.request.exam)

    def close(self) -> None:
        self.session.close()
