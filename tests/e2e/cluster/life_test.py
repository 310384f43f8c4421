"""`ops/check life` at a size that says nothing about speed or memory."""
import pytest

from support.life.run import Size, installed

pytestmark = pytest.mark.long


def test_an_installed_service_works_an_ordinary_day_after_two_years():
    with installed(Size(exams=30, hospitals=2, years=2)) as life:
        life.grow_old()
        life.service.start()
        life.play_day(life.team)
        assert life.faults == []
