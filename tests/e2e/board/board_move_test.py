"""What a reader may do while their page moves to another board: sign, reload, lock, log out, use more tabs.
"""
import signal
from pathlib import Path

import pytest

from federation.board import Board
from support.board.failover_rig import HOME, PASSWORD, READER, SITES, Tab
from support.board.failover_users import BOARD, Case

pytestmark = pytest.mark.represented_by("e2e/board_failover")


class Move(Case):
    def test_tabs_move_together_with_a_lock_and_a_closed_draft(self) -> None:
        reader, first, url = self.reader, self.reader.tab, self.centres.url(HOME)
        first.page.wait_for("""fetch('/api/v1/drafts/OLD?kind=addendum',
                                     {method: 'PUT', body: '{"text": "Texte fermé"}'}).then(() => 0)""")
        second = Tab(first.browser, url)
        second.wait("both drafts", lambda: second.page.run(
            "return Object.keys(sessionStorage).filter((key) => key.includes('.saved.')).length") == 2)
        self.centres.kill9(BOARD)
        reader.type_on(" et après")
        first.press("Menu", "Verrouiller")
        second.sees("Écran verrouillé")
        second.page.driver.refresh()
        second.sees("Écran verrouillé")
        second.page.type("Mot de passe", PASSWORD + "\n")
        reader.wait_until_working()
        third = Tab(first.browser, url)
        for tab in (second, third):
            tab.wait("the text", lambda: tab.text("[data-purpose=report]") == reader.text and tab.has_moved())
            self.assertEqual(tab.text("[data-region=other-version], [data-region=service]"), "")
            tab.close()
        self.finish()
        first.sees("Texte fermé")

    def test_a_signature_in_flight_is_repeated_and_its_draft_never_returns(self) -> None:
        reader, tab = self.reader, self.reader.tab
        tab.press("Relire et signer")
        tab.wait("the read-back", lambda: tab.page.find("Signer et envoyer", "button:enabled"))
        self.centres.send_signal(signal.SIGSTOP, BOARD)
        tab.press("Signer et envoyer")
        tab.wait("the signature", lambda: not reader.fields())
        tab.page.driver.execute_cdp_cmd("Browser.setDownloadBehavior", {
            "behavior": "allow", "downloadPath": self.centres.folder})
        tab.page.run("location.hash = arguments[0]", "#exam/" + reader.exam)
        tab.press("Télécharger le PDF")
        tab.wait("the PDF", lambda: list(Path(self.centres.folder).glob(f"*{reader.exam}*.pdf")))
        tab.close()
        self.centres.repair()
        reader.sit_down()
        reader.tab.wait("the old copy to go", lambda: reader.exam not in reader.ask_home("drafts"))
        self.check_records()

    def test_a_logout_holds_at_the_old_board_and_the_next_login_has_the_text(self) -> None:
        reader, tab = self.reader, self.reader.tab
        tab.page.wait_for("navigator.serviceWorker.ready.then(() => 0)")
        self.centres.kill9(BOARD)
        tab.page.driver.refresh()
        reader.wait_until_working()
        reader.write("Compte rendu", "CONCLUSION : autre")
        self.centres.kill9("board-lyon")
        tab.press("Menu", "Se déconnecter")
        tab.wait("a new page", lambda: "ne répond pas" in tab.text("#board > .empty"))
        tab.sees("Autres tableaux")
        tab.picture("logged-out")
        self.assertNotRegex(tab.page.run("return JSON.stringify(sessionStorage)"), "ticket|saved")
        cached = tab.page.wait_for("caches.open('pages').then((cache) => cache.keys())"
                                   ".then((all) => all.map((one) => new URL(one.url).pathname))")
        self.assertCountEqual(cached, ["/", "/app.js", "/app.css", "/vigie.svg", "/inter.ttf"])
        with open(self.centres.path("pages", "app.js"), "a", encoding="utf-8") as script:
            script.write("\nwindow.isNextRelease = true;\n")
        self.centres.repair()
        tab.page.driver.refresh()
        tab.sees("Mot de passe")
        tab.picture("login")
        self.assertTrue(tab.page.run("return window.isNextRelease"))
        reader.log_in()
        reader.wait_until_working()
        self.finish()

    def test_a_lock_outlives_its_tab(self) -> None:
        reader = self.reader
        self.centres.kill9(*("board-" + site for site in SITES))
        reader.tab.press("Menu", "Verrouiller")
        reader.tab.close()
        self.centres.repair()
        reader.tab = Tab(reader.tab.browser, self.centres.url(HOME))
        reader.tab.sees("Écran verrouillé")
        reader.tab.page.type("Mot de passe", PASSWORD + "\n")
        reader.wait_until_working()
        self.finish()

    def test_a_login_that_ends_during_the_outage_hides_the_patient(self) -> None:
        reader, elsewhere = self.reader, Board("https://" + self.centres.listens["lyon"])
        elsewhere.ask("login", self.centres.account(READER))
        self.centres.kill9(BOARD)
        for old, new in ((PASSWORD, PASSWORD + " bis"), (PASSWORD + " bis", PASSWORD)):
            elsewhere.ask("password", {"password": old, "new_password": new})
        reader.tab.sees("Autres tableaux")
        self.assertNotIn("MOREL", reader.tab.page.driver.page_source)
        self.centres.repair()
        reader.log_in()
        reader.wait_until_working()
        self.finish()
