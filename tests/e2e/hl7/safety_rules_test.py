"""The room's safety rules as users meet them: over HTTP, at the console and in Chromium, with a hospital
that sends and receives HL7.

VIGIE_PICTURES=DIR keeps screenshots there."""
import itertools
import re
from pathlib import Path

import pytest

from federation import wait_until
from federation.board import Refused
from hospitals import mllp
from support.board.reader_screen import Window
from support.board.world import REGULATOR, TIMEOUT, World
from support.case import EndToEnd
from support.hl7 import order_line as hl7
from support.terminal import Screen

JUNIOR, SENIOR, TECHNOLOGIST, HEAD, REQUESTER = "101", "102", "301", "401", "501"
TYPIST = "104"  # also supervised: a console takes its session away from the board
ORDERS = itertools.count(8001)
FIRST, SECOND, REVIEW = "Fracture du plateau tibial.", "Simple contusion osseuse.", "Relu, je confirme."
LEFT, RIGHT = "Genou gauche intact.", "Genou droit intact."
DOSE = "PDL 310 mGy.cm"
#: Delays the page's next signature until release() is called, as a slow network would.
DELAY_SIGNATURE = """const plain = fetch;
    window.fetch = (...all) => !String(all[0]).includes('commands/sign') ? plain(...all) :
      new Promise((go) => { window.fetch = plain; window.release = go; }).then(() => plain(...all));"""


class SafetyRules(EndToEnd):
    @classmethod
    def setUpClass(cls):
        cls.hospital = cls.enterClassContext(mllp.Receiver())
        cls.world = World((JUNIOR, TYPIST, SENIOR, TECHNOLOGIST, HEAD, REQUESTER))
        cls.addClassCleanup(cls.world.end)
        cls.nodes = cls.world.nodes
        cls.nodes.listen = lambda: None  # `hospital` listens instead
        cls.nodes.edit("lyon/site.toml", (r'(?m)^results = ".*"$', f'results = "{cls.hospital.url}"'))
        cls.nodes.edit("directory.toml",
                       (rf'(?ms)^id = ({JUNIOR}|{TYPIST})$.*?^privilege = \[\s*{{',
                        r'\g<0> status = "supervised",'),
                       (r'(?m)^recipients = \["ch-gap-ris"\]', r'\g<0>\nprotocol_ack = true'))
        cls.nodes.set_rules(task="1 s")
        cls.world.start()
        head = cls.world.api(HEAD)
        head.do("take_duty", number=head.ask("status")["duty"]["number"])
        cls.page = None  # Chromium starts with the first case that needs it

    def setUp(self):
        self.orders = {}

    def tearDown(self):
        if self.page:
            self.page.open("about:blank")
        for exam in self.orders:
            if "review_change" in self.tasks(exam):
                self.do(HEAD, "close_task", exam, task="review_change", reason="fin du test")
        for row in self.world.api(HEAD).ask("exams?of=open")["exams"]:
            if row["state"] in ("READING", "PRELIMINARY"):
                self.do(HEAD, "take_over", row["exam"], reason="fin du test")
            if row["state"] not in ("HELD", "VALIDATED", "DELIVERED"):
                self.do(HEAD, "hold", row["exam"], reason="fin du test")

    def do(self, person, command, exam, **fields):
        return self.world.api(person).do(command, exam=exam, **fields)

    def refused(self, why, *command, **fields):
        with self.assertRaises(Refused) as caught:
            self.do(*command, **fields)
        self.assertEqual(caught.exception.body.get("why"), why, caught.exception.body)
        return caught.exception.body

    def exam(self, number, person=HEAD):
        return self.world.api(person).ask("exams/" + number)

    def tasks(self, exam):
        return [one["task"] for one in self.exam(exam)["tasks"]]

    def child(self, exam):
        return self.exam(exam)["children"][-1]

    def feed(self, number, segments):
        message = hl7.message("ORM^O01", hl7.patient(number, "ROCHE^Paul"), segments)
        answer = hl7.exchange(self.nodes, message)
        self.assertIn("MSA|AA|", answer)
        return answer

    def order(self, words="Scanner du genou", side="LT", modality="CT"):
        number = str(next(ORDERS))
        answer = self.feed(number, hl7.order("NW", number, side, words, modality))
        exam = re.search(r"exam=([A-Z]{3}-\w+)", answer)[1]
        self.orders[exam] = number
        return exam

    def change_side(self, exam):
        self.feed(self.orders[exam], hl7.order("XO", self.orders[exam], "RT", "Scanner du genou"))

    def protocolled(self, protocol="MEMBRE-TDM v1", **order):
        exam = self.order(**order)
        self.world.accept(exam, protocol, "p3")
        return exam

    def ready(self, *protocol, **order):
        exam = self.protocolled(*protocol, **order)
        self.world.complete_images(exam)
        return exam

    def take(self, person, exam):
        api = self.world.api(person)
        event_stream = api.listen("reader")
        self.addCleanup(event_stream.close)
        api.do("set_reader", mode="free")
        self.do(person, "accept_offer", exam,
                epoch=event_stream.wait_for("ReadOffered", TIMEOUT, exam=exam)["epoch"])
        api.do("set_reader", mode="away")
        return exam

    def read(self, exam, text=FIRST):
        self.do(SENIOR, "sign", self.take(SENIOR, exam), text=text)
        return exam

    def countersign(self, review, text):
        draft = self.exam(self.take(SENIOR, review), SENIOR)["countersign"]
        self.do(SENIOR, "sign", review, text=text, countersigns=draft["index"])

    def assert_delivered(self, exam, text, never=None):
        def messages():
            return b"".join(hl7.about(self.hospital, self.orders[exam]))
        wait_until("the delivery", lambda: text.encode() in messages()
                   and self.exam(exam)["state"] == "DELIVERED", TIMEOUT)
        if never:
            self.assertNotIn(never.encode(), messages())
            self.assertNotIn(never, str(self.exam(exam, REQUESTER)))

    @classmethod
    def enter(cls, person):
        if not cls.page:
            cls.page = Window(1366, 768)
            cls.addClassCleanup(cls.page.end)
        cls.page.open(cls.world.links[person])
        cls.page.reads("liaison ok")
        return cls.page

    def test_a_second_opinion_waits_behind_an_unread_stroke(self):
        stroke = {"words": "Scanner cérébral", "side": ""}
        first = self.read(self.ready("AVC-TDM v3", **stroke))
        self.do(REQUESTER, "ask_read", first, purpose="second_opinion", question="Un doute")
        self.take(JUNIOR, self.ready("AVC-TDM v3", **stroke))
        self.assertEqual(self.exam(self.child(first))["urgency"], "p2")

    def test_a_review_follows_the_urgency_and_covers_one_text(self):
        exam = self.take(JUNIOR, self.ready())
        self.refused("kept_preliminary", JUNIOR, "sign", exam, text=FIRST)
        self.do(REGULATOR, "set_urgency", exam, urgency="p0", reason="ischémie")
        self.assertEqual(self.exam(self.child(exam))["urgency"], "p0")
        self.countersign(self.child(exam), FIRST)
        self.refused("awaits_review", JUNIOR, "revise_report", exam, kind="correction", text=SECOND)
        self.do(HEAD, "revise_report", exam, kind="withdrawal", text="Erreur de patient")
        replacement = self.child(exam)
        self.refused("awaits_review", JUNIOR, "revise_report", exam, kind="correction", text=SECOND)
        self.assertEqual(self.exam(replacement)["state"], "READY")
        self.assertIn("new_report", self.tasks(exam))
        self.assert_delivered(exam, FIRST, never=SECOND)

        page = self.enter(HEAD)
        page.reads_in("decisions", "NON ENVOYÉ", SECOND)
        page.press("Renoncer à l’envoi")
        page.type("Motif", "un autre le relit")
        page.snapshot("duty-unsent")
        page.press("Renoncer à l’envoi")
        page.wait("the task to close", lambda: "unsent_revision" not in self.tasks(exam))

    def test_a_withdrawn_report_must_be_replaced(self):
        exam = self.read(self.ready())
        self.do(SENIOR, "revise_report", exam, kind="withdrawal", text="Erreur de patient")
        self.refused("report_withdrawn", SENIOR, "revise_report", exam, kind="addendum", text=SECOND)
        self.assertIn("new_report", self.tasks(exam))
        self.assertEqual(self.exam(self.child(exam))["state"], "READY")
        self.do(HEAD, "cancel", self.child(exam), reason="par erreur")
        page = self.enter(HEAD)
        page.press("Relancer la nouvelle lecture")
        page.type("Motif", "annulée par erreur")
        page.snapshot("duty-restart")
        page.press("Relancer la nouvelle lecture")
        page.reads("Relancer la nouvelle lecture, c’est fait")
        self.assertEqual(self.exam(self.child(exam))["state"], "READY")

    @pytest.mark.short
    def test_a_person_cannot_complete_an_unsafe_scan(self):
        complete = (TECHNOLOGIST, "acquisition_complete")
        self.refused("state", *complete, self.order(), images=9)
        exam = self.protocolled()
        self.do(TECHNOLOGIST, "record_dose", exam, dose=DOSE)
        self.assertEqual(self.do(*complete, exam, dose=DOSE)["why"], "dose_only")
        self.refused("no_images", REGULATOR, "acquisition_complete", exam, partial=True)
        self.assertEqual((self.exam(exam)["state"], self.exam(exam)["dose"]), ("ACQUIRING", DOSE))
        self.change_side(exam)
        self.refused("change_unacked", *complete, exam, images=9)
        self.do(HEAD, "hold", exam, reason="patient instable")
        self.refused("state", *complete, exam, images=9)
        cancelled = self.protocolled()
        self.do(REGULATOR, "cancel", cancelled, reason="patient transféré")
        self.assertEqual(self.refused("state", TECHNOLOGIST, "ack_protocol", cancelled, version=1)["about"],
                         ["CANCELLED"])
        mri = self.ready("RACHIS-IRM v2", words="IRM du rachis", side="", modality="MR")
        self.refused("no_radiation", *complete, mri, dose=DOSE)

        console = self.desk(self.nodes, "acquire", "--person", TECHNOLOGIST)
        console.hears("attached", TIMEOUT)
        console.type(f"complet {mri} 12 dose : {DOSE}")
        console.hears("refused", TIMEOUT, why="no_radiation")
        console.type(f"complet {self.protocolled()} 0 dose : {DOSE}")
        console.hears("dose_only", TIMEOUT)
        self.assertIsNone(console.seen("images_complete"))

    def test_an_automatic_technologist_acknowledges_a_change(self):
        exam = self.protocolled()
        self.change_side(exam)
        self.nodes.vigie("acquire", "--auto", "--count", "1", "--acquire-seconds", "0")
        self.assertEqual(self.exam(exam)["state"], "READY")

    def test_a_reported_scan_without_a_protocol_reaches_the_regulator(self):
        console = self.desk(self.nodes, "regulate", "--person", "201")
        page = self.enter(REGULATOR)
        console.hears("attached", TIMEOUT)
        exam = self.order()
        self.feed(self.orders[exam], f"ORC|SC|{self.orders[exam]}|||CM")
        console.hears("unapproved_scan", TIMEOUT, exam=exam, text="réalisé sans protocole")
        page.reads("réalisé sans protocole")
        page.press("Prendre la plus urgente")
        page.wait("the cause", lambda: "réalisé sans protocole" in page.element(".reg-taken").text)
        page.snapshot("unapproved-scan")
        console.type(f"fait {exam} hors-protocole manipulateur appelé")
        console.hears("close_task", TIMEOUT)

    @pytest.mark.short
    def test_a_changed_side_holds_a_programs_text(self):
        exam = self.take(SENIOR, self.ready())
        self.change_side(exam)
        for command in ("preliminary", "sign"):
            reply = self.refused("request_changed", SENIOR, command, exam, text=LEFT, revision=1)
            self.assertIn("côté GAUCHE → DROIT", reply["text"])
        self.assertEqual((self.exam(exam)["state"], self.exam(exam)["deliveries"]), ("READING", []))
        self.do(SENIOR, "sign", exam, text=RIGHT, revision=2)
        self.assert_delivered(exam, RIGHT, never=LEFT)

    def test_a_changed_side_holds_a_consoles_text(self):
        console = self.desk(self.nodes, "read", "--person", "103", "--accept-at-once")
        exam = self.ready()
        console.hears("reading", TIMEOUT, exam=exam)
        console.type("signer\n" + LEFT)
        console.hears("writing", TIMEOUT)
        self.change_side(exam)
        console.hears("changed", TIMEOUT)
        console.type(".")
        console.hears("refused", TIMEOUT, why="request_changed")
        self.assertIsNone(console.seen("signed"))
        console.type("signer " + LEFT)  # begun after the change, and still about the other side
        wait_until("another refusal", lambda: sum(row["op"] == "refused" for row in console.said) == 2)
        console.type(f"vu\nsigner\n{RIGHT}\n.")
        self.assert_delivered(exam, RIGHT, never=LEFT)

    def test_a_changed_side_holds_a_browsers_text(self):
        page = self.enter(SENIOR)
        exam = self.take(SENIOR, self.ready())
        page.write("report", LEFT)
        page.run(DELAY_SIGNATURE)
        page.press("Relire et signer")
        page.press("Signer et envoyer")
        page.wait("the signature", lambda: page.run("return !!window.release"))
        self.change_side(exam)
        page.run("release()")
        page.reads_in("read-back", "côté GAUCHE → DROIT", "NON ENVOYÉ", "J’ai pris connaissance", LEFT)
        page.snapshot("request-changed")
        self.assertFalse(page.is_enabled("Signer et envoyer"))
        page.press("J’ai pris connaissance")
        page.press("Retour")
        page.wait("the acknowledgement", lambda: not page.has("[data-region=ack-change]"))
        self.assertEqual(page.value("report"), LEFT)
        page.write("report", RIGHT)
        page.press("Relire et signer")
        page.press("Signer et envoyer")
        self.assert_delivered(exam, RIGHT, never=LEFT)

    def test_a_supervised_reader_resends_in_the_browser(self):
        page = self.enter(JUNIOR)
        exam = self.take(JUNIOR, self.ready())
        reviewer = self.desk(self.nodes, "read", "--person", "103", "--accept-at-once")
        page.write("report", FIRST)
        page.press("Relire et signer")
        page.press("Signer et envoyer")
        page.reads_in("submitted", exam)
        reviewer.hears("under_review", TIMEOUT, text=FIRST)
        reviewer.type("contresigner --tel-quel")
        self.assert_delivered(exam, FIRST)
        page.show(exam)
        page.press("Rectifier")
        page.write("correction", SECOND)
        page.press("Relire")
        page.press("Résultat critique")
        page.press("Signer et envoyer")
        page.reads_in("read-back", "NON ENVOYÉ")
        page.press("Retour")
        page.reads_in("unsent", "n’a PAS ce texte")
        self.assert_delivered(exam, FIRST)
        self.assertNotIn(SECOND.encode(), b"".join(hl7.about(self.hospital, self.orders[exam])))
        shown = self.exam(exam, REQUESTER)  # a held text that is critical is a finding, and no report (T61)
        self.assertNotIn(SECOND, str(shown["reports"]))
        self.assertEqual([mark["text"] for mark in shown["critical_result"]["marks"]], [SECOND])
        reviewer.hears("under_review", TIMEOUT, text=SECOND)
        reviewer.type("signer " + REVIEW)
        page.reads_in("unsent", REVIEW)
        page.snapshot("reviewed")
        page.press("Renvoyer ce texte")
        page.press("RÉPONSE de")
        page.press("Signer et envoyer")
        page.reads_in("read-back", "NON ENVOYÉ")  # an answer approves nothing
        reviewer.hears("under_review", TIMEOUT, exam=self.child(exam), text=SECOND)
        reviewer.type("contresigner --tel-quel")
        self.assert_delivered(exam, SECOND)
        self.assertIn("critical", self.exam(exam)["flags"])
        self.assertNotIn("unsent_revision", self.tasks(exam))

    def test_a_supervised_reader_resends_at_the_console(self):
        exam = self.take(TYPIST, self.ready())
        self.refused("kept_preliminary", TYPIST, "sign", exam, text=FIRST)
        self.countersign(self.child(exam), FIRST)
        screen = Screen(self.nodes, "read", person=Path(self.nodes.person(TYPIST)).stem)
        self.addCleanup(screen.end)
        screen.sees("session ouverte")
        screen.write_line(f"completer {exam} {SECOND}")
        screen.type(".\r")
        screen.sees("oui / non")
        screen.type("oui\r")
        at = screen.sees("votre texte est conservé, NON ENVOYÉ")
        self.assert_delivered(exam, FIRST, never=SECOND)
        page = self.enter(SENIOR)
        review = self.take(SENIOR, self.child(exam))
        page.reads_in("under-review", "addendum", SECOND)
        page.snapshot("under-review")
        self.do(SENIOR, "sign", review, text=REVIEW)
        at = screen.sees(f"completer {exam}", screen.sees(REVIEW, at))
        screen.type(f"completer {exam}\r")
        at = screen.sees(REVIEW, screen.sees("c'est votre texte soumis à relecture", at))
        screen.sees("confirmer / non", at)
        screen.type("confirmer\r")
        screen.sees("votre texte est conservé, NON ENVOYÉ", at)  # an answer approves nothing
        self.countersign(self.child(exam), SECOND)
        self.assert_delivered(exam, SECOND)
        self.assertNotIn("unread_answer", self.tasks(exam))
