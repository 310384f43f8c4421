"""The administration screen in a browser, on three centres.

VIGIE_PAGES=DIR serves other pages. VIGIE_PICTURES=DIR keeps pictures of the main steps.
"""
import os
import re
import string

import pytest

from federation import wait_until
from federation.board import Board, Refused
from federation.browser import Browser
from hospitals import messages
from support.case import EndToEnd
from support.nodes import Nodes
from support.ris import Ris

TIMEOUT = 90  # seconds; only a hang reaches it
READER, REGULATOR, SUPPORT, ADMINISTRATOR, ASSISTANT, AUDITOR, HOSPITAL = 101, 201, 402, 403, 404, 408, 501
STRANGER = 102  # a reader who is offered nothing
ACCOUNT = {"name": "régulateur 3", "password": "girafe tabouret violon nuage ficelle"}


def fingerprint(key):
    """The first half of what the screen shows for a key in Z85."""
    digits = string.digits + string.ascii_letters + ".-:+=^!/*?&<>()[]{}@%$#"
    word = sum(digits.index(one) * 85 ** (4 - place) for place, one in enumerate(key[:5]))
    return f"{word >> 16:04X} {word & 0xffff:04X}"


def refuse_unknown_patient(report):
    return messages.acknowledgement(report, "AE", "Patient ROUSSEL inconnu")


class Administration(EndToEnd):
    @classmethod
    def setUpClass(cls):
        cls.nodes = nodes = Nodes("lyon", "bordeaux", "marseille")
        cls.addClassCleanup(nodes.end)
        nodes.set_rules(relax_any="100 ms", relax_overflow="200 ms")
        cls.ris = cls.enterClassContext(Ris(nodes))
        nodes.start()
        people = (READER, REGULATOR, SUPPORT, ADMINISTRATOR, AUDITOR, HOSPITAL, STRANGER)
        cls.board = nodes.start_board("lyon", people)
        cls.address = cls.board.address
        cls.page = Browser(1366, 768)
        cls.addClassCleanup(cls.page.end)

    def tearDown(self):
        self.assertEqual(self.page.complaints(), [])

    def at(self, person):
        return self.board.log_in(person)

    def open(self, person, address):
        self.page.open("about:blank")
        self.page.open(self.board.link(person) + address)
        self.page.wait("the tabs", lambda: self.page.run("return document.querySelector('.admin')"), TIMEOUT)

    def picture(self, name):
        if folder := os.environ.get("VIGIE_PICTURES"):
            self.page.picture(os.path.join(folder, name + ".png"))

    def rows(self, region):
        return self.page.run("return [...document.querySelectorAll(`[data-region=${arguments[0]}] tbody tr`)]"
                             ".map((row) => row.innerText)", region)

    def press_in_row(self, text, label):
        self.page.click(f"{label} for {text}", lambda: self.page.run("""
            const row = [...document.querySelectorAll('.admin tr')]
                .find((one) => one.innerText.includes(arguments[0]));
            return [...row?.querySelectorAll('button') ?? []].find((one) => one.innerText === arguments[1]);
            """, text, label), TIMEOUT)

    def confirm(self, public):
        self.press_in_row(fingerprint(public), "Examiner")
        self.page.reads("Vérifiez d’abord qui demande")
        self.assertIsNone(self.page.find("Confirmer l’accès", "button:enabled"), "not before the check")
        self.page.press("J’ai vérifié")
        self.picture("confirm")
        self.page.press("Confirmer l’accès")
        self.page.reads("Accès confirmé pour régulateur 3", TIMEOUT)

    def logged_in(self, account):
        user = Board(self.address)
        user.ask("login", account)
        return user

    def wait_for_logout(self, user):
        def has_ended():
            try:
                user.ask("me")
            except Refused as refused:
                return refused.status == 401
            return False
        wait_until("the login to end", has_ended, TIMEOUT)

    def test_an_account_is_confirmed_reset_and_revoked(self):
        public = Board(self.address).ask("enrol", ACCOUNT)["public"]
        namesake = {**ACCOUNT, "password": "falaise tambour orange velours"}
        other = Board(self.address).ask("enrol", namesake)["public"]
        self.open(ADMINISTRATOR, "#admin")
        self.page.reads("2 demandes sous ce nom", TIMEOUT)
        self.assertEqual(self.page.run("return location.hash"), "#admin/keys")
        self.picture("keys")
        self.confirm(public)
        first = self.logged_in(ACCOUNT)

        again = {**ACCOUNT, "password": "sapin clavier orage mouton valise"}
        replacement = Board(self.address).ask("reset", again)["public"]
        self.open(ADMINISTRATOR, "#admin/keys?q=regulateur+3")
        self.page.reads("réinitialisation", TIMEOUT)
        self.confirm(replacement)
        self.wait_for_logout(first)
        second = self.logged_in(again)

        self.page.wait("the new key", lambda: fingerprint(replacement) in "".join(self.rows("keys")), TIMEOUT)
        self.press_in_row(fingerprint(replacement), "Prolonger")
        self.page.press("Enregistrer")
        self.page.reads("La clé de régulateur 3 est valable", TIMEOUT)
        self.press_in_row(fingerprint(replacement), "Réinitialiser")
        self.picture("reset")
        self.page.press("Révoquer l’ancien compte")
        self.wait_for_logout(second)
        listed = self.at(ADMINISTRATOR).ask("keys")
        self.assertEqual([row["public"] for row in listed["candidates"]], [other])
        self.assertEqual([row["state"] for row in listed["keys"] if row["public"] in (public, replacement)],
                         ["revoked"] * 2)

    def test_a_new_radiologist_is_invited(self):
        name = "Zoé d'Essai & <b>"  # fictitious

        def is_refused(link):
            with self.assertRaises(Refused) as caught:
                Board(self.address).ask("enrol", {**ACCOUNT, "invitation": re.findall(r"\w{64}", link)[0]})
            return caught.exception.code == "bad_invitation"
        first = self.nodes.ask("invite", name, "--rpps", "99900070014", "--centre", "lyon")["link"]
        self.assertEqual(self.nodes.status()["keys_ending"], [])
        self.open(ADMINISTRATOR, "#admin/keys")
        self.page.press("Inviter une personne")
        self.page.type("Prénom et nom", name)
        self.page.type("Numéro RPPS", "99900070014")
        self.picture("invite")
        self.page.press("Créer le lien")
        self.page.reads("uniquement à " + name, TIMEOUT)
        self.picture("invitation")
        link = self.page.run("return document.querySelector('dialog code').innerText")
        self.assertTrue(is_refused(first), "a new link replaces it")
        self.page.open(link)
        self.page.reads("Votre nom de connexion")
        for field in self.page.run("return [...document.querySelectorAll('[type=password]')]"):
            field.send_keys(ACCOUNT["password"])
        self.picture("invited")
        self.page.press("Créer mon compte")
        self.page.wait("the login", lambda: self.page.run("return document.body?.dataset.person") == name,
                       TIMEOUT)
        self.assertTrue(is_refused(link))
        self.assertEqual(self.logged_in({**ACCOUNT, "name": name}).ask("me")["roles"], ["reader"])

    @pytest.mark.short
    def test_a_person_leaves_in_one_step(self):
        login = {**ACCOUNT, "name": "manipulateur ch-avignon"}
        public = Board(self.address).ask("enrol", login)["public"]
        self.at(ADMINISTRATOR).ask("keys/confirm", {"public": public, "person_id": 302})
        user = self.logged_in(login)
        self.open(ADMINISTRATOR, "#admin/directory?q=manipulateur+ch-avignon")
        self.page.press("Départ")
        self.picture("retire")
        self.page.press("Enregistrer le départ")
        self.page.reads("A quitté le service", TIMEOUT)
        self.wait_for_logout(user)
        keys = self.at(ADMINISTRATOR).ask("keys")["keys"]
        self.assertEqual({key["state"] for key in keys if key["person_id"] == 302}, {"revoked"})

    def test_the_directory_is_filtered_by_its_address(self):
        self.open(SUPPORT, "#admin/audit")
        self.page.reads("Réservé aux auditeurs")
        self.page.press("Annuaire")
        self.page.press("Protocoles")
        self.page.type("Filtrer", "crane tdm")
        self.page.wait("the address", lambda: self.page.run("return location.hash").endswith("q=crane+tdm"))
        self.page.driver.refresh()
        rows = self.page.wait("the protocols", lambda: self.rows("directory"), TIMEOUT)
        self.assertTrue(any("CRANE-TDM v2" in row for row in rows) and not any("ABDO" in row for row in rows),
                        rows)

    def sign_a_report(self):
        exam = self.at(HOSPITAL).ask("requests", {"modality": "CT", "region": "head", "order": "CMD-77",
                                                  "patient": {"name": "ROUSSEL", "number": "42"}})["exam"]
        regulator, reader = self.at(REGULATOR), self.at(READER)
        regulator.do("claim", exam=exam)
        regulator.do("accept", exam=exam, relevance="yes", protocol="CRANE-TDM v2", urgency="p1")
        regulator.do("acquisition_complete", exam=exam, images=12)
        event_stream = reader.listen("reader")
        self.addCleanup(event_stream.close)
        reader.do("set_reader", mode="free")
        event_stream.wait_for("ReadOffered", TIMEOUT)
        reader.do("accept_offer", exam=exam)
        reader.do("sign", exam=exam, text="CONCLUSION : normal.")
        return exam

    def test_a_refused_report_is_sent_again_and_audited(self):
        self.ris.answer = refuse_unknown_patient
        exam = self.sign_a_report()
        for person in (SUPPORT, ADMINISTRATOR):
            self.open(person, "#admin/feeds?state=trouble")
            self.page.reads("refusé par l’hôpital", TIMEOUT)
            (feed,) = self.rows("feeds")
            self.assertRegex(feed, "(?s)Gap.*envoi refusé")
            self.assertNotIn("ROUSSEL", self.page.shown())
        self.picture("feeds")
        self.ris.answer = messages.acknowledgement
        self.press_in_row(exam, "Renvoyer")
        self.page.type("Motif", "patient créé dans le RIS")
        self.page.press("Renvoyer")
        self.page.reads("Aucun envoi en échec", TIMEOUT)
        hospital = self.at(HOSPITAL)
        wait_until("the delivery", lambda: hospital.ask("exams/" + exam)["state"] == "DELIVERED",
                   TIMEOUT)
        self.check_a_download_with_a_reason(exam)
        self.check_an_auditor_sees_every_centre_or_is_told_which_is_missing()

    def check_a_download_with_a_reason(self, exam):
        page = self.page
        page.open("about:blank")
        page.open(f"{self.board.link(STRANGER)}#exam/{exam}")
        for reason, shown in ((".", "Un mot suffit"), ("AVC", "CONCLUSION")):
            page.type("Motif", reason, replace=True)
            page.press("Accéder")
            page.reads(shown, TIMEOUT)
        page.driver.execute_cdp_cmd("Browser.setDownloadBehavior", {"behavior": "deny"})
        page.press("Télécharger le PDF")
        urls = "return performance.getEntries().map((one) => one.name).join()"
        page.wait("the PDF", lambda: "report.pdf" in page.run(urls), TIMEOUT)
        self.assertNotIn("AVC", page.run(urls))
        self.open(AUDITOR, "#admin/audit?hospital=ch-gap&stated=1")
        page.reads("compte rendu téléchargé", TIMEOUT)
        self.picture("reasons")
        self.assertTrue(all("AVC" in row for row in self.rows("audit")))

    def check_an_auditor_sees_every_centre_or_is_told_which_is_missing(self):
        self.nodes.catch_up()
        elsewhere = self.nodes.only("bordeaux", self.nodes.person(ASSISTANT))
        self.nodes.vigie("exam", "CMD-77", config=elsewhere)
        self.open(AUDITOR, "#admin/audit?order=CMD-77")
        rows = self.page.wait("the records", lambda: self.rows("audit"), TIMEOUT)
        self.picture("audit")
        for pattern in ("signature.*Lyon", "renvoi demandé.*Gap", "dossier de l’examen.*Bordeaux"):
            self.assertRegex("\0".join(rows), "(?s)" + pattern.replace(".*", "[^\0]*"))
        self.assertNotRegex(self.page.shown(), "Liste incomplète|patient créé")
        auditor, paged, page = self.at(AUDITOR), [], None
        while page != "":
            reply = auditor.ask("audit", {"order": "CMD-77", "size": 4, "page": page})
            paged, page = paged + reply["records"], reply["next"]
        self.assertEqual(paged, auditor.ask("audit", {"order": "CMD-77"})["records"])
        self.nodes.stop("marseille")
        self.addCleanup(self.nodes.start, "marseille")
        self.page.press("Interroger")
        self.page.reads("Marseille ne répond pas", TIMEOUT)
