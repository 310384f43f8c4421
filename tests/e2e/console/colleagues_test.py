"""Regions, reviews and second opinions at the consoles: what any doctor finds reaches the hospital."""
import contextlib
import json
from collections.abc import Callable, Iterator
from typing import Any

import pytest

from federation import wait_until
from federation.desk import Desk
from support.nodes import Nodes
from support.ris import Ris
from support.staff import BONE_READER, CHEST_READER, DUTY_HEAD, NEURO_READER, REGULATOR, REQUESTER
from support.terminal import OpenConsole, Screen, enter, read

pytestmark = pytest.mark.waits
RESIDENT, SENIOR, COLLEAGUE = BONE_READER, NEURO_READER, CHEST_READER
NORMAL, BLEED = "Pas d'anomalie.", "Collection sous-durale de 9 mm."
OpenProgram = Callable[..., Desk]


@pytest.fixture
def new_federation(new_federation: Nodes) -> Nodes:
    new_federation.edit("directory.toml", (rf"(?ms)^id = {RESIDENT}$.*?^privilege = \[\s*{{",
                                           r'\g<0> status = "supervised",'))
    return new_federation


@pytest.fixture
def program(federation: Nodes) -> Iterator[OpenProgram]:
    """A reader's console on a pipe."""
    with contextlib.ExitStack() as stack:
        def start(person: int, *flags: str, at_once: bool = True) -> Desk:
            desk = Desk(federation, "read", "--person", str(person), *["--accept-at-once"] * at_once, *flags)
            stack.callback(desk.end)
            return desk

        yield start


def scanned(ris: Ris, age: int = 58) -> str:
    """A P0, so that no subspecialty is required."""
    exam: str = ris.order("TDM alerte AVC", "AVC, hémiplégie depuis une heure", age=age)
    ris.nodes.vigie("regulate", "--auto", "--count", "1")
    ris.complete_scan(exam)
    return exam


def details(ris: Ris, exam: str) -> Any:
    return json.loads(ris.nodes.vigie("exam", exam, "--json"))


def newest_child(ris: Ris, exam: str) -> str:
    return str(details(ris, exam)["children"][-1])


def versions(ris: Ris, exam: str) -> list[str]:
    return [one["text"] for one in details(ris, exam)["reports"] if one["version"]]


def write(screen: Screen, line: str, awaited: str) -> None:
    """A text whose read-back has no warning."""
    enter(screen, line, "termine | ")
    enter(screen, ".", "oui / non")
    enter(screen, "oui", awaited)


def submitted(ris: Ris, console: OpenConsole, line: str) -> tuple[str, Screen]:
    exam = scanned(ris)
    resident = read(console(RESIDENT, "read"), exam)
    write(resident, line, "ENVOYÉ COMME PRÉLIMINAIRE")
    return exam, resident


def review(senior: Screen, ris: Ris, exam: str) -> Screen:
    child = newest_child(ris, exam)
    read(senior, child).sees("contresigner :", senior.sees(f"{child} : À RELIRE"))
    return senior


def test_both_readers_of_a_childs_split_exam_reach_the_hospital(ris: Ris, console: OpenConsole) -> None:
    exam = scanned(ris, age=14)  # neither reader has the skill paediatric
    first, requester = read(console(SENIOR, "read"), exam), console(REQUESTER, "hospital")
    enter(first, f"partager {exam} abdomen et la rate ?", "demandée")
    second = read(console(COLLEAGUE, "read"), newest_child(ris, exam))
    write(second, "critique Rate rompue.", "TÉLÉPHONEZ")
    assert f"dans le compte rendu de {exam}" in second.shown
    assert "INCOMPLET" in ris.wait_for(exam, "Rate rompue")
    requester.sees(f"{exam} : RÉSULTAT CRITIQUE")
    first.sees("RÉSULTAT CRITIQUE : Rate rompue.")
    write(second, f"completer {exam} Reins intacts.", f"{exam} : addendum")
    assert "INCOMPLET" in ris.wait_for(exam, "Reins intacts")
    write(first, "signer Cerveau intact.", "compte rendu signé")
    assert "Rate rompue" in ris.wait_for(exam, "Cerveau intact")
    enter(second, f"dire {exam} Dr Blanc il opère", "vous êtes libre")
    write(second, f"completer {exam} Foie intact.", f"{exam} : addendum")
    ris.wait_for(exam, "Foie intact")


@pytest.mark.short
def test_the_seniors_text_is_the_report_while_the_resident_reads_on(ris: Ris, console: OpenConsole) -> None:
    exam, resident = submitted(ris, console, f"signer {NORMAL}")
    following = scanned(ris)
    enter(read(resident, following), "signer Autre patient.", "termine | ")
    senior = review(console(SENIOR, "read"), ris, exam)
    write(senior, f"contresigner-critique {BLEED}", "TÉLÉPHONEZ")
    assert "RESULTAT_CRITIQUE" in ris.wait_for(exam, "sous-durale")
    resident.sees("après : [Collection", resident.sees("MODIFIÉ et contresigné"))
    enter(resident, ".", "oui / non")
    enter(resident, "oui", f"{following} : signé et ENVOYÉ")
    ris.wait_for(following, "Autre patient")
    assert versions(ris, exam) == [BLEED]


def test_a_held_critical_addendum_is_announced_then_countersigned(ris: Ris, console: OpenConsole) -> None:
    exam, resident = submitted(ris, console, f"signer {NORMAL}")
    senior = review(console(SENIOR, "read"), ris, exam)
    enter(senior, "contresigner", "oui / non")
    enter(senior, "oui", "compte rendu signé")
    at = resident.sees("contresigné votre texte tel quel")
    others = [console(REGULATOR, "regulate"), console(DUTY_HEAD, "duty"), console(REQUESTER, "hospital")]
    write(resident, f"completer-critique {exam} {BLEED}", "NON ENVOYÉ")
    for screen in others:
        screen.sees(f"ABSENT DU COMPTE RENDU : {BLEED}")
    enter(review(senior, ris, exam), "contresigner", "oui / non")
    enter(senior, "oui", "compte rendu signé")
    assert "RESULTAT_CRITIQUE" in ris.wait_for(exam, "sous-durale")
    resident.sees("contresigné votre texte tel quel", at)
    enter(resident, f"completer {exam}", "tapez-le")  # its draft is gone
    assert versions(ris, exam) == [NORMAL, BLEED]


def test_a_draft_never_passes_for_the_text_under_review(ris: Ris, console: OpenConsole) -> None:
    exam, resident = submitted(ris, console, f"signer {NORMAL}")
    senior = review(console(SENIOR, "read"), ris, exam)
    enter(senior, "contresigner Aucune anomalie visible sur cet examen.", "termine | ")
    enter(senior, ".", "oui / non")
    write(resident, f"tardif {exam} {BLEED}", "ENVOYÉ COMME PRÉLIMINAIRE")
    enter(senior, "oui", BLEED)
    for word in ("contresigner", "signer", "contresigner"):
        enter(senior, word, "ATTENTION : ce brouillon")
        enter(senior, "oui", "rien n'est envoyé : ce brouillon")
        enter(senior, "non", "le texte est gardé")
    enter(senior, "contresigner --tel-quel", "oui / non")
    enter(senior, "oui", "compte rendu signé")
    assert versions(ris, exam) == [BLEED]


def test_closing_the_task_leaves_an_answer_that_was_not_shown(ris: Ris, console: OpenConsole) -> None:
    exam = scanned(ris)
    write(read(console(COLLEAGUE, "read"), exam), f"signer {NORMAL}", "compte rendu signé")
    colleague, regulator = console(SENIOR, "read"), console(REGULATOR, "regulate")
    for answer in ("Même avis.", BLEED):
        enter(regulator, f"second {exam} un doute", "demandée")
        enter(regulator, f"voir {exam}", f"| {NORMAL}")
        write(read(colleague, newest_child(ris, exam)), f"signer {answer}", "compte rendu signé")
    enter(regulator, f"fait {exam} avis-non-lu lu", f"{exam} : tâche")
    left = details(ris, exam)
    assert [one["text"] for one in left["opinions"] if one.get("unread_by")] == [BLEED]
    assert "unread_answer" in [one["task"] for one in left["tasks"]]


def test_a_plain_review_returns_the_exam_and_is_quoted(ris: Ris, console: OpenConsole) -> None:
    exam, resident = submitted(ris, console, f"critique {BLEED}")
    senior = review(console(SENIOR, "read"), ris, exam)
    write(senior, "signer Même avis.", "compte rendu signé")
    assert "n'est qu'une RÉPONSE" in senior.shown
    resident.sees(f"{exam} VOUS REVIENT")
    enter(resident, "signer", "« Même avis. »")
    enter(resident, "confirmer", "ENVOYÉ COMME PRÉLIMINAIRE")
    assert versions(ris, exam) == []
    enter(review(senior, ris, exam), "contresigner", "oui / non")
    enter(senior, "oui", "compte rendu signé")
    signed = details(ris, exam)
    assert (versions(ris, exam), signed["reports"][-1]["critical"]) == ([BLEED], "CRITIQUE")
    assert "unread_answer" not in [one["task"] for one in signed["tasks"]]


def test_a_second_opinion_reaches_whoever_asked(ris: Ris, console: OpenConsole) -> None:
    exam = scanned(ris)
    author = read(console(COLLEAGUE, "read"), exam)
    write(author, f"signer {NORMAL}", "compte rendu signé")
    colleague, requester = console(SENIOR, "read"), console(REQUESTER, "hospital")
    regulator = console(REGULATOR, "regulate")
    for number, asker in enumerate((author, regulator, requester)):
        enter(asker, f"second {exam} un doute", "demandée")
        write(read(colleague, newest_child(ris, exam)), f"signer Avis {number}.", "compte rendu signé")
        asker.sees("Second avis : Avis 2." if asker is requester else f"puis fait {exam} avis-non-lu")
        enter(asker, f"voir {exam}", f"| Avis {number}.")
        if asker is not requester:
            enter(asker, f"fait {exam} avis-non-lu lu", f"{exam} : tâche")
    wait_until("the receipt", lambda: details(ris, exam)["to_hospital"][-1]["receipt"] == "opened")


def test_a_program_that_signs_again_never_signs_the_next_exam(ris: Ris, program: OpenProgram) -> None:
    exam, resident = scanned(ris), program(RESIDENT, at_once=False)
    resident.hears("offered", exam=exam)
    resident.type("accepter")
    resident.hears("reading", exam=exam)
    resident.type(f"signer {NORMAL}")
    resident.hears("refused", exam=exam, why="kept_preliminary")
    following = scanned(ris)
    resident.hears("offered", exam=following)
    resident.type("accepter")
    resident.hears("reading", exam=following)
    senior = program(SENIOR)
    senior.hears("countersign", text=NORMAL)
    resident.type(f"tardif {exam} {BLEED}")
    ris.wait_for(exam, "sous-durale")
    senior.type("contresigner --tel-quel")
    senior.hears("refused", why="reviewed_text_changed")
    senior.hears("countersign", text=BLEED)
    senior.type("contresigner --tel-quel")
    resident.hears("countersigned", exam=exam)
    assert not resident.seen("heard", event="ChildRead")
    assert (versions(ris, exam), details(ris, following)["reports"]) == ([BLEED], [])
    resident.type(f"signer {NORMAL}")
    resident.hears("submitted", exam=following)


def test_a_text_right_after_accepter_is_not_for_an_earlier_exam(ris: Ris, program: OpenProgram) -> None:
    exam, resident = scanned(ris), program(RESIDENT, at_once=False)
    resident.hears("offered", exam=exam)
    resident.type("accepter")
    resident.hears("reading", exam=exam)
    resident.type(f"signer {NORMAL}")
    resident.hears("submitted", exam=exam)
    following = scanned(ris)
    resident.hears("offered", exam=following)
    resident.type(f"accepter\nsigner {NORMAL}")
    wait_until("an answer about the new exam", lambda: resident.seen("submitted", exam=following)
               or resident.seen("usage", text="signer : acceptez-le d'abord (accepter)"))


def test_a_program_without_offers_keeps_its_exam_until_the_review(ris: Ris, program: OpenProgram) -> None:
    exam, resident = scanned(ris), program(RESIDENT)
    resident.hears("reading", exam=exam)
    resident.type(f"signer {NORMAL}")
    resident.hears("refused", exam=exam, why="kept_preliminary")
    senior = program(SENIOR)
    senior.hears("countersign")
    following = scanned(ris)
    assert details(ris, following)["state"] == "READY"
    senior.type("contresigner --tel-quel")
    resident.hears("offered", exam=following)


@pytest.mark.parametrize("is_answered", [True, False])
def test_a_supervised_automatic_reader_ends_its_exam(ris: Ris, program: OpenProgram,
                                                     is_answered: bool) -> None:
    exam, resident = scanned(ris), program(RESIDENT, "--auto", "--count", "1", "--read-seconds", "0")
    resident.hears("refused", why="kept_preliminary")
    senior = program(SENIOR)
    senior.hears("countersign")
    if is_answered:
        senior.type("signer Même avis.")
        wait_until("another review", lambda: sum(row["op"] == "countersign" for row in senior.said) == 2)
    senior.type("contresigner --tel-quel")
    resident.hears("signed", exam=exam, code="ok")
    assert (len(versions(ris, exam)), details(ris, exam)["tasks"]) == (1, [])
