"""Tokens for the board's API, at two boards of a federation that requires a second factor of people."""
import concurrent.futures
import hashlib
import json
import time
import urllib.error
import urllib.request
from pathlib import Path

import pytest
import websocket
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from federation import wait_until
from federation.board import Board, Refused, record
from support.board.login_rig import PASSWORD, TIMEOUT, Centres
from support.case import EndToEnd

pytestmark = pytest.mark.waits

ADMINISTRATOR_AND_OBSERVER, HOSPITAL, LEAVER = "403", "501", "502"
BEHIND_A_PROXY = 'public_url = "https://garde.example.org"\ntrusted_proxies = ["127.0.0.1"]\n'
HSTS = {"lyon": None, "bordeaux": ["max-age=31536000"]}  # by board
FORM = {"establishment": "ch-gap", "modality": "CT", "region": "head", "procedure": "TDM crâne",
        "patient": {"name": "ROUSSEL", "given": "Anaïs", "birth_date": "1961-08-12", "sex": "F"},
        "question": "Céphalée brutale", "phone": "04 92 00 00 00"}


def day(days_ahead):
    return time.strftime("%Y-%m-%d", time.gmtime(time.time() + days_ahead * 86400))


def public_key(token):
    secret = X25519PrivateKey.from_private_bytes(hashlib.blake2b(token.encode(), digest_size=32).digest())
    return secret.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw).hex()


class Tokens(EndToEnd):
    @classmethod
    def setUpClass(cls):
        cls.nodes = Centres("lyon", "bordeaux", "marseille")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.start()
        cls.nodes.board_files["bordeaux"] = BEHIND_A_PROXY + cls.nodes.board_files["bordeaux"]
        for site in HSTS:
            cls.nodes.start_board(site)

    def create(self, person, role):
        made = self.nodes.ask("token", "create", person, "--role", role, "--until", day(30))
        self.nodes.catch_up()
        return made

    def send(self, token, request, body=None, site="lyon"):
        """@return The status and the JSON. No reply may be cached, or give the program a cookie."""
        method, path = request.split(" ")
        data = None if body is None else json.dumps(body).encode()
        try:
            answer = urllib.request.urlopen(urllib.request.Request(
                f"{self.nodes.address(site)}/api/v1/{path}", data, {"Authorization": "Bearer " + token},
                method=method), timeout=TIMEOUT)
        except urllib.error.HTTPError as error:
            answer = error
        with answer:
            self.assertEqual([answer.headers.get_all(name) for name in (
                "Set-Cookie", "Cache-Control", "X-Content-Type-Options", "Strict-Transport-Security")],
                [None, ["no-store"], ["nosniff"], HSTS[site]], request)
            return answer.status, record(method, path, answer.status, answer.read())

    def listen(self, token, role, site="lyon"):
        socket = websocket.create_connection(
            self.nodes.address(site).replace("http", "ws") + "/api/v1/events?role=" + role,
            header=["Authorization: Bearer " + token], suppress_origin=True, timeout=TIMEOUT)
        self.addCleanup(socket.shutdown)
        return socket

    @staticmethod
    def wait_for_op(socket, op):
        while (message := record("GET", "events", 101, socket.recv().encode()))["op"] != op:
            if message["op"] == "ask":
                socket.send('{"op": "beat"}')
        return message

    def assert_bad(self, token, site="lyon"):
        def is_refused():
            return self.send(token, "GET me", site=site)[1].get("code") == "bad_token"
        wait_until("the token to be refused", is_refused, TIMEOUT)

    def states(self, *flags):
        return {row["id"]: row["state"] for row in self.nodes.ask("token", "list", *flags)["tokens"]}

    @pytest.mark.short
    def test_a_token_works_at_every_board_until_it_is_revoked(self):
        made = self.create(HOSPITAL, "requester")
        token = made["token"]
        events = self.listen(token, "requester", "bordeaux")  # its first use at that board
        self.assertEqual([events.headers["strict-transport-security"]], HSTS["bordeaux"])
        self.wait_for_op(events, "view")
        status, requested = self.send(token, "POST requests", FORM)
        self.assertEqual(status, 200, requested)
        self.assertEqual(self.wait_for_op(events, "events")["events"][0]["exam"], requested["exam"])
        self.assertIn("ROUSSEL", str(self.send(token, "GET exams/" + requested["exam"], site="bordeaux")))
        self.assertEqual(self.send(token, "PUT drafts/new?kind=request", {"text": "x"})[0], 200)

        for path in ("lock", "unlock", "login", "password", "totp", "second-factor", "oidc/begin"):
            status, reply = self.send(token, "POST " + path, {})
            self.assertEqual((status, reply["code"]), (403, "unauthorised"), path)
        self.assertEqual(self.send(token, "GET exams")[0], 200)

        self.assertEqual(self.states()[made["id"]], "valid")
        self.assertNotIn(token, self.nodes.vigie("token", "list"))
        for path in Path(self.nodes.folder).rglob("*"):
            if path.is_file() and path.stat().st_size < 2**20:
                self.assertNotIn(token.encode(), path.read_bytes(), path)

        self.assertEqual(self.nodes.ask("token", "revoke", str(made["id"]))["state"], "revoked")
        self.wait_for_op(events, "logged_out")
        for site in HSTS:
            self.assert_bad(token, site)
        self.assertNotIn(made["id"], self.states())
        self.assertEqual(self.states("--all")[made["id"]], "revoked")
        self.check_polling_blocks_no_login(token)

    def check_polling_blocks_no_login(self, revoked):
        fresh = self.create(HOSPITAL, "requester")["token"]
        with concurrent.futures.ThreadPoolExecutor(40) as pool:
            polls = [pool.submit(self.send, token, "GET me") for token in (revoked, "vigie_") * 20]
            self.assertEqual(self.send(fresh, "GET me")[0], 200)
            with self.assertRaisesRegex(Refused, "wrong_password"):
                Board(self.nodes.address("lyon")).ask("login", {"name": "inconnu", "password": PASSWORD})
        self.assertEqual({poll.result()[1]["code"] for poll in polls}, {"bad_token"})

    def test_a_departure_ends_tokens_and_sockets_at_every_board(self):
        token = self.create(LEAVER, "requester")["token"]
        sockets = [self.listen(token, "requester", site) for site in HSTS]
        for socket in sockets:
            self.wait_for_op(socket, "view")
        file = Path(self.nodes.path("shown.toml"))
        file.write_text(self.nodes.vigie("directory", "show"), "utf-8")
        self.nodes.vigie("directory", "retire", LEAVER)
        for site, socket in zip(HSTS, sockets):
            self.wait_for_op(socket, "logged_out")
            self.assert_bad(token, site)
        self.nodes.vigie("directory", "apply", str(file))
        self.assertIn("no difference", self.nodes.vigie("directory", "diff", str(file)))
        self.assert_bad(token)

    def test_a_token_has_one_role_and_expires(self):
        made = self.create(ADMINISTRATOR_AND_OBSERVER, "observer")
        token = made["token"]
        self.assertEqual(self.send(token, "GET me")[1]["roles"], ["observer"])
        for query in ("", "?role=administrator"):
            self.assertEqual(self.send(token, "POST commands/set_level" + query, {"level": 9})[0], 403)
        self.assertEqual(self.wait_for_op(self.listen(token, "administrator"), "lost")["code"],
                         "unauthorised")
        self.assertEqual(self.send(token, "PUT drafts/any", {"text": "x"})[0], 403)

        self.nodes.vigie("key", "confirm", ADMINISTRATOR_AND_OBSERVER, public_key(token), "--until", day(-1))
        self.assert_bad(token)
        self.assertEqual(self.states("--all")[made["id"]], "expired")

    def test_nothing_else_serves_as_a_token(self):
        unlimited = "vigie_" + "1" * 64
        key = self.nodes.ask("key", "confirm", HOSPITAL, public_key(unlimited))
        self.nodes.catch_up()
        for token in (unlimited, "vigie_", PASSWORD):
            status, reply = self.send(token, "GET me")
            self.assertEqual((status, reply["code"]), (401, "bad_token"), token)
        self.assertNotIn(key["id"], self.states("--all"))
        self.nodes.vigie("token", "revoke", str(key["id"]), code=65)

    def test_only_an_administrator_creates_one_and_only_with_a_role_and_a_date(self):
        before = self.states("--all")
        for role, until in (("reader", day(30)), ("node", day(30)), ("requester", day(-1)),
                            ("requester", day(800)), ("requester", "soon")):
            self.nodes.vigie("token", "create", HOSPITAL, "--role", role, "--until", until, code=65)
        self.nodes.vigie("token", "create", HOSPITAL, "--role", "requester", code=64)
        self.assertEqual(self.nodes.vigie("token", "create", HOSPITAL, "--role", "requester", "--until",
                                          day(30), config=self.nodes.person(HOSPITAL), code=77), "")
        self.assertEqual(self.states("--all"), before)
