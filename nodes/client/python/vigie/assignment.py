"""What the caller knows of an exam, as opposed to what the room knows."""
import contextlib
import threading
from collections.abc import Iterator, Sequence
from typing import Literal

from .details import Details, Draft, ReadBack, confirmation_of, fetch_details, fetch_read_back
from .errors import AwaitsReview, Changed, Error, Refused, TakenAway, message_of, refusal_of
from .link import assignment_of, is_offered, now
from .outbox import AWAITING, Outbox, Text
from .values import Json, Receipt, Request, receipt_of, request_of

LOST_CODES = ("stale", "not_holder", "moved", "already_final", "unknown_exam", "erased")
LOST = "the exam is no longer yours"
REPEAT_SECONDS = 1


class Assignment:
    """An offered or held exam. Each step can raise TakenAway, Refused or Closed."""

    def __init__(self, outbox: Outbox, card: Json):
        self.request: Request = request_of(card)  #: as offered or last acknowledged; texts are signed for it
        self.is_offer: bool = is_offered(card)  #: false for an exam that is held already, as after a restart
        self.is_open: bool = True  #: false once a step has ended the assignment
        self._outbox, self._link, self._name = outbox, outbox.link, assignment_of(card)
        self._is_acknowledged = self._is_sending = self._has_waited = False
        self._signature: Text | None = None  # the last
        self._hand_over()

    @property
    def unsent_text(self) -> str:
        """The last text for this exam that was signed and not accepted, also before a restart."""
        return self._outbox.texts.unsent(self.request.exam)

    def check(self) -> None:
        """Raises Changed or TakenAway if either has happened. Does not wait."""
        with self._link.changed, self._attempt(is_step=False):
            self._link.wait(lambda: True)
            if change := self._change():
                raise change
            if not (self._card() or self._is_sending or self._is_set_aside()):
                raise TakenAway(LOST, "stale")

    def details(self, timeout: float | None = 10) -> Details:
        """What the reader's page shows. Fetch it again after an event about the exam. Raises Unreachable."""
        with self._attempt(is_step=False):
            return fetch_details(self._link, self.request.exam, timeout)

    def read_back(self, text: str, critical: str = "", *, replaces: bool = False,
                  templates: Sequence[str] = (), timeout: float | None = 5) -> ReadBack:
        """The page's questions before a signature.

        replaces: the text is a countersignature or a correction.
        templates: those from which the text may have been begun."""
        with self._attempt():
            return fetch_read_back(self._link, self.request.exam, text, critical, replaces, templates,
                                   timeout)

    def accept(self) -> None:
        """Does nothing if the reader holds the exam already."""
        if self.is_offer:
            self._step("accept_offer", {})
            self.is_offer = False

    def decline(self, reason: Literal["images", "skill", "conflict", "other"]) -> None:
        self._step("decline_offer", {"reason": reason})

    def release(self, reason: str) -> None:
        """Gives an accepted exam back."""
        self._step("release", {"reason": reason})

    def acknowledge(self, change: Changed) -> None:
        """The radiologist has seen `change.request`, which becomes `request`."""
        if change.request.exam != self.request.exam:
            raise ValueError("this change is another exam's")
        with self._link.changed, self._attempt():
            self.request, self._is_acknowledged = change.request, True
            shown = ("exam", "modality", "side", "procedure", "revision")
            self._outbox.post("ack_change", {k: v for k, v in self.request.card.items() if k in shown})

    def countersign(self, draft: Draft, text: str, critical: str, *, confirmed: ReadBack | None = None,
                    timeout: float | None = None) -> Receipt:
        """As sign(), but `text` replaces the draft of details(), and becomes the reviewed exam's report.

        If the draft has changed, it raises Refused: show the details again."""
        return self._send_text("sign", text, critical, timeout, countersigns=str(draft.index),
                               **confirmation_of(confirmed, self.request.exam, text))

    def approve(self, draft: Draft, *, confirmed: ReadBack | None = None,
                timeout: float | None = None) -> Receipt:
        """Countersigns the draft unchanged, with its critical mark. Only this and countersign() make a
        supervised reader's text final."""
        return self.countersign(draft, draft.text, draft.critical, confirmed=confirmed, timeout=timeout)

    def sign(self, text: str, critical: str = "", *, confirmed: ReadBack | None = None,
             timeout: float | None = None) -> Receipt:
        """Signs the final report or, on a review, an answer to its author, which approves nothing. The same
        text twice is signed once. Also raises Changed, SideUnconfirmed or AwaitsReview.

        critical: names a critical finding in a few words; the hospital must acknowledge it.
        confirmed: the read-back of this very text, which the radiologist has confirmed. Without it, a text
            that names only the other side raises SideUnconfirmed, and a colleague's answer stays unread.
        timeout: then the status is "queued"."""
        return self._send_text("sign", text, critical, timeout,
                               **confirmation_of(confirmed, self.request.exam, text))

    def send_preliminary(self, text: str, critical: str = "", *, confirmed: ReadBack | None = None,
                         timeout: float | None = None) -> Receipt:
        """As sign(), but the assignment stays open. Also raises Changed or SideUnconfirmed."""
        fields = confirmation_of(confirmed, self.request.exam, text)
        fields.pop("seen", None)  # only a final text settles a colleague's answer
        return self._send_text("preliminary", text, critical, timeout, **fields)

    def wait_for_review(self, timeout: float | None = None) -> bool:
        """Returns true once it is worth signing again or another exam is offered; false after the timeout."""
        def is_reviewed() -> bool:
            return not self._link.state.get("awaits_review") and not self._outbox.is_submitted
        self._has_waited = True
        return self._link.wait(lambda: not self._follow() or is_reviewed(), timeout)

    def _hand_over(self) -> None:
        self._given_to, self._given_at = threading.get_ident(), now()
        self._given_revision, self._is_due_again = self._card().get("revision"), False

    def _is_due(self, repeats: bool) -> bool:
        """Whether the caller is given this assignment once more."""
        if now() - self._given_at < REPEAT_SECONDS:
            return False
        if repeats or self._given_revision != self._card().get("revision"):
            return True
        is_waiting = self._link.state.get("awaits_review") and self.request.exam in self._outbox.submitted
        return self._is_due_again and not is_waiting

    @contextlib.contextmanager
    def _attempt(self, is_step: bool = True) -> Iterator[None]:
        is_own = self._given_to == threading.get_ident()
        try:
            yield
        except Error:
            self._is_due_again |= is_step or is_own
            raise
        self._is_due_again |= is_step and is_own

    def _card(self) -> Json:
        return self._link.card if self._link.card.get("exam") == self.request.exam else {}

    def _is_set_aside(self) -> bool:
        return self._link.state.get("set_aside") == self.request.exam

    def _change(self) -> Changed | None:
        card = self._card()
        is_marked = "unacked_change" in card.get("flags", ()) and not self._is_acknowledged
        is_changed = card and (is_marked or card.get("revision", 0) != self.request.revision)
        return Changed(request_of(card)) if is_changed else None

    def _follow(self) -> bool:
        """Returns whether the room shows this assignment. Accepts it again if its lease has expired."""
        was_submitted = self._signature and self._signature.reply.get("why") in AWAITING
        if was_submitted and not self._card() and not self._is_set_aside():
            self.is_open = False  # if the exam returns, that is a new offer
        card = self._card() if self.is_open else {}
        if card and not self._is_sending:
            if card is not self.request.card and card.get("revision", 0) == self.request.revision:
                self.request = request_of(card)
            before, self._name = self._name, assignment_of(card)
            if before != self._name and is_offered(card) and not self.is_offer:
                self._outbox.post("accept_offer", self._name)
        return bool(card)

    def _send_text(self, name: str, text: str, critical: str, timeout: float | None, **more: str) -> Receipt:
        with self._link.changed, self._attempt():
            if not text.strip():
                raise Refused("the report is empty", "bad_value")
            fields = {"text": text, "critical": critical, "revision": self.request.revision, **more}
            if change := self._change():
                self._outbox.texts.on_answered({**self._name, **fields}, is_accepted=False)
                raise change
            return receipt_of(self._step(name, fields, timeout))

    def _step(self, name: str, fields: Json, timeout: float | None = None) -> Json:
        with self._link.changed:
            self._follow()
            self._is_sending, fields = True, {**self._name, **fields}
        try:
            reply = (self._send_signature(fields, timeout) if name == "sign"
                     else self._outbox.send(name, fields, timeout=timeout))
            with self._link.changed, self._attempt():
                self._take_reply(reply, fields, name not in ("accept_offer", "preliminary"), timeout)
            return reply
        finally:
            self._is_sending = False

    def _send_signature(self, fields: Json, timeout: float | None) -> Json:
        """A repeated signature gets the reply to the first, unless that was refused."""
        text = self._signature
        if not text or not text.is_forwarded or not text.repeats("sign", fields):
            text = self._signature = self._outbox.add("sign", fields)
        return self._outbox.wait_for_reply(text, timeout)

    def _take_reply(self, reply: Json, sent: Json, is_last: bool, timeout: float | None) -> None:
        text, code, why = message_of(reply)
        if why == "request_changed":  # the state may follow the answer
            is_known = self._link.wait(lambda: self._card().get("revision") != sent["revision"], timeout)
            if is_known and self._card():
                raise Changed(request_of(self._card()))
            if not is_known or self._is_set_aside():
                raise Refused(text, code, why)
        # With "not_holder" the reader has another exam. A program that waits and signs in a loop must stop.
        if why in AWAITING and (code == "wrong_state" or (code == "not_holder" and not self._has_waited)):
            raise AwaitsReview(text, code, why)
        if code not in ("ok", "kept", "queued", *LOST_CODES) or why == "reviewed_text_changed":
            raise refusal_of(reply)
        if is_last or code in LOST_CODES:
            self.is_open = False
            if code not in ("kept", "queued") and why != "request_changed":  # otherwise it may show again
                self._outbox.finished.append(self._name)
        if code in LOST_CODES:
            raise TakenAway(f"{LOST}: {text}", code, why)
