"""The test kit itself: a fault in it would let other tests pass wrongly."""
import shutil
import socket
from datetime import datetime, timedelta

import pytest

from federation import Trouble, wait_until
from hospitals import messages, mllp
from support.nodes import Nodes
from support.staff import NEURO_READER, REGULATOR


@pytest.mark.federation("lyon", "bordeaux", "marseille")
def test_skipped_time_reaches_every_centre_and_ends_no_session(federation, ris, staff, clock):
    exam = ris.order("TDM crâne", "Chute")
    staff.regulate(exam, "CRANE-TDM v2")
    ris.complete_scan(exam)
    staff.start_reading(NEURO_READER, exam)
    clock.advance(minutes=20)
    assert staff.exam(exam)["state"] == "READING"
    federation.stop("bordeaux")
    federation.start("bordeaux")
    for site in federation.sites:
        ris.site = site
        received = datetime.fromisoformat(staff.exam(ris.order("TDM crâne", "Chute"))["received_at"])
        assert abs(received - clock.now()) < timedelta(minutes=2)
        assert "federation_time_wrong" not in federation.log(site)


@pytest.mark.short
def test_the_teardown_replays_the_journal_and_fails_on_a_broken_invariant(request, tmp_path):
    nodes = Nodes("lyon")
    request.addfinalizer(lambda: shutil.rmtree(nodes.folder))
    nodes.start()
    nodes.vigie("submit", "-e", "mesa-xyz", "-o", "ONE")
    # No known input breaks an invariant, so this script adds that exit code to the real replay.
    (tmp_path / "vigie").write_text(f'#!/bin/sh\n"{nodes.program("vigie")}" "$@" && exit 70\n')
    (tmp_path / "vigie").chmod(0o755)
    nodes.bin = tmp_path
    with pytest.raises(Trouble, match="exited with 70: lyon: .* entries applied .*, 1 [A-Z]+"):
        nodes.end()


@pytest.mark.short
def test_a_relay_closes_loses_or_delays(relay):
    with mllp.Receiver() as receiver:
        link = relay(receiver.port)
        for fault, arrives in (("closed", False), ("silent", False), ("late", True)):
            with socket.create_connection((mllp.HOST, link.port), 60) as connection:
                assert mllp.exchange(connection, messages.order("BEFORE"))
                receiver.messages.clear()
                with link.gap(fault):
                    mllp.send(connection, messages.order("DURING"))
                    if arrives:
                        wait_until("the relay to hold it", lambda: link.network.held)
                        assert not receiver.messages
                try:
                    connection.recv(1)
                except ConnectionResetError:
                    assert not arrives
                assert bool(receiver.messages) == arrives, fault


def test_a_browser_shows_the_regulator_an_order(ris, board, browser):
    ris.order("TDM crâne", "Chute", name="TESTNAVIGATEUR^Alix")
    browser.open(board.link(REGULATOR))
    browser.reads("TESTNAVIGATEUR", 90)
