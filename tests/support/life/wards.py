"""The hospitals during a day: their systems, their scanners, and the people who answer the phone."""
import contextlib
import random
import re
import socket
from collections import defaultdict
from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date

from federation import Trouble
from hospitals import mllp, traffic
from hospitals.messages import field
from hospitals.stories import Hospital, Stories, Story
from hospitals.surroundings import Surroundings
from support.alarms.records import Records

from .service import Service

CHILDREN_SHARE, FORGOTTEN_SHARE, LEAVING_SHARE = 0.1, 0.01, 0.005
#: The stage that follows each without waiting for the service.
NEXT_STAGE = {"admitted": "ordered", "protocolled": "started", "started": "done", "done": "reading",
              "reading": "signed"}


def stories_of(seed: int, day: date, count: int, hospitals: Sequence[Hospital]) -> list[Story]:
    def with_age(story: Story) -> Story:
        rng, adult = random.Random(story.patient.number), story.patient
        if rng.random() >= CHILDREN_SHARE:
            return story
        age = rng.randrange(2, 16)
        birth = adult.birth.replace(year=day.year - age)
        ins = f"{adult.ins[0]}{birth:%y}{adult.ins[3:13]}"
        return replace(story, creatinine=25 + 2 * age, patient=replace(
            adult, birth=birth, ins=f"{ins}{97 - int(ins) % 97:02}", birth_family=adult.family,
            weight=8 + 3 * age, hazards=()))
    return list(map(with_age, Stories(seed).day(day, count, hospitals)))


def is_among(share: float, *subject: str) -> bool:
    """The same in every year, whatever the order of events."""
    return random.Random(" ".join(subject)).random() < share


class Feeds(contextlib.ExitStack):
    """Each hospital's connection to its home centre."""

    def __init__(self, service: Service, records: Records):
        super().__init__()
        self.service, self.records = service, records
        self.connections: dict[str, socket.socket] = {}

    def send(self, story: Story, message: traffic.Message) -> list[str]:
        """@return The exams that the acknowledgement names."""
        name, site = message.hospital, message.centre
        if name not in self.connections:
            address = self.service.hosts[site], self.service.port(site, name + "-ris")
            self.connections[name] = self.enter_context(socket.create_connection(address, 120))
        self.records.orders.update(dict.fromkeys(message.orders, story))
        ack = mllp.exchange(self.connections[name], message.payload)
        if field(ack, "MSA", 1) != "AA":
            raise Trouble(f"{name}: {message.what} of order {story.order} was not accepted: {ack!r}")
        return re.findall(r"exam=([\w-]+)", field(ack, "MSA", 3))


class Wards:
    """Times are minutes since midnight."""

    def __init__(self, feeds: Feeds, stories: list[Story]):
        self.feeds, self.minute = feeds, 0
        self.stories = {story.order: story for story in stories}
        self.messages = {story.order: (traffic.disturbed(story), Surroundings(story).messages)
                         for story in stories}
        self.agenda: dict[int, list[tuple[Story, str]]] = defaultdict(list)
        self.by_exam: dict[str, Story] = {}
        self.exams: dict[str, str] = {}  # by order number, like the next two
        self.protocolled: set[str] = set()
        self.stalled: dict[str, str] = {}  # the stage that was forgotten
        self.forgotten = 0
        for story in stories:
            minute = 60 * story.at.hour + story.at.minute
            self.agenda[minute + traffic.STAGES["admitted"]].append((story, "admitted"))

    def work(self, minute: int, before_scan: Callable[[Story, str], None]) -> None:
        self.minute = minute
        while received := self.feeds.records.messages:
            if b"PROTOCOLE_IMAGERIE" in (data := received.pop(0)) and field(data, "ORC", 1) == "OK":
                self.take_protocol(field(data, "ORC", 2).partition("^")[0])
        for story, stage in self.agenda.pop(minute, []):
            if stage == "started":
                before_scan(story, self.exams[story.order])
            for message in (one for source in self.messages[story.order] for one in source[stage]):
                exams = self.feeds.send(story, message)
                if message.orders:
                    self.by_exam[exams[0]] = story
                    self.exams[story.order] = exams[0]
            if stage in NEXT_STAGE:
                self.plan(story, NEXT_STAGE[stage], traffic.STAGES[NEXT_STAGE[stage]] - traffic.STAGES[stage])

    def plan(self, story: Story, stage: str, minutes: int) -> None:
        if stage in ("started", "done") and is_among(FORGOTTEN_SHARE, stage, story.order):
            self.stalled[story.order] = stage
            self.forgotten += 1
        else:
            self.agenda[self.minute + minutes].append((story, stage))

    def take_protocol(self, order: str) -> None:
        if order not in self.protocolled and not self.has_left(order):
            self.protocolled.add(order)
            self.plan(self.stories[order], "protocolled", 1)

    def has_left(self, order: str) -> bool:
        """The patient has gone home without the scan, and the hospital sends nothing."""
        return self.stories[order].urgency > "p1" and is_among(LEAVING_SHARE, "leaves", order)

    def remind(self, order: str) -> None:
        if order in self.stalled:
            self.agenda[self.minute + 1].append((self.stories[order], self.stalled.pop(order)))
