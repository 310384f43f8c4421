"""Hospitals' systems under TLS: openssl s_client and stunnel resume their sessions at the door of a node,
again and again, over both versions of TLS; certificates are renewed while hospitals are connected."""
import os
import re
import shutil
import signal
import socket
import ssl
import subprocess

import pytest

from federation import wait_until
from federation.ports import free_base
from hospitals import messages, mllp
from support.case import EndToEnd
from support.certificates import generate_certificate
from support.nodes import Nodes

pytestmark = pytest.mark.waits

TIMES = 20
RECONNECTS = 5  # of openssl s_client -reconnect
VERSIONS = ("TLSv1.2", "TLSv1.3")
FEED = """
[[feed]]
name = "tls-ris"
establishments = ["mesa-xyz"]
listen = "127.0.0.1:{port}"
transport = "tls"
allow_from = ["127.0.0.1/32"]
client_ca = "{cert}"
server_cert = "{cert}"
server_key = "{key}"

[feed.identifiers]
mesa-xyz = ["XYZ_RADIOLOGY"]
"""
STUNNEL = """
foreground = yes
pid =
debug = info

[mllp]
client = yes
accept = 127.0.0.1:{accept}
connect = 127.0.0.1:{port}
sslVersion = {version}
cert = {cert}
key = {key}
CAfile = {cert}
verifyChain = yes
"""


def order(number):
    return messages.order(number, msh={4: "XYZ_RADIOLOGY", 10: f"M-{number}"})


def bytes_of(cert):
    with open(cert, encoding="ascii") as file:
        return ssl.PEM_cert_to_DER_cert(file.read())


def end_of(cert):
    """Seconds since 1970."""
    output = subprocess.run(["openssl", "x509", "-in", cert, "-noout", "-enddate"], check=True,
                            capture_output=True, text=True).stdout
    return ssl.cert_time_to_seconds(output.strip().partition("=")[2])


class Reconnects(EndToEnd):
    @classmethod
    def setUpClass(cls):
        cls.nodes = Nodes("lyon")
        cls.addClassCleanup(cls.nodes.end)
        cls.key, cls.cert = cls.nodes.path("tls.key"), cls.nodes.path("tls.pem")
        generate_certificate(cls.key, cls.cert)
        cls.port = free_base(1)
        feed = FEED.format(port=cls.port, cert=cls.cert, key=cls.key)
        cls.nodes.write("lyon", cls.nodes.text("lyon") + feed)
        cls.nodes.start()

    def s_client(self, version, number):
        """Connects, reconnects, then sends an order. @return all that it says."""
        flag = version.lower().replace("v", "").replace(".", "_")
        command = ["openssl", "s_client", "-connect", f"127.0.0.1:{self.port}", f"-{flag}", "-reconnect",
                   "-cert", self.cert, "-key", self.key, "-CAfile", self.cert, "-verify_return_error",
                   "-nocommands"]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT) as client:
            client.stdin.write(mllp.framed(order(number)))
            client.stdin.flush()
            output = b""
            while b"MSA|" not in output and (piece := os.read(client.stdout.fileno(), 65536)):
                output += piece
            client.stdin.close()
        return output.decode("utf-8", "replace")

    def test_openssl_reconnects(self):
        for version in VERSIONS:
            for i in range(TIMES // RECONNECTS):
                number = f"{version[-1]}O{i}"
                output = self.s_client(version, number)
                self.assertIn(f"MSA|AA|M-{number}", output)
                self.assertEqual(output.count("drop connection and then reconnect"), RECONNECTS, output)
                if version == "TLSv1.2":  # of 1.3 it is gone before the server has sent a ticket
                    self.assertEqual(output.count("Reused, "), RECONNECTS, output)

    def tunnel(self, version):
        """@return the port of a stunnel to the door."""
        accept = free_base(1)
        name = f"stunnel-{version}"
        config = self.nodes.path(name + ".conf")
        with open(config, "w", encoding="utf-8") as out:
            out.write(STUNNEL.format(accept=accept, port=self.port, version=version, cert=self.cert,
                                     key=self.key))
        self.nodes.run(name, ["/usr/bin/stunnel4", config])
        wait_until("stunnel", lambda: "Configuration successful" in self.nodes.log(name))
        return accept

    def test_stunnel_reconnects(self):
        for version in VERSIONS:
            accept = self.tunnel(version)
            for i in range(TIMES):
                number = f"{version[-1]}S{i}"
                self.assertIn(f"MSA|AA|M-{number}", mllp.send_to(accept, order(number)).decode())
            log = self.nodes.log(f"stunnel-{version}")
            self.assertGreater(log.count("previous session reused"), TIMES // 2, log)


class Renewal(EndToEnd):
    """The hospital's certificate stays; the node's is renewed."""

    def setUp(self):
        self.nodes = self.federation("lyon")
        self.key, self.cert = self.nodes.path("own.key"), self.nodes.path("own.pem")
        self.known = self.nodes.path("hospital.key"), self.nodes.path("hospital.pem")
        generate_certificate(*self.known)
        generate_certificate(self.key, self.cert, days=200)
        self.port = free_base(1)

    def connect(self, port=None):
        """A hospital's, or a browser's, connection, and the certificate that it was shown."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        context.load_cert_chain(*reversed(self.known))
        end = context.wrap_socket(socket.create_connection(("127.0.0.1", port or self.port), 10))
        self.addCleanup(end.close)
        return end, end.getpeercert(binary_form=True)

    def shown(self, port=None):
        end, cert = self.connect(port)
        end.close()
        return cert

    def sends(self, end, number):
        self.assertIn(f"MSA|AA|M-{number}", mllp.exchange(end, order(number)).decode())

    def spoil(self):
        """Renews files wrongly. @return Each time what the log says of it."""
        kept, other = self.nodes.path("kept"), self.nodes.path("other")
        for file in (self.cert, self.key):
            shutil.copy(file, kept + os.path.basename(file))
        with open(self.cert, "w", encoding="ascii") as file:
            file.write("-----BEGIN CERTIFICATE-----\nMIIB")
        yield self.cert, ": "
        generate_certificate(other, self.cert)  # of another key
        yield self.key, "key values mismatch"
        shutil.copy(kept + "own.pem", self.cert)
        os.chmod(self.key, 0o644)
        yield self.key, "accessible to group or others"
        os.chmod(self.key, 0o600)

    def metric(self, certificate):
        """When the feed's certificate of that name ends, as /metrics tells."""
        (line,) = (line for line in self.nodes.http("lyon", "/metrics").splitlines()
                   if line.startswith("vigie_certificate_expiry_timestamp_seconds{")
                   and f'certificate="{certificate}"' in line and 'feed="tls-ris"' in line)
        return float(line.rpartition(" ")[2])

    @pytest.mark.short
    def test_a_feed_has_its_certificate_renewed(self):
        feed = FEED.format(port=self.port, cert=self.cert, key=self.key)
        feed = feed.replace(f'client_ca = "{self.cert}"', f'client_ca = "{self.known[1]}"')
        self.nodes.write("lyon", self.nodes.text("lyon") + feed)
        self.nodes.start()
        wait_until("the doors to be open", lambda: self.nodes.is_ready("lyon"))
        standing, first = self.connect()
        self.assertEqual(first, bytes_of(self.cert))
        self.sends(standing, "R1")
        self.assertEqual(self.metric("server_cert"), end_of(self.cert))
        self.assertEqual(self.metric("client_cert"), 0)
        self.assertNotIn("own.pem", self.nodes.log("lyon"))

        generate_certificate(self.key, self.cert, days=20)
        self.nodes.running["lyon"].send_signal(signal.SIGHUP)
        second = bytes_of(self.cert)
        wait_until("the new certificate", lambda: self.shown() == second, seconds=40)
        # The periodic check ignores unchanged files, so only the signal explains one more renewal.
        renewals = self.nodes.log("lyon").count("certificates_renewed")
        self.nodes.running["lyon"].send_signal(signal.SIGHUP)
        wait_until("a renewal", lambda: self.nodes.log("lyon").count("certificates_renewed") > renewals)
        self.sends(standing, "R2")
        self.assertEqual(self.metric("server_cert"), end_of(self.cert))
        wait_until("a warning", lambda: re.search(
            r"warning certificate_ends_soon .*own\.pem: its certificate", self.nodes.log("lyon")))

        for words in self.spoil():
            self.complains("lyon", "certificates_not_renewed", words)
            self.assertEqual(self.shown(), second)
            self.assertEqual(self.metric("server_cert"), end_of(self.nodes.path("keptown.pem")))

        generate_certificate(self.key, self.cert, days=0)  # nobody says so: it is seen
        wait_until("the new certificate", lambda: self.shown() == bytes_of(self.cert), seconds=40)
        wait_until("an error", lambda: "error certificate_ended" in self.nodes.log("lyon"))
        self.sends(standing, "R3")
        output = subprocess.run([self.nodes.program("vigied"), self.nodes.settings("lyon"), "--check"],
                                check=True, capture_output=True, text=True).stderr
        self.assertRegex(output, r"error: .*own\.pem: its certificate /CN=essai ended on 20")
        self.assertRegex(output, r"warning: .*hospital\.pem: its certificate /CN=essai ends on 20")

    def complains(self, name, event, words):
        """Whoever is asked to renew says why not."""
        self.nodes.running[name].send_signal(signal.SIGHUP)
        wait_until(f"{event} {words}", lambda: all(
            word in self.nodes.log(name).rpartition(event)[2].partition("\n")[0] for word in words))

    def test_a_board_has_its_certificate_renewed(self):
        self.nodes.edit("lyon/board.toml", (r'(?m)^listen = .*$', f'listen = "127.0.0.1:{self.port}"\n'
                                            f'certificate = "{self.cert}"\nprivate_key = "{self.key}"'))
        board = self.nodes.start_board()
        self.assertIn("board https://", board.log())
        standing, first = self.connect()
        self.assertEqual(first, bytes_of(self.cert))
        for words in self.spoil():
            self.complains(board.name, "certificates_not_renewed", words)
            self.assertEqual(self.shown(), first)
        generate_certificate(self.key, self.cert, days=20)
        wait_until("the new certificate", lambda: self.shown() == bytes_of(self.cert), seconds=40)
        wait_until("a warning", lambda: re.search(
            r"warning certificate_ends_soon .*own\.pem: its certificate", board.log()))
        standing.sendall(b"GET / HTTP/1.1\r\nHost: x\r\n\r\n")
        self.assertIn(b" 200 ", standing.recv(65536))
