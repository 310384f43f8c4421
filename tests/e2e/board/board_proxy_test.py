"""The board as it is deployed: behind HAProxy, which terminates TLS with the README's configuration; on IPv6;
and before its listen address exists."""
import http.client
import json
import re
import shlex
import socket
import ssl
import subprocess
from pathlib import Path

import pytest
import websocket

from federation import wait_until
from federation.ports import free_base, release
from support.case import EndToEnd
from support.certificates import generate_certificate
from support.programs import ROOT

README = (ROOT / "nodes/board/README.md").read_text("utf-8")
ACCOUNT = {"name": "régulateur 3", "password": "une phrase assez longue"}
MISSING_ADDRESS = "192.0.2.1"  # reserved for documentation; it is only ever given to bind()


def has_ipv6():
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
        return True
    except OSError:
        return False


def readme_block(language):
    return re.search(rf"(?ms)^```{language}\n(.*?)^```$", README)[1]


class Deployment(EndToEnd):
    def setUp(self):
        self.nodes = self.federation("lyon")
        self.key, self.cert = self.nodes.path("board.key"), self.nodes.path("board.pem")
        generate_certificate(self.key, self.cert, days=200)
        self.listen = self.nodes.toml("lyon", "board.toml")["listen"]
        self.port = int(self.listen.rpartition(":")[2])
        self.command = [self.nodes.program("vigie-board"), self.nodes.path("lyon", "board.toml")]

    def configure(self, listen, more=""):
        self.nodes.edit("lyon/board.toml", (r"(?m)^listen = .*$", f'listen = "{listen}"\n{more}'))

    def start_board(self, event, *options):
        self.board = self.nodes.start_board(options=("--log-format", "json", *options), wait=False)
        return wait_until(event, lambda: self.logged(event))[0]

    def logged(self, event):
        rows = (json.loads(line) for line in re.findall(r"(?m)^\{.*\}$", self.board.log()))
        return [row["fields"] for row in rows if row["event"] == event]

    def start_proxy(self, port):
        bundle = self.nodes.path("proxy.pem")
        Path(bundle).write_text(Path(self.cert).read_text() + Path(self.key).read_text())
        config = (readme_block("haproxy").replace("bind :443", f"bind 127.0.0.1:{port}")
                  .replace("/etc/haproxy/garde.pem", bundle).replace("127.0.0.1:7403", self.listen))
        Path(self.nodes.path("haproxy.cfg")).write_text("global\n  maxconn 64\n  nbthread 1\n" + config)
        self.nodes.run("proxy", ["/usr/sbin/haproxy", "-db", "-f", self.nodes.path("haproxy.cfg")])

        def accepts():
            with socket.socket() as probe:
                return probe.connect_ex(("127.0.0.1", port)) == 0
        wait_until("the proxy", accepts, log=self.nodes.log_file("proxy"))

    @staticmethod
    def post(connection, path, body, headers):
        try:
            connection.request("POST", "/api/v1/" + path, json.dumps(body), headers)
            reply = connection.getresponse()
            return json.load(reply), reply.getheader("Set-Cookie")
        finally:
            connection.close()

    @pytest.mark.short
    def test_a_user_works_through_a_proxy_that_terminates_tls(self):
        port = free_base(1)
        self.addCleanup(release, port)
        origin = f"https://127.0.0.1:{port}"
        self.configure(self.listen, readme_block("toml").replace("https://garde.example.org", origin))
        self.nodes.start()
        self.start_board("board_started")
        self.start_proxy(port)
        tls = ssl.create_default_context(cafile=self.cert)

        def through_proxy(path, body, source="127.0.0.2", **headers):
            connection = http.client.HTTPSConnection("127.0.0.1", port, timeout=60, context=tls,
                                                     source_address=(source, 0))
            return self.post(connection, path, body, {"Origin": origin, **headers})

        enrolled, _ = through_proxy("enrol", ACCOUNT)
        self.nodes.vigie(*shlex.split(enrolled["command"])[1:])
        reply, cookie = through_proxy("login", ACCOUNT)
        self.assertEqual(reply["code"], "ok")
        self.assertIn("; Secure", cookie)
        refused, _ = through_proxy("login", ACCOUNT, Origin=origin.replace("https", "http"))
        self.assertEqual(refused["code"], "foreign_origin")

        events = websocket.create_connection(
            origin.replace("https", "wss") + "/api/v1/events?role=regulator", origin=origin,
            cookie=cookie.partition(";")[0], sslopt={"ca_certs": self.cert}, timeout=60)
        self.addCleanup(events.close)
        while json.loads(events.recv())["op"] != "view":
            pass

        # The logged address is the one by which wrong passwords are delayed.
        wrong, claim = {**ACCOUNT, "password": "une autre phrase"}, {"X-Forwarded-For": "198.51.100.9"}
        through_proxy("login", wrong, "127.0.0.3", **claim)
        direct = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60,
                                            source_address=("127.0.0.4", 0))
        self.post(direct, "login", wrong, claim)
        self.assertEqual([row["client"] for row in self.logged("login_failed")], ["127.0.0.3", "127.0.0.4"])

    @pytest.mark.short
    def test_links_without_a_password_are_refused_behind_a_proxy(self):
        self.configure(self.listen, readme_block("toml"))
        ran = subprocess.run([*self.command, "--enter", self.nodes.path("client.toml")],
                             capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual((ran.returncode, "without a proxy" in ran.stderr), (78, True))

    def test_it_listens_on_ipv6_and_logs_its_version(self):
        if not has_ipv6():
            self.skipTest("this machine has no IPv6 loopback")
        self.configure(f"[::1]:{self.port}")
        started = self.start_board("board_started")
        self.assertEqual(started["address"], f"http://[::1]:{self.port}")
        version = subprocess.check_output([self.command[0], "--version"], text=True).strip()
        self.assertEqual(started["version"], version)
        reply, _ = self.post(http.client.HTTPConnection("::1", self.port, timeout=60), "login", ACCOUNT,
                             {"Origin": started["address"]})
        self.assertEqual(reply["code"], "wrong_password")
        self.assertEqual(self.logged("login_failed")[0]["client"], "::1")

    def test_it_waits_for_a_missing_address_and_then_asks_for_a_restart(self):
        address = f"{MISSING_ADDRESS}:{self.port}"
        self.configure(address, f'certificate = "{self.cert}"\nprivate_key = "{self.key}"')
        self.assertIn(address, self.start_board("listen_address_missing", "--address-wait", "3600")["what"])
        self.assertEqual(self.nodes.stop(self.board.name), 0)
        ran = subprocess.run([*self.command, "--address-wait", "0"], capture_output=True, text=True,
                             timeout=60, check=False)
        self.assertEqual((ran.returncode, address in ran.stderr), (75, True))
