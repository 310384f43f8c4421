#!/usr/bin/python3
"""Accounts and logins at the boards of a real federation."""
import csv
import json
import os
import shlex
import shutil
import sys
import time
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402
from federation.board import Board, Refused, totp_code  # noqa: E402

RELEASED = Path(__file__).resolve().parents[1] / "released/board-cd5ae5e"
RELEASED_KEY = json.loads(next(RELEASED.glob("people/*.json")).read_text("utf-8"))["public"]
RELEASED_LOGIN = {"name": "lecteur thorax Lyon", "password": "password of the released sample"}
NAME, PERSON, HOSPITAL, AUDITOR = "régulateur 3", 203, 501, 408
FIRST, SECOND = "falaise tambour orange velours", "brume citron marteau horizon"
OTHER = "cerise volcan pupitre mouette"
PATIENCE = 60  # seconds


class LoginCase(demo.Case):
    """The board of Lyon starts with an account of the previous release."""
    sites, boards, has_key = ("lyon",), ("lyon",), True

    @classmethod
    def setUpClass(cls):
        cls.nodes = demo.Nodes(*cls.sites)
        cls.addClassCleanup(cls.nodes.end)
        if not cls.has_key:
            cls.nodes.edit("lyon/board.toml", (r"(?m)^key_file = .*\n", ""))
        shutil.copytree(RELEASED, cls.nodes.path("lyon", "board"), dirs_exist_ok=True)
        cls.nodes.start()
        cls.nodes.vigie("key", "confirm", RELEASED_LOGIN["name"], f'public = "{RELEASED_KEY}"',
                        patience=PATIENCE)
        for site in cls.boards:
            cls.start_board(site)
        for site in cls.boards:
            cls.logged(site, "accounts_replicated" if cls.has_key else "why=no_key")

    @classmethod
    def start_board(cls, site):
        Path(cls.nodes.log_file("board-" + site)).write_text("")
        cls.nodes.run("board-" + site, [cls.nodes.program("vigie-board"), cls.nodes.path(site, "board.toml"),
                                        "--enter", cls.nodes.person(HOSPITAL)])
        cls.logged(site, "board_started")

    @classmethod
    def logged(cls, site, text):
        demo.wait_until(f"{text} at {site}", lambda: text in cls.nodes.log("board-" + site), PATIENCE)

    def at(self, site):
        return Board("http://" + self.nodes.toml(site, "board.toml")["listen"])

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
        ear = browser.listen("regulator")
        self.addCleanup(ear.close)
        self.message(ear, "view")
        return ear

    def message(self, ear, op):
        return demo.wait_until(op, lambda: next((m for m in list(ear.heard) if m["op"] == op), None),
                               PATIENCE)

    def administer(self, commands):
        for command in commands.split(" && "):
            self.nodes.vigie(*shlex.split(command)[1:], patience=PATIENCE)
        self.nodes.catch_up()


class Logins(LoginCase):
    sites, boards = ("lyon", "bordeaux", "marseille"), ("lyon", "bordeaux")

    def check_audited(self, person, *events):
        """Waits for each (event, outcome) in the audit trail, which must hold no password."""
        def trail():
            text = self.nodes.vigie("audit", "list", "--format", "csv", code=None, patience=PATIENCE,
                                    config=self.nodes.person(AUDITOR))
            rows = [row for row in csv.DictReader(text.splitlines()) if row["kind"] == "login"]
            found = {(row["what"], row["outcome"]) for row in rows if row["person"].lstrip("0") == person}
            return rows if set(events) <= found else None
        rows = demo.wait_until(f"{events} in the audit trail", trail, PATIENCE, every=0.5)
        self.assertTrue(all("address=127.0.0.1" in row["detail"] for row in rows))
        self.assertNotIn("falaise", json.dumps(rows))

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
        link = next(line.split()[1] for line in self.nodes.log("board-lyon").splitlines()
                    if line.startswith("enter "))
        exam = self.at("lyon").enter(link).ask("requests", {
            "modality": "CT", "urgency": "p0", "order": "MARKED-1", "procedure": "MARKED",
            "patient": {"name": "MARKED"}, "question": "MARKED"})["exam"]
        self.assertEqual(older_tab.hears("RequestSubmitted", PATIENCE, exam=exam)["card"]["alert"], "alarm")
        new_tab = self.listen(self.lyon)
        self.assertIn(exam, json.dumps(new_tab.heard))
        self.assertNotIn("MARKED", json.dumps(older_tab.heard + new_tab.heard))
        for path in ("exams/" + exam, "drafts", "me"):
            self.refused("locked", self.lyon.ask, path)
        self.lyon.ask("unlock", {"password": FIRST})
        for tab in (older_tab, new_tab):
            demo.wait_until("the cards", lambda t=tab: "MARKED" in json.dumps(list(t.heard)), PATIENCE)

    def check_a_new_password_keeps_drafts_and_ends_other_logins_everywhere(self):
        self.lyon.ask("drafts/note", {"text": "à rappeler"}, "PUT")
        elsewhere = self.log_in("bordeaux", FIRST)
        ear = self.listen(elsewhere)
        self.assertTrue(self.lyon.ask("password", {"password": FIRST, "new_password": SECOND})["replicated"])
        self.assertEqual(self.message(ear, "logged_out")["why"], "credentials_changed")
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
        ear = self.listen(self.lyon)
        reset = self.at("bordeaux").ask("reset", {"name": NAME, "password": SECOND})
        self.assertEqual(self.lyon.ask("me")["person"], str(PERSON), "asking for it changes nothing")
        self.administer(reset["command"])
        self.assertEqual(self.message(ear, "logged_out")["why"], "key_revoked")
        for path in ("me", "drafts", "directory", "exams"):
            self.assertEqual(self.refused("log_in", self.lyon.ask, path)["why"], "key_revoked")
        self.lyon = self.log_in("lyon", SECOND)
        self.assertFalse(self.lyon.ask("me")["second_factor"]["totp"])

    def test_a_released_account_works_at_a_centre_that_is_cut_off_and_events_wait_for_a_node(self):
        folder = Path(self.nodes.path("bordeaux", "board"))
        demo.wait_until("the account on Bordeaux's disk", lambda: any(
            RELEASED_KEY in file.read_text("utf-8") for file in folder.rglob("*.json")), PATIENCE)
        self.nodes.catch_up()
        demo.kill(*(self.nodes.running.pop(name)
                    for name in ("lyon", "marseille", "board-lyon", "board-bordeaux")))
        self.start_board("bordeaux")
        self.assertEqual(self.log_in("bordeaux", **RELEASED_LOGIN).ask("me")["roles"], ["reader"])

        demo.kill(self.nodes.running.pop("bordeaux"))
        self.refused("wrong_password", self.log_in, "bordeaux", "typed in the wrong field", FIRST)
        self.assertNotIn("falaise", self.nodes.log("board-bordeaux"))
        self.assertEqual(self.nodes.stop("board-bordeaux"), 0)
        self.start_board("bordeaux")
        self.nodes.start()
        self.start_board("lyon")
        self.check_audited("", ("login", "wrong_password"))
        for site in self.boards:
            self.logged(site, "accounts_replicated")


class UpgradedBoard(LoginCase):
    has_key = False

    def test_a_board_without_a_key_works_alone_and_says_so(self):
        browser = self.log_in("lyon", **RELEASED_LOGIN)
        self.assertEqual(browser.ask("me")["accounts"]["state"], "no_key")
        self.nodes.vigie("key", "revoke", f'public = "{RELEASED_KEY}"', patience=PATIENCE)
        self.logged("lyon", "detail=key_revoked")
        self.refused("log_in", browser.ask, "drafts")
        again = browser.ask("enrol", {**RELEASED_LOGIN, "password": OTHER})
        self.assertEqual((again["replicated"], "revoke" in again["command"]), (False, False))


class SecondFactorRule(LoginCase):
    def test_11_the_rule_leads_an_account_without_a_factor_to_set_one_up(self):
        self.administer(self.at("lyon").ask("enrol", {"name": NAME, "password": SECOND})["command"])
        self.log_in("lyon", SECOND)
        live = self.nodes.path("directory.toml")
        Path(live).write_text(self.nodes.vigie("directory", "show", patience=PATIENCE), "utf-8")
        self.nodes.set_rules(second_factor=True)
        self.administer(f"vigie directory apply {shlex.quote(live)}")
        browser = self.at("lyon")
        asked = self.refused("second_factor", browser.ask, "login", {"name": NAME, "password": SECOND})
        self.assertEqual((asked["methods"], asked["setup"]), ([], True))
        secret = browser.ask("totp", {})["secret"]
        self.refused("second_factor", browser.ask, "me")
        browser.ask("totp/confirm", {"code": totp_code(secret)})
        self.assertEqual(browser.ask("me")["second_factor"], {"required": True, "totp": True, "oidc": False})


if __name__ == "__main__":
    demo.main()
