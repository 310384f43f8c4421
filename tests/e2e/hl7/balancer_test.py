"""config/samples/haproxy.cfg, unedited, between a sender with one address and three nodes with mutual TLS."""
import contextlib
import signal
import socket
import ssl
import subprocess
import sys
import time
from typing import Any

import pytest

from federation import fetch, kill
from federation.ports import free_base
from installer.settings import toml
from support.balancer import SITES, Balancer, exchange, new_order, open_readiness_port, tls_options
from support.case import EndToEnd
from support.nodes import Nodes
from support.pacs.rig import wait

pytestmark = [pytest.mark.waits, pytest.mark.represented_by("e2e/pacs_failover")]


class Centres(EndToEnd):
    """The hospital's centres are marseille and lyon. bordeaux has its feed too."""

    @classmethod
    def setUpClass(cls) -> None:
        cls.nodes = nodes = Nodes(*SITES)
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

    def balancer_with_blocked_checks(self, *sites: str) -> Balancer:
        balancer = self.balancer(*sites, server_options=f"port {free_base(1)}")
        for server in ("in_service/first", "in_service/second", "last_resort/first", "last_resort/second"):
            balancer.wait_until(server, "DOWN")
        return balancer

    def assert_taken(self, balancer: Balancer, code: str, after: str = "") -> None:
        began = time.monotonic()
        self.assertRegex(balancer.send(new_order()), rf"MSA\|AA\|.*exam={code}")
        if after:
            print(f"\naccepted {time.monotonic() - began:.1f} s after {after}", file=sys.stderr)


class OneAddress(Centres):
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
        balancer, order = self.balancer(TLS="no-ssl"), new_order()

        def attempt() -> str:
            with context.wrap_socket(balancer.connect(), server_hostname="garde.test") as tls:
                return exchange(tls, order)
        self.assertIn("MSA|AA|", balancer.wait("an acknowledgement", attempt))

    def test_a_centre_that_is_not_the_hospitals_is_left_out(self) -> None:
        balancer = self.balancer("bordeaux", "lyon", "marseille")
        balancer.wait_until("in_service/first", "DOWN, reason: Layer7 wrong status")
        self.assert_taken(balancer, "LYS")

    def test_a_ready_centre_with_the_wrong_certificate_is_passed_over(self) -> None:
        self.assert_taken(self.balancer(server_options="verifyhost lyon.test"), "LYS")

    def test_a_blocked_check_stops_no_order(self) -> None:
        self.assert_taken(self.balancer_with_blocked_checks("bordeaux", "lyon"), "LYS")


class Failover(Centres):
    """It has its own nodes, because it leaves them out of service."""

    def test_orders_avoid_a_home_centre_that_is_dead_or_has_no_quorum(self) -> None:
        nodes, balancer = self.nodes, self.balancer()
        self.assert_taken(balancer, "MRS")
        kill(nodes.running.pop("marseille"))
        self.assert_taken(balancer, "LYS", "kill -9")

        cut_off = nodes.text("marseille")
        unused = free_base(1)
        for number, site in enumerate(SITES):
            cut_off = cut_off.replace(f':{nodes.port(site, "peer_listen")}"', f':{unused + number}"')
        nodes.write("marseille", cut_off)
        nodes.spawn("marseille")
        wait("the request to work alone", lambda: "local_room_awaits" in nodes.log("marseille"))
        balancer = self.balancer()
        for backend in ("in_service", "last_resort"):
            balancer.wait_until(f"{backend}/first", "DOWN, reason: Layer7 wrong status")
        self.assert_taken(balancer, "LYS")
        self.assert_taken(self.balancer_with_blocked_checks(), "LYS")

        nodes.vigie("local", "confirm", "--centre", "marseille", config=nodes.person(401))
        balancer.wait_until("last_resort/first", "UP")
        balancer, reloaded = self.balancer(), self.balancer()
        for one in (balancer, reloaded):
            one.wait_until("in_service/first", "DOWN")
            self.assert_taken(one, "LYS")
        reloaded.reload()

        nodes.running["lyon"].send_signal(signal.SIGSTOP)  # like a dead machine, it closes no connection
        self.assert_taken(balancer, ".*ack=LOCAL", "the last centre in service froze")
        self.assert_taken(reloaded, ".*ack=LOCAL")
