"""People forget a step, at a hospital where nobody opens the board. All settings are the defaults."""
from datetime import timedelta

import pytest

from federation.board import Refused
from support.staff import CHEST_READER, DUTY_HEAD, NEURO_READER, REGULATOR


def call_to_make(staff, exam, task="call_technologist"):
    call = staff.tasks(exam)[task]
    assert call["phone"]
    return " ".join(item["text"] for item in call["say"])


def pages(staff):
    problems = staff.api(DUTY_HEAD).ask("problems")["problems"]
    return {one["kind"] for one in problems if one["severity"] == "page"}


def stroke(ris, staff):
    exam = ris.order("TDM alerte AVC", "Hémiplégie depuis une heure")
    staff.regulate(exam, "AVC-TDM v3", "p0")
    return exam


def stroke_being_read(ris, staff, reader=NEURO_READER):
    exam = stroke(ris, staff)
    ris.complete_scan(exam)
    staff.start_reading(reader, exam)
    return exam


def injected_ct(ris, staff):
    exam = ris.order("TDM abdomen avec injection", "Douleur abdominale")
    staff.regulate(exam, "ABDO-TDM v3")
    assert not staff.tasks(exam)
    return exam


@pytest.mark.short
def test_a_withdrawn_injection_is_phoned_and_the_scan_is_then_no_incident(ris, staff):
    exam = injected_ct(ris, staff)
    ris.send_lab_result(exam, "Créatinine", 380, "µmol/L", "HH")
    staff.do(REGULATOR, "revise_protocol", exam, protocol="COLIQUE-TDM v1", reason="insuffisance rénale",
             instructions="Pas de produit iodé", revision=staff.exam(exam)["revision"])
    assert "Pas de produit iodé (insuffisance rénale)" in call_to_make(staff, exam)
    staff.do(REGULATOR, "record_call", exam, to="manipulateur")
    ris.complete_scan(exam)
    assert not staff.tasks(exam)
    assert [one["receipt"] for one in staff.exam(exam)["to_hospital"]] == ["phoned"]


def test_a_hold_after_the_protocol_is_phoned_at_once(ris, staff):
    exam = injected_ct(ris, staff)
    staff.do(REGULATOR, "hold", exam, reason="hCG en cours")
    assert call_to_make(staff, exam) == "hCG en cours"


def test_a_request_for_more_images_and_its_protocol_share_one_call(ris, staff):
    exam = stroke_being_read(ris, staff)
    staff.do(NEURO_READER, "want_images", exam, reason="Temps veineux")
    assert call_to_make(staff, exam) == "Temps veineux"
    staff.do(REGULATOR, "revise_protocol", exam, protocol="CEPH-BRUTALE v2", reason="complément")
    assert call_to_make(staff, exam) == "Temps veineux TDM crâne et angio-TDM TSA"
    shown = staff.exam(exam)["to_hospital"][-1]["number"]
    staff.do(NEURO_READER, "record_call", exam, to="manipulateur", through=shown)
    assert not staff.tasks(exam)


def test_a_critical_result_pages_until_its_reader_records_the_call(ris, staff, clock):
    exam = stroke_being_read(ris, staff)
    staff.sign(NEURO_READER, exam, "Thrombose du tronc basilaire.", critical="AVC")
    ris.wait_for(exam, "RESULTAT_CRITIQUE")
    clock.advance(minutes=21, step=timedelta(minutes=7))
    assert pages(staff) == {"critical_waits"}
    staff.do(NEURO_READER, "tell_result", exam, to="neurologue", text="Thrombectomie à discuter")
    assert not staff.tasks(exam) and not pages(staff)
    assert staff.exam(exam)["critical_result"]["told"] == "neurologue"


@pytest.mark.short
def test_a_stroke_whose_reader_is_called_away_sounds_then_pages_unless_deferred(ris, staff, clock):
    exam = stroke_being_read(ris, staff)

    def alert(person, role):
        return staff.api(person).ask(f"exams/{exam}?role={role}")["waits"][0].get("alert")

    assert alert(DUTY_HEAD, "duty_head") is None
    clock.advance(minutes=11)
    assert (alert(DUTY_HEAD, "duty_head"), alert(NEURO_READER, "reader")) == ("chime", "notice")
    assert not pages(staff)
    clock.advance(minutes=17)
    assert pages(staff) == {"reading_waits"}
    with pytest.raises(Refused, match="no wait named lunch"):
        staff.do(NEURO_READER, "defer_wait", exam, wait="lunch", minutes=10, reason="avis en cours")
    staff.do(NEURO_READER, "defer_wait", exam, wait="report", minutes=10, reason="avis en cours")
    assert not pages(staff)


def test_a_stroke_that_is_left_at_any_step_pages_within_30_minutes(ris, staff, clock):
    staff.do(NEURO_READER, "want_images", stroke_being_read(ris, staff), reason="Temps veineux")
    stroke_being_read(ris, staff)
    staff.do(CHEST_READER, "preliminary", stroke_being_read(ris, staff, CHEST_READER), text="Pas de sang.")
    stroke(ris, staff)
    staff.do(REGULATOR, "hold", stroke(ris, staff), reason="Patient instable")
    ris.send(ris.orders[stroke(ris, staff)].message("SC", status="IP"))
    ris.complete_scan(stroke(ris, staff))
    for _ in range(2):
        request = ris.order("TDM alerte AVC", "Aphasie")
        staff.do(REGULATOR, "set_urgency", request, urgency="p0", reason="AVC")
    staff.do(REGULATOR, "claim", request)
    staff.do(REGULATOR, "ask_info", request, question="Heure de début ?")
    clock.advance(minutes=28, step=timedelta(minutes=7))
    groups = staff.api(DUTY_HEAD).ask("incidents")["waits"]
    assert {one["wait"] for one in groups if one["stage"] == "pager"} == {
        "regulator", "answer", "scan", "hold", "images", "reader", "report", "final_report", "more_images",
        "call_technologist"}
    assert pages(staff) == {cause + "_waits" for cause in "request hospital task exam reading call".split()}
