"""The people who work in Chromium, with the screens of tests/support/board/failover_users.py."""
import contextlib
import json
import re
import time
from collections.abc import Callable
from typing import Any

from selenium.common.exceptions import ElementClickInterceptedException, StaleElementReferenceException

from federation.board import Refused
from federation.browser import Browser
from support.board import failover_users as screens
from support.board.failover_rig import Tab
from support.pacs.rig import NUMBERS

from .installation import failover_order
from .users import Reader, Record, Shift, User, Work

CLICK_SECONDS = 1  # between two clicks
#: A page makes queries between a click and its command. They need their replies, so only the command waits.
DELAY_COMMAND = """const [until] = arguments, send = window.fetch;
    window.fetch = async (url, options) => {
      if (/v1.(requests|commands.(accept|sign))([?]|$)/.test(url) && Date.now() < until)
        await new Promise((resolve) => setTimeout(resolve, until - Date.now()));
      return send(url, options);
    }"""


class BrowserUser(User):
    person = 0
    screen_type: type[screens.User]

    def __init__(self, shift: Shift):
        super().__init__(shift)
        self.page = Browser(1366, 768, home=self.centres.folder)
        self.screen = self.screen_type(self.centres)
        self.screen.person = self.person
        self.screen.tab = self.tab = Tab(self.page, self.centres.board_url(shift.site))
        self.screen.log_in()

    def close(self) -> None:
        self.page.end()

    def delay_held_work(self) -> float:
        self.page.run(DELAY_COMMAND, self.shift.lost_at * 1000)
        return self.shift.lost_at

    def exam_in(self, selector: str) -> str:
        return self.page.run("return document.querySelector(arguments[0])?.dataset.exam ?? ''", selector)

    def press_until(self, label: str, result: Callable[[], Any]) -> Any:
        """Clicks again whenever the page enables the button, as it does after an error."""
        clicked_at = 0.0

        def attempt() -> Any:
            nonlocal clicked_at
            may_click = time.monotonic() > clicked_at + CLICK_SECONDS
            button = may_click and self.page.find(label, "button:enabled")
            if not (value := result()) and button:
                with contextlib.suppress(ElementClickInterceptedException, StaleElementReferenceException):
                    button.click()
                    clicked_at = time.monotonic()
            if not value:
                time.sleep(0.15)  # faster polling would slow the page
            return value
        return self.tab.wait(f"the effect of {label!r}", attempt)


class Requester(BrowserUser):
    """At a hospital that has no PACS."""
    kind, person, screen_type, pause_seconds = "Requester (Chromium)", 502, screens.Requester, 60
    creates_exams, event = True, "RequestSubmitted"

    def work(self) -> None:
        self.screen.begin()
        self.screen.write("Pourquoi", f"Chute, box {next(NUMBERS)}.")
        self.submit(self.screen.text, self.send)

    def send(self) -> str:
        self.press_until("Envoyer la demande", lambda: not self.screen.fields())
        return self.tab.wait("its number", lambda: re.search(r"envoyée, ([\w-]+)", self.page.shown()))[1]

    def is_intact(self, work: Work, record: Record) -> bool:
        return record["order"]["question"] == [work.content] and "iode" in json.dumps(record["cautions"])


class Regulator(BrowserUser):
    kind, person, screen_type = "Regulator (Chromium)", 201, screens.Regulator
    sends_before_outage, event = 3, "ProtocolAssigned"

    def claimed(self) -> str:
        return self.exam_in(".reg-taken")

    def is_decided(self, exam: str) -> bool:
        """A decision whose reply was lost shows as a lost claim. Closes it if the record has a protocol."""
        if self.tab.text(".reg-lost"):
            board = self.centres.assistant(failover_order(self.shift.site)[-1])
            with contextlib.suppress(Refused):  # during an election
                if board.ask("exams/" + exam).get("protocol"):
                    self.page.run("document.querySelector('.reg-lost button')?.click()")
        return self.claimed() != exam

    def work(self) -> None:
        if self.exam_in(".reg-item"):
            exam = self.timed(lambda: self.press_until("Prendre la plus urgente", self.claimed))
            text = f"Os, {exam}"
            self.screen.write("Consignes", text)
            self.submit(text, lambda: self.press_until("Accepter", lambda: self.is_decided(exam)), exam)
            self.shift.regulated.append(exam)
            self.timed(lambda: self.tab.wait("the queue to follow",
                                             lambda: not self.exam_in(f".reg-item[data-exam={exam}]")))

    def is_intact(self, work: Work, record: Record) -> bool:
        return bool(record.get("protocol")) and record.get("instructions") == work.content


class BrowserReader(BrowserUser, Reader):
    kind, person, screen_type = "Reader (Chromium)", 107, screens.Reader

    def __init__(self, shift: Shift):
        super().__init__(shift)
        if json.loads(self.screen.ask_home("reader"))["mode"] != "free":
            self.tab.press("Recevoir un examen")

    def work(self) -> None:
        if exam := self.exam_in("[data-region=offer]"):
            self.timed(lambda: self.press_until("Accepter", self.screen.fields))
            self.screen.write("Compte rendu", self.report_for(exam))
            self.tab.press("Relire et signer")
            self.submit(self.screen.text,
                        lambda: self.press_until("Signer et envoyer", lambda: not self.screen.fields()), exam)
