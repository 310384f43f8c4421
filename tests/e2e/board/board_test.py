"""A web board beside real nodes, asked by programs: who may log in, what is answered, what it survives."""
import http.client
import json
import re
import resource
import shlex
import signal
import socket
import threading
import time
from datetime import date

import pytest

from federation import kill, wait_until
from federation.board import Board, Refused
from support.board.three_boards import FORM, PASSWORD, Web

pytestmark = pytest.mark.waits


class Boards(Web):
    @pytest.mark.short
    def test_an_exam_goes_its_way_through_five_boards(self):
        reader, event_stream = self.sit_down("bordeaux", "104")
        self.addCleanup(reader.do, "set_reader", mode="away")
        exam = self.ready()
        offer = event_stream.wait_for("ReadOffered", exam=exam)
        self.assertEqual(offer["card"]["sealed"]["patient"]["given"], "Éléonore")
        self.assertEqual(offer["card"]["sealed"]["context"], [{"code": "question", "text": FORM["question"]}])
        reader.do("accept_offer", exam=exam)
        row = reader.ask("exams/" + exam)
        self.assertIn("sign", row["allows"])
        self.assertEqual(row["sealed"]["patient"]["birth_date"], "19590403")
        reader.do("sign", exam=exam, text="Pas de saignement.\nÀ revoir.", critical="HSA")
        self.nodes.catch_up()
        hospital = self.at("lyon", "501")
        (report,) = hospital.ask("exams/" + exam)["reports"]
        self.assertEqual(report["text"], "Pas de saignement.\nÀ revoir.")
        hospital.do("ack_critical", exam=exam)
        with self.assertRaises(Refused) as refused:
            hospital.do("cancel", exam=exam, reason="trop tard")
        self.assertEqual(refused.exception.status, 409)

    def test_a_key_is_confirmed_once(self):
        board = Board(self.address("lyon"))
        name = {"name": "régulateur 3", "password": PASSWORD}
        enrolment = board.ask("enrol", name)
        with self.assertRaises(Refused) as refused:
            board.ask("login", name)
        self.assertEqual(refused.exception.code, "unconfirmed")
        self.assertEqual(refused.exception.body["command"], enrolment["command"])
        self.nodes.vigie(*shlex.split(enrolment["command"])[1:], "--until", f"{date.today().year + 3}-01-01")
        board.ask("login", name)
        self.assertEqual(board.ask("me")["roles"], ["regulator"])
        self.assertEqual(board.ask("enrol", name)["public"], enrolment["public"], "asked twice it is one key")
        with self.assertRaises(Refused) as refused:
            board.ask("enrol", {**name, "password": "une tout autre phrase"})
        self.assertEqual(refused.exception.code, "known")
        begun = time.monotonic()
        for _ in range(3):
            with self.assertRaises(Refused) as refused:
                Board(self.address("lyon")).ask("login", {**name, "password": "une autre phrase"})
            self.assertEqual(refused.exception.code, "wrong_password")
        Board(self.address("lyon")).ask("login", name)
        self.assertGreater(time.monotonic() - begun, 0.5 + 1 + 2)

    @pytest.mark.short
    def test_a_name_is_no_command(self):
        board = Board(self.address("lyon"))
        enrolment = board.ask("enrol", {"name": "Dr D'ALMEIDA; echo x", "password": PASSWORD})
        words = shlex.split(enrolment["command"])
        self.assertEqual(words[:4], ["vigie", "key", "confirm", "Dr D'ALMEIDA; echo x"])
        self.assertEqual(words[4:], [f'public = "{enrolment["public"]}"'])

    @pytest.mark.short
    def test_a_reader_without_a_socket_is_out_of_contact(self):
        reader, event_stream = self.sit_down("marseille", "108")
        event_stream.close()
        wait_until("lost contact", lambda: not reader.ask("reader")["is_in_contact"], 20)
        self.assertEqual(reader.ask("reader")["mode"], "free")
        reader.ask("reader", method="DELETE")
        self.nodes.catch_up()
        there = self.at("lyon", "401").ask("readers")["readers"]
        self.assertNotIn("lecteur abdomen Marseille", [row["reader"] for row in there])

    def test_a_logout_leaves_the_session_at_another_board_alone(self):
        left, event_stream = self.sit_down("lyon", "106")
        event_stream.close()
        wait_until("lost contact", lambda: not left.ask("reader")["is_in_contact"], 20)
        reader, _ = self.sit_down("bordeaux", "106")
        self.addCleanup(reader.do, "set_reader", mode="away")
        self.nodes.catch_up()
        left.ask("logout", {})
        with self.assertRaises(Refused) as refused:
            self.at("lyon", "106").ask("reader", method="DELETE")
        self.assertEqual((refused.exception.status, reader.ask("reader")["mode"]), (409, "free"))

    @pytest.mark.short
    def test_only_the_boards_own_pages_ask(self):
        host = self.address("lyon").removeprefix("http://")
        cookie = "; ".join(f"{c.name}={c.value}" for c in self.at("lyon", "201").jar)

        def status(origin, method="POST", path="/api/v1/commands/claim"):
            connection = http.client.HTTPConnection(host, timeout=10)
            self.addCleanup(connection.close)
            connection.request(method, path, "{}", {"Cookie": cookie, "Origin": origin})
            return connection.getresponse()
        self.assertEqual(json.load(status("http://elsewhere"))["code"], "foreign_origin")
        self.assertNotEqual(json.load(status("http://" + host))["code"], "foreign_origin")
        page = status("", "GET", "/")
        self.assertIn("script-src 'self'", page.getheader("Content-Security-Policy"))
        answer = Board(self.address("lyon")).opener.open
        with self.assertRaises(Exception):
            answer(self.address("lyon") + "/../people", timeout=5)
        flags = next(iter(self.at("lyon", "201").jar))
        self.assertTrue(flags.has_nonstandard_attr("HttpOnly"))

    def test_what_is_too_long_is_refused_before_its_end(self):
        host, port = self.address("lyon").removeprefix("http://").split(":")
        before = self.resident_mb("lyon")
        megabyte = b"x" * 2**20
        body = b"POST /api/v1/login HTTP/1.1\r\nHost: x\r\nContent-Length: 104857600\r\n\r\n"
        for head, code in ((body, b" 413 "), (b"GET / HTTP/1.1\r\nHost: x\r\nX: ", b" 431 ")):
            with socket.create_connection((host, int(port)), 60) as stream:
                stream.sendall(head)
                with self.assertRaises(ConnectionError):
                    for _ in range(100):
                        stream.sendall(megabyte)
                self.assertIn(code, stream.recv(100))  # Linux keeps what arrived before the reset
        self.assertLess(self.resident_mb("lyon"), before + 20)

    def test_a_browser_that_reads_nothing_holds_up_nobody(self):
        idle = self.at("lyon", "401")
        host, port = self.address("lyon").removeprefix("http://").split(":")
        cookie = "; ".join(f"{c.name}={c.value}" for c in idle.jar)
        with socket.create_connection((host, int(port)), 10) as stream:
            stream.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
            stream.sendall((f"GET /api/v1/events?role=duty_head HTTP/1.1\r\nHost: {host}:{port}\r\n"
                            f"Cookie: {cookie}\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                            "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"
                            "\r\n").encode())
            other = self.at("lyon", "405").listen("duty_head")
            self.addCleanup(other.close)
            other_stream = self.at("lyon", "201")
            exam = self.at("lyon", "501").ask("requests", {**FORM, "id": "idle"})["exam"]
            for i in range(50):
                other_stream.do("set_urgency", exam=exam, urgency=f"p{i % 3}", reason="x" * 100)
            other.wait_for("UrgencySet", exam=exam, urgency="p1")
        self.assertLess(self.resident_mb("lyon"), 160)

    def connect(self, site):
        host, port = self.address(site).removeprefix("http://").split(":")
        return self.enterContext(socket.create_connection((host, int(port)), 60))

    def test_a_leaking_pool_loses_its_oldest_connections_and_locks_nobody_out(self):
        limits = resource.getrlimit(resource.RLIMIT_NOFILE)
        self.addCleanup(resource.setrlimit, resource.RLIMIT_NOFILE, limits)
        resource.setrlimit(resource.RLIMIT_NOFILE, (limits[1], limits[1]))
        head = self.at("lyon", "401")
        event_stream = head.listen("duty_head")
        self.addCleanup(event_stream.close)
        leaked = [self.connect("lyon") for _ in range(1100)]
        exam = self.at("lyon", "501").ask("requests", {**FORM, "id": "leak"})["exam"]
        event_stream.wait_for("RequestSubmitted", exam=exam)
        self.assertEqual(leaked[0].recv(1), b"")
        self.assertEqual(self.nodes.log("board-lyon").count("address=127.0.0.1 limit=connections"), 1)

    def test_a_sender_with_too_many_queries_can_still_send_commands_and_slows_nobody_else(self):
        hospital = self.at("lyon", "502")
        cookie = "; ".join(f"{c.name}={c.value}" for c in hospital.jar)
        searches = [self.connect("lyon") for _ in range(128)]
        for stream in searches:  # each is in progress while the board waits for its body
            stream.sendall((f"POST /api/v1/search HTTP/1.1\r\nHost: x\r\nCookie: {cookie}\r\n"
                            "Content-Length: 2\r\nExpect: 100-continue\r\n\r\n").encode())
            self.assertIn(b" 100 ", stream.recv(1000))
        with self.assertRaises(Refused) as refused:
            hospital.ask("exams")
        self.assertEqual((refused.exception.status, refused.exception.code), (503, "busy"))
        own = {key: value for key, value in FORM.items() if key != "establishment"}
        exam = hospital.ask("requests", {**own, "id": "busy"})["exam"]
        self.assertEqual(self.at("lyon", "201").ask("exams/" + exam)["exam"], exam)
        key = re.search(r"sender_slowed .*person=502 key=(\d+) .*limit=queries",
                        self.nodes.log("board-lyon"))[1]
        wait_until("the key in the incidents", lambda: f"key {key} (" in self.nodes.vigie("incidents"))
        self.assertRegex("".join(self.nodes.http(site, "/metrics") for site in self.nodes.sites),
                         rf'vigie_client_slowed_total{{.*key="{key}"')
        for stream in searches:
            stream.sendall(b"{}")
        for stream in searches:
            self.assertIn(b"HTTP/1.1 200 ", stream.recv(1000))
        hospital.ask("exams")

    def test_a_reader_goes_on_when_the_node_dies(self):
        reader, event_stream = self.sit_down("bordeaux", "105")
        self.addCleanup(reader.do, "set_reader", mode="away")
        exam = self.ready(region="abdomen_pelvis", id="node dies")
        site = "bordeaux"
        offer = event_stream.wait_for("ReadOffered", exam=exam)
        reader.do("accept_offer", exam=exam, epoch=offer["epoch"])
        kill(self.nodes.running.pop(site))
        self.addCleanup(self.nodes.start, site)
        self.assertEqual(reader.do("sign", exam=exam, text="Sans particularité.")["code"], "ok")
        self.assertIn(reader.ask("exams/" + exam)["state"], ("VALIDATED", "DELIVERED"))

    @pytest.mark.short
    def test_a_draft_outlives_its_board(self):
        reader = self.at("marseille", "107")
        text = "TECHNIQUE :\n" + "é" * 100_000
        reader.ask("drafts/MRS-0018", {"text": text}, "PUT")
        kill(self.nodes.running.pop("board-marseille"))
        self.login_links["marseille"] = self.serve("marseille")
        self.assertEqual(reader.ask("drafts/MRS-0018")["content"]["text"], text, "so does the login")
        again = self.at("marseille", "107")
        self.assertEqual(again.ask("drafts/MRS-0018")["content"]["text"], text)
        self.assertIsNone(self.at("marseille", "108").ask("drafts/MRS-0018")["content"])
        again.ask("drafts/MRS-0018", method="DELETE")
        self.assertEqual(again.ask("drafts")["drafts"], [])

    def test_when_nodes_are_slow_a_link_that_lay_unused_waits(self):
        wait_until("unused seats to be put to rest each second",
                   lambda: time.monotonic() - self.served > 16)
        for site in self.nodes.sites:
            node = self.nodes.running[site]
            node.send_signal(signal.SIGSTOP)
            threading.Timer(1.3, node.send_signal, [signal.SIGCONT]).start()
        self.assertEqual(self.at("bordeaux", "202").ask("me")["roles"], ["regulator"])


class Outage(Web):
    def test_a_report_is_read_back_without_a_majority_and_without_a_node(self):
        exam = self.ready(side="left")
        self.nodes.catch_up()
        reader = self.at("marseille", "109")

        def warnings():
            route = f"exams/{exam}/read-back"  # the exam is not this reader's
            return reader.ask(route, {"text": "Hématome frontal droit."}, reason="avis")["warnings"]
        kill(self.nodes.running.pop("lyon"), self.nodes.running.pop("bordeaux"))
        wait_until("no leader", lambda: not reader.ask("status")["has_leader"], 60)
        self.assertEqual(warnings(), ["opposite_side"])
        kill(self.nodes.running.pop("marseille"))
        self.assertEqual(warnings(), ["opposite_side"])
        self.assertEqual(reader.ask(f"drafts/{exam}?revision=0", {"text": "x"}, "PUT")["code"], "ok")
