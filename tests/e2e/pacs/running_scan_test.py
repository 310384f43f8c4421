"""A pause in the images between the RIS's "started" and "done", from HL7 and the PACS to the reader."""
import pytest

from federation.desk import Desk
from support.board.reader_screen import Window
from support.pacs.mock_qido import MockQido, Study
from support.pacs.rig import FAST, TIMEOUT, Service, order_message, wait
from support.staff import DUTY_HEAD, NEURO_READER, Staff

pytestmark = pytest.mark.represented_by("e2e/pacs_qido")


def test_only_an_urgent_exam_is_read_during_its_scan_and_its_reader_is_warned(request):
    service, pacs = Service("lyon"), MockQido(None)
    request.addfinalizer(service.end)
    request.addfinalizer(pacs.end)
    service.begin()
    service.gateway(pacs.url, **FAST)
    staff = Staff(service.start_board(people=service.people()))
    request.addfinalizer(staff.close)

    def pause_then_make_urgent(number):
        for status in ("", "IP"):
            exam = service.send(order_message(number, number, number, status=status))
        pacs.studies.append(Study(f"2.25.{number}", number, number))
        paused = service.wait_for(exam, "a pause", lambda one: one["protocol"] and any(
            study["state"] == "quiet" for study in one["linked_studies"]))
        assert (paused["urgency"], paused["state"]) == ("p2", "ACQUIRING")
        staff.do(DUTY_HEAD, "set_urgency", exam, urgency="p1", reason="aggravation")
        return exam

    exam = pause_then_make_urgent("111")
    staff.start_reading(NEURO_READER, exam)
    assert "in_progress" in staff.screen(NEURO_READER, "reader").wait_for("ReadOffered")["card"]["flags"]
    with Window() as page:
        page.open(staff.board.link(NEURO_READER))
        page.reads_in("reading", "ACQUISITION EN COURS")
        page.write("report", "Pas de saignement.")
        page.press("Relire et signer")
        page.reads_in("read-back", "il peut manquer des séries")
        assert not page.is_enabled("Signer et envoyer")
        service.send(order_message("111", "111", "111", status="CM"))
        page.press("Signer et envoyer")
        wait("the signature", lambda: staff.exam(exam)["reports"])

    exam = pause_then_make_urgent("555")
    console = Desk(service, "read", "--person", "104")
    request.addfinalizer(console.end)
    assert console.hears("offered", TIMEOUT, exam=exam)["flags"] == ["in_progress"]
    console.type("accepter")
    console.hears("reading", TIMEOUT, exam=exam)
    console.type("signer Pas de saignement.")
    console.hears("warning", TIMEOUT, warning="in_progress")
