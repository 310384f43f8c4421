"""Time in tests."""
import os
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from chaos import shim
from federation import wait_until


class Clock:
    """Moves the wall clock of a federation's programs, and the federation time that deadlines use.

    Leases, elections and network timeouts keep to real time, so every session stays connected. The test's own
    clock and a browser's do not move. Make it before the programs start."""

    def __init__(self, nodes):
        library = shim.compile_shim(nodes.folder)
        assert library, "tests/chaos/shim.c does not compile"
        self.nodes, self.levers = nodes, shim.Levers(library, nodes.path("clock"))
        nodes.variables |= self.levers.environment()
        self.skipped = timedelta()

    def now(self):
        return datetime.now().astimezone() + self.skipped

    def skip(self, duration):
        """Does not wait, so the programs may be stopped."""
        self.skipped += duration
        self.levers.set("skipped_ms", self.skipped // timedelta(milliseconds=1))

    def advance(self, step=timedelta(minutes=1), **duration):
        """Returns when every running node has applied the deadlines that passed. It needs a leader.

        @param duration The arguments of timedelta.
        @param step A deadline fires up to this much late, which delays those that count from it."""
        end = self.skipped + timedelta(**duration)
        while self.skipped < end:
            self.skip(min(step, end - self.skipped))
            # Every log entry fires the deadlines that are due, and this refused one does nothing else.
            self.nodes.vigie("level", "1", code=os.EX_DATAERR, patience=50)
        self.nodes.catch_up()


def avoid_month_end(seconds):
    """Waits for the hospitals' next month if it begins within that time."""
    def is_clear():
        now = datetime.now(ZoneInfo("Europe/Paris"))
        return now.month == (now + timedelta(seconds=seconds)).month
    wait_until("the new month", is_clear, seconds + 10)
