"""Sends a reader's commands, and remembers what their answers say before the state does."""
import secrets
from collections import deque

from .link import Link, assignment_of
from .signed_texts import SignedTexts
from .values import Json


class Outbox:
    def __init__(self, link: Link, texts: SignedTexts):
        self.link, self.texts = link, texts
        self.posted: deque[tuple[str, Json]] = deque()  # for the Reader's thread; removed once answered
        self.finished: deque[Json] = deque(maxlen=16)  # assignments that the room has ended
        self.stored: dict[str, Json] = {}  # by exam: signatures that a centre has yet to forward

    @property
    def open_card(self) -> Json:
        return {} if assignment_of(self.link.card) in self.finished else self.link.card

    def post(self, name: str, fields: Json) -> None:
        with self.link.changed:
            self.posted.append((name, fields))
            self.link.changed.notify_all()

    def send(self, name: str, fields: Json, may_repeat: bool = True) -> Json:
        if name not in ("sign", "preliminary", "revise_report"):
            return self._send_in_turn(name, fields, may_repeat)
        fields = {"report": str(1 + secrets.randbits(63)), **fields}
        self.texts.on_signed(name, fields)
        return self._record(name, fields, self._send_in_turn(name, fields, may_repeat=True))

    def resend_stored(self) -> None:
        """The exam of a stored text shows again if the room refused the text, or at another board."""
        fields = self.stored.get(self.link.card.get("exam", ""))
        if fields and not self.link.lacks_quorum:
            if self._record("sign", fields, self.link.command("sign", fields))["code"] != "kept":
                del self.stored[fields["exam"]]

    def _send_in_turn(self, name: str, fields: Json, may_repeat: bool) -> Json:
        """Posted commands go first, unless they wait for a quorum: a text can be stored without one."""
        self.link.wait(lambda: not self.posted or self.link.lacks_quorum)
        return self.link.command(name, fields, may_repeat)

    def _record(self, name: str, fields: Json, reply: Json) -> Json:
        code, why = reply["code"], reply.get("why")
        # The room gives no reason when it is sent a late report twice.
        is_repeated = code == "stale" and bool(reply.get("duplicate")) and not why
        is_forwarded = code == "ok" or is_repeated or why in ("report_kept", "report_parked")
        self.texts.on_answered(fields, is_forwarded or code == "kept")
        with self.link.changed:
            if name == "sign" and code == "kept":
                self.stored[fields["exam"]] = fields
            if name == "sign" and is_forwarded and self.link.card.get("exam") == fields.get("exam"):
                self.finished.append(assignment_of(self.link.card if code == "ok" else fields))
        return reply


def message_of(reply: Json) -> tuple[str, str, str]:
    """The arguments of an Error."""
    return reply.get("text") or reply["code"], reply["code"], reply.get("why", "")
