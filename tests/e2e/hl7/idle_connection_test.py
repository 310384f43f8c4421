"""The node hangs up on a hospital's listener when no message is unanswered."""
import pytest

from federation import wait_until
from hospitals import messages, mllp
from support.ris import TIMEOUT, Ris
from support.staff import NEURO_READER

pytestmark = [pytest.mark.waits, pytest.mark.represented_by("e2e/hl7_filing")]


def sign_report(ris, staff):
    exam = ris.order("TDM crâne", "Chute")
    staff.regulate(exam, "CRANE-TDM v2", "p2")
    ris.complete_scan(exam)
    staff.start_reading(NEURO_READER, exam)
    staff.sign(NEURO_READER, exam, "Pas de saignement.")
    return exam


@pytest.mark.federation("lyon", "bordeaux", "marseille")
def test_a_listener_with_one_connection_serves_the_home_centre_after_a_failover(federation, ris, staff):
    ris.is_serial = True
    federation.stop("marseille")
    exam = sign_report(ris, staff)
    wait_until("the delivery", lambda: staff.exam(exam)["state"] == "DELIVERED", TIMEOUT)
    federation.start("marseille")
    wait_until("the home centre's return",
               lambda: any("site_found" in federation.log(site) for site in federation.sites), TIMEOUT)
    staff.do(NEURO_READER, "revise_report", exam, kind="correction", text="Hématome sous-dural.")
    wait_until("the home centre's delivery", lambda: "hospital_acked" in federation.log("marseille"), TIMEOUT)
    mllp.send_to(ris.port, messages.order("LAST"))  # answered once the backlog is empty
    assert [messages.field(one, "OBR", 25) for one in ris.received(exam)] == ["F", "C"]


class LateRejecter(Ris):
    def _serve(self, connection):
        with connection.dup() as still_open:
            super()._serve(connection)
            mllp.send(still_open, messages.acknowledgement(self.messages[-1], "AE", "Patient inconnu"))


def test_a_rejection_after_the_node_has_hung_up_opens_a_task(federation, staff):
    with LateRejecter(federation) as ris:
        exam = sign_report(ris, staff)
        wait_until("the task", lambda: "undelivered" in staff.tasks(exam), TIMEOUT)
    assert "hospital_unreachable" not in federation.log("lyon")
