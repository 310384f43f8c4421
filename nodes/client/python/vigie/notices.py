"""The library's own events, which the caller gets before the room's."""
import contextlib
from collections import deque

from .board import NETWORK_ERRORS
from .link import Link, log
from .signed_texts import SignedTexts
from .values import Json

ONLY_HERE = "no centre answers, so the text is only on this workstation; phone the hospital"
KEY_SECONDS = 60


class Notices:
    def __init__(self, link: Link, texts: SignedTexts):
        """Starts with those that an earlier run did not fetch."""
        self._link, self._texts = link, texts
        self._own: deque[Json] = deque(texts.notices())

    def take(self, timeout: float | None) -> Json | None:
        with self._link.changed:
            if not self._link.wait(lambda: self._own or self._link.events, timeout):
                return None
            event = (self._own or self._link.events).popleft()
        if event["kind"] == "TextRefused":
            self._texts.set_notice(event["report"], None)
        return event

    def add_queued(self, fields: Json) -> None:
        self._add("TextQueued", "ring", ONLY_HERE, fields)

    def add_reply(self, fields: Json, reply: Json) -> None:
        code, why, message = reply["code"], reply.get("why"), reply.get("text") or reply["code"]
        if code == "kept":
            self._add("TextStored", "ring", message + "; phone the hospital", fields)
        elif code == "ok" and not why:
            self._add("TextSent", "notice", "the text that was waiting has been sent", fields)
        elif code == "ok" or why == "kept_preliminary":
            self._add("TextSent", "chime", message, fields)
        else:
            said = f"a signed text was NOT SENT ({message}); phone the hospital"
            self._texts.set_notice(fields["report"], self._add("TextRefused", "ring", said, fields))

    def watch_key(self) -> None:
        """A thread. It asks again and again, because the token may be extended."""
        warning = ""
        while not self._link.end:
            with contextlib.suppress(*NETWORK_ERRORS):
                reply = self._link.board.call("GET", "key-expiry")[1]
                rights = [row["what"] for row in reply.get("expiries", [])]
                before, warning = warning, " ".join([reply.get("warning", warning), *rights]).strip()
                if warning not in ("", before):
                    self._add("KeyExpiring", "notice", warning, {})
            with self._link.changed:
                self._link.changed.wait_for(lambda: self._link.end, KEY_SECONDS)

    def _add(self, kind: str, alert: str, said: str, fields: Json) -> Json:
        event: Json = {"kind": kind, "alert": alert, "said": said}
        if fields:
            event.update(exam=fields.get("exam"), report=fields["report"], report_text=fields.get("text", ""))
        if kind != "TextSent":  # for a program that reads no events
            log.warning("notice kind=%s exam=%s said=%r", kind, fields.get("exam", ""), said)
        with self._link.changed:
            self._own.append(event)
            self._link.changed.notify_all()
        return event
