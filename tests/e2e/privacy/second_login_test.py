"""A user who is logged in on a board also logs in elsewhere."""
import json
import shutil
import time
from unittest import mock

import pytest

from federation import wait_until
from federation.board import Board, EventStream
from support.board.three_boards import Web
from support.case import EndToEnd
from support.programs import ROOT

pytestmark = pytest.mark.waits

RELEASED = ROOT / "tests/released/board-cd5ae5e"
TIMEOUT = 90  # seconds


def has(screen, op):
    return any(one["op"] == op for one in list(screen.received))


class SecondLogin(EndToEnd):
    @pytest.mark.short
    def test_a_superseded_screen_is_notified_and_raises_no_alert(self):
        nodes = self.federation("lyon")
        nodes.start()
        shutil.copytree(RELEASED, nodes.path("lyon", "board"), dirs_exist_ok=True)
        account = json.loads(next(RELEASED.glob("people/*.json")).read_text("utf-8"))
        nodes.vigie("key", "confirm", account["name"], f'public = "{account["public"]}"', patience=TIMEOUT)
        browser = Board(nodes.start_board().address)
        browser.ask("login", {"name": account["name"], "password": "password of the released sample"})
        event_stream = browser.listen("reader")
        self.addCleanup(event_stream.close)

        def wait_for(op):
            wait_until(op, lambda: has(event_stream, op), TIMEOUT)
        wait_for("view")
        self.desk(nodes, "read", "--person", str(browser.ask("me")["person"]))
        wait_for("lost")
        nodes.stop("lyon")
        nodes.start()
        browser.ask("readers")  # the board has reconnected, and renewed its subscriptions
        self.assertNotRegex(nodes.http("lyon", "/metrics"), r'rejected_total.*"unauthorised".*\} [1-9]')


class ReturnToABoard(Web):
    """Lyon's board would learn of the login in Bordeaux only at its next renewal, seconds later."""
    linked = (101, 104, 201, 301, 401, 501)

    def open_screens(self, site):
        screens = {}
        for person, role in (("101", "reader"), ("201", "regulator"), ("401", "duty_head")):
            screen = screens[role] = self.at(site, person).listen(role)
            self.addCleanup(screen.close)
            screen.socket.send(json.dumps({"op": "beat", "mark": 1}))  # as a page does on opening
            wait_until(role, lambda s=screen: has(s, "attached") and has(s, "beat"), TIMEOUT)
        return screens

    def assert_takes_over(self, site, previous):
        screens = self.open_screens(site)
        for role, screen in screens.items():
            wait_until("a lost session",
                       lambda r=role: has(previous[r], "lost") or has(screens[r], "lost"), TIMEOUT)
            self.assertFalse(has(screen, "lost"), f"{role} in {site}")
        return screens

    def test_the_last_screen_opened_has_the_session(self):
        self.open_screens("lyon")
        returned = self.assert_takes_over("lyon", self.open_screens("bordeaux"))
        reloaded = self.open_screens("lyon")
        self.at("lyon", "101").do("set_reader", mode="free")
        returned["reader"].wait_for("ReadOffered", TIMEOUT, exam=self.ready())
        self.assert_takes_over("bordeaux", reloaded)

    def test_a_socket_without_a_heartbeat_does_not_take_the_session_back(self):
        renewal_due = time.monotonic() + 5
        for site in ("lyon", "bordeaux"):
            screen = self.at(site, "104").listen("reader")
            self.addCleanup(screen.close)
            wait_until("the session", lambda s=screen: has(s, "view"), TIMEOUT)
        with mock.patch.object(EventStream, "beat"):
            abandoned = self.at("lyon", "104").listen("reader")
        self.addCleanup(abandoned.close)
        wait_until("the session", lambda: has(abandoned, "attached"), TIMEOUT)
        if time.monotonic() >= renewal_due:
            self.skipTest("this machine is too slow to return before Lyon's renewal")
        wait_until("the request for a heartbeat", lambda: has(abandoned, "ask"), TIMEOUT)
        abandoned.socket.send(json.dumps({"op": "beat", "mark": 1}))
        wait_until("the lost session", lambda: has(abandoned, "lost"), TIMEOUT)
        self.at("bordeaux", "104").do("set_reader", mode="away")
