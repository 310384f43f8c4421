"""Calls one method of the Python Reader for each line of input, and prints what probe.cpp would."""
import os
import sys
from concurrent.futures import ThreadPoolExecutor

import vigie

KINDS = {vigie.Changed: "changed", vigie.AwaitsReview: "awaits_review", vigie.TakenAway: "taken_away",
         vigie.Refused: "refused"}


class Probe:
    exam: vigie.Assignment
    change: vigie.Changed

    def __init__(self, reader: vigie.Reader):
        self.reader = reader

    def call(self, command: str, text: str) -> str:
        commands = {
            "next": lambda: self.next(int(text) / 1000 if text else None),
            "event": lambda: next(one for one in iter(self.reader.next_event, None) if one["kind"] == text),
            "mode": lambda: self.reader.state.mode,
            "lease": lambda: "yes" if self.reader.lease_left else "no",
            "close": self.close,
            "set_mode": lambda: self.reader.set_mode(text),
            "accept": lambda: self.exam.accept(),
            "decline": lambda: self.exam.decline("skill"),
            "release": lambda: self.exam.release(text),
            "preliminary": lambda: self.exam.send_preliminary(text),
            "sign": lambda: self.exam.sign(text).status.replace("sent", "done"),
            "check": lambda: self.exam.check(),
            "unsent": lambda: self.exam.unsent_text,
            "patient": lambda: self.exam.request.patient.given,
            "question": lambda: self.exam.request.question,
            "addendum": lambda: self.reader.send("revise_report", exam=self.exam.request.exam,
                                                 kind="addendum", text=text),
            "acknowledge": lambda: self.exam.acknowledge(self.change) or self.exam.request.side}
        try:
            result = commands[command]()
        except vigie.Error as error:
            if isinstance(error, vigie.Changed):
                self.change = error
            print(error, file=sys.stderr)
            return KINDS.get(type(error), error.code)
        return result if isinstance(result, str) else "done"

    def next(self, timeout: float | None) -> str:
        if not (exam := self.reader.next_offer(timeout)):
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
            print(f"[{probe.call(command, text)}]", flush=True)


if __name__ == "__main__":
    main()
