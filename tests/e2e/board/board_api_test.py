"""Every route and query parameter of the board's API, and every example in its guide. Each reply and each
message of a WebSocket is validated against the OpenAPI document (see EndToEnd).

Each class has its own node and board. A run of all tests fails if they left out a route or a parameter.
VIGIE_BOARD names another vigie-board to test, such as one built with AddressSanitizer.
"""
import base64
import collections
import concurrent.futures
import itertools
import json
import os
import re
import shlex
import shutil
import socket
import subprocess
import sys
import time
import unittest
import urllib.error
import urllib.parse
import urllib.request

import pytest

from federation import stop, wait_until
from federation.board import Board, record, totp_code
from support.case import EndToEnd, description
from support.nodes import Nodes
from support.programs import ROOT

README, GUIDE = ((ROOT / "nodes/board" / name).read_text("utf-8") for name in ("README.md", "api/README.md"))
RELEASED = ROOT / "tests/released/board-cd5ae5e"
PASSWORD = "une phrase assez longue"
RELEASED_PASSWORD = "password of the released sample"
TIMEOUT = 90  # seconds
READER, OTHER_READER, REGULATOR, TECHNOLOGIST = "101", "103", "201", "301"
DUTY_HEAD, SUPPORT, AGENCY, HOSPITAL, OTHER_HOSPITAL = "401", "402", "407", "501", "502"
ADMINISTRATOR, AUDITOR = "403", "408"
FORM = {"establishment": "ch-gap", "modality": "CT", "region": "head", "procedure": "TDM crâne",
        "patient": {"name": "ROUSSEL", "given": "Anaïs", "birth_date": "1961-08-12", "sex": "F"},
        "question": "Céphalée brutale", "phone": "04 92 00 00 00"}
RTF = r"{\rtf1\ansi Pas de saignement.\par}"
Reply = collections.namedtuple("Reply", "status json headers")


class Api(EndToEnd):
    exercised = set()  # (method, path, query parameter or None)
    succeeded = set()  # (method, path)
    started = set()  # test ids
    ids = itertools.count()

    @classmethod
    def setUpClass(cls):
        cls.nodes = Nodes("lyon")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.start()
        shutil.copytree(RELEASED, cls.nodes.path("lyon", "board"), dirs_exist_ok=True)
        cls.board = cls.nodes.start_board(people=cls.nodes.people())
        cls.address = cls.board.address
        Api.description = description()

    @classmethod
    def tearDownClass(cls):
        cls().stop_board()

    def stop_board(self):
        (code,) = stop(self.nodes.running.pop(self.board.name), seconds=TIMEOUT)
        self.assertEqual((code, self.sanitiser_report()), (0, ""))

    def sanitiser_report(self):
        found = re.search(r"(?s)(ERROR: \w+Sanitizer|runtime error).*", self.nodes.log(self.board.name))
        return found[0] if found else ""

    def setUp(self):
        self.started.add(self.id())

    def tearDown(self):
        self.assertNotIn("route_not_described", self.nodes.log(self.board.name))
        self.assertEqual(self.sanitiser_report(), "")

    def at(self, person):
        return self.board.log_in(person)

    def note(self, method, target, has_run=True):
        """A request that was stopped before its route has exercised only the parameter `as`."""
        path, _, query = target.partition("?")
        path = self.description.pattern_of(path)
        for parameter in (None, *urllib.parse.parse_qs(query)):
            if has_run or parameter == "as":
                self.exercised.add((method, path, parameter))

    def send(self, browser, request, body=None, headers=None):
        """Sends "METHOD path". Any reply must be as described, uncached and no server error."""
        method, target = request.split(" ")
        data = None if body is None else json.dumps(body).encode()
        headers = {"Accept-Language": "en", **(headers or {})}
        try:
            answer = browser.opener.open(urllib.request.Request(
                f"{self.address}/api/v1/{target}", data, headers, method=method), timeout=TIMEOUT)
        except urllib.error.HTTPError as error:
            answer = error
        with answer:
            content = record(method, target, answer.status, answer.read(), answer.headers.get_content_type())
        reply = Reply(answer.status, content, answer.headers)
        if reply.status == 200:
            self.succeeded.add((method, self.description.pattern_of(target)))
        self.note(method, target, has_run=reply.status != 401)
        self.assertLess(reply.status, 500, (request, reply.json))
        self.assertEqual(reply.headers["Cache-Control"], "no-store", request)
        return reply

    def final_status(self, browser, request):
        """Repeats a GET while its reply says `computing`: the board queues only a few capacity studies."""
        def status():
            reply = self.send(browser, request)
            is_computing = isinstance(reply.json, dict) and reply.json.get("state") == "computing"
            return None if is_computing else reply.status
        return wait_until(request, status, TIMEOUT)

    def ok(self, browser, request, body=None, headers=None):
        reply = self.send(browser, request, body, headers)
        self.assertEqual(reply.status, 200, (request, reply.json))
        return reply.json

    def refused(self, status, code, *request):
        reply = self.send(*request)
        self.assertEqual((reply.status, reply.json.get("code")), (status, code), (request[1], reply.json))
        return reply.json

    def do(self, browser, command, **fields):
        return self.ok(browser, "POST commands/" + command, fields)

    def listen(self, browser, role, query=""):
        self.note("GET", f"events?role={role}{query}")
        event_stream = browser.listen(role, query)
        self.addCleanup(event_stream.close)
        return event_stream

    def first(self, event_stream, *ops):
        return wait_until(f"one of {ops}", lambda: next(
            (message for message in list(event_stream.received) if message["op"] in ops), None), TIMEOUT)

    def request(self, hospital, **more):
        form = {**FORM, "id": str(next(self.ids)), **more}
        return self.ok(hospital, "POST requests?role=requester", form)["exam"]

    def request_many(self, count):
        hospital = self.at(HOSPITAL)
        for i in range(count):
            self.request(hospital, urgency=f"p{3 - i % 3}", side=("left", "right", "")[i % 3])

    def protocol(self, exam):
        regulator = self.at(REGULATOR)
        self.do(regulator, "claim", exam=exam)
        self.do(regulator, "accept", exam=exam, relevance="yes", protocol="CRANE-TDM v2", urgency="p1")

    def take(self, person, exam):
        """Has the reader accept the exam, which must be the only one that is ready. Returns their card."""
        reader = self.at(person)
        event_stream = self.listen(reader, "reader")
        self.do(reader, "set_reader", mode="free")
        card = event_stream.wait_for("ReadOffered", TIMEOUT, exam=exam)["card"]
        self.do(reader, "accept_offer", exam=exam)
        return card

    def account(self, name):
        login = {"name": name, "password": PASSWORD}
        command = self.ok(Board(self.address), "POST enrol", login)["command"]
        self.nodes.vigie(*shlex.split(command)[1:], patience=TIMEOUT)
        return login

    def check_pages(self, browser, query, size):
        """The pages of a list add up to it. Returns the whole list."""
        whole = self.ok(browser, f"GET exams?{query}")
        paged = []
        for page in range(1, whole["total"] // size + 3):
            reply = self.ok(browser, f"GET exams?{query}&size={size}&page={page}")
            self.assertLessEqual(len(reply["exams"]), size)
            for key in ("total", "complete", "matching", "counts"):
                self.assertEqual(reply[key], whole[key], key)
            paged += [row["exam"] for row in reply["exams"]]
        self.assertEqual(paged, [row["exam"] for row in whole["exams"]], query)
        self.assertEqual(len(paged), whole["total"])
        return whole

    def described(self):
        """What openapi.json lists, in the form of `exercised`."""
        return [(method, path, parameter) for (method, path), operation in self.description.operations.items()
                for parameter in (None, *(p["name"] for p in operation["parameters"] if p["in"] == "query"))]


class GrowingRoom(Api):
    def check_queries(self, count):
        """Every query, for people with each kind of sight, in a room of `count` new requests."""
        for person in (HOSPITAL, DUTY_HEAD, SUPPORT):
            browser = self.at(person)
            for of in ("", "open", "REQUESTED", "ch-gap"):
                whole = self.check_pages(browser, f"of={of}", 20)
                self.assertEqual((whole["total"], whole["matching"], whole["complete"]), (count, count, True))
                self.assertEqual(sum(sum(states.values()) for states in whole["counts"].values()), count)
                urgencies = [row["urgency"] for row in whole["exams"]]
                self.assertEqual(urgencies, sorted(urgencies))
            for of in ("late", "tasks", "mine", "left", "p1", "LYS-0018"):
                self.check_pages(browser, f"of={of}&sort=-received_at", 20)
        self.assertEqual(self.check_pages(self.at(OTHER_HOSPITAL), "of=open", 2)["total"], 0)
        head = self.at(DUTY_HEAD)
        for query in ("me", "directory", "directory?of=screens", "labels", "status", "readers",
                      "readers?of=101", "roster", "roster?of=3", "incidents", "figures", "figures?of=paca",
                      "kept", "drafts"):
            self.ok(head, "GET " + query)
            self.send(self.at(AGENCY), "GET " + query)

    def test_lists_of_no_exam_one_page_and_many_pages(self):
        self.check_queries(0)
        for request in ("GET exams/LYS-7K2Q", "GET why/LYS-7K2Q", "POST exams/LYS-7K2Q/read-back"):
            self.refused(409, "unknown_exam", self.at(READER), request, {"text": "x"})
        self.refused(401, "log_in", Board(self.address), "GET exams")
        self.refused(404, "not_found", self.at(READER), "GET nothing")
        self.refused(405, "bad_method", self.at(READER), "PUT exams", {})
        self.request_many(3)
        self.check_queries(3)
        self.request_many(57)
        self.check_queries(60)


class ReaderState(Api):
    def test_the_state_from_an_offer_to_the_end_of_duty(self):
        reader, login = Board(self.address), self.account("lecteur neuro Lyon")
        self.ok(reader, "POST login", login)
        self.assertEqual(self.ok(reader, "GET reader")["mode"], "off")
        for request in ("GET reader", "DELETE reader"):
            self.refused(403, "unauthorised", self.at(HOSPITAL), request)
        exam = self.request(self.at(HOSPITAL))
        self.protocol(exam)
        self.do(self.at(TECHNOLOGIST), "acquisition_complete", exam=exam, images=12)
        early = self.listen(reader, "reader", "&state=true&post=poste-1&client=a1")
        self.assertEqual(self.first(early, "reader")["reader"]["mode"], "off")
        self.do(reader, "set_reader", mode="free")
        offer = early.wait_for("ReadOffered", TIMEOUT)
        self.refused(409, "wrong_state", reader, "DELETE reader")  # a socket is open

        late = self.listen(reader, "reader", "&state=true")
        for state in (self.first(late, "reader")["reader"], self.ok(reader, "GET reader")):
            self.assertEqual(state["card"], offer["card"])
            self.assertGreater(state["at"], offer["at"])
        self.do(reader, "accept_offer", exam=exam)
        self.ok(reader, "POST lock")
        locked = self.listen(reader, "reader", "&state=true")
        self.assertEqual(self.first(locked, "reader")["reader"]["card"]["urgency"], "p1")
        self.assertNotRegex(json.dumps(locked.received), "ROUSSEL|brutale|TDM")

        self.ok(reader, "POST logout")
        self.ok(reader, "POST login", login)
        wait_until("the end of duty", lambda: self.ok(reader, "GET reader")["mode"] == "off", TIMEOUT)
        self.do(reader, "set_reader", mode="free")
        self.refused(409, "wrong_state", reader, "DELETE reader")  # the exam is still held
        self.do(reader, "sign", exam=exam, text="Pas de saignement.")
        self.ok(reader, "DELETE reader")
        self.assertEqual(self.ok(reader, "GET reader")["mode"], "off")


class BusyRoom(Api):
    """The duty head is on duty, and 60 requests wait."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        api = cls()
        head = api.at(DUTY_HEAD)
        api.do(head, "take_duty", number=api.ok(head, "GET status")["duty"]["number"])
        api.request_many(60)


class Routes(BusyRoom):
    """A test leaves no reader free and no exam ready to be offered."""

    def test_every_column_sorts_both_ways(self):
        hospital = self.at(HOSPITAL)
        keys = set(self.ok(hospital, "GET exams?size=1")["exams"][0]) - {"allows"}
        self.assertLessEqual({"side", "region", "procedure", "deadline_at"}, keys)
        for key, sign in itertools.product(sorted(keys), ("", "-")):
            rows = self.ok(hospital, f"GET exams?sort={sign}{key}&size=45")["exams"]
            values = [row.get(key) for row in rows]  # some keys are left out when empty
            plain = [value for value in values if isinstance(value, (str, int))]
            self.assertEqual(plain, sorted(plain, reverse=bool(sign)), sign + key)
            self.assertEqual(len(values), 45)

    def test_odd_parameters_are_answered(self):
        head = self.at(DUTY_HEAD)
        exam = self.ok(head, "GET exams?size=1")["exams"][0]["exam"]
        odd = ("0", "-1", "1.5", str(2**63), str(2**64 - 1), str(2**64), "%FF%00", "%", "x" * 5000)
        for (method, route), operation in self.description.operations.items():
            for parameter, value in itertools.product(operation["parameters"]
                                                      if method == "GET" else (), odd):
                query = f"?{parameter['name']}={value}" if parameter["in"] == "query" else ""
                if parameter["in"] != "header" and parameter["name"] != "as":
                    path = route.replace("{name}", exam if query else value)
                    self.final_status(head, f"GET {path}{query}")
        for page, size in ((2**63 + 1, 2), (3, 2**63), (2**64 + 1, 1)):
            self.assertEqual(self.ok(head, f"GET exams?page={page}&size={size}")["exams"], [])
        for query in ("sort=deadline", "size=ten", "page=-1", "of=nothing"):
            self.refused(400, "bad_value", head, "GET exams?" + query)

    def first_status(self, request, *lines, browser=None):
        """Sends the lines one by one after the request line, and nothing else."""
        address = urllib.parse.urlsplit(self.address)
        cookies = [f"Cookie: {one.name}={one.value}" for one in (browser.jar if browser else ())]
        with socket.create_connection((address.hostname, address.port), TIMEOUT) as stream:
            for line in (request.replace(" ", " /api/v1/") + " HTTP/1.1", *cookies, *lines):
                stream.sendall(line.encode() + b"\r\n")
            return int(stream.recv(12)[9:])

    def test_a_body_is_read_only_after_the_login_and_up_to_its_routes_limit(self):
        head = self.at(DUTY_HEAD)
        for (method, path), operation in self.description.operations.items():
            request, most = f"{method} {path.replace('{name}', 'x')}", operation["x-body-bytes"]
            statuses = [self.first_status(request, f"Content-Length: {size}", "Expect: 100-continue", "",
                                          browser=browser)
                        for browser, size in ((None, most), (head, most), (head, most + 1))]
            is_open = most <= 2**14 and ("Login" in operation["tags"] or path == "openapi.json")
            self.assertIn(statuses, ([401, 100, 413], [100 if is_open else 401, 100, 413]), request)
        chunked = ("POST login", "Transfer-Encoding: chunked", "")
        self.assertEqual(self.first_status(*chunked, *["1000", " " * 0x1000] * 5), 413)
        self.assertEqual(self.first_status(*chunked, "0", "X: " + "x" * 70_000, ""), 400)
        self.assertEqual(self.first_status("GET me", *["X: " + "x" * 100] * 200), 431)
        self.refused(431, "bad_request", head, "GET me", None, {"X": "x" * 2**14})

    def test_wide_and_deep_bodies(self):
        head, wide = self.at(DUTY_HEAD), {"a": [{}] * 80_000}
        self.refused(401, "log_in", Board(self.address), "POST search", wide)
        self.refused(413, "bad_request", Board(self.address), "POST login", wide)
        self.refused(413, "bad_request", head, "POST search", wide)
        self.refused(413, "bad_request", head, "POST imports/preview", {"a": "x" * 12 * 2**20})
        for body in (dict.fromkeys(range(40_000)), json.loads('{"a":' * 33 + "0" + "}" * 33)):
            self.refused(400, "bad_value", head, "PUT drafts/wide", body)
        refusal = self.refused(400, "bad_value", head, "PUT phrases", {"phrases": [{"z" * 20: 0}] * 5000})
        self.assertIn("too many unknown fields", refusal["text"])
        event_stream = self.listen(head, "duty_head")
        event_stream.socket.send(json.dumps({"op": "beat", "a": [{}] * 2000}))
        self.assertTrue(event_stream.is_over.wait(TIMEOUT))

    def test_a_session_of_a_released_program_gets_its_optional_keys_and_no_warning(self):
        """Validation checks the required keys, and the test ops/public_names that they stay required."""
        def send(request: str, body: dict | None = None) -> set[str]:
            reply = self.ok(browser, request, body)
            self.assertNotIn("request_warnings", reply, request)
            return set(reply)

        exam, browser = self.request(self.at(HOSPITAL)), Board(self.address)
        send("POST login", {**self.account("régulateur 3"), "post": ""})
        self.first(self.listen(browser, "regulator"), "view")
        self.assertIn("rules", send("GET directory"))
        self.assertLessEqual({"openapi", "info", "paths", "components"}, send("GET openapi.json"))
        self.assertLessEqual({"sealed", "notes"}, send(f"GET exams/{exam}?role=regulator"))
        self.assertIn("kept_at", send(f"PUT drafts/{exam}", {"text": "Après relecture", "version": 1}))
        for target in ("me", "status", "exams?of=open&sort=deadline_at&page=1&size=20&role=regulator",
                       f"why/{exam}", "readers?of=101", "roster?of=7", "incidents", "figures?of=paca", "kept",
                       "drafts", f"drafts/{exam}"):
            send(f"GET {target}")
        send(f"DELETE drafts/{exam}")
        phoned = {"establishment": "ch-gap", "modality": "CR", "phoned": True}
        self.assertIn("exam", send("POST requests", phoned))
        self.assertIn("exam", send("POST commands/claim?role=regulator", {"exam": exam}))
        send("POST commands/refuse", {"exam": exam, "reason": "doublon", "calledBack": True})
        send("POST lock")
        send("POST unlock", {"password": PASSWORD})
        send("POST logout")
        self.refused(401, "log_in", browser, "GET me")

    def test_the_account_routes(self):
        login, browser = self.account("support technique"), Board(self.address)
        new = "falaise tambour orange velours"
        self.ok(browser, "POST login", login)
        self.ok(browser, "POST renew", {"password": PASSWORD})
        self.refused(403, "wrong_password", browser, "POST renew", {"password": new})
        self.ok(browser, "POST renew/finish")
        self.ok(browser, "POST reset", {**login, "password": new + " bis"})
        self.ok(browser, "POST password", {"password": PASSWORD, "new_password": new})
        code = {"code": totp_code(self.ok(browser, "POST totp", {"password": new})["secret"])}
        self.ok(browser, "POST totp/confirm", code)
        self.ok(browser, "POST second-factor", code)
        self.ok(browser, "POST recovery-codes", {"password": new})
        self.ok(browser, "GET key-expiry")
        self.assertTrue(self.ok(browser, "GET me")["second_factor"]["totp"])
        self.refused(401, "second_factor", Board(self.address), "POST login", {**login, "password": new})
        for route, body in (("begin", None), ("finish", {"code": "C", "state": "S", "iss": "I"})):
            self.refused(404, "not_found", browser, "POST oidc/" + route, body)  # this board has no provider
        administrator = self.at(ADMINISTRATOR)
        key, = (row for row in self.ok(administrator, "GET keys")["keys"] if row["second_factor"] == "set")
        self.ok(administrator, "POST keys/reset-second-factor", {"id": key["id"]})

    def test_unknown_names_give_a_warning_and_misspelt_ones_a_refusal(self):
        hospital = self.at(HOSPITAL)
        form = {**FORM, "id": "warned", "ward": "B2", "patient": {**FORM["patient"], "room": 12}}
        reply = self.send(hospital, "POST requests?trace=1", form)
        self.assertEqual([(one["code"], one["name"]) for one in reply.json["request_warnings"]], [
            ("unknown_parameter", "trace"), ("unknown_field", "patient.room"), ("unknown_field", "ward")])
        self.assertEqual((reply.status, reply.headers["X-Vigie-Ignored"]), (200, "trace, patient.room, ward"))
        exam = reply.json["exam"]
        for request in ("GET exams?patient=1", "GET directory?patient=1", f"GET exams/{exam}?patient=1"):
            reply = self.ok(hospital, request, None, {"Accept-Encoding": "gzip"})
            self.assertEqual(reply["request_warnings"][0]["text"], "patient: unknown parameter, ignored")
        self.assertEqual(self.send(hospital, "GET labels?patient=1").headers["X-Vigie-Ignored"], "patient")
        change = {"exam": exam, "urgency": "p1", "reason": "Glasgow 12"}
        refusal = self.refused(400, "bad_value", hospital, "POST commands/set_urgency",
                               {**change, "raeson": "x"})
        self.assertEqual((refusal["field"], "did you mean reason" in refusal["text"]), ("raeson", True))
        self.assertEqual(self.ok(hospital, f"GET exams/{exam}")["urgency"], "p2")
        (warning,) = self.do(hospital, "set_urgency", **change, ticket=7)["request_warnings"]
        self.assertEqual(warning["name"], "ticket")
        self.assertEqual(self.ok(hospital, f"GET exams/{exam}")["urgency"], "p1")
        self.assertNotIn("request_warnings", self.ok(hospital, "PUT drafts/free?kind=note", {"anything": 1}))
        self.ok(hospital, "DELETE drafts/free?kind=note")

    def test_the_validation_finds_a_reply_that_differs_from_the_document(self):
        me = self.ok(self.at(READER), "GET me")
        missing = {key: value for key, value in me.items() if key != "person"}
        for wrong in ({**me, "extra": 1}, {**me, "roles": ["pilot"]}, {**me, "site": None}, missing):
            self.description.check_reply("GET", "me", 200, "application/json", json.dumps(wrong))
            self.assertEqual(len(self.description.take_faults()), 1, wrong)

    def test_the_readme_programs_and_commands(self):
        self.account("urgentiste ch-gap")
        environment = {**os.environ, "BOARD": self.address, "NAME": "urgentiste ch-gap", "PASSWORD": PASSWORD}
        interpreters = {"python": [sys.executable, "-"], "javascript": ["node", "--input-type=module", "-"]}
        blocks = dict(re.findall(r"(?ms)^```(\w*)\n(.*?)^```$", README + GUIDE))
        self.assertEqual((set(blocks), (README + GUIDE).count("```")),
                         ({"", "sh", "toml", "haproxy", *interpreters}, 12))
        curl = shlex.split(blocks["sh"].replace("https://garde.example.org", self.address))
        fetched = subprocess.check_output(curl, stderr=subprocess.DEVNULL, timeout=TIMEOUT)
        served = json.loads(fetched)
        served["info"]["version"] = "0"  # the board sets its release
        self.assertEqual(served, self.description.document)
        printed = {}
        for language, command in interpreters.items():
            ran = subprocess.run(command, input=blocks[language], capture_output=True, text=True,
                                 timeout=TIMEOUT, check=False, env=environment)
            self.assertEqual(ran.returncode, 0, ran.stderr)
            printed[language] = ran.stdout
        self.assertEqual(printed["python"].split()[1:], ["REQUESTED", "Léa"])
        self.assertGreater(printed["javascript"].count(" REQUESTED true "), 50)

        login, browser = {"name": "régulateur 4", "password": PASSWORD}, Board(self.address)
        key = shlex.split(self.ok(browser, "POST enrol", login)["command"])[4]  # it may start with a dash
        mine = {"Dr A. MARTIN": login["name"], "PUBLIC KEY": key, "2027-12-31": "2099-12-31"}
        self.nodes.vigie(*(mine.get(word, word) for word in shlex.split(blocks[""])[1:]), patience=TIMEOUT)
        self.ok(browser, "POST login", login)
        event_stream = self.listen(browser, "regulator")
        event_stream.socket.send(re.search(r'`(\{"op": "beat".*?)`', GUIDE)[1])
        self.assertEqual(self.first(event_stream, "beat")["mark"], 1000)

    @pytest.mark.short
    def test_events_resume_after_a_cursor(self):
        head, hospital = self.at(DUTY_HEAD), self.at(HOSPITAL)
        cursor = self.first(self.listen(head, "duty_head"), "view")["cursor"]
        exam = self.request(hospital)
        resumed = self.listen(head, "duty_head", f"&from={cursor}")
        resumed.wait_for("RequestSubmitted", TIMEOUT, exam=exam)
        self.assertEqual(len(resumed.events("RequestSubmitted")), 1)
        self.first(self.listen(head, "duty_head", "&from=x"), "view")
        self.assertEqual(self.first(self.listen(head, "reader"), "lost")["code"], "unauthorised")

    @pytest.mark.short
    def test_a_stale_tab_does_nothing_as_the_next_person(self):
        browser = self.at(REGULATOR)
        first = self.ok(browser, "GET me")
        open_tab = self.listen(browser, "regulator", "&as=" + first["person"])
        self.first(open_tab, "view")
        browser.enter(self.board.link(202))
        self.first(open_tab, "logged_out")
        self.assertNotEqual(self.ok(browser, "GET me")["draft_key"], first["draft_key"])
        exam = self.request(self.at(HOSPITAL))
        for method, path, parameter in self.described():
            if parameter == "as" and path != "events":
                request, body = f"{method} {path.replace('{name}', exam)}", {"exam": exam}
                self.refused(401, "other_person", browser, f"{request}?as={first['person']}", body)
                self.refused(401, "other_person", browser, request, body, {"X-Vigie-Person": first["person"]})
        stale = self.listen(browser, "regulator", "&as=" + first["person"])
        self.assertEqual(self.first(stale, "logged_out", "attached", "view")["op"], "logged_out")
        own = {"X-Vigie-Person": "202"}
        self.assertEqual(self.ok(browser, "GET drafts?kind=all", None, own)["drafts"], [])
        self.assertEqual(self.ok(browser, f"GET exams/{exam}", None, own)["state"], "REQUESTED")
        self.assertEqual(self.send(browser, "POST logout", None, own).headers["Clear-Site-Data"], '"cache"')

    def test_a_ticket_resumes_a_login_and_seen_marks_follow_the_person(self):
        hospital, other = self.at(HOSPITAL), Board(self.address)
        self.ok(other, "POST resume", {"ticket": self.ok(hospital, "GET me")["ticket"]})
        self.ok(hospital, "POST seen", {"marks": ["00000000000000AB"]})
        for marks in (["ab"], ["g" * 16], [1], ["1" * 16] * 501):
            self.refused(400, "bad_value", hospital, "POST seen", {"marks": marks})
        self.assertEqual(self.ok(other, "GET seen")["marks"], ["00000000000000ab"])
        self.assertEqual(self.ok(self.at(OTHER_HOSPITAL), "GET seen")["marks"], [])

    @pytest.mark.short
    def test_two_tabs_cannot_overwrite_each_other_across_a_restart(self):
        draft = "drafts/request-1?kind=request"
        hospital = self.at(HOSPITAL)
        key = self.ok(hospital, "GET me")["draft_key"]
        old = self.ok(hospital, f"PUT {draft}&revision=0", {"name": "ROUS"})["revision"]
        new = self.ok(hospital, f"PUT {draft}&revision={old}", {"name": "ROUSSEL"})["revision"]
        self.stop_board()
        self.board.start()
        hospital = self.at(HOSPITAL)
        self.assertEqual(self.ok(hospital, "GET me")["draft_key"], key)
        for method, revision in (("PUT", 0), ("PUT", old), ("DELETE", old)):
            request = f"{method} {draft}&revision={revision}"
            current = self.refused(409, "stale", hospital, request, {})["draft"]
            self.assertEqual((current["revision"], current["content"]), (new, {"name": "ROUSSEL"}))
        self.assertEqual(self.ok(hospital, "GET drafts")["drafts"], [], "only reports, by default")
        self.assertEqual(self.ok(hospital, "GET drafts?kind=all")["drafts"], [current])
        self.assertIsNone(self.ok(self.at(OTHER_HOSPITAL), f"GET {draft}")["content"])
        self.ok(hospital, f"DELETE {draft}&revision={new}")
        gone = self.refused(409, "stale", hospital, f"PUT {draft}&revision={new}", {})["draft"]
        self.assertEqual((gone["revision"], gone["content"]), (0, None))
        with concurrent.futures.ThreadPoolExecutor(8) as tabs:
            replies = tabs.map(lambda n: self.send(hospital, f"PUT {draft}&revision=0", {"tab": n}), range(8))
            self.assertEqual(sorted(reply.status for reply in replies), [200] + [409] * 7)
        for bad in ("x?revision=", "x?revision=undefined", "x?kind=all", "x?kind=A/B", "%FF", "x" * 129):
            self.refused(400, "bad_value", hospital, "PUT drafts/" + bad, {})

    @pytest.mark.short
    def test_a_released_account_and_draft_still_work(self):
        account = json.loads(next(RELEASED.glob("people/*.json")).read_text("utf-8"))
        self.nodes.vigie("key", "confirm", account["name"], f'public = "{account["public"]}"',
                         patience=TIMEOUT)
        reader = Board(self.address)
        self.ok(reader, "POST login", {"name": account["name"], "password": RELEASED_PASSWORD})
        (draft,) = self.ok(reader, "GET drafts")["drafts"]
        self.assertEqual((draft["exam"], draft["content"]["text"]),
                         ("LYS-0018", "Épanchement pleural gauche."))
        self.refused(409, "stale", reader, "PUT drafts/LYS-0018", {"version": 3})
        self.refused(409, "stale", reader, "PUT drafts/LYS-0018?revision=0", {})
        self.ok(reader, f"PUT drafts/LYS-0018?revision={draft['revision']}", {"text": "suite"})
        self.assertEqual(self.ok(reader, "GET drafts/LYS-0018")["content"], {"text": "suite"})

    def test_a_typed_birth_date_is_stored_as_it_was_shown(self):
        hospital = self.at(HOSPITAL)
        for typed, stored in (("1920", "1920"), ("030459", "19590403"), ("vers 1950", "vers 1950")):
            self.assertEqual(self.ok(hospital, "POST birth-date", {"text": typed})["birth_date"], stored)
            form = {**FORM, "patient": {"name": "FAURE", "birth_date": typed}}
            exam = self.ok(hospital, "POST requests", form)["exam"]
            detail = self.ok(hospital, f"GET exams/{exam}?role=requester")
            self.assertEqual(detail["sealed"]["patient"]["birth_date"], stored)
            self.assertIn("cancel", [action["name"] for action in detail["actions"]])

    @pytest.mark.short
    def test_a_form_is_shown_whole_or_refused(self):
        hospital = self.at(HOSPITAL)
        keys = set(self.description.document["components"]["schemas"]["ExamForm"]["properties"])
        texts = ("procedure", "question", "history", "weight", "allergy", "pregnancy", "implant",
                 "precaution", "creatinine", "creatinine_unit", "requester", "order")
        form = {**FORM, "id": "whole", "side": "right", "urgency": "p2", "phoned": False,
                "instead_of_ultrasound": True, **{key: f"<{key}>" for key in texts}}
        self.assertLessEqual(set(form), keys)
        detail = self.ok(hospital, f"GET exams/{self.request(hospital, **form)}?role=requester")
        for key in texts:
            self.assertIn(f"<{key}>", json.dumps(detail))
        self.assertEqual(detail["side"], "right")
        other = {"name": "PETIT", "given": "Marc", "birth_date": "1950-01-01"}
        self.refused(409, "other_patient", hospital, "POST requests", {**form, "patient": other})
        self.assertEqual(self.ok(hospital, "GET exams/" + detail["exam"])["sealed"], detail["sealed"])
        for field, wrong in (("urgancy", {"urgancy": "p0"}), ("side", {"side": "gauche"}),
                             ("patient.birth_date", {"patient": {"birth_date": "2099-01-01"}})):
            refusal = self.refused(400, "bad_value", hospital, "POST requests", {**FORM, **wrong})
            self.assertEqual(refusal["field"], field)

    @pytest.mark.short
    def test_an_addition_keeps_the_patient_and_stops_an_accepted_exam(self):
        hospital, regulator = self.at(HOSPITAL), self.at(REGULATOR)
        patient = {"name": "VASSEUR", "given": "Odile", "birth_date": "1948-05-17"}  # with no known allergy
        form = {**FORM, "patient": patient, "phoned": True, "order": "AWAITED1"}
        exam = self.ok(regulator, "POST requests", form)["exam"]
        self.do(regulator, "claim", exam=exam)
        self.do(regulator, "accept", exam=exam, relevance="yes", protocol="AVC-TDM v3", urgency="p0")
        add = f"POST requests/{exam}?role=requester"
        self.ok(hospital, add, {"allergy": "iode"})
        flags = self.ok(hospital, "GET exams/" + exam)["flags"]
        self.assertLessEqual({"phoned", "unacked_change"}, set(flags))
        self.refused(409, "other_patient", hospital, add, {"patient": {"name": "PETIT", "given": "Marc"}})
        self.refused(400, "bad_value", hospital, add, {"side": "gauche"})
        self.ok(hospital, add, {"patient": {**patient, "number": "4471"}, "side": "left"})
        detail = self.ok(hospital, "GET exams/" + exam)
        self.assertEqual((detail["sealed"]["patient"]["number"], detail["side"]), ("4471", "left"))
        self.do(hospital, "cancel", exam=exam, reason="doublon")

    def acknowledge_change(self, person, exam, side):
        browser = self.at(person)
        (row,) = self.ok(browser, f"GET exams?of={exam}")["exams"]
        self.assertEqual((row["side"], "ack_change" in row["allows"]), (side, True))
        shown = {key: row[key] for key in ("exam", "modality", "side", "procedure")}
        self.refused(409, "stale", browser, "POST commands/ack_change", {**shown, "side": "both"})
        self.do(browser, "ack_change", **shown)
        self.assertNotIn("ack_change", self.ok(browser, f"GET exams/{exam}")["allows"])

    @pytest.mark.short
    def test_an_exam_from_a_changed_side_to_a_resent_report(self):
        hospital, head, reader = self.at(HOSPITAL), self.at(DUTY_HEAD), self.at(READER)
        exam = self.request(hospital, id="changes", side="left", allergy="iode")
        self.protocol(exam)
        self.assertEqual(self.request(hospital, id="changes", side="right", modality="OT"), exam)
        self.acknowledge_change(TECHNOLOGIST, exam, "right")
        self.request(hospital, id="changes", side="right")
        self.acknowledge_change(TECHNOLOGIST, exam, "right")
        self.do(self.at(TECHNOLOGIST), "acquisition_complete", exam=exam, images=12)
        card = self.take(READER, exam)
        self.assertEqual(card["side"], "right")
        for item in (("allergy", "iode"), ("changed", "Côté : gauche → droit")):
            self.assertIn(item, [(one["code"], one["text"]) for one in card["sealed"]["context"]])
        again = self.ok(hospital, "POST requests", {**FORM, "id": "changes", "side": "right"})
        self.assertTrue(again["duplicate"])
        self.request(hospital, id="changes", side="left")
        self.assertNotIn("ack_change", self.ok(self.at(TECHNOLOGIST), f"GET exams/{exam}")["allows"])
        self.acknowledge_change(READER, exam, "left")

        self.assertIn("side left", self.ok(reader, f"GET exams/{exam}/details")["summary"])
        route = f"POST exams/{exam}/read-back"
        read = self.ok(reader, route, {"text": "Hématome gauche."})
        self.assertRegex(read.pop("confirmed"), r"^[1-9]\d*$")
        self.assertEqual(read, {"text": "Hématome gauche.", "altered": False, "warnings": [],
                                "unfilled_fields": []})
        read = self.ok(reader, route, {"text": "Hématome droit.\r\nCONCLUSION :"})
        self.assertEqual((read["altered"], read["warnings"]), (True, ["opposite_side", "empty_conclusion"]))
        self.refused(400, "bad_value", reader, route, {"text": 1})
        self.refused(403, "unauthorised", self.at(SUPPORT), route, {"text": "x"})
        self.refused(409, "unknown_exam", self.at(OTHER_HOSPITAL), route, {"text": "x"})
        self.assertEqual(self.refused(400, "bad_value", reader, route, {"text": RTF})["why"], "rich_text")
        for command, more in (("sign", {}), ("preliminary", {}), ("revise_report", {"kind": "addendum"})):
            refusal = self.refused(400, "bad_value", reader, "POST commands/" + command,
                                   {"exam": exam, "text": RTF, **more})
            self.assertEqual(refusal["why"], "rich_text")

        for command, more in (("preliminary", {"critical": "HED"}), ("sign", {}),
                              ("revise_report", {"kind": "addendum", "critical": "engagement"})):
            self.do(reader, command, exam=exam, text="Hématome gauche.", **more)
            if more:
                detail = self.ok(hospital, f"GET exams/{exam}")
                self.assertEqual((detail["reports"][-1]["critical"], "ack_critical" in detail["allows"]),
                                 (more["critical"], True))
                self.do(hospital, "ack_critical", exam=exam)
        self.do(reader, "set_reader", mode="away")
        self.assertNotIn("resend_report", self.ok(hospital, f"GET exams/{exam}")["allows"])
        for browser in (self.at(SUPPORT), head):
            self.assertIn("resend_report", self.ok(browser, f"GET exams/{exam}")["allows"])
            self.do(browser, "resend_report", exam=exam, reason="perdu par le RIS")
        self.assertNotIn("ROUSSEL", json.dumps(self.ok(self.at(SUPPORT), f"GET exams/{exam}")))
        self.assertTrue(self.ok(hospital, f"GET exams/{exam}/report.pdf").startswith(b"%PDF-"))
        self.ok(reader, "POST reason", {"reason": "AVC"})
        self.check_examples(exam)

    def check_examples(self, exam):
        """Each GET succeeds for some role, with the example of each of its parameters."""
        browsers = [self.at(person) for person in (DUTY_HEAD, ADMINISTRATOR, READER)]
        for method, route in self.description.operations:
            for query in self.description.example_queries(method, route) if method == "GET" else ():
                name = "roster.xlsx" if route == "exports/{name}" else exam
                request = f"GET {route.replace('{name}', name)}?{query}"
                if route != "events":
                    self.assertIn(200, (self.final_status(browser, request) for browser in browsers), request)

    @pytest.mark.short
    def test_messages_phrases_and_searches(self):
        hospital, reader = self.at(HOSPITAL), self.at(READER)
        exam = self.request(hospital)
        self.do(hospital, "post_message", exam=exam, message="7", to="regulator", text="Patient en route")
        self.do(self.at(REGULATOR), "read_messages", exam=exam)
        (message,) = self.ok(hospital, f"GET exams/{exam}?role=requester")["messages"]
        self.assertEqual((message["text"], len(message["read"])), ("Patient en route", 1))
        phrases = {"phrases": [{"abbreviation": "ras", "text": "Pas d'anomalie."}], "templates": []}
        self.ok(reader, "PUT phrases?revision=0", phrases)
        self.assertEqual(self.ok(reader, "GET phrases")["phrases"], phrases["phrases"])
        for browser in (hospital, self.at(SUPPORT)):
            found = self.ok(browser, "POST search", {"hospital": "ch-gap"})["exams"]
            self.assertIn(exam, [row["exam"] for row in found])
        self.do(hospital, "cancel", exam=exam, reason="fin du test")

    def test_only_an_administrator_manages_keys(self):
        administrator = self.at(ADMINISTRATOR)
        login = {"name": "Manipulateur  CH-Avignon", "password": PASSWORD}
        public = self.ok(Board(self.address), "POST enrol", login)["public"]
        (candidate,) = (row for row in self.ok(administrator, "GET keys")["candidates"]
                        if row["public"] == public)
        confirmation = {"public": public, "person_id": 302}
        self.assertEqual(candidate["person_id"], 302)
        for request, body in (("GET keys", None), ("POST keys/confirm", confirmation),
                              ("POST keys/revoke", {"id": 9})):
            self.refused(403, "unauthorised", self.at(DUTY_HEAD), request, body)
        own = self.ok(administrator, "GET keys")["own_key"]
        for field, value in (("public", "x"), ("person_id", 2**32 + 302), ("until", "2020-01-01T00:00Z"),
                             ("until", 5), ("replaces", [own]), ("replaces", "all")):
            refusal = self.refused(400, "bad_value", administrator, "POST keys/confirm",
                                   {**confirmation, field: value})
            self.assertEqual(refusal["field"], field)
        self.ok(administrator, "POST keys/confirm", {**confirmation, "until": "2099-12-31T12:00:30Z"})
        listed = self.ok(administrator, "GET keys")
        (key,) = (row for row in listed["keys"] + listed["candidates"] if row["public"] == public)
        self.assertEqual((key["kind"], key["state"], key["until"]),
                         ("account", "valid", "2099-12-31T12:00:00.000Z"))
        user = Board(self.address)
        self.ok(user, "POST login", login)
        self.ok(administrator, "POST keys/revoke", {"id": key["id"]})
        wait_until("the login to end", lambda: self.send(user, "GET me").status == 401, TIMEOUT)
        self.assertEqual(self.refused(400, "bad_value", administrator, "POST keys/revoke",
                                      {"id": 0})["field"], "id")

    def test_an_invitation_needs_an_administrator_and_a_sound_person(self):
        administrator = self.at(ADMINISTRATOR)
        new = {"person": "Zoé", "rpps": "99900070014", "centre": "lyon"}
        self.refused(403, "unauthorised", self.at(DUTY_HEAD), "POST keys/invite", new)
        for field, value in (("person", " "), ("rpps", "99900070015"), ("centre", "nice"),
                             ("modalities", "CT,scanner"), ("regulator_until", "2020-01-01")):
            refusal = self.refused(400, "bad_value", administrator, "POST keys/invite", {**new, field: value})
            self.assertEqual(refusal["field"], field)
        self.refused(400, "bad_value", administrator, "POST keys/invite", {"person": "support"})
        self.ok(administrator, "POST keys/invite", {"person": "Support technique"})

    def test_only_an_administrator_extends_an_expiry(self):
        administrator = self.at(ADMINISTRATOR)
        self.nodes.vigie("token", "create", "402", "--role", "support", "--until",
                         time.strftime("%F", time.gmtime(time.time() + 40 * 86400)))
        rows = self.ok(administrator, "GET expiries")["expiries"]
        body = {"ids": [row["id"] for row in rows if row["person_id"] == 402]}
        self.refused(403, "unauthorised", self.at(DUTY_HEAD), "POST expiries/extend", body)
        for wrong in ({"ids": []}, {"ids": ["key:0"]}, {**body, "until": "2020-01-01T12:00Z"}):
            self.refused(400, "bad_value", administrator, "POST expiries/extend", wrong)
        self.ok(administrator, "POST expiries/extend", body)

    def test_spreadsheets_are_imported_and_exported(self):
        administrator = self.at(ADMINISTRATOR)
        content = base64.b64encode(b"Name;Roles\nsupport bis;support\n").decode()
        request = {"into": "directory", "files": [{"name": "people.csv", "content": content}]}
        self.refused(403, "unauthorised", self.at(DUTY_HEAD), "POST imports/preview", request)
        request["version"] = self.ok(administrator, "POST imports/preview", request)["version"]
        self.ok(administrator, "POST imports/apply", request)
        self.refused(409, "stale", administrator, "POST imports/apply", request)
        self.assertIn(b'"support bis"', self.ok(administrator, "GET exports/people.csv?language=fr"))

    def test_the_console_and_the_api_give_the_same_answers(self):
        hospital, regulator = self.at(HOSPITAL), self.at(REGULATOR)
        consoles = {"regulator": self.desk(self.nodes, "regulate", "--person", "203"),
                    "duty_head": self.desk(self.nodes, "duty", "--person", "405")}
        streams = {"regulator": self.listen(regulator, "regulator"),
                   "duty_head": self.listen(self.at(DUTY_HEAD), "duty_head")}
        for role, console in consoles.items():
            console.hears("attached", TIMEOUT)
            self.first(streams[role], "view")
        console, exams = consoles["regulator"], []
        stroke = {"question": "Suspicion d'AVC"}
        allergic = {**stroke, "patient": {"name": "GARNIER"}, "allergy": "iode"}
        for form, best in ((stroke, "AVC-TDM v3"), (allergic, "AVC-TDM v3"),
                           ({"modality": "DX", "region": "chest", "procedure": "Thorax"}, "THORAX-RX v1")):
            exam = self.request(hospital, **form)
            exams.append(exam)
            console.hears("request", TIMEOUT, exam=exam)
            console.type("prendre " + exam)
            advice = console.hears("claimed", TIMEOUT, exam=exam)["protocols"]
            self.assertEqual((advice["suggested"][0], best in advice["fitting"]), (best, True))
            if form is allergic:
                self.assertIn(best, advice["risks"])
            card = streams["regulator"].wait_for("RequestSubmitted", TIMEOUT, exam=exam)["card"]
            self.assertEqual(card["protocols"], advice)
            self.assertEqual(self.ok(regulator, f"GET exams/{exam}?role=regulator")["protocols"], advice)

        self.do(hospital, "set_urgency", exam=exam, urgency="p0", reason="détresse")
        for role, console in consoles.items():
            self.assertEqual((console.hears("rings", TIMEOUT, exam=exam, event="UrgencySet")["alert"],
                              streams[role].wait_for("UrgencySet", TIMEOUT, exam=exam)["alert"]),
                             ("alarm",) * 2)
        labels = self.ok(regulator, "GET labels")
        line = re.search(exam + ".*", self.nodes.vigie("duty", "--say", "taches", patience=TIMEOUT))[0]
        for group, name in (("state", "IN_REGULATION"), ("task", "urgency_asked"), ("role", "regulator")):
            self.assertIn(labels[group][name]["fr"], line)
        for exam in exams:
            self.do(hospital, "cancel", exam=exam, reason="fin du test")

    def test_the_next_reader_sees_what_the_previous_one_said(self):
        exam, first, second = self.request(self.at(HOSPITAL)), self.at(READER), self.at(OTHER_READER)
        self.protocol(exam)
        self.do(self.at(TECHNOLOGIST), "acquisition_complete", exam=exam, images=12)
        epoch = self.take(READER, exam)["epoch"]
        self.do(first, "tell_result", exam=exam, to="Dr Vidal", text="hématome extradural")
        self.do(self.at(DUTY_HEAD), "take_over", exam=exam, reason="injoignable")
        self.do(first, "set_reader", mode="away")
        self.take(OTHER_READER, exam)
        late = {"exam": exam, "epoch": epoch, "text": "Texte tardif."}
        self.assertEqual(self.refused(409, "stale", first, "POST commands/sign", late)["why"], "report_kept")
        detail = self.ok(second, f"GET exams/{exam}")
        self.assertEqual([report["text"] for report in detail["reports"]], ["Texte tardif."])
        self.assertIn("Dr Vidal: hématome extradural", [note["text"] for note in detail["notes"]])
        self.assertTrue(all(item["said"] for item in detail["timeline"] + detail["notes"]))

        self.do(second, "ask_read", exam=exam, purpose="opinion", question="Fracture associée ?")
        (child,) = self.ok(second, f"GET exams/{exam}")["children"]
        self.addCleanup(self.do, self.at(DUTY_HEAD), "hold", exam=child, reason="fin du test")
        self.addCleanup(self.do, second, "set_reader", mode="away")
        notes = self.ok(first, f"GET exams/{child}")["notes"]
        self.assertIn("Fracture associée ?", [note["text"] for note in notes])
        (opinion,) = self.ok(second, f"GET exams/{exam}")["opinions"]
        self.assertEqual(opinion["question"], "Fracture associée ?")

    def test_a_centre_in_service_has_no_local_room(self):
        head, reader = self.at(DUTY_HEAD), self.at(READER)
        self.assertEqual(self.ok(head, "GET local")["state"], "closed")
        self.refused(409, "wrong_state", head, "POST local/confirm", {})
        self.refused(409, "wrong_state", head, "POST local/return", {})
        self.assertEqual(self.ok(head, "GET stored-reports?exam=none")["exams"], [])
        self.ok(head, "GET due-alerts?role=duty_head")
        self.ok(self.at(HOSPITAL), "GET hospital-alerts?role=requester")
        self.assertEqual(self.ok(head, "GET critical-results?of=stored")["results"], [])
        for route in ("exams", "status", "critical-results"):
            self.ok(head, f"GET {route}?room=shared")
            self.refused(409, "wrong_state", head, f"GET {route}?room=local")
            self.refused(400, "bad_value", head, f"GET {route}?room=other")
        exam = self.request(self.at(HOSPITAL))
        self.refused(403, "unauthorised", reader, "POST commands/claim?role=regulator", {"exam": exam})

    def test_actions_follow_the_role_and_a_reader_needs_a_reason_for_another_exam(self):
        regulator = self.at(REGULATOR)
        for role, may_claim in (("regulator", True), ("reader", False)):
            (row,) = self.ok(regulator, f"GET exams?of=REQUESTED&size=1&role={role}")["exams"]
            self.assertEqual("claim" in row["allows"], may_claim)
        exam = row["exam"]
        for request in (f"GET exams/{exam}", f"GET why/{exam}", f"POST exams/{exam}/read-back"):
            self.refused(403, "reason_required", self.at(READER), request, {"text": "x"})
            self.ok(self.at(READER), request, {"text": "x"}, {"X-Vigie-Reason": "avis"})


class FullRoom(BusyRoom):
    """1001 requests wait, which is more than a list may hold."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        api = cls()
        hospital = api.at(HOSPITAL)
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda _: api.request(hospital, urgency="p3"), range(1001 - 60)))

    def test_a_list_that_is_cut_keeps_the_most_urgent(self):
        hospital, head = self.at(HOSPITAL), self.at(DUTY_HEAD)
        last = self.request(hospital, urgency="p3")
        self.do(head, "set_urgency", exam=last, urgency="p0", reason="engagement")
        whole = self.check_pages(head, "of=REQUESTED", 400)
        self.assertEqual((whole["complete"], whole["total"], whole["matching"]), (False, 1000, 1002))
        self.assertEqual((whole["exams"][0]["exam"], whole["counts"]["p0"]["REQUESTED"]), (last, 1))

    def test_the_audit_pages_add_up_to_the_trail(self):
        auditor, criteria = self.at(AUDITOR), {"person_id": int(HOSPITAL), "kind": "command", "size": 400}
        self.refused(403, "unauthorised", self.at(ADMINISTRATOR), "POST audit", {})
        for field, value in (("exam", "?"), ("kind", "all"), ("size", 0), ("page", "1.2"), ("from", "hier"),
                             ("order", "x" * 129), ("person_id", "anne")):
            self.assertEqual(self.refused(400, "bad_value", auditor, "POST audit", {field: value})["field"],
                             field)
        hospital = self.at(HOSPITAL)
        (row,) = self.ok(hospital, "GET exams?size=1")["exams"]
        self.ok(hospital, "GET exams/" + row["exam"])  # a record of another kind
        pages = [self.ok(auditor, "POST audit", criteria)]
        while pages[-1]["next"]:
            pages.append(self.ok(auditor, "POST audit", {**criteria, "page": pages[-1]["next"]}))
        trail = self.nodes.ask("audit", "list", "--person", HOSPITAL, config=self.nodes.person(int(AUDITOR)),
                               patience=TIMEOUT)["records"]
        self.assertGreater(len(trail), 1000, "more than one page of a node")
        self.assertEqual([row["sequence"] for page in pages for row in page["records"]],
                         [row["sequence"] for row in trail if row["kind"] == "command"])


class Commands(BusyRoom):
    """Some of these commands succeed, and leave the room in a state that no other test could rely on."""

    def test_every_command_is_answered_in_each_of_its_roles(self):
        people = {}
        for person in (READER, REGULATOR, TECHNOLOGIST, HOSPITAL, DUTY_HEAD, SUPPORT, "403", "404", "406"):
            browser = self.at(person)
            people.update({role: browser for role in self.ok(browser, "GET me")["roles"]})
        exam = self.request(self.at(HOSPITAL))
        bodies = ({}, {"exam": exam}, {"exam": []})
        for (_, path), operation in self.description.operations.items():
            if not path.startswith("commands/"):
                continue
            roles = set(operation["x-roles"]) & set(people)
            for role, body in itertools.product(sorted(roles) or ["reader"], bodies):
                reply = self.send(people[role], f"POST {path}?role={role}", body)
                self.assertEqual(reply.status == 200, reply.json["code"] == "ok", (path, reply.json))
                self.assertNotEqual(reply.json["code"], "unknown_command", path)


def tearDownModule():
    """Only a run of every case must have covered the whole API."""
    if len(Api.started) < unittest.TestLoader().loadTestsFromModule(sys.modules[__name__]).countTestCases():
        return
    api = Api()
    api.assertEqual(set(api.described()) - api.exercised, set())
    unseen = {path for _, path in set(api.description.operations) - api.succeeded}
    api.assertEqual({path for path in unseen if not path.startswith("commands/")},
                    {"events", "local/confirm", "local/return", "oidc/begin", "oidc/finish"})
