"""An exam's steps, and what its hospital must hold after them."""
import contextlib
import itertools
import math
import time
from collections.abc import Callable
from dataclasses import replace
from typing import Any

from federation import wait_until
from federation.board import Refused
from hospitals import traffic
from hospitals.stories import Patient, Story
from support.alarms.guard import TIMEOUT, Guard, Json, Person
from support.hl7.sender import send_to_any

from .charts import Charts


class ProtocolGuard(Guard):
    """Every feed takes protocols. The staff's board stays up, and follows the surviving nodes."""
    receiver = Charts
    records: Charts

    def configure(self) -> None:
        super().configure()
        for site in self.nodes.sites:
            self.nodes.edit(f"{site}/site.toml", ('protocol_ack = "none"', 'protocol_ack = "client"'))

    def deliver(self, message: traffic.Message) -> str:
        """Tries the hospital's centres in turn. @return The exam that the acknowledgement names."""
        feed, sites = message.hospital + "-ris", self.entry_nodes[message.hospital]
        ports = [self.nodes.port(site, feed) for site in sites]
        return ",".join(send_to_any(ports, message.payload, TIMEOUT))

    def is_lost(self, site: str) -> bool:
        kinds = [event["kind"] for event in self.observer.events("")
                 if event.get("site") == site and event["kind"] in ("SiteUnreachable", "SiteReachable")]
        return kinds[-1:] == ["SiteUnreachable"]

    def is_back(self, site: str) -> bool:
        return not self.is_lost(site) and self.nodes.is_ready(site)


class Exam:
    """@param other The patient to whom it may be moved, and whose number a merge gives it."""

    def __init__(self, guard: ProtocolGuard, story: Story, other: Patient):
        self.guard, self.story, self.other = guard, story, other
        self.exam = ""
        self.marks = (f"Repere {count}" for count in itertools.count(1))
        self.numbers = [self.number]
        self.wanted: dict[str, dict[str, str]] = {self.number: {}}  # as Charts.contents()
        self.protocols: dict[str, float] = {}  # by mark: when the regulator sent the command
        self.needed_tasks: set[str] = set()
        self.is_merged = False
        self.is_held = False  # after a move, a protocol that has not arrived waits for the review
        self.minutes = itertools.count(25)
        self.played: list[str] = []

    @property
    def number(self) -> str:
        return self.story.patient.ins if self.story.hospital.style.is_national else self.story.patient.number

    @property
    def chart(self) -> dict[str, str]:
        return self.wanted.setdefault(self.number, {})

    def play(self, steps: str) -> "Exam":
        for step in steps.split():
            self.played.append(step)
            try:
                getattr(self, step)()
            except Exception as error:
                error.add_note(str(self))
                raise
        return self

    def __str__(self) -> str:
        tries = self.guard.records.tries[self.story.order]
        return (f"{self.exam} of {self.story.hospital.name} after {' '.join(self.played)}: "
                f"{[(one.kind, one.mark, min(one.patients)) for one in tries]}")

    def screen(self, person: Person, check: Callable[[Json], object] = bool, exam: str = "") -> Json:
        """Waits until the board's node shows it."""
        def shown() -> Json | None:
            with contextlib.suppress(Refused):
                screen = person.screen(exam or self.exam)
                return screen if check(screen) else None
            return None
        return wait_until(f"the screen of the {person.role}", shown, TIMEOUT, every=0.01)

    def has_tasks(self, *tasks: str) -> None:
        self.screen(self.guard.regulator, lambda row: {one["task"] for one in row["tasks"]} == set(tasks))

    # The steps.

    def order(self) -> None:
        self.guard.deliver(traffic.patient_message(self.story, "A04", traffic.STAGES["admitted"]))
        self.exam = self.guard.deliver(traffic.order(self.story))

    def give_protocol(self, command: str, **fields: Any) -> None:
        mark = self.chart["protocol"] = next(self.marks)
        self.protocols[mark] = time.monotonic()
        self.guard.regulator.do(command, exam=self.exam, protocol=self.story.kind.protocol,
                                instructions=mark, **fields)

    def protocol(self) -> None:
        self.guard.regulator.do("claim", exam=self.exam)
        self.give_protocol("accept", relevance="yes", urgency=self.story.urgency)

    def revise(self) -> None:
        self.give_protocol("revise_protocol", reason="nouvelles consignes")

    def refuse(self) -> None:
        self.guard.regulator.do("claim", exam=self.exam)
        self.guard.regulator.do("refuse", exam=self.exam, reason="non indiqué", called_back=True)
        self.chart["OC"] = ""

    def cancel(self) -> None:
        self.guard.deliver(traffic.cancellation(self.story, next(self.minutes)))
        self.wanted[self.number] = {"CR": ""}

    def cancel_late(self) -> None:
        self.guard.deliver(traffic.cancellation(self.story, next(self.minutes)))
        self.chart["UC"] = ""
        self.needed_tasks.add("review_change")

    def begin(self) -> None:
        self.guard.deliver(traffic.order_message(self.story, "RIS", next(self.minutes), "SC", "IP"))

    def next_text(self) -> str:
        self.chart["report"] = next(self.marks)
        return f"{self.story.report} {self.chart['report']}"

    def read(self) -> None:
        self.guard.deliver(traffic.done(self.story, next(self.minutes)))
        self.sign(self.exam)

    def answer_offer(self, command: str, exam: str, **fields: Any) -> None:
        reader = self.guard.reader

        def answers() -> bool:  # a lost centre takes its offers back
            with contextlib.suppress(Refused):
                return bool(reader.do(command, exam=exam, epoch=reader.screen(exam)["epoch"], **fields))
            return False
        wait_until(f"the offer of {exam}", answers, TIMEOUT, every=0.01)

    def sign(self, exam: str) -> None:
        self.answer_offer("accept_offer", exam)
        self.guard.sign(self.screen(self.guard.reader, exam=exam), self.next_text())

    def correct(self) -> None:
        self.guard.reader.do("revise_report", exam=self.exam, kind="correction", text=self.next_text())

    def withdrawn(self) -> str:
        """@return The reading that must replace the report."""
        self.guard.reader.do("revise_report", exam=self.exam, kind="withdrawal", text="mauvaises images")
        for chart in self.wanted.values():
            chart.pop("report", None)
        self.needed_tasks.add("new_report")
        return str(self.screen(self.guard.reader, lambda row: row["opinions"])["opinions"][-1]["exam"])

    def withdraw(self) -> None:
        self.answer_offer("decline_offer", self.withdrawn(), reason="other")

    def rewrite(self) -> None:
        self.sign(self.withdrawn())

    def change_patient(self, event: str, patient: Patient) -> None:
        former, chart = self.story, self.chart
        self.story = replace(former, patient=patient)
        self.guard.deliver(traffic.patient_message(self.story, event, next(self.minutes), former=former))
        self.numbers.append(self.number)
        kind = "report" if "report" in chart else "protocol"
        self.chart[kind] = chart.pop(kind)

    def merge(self) -> None:
        self.change_patient("A40", replace(self.story.patient, number=self.other.number))
        self.is_merged = True

    def move(self) -> None:
        self.change_patient("A44", replace(self.other, hazards=()))
        self.is_held = "report" not in self.chart
        self.needed_tasks |= {"review_change", "ack_change", "identity"}

    def review(self) -> None:
        guard = self.guard
        row = self.screen(guard.regulator, lambda row: "review_change" in str(row["tasks"]))
        if self.is_held and self.protocol_delay() == math.inf:
            self.protocols = dict.fromkeys(self.protocols, time.monotonic())
        self.is_held = False
        shown = {key: row[key] for key in ("exam", "revision")}
        guard.regulator.do("close_task", **shown, task="review_change", reason="identité vérifiée")
        holder = guard.reader if "report" in self.chart else guard.technologists[self.story.hospital.name]
        holder.do("ack_change", **shown, **{key: row[key] for key in ("modality", "side", "procedure")})
        if "report" in self.chart:
            guard.regulator.do("confirm_report", **shown)

    # The results.

    def difference(self) -> str:
        """A merge or move takes the order and its protocol along; only an open exam's is sent again.
        After a merge, a copy of the report may remain under the former number until it is withdrawn."""
        def normalised(charts: dict[str, dict[str, str]]) -> dict[str, str]:
            out = {}
            for number in dict.fromkeys([*self.numbers, *charts]):
                for kind, mark in charts.get(number, {}).items():
                    is_replaced = number in self.numbers and number != self.number and kind in self.chart
                    if kind == "protocol" and kind not in self.chart and number in self.numbers:
                        out[kind] = mark
                    elif not (is_replaced and (kind == "protocol" or self.is_merged)):
                        out[f"{kind} of {number}"] = mark
            return out
        found = normalised(self.guard.records.contents(self.story.order, self.numbers))
        return "" if found == normalised(self.wanted) else f"{self}: {found}, not {normalised(self.wanted)}"

    def protocol_delay(self) -> float:
        """The longest wait for a protocol, or for the revision or cancellation that superseded it."""
        accepted = list(self.guard.records.accepted[self.story.order])
        return max((next((one.at - since for one in accepted
                          if one.kind == "CR" or self.protocols.get(one.mark, 0) >= since), math.inf)
                    for since in self.protocols.values()), default=0)

    def needless_tasks(self) -> set[str]:
        events = self.guard.observer.events(self.exam)
        return {event["text"] for event in events if event["kind"] == "TaskOpened"} - self.needed_tasks
