"""A person's account, and their browser at their centre's board."""
import contextlib
import http.client
import json
import re
import select
import ssl
from dataclasses import dataclass
from typing import Any

from federation import wait_until
from federation.board import EventStream, Refused, totp_code
from installer.inventory import BOARD_PORT

from .service import Service

Json = dict[str, Any]
PASSWORD = "girafe tabouret violon nuage ficelle"


@dataclass(eq=False)
class Account:
    name: str
    role: str
    site: str
    hospital: str = ""
    is_resident: bool = False
    secret: str = ""  # of their authenticator


class Browser:
    """Keeps its connection open. Its user types the password again when the board asks for it."""

    def __init__(self, service: Service, account: Account):
        self.service, self.account, self.cookie = service, account, ""
        self.credentials = {"name": account.name, "password": PASSWORD}
        self.address = f"{service.hosts[account.site]}:{BOARD_PORT}"
        self.trust = ssl.create_default_context(cafile=service.certificate(account.site))
        self.connection = http.client.HTTPSConnection(self.address, timeout=120, context=self.trust)

    def accept_invitation(self, link: str) -> None:
        self.ask("enrol", self.credentials | {"invitation": re.findall(r"#invitation/(\w+)", link)[0]})
        with contextlib.suppress(Refused):  # it asks for a second factor
            self.ask("login", self.credentials)
        self.account.secret = self.ask("totp", {})["secret"]
        self.ask("totp/confirm", {"code": self.code()})

    def code(self) -> str:
        return totp_code(self.account.secret, self.service.now().timestamp())

    def log_in(self) -> "Browser":
        self.ask("login", self.credentials | {"code": self.code()})
        return self

    def log_out(self) -> None:
        self.ask("logout", {})
        self.connection.close()

    def listen(self) -> EventStream:
        query = self.account.role + "&state=true" * (self.account.role == "reader")
        stream = EventStream(f"wss://{self.address}/api/v1/events?role={query}", self.cookie,
                             f"https://{self.address}", self.trust)
        wait_until(f"the screen of {self.account.name}", lambda: any(
            message["op"] == "view" for message in list(stream.received)), 120, every=0.005)
        return stream

    def ask(self, path: str, body: Json | None = None) -> Json:
        """@raise Refused"""
        if self.connection.sock and select.select([self.connection.sock], [], [], 0)[0]:
            self.connection.close()  # the board has closed it as idle
        self.connection.request("GET" if body is None else "POST", "/api/v1/" + path,
                                None if body is None else json.dumps(body).encode(),
                                {"Cookie": self.cookie, "Accept-Language": "en"})
        response = self.connection.getresponse()
        self.cookie = response.getheader("Set-Cookie", self.cookie).partition(";")[0]
        reply: Json = json.loads(response.read())
        if response.status == http.HTTPStatus.LOCKED:
            self.ask("unlock", {"password": PASSWORD})
            return self.ask(path, body)
        if response.status != http.HTTPStatus.OK:
            raise Refused(response.status, reply)
        return reply

    def do(self, command: str, **fields: Any) -> Json:
        return self.ask(f"commands/{command}?role={self.account.role}", fields)
