#!/usr/bin/python3
"""A whole exam through five people at five browsers: asked, regulated, imaged, read in another centre,
delivered, acknowledged. The reader's node is killed meanwhile, then his board, then his browser with half a
report typed."""
import os
import shlex
import sys
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import board_test  # noqa: E402
import demo  # noqa: E402
from federation.board import Board, Refused  # noqa: E402
from federation.browser import Browser  # noqa: E402

READER = {"name": "lecteur neuro Bordeaux", "password": board_test.PASSWORD}


class People(board_test.Web):
    """With what board_test does for one person at a time left out."""

    def window(self, person="", site="lyon"):
        browser = Browser()
        self.addCleanup(browser.end)
        browser.open(self.doors[site][person] if person else self.address(site))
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
        regulator.press("Accepter")

        technologist = self.window("301", "marseille")
        technologist.press("Commencer l’examen")
        technologist.type("Nombre d’images", "540")
        technologist.press("Images complètes")

        reader = self.window(site="bordeaux")
        self.log_in(reader)
        reader.press("Recevoir un examen")
        reader.press("Accepter")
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
        self.assertNotIn("ALMEIDA", reader.shown())
        reader.type("Mot de passe", READER["password"])
        reader.press("Déverrouiller")
        reader.reads("Cet examen vous est réservé")

        # His centre's node dies: he goes on through another.
        self.nodes.running.pop("bordeaux").kill()
        reader.type("Compte rendu", " Pas de fracture.")
        reader.reads("liaison ok (", 30)

        # The board dies. What is on the page stays, and the password opens it again.
        self.nodes.running.pop("board-bordeaux").kill()
        reader.reads("LIAISON PERDUE", 10)
        self.doors["bordeaux"] = self.serve("bordeaux")
        self.log_in(reader)
        reader.type("Compte rendu", " À revoir")
        reader.reads("enregistré")

        # The browser dies with half a report. Another finds all of it.
        reader.end()
        again = self.window(site="bordeaux")
        self.log_in(again)
        again.reads("Cet examen vous est réservé", 30)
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

        head = self.window("401")
        (exam,) = self.at("lyon", "401").ask("exams?of=ch-gap")["exams"]
        demo.wait_until("the report to be delivered", lambda: self.at("lyon", "401").ask(
            "exams/" + exam["exam"])["state"] == "DELIVERED")
        demo.wait_until("the result to be acknowledged", lambda: "critical" not in self.at("lyon", "401").ask(
            "exams/" + exam["exam"])["flags"])
        head.reads("Chef de garde")
        for browser in (hospital, regulator, technologist, again, head):
            self.assertEqual(browser.complaints(), [])


def load_tests(_loader, _tests, _pattern):
    return unittest.TestSuite([People("test_an_exam_goes_its_way")])


if __name__ == "__main__":
    demo.main()
