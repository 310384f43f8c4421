"""Typed views of the board's JSON, in which empty keys are left out."""
from dataclasses import dataclass, field, fields
from datetime import datetime
from typing import Any, Literal

Json = dict[str, Any]
Mode = Literal["off", "free", "away", "rest"]


@dataclass(frozen=True)
class Patient:
    birth_name: str
    usual_name: str
    given: str
    birth_date: str
    sex: str
    number: str  #: at the hospital (IPP)
    ins: str

    def __str__(self) -> str:
        return f"{self.birth_name or self.usual_name} {self.given} {self.birth_date}".strip()


@dataclass(frozen=True)
class Note:
    code: str  #: such as "allergy"
    text: str


@dataclass(frozen=True)
class Request:
    """One revision of an exam's request. str() is a summary; repr() has no patient data, for logs."""
    exam: str
    revision: int
    urgency: str
    establishment: str
    modality: str
    region: str
    side: str  #: "none", "left", "right" or "both"
    protocol: str
    deadline: datetime | None
    offered_until: datetime | None
    changes: tuple[str, ...]  #: what has changed and is not acknowledged, such as "side"
    placer_order: str = field(repr=False)
    name: str = field(repr=False)  #: of the exam
    patient: Patient = field(repr=False)
    question: str = field(repr=False)
    cautions: tuple[Note, ...] = field(repr=False)
    context: tuple[Note, ...] = field(repr=False)  #: all clinical information; show unknown codes too
    instructions: str = field(repr=False)  #: the regulator's
    callback_phone: str = field(repr=False)
    studies: tuple[str, ...] = field(repr=False)  #: StudyInstanceUIDs, like `priors`
    priors: tuple[str, ...] = field(repr=False)
    card: Json = field(repr=False, compare=False)  #: the API's whole ExamCard; do not modify it

    def __str__(self) -> str:
        side = "" if self.side == "none" else f", side {self.side}"
        lines = [f"{self.placer_order} {self.name}{side} ({self.exam}, {self.urgency})",
                 str(self.patient), self.question,
                 *(f"Caution, {note.code}: {note.text}" for note in self.cautions)]
        return "\n".join(line for line in lines if line.strip())


@dataclass(frozen=True)
class Receipt:
    """What became of a text. Show str() to the radiologist: unless "sent", they must phone the hospital.

    "stored": a centre without a quorum has it on disk, and forwards it later.
    "preliminary": a centre that works alone sent it as preliminary; it becomes final on the return.
    "queued": the timeout has passed, and it is only on this workstation. The library goes on sending it, and
    an event gives the answer."""
    status: Literal["sent", "stored", "preliminary", "queued"]
    message: str

    def __str__(self) -> str:
        return self.message if self.status in ("stored", "queued") else f"Signed. {self.message}".strip()


@dataclass(frozen=True)
class State:
    """The reader as the room last described them."""
    site: str
    mode: Mode
    off_duty: Literal["none", "missed_offer", "set_away"]
    is_in_contact: bool
    request: Request | None  #: offered or held
    awaits_review: bool
    set_aside: str  #: the exam that waits while the reader has a P0
    is_submitted: bool = False  #: `request` is signed and waits for a colleague; the reader is free


def request_of(card: Json) -> Request:
    payload = card.get("sealed", {})
    values = {one.name: card.get(one.name, "") for one in fields(Request)}
    for key in ("deadline", "offered_until"):
        values[key] = datetime.fromisoformat(card[key].replace("Z", "+00:00")) if card.get(key) else None
    for key, source in (("cautions", card), ("context", payload)):
        values[key] = tuple(Note(row["code"], row["text"]) for row in source.get(key, ()))
    values.update(patient=Patient(*(payload.get("patient", {}).get(one.name, "") for one in fields(Patient))),
                  question="\n".join(card.get("order", {}).get("question", ())), card=card,
                  revision=card.get("revision", 0), changes=tuple(card.get("unacked") or ()),
                  studies=tuple(card.get("studies", ())), priors=tuple(card.get("priors", ())),
                  side=card.get("side", "none"))
    return Request(**values)


def receipt_of(reply: Json) -> Receipt:
    """For a text that was not refused."""
    message = reply.get("text", "")
    if reply["code"] == "queued":
        return Receipt("queued", message)
    if reply["code"] == "kept":
        return Receipt("stored", message + "; phone the hospital")
    return Receipt("preliminary" if reply.get("why") == "sent_preliminary" else "sent", message)


def state_of(state: Json, has_service: bool) -> State:
    return State(state.get("site", ""), state.get("mode", "off"), state.get("off_duty", "none"),
                 has_service and state.get("is_in_contact", False),
                 request_of(state["card"]) if state.get("card") else None,
                 state.get("awaits_review", False), state.get("set_aside", ""),
                 state.get("is_submitted", False))
