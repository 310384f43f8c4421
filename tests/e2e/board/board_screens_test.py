"""The hospital's, technologist's, regulator's and duty screens in Chromium: each workflow is followed to the
screen at its other end. One browser plays one person at a time; the others act through the API.

With VIGIE_PICTURES=DIR the screens are kept there as pictures. VIGIE_PAGES=DIR serves the compiled pages
from there."""
import base64
import itertools
import os
import re
import shlex
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from federation import gateway
from federation.board import Board, Refused
from federation.browser import Browser
from hospitals import messages, mllp
from support.board.login_rig import PASSWORD
from support.case import EndToEnd
from support.pacs.mock_qido import MockQido, Series, Study
from support.pacs.rig import FAST, order_message
from support.ris import Ris
from support.terminal import Screen

HOSPITAL, TECHNOLOGIST, REGULATOR, COLLEAGUE = "501", "301", "201", "202"
HEAD, DEPUTY, SUPPORT, READER, SECOND_READER = "401", "405", "402", "101", "104"
OTHER_HOSPITAL, ASSISTANT = "502", "404"
PEOPLE = (HOSPITAL, OTHER_HOSPITAL, TECHNOLOGIST, REGULATOR, COLLEAGUE, HEAD, DEPUTY, SUPPORT, READER,
          SECOND_READER, ASSISTANT)
SECONDS = 90
ESCAPE, CTRL_ENTER = "\ue00c", "\ue009\ue007"
#: What must never be on a French screen: unfilled values, directory identifiers, event and task codes.
CODES = re.compile(r"undefined|\bNaN\b|\bnull\b|\[object|\{\d\}|\b[A-Z][a-z]+(?:[A-Z][a-z]+)+\b"
                   r"|\b[a-z]+_[a-z_]+\b|\b(?:CT|MR|CH-GAP)\b|(?<!urgentiste )(?<!manipulateur )\bch-gap"
                   r"|\b1 (?:autres|lisent|libres|examens)\b")


class Screens(EndToEnd):
    ids = itertools.count(1)

    @classmethod
    def setUpClass(cls):
        cls.browser = Browser(1366, 768)
        cls.addClassCleanup(cls.browser.end)

    def setUp(self):
        self.nodes = self.federation("lyon")
        # The limb protocol leaves its injection to the regulator.
        self.nodes.edit("directory.toml", (r'(?s)(code = "MEMBRE-TDM.*?)injection = false\n', r"\1"))
        self.nodes.start()
        self.board = self.nodes.start_board(people=PEOPLE)
        self.logins = {}
        self.resize(1366, 768)
        self.addCleanup(self.browser.open, "about:blank")

    def tearDown(self):
        self.assertEqual([line for line in self.browser.complaints() if "WebSocket" not in line], [])

    # Other people, through the API.

    def api(self, person):
        if person not in self.logins:
            self.logins[person] = self.board.log_in(person)
        return self.logins[person]

    def exam(self, number):
        return self.api(REGULATOR).ask("exams/" + number)

    def request(self, name, **more):
        form = {"id": f"form {next(self.ids)}", "modality": "CT", "region": "head", "urgency": "p2",
                "question": "Céphalées", "phone": "04 92 11 22 33",
                "patient": {"name": name, "given": "Anne", "birth_date": "1961-02-03", "sex": "F"}}
        return self.api(HOSPITAL).ask("requests", {**form, **more})["exam"]

    def submit(self, message):
        path = self.nodes.path("order.hl7")
        with open(path, "wb") as file:
            file.write(messages.encoded(message))
        (row,) = self.nodes.rows("submit", "--hl7", path, "--establishment", "ch-gap")
        return row["exam"]

    def feed(self, message):
        """@return The newest exam."""
        self.assertIn(b"MSA|AA", mllp.send_to(self.nodes.port("lyon", "ch-gap-ris"), message))
        return self.api(REGULATOR).ask("search", {})["exams"][0]["exam"]

    def accept(self, exam, protocol="CRANE-TDM v2", urgency="p2"):
        self.api(COLLEAGUE).do("claim", exam=exam)
        self.api(COLLEAGUE).do("accept", exam=exam, relevance="yes", protocol=protocol, urgency=urgency)
        return exam

    def ready(self, name, urgency="p2"):
        exam = self.accept(self.request(name), urgency=urgency)
        self.api(TECHNOLOGIST).do("acquisition_complete", exam=exam, images=12)
        return exam

    def start_reading(self, person):
        """@return The exam that the reader is offered and accepts."""
        event_stream = self.api(person).listen("reader")
        self.addCleanup(event_stream.close)
        self.api(person).do("set_reader", mode="free")
        exam = event_stream.wait_for("ReadOffered", SECONDS)["exam"]
        self.api(person).do("accept_offer", exam=exam)
        return exam

    def sign(self, person, text, **more):
        exam = self.start_reading(person)
        self.api(person).do("sign", exam=exam, text=text, **more)
        self.api(person).do("set_reader", mode="away")
        return exam

    def ask(self, exam, question):
        self.api(REGULATOR).do("claim", exam=exam)
        self.api(REGULATOR).do("ask_info", exam=exam, question=question)
        return exam

    def take_duty(self):
        self.api(HEAD).do("take_duty", "duty_head", number=self.api(HEAD).ask("status")["duty"]["number"])

    # The person at the browser.

    def become(self, person):
        self.browser.open(self.board.link(person))
        self.reads("liaison ok")

    def go(self, address):
        self.browser.run("location.hash = arguments[0]", address)

    def resize(self, width, height):
        self.browser.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {
            "width": width, "height": height, "deviceScaleFactor": 1, "mobile": False})

    def until(self, what, check):
        return self.browser.wait(what, check, SECONDS)

    def text(self, selector):
        return self.browser.run("return [...document.querySelectorAll(arguments[0])]"
                                ".map((one) => one.innerText).join('\\n')", selector)

    def reads(self, text, selector="body"):
        self.until(f"{text!r} in {selector}", lambda: text in self.text(selector))

    def lacks(self, text, selector="body"):
        self.until(f"no {text!r} in {selector}", lambda: text not in self.text(selector))

    def press(self, text):
        self.browser.press(text, SECONDS)

    def click(self, selector):
        def clicked():
            return self.browser.run("const one = document.querySelector(arguments[0]);"
                                    "if (one) { one.focus(); one.click(); } return !!one", selector)
        self.until(selector, clicked)

    def keys(self, text):
        self.browser.driver.switch_to.active_element.send_keys(text)

    def shortcut(self, letter):
        self.keys("\ue00a" + letter)  # with Alt, which works right after typing too

    def typed(self):
        return self.browser.run("return [...document.querySelectorAll('input:not([type=radio]), textarea')]"
                                ".map((one) => one.value).join('\\n')")

    def saved(self):
        self.until("the draft to be saved", lambda: self.text("[data-draft][data-state=saved]"))

    def expect_alarm(self, title):
        self.until(f"the alarm {title!r}", lambda: f"(!) {title}" in self.browser.driver.title)

    def is_in_sight(self, selector):
        return self.browser.run("""
            const one = document.querySelector(arguments[0]);
            const box = one.getBoundingClientRect();
            const isUncut = [one, ...one.querySelectorAll('pre')].every(
                (part) => part.scrollHeight <= part.clientHeight + 1);
            const onTop = document.elementFromPoint(box.left + box.width / 2, box.top + 4);
            return isUncut && one.contains(onTop) && box.top >= -1 && box.bottom <= innerHeight;""", selector)

    def check_wording(self, name):
        """Checks the wording of the screen as it is now."""
        if folder := os.environ.get("VIGIE_PICTURES"):
            self.browser.picture(os.path.join(folder, name + ".png"))
        self.assertEqual(CODES.findall(self.browser.shown()), [], name)

    # Workflows.

    @pytest.mark.short
    def test_a_request_is_a_draft_of_one_person_and_arrives_with_its_side_and_risks(self):
        self.become(HOSPITAL)
        self.press("Demander un examen")
        for label, text in (("Nom de naissance", "VASSEUR"), ("Pourquoi", "Ischémie du mollet"),
                            ("Allergies", "IODE : choc"), ("Créatinine", "310"), ("Implant", "stent"),
                            ("Téléphone", "04 92 55 66 77")):
            self.browser.type(label, text)
        self.press("Scanner membre")
        self.press("Envoyer la demande")
        self.reads("Il manque : le côté")
        self.press("gauche")
        self.saved()
        self.become(OTHER_HOSPITAL)
        self.press("Demander un examen")
        self.assertNotRegex(self.typed(), "VASSEUR|IODE|55 66")
        self.become(HOSPITAL)
        self.until("the form to come back", lambda: "VASSEUR" in self.typed())
        self.check_wording("request-form")
        self.press("Envoyer la demande")
        self.reads("GAUCHE", ".hospital-list tr")
        self.press("Demander un examen")
        self.assertEqual(self.typed().split("\n").count("04 92 55 66 77"), 1)
        self.assertNotRegex(self.typed(), "VASSEUR|IODE|310")

        self.become(REGULATOR)
        self.reads("GAUCHE", ".reg-item")
        self.press("Prendre la plus urgente")
        self.reads("310 µmol/L", "[data-region=safety]")
        self.reads("injection prévue ou possible", "[data-region=risks]")
        self.shortcut("o")
        self.keys("Sans injection, <b>deux</b> mollets")
        self.check_wording("regulator-risks")
        self.shortcut("v")
        self.reads("IODE : choc", "dialog")
        self.check_wording("regulator-confirm")
        self.keys("\n")  # one key too many goes back
        self.lacks("IODE", "dialog")
        (row,) = self.api(REGULATOR).ask("exams?of=open")["exams"]
        self.assertEqual((row["state"], row["side"]), ("IN_REGULATION", "left"))
        self.shortcut("v")
        self.press("Accepter quand même")
        self.reads("accepté")

        self.become(TECHNOLOGIST)
        self.reads("IODE : choc", "[data-region=safety]")
        self.reads("GAUCHE", ".hospital-now")
        self.reads("Sans injection, <b>deux</b> mollets", "[data-region=instructions]")
        self.check_messages_and_new_instructions(row["exam"])
        for label, text in (("Nombre d’images", "320"), ("Dose", "412,5"), ("Appareil", "Scanner 2\n")):
            self.browser.type(label, text)
        self.reads("VASSEUR", "[data-region=performed]")
        self.assertEqual(self.exam(row["exam"])["dose"], "PDL 412,5 mGy.cm ; appareil : Scanner 2")

    def check_messages_and_new_instructions(self, exam):
        """The technologist has the exam on screen, before and after."""
        self.press("Écrire un message")
        self.browser.type("Nouveau message", "Le patient ne tient pas allongé.")
        self.press("Envoyer le message")
        self.reads("non lu", ".hospital-now [data-region=messages]")
        self.become(REGULATOR)
        self.reads("VASSEUR", "[data-region=messages]")
        self.check_wording("regulator-follow-up")
        self.press("Lire et répondre")
        self.reads("ne tient pas allongé", "dialog")
        self.browser.type("Nouveau message", "Un seul mollet, alors.")
        self.press("Envoyer le message")
        self.lacks("Messages non lus")
        self.check_wording("regulator-record")
        self.press("Changer le protocole")
        self.until("the old instructions", lambda: "<b>deux</b>" in self.typed())
        self.browser.type("Protocole", "TDM d'un membre")
        self.browser.type("Consignes", "Mollet gauche seul", replace=True)
        self.browser.type("Motif", "douleur")
        self.press("J’en ai tenu compte")
        self.check_wording("regulator-new-protocol")
        self.press("Changer le protocole")
        self.until("the new version", lambda: self.exam(exam)["protocol_version"] == 2)
        self.become(TECHNOLOGIST)
        self.reads("Mollet gauche seul", "[data-region=instructions]")
        self.reads("PROTOCOLE CHANGÉ", "[data-region=protocol]")
        self.reads("Un seul mollet, alors.", ".hospital-now")
        self.check_wording("technologist-instructions")

    def start_pacs(self):
        pacs = MockQido()
        self.addCleanup(pacs.end)
        gateway.enable(self.nodes, ["ch-gap"])
        hospitals = [{"name": "ch-gap", "issuers": ["GAP"], "quiet": "1 s"}]
        port = self.nodes.port("lyon", "client_listen") + 6  # `vigie init` uses four of a centre's ten ports
        gateway.Gateway(self.nodes, "pacs", port, {"url": pacs.url, **FAST}, hospitals).start()
        return pacs

    def decide(self, button, reason):
        self.browser.type("Motif", reason)
        self.press(button)
        self.lacks("Motif", "[data-region=study-decision]")

    def test_the_regulator_decides_on_studies_with_both_patients_in_view(self):
        pacs = self.start_pacs()
        own = self.accept(self.submit(order_message("N1", "A0", "71")))
        other = self.accept(self.submit(order_message("N2", "A2", "72").replace("LEBŒUF".encode(), b"ROUX")))
        pacs.studies += [Study("2.25.1", "A1", "71", [1, 24]), Study("2.25.2", "A2", "99"),
                         Study("2.25.3", "A3", "98")]
        self.become(REGULATOR)
        self.expect_alarm("")
        self.reads("ROUX", "[data-region=study-doubt] .different")
        self.assertRegex(self.text("[data-region=study-doubt] .different"), r"(?s)ROUX\s+LEBŒUF.*72\s+99")
        self.reads(own, "[data-region=study-offered]")
        self.assertEqual(self.text("[data-region=study-offered] .different"), "")
        self.reads("A3", "[data-region=studies-unrequested]")
        self.check_wording("regulator-studies")

        self.click("[data-region=study-offered] .main")
        self.decide("Rattacher les images", "même patiente")
        self.until("its images", lambda: self.exam(own)["state"] == "READY")
        self.lacks(own, "[data-region=studies-to-check]")
        self.press("Écarter")
        self.reads("ROUX", "dialog")
        self.decide("Écarter les images", "patient du service de jour")
        self.reads("service de jour", "[data-region=studies-dismissed]")

        self.click("[data-region=studies-unrequested] .row-actions button")
        self.browser.type("Nom, date", "roux\n")
        self.lacks(own, "dialog")
        self.check_wording("regulator-find-exam")
        self.press("Comparer avec " + other)
        self.browser.type("Motif", "erreur à la console\n")  # Enter alone does not link another patient
        self.reads("98", "dialog .different")
        self.check_wording("regulator-link")
        self.assertEqual(self.exam(other)["linked_studies"], [])
        self.press("Identités différentes")
        self.press("Rattacher les images")
        self.until("the link", lambda: self.exam(other)["linked_studies"])
        self.lacks("Images sans demande")

        del pacs.studies[0]
        self.reads(own, "[data-region=study-gone]")
        self.press("Détacher")
        self.decide("Détacher les images", "supprimées")
        self.assertEqual(self.exam(own)["linked_studies"], [])
        self.go("#exam/" + other)
        self.press("Agir sur cet examen")
        self.press("Images rattachées")
        self.press("Détacher")
        self.decide("Détacher les images", "finalement non")
        self.reads("A3", "[data-region=studies-unrequested]")

        self.become(TECHNOLOGIST)
        self.reads("0 image reçue par le PACS", "[data-region=received-images]")
        exam = self.browser.run("return document.querySelector('.hospital-now').dataset.exam")
        accession, patient = ("A0", "71") if exam == own else ("A2", "72")
        pacs.studies.append(Study("2.25.4", accession, patient, [1, 30]))
        self.reads("30 images reçues par le PACS", "[data-region=received-images]")
        self.reads("n’est plus à réaliser", ".hospital-now")
        self.check_wording("technologist-pacs")
        self.browser.type("Dose", "850\n")
        self.until("the dose", lambda: self.exam(exam)["dose"] == "PDL 850 mGy.cm")

        self.become(REGULATOR)
        console = Screen(self.nodes, "regulate", person=Path(self.nodes.person(203)).stem)
        self.addCleanup(console.end)
        console.sees("session ouverte")
        self.decide_on_misfits_and_a_shared_study(pacs, console)
        self.resolve_stalled_images(pacs, console)

    def decide_on_misfits_and_a_shared_study(self, pacs, console):
        head, chest, neck = (self.accept(self.submit(order_message(n, "A" + n, "75"))) for n in "567")
        offer = "[data-region=study-offered]"
        pacs.studies += [Study("2.25.5", "A5", "75", date="20190301"),
                         Study("2.25.6", "A5", "75", [Series(1, modality="CR", storage="1")])]
        for reason in ("LA DATE NE CORRESPOND PAS", "AUTRE MODALITÉ"):
            self.reads(reason, offer)
        console.type("etudes\r")
        console.sees("AUTRE MODALITÉ", console.sees("ch-gap : 2.25.6"))
        self.check_wording("regulator-misfits")
        self.click(offer + "[data-study='2.25.6'] .actions > button:nth-of-type(3)")
        self.decide("Ne plus proposer", "radio du service")
        self.lacks("AUTRE MODALITÉ")
        self.press("Rattacher à cet examen")
        self.reads("LA DATE NE CORRESPOND PAS", "dialog")
        self.check_wording("regulator-link-misfit")
        self.decide("Rattacher les images", "second avis")
        pacs.studies.append(Study("2.25.7", "A5", "75"))
        self.reads("déjà rattachées à " + head, offer)
        self.check_wording("regulator-shared-study")
        console.sees(f"rattacher {neck} 2.25.7 MOTIF ou fait")
        console.type(f"rattacher {neck} 2.25.7 une seule hélice\r")
        self.lacks(neck, offer)
        self.click(f"{offer}[data-exam={chest}] .main")
        self.decide("Rattacher les images", "une seule hélice")
        self.assertEqual({self.exam(one)["state"] for one in (head, chest, neck)}, {"READY"})

    def shorten(self, *rules: str) -> None:
        path, directory = self.nodes.path("short-rules.toml"), self.nodes.vigie("directory", "show")
        with open(path, "w", encoding="utf-8") as file:
            file.write(re.sub(f'({"|".join(rules)}) = .*', r'\1 = "1 s"', directory))
        self.nodes.vigie("directory", "apply", path)

    def resolve_stalled_images(self, pacs, console):
        task = "[data-region=images_stalled]"
        self.shorten("images_stalled")
        exam = self.accept(self.submit(order_message("N8", "A8", "78")), urgency="p1")
        pacs.studies.append(Study("2.25.8", "A8", "78", [1]))
        self.reads("Aucune image", task)
        self.check_wording("regulator-stalled")
        console.sees(f"complet {exam} IMAGES")
        console.type(f"complet {exam} 12\r")
        self.lacks(exam, task)
        event_stream = self.api(READER).listen("reader")
        self.addCleanup(event_stream.close)
        self.api(READER).do("set_reader", mode="free")
        event_stream.wait_for("ReadOffered", SECONDS)
        self.api(READER).do("decline_offer", exam=exam, reason="images")
        self.reads("n’a pas pu les lire", task)
        self.check_wording("regulator-declined")
        self.press("Lire avec ces images-là")
        self.click("dialog .main")
        self.lacks(exam, task)
        self.assertEqual(self.exam(exam)["tasks"], [])

    def test_a_phone_call_is_a_draft_that_the_next_call_does_not_inherit(self):
        self.become(REGULATOR)
        self.shortcut("t")
        self.browser.type("Hôpital", "gap")
        self.browser.type("Examen", "crane")
        self.browser.type("Nom", "LAMBERT")
        self.browser.type("Côté", "droit")
        self.saved()
        self.browser.driver.refresh()
        self.press("Appel P0")
        self.reads("Demande par téléphone", "dialog")
        self.assertNotIn("LAMBERT", self.typed())
        self.keys(ESCAPE)
        self.press("Reprendre l’appel : LAMBERT")
        self.check_wording("phone-form")
        self.press("Enregistrer, puis accepter")
        self.reads("LAMBERT", ".reg-taken")
        self.reads("DROIT", ".reg-taken")
        self.lacks("Reprendre l’appel")
        self.shortcut("h")
        self.keys("rappelle\n")
        self.reads("LAMBERT", "[data-region=held]")
        self.check_fields_without_a_place()

    def check_fields_without_a_place(self):
        """The regulator is at the browser, and nothing waits."""
        exam = self.submit(messages.message(
            "ORM^O01", "PID|||7001^^^CH-GAP^PI||ETIENNE^Paul||19500607|M", "ORC|NW|CMD7001",
            "OBR|1|CMD7001||^Scanner du crâne|||||||||Chute|||||||||||CT",
            "ZXY|1|Venir avec son tuteur"))
        self.press("Prendre la plus urgente")
        self.press("Autres informations")
        self.reads("Venir avec son tuteur", ".reg-taken")
        self.shortcut("v")  # one key is enough without a risk
        self.reads(exam + " accepté")
        self.become(TECHNOLOGIST)
        self.press("Autres informations")
        self.reads("Venir avec son tuteur", ".hospital-now")

    def test_events_do_not_change_the_exam_under_a_regulators_keys(self):
        first, second = self.request("AUBRY"), self.request("BRUNET")
        for exam in (first, second):
            self.api(REGULATOR).do("claim", exam=exam)
        self.become(REGULATOR)
        self.reads("AUBRY", ".reg-taken")
        self.shortcut("r")
        self.keys("Déjà fait")
        self.api(HOSPITAL).do("cancel", exam=first, reason="transféré")
        self.reads("n’est plus à réguler", ".reg-taken")
        self.keys(" hier")
        self.assertIn("Déjà fait hier", self.typed())
        self.keys(ESCAPE)
        self.lacks("Refuser", "dialog")
        self.shortcut("v")
        self.click(f".reg-item[data-exam='{second}']")
        self.reads("BRUNET", ".reg-taken")
        self.shortcut("r")
        self.reads(second, "dialog")
        self.assertNotIn("Déjà fait", self.typed())
        self.assertEqual(self.exam(second)["state"], "IN_REGULATION")

    def test_a_changed_side_stops_the_technologist_and_reaches_the_regulator(self):
        knee = {"id": "knee", "region": "limb", "procedure": "Scanner du genou"}
        exam = self.accept(self.request("CARON", side="left", **knee), "MEMBRE-TDM v1")
        other = self.accept(self.request("DUVAL"))
        self.become(TECHNOLOGIST)
        self.reads("GAUCHE", ".hospital-now")
        self.request("CARON", side="right", **knee)
        self.expect_alarm("DEMANDE MODIFIÉE")
        self.assertRegex(self.text(".hospital-now").lower(), r"gauche\s*→\s*droit")
        self.check_wording("technologist-change")
        self.shortcut("d")
        self.assertIsNone(self.browser.find("Commencer", "button:enabled"))
        self.assertIsNone(self.browser.find("Images complètes", "button:enabled"))
        self.assertEqual(self.exam(exam)["state"], "PROTOCOLLED")
        self.press("J’ai pris connaissance")
        self.press("Commencer")
        self.reads("Commencé à")
        # The scanner's own message ends the exam; the next patient does not slide under the keys.
        self.api(TECHNOLOGIST).do("acquisition_complete", exam=exam, images=80)
        self.reads("n’est plus à réaliser", ".hospital-now")
        self.shortcut("d")
        self.press("Examen suivant")
        self.reads("DUVAL", ".hospital-now")
        self.assertEqual(self.exam(other)["state"], "PROTOCOLLED")

        self.become(REGULATOR)
        self.expect_alarm("DEMANDE MODIFIÉE")
        self.reads("CARON", "[data-region=review_change]")
        self.assertRegex(self.text("[data-region=review_change]").lower(), r"gauche\s*→\s*droit")
        self.check_wording("regulator-change")
        self.press("Le protocole convient")
        self.keys("même protocole\n")
        self.lacks("CARON", "[data-region=review_change]")

    def colours(self):
        """The texts of the red and amber items."""
        return self.text("main :is(.callout, .warn, .bad, .tone-warn, .tone-bad, .risk-summary,"
                         "[data-status=present])")

    def test_only_a_present_hazard_is_red_and_a_late_one_has_one_box(self):
        def send(control, *more):
            """The patient is fictitious."""
            return self.feed(messages.message(
                "ORM^O01", "PID|||7002^^^CH-GAP^PI||GIRAUD^Maud||19720607|F", f"ORC|{control}|CMD7002",
                "OBR|1|CMD7002||^Scanner abdominal injecté|||||||||Douleur fébrile, abcès ?|||||||||||CT",
                "OBX|1|ST|A^Allergie au latex^L||Non", "OBX|2|ST|G^Grossesse^L||Non",
                "OBX|3|NM|C^Créatinine^L||66|umol/L", *more, "ZXY|1|Venir avec sa fille"))

        def check_calm(name):
            self.reads("abcès ?", "[data-region=clinical-question]")
            self.check_wording(name + "-ordinary")
            self.assertEqual(self.colours(), "")
        exam = send("NW")
        self.become(REGULATOR)
        self.press("Prendre la plus urgente")
        check_calm("regulator")
        self.shortcut("v")
        self.reads(exam + " accepté")
        self.become(TECHNOLOGIST)
        check_calm("technologist")
        send("XO", "OBX|4|ST|I^Allergie à l'iode^L||Oui", "NTE|1||Choc en 2021")
        self.reads("iode", "[data-region=ack-change]")
        self.reads("Choc en 2021", "[data-status=present]")
        self.check_wording("technologist-hazard")
        self.press("J’ai pris connaissance")
        self.reads("PAS ENCORE revu", "[data-region=changes]")

        self.request("GIRAUD", patient={"name": "GIRAUD", "given": "Maud", "birth_date": "1972-06-07",
                                        "sex": "F", "number": "7002"})
        self.become(REGULATOR)
        self.reads("iode", "[data-region=review_change]")
        self.reads("injection portale", "[data-region=review_change]")
        self.press("Prendre la plus urgente")
        self.reads("Scanner abdominal injecté", "[data-region=recent-exams]")
        self.check_wording("regulator-hazard")
        self.api(REGULATOR).do("close_task", exam=exam, task="review_change", reason="prémédication")
        self.become(TECHNOLOGIST)
        self.reads("a revu le protocole", "[data-region=review]")

    @pytest.mark.short
    def test_a_critical_correction_leads_with_its_conclusion_and_its_changed_words(self):
        text = ("INDICATION :\nChute.\n\nRÉSULTATS :\n- Espaces péricérébraux : collection {0} de 9 mm.\n"
                "- Os : pas de fracture.\n\nCONCLUSION :\nCollection sous-durale {0} aiguë.")
        self.ready("MOREL")
        exam = self.sign(READER, text.format("droite"), critical="HSD")
        self.api(HOSPITAL).do("ack_critical", exam=exam)
        self.ask(self.request("NOEL"), "Depuis quand ?")
        self.api(READER).do("revise_report", exam=exam, kind="correction", text=text.format("gauche"))
        self.become(HOSPITAL)
        self.reads("gauche\ngauche", ".hospital-need.critical:first-child ins")
        self.assertRegex(self.text("[data-region=report-text]"), "^CONCLUSION")
        self.check_wording("hospital-correction")
        self.press("Demander un examen")
        for required in ("textarea", "[type=tel]", "[type=submit]"):
            self.assertTrue(self.is_in_sight(".hospital-form " + required), required)
        self.check_wording("hospital-form")

    def test_a_locked_screen_alerts_without_receiving_the_patient(self):
        account = {"name": self.api(REGULATOR).ask("me")["name"], "password": PASSWORD}
        address = self.api(REGULATOR).address
        self.nodes.vigie(*shlex.split(Board(address).ask("enrol", account)["command"])[1:])
        self.browser.open(address)
        self.browser.type("Nom", account["name"])
        self.browser.type("Mot de passe", PASSWORD + "\n")
        self.reads("liaison ok")
        self.press("Menu")
        self.press("Verrouiller")
        self.reads("Écran verrouillé")
        exam = self.request("FABRE", urgency="p0")
        self.expect_alarm("")
        self.api(COLLEAGUE).do("hold", exam=exam, reason="patient FABRE au bloc")
        self.api(COLLEAGUE).do("resume", exam=exam)
        self.expect_alarm("")
        self.assertNotIn("FABRE", self.browser.run("return document.body.textContent"))
        self.browser.type("Mot de passe", PASSWORD + "\n")
        self.reads("FABRE")

    def test_a_request_for_p0_alerts_the_regulators_and_the_hospital_sees_the_answer(self):
        exam = self.ready("FABRE")
        self.start_reading(READER)
        self.become(HOSPITAL)
        self.click(f"tr[data-exam='{exam}'] .row-opener")
        self.press("Plus urgent")
        self.press("P0 vital")
        self.check_wording("hospital-raise")
        self.browser.type("Ce qui a changé", "Glasgow 7\n")
        self.reads("P0 demandé, pas encore accordé", ".hospital-list tr")
        self.check_wording("hospital-p0-asked")

        self.become(REGULATOR)
        self.expect_alarm("L’HÔPITAL DEMANDE P0")
        self.reads("Glasgow 7", "[data-region=urgency_asked]")
        self.check_wording("regulator-p0-asked")
        self.press("Laisser en P1")
        self.keys("déjà en lecture\n")
        self.lacks("Glasgow 7")
        self.become(HOSPITAL)
        self.reads("P0 non retenu", ".hospital-list tr")

        self.become(REGULATOR)
        self.api(HOSPITAL).do("set_urgency", exam=exam, urgency="p0", reason="mydriase")
        self.reads("mydriase", "[data-region=urgency_asked]")
        self.press("Passer en P0")
        self.lacks("mydriase")
        self.assertEqual(self.exam(exam)["urgency"], "p0")

    def test_a_withdrawal_is_an_alarm_until_the_new_reading_arrives(self):
        self.ready("GIRAUD")
        exam = self.sign(READER, "Examen normal.")
        self.take_duty()
        self.become(HOSPITAL)
        self.reads("Comptes rendus arrivés")
        self.api(READER).do("revise_report", exam=exam, kind="withdrawal", text="Images d’un autre patient")
        self.expect_alarm("COMPTE RENDU RETIRÉ")
        self.reads("Nouvelle lecture : Images reçues", "[data-region=withdrawn]")
        self.assertNotIn("Comptes rendus arrivés", self.browser.shown())
        self.check_wording("hospital-withdrawal")
        self.press("J’ai pris connaissance du retrait")
        self.lacks("RETIRÉ", "[data-region=alarm]")
        self.reads("Images d’un autre patient", "[data-region=withdrawn]")

        self.become(HEAD)
        self.reads("Nouvelle lecture", ".task_new_report")
        self.assertNotIn("C’est fait", self.text(".task_new_report"))
        self.check_wording("duty-withdrawal")
        self.sign(SECOND_READER, "Hématome sous-dural.")
        self.lacks("RETIRÉ", ".duty-decisions")
        self.become(HOSPITAL)
        self.reads("Hématome sous-dural.", "[data-region=replaced]")
        self.assertEqual(self.text("[data-region=withdrawn], [data-region=second]"), "")

    def test_every_kind_of_critical_report_alarms_and_is_shown_whole(self):
        exam = self.ready("HUET")
        self.start_reading(READER)
        self.become(HOSPITAL)
        lines = "\n".join(f"Constatation {i} : sans particularité à ce niveau." for i in range(1, 12))
        for command, fields, whole in (
                ("preliminary", {"text": lines + "\nCONCLUSION : HSA probable"}, "HSA probable"),
                ("sign", {"text": lines + "\nCONCLUSION : HSA certaine"}, "HSA certaine"),
                ("revise_report", {"kind": "addendum", "text": "Anévrisme sylvien"}, "HSA certaine"),
                ("revise_report", {"kind": "correction", "text": f"{lines}\n{lines}\nEP"}, "\nEP")):
            kind = fields.get("kind", command)
            self.api(READER).do(command, exam=exam, critical="HSA", **fields)
            self.expect_alarm("RÉSULTAT CRITIQUE")
            for part in fields["text"].split("\nCONCLUSION : "):
                self.reads(part, "[data-region=critical]")
            self.reads(whole, "[data-region=critical]")
            self.check_wording("critical-" + kind)
            part = ".corrected" if kind == "correction" else ".hospital-report"  # longer than the screen
            self.assertTrue(self.is_in_sight("[data-region=critical] " + part), kind)
            self.press("J’ai lu ce résultat")
            self.lacks("CRITIQUE", "[data-region=critical]")
            self.assertNotIn("critical", self.exam(exam)["flags"])

    def test_a_second_reading_keeps_its_question_and_a_long_report_prints_whole(self):
        self.ready("IMBERT")
        exam = self.sign(READER, "\n".join(f"Ligne {i}" for i in range(150)))
        self.become(HOSPITAL)
        self.reads("IMBERT", "[data-region=new-reports]")
        self.check_wording("hospital-reports")
        download = "fetch(document.querySelector('[data-region=new-reports] a[download]').href)"
        self.assertRegex(self.browser.wait_for(download + ".then((reply) => reply.text())"), "^%PDF-")
        self.click(f"tr[data-exam='{exam}'] .row-opener")
        self.reads("Ligne 149", "dialog")
        self.check_wording("hospital-exam")
        pdf = base64.b64decode(self.browser.driver.execute_cdp_cmd("Page.printToPDF", {})["data"])
        self.assertGreaterEqual(len(re.findall(rb"/Type /Page\b", pdf)), 3)  # 150 lines need three
        self.press("Seconde lecture")
        self.browser.type("Question", "Fracture du rocher ?" + CTRL_ENTER)
        self.reads("Votre question : Fracture du rocher ?", ".hospital-list tr")
        self.sign(SECOND_READER, "Oui, à gauche.")
        self.reads("Oui, à gauche.", "[data-region=instruction]")
        self.reads("Fracture du rocher ?", "[data-region=instruction]")
        self.check_wording("hospital-second-reading")
        self.press("Compris")

    def test_the_duty_head_sees_what_a_reader_phoned_before_taking_the_exam_and_when_comparing(self):
        exam = self.ready("MOREL")
        self.start_reading(READER)
        epoch = self.exam(exam)["epoch"]
        self.api(READER).do("tell_result", exam=exam, to="urgentiste", text="hématome extradural")
        self.take_duty()
        self.become(HEAD)
        self.press(exam)
        self.press("Retirer au lecteur")
        self.reads("Déjà dit au téléphone", "dialog")
        self.reads("hématome extradural", "dialog")
        self.check_wording("duty-take-over")
        self.browser.type("Motif", "injoignable\n")
        self.reads("En attente d’un lecteur", "[data-region=exam-page]")
        self.press("Retour")
        self.start_reading(SECOND_READER)
        with self.assertRaises(Refused):  # it is kept as a late report
            self.api(READER).do("sign", exam=exam, epoch=epoch, text="Hématome temporal droit.")
        self.api(SECOND_READER).do("sign", exam=exam, text="Examen normal.")
        self.press("Comparer les textes")
        for text in ("hématome extradural", "Hématome temporal droit.", "Examen normal.", "Faire lire par"):
            self.reads(text, "dialog")
        self.check_wording("duty-compare")

    def test_a_question_stays_under_the_keys_when_a_colleague_answers_it(self):
        exams = [self.ask(self.request(name), "Allergie à l’iode ?") for name in ("NOEL", "OLIVIER")]
        self.become(HOSPITAL)
        self.click(f"[data-exam='{exams[0]}'] input")
        self.keys("oui")
        self.api(TECHNOLOGIST).do("provide_info", exam=exams[0], text="urticaire géante")
        self.reads("n’attend plus de réponse")
        self.keys(", en 2019")
        self.assertEqual(sorted(self.typed().split("\n")), ["", "oui, en 2019"])
        self.become(REGULATOR)
        self.press("Prendre la plus urgente")
        self.press("TDM crâne et angio")
        self.press("Accepter")
        self.reads("urticaire géante", "dialog [data-region=risks]")

    def test_a_date_of_birth_is_stored_as_the_form_shows_it_and_a_year_stays_a_year(self):
        self.become(HOSPITAL)
        self.press("Demander un examen")
        for label, text in (("Nom de naissance", "PERRIN"), ("Pourquoi", "Chute"), ("Téléphone", "04 92")):
            self.browser.type(label, text)
        self.press("Scanner crâne")
        for typed, shown in (("3/4/59", "03/04/1959"), ("040459", "04/04/1959"), ("1/1/2999", "non comprise"),
                             ("05041959", "05/04/1959"), ("1959-04-06", "06/04/1959"),
                             ("vers 1950", "gardé tel quel"), ("31/2/1959", "non comprise")):
            self.browser.type("Né(e) le", typed, replace=True)
            self.reads(shown, ".hospital-form small")
        self.press("Envoyer la demande")
        self.reads("Il manque", ".hospital-form")
        self.browser.type("Né(e) le", "1920", replace=True)
        self.reads("année 1920 seule", ".hospital-form small")
        self.lacks("Il manque")
        self.check_wording("request-birth-year")
        self.press("Envoyer la demande")
        self.reads("PERRIN", ".hospital-list tr")
        (row,) = self.api(REGULATOR).ask("exams?of=open")["exams"]
        self.assertEqual(self.exam(row["exam"])["sealed"]["patient"]["birth_date"], "1920")

    def test_a_pregnancy_that_is_not_ruled_out_must_be_confirmed(self):
        exam = self.ask(self.request("QUENTIN", allergy="non"), "Grossesse exclue ?")
        self.api(HOSPITAL).do("provide_info", exam=exam, text="Non")
        self.become(REGULATOR)
        self.press("Prendre la plus urgente")
        self.reads("Aucune allergie signalée", ".reg-taken")
        self.shortcut("v")
        self.reads("Grossesse exclue ? Non", "dialog [data-region=risks]")
        self.check_wording("regulator-pregnancy")
        self.press("Retour")
        self.press("Questionner")
        self.browser.type("Question", "a" * 131 + "\n")
        self.reads("Texte trop long de 3 caractères", "dialog")
        self.assertEqual(self.exam(exam)["state"], "IN_REGULATION")
        self.browser.type("Question", " ", replace=True)
        self.press("Créatinine ?")
        self.check_wording("regulator-question")
        self.press("Questionner")
        self.reads("Créatinine ?", "[data-region=needs_info]")

    def test_the_regulator_is_offered_only_a_second_reading_of_a_signed_exam(self):
        self.ready("RENAUD")
        exam = self.sign(READER, "Examen normal.")
        self.become(REGULATOR)
        self.go("#regulator/" + exam)
        self.press("Demander une autre lecture")
        self.browser.type("Question", "Fosse postérieure ?")
        self.assertEqual(self.browser.run("return document.querySelector('dialog select').length"), 1)
        self.check_wording("regulator-another-reading")
        self.keys(CTRL_ENTER)
        (opinion,) = self.until("the reading", lambda: self.exam(exam)["opinions"])
        self.assertEqual(opinion["purpose"], "second_opinion")

    def test_a_refused_search_is_explained_in_french(self):
        self.become(REGULATOR)
        self.go("#exams?sort=height")
        self.reads("Un filtre de ce lien n’est pas valide.")
        self.go("#exams?from=2026-03-02&until=2026-02-02")
        self.reads("La période finit avant de commencer")
        self.go("#exams")
        self.browser.type("Date de naissance", "30/02/1959\n")
        self.reads("Date de naissance non reconnue")
        self.check_wording("search-refused")
        self.press("Effacer les filtres")
        self.browser.type("Patient ou numéro", "un deux trois quatre cinq six sept huit neuf\n")
        self.reads("Tapez de 1 à 8 mots ou numéros")

    def test_a_technologist_acknowledges_a_changed_side_while_the_exam_is_on_hold(self):
        knee = {"id": "knee", "region": "limb", "procedure": "Scanner du genou"}
        exam = self.accept(self.request("SIMON", side="left", **knee), "MEMBRE-TDM v1")
        self.api(REGULATOR).do("hold", exam=exam, reason="patiente au bloc")
        self.request("SIMON", side="right", **knee)
        self.become(TECHNOLOGIST)
        self.reads("DROIT", "[data-region=stopped] [data-region=ack-change]")
        self.reads("mis en attente : patiente au bloc", "[data-region=stopped]")
        self.check_wording("technologist-held-change")
        self.press("J’ai pris connaissance")
        self.until("the acknowledgement", lambda: "unacked_change" not in self.exam(exam)["flags"])
        self.assertEqual(self.exam(exam)["state"], "HELD")

    def test_an_assistant_records_an_answer_that_is_phoned_in_after_the_protocol(self):
        exam = self.accept(self.ask(self.request("TESSIER"), "Créatinine ?"))
        self.become(ASSISTANT)
        self.go("#assistant/" + exam)
        self.press("Noter la réponse")
        self.reads("Créatinine ?", "dialog form")
        self.check_wording("assistant-answer")
        self.browser.type("Texte", "310 µmol/L\n")
        self.reads("310 µmol/L", "[data-region=exam-dialog]")
        self.lacks("Noter la réponse", "dialog")
        self.assertEqual(self.exam(exam)["state"], "PROTOCOLLED")

    def test_actions_have_their_keys_and_drafts_and_a_late_cancellation_becomes_a_request(self):
        exam = self.accept(self.request("VIDAL"))
        self.become(HOSPITAL)
        self.click(f"tr[data-exam='{exam}'] .row-opener")
        self.reads("Plus besoin", "dialog")
        self.shortcut("x")
        self.keys("transférée")
        self.reads("enregistré", "[data-draft=drop]")
        self.check_wording("hospital-cancel")
        self.api(TECHNOLOGIST).do("acquisition_complete", exam=exam, images=12)
        self.keys("\n")
        self.reads("annulation demandée à la garde")

        self.become(HEAD)
        self.reads("Annulation demandée", ".duty-decisions")
        self.assertNotIn("Refuser l’annulation", self.browser.shown())
        self.take_duty()
        self.press("Refuser l’annulation")
        self.keys("images faites\n")
        self.lacks("Annulation demandée", ".duty-decisions")
        self.go("#exam/" + exam)
        for label in ("Épingler", "Désépingler"):
            self.reads(label + "\n", "[data-region=duty-actions]")
            self.shortcut("e")
            self.keys("aggravation\n")
            self.reads(label + ", c’est fait")
        self.shortcut("v")
        self.browser.type("Type de lecture", "Avis sp")
        self.browser.type("Compétence", "neuro")
        self.browser.type("Question", "Thrombose ?")
        self.reads("enregistré", "[data-draft=duty_read]")
        self.check_wording("duty-another-reading")
        self.keys(CTRL_ENTER)
        (opinion,) = self.until("the reading", lambda: self.exam(exam)["opinions"])
        self.assertEqual((opinion["purpose"], opinion["question"]), ("recourse", "Thrombose ?"))

    def test_support_resends_a_report_and_a_notice_that_the_hospital_rejected(self):
        code, first_codes = "AE", {}

        def answer(message):
            """A repeated MSH-10 gets the code of its first try."""
            control_id = messages.field(message, "MSH", 10)
            return messages.acknowledgement(message, first_codes.setdefault(control_id, code))
        self.enterContext(Ris(self.nodes)).answer = answer
        self.ready("JOLY")
        exam = self.sign(READER, "Examen normal.")
        refused = self.request("KLEIN")
        self.api(REGULATOR).do("claim", exam=refused)
        self.api(REGULATOR).do("refuse", exam=refused, reason="déjà réalisé", called_back=True)
        self.become(SUPPORT)
        self.reads("Compte rendu non remis", f"li[data-exam='{exam}']")
        self.reads("Avis de refus", f"li[data-exam='{refused}']")
        self.check_wording("support")
        self.press("Voir " + exam)
        self.reads("NON REMIS", "[data-region=exam-page]")
        self.assertNotIn("JOLY", self.browser.shown())
        self.press("Retour")
        code = "AA"
        self.click(f"li[data-exam='{exam}'] .button.main")
        self.browser.type("Motif", "interface réparée\n")
        self.lacks(exam, ".duty-decisions")
        self.assertEqual(self.exam(exam)["state"], "DELIVERED")

        self.take_duty()
        self.become(HEAD)
        self.reads("Avis de refus", ".duty-decisions")
        self.press("Renvoyer à l’hôpital")
        self.browser.type("Motif", "interface réparée\n")
        self.lacks("Avis de refus", ".duty-decisions")

    def test_a_new_p0_stands_out_among_more_than_a_thousand_waiting_exams(self):
        self.take_duty()
        self.api(HOSPITAL)

        def wait_for_reader(exam):
            self.api(HEAD).do("bypass", "duty_head", exam=exam, reason="afflux")
        with ThreadPoolExecutor(8) as pool:
            exams = list(pool.map(self.request, (f"P{i}" for i in range(1004))))
            last = self.request("DERNIER")
            self.become(REGULATOR)
            self.reads("1005", ".reg-waiting .count")
            self.reads("Les 200 plus urgentes")
            vital = self.request("VITAL", urgency="p0")
            self.reads("VITAL", ".reg-list li:first-child")
            self.api(HOSPITAL).do("cancel", exam=vital, reason="erreur")
            list(pool.map(wait_for_reader, exams))
        self.reads("DERNIER", ".reg-list li:only-child")
        wait_for_reader(last)
        self.become(HEAD)
        self.reads("Aucun P0 sans lecteur")
        self.shorten("relax_any", "offer_timeout_p0")
        stroke = self.ready("LEROY", "p0")
        self.reads("1 P0 SANS LECTEUR", "[data-region=vital]")
        self.expect_alarm("P0 SANS LECTEUR")
        self.reads("1000 examens affichés sur 1006", "[data-region=list-cut]")
        self.reads("1005 à lire", ".duty-room [data-urgency=p2]")
        self.check_wording("duty-full")
        self.press("Tous les examens ouverts 1006")
        self.reads("P0 1 · P1 0 · P2 1005", "dialog")
        self.reads("LISTE INCOMPLÈTE", "dialog")
        self.assertIn(stroke, self.text("dialog li").splitlines()[0])
        self.check_wording("duty-sheet")
        self.keys(ESCAPE)
        self.resize(390, 844)
        self.browser.run("scrollTo(0, document.body.scrollHeight)")
        self.check_wording("duty-phone")
        self.assertGreater(self.browser.run("return scrollY"), 844)
        self.assertTrue(self.is_in_sight("[data-region=vital]"))

        self.resize(1366, 768)
        self.api(HEAD).do("offer_duty", "duty_head", number=1, to=DEPUTY)
        self.become(DEPUTY)
        self.press("Prendre la garde")
        self.press("J’ai vu, je prends la garde")
        self.reads("La garde est à vous")
        self.become(HOSPITAL)
        self.reads("1006", "[data-region=in-progress] .count")
        self.reads("LEROY", "[data-region=in-progress] tbody tr:first-child")
