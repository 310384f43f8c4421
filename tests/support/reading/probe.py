"""Calls one method of the Python Reader for each line of input, and prints what probe.cpp would."""
import os
import sys
from concurrent.futures import ThreadPoolExecutor

import vigie

KINDS = {vigie.Changed: "changed", vigie.AwaitsReview: "awaits_review", vigie.TakenAway: "taken_away",
         vigie.Refused: "refused"}
DONE = ("ok", "sent")
NOTICE_KEYS = ("alert", "exam", "said", "report_text")


def seconds(milliseconds: str) -> float | None:
    return int(milliseconds) / 1000 if milliseconds else None


class Probe:
    exam: vigie.Assignment
    change: vigie.Changed
    notice: dict[str, str]
    draft: vigie.Draft | None = None
    confirmed: vigie.ReadBack | None = None
    timeout: float | None = None
    critical = ""

    def __init__(self, reader: vigie.Reader):
        self.reader = reader

    def call(self, command: str, text: str) -> str:
        options = {"confirmed": self.confirmed, "timeout": self.timeout}
        commands = {
            "next": lambda: self.take(self.reader.next_offer(seconds(text))),
            "loop": lambda: self.take(self.reader.next_exam(seconds(text))),
            "timeout": lambda: setattr(self, "timeout", seconds(text)),
            "critical": lambda: setattr(self, "critical", text),
            "event": lambda: self.event(text),
            "said": lambda: "|".join(self.notice.get(key, "") for key in NOTICE_KEYS),
            "mode": lambda: self.reader.state.mode,
            "lease": lambda: "yes" if self.reader.lease_left else "no",
            "close": self.close,
            "set_mode": lambda: self.reader.set_mode(text),
            "accept": lambda: self.exam.accept(),
            "decline": lambda: self.exam.decline("skill"),
            "release": lambda: self.exam.release(text),
            "preliminary": lambda: self.exam.send_preliminary(text),
            "sign": lambda: self.exam.sign(text, self.critical, **options).status,
            "countersign": lambda: self.exam.countersign(self.draft, text, self.critical, **options).status,
            "details": self.details,
            "read_back": lambda: self.read_back(text),
            "check": lambda: self.exam.check(),
            "unsent": lambda: self.exam.unsent_text,
            "patient": lambda: self.exam.request.patient.given,
            "question": lambda: self.exam.request.question,
            "ask_region": lambda: self.ask(purpose="region", region="abdomen_pelvis", question=text),
            "ask_opinion": lambda: self.ask(purpose="opinion", question=text),
            "addendum": lambda: self.reader.send("revise_report", exam=self.exam.request.exam,
                                                 kind="addendum", text=text, critical=self.critical,
                                                 timeout=self.timeout)["code"],
            "acknowledge": lambda: self.exam.acknowledge(self.change) or self.exam.request.side}
        try:
            result = commands[command]()
        except vigie.Error as error:
            if isinstance(error, vigie.Changed):
                self.change = error
            print(error, file=sys.stderr)
            return KINDS.get(type(error), error.code)
        return result.replace("\n", "|") if isinstance(result, str) and result not in DONE else "done"

    def event(self, kind: str) -> None:
        self.notice = next(one for one in iter(self.reader.next_event, None) if one["kind"] == kind)

    def ask(self, **fields: str) -> None:
        self.reader.send("ask_read", exam=self.exam.request.exam, **fields)

    def details(self) -> str:
        details = self.exam.details(120)
        self.draft = details.draft
        return str(details)

    def read_back(self, text: str) -> str:
        self.confirmed = self.exam.read_back(text, self.critical, replaces=bool(self.draft),
                                             timeout=self.timeout)
        return "".join(f"{code}={question}|" for code, question in self.confirmed.questions.items())

    def take(self, exam: vigie.Assignment | None) -> str:
        if not exam:
            return "timeout"
        self.exam = exam
        return ("offer " if exam.is_offer else "held ") + exam.request.placer_order

    def close(self) -> str:
        """While another thread is blocked."""
        with ThreadPoolExecutor() as pool:
            blocked = pool.submit(self.call, "event", "never")
            self.reader.close()
            return blocked.result()


def main() -> None:
    with vigie.Reader(os.environ["VIGIE_BOARDS"], os.environ["VIGIE_TOKEN"],
                      ca_file=os.environ.get("CA_FILE")) as reader:
        probe = Probe(reader)
        for line in sys.stdin:
            command, _, text = line.strip().partition(" ")
            print(f"[{probe.call(command, text)}]\n", end="", flush=True)


if __name__ == "__main__":
    main()
