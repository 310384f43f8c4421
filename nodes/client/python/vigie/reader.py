"""The reader's login, offers and mode."""
import contextlib
import os
import threading
from collections.abc import Iterable, Iterator
from typing import Any

from .assignment import Assignment
from .board import Board
from .errors import Closed, OffDuty, Refused
from .link import Link, assignment_of, is_offered, now
from .outbox import Outbox, message_of
from .signed_texts import SignedTexts
from .values import Json, Mode, State, state_of

UNATTENDED_OFFER_SECONDS = 5
OFF_DUTY = {"missed_offer": "an offer was not answered in time",
            "set_away": "the duty head or the site lead marked you as away"}


class Reader:
    """A radiologist's session. Use it in a `with` statement, and iterate over it for their exams.

    Calls block until a centre answers, and raise Closed once the session has ended. Background threads fail
    over between boards and renew the lease, so the caller's code may block for any time. All methods are
    thread-safe. Times are in seconds."""

    def __init__(self, boards: str | Iterable[str], token: str, *, post: str = "", mode: Mode = "free",
                 ca_file: str | None = None, state_folder: str | os.PathLike[str] | None = None,
                 open_timeout: float = 30):
        """Logs in, and sends the texts that an earlier run left unanswered. Raises Refused or Unreachable.

        boards: URLs, as a list or separated by commas, with the reader's own centre first.
        token: from `vigie token create PERSON --role reader --until DATE`; valid at every board.
        post: needed where the centre names its posts.
        ca_file: the PEM file of a private CA, to trust instead of the system's.
        state_folder: has each signed text until a centre has it; by default $XDG_STATE_HOME/vigie."""
        urls = dict.fromkeys(map(str.strip, boards.split(",") if isinstance(boards, str) else boards))
        self._link = Link([Board(url, token.strip(), ca_file) for url in urls or [""]], post)
        self._current: Assignment | None = None
        self._mode, self._shown_mode, self._is_paused = mode, mode, False
        try:
            self._link.open(open_timeout)
            self._outbox = Outbox(self._link, SignedTexts(state_folder, self._link.me))
            for name, fields in self._outbox.texts.unanswered():
                self._outbox.send(name, fields)
            if self.state.mode != mode or self._off_duty() or self._link.state.get("accept") == "automatic":
                self.set_mode(mode)
        except BaseException:
            self.close()
            raise
        self._offer: Json = {}  # that the caller has not fetched
        self._offered_at = now()
        threading.Thread(target=self._run, name="vigie-reader", daemon=True).start()

    def __enter__(self) -> "Reader":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def __iter__(self) -> Iterator[Assignment]:
        while exam := self.next_offer():
            yield exam

    def close(self) -> None:
        """Goes off duty, and ends the blocked calls. A held exam waits for a restart until its lease ends."""
        self._link.close()

    @property
    def state(self) -> State:
        return state_of(self._link.state, self._link.has_service)

    @property
    def lease_left(self) -> float:
        """How long the held exam is sure to go to no other reader."""
        return max(0.0, self._link.holds_until - now()) if self._link.card and not self._link.end else 0.0

    def next_offer(self, timeout: float | None = None) -> Assignment | None:
        """The exam that the reader holds; otherwise waits for an offer, or returns None. Raises OffDuty.

        An offer that is not fetched within 5 s goes to a colleague, and pauses the reader until this call."""
        link, outbox = self._link, self._outbox
        with link.changed:
            if self._is_paused and not self._off_duty():
                outbox.post("set_reader", {"mode": "free"})
            self._is_paused = False
            if self._current and not self._current._follow():
                self._current = None
            if not link.wait(lambda: self._unsigned_card() or self._off_duty(), timeout):
                return None
            if not self._unsigned_card():
                why = self._off_duty()
                raise OffDuty(f"off duty: {OFF_DUTY.get(why, why)}", "not_eligible", why)
            if not self._current or not self._current._follow():
                self._current = Assignment(outbox, link.card)
            return self._current

    def next_event(self, timeout: float | None = None) -> Json | None:
        """The oldest unread of the last 1,000 events, as in the API, or None. Ring if it has `alert`."""
        with self._link.changed:
            has_event = self._link.wait(lambda: self._link.events, timeout)
            return self._link.events.popleft() if has_event else None

    def set_mode(self, mode: Mode) -> None:
        with self._link.changed:
            before, self._mode, self._is_paused = self._mode, mode, False
        reply = self._outbox.send("set_reader", {"mode": mode})
        if reply["code"] != "ok":
            self._mode = before
            raise Refused(*message_of(reply))
        # The state may follow the answer, or the room may have changed the mode again.
        self._link.wait(lambda: self.state.mode == mode and not self._off_duty(), 10)

    def send(self, command: str, **fields: Any) -> Json:
        """Any other command of the API, such as "suspend" or "revise_report". Returns the reply, whose `code`
        is "ok", or "kept" for a stored text. Raises Refused.

        Only a report is sent again if its answer is lost. Other commands then raise Unreachable."""
        reply = self._outbox.send(command, fields, may_repeat=False)
        if reply["code"] not in ("ok", "kept"):
            raise Refused(*message_of(reply))
        return reply

    def _off_duty(self) -> str:
        why: str = self._link.state.get("off_duty", "none")
        return "" if why == "none" else why

    def _unsigned_card(self) -> Json:
        card = self._outbox.open_card
        return {} if card.get("exam") in self._outbox.stored else card

    def _run(self) -> None:
        posted = self._outbox.posted
        with contextlib.suppress(Closed):
            while True:
                if self._link.wait(lambda: posted, 0.5):
                    self._link.command(*posted[0])
                    posted.popleft()
                else:
                    self._outbox.resend_stored()
                    with self._link.changed:
                        self._pause_if_unattended()
                        self._restore_mode()
                with self._link.changed:
                    self._link.changed.notify_all()

    def _pause_if_unattended(self) -> None:
        """An offer that the caller does not fetch would delay its patient, and then count as missed."""
        card = {} if self._current and self._current._follow() else self._unsigned_card()
        if not is_offered(card) or assignment_of(card) != self._offer:
            self._offer, self._offered_at = assignment_of(card), now()
        elif now() - self._offered_at >= UNATTENDED_OFFER_SECONDS:
            self._is_paused = True
            self._outbox.finished.append(self._offer)
            self._outbox.post("set_reader", {"mode": "away"})

    def _restore_mode(self) -> None:
        """The room forgets the mode of a reader who is out of contact for an hour."""
        before, self._shown_mode = self._shown_mode, self._link.state.get("mode", "off")
        if self._shown_mode not in ("off", before):
            self._mode = self._shown_mode
        elif self._shown_mode == "off" and self._mode != "off":
            self._outbox.post("set_reader", {"mode": self._mode})
