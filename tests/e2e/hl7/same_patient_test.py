"""A regulator confirms a merge that named another visit, on the screen and at the console."""
from pathlib import Path

import pytest

from hospitals import messages
from support.staff import REGULATOR
from support.terminal import Screen, enter

pytestmark = pytest.mark.represented_by("e2e/memory")


def merged_in_another_visit(ris, number, name):
    def visit(prefix):
        return messages.segment("PV1", {1: "1", 2: "E", 19: prefix + number})

    order = messages.order(number, pid={5: "INCONNU^X"})
    exam = ris.send(order.replace("PV1|1|E", visit("V")))
    known = messages.patient("K" + number, {5: name + "^Camille"})
    ris.send(messages.message("ADT^A40", known, f"MRG|P{number}^^^CHGAP^PI", visit("W")))
    ris.send(messages.message("ADT^A08", known, visit("W"), "AL1|1|DA|^Iode|SV"))
    return exam


def test_the_console_does_not_confirm_an_identity_that_it_has_not_shown(ris, staff, console):
    exam = merged_in_another_visit(ris, "1", "ESSAI")
    screen = console(REGULATOR, "regulate")
    enter(screen, f"voir {exam}", "ESSAI")
    other = messages.patient("K9", {5: "EXEMPLE^Camille"})
    visit = messages.segment("PV1", {1: "1", 2: "E", 19: "W9"})
    ris.send(messages.message("ADT^A40", other, "MRG|P1^^^CHGAP^PI", visit))
    enter(screen, f"identifier {exam} bracelet", "relisez-la")
    assert "identity" in staff.tasks(exam)
    enter(screen, f"voir {exam}", "EXEMPLE")
    enter(screen, f"identifier {exam} bracelet", "tâche faite")
    assert staff.exam(exam)["sealed"]["patient"]["usual_name"] == "EXEMPLE"


def test_same_patient_gives_the_exam_its_name_and_allergy(federation, board, ris, staff, browser):
    typed = merged_in_another_visit(ris, "1", "ESSAI")
    assert staff.exam(typed)["order"]["hazards"] == []
    console = Screen(federation, "regulate", person=Path(federation.person(REGULATOR)).stem)
    try:
        console.sees("session ouverte")
        enter(console, f"identifier {typed} bracelet", "vérifiez l'identité")
        assert "ESSAI" in console.shown and "identity" in staff.tasks(typed)
        enter(console, f"identifier {typed} bracelet", "tâche faite")
    finally:
        console.end()

    clicked = merged_in_another_visit(ris, "2", "EXEMPLE")
    browser.open(board.link(REGULATOR))
    browser.press("Même patient")
    browser.type("Vérifié comment", "bracelet")
    dialog = "document.querySelector('dialog[open]')"
    browser.wait("the proposed name", lambda: "EXEMPLE" in browser.run(f"return {dialog}.innerText"))
    browser.find("Même patient", "dialog[open] button").click()
    browser.wait("the task's end", lambda: "identity" not in staff.tasks(clicked))

    for exam, name in (typed, "ESSAI"), (clicked, "EXEMPLE"):
        shown = staff.exam(exam)
        assert shown["sealed"]["patient"]["usual_name"] == name
        assert [one["kind"] for one in shown["order"]["hazards"]] == ["allergy"]
