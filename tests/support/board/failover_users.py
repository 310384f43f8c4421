"""A reader, a regulator and a requester with unsent work in their browsers, for the failover tests."""
import json
import os
import time
from typing import Any

from federation.browser import Browser
from support.board.failover_rig import (HOME, PASSWORD, READER, REGULATOR, REQUESTER, SITES, Centres, Firefox,
                                        Tab)
from support.case import EndToEnd

IS_FIREFOX = bool(os.environ.get("VIGIE_FIREFOX"))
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

    def sit_down(self, *arguments: str, site: str = HOME) -> None:
        """At a new workstation. @param arguments Chromium's."""
        self.leave()
        self.browser = (Firefox(self.centres) if IS_FIREFOX
                        else Browser(1366, 768, home=self.centres.folder, arguments=arguments))
        self.arrived = time.monotonic()
        self.tab = Tab(self.browser, self.centres.url(site))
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
        self.tab.wait("the request to go",
                      lambda: not self.fields() and "demande envoyée, " in self.tab.page.shown())
        self.exam = self.tab.page.shown().partition("demande envoyée, ")[2].split()[0].rstrip(",")

    def is_recorded(self) -> bool:
        record = self.record()
        return all(part in record for part in (self.text, "iode", '"spine"', '"p3"'))


class Case(EndToEnd):
    roles: tuple[type[User], ...] = (Reader,)

    @classmethod
    def setUpClass(cls) -> None:
        cls.centres = Centres()
        cls.addClassCleanup(cls.centres.end)
        cls.enterClassContext(cls.centres.authority.trusted())
        cls.centres.found()
        cls.centres.authority.make_browser_store(cls.centres.path(".pki", "nssdb"))
        cls.users = [role(cls.centres) for role in cls.roles]
        for user in cls.users:
            cls.addClassCleanup(user.leave)
            user.sit_down()

    @property
    def reader(self) -> User:
        return self.users[0]

    def setUp(self) -> None:
        self.return_home()
        for user in self.users:
            user.begin()

    def return_home(self) -> None:
        self.centres.repair()
        # A page would take a minute to return, and a board keeps the last case's session for some seconds.
        self.centres.kill9(*("board-" + site for site in SITES if site != HOME))
        for user in self.users:
            user.tab.wait("the own board", lambda: not user.tab.has_moved() and user.service())
        self.centres.repair()

    def finish(self) -> None:
        for user in self.users:
            user.finish()
        self.check_records()

    def check_records(self) -> None:
        for user in self.users:
            user.tab.wait(f"the {user.role}'s work in the room", user.is_recorded)
