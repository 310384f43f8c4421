"""Collegial reading, the outbox and the examples, through the C++ and the Python Reader."""
import re
from datetime import timedelta

import pytest

from federation.board import Refused
from support.reading.kit import COLLEAGUE, NAMES, RESIDENT, SENIOR, Workstations, add_readers
from support.reading.rig import TIMEOUT, until
from support.staff import DUTY_HEAD, REQUESTER, TECHNOLOGIST

pytestmark = [pytest.mark.represented_by("e2e/reader_library"), pytest.mark.waits,
              pytest.mark.federation("lyon", relax_any="1 s")]
in_both = pytest.mark.parametrize("language", ["cpp", "python"])
NORMAL, BLEED = "Examen normal.", "Hematome sous-dural de 9 mm."
GATEWAY = 601


@pytest.fixture
def new_federation(new_federation):
    add_readers(new_federation)
    return new_federation


@pytest.fixture
def workstations(federation, board):
    with Workstations(federation, board.port) as made:
        yield made
        for program in made.programs:
            print(program.log.read_text("utf-8"), "---")


@pytest.fixture
def scanned(ris, staff):
    def order(procedure="TDM crane", protocol="CRANE-TDM v2", segments=(), **fields):
        exam = ris.order(procedure, "Chute dans un escalier", *segments, **fields)
        staff.regulate(exam, protocol, "p2")
        ris.complete_scan(exam)
        return exam
    return order


def take(probe):
    """The reader is available for one exam only. @return Its details."""
    probe.answers("set_mode free")
    assert probe.call("loop").startswith(("offer", "held"))
    probe.answers("accept")
    probe.answers("set_mode rest")
    return probe.call("details")


def questions(probe, text):
    return dict(one.split("=", 1) for one in probe.call("read_back " + text).split("|") if one)


def versions(staff, exam):
    return [(row["author"], row["text"]) for row in staff.exam(exam)["reports"] if row["version"]]


@in_both
def test_both_regions_of_an_injured_child_reach_the_hospital(language, workstations, scanned, staff, ris):
    exam = scanned("TDM corps entier", "POLYTRAUMA v4", age=14)
    first = workstations.start(language, SENIOR)
    shown = take(first)
    assert exam in shown and "WARNING: CHILD" in shown
    assert re.search(r"born \d{4}-\d\d-\d\d, age 1[34],", shown)
    first.answers("ask_region Prends le ventre")
    second = workstations.start(language, COLLEAGUE)
    assert "Prends le ventre" in take(second)
    second.answers("critical RATE")
    second.answers("sign Fracture de rate.")
    assert "RESULTAT_CRITIQUE" in ris.wait_for(exam, "Fracture de rate")
    assert "Fracture de rate" in first.call("details")
    assert questions(first, "Thorax intact.") == {}
    first.answers("sign Thorax intact.")
    assert "Fracture de rate" in ris.wait_for(exam, "Thorax intact")
    assert len(versions(staff, exam)) == 1
    second.answers("event KeyExpiring")
    assert "expires in less than" in second.call("said")


@in_both
def test_the_senior_countersigns_a_report_and_an_addendum(language, workstations, scanned, staff, ris):
    exam = scanned()
    resident = workstations.start(language, RESIDENT)
    take(resident)
    for _ in range(2):
        resident.answers("sign " + NORMAL, "awaits_review")
    senior = workstations.start(language, SENIOR)
    assert f"To countersign, by {NAMES[RESIDENT]}: {NORMAL}" in take(senior)
    resident.answers("sign Rien de visible.", "awaits_review")
    senior.answers("countersign " + BLEED, "refused")
    assert "Rien de visible." in senior.call("details")
    assert questions(senior, BLEED) == {}
    senior.answers("countersign " + BLEED)
    ris.wait_for(exam, BLEED)
    resident.answers("event ReportValidated")
    assert BLEED in resident.call("details")
    assert workstations.files("unsent") == []

    resident.answers("critical C2")
    resident.answers("addendum Fracture de C2.", "refused")
    assert "critical_result" in staff.tasks(exam)
    assert "CRITICAL (C2): Fracture de C2." in take(senior)
    assert list(questions(senior, "Fracture de C2.")) == ["critical_lost"]
    senior.answers("critical C2")
    assert questions(senior, "Fracture de C2.") == {}
    senior.answers("countersign Fracture de C2.")
    assert "RESULTAT_CRITIQUE" in ris.wait_for(exam, "Fracture de C2.")
    assert versions(staff, exam) == [(NAMES[SENIOR], BLEED), (NAMES[SENIOR], "Fracture de C2.")]


@in_both
def test_a_resident_reads_on_and_is_shown_the_review(language, workstations, scanned, staff, ris):
    exam = scanned()
    resident = workstations.start(language, RESIDENT)
    take(resident)
    resident.answers("sign " + NORMAL, "awaits_review")
    senior = workstations.start(language, SENIOR)
    take(senior)
    assert scanned() in take(resident)
    senior.answers("critical HSD")
    senior.answers("sign " + BLEED)
    assert "critical_result" in staff.tasks(exam)
    resident.answers("sign " + NORMAL, "awaits_review")
    assert BLEED in take(resident)
    assert BLEED in questions(resident, BLEED)["colleague_answer"]
    resident.answers("critical HSD")
    resident.answers("sign " + BLEED, "awaits_review")
    for _ in range(2):
        is_bleed = exam in take(senior)
        senior.answers("critical HSD" if is_bleed else "critical")
        senior.answers("countersign " + (BLEED if is_bleed else NORMAL))
    ris.wait_for(exam, BLEED)
    assert versions(staff, exam) == [(NAMES[SENIOR], BLEED)]
    assert "unread_answer" not in staff.tasks(exam)


@in_both
def test_every_later_answer_reaches_the_caller(language, clock, workstations, scanned, staff, ris):
    exam = scanned()
    probe = workstations.start(language, SENIOR)
    take(probe)
    assert probe.call("loop").startswith("held")  # it was accepted since
    probe.answers("loop 1500", "timeout")
    assert probe.call("next 0").startswith("held")
    probe.answers("timeout 200")
    with workstations.relays[language].gap("closed"):
        assert list(questions(probe, NORMAL)) == ["not_checked"]
        for _ in range(2):
            probe.answers("sign " + NORMAL, "queued")
        saved, = workstations.files("signed")
        signature = saved.read_bytes()
    probe.answers("event TextSent")
    probe.answers("sign " + NORMAL)
    assert [row["kind"] for row in staff.exam(exam)["reports"]] == ["final"]
    until("the delivery", lambda: staff.exam(exam)["state"] == "DELIVERED")

    with workstations.relays[language].gap("closed"):
        probe.answers("timeout 5100")
        probe.answers("addendum " + BLEED, "queued")
        probe.answers("event TextQueued")
        assert "only on this workstation; phone the hospital" in probe.call("said")
        probe.kill()
    saved.write_bytes(signature)  # as if its answer had been lost
    clock.advance(hours=13, step=timedelta(hours=13))
    until("the exam to close", lambda: is_closed(staff, exam))
    probe = workstations.start(language, SENIOR)
    until("both answers", lambda: not workstations.files("signed"))
    assert len(workstations.files("notice")) == 1
    probe.kill()
    probe = workstations.start(language, SENIOR)
    probe.answers("event TextRefused")
    alert, number, said, text = probe.call("said").split("|")
    assert (alert, number, text) == ("ring", exam, BLEED) and "NOT SENT" in said
    assert workstations.files("notice") == []


def is_closed(staff, exam):
    try:
        return staff.api(DUTY_HEAD).ask("exams/" + exam, reason="audit")["state"] == "CLOSED"
    except Refused:
        return False


@in_both
def test_an_example_signs_pasted_lines_only_for_their_exam(language, workstations, scanned, staff):
    first, second = scanned(), scanned()
    example = workstations.start(language, RESIDENT, "example")
    example.prints(f"Type `report {first}`")
    text = "Pas de fracture.\n\nConclusion : " + BLEED
    example.type(f"report {first}\n{text}\nend {first}\nsign {first}\nLigne en trop.\nsign {first}")
    example.prints(f"Type `report {second}`")
    example.exam = second
    example.submits(NORMAL)
    example.prints("preliminary")
    senior = workstations.start(language, SENIOR, "example")
    for _ in range(2):
        review = senior.prints(r"Type `countersign ([\w-]+)` or `answer")[1]
        senior.type(f"countersign {review}\nend {review}\nsign {review}")
        senior.prints(r"Signed\.")
    assert versions(staff, first) == [(NAMES[SENIOR], text)]
    assert versions(staff, second) == [(NAMES[SENIOR], NORMAL)]


@in_both
def test_an_example_shows_the_earlier_text_of_a_returned_exam(language, workstations, scanned):
    exam = scanned()
    example = workstations.start(language, RESIDENT, "example")
    example.type(f"report {exam}\n{NORMAL}\nend {exam}\nsign {exam}")
    example.prints("preliminary")
    senior = workstations.start(language, SENIOR)
    take(senior)
    senior.answers("sign " + BLEED)
    example.prints("Your earlier text:\n" + NORMAL)


def test_the_page_and_the_libraries_show_and_ask_the_same(workstations, scanned, staff, board, browser):
    exam = scanned("TDM du rocher gauche", segments=["OBX|1|ST|^Allergie||Urticaire au latex||||||F"],
                   name="ESSAI^Camille")
    staff.do(GATEWAY, "add_finding", exam, engine="gleamer", version="1", finding="pneumencephalie")
    author = workstations.start("cpp", SENIOR)
    take(author)
    author.answers("preliminary Premier regard rassurant.")
    author.answers("ask_opinion Vois-tu un trait")
    colleague = workstations.start("python", COLLEAGUE)
    shown = take(colleague)
    assert all(fact in shown for fact in ("Vois-tu un trait", "Premier regard", "pneumencephalie"))
    colleague.answers("sign Trait longitudinal.")
    staff.do(REQUESTER, "post_message", exam, message="1", to="reader", text="Otorragie abondante")
    for count in (20, 40):
        staff.do(TECHNOLOGIST, "images_progress", exam, received=count)
    text = "Rocher droit : trait de [taille]."
    shown, asked = author.call("details"), questions(author, text)
    assert list(asked) == ["colleague_answer", "opposite_side", "unfilled_field", "unread_message",
                           "images_changed"]
    author.kill()
    author = workstations.start("python", SENIOR)
    assert (take(author), questions(author, text)) == (shown, asked)
    author.kill()

    browser.open(board.link(SENIOR))
    for fact in (exam, "ESSAI", "Camille", "Chute dans un escalier", "Urticaire au latex", "pneumencephalie",
                 "Premier regard", "Vois-tu un trait", "Trait longitudinal.", "Otorragie abondante"):
        assert fact in shown
        browser.reads(fact, TIMEOUT)
    browser.type("Compte rendu", text, replace=True)
    browser.press("Relire et signer", TIMEOUT)
    codes = "return [...document.querySelectorAll('[data-confirm]')].map((one) => one.dataset.confirm)"
    browser.wait("the read-back", lambda: "colleague_answer" in browser.run(codes), TIMEOUT)
    assert browser.run(codes) == list(asked)
