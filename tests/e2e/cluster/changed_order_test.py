"""An order changes in the shared room while a reader of a cut-off centre has its exam (T79)."""
import contextlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from federation import ASSISTANT, wait_until
from federation.board import Refused
from federation.cut import TIMEOUT, Cuttable, wait_for_state
from support.programs import bin_dir
from support.ris import Ris
from support.staff import BONE_READER, CHEST_READER, DEPUTY_HEAD, DUTY_HEAD, NEURO_READER, REGULATOR, Staff

pytestmark = [pytest.mark.waits, pytest.mark.represented_by("e2e/alone")]

LEFT, RIGHT = "TDM cheville gauche", "TDM cheville droite"


class Centres(Cuttable):
    def catch_up(self) -> None:
        """A cut-off centre cannot."""


@pytest.fixture
def centres(tmp_path: Path) -> Iterator[Centres]:
    nodes = Centres(str(tmp_path), bin_dir(), ("lyon", "bordeaux", "marseille"))
    try:
        nodes.create("--profile", "wan")
        nodes.start()
        wait_until("level 13", lambda: nodes.ask("level")["level"] >= 13, TIMEOUT, every=0.5)
        yield nodes
    finally:
        nodes.end()


def card(staff: Staff, reader: int) -> dict[str, Any]:
    return staff.api(reader).ask("reader").get("card", {})


def once_accepted(staff: Staff, person: int, command: str, role: str, **fields: object) -> dict[str, Any]:
    """The board needs a moment to follow its node into the local room."""
    def attempt() -> dict[str, Any] | None:
        with contextlib.suppress(Refused):
            return staff.api(person).do(command, role, **fields)
        return None
    return wait_until(command, attempt, TIMEOUT, every=0.5)


def read_here(staff: Staff, reader: int, exam: str) -> str:
    """@return The copy. Its reader asks for a pause, so it stays in the local room until they sign."""
    staff.screen(reader, "reader")
    copy = once_accepted(staff, reader, "read_here", "reader", exam=exam, reason="Urgence")["exam"]
    once_accepted(staff, reader, "set_reader", "reader", mode="free")
    wait_until("the offer", lambda: card(staff, reader).get("exam") == copy, TIMEOUT)
    if card(staff, reader)["state"] == "OFFERED":
        staff.do(reader, "accept_offer", copy)
    staff.do(reader, "set_reader", mode="away")
    return copy


def test_readers_get_the_changes_before_their_exams_move(centres: Centres) -> None:
    people = (NEURO_READER, CHEST_READER, BONE_READER, REGULATOR, DUTY_HEAD, ASSISTANT)
    with (contextlib.closing(Staff(centres.start_board("lyon", people))) as lyon,
          contextlib.closing(Staff(centres.start_board("bordeaux", (DEPUTY_HEAD,)))) as bordeaux,
          Ris(centres) as ris):
        exams = corrected, cancelled, repeated = [ris.order(LEFT, "Entorse") for _ in range(3)]
        for exam in exams:
            lyon.regulate(exam, "MEMBRE-TDM v1", "p0")
            ris.complete_scan(exam)
        centres.wait_for_equal_digests()
        centres.cut("lyon")
        wait_until("the cut", lambda: not centres.is_ready("lyon") and centres.is_ready("bordeaux"), TIMEOUT)
        centres.vigie("local", "confirm", config=centres.person(DUTY_HEAD), patience=50)
        wait_for_state(centres, "lyon", "open")
        readers = NEURO_READER, CHEST_READER, BONE_READER
        copy, _, _ = (read_here(lyon, reader, exam) for reader, exam in zip(readers, exams))
        shown = card(lyon, NEURO_READER)["revision"]

        ris.change(repeated, procedure=RIGHT)  # Lyon applies it to the copy, and stores it
        wait_until("the change on the card", lambda: card(lyon, BONE_READER)["side"] == "right", TIMEOUT)
        told_once = card(lyon, BONE_READER)["revision"]
        ris.site = "bordeaux"
        ris.change(corrected, procedure=RIGHT)
        ris.send(ris.orders[cancelled].message("CA"))
        assert card(lyon, NEURO_READER)["side"] == "left"

        centres.heal()
        wait_until("the new side", lambda: card(lyon, NEURO_READER)["side"] == "right", TIMEOUT)
        assert card(lyon, NEURO_READER)["exam"] == copy
        wait_until("the cancellation", lambda: "cancel_asked" in card(lyon, CHEST_READER)["flags"], TIMEOUT)
        wait_until("the stored change",
                   lambda: bordeaux.exam(repeated, DEPUTY_HEAD)["side"] == "right", TIMEOUT)
        assert card(lyon, BONE_READER)["revision"] == told_once

        with pytest.raises(Refused) as refused:
            lyon.sign(NEURO_READER, copy, "Fracture de la malléole externe.", revision=shown)
        assert refused.value.body["why"] == "request_changed"
        revision = card(lyon, NEURO_READER)["revision"]
        stops = bordeaux.exam(corrected, DEPUTY_HEAD)["revision"]
        lyon.do(NEURO_READER, "ack_change", copy, revision=revision)
        lyon.sign(NEURO_READER, copy, "Cheville droite sans fracture.", revision=revision)

        wait_until("the final report",
                   lambda: bordeaux.exam(corrected, DEPUTY_HEAD)["state"] == "DELIVERED", TIMEOUT)
        joined = bordeaux.exam(corrected, DEPUTY_HEAD)
        assert joined["revision"] == stops
        assert not {"local_conflict", "ack_change"} & {task["task"] for task in joined["tasks"]}
        assert not any("malléole" in one or "DEMANDE_MODIFIEE" in one for one in ris.received(corrected))
