"""A client of a centre's web board: its API with a cookie, and its events over a WebSocket."""
import contextlib
import http.cookiejar
import json
import subprocess
import threading
import time
import urllib.error
import urllib.parse
import urllib.request
from typing import Any

from . import wait_until

#: A test sets this to collect every reply and WebSocket message: method, target, status, content type, body.
received: set[tuple[str, str, int, str, bytes]] | None = None


def record(method: str, target: str, status: int, body: bytes, content_type: str = "application/json") -> Any:
    """@return The body, decoded if it is JSON."""
    if received is not None:
        received.add((method, target, status, content_type, body))
    return json.loads(body or b"{}") if content_type == "application/json" else body


def totp_code(secret: str, seconds: float | None = None) -> str:
    """The code that an authenticator shows at that Unix time, by default now."""
    at = time.time() if seconds is None else seconds
    return subprocess.check_output(["oathtool", "--totp", "--base32", f"--now=@{at:.0f}", secret],
                                   text=True).strip()


class Refused(RuntimeError):
    def __init__(self, status: int, body: dict[str, Any]):
        super().__init__(status, body)  # pickle constructs a copy from these
        self.status, self.code, self.body = status, str(body.get("code")), body

    def __str__(self) -> str:
        return f"{self.status} {self.code}: {self.body.get('text')}"


class Board:
    """@param address "http://127.0.0.1:7403". @param language Of the error texts."""

    def __init__(self, address: str, language: str = "en"):
        self.address, self.language = address, language
        self.jar = http.cookiejar.CookieJar()
        self.opener = urllib.request.build_opener(urllib.request.HTTPCookieProcessor(self.jar))

    def enter(self, link: str) -> "Board":
        """Logs in with a link that `vigie-board --enter` printed."""
        self.opener.open(link, timeout=20).read()
        return self

    def ask(self, path: str, body: dict[str, Any] | None = None, method: str = "") -> dict[str, Any]:
        """@raise Refused"""
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{self.address}/api/v1/{path}", data,
                                         {"Accept-Language": self.language},
                                         method=method or ("GET" if body is None else "POST"))
        try:
            with self.opener.open(request, timeout=60) as answer:
                return dict(record(request.get_method(), path, answer.status, answer.read()))
        except urllib.error.HTTPError as error:
            raise Refused(error.code, record(request.get_method(), path, error.code, error.read())) from None

    def do(self, command: str, role: str = "", **fields: Any) -> dict[str, Any]:
        return self.ask(f"commands/{command}" + (f"?role={role}" if role else ""), fields)

    def listen(self, role: str, query: str = "") -> "EventStream":
        """@param query More parameters, as "&from=12"."""
        cookie = "; ".join(f"{c.name}={c.value}" for c in self.jar)
        return EventStream(self.address.replace("http", "ws", 1) + "/api/v1/events?role=" + role + query,
                           cookie, self.address)


class EventStream:
    """Collects a WebSocket's messages until close(), and sends heartbeats as a page does."""

    def __init__(self, address: str, cookie: str, origin: str):
        import websocket  # python3-websocket
        self.socket = websocket.create_connection(address, cookie=cookie, origin=origin, timeout=20,
                                                  skip_utf8_validation=True)  # recv() decodes strictly
        self.received: list[dict[str, Any]] = []
        self.is_over = threading.Event()
        threading.Thread(target=self.receive_all, daemon=True).start()
        threading.Thread(target=self.beat, daemon=True).start()

    def receive_all(self) -> None:
        with contextlib.suppress(Exception):  # closed, by whichever side
            while text := self.socket.recv():
                self.received.append(record("GET", "events", 101, text.encode()))
        self.is_over.set()

    def beat(self) -> None:
        mark = 0
        with contextlib.suppress(Exception):
            while not self.is_over.wait(1):
                mark += 1000
                self.socket.send(json.dumps({"op": "beat", "mark": mark, "active": True}))

    def events(self, kind: str) -> list[dict[str, Any]]:
        return [event for message in list(self.received) for event in message.get("events", [])
                if event["kind"] == kind]

    def wait_for(self, kind: str, seconds: float = 20, **wanted: Any) -> dict[str, Any]:
        """The first event of this kind."""
        def found() -> dict[str, Any] | None:
            return next((event for event in self.events(kind)
                         if all(event.get(key) == value for key, value in wanted.items())), None)
        return wait_until(f"{kind} {wanted}", found, seconds, every=0.02)

    def close(self) -> None:
        self.socket.close()
        self.socket.shutdown()  # close() does nothing once the board has closed its end
