"""A reader, a regulator and a requester have unsent work when their centre fails, in each way that it can.

VIGIE_TIMED=1       prints each cell's time, and checks its bound (ops/check boards)
VIGIE_FIREFOX=1     runs only the reader's column, in Firefox; needs geckodriver
VIGIE_PICTURES=DIR  saves a picture of each cell
"""
import os
import signal
import time
import unittest
from collections.abc import Callable

import pytest

from federation import stop, wait_until
from support.board.failover_rig import HOME, SITES, TIMEOUT
from support.board.failover_users import BOARD, IS_FIREFOX, Case, Reader, Regulator, Requester, User

IS_TIMED = bool(os.environ.get("VIGIE_TIMED"))
SECONDS_MAX, KILLED_SECONDS_MAX = 15, 3


class Table(Case):
    roles = (Reader,) if IS_FIREFOX else (Reader, Regulator, Requester)

    def setUp(self) -> None:
        """A board stays with the node that it has failed over to, until it restarts."""
        self.return_home()
        if not all("Marseille" in user.service() for user in self.users):
            self.centres.kill9(BOARD)
            for user in self.users:
                user.tab.wait("another board", user.tab.has_moved)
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
            time.sleep(0.05)
            return seconds
        for user in users:
            user.tab.wait(f"the {user.role}: {user.expected}", lambda: user in note_times())
        for user in users:
            user.tab.picture(f"{row}-{user.role}")
            if IS_TIMED:
                print(f"\n{row.replace('_', ' '):24} {user.role:10} {seconds[user]:5.1f} s", end=" ",
                      flush=True)
                bound = KILLED_SECONDS_MAX if row.endswith("killed") else SECONDS_MAX
                self.addCleanup(self.assertLessEqual, seconds[user], bound, user.role)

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

    @unittest.skipUnless(IS_TIMED, "only its time differs")
    def test_leading_centre_killed(self) -> None:
        def home_leads() -> bool:
            leader = self.centres.own_status(HOME).get("leader")
            if leader and leader != HOME:
                self.centres.kill9(leader)
                self.centres.repair()
            return leader == HOME
        wait_until("the election of the home centre", home_leads, TIMEOUT)
        self.began = time.monotonic()
        self.test_node_and_board_killed()

    def test_machine_silent(self) -> None:
        self.centres.send_signal(signal.SIGSTOP, HOME, BOARD)
        self.type_on()
        self.measure(lambda user: user.tab.has_moved())
        self.centres.repair()
        self.finish()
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
        self.measure(lambda user: user.tab.has_moved() or bool(user.tab.text(".service-state.warn")))
        for user in self.users:
            user.finish()
            self.assertEqual(user.tab.has_moved(), isinstance(user, Requester))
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
            stop(self.centres.running.pop(site), self.centres.running.pop("board-" + site))
            self.centres.repair()
        self.type_on()
        self.measure()
        self.finish()


@unittest.skipIf(IS_TIMED, "not a cell")
class ReaderOnly(Case):
    """One browser instead of the table's three, for ops/test."""

    @pytest.mark.short
    def test_a_report_survives_the_loss_of_its_node_and_board(self) -> None:
        self.centres.kill9(HOME, BOARD)
        self.reader.type_on(" et après")
        self.reader.tab.wait("another board", self.reader.tab.has_moved)
        self.reader.wait_until_working()
        self.reader.tab.reload()
        self.reader.wait_until_working()
        self.finish()
