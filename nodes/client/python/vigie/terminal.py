"""The input and the alerts of a reading client on a terminal.

Standard input may hold lines that were pasted for an earlier patient. Every answer therefore ends with a line
that names its exam, and a text starts only after such a line."""
import contextlib
import threading
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Literal

from .assignment import Assignment
from .details import Details, Draft, ReadBack
from .errors import Changed, Closed, Refused, Unreachable
from .reader import Reader

POLL_SECONDS = 1
LOOKUP_SECONDS = 3  # an offer waits for 5 s


@dataclass(frozen=True)
class TypedText:
    """What the radiologist has typed for one exam."""
    exam: str
    text: str = field(repr=False)
    critical: str = field(repr=False)
    draft: Draft | None = None  #: that it replaces, in a countersignature


class Terminal:
    """Reads a radiologist's texts from standard input, and prints the Reader's alerts until that closes.

    It takes all of the Reader's events. Its methods raise EOFError at the end of the input."""

    def __init__(self, reader: Reader):
        self._reader = reader
        self._may_have_outdated = threading.Event()
        self._may_have_outdated.set()  # from before this run
        threading.Thread(target=self._print_alerts, name="vigie-alerts").start()

    def __iter__(self) -> Iterator[Assignment]:
        """As the loop over the Reader. Between two exams, it asks what becomes of each outdated report."""
        exam = None
        while True:
            is_reading = exam and exam.is_open and not self._reader.state.is_submitted
            if self._may_have_outdated.is_set() and not is_reading:
                self._settle_outdated_reports()
            if exam := self._reader.next_exam(POLL_SECONDS):
                yield exam

    def show(self, exam: Assignment) -> Details:
        """Prints the exam, once the radiologist has acknowledged each change of its request."""
        while True:
            try:
                exam.check()
                break
            except Changed as change:
                _say(exam.details(), change)
                self.ask(exam.request.exam, "seen")
                exam.acknowledge(change)
        _say(details := exam.details())
        if exam.unsent_text:
            _say("Your earlier text:", exam.unsent_text)
        return details

    def write(self, shown: Details) -> TypedText:
        """Reads the report or, on a review, a countersignature or an answer to the author."""
        word, _ = self.ask(shown.exam, *(("countersign", "answer") if shown.draft else ("report",)))
        if word == "answer":
            _say("An answer does NOT APPROVE the text.")
        draft = shown.draft if word == "countersign" else None
        text, critical = self._read_text(shown.exam, ", or nothing to approve the draft" if draft else "")
        if draft and not text:
            text, critical = draft.text, critical or draft.critical
        return TypedText(shown.exam, text, critical, draft)

    def sign(self, exam: Assignment, typed: TypedText) -> None:
        """Reads the text back, signs it if the radiologist agrees, and prints the receipt."""
        if typed.exam != exam.request.exam:
            raise ValueError("this text is another exam's")
        back = exam.read_back(typed.text, typed.critical, replaces=bool(typed.draft))
        if not self._confirms(back):
            return
        _say(exam.countersign(typed.draft, typed.text, typed.critical, confirmed=back) if typed.draft
             else exam.sign(typed.text, typed.critical, confirmed=back))

    def ask(self, exam: str, *words: str) -> tuple[str, str]:
        """Discards the input up to a line `WORD EXAM REST`. Returns WORD and REST."""
        _, word, rest = _read_until(exam, words)
        return word, rest

    def _read_text(self, exam: str, hint: str = "") -> tuple[str, str]:
        _say(f"Write the whole text{hint}. Name a critical finding after the number.")
        text, _, critical = _read_until(exam, ("end",))
        return text, critical

    def _confirms(self, back: ReadBack) -> bool:
        _say(back)
        return self.ask(back.exam, "sign", "discard")[0] == "sign"

    def _settle_outdated_reports(self) -> None:
        self._may_have_outdated.clear()
        try:
            for shown in self._reader.outdated_reports(LOOKUP_SECONDS):
                if not self._settle(shown):
                    self._may_have_outdated.set()
        except Unreachable:
            self._may_have_outdated.set()
        except Refused as reason:
            _say(f"The outdated reports cannot be listed: {reason}")

    def _settle(self, shown: Details) -> bool:
        """Returns false if the radiologist must be asked again."""
        _say(shown, *shown.outdated)
        word, _ = self.ask(shown.exam, "confirm", "correct", "withdraw", "later")
        try:
            if word == "confirm":
                return self._confirm_report(shown)
            return word == "later" or self._revise(shown, "correction" if word == "correct" else "withdrawal")
        except (Refused, Unreachable) as reason:
            _say(reason)
            return False

    def _confirm_report(self, shown: Details) -> bool:
        text = "\n".join(one.text for one in shown.outdated)
        if is_confirmed := self._confirms(self._reader.read_back(shown.exam, text)):
            self._reader.confirm_report(shown)
            _say("Confirmed.")
        return is_confirmed

    def _revise(self, shown: Details, kind: Literal["correction", "withdrawal"]) -> bool:
        text, critical = self._read_text(shown.exam, " of your reason" if kind == "withdrawal" else "")
        back = (self._reader.read_back(shown.exam, text, critical, replaces=True) if kind == "correction"
                else ReadBack(shown.exam, "WITHDRAWAL: " + text, {}))
        if is_confirmed := self._confirms(back):
            _say(self._reader.revise(shown, kind, text, critical, confirmed=back))
        return is_confirmed

    def _print_alerts(self) -> None:
        with contextlib.suppress(Closed):
            while event := self._reader.next_event():
                if event["kind"] == "ReportOutdated":
                    self._may_have_outdated.set()
                if "alert" in event:
                    _say(f"! {event.get('exam', '')} {event['said']}")


def _say(*lines: object) -> None:
    """In one write, so that an alert does not land inside a line."""
    print("".join(f"{line}\n" for line in lines), end="", flush=True)


def _read_until(exam: str, words: tuple[str, ...]) -> tuple[str, str, str]:
    """Reads up to a line `WORD EXAM REST`. Returns the lines before it, WORD and REST."""
    _say("Type " + " or ".join(f"`{word} {exam}`" for word in words))
    lines = [input()]
    while (typed := lines[-1].split())[1:2] != [exam] or typed[0] not in words:
        lines.append(input())
    return "\n".join(lines[:-1]), typed[0], " ".join(typed[2:])
