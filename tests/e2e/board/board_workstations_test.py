"""Workstations whose own network fails, or whose user has gone on to another. The pages keep to real time."""
import contextlib
import json
import os
import time

import pytest

from federation.relay import Relay
from support.board.failover_rig import HOME, PASSWORD, SITES
from support.board.failover_users import BOARD, Case, Reader, Regulator, Requester, User

pytestmark = pytest.mark.long


class Workstations(Case):
    roles = ()

    def seat(self, role: type[User], site: str = HOME) -> User:
        """At a workstation that has its own line to each board."""
        user = role(self.centres)
        user.lines = {name: self.enterContext(Relay(int(address.split(":")[1])))
                      for name, address in self.centres.listens.items()}
        self.addCleanup(user.leave)
        rules = ",".join(f"MAP {name}.localhost 127.0.0.1:{line.port}" for name, line in user.lines.items())
        user.sit_down("--host-resolver-rules=" + rules, site=site)
        user.tab.count_tones()
        return user

    def unplugged(self, user: User, *sites: str) -> contextlib.ExitStack:
        gaps = contextlib.ExitStack()
        for site in sites or SITES:
            gaps.enter_context(user.lines[site].gap("silent"))
        return gaps

    def move(self, user: User) -> None:
        self.centres.kill9(BOARD)
        user.tab.wait("another board", lambda: user.tab.has_moved() and user.service())

    def configure_home(self, setting: str) -> None:
        """Until the board's next start."""
        file = os.path.join(HOME, "board.toml")
        self.centres.edit(file, (r"\A", setting + "\n"))
        self.centres.kill9(BOARD)
        self.centres.repair()
        self.centres.edit(file, (setting + "\n", ""))
        self.addCleanup(self.centres.kill9, BOARD)

    def test_a_page_returns_after_a_minute_with_the_login_that_it_renewed_elsewhere(self) -> None:
        self.configure_home('login_lasts = "25 min"')
        reader = self.seat(Reader)
        tab = reader.tab
        reader.begin()
        self.move(reader)
        tab.picture("login-ending")
        tab.press("Prolonger la session")
        tab.page.type("Mot de passe", PASSWORD + "\n")
        tab.wait("the new login", lambda: not tab.text("[data-region=login-ending]"))
        began = time.monotonic()
        self.centres.repair()
        tab.wait("the return", lambda: not tab.has_moved())
        self.assertGreaterEqual(time.monotonic() - began, 60)
        reader.wait_until_working()
        reader.finish()
        tab.wait("the report", reader.is_recorded)
        self.assertEqual(tab.text("[data-region=login-ending]") + tab.alarm(), "")

    def test_staff_return_to_their_cut_off_centre_and_a_hospital_leaves_it(self) -> None:
        reader = self.seat(Reader)
        self.move(reader)
        self.centres.repair()
        requester = self.seat(Requester)
        requester.begin()
        self.centres.cut(HOME)
        with self.unplugged(reader, "lyon", "bordeaux"):
            reader.tab.sees("Passer en autonomie")
            requester.tab.wait("another board", requester.tab.has_moved)
            requester.finish()
            requester.tab.wait("the request", requester.is_recorded)

    def locked_laptop(self, role: type[User]) -> User:
        laptop = self.seat(role, "lyon")
        laptop.tab.press("Menu", "Verrouiller")
        laptop.tab.wait("the lock", lambda: '"locked"' in laptop.ask_home("me"))
        return laptop

    def wake_laptop(self, role: type[User]) -> None:
        laptop = self.locked_laptop(role)
        with self.unplugged(laptop):
            desk = self.seat(role)
            desk.begin()
            laptop.tab.wait("the alarm on the lock screen", laptop.tab.alarm)
        laptop.tab.wait("the laptop to learn of the desk", lambda: not laptop.tab.alarm())
        desk.finish()
        desk.tab.wait("the work", desk.is_recorded)
        self.assertTrue(desk.service())
        laptop.tab.page.type("Mot de passe", PASSWORD + "\n")
        desk.tab.sees("ouvert ailleurs")
        self.assertEqual(desk.tab.alarm(), "")
        desk.tab.press("Reprendre ici")
        laptop.tab.sees("ouvert ailleurs")

    def test_a_readers_waking_laptop_leaves_the_session_at_the_desk(self) -> None:
        self.wake_laptop(Reader)

    def test_a_regulators_waking_laptop_leaves_the_session_at_the_desk(self) -> None:
        self.wake_laptop(Regulator)

    def test_a_locked_laptop_gives_back_the_session_that_it_took_while_the_desk_was_offline(self) -> None:
        laptop = self.locked_laptop(Regulator)
        with self.unplugged(laptop):
            desk = self.seat(Regulator)
            desk.begin()
            # The next case's regulator would take this request for their own.
            self.addCleanup(self.centres.colleague.do, "cancel", exam=desk.exam, reason="fin du test")
            desk_offline = self.enterContext(self.unplugged(desk))
            desk.tab.wait("the desk's alarm", desk.tab.alarm)
            desk.tab.wait("the session to end", lambda: json.loads(desk.record())["state"] == "REQUESTED")
        laptop.tab.wait("the laptop to take the session", lambda: not laptop.tab.alarm())
        desk_offline.close()
        desk.tab.wait("the session", lambda: desk.service() and not desk.tab.alarm())
        self.assertNotIn("ouvert ailleurs", desk.tab.page.shown())

    def test_an_offline_screen_rings_and_locks_and_its_request_is_sent_later(self) -> None:
        self.configure_home('lock_after = "1 min"')
        requester = self.seat(Requester)
        tab = requester.tab
        requester.begin()
        tab.sees("ans · 03/04/1959")
        before = len(self.centres.colleague.ask("exams")["exams"])
        with self.unplugged(requester):
            began = time.monotonic()
            tab.press("Envoyer la demande")
            tab.wait("the alarm", tab.alarm)
            self.assertGreaterEqual(time.monotonic() - began, 30)
            tab.picture("offline")
            tab.sees("Écran verrouillé")
            self.assertNotIn("ROUX", tab.page.driver.page_source)
            tab.sees("pas encore confirmé")
            tab.hears_ringing()
            tab.press("Couper l’alarme")
            tab.wait("silence", lambda: "ALERTES" not in tab.page.driver.title)
        tab.page.type("Mot de passe", PASSWORD + "\n")
        tab.sees("demande envoyée")
        self.assertEqual(len(self.centres.colleague.ask("exams")["exams"]), before + 1)
