"""A day without any danger: only what Vigie cannot read may stop a person, and every report is filed."""
import random
import re
from collections import deque
from collections.abc import Callable, Iterator
from functools import partial

from federation import Trouble
from federation.board import Refused
from hospitals import mllp, traffic
from hospitals.stories import HOSPITALS, Story
from hospitals.surroundings import LETTER, Surroundings

from .guard import Fault, Guard, Json, eventually, red_items

Step = Callable[[], object]
OPEN_EXAMS = 8
PHONED_SHARE = 0.05
#: Per 100 exams. Fewer exams than FULL_DAY say too little about it.
STOPPED_MAX, FULL_DAY = 2, 1000
#: What follows when a hospital without a technologist on the board sends text that must be read.
TASKS_OF_NEW_TEXT = {"review_change", "unapproved_scan"}
STUCK = "cannot go on"
#: The report of a phoned exam cannot be filed before its written order: staff must phone, and find it.
TASKS_OF_A_LATE_ORDER = {"undelivered", "call_hospital", "order_awaited", "phoned_before"}


class OrdinaryGuard(Guard):
    unattended = frozenset(one.name for one in HOSPITALS if not one.style.technologists_log_in)

    def configure(self) -> None:
        super().configure()
        self.nodes.set_rules(protocol_ack="1 s")  # unread text can reach the regulators before the scan
        for name in (one.name for one in HOSPITALS if one.style.serves_one_connection):
            listener = self.cleanup.enter_context(
                mllp.Receiver(answer=lambda message: self.records.acknowledge(message), is_serial=True))
            for site in self.nodes.sites:
                self.nodes.write(site, re.sub(rf'(?s)(name = "{name}-ris".*?\nresults = )".*?"',
                                              rf'\1"{listener.url}"', self.nodes.text(site)))


class OrdinaryExam:
    """@param unlinked Phoned exams that an order may repeat, and whether the caller gave a number."""

    def __init__(self, guard: Guard, story: Story, unlinked: dict[Story, bool]):
        self.guard, self.story, self.unlinked = guard, story, unlinked
        self.messages = traffic.disturbed(story)
        self.exam = ""
        self.all_exams: set[str] = set()
        self.faults: list[Fault] = []
        self.needed_tasks: set[str] = set()
        self.around = Surroundings(story)
        self.of_patient = [self.around]  # results and documents also reach the patient's other exams
        self.is_stopped = self.has_new_text = False

    def fault_if(self, found: object, kind: str) -> None:
        if found:
            self.faults.append(Fault(kind, self.story, f"{self.exam} {found}"))

    def follows(self, other: "OrdinaryExam") -> bool:
        """It belongs to a later visit of the same patient."""
        return self.story.patient == other.story.patient and self.story.visit != other.story.visit

    def steps(self) -> list[Step]:
        """Other exams may go on between two of them."""
        rng = random.Random(self.story.study)
        from_the_scan = [partial(self.send, "started"), self.read_on_time, partial(self.send, "signed")]
        if rng.random() >= PHONED_SHARE:
            return [partial(self.send, "admitted"), self.order, self.give_protocol, *from_the_scan]
        is_order_late = rng.random() < 0.5
        has_number = rng.random() < 0.5 or bool(self.story.patient.hazards or self.laboratory_hazards())
        call = partial(self.call, has_number)
        if is_order_late:
            return [call, partial(self.read_before_the_order, has_number),
                    partial(self.order_after_the_call, "done")]
        return [call, partial(self.order_after_the_call, "protocolled"), *from_the_scan]

    def order(self) -> None:
        self.exam = self.send("ordered")

    def give_protocol(self) -> None:
        self.regulate()
        self.send("protocolled")

    def read_on_time(self) -> None:
        self.send("done")
        self.read("reading")

    def call(self, has_number: bool) -> None:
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

    def read_before_the_order(self, has_number: bool) -> None:
        self.needed_tasks |= TASKS_OF_A_LATE_ORDER
        self.complete_images()
        self.read()
        self.unlinked[self.story] = has_number

    def order_after_the_call(self, next_stage: str) -> None:
        self.link(self.send("ordered"))
        self.unlinked.pop(self.story, None)
        self.send(next_stage)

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
        for message in self.around.messages[stage]:
            self.fault_if(self.guard.send(message)[0], "refused message")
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
        person = self.guard.technologists.get(self.story.hospital.name, self.guard.regulator)
        person.do("acquisition_complete", exam=self.exam)

    def read(self, stage: str = "") -> None:
        self.guard.accept_offer(self.exam)
        if stage:
            self.send(stage)
        screen = self.guard.reader.screen(self.exam)
        self.check_screen(screen)
        self.guard.sign(screen, self.story.report)

    def laboratory_hazards(self) -> set[str]:
        """The kinds that the patient's results rightly show in red."""
        return ({"renal" for one in self.of_patient if one.has_weak_kidneys}
                | {"precaution" for one in self.of_patient if one.has_critical_value})

    def has_unreadable_news(self) -> bool:
        return any(one.has_letter or one.has_obscure_result for one in self.of_patient)

    def has_news(self) -> bool:
        return self.has_unreadable_news() or bool(self.laboratory_hazards())

    def check_screen(self, screen: Json) -> None:
        order = screen["order"]
        red, true = red_items(screen), {hazard.kind for hazard in self.story.patient.hazards}
        self.fault_if([item for item in red if item[0] not in true | self.laboratory_hazards()], "red item")
        self.fault_if(true - {kind for kind, _ in red}, "known hazard not red")
        self.fault_if("unacked_change" in screen["flags"] and [order["stop"]], "blocked")
        # A RIS message that overtakes both admission and order creates the exam without the allergy.
        first = (self.messages["admitted"] + self.messages["ordered"])[0]
        is_allergy_news = "allergy" in true and first.what.startswith("RIS") and b"AL1|" not in first.payload
        changes = [change for change in order.get("changes", [])
                   if not (is_allergy_news and change.startswith("Allergie : non précisé → "))]
        self.fault_if(not self.has_news() and (changes or {"amended"} & set(screen["flags"])), "change badge")
        self.fault_if(order.get("warnings") or screen.get("outdated_report"), "warning")
        self.fault_if({screen["side"].replace("none", "")} - {self.story.side}, "wrong side")
        self.fault_if("sorbiers" in str(order).lower(), "home address")

    def check_history(self) -> None:
        screen = self.guard.regulator.screen(self.exam)
        self.check_screen(screen)
        events = [event for exam in self.all_exams for event in self.guard.observer.events(exam)]
        has_text = any(event["kind"] == "TextReceived" for event in events)
        self.fault_if(len(self.all_exams) == 1 and has_text and not self.has_unreadable_news(),
                      "needless acknowledgement")
        is_letter_due = self.around.has_letter and len(self.all_exams) == 1
        self.fault_if(is_letter_due and LETTER not in str(screen["order"]), "document not noted")
        # An order that the RIS's copy has overtaken does add information to the waiting request.
        first = next(one for one in self.messages["ordered"] if not one.what.startswith("GAM"))
        excused = () if first.orders else ("REQUESTED", "HELD")
        kinds = {event["kind"] for event in events if event.get("state") not in excused}
        self.fault_if({"ExamDelivered"} - kinds, "missing event")
        self.fault_if({"ProcedureChanged"} & kinds, "stop")
        self.fault_if(not self.has_news() and {"RequestAmended"} & kinds, "notice of a change")
        opened = {event["text"] for event in events if event["kind"] == "TaskOpened"}
        tasks = opened - self.needed_tasks | {task["task"] for task in screen["tasks"]}
        self.is_stopped, self.has_new_text = "ProcedureChanged" in kinds or bool(tasks), has_text
        self.fault_if(tasks - TASKS_OF_NEW_TEXT if has_text else tasks, "task")
        self.fault_if(not screen["sealed"]["patient"].get("validated"), "provisional identity")
        self.fault_if(self.guard.records.missing(self.story), "not filed")


def check_budget(exams: list[OrdinaryExam], seed: int) -> None:
    """The written order of a phoned exam is new text by design, so its acknowledgement is counted apart."""
    stopped = [exam for exam in exams if exam.is_stopped or (exam.has_new_text and len(exam.all_exams) == 1)]
    acknowledged = sum(exam.has_new_text and exam not in stopped for exam in exams)
    print(f"seed {seed}: a stop, an acknowledgement or a task for {len(stopped)} of {len(exams)} exams; "
          f"for {acknowledged} more, the written order of a phoned exam was new text")
    if len(exams) >= FULL_DAY and 100 * len(stopped) > STOPPED_MAX * len(exams):
        stopped[0].fault_if(f"and {len(stopped) - 1} others", "too many stops")


def interleaved(exams: list[OrdinaryExam], seed: int) -> Iterator[tuple[OrdinaryExam, Step]]:
    rng = random.Random(seed)
    waiting = deque(exams)
    running: dict[OrdinaryExam, list[Step]] = {}
    while waiting or running:
        while waiting and len(running) < OPEN_EXAMS and not any(map(waiting[0].follows, running)):
            exam = waiting.popleft()
            running[exam] = exam.steps()
        exam = rng.choice(list(running))
        yield exam, running[exam].pop(0)
        if not running[exam]:
            del running[exam]


def play(guard: Guard, day: list[Story], stories: list[Story], seed: int) -> list[Fault]:
    """@param stories Those of `day` that are played. Their steps keep the order that the whole day has."""
    unlinked: dict[Story, bool] = {}
    of_the_day = [OrdinaryExam(guard, story, unlinked) for story in day]
    played = {story.order for story in stories}
    exams = [exam for exam in of_the_day if exam.story.order in played]
    for exam in exams:
        exam.of_patient = [one.around for one in exams
                           if one.story.patient.number == exam.story.patient.number]
    for exam, step in interleaved(of_the_day, seed):
        try:
            if exam.story.order in played:
                step()
        except (Refused, Trouble) as error:  # the exam may occupy the only reader
            exam.fault_if(error, STUCK)
            return [fault for exam in exams for fault in exam.faults]
    guard.synchronise()
    eventually(lambda: not any(guard.records.missing(story) for story in stories)
               and not guard.observer.board.ask("exams?of=VALIDATED")["exams"])
    for exam in exams:
        exam.check_history()
    check_budget(exams, seed)
    return [fault for exam in exams for fault in exam.faults]
