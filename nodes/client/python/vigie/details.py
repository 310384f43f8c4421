"""What the reader's page shows of an exam, and what it asks before a signature."""
from collections.abc import Sequence
from dataclasses import dataclass, field

from .errors import Closed, Unreachable, message_of, refusal_of
from .link import Link, exam_path
from .values import Json


@dataclass(frozen=True)
class Draft:
    """A colleague's text, which the reader of a review can edit and sign."""
    index: int
    kind: str  #: what it becomes: "final", "addendum" or "correction"
    author: str
    text: str = field(repr=False)
    critical: str = field(repr=False)


@dataclass(frozen=True)
class OutdatedText:
    """It was written for another patient, side or procedure, and the hospital is not sent it."""
    author: str
    region: str  #: empty unless it covers only one region
    written_for: str = field(repr=False)  #: the procedure, with its side if that differs; empty for a region
    changes: tuple[str, ...]  #: what differs, such as "side" or "patient"
    text: str = field(repr=False)

    def __str__(self) -> str:
        written_for = self.written_for or "an earlier request"
        changes = f" (changed: {', '.join(self.changes)})" if self.changes else ""
        return f"NOT SENT, written by {self.author} for {written_for}{changes}:\n{self.text}"


def _outdated_text(row: Json) -> OutdatedText:
    written_for = ", ".join(row[key] for key in ("written_for", "written_side") if row.get(key))
    return OutdatedText(row["author"], row.get("region", ""), written_for,
                        tuple(row.get("outdated_by", ())), row["text"])


@dataclass(frozen=True)
class Details:
    """With AI results, messages and the colleagues' texts. str() is all of it as plain text."""
    exam: str
    summary: str = field(repr=False)
    json: Json = field(repr=False)  #: the API's Exam
    original_json: Json = field(repr=False)  #: of a further reading, the same for the original exam
    draft: Draft | None

    @property
    def revision(self) -> int:
        """Of the request that these details show."""
        return int(self.json.get("revision", 0))

    @property
    def outdated(self) -> tuple[OutdatedText, ...]:
        """The texts that wait for Reader.confirm_report(), a correction or a withdrawal."""
        rows = _report_in_force(self.json) if self.json.get("outdated_report") else []
        # Once the report is signed, closing this task discards the outdated regions.
        if awaits_check(self.json) or not self.json.get("signed_at"):
            quoted = "\n".join(row["text"] for row in rows)
            rows += [row for row in self.json.get("regions", ()) if row["text"] not in quoted]
        return tuple(_outdated_text(row) for row in rows if row.get("misses_change"))

    def __str__(self) -> str:
        return self.summary


@dataclass(frozen=True)
class ReadBack:
    """Show str() before a signature, and pass it as `confirmed` once the radiologist has agreed.

    It confirms only the text that was read back: after any edit, read the text back again."""
    exam: str
    text: str = field(repr=False)  #: as the hospital will decode it
    questions: dict[str, str] = field(repr=False)  #: by code; "not_checked" if the read-back has failed
    seen: int = 0  #: the newest colleague's answer that the questions cover
    typed: str = field(default="", repr=False)  #: the text that was read back
    token: str = field(default="", repr=False)  #: the API's `confirmed`, for this text and side

    def __str__(self) -> str:
        return "\nCONFIRM: ".join([self.text, *self.questions.values()])


def awaits_check(exam: Json) -> bool:
    """The author must check their signed text against a change of the request."""
    return any(task["task"] == "ack_change" for task in exam.get("tasks", ()))


def _report_in_force(exam: Json) -> list[Json]:
    """The newest whole text, and its addenda."""
    sent = [row for row in exam.get("reports", ()) if row["kind"] != "late"]
    return sent[max((at for at, row in enumerate(sent) if row["kind"] != "addendum"), default=0):]


def confirmation_of(back: ReadBack | None, exam: str, text: str) -> Json:
    """The fields that tell the room what the author of `text` has confirmed."""
    if not back or (back.exam, back.typed) != (exam, text):
        return {}
    return {key: str(value) for key, value in (("seen", back.seen), ("confirmed", back.token)) if value}


def fetch_details(link: Link, exam: str, timeout: float | None) -> Details:
    reply = link.query(exam_path(exam) + "/details?role=reader", None, timeout)
    if "summary" not in reply:
        raise refusal_of(reply)
    row = reply["exam"].get("countersign")
    draft = Draft(row["index"], row["kind"], row["author"], row["text"], row["critical"]) if row else None
    return Details(reply["exam"]["exam"], reply["summary"], reply["exam"], reply.get("original", {}), draft)


def fetch_read_back(link: Link, exam: str, text: str, critical: str, replaces: bool,
                    templates: Sequence[str], timeout: float | None) -> ReadBack:
    body = {"text": text, "kind": "correction" if replaces else "final", "templates": list(templates)}
    try:
        reply = link.query(exam_path(exam) + "/read-back", body, timeout)
    except (Unreachable, Closed) as error:  # sign() saves the text in either case
        reply = {"code": error.code, "text": str(error)}
    if "warnings" not in reply:
        why = message_of(reply)[0]
        return ReadBack(exam, text, {"not_checked": f"the text was NOT CHECKED against the exam: {why}"},
                        typed=text)
    questions = {code: reply["questions"][code] for code in reply["warnings"]
                 if code != "critical_lost" or not critical}
    if "images_changed" in reply:
        questions["images_changed"] = reply["images_changed"]
    return ReadBack(exam, reply["text"], questions, reply.get("seen", 0), text, reply.get("confirmed", ""))
