"""Readers whose network fails between Chromium and Lyon's board, with the real timeouts.

VIGIE_PICTURES=DIR keeps screenshots there."""
import concurrent.futures
import contextlib
import itertools
import time
import urllib.parse
from collections.abc import Iterator
from typing import Any

import pytest

from federation import wait_until
from federation.board import Board
from federation.relay import Relay
from support.board.reader_screen import HEAD, HOSPITAL, ORDERS, REGULATOR, TECHNOLOGIST, TIMEOUT, Window
from support.board.three_boards import FORM, Web
from support.nodes import Nodes

pytestmark = pytest.mark.represented_by("e2e/board")

#: Each reader has their own modality and region, so that the cases can run at the same time.
PRIVILEGES = dict(zip(map(str, range(101, 110)),
                      itertools.product(("CT", "MR", "DX"), ("head", "neck", "chest"))))
AVAILABLE = "Vous êtes disponible"
HOLD_MODE_REPLIES = """
  const send = fetch, released = new Promise((resolve) => { window.releaseReply = resolve; });
  window.fetch = (url, options) =>
    send(url, options).finally(() => String(url).includes('set_reader') && released);"""


@contextlib.contextmanager
def lasting(seconds: float) -> Iterator[None]:
    """The block takes at least this long."""
    end = time.monotonic() + seconds
    yield
    time.sleep(max(0, end - time.monotonic()))


class Gaps(Web):
    @classmethod
    def setUpClass(cls) -> None:
        cls.nodes = Nodes("lyon", "bordeaux", "marseille")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.edit("directory.toml", (r'(?m)^sites = .*', 'sites = ["lyon", "bordeaux", "marseille"]'), *(
            (rf"(?m)^(id = {reader}\n(?:.+\n)*?privilege = ).*",
             rf'\1[{{ modalities = ["{modality}"], regions = ["{region}"] }}]')
            for reader, (modality, region) in PRIVILEGES.items()))
        cls.nodes.set_rules(relax_any="100 ms", offer_timeout="120 s")
        cls.nodes.start()
        cls.nodes.listen()
        cls.login_links = {"lyon": cls.serve("lyon")}
        cls.head = cls().at("lyon", HEAD)
        cls.head.do("take_duty", number=cls.head.ask("status")["duty"]["number"])

    def open_screen(self, reader: str) -> tuple[Window, Relay, Board]:
        """@return Also the API under the page's login, over a network that does not fail."""
        link = urllib.parse.urlsplit(self.login_links["lyon"][reader])
        network = self.enterContext(Relay(link.port))
        page = Window(1366, 768)
        self.addCleanup(page.end)
        page.open(f"http://127.0.0.1:{network.port}{link.path}")
        api = Board(self.address("lyon"))
        cookies = ("{name}={value}".format(**one) for one in page.driver.get_cookies())
        api.opener.addheaders = [("Cookie", "; ".join(cookies))]
        page.reads("Pas encore disponible")
        self.expect_alarm(page, False)
        page.press("Recevoir un examen")
        page.reads(AVAILABLE)
        return page, network, api

    def log_out(self, page: Window, api: Board) -> None:
        name = api.ask("me")["name"]
        self.assertEqual([line for line in page.complaints() if "WebSocket connection" not in line], [])
        api.ask("logout", {})
        wait_until("the end of the session", lambda: name not in (
            row["reader"] for row in self.head.ask("readers")["readers"]), 30)

    def order(self, reader: str, urgency: str) -> str:
        """An exam for this reader, which still awaits its images."""
        modality, region = PRIVILEGES[reader]
        number = str(next(ORDERS))
        form = {**FORM, "order": number, "modality": modality, "region": region,
                "patient": {**FORM["patient"], "number": number}}
        exam = self.at("lyon", HOSPITAL).ask("requests", form)["exam"]
        regulator = self.at("lyon", REGULATOR)
        regulator.do("claim", exam=exam)
        regulator.do("accept", exam=exam, relevance="yes", protocol="CRANE-TDM v2", urgency=urgency)
        return str(exam)

    def complete(self, exam: str) -> None:
        self.at("lyon", TECHNOLOGIST).do("acquisition_complete", exam=exam, images=12)

    def detail(self, exam: str) -> dict[str, Any]:
        return self.head.ask("exams/" + exam)

    def offers(self, exam: str) -> list[str]:
        return [row["event"] for row in self.detail(exam)["timeline"] if "Offer" in row["event"]]

    def await_lost_contact(self, api: Board) -> None:
        wait_until("lost contact", lambda: not api.ask("reader")["is_in_contact"], 30, every=0.5)

    def expect_alarm(self, page: Window, is_on: bool) -> None:
        page.wait(f"ringing to be {is_on}", lambda: page.driver.title.startswith("(!)") == is_on)

    def begin_report(self, page: Window) -> None:
        page.press("Accepter")
        page.write("report", "Pas de")

    def finish_report(self, page: Window, reader: str, exam: str) -> None:
        page.field("report").send_keys(" lésion.")
        page.press("Relire et signer")
        page.press("Signer et envoyer")
        page.reads(AVAILABLE)
        self.expect_alarm(page, False)
        detail = self.detail(exam)
        self.assertEqual([(one["kind"], one["text"]) for one in detail["reports"]],
                         [("final", "Pas de lésion.")])
        self.assertEqual(detail["reading_site"], self.nodes.sites[(int(reader) - 101) // 3])

    def idle_gap(self, reader: str, exam: str, fault: str, seconds: int) -> None:
        page, network, api = self.open_screen(reader)
        with network.gap(fault), lasting(seconds):
            if fault == "closed":
                self.await_lost_contact(api)
            self.complete(exam)
            page.reads("Liaison interrompue")
            page.snapshot("out-of-contact")
            if fault == "closed" or seconds > 15:
                self.await_lost_contact(api)
                self.assertEqual(self.detail(exam)["state"], "READY")
        self.begin_report(page)
        self.finish_report(page, reader, exam)
        withdrawn = "(ReadOffered OfferWithdrawn )?" if fault == "silent" else ""
        self.assertRegex(" ".join(self.offers(exam)), f"^{withdrawn}ReadOffered$")
        self.log_out(page, api)

    def gap_while_typing(self, reader: str, exam: str, fault: str, seconds: int) -> None:
        page, network, api = self.open_screen(reader)
        self.complete(exam)
        self.begin_report(page)
        with network.gap(fault), lasting(seconds):
            page.wait("the warning", lambda: page.has("[data-region=service]"))
        page.reads("liaison ok")
        if self.detail(exam)["state"] == "OFFERED":  # its lease has ended
            page.element("[data-region=offer]")
            page.snapshot("offered-again")
            page.press("Accepter")
        page.element("[data-region=reading]")
        self.finish_report(page, reader, exam)
        self.log_out(page, api)

    def automatic_program(self, reader: str, exam: str) -> None:
        api = self.at("lyon", reader)
        with contextlib.closing(api.listen("reader")) as event_stream:
            api.do("set_reader", mode="free", accept="automatic")
        self.await_lost_contact(api)
        self.complete(exam)
        time.sleep(65)
        self.assertEqual(self.detail(exam)["state"], "READY")
        with contextlib.closing(api.listen("reader")) as event_stream:
            event_stream.wait_for("ReadAccepted", TIMEOUT, exam=exam)
            self.assertEqual({one["mode"] for one in list(event_stream.received) if "events" in one},
                             {"free"})
            self.assertNotIn("reader", [one["op"] for one in list(event_stream.received)])

    def test_a_reader_is_available_again_after_a_gap(self) -> None:
        # A P0 offer expires after 15 s. A P1 has a lease of 60 s, and a P2 one of 180 s.
        cases = [(self.gap_while_typing, "p1", "closed", 70), (self.gap_while_typing, "p2", "silent", 70),
                 (self.idle_gap, "p2", "closed", 70), (self.idle_gap, "p0", "silent", 70),
                 (self.automatic_program, "p2"),
                 *itertools.product((self.idle_gap, self.gap_while_typing), ["p2"],
                                    ("closed", "silent"), [10])]
        with concurrent.futures.ThreadPoolExecutor(7) as pool:
            runs = [pool.submit(run, reader, self.order(reader, urgency), *gap)
                    for reader, (run, urgency, *gap) in zip(PRIVILEGES, cases, strict=True)]
        for (run, *case), outcome in zip(cases, runs):
            with self.subTest(run.__name__, case=case):
                outcome.result()

    def test_the_screen_alerts_only_if_the_reader_did_not_choose_to_stop(self) -> None:
        page, network, api = self.open_screen("107")

        def is_paused_quietly() -> None:
            page.reads("En pause")
            self.expect_alarm(page, False)
            page.press("Recevoir un examen")
            page.reads(AVAILABLE)

        def alerts_until_answered(text: str, picture: str) -> None:
            page.reads(text)
            page.touch()
            self.expect_alarm(page, True)
            page.snapshot(picture)
            page.press("Pause")
            is_paused_quietly()

        page.press("Pause")
        is_paused_quietly()
        self.head.do("set_away", reader="107", reason="injoignable")
        alerts_until_answered("VOUS A MIS EN PAUSE", "set-away")
        page.press("Pause")
        page.reads("En pause")
        page.run(HOLD_MODE_REPLIES)
        is_paused_quietly()
        api.do("set_reader", mode="off")
        page.reads("PLUS DISPONIBLE")
        page.run("releaseReply()")  # the late reply to "free" must not end the alert
        alerts_until_answered("PLUS DISPONIBLE", "off")
        with network.gap("closed"):
            api.do("set_reader", mode="away")
        alerts_until_answered("PLUS DISPONIBLE", "paused-in-a-gap")
        api.do("set_reader", mode="away")  # as another tab does
        is_paused_quietly()
        self.log_out(page, api)
        again = self.at("lyon", "107")
        self.assertEqual(again.ask("reader")["mode"], "off")
        again.ask("logout", {})
