"""An ordinary evening goes on beside every kind of faulty client at once. `ops/check clients` runs them at
full size, also with a released SDK, and limits delay and memory."""
import shutil
import tempfile
import unittest

import pytest

from evening import PERSON_OF_MODE, Evening, every_fault
from support.programs import bin_dir

pytestmark = pytest.mark.represented_by("actors/core/budget")

TIMEOUT = 180  # seconds; only a hang reaches it
PAUSE = 0.25


def end_and_remove(evening):
    evening.end()
    shutil.rmtree(evening.folder)  # not reached if a journal does not replay


class FaultyClients(unittest.TestCase):
    def test_every_order_is_reported_and_only_faulty_keys_are_slowed(self):
        evening = Evening(tempfile.mkdtemp(prefix="vigie-e2e-"), bin_dir(), TIMEOUT)
        self.addCleanup(end_and_remove, evening)
        evening.begin("overseas")  # its election timeout outlasts the pauses of a busy machine
        evening.play(4, PAUSE)
        self.assertEqual(evening.slowed_clients(), {})
        self.assertNotIn("slowed", evening.vigie("incidents", patience=50))

        # A key may have 128 connections, and a board 512. Whether a loop is slowed depends on the machine.
        evening.start_faults(every_fault(connections=160, sockets=520, replayed=300))
        key = evening.wait_for("the leak to be slowed", lambda: evening.slowed_clients().get("leak"))
        line = f"key {key} ({evening.owners[key]}) is slowed"
        evening.wait_for(line, lambda: line in evening.vigie("incidents", patience=50))
        evening.play(20, PAUSE)
        self.assertLessEqual(evening.slowed_clients().keys(), PERSON_OF_MODE.keys())
        evening.stop_faults()
        evening.check_nothing_is_lost()
