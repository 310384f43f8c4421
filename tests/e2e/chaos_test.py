#!/usr/bin/python3
"""A short ops/check chaos: real nodes, a fault of each family, the checker's word. And a run that is
ended early leaves nothing behind."""
import glob
import json
import os
import signal
import subprocess
import sys
import tempfile
import time
import unittest

import pytest

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
CHAOS = os.path.join(ROOT, "ops", "check.d", "chaos")
KINDS = ("isolate_leader", "one_way", "kill_leader", "stop_leader", "stop_client", "sync_error", "full_disk")


class Chaos(unittest.TestCase):
    def setUp(self):
        self.place = tempfile.TemporaryDirectory(dir="/var/tmp")
        self.addCleanup(self.place.cleanup)
        self.environment = {**os.environ, "VIGIE_BIN": demo.bin_dir(), "VIGIE_TMP": self.place.name}

    def start(self, *words):
        return subprocess.Popen([CHAOS, *words], env=self.environment, stdout=subprocess.PIPE,
                                stderr=subprocess.PIPE, text=True)

    def assert_nothing_left(self, run):
        self.assertEqual(glob.glob(f"/run/netns/vgc{run.pid}-*"), [])
        self.assertEqual(os.listdir(self.place.name), [])
        with open("/proc/mounts", encoding="utf-8") as file:
            self.assertNotIn(self.place.name, file.read())
        left = subprocess.run(["pgrep", "-f", self.place.name + "/vigie-chaos"], capture_output=True,
                              text=True, check=False).stdout
        self.assertEqual(left, "")

    def test_nothing_is_lost_or_given_to_two_under_faults(self):
        self.check_run(KINDS, "--minutes", "0.5", "--rate", "10")

    @pytest.mark.short
    def test_nothing_is_lost_when_the_leader_is_killed_and_a_disk_fails(self):
        """However short a run is, it injects each requested fault once."""
        self.check_run(("kill_leader", "sync_error"), "--minutes", "0.01", "--rate", "3")

    def check_run(self, kinds, *words):
        seed = os.environ.get("VIGIE_RUN_SEED", "1")
        run = self.start(*words, "--seed", seed, "--only", ",".join(kinds), "--json")
        said, told = run.communicate(timeout=420)
        print(told, file=sys.stderr)
        self.assertEqual(run.returncode, 0, said + told)
        result = json.loads(said)
        self.assertTrue(result["ok"])
        self.assertEqual((result["verify"]["lost"], result["verify"]["double_assignments"]), (0, 0))
        self.assertTrue(result["verify"]["digests_equal"])
        self.assertGreater(result["completed"], 0)
        self.assert_nothing_left(run)
        impossible = {kind: why for kind, why in result["left_out"].items() if kind in kinds}
        happened = {kind for kind, row in result["faults"].items() if row["count"]}
        self.assertEqual(happened, set(kinds) - set(impossible))
        for kind, why in impossible.items():
            with self.subTest(kind):
                self.skipTest(f"the fault {kind} was not injected: {why}")

    def test_a_run_that_is_ended_early_leaves_nothing(self):
        run = self.start("--minutes", "5")
        for line in run.stderr:
            if "seed" in line:
                break
        time.sleep(2)  # nodes and clients begin
        run.send_signal(signal.SIGTERM)
        run.communicate(timeout=60)
        self.assertEqual(run.returncode, 128 + signal.SIGTERM)
        self.assert_nothing_left(run)


if __name__ == "__main__":
    demo.main()
