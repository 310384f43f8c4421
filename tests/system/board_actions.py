"""Times the actions that take an exam through the web board, for `ops/check nine`."""
import collections
import time
from typing import Any

from federation import Federation

REQUESTER, REGULATOR, TECHNOLOGIST = 501, 201, 301


class BoardActions:
    """A board at one centre, with a requester, a regulator, a technologist and a reader logged in."""

    def __init__(self, nodes: Federation, site: str, reader: int):
        self.reader = reader
        self.times: dict[str, list[float]] = collections.defaultdict(list)
        people = (REQUESTER, REGULATOR, TECHNOLOGIST, reader)
        self.server = nodes.start_board(site, people)
        self.boards = {person: self.server.log_in(person) for person in people}
        self.offers = self.boards[reader].listen("reader")

    def timed(self, person: int, path: str, **body: Any) -> dict[str, Any]:
        begun = time.monotonic()
        reply = self.boards[person].ask(path, body)
        self.times[path.removeprefix("commands/")].append((time.monotonic() - begun) * 1000)
        return reply

    def play_exam(self) -> None:
        name = f"{self.server.name} {len(self.times['requests'])}"
        patient = {"name": "ESSAI", "given": name, "birth_date": "1961-02-03", "sex": "F"}
        exam = self.timed(REQUESTER, "requests", id=name, modality="CT", region="head", urgency="p2",
                          question="Céphalées", phone="04 92 11 22 33", patient=patient)["exam"]
        self.timed(REGULATOR, "commands/claim", exam=exam)
        self.timed(REGULATOR, "commands/accept", exam=exam, relevance="yes", protocol="CRANE-TDM v2",
                   urgency="p2")
        self.timed(TECHNOLOGIST, "commands/acquisition_complete", exam=exam, images=12)
        self.timed(self.reader, "commands/set_reader", mode="free")
        self.offers.wait_for("ReadOffered", exam=exam)
        self.timed(self.reader, "commands/accept_offer", exam=exam)
        self.timed(self.reader, "commands/post_message", exam=exam, message="1", to="requester", text="Vu.")
        self.timed(self.reader, "commands/sign", exam=exam, text="Examen normal.")
        self.timed(self.reader, "commands/set_reader", mode="away")

    def measure(self, exams: int) -> dict[str, list[float]]:
        """Milliseconds from each request to its reply, by action."""
        try:
            for _ in range(exams + 1):
                self.play_exam()
        finally:
            self.offers.close()
            self.server.kill()
        return {action: times[1:] for action, times in self.times.items()}  # the first opens the session
