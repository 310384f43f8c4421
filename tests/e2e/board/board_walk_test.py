"""A short random walk through the web board in Chromium. `ops/check walk` takes longer ones."""
import pytest

from support.case import validate_board_replies
from support.walk.walk import walk

pytestmark = pytest.mark.long


def test_no_text_is_lost_or_shown_to_the_wrong_person():
    assert walk(seed=1, steps=30)
    validate_board_replies()
