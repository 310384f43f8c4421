"""Who sees which patient: every role, on its own and on a foreign exam, through the command line, the
board's API and its events, with need_to_know and without. Every text of an exam carries a marker."""
import json
import re
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from federation import wait_until
from federation.board import Refused
from hospitals import messages, mllp
from support.case import EndToEnd
from support.nodes import Nodes

GAP, PAU = "gap", "pau"
BOTH, NONE = {GAP, PAU}, set()
#: id: the role of their screen, and whose patients they see with need_to_know and without it.
PEOPLE = {
    501: ("requester", {GAP}, {GAP}),
    301: ("technologist", {GAP}, {GAP}),
    309: ("technologist", {PAU}, {PAU}),
    502: ("requester", {PAU}, BOTH),  # is also an observer
    302: ("technologist", NONE, BOTH),  # has no hospital
    303: ("gateway", {GAP}, {GAP}),
    601: ("gateway", NONE, BOTH),  # Lyon's concentrator
    201: ("regulator", BOTH, BOTH),
    202: ("regulator", NONE, BOTH),  # their qualification has ended
    404: ("assistant", BOTH, BOTH),
    401: ("duty_head", BOTH, BOTH),
    101: ("reader", {GAP}, BOTH),  # reads the exam of ch-gap
    102: ("reader", NONE, BOTH),
    406: ("site_lead", NONE, BOTH),
    304: ("observer", NONE, BOTH),
    403: ("administrator", NONE, BOTH),
    402: ("support", NONE, NONE),
    407: ("agency", NONE, NONE),
    408: ("auditor", NONE, NONE),
    305: ("assistant", {PAU}, {PAU}),
    306: ("auditor", NONE, NONE),  # of ch-pau
}
WITHOUT_EVENTS = ("support", "agency", "auditor")


def marked(*things):
    """The hospitals whose markers occur."""
    return {name.lower() for name in re.findall(r"MARK(GAP|PAU)", json.dumps(things))}


def reject_report(report):
    """A hospital's system that names the patient in its answer."""
    return messages.acknowledgement(report, "AE", "Patient MARKGAP inconnu")


class Access(EndToEnd):
    @classmethod
    def setUpClass(cls):
        nodes = cls.nodes = Nodes("lyon", "bordeaux", "marseille")
        cls.addClassCleanup(nodes.end)
        cls.pau_exams = set()  # of all cases, which share one audit trail
        cls.change(202, r"from = [\d-]+, until = [\d-]+", "from = 2020-01-05, until = 2021-01-05")
        cls.change(502, r"roles = .*", 'roles = ["requester", "observer"]')
        cls.change(302, r"establishment = .*\n", "")
        cls.change(303, r"roles = .*", 'roles = ["gateway"]')
        cls.change(303, r"establishment = .*", 'establishment = "ch-gap"')
        cls.change(304, r"roles = .*", 'roles = ["observer"]')
        cls.change(304, r"establishment = .*\n", "")
        for person in (305, 306):
            cls.change(person, r"roles = .*", f'roles = ["{PEOPLE[person][0]}"]')
            cls.change(person, r"establishment = .*", 'establishment = "ch-pau"')
        port = nodes.toml("lyon", "site.toml")["feed"][0]["results"].rpartition(":")[2]
        cls.addClassCleanup(mllp.Receiver(int(port), reject_report).close)
        nodes.start()
        server = nodes.start_board(people=PEOPLE)
        cls.boards = {person: server.log_in(person) for person in PEOPLE}

    @classmethod
    def change(cls, person, pattern, instead):
        start = rf"(\[\[person\]\]\nid = {person}\n(?:.+\n)*?.*?)"
        cls.nodes.edit("directory.toml", (start + pattern, r"\g<1>" + instead))

    def request(self, person, hospital, number):
        marker = "MARK" + hospital.upper()
        return self.boards[person].ask("requests", {
            "id": f"{hospital}-{number}", "modality": "CT", "region": "head", "urgency": "p1",
            "patient": {"name": marker, "given": "Test", "birth_date": "1959-04-03", "sex": "F",
                        "number": f"{number // 10}{person}"},
            "question": marker + " question", "phone": "04 92 00 00 00"})["exam"]

    def play(self, number):
        """An exam of ch-gap that reader 101 signs, another of that patient, and one of ch-pau.
        @return Their numbers, and the messages of each person's screen."""
        streams = {person: self.boards[person].listen(role) for person, (role, *_) in PEOPLE.items()}
        for stream in streams.values():
            self.addCleanup(stream.close)
        following = {person: stream for person, stream in streams.items()
                     if PEOPLE[person][0] not in WITHOUT_EVENTS}
        for person, stream in following.items():
            wait_until(f"the view of {person}",
                       lambda e=stream: any(m["op"] == "view" for m in e.received))
        signed, other = self.request(501, GAP, number), self.request(501, GAP, number + 1)
        foreign = self.request(502, PAU, number)
        self.pau_exams.add(foreign)
        regulator, reader = self.boards[201], self.boards[101]
        regulator.do("claim", exam=signed)
        regulator.do("accept", exam=signed, relevance="yes", protocol="CRANE-TDM v2", urgency="p0")
        reader.do("set_reader", mode="free")
        self.boards[301].do("acquisition_complete", exam=signed, images=12)
        streams[101].wait_for("ReadOffered", exam=signed)
        reader.do("accept_offer", exam=signed)
        reader.do("sign", exam=signed, text="MARKGAP compte rendu")
        streams[401].wait_for("DeliveryFailed", exam=signed)
        for exam, marker in ((other, "MARKGAP"), (foreign, "MARKPAU")):
            regulator.do("claim", exam=exam)
            regulator.do("ask_info", exam=exam, question=marker + " ?")
        for person, stream in following.items():
            if PEOPLE[person][0] == "reader":
                self.boards[person].do("set_reader", mode="rest")
                stream.wait_for("ReaderChanged", mode="rest")
            else:
                stream.wait_for("InfoRequested", exam=other if PEOPLE[person][1] == {GAP} else foreign)
        self.nodes.catch_up()
        return (signed, other, foreign), {person: list(stream.received) for person, stream in streams.items()}

    def at_board(self, person, path, body=None, reason=""):
        try:
            return self.boards[person].ask(path, body, reason=reason)
        except Refused as refused:
            return refused.body

    def at_terminal(self, person, *words, code=None):
        return self.nodes.vigie(*words, "--json", config=self.nodes.person(person), code=code)

    def check_table(self, column, exams, received):
        signed, _, foreign = exams
        with ThreadPoolExecutor(4) as pool:
            printed = {(person, exam): pool.submit(self.at_terminal, person, "exam", exam)
                       for person in PEOPLE for exam in (signed, foreign)}
        for person, (role, *columns) in PEOPLE.items():
            expected = columns[column]
            with self.subTest(person=person, role=role):
                for exam, hospital in zip(exams, (GAP, GAP, PAU)):
                    self.assertEqual(marked(self.at_board(person, "exams/" + exam)), expected & {hospital})
                for exam, hospital in ((signed, GAP), (foreign, PAU)):
                    self.assertEqual(marked(printed[person, exam].result()), expected & {hospital})
                self.assertEqual(marked(self.at_board(person, "why/" + foreign)), expected & {PAU})
                lists = [self.at_board(person, path) for path in ("exams", "incidents", "status", "readers")]
                self.assertLessEqual(marked(lists), expected)
                # A reader's screen is sent their own exams only, whatever else they may open.
                self.assertEqual(marked(received[person]), columns[0] if role == "reader" else expected)
        (delivery, *_) = self.at_board(402, "incidents")["deliveries"]
        self.assertEqual(delivery["detail"], "AE")
        self.assertEqual(marked(self.at_board(401, "incidents")), {GAP})
        self.assertEqual(self.at_board(407, "directory")["code"], "unauthorised")

    def check_reason(self, exam):
        self.at_terminal(102, "exam", exam, code=77)
        self.assertEqual(marked(self.at_terminal(102, "exam", exam, "--reason", "appel du service")), {PAU})
        self.assertEqual(marked(self.at_terminal(102, "why", exam, "--reason", "appel du service")), {PAU})
        self.assertEqual(marked(self.at_terminal(403, "exam", exam, "--reason", "curiosité", code=0)), NONE)
        with self.assertRaises(Refused) as refused:
            self.boards[102].ask("exams/" + exam)
        self.assertEqual((refused.exception.status, refused.exception.code), (403, "reason_required"))
        self.assertEqual(self.at_board(102, f"exams/{exam}?reason=avis")["code"], "reason_required")
        self.assertEqual(marked(self.at_board(102, "exams/" + exam, reason="avis%20oral")), {PAU})
        self.assertEqual(marked(self.at_board(102, "exams/" + exam, reason="x" * 201)), NONE)
        console = self.desk(self.nodes, "read", "--person", "105")
        console.hears("attached")
        console.type("voir " + exam)
        wait_until("the console's advice", lambda: any("--reason" in row.get("text", "")
                                                       for row in list(console.said)))
        self.assertEqual(marked(console.said), NONE)
        console.type(f"voir {exam} --reason second avis")
        self.assertEqual(marked(console.hears("seen")), {PAU})
        trail = self.at_terminal(408, "audit", "list", "--exam", exam, code=0)
        for recorded in ("appel du service", "avis oral", "second avis", "reason_required", '"card"'):
            self.assertIn(recorded, trail)
        self.assertEqual(marked(trail), NONE)

    def trail(self, *filters, auditor=408):
        return json.loads(self.at_terminal(auditor, "audit", "list", *filters, code=0))["records"]

    def download(self, person, path, reason=""):
        board = self.boards[person]
        request = urllib.request.Request(f"{board.address}/api/v1/{path}", headers={"X-Vigie-Reason": reason})
        with board.opener.open(request) as reply:
            return reply.read()

    def check_downloads(self, signed):
        pdf = f"exams/{signed}/report.pdf"
        self.assertEqual(marked(self.at_board(102, "search", {"reason": ".", "size": 200})), NONE)
        self.assertEqual(self.at_board(102, pdf, reason="%C2%A0")["code"], "reason_required")
        self.assertEqual(self.at_board(102, "reason", {"reason": "..."})["code"], "bad_value")
        self.assertTrue(self.download(102, pdf, "r%C3%A9a").startswith(b"%PDF"))
        for records in (self.trail("--hospital", "ch-gap", "--with-reason"),
                        self.at_board(408, "audit", {"hospital": "ch-gap", "with_reason": True})["records"]):
            self.assertEqual([(r["what"], r["reason"]) for r in records], [("exam_download", "réa")])
        for person, file in ((501, "people.csv"), (102, "directory.xlsx")):
            self.assertEqual(self.at_board(person, "exports/" + file)["code"], "unauthorised")
            self.assertFalse(any(one["rpps"] for one in self.at_board(person, "directory")["people"]))
        self.at_terminal(404, "directory", "export", self.nodes.path("people.xlsx"), code=77)
        self.download(403, "exports/people.csv")
        self.assertEqual([(r["person"], r["outcome"] == "ok") for r in self.trail()
                          if r["what"] == "directory_download"],
                         [(501, False), (102, False), (404, False), (403, True)])

    def check_confinement(self, of_gap, of_pau):
        self.assertEqual(marked(self.at_board(305, "search", {})), {PAU})
        self.assertEqual(self.at_board(305, "incidents")["deliveries"], [])
        self.assertEqual(self.at_board(305, "commands/claim", {"exam": of_gap})["why"], "another_hospital")
        self.boards[305].do("provide_info", exam=of_pau, text="oui")
        self.boards[201].do("hold", exam=of_pau, reason="enceinte de 12 SA")
        reference = ("--reason", "DPO-1")
        for subcommand in ("find", "forget", "object"):
            self.at_terminal(306, "patient", subcommand, "ch-gap", "1501", *reference, code=77)
        self.at_terminal(306, "patient", "object", "ch-pau", "1502", *reference, code=0)
        self.at_terminal(306, "audit", "list", "--hospital", "ch-gap", code=77)
        self.assertEqual(self.at_board(306, "audit", {"exam": of_gap})["records"], [])
        own = self.trail(auditor=306)
        self.assertEqual({r["hospital"] for r in own if r["exam"] not in self.pau_exams}, {"ch-pau"})
        self.assertEqual([r["reason"] for r in own if r["what"] == "hold"], [""])

    def check_rights(self):
        self.change(406, r"roles = \[", 'roles = ["support", ')
        self.set_need_to_know(True)
        (record,) = self.at_board(408, "audit", {"person_id": 406, "kind": "command"})["records"]
        self.assertEqual((record["person"], record["what"]), (403, "right_gained"))
        self.assertRegex(record["detail"], r"^person=406 role=support \(.+\)$")

    def check_concentrator(self, signed, waiting):
        own = Path(self.nodes.person(601))
        for person, expected in ((101, {GAP}), (102, NONE), (403, NONE), (405, NONE)):  # 405 is at Bordeaux
            file = own.with_name("carried.toml")
            text = re.sub(r"(?m)^person = \d+", f"person = {person}", own.read_text("utf-8"))
            file.write_text(text, "utf-8")
            shown = self.nodes.vigie("exam", signed, "--json", config=str(file), code=None)
            file.unlink()
            self.assertEqual(marked(shown), expected, person)
        # Marseille's concentrator carries the technologist of ch-gap, who must see what to scan.
        self.boards[501].do("provide_info", exam=waiting, text="oui")
        self.boards[201].do("claim", exam=waiting)
        self.boards[201].do("accept", exam=waiting, relevance="yes", protocol="CRANE-TDM v2", urgency="p1")
        console = self.desk(self.nodes, "acquire", "--person", "603")
        self.assertEqual(console.hears("to_acquire", exam=waiting)["protocol"], "CRANE-TDM v2")

    def test_with_need_to_know(self):
        exams, received = self.play(10)
        self.check_table(0, exams, received)
        tracked, whole = (json.loads(self.at_terminal(person, "exam", exams[0])) for person in (403, 404))
        self.assertEqual(set(tracked), set(whole) - {"order"} | {"withheld"})
        self.assertEqual((tracked["state"], tracked["sealed"]), ("VALIDATED", ""))
        self.check_reason(exams[2])
        self.check_downloads(exams[0])
        self.check_confinement(*exams[1:])
        self.check_concentrator(*exams[:2])
        self.check_rights()

    @pytest.mark.short
    def test_each_screen_receives_only_the_patients_that_its_user_needs_to_know(self):
        _, received = self.play(30)
        self.assertEqual({person: marked(events) for person, events in received.items()},
                         {person: expected for person, (_, expected, _) in PEOPLE.items()})

    def set_need_to_know(self, is_on):
        self.nodes.set_rules(need_to_know=is_on)
        self.nodes.vigie("directory", "apply", self.nodes.path("directory.toml"))
        self.nodes.catch_up()

    def test_without_need_to_know(self):
        self.addCleanup(self.set_need_to_know, True)
        self.set_need_to_know(False)
        self.check_table(1, *self.play(20))
