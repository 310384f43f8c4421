#!/usr/bin/python3
"""config/samples/haproxy.cfg, unedited, between a sender with one address and three nodes with mutual TLS."""
import contextlib
import getpass
import os
import signal
import socket
import ssl
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402
from federation import fetch  # noqa: E402
from installer.settings import toml  # noqa: E402
from pacs_rig import NUMBERS, TIMEOUT, order_message, wait  # noqa: E402

SAMPLE = Path(demo.OPS, "../config/samples/haproxy.cfg")
SITES = ("lyon", "bordeaux", "marseille")


def open_readiness_port(nodes: demo.Nodes, site: str) -> None:
    port = nodes.port(site, "client_listen") + 9
    nodes.write(site, f'ready_listen = "127.0.0.1:{port}"\n' + nodes.text(site))


def tls_options(folder: str, certificate: str = "hospital") -> str:
    """The sample's, with ca.pem and CERTIFICATE.pem of that folder."""
    options = SAMPLE.read_text().partition('presetenv TLS "')[2].partition('"')[0]
    return options.replace("centres-", "").replace("hospital", certificate).replace("/etc/haproxy", folder)


def exchange(connection: socket.socket, message: bytes) -> str:
    """The acknowledgement; empty if the connection is closed or reset. A timeout fails the test."""
    try:
        connection.sendall(b"\v" + message + b"\x1c\r")
        return connection.recv(65536).decode()
    except ConnectionError:
        return ""


class Balancer:
    """HAProxy, and a sender that keeps its connection to it open."""

    def __init__(self, case: demo.Case, nodes: demo.Nodes, feed: str, sites: tuple[str, ...],
                 server_options: str = "", **variables: str) -> None:
        self.case, self.nodes, self.name = case, nodes, f"haproxy-{next(NUMBERS)}"
        self.connection: socket.socket | None = None
        self.port = demo.free_base(1)
        variables |= {"FEED": feed, "LISTEN": f"127.0.0.1:{self.port}", "ACCOUNT": getpass.getuser()}
        assert len(sites) >= 2, "the sample's own addresses must not be used"
        for key, site in zip(("FIRST", "SECOND", "THIRD"), sites):
            host, ready_port = nodes.toml(site, "site.toml")["ready_listen"].split(":")
            variables[key] = (f"{host}:{nodes.port(site, feed)} port {ready_port} "
                              f"verifyhost {site}.test {server_options}").strip()
        nodes.run(self.name, ["env", *(f"{key}={value}" for key, value in variables.items()),
                              "/usr/sbin/haproxy", "-db", "-f", str(SAMPLE)])
        case.addCleanup(lambda: demo.kill(nodes.running.pop(self.name)))
        listening = f"0100007F:{self.port:04X} 00000000:0000 0A"
        wait("HAProxy", lambda: listening in Path("/proc/self/net/tcp").read_text(), 0.02)

    def connect(self, source: str = "127.0.0.1") -> socket.socket:
        return self.case.enterContext(
            socket.create_connection(("127.0.0.1", self.port), TIMEOUT, (source, 0)))

    def send(self, message: bytes) -> str:
        def attempt() -> str:
            self.connection = self.connection or self.connect()
            if not (ack := exchange(self.connection, message)):
                self.connection = None
            return ack
        return str(wait("an acknowledgement", attempt))

    def wait_until(self, server: str, state: str) -> None:
        wait(f"{server} {state}", lambda: f"{server} is {state}" in
             "".join(self.nodes.log(self.name).rpartition(f"{server} is ")[1:]))


def new_order() -> bytes:
    return bytes(order_message(*[f"N{next(NUMBERS)}"] * 3))


class OneAddress(demo.Case):
    """The hospital's centres are marseille and lyon. bordeaux has its feed too."""

    @classmethod
    def setUpClass(cls) -> None:
        cls.nodes = nodes = demo.Nodes(*SITES)
        cls.addClassCleanup(nodes.end)
        nodes.edit("directory.toml", (r'(?s)(de Gap".*?doors = \["marseille", "lyon"), "bordeaux"', r"\1"))
        for name in ("ca", "stranger", "hospital", *SITES):
            file = nodes.path(f"{name}.pem")
            issuer = [] if name in ("ca", "stranger") else ["-CA", nodes.path("ca.pem")]
            subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-noenc", "-subj", f"/CN={name}",
                            "-addext", f"subjectAltName=DNS:{name}.test,DNS:garde.test", *issuer,
                            "-addext", "keyUsage=digitalSignature,keyCertSign",
                            "-days", "90", "-keyout", file, "-out", file], check=True, capture_output=True)
        for site in SITES:
            open_readiness_port(nodes, site)
            own = nodes.path(f"{site}.pem")
            feed = {"name": "tls-ris", "establishments": ["ch-gap"], "transport": "tls",
                    "listen": f"127.0.0.1:{nodes.port(site, 'client_listen') + 8}",
                    "allow_from": ["127.0.0.1/32"], "client_ca": nodes.path("ca.pem"),
                    "server_cert": own, "server_key": own}
            timing = '[timing]\nwork_alone_after = "2 s"\n'
            nodes.write(site, f"{nodes.text(site)}\n{timing}[[feed]]\n{toml(feed)}")
        nodes.start()

    def balancer(self, *sites: str, certificate: str = "hospital", **more: Any) -> Balancer:
        more.setdefault("TLS", tls_options(self.nodes.folder, certificate))
        return Balancer(self, self.nodes, "tls-ris", sites or ("marseille", "lyon"), **more)

    def assert_taken(self, balancer: Balancer, code: str, after: str = "") -> None:
        began = time.monotonic()
        self.assertRegex(balancer.send(new_order()), rf"MSA\|AA\|.*exam={code}")
        if after:
            print(f"\naccepted {time.monotonic() - began:.1f} s after {after}", file=sys.stderr)

    def test_the_readiness_port_serves_nothing_else(self) -> None:
        for path, status in (("/readyz?hospital=ch-gap", "200"), ("/readyz?feed=other", "503"),
                             ("/metrics", "404"), ("/trial", "404")):
            web = socket.create_connection(("127.0.0.1", self.nodes.port("lyon", "ready_listen")))
            self.assertEqual(fetch(web, path).split()[1], status, path)

    def test_other_senders_certificates_and_names_are_refused(self) -> None:
        for name, connect in (
                ("sender", lambda: self.balancer().connect("127.0.0.2")),
                ("allow_from", lambda: self.balancer(server_options="source 127.0.0.2").connect()),
                ("certificate", lambda: self.balancer(certificate="stranger").connect()),
                ("name", lambda: self.balancer(server_options="verifyhost other.test").connect())):
            with self.subTest(name), contextlib.suppress(ConnectionResetError):
                self.assertEqual(exchange(connect(), new_order()), "")

    def test_a_sender_may_speak_tls_itself(self) -> None:
        context = ssl.create_default_context(cafile=self.nodes.path("ca.pem"))
        context.load_cert_chain(self.nodes.path("hospital.pem"))
        with context.wrap_socket(self.balancer(TLS="no-ssl").connect(), server_hostname="garde.test") as tls:
            self.assertIn("MSA|AA|", exchange(tls, new_order()))

    def test_a_centre_that_is_not_the_hospitals_is_left_out(self) -> None:
        balancer = self.balancer("bordeaux", "lyon", "marseille")
        balancer.wait_until("in_service/first", "DOWN, reason: Layer7 wrong status")
        self.assert_taken(balancer, "LYS")

    def test_a_ready_centre_with_the_wrong_certificate_is_passed_over(self) -> None:
        connection = self.balancer(server_options="verifyhost lyon.test").connect()
        self.assertIn("exam=LYS", exchange(connection, new_order()))

    def test_a_blocked_check_stops_no_order(self) -> None:
        balancer = self.balancer("bordeaux", "lyon", server_options=f"port {demo.free_base(1)}")
        balancer.wait_until("last_resort/second", "DOWN")
        self.assert_taken(balancer, "LYS")

    def test_orders_avoid_a_home_centre_that_is_dead_or_has_no_quorum(self) -> None:
        nodes, balancer = self.nodes, self.balancer()
        self.assert_taken(balancer, "MRS")
        demo.kill(nodes.running.pop("marseille"))
        self.assert_taken(balancer, "LYS", "kill -9")

        connected = cut_off = nodes.text("marseille")
        unused = demo.free_base(1)
        for number, site in enumerate(SITES):
            cut_off = cut_off.replace(f':{nodes.port(site, "peer_listen")}"', f':{unused + number}"')
        nodes.write("marseille", cut_off)
        nodes.spawn("marseille")
        wait("the request to work alone", lambda: "local_room_awaits" in nodes.log("marseille"))
        balancer = self.balancer()
        for backend in ("in_service", "last_resort"):
            balancer.wait_until(f"{backend}/first", "DOWN, reason: Layer7 wrong status")
        self.assert_taken(balancer, "LYS")

        nodes.vigie("local", "confirm", "--centre", "marseille", config=nodes.person(401))
        balancer.wait_until("last_resort/first", "UP")
        balancer = self.balancer()
        balancer.wait_until("in_service/first", "DOWN")
        self.assert_taken(balancer, "LYS")

        nodes.running["lyon"].send_signal(signal.SIGSTOP)  # like a dead machine, it closes no connection
        self.assert_taken(balancer, ".*ack=LOCAL", "the last centre in service froze")
        nodes.running["lyon"].send_signal(signal.SIGCONT)
        nodes.stop("marseille")
        nodes.write("marseille", connected)
        nodes.start("marseille")


if __name__ == "__main__":
    demo.main()
