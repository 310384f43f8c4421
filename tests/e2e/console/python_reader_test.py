"""The Python library binds each text to its read-back and to its order."""
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
import vigie
from vigie.board import Board
from vigie.outbox import WARNING_SECONDS

from federation.board import BoardServer
from support.knees import LEFT, RIGHT, change_to_right_knee, scanned_left_knee
from support.nodes import Nodes
from support.programs import ROOT
from support.reading.kit import RESIDENT, SENIOR, Workstations, add_readers
from support.reading.rig import TIMEOUT, Program, until
from support.ris import Ris
from support.staff import Staff

pytestmark = [pytest.mark.represented_by("e2e/reader_library"),
              pytest.mark.federation("lyon", relax_any="1 s")]

SHORTEST_CLIENT = """
import os, vigie
with vigie.Reader(os.environ["VIGIE_BOARDS"], os.environ["VIGIE_TOKEN"]) as reader:
    for exam in reader:
        exam.accept()
        print(exam.request, flush=True)
        print(exam.sign(input()), flush=True)
"""


@pytest.fixture
def new_federation(new_federation: Nodes) -> Nodes:
    add_readers(new_federation)
    return new_federation


@pytest.fixture
def workstations(federation: Nodes, board: BoardServer) -> Iterator[Workstations]:
    with Workstations(federation, board.port) as made:
        yield made
        for program in made.programs:
            print(program.log.read_text("utf-8"), "---")


def url_of(workstations: Workstations) -> str:
    return f"http://127.0.0.1:{workstations.relays['python'].port}"


def log_in(workstations: Workstations, person: int = SENIOR) -> vigie.Reader:
    folder = Path(workstations.nodes.path("state"), "vigie")
    return workstations.enter_context(
        vigie.Reader(url_of(workstations), workstations.token(person), state_folder=folder))


def accepted(reader: vigie.Reader) -> vigie.Assignment:
    exam = reader.next_exam(TIMEOUT)
    assert exam
    exam.accept()
    return exam


def wait_for_event(reader: vigie.Reader, kind: str) -> None:
    assert any(event["kind"] == kind for event in iter(lambda: reader.next_event(TIMEOUT), None))


def start_shortest_client(workstations: Workstations) -> Program:
    nodes = workstations.nodes
    program = Program([sys.executable, "-B", "-c", SHORTEST_CLIENT],
                      {"PYTHONPATH": str(ROOT / "nodes/client/python"), "XDG_STATE_HOME": nodes.path("state"),
                       "VIGIE_BOARDS": url_of(workstations), "VIGIE_TOKEN": workstations.token(SENIOR)},
                      Path(nodes.path("shortest-client")))
    workstations.programs.append(program)
    workstations.callback(program.kill)
    return program


def sent_texts(staff: Staff, exam: str) -> list[str]:
    return [row["text"] for row in staff.exam(exam)["reports"] if row["kind"] != "late"]


def test_a_board_before_0_4_0_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    replies: dict[str, object] = {"me": (200, {"roles": ["reader"]})}
    monkeypatch.setattr(Board, "call", lambda self, method, path: replies[path])
    board = Board("http://localhost", "token", None)
    for state in ((200, {"mode": "off", "is_submitted": False}), (503, {"code": "no_leader"}), (502, {})):
        replies["reader"] = state
        board.identify()
    for state in ((200, {"mode": "off"}), (404, {"code": "not_found"})):
        replies["reader"] = state
        with pytest.raises(vigie.Refused, match="before 0.4.0"):
            board.identify()


def test_the_shortest_client_is_stopped_by_the_other_side(workstations: Workstations, ris: Ris,
                                                          staff: Staff) -> None:
    number = scanned_left_knee(ris, staff)
    client = start_shortest_client(workstations)
    client.type(RIGHT)
    client.prints("SideUnconfirmed: your text names only the side opposite")
    client.exits(1)
    assert (staff.exam(number)["state"], sent_texts(staff, number)) == ("READING", [])
    exam = accepted(log_in(workstations))
    assert (exam.request.exam, exam.unsent_text) == (number, RIGHT)


def test_the_shortest_client_says_to_phone_while_it_blocks(workstations: Workstations, ris: Ris,
                                                           staff: Staff) -> None:
    number = scanned_left_knee(ris, staff)
    client = start_shortest_client(workstations)
    client.prints("side left")
    with workstations.relays["python"].gap("closed"):
        client.type(RIGHT)
        client.prints("only on this workstation; phone the hospital")
    client.prints(r"Signed\.")
    ris.wait_for(number, RIGHT)
    assert "unconfirmed_side" in staff.tasks(number)


def test_a_read_back_confirms_only_its_own_text(workstations: Workstations, ris: Ris, staff: Staff) -> None:
    number, reader = scanned_left_knee(ris, staff), log_in(workstations)
    exam = accepted(reader)
    for other in (LEFT, RIGHT + " Sans déplacement."):
        for send in (exam.send_preliminary, exam.sign):
            with pytest.raises(vigie.SideUnconfirmed):
                send(RIGHT, confirmed=exam.read_back(other))
    assert exam.is_open and sent_texts(staff, number) == []
    back = exam.read_back(RIGHT)
    assert "opposite_side" in back.questions
    assert exam.send_preliminary(RIGHT, confirmed=back).status == "sent"
    assert exam.sign(RIGHT, confirmed=back).status == "sent"

    addendum, shown = "Épanchement du genou droit.", reader.details(number)
    with pytest.raises(vigie.SideUnconfirmed):
        reader.revise(shown, "addendum", addendum, confirmed=back)
    reader.revise(shown, "addendum", addendum, confirmed=reader.read_back(number, addendum))
    ris.wait_for(number, "panchement")
    assert "unconfirmed_side" not in staff.tasks(number)


def test_a_short_timeout_does_not_skip_the_read_back(workstations: Workstations, ris: Ris,
                                                     staff: Staff) -> None:
    number, reader = scanned_left_knee(ris, staff), log_in(workstations)
    exam = accepted(reader)
    assert exam.sign(RIGHT, timeout=0).status == "queued"
    wait_for_event(reader, "TextRefused")
    assert (sent_texts(staff, number), accepted(reader).unsent_text) == ([], RIGHT)


def test_a_text_that_is_refused_after_its_author_may_have_left_is_sent(workstations: Workstations, ris: Ris,
                                                                       staff: Staff) -> None:
    number, reader = scanned_left_knee(ris, staff), log_in(workstations)
    exam = accepted(reader)
    with workstations.relays["python"].gap("late"):
        assert exam.sign(RIGHT, timeout=WARNING_SECONDS + 0.5).status == "queued"
    ris.wait_for(number, RIGHT)
    assert "unconfirmed_side" in staff.tasks(number)


def test_a_text_from_before_a_restart_is_sent_and_questioned(workstations: Workstations, ris: Ris,
                                                             staff: Staff) -> None:
    number, reader = scanned_left_knee(ris, staff), log_in(workstations)
    exam = accepted(reader)
    with workstations.relays["python"].gap("closed"):
        back = exam.read_back(RIGHT, timeout=0.2)
        assert list(back.questions) == ["not_checked"]
        assert exam.sign(RIGHT, confirmed=back, timeout=0.2).status == "queued"
        reader.close()
    log_in(workstations)
    ris.wait_for(number, RIGHT)
    assert "unconfirmed_side" in staff.tasks(number)


def test_only_an_approval_makes_a_residents_text_final(workstations: Workstations, ris: Ris,
                                                       staff: Staff) -> None:
    number, resident = scanned_left_knee(ris, staff), log_in(workstations, RESIDENT)
    with pytest.raises(vigie.AwaitsReview):
        accepted(resident).sign(LEFT)
    senior = log_in(workstations)
    accepted(senior).sign("D'accord.")
    with pytest.raises(vigie.AwaitsReview):
        accepted(resident).sign(LEFT)
    review = accepted(senior)
    draft = review.details().draft
    assert draft and staff.exam(number)["state"] == "PRELIMINARY"
    assert review.approve(draft).status == "sent"
    until("the delivery", lambda: staff.exam(number)["state"] == "DELIVERED")
    with pytest.raises(vigie.Refused) as refusal:
        resident.revise(resident.details(number), "withdrawal", "Autre patient.")
    assert refusal.value.why == "withdrawal_needs_senior"


def test_an_outdated_report_is_confirmed_for_the_order_that_was_shown(workstations: Workstations, ris: Ris,
                                                                      staff: Staff) -> None:
    number, reader = scanned_left_knee(ris, staff), log_in(workstations)
    accepted(reader).sign("Pas de fracture.")
    before = reader.details(number)
    assert (before.outdated, reader.outdated_reports()) == ((), [])
    change_to_right_knee(ris, number)
    wait_for_event(reader, "ReportOutdated")
    shown, = reader.outdated_reports()
    outdated, = shown.outdated
    assert outdated.text == "Pas de fracture." and outdated.written_for.endswith("left")
    assert "side" in outdated.changes
    with pytest.raises(vigie.Refused):
        reader.confirm_report(before)
    reader.confirm_report(shown)
    assert reader.outdated_reports() == []
    until("the report for the right knee", lambda: "Pas de fracture." in ris.received(number)[-1]
          and "genou droit" in ris.received(number)[-1])


def test_the_example_asks_about_an_outdated_report_also_after_a_restart(workstations: Workstations, ris: Ris,
                                                                        staff: Staff) -> None:
    number = scanned_left_knee(ris, staff)
    example = workstations.start("python", SENIOR, "example")
    example.exam = number
    example.signs(LEFT)
    change_to_right_knee(ris, number)
    question = f"NOT SENT, written by.*{LEFT}.*Type `confirm {number}`"
    example.prints(question)
    example.type(f"confirm {number}")
    example.prints("CONFIRM: the request is for the RIGHT SIDE")
    example.type(f"discard {number}")
    example.prints(question)
    example.kill()
    example = workstations.start("python", SENIOR, "example")
    example.prints(question)
    example.type(f"Ligne en trop.\ncorrect {number}\n{RIGHT}\nend {number}\nsign {number}")
    example.prints(r"Signed\.")
    ris.wait_for(number, RIGHT)
    assert sent_texts(staff, number) == [LEFT, RIGHT]
