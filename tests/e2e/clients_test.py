#!/usr/bin/python3
"""An ordinary evening goes on beside every kind of faulty client at once. `ops/check clients` runs them at
full size, also with a released SDK, and limits delay and memory."""
import os
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [HERE, os.path.join(HERE, "..", "system")]
import demo  # noqa: E402
from evening import PERSON_OF_MODE, Evening, every_fault  # noqa: E402

TIMEOUT = 180  # seconds; only a hang reaches it
PAUSE = 0.25


class FaultyClients(unittest.TestCase):
    def test_every_order_is_reported_and_only_faulty_keys_are_slowed(self):
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="vigie-e2e-"))
        evening = Evening(folder, demo.BIN, TIMEOUT)
        self.addCleanup(evening.end)
        evening.begin("overseas")  # its election timeout outlasts the pauses of a busy machine
        evening.play(4, PAUSE)
        self.assertEqual(evening.slowed_keys(), set())
        self.assertNotIn("slowed", evening.vigie("incidents", patience=50))

        key_of = {key.get("person"): key["id"] for key in evening.toml("directory.toml")["key"]}
        name_of = {person["id"]: person["name"] for person in evening.toml("directory.toml")["person"]}
        looper = name_of[PERSON_OF_MODE["queries"]]
        evening.start_faults(every_fault(leaked=520, replayed=500))  # a board has 512 connections
        evening.play(20, PAUSE, lambda: key_of[looper] in evening.slowed_keys())
        self.assertIn(f"key {key_of[looper]} ({looper}) is slowed", evening.vigie("incidents", patience=50))
        self.assertLessEqual(evening.slowed_keys(),
                             {key_of[name_of[person]] for person in PERSON_OF_MODE.values()})
        evening.stop_faults()
        evening.check_nothing_is_lost()


if __name__ == "__main__":
    demo.main()
