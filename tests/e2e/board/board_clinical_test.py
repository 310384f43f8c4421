"""No clinical state lives in one browser, and a cut hides no critical result. In Chromium.

VIGIE_PICTURES=DIR saves a picture of each step there.
"""
import json
import os
import pathlib
import re
import shlex
import shutil
import tempfile
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from alone_centre import AloneCentre
from federation import Federation, wait_until
from federation.board import Board, BoardServer, Refused
from federation.browser import Browser
from hospitals import messages, mllp
from support.board.login_rig import PASSWORD
from support.case import EndToEnd
from support.programs import bin_dir
from support.terminal import Screen

TIMEOUT = 90
HOSPITAL, OTHER_HOSPITAL, REGULATOR, COLLEAGUE, HEAD = 501, 502, 201, 202, 401
LYON_READER, READER, TECHNOLOGIST = 101, 107, 301
PEOPLE = (HOSPITAL, OTHER_HOSPITAL, REGULATOR, COLLEAGUE, HEAD, LYON_READER, READER, TECHNOLOGIST)
LYON, MARSEILLE = "lyon", "marseille"
PLAIN_CT = "TDM abdomen et pelvis sans injection"


def knee_order(control: str, *more: str) -> str:
    return messages.message(
        "ORM^O01", "PID|||7001^^^CH-GAP^PI||ETIENNE^Paul||19500607|M", "PV1||I|CHIR||||||||||||||||V77",
        f"ORC|{control}|CMD7001^RIS",
        "OBR|1|CMD7001^RIS||X1^Scanner du genou gauche|||||||||Chute|||||||||||CT", *more)


class Rig(EndToEnd):
    nodes: Federation

    def setUp(self) -> None:
        self.boards: dict[str, BoardServer] = {}
        self.logins: dict[tuple[int, str], Board] = {}
        self.tabs: dict[tuple[int, str, str], str] = {}
        self.page = Browser(1366, 768)
        self.addCleanup(self.page.end)

    def start_board(self, site: str) -> None:
        self.boards[site] = self.nodes.start_board(site, PEOPLE)

    def console(self, subcommand: str, person: int) -> Screen:
        screen = Screen(self.nodes, subcommand, person=pathlib.Path(self.nodes.person(person)).stem)
        self.addCleanup(screen.end)
        return screen

    def feed(self, message: str) -> None:
        self.assertIn(b"MSA|AA", mllp.send_to(self.nodes.port(LYON, "ch-gap-ris"), message))

    def api(self, person: int, site: str = LYON) -> Board:
        if (person, site) not in self.logins:
            self.logins[person, site] = self.boards[site].log_in(person, "fr")
        return self.logins[person, site]

    def at(self, person: int, site: str = LYON, host: str = "127.0.0.1") -> None:
        """Another host name has its own cookies and storage, like another workstation."""
        if (person, site, host) not in self.tabs:
            self.page.driver.switch_to.new_window("window")
            self.page.resize(1366, 768)
            self.page.open(self.boards[site].link(person).replace("127.0.0.1", host, 1))
            self.tabs[person, site, host] = self.page.driver.current_window_handle
        self.page.driver.switch_to.window(self.tabs[person, site, host])

    def text(self, selector: str) -> str:
        return str(self.page.run("return [...document.querySelectorAll(arguments[0])]"
                                 ".map((one) => one.innerText).join('\\n')", selector))

    def sees(self, text: str, selector: str = "body", picture: str = "") -> None:
        self.page.wait(f"{text!r} in {selector}", lambda: text in self.text(selector), TIMEOUT)
        if picture and os.environ.get("VIGIE_PICTURES"):
            self.page.picture(os.path.join(os.environ["VIGIE_PICTURES"], picture + ".png"))

    def lacks(self, selector: str) -> None:
        self.page.wait("no " + selector, lambda: not self.text(selector), TIMEOUT)

    def press(self, *labels: str) -> None:
        for label in labels:
            self.page.press(label, TIMEOUT)

    def request(self, name: str, site: str = LYON, region: str = "abdomen_pelvis",
                hospital: int = HOSPITAL) -> str:
        return str(self.api(hospital, site).ask("requests", {
            "modality": "CT", "region": region, "urgency": "p1", "question": "Douleur", "allergy": "non",
            "phone": "04 92 11 22 33", "patient": {"name": name, "given": "Paul", "sex": "M"}})["exam"])

    def being_read(self, name: str, reader: int, site: str = LYON) -> str:
        exam, regulator = self.request(name, site, "head"), self.api(COLLEAGUE, site)
        regulator.do("claim", exam=exam)
        regulator.do("accept", exam=exam, relevance="yes", protocol="CRANE-TDM v2", urgency="p1")
        regulator.do("acquisition_complete", exam=exam, images=12)
        event_stream = self.api(reader, site).listen("reader")
        self.addCleanup(event_stream.close)
        self.api(reader, site).do("set_reader", mode="free")
        event_stream.wait_for("ReadOffered", TIMEOUT, exam=exam)
        self.api(reader, site).do("accept_offer", exam=exam)
        return exam

    def decide(self) -> None:
        self.press("Prendre la plus urgente", PLAIN_CT, "P0")
        self.page.type("Consignes", "Insuffisance rénale")
        self.sees(":", "[data-draft=decision][data-state=saved]")

    def sees_decision(self, picture: str = "") -> None:
        self.sees(PLAIN_CT + ", P0", ".reg-decide:not([hidden])", picture)
        self.assertEqual(self.instructions(), "Insuffisance rénale")

    def instructions(self) -> Any:
        return self.page.run("return document.querySelector('[data-purpose=instructions]')?.value")


class AbsentTechnologist(Rig):
    def test_the_regulator_reads_late_text_until_a_technologist_logs_in(self) -> None:
        self.nodes = self.federation(LYON)
        self.nodes.set_rules(protocol_ack="2 s")
        self.nodes.start()
        self.start_board(LYON)
        exam, hospital, regulator = self.request("ABSENT"), self.api(HOSPITAL), self.api(REGULATOR)
        console = self.console("regulate", COLLEAGUE)
        console.sees(exam)
        regulator.do("claim", exam=exam)
        regulator.do("accept", exam=exam, relevance="yes", protocol="ABDO-TDM v3", urgency="p1")
        self.at(REGULATOR, host="regulator.localhost")
        hospital.do("post_message", exam=exam, message="7", to="reader", text="Avait fini au déchocage")
        self.sees("déchocage", "[data-region=review_change] [data-region=new-text]", "referred-text")
        console.sees("+ Avait fini au déchocage")
        self.press("Le protocole convient")
        self.sees("Aucun manipulateur", "dialog")
        self.page.type("Motif", "Lu")
        self.press("Le protocole convient")
        self.lacks("[data-region=review_change]")
        self.assertNotIn("unacked_change", hospital.ask("exams/" + exam)["flags"])

        self.at(TECHNOLOGIST)
        self.sees("ABSENT")
        hospital.do("post_message", exam=exam, message="8", to="reader", text="Arrive en brancard")
        # The other hospital's text is sent later, so its referral is due after this exam's.
        other = self.request("TEMOIN", hospital=OTHER_HOSPITAL)
        regulator.do("claim", exam=other)
        regulator.do("accept", exam=other, relevance="yes", protocol="ABDO-TDM v3", urgency="p1")
        self.api(OTHER_HOSPITAL).do("post_message", exam=other, message="9", to="reader", text="En fauteuil")
        console.sees("+ En fauteuil")
        self.assertEqual(hospital.ask("exams/" + exam)["tasks"], [])


class Workstations(Rig):
    def setUp(self) -> None:
        super().setUp()
        self.nodes = self.federation(LYON)
        self.nodes.start()
        self.start_board(LYON)

    def test_an_addition_to_an_hl7_order_keeps_the_order_and_what_colleagues_add(self) -> None:
        self.feed(knee_order("NW"))
        hospital = self.api(HOSPITAL)
        exam = hospital.ask("exams")["exams"][0]["exam"]
        before, path = hospital.ask("exams/" + exam), "requests/" + exam
        self.at(HOSPITAL)
        self.press("ETIENNE", "Compléter la demande")
        self.page.type("Allergies", "Iode : choc en 2019")
        self.page.type("Pourquoi", "Fièvre depuis ce soir")
        meanwhile = [{"question": "Hématome du mollet"}, {"allergy": "latex"}, {"weight": "91"}]
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda body: hospital.ask(path, body), meanwhile))
        self.assertTrue(hospital.ask(path, meanwhile[0])["duplicate"])
        self.sees("latex", ".hospital-form", "addition")
        self.press("Envoyer la demande")
        self.sees("demande complétée")
        after = hospital.ask("exams/" + exam)
        for key in ("side", "procedure", "modality", "region", "urgency", "placer_order", "age_class",
                    "flags"):
            self.assertEqual(after[key], before[key], key)
        self.assertEqual({**after["sealed"], "context": []}, {**before["sealed"], "context": []})
        self.assertLessEqual({"Chute", "Hématome du mollet", "Fièvre depuis ce soir", "latex", "91"},
                             {item["text"] for item in after["sealed"]["context"]})
        self.at(REGULATOR, host="regulator.localhost")
        self.press("Prendre la plus urgente")
        self.sees("choc en 2019", ".banner-allergy", "banner")

        def refusal(board: Board, body: dict[str, Any]) -> str:
            with self.assertRaises(Refused) as caught:
                board.ask(path, body)
            return str(caught.exception.code)
        self.assertEqual(refusal(self.api(OTHER_HOSPITAL), {"allergy": "non"}), "unknown_exam")
        self.assertEqual(refusal(hospital, {"patient": {"name": "AUTRE"}}), "bad_value")
        hospital.do("cancel", exam=exam, reason="patient parti")
        self.assertEqual(refusal(hospital, {"allergy": "non"}), "wrong_state")

    @pytest.mark.short
    def test_the_technologist_sees_the_checklist_and_acknowledges_late_text_at_the_start(self) -> None:
        exam, hospital = self.request("TARDIF"), self.api(HOSPITAL)
        self.at(REGULATOR, host="regulator.localhost")
        self.press("Prendre la plus urgente")
        self.sees("non", "[data-item=allergy] [aria-pressed=true]")
        self.sees("inconnu", "[data-item=renal] [aria-pressed=true]", "checklist")
        self.page.run("document.querySelectorAll('[data-item=renal] button')[1].click()")
        self.sees("oui", "[data-item=renal] [aria-pressed=true]")
        self.press("Accepter")
        self.at(TECHNOLOGIST)
        self.sees("allergie : non · insuffisance rénale : OUI")
        hospital.ask("requests/" + exam, {"question": "Avait fini au déchocage la dernière fois"})
        self.sees("déchocage", "[data-region=new-text]", "late-text")
        self.assertEqual(self.text("[data-region=ack-change]"), "")
        self.press("Commencer")
        self.sees("déchocage", "dialog", "start-dialog")
        self.assertNotIn("Douleur", self.text("dialog"))
        hospital.do("post_message", exam=exam, message="7", to="reader", text="Arrive en brancard")
        self.sees("brancard", "[data-region=new-text]")
        self.press("J’ai lu, commencer")
        self.sees("brancard", "dialog")
        self.assertTrue(hospital.ask("exams/" + exam)["only_new_text"])
        self.press("J’ai lu, commencer")
        self.lacks("dialog")
        after = hospital.ask("exams/" + exam)
        self.assertEqual((after["state"], after["tasks"]), ("ACQUIRING", []))
        hospital.do("post_message", exam=exam, message="8", to="reader", text="Allergie à l'iode")
        self.sees("iode", "[data-region=ack-change]", "late-hazard")
        self.assertEqual([one["task"] for one in hospital.ask("exams/" + exam)["tasks"]], ["review_change"])

    def test_acknowledgements_are_counted_for_the_feed_that_sent_the_text(self) -> None:
        regulator = self.api(REGULATOR)
        self.feed(knee_order("NW"))
        ordered, typed = regulator.ask("exams")["exams"][0]["exam"], self.request("SAISI")
        for exam in ordered, typed:
            regulator.do("claim", exam=exam)
            regulator.do("accept", exam=exam, relevance="yes", protocol="ABDO-TDM v3", urgency="p1")
        self.api(HOSPITAL).ask("requests/" + typed, {"question": "Vient avec sa fille"})
        for note in "Perfusé", "Brancard":
            self.feed(knee_order("XO", f"NTE|1||{note}"))
        counted = re.findall(r'text_acknowledgements_total.*feed="(.*?)".* ([1-9])\n',
                             self.nodes.http(LYON, "/metrics"))
        self.assertEqual(counted, [("ch-gap-ris", "1")])

    def test_the_consoles_record_the_checklist_and_show_late_text(self) -> None:
        exam = self.request("CONSOLE")

        def console(subcommand: str, person: int) -> Screen:
            screen = self.console(subcommand, person)
            screen.sees(exam)
            return screen
        regulator = console("regulate", REGULATOR)
        regulator.type(f"prendre {exam}\r")
        regulator.sees("reins=inconnu")
        regulator.type("accepter ABDO-TDM v3 reins=non\r")
        technologist = console("acquire", TECHNOLOGIST)
        technologist.sees("allergie non, insuffisance rénale non")
        self.api(HOSPITAL).do("post_message", exam=exam, message="7", to="reader", text="Arrive en brancard")
        technologist.sees("+ Arrive en brancard")
        technologist.type(f"vu {exam}\r")
        wait_until("the acknowledgement",
                   lambda: "only_new_text" not in self.api(HOSPITAL).ask("exams/" + exam), TIMEOUT)

    def test_a_dialog_keeps_its_choices_with_its_text(self) -> None:
        exam, regulator = self.request("DIALOGUE", region="head"), self.api(REGULATOR)
        regulator.do("claim", exam=exam)
        regulator.do("accept", exam=exam, relevance="yes", protocol="CRANE-TDM v2", urgency="p1")
        self.at(REGULATOR)
        self.page.run("location.hash = arguments[0]", "regulator/" + exam)
        self.press("Changer le protocole")
        self.page.type("Protocole", PLAIN_CT)
        self.page.type("Motif", "Insuffisance rénale")
        self.sees(":", "dialog [data-state=saved]")
        self.at(REGULATOR, host="regulator.localhost")
        self.page.run("location.hash = arguments[0]", "regulator/" + exam)
        self.press("Changer le protocole")
        self.sees(PLAIN_CT, "dialog option:checked")

    def test_the_decision_and_the_claim_follow_the_regulator(self) -> None:
        exam = self.request("ALLERGIE")
        self.at(REGULATOR)
        self.decide()
        self.page.open("about:blank")
        self.api(HOSPITAL).ask("requests/" + exam, {"allergy": "iode", "phone": "04 92 00 00 07"})
        self.assertEqual(self.api(HOSPITAL).ask("exams/" + exam)["callback_phone"], "04 92 00 00 07")
        self.at(REGULATOR, host="next.localhost")
        self.sees_decision("decision")
        self.sees("iode", ".banner-allergy")
        self.press("Accepter :")
        self.sees("La demande a changé", "dialog")
        self.press("Accepter quand même")
        self.sees(exam + " accepté")
        accepted = self.api(HOSPITAL).ask("exams/" + exam)
        self.assertEqual((accepted["urgency"], accepted["instructions"]), ("p0", "Insuffisance rénale"))

        older = self.request("ANCIEN")
        self.api(REGULATOR).ask(f"drafts/{older}?kind=instructions", {"text": "Sans injection"}, "PUT")
        self.press("Prendre la plus urgente")
        self.page.wait("the draft of 0.2.0", lambda: self.instructions() == "Sans injection", TIMEOUT)
        self.press("Accepter :")
        self.sees("Confirmer le protocole", "dialog")

    def test_an_unread_message_makes_accept_ask_first(self) -> None:
        exam = self.request("MESSAGE", region="head")
        self.at(REGULATOR)
        self.press("Prendre la plus urgente")
        self.sees("Accepter :")
        self.api(HOSPITAL).do("post_message", exam=exam, message="1", to="regulator", text="Choc à l'iode")
        self.press("Accepter :")
        self.sees("Choc à l'iode", "dialog", "unread")
        self.api(REGULATOR).do("release_claim", exam=exam)
        console = self.console("regulate", COLLEAGUE)
        listed = console.sees(exam)
        console.type(f"prendre {exam}\r")
        console.sees("CRANE-TDM", listed)
        console.type("accepter CRANE-TDM v2\r")
        console.sees("La même ligne encore", console.sees("Choc à l'iode", console.sees("!! message non lu")))
        self.assertEqual(self.api(HOSPITAL).ask("exams/" + exam)["state"], "IN_REGULATION")
        console.type("accepter CRANE-TDM v2\r")
        wait_until("the protocol", lambda: self.api(HOSPITAL).ask("exams/" + exam)["protocol"], TIMEOUT)

    def test_what_was_read_stays_read_at_another_workstation(self) -> None:
        new = "[data-region=new-reports]"
        for report, name in enumerate(("PREMIER", "SECOND"), 1):
            exam = self.being_read(name, LYON_READER)
            self.api(LYON_READER).do("sign", exam=exam, report=str(report), text="Normal.")
        self.at(HOSPITAL, host="next.localhost")
        self.sees("SECOND", new)
        self.at(HOSPITAL)
        self.sees("SECOND", new)
        self.page.run("localStorage['vigie.hospital_seen'] = arguments[0]", json.dumps([exam + " report 2"]))
        self.page.driver.refresh()
        self.press("PREMIER")
        self.lacks(new)
        self.page.wait("the upload", lambda: not self.page.run("return localStorage['vigie.hospital_seen']"))
        self.at(HOSPITAL, host="next.localhost")
        self.lacks(new)


class Cut(Rig):
    nodes: AloneCentre

    def setUp(self) -> None:
        super().setUp()
        self.nodes = AloneCentre(tempfile.mkdtemp(prefix="vigie-e2e-"), bin_dir(),
                                 (LYON, "bordeaux", MARSEILLE))
        self.addCleanup(self.end_federation)
        self.nodes.found(seconds=2)
        self.nodes.regulator.process.terminate()
        self.nodes.regulator.end(TIMEOUT)
        for site in (LYON, MARSEILLE):
            self.start_board(site)

    def end_federation(self) -> None:
        self.nodes.end()
        shutil.rmtree(self.nodes.folder)  # not reached if a journal does not replay

    def sign(self, reader: int, site: str, exam: str, text: str) -> None:
        self.api(reader, site).do("sign", exam=exam, text="CONCLUSION : " + text, critical="CRITIQUE")

    def expect_alarm(self, exam: str, text: str, picture: str = "") -> None:
        self.sees(text, f"[data-region=cut-result][data-exam={exam}]", picture)
        self.sees("RÉSULTAT CRITIQUE", "[data-region=alarm]")

    def work_alone(self) -> None:
        head = self.api(HEAD, MARSEILLE)
        wait_until("the question", lambda: head.ask("local")["may_confirm"], TIMEOUT, every=0.5)
        head.ask("local/confirm", {})

    def test_a_critical_result_alerts_once_on_either_side(self) -> None:
        here, there = self.being_read("ICI", READER, MARSEILLE), self.being_read("AILLEURS", LYON_READER)
        self.at(HOSPITAL, MARSEILLE)
        self.sees("AILLEURS")
        self.nodes.kill9("board-" + LYON)  # or the hospital would leave at once
        self.nodes.cut(MARSEILLE)
        self.sign(READER, MARSEILLE, here, "Hématome sous-dural.")
        self.expect_alarm(here, "Hématome sous-dural.", "stored")
        self.assertEqual(self.api(OTHER_HOSPITAL, MARSEILLE).ask("stored-reports")["exams"], [])
        self.sees("peut fonctionner en autonomie")  # this banner moves the button, and a click could miss it
        self.press("J’ai lu ce résultat")
        self.lacks("[data-region=alarm]")
        self.work_alone()
        self.press("ICI")
        self.sees("Hématome sous-dural.", "[data-region=stored-reports]", "record")
        self.start_board(LYON)
        self.sees("Lyon", "[data-region=moved]")
        self.press("Retour")
        self.sign(LYON_READER, LYON, there, "Occlusion de M1.")
        self.sees("Occlusion de M1.", "[data-region=critical]", "across")
        self.sees("RÉSULTAT CRITIQUE", "[data-region=alarm]")
        self.press("J’ai lu ce résultat")
        self.lacks("[data-region=alarm]")
        self.assertNotIn("critical", self.api(HOSPITAL).ask("exams/" + there)["flags"])
        self.page.open("about:blank")

        local = self.being_read("LOCAL", READER, MARSEILLE)
        self.sign(READER, MARSEILLE, local, "Engagement temporal.")
        self.at(HOSPITAL)
        self.sees("ICI", "[data-region=cut-result]")
        self.expect_alarm(local, "Engagement temporal.", "majority")
        self.press("Couper le son")
        self.nodes.heal()
        self.sees("Engagement temporal.", "[data-region=critical]")
        self.lacks("[data-region=cut-result]")
        self.sees("Hématome sous-dural.", "[data-region=critical]", "returned")
        self.assertEqual(self.text("[data-region=alarm]"), "")

    def test_a_locked_screen_alerts_without_patient_data(self) -> None:
        stored, shared = self.being_read("ISOLE", READER, MARSEILLE), self.being_read("COMMUN", LYON_READER)
        address = self.boards[LYON].address
        name = self.api(HOSPITAL).ask("me")["name"]
        command = Board(address).ask("enrol", {"name": name, "password": PASSWORD})["command"]
        self.nodes.vigie(*shlex.split(command)[1:], patience=50)
        self.page.open(address)
        self.page.type("Nom", name)
        self.page.type("Mot de passe", PASSWORD + "\n")
        self.sees("COMMUN")
        self.press("Menu", "Verrouiller")
        self.lacks(".hospital-list")
        self.sign(LYON_READER, LYON, shared, "Occlusion de M1.")
        self.sees("RÉSULTAT CRITIQUE", picture="locked")
        self.assertEqual(self.api(HOSPITAL).ask("critical-results"), {"results": [{"exam": shared}]})
        self.api(HOSPITAL).do("ack_critical", exam=shared)
        self.page.wait("an ordinary report",
                       lambda: self.text("main [role=status]") == "Comptes rendus arrivés", TIMEOUT)
        self.nodes.cut(MARSEILLE)
        self.sign(READER, MARSEILLE, stored, "Hématome sous-dural.")
        self.sees("RÉSULTAT CRITIQUE")
        self.assertNotRegex(self.page.driver.page_source, "ISOLE|Hématome")
        self.page.type("Mot de passe", PASSWORD + "\n")
        self.expect_alarm(stored, "Hématome sous-dural.")

    def test_a_regulator_continues_in_the_local_room(self) -> None:
        self.request("COUPURE", MARSEILLE)
        self.at(REGULATOR, MARSEILLE)
        self.decide()
        self.nodes.cut(MARSEILLE)
        self.work_alone()
        self.sees("Poursuivre ici", ".reg-lost", "continue")
        self.assertNotIn("déjà pris", self.page.shown())
        self.press("Poursuivre ici")
        self.page.type("Motif", "Urgence\n")
        self.sees("-U", ".reg-taken [data-region=patient-banner]")
        self.sees_decision("continued")
