"""Failing hospital links over real TLS, as a regulator at another centre and a load balancer see them.

VIGIE_PICTURES=DIR keeps a screenshot there."""
import contextlib
import ctypes
import os
import socket
import ssl
import struct
import subprocess
from pathlib import Path

import pytest

from federation import wait_until
from hospitals import mllp
from support.board.reader_screen import Window
from support.case import EndToEnd
from support.hl7.reports import order
from support.nodes import Nodes
from support.staff import REGULATOR

pytestmark = pytest.mark.waits

TLS = ('transport = "tls"\nallow_from = ["127.0.0.1/32"]\nclient_ca = "../issuer.pem"\n'
       'server_cert = "../valid.pem"\nserver_key = "../valid.key"')
ELSEWHERE = 'transport = "loopback"\nallow_from = ["127.0.0.2/32"]'


def issue(folder: str, name: str, issuer: str, days: int, subject: str = "", host: str = "ris") -> None:
    signer = f"-CA {issuer}.pem -CAkey {issuer}.key" if issuer else f"-signkey {name}.key"
    is_ca = "TRUE" if name in ("root", "issuer") else "FALSE"
    for words in (f"req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN={subject or name} "
                  f"-out request -keyout {name}.key -addext basicConstraints=CA:{is_ca} "
                  f"-addext subjectAltName=DNS:{host}.example",
                  f"x509 -req -in request -copy_extensions copy {signer} -days {days} -out {name}.pem"):
        subprocess.run(["openssl", *words.split()], cwd=folder, check=True, capture_output=True)


def drop_packets(own: socket.socket) -> None:
    """Attaches a socket filter whose only instruction is "return 0"."""
    so_attach_filter, program = 26, ctypes.create_string_buffer(struct.pack("HBBI", 6, 0, 0, 0))
    try:
        own.setsockopt(socket.SOL_SOCKET, so_attach_filter, struct.pack("HP", 1, ctypes.addressof(program)))
    except PermissionError:
        pytest.skip("this kernel lets only root filter a TCP socket")


class SharedFeeds(EndToEnd):
    TOWNS = ("gap", "avignon", "orange", "vienne", "valence", "annonay", "pau", "dax")

    def start(self, results: dict[str, socket.socket]) -> None:
        """All TOWNS share Gap's feed. Dax's feed also serves Pau, and only probes connect to it."""
        self.nodes = Nodes("lyon")
        self.addCleanup(self.nodes.end)
        for words in (("issuer", "", 90), ("valid", "issuer", 90), ("own", "issuer", 90),
                      ("own-expired", "issuer", 0, "own"), ("unknown", "", 90),
                      ("named", "", 90, "", "ris.ch-orange")):
            issue(self.nodes.folder, *words)
        edits = [("gap", "establishments", f"establishments = {['ch-' + town for town in self.TOWNS]}"),
                 ("dax", "establishments", "establishments = ['ch-dax', 'ch-pau']"),
                 *((town, "transport", TLS.replace("1/32", "0/28")) for town in ("gap", "dax"))]
        for town, listener in results.items():
            edits += [(town, "results", f'results = "mllp://127.0.0.1:{listener.getsockname()[1]}"'),
                      (town, "protocol_ack", 'protocol_ack = "client"')]
        self.nodes.edit("lyon/site.toml", *((rf'(name = "ch-{town}-ris"\n(?:.+\n)*?){key} = .*', rf"\1{text}")
                                            for town, key, text in edits))
        self.nodes.start()

    def send(self, data: bytes, certificate: str | None = "valid", source: int = 9,
             feed: str = "gap") -> bool:
        """@param certificate Empty: TLS without one. None: no TLS."""
        with contextlib.suppress(OSError), contextlib.ExitStack() as stack:
            line = stack.enter_context(socket.create_connection(
                ("127.0.0.1", self.nodes.port("lyon", f"ch-{feed}-ris")), 30, (f"127.0.0.{source}", 0)))
            if certificate is not None:
                context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
                context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
                if certificate:
                    context.load_cert_chain(*(self.nodes.path(certificate + end) for end in (".pem", ".key")))
                line = stack.enter_context(context.wrap_socket(line))
            line.sendall(data)
            if b"\x1c" not in data:  # no frame ends
                line.shutdown(socket.SHUT_WR)
            return b"MSA|AA" in line.recv(65536)
        return False

    def causes(self) -> set[tuple[str, str, str]]:
        rows = self.nodes.ask("incidents").get("links", [])
        return {(row["feed"], row["establishment"], row["cause"]) for row in rows}

    @pytest.mark.short
    def test_failing_senders_and_dropped_packets_are_listed_and_probes_are_not(self) -> None:
        results = {town: self.enterContext(socket.create_server(("127.0.0.1", 0)))
                   for town in ("agen", "libourne")}
        # Agen drops connection requests. Libourne drops everything once it has a connection.
        drop_packets(results["agen"])
        self.start(results)
        of = {town: mllp.framed(order(town).replace(b"CHGAP", f"ch-{town}".encode()))
              for town in (*self.TOWNS, *results)}
        for town in results:
            self.assertTrue(self.send(of[town], None, feed=town))
        self.nodes.vigie("regulate", "--auto", "--count", "2", "--think-seconds", "0")
        results["libourne"].settimeout(60)
        line = self.enterContext(results["libourne"].accept()[0])
        for one in (line, results["libourne"]):
            drop_packets(one)
        self.assertTrue(self.send(mllp.framed(order("next")), None, feed="libourne"))
        self.nodes.vigie("regulate", "--auto", "--count", "1", "--think-seconds", "0")

        for town, certificate, source in (("avignon", "own", 2), ("vienne", "valid", 3), ("dax", "valid", 4)):
            self.assertTrue(self.send(of[town], certificate, source))
        for _ in range(2):
            for sender in ((of["avignon"], "own-expired"), (of["orange"], "named"),
                           (of["vienne"], "unknown", 3),
                           (of["valence"][1:-2],), (of["annonay"][:-2],), (of["pau"], None),
                           (b"", None, 4), (b"HELP\r\n\r\n", None, 4), (b"", "", 9, "dax")):
                self.assertFalse(self.send(*sender))
            self.assertTrue(self.send(of["gap"], source=5))
        expected = {("ch-gap-ris", "ch-" + town, cause) for town, cause in (
            ("avignon", "certificate_expired"), ("orange", "certificate_refused"), ("pau", "tls_failed"),
            ("vienne", "certificate_refused"), ("valence", "bad_framing"), ("annonay", "bad_framing"))}
        expected |= {(f"ch-{town}-ris", "ch-" + town, "unreachable") for town in results}
        wait_until("the incidents", lambda: len(self.causes()) >= len(expected), 45, every=1)
        self.assertEqual(self.causes(), expected)
        # The kernel must not go on sending the abandoned message.
        abandoned = f":{line.getpeername()[1]:04X} 0100007F:{line.getsockname()[1]:04X} "
        self.assertNotIn(abandoned, Path("/proc/net/tcp").read_text())
        self.assertTrue(self.send(of["pau"]))
        expected.remove(("ch-gap-ris", "ch-pau", "tls_failed"))
        wait_until("the end of one incident", lambda: self.causes() == expected)


class Links(EndToEnd):
    @classmethod
    def setUpClass(cls) -> None:
        cls.nodes = Nodes("lyon", "bordeaux", "marseille")
        cls.addClassCleanup(cls.nodes.end)
        for name, issuer, days in (("root", "", 90), ("issuer", "root", 90), ("valid", "issuer", 90),
                                   ("expired", "issuer", 0), ("ending", "issuer", 2),
                                   ("foreign", "root", 90)):
            issue(cls.nodes.folder, name, issuer, days)
        feeds = {"agen": TLS, "dax": TLS, "pau": TLS, "libourne": TLS,
                 "orange": ELSEWHERE, "annonay": ELSEWHERE}
        for site in cls.nodes.sites:
            cls.nodes.edit(f"{site}/site.toml", *(
                (rf'(name = "ch-{name}-ris"\n(?:.+\n)*?)transport = .*', rf"\1{text}")
                for name, text in feeds.items()),
                (r'(name = "ch-gap-ris"\n(?:.+\n)*?)protocol_ack = .*', r'\1protocol_ack = "client"'))
        cls.nodes.start()

    def connect(self, town: str, site: str = "bordeaux") -> socket.socket:
        return socket.create_connection(("127.0.0.1", self.nodes.port(site, f"ch-{town}-ris")), 10)

    def is_accepted(self, town: str, certificate: str = "", site: str = "bordeaux") -> bool:
        """Sends an order, and closes without close_notify."""
        with contextlib.suppress(OSError), contextlib.ExitStack() as stack:
            line = stack.enter_context(self.connect(town, site))
            if certificate:
                context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
                context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
                context.load_cert_chain(*(self.nodes.path(certificate + end) for end in (".pem", ".key")))
                line = stack.enter_context(context.wrap_socket(line))
            return b"MSA|AA" in mllp.exchange(line, order(town))
        return False

    def causes(self, site: str = "lyon") -> dict[str, str]:
        rows = self.nodes.ask("incidents", "--centre", site).get("links", [])
        return {row["establishment"].removeprefix("ch-"): row["cause"] for row in rows}

    def readiness(self, query: str) -> str:
        return str(self.nodes.http("bordeaux", "/readyz" + query))

    def test_1_repeated_failures_reach_the_regulator_until_a_message_gets_through(self) -> None:
        self.assertTrue(self.is_accepted("gap"))
        self.nodes.vigie("regulate", "--auto", "--count", "1", "--think-seconds", "0")
        for _ in range(3):
            self.connect("libourne").close()
        self.assertTrue(self.is_accepted("dax", "ending"))
        self.assertTrue(self.is_accepted("agen", "valid"))
        self.assertNotIn("unauthorised", self.nodes.log("bordeaux"))
        self.assertFalse(self.is_accepted("libourne", "expired"))
        for _ in range(2):
            self.connect("annonay").close()
            for sender in (("agen", "expired"), ("pau", "foreign"), ("orange",)):
                self.assertFalse(self.is_accepted(*sender))
            for town, start in (("vienne", b"\x0b"), ("valence", b"")):
                with self.connect(town) as line:
                    line.sendall(start + order(town))
        console = self.desk(self.nodes, "regulate", "--person", "202")
        page = Window(1366, 768)
        self.addCleanup(page.end)
        page.open(self.nodes.start_board("lyon", [REGULATOR]).link(REGULATOR))
        expected = {"agen": "certificate_expired", "dax": "certificate_ending", "pau": "certificate_refused",
                    "orange": "address_refused", "vienne": "bad_framing", "valence": "bad_framing",
                    "gap": "unreachable"}
        wait_until("the incidents", lambda: self.causes().keys() >= expected.keys(), 30, every=1)
        self.assertEqual(self.causes(), expected)
        phone = console.hears("link_incident", establishment="ch-agen")["phone"]
        page.reads_in("failing-links", "Agen", "expiré", phone)
        if folder := os.environ.get("VIGIE_PICTURES"):
            page.driver.save_screenshot(str(Path(folder, "failing-links.png")))
        self.assertRegex(self.nodes.vigie("incidents"), f"ch-agen .*certificate expired.*; phone {phone}")
        self.assertRegex(self.nodes.http("lyon", "/metrics"), r'link_incident\{.*establishment="ch-agen"')
        self.assertTrue(self.is_accepted("agen", "valid", "marseille"))
        wait_until("the end of the incident", lambda: "agen" not in self.causes())

    def test_2_a_centre_is_ready_only_for_the_hospitals_that_it_serves(self) -> None:
        self.assertRegex(self.readiness("?feed=nobody"), "(?s) 503 .*unknown_feed")
        for version, entry_nodes, status in ((2, '"lyon"', " 503 "), (3, '"lyon", "bordeaux"', " 200 ")):
            self.nodes.edit("directory.toml", (r"(?m)\A((?:.*\n)*?)version = \d+", rf"\1version = {version}"),
                            (r'(name = "ch-avignon"\n(?:.+\n)*?)doors = .*', rf"\1doors = [{entry_nodes}]"))
            self.nodes.vigie("directory", "apply", self.nodes.path("directory.toml"))
            wait_until(status, lambda s=status: s in self.readiness("?hospital=ch-avignon"))
            self.assertIn(status, self.readiness("?feed=ch-avignon-ris"))
            self.assertIn(" 200 ", self.readiness(""))
            if "503" in status:
                self.assertRaises(ConnectionRefusedError, self.connect, "avignon")
        self.assertTrue(self.is_accepted("avignon"))
        self.nodes.vigie("regulate", "--auto", "--count", "1", "--think-seconds", "0")  # leaves none waiting
        self.nodes.catch_up()
