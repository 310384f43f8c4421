"""What the reader's page shows of an exam, and what it asks before a signature."""
from collections.abc import Sequence
from dataclasses import dataclass, field

from .errors import Closed, Refused, Unreachable
from .link import Link
from .outbox import message_of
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
class Details:
    """With AI results, messages and the colleagues' texts. str() is all of it as plain text."""
    exam: str
    summary: str = field(repr=False)
    json: Json = field(repr=False)  #: the API's Exam
    original_json: Json = field(repr=False)  #: of a further reading, the same for the original exam
    draft: Draft | None

    def __str__(self) -> str:
        return self.summary


@dataclass(frozen=True)
class ReadBack:
    """Show str() before a signature. No question prevents one."""
    exam: str
    text: str = field(repr=False)  #: as the hospital will decode it
    questions: dict[str, str] = field(repr=False)  #: by code; "not_checked" if the read-back has failed
    seen: int = 0  #: for "revise_report"

    def __str__(self) -> str:
        return "\nCONFIRM: ".join([self.text, *self.questions.values()])


def fetch_details(link: Link, exam: str, timeout: float | None) -> Details:
    reply = link.query(exam, "/details?role=reader", None, timeout)
    if "summary" not in reply:
        raise Refused(*message_of(reply))
    row = reply["exam"].get("countersign")
    draft = Draft(row["index"], row["kind"], row["author"], row["text"], row["critical"]) if row else None
    return Details(reply["exam"]["exam"], reply["summary"], reply["exam"], reply.get("original", {}), draft)


def fetch_read_back(link: Link, exam: str, text: str, critical: str, replaces: bool,
                    templates: Sequence[str], timeout: float | None) -> ReadBack:
    body = {"text": text, "kind": "correction" if replaces else "final", "templates": list(templates)}
    try:
        reply = link.query(exam, "/read-back", body, timeout)
    except (Unreachable, Closed) as error:  # sign() saves the text in either case
        reply = {"code": error.code, "text": str(error)}
    if "warnings" not in reply:
        why = message_of(reply)[0]
        return ReadBack(exam, text, {"not_checked": f"the text was NOT CHECKED against the exam: {why}"})
    questions = {code: reply["questions"][code] for code in reply["warnings"]
                 if code != "critical_lost" or not critical}
    if "images_changed" in reply:
        questions["images_changed"] = reply["images_changed"]
    return ReadBack(exam, reply["text"], questions, reply.get("seen", 0))
