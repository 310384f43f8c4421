"""Ordinary stories of a night, with default settings, from the hospital's order to its report."""
from datetime import timedelta

import pytest

from support.staff import DUTY_HEAD, NEURO_READER, REQUESTER, TECHNOLOGIST


def report_a_stroke(ris, staff):
    exam = ris.order("TDM alerte AVC", "Hémiplégie depuis une heure")
    staff.regulate(exam, "AVC-TDM v3", "p0")
    ris.complete_scan(exam)
    staff.start_reading(NEURO_READER, exam)
    staff.sign(NEURO_READER, exam, "Thrombose du tronc basilaire.", critical="AVC")
    assert "tronc basilaire" in ris.wait_for(exam, "RESULTAT_CRITIQUE")
    return exam


@pytest.mark.short
def test_an_unacknowledged_critical_result_is_overdue_after_15_minutes(ris, staff, clock):
    exam = report_a_stroke(ris, staff)
    clock.advance(minutes=13)
    assert not staff.tasks(exam)["critical_result"]["overdue"]
    clock.advance(minutes=2)
    assert staff.tasks(exam)["critical_result"]["overdue"]


def test_a_scan_that_nobody_starts_or_asks_about_reaches_the_duty_head(ris, staff, clock):
    screen = staff.screen(DUTY_HEAD, "duty_head")
    staff.do(DUTY_HEAD, "take_duty", role="duty_head")
    exam = ris.order("TDM crâne", "Chute")
    staff.regulate(exam, "CRANE-TDM v2")
    clock.advance(minutes=100, step=timedelta(minutes=10))  # a task after 90 minutes, overdue after 10 more
    assert staff.tasks(exam)["find_patient"]["overdue"]
    screen.wait_for("TaskOverdue", exam=exam)


def test_an_acknowledged_critical_result_stays_quiet(ris, staff, clock):
    exam = report_a_stroke(ris, staff)
    staff.do(REQUESTER, "ack_critical", exam)
    clock.advance(hours=1, step=timedelta(minutes=15))
    assert not staff.tasks(exam)


def test_kidney_failure_after_an_injected_protocol_goes_to_the_regulator(ris, staff):
    exam = ris.order("TDM abdomen avec injection", "Douleur abdominale")
    staff.regulate(exam, "ABDO-TDM v3")
    ris.send_lab_result(exam, "Créatinine", 380, "µmol/L", "HH")
    assert "review_change" in staff.tasks(exam)


def test_the_technologist_acknowledges_a_changed_order(ris, staff):
    exam = ris.order("TDM crâne", "Chute")
    staff.regulate(exam, "CRANE-TDM v2")
    ris.change(exam, procedure="TDM rachis cervical")
    assert "unacked_change" in staff.exam(exam)["flags"]
    staff.acknowledge_change(TECHNOLOGIST, exam)
    assert "unacked_change" not in staff.exam(exam)["flags"]
