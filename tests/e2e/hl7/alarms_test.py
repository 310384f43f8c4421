"""Simulated hospitals (ops/hospitals) send a day's traffic to real nodes by MLLP.

Ordinary exams must raise no alarm, and their reports must be filed. Planted dangers must stop the right
person. The expected results come from the true stories, and are compared with what the board sends to the
regulator, the technologists and the reader.
"""
import pytest

from federation import board
from support.alarms.run import EXAMS, Run


@pytest.fixture(autouse=True)
def unrecorded_replies(monkeypatch):
    """A day has too many board replies to keep and validate."""
    monkeypatch.setattr(board, "received", None)


@pytest.mark.short
@pytest.mark.parametrize("part", EXAMS)
def test_a_sample_of_exams_alarms_only_the_right_people(part):
    assert Run(part, 8).play()


@pytest.mark.parametrize("part", EXAMS)
def test_a_whole_day_alarms_only_the_right_people(part):
    assert Run(part, EXAMS[part]).play()
