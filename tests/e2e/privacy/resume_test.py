"""A login at real boards: it survives restarts and moves, and so do its lock and its end."""
import contextlib
import http.client
import itertools
import json
import os
import re
import shutil
import signal
import sys
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
import websocket

from chaos import shim
from federation import kill, wait_until
from federation.board import record
from federation.wide_area import WideArea
from support.board.login_rig import PASSWORD, TIMEOUT, Centres
from support.case import EndToEnd
from support.programs import ROOT

SITES = LYON, BORDEAUX, MARSEILLE = "lyon", "bordeaux", "marseille"
RELEASED = ROOT / "tests/released/board-fe8b4ad8"
RELEASED_READER, RECOVERY_CODE = 101, "d848-79dc-fbed-1b46"
READER, REGULATOR, AUDITOR, HOSPITAL = 102, 201, 408, 501
Json = dict[str, Any]


@dataclass
class Client:
    """With `origin`, the page of another board; otherwise a client that keeps only the cookie."""
    address: str
    origin: str = ""
    headers: dict[str, str] = field(default_factory=dict)

    def send(self, method: str, target: str, body: Json | None = None) -> tuple[Any, bytes]:
        headers = {**self.headers, **({"Origin": self.origin} if self.origin else {})}
        connection = http.client.HTTPConnection(self.address.removeprefix("http://"), timeout=TIMEOUT)
        with contextlib.closing(connection):
            connection.request(method, target, None if body is None else json.dumps(body), headers)
            reply = connection.getresponse()
            if cookie := reply.getheader("Set-Cookie"):
                self.headers["Cookie"] = cookie.split(";")[0]
            return reply, reply.read()

    def ask(self, path: str, body: Json | None = None) -> Json:
        method = "GET" if body is None else "POST"
        reply, content = self.send(method, "/api/v1/" + path, body)
        answer: Json = record(method, path, reply.status, content)
        if self.origin and "login" in answer:
            self.headers["X-Vigie-Login"] = answer["login"]
        return answer

    def state(self, path: str = "me", body: Json | None = None) -> str:
        """Returns "ok", "locked", or the cause of the refusal."""
        answer = self.ask(path, body)
        return "locked" if answer.get("locked") else str(answer.get("why", answer.get("code", "ok")))

    def resume(self, ticket: str) -> str:
        return self.state("resume", {"ticket": ticket})

    def ticket(self) -> str:
        return str(self.ask("me")["ticket"])

    def becomes(self, state: str) -> None:
        wait_until(f"{state} at {self.address}", lambda: self.state() == state, TIMEOUT)

    def socket(self, role: str = "regulator") -> Any:
        secret = self.headers.get("X-Vigie-Login")
        return contextlib.closing(websocket.create_connection(
            f"ws{self.address[4:]}/api/v1/events?role={role}", TIMEOUT, origin=self.origin or self.address,
            cookie=self.headers.get("Cookie"), subprotocols=["vigie", "login." + secret] if secret else None))

    def heartbeat(self) -> Json:
        with self.socket() as socket:
            return beat(socket)


def receive(socket: Any, op: str) -> Json:
    while (message := record("GET", "events", 101, socket.recv().encode()))["op"] != op:
        assert message["op"] not in ("lost", "logged_out"), message
    return dict(message)


def beat(socket: Any) -> Json:
    socket.send(json.dumps({"op": "beat", "mark": 1}))
    return receive(socket, "beat")


class Resume(EndToEnd):
    nodes: Centres
    network: WideArea
    clocks: dict[str, shim.Levers]

    @classmethod
    def setUpClass(cls) -> None:
        cls.nodes = Centres(*SITES)
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.set_rules(second_factor=False)
        cls.network = WideArea(lambda _one, _other: 0)
        cls.addClassCleanup(cls.network.close)
        for site, peer in itertools.permutations(SITES, 2):
            port = cls.nodes.port(peer, "peer_listen")
            relay = cls.network.relay(site, peer, port)
            cls.nodes.edit(cls.nodes.settings(site), (f':{port}"', f':{relay}"'))
        library = shim.compile_shim(cls.nodes.folder)
        cls.clocks = {site: shim.Levers(library, cls.nodes.path(site + ".levers")) for site in SITES}
        shutil.copytree(RELEASED, cls.nodes.path(LYON, "board"), copy_function=shutil.copy,
                        dirs_exist_ok=True)
        for draft in Path(cls.nodes.path(LYON, "board")).glob("drafts/*/*"):
            os.utime(draft, (time.time(),) * 2)  # drafts expire, and the kernel ignores a moved clock
        cls.nodes.start()
        for site in SITES:
            cls.restart(site)
        cls.enrol(REGULATOR)

    @classmethod
    def kill(cls, *names: str) -> None:
        kill(*(cls.nodes.running.pop(name) for name in names if name in cls.nodes.running))

    @classmethod
    def restart(cls, site: str) -> None:
        cls.kill("board-" + site)
        with mock.patch.dict(cls.nodes.variables, cls.clocks[site].environment()):
            cls.nodes.start_board(site, [HOSPITAL] if site != MARSEILLE else [])

    @classmethod
    def enrol(cls, person: int) -> None:
        cls.nodes.enrol(person)
        cls.nodes.catch_up()

    def at(self, site: str) -> Client:
        """A page of Lyon's board."""
        return Client(self.nodes.address(site), "" if site == LYON else self.nodes.address(LYON))

    def log_in(self, person: int = REGULATOR, site: str = LYON) -> tuple[Client, str]:
        self.resumes_at(site)
        client = self.at(site)
        self.assertEqual(client.state("login", self.nodes.account(person)), "ok")
        return client, client.ticket()

    def resumes_at(self, site: str) -> None:
        """Waits until the board has read the room afresh."""
        self.nodes.catch_up()
        wait_until(site, lambda: self.at(site).resume("") == "bad_ticket", TIMEOUT)

    def moved(self, ticket: str, site: str = BORDEAUX, state: str = "ok") -> Client:
        client = self.at(site)
        self.assertEqual(client.resume(ticket), state, site)
        return client

    def check_everywhere(self, ticket: str, state: str) -> None:
        self.nodes.catch_up()
        for site in SITES:
            self.moved(ticket, site, state)

    @contextlib.contextmanager
    def clock_ahead(self, site: str, minutes: float) -> Iterator[None]:
        self.clocks[site].set("wall_offset_ms", int(minutes * 60_000))
        try:
            yield
        finally:
            self.clocks[site].set("wall_offset_ms", 0)

    @contextlib.contextmanager
    def frozen(self, name: str) -> Iterator[None]:
        self.nodes.running[name].send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self.nodes.running[name].send_signal(signal.SIGCONT)

    @pytest.mark.short
    def test_a_login_survives_restarts_and_moves_and_leaves_no_secret_behind(self) -> None:
        home, ticket = self.log_in()
        self.assertEqual(home.ask("me")["boards"],
                         [{"site": site, "url": self.nodes.address(site)} for site in SITES[1:]])
        away = self.moved(ticket)
        self.assertEqual(self.moved(away.heartbeat()["ticket"]).headers, away.headers)
        for site in SITES:
            self.restart(site)
        self.assertFalse(home.heartbeat()["locked"])
        self.assertEqual(away.ask("me")["draft_key"], home.ask("me")["draft_key"])
        self.assertEqual(self.moved(away.ticket(), LYON).state(), "ok")
        for note in ("note=resume", "note=restart"):
            wait_until(note, lambda text=note: re.search(f"{REGULATOR}.*{text}", self.nodes.vigie(
                "audit", "list", "--format", "csv", code=None, config=self.nodes.person(AUDITOR))), TIMEOUT)
        folder = Path(self.nodes.folder)
        stored = b"".join(bytes(file) + file.read_bytes()
                          for pattern in ("board-*.log", "*/board/logins/*") for file in folder.glob(pattern))
        for secret in (ticket[65:129], away.headers["X-Vigie-Login"], home.headers["Cookie"][-64:]):
            self.assertNotIn(secret.encode(), stored)

    def test_a_released_account_passes_its_second_factor_once(self) -> None:
        key = json.loads(next(RELEASED.glob("people/*")).read_bytes())["public"]
        self.nodes.vigie("key", "confirm", str(RELEASED_READER), f'public = "{key}"', patience=TIMEOUT)
        self.resumes_at(BORDEAUX)
        page, account = self.at(BORDEAUX), self.nodes.account(RELEASED_READER)
        self.assertNotIn("ticket", page.ask("login", account))
        self.assertEqual(page.state(), "second_factor")
        self.assertRaises(websocket.WebSocketBadStatusException, page.socket, "reader")
        self.restart(BORDEAUX)
        self.assertEqual(page.state(), "log_in")
        self.assertEqual(page.state("login", {**account, "code": RECOVERY_CODE}), "ok")
        home = self.moved(page.ticket(), LYON)
        self.assertEqual(home.ask("drafts/LYS-7K2Q")["content"], {"text": "Pas de saignement."})
        self.assertEqual(home.ask("phrases")["phrases"][0]["text"], "Rien à signaler.")

    def test_a_login_link_moves_and_ends_the_previous_person_s_login(self) -> None:
        home, previous = self.log_in()
        self.restart(LYON)
        home.send("GET", re.findall(r"/enter/\w+", self.nodes.log("board-lyon"))[0])
        self.check_everywhere(previous, "logout")
        self.restart(LYON)
        self.assertEqual(self.moved(home.ticket()).ask("me")["person"], str(HOSPITAL))
        self.moved(home.ticket(), MARSEILLE, "bad_ticket")

    def test_of_two_people_on_one_browser_the_later_stays(self) -> None:
        self.enrol(204)
        (home, first), (_, second) = self.log_in(), self.log_in()
        _, later = self.log_in(204, BORDEAUX)
        self.assertEqual((home.resume(later), home.resume(second)), ("ok", "other_person"))
        self.assertEqual(home.ask("me")["person"], "204")
        for ticket in (first, second):
            self.check_everywhere(ticket, "logout")

    def test_a_logout_holds_everywhere_also_at_a_board_that_was_dead(self) -> None:
        (home, ticket), (other_browser, _) = self.log_in(), self.log_in()
        away, polled = self.moved(ticket), self.moved(ticket, MARSEILLE)
        self.kill("board-lyon")
        self.assertEqual(away.state("logout", {}), "ok")
        self.kill("board-bordeaux")
        polled.becomes("logout")
        for site in SITES:
            self.restart(site)
        self.assertEqual((home.state(), away.state(), other_browser.state()), ("logout", "log_in", "ok"))
        self.check_everywhere(ticket, "logout")

    def test_a_lock_holds_everywhere_until_the_password_is_entered_anywhere(self) -> None:
        home, ticket = self.log_in()
        away = self.moved(ticket)
        with self.clock_ahead(LYON, 5):
            home.ask("lock", {})
        away.becomes("locked")
        self.restart(LYON)
        self.assertEqual(home.state(), "locked")
        self.check_everywhere(ticket, "locked")
        self.assertEqual(away.state("unlock", {"password": "wrong"}), "wrong_password")
        self.assertEqual(away.state("unlock", {"password": PASSWORD}), "ok")
        self.moved(ticket, MARSEILLE, "locked")
        self.restart(BORDEAUX)
        ticket = away.ticket()
        self.assertEqual((home.resume(ticket), home.state()), ("ok", "ok"))
        away.ask("lock", {})
        self.check_everywhere(ticket, "locked")

    def test_an_idle_board_locks_its_copy_but_not_the_login_in_use(self) -> None:
        home, ticket = self.log_in()
        polled = self.at(BORDEAUX)
        with self.clock_ahead(BORDEAUX, 29.95):
            polled.resume(ticket)
            polled.becomes("locked")
            self.assertEqual(polled.resume(ticket), "locked")
            self.restart(BORDEAUX)
        self.moved(self.idle_ticket(ticket), MARSEILLE, "locked")
        self.resumes_at(LYON)
        self.assertEqual((polled.resume(home.ticket()), polled.state()), ("ok", "ok"))

    def idle_ticket(self, ticket: str) -> str:
        with self.clock_ahead(BORDEAUX, 31):
            idle = self.moved(ticket, BORDEAUX, "locked")
        return str(idle.heartbeat()["ticket"])

    def test_neither_a_move_nor_a_restart_extends_a_login(self) -> None:
        home, ticket = self.log_in()
        with self.clock_ahead(LYON, 31):
            self.restart(LYON)
            self.assertEqual(home.state(), "locked")
        with self.clock_ahead(LYON, 14 * 60):
            self.restart(LYON)
            self.assertEqual(home.ask("me")["code"], "log_in")
            self.moved(self.moved(ticket).ticket(), LYON, "expired")
        with self.clock_ahead(MARSEILLE, 14 * 60 - 0.2):
            late = self.at(MARSEILLE)
            if late.resume(ticket) != "expired":
                late.becomes("expired")

    def test_a_new_password_and_a_revocation_end_tickets(self) -> None:
        self.enrol(202)
        home, old = self.log_in(202)
        away = self.moved(old)
        change = {"password": PASSWORD, "new_password": "brume citron marteau horizon"}
        self.assertEqual(home.state("password", change), "ok")
        away.becomes("credentials_changed")
        self.check_everywhere(old, "credentials_changed")
        self.restart(LYON)
        new = home.ticket()
        again = self.moved(new)
        self.assertEqual(away.state(), "credentials_changed")
        self.kill("board-lyon")
        self.nodes.vigie("directory", "retire", "202", patience=TIMEOUT)
        again.becomes("key_revoked")
        self.restart(LYON)
        self.assertEqual(home.state(), "key_revoked")
        self.check_everywhere(new, "key_revoked")

    def test_only_listed_origins_get_in_and_never_by_cookie(self) -> None:
        home, ticket = self.log_in()
        away = self.moved(ticket)
        for origin in ("https://elsewhere.example", "null", home.address + "0"):
            foreign = Client(away.address, origin, dict(away.headers))
            self.assertEqual((foreign.resume(ticket), foreign.state()), ("foreign_origin", "log_in"))
            self.assertRaises(websocket.WebSocketBadStatusException, foreign.socket)
            for method in ("OPTIONS", "GET"):
                self.assertNotIn("Access-Control", str(foreign.send(method, "/api/v1/me")[0].headers))
        by_cookie = Client(home.address, away.address, dict(home.headers))
        self.assertEqual(by_cookie.state(), "log_in")
        self.assertRaises(websocket.WebSocketBadStatusException, by_cookie.socket)
        self.assertNotIn("Cookie", away.headers)
        for status, request in ((200, ("GET", "/readyz", None)), (200, ("OPTIONS", "/api/v1/me", None)),
                                (413, ("POST", "/api/v1/lock", {"x": "x" * 20_000}))):
            reply, _ = away.send(*request)
            self.assertEqual((reply.status, reply.headers["Access-Control-Allow-Origin"]),
                             (status, home.address))
            self.assertNotIn("Access-Control-Allow-Credentials", reply.headers)
        self.assertIn(f" {away.address} ws{away.address[4:]}",
                      home.send("GET", "/")[0].headers["Content-Security-Policy"])

    def test_a_board_s_new_key_is_used_at_renewal_and_its_revoked_one_refused(self) -> None:
        (away, issued), (home, before) = self.log_in(site=MARSEILLE), self.log_in()
        file = self.nodes.path(MARSEILLE, self.nodes.toml(MARSEILLE, "board.toml")["key_file"])
        old = self.nodes.ask("key", "show", file)["public"]
        os.remove(file)
        new = self.nodes.vigie("key", "new", file, config=None).splitlines()[0]
        self.nodes.vigie("key", "confirm", "board marseille", new, patience=TIMEOUT)
        self.nodes.vigie("key", "revoke", f'public = "{old}"', patience=TIMEOUT)
        self.restart(MARSEILLE)
        self.check_everywhere(issued, "bad_ticket")
        self.moved(before, MARSEILLE, "bad_ticket")
        for client in (home, away):
            self.check_everywhere(client.heartbeat()["ticket"], "ok")

    def test_without_a_quorum_logins_move_and_their_marks_follow_later(self) -> None:
        (_, ticket), (other, second) = self.log_in(), self.log_in(site=BORDEAUX)
        self.kill(LYON, MARSEILLE, "board-lyon")
        self.restart(BORDEAUX)
        away = self.moved(ticket)
        polled = self.moved(ticket, MARSEILLE)
        away.ask("seen", {"marks": ["00000000000000ab"]})
        away.ask("lock", {})
        self.assertEqual(polled.resume(away.heartbeat()["ticket"]), "locked")
        away.ask("logout", {})
        self.kill(BORDEAUX)
        self.restart(BORDEAUX)
        self.moved(second, BORDEAUX, "unreachable")
        self.assertEqual((other.state(), other.state("logout", {})), ("unreachable", "ok"))
        self.nodes.start()
        self.restart(LYON)
        for ended in (ticket, second):
            wait_until("the logout", lambda text=ended: self.at(LYON).resume(text) == "logout", TIMEOUT)
        home, _ = self.log_in()
        wait_until("the mark", lambda: home.ask("seen")["marks"] == ["00000000000000ab"], TIMEOUT)

    def test_a_board_whose_node_is_cut_off_reads_the_marks_at_another(self) -> None:
        self.restart(LYON)
        self.restart(MARSEILLE)
        home, ticket = self.log_in()
        for peer in (LYON, BORDEAUX):
            self.network.block(MARSEILLE, peer)
            self.network.block(peer, MARSEILLE)
        self.addCleanup(self.network.heal)
        away = self.moved(ticket, MARSEILLE)
        home.ask("logout", {})
        away.becomes("logout")

    def test_a_board_whose_node_is_silent_resumes(self) -> None:
        _, ticket = self.log_in()
        self.restart(BORDEAUX)
        self.resumes_at(BORDEAUX)
        with self.frozen(BORDEAUX):
            start = time.monotonic()
            self.moved(ticket)
            print(f"resumed in {time.monotonic() - start:.1f} s", file=sys.stderr)
        wait_until("service", lambda: all(map(self.nodes.is_ready, SITES)), TIMEOUT)

    def test_a_board_that_thaws_leaves_the_reader_s_new_session_alone(self) -> None:
        self.enrol(READER)
        home, ticket = self.log_in(READER)
        away = self.moved(ticket)
        with contextlib.ExitStack() as stack:
            receive(left := stack.enter_context(home.socket("reader")), "attached")
            with self.frozen("board-lyon"):
                left.shutdown()
                receive(socket := stack.enter_context(away.socket("reader")), "attached")
                self.assertEqual(away.state("commands/set_reader?role=reader", {"mode": "free"}), "ok")
            self.resumes_at(LYON)
            with self.frozen("board-lyon"):
                late = http.client.HTTPConnection(home.address.removeprefix("http://"))
                late.request("POST", "/api/v1/commands/set_reader?role=reader", '{"mode": "away"}',
                             {**home.headers, "Origin": home.address})
                late.close()
            for site in (LYON, MARSEILLE, LYON):
                self.moved(beat(socket)["ticket"], site).ask("reader")
                self.nodes.catch_up()
            self.assertEqual(away.ask("reader")["mode"], "free")
            beat(socket)
