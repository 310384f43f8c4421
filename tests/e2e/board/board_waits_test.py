"""Waits, instructions and critical results on each role's screen, in Chromium."""
import shlex

import pytest

from federation import ASSISTANT
from federation.board import Board, BoardServer
from federation.browser import Browser
from hospitals import messages
from support.board.login_rig import PASSWORD
from support.board.page import Page
from support.clock import Clock
from support.nodes import Nodes
from support.ris import Ris
from support.staff import DUTY_HEAD, NEURO_READER, REGULATOR, REQUESTER, TECHNOLOGIST, TIMEOUT, Staff

pytestmark = [pytest.mark.represented_by("e2e/board_screens"),
              pytest.mark.federation(offer_timeout="10 min", offer_timeout_p0="10 min")]

PHONE, CTRL_ENTER = "04 92 11 22 33", "\ue009\ue007"
TASKS, DECISIONS, CRITICAL = "[data-region=tasks]", ".duty-decisions", "[data-region=critical-line]"


@pytest.fixture
def page(board: BoardServer, browser: Browser, ris: Ris) -> Page:
    return Page(browser, board)


def request(staff: Staff, name: str, urgency: str = "") -> str:
    """With an urgency, the request also gets its protocol."""
    exam = str(staff.api(REQUESTER).ask("requests", {
        "id": name, "modality": "CT", "region": "head", "urgency": "p1", "question": "Hémiplégie",
        "phone": PHONE, "patient": {"name": name, "given": "Paul", "sex": "M"}})["exam"])
    if urgency:
        staff.regulate(exam, "CEPH-BRUTALE v2", urgency)
    return exam


def receipts(staff: Staff, exam: str) -> list[str]:
    return [one["receipt"] for one in staff.exam(exam)["to_hospital"]]


def take_duty(staff: Staff) -> None:
    head = staff.api(DUTY_HEAD)
    head.do("take_duty", "duty_head", number=head.ask("status")["duty"]["number"])


def test_a_late_scan_is_deferred_and_escalates(ris: Ris, staff: Staff, page: Page, clock: Clock) -> None:
    exam = request(staff, "AUBRY", "p0")
    page.become(REGULATOR)
    clock.advance(minutes=19)
    page.sees(TASKS, "AUBRY", "Examen non commencé", "manipulateur", picture="late-scan")
    page.press("Reporter l’alerte")
    page.type("Motif", "patient intubé")
    page.sees("dialog", "10 min", "enregistré", picture="defer")
    page.press("Reporter l’alerte")
    page.sees("[data-region=deferred]", "patient intubé")
    page.lacks(TASKS)
    assert page.chimes() == 1

    take_duty(staff)
    page.become(DUTY_HEAD)
    page.sees("[data-region=deferred]", "patient intubé", picture="deferred")
    late = ris.order("TDM crâne", "Chute", name="BRUNET^Paul")
    clock.advance(minutes=23)
    page.sees(DECISIONS, "AUBRY", "Examen non commencé", "BRUNET", "Demande sans régulateur", picture="duty")
    page.sees(DECISIONS, "Appeler la régulation · Lyon", "04 00 00 00 01")
    page.sees("[data-urgency=p0]", "EN RETARD")
    assert page.text(DECISIONS).count(exam) == 1
    assert "Lire sans protocole" not in page.text(DECISIONS)
    ris.complete_scan(late)
    page.sees(DECISIONS, "Lire sans protocole")
    page.browser.run(f"document.querySelector('li[data-exam={late}] a.main').click()")
    page.sees("[data-region=exam-dialog]", "BRUNET", "Prendre")


def test_a_locked_screen_sounds_a_wait(federation: Nodes, staff: Staff, page: Page, clock: Clock) -> None:
    request(staff, "CARON", "p0")
    name = staff.api(REGULATOR).ask("me")["name"]
    enrolled = Board(page.board.address).ask("enrol", {"name": name, "password": PASSWORD})
    federation.vigie(*shlex.split(enrolled["command"])[1:])
    page.browser.open(page.board.address)
    page.type("Nom", name)
    page.type("Mot de passe", PASSWORD + "\n")
    page.sees("body", "CARON")
    page.press("Menu", "Verrouiller")
    page.sees("body", "Écran verrouillé")
    clock.advance(minutes=19)
    page.alerts("Examen non commencé")
    assert "CARON" not in page.browser.driver.page_source


def test_an_instruction_is_phoned_opened_or_confirmed(staff: Staff, page: Page) -> None:
    exam = request(staff, "DUVAL", "p1")
    page.become(REGULATOR)
    page.browser.run(f"location.hash = '#regulator/{exam}'")
    page.press("Changer le protocole", "Ne pas injecter")
    page.choose("CRANE-TDM v2")
    page.type("Motif", "allergie")
    page.sees("dialog", "enregistré", picture="revise")
    page.press("Changer le protocole")
    page.lacks("dialog form")
    page.close_dialog()
    page.sees("[data-region=call_technologist]", "DUVAL", "Ne pas injecter", picture="call-task")
    page.press("Couper la sonnerie", "Noter l’appel")
    staff.do(REGULATOR, "hold", exam, reason="avis du néphrologue")
    page.sees("dialog", "Ne pas injecter", "Une nouvelle consigne", picture="call-dialog")
    page.sees(".reg-toolbar", "Couper la sonnerie")
    page.type("À qui", "M. Roux\n")
    page.lacks("dialog")
    assert receipts(staff, exam) == ["phoned", "pending"]

    page.become(TECHNOLOGIST)
    page.sees("[data-region=stopped]", "néphrologue")
    assert receipts(staff, exam)[-1] == "pending"
    page.press("Compris")
    page.lacks("[data-region=stopped]")
    assert receipts(staff, exam)[-1] == "acknowledged"
    page.sees("[data-region=held]", "DUVAL", "néphrologue", picture="held")
    staff.do(REGULATOR, "resume", exam)
    page.sees(".hospital-now", "Attente levée", picture="technologist")
    page.press("Protocole vu")
    page.lacks("[data-region=pending]")

    page.become(REQUESTER)
    staff.do(REGULATOR, "post_message", exam, message="1", to="requester", text="Hydratez le patient")
    page.sees("[data-region=instruction]", "Hydratez", picture="requester")
    page.sees("[data-region=alarm]", "DUVAL")
    assert receipts(staff, exam)[-1] == "pending"
    page.press("DUVAL")
    page.sees("[data-region=to-hospital]", "au téléphone à M. Roux", "ouvert à l’hôpital", picture="receipts")
    page.lacks("[data-region=alarm]")


def test_a_tick_box_withdraws_the_injection(ris: Ris, staff: Staff, page: Page) -> None:
    exam = ris.order("TDM crâne avec injection", "Céphalées")
    page.become(REGULATOR)
    page.press("Prendre")
    page.type("Consignes", "Coupes fines")
    page.press("Ne pas injecter")
    page.sees(".reg-decision", "enregistré", picture="accept")
    page.press("Accepter")
    page.sees("[data-region=call_technologist]", "INJECTION RETIRÉE", "Ne pas injecter. Coupes fines")
    page.become(TECHNOLOGIST)
    page.sees("[data-region=pending]", "INJECTION RETIRÉE", picture="no-injection")
    ris.complete_scan(exam)
    page.sees("[data-region=instruction]", "peut-être été injecté", picture="injected")


def test_an_exam_without_images_is_not_shown_as_performed(staff: Staff, page: Page) -> None:
    exam = request(staff, "FABRE")
    take_duty(staff)
    staff.do(DUTY_HEAD, "bypass", exam, reason="aucun régulateur")
    page.become(REQUESTER)
    page.sees("[data-region=in-progress]", "FABRE", "AUCUNE IMAGE")
    page.become(TECHNOLOGIST)
    page.sees(".hospital-now", "FABRE", "AUCUNE IMAGE", picture="no-images")
    page.lacks("[data-region=performed]")
    page.type("Nombre d’images", "320\n")
    page.sees("[data-region=performed]", "FABRE")


def test_a_reader_phones_before_the_next_offer(staff: Staff, page: Page, clock: Clock) -> None:
    exam, following = request(staff, "GIRAUD", "p0"), request(staff, "HUET", "p0")
    for one in (exam, following):
        staff.do(TECHNOLOGIST, "acquisition_complete", one, images=40)
    page.become(NEURO_READER)
    page.press("Recevoir un examen", "Accepter")
    page.type("Compte rendu", "Hématome avec engagement.")
    heard = page.chimes()
    clock.advance(minutes=16)
    page.sees("[data-region=overdue]", "Compte rendu attendu", picture="reader-late")
    assert page.chimes() == heard
    page.press("Reporter l’alerte")
    page.type("Motif", "cas difficile\n")
    page.sees("[data-region=overdue]", "cas difficile")
    page.press("Relire et signer", "Résultat critique")
    page.type("Lequel", "HSD")
    page.sees("dialog", PHONE, picture="read-back")
    page.press("La conclusion est vide", "Signer et envoyer")
    page.sees(".reader-home", "En pause pour téléphoner", "HSD", PHONE, picture="reader-critical")
    assert "ReadOffered" not in str(staff.exam(following)["timeline"])
    page.press("Résultat dit au téléphone")
    page.type("À qui", "Dr Roux : engagement" + CTRL_ENTER)
    page.sees(CRITICAL, "GIRAUD", "Dit à Dr Roux par")
    page.press("Recevoir un examen", "Accepter", "Images à compléter")
    page.browser.driver.switch_to.active_element.send_keys("Temps veineux" + CTRL_ENTER)
    page.sees("[data-region=call]", "HUET", "Temps veineux", picture="reader-images")
    page.press("Noter l’appel")
    page.type("À qui", "M. Blanc\n")
    page.lacks("[data-region=call]")
    assert receipts(staff, following) == ["phoned"]

    page.become(REGULATOR)
    clock.advance(minutes=19)
    page.sees(TASKS, "Images complémentaires", "Changer le protocole")


def test_every_role_sees_who_was_told_of_a_critical_result(staff: Staff, page: Page) -> None:
    exam = request(staff, "IMBERT", "p0")
    request(staff, "JOLY", "p2")
    staff.do(TECHNOLOGIST, "acquisition_complete", exam, images=40)
    staff.start_reading(NEURO_READER, exam)
    page.become(REQUESTER)
    page.press("JOLY")
    staff.sign(NEURO_READER, exam, "Hématome droit.", critical="HSD")
    page.sees(".dialog-alarm", "AUTRE EXAMEN : IMBERT")
    page.become(ASSISTANT)
    page.sees(TASKS, "IMBERT", "HSD", PHONE, "Fait")
    page.become(REGULATOR)
    page.sees(TASKS, "IMBERT", "HSD", PHONE, picture="regulator-critical")
    page.press("Résultat dit au téléphone")
    page.sees("dialog", "IMBERT", PHONE)
    staff.do(NEURO_READER, "revise_report", exam, kind="correction", text="Hématome gauche.", critical="HSD")
    page.type("À qui", "Dr Roux")
    page.sees("dialog", "gauche", "A CHANGÉ", picture="result-dialog")
    assert not page.browser.find("Résultat dit", "button:enabled")
    page.press("LE RÉSULTAT A CHANGÉ", "Résultat dit au téléphone")
    page.lacks(TASKS)
    page.become(REQUESTER)
    page.sees("[data-region=all-reports]", "CRITIQUE · HSD", "Dit à Dr Roux", picture="requester-critical")


def test_a_correction_that_the_feed_rejects_is_phoned_or_opened(ris: Ris, staff: Staff, page: Page,
                                                                clock: Clock) -> None:
    exam = request(staff, "KLEIN", "p2")
    staff.do(TECHNOLOGIST, "acquisition_complete", exam, images=40)
    staff.start_reading(NEURO_READER, exam)
    ris.answer = lambda message: messages.acknowledgement(message, "AE")
    staff.sign(NEURO_READER, exam, "Normal.")
    staff.do(NEURO_READER, "revise_report", exam, kind="correction", text="Hématome gauche.")
    clock.advance(minutes=11)
    page.become(REGULATOR)
    page.sees(TASKS, "RECTIFIÉ", "Hématome gauche.", PHONE, picture="correction")
    page.become(REQUESTER)
    page.sees("[data-region=replaced]", "KLEIN")
    assert "call_hospital" in staff.tasks(exam)
    page.press("KLEIN")
    page.browser.wait("the receipt", lambda: "call_hospital" not in staff.tasks(exam), TIMEOUT)
