"""Times the actions that take an exam through the web board, for `ops/check nine`."""
import collections
import re
import time
from pathlib import Path
from typing import Any

from federation import Federation, kill, wait_until
from federation.board import Board

REQUESTER, REGULATOR, TECHNOLOGIST = 501, 201, 301


class BoardActions:
    """A board at one centre, with a requester, a regulator, a technologist and a reader logged in."""

    def __init__(self, nodes: Federation, site: str, reader: int):
        self.nodes, self.reader, self.name = nodes, reader, f"board-{site}"
        self.times: dict[str, list[float]] = collections.defaultdict(list)
        people = (REQUESTER, REGULATOR, TECHNOLOGIST, reader)
        files = {str(next(Path(nodes.path("people")).glob(f"{person}-*.toml"))): person for person in people}
        nodes.run(self.name, [nodes.program("vigie-board"), nodes.path(site, "board.toml"),
                              *(word for file in files for word in ("--enter", file))])

        def links() -> list[tuple[str, str]]:
            found = re.findall(r"(?m)^enter (\S+) (.*)$", Path(nodes.log_file(self.name)).read_text("utf-8"))
            return found if len(found) == len(people) else []
        self.boards = {files[file]: Board(link.partition("/enter/")[0]).enter(link)
                       for link, file in wait_until("the board's links", links, 60)}
        self.offers = self.boards[reader].listen("reader")

    def timed(self, person: int, path: str, **body: Any) -> dict[str, Any]:
        begun = time.monotonic()
        reply = self.boards[person].ask(path, body)
        self.times[path.removeprefix("commands/")].append((time.monotonic() - begun) * 1000)
        return reply

    def play_exam(self) -> None:
        name = f"{self.name} {len(self.times['requests'])}"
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
            kill(self.nodes.running.pop(self.name))
        return {action: times[1:] for action, times in self.times.items()}  # the first opens the session
