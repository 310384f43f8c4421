"""People at work. Each knows only their own role's lists and screens, and the actions offered there.

A story supplies a doctor's judgement: the urgency, and what the images show. A step that a person forgets
stays undone until one of their waits is due. A reader who forgets has walked away, and must be phoned.
"""
import random
from collections import Counter
from dataclasses import dataclass, field
from typing import Any

from federation.board import Refused
from hospitals.scripts import critical_code
from hospitals.stories import Story

from .account import Browser, Json
from .wards import FORGOTTEN_SHARE, Wards, is_among

QUESTION_SHARE, REFUSED_SHARE, OPINION_SHARE = 0.04, 0.01, 0.03
READING_MINUTES = {"CT": 8, "MR": 12, "CR": 3}
HOSPITAL_STEPS = {"requester": ("ack_critical", "provide_info", "ack_instructions"),
                  "technologist": ("ack_protocol", "ack_change", "ack_instructions")}
#: Tasks that are closed after a phone call, and the actions that record one.
CALLS = {"find_patient", "call_reader", "call_technologist", "unapproved_scan", "images_stalled",
         "record_call", "tell_result"}


def generic_protocol(story: Story) -> str:
    kind = story.kind
    return {"CT": "TDM", "MR": "IRM", "CR": "RADIO-CR"}[kind.modality] + "-IV" * kind.is_injected + " v1"


@dataclass
class Floor:
    """What the people share: the phone, and the day's counts."""
    wards: Wards
    present: dict[str, "Person"] = field(default_factory=dict)
    #: By role, measure and cause.
    load: Counter[tuple[str, str, str]] = field(default_factory=Counter)
    counted: set[tuple[str, ...]] = field(default_factory=set)
    forgotten: set[tuple[str, str]] = field(default_factory=set)
    actions: Counter[str] = field(default_factory=Counter)
    decided: set[str] = field(default_factory=set)  # the orders that a person refused or cancelled

    def count_once(self, role: str, measure: str, cause: str, *subject: str) -> None:
        is_new = (role, measure, cause, *subject) not in self.counted
        self.counted.add((role, measure, cause, *subject))
        self.load[role, measure, cause] += is_new


class Person:
    def __init__(self, browser: Browser, floor: Floor):
        self.browser, self.floor, self.wards = browser.log_in(), floor, floor.wards
        self.role, self.stream = browser.account.role, browser.listen()

    def leave(self) -> bool:
        """@return Whether they could."""
        self.stream.close()
        self.browser.log_out()
        return True

    def news(self) -> list[Json]:
        if self.stream.is_over.is_set():
            self.stream = self.browser.listen()
        return [self.stream.received.pop(0) for _ in range(len(self.stream.received))]

    def rows(self, which: str) -> list[Json]:
        return list(self.browser.ask(f"exams?of={which}&role={self.role}")["exams"])

    def open(self, exam: str) -> Json:
        return self.browser.ask(f"exams/{exam}?role={self.role}")

    def story(self, screen: Json) -> Story:
        return self.wards.by_exam[screen["parent"] or screen["exam"]]

    def forgets(self, step: str, screen: Json) -> bool:
        if forgets := is_among(FORGOTTEN_SHARE, step, self.story(screen).order, screen["purpose"]):
            self.floor.forgotten.add((step, screen["exam"]))
        return forgets

    def act(self, screen: Json, name: str, **values: Any) -> bool:
        """Fills in the action's form. @return False if it is not offered, or no longer valid."""
        action = next((one for one in screen["actions"] if one["name"] == name), None)
        if not action:
            return False
        fields = {one["key"]: one for one in action["fields"]}
        if any(value not in (fields.get(key, {}).get("options") or [value]) for key, value in values.items()):
            return False
        texts = {key: "Vu avec le service" for key, one in fields.items()
                 if one["kind"] in ("text", "long_text") and not one.get("optional")}
        form = texts | action.get("fixed", {}) | values
        try:
            self.browser.do(action["command"], exam=screen["exam"], **form)
        except Refused as refusal:
            if refusal.body.get("why") == "kept_preliminary":  # the text is taken, and waits for a colleague
                return True
            if refusal.status == 409 and action not in self.open(screen["exam"])["actions"]:
                return False
            refusal.add_note(f"{name} of {screen['exam']} was offered to the {self.role}")
            raise
        self.floor.actions[name] += 1
        if name in ("cancel", "refuse"):
            self.floor.decided.add(screen["placer_order"])
        return True

    def attend_to_waits(self, rows: list[Json] | None = None) -> None:
        for row in rows or self.rows("due"):
            for wait in filter(self.is_mine, row.get("waits", [])):
                measure = "tasks" if any(one["task"] == wait["wait"] for one in row["tasks"]) else "reminders"
                self.floor.count_once(self.role, measure, wait["wait"], row["exam"], wait["since"])
                is_first_alert = wait["stage"] == "owner" and self.role != "duty_head"
                if not (is_first_alert and self.forgets(wait["wait"], row)):
                    self.settle(self.open(row["exam"]), wait)

    def is_mine(self, wait: Json) -> bool:
        return wait["stage"] != "not_due" and self.role in (wait["owner"], wait["asks"])

    def settle(self, screen: Json, wait: Json) -> None:
        name = wait["wait"]
        for remedy in wait["remedies"]:
            if remedy in ("revise_report", "revise_protocol"):  # on an ordinary day, nothing needs revising
                continue
            if self.act(screen, remedy, **({"task": name} if remedy == "close_task" else {})):
                if CALLS & {name, remedy}:
                    self.phone(screen, wait)
                return

    def phone(self, screen: Json, wait: Json) -> None:
        self.floor.count_once(self.role, "calls", wait["wait"], screen["exam"], wait["due_at"])

    def work(self) -> None:
        """Once a minute."""
        self.news()
        self.attend_to_waits()


class HospitalStaff(Person):
    def work(self) -> None:
        events = [event for message in self.news() for event in message.get("events", [])]
        for exam in {event["exam"] for event in events if event.get("exam") and event.get("alert")}:
            self.acknowledge(self.open(exam))
        for row in self.rows("PROTOCOLLED") if events and self.role == "technologist" else []:
            self.wards.take_protocol(row["placer_order"])
        if self.wards.minute % 5 == 0:
            self.attend_to_waits()

    def acknowledge(self, screen: Json) -> None:
        for step in (one["name"] for one in screen["actions"] if one["name"] in HOSPITAL_STEPS[self.role]):
            if (step == "provide_info" and screen["state"] != "NEEDS_INFO") or self.forgets(step, screen):
                continue
            if self.act(screen, step) and step != "ack_protocol":
                self.floor.count_once(self.role, "tasks", step, screen["exam"])

    def settle(self, screen: Json, wait: Json) -> None:
        if wait["wait"] in ("scan", "images"):
            self.wards.remind(screen["placer_order"])
        else:
            super().settle(screen, wait)


class Regulator(Person):
    def work(self) -> None:
        for row in self.rows("REQUESTED"):
            if ("accept", row["exam"]) in self.floor.forgotten or self.forgets("claim", row):
                self.attend_to_waits([row])  # the queue shows its own due waits
            elif self.act(row, "claim") and not self.forgets("accept", row):
                self.decide(row["exam"])
        super().work()

    def is_mine(self, wait: Json) -> bool:
        return super().is_mine(wait) or (wait["stage"] != "not_due" and wait["owner"] == "assistant")

    def decide(self, exam: str) -> None:
        screen = self.open(exam)
        story = self.story(screen)
        can_wait = story.urgency > "p1"
        if can_wait and is_among(QUESTION_SHARE, "question", story.order) and not screen.get("to_hospital"):
            self.act(screen, "ask_info", question="Depuis quand ?")
        elif can_wait and is_among(REFUSED_SHARE, "refusal", story.order):
            self.floor.count_once(self.role, "calls", "refusal", exam)
            self.act(screen, "refuse")
        else:
            self.act(screen, "accept", protocol=generic_protocol(story), urgency=story.urgency)

    def settle(self, screen: Json, wait: Json) -> None:
        if wait["wait"] in ("answer", "scan", "images"):
            self.phone(screen, wait)
        match wait["wait"]:
            case "regulator" | "protocol" | "answer":
                self.act(screen, "claim")
                self.decide(screen["exam"])
            case "scan" if self.wards.has_left(screen["placer_order"]):
                self.act(screen, "cancel", reason="Patient parti")
            case "scan" | "images":
                self.wards.remind(screen["placer_order"])
                self.act(screen, "defer_wait", wait=wait["wait"], minutes="10")
            case _:
                super().settle(screen, wait)


class DutyHead(Person):
    def take_duty(self, predecessor: Person | None) -> None:
        number = self.browser.ask("status")["duty"]["number"]
        if predecessor:
            predecessor.browser.do("offer_duty", number=number, to=self.browser.account.name)
        self.browser.do("take_duty", number=number, seen=[row["exam"] for row in self.rows("open")])

    def is_mine(self, wait: Json) -> bool:
        return super().is_mine(wait) or wait["stage"] in ("duty_head", "pager")

    def settle(self, screen: Json, wait: Json) -> None:
        reader = self.floor.present.get(screen["reader"])
        if wait["wait"] in ("report", "final_report") and isinstance(reader, Reader):
            self.phone(screen, wait)
            reader.come_back()
        elif any(one["task"] == wait["wait"] for one in screen["tasks"]):
            super().settle(screen, wait)


class Reader(Person):
    def __init__(self, browser: Browser, floor: Floor):
        super().__init__(browser, floor)
        self.exam, self.done_at = "", 0
        self.is_away = self.is_leaving = False
        self.browser.do("set_reader", mode="free")

    def leave(self) -> bool:
        self.is_leaving = True
        return not self.exam and super().leave()

    def come_back(self) -> None:
        self.is_away = False

    def work(self) -> None:
        if self.is_away:
            return
        if self.exam and self.done_at <= self.wards.minute:
            self.sign(self.open(self.exam))
        if any(message["op"] in ("reader", "events") for message in self.news()):
            self.look()
        if self.wards.minute % 5 == 0:
            self.attend_to_waits()

    def look(self) -> None:
        state = self.browser.ask("reader")
        card = {} if state.get("is_submitted") else state.get("card") or {}
        if card.get("exam", "") not in ("", self.exam):
            self.begin(self.open(card["exam"]))
        elif state["mode"] != "free" and not self.is_leaving:
            self.browser.do("set_reader", mode="free")

    def begin(self, screen: Json) -> None:
        if screen["state"] == "OFFERED" and not self.act(screen, "accept_offer"):
            return
        story, self.exam = self.story(screen), screen["exam"]
        is_review = screen["purpose"] in ("supervision", "opinion")
        minutes = 3 if is_review else READING_MINUTES[story.kind.modality]
        self.done_at = self.wards.minute + round(minutes * random.Random(story.order).lognormvariate(0, 0.3))
        self.is_away = self.forgets("sign", screen)
        if screen["parent"] or screen.get("children"):
            return
        if story.kind.region == "whole_body":
            self.act(self.open(self.exam), "ask_read", purpose="region", region="abdomen_pelvis")
        elif is_among(OPINION_SHARE, "opinion", story.order):
            self.act(self.open(self.exam), "ask_read", purpose="opinion")

    def sign(self, screen: Json) -> None:
        story = self.story(screen)
        self.act(screen, "ack_change")
        if draft := screen.get("countersign"):
            report = {"text": draft["text"], "critical": draft["critical"], "countersigns": draft["index"]}
        elif screen["parent"]:
            report = {"text": "Pas d'autre anomalie."}
        else:
            report = {"text": story.report, "critical": critical_code(story)}
        read_back = self.browser.ask(f"exams/{self.exam}/read-back", {"text": report["text"]})
        confirmation = {"confirmed": read_back["confirmed"], "seen": read_back.get("seen", 0)}
        if self.act(screen, "sign", **report, **confirmation) and screen["purpose"]:
            self.floor.actions[screen["purpose"]] += 1
        self.exam = ""
        self.look()

    def settle(self, screen: Json, wait: Json) -> None:
        if wait["wait"] not in ("report", "final_report"):  # they are working on it
            super().settle(screen, wait)


ROLES: dict[str, type[Person]] = {"technologist": HospitalStaff, "requester": HospitalStaff,
                                  "regulator": Regulator, "reader": Reader, "duty_head": DutyHead}
