"""OpenID Connect as the second factor, against a mock provider. `ops/check oidc` uses a real one."""
import concurrent.futures
import re
import socket
import ssl
import subprocess
import time
import urllib.parse
from pathlib import Path

import pytest

from federation import wait_until
from federation.board import Board, Refused, totp_code
from support.board.login_rig import CLIENT_SECRET, TIMEOUT, Centres
from support.board.mock_provider import MockProvider, SigningKey
from support.case import EndToEnd
from support.certificates import generate_certificate

READER, OTHER_READER = 101, 103


class Provider(EndToEnd):
    @classmethod
    def setUpClass(cls):
        cls.nodes = Centres("lyon")
        cls.addClassCleanup(cls.nodes.end)
        cls.tls = cls.nodes.path("provider.key"), cls.nodes.path("provider.pem")
        generate_certificate(*cls.tls)
        cls.nodes.start()
        cls.nodes.start_board()
        cls.nodes.enrol(READER)
        cls.rpps = cls.nodes.person_records[READER]["rpps"]

    def setUp(self):
        self.provider = MockProvider(*self.tls)
        self.addCleanup(self.provider.end)

    def configure(self, **settings):
        """@return A browser with a pending login."""
        self.nodes.start_board(**{"issuer": self.provider.issuer, "ca_file": self.tls[1], **settings})
        return self.nodes.pending_login(READER)

    def visit(self, browser, **changes):
        return self.provider.authorize(browser.ask("oidc/begin", {})["url"], self.rpps, **changes)

    def refused(self, browser, path, body, code, cause=""):
        """@param cause Part of the board's newest log line about the provider."""
        with self.assertRaises(Refused) as caught:
            browser.ask(path, body)
        self.assertEqual(caught.exception.code, code)
        asks_for_card = re.search("stronger identification|identification plus forte", str(caught.exception))
        self.assertEqual(bool(asks_for_card), cause == "acr:", caught.exception)
        if cause:
            wait_until(cause, lambda: cause in "".join(
                re.findall("oidc_failed.*", self.nodes.log("board-lyon"))[-1:]), TIMEOUT,
                self.nodes.log_file("board-lyon"))
            self.refused(browser, "exams", None, "second_factor")

    @pytest.mark.short
    def test_only_a_valid_token_for_this_person_and_this_login_is_accepted(self):
        browser = self.configure()
        key, weak, now = self.provider.keys[0], SigningKey("weak", 1024), int(time.time())
        self.provider.keys.append(weak)
        unpublished = SigningKey(key.kid)

        def with_other_payload(claims):
            header, _, signature = key.sign({**claims, "sub": "someone else"}).split(".")
            return ".".join((header, key.sign(claims).split(".")[1], signature))
        for cause, changes in (
                ("aud:", {"aud": "another-client"}), ("signature:", {"sign": unpublished.sign}),
                ("iss:", {"iss": "https://another.example"}), ("signature:", {"sign": with_other_payload}),
                ("nonce:", {"nonce": "another"}), ("signature:", {"sign": weak.sign}),
                ("exp:", {"exp": now - 120}), ("alg:", {"sign": lambda c: key.sign(c, alg="none")}),
                ("acr:", {"acr": "0"}), ("alg:", {"sign": lambda c: key.sign(c, alg="HS256")}),
                ("auth_time:", {"auth_time": now - 3600}), ("sub:", {"sub": None}),
                ("alg:", {"sign": lambda c: key.sign(c, alg="RS512")})):
            with self.subTest(cause, changes=changes):
                response = self.visit(browser, **changes)
                self.refused(browser, "oidc/finish", response, "provider_refused", cause)
        other = self.visit(browser, SubjectNameID="8" + self.nodes.person_records[OTHER_READER]["rpps"])
        self.refused(browser, "oidc/finish", other, "other_rpps", "another person")

        for cause, changes in (("state:", {"state": "another"}), ("code:", {"code": ""}),
                               ("iss:", {"iss": "https://another.example"}),
                               ("invalid_grant", {"code": "unknown"})):
            response = self.visit(browser)
            self.refused(browser, "oidc/finish", {**response, **changes}, "provider_refused", cause)
            self.refused(browser, "oidc/finish", response, "provider_refused", "no open attempt")

        # The provider rotates its key between two logins.
        self.provider.keys = [unpublished]
        unpublished.kid = "second"
        self.refused(browser, "oidc/finish", self.visit(browser, sign=key.sign), "provider_refused",
                     "signature:")
        response = self.visit(browser)
        self.refused(Board(self.nodes.address()), "oidc/finish", response, "log_in")
        second = self.nodes.pending_login(READER)
        self.visit(second)
        self.refused(second, "oidc/finish", response, "provider_refused", "another login")
        browser.ask("oidc/finish", response)
        self.assertEqual(browser.ask("me")["person"], str(READER))
        self.refused(second, "exams", None, "second_factor")
        for secret in (CLIENT_SECRET, response["code"], self.rpps):
            self.assertNotIn(secret, self.nodes.log("board-lyon"))

    def test_a_card_holder_is_identified_by_user_info_and_logs_out_at_the_provider(self):
        browser, key = self.configure(), self.provider.keys[0]
        info = {"sub": "someone", "SubjectNameID": "8" + self.rpps}
        for cause, self.provider.user_info in (("another subject", {**info, "sub": "someone else"}),
                                               ("userinfo: alg:", key.sign(info, alg="none"))):
            response = self.visit(browser, SubjectNameID=None)
            self.refused(browser, "oidc/finish", response, "provider_refused", cause)
        for self.provider.user_info in (info, key.sign(info),
                                        {"sub": "someone", "preferred_username": "8" + self.rpps}):
            browser = self.nodes.pending_login(READER)
            response = self.visit(browser, acr="eidas2", SubjectNameID=None)
            token = self.provider.codes[response["code"]][1]
            browser.ask("oidc/finish", response)
            self.nodes.start_board(issuer=self.provider.issuer, ca_file=self.tls[1])  # the login survives
            endpoint, query = browser.ask("logout", {})["url"].split("?")
            self.assertEqual(endpoint, self.provider.issuer + "/logout")
            self.assertEqual(dict(urllib.parse.parse_qsl(query)),
                             {"id_token_hint": token, "post_logout_redirect_uri": self.nodes.address() + "/"})
            self.refused(browser, "me", None, "log_in")

    def test_a_client_certificate_replaces_the_secret(self):
        key, certificate = self.nodes.path("oidc.key"), self.nodes.path("oidc.pem")
        generate_certificate(key, certificate)
        self.provider.socket.context.load_verify_locations(certificate)
        self.provider.socket.context.verify_mode = ssl.CERT_REQUIRED
        self.refused(self.configure(), "oidc/begin", {}, "provider_down")
        browser = self.configure(client_cert=certificate, client_key=key, client_secret_file=None, acr="")
        self.assertIn("acr_values=eidas1", browser.ask("oidc/begin", {})["url"])
        browser.ask("oidc/finish", self.visit(browser))
        self.assertEqual(browser.ask("me")["person"], str(READER))

    def test_totp_lets_in_while_the_provider_hangs_or_is_down(self):
        self.provider.discovery_path = "/.well-known/wallet-openid-configuration"
        self.provider.discovery = {"token_endpoint_auth_methods_supported": ["client_secret_basic"]}
        browser = self.configure(discovery_url=self.provider.issuer + self.provider.discovery_path,
                                 rpps_claim="rpps", acr="", timeout="20 s")
        url = browser.ask("oidc/begin", {})["url"]
        response = self.provider.authorize(url, "", lambda c: self.provider.keys[0].sign(
            {**c, "rpps": self.rpps}))
        browser.ask("oidc/finish", response)
        secret = browser.ask("totp", self.nodes.account(READER))["secret"]
        browser.ask("totp/confirm", {"code": totp_code(secret)})

        browser = self.nodes.pending_login(READER)
        for cause, discovery in (("its issuer is not", {"issuer": "https://another.example"}),
                                 ("not an https address", {"authorization_endpoint": "javascript:0"}),
                                 ("too long", {"padding": "x" * 300_000})):
            self.provider.discovery = discovery
            self.refused(browser, "oidc/begin", {}, "provider_down", cause)

        self.provider.asked.clear()
        self.provider.may_answer.clear()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            waiting = pool.submit(self.refused, browser, "oidc/begin", {}, "provider_down")
            self.assertTrue(self.provider.asked.wait(TIMEOUT))
            self.refused(browser, "oidc/begin", {}, "busy")
            browser.ask("second-factor", {"code": totp_code(secret, time.time() + 30)})
            self.assertEqual(browser.ask("me")["person"], str(READER))
            self.provider.end()
            waiting.result()

    def test_a_provider_that_is_untrusted_late_or_unreachable_is_down(self):
        stranger = self.nodes.path("stranger.pem")
        generate_certificate(self.nodes.path("stranger.key"), stranger)
        self.refused(self.configure(ca_file=stranger), "oidc/begin", {}, "provider_down", "certificate")
        self.provider.may_answer.clear()
        browser = self.configure(timeout="1 s")
        self.refused(browser, "oidc/begin", {}, "provider_down", "time")
        self.provider.end()
        self.refused(browser, "oidc/begin", {}, "provider_down", "connect")

    def test_requests_go_through_the_configured_proxy(self):
        with socket.create_server(("127.0.0.1", 0)) as proxy, concurrent.futures.ThreadPoolExecutor() as pool:
            proxy.settimeout(TIMEOUT)
            browser = self.configure(proxy=f"127.0.0.1:{proxy.getsockname()[1]}")
            waiting = pool.submit(self.refused, browser, "oidc/begin", {}, "provider_down")
            with proxy.accept()[0] as connection:
                request = connection.recv(4096).decode()
            self.assertIn(f"CONNECT 127.0.0.1:{self.provider.server_port} ", request)
            waiting.result()

    def test_unsafe_settings_are_refused_by_name(self):
        secret, file = Path(self.nodes.path("lyon", "open.secret")), Path(self.nodes.path("lyon", "bad.toml"))
        secret.write_text(CLIENT_SECRET)
        secret.chmod(0o644)
        wrong = {"issuer": "http://provider.example", "client_id": "", "client_secret_file": secret.name,
                 "redirect_uri": "http://garde.example.org/", "scope": "scope_all", "timeout": "1 h"}
        file.write_text(self.nodes.board_files["lyon"] + "[oidc]\n"
                        + "".join(f'{key} = "{value}"\n' for key, value in wrong.items()), "utf-8")
        ran = subprocess.run([self.nodes.program("vigie-board"), "--check", file], capture_output=True,
                             text=True, check=False)
        self.assertEqual(ran.returncode, 78)
        self.assertEqual([key for key in wrong if "oidc." + key not in ran.stderr], [], ran.stderr)
