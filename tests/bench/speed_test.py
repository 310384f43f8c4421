#!/usr/bin/python3
"""The figures of ops/check speed: medians of rounds, ratios the right way up, and tables that say them."""
import importlib.machinery
import importlib.util
import os
import subprocess
import sys
import tempfile
import unittest
import unittest.mock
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
        """Three rounds on a file system that cannot force synchronous writes."""
        def run(gap, doubles, **more):
            kill = {"gap_ms": gap, "acked": 400, "lost": 0, "doubles": doubles}
            return row(1000, 2.0, failover=kill, **more)
        vigie = [run(gap, 0, floor_ms={"p50": 1.0, "p99": 1.5}) for gap in (20, 90, 30)]
        nats, sitting = iter([run(6000, 1) for _ in range(3)]), unittest.mock.Mock()
        sitting.vigie = vigie.__getitem__
        sitting.peer = lambda name: next(nats) if name == "nats" else {"left_out": "no chattr"}
        with unittest.mock.patch.object(speed, "tell"):
            found = speed.measure_rounds(sitting, ["vigie", "nats", "nats-sync"], 3)
        for system in found["systems"].values():
            system["doubles"] = 0
        return {"rounds": 3, "seconds": 5, "cores": 2, "busy": False, **found}

    def test_a_row_that_cannot_be_measured_is_named_and_only_vigie_must_survive_a_kill_unharmed(self):
        found = self.measured()
        self.assertEqual(list(found["systems"]), ["vigie", "nats"])
        self.assertIn("no chattr", found["left_out"]["nats-sync"])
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
                unittest.mock.patch.object(speed, "tell"):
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


if __name__ == "__main__":
    unittest.main()
