"""Every tool at every centre gives the same list of problems, and a page's link opens it on a phone."""
import re
import subprocess
from pathlib import Path

import pytest

from federation import kill, wait_until
from federation.browser import Browser
from support.board.login_rig import TIMEOUT, Centres
from support.case import EndToEnd

pytestmark = pytest.mark.represented_by("e2e/in_service")

SITES = ("lyon", "bordeaux", "marseille")
SUPPORT = 402
EXPIRED = "bordeaux: its board's certificate has expired"


class Problems(EndToEnd):
    def setUp(self) -> None:
        nodes = self.nodes = Centres(*SITES)
        self.addCleanup(nodes.end)
        nodes.set_rules(second_factor=False)
        nodes.start()
        nodes.start_board()
        nodes.enrol(SUPPORT)
        nodes.board_files["bordeaux"] = ('certificate = "tls.pem"\nprivate_key = "tls.key"\n'
                                         + nodes.board_files["bordeaux"])

    def start_board_with_certificate(self, days: int) -> None:
        for command in ("ecparam -genkey -name prime256v1 -out tls.key",
                        f"x509 -new -key tls.key -subj /CN=board -days {days} -out tls.pem"):
            subprocess.run(["openssl", *command.split()], cwd=self.nodes.path("bordeaux"), check=True)
        Path(self.nodes.path("bordeaux", "tls.key")).chmod(0o600)
        self.nodes.start_board("bordeaux")

    def exports(self, site: str, pattern: str) -> None:
        wait_until(pattern, lambda: re.search(pattern, self.nodes.http(site, "/metrics")), TIMEOUT,
                   every=0.3)

    def log_in(self, phone: Browser) -> None:
        phone.open(self.nodes.address() + "/#federation?alert=VigieNodeRestarts&subject=<b>pau")
        account = self.nodes.account(SUPPORT)
        phone.type("Name", account["name"])
        phone.type("Password", account["password"] + "\n")

    def test_a_problem_is_listed_everywhere_until_its_repair_is_seen(self) -> None:
        nodes = self.nodes
        self.start_board_with_certificate(40)
        ahead = wait_until("the certificate", lambda: nodes.ask("expiries")["expiries"], TIMEOUT, every=0.3)
        self.assertEqual([(row["kind"], row["alerts"]) for row in ahead], [("certificate", False)])
        self.assertEqual(nodes.ask("expiries", "--within", "30")["expiries"], [])
        self.assertNotIn("certificate", nodes.vigie("status"))
        self.start_board_with_certificate(13)
        self.exports("lyon", 'kind="board_certificate_ending".*severity="ticket"')
        listed = nodes.ask("expiries", config=nodes.only("lyon"))
        self.assertEqual([(row["kind"], row["until"] > listed["now"]) for row in listed["expiries"]],
                         [("certificate", True)])
        self.start_board_with_certificate(0)
        for site in SITES:
            self.exports(site, 'kind="board_certificate_expired".*scope="bordeaux"')
            for words, code in (("status --check", 75), ("doctor", 75), ("incidents", 0)):
                output = nodes.vigie(*words.split(), config=nodes.only(site), code=code)
                self.assertIn(EXPIRED, output)
                self.assertNotIn("within 14 days", output)
        self.exports("bordeaux", 'vigie_problems_known.*scope="bordeaux"} 1')
        self.exports("lyon", 'vigie_problems_known.*scope="federation"} 1')

        kill(*(nodes.running.pop(name) for name in ("bordeaux", "board-bordeaux", "marseille")))
        for scope in ("federation", "bordeaux"):
            self.exports("lyon", f'vigie_problems_known.*scope="{scope}"}} 0')
        with Browser(390, 844, language="en") as phone:
            self.log_in(phone)
            for text in ("NO SERVICE at lyon", EXPIRED, "marseille: out of service", "Call: engineer",
                         "Start the stopped nodes", "keeps restarting", "<b>pau"):
                phone.reads(text, TIMEOUT)
            self.assertIsNone(phone.find("Support", "a"), "a role's screen would open a session")
            self.assertLessEqual(phone.run("return document.documentElement.scrollWidth"), 390)
