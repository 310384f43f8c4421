"""Sends a reader's commands, and remembers what their answers say before the state does.

A signed text has one path. It stays here, and in the workstation's folder, until the room has answered, and
one thread sends it. An answer for which no call is waiting becomes an event."""
import contextlib
import secrets
from collections import deque
from dataclasses import dataclass, field

from .errors import Closed, Unreachable
from .link import Link, assignment_of, exam_path, now
from .notices import ONLY_HERE, Notices
from .signed_texts import SignedTexts
from .values import Json

TEXT_COMMANDS = ("sign", "preliminary", "revise_report")
AWAITING = ("kept_preliminary", "filed_late")
WARNING_SECONDS = 5
RETRY_SECONDS = 2
LOOKUP_SECONDS = 10


@dataclass(eq=False)
class Text:
    name: str
    fields: Json
    live_until: float = 0  # afterwards its author may have left, and cannot be asked about it
    is_in_doubt: bool = False  # the room may have it already
    reply: Json = field(default_factory=dict)  # "kept" is followed by another
    waiting_calls: int = 0
    retry_at: float = 0

    @property
    def exam(self) -> str:
        return str(self.fields.get("exam"))

    @property
    def is_forwarded(self) -> bool:
        """The room has it as the report, or as a late one that a person will see."""
        code, why = self.reply.get("code"), self.reply.get("why")
        # The room gives no reason when it is sent a late report twice.
        is_repeated = code == "stale" and bool(self.reply.get("duplicate")) and not why
        return code == "ok" or is_repeated or why in ("report_kept", "report_parked")

    def queue_mark(self) -> Json:
        """The room does not refuse a queued text for lacking a read-back: it sends it, and opens a task."""
        return {"queued": True} if now() >= self.live_until else {}

    def repeats(self, name: str, fields: Json) -> bool:
        ignored = {"report": None, "seen": None, "confirmed": None}
        return (name, fields | ignored) == (self.name, self.fields | ignored)


class Outbox:
    """`link.changed` guards the members."""

    def __init__(self, link: Link, texts: SignedTexts):
        self.link, self.texts, self.notices = link, texts, Notices(link, texts)
        self.posted: deque[tuple[str, Json]] = deque()  # for the Reader's thread; removed once answered
        self.finished: deque[Json] = deque(maxlen=16)  # assignments that the room has ended
        # Exams whose signed text waits for a colleague, with its entry until the state includes that.
        self.submitted: dict[str, int] = {}
        self._pending = [Text(name, fields, is_in_doubt=True) for name, fields in texts.unanswered()]
        link.on_message = self._follow_submitted

    @property
    def is_submitted(self) -> bool:
        state = self.link.state
        signed_at = self.submitted.get(self.link.card.get("exam", ""), 0)
        return bool(state.get("is_submitted")) or int(state.get("as_of", 0)) < signed_at

    @property
    def open_card(self) -> Json:
        """The offered or held exam, unless the reader has done with it."""
        card = self.link.card
        is_signed = any(text.name == "sign" and text.exam == card.get("exam") for text in self._pending)
        return {} if is_signed or self.is_submitted or assignment_of(card) in self.finished else card

    def post(self, name: str, fields: Json) -> None:
        with self.link.changed:
            self.posted.append((name, fields))
            self.link.changed.notify_all()

    def send(self, name: str, fields: Json, may_repeat: bool = True, timeout: float | None = None) -> Json:
        if name in TEXT_COMMANDS:
            with self.link.changed:
                return self.wait_for_reply(self.add(name, fields), timeout)
        self.link.wait(self._is_clear)
        return self.link.command(name, fields, may_repeat)

    def add(self, name: str, fields: Json) -> Text:
        """Returns the earlier text if the same one is still waiting."""
        text = Text(name, {"report": str(1 + secrets.randbits(63)), **fields}, now() + WARNING_SECONDS)
        earlier = [one for one in self._pending if one.exam == text.exam]
        if earlier and earlier[-1].repeats(name, fields):
            return earlier[-1]
        self.texts.on_signed(name, text.fields)
        self._pending.append(text)
        self.link.changed.notify_all()
        return text

    def wait_for_reply(self, text: Text, timeout: float | None) -> Json:
        is_short = timeout is not None and timeout <= WARNING_SECONDS
        text.waiting_calls += 1
        try:
            self.link.wait(lambda: text.reply, timeout if is_short else WARNING_SECONDS)
            if not text.reply and not self.link.has_service:
                text.live_until = 0
            if not text.reply and not is_short:
                self.notices.add_queued(text.fields)
                self.link.wait(lambda: text.reply, timeout and timeout - WARNING_SECONDS)
        except Closed:
            if not text.reply:
                raise
        finally:
            text.waiting_calls -= 1
        return text.reply or {"code": "queued", "text": ONLY_HERE}

    def wait_for_earlier_texts(self, timeout: float) -> None:
        with self.link.changed:
            self.link.wait(lambda: all(text.reply for text in self._pending), timeout)
            for text in self._pending:
                if not text.reply:
                    self.notices.add_queued(text.fields)

    def drain(self) -> None:
        """The sending thread. If it fails, the Reader ends, and the texts stay in the folder."""
        try:
            with contextlib.suppress(Closed):
                while True:
                    with self.link.changed:
                        self.link.wait(self._next_text, RETRY_SECONDS)
                        text = self._next_text()
                    if text:
                        self._take_reply(text, self._recorded_reply(text) or self.link.command(
                            text.name, text.fields, added_fields=text.queue_mark))
        finally:
            self.link.finish(Closed("the sending thread has failed", "stopping"))

    def _is_clear(self) -> bool:
        """Posted commands go first, unless they wait for a quorum: a text can be stored without one."""
        return not self.posted or self.link.lacks_quorum

    def _next_text(self) -> Text | None:
        """A board gives the room's answer to a stored text only if it is asked again."""
        def is_due(text: Text) -> bool:
            return not text.reply or (not self.link.lacks_quorum and now() >= text.retry_at)
        return next((text for text in self._pending if is_due(text)), None) if self._is_clear() else None

    def _recorded_reply(self, text: Text) -> Json:
        """What the exam's record says of a text. Sending it again instead would be refused once the exam has
        closed, or would sign it over a review that its author has not read."""
        exam: Json = {}
        if text.is_in_doubt:
            self.link.wait(lambda: self.link.has_service or self.link.lacks_quorum)
            with contextlib.suppress(Unreachable):  # a broken archive must not hold up the texts
                exam = self.link.query(exam_path(text.exam), None, LOOKUP_SECONDS)
        kinds = {row.get("report"): row.get("kind") for row in exam.get("reports", ())}
        kind = kinds.get(str(text.fields["report"]))
        if kind == "preliminary" and text.name == "sign":
            return {"code": "wrong_state", "why": "kept_preliminary", "text": "it was sent as preliminary"}
        if kind == "late" and exam["state"] == "CLOSED":  # otherwise the room says why it is late
            return {"code": "stale", "why": "report_kept", "text": "it is stored as a late report"}
        return {} if kind in (None, "late") else {"code": "ok"}

    def _take_reply(self, text: Text, reply: Json) -> None:
        with self.link.changed:
            if reply.get("why") == "side_unconfirmed" and not text.waiting_calls and text.queue_mark():
                return  # it has become a queued text since it left, and is sent again as one
            text.is_in_doubt, text.retry_at = True, now() + RETRY_SECONDS
            if reply["code"] == "kept":
                text.live_until = 0
                if text.reply:
                    return
            text.reply = reply
            if not text.waiting_calls:
                self.notices.add_reply(text.fields, reply)
            if reply["code"] in ("ok", "kept") or reply.get("why") == "kept_preliminary":
                self._drop_replaced_by(text)
            if reply["code"] != "kept":
                self._remove(text, text.is_forwarded)
            if text.name == "sign":
                self._note_signature(text)
            self.link.changed.notify_all()

    def _drop_replaced_by(self, text: Text) -> None:
        """A stored preliminary text must not be sent again after a newer one."""
        for older in self._pending[:self._pending.index(text)]:
            if older.name == "preliminary" and older.exam == text.exam:
                self._remove(older, is_accepted=True)

    def _remove(self, text: Text, is_accepted: bool) -> None:
        self._pending.remove(text)
        self.texts.on_answered(text.fields, is_accepted)

    def _note_signature(self, text: Text) -> None:
        why, index = text.reply.get("why"), int(text.reply.get("index", 0))
        self.submitted.pop(text.exam, None)
        if why in AWAITING:
            self.submitted[text.exam] = index if why == "kept_preliminary" else 0
        if text.is_forwarded and self.link.card.get("exam") == text.exam:
            # A text that was only found in the exam's record says nothing about the present assignment.
            has_ended_it = text.reply["code"] == "ok" and index
            self.finished.append(assignment_of(self.link.card if has_ended_it else text.fields))

    def _follow_submitted(self, message: Json) -> None:
        for exam, index in self.submitted.items():
            if exam != self.link.card.get("exam") or int(self.link.state.get("as_of", 0)) >= index:
                self.submitted[exam] = 0
        for event in message.get("events", ()):
            if event["kind"] in ("ReportValidated", "ExamCancelled") and event.get("exam") in self.submitted:
                del self.submitted[event["exam"]]
                self.texts.remove_unsent(event["exam"])
