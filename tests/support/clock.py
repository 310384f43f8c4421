"""Time in tests."""
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from federation import wait_until


class Clock:
    pass


def avoid_month_end(seconds):
    """Waits for the hospitals' next month if it begins within that time."""
    def is_clear():
        now = datetime.now(ZoneInfo("Europe/Paris"))
        return now.month == (now + timedelta(seconds=seconds)).month
    wait_until("the new month", is_clear, seconds + 10)
