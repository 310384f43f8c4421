"""Accounts and logins at the boards of a real federation."""
import csv
import json
import os
import shlex
import shutil
import time
from pathlib import Path

import pytest

from federation import kill, wait_until
from federation.board import Board, Refused, totp_code
from support.case import EndToEnd
from support.nodes import Nodes
from support.programs import ROOT

pytestmark = pytest.mark.waits

RELEASED = ROOT / "tests/released/board-cd5ae5e"
RELEASED_KEY = json.loads(next(RELEASED.glob("people/*.json")).read_text("utf-8"))["public"]
RELEASED_LOGIN = {"name": "lecteur thorax Lyon", "password": "password of the released sample"}
UPGRADED = RELEASED.with_name("board-04089d81")
READER = {"name": "lecteur neuro Lyon", "password": "falaise tambour orange velours"}
READER_SECRET = "KBMIG5E6RMCMVHDRNPKO2C6JFIO3KYTL"
NAME, PERSON, HOSPITAL, AUDITOR, ADMINISTRATOR = "régulateur 3", 203, 501, 408, 403
FIRST, SECOND = "falaise tambour orange velours", "brume citron marteau horizon"
OTHER = "cerise volcan pupitre mouette"
TIMEOUT = 60  # seconds


class LoginCase(EndToEnd):
    """The boards start with the data of earlier releases."""
    sites, boards, has_key = ("lyon",), ("lyon",), True

    @classmethod
    def setUpClass(cls):
        cls.nodes, cls.servers = Nodes(*cls.sites), {}
        cls.addClassCleanup(cls.nodes.end)
        if not cls.has_key:
            cls.nodes.edit("lyon/board.toml", (r"(?m)^key_file = .*\n", ""))
        shutil.copytree(RELEASED, cls.nodes.path("lyon", "board"), dirs_exist_ok=True)
        for site in cls.boards:
            folder = Path(cls.nodes.path(site, "board"))
            shutil.copytree(UPGRADED / site, folder, copy_function=shutil.copy, dirs_exist_ok=True)
            for draft in folder.glob("drafts/*/*"):
                os.utime(draft, (time.time(),) * 2)  # drafts expire, and the kernel ignores a moved clock
            file = folder / "people" / next(UPGRADED.glob("lyon/people/*")).name
            account = json.loads(file.read_text("utf-8"))
            file.write_text(json.dumps({**account, "used_step": 0}))  # whatever this machine's date is
        cls.reader_key = f'public = "{account["public"]}"'
        cls.nodes.start()
        cls.nodes.vigie("key", "confirm", READER["name"], cls.reader_key, patience=TIMEOUT)
        cls.nodes.vigie("key", "confirm", RELEASED_LOGIN["name"], f'public = "{RELEASED_KEY}"',
                        patience=TIMEOUT)
        for site in cls.boards:
            cls.start_board(site)
        for site in cls.boards:
            cls.logged(site, "accounts_replicated" if cls.has_key else "why=no_key")

    @classmethod
    def start_board(cls, site):
        cls.servers[site] = cls.nodes.start_board(site, (HOSPITAL, ADMINISTRATOR))

    @classmethod
    def logged(cls, site, text):
        wait_until(f"{text} at {site}", lambda: text in cls.servers[site].log(), TIMEOUT)

    def at(self, site):
        return Board(self.servers[site].address)

    def log_in(self, site, password, name=NAME, **more):
        browser = self.at(site)
        browser.ask("login", {"name": name, "password": password, **more})
        return browser

    def refused(self, code, call, /, *arguments, **more):
        with self.assertRaises(Refused) as refusal:
            call(*arguments, **more)
        self.assertEqual(refusal.exception.code, code)
        return refusal.exception.body

    def listen(self, browser):
        event_stream = browser.listen("regulator")
        self.addCleanup(event_stream.close)
        self.message(event_stream, "view")
        return event_stream

    def message(self, event_stream, op):
        return wait_until(
            op, lambda: next((m for m in list(event_stream.received) if m["op"] == op), None), TIMEOUT)

    def administer(self, commands):
        for command in commands.split(" && "):
            self.nodes.vigie(*shlex.split(command)[1:], patience=TIMEOUT)
        self.nodes.catch_up()


class Logins(LoginCase):
    sites, boards = ("lyon", "bordeaux", "marseille"), ("lyon", "bordeaux")

    def check_audited(self, person, *events):
        """Waits for each (event, outcome) in the audit trail, which must hold no password."""
        def trail():
            text = self.nodes.vigie("audit", "list", "--format", "csv", code=None, patience=TIMEOUT,
                                    config=self.nodes.person(AUDITOR))
            rows = [row for row in csv.DictReader(text.splitlines()) if row["kind"] == "login"]
            found = {(row["what"], row["outcome"]) for row in rows if row["person"].lstrip("0") == person}
            return rows if set(events) <= found else None
        rows = wait_until(f"{events} in the audit trail", trail, TIMEOUT, every=0.5)
        self.assertTrue(all("address=127.0.0.1" in row["detail"] for row in rows))
        self.assertNotIn("falaise", json.dumps(rows))

    def test_a_departure_ends_logins_and_sockets_at_every_board(self):
        name = "régulateur 2"
        self.administer(self.at("lyon").ask("enrol", {"name": name, "password": FIRST})["command"])
        browsers = {site: self.log_in(site, FIRST, name) for site in self.boards}
        event_stream = self.listen(browsers["bordeaux"])
        self.administer("vigie directory retire " + browsers["lyon"].ask("me")["person"])
        self.assertEqual(self.message(event_stream, "logged_out")["why"], "key_revoked")
        for site, browser in browsers.items():
            with self.assertRaisesRegex(Refused, "^40.*revoked"):
                self.log_in(site, FIRST, name)
            self.refused("log_in", browser.ask, "me")

    def test_guessable_passwords_are_refused(self):
        for code, password in (("bad_value", "ééééé"), ("weak_password", "1234567890"),
                               ("weak_password", "Régulateur4Lyon")):
            self.refused(code, self.at("lyon").ask, "enrol", {"name": "régulateur 4", "password": password})

    def test_an_account_from_enrolment_to_reset(self):
        self.check_a_name_that_another_enrolled_first_is_not_lost()
        self.check_failures_at_different_routes_add_up_to_one_delay()
        self.check_a_locked_login_gets_alarms_and_no_patient()
        self.check_a_new_password_keeps_drafts_and_ends_other_logins_everywhere()
        self.check_a_code_works_once_in_the_whole_federation()
        self.check_a_reset_replaces_the_key_and_revocation_ends_everything()
        self.check_audited(
            str(PERSON), ("login", "ok"), ("login", "wrong_password"), ("login", "wrong_code"),
            ("login", "code_used"), ("enrol", "known"), ("lock", "ok"), ("unlock", "ok"), ("password", "ok"),
            ("logout", "ok"), ("second_factor", "ok"), ("reset", "ok"))

    def check_a_name_that_another_enrolled_first_is_not_lost(self):
        squatter = self.at("lyon").ask("enrol", {"name": "Dr REGULATEUR-3", "password": OTHER})
        own = self.at("bordeaux").ask("enrol", {"name": NAME, "password": FIRST})
        self.assertTrue(own["replicated"])
        self.assertNotEqual(own["public"], squatter["public"])
        self.administer(own["command"])
        self.lyon = self.log_in("lyon", FIRST, "Regulateur 3")
        me = self.lyon.ask("me")
        self.assertEqual((me["person"], me["accounts"]["state"]), (str(PERSON), "replicated"))

    def check_failures_at_different_routes_add_up_to_one_delay(self):
        wrong = "ceci ne sera jamais le bon"
        self.refused("known", self.lyon.ask, "enrol", {"name": "RÉGULATEUR 3", "password": wrong})
        begun = time.monotonic()
        self.refused("wrong_password", self.lyon.ask, "password", {"password": wrong, "new_password": SECOND})
        self.refused("wrong_password", self.lyon.ask, "totp", {"password": wrong})
        self.lyon.ask("login", {"name": NAME, "password": FIRST})
        self.assertGreater(time.monotonic() - begun, 0.4 + 1 + 2)

    def check_a_locked_login_gets_alarms_and_no_patient(self):
        older_tab = self.listen(self.lyon)
        self.lyon.ask("login", {"name": NAME, "password": FIRST})
        self.lyon.ask("lock", {})
        self.message(older_tab, "locked")
        exam = self.servers["lyon"].log_in(HOSPITAL).ask("requests", {
            "modality": "CT", "urgency": "p0", "order": "MARKED-1", "procedure": "MARKED",
            "patient": {"name": "MARKED"}, "question": "MARKED"})["exam"]
        self.assertEqual(older_tab.wait_for("RequestSubmitted", TIMEOUT, exam=exam)["card"]["alert"], "alarm")
        new_tab = self.listen(self.lyon)
        self.assertIn(exam, json.dumps(new_tab.received))
        self.assertNotIn("MARKED", json.dumps(older_tab.received + new_tab.received))
        for path in ("exams/" + exam, "drafts", "me"):
            self.refused("locked", self.lyon.ask, path)
        self.lyon.ask("unlock", {"password": FIRST})
        for tab in (older_tab, new_tab):
            wait_until("the cards", lambda t=tab: "MARKED" in json.dumps(list(t.received)), TIMEOUT)

    def check_a_new_password_keeps_drafts_and_ends_other_logins_everywhere(self):
        self.lyon.ask("drafts/note", {"text": "à rappeler"}, "PUT")
        elsewhere = self.log_in("bordeaux", FIRST)
        event_stream = self.listen(elsewhere)
        self.assertTrue(self.lyon.ask("password", {"password": FIRST, "new_password": SECOND})["replicated"])
        self.assertEqual(self.message(event_stream, "logged_out")["why"], "credentials_changed")
        self.refused("log_in", elsewhere.ask, "me")
        self.assertEqual(self.lyon.ask("drafts/note")["content"], {"text": "à rappeler"})
        self.refused("wrong_password", self.log_in, "bordeaux", FIRST)

    def check_a_code_works_once_in_the_whole_federation(self):
        offer, now = self.lyon.ask("totp", {"password": SECOND}), time.time()
        self.assertRegex(offer["uri"], rf"^otpauth://totp/.*\?secret={offer['secret']}&")
        confirmed = self.lyon.ask("totp/confirm", {"code": totp_code(offer["secret"], now)})
        self.assertTrue(confirmed["replicated"])
        browser, code = self.at("bordeaux"), totp_code(offer["secret"], now + 30)
        asked = self.refused("second_factor", browser.ask, "login", {"name": NAME, "password": SECOND})
        self.assertEqual((asked["methods"], asked["setup"]), (["totp"], False))
        for path, body in (("exams", None), ("totp", {"password": SECOND}), ("unlock", {"password": SECOND})):
            self.refused("second_factor", browser.ask, path, body)
        with self.assertRaisesRegex(Exception, "401"):
            browser.listen("regulator")
        self.refused("wrong_code", browser.ask, "second-factor", {"code": "12345"})
        browser.ask("second-factor", {"code": code})
        self.refused("code_used", self.log_in, "lyon", SECOND, code=code)
        browser.ask("lock", {})
        browser.ask("unlock", {"password": SECOND})
        self.assertTrue(browser.ask("me")["second_factor"]["totp"])

    def check_a_reset_replaces_the_key_and_revocation_ends_everything(self):
        event_stream = self.listen(self.lyon)
        reset = self.at("bordeaux").ask("reset", {"name": NAME, "password": SECOND})
        self.assertEqual(self.lyon.ask("me")["person"], str(PERSON), "asking for it changes nothing")
        self.administer(reset["command"])
        self.assertEqual(self.message(event_stream, "logged_out")["why"], "key_revoked")
        for path in ("me", "drafts", "directory", "exams"):
            self.assertEqual(self.refused("log_in", self.lyon.ask, path)["why"], "key_revoked")
        self.lyon = self.log_in("lyon", SECOND)
        self.assertFalse(self.lyon.ask("me")["second_factor"]["totp"])

    def test_a_reader_of_the_previous_release_loses_their_phone(self):
        self.lyon = self.log_in("lyon", **READER, code=totp_code(READER_SECRET))
        self.assertEqual([cookie.expires for cookie in self.lyon.jar], [None])
        self.codes = self.lyon.ask("recovery-codes", {"password": READER["password"]})["recovery_codes"]
        self.check_the_phrases_of_two_boards_are_merged()
        self.check_wrong_codes_lock_everywhere_and_a_recovery_code_works_once()
        self.check_an_administrator_resets_the_second_factor_alone()
        self.check_the_warning_before_a_key_expires()
        self.check_audited("101", ("second_factor_lock", "ok"))
        self.check_audited(str(ADMINISTRATOR), ("second_factor_reset", "ok"))
        locks = (self.nodes.metric(site, "vigie_second_factor_locks_total") for site in self.sites)
        self.assertIn(sum(locks), (1, 2))  # a killed board may send an event again
        self.administer("vigie key revoke " + shlex.quote(self.reader_key))
        self.refused("key_revoked", self.log_in, "bordeaux", **READER)

    def phrases_at(self, browser, *abbreviations):
        def arrived():
            found = browser.ask("phrases")
            return sorted(one["abbreviation"] for one in found["phrases"]) == list(abbreviations) and found
        return wait_until(f"the phrases {abbreviations}", arrived, TIMEOUT)

    def check_the_phrases_of_two_boards_are_merged(self):
        found = self.phrases_at(self.lyon, "hsd", "hsd-2", "ras")  # without a login at Bordeaux
        self.assertEqual(found["templates"][0]["text"], "Examen normal.\n" * 200)
        kept = [one for one in found["phrases"] if one["abbreviation"] != "ras"]
        self.lyon.ask(f"phrases?revision={found['revision']}", {"phrases": kept, "templates": []}, "PUT")

    def check_wrong_codes_lock_everywhere_and_a_recovery_code_works_once(self):
        self.refused("wrong_password", self.log_in, "bordeaux", OTHER, READER["name"], code="0")
        self.refused("log_in", self.at("lyon").ask, "second-factor", {"code": "0"})  # neither counts
        lyon, bordeaux = self.at("lyon"), self.at("bordeaux")
        for route, body in (("login", READER), ("second-factor", {})):
            for browser in (lyon, bordeaux):
                self.refused("wrong_code", browser.ask, route, {**body, "code": "0"})
                self.nodes.catch_up()
        self.refused("codes_locked", bordeaux.ask, "second-factor", {"code": "0"})
        self.servers["bordeaux"].kill()
        self.start_board("bordeaux")
        right = totp_code(READER_SECRET, time.time() + 30)
        self.refused("codes_locked", bordeaux.ask, "login", {**READER, "code": right})
        self.lyon.ask("unlock", {"password": READER["password"]})  # an open login goes on
        bordeaux.ask("second-factor", {"code": self.codes[0].upper().replace("-", " ")})
        self.assertEqual(bordeaux.ask("me")["recovery"], {"codes_left": 9, "was_used": True})
        self.phrases_at(bordeaux, "hsd", "hsd-2")
        self.refused("wrong_code", lyon.ask, "second-factor", {"code": self.codes[0]})

    def check_an_administrator_resets_the_second_factor_alone(self):
        administrator = self.servers["bordeaux"].log_in(ADMINISTRATOR)
        key, = (row for row in administrator.ask("keys")["keys"] if row["public"] in self.reader_key)
        self.assertEqual(key["second_factor"], "set")
        self.refused("unauthorised", self.lyon.ask, "keys/reset-second-factor", {"id": key["id"]})
        self.assertTrue(administrator.ask("keys/reset-second-factor", {"id": key["id"]})["replicated"])
        self.nodes.catch_up()
        browser = self.at("lyon")
        asked = self.refused("second_factor", browser.ask, "login", {**READER, "code": self.codes[1]})
        self.assertEqual((asked["setup"], asked["recovery"]), (True, False))
        self.refused("log_in", self.lyon.ask, "me")
        confirmed = browser.ask("totp/confirm", {"code": totp_code(browser.ask("totp", {})["secret"])})
        self.assertEqual(len(confirmed["recovery_codes"]), 10)
        self.assertEqual(browser.ask("drafts/note")["content"], {"text": "à rappeler"})
        self.phrases_at(browser, "hsd", "hsd-2")
        self.lyon = browser

    def check_the_warning_before_a_key_expires(self):
        self.assertEqual(self.lyon.ask("key-expiry")["warning"], "")
        soon = time.strftime("%Y-%m-%d", time.gmtime(time.time() + 5 * 86400))
        file = self.nodes.person(101)
        key = self.nodes.ask("key", "show", str(Path(file).parent / self.nodes.toml(file)["key_file"]))
        for public in (self.reader_key, f'public = "{key["public"]}"'):
            self.nodes.vigie("key", "confirm", "101", public, "--until", soon, patience=TIMEOUT)
        self.nodes.catch_up()
        self.assertRegex(self.lyon.ask("key-expiry")["warning"], r"expires in less than \d days")
        self.assertIn("Votre clé d'accès expire", self.nodes.vigie("read", config=file, patience=TIMEOUT))

    def test_a_released_account_works_at_a_centre_that_is_cut_off_and_events_wait_for_a_node(self):
        folder = Path(self.nodes.path("bordeaux", "board"))
        wait_until("the account on Bordeaux's disk", lambda: any(
            RELEASED_KEY in file.read_text("utf-8") for file in folder.rglob("*.json")), TIMEOUT)
        before, during = ({"abbreviation": name, "text": "Normal."} for name in ("avant", "pendant"))
        self.log_in("lyon", **RELEASED_LOGIN).ask("phrases?revision=0",
                                                  {"phrases": [before], "templates": []}, "PUT")
        self.nodes.catch_up()
        kill(*(self.nodes.running.pop(name)
               for name in ("lyon", "marseille", "board-lyon", "board-bordeaux")))
        self.start_board("bordeaux")
        alone = self.log_in("bordeaux", **RELEASED_LOGIN)
        self.assertEqual(alone.ask("me")["roles"], ["reader"])
        revision = self.phrases_at(alone, "avant")["revision"]
        alone.ask(f"phrases?revision={revision}", {"phrases": [during], "templates": []}, "PUT")

        kill(self.nodes.running.pop("bordeaux"))
        self.refused("wrong_password", self.log_in, "bordeaux", "typed in the wrong field", FIRST)
        self.assertNotIn("falaise", self.nodes.log("board-bordeaux"))
        self.assertEqual(self.nodes.stop("board-bordeaux"), 0)
        self.start_board("bordeaux")
        self.nodes.start()
        self.start_board("lyon")
        self.check_audited("", ("login", "wrong_password"))
        for site in self.boards:
            self.logged(site, "accounts_replicated")
        self.phrases_at(self.log_in("lyon", **RELEASED_LOGIN), "pendant")


class UpgradedBoard(LoginCase):
    has_key = False

    def test_a_board_without_a_key_works_alone_and_reports_it(self):
        browser = self.log_in("lyon", **RELEASED_LOGIN)
        self.assertEqual(browser.ask("me")["accounts"]["state"], "no_key")
        self.assertFalse({"ticket", "boards"} & set(browser.ask("me")))
        self.refused("log_in", browser.ask, "resume", {"ticket": ""})
        browser.ask("seen", {"marks": ["0" * 16]})
        self.nodes.stop("board-lyon")
        self.start_board("lyon")
        self.refused("log_in", browser.ask, "me")
        browser = self.log_in("lyon", **RELEASED_LOGIN)
        self.assertEqual(browser.ask("seen")["marks"], ["0" * 16])
        self.nodes.vigie("key", "revoke", f'public = "{RELEASED_KEY}"', patience=TIMEOUT)
        self.logged("lyon", "detail=key_revoked")
        self.refused("log_in", browser.ask, "drafts")
        again = browser.ask("enrol", {**RELEASED_LOGIN, "password": OTHER})
        self.assertEqual((again["replicated"], "revoke" in again["command"]), (False, False))


class SecondFactorRule(LoginCase):
    @pytest.mark.short
    def test_11_the_rule_leads_an_account_without_a_factor_to_set_one_up(self):
        self.administer(self.at("lyon").ask("enrol", {"name": NAME, "password": SECOND})["command"])
        self.log_in("lyon", SECOND)
        live = self.nodes.path("directory.toml")
        Path(live).write_text(self.nodes.vigie("directory", "show", patience=TIMEOUT), "utf-8")
        self.nodes.set_rules(second_factor=True)
        self.administer(f"vigie directory apply {shlex.quote(live)}")
        browser = self.at("lyon")
        asked = self.refused("second_factor", browser.ask, "login", {"name": NAME, "password": SECOND})
        self.assertEqual((asked["methods"], asked["setup"]), ([], True))
        secret = browser.ask("totp", {})["secret"]
        self.refused("second_factor", browser.ask, "me")
        browser.ask("totp/confirm", {"code": totp_code(secret)})
        self.assertEqual(browser.ask("me")["second_factor"], {"required": True, "totp": True, "oidc": False})
