"""The reader's login, offers and mode."""
import contextlib
import os
import threading
from collections.abc import Iterable, Iterator, Sequence
from typing import Any, Literal

from .assignment import Assignment
from .board import Board
from .details import Details, ReadBack, awaits_check, confirmation_of, fetch_details, fetch_read_back
from .errors import Closed, OffDuty, refusal_of
from .link import Link, assignment_of, is_offered, now
from .outbox import Outbox
from .signed_texts import SignedTexts
from .values import Json, Mode, Receipt, State, receipt_of, state_of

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
        mode: at the start. A reader whom the duty head has marked away stays so until set_mode().
        ca_file: the PEM file of a private CA, to trust instead of the system's.
        state_folder: has each signed text until the room answers; by default $XDG_STATE_HOME/vigie."""
        urls = dict.fromkeys(map(str.strip, boards.split(",") if isinstance(boards, str) else boards))
        self._link = Link([Board(url, token.strip(), ca_file) for url in urls or [""]], post)
        self._current: Assignment | None = None
        self._mode, self._shown_mode, self._is_paused = mode, mode, False
        try:
            self._link.open(open_timeout)
            self._outbox = Outbox(self._link, SignedTexts(state_folder, self._link.me))
            threading.Thread(target=self._outbox.drain, name="vigie-outbox", daemon=True).start()
            self._outbox.wait_for_earlier_texts(open_timeout)
            is_automatic = self._link.state.get("accept") == "automatic"
            must_set_mode = self.state.mode != mode or self._off_duty() or is_automatic
            if must_set_mode and self._off_duty() != "set_away":
                self.set_mode(mode)
        except BaseException:
            self.close()
            raise
        self._offer: Json = {}  # that the caller has not fetched
        self._offered_at = now()
        threading.Thread(target=self._run, name="vigie-reader", daemon=True).start()
        threading.Thread(target=self._outbox.notices.watch_key, name="vigie-key", daemon=True).start()

    def __enter__(self) -> "Reader":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def __iter__(self) -> Iterator[Assignment]:
        while exam := self.next_exam():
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

        The same exam is returned at most once a second, or after the timeout.
        An offer that is not fetched within 5 s goes to a colleague, and pauses the reader until this call."""
        return self._next(timeout, repeats=True)

    def next_exam(self, timeout: float | None = None) -> Assignment | None:
        """One turn of the loop over the Reader: as next_offer(), but an exam comes again only if its request
        has changed, a step has failed, or the calling thread has made a step and left it open."""
        return self._next(timeout, repeats=False)

    def next_event(self, timeout: float | None = None) -> Json | None:
        """The oldest unread of the last 1,000 events, as in the API, or None. Show `said` if it has `alert`.

        The library's own come first: TextQueued, TextStored, TextSent, TextRefused and KeyExpiring."""
        return self._outbox.notices.take(timeout)

    def details(self, exam: str, timeout: float | None = 10) -> Details:
        """As in Assignment, also for an exam that the reader has signed."""
        return fetch_details(self._link, exam, timeout)

    def read_back(self, exam: str, text: str, critical: str = "", *, replaces: bool = False,
                  templates: Sequence[str] = (), timeout: float | None = 5) -> ReadBack:
        """As in Assignment, for an addendum or a correction."""
        return fetch_read_back(self._link, exam, text, critical, replaces, templates, timeout)

    def revise(self, shown: Details, kind: Literal["addendum", "correction", "withdrawal"], text: str,
               critical: str = "", *, confirmed: ReadBack | None = None,
               timeout: float | None = None) -> Receipt:
        """Adds to, replaces or withdraws a signed report. The other arguments are those of Assignment.sign().

        shown: the details that the radiologist has read; the text is written for their request.
        text: of a withdrawal, its reason.

        Raises Refused, or SideUnconfirmed. With the reasons "awaits_review" and "withdrawal_needs_senior",
        the room holds the text for a senior."""
        return receipt_of(self.send("revise_report", timeout=timeout, exam=shown.exam, kind=kind, text=text,
                                    critical=critical, revision=shown.revision,
                                    **confirmation_of(confirmed, shown.exam, text)))

    def outdated_reports(self, timeout: float | None = 10) -> list[Details]:
        """This reader's signed exams that have `outdated` texts. Call it at the start, and after the event
        ReportOutdated. Raises Unreachable."""
        reply = self._link.query("exams?of=mine&role=reader", None, timeout)
        if "exams" not in reply:
            raise refusal_of(reply)
        changed = [row["exam"] for row in reply["exams"] if awaits_check(row)]
        return [details for exam in changed if (details := self.details(exam, timeout)).outdated]

    def confirm_report(self, shown: Details) -> None:
        """The radiologist has read `shown.outdated`, and it holds for the request in `shown`. The hospital is
        then sent the report. Raises Refused if the request has changed again, or the reader is supervised."""
        self.send("confirm_report", exam=shown.exam, revision=shown.revision)

    def set_mode(self, mode: Mode) -> None:
        with self._link.changed:
            before, self._mode, self._is_paused = self._mode, mode, False
        reply = self._outbox.send("set_reader", {"mode": mode})
        if reply["code"] != "ok":
            self._mode = before
            raise refusal_of(reply)
        # The state may follow the answer, or the room may have changed the mode again.
        self._link.wait(lambda: self.state.mode == mode and not self._off_duty(), 10)

    def send(self, command: str, *, timeout: float | None = None, **fields: Any) -> Json:
        """Any other command of the API, such as "suspend" or "read_messages". Returns the reply, whose `code`
        is "ok", or "kept" for a stored text. Raises Refused. The timeout applies only to a text, whose `code`
        is then "queued", as in Receipt.

        Only a report is sent again if its answer is lost. Other commands then raise Unreachable."""
        reply = self._outbox.send(command, fields, may_repeat=False, timeout=timeout)
        if reply["code"] not in ("ok", "kept", "queued"):
            raise refusal_of(reply)
        return reply

    def _off_duty(self) -> str:
        why: str = self._link.state.get("off_duty", "none")
        return "" if why == "none" else why

    def _next(self, timeout: float | None, repeats: bool) -> Assignment | None:
        link, outbox = self._link, self._outbox

        def is_ready() -> bool:
            if not outbox.open_card:
                return bool(self._off_duty())
            return not self._current or not self._current._follow() or self._current._is_due(repeats)
        with link.changed:
            if self._is_paused and not self._off_duty():
                outbox.post("set_reader", {"mode": "free"})
            self._is_paused = False
            if self._current and not self._current._follow():
                self._current = None
            if not link.wait(is_ready, timeout) and not (repeats and outbox.open_card):
                return None
            if not outbox.open_card:
                why = self._off_duty()
                raise OffDuty(f"off duty: {OFF_DUTY.get(why, why)}", "not_eligible", why)
            if not self._current or not self._current._follow():
                self._current = Assignment(outbox, link.card)
            self._current._hand_over()
            return self._current

    def _run(self) -> None:
        posted = self._outbox.posted
        with contextlib.suppress(Closed):
            while True:
                if self._link.wait(lambda: posted, 0.5):
                    self._link.command(*posted[0])
                    posted.popleft()
                else:
                    with self._link.changed:
                        self._pause_if_unattended()
                        self._restore_mode()
                with self._link.changed:
                    self._link.changed.notify_all()

    def _pause_if_unattended(self) -> None:
        """An offer that the caller does not fetch would delay its patient, and then count as missed."""
        card = {} if self._current and self._current._follow() else self._outbox.open_card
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
