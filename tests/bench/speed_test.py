#!/usr/bin/python3
"""The figures of ops/check speed: medians of rounds, ratios the right way up, and tables that say them."""
import importlib.machinery
import importlib.util
import os
import subprocess
import sys
import unittest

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

    def test_words_that_it_does_not_know_are_refused(self):
        for words in (["--only", "vigie,kafka"], ["--rounds", "0"], ["--seconds", "x"], ["more"]):
            done = subprocess.run([PROGRAM, *words], capture_output=True, text=True, timeout=20)
            self.assertEqual((done.returncode, done.stdout), (64, ""), done.stderr)


if __name__ == "__main__":
    unittest.main()
