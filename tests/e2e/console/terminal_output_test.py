"""What `vigie` prints for a person at a terminal, and what it keeps for a pipe."""
import os
import subprocess

import pytest

from federation import ASSISTANT, wait_until
from support.staff import REQUESTER
from support.terminal import printed_on_terminal

pytestmark = pytest.mark.represented_by("e2e/search")

BORDEAUX_READER = 104


def test_exams_fits_the_terminal_and_counts_the_finished(federation, ris, staff):
    waiting, ended = (ris.order("TDM crâne", "Chute") for _ in range(2))
    staff.do(REQUESTER, "cancel", ended, reason="doublon")
    shown = printed_on_terminal(federation, ASSISTANT, "exams")
    assert waiting in shown and ended not in shown and "finished and not shown: 1" in shown
    assert max(map(len, shown.splitlines())) <= 80
    assert ended in printed_on_terminal(federation, ASSISTANT, "exams", "cancelled")
    piped = federation.vigie("exams", config=federation.person(ASSISTANT))
    assert ended in piped and "SENT TO" in piped
    assert printed_on_terminal(federation, ASSISTANT, "exams", "--wide") == piped


@pytest.mark.federation("lyon", "bordeaux", "marseille")
def test_status_counts_readers_where_they_work(federation, console):
    federation.stop("bordeaux")
    console(BORDEAUX_READER, "read")

    def readers():
        rows = printed_on_terminal(federation, ASSISTANT, "status").splitlines()[1:4]
        return {row.split()[0]: row.split()[-1] for row in rows}

    wait_until("the reader", lambda: readers() == {"lyon": "0", "bordeaux": "1", "marseille": "0"}, 60)


def test_an_unknown_subcommand_gets_a_suggestion(new_federation):
    def advice(typed):
        ran = subprocess.run([new_federation.program("vigie"), *typed.split()], capture_output=True,
                             text=True, check=False)
        assert ran.returncode == os.EX_USAGE
        return ran.stderr

    for typed, meant in (("list", "exams"), ("show A1", "exam"), ("stauts", "status"), ("incid", "incidents"),
                         ("verify", "audit verify"), ("audit lsit", "audit list")):
        assert f"  vigie {meant}\n" in advice(typed)
    assert "Did you mean" not in advice("zzzz") + advice("status --wdie")
