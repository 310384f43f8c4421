"""Regions, countersignatures and colleagues' answers on each role's screen, in Chromium."""
import pytest

from federation.board import BoardServer, Refused
from federation.browser import Browser
from support.board.page import Page
from support.clock import Clock
from support.nodes import Nodes
from support.ris import Ris
from support.staff import (BONE_READER, CHEST_READER, DUTY_HEAD, NEURO_READER, REGULATOR, REQUESTER, TIMEOUT,
                           Staff)

pytestmark = [pytest.mark.represented_by("e2e/board_screens"),
              pytest.mark.federation(offer_timeout="10 min", offer_timeout_p0="10 min")]

RESIDENT, SENIOR, COLLEAGUE = BONE_READER, NEURO_READER, CHEST_READER
NORMAL = "RÉSULTATS :\nVentricules en place.\n\nCONCLUSION :\nAucune anomalie."
BLEED = NORMAL.replace("Aucune anomalie", "Lame sous-durale frontale")
CRITICAL = "[data-region=critical-line]"


@pytest.fixture
def new_federation(new_federation: Nodes) -> Nodes:
    new_federation.edit("directory.toml", (rf"(?ms)^id = {RESIDENT}$.*?^privilege = \[\s*{{",
                                           r'\g<0> status = "supervised",'))
    return new_federation


@pytest.fixture
def page(board: BoardServer, browser: Browser) -> Page:
    return Page(browser, board)


def scanned(ris: Ris, staff: Staff, name: str, age: int = 58) -> str:
    exam = str(ris.order("TDM crâne", "Accident de la route", name=name + "^Paul", age=age))
    staff.regulate(exam, "CRANE-TDM v2", "p0")
    ris.complete_scan(exam)
    return exam


def read_last_child(staff: Staff, reader: int, exam: str, text: str, critical: str = "",
                    countersigns: bool = False) -> None:
    child = staff.exam(exam)["children"][-1]
    staff.start_reading(reader, child)
    index = staff.exam(child, reader)["countersign"]["index"] if countersigns else 0
    staff.sign(reader, child, text, critical=critical, countersigns=index)


def submit(staff: Staff, exam: str, text: str) -> None:
    with pytest.raises(Refused):
        staff.sign(RESIDENT, exam, text)
    assert staff.exam(exam)["submitted"]


def take(page: Page, reader: int) -> None:
    page.become(reader)
    page.press("Recevoir un examen", "Accepter", "Pause après celui-ci")


def editor_has(page: Page, text: str) -> None:
    script = "return document.querySelector('.editor textarea')?.value"
    page.browser.wait(f"{text!r} in the editor", lambda: page.browser.run(script) == text, TIMEOUT)


def mark_critical(page: Page, finding: str) -> None:
    page.press("Résultat critique")
    page.type("Lequel", finding)


def test_both_regions_of_a_child_reach_the_hospital(ris: Ris, staff: Staff, page: Page, clock: Clock) -> None:
    exam = scanned(ris, staff, "LEROY", age=12)  # no paediatric reader is on duty
    take(page, SENIOR)
    page.press("Confier une région")
    page.choose("abdomen_pelvis")
    page.type("Question", "Foie et rate")
    page.press("Confier une région")
    page.lacks("dialog")
    page.type("Compte rendu", NORMAL, replace=True)
    page.press("Relire et signer", "Signer et envoyer")
    page.sees("[data-region=submitted]", "LEROY", picture="submitted")
    page.press("Ouvrir " + exam)
    editor_has(page, NORMAL)
    page.type("Compte rendu", "Rachis intact. ")
    page.press("Relire et signer", "Signer et envoyer")
    page.lacks(".editor")

    page.become(REQUESTER)
    page.press("LEROY")
    page.sees(".report-part:first-of-type", "INCOMPLET", picture="incomplete")
    staff.do(DUTY_HEAD, "take_duty", number=staff.api(DUTY_HEAD).ask("status")["duty"]["number"])
    clock.advance(minutes=24)
    page.become(DUTY_HEAD)
    page.sees("[data-region=awaited]", staff.exam(exam)["children"][0], picture="duty-colleague")

    take(page, COLLEAGUE)
    page.sees(".editor", "part à l’hôpital sous votre nom", picture="region")
    page.type("Compte rendu", "Lacération splénique.", replace=True)
    page.press("Relire et signer")
    mark_critical(page, "Rate")
    page.press("Signer et envoyer")
    page.sees("[data-region=call]", "LEROY", "Rate")
    assert "Rachis intact" in ris.wait_for(exam, "Lacération")
    page.become(REQUESTER)
    page.sees("[data-region=critical] .leads", "Aucune anomalie", "Lacération", "ABDOMEN", picture="split")
    page.sees(".report-part:first-of-type", "Lacération")
    page.sees("[data-region=all-reports]", "Non lu")  # although its first region was opened


def test_the_senior_edits_and_countersigns(ris: Ris, staff: Staff, page: Page) -> None:
    exam = scanned(ris, staff, "MASSON")
    staff.start_reading(RESIDENT, exam)
    submit(staff, exam, NORMAL)
    take(page, SENIOR)
    editor_has(page, NORMAL)
    page.sees(".editor .main", "contresigner", picture="countersign")
    page.press("Répondre à l’auteur")
    editor_has(page, "")
    page.type("Votre réponse", "D'accord")
    assert not page.browser.find("Contresigner", "button:enabled")
    page.type("Votre réponse", " ", replace=True)
    page.press("Contresigner plutôt")
    editor_has(page, NORMAL)
    page.type("Compte rendu", "D'accord", replace=True)
    page.press("Relire et contresigner")
    page.sees("dialog", "REMPLACE", picture="remark")
    assert not page.browser.find("Contresigner", "button:enabled")
    page.press("Retour")

    page.type("Compte rendu", BLEED, replace=True)
    submit(staff, exam, NORMAL + " Sinus libres.")
    page.sees(".workplace", "A CHANGÉ", "Sinus libres", picture="changed")
    assert not page.browser.find("Relire", "button:enabled")
    page.press("Mon texte en tient compte", "Relire et contresigner")
    mark_critical(page, "HSD")
    page.sees("dialog", "devient le compte rendu", "Lame", picture="countersign-back")
    page.press("Contresigner et envoyer")
    ris.wait_for(exam, "sous-durale")
    page.sees("[data-region=call]", "MASSON", "HSD")

    page.become(RESIDENT)
    page.press(exam)
    page.sees("[data-region=corrected]", "a changé", "Aucune anomalie", "Lame", picture="senior-changes")


def test_a_region_gets_an_addendum_before_the_report_is_final(ris: Ris, staff: Staff, page: Page) -> None:
    exam = scanned(ris, staff, "MOREL")
    staff.start_reading(SENIOR, exam)
    staff.do(SENIOR, "ask_read", exam, purpose="region", region="abdomen_pelvis", question="Et la rate ?")
    read_last_child(staff, COLLEAGUE, exam, "Rate intacte.")
    page.become(COLLEAGUE)
    page.press(staff.exam(exam)["children"][0], "Examen d’origine", "Compléter")
    page.browser.driver.switch_to.active_element.send_keys("Contusion du foie.")
    page.press("Relire", "Signer et envoyer")
    assert "INCOMPLET" in ris.wait_for(exam, "Contusion du foie")


def test_an_answer_returns_the_report_to_its_author(ris: Ris, staff: Staff, page: Page) -> None:
    exam, following = scanned(ris, staff, "NOEL"), scanned(ris, staff, "OLIVIER")
    page.become(RESIDENT)
    page.press("Recevoir un examen", "Accepter")
    page.type("Compte rendu", NORMAL, replace=True)
    page.press("Relire et signer", "Signer et envoyer", "Accepter")
    page.type("Compte rendu " + following, "Autre patient.", replace=True)
    heard = page.chimes()
    read_last_child(staff, SENIOR, exam, "Regarde la convexité : il y a du sang.", "HSD")
    page.sees(".elsewhere", "NOEL", "il y a du sang", picture="beside")
    assert page.chimes() > heard
    editor_has(page, "Autre patient.")
    page.press("Relire et signer", "Signer et envoyer", "Accepter")
    editor_has(page, NORMAL)
    page.sees(".request", "À SIGNER DE NOUVEAU", "il y a du sang", picture="returned")
    page.press("Relire et signer")
    page.sees("dialog", "il y a du sang", picture="answer-back")
    assert not page.browser.find("Signer", "button:enabled")
    page.press("Lecteur neuro", "Signer et envoyer")
    page.lacks(".editor")
    now = staff.exam(exam)
    assert now["state"] == "PRELIMINARY" and "unread_by" not in now["opinions"][0]
    page.become(REQUESTER)
    page.sees("[data-region=critical]", "ABSENT DU COMPTE RENDU", "il y a du sang", picture="hospital-mark")


def test_a_held_critical_addendum_is_phoned_then_countersigned(ris: Ris, staff: Staff, page: Page) -> None:
    exam = scanned(ris, staff, "PERRIN")
    staff.start_reading(RESIDENT, exam)
    submit(staff, exam, NORMAL)
    read_last_child(staff, SENIOR, exam, NORMAL, countersigns=True)
    page.become(RESIDENT)
    page.press(exam, "Compléter")
    page.browser.driver.switch_to.active_element.send_keys("Trait sur l'odontoïde.")
    page.press("Relire")
    mark_critical(page, "Rachis")
    page.press("Signer et envoyer")
    page.sees("[data-region=read-back]", "NON ENVOYÉ")
    page.press("Retour")
    page.sees("[data-region=unsent]", "attend un senior", picture="held-addendum")

    page.become(REGULATOR)
    page.sees(CRITICAL, "Rachis", "odontoïde", picture="regulator-mark")
    page.press("Résultat dit au téléphone")
    page.sees("dialog", "odontoïde", picture="mark-call")
    page.type("À qui", "Dr Roux\n")
    page.lacks(CRITICAL)
    take(page, SENIOR)
    page.press("Relire et contresigner", "Contresigner et envoyer")
    assert "RESULTAT_CRITIQUE" in ris.wait_for(exam, "Trait sur")
    assert staff.api(RESIDENT).ask("drafts?kind=all")["drafts"] == []


def test_a_second_opinion_is_shown_to_the_person_who_asked(ris: Ris, staff: Staff, page: Page) -> None:
    exam = scanned(ris, staff, "ROBIN")
    staff.start_reading(SENIOR, exam)
    staff.sign(SENIOR, exam, NORMAL)

    def ask(person: int, answer: str) -> None:
        staff.do(person, "ask_read", exam, purpose="second_opinion", question="Et la base ?",
                 reader="lecteur thorax Lyon")
        read_last_child(staff, COLLEAGUE, exam, answer)
        page.become(person)

    ask(REQUESTER, "Mastoïde comblée.")
    page.sees("[data-region=instruction]", "Et la base", "Mastoïde comblée", picture="second-opinion")
    assert staff.exam(exam)["to_hospital"][0]["receipt"] == "pending"
    page.press("Compris")
    page.lacks(".hospital-need")
    ask(SENIOR, "Clivus douteux.")
    page.sees("[data-region=news]", "AVIS D’UN CONFRÈRE")
    page.press(exam)
    page.sees("[data-region=new-answers]", "Clivus douteux", picture="unread-answer")
    page.press("J’ai lu cet avis")
    page.lacks("[data-region=new-answers]")
    assert "unread_answer" not in staff.tasks(exam)
