#!/usr/bin/python3
"""Every route and query parameter of the board's API, and every example in its README.

One room grows from empty to more exams than a list may hold, so the tests run in the order of their names.
VIGIE_BOARD names another vigie-board to test, such as one built with AddressSanitizer.
"""
import collections
import concurrent.futures
import glob
import itertools
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import urllib.error
import urllib.parse
import urllib.request
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402
from federation.board import Board, totp_code  # noqa: E402

ROOT = Path(__file__).resolve().parents[2]
README = (ROOT / "nodes/board/README.md").read_text("utf-8")
ROUTE_ROW = r"(?m)^\| `((?:GET|POST|PUT|DELETE) \S+)` \| (?:`(.*?)` )?\|"
ACCOUNT_ROWS = re.findall(ROUTE_ROW, README.partition("### Account routes")[2].partition("###")[0])
RELEASED = ROOT / "tests/released/board-cd5ae5e"
PASSWORD = "une phrase assez longue"
RELEASED_PASSWORD = "password of the released sample"
PATIENCE = 90  # seconds
READER, OTHER_READER, REGULATOR, TECHNOLOGIST = "101", "103", "201", "301"
DUTY_HEAD, SUPPORT, AGENCY, HOSPITAL, OTHER_HOSPITAL = "401", "402", "407", "501", "502"
FORM = {"establishment": "ch-gap", "modality": "CT", "region": "head", "procedure": "TDM crâne",
        "patient": {"name": "ROUSSEL", "given": "Anaïs", "birth_date": "1961-08-12", "sex": "F"},
        "question": "Céphalée brutale", "phone": "04 92 00 00 00"}
RTF = r"{\rtf1\ansi Pas de saignement.\par}"
Reply = collections.namedtuple("Reply", "status json headers")


class Api(demo.Case):
    exercised = set()  # (method, path, query parameter or None)
    ids = itertools.count()

    @classmethod
    def setUpClass(cls):
        cls.nodes = demo.Nodes("lyon")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.start()
        shutil.copytree(RELEASED, cls.nodes.path("lyon", "board"), dirs_exist_ok=True)
        cls.address = "http://" + cls.nodes.toml("lyon", "board.toml")["listen"]
        cls.start_board()

    @classmethod
    def start_board(cls):
        people = sorted(glob.glob(cls.nodes.path("people", "*.toml")))
        Path(cls.nodes.log_file("board")).write_text("")
        program = os.environ.get("VIGIE_BOARD") or cls.nodes.program("vigie-board")
        cls.nodes.run("board", [program, cls.nodes.path("lyon", "board.toml"),
                                *(word for file in people for word in ("--enter", file))])

        def printed():
            return re.findall(r"(?m)^enter (\S+) .*/(\d+)-.*\n", cls.nodes.log("board"))
        demo.wait_until("the board's links", lambda: len(printed()) == len(people), PATIENCE)
        cls.links = {person: link for link, person in printed()}

    def stop_board(self):
        (code,) = demo.stop(self.nodes.running.pop("board"), seconds=PATIENCE)
        self.assertEqual((code, self.sanitiser_report()), (0, ""))

    def sanitiser_report(self):
        found = re.search(r"(?s)(ERROR: \w+Sanitizer|runtime error).*", self.nodes.log("board"))
        return found[0] if found else ""

    def tearDown(self):
        self.assertEqual(self.sanitiser_report(), "")

    def at(self, person):
        return Board(self.address).enter(self.links[person])

    def note(self, method, target, has_run=True):
        """A request that was stopped before its route has exercised only the parameter `as`."""
        path, _, query = target.partition("?")
        path = re.sub(r"^(exams|why|drafts)/[^/]+", r"\1/{name}", path)
        for parameter in (None, *urllib.parse.parse_qs(query)):
            if has_run or parameter == "as":
                self.exercised.add((method, path, parameter))

    def send(self, browser, request, body=None, headers=None):
        """Sends "METHOD path". Whatever the request, the reply is JSON, uncached and no server error."""
        method, target = request.split(" ")
        data = None if body is None else json.dumps(body).encode()
        headers = {"Accept-Language": "en", **(headers or {})}
        try:
            answer = browser.opener.open(urllib.request.Request(
                f"{self.address}/api/v1/{target}", data, headers, method=method), timeout=PATIENCE)
        except urllib.error.HTTPError as error:
            answer = error
        with answer:
            reply = Reply(answer.status, json.load(answer), answer.headers)
        self.note(method, target, has_run=reply.status != 401)
        self.assertLess(reply.status, 500, (request, reply.json))
        self.assertEqual(reply.headers["Cache-Control"], "no-store", request)
        return reply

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
        ear = browser.listen(role, query)
        self.addCleanup(ear.close)
        return ear

    def first(self, ear, *ops):
        return demo.wait_until(f"one of {ops}", lambda: next(
            (message for message in list(ear.heard) if message["op"] in ops), None), PATIENCE)

    def request(self, hospital, **more):
        form = {**FORM, "id": str(next(self.ids)), **more}
        return self.ok(hospital, "POST requests?role=requester", form)["exam"]

    def protocol(self, exam):
        regulator = self.at(REGULATOR)
        self.do(regulator, "claim", exam=exam)
        self.do(regulator, "accept", exam=exam, relevance="yes", protocol="CRANE-TDM v2", urgency="p1")

    def take(self, person, exam):
        """Has the reader accept the exam, which must be the only one that is ready. Returns their card."""
        reader = self.at(person)
        ear = self.listen(reader, "reader")
        self.do(reader, "set_reader", mode="free")
        card = ear.hears("ReadOffered", PATIENCE, exam=exam)["card"]
        self.do(reader, "accept_offer", exam=exam)
        return card

    def account(self, name):
        login = {"name": name, "password": PASSWORD}
        command = self.ok(Board(self.address), "POST enrol", login)["command"]
        self.nodes.vigie(*shlex.split(command)[1:], patience=PATIENCE)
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

    def test_01_an_empty_room(self):
        self.check_queries(0)
        for request in ("GET exams/LYS-7K2Q", "GET why/LYS-7K2Q", "POST exams/LYS-7K2Q/read-back"):
            self.refused(409, "unknown_exam", self.at(READER), request, {"text": "x"})
        self.refused(401, "log_in", Board(self.address), "GET exams")
        self.refused(404, "not_found", self.at(READER), "GET nothing")
        self.refused(405, "bad_method", self.at(READER), "PUT exams", {})

    def test_02_one_page(self):
        hospital = self.at(HOSPITAL)
        for urgency in ("p3", "p1", "p2"):
            self.request(hospital, urgency=urgency)
        self.check_queries(3)

    def test_03_many_pages(self):
        hospital = self.at(HOSPITAL)
        for i in range(57):
            self.request(hospital, urgency=f"p{3 - i % 3}", side=("left", "right", "")[i % 3])
        self.check_queries(60)

    def test_04_every_column_sorts_both_ways(self):
        hospital = self.at(HOSPITAL)
        keys = set(self.ok(hospital, "GET exams?size=1")["exams"][0]) - {"allows"}
        self.assertLessEqual({"side", "region", "procedure", "deadline_at"}, keys)
        for key, sign in itertools.product(sorted(keys), ("", "-")):
            values = [row[key] for row in self.ok(hospital, f"GET exams?sort={sign}{key}&size=45")["exams"]]
            plain = [value for value in values if isinstance(value, (str, int))]
            self.assertEqual(plain, sorted(plain, reverse=bool(sign)), sign + key)
            self.assertEqual(len(values), 45)

    def test_05_odd_parameters_are_answered(self):
        head = self.at(DUTY_HEAD)
        paths = self.ok(head, "GET openapi.json")["paths"]
        exam = self.ok(head, "GET exams?size=1")["exams"][0]["exam"]
        odd = ("0", "-1", "1.5", str(2**63), str(2**64 - 1), str(2**64), "%FF%00", "%", "x" * 5000)
        for path, methods in paths.items():
            route = path.removeprefix("/api/v1/")
            for parameter, value in itertools.product(methods.get("get", {}).get("parameters", []), odd):
                name = parameter["name"]
                query = f"?{name}={value}" if parameter["in"] == "query" else ""
                self.send(head, "GET " + route.replace("{name}", exam if query else value) + query)
        for page, size in ((2**63 + 1, 2), (3, 2**63), (2**64 + 1, 1)):
            self.assertEqual(self.ok(head, f"GET exams?page={page}&size={size}")["exams"], [])
        for query in ("sort=deadline", "size=ten", "page=-1", "of=nothing"):
            self.refused(400, "bad_value", head, "GET exams?" + query)

    def test_06_the_readme_table(self):
        rows = re.findall(ROUTE_ROW, README)
        documented = {re.sub(r"LYS-7K2Q", "{name}", request.partition("?")[0]) for request, _ in rows}
        self.assertEqual({route for route in documented if "commands/" not in route},
                         {f"{method} {path}" for method, path, _ in self.described()
                          if "commands/" not in path})
        rows = [row for row in rows if row not in ACCOUNT_ROWS]
        for name, role in (("urgentiste ch-gap", "requester"), ("régulateur 3", "regulator")):
            self.account(name)
            exam, browser = self.request(self.at(HOSPITAL)), Board(self.address)
            for row in rows:
                request, body = (text.replace("LYS-7K2Q", exam).replace("NAME", name)
                                 .replace("PASSWORD", PASSWORD) for text in row)
                if request == "GET events?role=ROLE":
                    self.first(self.listen(browser, role), "view")
                elif (request, role) == ("GET incidents", "requester"):
                    self.refused(403, "unauthorised", browser, request)
                else:
                    reply = self.ok(browser, request, json.loads(body) if body else None)
                    if "size=20" in request:
                        self.assertEqual((len(reply["exams"]), reply["total"] >= 50), (20, True))
            self.refused(401, "log_in", browser, "GET me")

    def test_06_the_readme_table_of_account_routes(self):
        login, browser = self.account("support technique"), Board(self.address)
        self.ok(browser, "POST login", login)
        values = {"NAME": login["name"], "PASSWORD": PASSWORD, "NEW": "falaise tambour orange velours"}
        for request, example in ACCOUNT_ROWS:
            body = {key: values.get(value, value) for key, value in json.loads(example or "{}").items()}
            if "oidc" in request:
                self.refused(404, "not_found", browser, request, body)  # this board has no provider
            elif secret := self.ok(browser, request, body).get("secret"):
                values["CODE"] = totp_code(secret)
        self.assertTrue(self.ok(browser, "GET me")["second_factor"]["totp"])

    def test_07_the_readme_programs_and_commands(self):
        environment = {**os.environ, "BOARD": self.address, "NAME": "urgentiste ch-gap", "PASSWORD": PASSWORD}
        interpreters = {"python": [sys.executable, "-"], "javascript": ["node", "--input-type=module", "-"]}
        blocks = dict(re.findall(r"(?ms)^```(\w*)\n(.*?)^```$", README))
        self.assertEqual((set(blocks), README.count("```")), ({"", "toml", "haproxy", *interpreters}, 10))
        printed = {}
        for language, command in interpreters.items():
            ran = subprocess.run(command, input=blocks[language], capture_output=True, text=True,
                                 timeout=PATIENCE, check=False, env=environment)
            self.assertEqual(ran.returncode, 0, ran.stderr)
            printed[language] = ran.stdout
        self.assertEqual(printed["python"].split()[1:], ["REQUESTED", "Léa"])
        self.assertGreater(printed["javascript"].count(" REQUESTED true "), 50)

        login, browser = {"name": "régulateur 4", "password": PASSWORD}, Board(self.address)
        key = self.ok(browser, "POST enrol", login)["public"]
        mine = {"Dr A. MARTIN": login["name"], "PUBLIC KEY": key, "2027-12-31": "2099-12-31"}
        self.nodes.vigie(*(mine.get(word, word) for word in shlex.split(blocks[""])[1:]), patience=PATIENCE)
        self.ok(browser, "POST login", login)
        ear = self.listen(browser, "regulator")
        ear.socket.send(re.search(r'`(\{"op": "beat".*?)`', README)[1])
        self.assertEqual(self.first(ear, "beat")["mark"], 1000)

    def test_08_events_resume_after_a_cursor(self):
        head, hospital = self.at(DUTY_HEAD), self.at(HOSPITAL)
        cursor = self.first(self.listen(head, "duty_head"), "view")["cursor"]
        exam = self.request(hospital)
        resumed = self.listen(head, "duty_head", f"&from={cursor}")
        resumed.hears("RequestSubmitted", PATIENCE, exam=exam)
        self.assertEqual(len(resumed.events("RequestSubmitted")), 1)
        self.first(self.listen(head, "duty_head", "&from=x"), "view")
        self.assertEqual(self.first(self.listen(head, "reader"), "lost")["code"], "unauthorised")

    def test_09_a_stale_tab_does_nothing_as_the_next_person(self):
        browser = self.at(REGULATOR)
        first = self.ok(browser, "GET me")
        open_tab = self.listen(browser, "regulator", "&as=" + first["person"])
        self.first(open_tab, "view")
        browser.enter(self.links["202"])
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

    def test_10_two_tabs_cannot_overwrite_each_other_across_a_restart(self):
        draft = "drafts/request-1?kind=request"
        hospital = self.at(HOSPITAL)
        key = self.ok(hospital, "GET me")["draft_key"]
        old = self.ok(hospital, f"PUT {draft}&revision=0", {"name": "ROUS"})["revision"]
        new = self.ok(hospital, f"PUT {draft}&revision={old}", {"name": "ROUSSEL"})["revision"]
        self.stop_board()
        self.start_board()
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

    def test_11_a_released_account_and_draft_still_work(self):
        account = json.loads(next(RELEASED.glob("people/*.json")).read_text("utf-8"))
        self.nodes.vigie("key", "confirm", account["name"], f'public = "{account["public"]}"',
                         patience=PATIENCE)
        reader = Board(self.address)
        self.ok(reader, "POST login", {"name": account["name"], "password": RELEASED_PASSWORD})
        (draft,) = self.ok(reader, "GET drafts")["drafts"]
        self.assertEqual((draft["exam"], draft["content"]["text"]),
                         ("LYS-0018", "Épanchement pleural gauche."))
        self.refused(409, "stale", reader, "PUT drafts/LYS-0018", {"version": 3})
        self.refused(409, "stale", reader, "PUT drafts/LYS-0018?revision=0", {})
        self.ok(reader, f"PUT drafts/LYS-0018?revision={draft['revision']}", {"text": "suite"})
        self.assertEqual(self.ok(reader, "GET drafts/LYS-0018")["content"], {"text": "suite"})

    def test_12_a_form_is_shown_whole_or_refused(self):
        hospital = self.at(HOSPITAL)
        section = README.partition("### Requesting an exam")[2].partition("###")[0]
        keys = {key for cell in re.findall(r"(?m)^\| (`.*?) \|", section) for key in re.findall(r"\w+", cell)}
        texts = ("procedure", "question", "history", "weight", "allergy", "pregnancy", "implant",
                 "precaution", "creatinine", "creatinine_unit", "requester", "order")
        form = {**FORM, "id": "whole", "side": "right", "urgency": "p2", "phoned": False,
                "instead_of_ultrasound": True, **{key: f"<{key}>" for key in texts}}
        self.assertEqual(set(form), keys)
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

    def acknowledge_change(self, person, exam, side):
        browser = self.at(person)
        (row,) = self.ok(browser, f"GET exams?of={exam}")["exams"]
        self.assertEqual((row["side"], "ack_change" in row["allows"]), (side, True))
        shown = {key: row[key] for key in ("exam", "modality", "side", "procedure")}
        self.refused(409, "stale", browser, "POST commands/ack_change", {**shown, "side": "both"})
        self.do(browser, "ack_change", **shown)
        self.assertNotIn("ack_change", self.ok(browser, f"GET exams/{exam}")["allows"])

    def test_13_an_exam_from_a_changed_side_to_a_resent_report(self):
        hospital, head, reader = self.at(HOSPITAL), self.at(DUTY_HEAD), self.at(READER)
        self.do(head, "take_duty", number=self.ok(head, "GET status")["duty"]["number"])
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

        route = f"POST exams/{exam}/read-back"
        self.assertEqual(self.ok(reader, route, {"text": "Hématome gauche."}),
                         {"text": "Hématome gauche.", "altered": False, "warnings": []})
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

    def test_14_the_console_and_the_api_give_the_same_answers(self):
        hospital, regulator = self.at(HOSPITAL), self.at(REGULATOR)
        consoles = {"regulator": self.desk(self.nodes, "regulate", "--person", "203"),
                    "duty_head": self.desk(self.nodes, "duty", "--person", "405")}
        ears = {"regulator": self.listen(regulator, "regulator"),
                "duty_head": self.listen(self.at(DUTY_HEAD), "duty_head")}
        for role, console in consoles.items():
            console.hears("attached", PATIENCE)
            self.first(ears[role], "view")
        console, exams = consoles["regulator"], []
        for form, best in (({"question": "Suspicion d'AVC"}, "AVC-TDM v3"),
                           ({"modality": "DX", "region": "chest", "procedure": "Thorax"}, "THORAX-RX v1")):
            exam = self.request(hospital, **form)
            exams.append(exam)
            console.hears("request", PATIENCE, exam=exam)
            console.type("prendre " + exam)
            advice = console.hears("claimed", PATIENCE, exam=exam)["protocols"]
            self.assertEqual((advice["suggested"][0], best in advice["fitting"]), (best, True))
            card = ears["regulator"].hears("RequestSubmitted", PATIENCE, exam=exam)["card"]
            self.assertEqual(card["protocols"], advice)
            self.assertEqual(self.ok(regulator, f"GET exams/{exam}?role=regulator")["protocols"], advice)

        self.do(hospital, "set_urgency", exam=exam, urgency="p0", reason="détresse")
        for role, console in consoles.items():
            self.assertEqual((console.hears("rings", PATIENCE, exam=exam, event="UrgencySet")["alert"],
                              ears[role].hears("UrgencySet", PATIENCE, exam=exam)["alert"]), ("alarm",) * 2)
        labels = self.ok(regulator, "GET labels")
        line = re.search(exam + ".*", self.nodes.vigie("duty", "--say", "taches", patience=PATIENCE))[0]
        for group, name in (("state", "IN_REGULATION"), ("task", "urgency_asked"), ("role", "regulator")):
            self.assertIn(labels[group][name]["fr"], line)
        for exam in exams:
            self.do(hospital, "cancel", exam=exam, reason="fin du test")

    def test_14_the_pages_repeat_no_label_and_use_no_unknown_text(self):
        labels = self.ok(self.at(READER), "GET labels")
        shared = {f"{group}_{name}" for group, names in labels.items() for name in names}
        source = "".join(page.read_text("utf-8") for page in (ROOT / "nodes/board/pages").rglob("*.js"))
        own = set(re.findall(r"(?m)^  '?([\w ]+)'?:\s*\[\s*'", source))
        self.assertEqual(own & shared, set())
        self.assertEqual(set(re.findall(r"\btr(?:Count)?\(\s*'(\w+)'[,)]", source)) - own - shared, set())
        for group in re.findall(r"\btr\(\s*'(\w+_)' \+", source):
            self.assertTrue(any(key.startswith(group) for key in own | shared), group)

    def test_14_the_next_reader_sees_what_the_previous_one_said(self):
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
        notes = self.ok(first, f"GET exams/{child}")["notes"]
        self.assertIn("Fracture associée ?", [note["text"] for note in notes])
        (opinion,) = self.ok(second, f"GET exams/{exam}")["opinions"]
        self.assertEqual(opinion["question"], "Fracture associée ?")

    def test_15_a_list_that_is_cut_keeps_the_most_urgent(self):
        hospital, head = self.at(HOSPITAL), self.at(DUTY_HEAD)
        before = self.ok(head, "GET exams?of=REQUESTED&size=0")["matching"]
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda _: self.request(hospital, urgency="p3"), range(1001 - before)))
        last = self.request(hospital, urgency="p3")
        self.do(head, "set_urgency", exam=last, urgency="p0", reason="engagement")
        whole = self.check_pages(head, "of=REQUESTED", 400)
        self.assertEqual((whole["complete"], whole["total"], whole["matching"]), (False, 1000, 1002))
        self.assertEqual((whole["exams"][0]["exam"], whole["counts"]["p0"]["REQUESTED"]), (last, 1))

    def test_16_every_command_is_answered_in_each_of_its_roles(self):
        people = {}
        for person in (READER, REGULATOR, TECHNOLOGIST, HOSPITAL, DUTY_HEAD, SUPPORT, "403", "404", "406"):
            browser = self.at(person)
            people.update({role: browser for role in self.ok(browser, "GET me")["roles"]})
        exam = self.request(self.at(HOSPITAL))
        bodies = ({}, {"exam": exam}, {"exam": []})
        for path, methods in self.ok(people["reader"], "GET openapi.json")["paths"].items():
            if "/commands/" not in path:
                continue
            roles = set(methods["post"]["description"].removeprefix("By: ").split(", ")) & set(people)
            for role, body in itertools.product(sorted(roles) or ["reader"], bodies):
                reply = self.send(people[role], f"POST {path.removeprefix('/api/v1/')}?role={role}", body)
                self.assertEqual(reply.status == 200, reply.json["code"] == "ok", (path, reply.json))

    def described(self):
        """What openapi.json lists, in the form of `exercised`."""
        paths = self.ok(self.at(DUTY_HEAD), "GET openapi.json")["paths"]
        return [(method.upper(), path.removeprefix("/api/v1/"), parameter)
                for path, methods in paths.items() for method, operation in methods.items()
                for parameter in (None, *(p["name"] for p in operation["parameters"] if p["in"] == "query"))]

    def test_17_nothing_was_left_out_and_the_board_stops_cleanly(self):
        regulator = self.at(REGULATOR)
        for role, may_claim in (("regulator", True), ("reader", False)):
            (row,) = self.ok(regulator, f"GET exams?of=REQUESTED&size=1&role={role}")["exams"]
            self.assertEqual("claim" in row["allows"], may_claim)
        exam = row["exam"]
        for request in (f"GET exams/{exam}", f"GET why/{exam}", f"POST exams/{exam}/read-back"):
            self.refused(403, "reason_required", self.at(READER), request, {"text": "x"})
            self.ok(self.at(READER), request + "?reason=avis", {"text": "x"})
        self.assertEqual(set(self.described()) - self.exercised, set())
        self.stop_board()


if __name__ == "__main__":
    demo.main()
