"""Nothing that a hospital sends is dropped on the way to the screens.

Orders, changes and ADT messages with a unique marker in each field and component go through a node's MLLP
listener. The change and the ADT message arrive while the exam is in one of STATES. Each marker must then be
visible in Chromium to the regulator, the reader and (until the images are complete) the technologist, or
its place must be on the administrative list of ops/docs/hl7-fields.md.

One round sends every field in each kind of message and uses every state. With VIGIE_ROUNDS=N, each further
round pairs fields and states differently; as many rounds as there are states try every pair. VIGIE_SEED=N
chooses how each field is filled.
"""
import os
import random

import pytest

from federation.browser import Browser
from support.board.marked_exam import PEOPLE, STATES, MarkedExam, Screens
from support.board.world import World
from support.case import validate_board_replies
from support.hl7.marked_messages import field_groups

pytestmark = pytest.mark.represented_by("nodes/hospital")
SEED, ROUNDS = os.environ.get("VIGIE_SEED", "1"), int(os.environ.get("VIGIE_ROUNDS", "1"))


def cases(rounds):
    """By number: the state, and the fields that are marked in the order, the change and the ADT message."""
    groups = field_groups()
    third = len(groups) // 3
    for number in range(rounds * len(groups)):
        turn, at = divmod(number, len(groups))
        yield number, STATES[(at + turn) % len(STATES)], [groups[(at + n * third) % len(groups)]
                                                          for n in range(3)]


@pytest.fixture(scope="module")
def world(request):
    made = World(PEOPLE.values())
    request.addfinalizer(made.end)
    made.start()
    return made


@pytest.fixture(scope="module")
def screens(world):
    with Browser() as browser:
        yield Screens(browser, world)


@pytest.mark.parametrize("number, state, groups", cases(ROUNDS))
def test_every_marker_reaches_the_screens(world, screens, number, state, groups):
    exam = MarkedExam(world, screens, number, state, groups, random.Random(f"{SEED} {number}"))
    exam.play()
    validate_board_replies()
    assert exam.faults == []
