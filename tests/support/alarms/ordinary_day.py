"""A day without any clinical change: nobody may be alarmed, and every report must be filed."""
import random
from collections import deque
from collections.abc import Iterator

from federation import Trouble
from federation.board import Refused
from hospitals import traffic
from hospitals.stories import Story

from .guard import Fault, Guard, Json, eventually, red_items

OPEN_EXAMS = 8
PHONED_SHARE = 0.05
STUCK = "cannot go on"
#: The report of a phoned exam cannot be filed before its written order: staff must phone, and find it.
TASKS_OF_A_LATE_ORDER = {"undelivered", "call_hospital", "order_awaited", "phoned_before"}


class OrdinaryExam:
    """@param unlinked Phoned exams that an order may repeat, and whether the caller gave a number."""

    def __init__(self, guard: Guard, story: Story, unlinked: dict[Story, bool]):
        self.guard, self.story, self.unlinked = guard, story, unlinked
        self.messages = traffic.disturbed(story)
        self.exam = ""
        self.all_exams: set[str] = set()
        self.faults: list[Fault] = []
        self.needed_tasks: set[str] = set()
        self.acknowledgements = 0

    def fault_if(self, found: object, kind: str) -> None:
        if found:
            self.faults.append(Fault(kind, self.story, f"{self.exam} {found}"))

    def follows(self, other: "OrdinaryExam") -> bool:
        """It belongs to a later visit of the same patient."""
        return self.story.patient == other.story.patient and self.story.visit != other.story.visit

    def steps(self) -> Iterator[None]:
        """Yields where other exams may go on."""
        rng = random.Random(self.story.study)
        try:
            if rng.random() < PHONED_SHARE:
                yield from self.phoned(is_order_late=rng.random() < 0.5,
                                       has_number=rng.random() < 0.5 or bool(self.story.patient.hazards))
            else:
                yield from self.written()
        except (Refused, Trouble) as error:
            self.fault_if(error, STUCK)

    def written(self) -> Iterator[None]:
        self.send("admitted")
        yield
        self.exam = self.send("ordered")
        yield
        self.regulate()
        yield from self.after_the_protocol()

    def after_the_protocol(self) -> Iterator[None]:
        self.send("protocolled")
        yield
        self.send("started")
        yield
        self.send("done")
        self.read("reading")
        yield
        self.send("signed")

    def phoned(self, is_order_late: bool, has_number: bool) -> Iterator[None]:
        story, patient = self.story, self.story.patient
        self.messages = traffic.course(story)
        self.send("admitted")
        self.exam = self.guard.regulator.board.ask("requests", {
            "establishment": story.hospital.name, "phoned": True, "phone": story.phone,
            "patient": {"name": patient.family, "given": patient.given, "birth_date": str(patient.birth),
                        "sex": patient.sex, "number": patient.number if has_number else ""},
            "modality": story.kind.modality, "region": story.kind.region, "urgency": story.urgency,
            "question": story.indication} | ({"side": story.side} if story.side else {}))["exam"]
        self.all_exams.add(self.exam)
        self.check_screen(self.guard.regulator.screen(self.exam))
        self.regulate()
        if has_number:
            self.unlinked[story] = True
        yield
        if is_order_late:
            self.needed_tasks |= TASKS_OF_A_LATE_ORDER
            self.complete_images()
            self.read()
            self.unlinked[story] = has_number
            yield
        self.link(self.send("ordered"))
        self.unlinked.pop(story, None)
        if is_order_late:
            self.send("done")
        else:
            yield from self.after_the_protocol()

    def send(self, stage: str) -> str:
        """@return The exam of the order, if it is among the messages."""
        exam = ""
        if stage == "ordered" and self.may_be_of_a_phoned_exam():
            self.needed_tasks.add("phoned_before")
        for message in self.messages[stage]:
            self.guard.records.orders.update(dict.fromkeys(message.orders, self.story))
            refusal, exams = self.guard.send(message)
            self.fault_if(refusal, "refused message")
            if message.orders:
                exam = exams[0]
            if not message.what.startswith("GAM"):
                may_be_new = not self.all_exams or (stage == "ordered" and self.exam)  # after a call
                self.fault_if(not may_be_new and set(exams) - self.all_exams, "second exam")
                self.all_exams.update(exams)
        return exam

    def may_be_of_a_phoned_exam(self) -> bool:
        story = self.story
        return any(phoned.hospital == story.hospital and phoned.kind.modality == story.kind.modality
                   and (phoned.patient == story.patient or not has_number)
                   for phoned, has_number in self.unlinked.items())

    def link(self, written: str) -> None:
        self.guard.synchronise()
        order = self.guard.regulator.screen(written)
        self.guard.regulator.do("link_order", exam=self.exam, key={
            "legal_entity": self.guard.entities[self.story.hospital.name],
            "authority": order["order_authority"], "number": order["placer_order"]})

    def regulate(self) -> None:
        self.guard.regulator.do("claim", exam=self.exam)
        self.guard.give_protocol(self.exam, self.story)

    def complete_images(self) -> None:
        self.guard.technologists[self.story.hospital.name].do("acquisition_complete", exam=self.exam)

    def read(self, stage: str = "") -> None:
        self.guard.accept_offer(self.exam)
        if stage:
            self.send(stage)
        screen = self.guard.reader.screen(self.exam)
        self.check_screen(screen)
        self.guard.sign(screen, self.story.report)

    def check_screen(self, screen: Json) -> None:
        order = screen["order"]
        red, true = red_items(screen), {hazard.kind for hazard in self.story.patient.hazards}
        self.fault_if([item for item in red if item[0] not in true], "red item")
        self.fault_if(true - {kind for kind, _ in red}, "known hazard not red")
        self.fault_if("unacked_change" in screen["flags"] and [order["stop"]], "blocked")
        # A RIS message that overtakes both admission and order creates the exam without the allergy.
        first = (self.messages["admitted"] + self.messages["ordered"])[0]
        is_allergy_news = "allergy" in true and first.what.startswith("RIS") and b"AL1|" not in first.payload
        changes = [change for change in order.get("changes", [])
                   if not (is_allergy_news and change.startswith("Allergie : non précisé → "))]
        self.fault_if(changes or {"amended"} & set(screen["flags"]), "change badge")
        self.fault_if(order.get("warnings") or screen.get("outdated_report"), "warning")
        self.fault_if({screen["side"].replace("none", "")} - {self.story.side}, "wrong side")
        self.fault_if("sorbiers" in str(order).lower(), "home address")

    def check_history(self) -> None:
        screen = self.guard.regulator.screen(self.exam)
        self.check_screen(screen)
        events = [event for exam in self.all_exams for event in self.guard.observer.events(exam)]
        self.acknowledgements = sum(event["kind"] == "TextReceived" for event in events)
        self.fault_if(len(self.all_exams) == 1 and self.acknowledgements, "acknowledgement of a repeat")
        # An order that the RIS's copy has overtaken does add information to the waiting request.
        first = next(one for one in self.messages["ordered"] if not one.what.startswith("GAM"))
        excused = () if first.orders else ("REQUESTED", "HELD")
        kinds = {event["kind"] for event in events if event.get("state") not in excused}
        self.fault_if({"ExamDelivered"} - kinds, "missing event")
        self.fault_if({"RequestAmended", "ProcedureChanged"} & kinds, "notice of a change")
        opened = {event["text"] for event in events if event["kind"] == "TaskOpened"}
        self.fault_if(opened - self.needed_tasks or [task["task"] for task in screen["tasks"]], "task")
        self.fault_if(not screen["sealed"]["patient"].get("validated"), "provisional identity")
        self.fault_if(self.guard.records.missing(self.story), "not filed")


def play(guard: Guard, stories: list[Story], seed: int) -> list[Fault]:
    rng = random.Random(seed)
    unlinked: dict[Story, bool] = {}
    exams = [OrdinaryExam(guard, story, unlinked) for story in stories]
    waiting = deque(exams)
    running: dict[OrdinaryExam, Iterator[None]] = {}
    while waiting or running:
        while waiting and len(running) < OPEN_EXAMS and not any(map(waiting[0].follows, running)):
            exam = waiting.popleft()
            running[exam] = exam.steps()
        exam = rng.choice(list(running))
        if next(running[exam], "over"):
            del running[exam]
        if any(fault.kind == STUCK for fault in exam.faults):  # it may occupy the only reader
            return [fault for exam in exams for fault in exam.faults]
    guard.synchronise()
    eventually(lambda: not any(guard.records.missing(story) for story in stories)
               and not guard.observer.board.ask("exams?of=VALIDATED")["exams"])
    for exam in exams:
        exam.check_history()
    rate = 100 * sum(exam.acknowledgements for exam in exams) / max(1, len(exams))
    print(f"seed {seed}: {rate:.1f} acknowledgements of new text per 100 ordinary exams")
    return [fault for exam in exams for fault in exam.faults]
