"""Laboratory results, from the hospital's feed to the regulator's screen."""
import pytest

from support.staff import REGULATOR

pytestmark = pytest.mark.represented_by("e2e/alarms")


def test_results_stop_nobody_until_they_bear_on_the_protocol(ris, staff, board, browser):
    exam = ris.order("IRM du rachis", "Paraplégie", modality="MR")
    browser.open(board.link(REGULATOR))
    browser.reads(exam)
    staff.regulate(exam, "RACHIS-IRM v2")
    ris.send_lab_result(exam, "DFG", 28, "mL/min", "L")
    ris.send_lab_result(exam, "Kaliémie", 6.8, "mmol/L", "HH")
    browser.reads("résultat de biologie critique")
    assert not staff.tasks(exam) and "unacked_change" not in staff.exam(exam)["flags"]

    staff.do(REGULATOR, "revise_protocol", exam, protocol="RACHIS-IRM v2", reason="Fièvre",
             instructions="Ajouter un T1 avec gadolinium")
    assert "review_change" in staff.tasks(exam)
    assert "28 mL/min" in str(staff.exam(exam)["order"]["stop"])
