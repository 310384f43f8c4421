"""What the caller knows of an exam, as opposed to what the room knows."""
from typing import Literal

from .errors import AwaitsReview, Changed, Refused, TakenAway
from .link import assignment_of, is_offered
from .outbox import Outbox, message_of
from .values import Json, Receipt, Request, request_of

LOST_CODES = ("stale", "not_holder", "moved", "already_final", "unknown_exam", "erased")
LOST = "the exam is no longer yours"


class Assignment:
    """An offered or held exam. Each step can raise TakenAway, Refused or Closed."""

    def __init__(self, outbox: Outbox, card: Json):
        self.request: Request = request_of(card)  #: as offered or last acknowledged; texts are signed for it
        self.is_offer: bool = is_offered(card)  #: false for an exam that is held already, as after a restart
        self.is_open: bool = True  #: false once a step has ended the assignment
        self._outbox, self._link, self._name = outbox, outbox.link, assignment_of(card)
        self._is_acknowledged = self._is_sending = False
        self._review_asked = 0

    @property
    def unsent_text(self) -> str:
        """The last text for this exam that was signed and not accepted, also before a restart."""
        return self._outbox.texts.unsent(self.request.exam)

    def check(self) -> None:
        """Raises Changed or TakenAway if either has happened. Does not wait."""
        with self._link.changed:
            self._link.wait(lambda: True)
            if change := self._change():
                raise change
            if not (self._card() or self._is_sending or self._is_set_aside()):
                raise TakenAway(LOST, "stale")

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
        with self._link.changed:
            self.request, self._is_acknowledged = change.request, True
            shown = ("exam", "modality", "side", "procedure", "revision")
            self._outbox.post("ack_change", {k: v for k, v in self.request.card.items() if k in shown})

    def sign(self, text: str, critical: str = "") -> Receipt:
        """Signs the final report. Also raises Changed or AwaitsReview.

        `critical` names a critical finding in a few words; the hospital must acknowledge it."""
        return self._send_text("sign", text, critical)

    def send_preliminary(self, text: str, critical: str = "") -> Receipt:
        """The assignment stays open. Also raises Changed."""
        return self._send_text("preliminary", text, critical)

    def wait_for_review(self, timeout: float | None = None) -> bool:
        """Returns true once it is worth signing again, or false after `timeout` seconds."""
        def is_reviewed() -> bool:
            state = self._link.state
            return not state.get("awaits_review") and int(state.get("as_of", 0)) >= self._review_asked
        return self._link.wait(lambda: not self._card() or is_reviewed(), timeout)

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
        card = self._card() if self.is_open else {}
        if card and not self._is_sending:
            if card is not self.request.card and card.get("revision", 0) == self.request.revision:
                self.request = request_of(card)
            before, self._name = self._name, assignment_of(card)
            if before != self._name and is_offered(card) and not self.is_offer:
                self._outbox.post("accept_offer", self._name)
        return bool(card)

    def _send_text(self, name: str, text: str, critical: str) -> Receipt:
        if not text.strip():
            raise Refused("the report is empty", "bad_value")
        with self._link.changed:
            fields = {"text": text, "critical": critical, "revision": self.request.revision}
            change = self._change()
        if change:
            self._outbox.texts.on_answered({**self._name, **fields}, is_accepted=False)
            raise change
        reply = self._step(name, fields)
        message = reply.get("text", "")
        if reply["code"] == "kept":
            return Receipt("stored", message + "; phone the hospital")
        return Receipt("preliminary" if reply.get("why") == "sent_preliminary" else "sent", message)

    def _step(self, name: str, fields: Json) -> Json:
        with self._link.changed:
            self._follow()
            self._is_sending = True
        try:
            reply = self._outbox.send(name, {**self._name, **fields})
            with self._link.changed:
                self._take_reply(reply, fields, is_last=name not in ("accept_offer", "preliminary"))
            return reply
        finally:
            self._is_sending = False

    def _take_reply(self, reply: Json, sent: Json, is_last: bool) -> None:
        text, code, why = message_of(reply)
        if why == "request_changed":  # the state may follow the answer
            self._link.wait(lambda: self._card().get("revision") != sent["revision"])
            if self._card():
                raise Changed(request_of(self._card()))
            if self._is_set_aside():
                raise Refused(text, code, why)
        if code == "wrong_state" and why in ("kept_preliminary", "filed_late"):
            self._review_asked = int(reply["index"]) if why == "kept_preliminary" else 0
            raise AwaitsReview(text, code, why)
        if code not in ("ok", "kept", *LOST_CODES):
            raise Refused(text, code, why)
        if is_last or code in LOST_CODES:
            self.is_open = False
            if code != "kept" and why != "request_changed":  # otherwise the exam may show again
                self._outbox.finished.append(self._name)
        if code in LOST_CODES:
            raise TakenAway(f"{LOST}: {text}", code, why)
