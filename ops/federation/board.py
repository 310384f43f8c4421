"""A centre's web board: its process, its API with a cookie, and its events over a WebSocket."""
import contextlib
import http.cookiejar
import json
import os
import re
import socket
import ssl
import subprocess
import threading
import time
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Iterable
from typing import Any

from . import Federation, Trouble, kill, wait_until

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
    return subprocess.check_output(["oathtool", "--totp", "--base32", f"--now=@{int(at)}", secret],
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

    def ask(self, path: str, body: dict[str, Any] | None = None, method: str = "",
            reason: str = "") -> dict[str, Any]:
        """@param reason For opening an exam that is not the user's, percent-encoded. @raise Refused"""
        stated = {"X-Vigie-Reason": reason} if reason else {}
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{self.address}/api/v1/{path}", data,
                                         {"Accept-Language": self.language, **stated},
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


class BoardServer:
    """A vigie-board process; see Federation.start_board(). VIGIE_BOARD names another program, such as one
    with sanitizers, and VIGIE_PAGES a folder of pages to serve instead of the built-in ones."""

    def __init__(self, nodes: Federation, site: str, settings: str, people: Iterable[int | str],
                 options: Iterable[str]):
        self.nodes, self.name = nodes, f"{settings.removesuffix('.toml')}-{site}"
        self.people = [int(person) for person in people]
        self.command = [os.environ.get("VIGIE_BOARD") or nodes.program("vigie-board"),
                        nodes.path(site, settings), *options,
                        *(word for person in self.people for word in ("--enter", nodes.person(person)))]
        if os.environ.get("VIGIE_PAGES") and "--pages" not in self.command:
            self.command += ["--pages", os.environ["VIGIE_PAGES"]]
        values = nodes.toml(site, settings)
        self.address = f"{'https' if 'certificate' in values else 'http'}://{values['listen']}"
        self.port = int(self.address.rpartition(":")[2])
        self.log_start = 0

    def start(self, wait: bool = True) -> None:
        """Also after kill(), with new login links."""
        self.log_start = len(self.nodes.log(self.name))
        self.nodes.run(self.name, self.command)
        if wait:
            self.wait()

    def wait(self) -> None:
        def has_started() -> bool:
            if (code := self.nodes.running[self.name].poll()) is not None:
                raise Trouble(f"{self.name} exited with {code}: {self.log()}")
            return "board_started" in self.log()
        wait_until(f"{self.name} to start", has_started, 120, self.nodes.log_file(self.name))

    def kill(self) -> None:
        kill(self.nodes.running.pop(self.name))

    def log(self) -> str:
        """Since the last start."""
        return self.nodes.log(self.name)[self.log_start:]

    def link(self, person: int | str) -> str:
        """It logs a browser in as that person."""
        return str(re.findall(r"(?m)^enter (\S+) ", self.log())[self.people.index(int(person))])

    def log_in(self, person: int | str, language: str = "en") -> Board:
        return Board(self.address, language).enter(self.link(person))


class EventStream:
    """Collects a WebSocket's messages until close(), and sends heartbeats as a page does."""

    def __init__(self, address: str, cookie: str, origin: str, trust: ssl.SSLContext | None = None):
        import websocket  # python3-websocket
        self.socket = websocket.create_connection(address, cookie=cookie, origin=origin, timeout=20,
                                                  sslopt={"context": trust},
                                                  skip_utf8_validation=True)  # recv() decodes strictly
        self.received: list[dict[str, Any]] = []
        self.is_over = threading.Event()
        self.receiver = threading.Thread(target=self.receive_all, daemon=True)
        self.heartbeat = threading.Thread(target=self.beat, daemon=True)
        self.receiver.start()
        self.heartbeat.start()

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
        """Both threads end first, or they could use the descriptor after another connection has taken it."""
        self.is_over.set()
        self.heartbeat.join()
        with contextlib.suppress(Exception):  # the board may have closed its end
            self.socket.send_close()
            self.receiver.join(3)
            self.socket.sock.shutdown(socket.SHUT_RDWR)  # wakes the receiver if the board is silent
        self.receiver.join()
        self.socket.shutdown()
