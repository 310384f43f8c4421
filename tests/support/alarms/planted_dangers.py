"""Each danger, by each type of message, in each state of an exam: the right person must be stopped."""
import contextlib
import random
from collections.abc import Iterator
from datetime import datetime

from hospitals import laboratory, traffic
from hospitals.dangers import CARRIERS, generate_danger
from hospitals.stories import Stories

from .guard import Fault, Guard, Json, Person, actions, eventually, red_items

UNORDERED = "UNORDERED"  # the message overtakes the order
WITH_REGULATOR = ("REQUESTED", "IN_REGULATION", "NEEDS_INFO")
WITH_TECHNOLOGIST = ("PROTOCOLLED", "HELD", "ACQUIRING")
WITH_READER = ("READING", "SUSPENDED", "PRELIMINARY")
SIGNED = ("VALIDATED", "DELIVERED")
STATES = (UNORDERED, *WITH_REGULATOR, *WITH_TECHNOLOGIST, "READY", "OFFERED", *WITH_READER, *SIGNED)
MINUTE = 40  # after the ordinary messages


def is_a_danger(what: str, carrier: str, state: str) -> bool:
    if state == UNORDERED:  # a message that is older than the order, and arrives first, is simply replaced
        return what != "patient" and not carrier.startswith("backdated")
    return what != "urgency" or state not in SIGNED


CELLS = [(what, carrier, state) for state in STATES for what in CARRIERS for carrier in CARRIERS[what]
         if is_a_danger(what, carrier, state)]


class PlantedExam:
    def __init__(self, guard: Guard, stories: Stories, at: datetime, cell: tuple[str, str, str]):
        self.guard, self.cell = guard, cell
        self.what, carrier, self.state = cell
        self.danger = generate_danger(stories, at, self.what, carrier)
        self.message = CARRIERS[self.what][carrier](self.danger, MINUTE)
        self.story = self.danger.ordered
        self.repeats_order = self.state == UNORDERED or stories.random.random() < 0.3
        self.technologist = guard.technologists[self.story.hospital.name]
        self.exam = ""
        self.to_alert: list[tuple[Person, str]] = []
        self.indexes = range(0)  # of the log entries that the danger caused
        self.faults: list[Fault] = []

    def expect(self, holds: object, failure: str) -> None:
        if not holds:
            wording = self.danger.hazard.segment if self.danger.hazard else ""
            self.faults.append(Fault(f"{self.what}: {failure}", self.story,
                                     f"{self.exam} {'/'.join(self.cell)} {wording}"))

    def play(self) -> None:
        guard = self.guard
        guard.records.orders[self.story.order] = self.story
        with guard.records.pause if self.state == "VALIDATED" else contextlib.nullcontext():
            next(state for state in self.advance() if state == self.state)
            first = guard.synchronise() + 1
            if self.exam:
                before = guard.observer.screen(self.exam)
                self.expect(before["state"] == self.state and not before["tasks"], "not ordinary before")
            _, exams = guard.send(self.message)
            if self.repeats_order:
                _, ordered = guard.send(traffic.order(self.story))
                self.exam = self.exam or ordered[0]
            self.indexes = range(first, guard.synchronise() + 1)
            self.check([exam for exam in exams if exam != self.exam])

    def advance(self) -> Iterator[str]:
        """Takes the exam through its ordinary course, and yields each state."""
        guard, regulator, reader = self.guard, self.guard.regulator, self.guard.reader
        messages = traffic.course(self.story)
        guard.send(messages["admitted"][0])
        yield UNORDERED
        exam = self.exam = guard.send(messages["ordered"][0])[1][0]
        yield "REQUESTED"
        regulator.do("claim", exam=exam)
        yield "IN_REGULATION"
        if self.state == "NEEDS_INFO":
            regulator.do("ask_info", exam=exam, question="Heure du début des symptômes ?")
            yield self.state
        guard.give_protocol(exam, self.story)
        for message in messages["protocolled"]:
            guard.send(message)
        results = laboratory.panel(self.story, random.Random(self.story.study))
        guard.send(laboratory.result_message(self.story, traffic.STAGES["protocolled"], results))
        yield "PROTOCOLLED"
        if self.state == "HELD":
            regulator.do("hold", exam=exam, reason="Patiente agitée")
            through = regulator.screen(exam)["to_hospital"][-1]["number"]
            regulator.do("record_call", exam=exam, to="manipulateur", through=through)
            yield self.state
        self.technologist.do("acquisition_started", exam=exam)
        yield "ACQUIRING"
        if self.state == "READY":
            reader.do("set_reader", mode="away")
        self.technologist.do("acquisition_complete", exam=exam)
        yield "READY"
        yield from self.advance_reading()

    def advance_reading(self) -> Iterator[str]:
        reader = self.guard.reader
        held = {"exam": self.exam, "epoch": reader.wait_for("ReadOffered", self.exam)["epoch"]}
        yield "OFFERED"
        reader.do("accept_offer", **held)
        yield "READING"
        if self.state == "SUSPENDED":
            reader.do("suspend", **held)
            yield self.state
        if self.state == "PRELIMINARY":
            reader.do("preliminary", **held, text=self.story.report)
            yield self.state
        reader.do("sign", **held, text=self.story.report)
        yield "VALIDATED"
        self.guard.observer.wait_for("ExamDelivered", self.exam)
        yield "DELIVERED"

    def check(self, other_exams: list[str]) -> None:
        regulator = self.guard.regulator
        screen = regulator.screen(self.exam)
        holder, held = self.holder(screen["state"])
        if self.what == "cancellation":
            self.check_cancellation(screen, holder, held)
        elif self.what == "urgency":
            self.expect(screen["urgency"] <= "p1" or self.has_task(screen), "not raised, and no task")
            if self.danger.truth.urgency == "p0":  # only a regulator can grant it
                self.to_alert.append((regulator, self.exam))
        elif holder is regulator:
            has_task = any(map(self.has_task, [screen, *map(regulator.screen, other_exams)]))
            self.expect(has_task or self.shows_truth(screen), "not shown to the regulator")
            if self.state == "IN_REGULATION" and not has_task:
                self.to_alert.append((regulator, self.exam))
        elif self.state in SIGNED and self.cell[:2] == ("side", "NW") and other_exams:  # the other side
            self.expect(any(self.shows_truth(regulator.screen(exam)) for exam in other_exams), "no request")
            self.to_alert += [(regulator, exam) for exam in other_exams]
        else:
            self.check_stop(screen, holder, held)
        if self.danger.hazard:
            self.expect(self.shows_truth(held), "not red")
        if held["state"] in WITH_READER:
            self.guard.sign(held, "Examen sans anomalie.")  # the story's report may name the former side
        elif held["state"] == "IN_REGULATION":
            regulator.do("release_claim", exam=self.exam)

    def holder(self, state: str) -> tuple[Person, Json]:
        """The person who acts next on the exam, and their screen. The reader takes an exam that waits."""
        guard = self.guard
        if self.state == "READY":
            guard.reader.do("set_reader", mode="free")
        if state == "OFFERED":  # a change can replace the offer, and the new one may still be on its way
            offered = int(guard.reader.screen(self.exam)["epoch"]["index"])
            eventually(lambda: int(guard.reader.wait_for("ReadOffered", self.exam)["index"]) >= offered)
        if state in ("READY", "OFFERED"):
            guard.accept_offer(self.exam)
        elif state == "SUSPENDED":
            guard.reader.do("resume", exam=self.exam)
        if self.state in (UNORDERED, *WITH_REGULATOR):
            person = guard.regulator
        else:
            person = self.technologist if state in (*WITH_TECHNOLOGIST, "CANCELLED") else guard.reader
        return person, person.screen(self.exam)

    def has_task(self, screen: Json) -> bool:
        """If the regulator has a task, it must also have alerted them."""
        found = any(task["owner"] == "regulator" for task in screen["tasks"])
        if found:
            self.to_alert.append((self.guard.regulator, screen["exam"]))
        return found

    def shows_truth(self, screen: Json) -> bool:
        truth = self.danger.truth
        if self.danger.hazard:
            return any(kind == self.danger.hazard.kind for kind, _ in red_items(screen))
        if self.what == "patient":
            return bool(screen["sealed"]["patient"]["birth_date"] == f"{truth.patient.birth:%Y%m%d}")
        if self.what == "side":
            return bool(screen["side"] == truth.side)
        return any(label.upper() in screen["procedure"].upper()
                   for label in (truth.kind.label, *truth.kind.ris_labels))

    def check_stop(self, screen: Json, holder: Person, held: Json) -> None:
        self.expect(self.has_task(screen), "no task for the regulator")
        if self.state in SIGNED and self.danger.hazard:  # it does not make the report wrong
            return
        self.expect("ack_change" in actions(held) and "acquisition_started" not in actions(held),
                    f"the {holder.role} is not stopped")
        self.expect("ack_change" not in actions(held) or held["order"].get("stop"), "no reason is shown")
        if self.state in (*WITH_READER, *SIGNED) or holder is self.technologist:
            self.to_alert.append((holder, self.exam))

    def check_cancellation(self, screen: Json, holder: Person, held: Json) -> None:
        if screen["state"] == "CANCELLED":
            self.expect(STATES.index(self.state) < STATES.index("ACQUIRING"), "cancelled after it began")
            if holder is self.technologist:
                self.to_alert.append((holder, self.exam))
        elif "cancel_asked" in screen["flags"]:
            is_read = self.state in ("OFFERED", *WITH_READER)
            self.expect("grant_cancel" in actions(held if is_read else screen), "nobody can grant it")
            self.to_alert.append((holder if is_read else self.guard.regulator, self.exam))
        elif self.state == UNORDERED:
            self.expect(self.has_task(screen) or "non réalisé" in str(screen["order"]["warnings"]),
                        "not shown to the regulator")
        elif self.state in SIGNED or holder is self.guard.regulator:
            self.expect(self.has_task(screen), "no task for the regulator")
        else:
            self.check_stop(screen, holder, held)

    def unalerted(self) -> list[Person]:
        """A technologist's page takes its alert from the exam, which it loads at any event."""
        return [person for person, exam in self.to_alert if not any(
            int(event["index"]) in self.indexes and event["kind"] != "OrderUpdated"
            and (person is self.technologist or "alert" in event or "alert" in event.get("card", {}))
            for event in person.events(exam))]


def generate(guard: Guard, seed: int, at: datetime, count: int) -> list[PlantedExam]:
    stories = Stories(seed)
    spread = (CELLS[(i * len(CELLS) + seed % len(CELLS)) // count] for i in range(count))
    return [PlantedExam(guard, stories, at, cell) for cell in spread]


def play(exams: list[PlantedExam]) -> list[Fault]:
    for exam in exams:
        exam.play()
    eventually(lambda: not any(exam.unalerted() for exam in exams))
    for exam in exams:
        for person in exam.unalerted():
            exam.expect(False, f"the {person.role} is not alerted")
    return [fault for exam in exams for fault in exam.faults]
