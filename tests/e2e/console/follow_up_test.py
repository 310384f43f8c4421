"""Waits, instructions to a hospital and critical results, at the consoles of every role."""
import json

import pytest

from federation import wait_until
from support.clock import Clock
from support.nodes import Nodes
from support.ris import Ris
from support.staff import DUTY_HEAD, NEURO_READER, REGULATOR, REQUESTER, TECHNOLOGIST
from support.terminal import OpenConsole, enter, read

pytestmark = pytest.mark.waits


def receipts(federation: Nodes, exam: str) -> dict[str, str]:
    details = json.loads(federation.vigie("exam", exam, "--json"))
    return {one["kind"]: one["receipt"] for one in details["to_hospital"]}


def regulated_stroke(federation: Nodes, ris: Ris) -> str:
    exam: str = ris.order("TDM alerte AVC", "AVC, hémiplégie depuis une heure")
    federation.vigie("regulate", "--auto", "--count", "1")
    return exam


def test_a_forgotten_stroke_sounds_for_the_duty_head_and_not_for_its_reader(
        federation: Nodes, ris: Ris, clock: Clock, console: OpenConsole) -> None:
    exam, unscanned = regulated_stroke(federation, ris), regulated_stroke(federation, ris)
    ris.complete_scan(exam)
    reader, head = read(console(NEURO_READER, "read"), exam), console(DUTY_HEAD, "duty")
    regulator = console(REGULATOR, "regulate")
    bells = reader.shown.count("\a")
    clock.advance(minutes=19)
    head.sees(f"retirer {exam} MOTIF ; differer {exam} lecture", head.sees(f"\aEN RETARD : {exam} p0"))
    regulator.sees("appelez l'hôpital", regulator.sees(f"\aEN RETARD : {unscanned} p0"))
    reader.sees("compte rendu attendu ; signer TEXTE")
    assert reader.shown.count("\a") == bells
    clock.advance(minutes=10)
    head.sees(f"\a!! EN RETARD, SEUIL D'ASTREINTE : {exam}")
    assert "pager" in federation.vigie("exams", "due")
    assert f"wait {exam} p0: report awaited" in federation.vigie("incidents")
    assert "reading_waits" in federation.vigie("status", "--json")
    enter(head, f"differer {exam} lecture 31 avis en cours", "REFUSÉ")
    enter(head, f"differer {exam} lecture 10 avis en cours", f"{exam} : alerte reportée")
    assert "reading_waits" not in federation.vigie("status", "--json")
    enter(head, f"voir {exam}", "(avis en cours)")
    enter(head, "retards", unscanned)


@pytest.mark.short
def test_a_call_covers_only_what_the_caller_has_seen(
        federation: Nodes, ris: Ris, console: OpenConsole) -> None:
    exam = regulated_stroke(federation, ris)
    ris.complete_scan(exam)
    regulator = console(REGULATOR, "regulate")
    read(console(NEURO_READER, "read"), exam).type("manque angioscanner\r")
    regulator.sees(f"« Images à compléter : angioscanner » (assistant ; transmis {exam} A_QUI)")
    enter(regulator, f"reviser {exam} crane-tdm : créatinine consignes : Ne pas injecter", "protocole révisé")
    enter(regulator, f"transmis {exam} M. Roux", "RIEN N'EST NOTÉ")
    assert receipts(federation, exam) == {"more_images": "pending", "protocol": "pending"}
    enter(regulator, f"transmis {exam} M. Roux", "appel noté")
    assert federation.vigie("exam", exam).count("[given by phone to M. Roux") == 2


def test_opening_an_exam_does_not_confirm_its_hold(federation: Nodes, ris: Ris, console: OpenConsole) -> None:
    exam = regulated_stroke(federation, ris)
    federation.vigie("duty", "--say", f"attente {exam} instable", "--say", f"message {exam} manipulateur ECG")
    technologist = console(TECHNOLOGIST, "acquire")
    technologist.sees(f"\a{exam} : CONSIGNE, EXAMEN MIS EN ATTENTE : instable")
    assert receipts(federation, exam) == {"hold": "pending", "message": "pending"}
    enter(technologist, f"voir {exam}", "reste À CONFIRMER")
    wait_until("the opening", lambda: receipts(federation, exam) == {"hold": "pending", "message": "opened"})
    enter(technologist, f"vu {exam}", "consignes vues")
    assert receipts(federation, exam)["hold"] == "acknowledged"
    federation.vigie("duty", "--say", f"message {exam} demandeur Rappelez-nous")
    requester = console(REQUESTER, "hospital")
    requester.sees("CONSIGNE, Message : Rappelez-nous")
    enter(requester, f"vu {exam}", "consignes vues")


@pytest.fixture
def without_results_feed(new_federation: Nodes) -> None:
    new_federation.edit("directory.toml", (r'(?m)^recipients = \["ch-gap-ris"\].*', ""))


@pytest.mark.usefixtures("without_results_feed")
def test_a_technologist_confirms_a_cancellation(federation: Nodes, ris: Ris, console: OpenConsole) -> None:
    exam = regulated_stroke(federation, ris)
    technologist = console(TECHNOLOGIST, "acquire")
    technologist.sees(exam)
    federation.vigie("duty", "--say", f"abandonner {exam} transféré")
    technologist.sees(f"{exam} : CONSIGNE, EXAMEN ANNULÉ : transféré")
    enter(technologist, f"vu {exam}", "consignes vues")
    assert receipts(federation, exam)["cancellation"] == "acknowledged"


@pytest.mark.parametrize("worker, receipt", [("acquire", "acknowledged"), ("regulate", "phoned")])
def test_automatic_workers_leave_no_instruction_pending(
        federation: Nodes, ris: Ris, worker: str, receipt: str) -> None:
    exam = regulated_stroke(federation, ris)
    federation.vigie("duty", "--say", f"attente {exam} instable")

    def has_worked() -> bool:
        federation.vigie(worker, "--auto", "--seconds", "1")
        return receipts(federation, exam) == {"hold": receipt}

    wait_until("the receipt", has_worked)


def test_a_reader_phones_a_critical_result_before_the_next_offer(
        federation: Nodes, ris: Ris, console: OpenConsole) -> None:
    exam, following = regulated_stroke(federation, ris), regulated_stroke(federation, ris)
    ris.complete_scan(exam)
    reader = read(console(NEURO_READER, "read"), exam)
    ris.complete_scan(following)
    regulator, requester = console(REGULATOR, "regulate"), console(REQUESTER, "hospital")
    for line, awaited in (("critique HSA Hémorragie", "termine"), (".", "oui / non"), ("oui", "TÉLÉPHONEZ")):
        enter(reader, line, awaited)
    for screen in (reader, regulator, requester):
        screen.sees("PAS ENCORE TRANSMIS", screen.sees(f"{exam} : RÉSULTAT CRITIQUE HSA ; TESTBBB Dominique"))
    assert json.loads(federation.vigie("exam", following, "--json"))["state"] == "READY"
    enter(reader, f"dire {exam} Dr Blanc il opère", f"examen proposé : {following}")
    requester.sees("dit à Dr Blanc par ")
    for line, awaited in ((f"completer-critique {exam} EP Embolie", "termine"), (".", "oui / non")):
        enter(reader, line, awaited)
    enter(reader, "oui", "PAS ENCORE TRANSMIS")
    enter(regulator, f"dire {exam} Dr Roux hémorragie", "RESTE À TÉLÉPHONER")
    enter(regulator, f"dire {exam} Dr Roux embolie", "dit à Dr Roux")
