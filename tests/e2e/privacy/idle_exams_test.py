"""Exams that were forgotten count in one ticket until they are settled. A critical result keeps paging."""
import json
from datetime import timedelta

import pytest

from federation import wait_until
from support.clock import Clock
from support.nodes import Nodes
from support.ris import Ris
from support.staff import NEURO_READER, REGULATOR, TIMEOUT, Staff


@pytest.mark.short
@pytest.mark.federation(keep_closed=8)
def test_forgotten_exams_are_one_ticket_until_settled(federation: Nodes, ris: Ris, staff: Staff,
                                                      clock: Clock) -> None:
    def clinical_problems() -> dict[str, str]:
        problems = json.loads(federation.vigie("--json", "status"))["problems"]
        return {one["kind"]: one["what"] for one in problems if one["kind"].endswith(("_waits", "_idle"))}

    def listed(name: str) -> set[str]:
        return {row["exam"] for row in json.loads(federation.vigie("--json", "exams", name))["exams"]}

    critical = ris.order("TDM alerte AVC", "Hémiplégie depuis une heure")
    staff.regulate(critical, "AVC-TDM v3", "p0")
    ris.complete_scan(critical)
    staff.start_reading(NEURO_READER, critical)
    staff.sign(NEURO_READER, critical, "Thrombose du tronc basilaire.", critical="AVC")
    wait_until("the delivery", lambda: staff.exam(critical)["state"] == "DELIVERED", TIMEOUT)
    abandoned = ris.order("TDM alerte AVC", "Aphasie")
    staff.regulate(abandoned, "AVC-TDM v3", "p0")
    clock.advance(days=9, step=timedelta(days=1))

    found = clinical_problems()
    assert set(found) == {"critical_waits", "exams_idle"}
    assert found["exams_idle"] == "idle exams: 1; urgent or critical: 1; all exams beyond retention: 2"
    assert (listed("idle"), listed("due")) == ({abandoned}, {critical})
    assert "KEPT BEYOND the retention period: 2" in federation.vigie("patient", "status", "--wait", "40")
    wait_until("the gauge", lambda: any(
        line.startswith("vigie_exams_idle") and line.endswith(" 1")
        for line in federation.http("lyon", "/metrics").splitlines()), TIMEOUT)

    staff.do(REGULATOR, "cancel", abandoned, reason="non réalisé")
    for task in staff.tasks(critical):
        staff.do(REGULATOR, "close_task", critical, task=task, reason="médecin joint")
    wait_until("the exam to close", lambda: critical not in listed("DELIVERED"), TIMEOUT)
    assert (clinical_problems(), listed("idle")) == ({}, set())
