#!/usr/bin/python3
"""A reader, a regulator and a requester have unsent work when their centre fails, in each way that it can.

    tests/e2e/board_failover_test.py BUILD [--timed] [--firefox]

--timed     prints each cell's time, and allows 15 seconds
--firefox   runs only the reader's column, in Firefox; needs geckodriver
VIGIE_PAGES=DIR serves the compiled pages from there. VIGIE_PICTURES=DIR saves a picture of each cell.
"""
import json
import signal
import sys
import time
import unittest
from collections.abc import Callable
from typing import Any

sys.dont_write_bytecode = True
import demo  # noqa: E402
from failover_rig import (HOME, PASSWORD, READER, REGULATOR, REQUESTER, SITES, Centres, Firefox,  # noqa: E402
                          Tab)
from federation.browser import Browser  # noqa: E402

IS_TIMED, IS_FIREFOX = "--timed" in sys.argv, "--firefox" in sys.argv
SECONDS_MAX = 15
BOARD = "board-" + HOME
FIELDS = """return [...document.querySelectorAll(arguments[0] + ' :is(input, textarea, select)')].map(
    (one) => ['radio', 'checkbox'].includes(one.type) ? one.checked : one.value)"""


class User:
    """`text` is in the field that has the focus."""
    person, draft, form, text, exam = 0, "", "", "", ""

    def __init__(self, centres: Centres):
        self.centres, self.role = centres, type(self).__name__.lower()
        self.browser: Browser | None = None

    def leave(self) -> None:
        if self.browser:
            self.browser.end()

    def sit_down(self) -> None:
        """At a new workstation."""
        self.leave()
        self.browser = Firefox(self.centres) if IS_FIREFOX else Browser(1366, 768, home=self.centres.folder)
        self.arrived = time.monotonic()
        self.tab = Tab(self.browser, self.centres.url(HOME))
        self.log_in()

    def log_in(self) -> None:
        self.tab.sees("Mot de passe")
        self.tab.page.type("Nom", self.centres.names[self.person])
        self.tab.page.type("Mot de passe", PASSWORD)
        self.tab.press("Entrer")
        self.tab.wait("the session", self.service)

    def service(self) -> str:
        return self.tab.text(".service-state:is(.ok, .warn)")

    def fields(self) -> list[Any]:
        return list(self.tab.page.run(FIELDS, self.form))

    def write(self, label: str, text: str) -> None:
        self.tab.page.type(label, text, replace=True)
        self.tab.wait("the draft to be saved", self.is_saved)
        self.text, self.expected = text, self.fields()

    def type_on(self, more: str) -> None:
        self.tab.keys(more)
        self.expected[self.expected.index(self.text)] += more
        self.text += more

    def is_saved(self) -> bool:
        return bool(self.tab.text(f"[data-draft={self.draft}][data-state=saved]"))

    def is_working(self) -> bool:
        return (bool(self.service()) and self.is_saved() and self.fields() == self.expected
                and not self.tab.text("[data-region=other-version], .reg-lost"))

    def wait_until_working(self) -> None:
        self.tab.wait(f"the {self.role}'s work: {self.expected}", self.is_working)

    def ask_home(self, path: str) -> str:
        reply = self.tab.page.wait_for(f"fetch('/api/v1/{path}').then((reply) => reply.json())")
        return json.dumps(reply, ensure_ascii=False)

    def record(self) -> str:
        return json.dumps(self.centres.colleague.ask("exams/" + self.exam), ensure_ascii=False)


class Reader(User):
    person, draft, form = READER, "report", ".editor"

    def begin(self) -> None:
        colleague, self.exam = self.centres.colleague, self.centres.order("head")
        colleague.do("claim", exam=self.exam)
        colleague.do("accept", exam=self.exam, relevance="yes", protocol="CRANE-TDM v2", urgency="p1")
        colleague.do("acquisition_complete", exam=self.exam, images=12)
        if json.loads(self.ask_home("reader"))["mode"] != "free":
            self.tab.press("Recevoir un examen")
        self.tab.sees(self.exam)
        self.tab.press("Accepter")
        self.tab.wait("the editor", lambda: self.tab.text("[data-purpose=report]"))
        self.write("Compte rendu", "CONCLUSION : hématome")

    def finish(self) -> None:
        self.tab.press("Relire et signer", "Signer et envoyer")
        self.tab.wait("the signature", lambda: not self.fields())

    def is_recorded(self) -> bool:
        reports = json.loads(self.record())["reports"]
        return [one["text"] for one in reports] == [self.text]


class Regulator(User):
    person, draft, form = REGULATOR, "decision", ".reg-decision"

    def begin(self) -> None:
        self.exam = self.centres.order("abdomen_pelvis")
        self.tab.sees(self.exam)
        self.tab.press("Prendre la plus urgente", "TDM abdomen et pelvis sans injection")
        self.tab.page.find("P0", ".reg-choice").click()
        self.write("Consignes", "À jeun")

    def finish(self) -> None:
        self.tab.press("Accepter : TDM abdomen et pelvis sans injection, P0")
        self.tab.wait("the decision", lambda: not self.fields())

    def is_recorded(self) -> bool:
        exam = json.loads(self.record())
        return (exam.get("instructions"), exam["urgency"]) == (self.text, "p0")


class Requester(User):
    person, draft, form = REQUESTER, "request", ".hospital-form"

    def begin(self) -> None:
        self.tab.press("Demander un examen", "Scanner rachis", "P3")
        for label, text in (("Nom de naissance", "ROUX"), ("Né(e) le", "03/04/1959"), ("Allergies", "iode"),
                            ("Téléphone direct", "0492001122")):
            self.tab.page.type(label, text, replace=True)
        self.write("Pourquoi", "Fracture ?")

    def finish(self) -> None:
        self.tab.press("Envoyer la demande")
        self.tab.wait("the request to go", lambda: not self.fields())
        self.exam = self.tab.page.shown().partition("demande envoyée, ")[2].split()[0].rstrip(",")

    def is_recorded(self) -> bool:
        record = self.record()
        return all(part in record for part in (self.text, "iode", '"spine"', '"p3"'))


class Case(demo.Case):
    roles: tuple[type[User], ...] = (Reader,)

    @classmethod
    def setUpClass(cls) -> None:
        cls.centres = Centres()
        cls.addClassCleanup(cls.centres.end)
        cls.centres.found()
        cls.centres.authority.make_browser_store(cls.centres.path(".pki", "nssdb"))
        cls.users = [role(cls.centres) for role in cls.roles]
        for user in cls.users:
            cls.addClassCleanup(user.leave)
            user.sit_down()
        cls.reader = cls.users[0]

    def setUp(self) -> None:
        self.return_home()
        for user in self.users:
            user.begin()

    def return_home(self) -> None:
        self.centres.repair()
        for user in self.users:
            if user.tab.has_moved():
                user.tab.press("Revenir à")
            user.tab.wait("the own board", lambda: not user.tab.has_moved() and user.service())

    def finish(self) -> None:
        for user in self.users:
            user.finish()
        self.check_records()

    def check_records(self) -> None:
        for user in self.users:
            user.tab.wait(f"the {user.role}'s work in the room", user.is_recorded)


class Table(Case):
    roles = (Reader,) if IS_FIREFOX else (Reader, Regulator, Requester)

    def setUp(self) -> None:
        """A board stays with the node that it has failed over to, until it restarts."""
        self.return_home()
        if not all("Marseille" in user.service() for user in self.users):
            self.centres.kill9(BOARD)
        super().setUp()
        self.began = time.monotonic()

    def type_on(self) -> None:
        for user in self.users:
            user.type_on(" et après")

    def measure(self, has_recovered: Callable[[User], bool] = bool, users: list[User] | None = None) -> None:
        """Waits, without a click, until each user has a session, and all their work is shown and saved."""
        row, users = self.id().partition(".test_")[2], users or self.users
        seconds: dict[User, float] = {}

        def note_times() -> dict[User, float]:
            for user in users:
                if user not in seconds and has_recovered(user) and user.is_working():
                    seconds[user] = time.monotonic() - self.began
            time.sleep(0.2)
            return seconds
        for user in users:
            user.tab.wait(f"the {user.role}: {user.expected}", lambda: user in note_times())
        for user in users:
            user.tab.picture(f"{row}-{user.role}")
            if IS_TIMED:
                print(f"\n{row.replace('_', ' '):24} {user.role:10} {seconds[user]:5.1f} s", end=" ",
                      flush=True)
                self.addCleanup(self.assertLessEqual, seconds[user], SECONDS_MAX, user.role)

    def test_node_killed(self) -> None:
        self.centres.kill9(HOME)
        self.type_on()
        self.measure(lambda user: "Marseille" not in user.service())
        self.finish()

    def test_board_restarted(self) -> None:
        self.centres.kill9(BOARD)
        self.type_on()
        self.centres.repair()
        self.measure()
        self.finish()

    def test_node_and_board_killed(self) -> None:
        self.centres.kill9(HOME, BOARD)
        self.type_on()
        self.measure(lambda user: user.tab.has_moved())
        self.reader.tab.reload()
        self.reader.wait_until_working()
        self.finish()

    def test_machine_silent(self) -> None:
        self.centres.send_signal(signal.SIGSTOP, HOME, BOARD)
        self.type_on()
        self.measure(lambda user: user.tab.has_moved())
        self.centres.repair()
        self.finish()
        self.assertTrue(all(user.tab.has_moved() for user in self.users))
        self.return_home()
        for user in self.users:
            user.tab.wait("the old copy to go",
                          lambda: '"drafts": []' in user.ask_home("drafts?kind=" + user.draft))

    def test_board_without_a_node(self) -> None:
        self.centres.cut(HOME)
        self.centres.kill9(HOME)
        self.type_on()
        self.measure(lambda user: user.tab.has_moved())
        self.finish()

    def test_centre_cut_off(self) -> None:
        self.centres.cut(HOME)
        self.type_on()
        self.reader.tab.press("Passer en autonomie", "Confirmer l’autonomie")
        self.began = time.monotonic()  # the time counts from the confirmation
        for regulator in self.users[1:2]:
            regulator.tab.press("Poursuivre ici")
            regulator.tab.page.type("Motif", "Urgent")
            regulator.tab.press("Poursuivre ici")
        self.measure(lambda user: bool(user.tab.text(".service-state.warn")))
        for user in self.users:
            user.finish()
            self.assertFalse(user.tab.has_moved())
        self.centres.repair()
        self.check_records()
        for user in self.users:
            user.tab.sees("liaison ok")

    def test_next_workstation(self) -> None:
        for user in self.users:
            user.sit_down()
            self.began = user.arrived
            self.measure(users=[user])
        self.finish()

    @unittest.skipIf(IS_TIMED, "not a cell")
    def test_rolling_restart_logs_nobody_out(self) -> None:
        for site in SITES:
            demo.stop(self.centres.running.pop(site), self.centres.running.pop("board-" + site))
            self.centres.repair()
        self.type_on()
        self.measure()
        self.finish()

    @unittest.skipUnless(IS_TIMED, "depends on the machine's speed")
    def test_slow_board(self) -> None:
        for _ in range(4):
            self.centres.send_signal(signal.SIGSTOP, BOARD)
            time.sleep(3)
            self.centres.send_signal(signal.SIGCONT, BOARD)
            time.sleep(0.3)
        self.assertFalse(any(user.tab.has_moved() for user in self.users))
        self.finish()


if __name__ == "__main__":
    sys.argv = [word for word in sys.argv if word not in ("--timed", "--firefox")]
    demo.main()
