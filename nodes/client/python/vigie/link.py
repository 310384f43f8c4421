"""The thread that keeps a socket open at one of the boards, which renews the lease and brings the state."""
import contextlib
import json
import logging
import secrets
import threading
import time
from collections import deque
from collections.abc import Callable
from urllib.parse import quote

import websocket

from .board import NETWORK_ERRORS, Board
from .errors import Closed, Error, Refused, Unreachable
from .values import Json

BEAT_SECONDS = 2
SILENCE_SECONDS = 8
NO_SERVICE_SECONDS = 10  # longer than an election, or a board's move to another node
BAD_TOKEN_SECONDS = 30  # a board that is losing its node can take a valid token for an unknown one
LATE_LOGIN_SECONDS = 900  # for as long as TCP retransmits
COMMAND_SECONDS = 25  # a board answers `on_its_way` after 20 s
SUPERSEDED = "another client has taken over the session"
log = logging.getLogger("vigie")


def now() -> float:
    """Includes the time for which the workstation was suspended, as a lease does."""
    return time.clock_gettime(time.CLOCK_BOOTTIME) if hasattr(time, "CLOCK_BOOTTIME") else time.monotonic()


class Link:
    """`changed` guards the public members. No thread holds it while it uses the network."""

    def __init__(self, boards: list[Board], post: str):
        self.changed = threading.Condition()
        self.me: Json = {}
        self.state: Json = {}
        self.events: deque[Json] = deque(maxlen=1000)
        self.end: Error | None = None
        self.has_service = False
        self.holds_until = 0.0
        self.on_message: Callable[[Json], None] = lambda message: None
        self._boards = deque(boards)  # the first is in use, or is tried next
        self._query: Json = {"role": "reader", "state": "true", "client": secrets.token_hex(8),
                             **({"post": post} if post else {})}
        self._socket: websocket.WebSocket | None = None
        self._latest: dict[str, Json] = {}  # this socket's messages, by `op`
        self._faults: dict[str, Exception] = {}  # by URL, since the last state
        self._left: dict[Board, float] = {}  # when a board was left with a request or a login unanswered
        self._exams: deque[str] = deque(maxlen=100)  # that this client was shown
        self._thread = threading.Thread(target=self._run, name="vigie-link", daemon=True)

    @property
    def board(self) -> Board:
        return self._boards[0]

    @property
    def card(self) -> Json:
        return self.state.get("card") or {}

    @property
    def lacks_quorum(self) -> bool:
        return not self._latest.get("majority", {}).get("has_leader", True)

    def open(self, timeout: float) -> None:
        self._thread.start()
        with self.changed:
            self.changed.wait_for(lambda: self.end or self.state, timeout)
            if self.end or not self.state:
                raise self.end or Unreachable(self._trouble() or "no centre is in service", "unreachable")

    def close(self) -> None:
        was_open = self._socket and not self.end
        self.finish(Closed("the reader is closed", "stopping"))
        if was_open:
            self._thread.join(3)
        if was_open and self.state.get("off_duty") != "set_away":  # it would undo the duty head's decision
            with contextlib.suppress(*NETWORK_ERRORS):
                self._boards[0].call("DELETE", "reader", seconds=3)

    def wait(self, is_ready: Callable[[], object], timeout: float | None = None) -> bool:
        with self.changed:
            has_happened = self.changed.wait_for(lambda: self.end or is_ready(), timeout)
            if self.end:
                raise Closed(str(self.end), self.end.code)
            return bool(has_happened)

    def command(self, name: str, fields: Json, may_repeat: bool = True,
                added_fields: Callable[[], Json] = dict) -> Json:
        """Uses only the board that has the socket: at another, a command would be a new login.

        added_fields: called before each attempt."""
        while True:
            with self.changed:
                self.wait(lambda: self._socket)
                board, socket = self._boards[0], self._socket
            try:
                status, reply = board.call("POST", f"commands/{name}?role=reader", fields | added_fields(),
                                           COMMAND_SECONDS)
            except NETWORK_ERRORS:
                status, reply = 503, {}
            code = reply.get("code")
            is_logged_out = status == 401 or code in ("superseded", "unknown_key")
            if code == "kept" or (code and status <= 500 and not is_logged_out):
                return reply
            if status == 413:  # from a proxy
                return {"code": "too_large"}
            self.wait(lambda: self._socket is not socket, COMMAND_SECONDS if is_logged_out else 1)
            if not may_repeat and code != "busy":
                raise Unreachable(f"no answer to {name}: check its effect before repeating it", "on_its_way")

    def query(self, path: str, body: Json | None, timeout: float | None) -> Json:
        """Returns the reply or the refusal. Raises Unreachable."""
        start = now()

        def seconds_left() -> float:
            return COMMAND_SECONDS if timeout is None else min(COMMAND_SECONDS, start + timeout - now())
        while seconds_left() > 0:
            if not self.wait(lambda: self._socket, seconds_left()):
                continue
            with contextlib.suppress(*NETWORK_ERRORS):
                method = "POST" if body else "GET"
                status, reply = self.board.call(method, path, body, max(seconds_left(), 0.1))
                if status <= 500 and status not in (401, 429):
                    return reply or {"code": f"HTTP {status}"}
            self.wait(lambda: False, min(1, seconds_left()))
        raise Unreachable("no centre answers", "unreachable")

    def finish(self, error: Error) -> None:
        with self.changed:
            self.end = self.end or error
            self.changed.notify_all()

    def _trouble(self) -> str:
        return "\n".join(f"{url}: {fault}" for url, fault in self._faults.copy().items())

    def _run(self) -> None:
        refused_since = 0.0
        try:
            while not self.end:
                self._try_board(self._boards[0])
                codes = [fault.code for fault in self._faults.values() if isinstance(fault, Refused)]
                refused_since = (refused_since or now()) if {"bad_token", "unauthorised"} & set(codes) else 0
                is_revoked = refused_since and now() - refused_since > BAD_TOKEN_SECONDS
                if is_revoked or (not self.state and len(codes) == len(self._boards)):
                    self.finish(Refused(self._trouble(), codes[0]))
                time.sleep(0 if self.end else 1 / len(self._boards))
        finally:
            self.finish(Closed("the connection's thread has failed", "stopping"))

    def _try_board(self, board: Board) -> None:
        try:
            self.me, state = board.identify()
            if self._is_reading_elsewhere(state) and board.has_service():  # otherwise, `state` is outdated
                self.finish(Closed(SUPERSEDED, "superseded"))
            if not self.end:
                better = self._serve(board)
                self._boards.rotate(-self._boards.index(better))
        except (Refused, *NETWORK_ERRORS) as fault:
            if self.state and not self.end and board.url not in self._faults:
                log.warning("board_lost url=%s why=%s", board.url, fault)
            self._faults[board.url] = fault
            self._boards.rotate(0 if self.end else -1)

    def _is_reading_elsewhere(self, state: Json) -> bool:
        """A reconnection is a login, which must not interrupt a reading begun at another workstation."""
        card = state.get("card")
        return bool(self.state and card and card["exam"] not in self._exams and not is_offered(card)
                    and state.get("is_in_contact") and not state.get("set_aside")
                    and state.get("accept") != "automatic" and card["exam"] != self.state.get("set_aside"))

    def _serve(self, board: Board) -> Board:
        try:
            socket = board.listen(self._query)
            try:
                return self._follow(socket)
            finally:
                socket.shutdown()
        finally:
            with self.changed:
                if board.abort_calls() or "attached" not in self._latest:
                    self._left[board] = now()
                self._socket, self._latest, self.has_service = None, {}, False
                self.changed.notify_all()

    def _follow(self, socket: websocket.WebSocket) -> Board:
        """Returns when the link ends, or with a board that has the service which this one lacks."""
        socket.settimeout(0.5)
        others = deque(list(self._boards)[1:])
        received_at = served = beat_due = now()
        while not self.end:
            served = now() if self.has_service else served
            if now() >= beat_due:
                socket.send(json.dumps({"op": "beat", "mark": int(now() * 1000), "active": True}))
                others.rotate()
                if others and now() - served > NO_SERVICE_SECONDS and others[0].has_service():
                    return others[0]
                beat_due = now() + BEAT_SECONDS
            try:
                text = socket.recv()
            except websocket.WebSocketTimeoutException:
                if now() - received_at > SILENCE_SECONDS:
                    raise
                continue
            if not text:
                raise ConnectionError("the board closed the connection")
            with self.changed:
                self._take(json.loads(text))
                self._socket, received_at = socket, now()
                self.changed.notify_all()
        return self._boards[0]

    def _take(self, message: Json) -> None:
        op = message["op"]
        self._latest[op] = message
        if op == "reader":
            before, self.state, self._faults = self.card, message["reader"], {}
            if self.card and assignment_of(self.card) != assignment_of(before):
                self.holds_until = 0
                self._exams.append(self.card["exam"])
        elif op == "beat":
            self.holds_until = (message["mark"] + message.get("holds_ms", 0)) / 1000
        elif op in ("view", "events"):
            self._query["from"] = message["cursor"]
            self.events.extend(message["events"] if op == "events" else ())
        elif op == "lost":
            self._lose(message["code"], message.get("text", ""))
        self.on_message(message)
        service = self._latest.get("majority", {})
        is_shared = service.get("has_leader") and self._latest.get("centre", {}).get("up", True)
        is_local = service.get("local", {}).get("is_active") and not service.get("is_silent")
        self.has_service = "reader" in self._latest and bool(is_shared or is_local)

    def _lose(self, code: str, text: str) -> None:
        """A board that was just left can still log in, on a delayed request. That is undone, but only once,
        so that a person who logs in elsewhere prevails."""
        if code != "superseded":
            return self.finish(Refused(f"the login was refused ({code}): {text}", code))
        left, self._left = self._left, {}
        if not any(now() - at < LATE_LOGIN_SECONDS for one, at in left.items() if one is not self._boards[0]):
            return self.finish(Closed(SUPERSEDED, code))
        self._boards.rotate()  # so that the same board is tried next
        self._socket = None
        raise ConnectionError(SUPERSEDED)


def exam_path(exam: str) -> str:
    return "exams/" + quote(exam, safe="")


def is_offered(card: Json) -> bool:
    return str(card.get("state")).lower() == "offered"


def assignment_of(card: Json) -> Json:
    return {"exam": card.get("exam"), "epoch": card.get("epoch")}
