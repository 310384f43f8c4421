"""A program omits `revision`, `seen` or `through`, while news arrives that it has not seen (T76)."""
import pytest
from federation.board import Refused
from support.ris import Ris
from support.staff import CHEST_READER, REGULATOR, REQUESTER, TECHNOLOGIST, Staff


def refusal(staff: Staff, person: int, command: str, exam: str, **fields: object) -> str:
    with pytest.raises(Refused) as refused:
        staff.do(person, command, exam, **fields)
    return str(refused.value.body["why"])


def injected_scan(ris: Ris, staff: Staff) -> str:
    exam = ris.order("TDM abdomen avec injection", "Fièvre")
    staff.regulate(exam, "ABDO-TDM v3")
    return str(exam)


@pytest.mark.short
def test_only_a_lone_hazard_is_settled_without_a_revision(ris: Ris, staff: Staff) -> None:
    lone, followed = injected_scan(ris, staff), injected_scan(ris, staff)
    for exam in (lone, followed):
        ris.send_lab_result(exam, "DFG", 22, "mL/min", "L")
    ris.change(followed, "AL1|1|DA|^Produit de contraste iodé|SV")
    review = {"task": "review_change", "reason": "Hydratation"}
    order = {key: staff.exam(lone)[key] for key in ("modality", "side", "procedure")}

    staff.do(REGULATOR, "close_task", lone, **review)
    staff.do(TECHNOLOGIST, "ack_change", lone, **order)
    staff.do(TECHNOLOGIST, "acquisition_started", lone)

    for _ in range(2):
        assert refusal(staff, REGULATOR, "close_task", followed, **review) == "revision_needed"
        assert refusal(staff, TECHNOLOGIST, "ack_change", followed, **order) == "revision_needed"
    assert refusal(staff, TECHNOLOGIST, "acquisition_started", followed) == "change_unacked"
    shown = staff.api(TECHNOLOGIST).ask(f"exams/{followed}?role=technologist")
    assert "ack_change" in {one["name"] for one in shown["actions"]}
    staff.acknowledge_change(TECHNOLOGIST, followed)


def test_a_withdrawn_injection_needs_its_own_confirmation(ris: Ris, staff: Staff) -> None:
    exam = injected_scan(ris, staff)
    staff.do(REGULATOR, "post_message", exam, to="technologist", text="Patient à jeun ?", message=7)
    staff.do(REGULATOR, "revise_protocol", exam, protocol="COLIQUE-TDM v1", reason="Rein unique")
    for _ in range(2):
        assert staff.do(TECHNOLOGIST, "ack_instructions", exam)["why"] == "newer_item"
        assert "call_technologist" in staff.tasks(exam)
    staff.do(TECHNOLOGIST, "ack_instructions", exam, through=staff.exam(exam)["to_hospital"][-1]["number"])
    assert "call_technologist" not in staff.tasks(exam)


def test_a_finding_that_is_added_during_a_call_needs_another_call(clock, ris: Ris, staff: Staff) -> None:
    exam = ris.order("Angio-TDM thorax", "Douleur thoracique")
    staff.regulate(exam, "EP-TDM v2", "p0")
    ris.complete_scan(exam)
    staff.start_reading(CHEST_READER, exam)
    staff.sign(CHEST_READER, exam, "Pneumothorax compressif.", critical="PNO")
    staff.do(CHEST_READER, "revise_report", exam, kind="addendum", text="Hémopéricarde.",
             critical="TAMPONNADE")
    clock.advance(minutes=3)
    call = {"to": "réanimateur", "text": "Pneumothorax"}
    for _ in range(2):
        assert staff.do(REGULATOR, "tell_result", exam, **call)["why"] == "newer_result"
        assert staff.do(REQUESTER, "ack_critical", exam)["why"] == "newer_result"
    assert staff.exam(exam)["critical"] == "TAMPONNADE"
    staff.do(REGULATOR, "tell_result", exam, seen=staff.exam(exam)["result_index"], **call)
    assert "critical_result" not in staff.tasks(exam)
