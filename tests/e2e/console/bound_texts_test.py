"""A text reaches only the patient and the side that it was written for: the console and the C++ Reader."""
import contextlib
from collections.abc import Callable, Iterator

import pytest

from federation import wait_until
from federation.board import Refused
from federation.desk import Desk
from support.hl7.documents import pages_of
from support.nodes import Nodes
from support.reading.kit import RESIDENT, SENIOR, Workstations, add_readers
from support.reading.rig import Program
from support.ris import Ris
from support.staff import DUTY_HEAD, REQUESTER, TECHNOLOGIST, TIMEOUT, Staff
from support.terminal import OpenConsole, enter, read

pytestmark = [pytest.mark.waits, pytest.mark.federation("lyon", relax_any="1 s")]
LEFT, RIGHT, BLEED = "Fracture du rocher gauche.", "Fracture du rocher droit.", "Collection de 12 mm."
OpenProgram, Scan = Callable[..., Desk], Callable[[], str]


@pytest.fixture
def new_federation(new_federation: Nodes) -> Nodes:
    add_readers(new_federation)
    return new_federation


@pytest.fixture
def program(federation: Nodes) -> Iterator[OpenProgram]:
    """A reader's console on a pipe."""
    with contextlib.ExitStack() as stack:
        def start(person: int = SENIOR, *flags: str) -> Desk:
            desk = Desk(federation, "read", "--person", str(person), "--accept-at-once", *flags)
            stack.callback(desk.end)
            return desk

        yield start


@pytest.fixture
def workstations(federation: Nodes, staff: Staff) -> Iterator[Workstations]:
    with Workstations(federation, staff.board.port) as made:
        yield made


@pytest.fixture
def scanned(ris: Ris, staff: Staff) -> Scan:
    def order() -> str:
        exam: str = ris.order("TDM du rocher gauche", "Chute dans un escalier")
        staff.regulate(exam, "CRANE-TDM v2", "p2")
        ris.complete_scan(exam)
        return exam
    return order


def versions(staff: Staff, exam: str) -> list[str]:
    return [row["text"] for row in staff.exam(exam)["reports"] if row["version"]]


def reading(desk: Desk, exam: str) -> Desk:
    desk.hears("reading", TIMEOUT, exam=exam)
    return desk


def holding(workstations: Workstations) -> Program:
    probe = workstations.start("cpp", SENIOR)
    assert probe.call("loop").startswith("offer")
    probe.answers("accept")
    return probe


def take_away(staff: Staff, exam: str) -> None:
    staff.do(DUTY_HEAD, "take_duty")
    staff.do(DUTY_HEAD, "take_over", exam, reason="Trop long")


def change_side(ris: Ris, staff: Staff, exam: str) -> None:
    ris.change(exam, procedure="TDM du rocher droit")
    assert staff.exam(exam)["side"] == "right"


def test_http_signs_the_other_side_only_with_its_read_back(scanned: Scan, staff: Staff, ris: Ris) -> None:
    exam = scanned()
    staff.start_reading(SENIOR, exam)
    other, back = (staff.api(SENIOR).ask(f"exams/{exam}/read-back", {"text": text}) for text in (LEFT, RIGHT))
    for fields in ({}, {"side_open": False}, {"confirmed": other["confirmed"]}):
        with pytest.raises(Refused, match="side_unconfirmed|opposite|opposé"):
            staff.sign(SENIOR, exam, RIGHT, **fields)
    staff.sign(SENIOR, exam, RIGHT, **{key: back[key] for key in ("confirmed", "seen") if key in back})
    ris.wait_for(exam, RIGHT)
    assert "unconfirmed_side" not in staff.tasks(exam)


def test_the_pdf_says_what_its_text_does_not_cover(scanned: Scan, staff: Staff, ris: Ris) -> None:
    def printed() -> str:
        address = f"{staff.board.address}/api/v1/exams/{exam}/report.pdf"
        with staff.api(SENIOR).opener.open(address, timeout=TIMEOUT) as reply:
            return " ".join(pages_of(reply.read()))

    exam = scanned()
    staff.do(TECHNOLOGIST, "images_progress", exam, received=40)
    staff.start_reading(SENIOR, exam)
    staff.sign(SENIOR, exam, BLEED)
    assert BLEED in printed() and "IMAGES NON LUES" not in printed()
    staff.do(TECHNOLOGIST, "images_progress", exam, received=400)
    wait_until("the notice about images", lambda: "IMAGES NON LUES" in printed())
    change_side(ris, staff, exam)
    assert BLEED not in printed()


def test_a_pipe_confirms_the_side_for_one_text(scanned: Scan, program: OpenProgram, staff: Staff) -> None:
    exam = scanned()
    reader = reading(program(), exam)
    reader.type(f"preliminaire {RIGHT}")
    reader.hears("refused", what="preliminary", why="side_unconfirmed")
    reader.type(f"confirmer-cote {exam}")
    reader.hears("preliminary", exam=exam)
    reader.type(f"signer {RIGHT} Otorragie.")
    reader.hears("refused", what="sign", why="side_unconfirmed")
    assert versions(staff, exam) == []
    reader.type(f"confirmer-cote {exam}")
    reader.hears("signed", exam=exam, code="ok")
    assert versions(staff, exam) == [f"{RIGHT} Otorragie."]
    assert "unconfirmed_side" not in staff.tasks(exam)


def test_a_terminal_confirms_the_side_in_its_read_back(scanned: Scan, console: OpenConsole,
                                                       staff: Staff) -> None:
    exam = scanned()
    reader = read(console(SENIOR, "read"), exam)
    enter(reader, f"signer {RIGHT}", "termine | ")
    enter(reader, ".", "confirmer / non")
    enter(reader, "confirmer", "compte rendu signé")
    assert "unconfirmed_side" not in staff.tasks(exam)


def test_a_text_piped_during_an_outage_is_sent_with_a_task(scanned: Scan, program: OpenProgram, staff: Staff,
                                                           federation: Nodes, ris: Ris) -> None:
    exam = scanned()
    reader = reading(program(), exam)
    federation.stop("lyon")
    reader.hears("disconnected", TIMEOUT)
    reader.type(f"signer {RIGHT}")
    reader.hears("warning", warning="opposite_side")
    federation.start("lyon")
    ris.wait_for(exam, RIGHT)
    reader.hears("task", TIMEOUT, exam=exam, task="unconfirmed_side")


@pytest.mark.short
def test_a_piped_text_never_reaches_the_next_patient(scanned: Scan, program: OpenProgram,
                                                     staff: Staff) -> None:
    first = scanned()
    reader = reading(program(), first)
    second = scanned()
    take_away(staff, first)
    reading(reader, second)
    lines = [f"signer {BLEED}", f"critique HSD {BLEED}", f"preliminaire {BLEED}",
             f"signer\n{BLEED}\npause\n."]
    reader.type(f"accepter {second}\n" + "\n".join(lines))
    wait_until("four refusals", lambda: sum(row.get("why") == "exam_not_named" for row in reader.said) == 4)
    assert staff.exam(second)["reports"] == [] and not reader.seen("mode")
    reader.type(f"signer --examen {second} {LEFT}")
    reader.hears("signed", exam=second, code="ok")
    assert versions(staff, second) == [LEFT]


def test_a_piped_text_misses_no_change_that_a_colleague_acknowledged(scanned: Scan, program: OpenProgram,
                                                                     staff: Staff, ris: Ris) -> None:
    exam = scanned()
    reader = reading(program(), exam)
    take_away(staff, exam)
    staff.start_reading(RESIDENT, exam)
    ris.change(exam, patient="P-OTHER", name="AUTRE^Paul")
    staff.acknowledge_change(RESIDENT, exam)
    staff.do(RESIDENT, "release", exam, reason="conflict")
    staff.do(DUTY_HEAD, "direct", exam, reader=str(SENIOR), reason="Seul disponible")
    wait_until("the exam's return", lambda: sum(row["op"] == "reading" for row in reader.said) == 2)
    reader.type(f"signer {BLEED}")
    reader.hears("refused", why="exam_not_named")
    reader.type(f"signer --examen {exam} {LEFT}")
    reader.hears("signed", exam=exam, code="ok")


def test_a_late_text_frees_the_pipe_again(scanned: Scan, program: OpenProgram, staff: Staff) -> None:
    first = scanned()
    reader = reading(program(), first)
    second = scanned()
    take_away(staff, first)
    reading(reader, second).type(f"signer --examen {first} {BLEED}\nsigner {LEFT}")
    reader.hears("signed", exam=second, code="ok")
    assert [row["text"] for row in staff.exam(first)["reports"]] == [BLEED]
    assert versions(staff, second) == [LEFT]


def test_a_pipe_that_gives_an_exam_up_names_nothing(scanned: Scan, program: OpenProgram) -> None:
    first = scanned()
    reader = reading(program(), first)
    second = scanned()
    reader.type("renoncer conflit")
    reading(reader, second).type(f"signer {LEFT}")
    reader.hears("signed", exam=second, code="ok")


def test_a_pipe_acknowledges_a_change_before_it_signs(scanned: Scan, program: OpenProgram, staff: Staff,
                                                      ris: Ris) -> None:
    exam = scanned()
    reader = reading(program(), exam)
    change_side(ris, staff, exam)
    reader.hears("changed", side="right")
    reader.type(f"signer {BLEED}")
    reader.hears("refused", why="request_changed")
    reader.type(f"vu\nsigner {BLEED}")
    reader.hears("signed", exam=exam, code="ok")


def test_a_suspended_report_is_shown_before_it_is_confirmed(scanned: Scan, console: OpenConsole, staff: Staff,
                                                            ris: Ris) -> None:
    exam = scanned()
    reader, requester = read(console(SENIOR, "read"), exam), console(REQUESTER, "hospital")
    enter(reader, f"signer {LEFT}", "termine | ")
    enter(reader, ".", "oui / non")
    enter(reader, "oui", "compte rendu signé")
    ris.wait_for(exam, LEFT)
    change_side(ris, staff, exam)
    reader.sees(f"valider {exam}", reader.sees("COMPTE RENDU SUSPENDU"))
    requester.sees("COMPTE RENDU SUSPENDU")
    enter(reader, f"valider {exam}", "répétez la commande")
    assert "rédigé pour TDM du rocher gauche" in reader.shown
    assert "ne citent que l'autre côté" in reader.shown
    assert staff.exam(exam)["outdated_report"]
    enter(reader, f"valider {exam}", f"{exam} : compte rendu confirmé")
    requester.sees("compte rendu confirmé")
    assert not staff.exam(exam).get("outdated_report")


def test_confirming_a_report_asks_about_the_other_side(scanned: Scan, console: OpenConsole, staff: Staff,
                                                       ris: Ris) -> None:
    exam = scanned()
    reader = read(console(SENIOR, "read"), exam)
    enter(reader, f"signer {LEFT}", "termine | ")
    enter(reader, ".", "oui / non")
    enter(reader, "oui", "compte rendu signé")
    change_side(ris, staff, exam)
    enter(reader, f"voir {exam}", "rédigé pour TDM du rocher gauche")
    enter(reader, f"valider {exam}", "ne cite que le côté opposé")
    assert staff.exam(exam)["outdated_report"]
    enter(reader, f"valider {exam}", f"{exam} : compte rendu confirmé")


def test_automatic_readers_countersign_and_confirm(scanned: Scan, program: OpenProgram, staff: Staff,
                                                   ris: Ris) -> None:
    exam = scanned()
    reading(program(RESIDENT), exam).type(f"signer {BLEED}")
    program(SENIOR, "--auto", "--read-seconds", "0", "--seconds", str(TIMEOUT))
    wait_until("the countersignature", lambda: versions(staff, exam) == [BLEED], TIMEOUT)
    change_side(ris, staff, exam)
    wait_until("the confirmation",
               lambda: "ReportConfirmed" in [row["event"] for row in staff.exam(exam)["timeline"]], TIMEOUT)


def test_the_library_needs_the_read_back_of_that_text(scanned: Scan, workstations: Workstations,
                                                      staff: Staff) -> None:
    exam = scanned()
    probe = holding(workstations)
    probe.answers("sign " + RIGHT, "refused")
    assert "opposite_side" in probe.call("read_back " + RIGHT)
    probe.answers(f"sign {RIGHT} Otorragie.", "refused")
    probe.answers("preliminary " + RIGHT)
    probe.answers("sign " + RIGHT)
    assert "unconfirmed_side" not in staff.tasks(exam)


@pytest.mark.parametrize("gap", ["closed", "late"])
def test_the_library_sends_a_queued_text_with_a_task(gap: str, scanned: Scan, workstations: Workstations,
                                                     staff: Staff) -> None:
    exam = scanned()
    probe = holding(workstations)
    probe.answers("timeout 200")
    with workstations.relays["cpp"].gap(gap):
        probe.answers("sign " + RIGHT, "queued")
    probe.answers("event TextSent")
    assert versions(staff, exam) == [RIGHT]
    assert "unconfirmed_side" in staff.tasks(exam)


def test_the_example_asks_about_an_outdated_report(scanned: Scan, workstations: Workstations, staff: Staff,
                                                   ris: Ris) -> None:
    exam = scanned()
    example = workstations.start("cpp", SENIOR, "example")
    example.exam = exam
    example.signs(BLEED)
    change_side(ris, staff, exam)
    example.prints(f"REPORT SUSPENDED.*Type `confirm {exam}`")
    example.type(f"confirm {exam}\nsign {exam}")
    example.prints(r"Confirmed\.")
    ris.change(exam, procedure="TDM du rocher gauche")
    example.prints(f"Type `confirm {exam}`")
    example.type(f"correct {exam}\n{LEFT}\nend {exam}\nsign {exam}")
    ris.wait_for(exam, LEFT)
    assert versions(staff, exam)[-1] == LEFT
