"""vigie-pacs behind an HTTP proxy, which the test runs on loopback."""
import contextlib
import os
import select
import socket
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from unittest import mock

import pytest

from federation.gateway import Gateway
from support.case import EndToEnd
from support.certificates import generate_certificate
from support.pacs.mock_qido import MockQido, Study
from support.pacs.rig import FAST, Service, linked


class Proxy(ThreadingHTTPServer):
    """Answers CONNECT with `status`. Every tunnel leads to `target`, whichever address was asked for."""

    def __init__(self, target: int) -> None:
        super().__init__(("127.0.0.1", 0), Tunnel)
        self.target, self.status, self.address = target, 200, f"127.0.0.1:{self.server_port}"
        self.asked: set[str] = set()
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()


class Tunnel(BaseHTTPRequestHandler):
    server: Proxy

    def do_CONNECT(self) -> None:
        self.server.asked.add(self.path)
        self.send_response_only(self.server.status)
        self.end_headers()
        with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", self.server.target)) as far:
            other = {far: self.connection, self.connection: far}
            while self.server.status == 200:
                source = select.select(list(other), [], [])[0][0]
                if not (data := source.recv(65536)):
                    return
                other[source].sendall(data)


class BehindAProxy(EndToEnd):
    @classmethod
    def setUpClass(cls) -> None:
        cls.service = Service("lyon")
        cls.addClassCleanup(cls.service.end)
        cls.service.begin()
        generate_certificate(cls.service.path("tls.key"), cls.service.path("tls.pem"))

    def setUp(self) -> None:
        super().setUp()
        self.pacs = MockQido((self.service.path("tls.pem"), self.service.path("tls.key")))
        self.addCleanup(self.pacs.end)
        self.proxy = self.enterContext(Proxy(self.pacs.server.server_port))
        self.addCleanup(self.proxy.shutdown)

    def closed_address(self) -> str:
        reserved = self.enterContext(socket.socket())
        reserved.bind(("127.0.0.1", 0))
        return f"127.0.0.1:{reserved.getsockname()[1]}"

    def gateway(self, **server: str) -> Gateway:
        return Gateway(self.service, "pacs", self.service.gateway_ports["pacs"], {**FAST, **server},
                       [{"name": "ch-gap", "quiet": "1 s"}])

    def assert_check(self, code: int, text: str, **server: str) -> None:
        ran = self.gateway(**server).check()
        self.assertIn(text, ran.stdout + ran.stderr)
        self.assertEqual(ran.returncode, code, ran.stdout + ran.stderr)

    @pytest.mark.short
    def test_searches_and_tokens_use_the_proxy_despite_no_proxy(self) -> None:
        self.pacs.client, self.pacs.authorization = ("vigie", "secret", "read"), "no token yet"
        self.pacs.studies = [Study("2.25.1", "ACC1", "IPP1")]
        secret = Path(self.service.path("secret"))
        secret.touch(0o600)
        secret.write_text("secret")
        searches, tokens = self.closed_address(), self.closed_address()
        with mock.patch.dict(os.environ, no_proxy="*"):
            self.gateway(url=f"https://{searches}/qido", token_url=f"https://{tokens}/token", scope="read",
                         client_id="vigie", client_secret_file="secret", ca_file="tls.pem",
                         proxy=self.proxy.address).start()
        self.addCleanup(self.service.stop, "pacs")
        self.assertEqual(linked(self.service.wait_ready(self.service.order("ACC1", "IPP1"))), ["2.25.1"])
        self.assertEqual(self.proxy.asked, {searches, tokens})

    def test_the_environment_is_ignored(self) -> None:
        with mock.patch.dict(os.environ, https_proxy=self.proxy.address, no_proxy="", NO_PROXY=""):
            self.assert_check(0, "", url=self.pacs.url, ca_file="tls.pem")
        self.assertEqual(self.proxy.asked, set())
        self.assertGreater(self.pacs.requests, 0)

    def test_check_names_the_cause(self) -> None:
        for status, text in ((200, "not trusted"), (403, "`proxy` answers HTTP 403"), (407, "a login")):
            self.proxy.status = status
            self.assert_check(0, text, url=self.pacs.url, proxy=self.proxy.address)
        self.assert_check(0, "cannot connect to `proxy`", url=self.pacs.url, proxy=self.closed_address())
        self.assertEqual(self.pacs.requests, 0)

    def test_unfit_settings_are_refused(self) -> None:
        self.assert_check(78, "pacs[1].proxy", url=self.pacs.url, proxy="http://" + self.proxy.address)
        self.assert_check(78, "only for DICOMweb", address=self.closed_address(), called_ae="PACS",
                          proxy=self.proxy.address)
