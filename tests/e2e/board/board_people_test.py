"""A whole exam through five people at their browsers: asked, regulated, imaged, read in another centre,
delivered, acknowledged. The reader's node is killed meanwhile, then his board, then his browser with half a
report typed. In the end the last centre is cut off."""
import shlex
import socket

import pytest

from federation import kill, wait_until
from federation.board import Board, Refused
from federation.browser import Browser
from hospitals import messages, mllp
from support.board.three_boards import FORM, PASSWORD, Web

pytestmark = [pytest.mark.represented_by("e2e/board_failover"), pytest.mark.waits]

READER = {"name": "lecteur neuro Bordeaux", "password": PASSWORD}


class People(Web):
    linked = (201, 202, 301, 401, 501, 502)

    def window(self, person="", site="lyon"):
        browser = Browser()
        self.addCleanup(browser.end)
        browser.open(self.login_links[site][person] if person else self.address(site))
        return browser

    def log_in(self, browser):
        browser.type("Nom", READER["name"])
        browser.type("Mot de passe", READER["password"])
        browser.press("Entrer")

    def test_an_exam_goes_its_way(self):
        with self.assertRaises(Refused):  # his key is drawn here, and not confirmed yet
            board = Board(self.address("bordeaux"))
            command = board.ask("enrol", READER)["command"]
            board.ask("login", READER)
        self.nodes.vigie(*shlex.split(command)[1:])
        self.nodes.listen()

        hospital = self.window("501", "marseille")
        hospital.press("Demander un examen")
        hospital.type("Nom de naissance", "D'ALMEIDA <b>")
        hospital.type("Prénom", "Éléonore")
        hospital.type("Né(e) le", "3/4/1959")
        hospital.press("Scanner crâne")
        hospital.type("Pourquoi", "Chute sous apixaban, Glasgow 13")
        hospital.type("Téléphone", "04 92 00 00 00")
        hospital.press("Envoyer la demande")
        hospital.reads("demande envoyée")

        regulator = self.window("201")
        regulator.press("Prendre la plus urgente")
        regulator.reads("D'ALMEIDA <b>")
        regulator.type("Consignes", "Coupes fines sur les rochers")
        regulator.press("Accepter")

        technologist = self.window("301", "marseille")
        technologist.reads("Coupes fines sur les rochers")
        technologist.press("Commencer l’examen")
        technologist.type("Dose", "850")
        technologist.type("Nombre d’images", "540")
        technologist.press("Images complètes")

        reader = self.window(site="bordeaux")
        self.log_in(reader)
        reader.press("Recevoir un examen")
        reader.press("Accepter")
        reader.reads("PDL 850 mGy.cm")
        reader.type("Compte rendu", "Pas de saignement.")
        reader.reads("enregistré")

        # Away for a moment: locked, and nothing typed is lost.
        reader.press("Résultat dit au téléphone")  # it locks by itself too, over any dialog
        reader.type("À qui", "Dr Roux")
        reader.wait_for("fetch('/api/v1/lock', {method: 'POST', body: '{}'}).then(() => true)")
        reader.type("Mot de passe", READER["password"])
        reader.press("Déverrouiller")
        reader.type("À qui", " : rien")
        self.assertEqual(reader.run("return document.querySelector('[data-purpose=told]').value"),
                         "Dr Roux : rien")
        reader.press("Retour")
        reader.press("Menu")
        reader.press("Verrouiller")
        reader.reads("Écran verrouillé")
        self.assertNotRegex(reader.run("return document.documentElement.outerHTML"), "ALMEIDA|saignement")
        reader.type("Mot de passe", READER["password"])
        reader.press("Déverrouiller")
        reader.reads("Cet examen vous est réservé")

        # A P1 of another hospital came through his centre, and waits for its images.
        other = self.at("bordeaux", "502")
        form = {**FORM, "establishment": other.ask("me")["establishment"]}
        stranded = other.ask("requests", form)
        self.at("lyon", "202").do("claim", exam=stranded["exam"])
        self.at("lyon", "202").do("accept", exam=stranded["exam"], relevance="yes", protocol="CRANE-TDM v2",
                                  urgency="p1")
        console = self.desk(self.nodes, "regulate", "--person", "203")
        console.hears("attached")

        # His centre's node dies: he goes on through another.
        kill(self.nodes.running.pop("bordeaux"))
        reader.type("Compte rendu", " Pas de fracture.")
        reader.reads("liaison ok (", 30)

        # The board dies. What is on the page stays, and so does the login.
        kill(self.nodes.running.pop("board-bordeaux"))
        reader.reads("Vous travaillez maintenant sur le tableau de", 10)
        self.login_links["bordeaux"] = self.serve("bordeaux")
        reader.reads("liaison ok (", 60)
        reader.type("Compte rendu", " À revoir")
        reader.reads("enregistré")

        # The browser dies with half a report. Another finds all of it, at the board that the first moved to.
        reader.end()
        again = self.window(site="bordeaux")
        self.log_in(again)
        again.reads("Cet examen vous est réservé", 30)
        again.wait("the draft", lambda: "À revoir" in again.run(
            "return document.querySelector('[data-purpose=report]')?.value ?? ''"))
        again.type("Compte rendu", " à 24 h.")
        again.press("Relire et signer")
        written = ("Pas de saignement.", "Pas de fracture.", "À revoir", "à 24 h.")
        for text in written:
            again.reads(text)
        again.press("Résultat critique")
        again.press("Signer et envoyer")
        again.reads("signé et envoyé")

        hospital.reads("RÉSULTAT CRITIQUE")
        for text in written:
            hospital.reads(text)
        hospital.press("J’ai lu ce résultat")

        head = technologist  # starting another browser takes seconds
        head.open(self.login_links["lyon"]["401"])
        (exam,) = self.at("lyon", "401").ask("exams?of=ch-gap")["exams"]
        wait_until("the report to be delivered", lambda: self.at("lyon", "401").ask(
            "exams/" + exam["exam"])["state"] == "DELIVERED")
        wait_until("the result to be acknowledged", lambda: "critical" not in self.at("lyon", "401").ask(
            "exams/" + exam["exam"])["flags"])
        head.reads("Chef de garde")
        head.reads("HORS SERVICE · injoignable")
        console.hears("task", 90, task="phone_hospital", exam=stranded["exam"])
        head.reads("images attendues : appeler l’hôpital")
        regulator.press("Hôpital appelé")
        regulator.type("Comment", "protocole donné\n")
        console.hears("rings", event="TaskClosed", exam=stranded["exam"])

        self.check_cut_off(hospital, head, console)
        for browser in (hospital, regulator, again, head):
            self.assertEqual(browser.complaints(), [])

    def check_cut_off(self, hospital, head, console):
        """Only Marseille is left."""
        head.reads("Aucun P0 sans lecteur")
        kill(self.nodes.running.pop("lyon"))
        with socket.create_connection(("127.0.0.1", self.nodes.port("marseille", "ch-gap-ris")), 10) as feed:
            mllp.send(feed, messages.order("CUT1"))
            sites = self.nodes.toml("directory.toml")["site"]
            (phone,) = (site["phone"] for site in sites if site["name"] == "marseille")
            hospital.reads("TÉLÉPHONEZ " + phone, 60)
            head.reads("Centre hospitalier de Gap ESSAIE D’ENVOYER", 60)
            console.hears("hospital_trying", 60, establishment="ch-gap")
        hospital.driver.refresh()
        hospital.reads("CENTRE HORS SERVICE", 60)
        hospital.reads("TÉLÉPHONEZ " + phone)
        hospital.reads("D'ALMEIDA <b>")
        head.reads("P0 : SITUATION INCONNUE")
        self.assertNotIn("Aucun P0", head.shown())
        self.assertNotIn("dans les temps", head.shown())
        for browser in (hospital, head):
            self.assertNotIn("liaison ok", browser.shown())

        kill(self.nodes.running.pop("marseille"))
        hospital.driver.refresh()
        hospital.reads("LISTE DES EXAMENS INDISPONIBLE", 60)
