"""Real nodes, a board, and the people who work at it. Each person keeps one login and one event socket."""
import contextlib
import random
import re
import socket
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from federation import Trouble, wait_until
from federation.board import Board
from hospitals import mllp
from hospitals.messages import field
from hospitals.stories import HOSPITALS, Story
from hospitals.traffic import Message
from support.nodes import Nodes

from .records import Records

Json = dict[str, Any]
TIMEOUT = 30  # seconds; only a failure reaches it
READER, REGULATOR, OBSERVER = 101, 201, 403


@dataclass(frozen=True)
class Fault:
    kind: str
    story: Story
    detail: str


def eventually(check: Callable[[], object]) -> None:
    """Waits, and leaves it to the caller to report what is still missing."""
    with contextlib.suppress(Trouble):
        wait_until("", check, TIMEOUT)


class Person:
    def __init__(self, board: Board, role: str):
        self.board, self.role = board, role
        self.event_stream = self.board.listen(role)
        wait_until(f"the view of the {role}", lambda: any(
            message["op"] == "view" for message in list(self.event_stream.received)), TIMEOUT, every=0.005)
        self._events: dict[str, list[Json]] = defaultdict(list)

    def do(self, command: str, **fields: Any) -> Json:
        return self.board.do(command, self.role, **fields)

    def screen(self, exam: str) -> Json:
        return self.board.ask(f"exams/{exam}?role={self.role}")

    def events(self, exam: str) -> list[Json]:
        while self.event_stream.received:
            for event in self.event_stream.received.pop(0).get("events", []):
                self._events[event.get("exam", "")].append(event)
        return self._events[exam]

    def wait_for(self, kind: str, exam: str) -> Json:
        return wait_until(f"{kind} of {exam}", lambda: next(
            (event for event in reversed(self.events(exam)) if event["kind"] == kind), None),
            TIMEOUT, every=0.001)


class Guard:
    """@param cleanup Ends the processes and sockets."""
    receiver = Records
    unattended: frozenset[str] = frozenset()  # the hospitals whose technologists never log in

    def __init__(self, cleanup: contextlib.ExitStack, centres: int):
        self.cleanup = cleanup
        self.nodes = Nodes(*("lyon", "bordeaux", "marseille")[:centres])
        cleanup.callback(self.nodes.end)
        self.configure()
        results = self.nodes.toml("lyon", "site.toml")["feed"][0]["results"]
        self.records = self.receiver(int(results.split(":")[2]))
        cleanup.callback(self.records.close)
        self.nodes.start()
        self.nodes.catch_up()
        directory = self.nodes.toml("directory.toml")
        self.entry_nodes = {one["name"]: one["doors"] for one in directory["establishment"]}
        self.entities = {one["name"]: one["id"] for one in directory["entity"]}
        self.connections: dict[tuple[str, str], socket.socket] = {}
        self.message_count = 0
        staff = {one["id"]: one["establishment"] for one in directory["person"]
                 if one["roles"] == ["technologist"] and one["establishment"] not in self.unattended}
        self.reader, self.regulator, self.observer, *technologists = self.log_in(
            {READER: "reader", REGULATOR: "regulator", OBSERVER: "observer"}
            | dict.fromkeys(staff, "technologist"))
        self.technologists = dict(zip(staff.values(), technologists))
        self.reader.do("set_reader", mode="free")

    def configure(self) -> None:
        """One reader gets every exam at once, and nothing expires on a slow machine."""
        self.nodes.set_rules(relax_any="1 ms", relax_overflow="2 ms", offer_timeout="10 min",
                             offer_timeout_p0="10 min", claim_lease="1 h")
        for site in self.nodes.sites:
            text = self.nodes.text(site)
            for name in (one.name for one in HOSPITALS if one.style.is_national):
                text = re.sub(rf'(?s)(name = "{name}-ris".*?profile = )"swf"', r'\1"tlr"', text)
            self.nodes.write(site, text)

    def log_in(self, roles: dict[int, str]) -> list[Person]:
        server = self.nodes.start_board(people=roles)
        people = [Person(server.log_in(person), role) for person, role in roles.items()]
        for person in people:
            self.cleanup.callback(person.event_stream.socket.abort)
        return people

    def send(self, message: Message) -> tuple[str, list[str]]:
        """Through any of the hospital's entry nodes. @return Why it was refused, and its exams."""
        site = random.Random(message.control_id).choice(self.entry_nodes[message.hospital])
        if (site, message.hospital) not in self.connections:
            address = "127.0.0.1", self.nodes.port(site, message.hospital + "-ris")
            self.connections[site, message.hospital] = self.cleanup.enter_context(
                socket.create_connection(address, TIMEOUT))
        ack = mllp.exchange(self.connections[site, message.hospital], message.payload)
        self.message_count += 1
        exams = re.search(r"exam=(\S+)", field(ack, "MSA", 3))
        refusal = "" if field(ack, "MSA", 1) == "AA" else f"{message.what}: {ack.partition(b'MSA')[2]!r}"
        return refusal, exams[1].split(",") if exams else []

    def synchronise(self) -> int:
        """Waits until the board's node has all that another node acknowledged. @return Its log index."""
        if len(self.nodes.sites) > 1:
            self.nodes.catch_up()
        return int(self.observer.board.ask("exams?of=REFUSED")["as_of"])

    def give_protocol(self, exam: str, story: Story) -> None:
        self.regulator.do("accept", exam=exam, relevance="yes", protocol=story.kind.protocol,
                          urgency=story.urgency)

    def accept_offer(self, exam: str) -> None:
        self.reader.do("accept_offer", exam=exam, epoch=self.reader.wait_for("ReadOffered", exam)["epoch"])

    def sign(self, screen: Json, text: str) -> None:
        self.reader.do("sign", exam=screen["exam"], epoch=screen["epoch"], text=text,
                       revision=screen["revision"])


def actions(screen: Json) -> set[str]:
    return {action["name"] for action in screen["actions"]}


def red_items(screen: Json) -> list[tuple[str, str]]:
    return [(one["kind"], one["text"]) for one in screen["order"]["hazards"] if one["status"] == "present"]
