"""The reader's screen beside a stand-in viewer on another origin, in Chromium."""
import http.server
import shlex
import threading
from typing import Any

import pytest

from federation.board import Board
from hospitals import messages, mllp
from support.board import reader_screen as reader

OPEN, BLANK = "Ouvrir dans la visionneuse", "about:blank"
SAME_TIME = messages.message(
    "ORM^O01", "PID|||V1^^^IPP^PI||HEURE^Anne||19920101|F", "ORC|NW|V1",
    "OBR||V1||^TDM du foie^L|||||||||Ictere|||||||||||CT",
    *(f"OBX|{number}|ST|{name.upper()}^{name}||Non||||||F|||20261230094500"
      for number, name in enumerate(("Allergie", "Grossesse", "Pacemaker", "Perfusion"), 1)),
    msh={7: "20261230095000"})


class StandIn(http.server.BaseHTTPRequestHandler):
    status = 200
    more: dict[str, str] = {}

    def do_GET(self) -> None:
        self.send_response(self.status)
        for name, value in {"Content-Type": "text/html", **self.more}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(b"<script>document.title = location.search.slice(1)</script>")

    def log_message(self, *_: Any) -> None:
        pass


class Viewer(reader.ReaderRig):
    @classmethod
    def setUpClass(cls) -> None:
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), StandIn)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        cls.addClassCleanup(server.server_close)
        cls.addClassCleanup(server.shutdown)
        cls.viewer = f"http://localhost:{server.server_port}/?{{study}}"
        super().setUpClass()

    def setUp(self) -> None:
        StandIn.status, StandIn.more = 200, {}
        super().setUp()
        self.page.run("localStorage.clear()")
        self.own = self.page.driver.current_window_handle
        self.addCleanup(self.close_windows)

    def windows(self) -> dict[str, str]:
        targets = self.page.driver.execute_cdp_cmd("Target.getTargets", {})["targetInfos"]
        return {one["targetId"]: one["title"] or BLANK for one in targets
                if one["type"] == "page" and one["targetId"] != self.own}

    def close_windows(self) -> None:
        for window in self.windows():
            self.page.driver.execute_cdp_cmd("Target.closeTarget", {"targetId": window})

    def shows(self, *titles: str) -> None:
        self.page.wait(f"the windows {titles}", lambda: sorted(self.windows().values()) == sorted(titles))

    def read(self, name: str, patient_number: str = "") -> str:
        """@return The study."""
        self.exam = self.accept(self.order(name, patient_number))
        return "2.25." + str(self.form["order"])

    @pytest.mark.short
    def test_one_window_follows_the_exam_and_a_prior_closes_with_it(self) -> None:
        page, first = self.page, self.read("SUIVI", "5150")
        page.press(OPEN)
        self.shows(first)
        window, = self.windows()
        self.sign("Normal.")
        self.shows(BLANK)
        second = self.read("SUIVI", "5150")
        self.shows(second)
        page.press("Images du")
        self.shows(first, second)
        self.sign("Stable.")

        exam = self.api(reader.HOSPITAL).ask("requests", {
            **self.form, "order": "", "id": "no study", "patient": {"name": "SANS"}})["exam"]
        regulator = self.api(reader.REGULATOR)
        regulator.do("claim", exam=exam)
        regulator.do("accept", exam=exam, relevance="yes", protocol="CRANE-TDM v2", urgency="p2")
        self.api(reader.TECHNOLOGIST).do("acquisition_complete", exam=exam, images=1)
        self.accept(exam)
        self.shows(BLANK)
        self.sign("Lu sur la console.")
        self.shows(self.read("AUTRE"))
        self.assertEqual(list(self.windows()), [window])

    def test_it_cannot_move_the_board_and_closes_at_reload_lock_and_logout(self) -> None:
        page = self.page
        login = {"name": self.api(reader.READER).ask("me")["name"], "password": "hiboux, zinc et 47 lacs"}
        self.nodes.vigie(*shlex.split(Board(self.address("lyon")).ask("enrol", login)["command"])[1:])
        page.run("window.isOld = true")
        page.press("Menu")
        page.press("Se déconnecter")
        page.wait("the reload", lambda: not page.run("return window.isOld"))
        page.type("Nom", login["name"])
        page.type("Mot de passe", login["password"] + "\n")
        page.reads("liaison ok")
        page.wait_for("""fetch('/api/v1/commands/set_reader',
                               {method: 'POST', body: '{"mode": "free"}'}).then(() => 0)""")
        self.order("FERME")
        study = "2.25." + self.form["order"]
        page.press("Accepter")
        page.press(OPEN)
        self.shows(study)
        page.driver.switch_to.window(*self.windows())
        page.touch()
        for target in ("opener", "opener.top"):
            self.assertEqual(page.run(f"try {{ {target}.location = '/' }} catch (e) {{ return e.name }}"),
                             "SecurityError")
        page.driver.switch_to.window(self.own)
        self.assertEqual([line for line in page.complaints() if "Unsafe attempt" not in line], [])
        page.driver.refresh()
        self.shows()
        page.press(OPEN)
        self.shows(study)
        page.press("Menu")
        page.press("Verrouiller")
        self.shows()
        page.type("Mot de passe", login["password"] + "\n")
        page.press(OPEN)
        self.shows(study)
        page.press("Menu")
        page.press("Se déconnecter")
        self.shows()
        self.assertNotIn("vigie.viewer", page.run("return Object.keys(localStorage).join()"))

    def warns_at_the_next_exam(self) -> None:
        page, previous = self.page, self.exam
        self.sign("Normal.")
        self.read("SUIVANT")
        page.reads_in("other-viewer", previous)
        page.driver.refresh()
        page.write("report", "Normal.")
        page.snapshot("other-viewer")
        page.press("Relire et signer")
        page.reads_in("read-back", f"AUTRE EXAMEN ({previous})", "Normal.")
        page.snapshot("other-viewer-read-back")
        self.assertFalse(page.is_enabled("Signer et envoyer"))
        page.press("Retour")
        page.press("Je l’ai fermée")
        self.sign("Normal.")

    def test_an_isolated_viewer_is_warned_of(self) -> None:
        StandIn.more = {"Cross-Origin-Opener-Policy": "same-origin"}
        study = self.read("ISOLE")
        self.page.press(OPEN)
        self.shows(study)
        self.warns_at_the_next_exam()

    def test_a_desktop_viewer_is_warned_of(self) -> None:
        StandIn.status, StandIn.more = 302, {"Location": "vigie-test-viewer:study"}
        self.read("BUREAU")
        self.page.press(OPEN)
        self.warns_at_the_next_exam()

    def test_a_blocked_window_becomes_a_tab_that_is_warned_of(self) -> None:
        study = self.read("BLOQUE")
        self.page.press(OPEN)
        self.shows(study)
        self.close_windows()
        self.shows()
        self.page.run("localStorage.clear(); frames[0].open = () => null")  # as an extension does
        self.page.press(OPEN)
        self.shows(study)
        self.warns_at_the_next_exam()

    def test_only_a_demonstration_offers_to_kill_a_centre(self) -> None:
        status = "fetch('/api/v1/demonstration', {method: 'POST'}).then((reply) => reply.status)"
        self.assertEqual(self.page.wait_for(status), 404)

    def test_the_critical_mark_is_in_the_draft(self) -> None:
        page = self.page
        self.read("CRITIQUE")
        page.write("report", "Hémorragie.")
        page.press("Relire et signer")
        page.press("Résultat critique")
        page.type("Lequel", "HSA")
        page.wait("the draft", lambda: "HSA" in self.drafts(self.exam))
        page.driver.refresh()
        page.press("Relire et signer")
        page.press("Signer et envoyer")
        page.wait("the draft to go", lambda: self.drafts(self.exam) == "[]")
        self.assertEqual(self.detail(self.exam)["reports"][0]["critical"], "HSA")

    def test_an_english_screen_has_english_labels_and_one_time(self) -> None:
        self.assertIn(b"|AA|", mllp.send_to(self.nodes.port("lyon", "ch-gap-ris"), SAME_TIME))
        exam, = (row["exam"] for row in self.api(reader.HEAD).ask("exams?of=open")["exams"]
                 if row["state"] == "REQUESTED")
        page = self.page
        page.driver.add_cookie({"name": "vigie-language", "value": "en"})
        self.addCleanup(page.driver.execute_cdp_cmd, "Network.clearBrowserCookies", {})
        page.open(f"{self.login_links['lyon'][reader.REGULATOR]}#exam/{exam}")
        page.reads_in("safety", "Allergy: No", "Pregnancy: No", "These 3 lines: on 30/12/2026 at 09:45")
        page.snapshot("english")
        self.assertNotRegex(page.shown(), r"(?s)Non|09:45.*09:45")
        page.reads_in("patient-banner", "TDM du foie")
