"""Texts that contradict their order, or that it has outdated, on each role's screen, in Chromium."""
import pytest

from federation.board import BoardServer, Refused
from federation.browser import Browser
from support.board.page import Page
from support.clock import Clock
from support.hl7.documents import pages_of
from support.knees import LEFT, RIGHT, change_to_right_knee, move_to_other_patient, scanned_left_knee
from support.nodes import Nodes
from support.ris import Ris
from support.staff import (BONE_READER, CHEST_READER, DUTY_HEAD, NEURO_READER, REGULATOR, REQUESTER,
                           TECHNOLOGIST, TIMEOUT, Staff)

pytestmark = [pytest.mark.represented_by("e2e/board_screens"),
              pytest.mark.federation(offer_timeout="10 min", relax_any="1 s")]

RESIDENT, SENIOR, COLLEAGUE = BONE_READER, NEURO_READER, CHEST_READER
NORMAL = "Pas de fracture."
OUTDATED = "[data-region=outdated-report]"


@pytest.fixture
def new_federation(new_federation: Nodes) -> Nodes:
    new_federation.edit("directory.toml", (rf"(?ms)^id = {RESIDENT}$.*?^privilege = \[\s*{{",
                                           r'\g<0> status = "supervised",'))
    return new_federation


@pytest.fixture
def page(board: BoardServer, browser: Browser) -> Page:
    return Page(browser, board)


def reported(ris: Ris, staff: Staff, text: str) -> str:
    exam = scanned_left_knee(ris, staff)
    staff.start_reading(SENIOR, exam)
    staff.sign(SENIOR, exam, text)
    ris.wait_for(exam, text)
    return exam


def take(page: Page, reader: int) -> None:
    page.become(reader)
    page.press("Recevoir un examen", "Accepter", "Pause après celui-ci")


def send_despite_the_side(page: Page, label: str, picture: str = "") -> None:
    page.sees("[data-region=read-back]", "ne citent que l'autre côté", picture=picture)
    assert not page.browser.find(label, "button:enabled")
    page.press("L'examen est demandé", label)
    page.lacks("[data-region=read-back]")


def submit_for_review(ris: Ris, staff: Staff, text: str) -> str:
    exam = scanned_left_knee(ris, staff)
    staff.start_reading(RESIDENT, exam)
    with pytest.raises(Refused):
        staff.sign(RESIDENT, exam, text)
    return exam


def test_each_kind_of_text_is_sent_once_its_side_is_confirmed(ris: Ris, staff: Staff, page: Page) -> None:
    exam = scanned_left_knee(ris, staff)
    take(page, SENIOR)
    page.type("Compte rendu", RIGHT, replace=True)
    page.press("Relire, envoyer en préliminaire")
    send_despite_the_side(page, "Envoyer en préliminaire")
    page.press("Relire et signer")
    send_despite_the_side(page, "Signer et envoyer")
    page.press(exam)
    for button, text in (("Compléter", " Ménisque droit fissuré."), ("Rectifier", " Rotule droite intacte.")):
        page.press(button)
        page.browser.driver.switch_to.active_element.send_keys(text)
        page.press("Relire")
        send_despite_the_side(page, "Signer et envoyer")
        ris.wait_for(exam, text.split()[-2])
    assert [row["kind"] for row in staff.exam(exam)["reports"] if row["version"]] == [
        "final", "addendum", "correction"]
    assert "unconfirmed_side" not in staff.tasks(exam)


def test_a_text_without_a_read_back_is_sent_and_questioned(ris: Ris, staff: Staff, page: Page) -> None:
    exam = scanned_left_knee(ris, staff)
    take(page, SENIOR)
    page.type("Compte rendu", RIGHT, replace=True)
    page.board.kill()
    page.press("Relire et signer")
    page.sees("[data-region=read-back]", "PAS ÉTÉ VÉRIFIÉ", RIGHT, picture="not-checked")
    assert not page.browser.find("Signer et envoyer", "button:enabled")
    page.press("Aucun centre ne répond", "Signer et envoyer")
    page.board.start()
    ris.wait_for(exam, RIGHT)
    page.sees("[data-region=news]", "CÔTÉ À VÉRIFIER")
    page.press(exam)
    page.sees("[data-region=unconfirmed-side]", "sans relecture", picture="unconfirmed-side")
    page.press("Le côté du texte est le bon")
    page.type("Motif", "Demande erronée\n")
    page.lacks("[data-region=unconfirmed-side]")
    page.browser.complaints()  # of the lost connection


def test_an_outdated_report_returns_to_its_author_who_corrects_it(ris: Ris, staff: Staff, page: Page) -> None:
    exam = reported(ris, staff, LEFT)
    page.become(SENIOR)
    change_to_right_knee(ris, exam)
    page.sees("[data-region=outdated-alert]", "SUSPENDU", "GENET", picture="outdated-alert")
    page.press("Ouvrir " + exam)
    page.sees(OUTDATED, "Rédigé pour", "genou gauche", "genou droit", LEFT, "Retirer", picture="outdated")
    page.press("J’ai pris connaissance", "Confirmer pour la demande actuelle")
    page.sees("[data-region=read-back]", "AUTRE DEMANDE", "CÔTÉ DROIT", picture="outdated-confirmation")
    assert not page.browser.find("Confirmer et envoyer", "button:enabled")
    page.press("Retour", "Rectifier")
    page.type("Le texte remplace", RIGHT, replace=True)
    page.press("Relire")
    page.sees("[data-region=read-back]", RIGHT)
    page.press("Signer et envoyer")
    ris.wait_for(exam, RIGHT)
    page.lacks(OUTDATED + ", [data-region=outdated-alert]")


def test_the_hospital_sees_no_outdated_text_until_it_is_confirmed(ris: Ris, staff: Staff, page: Page,
                                                                  clock: Clock) -> None:
    exam = reported(ris, staff, NORMAL)
    page.become(REQUESTER)
    page.press("GENET")
    page.sees("dialog", NORMAL)
    change_to_right_knee(ris, exam)
    page.sees("dialog [data-region=missed-change]", "SUSPENDU", picture="hospital-outdated-record")
    assert NORMAL not in page.browser.shown()
    page.close_dialog()
    page.sees("[data-region=outdated]", "SUSPENDU", "compte rendu déjà reçu", picture="hospital-outdated")
    assert NORMAL not in page.browser.shown()
    page.press("Vu")
    page.lacks("[data-region=outdated]")

    staff.do(DUTY_HEAD, "take_duty", number=staff.api(DUTY_HEAD).ask("status")["duty"]["number"])
    clock.advance(minutes=61)
    page.become(DUTY_HEAD)
    page.sees("[data-region=outdated-texts]", "SUSPENDU", NORMAL, picture="duty-outdated")

    page.become(SENIOR)
    page.press("Ouvrir " + exam, "J’ai pris connaissance", "Confirmer pour la demande actuelle",
               "Confirmer et envoyer")
    page.lacks(OUTDATED)
    page.become(REQUESTER)
    page.sees("[data-region=new-reports]", "GENET", "Non lu")
    page.press("GENET")
    page.sees("dialog", NORMAL)


def test_a_regulator_confirms_a_report_for_the_right_chart(ris: Ris, staff: Staff, page: Page) -> None:
    exam = reported(ris, staff, NORMAL)
    move_to_other_patient(ris, exam, "VIDAL")
    page.become(REGULATOR)
    page.sees("[data-region=review_change]", "Confirmer le compte rendu")
    page.press("Dossier complet")
    page.sees(OUTDATED, "identité du patient", NORMAL, picture="regulator-outdated")
    page.press("Confirmer le compte rendu")
    page.sees("dialog", "autre identité", "VIDAL", NORMAL, picture="regulator-confirmation")
    page.press("Confirmer le compte rendu")
    page.browser.wait("the report in the other chart", lambda: any(
        "VIDAL" in one and NORMAL in one for one in ris.received(exam)), TIMEOUT)


def with_outdated_region(ris: Ris, staff: Staff, page: Page) -> str:
    exam = scanned_left_knee(ris, staff)
    take(page, SENIOR)
    staff.do(SENIOR, "ask_read", exam, purpose="region", region="spine", question="Et le rachis ?")
    region = staff.exam(exam)["children"][0]
    staff.start_reading(COLLEAGUE, region)
    staff.sign(COLLEAGUE, region, "Rachis intact.")
    change_to_right_knee(ris, exam)
    page.sees(OUTDATED, "SUSPENDU", "Rachis intact.", picture="outdated-region")
    page.press("J’ai pris connaissance")
    return exam


def test_the_exams_reader_confirms_an_outdated_region(ris: Ris, staff: Staff, page: Page) -> None:
    exam = with_outdated_region(ris, staff, page)
    page.press("Confirmer pour la demande actuelle", "Confirmer et envoyer")
    page.lacks(OUTDATED)
    page.type("Compte rendu", RIGHT, replace=True)
    page.press("Relire et signer", "Signer et envoyer")
    assert "Rachis intact." in ris.wait_for(exam, RIGHT)


def test_an_unconfirmed_region_stays_out_of_the_report(ris: Ris, staff: Staff, page: Page) -> None:
    exam = with_outdated_region(ris, staff, page)
    page.type("Compte rendu", RIGHT, replace=True)
    page.press("Relire et signer", "Signer et envoyer")
    assert "Rachis intact." not in ris.wait_for(exam, RIGHT)
    page.sees("[data-region=outdated-alert]", "RÉGION SUSPENDUE")
    page.press("Ouvrir " + exam)
    page.sees(OUTDATED, "Rachis intact.", picture="region-left-out")
    page.press("Écarter cette région")
    page.type("Motif", "Hors du champ\n")
    page.lacks(OUTDATED + ", [data-region=outdated-alert]")


def test_the_hospital_is_told_of_unread_images(ris: Ris, staff: Staff, page: Page) -> None:
    exam = scanned_left_knee(ris, staff)
    staff.do(TECHNOLOGIST, "images_progress", exam, received=120)
    staff.start_reading(SENIOR, exam)
    staff.sign(SENIOR, exam, NORMAL)
    staff.do(TECHNOLOGIST, "images_progress", exam, received=300)
    page.become(REQUESTER)
    page.sees("[data-region=partial]", "NE COUVRE PAS", "120 images", NORMAL, picture="hospital-images")
    page.become(SENIOR)
    page.press(exam)
    page.sees("[data-region=late-images]", "Relisez les images", picture="late-images")
    page.press("Mon compte rendu vaut")
    page.type("Motif", "Reconstructions\n")
    page.lacks("[data-region=late-images], [data-region=images-read]")


def test_the_hospital_sees_what_the_senior_changed(ris: Ris, staff: Staff, page: Page) -> None:
    exam = submit_for_review(ris, staff, NORMAL)
    take(page, SENIOR)
    page.press("Répondre à l’auteur")
    page.type("Votre réponse", "D'accord")
    page.press("Relire et signer")
    page.sees("[data-region=read-back]", "NE VALIDE PAS", picture="answer-approves-nothing")
    page.press("Retour")
    page.type("Votre réponse", " ", replace=True)
    page.press("Contresigner plutôt")
    page.type("Compte rendu", "Fine fracture du plateau droit.", replace=True)
    page.press("Relire et contresigner")
    page.sees("[data-region=read-back]", "ne citent que l'autre côté")
    page.browser.run("document.querySelectorAll('[data-confirm]').forEach((one) => one.click())")
    page.press("Contresigner et envoyer")
    ris.wait_for(exam, "Fine fracture")
    page.become(REQUESTER)
    page.sees("[data-region=reviewed]", "DEPUIS LE PRÉLIMINAIRE", "Pas de", "Fine", picture="reviewed")

    page.become(RESIDENT)
    page.press(exam, "Retirer (autre patient)")
    page.type("Motif", "Images d'un autre patient")
    page.press("Retirer (autre patient)")
    page.sees("[data-region=held-withdrawal]", "PAS RETIRÉ", "d'un autre patient", picture="held-withdrawal")
    assert [row["kind"] for row in staff.exam(exam)["reports"] if row["version"]] == ["final"]


def test_a_question_for_the_other_side_suspends_the_report(ris: Ris, staff: Staff, page: Page) -> None:
    exam = str(ris.order("TDM genou", "Chute sur le genou gauche", has_accession=False))
    staff.regulate(exam, "MEMBRE-TDM v1", "p2")
    ris.complete_scan(exam)
    staff.start_reading(SENIOR, exam)
    staff.sign(SENIOR, exam, LEFT)
    ris.wait_for(exam, LEFT)
    page.become(SENIOR)
    ris.change(exam, question="Chute sur le genou droit")
    assert LEFT not in ris.wait_for(exam, "COMPTE RENDU SUSPENDU")
    page.press("Ouvrir " + exam)
    page.sees(OUTDATED, "côté GAUCHE", "A changé", picture="outdated-question")


def test_the_hospital_sees_what_the_final_report_has_dropped(ris: Ris, staff: Staff, page: Page) -> None:
    dropped = "Hémarthrose abondante."
    exam = scanned_left_knee(ris, staff)
    staff.start_reading(SENIOR, exam)
    for text in (dropped, NORMAL):
        staff.do(SENIOR, "preliminary", exam, text=text)
    staff.sign(SENIOR, exam, NORMAL)
    page.become(REQUESTER)
    page.press("GENET")
    page.sees("dialog [data-region=corrected]", "PRÉLIMINAIRE", dropped, picture="hospital-dropped")
    address = f"{staff.board.address}/api/v1/exams/{exam}/report.pdf"
    with staff.api(REQUESTER).opener.open(address, timeout=TIMEOUT) as reply:
        assert "Hémarthrose" in "".join(pages_of(reply.read()))


def test_the_author_closes_the_task_after_two_batches_of_images(ris: Ris, staff: Staff, page: Page) -> None:
    exam = scanned_left_knee(ris, staff)
    staff.do(TECHNOLOGIST, "images_progress", exam, received=100)
    staff.start_reading(SENIOR, exam)
    staff.sign(SENIOR, exam, NORMAL)
    for images in (200, 300):
        staff.do(TECHNOLOGIST, "images_progress", exam, received=images)
    ris.wait_for(exam, "IMAGES_NON_LUES")
    page.become(SENIOR)
    page.press(exam, "Mon compte rendu vaut pour ces images")
    page.type("Motif", "Sans changement\n")
    page.lacks("[data-region=late-images]")
    assert "images_after_report" not in staff.tasks(exam)
