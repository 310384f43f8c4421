"""HTTP and WebSocket connections to one board. Redirects are never followed: they would get the token."""
import contextlib
import http.client
import json
import re
import socket
import ssl
from urllib.parse import urlencode, urlsplit

import websocket

from .errors import Refused
from .values import Json

NETWORK_ERRORS = (OSError, http.client.HTTPException, websocket.WebSocketException, json.JSONDecodeError)
URL = re.compile(r"(https://([\w-]+\.)*[\w-]+|https://\[[\da-fA-F:]+\]"
                 r"|http://(localhost|\[::1\]|127(\.\d+){3}))(:\d{1,5})?(/[!-~]*)?")
CONNECT_SECONDS = 4.0
REPLY_SECONDS = 8.0  # a board takes 5 s to find that a token is unknown


class Board:
    def __init__(self, url: str, token: str, ca_file: str | None):
        if not URL.fullmatch(url):
            raise Refused(f"{url!r} is not a board's URL: use https://HOST, or http on loopback", "bad_value")
        if not re.fullmatch(r"[!-~]+", token):
            raise Refused("the token is empty or malformed: see `vigie token create`", "bad_token")
        parts = urlsplit(url)
        self.url, self._address, self._api = url, parts.netloc, parts.path.rstrip("/") + "/api/v1/"
        self._tls = ssl.create_default_context(cafile=ca_file) if parts.scheme == "https" else None
        self._headers = {"Authorization": "Bearer " + token, "Accept-Language": "en"}
        self._calls: dict[socket.socket, str] = {}  # with their paths

    def _connect(self, seconds: float) -> http.client.HTTPConnection:
        timeout = min(seconds, CONNECT_SECONDS)
        connection = (http.client.HTTPSConnection(self._address, timeout=timeout, context=self._tls)
                      if self._tls else http.client.HTTPConnection(self._address, timeout=timeout))
        connection.connect()
        connection.sock.settimeout(seconds)
        return connection

    def call(self, method: str, path: str, body: Json | None = None,
             seconds: float = REPLY_SECONDS) -> tuple[int, Json]:
        """Returns the status and the reply, which is empty if it is not a JSON object."""
        with contextlib.closing(self._connect(seconds)) as connection:
            self._calls[stream := connection.sock] = path
            try:
                data = None if body is None else json.dumps(body, ensure_ascii=False).encode(errors="replace")
                connection.request(method, self._api + path, data, self._headers)
                response = connection.getresponse()
                data = response.read()
            finally:
                del self._calls[stream]
        return response.status, json.loads(data.decode(errors="replace")) if data.startswith(b"{") else {}

    def abort_calls(self) -> bool:
        """Returns whether any was a command."""
        for stream in (calls := self._calls.copy()):
            with contextlib.suppress(OSError):
                socket.socket.shutdown(stream, socket.SHUT_RDWR)  # SSLSocket's own would turn TLS off first
        return any(path.startswith("commands/") for path in calls.values())

    def identify(self) -> tuple[Json, Json]:
        """Returns the token's owner and their state. Raises Refused if a setting is wrong."""
        try:
            status, me = self.call("GET", "me")
        except ssl.SSLCertVerificationError as error:
            raise Refused(f"{error.verify_message} (for a private CA, set ca_file)", "certificate") from None
        if status >= 500:
            raise ConnectionError(me.get("text", f"HTTP {status}"))
        if me.get("code") == "bad_token":
            raise Refused(me["text"], "bad_token")
        if "roles" not in me:
            raise Refused(f"no board has this URL (HTTP {status}; redirects are not followed)", "not_found")
        if "reader" not in me["roles"]:
            raise Refused("this token is not a reader's: create one with --role reader", "unauthorised")
        status, state = self.call("GET", "reader")
        # Every state has `is_submitted` since 0.4.0.
        if state.get("code") == "not_found" or (status == 200 and "is_submitted" not in state):
            raise Refused("this board runs a release before 0.4.0, and must be upgraded", "not_found")
        return me, state

    def has_service(self) -> bool:
        with contextlib.suppress(*NETWORK_ERRORS):
            return bool(self.call("GET", "status", seconds=2)[1].get("has_leader"))
        return False

    def listen(self, query: Json) -> websocket.WebSocket:
        return websocket.create_connection(
            f"{'wss' if self._tls else 'ws'}://{self._address}{self._api}events?{urlencode(query)}",
            socket=self._connect(REPLY_SECONDS).sock, header=self._headers, redirect_limit=0,
            suppress_origin=True, skip_utf8_validation=True)  # recv() decodes strictly
