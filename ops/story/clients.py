"""The people of the story: `vigie read`, `regulate` and `acquire`, automatic or driven line by line.
What they sent and received is in their histories, which the checker reads."""
from collections.abc import Callable
from pathlib import Path
from typing import Any

from demonstration import TIMEOUT
from federation import Federation, stop, wait_until
from federation.desk import Desk

Listener = Callable[["Client", dict[str, Any]], None]
REPORT = ("Examen lu à distance pour la démonstration. Pas de saignement, pas d'effet de masse. "
          "Conclusion : pas d'anomalie aiguë décelée.")


class Client(Desk):
    """A console that does what is typed into it; with --auto among `words`, it works by itself."""

    def __init__(self, federation: Federation, name: str, words: list[str],
                 listener: Listener | None = None, *, has_history: bool = True):
        self.listener = listener
        history = ["--history", federation.path("histories")] if has_history else []
        super().__init__(federation, *words, *history, "--patience", str(TIMEOUT), name=name,
                         log=federation.path("people", name + ".log"))

    def heard(self, row: dict[str, Any]) -> None:
        super().heard(row)
        if self.listener:
            self.listener(self, row)

    def hears(self, op: str, seconds: float = TIMEOUT, **wanted: Any) -> dict[str, Any]:
        return super().hears(op, seconds, **wanted)

    def site(self) -> str:
        """The centre through which the session was last attached."""
        return next((str(row["site"]) for row in reversed(list(self.said)) if row["op"] == "attached"), "")

    def in_hand(self) -> str:
        """The exam that the reader holds or was offered; empty: none."""
        exam = ""
        for event in list(self.said):
            if event["op"] in ("offered", "reading"):
                exam = event["exam"]
            elif event["op"] in ("signed", "kept", "taken_away") and event.get("exam") == exam:
                exam = ""
        return exam

    def decide(self, exam: str, line: str, outcome: str) -> None:
        """A regulator claims the request, types `line`, and waits for the row `outcome`."""
        self.hears("request", exam=exam)
        self.type(f"prendre {exam}")
        self.hears("claimed", exam=exam)
        self.type(line)
        self.hears(outcome, exam=exam)

    def sign(self, text: str = REPORT) -> None:
        """Signs the exam in hand, if there is one, and waits until the room has the report."""
        if exam := self.in_hand():
            file = Path(self.log).with_name(f"{self.process.pid}-report.txt")
            file.write_text(text, "utf-8")
            self.type(f"signer --report {file}")
            wait_until(f"{self.name} to sign {exam}", lambda: self.in_hand() != exam, TIMEOUT, self.log, 0.01)
            file.unlink()


class HeldReader(Client):
    """A reader who takes the first exam offered and signs only on request, so that the order of events
    does not depend on the speed of the machine."""

    def __init__(self, federation: Federation, name: str, person: int, listener: Listener | None = None):
        super().__init__(federation, name, ["read", "--person", str(person), "--accept-at-once"], listener)


def stop_all(clients: list[Client]) -> None:
    """So that they leave in good order; bounded."""
    stop(*(client.process for client in clients), seconds=TIMEOUT)
    for client in clients:
        client.thread.join(2)
