"""The audit trail grows with the work, not with the hours that a screen is open."""
from datetime import timedelta, timezone
from pathlib import Path

import pytest

from federation import AUDITOR, wait_until
from support.staff import DUTY_HEAD, REQUESTER
from support.terminal import printed_on_terminal

pytestmark = pytest.mark.represented_by("e2e/audit")


def lines(federation, field):
    files = sorted(Path(federation.path("lyon", "data.audit")).glob("*.log"))
    return [line for file in files for line in file.read_text("utf-8").splitlines() if f"|{field}|" in line]


def test_refreshing_adds_no_line_but_a_second_look_does(federation, ris, staff, clock):
    def advance(minutes):
        due = (clock.now() + timedelta(minutes=minutes)).astimezone(timezone.utc).strftime("%FT%T")
        clock.advance(minutes=minutes, step=timedelta(minutes=minutes))
        wait_until("the trail's clock", lambda: any(
            line.split("|")[1] >= due for line in lines(federation, "checkpoint")))

    if clock.now().astimezone(timezone.utc).hour >= 20:  # each UTC day has its own lines
        advance(4 * 60)
    watched, opened = (ris.order("TDM crâne", "Chute") for _ in range(2))

    def refresh(*paths):
        for person in DUTY_HEAD, REQUESTER:
            for path in paths:
                staff.api(person).ask(path)

    def lines_after(minutes, *paths):
        before = len(lines(federation, "read"))
        advance(minutes)
        refresh(*paths)
        return lines(federation, "read")[before:]

    refresh("status")
    wait_until("both logins", lambda: all(lines(federation, f"login|ok|{person}")
                                          for person in (DUTY_HEAD, REQUESTER)))
    lists = "exams", "exams?of=open", "exams?of=due", "exams?of=p2"
    looks = f"exams/{opened}", f"exams?of={opened}"
    refresh(*lists, *looks, f"exams/{watched}")
    for _ in range(3):
        assert lines_after(6, *lists, f"exams/{watched}") == []
    assert lines_after(90, *lists) == []
    assert len(lines_after(6, *looks)) == 4


def test_people_get_the_newest_first_and_programs_the_oldest(federation, ris, staff):
    exam = ris.order("TDM crâne", "Chute")
    order = staff.exam(exam)["placer_order"]
    staff.regulate(exam, "AVC-TDM v3")

    def commands(words):
        return [word for word in words if word in ("claim", "accept")]

    words = "audit", "list", "--order", order
    assert commands(printed_on_terminal(federation, AUDITOR, *words).split()) == ["accept", "claim"]
    piped = federation.vigie(*words, config=federation.person(AUDITOR))
    assert commands(piped.split()) == ["claim", "accept"]
    for criteria, expected in ({}, ["claim", "accept"]), ({"newest_first": True}, ["accept", "claim"]):
        records = staff.api(AUDITOR).ask("audit", {"order": order, **criteria})["records"]
        assert commands(row["what"] for row in records) == expected
