"""A centre works alone and returns, as its reader and its hospital see it in Chromium and at a console.

VIGIE_PICTURES=DIR saves a picture of each step there.
"""
import os
import shutil
import tempfile

import pytest

from alone_centre import AloneCentre, stroke, with_side
from federation import wait_until
from federation.browser import Browser
from federation.cut import wait_for_state
from support.case import EndToEnd
from support.programs import bin_dir

pytestmark = pytest.mark.represented_by("e2e/alone")

SITE, TIMEOUT = "marseille", 120
READER, CONSOLE_READER, REMOTE_READER, HOSPITAL, DUTY_HEAD = 107, 108, 101, 501, 401
LINKED = (READER, HOSPITAL, DUTY_HEAD)
DRAFT = "return document.querySelector('[data-purpose=report]')?.value ?? ''"
FORM = {"id": "alone", "modality": "CT", "region": "head", "urgency": "p1", "phone": "04 92 00 11 22",
        "patient": {"name": "AUTONOME", "given": "Léa", "birth_date": "1959-04-03", "number": "77"}}


class WorkingAlone(EndToEnd):
    def setUp(self):
        sites = ("lyon", "bordeaux", SITE)
        self.nodes = nodes = AloneCentre(tempfile.mkdtemp(prefix="vigie-e2e-"), bin_dir(), sites)
        self.addCleanup(self.end_federation)
        nodes.found(seconds=2)
        self.board = nodes.start_board(SITE, LINKED)
        self.page = Browser(1366, 768)
        self.addCleanup(self.page.end)
        self.tabs = {}

    def end_federation(self):
        self.nodes.end()
        shutil.rmtree(self.nodes.folder)  # not reached if a journal does not replay

    def at(self, person):
        """Each person has a tab under a host name of their own, and so a login of their own."""
        if person not in self.tabs:
            self.page.driver.switch_to.new_window("tab")
            self.page.resize(1366, 768)
            self.page.open(self.board.link(person).replace("127.0.0.1", f"p{person}.localhost", 1))
            self.tabs[person] = self.page.driver.current_window_handle
        self.page.driver.switch_to.window(self.tabs[person])
        return self.page

    def api(self, person):
        return self.board.log_in(person, "fr")

    def sees(self, text, picture=""):
        self.page.reads(text, TIMEOUT)
        if picture and os.environ.get("VIGIE_PICTURES"):
            self.page.picture(os.path.join(os.environ["VIGIE_PICTURES"], picture + ".png"))

    def press(self, *labels):
        for label in labels:
            self.page.press(label, TIMEOUT)

    def ready_stroke(self, number):
        exam = self.nodes.own.send(number, stroke(number))[0]
        self.nodes.regulator.hears("accepted", TIMEOUT, exam=exam)
        self.nodes.own.send(number, stroke(number, "SC", "CM"))
        return exam

    def accept_and_write(self, exam, text):
        self.sees(exam)
        self.press("Accepter")
        self.page.wait("the editor", lambda: self.page.run(DRAFT), TIMEOUT)
        self.page.type("Compte rendu", f"CONCLUSION : {text}", replace=True)

    def test_a_reader_works_through_a_cut_and_the_return(self):
        nodes, page = self.nodes, self.at(READER)
        held = self.ready_stroke("HELD")
        self.press("Recevoir un examen")
        self.accept_and_write(held, "avant la coupure")
        waiting = self.ready_stroke("WAITING")
        unimaged = nodes.own.send("UNIMAGED", with_side("UNIMAGED", "NW", "L"))[0]
        nodes.regulator.process.terminate()
        nodes.regulator.end(TIMEOUT)

        nodes.cut(SITE)
        remote = nodes.desk("read", REMOTE_READER, "--accept-at-once")
        remote.hears("reading", TIMEOUT, exam=waiting)
        self.sign_and_pause(remote, "Pas d'occlusion.")
        self.sees("Passer en autonomie", "awaiting")
        self.press("Passer en autonomie")
        self.sees("Vérifiez d’abord par téléphone", "confirm")
        self.press("Confirmer l’autonomie")
        self.sees("FONCTIONNE EN AUTONOMIE")
        self.assertEqual(nodes.ask("local", config=nodes.only(SITE))["state"], "open")

        # The hospital logs in during the cut, and its request rings at the reader's.
        self.at(HOSPITAL)
        self.sees("Vos nouvelles demandes sont lues par ce centre")
        self.sees("état à la coupure")
        local = self.api(HOSPITAL).ask("requests", FORM)["exam"]
        self.assertIn("-U", local)
        self.sees("AUTONOME", "hospital")
        self.at(READER)
        self.sees("Réguler · 1 demande", "held")
        self.press("Réguler")
        self.sees("AUTONOME", "regulate")
        reader = self.api(READER)
        reader.do("claim", "regulator", exam=local)
        reader.do("accept", "regulator", exam=local, relevance="yes", protocol="CRANE-TDM v2", urgency="p1")
        reader.do("acquisition_complete", "regulator", exam=local, images=12)
        self.press("Piloter")
        self.sees(local, "steer")

        # The reader still holds the shared exam, with its text, and is offered no second one.
        nodes.own.send_alone("HELD", stroke("HELD", "CA"))
        self.press("Lecture")
        self.sees("ANNULÉ PAR L’HÔPITAL depuis la coupure", "cancelled")
        self.assertIn("avant la coupure", page.run(DRAFT))
        self.assertEqual(reader.ask("exams/" + local)["state"], "READY")
        self.press("Relire et signer")
        self.sees("Signer et envoyer", "read_back")
        self.assertIn("PARTIRA COMME PRÉLIMINAIRE", page.find("Examen de la salle", "dialog .callout").text)
        self.press("Signer et envoyer")
        self.sees("signé et gardé ici", "signed")
        self.leave_and_return(reader, local)
        self.accept_and_write(local, "pendant la coupure")
        self.sees("ne sont pas listés ici", "priors")

        self.sees("1 P0 sans lecteur")
        self.press("Salle commune à")
        self.sees(waiting, "shared")
        self.sees("Lecture seule")
        self.press("Afficher patients et côtés")
        page.type("Motif", "Choix des examens à lire")
        self.press("Accéder")
        page.wait("the patients", lambda: "masqué" not in page.shown(), TIMEOUT)
        page.run(f"document.querySelector('tr[data-exam={waiting}] .button').click()")
        page.type("Motif", "AVC en attente")
        self.press("Lire ici")
        self.sees("Repris ici", "copied")
        console = self.read_the_copy_at_a_console(waiting)
        self.at(HOSPITAL)
        self.sees("PRÉLIMINAIRE (signé en autonomie)", "preliminary")
        self.check_outdated_rows(held, waiting, unimaged, console)
        self.at(READER)
        self.press("Fédération")
        self.sees("En autonomie", "federation")

        self.press("Lecture")
        nodes.heal()
        self.sees("EST DE NOUVEAU EN SERVICE")
        console.type("rejoindre")
        console.hears("return_asked", TIMEOUT)
        self.sees("Elle ferme une fois vide", "returning")
        self.assertIn("pendant la coupure", page.run(DRAFT))
        self.assertNotIn("aucun collègue", page.shown())
        self.press("Pause après celui-ci")
        wait_until("the pause", lambda: reader.ask("reader")["mode"] == "away", TIMEOUT)
        reader.do("ask_read", "reader", exam=local, purpose="opinion", question="Thrombose ?")
        self.sees("aucun collègue ne la recevra tant que vous le gardez", "further_reading")
        self.press("Pause après celui-ci")
        self.continues_in_the_shared_room(local, "pendant la coupure")
        remote.type("libre")
        remote.hears("reading", TIMEOUT, exam=reader.ask("exams/" + local)["opinions"][0]["exam"])
        self.press("Relire et signer", "Signer et envoyer")
        wait_for_state(nodes, SITE, "closed")
        self.sees("fin de l’autonomie", "ended")
        page.wait("the local report in My reads", lambda: page.find("AUTONOME", ".history td"), TIMEOUT)
        self.sees("liaison ok")
        self.sees(self.ready_stroke_after_return())

        for desk in (console, remote):
            desk.hears("read_twice", TIMEOUT, exam=waiting)
        self.at(HOSPITAL)
        self.sees("COMPTE RENDU REMPLACÉ", "replaced")
        self.check_change_after_the_report()
        nodes.own.send("WAITING", with_side("WAITING", "XO", "L"))
        self.at(DUTY_HEAD)
        self.sees("DEUX COMPTES RENDUS")
        self.sees("CÔTÉ MODIFIÉ, COMPTE RENDU À VÉRIFIER")
        self.sees("par un lecteur en autonomie", "duty")
        self.assertEqual(page.complaints(), [])

        # A cut-off centre whose node dies no longer claims to store reports.
        self.at(READER)
        nodes.kill9("lyon", "bordeaux")
        self.sees("CENTRE HORS SERVICE")
        nodes.kill9(SITE)
        self.sees("LE CENTRE NE RÉPOND PLUS", "silent")
        self.assertNotIn("est gardé ici", page.find("LE CENTRE", ".banner").text)

    def continues_in_the_shared_room(self, exam, text):
        """The reader has no offer to accept."""
        def is_held_there():
            card = self.api(READER).ask("reader").get("card", {})
            return card.get("state") == "READING" and not int(card["epoch"].get("origin", 0))
        wait_until("the reading to continue", is_held_there, TIMEOUT)
        workplace = f"return !!document.querySelector('[data-region=reading][data-exam={exam}]')"
        self.page.wait("the text", lambda: self.page.run(workplace) and text in self.page.run(DRAFT), TIMEOUT)
        self.assertNotIn("plus attribué", self.page.shown())

    def test_a_copy_that_holds_back_a_region_returns_with_its_reader_and_their_text(self):
        nodes, page = self.nodes, self.at(READER)
        shared = self.ready_stroke("SPLIT")
        nodes.work_alone()
        self.sees("FONCTIONNE EN AUTONOMIE")
        self.press("Recevoir un examen")
        reader = self.api(READER)
        copy = reader.do("read_here", "reader", exam=shared, reason="AVC")["exam"]
        self.accept_and_write(copy, "commencé seul")
        region = reader.do("ask_read", "reader", exam=copy, purpose="region", region="neck", question="TSA")

        nodes.repair()
        self.sees("Ouvrir " + shared, "renumbered")
        self.assertIn("commencé seul", page.run(DRAFT))
        self.press("Ouvrir " + shared)
        self.continues_in_the_shared_room(shared, "commencé seul")
        self.sees(shared, "continued")
        remote = nodes.desk("read", REMOTE_READER, "--accept-at-once")
        remote.hears("reading", TIMEOUT, exam=region["exam"])
        self.sign_and_pause(remote, "Pas de dissection.")
        self.press("Relire et signer", "Signer et envoyer")
        nodes.wait_for_report("SPLIT", "F")
        report = reader.ask("exams/" + shared)["reports"][-1]["text"]
        self.assertIn("commencé seul", report)
        self.assertIn("Pas de dissection.", report)
        wait_until("the drafts to go", lambda: not reader.ask("drafts?kind=all")["drafts"], TIMEOUT)
        self.assertEqual(page.complaints(), [])

    def leave_and_return(self, reader, offered):
        """A stored report does not keep its absent author in the local room."""
        self.sees("Accepter")
        address = self.page.driver.current_url
        self.page.open("about:blank")
        wait_until("the offer to end", lambda: "card" not in reader.ask("reader"), TIMEOUT)
        self.assertEqual(reader.ask("exams/" + offered)["state"], "READY")
        self.assertEqual(reader.ask("reader")["mode"], "free")
        self.page.open(address)

    def check_outdated_rows(self, held, waiting, unimaged, console):
        self.nodes.own.send_alone("UNIMAGED", with_side("UNIMAGED", "XO", "R"))
        self.press("Examens")
        self.sees("CÔTÉ MODIFIÉ depuis la coupure", "list")
        for exam, mark in ((held, "SIGNÉ ICI"), (waiting, "REPRIS DANS"), (unimaged, "CÔTÉ MODIFIÉ")):
            row = self.page.run("return [...document.querySelectorAll('.found-list tr')]"
                                f".find((row) => row.innerText.includes('{exam}')).innerText")
            self.assertIn(mark, row)
            self.assertIn("état à la coupure", row)
        self.assertNotIn("disponible", self.page.run("return document.querySelector('tbody').innerText"))
        self.press("Hôpital")
        console.type(f"voir {unimaged} --reason choix")
        self.assertEqual(console.hears("seen", TIMEOUT, exam=unimaged)["stored_changes"], ["copied", "side"])

    def check_change_after_the_report(self):
        self.assertNotIn("NE PAS L’UTILISER", self.page.shown())
        self.nodes.own.send("WAITING", with_side("WAITING", "XO", "R"))
        self.sees("NE PAS L’UTILISER")
        self.page.run("document.querySelector('[data-region=superseded] .actions .button').click()")
        self.page.wait("its card", lambda: self.page.find("COMPTE RENDU SUSPENDU", ".outdated h2"), TIMEOUT)

    def read_the_copy_at_a_console(self, shared):
        console = self.nodes.desk("read", CONSOLE_READER)
        console.hears("local", TIMEOUT, state="open")
        copy = console.hears("goes_preliminary", TIMEOUT)["exam"]
        console.type("partagee")
        console.hears("exam", TIMEOUT, exam=shared)
        console.type("reguler liste")
        console.hears("empty", TIMEOUT)
        console.type(f"piloter epingler {copy} AVC")
        console.hears("pin", TIMEOUT, exam=copy)
        console.type("accepter")
        console.hears("reading", TIMEOUT, exam=copy)
        self.sign_and_pause(console, "Occlusion de M1.")
        self.assertTrue(console.hears("sent_preliminary", TIMEOUT, exam=copy)["callback_phone"])
        return console

    def sign_and_pause(self, console, text):
        console.type("absent")
        console.type("signer " + text)
        console.hears("signed", TIMEOUT)

    def ready_stroke_after_return(self):
        """The reader is available in the shared room again, without having asked."""
        self.nodes.regulator = self.nodes.desk("regulate", 201, "--auto", "--think-seconds", "0")
        return self.ready_stroke("AFTER")
