#!/usr/bin/python3
"""The figures of ops/check speed: medians of rounds, ratios the right way up, and tables that say them."""
import importlib.machinery
import importlib.util
import os
import re
import subprocess
import sys
import tempfile
import unittest
import unittest.mock
from pathlib import Path
from xml.etree import ElementTree

sys.dont_write_bytecode = True
ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
PROGRAM = os.path.join(ROOT, "tests", "system", "speed")
loader = importlib.machinery.SourceFileLoader("speed", PROGRAM)
speed = importlib.util.module_from_spec(importlib.util.spec_from_loader("speed", loader))
loader.exec_module(speed)


def row(rate, p50, **more):
    return {"cycles_per_s": {"1": rate, "16": 2 * rate, "256": 8 * rate, "64": 4 * rate},
            "offer_ms": {"p50": p50, "p99": 3 * p50},
            "acked": 1000, "completed": 1000, "lost": 0, "doubles": 1, **more}


class Speed(unittest.TestCase):
    def setUp(self):
        vigie = [row(rate, 1.5, floor_ms={"p50": 1.0, "p99": 1.5}) for rate in (900, 3000, 1000)]
        peer = [row(rate, 2.0, version="3.10.8", private_idle_mb=70) for rate in (500, 400, 9000)]
        self.systems = {"vigie": speed.median(vigie), "rabbitmq": speed.median(peer)}

    def test_one_wild_round_moves_nothing_and_what_was_lost_adds_up(self):
        self.assertEqual(self.systems["vigie"]["cycles_per_s"]["64"], 4000)
        self.assertEqual(self.systems["vigie"]["doubles"], 3)
        self.assertEqual(self.systems["rabbitmq"]["version"], "3.10.8")

    def test_more_cycles_and_less_time_are_better(self):
        found = speed.ratios(self.systems)
        self.assertEqual(found["rabbitmq"], {"1": 2, "16": 2, "64": 2, "256": 2})
        self.assertEqual(found["floor"], {"p50": 1.5, "p99": 3})

    def test_columns_stand_in_the_order_of_the_loads(self):
        lines = speed.speeds(self.systems)
        self.assertEqual(lines[1].split(), ["1", "16", "64", "256"])
        self.assertEqual(lines[3].split(), ["RabbitMQ", "3.10.8", "500", "1,000", "2,000", "4,000"])

    def test_peers_alone_have_no_ratios(self):
        del self.systems["vigie"]
        self.assertEqual(speed.ratios(self.systems), {})
        self.assertNotIn("Vigie", "\n".join(speed.speeds(self.systems)))

    def measured(self):
        def run(gap, doubles, **more):
            kill = {"gap_ms": gap, "acked": 400, "lost": 0, "doubles": doubles}
            return row(1000, 2.0, failover=kill, **more)
        vigie = [run(gap, 0, floor_ms={"p50": 1.0, "p99": 1.5}) for gap in (20, 90, 30)]
        nats, sitting = iter([run(6000, 1) for _ in range(3)]), unittest.mock.Mock()
        sitting.vigie = vigie.__getitem__
        sitting.peer = lambda name: next(nats)
        with unittest.mock.patch.object(speed, "log_step"):
            found = speed.measure_rounds(sitting, ["vigie", "nats"], 3)
        for system in found["systems"].values():
            system["doubles"] = 0
        return {"rounds": 3, "seconds": 5, "cores": 2, "busy": False, **found}

    def test_only_vigie_must_survive_a_kill_unharmed(self):
        found = self.measured()
        self.assertEqual(list(found["systems"]), ["vigie", "nats"])
        self.assertEqual(speed.failovers(found)[2].split()[:3], ["Vigie", "30", "90"])
        self.assertTrue(speed.is_accounted_for(found))
        found["failover"]["vigie"]["lost"] = 1
        self.assertFalse(speed.is_accounted_for(found))

    def test_bars_are_proportional_to_the_figures(self):
        with tempfile.TemporaryDirectory() as folder:
            speed.write_charts(self.measured(), folder)
            self.assertEqual(sorted(os.listdir(folder)), ["failover.svg", "latency.svg", "throughput.svg"])
            chart = ElementTree.parse(os.path.join(folder, "throughput.svg"))
        bars = chart.findall("{*}rect[@class='vigie']")
        self.assertEqual([round(8 * int(bar.get("width")) / int(bars[-1].get("width"))) for bar in bars],
                         [1, 2, 4, 8])

    def test_pairs_alternate_their_order_and_ratios_are_taken_within_pairs(self):
        replies = [f'{{"cycles_per_s": {rate}}}' for rate in (100, 200, 900, 300, 1000, 500)]
        with unittest.mock.patch.object(speed, "run", side_effect=replies) as run, \
                unittest.mock.patch.object(speed, "log_step"):
            runs = speed.measure_pairs({"this": ["b"], "other": ["a"]}, 16, 3)
        self.assertEqual("".join(call.args[0][0] for call in run.call_args_list), "abbaab")
        self.assertEqual(speed.compared(runs, "cycles_per_s"),
                         {"this": 500, "other": 300, "ratio": 2, "min": 0.5, "max": 3})
        self.assertEqual(set(speed.compared(runs, "cpu_us_per_exam").values()), {None})

    def test_words_that_it_does_not_know_are_refused(self):
        for words in (["--only", "vigie,kafka"], ["--rounds", "0"], ["--seconds", "x"], ["more"],
                      ["--loads", "1"], ["--against", "HEAD", "--page"], ["--against", "/"],
                      ["--against", "HEAD", "--loads", "0"]):
            done = subprocess.run([PROGRAM, *words], capture_output=True, text=True, timeout=20)
            self.assertEqual((done.returncode, done.stdout), (64, ""), done.stderr)


class Programs(unittest.TestCase):
    """Shell scripts stand in for the programs."""

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(unittest.mock.patch.dict(os.environ, VIGIE_BIN=str(self.folder),
                                                   PATH=f"{self.folder}:{os.environ['PATH']}"))
        for name in (*speed.BENCHMARK, *speed.CHECKERS, "go", "nats-server"):
            self.install(name)

    def install(self, name, script=""):
        (self.folder / name).write_text(f"#!/bin/sh\n{script}\n")
        (self.folder / name).chmod(0o755)

    def refusal(self, *arguments):
        done = subprocess.run([PROGRAM, *arguments], capture_output=True, text=True, timeout=60)
        self.assertEqual((done.returncode, done.stdout), (70, ""), done.stderr)
        self.assertNotIn("1 of 5", done.stderr)
        return done.stderr

    def test_every_missing_program_is_named_before_the_first_round(self):
        checkers = re.search(r"for program in (.*); do", Path(ROOT, "ops/verify").read_text())[1].split()
        for name in ("vigied", *checkers):
            (self.folder / name).unlink()
        self.assertCountEqual(re.findall(r"([\w-]+): No such file", self.refusal("--only", "vigie")),
                              ["vigied", *checkers])

    def test_a_checker_without_its_libraries_counts_as_missing(self):
        self.install("vigie-verify", "echo no librocksdb >&2; exit 127")
        self.assertIn("no librocksdb", self.refusal("--only", "vigie"))

    def test_a_comparison_also_checks_its_own_side(self):
        (self.folder / "vigie-bench").unlink()
        self.assertIn("vigie-bench", self.refusal("--against", self.folder, "--same-driver"))

    def test_the_driver_is_built_before_vigie_is_measured(self):
        self.install("go", "exit 1")
        self.assertIn("ops/setup --go", self.refusal("--only", "vigie,nats"))

    def test_a_peer_without_its_programs_is_left_out(self):
        (self.folder / "go").unlink()
        os.environ["PATH"] = str(self.folder)
        self.assertEqual(speed.peer_problem("nats"), "go not found; run ops/setup --peers")

    def test_an_old_nats_is_measured_only_without_sync(self):
        for version, can_sync in (("3.0.0", True), ("2.10.27", True), ("2.10.4", False), ("2.9.10", False)):
            self.install("nats-server", f"echo nats-server: v{version}")
            self.assertIsNone(speed.peer_problem("nats"))
            self.assertEqual(speed.peer_problem("nats-sync") is None, can_sync, version)
        self.assertRegex(self.refusal("--only", "nats-sync"), "Debian 13.*v2.9.10")


if __name__ == "__main__":
    unittest.main()
