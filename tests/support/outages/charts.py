"""The hospitals' receiving systems: a repeated MSH-10 is dropped, and otherwise the last message wins."""
import re
import time
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass

from hospitals.messages import acknowledgement, field
from story.hl7_text import segments
from support.alarms.records import Records

#: Answers other than an MSA-1: the message, or only its acknowledgement, is lost on the way.
LOST, UNANSWERED = "lost", "unanswered"


@dataclass(frozen=True)
class Received:
    at: float
    control_id: str
    order: str
    patients: frozenset[str]  # the numbers in PID-3
    kind: str  # protocol, report, withdrawal, or else ORC-1
    mark: str  # the test ends each text with "Repere N"


def parsed(message: bytes) -> Received:
    statuses = {one[11] for one in segments(message) if one[0] == "OBX" and len(one) > 11}
    control = field(message, "ORC", 1)
    kind = ("withdrawal" if "W" in statuses else "protocol" if control == "OK"
            else "report" if field(message, "OBR", 25) in ("F", "C") else control)
    return Received(time.monotonic(), field(message, "MSH", 10), field(message, "ORC", 2).split("^")[0],
                    frozenset(one.split("^")[0] for one in field(message, "PID", 3).split("~")), kind,
                    " ".join(re.findall(r"Repere \d+", message.decode("latin-1"))))


class Charts(Records):
    def __init__(self, port: int):
        self.fate: Callable[[Received], str] = lambda _: "AA"
        self.tries: dict[str, list[Received]] = defaultdict(list)  # by order number
        self.accepted: dict[str, list[Received]] = defaultdict(list)
        self.ids: set[str] = set()
        self.duplicates = 0
        super().__init__(port)

    def acknowledge(self, message: bytes) -> str | None:
        received = parsed(message)
        with self.pause:
            code = self.take(received)
        if code in (LOST, UNANSWERED):
            return None
        return acknowledgement(message, code, "" if code == "AA" else "Unknown error")

    def take(self, message: Received) -> str:
        code = self.fate(message)
        if message.control_id in self.ids:
            self.duplicates += 1
        elif code in ("AA", UNANSWERED):
            self.ids.add(message.control_id)
            self.accepted[message.order].append(message)
        self.tries[message.order].append(message)
        return code

    def contents(self, order: str, numbers: list[str]) -> dict[str, dict[str, str]]:
        """What each chart shows for an order. @param numbers Its patients' numbers, the newest last."""
        charts: dict[str, dict[str, str]] = defaultdict(dict)
        for message in list(self.accepted[order]):
            chart = charts[next((one for one in reversed(numbers) if one in message.patients), "stranger")]
            if message.kind == "withdrawal":
                chart.pop("report", None)
                continue
            if message.kind in ("CR", "OC"):
                chart.clear()
            chart[message.kind] = message.mark
        return charts
