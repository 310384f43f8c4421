#!/usr/bin/python3
"""vigie-bench still measures: its federation starts, and exams go round. Says nothing of speed."""
import json
import os
import subprocess
import sys
import tempfile
import unittest

import pytest

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402

pytestmark = pytest.mark.long


class Bench(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(dir="/var/tmp")
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        self.program = os.path.join(demo.bin_dir(), "vigie-bench")

    def bench(self, *words):
        run = subprocess.run([self.program, *words, "--dir", self.folder, "--json"], capture_output=True,
                             text=True, timeout=100)
        self.assertEqual(run.returncode, 0, run.stderr)
        return json.loads(run.stdout)

    def test_exams_go_round(self):
        said = self.bench("dispatch", "--nodes", "3", "--seconds", "1", "-C", "8")
        self.assertEqual((said["test"], said["nodes"], said["folder"]), ("dispatch", 3, ""))
        self.assertGreater(said["cycles_per_s"], 0)
        self.assertGreater(said["cpu_us_per_exam"], 0)
        self.assertGreater(said["wakeups_per_cycle"]["all"], 0)
        self.assertEqual(os.listdir(self.folder), [])

    def test_both_sides_of_the_evidence_are_kept(self):
        histories = os.path.join(self.folder, "histories")
        os.mkdir(histories)
        said = self.bench("dispatch", "--seconds", "0.2", "-C", "3", "--history", histories)
        self.assertEqual(len(os.listdir(histories)), 3)
        for centre in ("lyon", "bordeaux", "marseille"):
            self.assertTrue(os.path.exists(os.path.join(said["folder"], centre, "data", "CURRENT")))

    def test_a_missing_history_folder_is_named(self):
        missing = os.path.join(self.folder, "missing")
        run = subprocess.run([self.program, "dispatch", "--history", missing], capture_output=True, text=True)
        self.assertEqual(run.returncode, 64)
        self.assertIn(missing, run.stderr)

    def test_the_screens_queries_are_answered_while_orders_are_offered(self):
        said = self.bench("screens", "--nodes", "1", "--backlog", "300", "--seconds", "0.5")
        self.assertEqual(said["refused_queries"], 0)
        self.assertGreater(min(said["queries"], said["orders"]), 0)

    def test_the_floor_is_synced(self):
        said = self.bench("floor", "--every-ms", "0", "--seconds", "0.3")
        self.assertGreater(said["commits"], 0)
        self.assertGreaterEqual(said["commit_ms"]["p99"], said["commit_ms"]["p50"])
        self.assertGreater(said["commit_ms"]["p50"], 0)
        traced = os.path.join(self.folder, "trace")
        subprocess.run(["strace", "-f", "-e", "trace=openat,pwrite64", "-o", traced,
                        self.program, "floor", "--seconds", "0.1", "--dir", self.folder],
                       check=True, stdout=subprocess.DEVNULL, timeout=60)
        with open(traced, encoding="utf-8") as file:
            calls = file.read().splitlines()
        synced = [call for call in calls if "vigie-floor-" in call and "O_DSYNC" in call]
        writers = {call.split()[0] for call in calls if "pwrite64" in call and "xxx" in call}
        self.assertEqual((len(synced), len(writers)), (3, 3))

    def test_a_pause_is_told_with_and_without_snapshots(self):
        said = self.bench("footprint", "--backlog", "4000", "--seconds", "0.5")
        self.assertGreater(said["snapshot_pause_ms"], 0)
        self.assertGreater(said["no_snapshot_pause_ms"], 0)
        self.assertGreater(said["private_backlog_mb"], said["private_idle_mb"])
        self.assertLess(said["private_idle_mb"], said["rss_idle_mb"])


if __name__ == "__main__":
    demo.main()
