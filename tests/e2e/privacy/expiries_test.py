"""People's access from its invitation to its end: any role, expiries, and a stolen machine."""
import re
import subprocess
import time
from datetime import timedelta
from pathlib import Path

import pytest

from federation import wait_until
from federation.board import Board, Refused
from support.staff import DUTY_HEAD, REQUESTER, TIMEOUT
from support.terminal import Screen

ADMINISTRATOR = 403
PASSWORD = "girafe tabouret violon nuage ficelle"


def in_days(days):
    return time.strftime("%F", time.gmtime(time.time() + days * 86400))


def accept(board, name, link, password=PASSWORD):
    user, account = Board(board.address), {"name": name, "password": password}
    user.ask("enrol", {**account, "invitation": re.findall(r"\w{64}", link)[0]})
    user.ask("login", account)
    return user


def invite(federation, board, name, *flags):
    return accept(board, name, federation.ask("invite", name, *flags)["link"])


def kinds(reply):
    return sorted(row["kind"] for row in reply["expiries"])


def errors_of(federation, *words):
    command = [federation.program("vigie"), "-C", federation.person(ADMINISTRATOR), *words]
    return subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT, check=False).stderr


def test_invited_hospital_staff_work_and_get_new_accounts_after_a_theft(federation, board, staff, tmp_path):
    doctor = invite(federation, board, "urgentiste", "--roles", "requester", "--hospital", "ch-gap",
                    "--rpps", "99900070014")
    technologist = invite(federation, board, "manipulatrice", "--roles", "technologist",
                          "--hospital", "ch-gap")
    assert doctor.ask("me")["roles"] == ["requester"]
    exam = doctor.ask("requests", {"modality": "CT", "region": "head", "patient": {"name": "ESSAI"}})["exam"]
    staff.regulate(exam, "CRANE-TDM v2")
    technologist.do("acquisition_complete", exam=exam, images=12)
    assert staff.exam(exam)["state"] == "READY"
    assert "hospital:" in errors_of(federation, "invite", "interne", "--roles", "requester")
    assert "namesake" in errors_of(federation, "invite", "manipulatrice", "--roles", "technologist",
                                   "--hospital", "ch-avignon")

    people = tmp_path / "people.tsv"
    people.write_text(federation.vigie("key", "revoke", "--accounts"))

    def is_logged_out():
        try:
            return not doctor.ask("exams")
        except Refused as refused:
            return refused.status == 401

    def new_links():
        rows = [line.split("\t") for line in federation.vigie("invite", "--list", str(people)).splitlines()]
        return {row[1]: row[3] for row in rows}
    wait_until("the end of the login", is_logged_out, TIMEOUT)
    again = accept(board, "urgentiste", new_links()["urgentiste"], "sapin clavier orage mouton valise")
    assert again.ask("exams/" + exam)["state"] == "READY"
    assert list(new_links()) == ["manipulatrice"]


@pytest.mark.short
def test_an_expiry_is_named_ahead_and_stays_until_it_is_extended(federation, board, staff, clock):
    owner = invite(federation, board, "régulatrice", "--roles", "regulator", "--regulator-until", in_days(2))
    federation.vigie("token", "create", "402", "--role", "support", "--until", in_days(10))
    old = Path(federation.path("old.toml"))
    shift = f'[[shift]]\nperson = "{staff.api(101).ask("me")["name"]}"\nsite = "lyon"\n' \
            f"from = {in_days(5)}T08:00:00Z\nuntil = {in_days(5)}T18:00:00Z\n"
    old.write_text(federation.vigie("directory", "show") + shift, "utf-8")
    federation.vigie("directory", "apply", str(old))
    assert "the regulator qualification of régulatrice expires in" in federation.vigie("status", "--check")
    assert kinds(owner.ask("key-expiry")) == ["qualification"]
    assert kinds(staff.api(DUTY_HEAD).ask("key-expiry")) == ["roster"]
    assert kinds(staff.api(REQUESTER).ask("status")) == []

    def exported():
        return "\n".join(re.findall(r"vigie_problem\{.*", federation.http("lyon", "/metrics")))
    wait_until("the metric", lambda: all(f"{kind}_ends" in exported() for kind in ("key", "right", "roster")))
    assert "régulatrice" not in exported()
    assert re.search('kind="key_ends".*reason="support"', exported())

    clock.advance(days=2, step=timedelta(days=1))
    assert "régulatrice has expired" in federation.vigie("status")
    assert "token" in kinds(federation.ask("extend", "--kind", "all"))
    assert kinds(federation.ask("expiries")) == ["qualification", "roster"]
    federation.vigie("extend", "régulatrice")
    assert kinds(federation.status()) == ["roster"]
    assert "shortens the qualification of régulatrice" in errors_of(federation, "directory", "diff", str(old))


@pytest.mark.parametrize("answer, code", [("", 64), ("y", 0)])
def test_an_old_file_takes_access_away_only_with_consent(federation, tmp_path, answer, code):
    federation.vigie("token", "create", "402", "--role", "support", "--until", in_days(10))
    old = tmp_path / "old.toml"
    old.write_text(federation.vigie("directory", "show"), "utf-8")
    federation.vigie("extend", "--kind", "token")
    federation.vigie("token", "create", "101", "--role", "reader", "--until", in_days(90))
    warnings = errors_of(federation, "directory", "diff", str(old))
    assert re.findall(r"the file (\w+)", warnings) == ["shortens", "omits"]
    administrator = Path(federation.person(ADMINISTRATOR)).stem
    screen = Screen(federation, "directory", "apply", str(old), person=administrator)
    try:
        screen.sees("[y/N]")
        screen.type(answer + "\r")
        assert screen.process.wait(TIMEOUT) == code
    finally:
        screen.end()
    assert kinds(federation.ask("expiries")) == (["token"] if answer else [])


def test_a_revoked_key_stays_revoked_after_a_file_without_it_and_one_with_it(federation, tmp_path):
    without, with_key = tmp_path / "without.toml", tmp_path / "with.toml"
    without.write_text(federation.vigie("directory", "show"), "utf-8")
    federation.vigie("token", "create", "402", "--role", "support", "--until", in_days(10))
    with_key.write_text(federation.vigie("directory", "show"), "utf-8")
    (token,) = federation.ask("expiries")["expiries"]
    federation.vigie("key", "revoke", token["id"].rpartition(":")[2])
    federation.vigie("directory", "apply", "--anew", str(without))
    assert "stays revoked" in errors_of(federation, "directory", "apply", "--anew", str(with_key))
    assert federation.ask("expiries")["expiries"] == []


def test_the_screen_invites_a_doctor_and_extends_many(federation, board, browser):
    federation.vigie("invite", "régulatrice", "--roles", "regulator", "--regulator-until", in_days(9))
    federation.vigie("token", "create", "402", "--role", "support", "--until", in_days(40))
    browser.open(board.link(ADMINISTRATOR) + "#admin/expiries")
    browser.press("Cocher les non expirés")
    browser.press("Prolonger (")
    browser.press("Enregistrer")
    browser.reads("Aucune échéance", TIMEOUT)
    browser.press("Comptes")
    browser.press("Inviter une personne")
    browser.type("Prénom et nom", "urgentiste")
    for value in ("requester", "ch-gap"):
        browser.run("return document.querySelector(`dialog option[value=${arguments[0]}]`)", value).click()
    browser.press("Créer le lien")
    browser.reads("uniquement à urgentiste", TIMEOUT)
    link = browser.run("return document.querySelector('dialog code').innerText")
    me = accept(board, "urgentiste", link).ask("me")
    assert (me["roles"], me["establishment"]) == (["requester"], "ch-gap")
