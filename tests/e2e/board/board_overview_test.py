"""The federation view and the statistics page in a browser, beside three nodes. A Marseille exam is read in
Bordeaux and closes, and then Marseille's node fails and returns."""
import csv
import datetime
import glob
import shlex
import zoneinfo

import pytest

from federation import kill, wait_until
from federation.board import Board, Refused
from federation.browser import Browser
from support.board.three_boards import FORM, PASSWORD
from support.case import EndToEnd
from support.clock import avoid_month_end

TIMEOUT = 120  # seconds; only a hang reaches it
READER, HEAD, SUPPORT, AGENCY, HOSPITAL = "104", "401", "402", "407", "501"
FLOW = "[data-flow='marseille>bordeaux']"


class Overview(EndToEnd):
    def setUp(self):
        self.nodes = self.federation("lyon", "bordeaux", "marseille")
        self.nodes.set_rules(relax_any="100 ms", relax_overflow="200 ms", offer_timeout="10 min",
                             close_after="1 s")
        self.nodes.start()
        self.nodes.listen()
        self.marseille = self.nodes.start_board("marseille", (HEAD, SUPPORT, AGENCY, HOSPITAL))
        self.bordeaux = self.nodes.start_board("bordeaux", [READER])
        self.browser = Browser(1366, 768)
        self.addCleanup(self.browser.end)
        today = datetime.date.today()
        self.days = f"from={today - datetime.timedelta(2)}&to={today + datetime.timedelta(2)}"

    def api(self, person):
        return self.marseille.log_in(person)

    def open(self, person, address):
        self.browser.open("about:blank")
        self.browser.open(self.marseille.link(person) + address)

    def sees(self, selector):
        self.browser.wait(selector, lambda: self.browser.run("return document.querySelector(arguments[0])",
                                                             selector), TIMEOUT)

    def refusal(self, person, path):
        with self.assertRaises(Refused) as refused:
            self.api(person).ask(path)
        return refused.exception

    @pytest.mark.short
    def test_both_pages(self):
        self.open_the_wall()
        self.browser.reads("3 centres en service sur 3", TIMEOUT)
        self.lock_the_wall()
        self.watch_an_exam()
        self.watch_a_failure()
        self.check_statistics_api()
        self.check_statistics_page()
        self.open(HEAD, "#federation")
        self.sees(FLOW)
        self.bordeaux.kill()  # or the page would move there
        self.marseille.kill()
        self.browser.reads("AFFICHAGE FIGÉ depuis", TIMEOUT)

    def open_the_wall(self):
        """With a password, because a login by link never locks."""
        address = self.marseille.address
        command = Board(address).ask("enrol", {"name": "support technique", "password": PASSWORD})["command"]
        self.nodes.vigie(*shlex.split(command)[1:], patience=50)
        self.nodes.catch_up()
        self.browser.open(address + "/#federation?wall=1")
        self.browser.type("Nom", "support technique")
        self.browser.type("Mot de passe", PASSWORD + "\n")

    def lock_the_wall(self):
        self.assertIsNone(self.browser.find("", "nav"))
        self.browser.press("Verrouiller la session")
        self.browser.reads("Session verrouillée", TIMEOUT)
        self.browser.driver.refresh()
        self.browser.reads("En direct", TIMEOUT)
        for path in ("status", "exams", "statistics?" + self.days):
            self.assertEqual(self.browser.wait_for(f"fetch('/api/v1/{path}').then((r) => r.status)"), 423)

    def watch_an_exam(self):
        head, reader = self.api(HEAD), self.bordeaux.log_in(READER)
        exam = self.api(HOSPITAL).ask("requests", {**FORM, "id": "watched"})["exam"]
        head.do("claim", "regulator", exam=exam)
        head.do("accept", "regulator", exam=exam, relevance="yes", protocol="CRANE-TDM v2", urgency="p1")
        head.do("acquisition_complete", "regulator", exam=exam, images=12)
        self.sees("[data-urgency=p1] .waiting-count:not(.none)")
        events = reader.listen("reader")
        self.addCleanup(events.close)
        reader.do("set_reader", mode="free")
        events.wait_for("ReadOffered", TIMEOUT, exam=exam)
        reader.do("accept_offer", exam=exam)
        self.sees(FLOW + ".active.p1")
        shown = self.browser.run("return document.body.textContent") + str(head.ask("federation"))
        for secret in (exam, "ALMEIDA", "ch-gap"):
            self.assertNotIn(secret, shown)
        reader.do("sign", exam=exam, text="Pas de saignement.")
        self.sees(FLOW + ":not(.active)")
        wait_until("the exam to close", lambda: not head.ask("exams")["exams"], TIMEOUT)

    def watch_a_failure(self):
        kill(self.nodes.running.pop("marseille"))
        self.sees("[data-centre=marseille].tone-bad")
        self.browser.reads("est hors service. Les chiffres, à jour, viennent de", TIMEOUT)
        self.nodes.spawn("marseille")
        self.sees("[data-centre=marseille].tone-good")

    def check_statistics_api(self):
        path = "statistics?" + self.days
        hospital = self.api(HOSPITAL)
        own = wait_until("the closed exam in the index", lambda: next(
            (reply for reply in [hospital.ask(path)] if reply["complete"] and reply["flows"]), None), TIMEOUT)
        self.assertEqual((own["scope"]["name"], own["all"]["requests"]), ("ch-gap", 1))
        self.assertEqual(own["flows"], [{"origin": "marseille", "reading": "bordeaux", "exams": 1}])
        hours = [next(row["hour"] for row in hospital.ask(f"{path}&zone={zone}")["hours"] if row["requests"])
                 for zone in ("UTC", "Indian/Reunion")]
        self.assertEqual((hours[1] - hours[0]) % 24, 4)
        self.assertEqual(self.refusal(HOSPITAL, path + "&hospital=ch-pau").status, 403)
        self.assertEqual(self.refusal(SUPPORT, path).status, 403)
        self.assertEqual(self.refusal(AGENCY, "federation").status, 403)
        self.assertIn("zone:", str(self.refusal(HEAD, path + "&zone=Mars/Olympus")))
        self.assertIn("366 days", str(self.refusal(HEAD, "statistics?from=2020-01-01&to=2026-01-01")))

    def check_statistics_page(self):
        self.open(HEAD, f"#statistics?{self.days}")
        self.sees("[data-region=statistics-flows] canvas")
        self.browser.driver.execute_cdp_cmd("Browser.setDownloadBehavior",
                                            {"behavior": "allow", "downloadPath": self.nodes.folder})
        self.browser.touch()
        self.browser.find("CSV", "[data-region=statistics-turnaround] button").click()
        pattern = self.nodes.path("vigie_delais_*.csv")
        (file,) = wait_until("the file", lambda: glob.glob(pattern), TIMEOUT)
        with open(file, encoding="utf-8-sig", newline="") as text:
            rows = list(csv.DictReader(text, delimiter=";"))
        self.assertEqual([row["Signés"] for row in rows], ["0", "1", "0", "0"])
        self.open(HEAD, f"#statistics?{self.days}&hospital=ch-pau")
        self.browser.reads("Aucune demande sur cette période", TIMEOUT)
        self.check_service_report_page()
        self.open(AGENCY, "")
        self.sees("[data-region=statistics-totals]")
        self.assertRegex(self.browser.shown(), r"Demandes\s+<5")
        self.assertEqual(self.browser.complaints(), [])

    def check_service_report_page(self):
        avoid_month_end(30)
        month = datetime.datetime.now(zoneinfo.ZoneInfo("Europe/Paris")).strftime("%Y-%m")
        self.open(HOSPITAL, "#statistics")
        self.browser.reads("Rapport mensuel", TIMEOUT)
        self.browser.find("Rapport mensuel", "a").click()
        self.browser.reads("Résultats critiques", TIMEOUT)
        self.open(HOSPITAL, f"#statistics/report?hospital=ch-gap&month={month}")
        self.browser.reads("le mois n’est pas terminé", TIMEOUT)
        self.browser.find("Télécharger (XLSX)", "a").click()
        wait_until("the workbook", lambda: glob.glob(self.nodes.path("rapport-ch-gap-*.xlsx")), TIMEOUT)
        for person in (HOSPITAL, SUPPORT, AGENCY):
            self.assertEqual(self.refusal(person, "service-report?hospital=ch-pau").status, 403)
