"""config/samples/haproxy.cfg, unedited, in front of one feed of several centres."""
import getpass
import socket
from collections.abc import Callable
from pathlib import Path
from typing import Any

from federation import Trouble, kill
from federation.ports import free_base, release
from hospitals import mllp
from support.case import EndToEnd
from support.nodes import Nodes
from support.pacs.rig import NUMBERS, TIMEOUT, order_message, wait
from support.programs import OPS

SAMPLE = Path(OPS, "../config/samples/haproxy.cfg")
SITES = ("lyon", "bordeaux", "marseille")


def open_readiness_port(nodes: Nodes, site: str) -> None:
    port = nodes.port(site, "client_listen") + 9
    nodes.write(site, f'ready_listen = "127.0.0.1:{port}"\n' + nodes.text(site))


def tls_options(folder: str, certificate: str = "hospital") -> str:
    """The sample's, with ca.pem and CERTIFICATE.pem of that folder."""
    options = SAMPLE.read_text().partition('presetenv TLS "')[2].partition('"')[0]
    return options.replace("centres-", "").replace("hospital", certificate).replace("/etc/haproxy", folder)


def exchange(connection: socket.socket, message: bytes) -> str:
    """The acknowledgement; empty if the connection is closed or reset. A timeout fails the test."""
    try:
        return mllp.exchange(connection, message).decode()
    except ConnectionError:
        return ""


class Balancer:
    """HAProxy, and a sender that keeps its connection to it open."""

    def __init__(self, case: EndToEnd, nodes: Nodes, feed: str, sites: tuple[str, ...],
                 server_options: str = "", **variables: str) -> None:
        self.case, self.nodes, self.name = case, nodes, f"haproxy-{next(NUMBERS)}"
        self.connection: socket.socket | None = None
        self.port = free_base(1)
        case.addCleanup(release, self.port)
        variables |= {"FEED": feed, "LISTEN": f"127.0.0.1:{self.port}", "ACCOUNT": getpass.getuser()}
        assert len(sites) >= 2, "the sample's own addresses must not be used"
        for key, site in zip(("FIRST", "SECOND", "THIRD"), sites):
            host, ready_port = nodes.toml(site, "site.toml")["ready_listen"].split(":")
            variables[key] = (f"{host}:{nodes.port(site, feed)} port {ready_port} "
                              f"verifyhost {site}.test {server_options}").strip()
        self.command = ["env", *(f"{key}={value}" for key, value in variables.items()),
                        "/usr/sbin/haproxy", "-db", "-f", str(SAMPLE)]
        self.run(self.name)
        listening = f"0100007F:{self.port:04X} 00000000:0000 0A"
        self.wait("HAProxy", lambda: listening in Path("/proc/self/net/tcp").read_text(), 0.02)

    def run(self, name: str, *options: str) -> None:
        self.nodes.run(name, [*self.command, *options])
        self.case.addCleanup(lambda: kill(self.nodes.running.pop(name)))

    def reload(self) -> None:
        """A new process takes the port, and the old one keeps the sender's connection."""
        old, self.name = self.name, self.name + "-reloaded"
        self.run(self.name, "-sf", str(self.nodes.running[old].pid))
        self.wait("the reload", lambda: "Proxy in_service stopped" in self.nodes.log(old))

    def wait(self, what: str, check: Callable[[], Any], every: float = 0.2) -> Any:
        """A failure has each process's exit code and last log lines, because the folder is not kept."""
        try:
            return wait(what, check, every)
        except (Trouble, OSError) as error:
            logs = "".join(f"\n{name}, exit code {process.poll()}:\n{self.nodes.log(name)[-1500:]}"
                           for name, process in self.nodes.running.items())
            raise Trouble(f"{what}: {error!r}{logs}") from None

    def connect(self, source: str = "127.0.0.1") -> socket.socket:
        return self.case.enterContext(
            socket.create_connection(("127.0.0.1", self.port), TIMEOUT, (source, 0)))

    def send(self, message: bytes) -> str:
        def attempt() -> str:
            self.connection = self.connection or self.connect()
            if not (ack := exchange(self.connection, message)):
                self.connection = None
            return ack
        return str(self.wait("an acknowledgement", attempt))

    def wait_until(self, server: str, state: str) -> None:
        self.wait(f"{server} {state}", lambda: f"{server} is {state}" in
                  "".join(self.nodes.log(self.name).rpartition(f"{server} is ")[1:]))


def new_order() -> bytes:
    return bytes(order_message(*[f"N{next(NUMBERS)}"] * 3))
