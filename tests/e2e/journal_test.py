#!/usr/bin/python3
"""vigie journal verify on the folder of a node: its parts agree after an end, after a kill and beside the
node at work, and a damaged exam of the archive is named while the rest is checked all the same."""
import itertools
import json
import os
import shutil
import socket
import subprocess
import sys
import threading

import pytest

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402
from hospitals import messages, mllp  # noqa: E402

pytestmark = pytest.mark.represented_by("e2e/released")


class Journal(demo.Case):
    def setUp(self):
        self.nodes = self.federation("lyon")
        self.nodes.edit("directory.toml", ('close_after = "12 h"', 'close_after = "1 s"'))
        self.nodes.listen()  # an exam closes once the notice of its cancellation is acknowledged
        self.nodes.start()

    def close_exams(self, name, count):
        """Ordered and cancelled: over a second later."""
        port = self.nodes.port("lyon", "ch-gap-ris")
        with socket.create_connection(("127.0.0.1", port), 60) as feed:
            for kind in ("NW", "CA"):
                for i in range(count):
                    order = messages.order(f"{name}{i}", control=kind, pid={3: "123^^^CHGAP^PI"})
                    self.assertIn(b"MSA|AA|", mllp.exchange(feed, order))

    def verify(self, folder, code):
        ran = subprocess.run([os.path.join(demo.bin_dir(), "vigie"), "journal", "verify", "--json", folder],
                             capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual(ran.returncode, code, ran.stdout + ran.stderr)
        told = json.loads(ran.stdout.splitlines()[0])
        return told, {item["item"]: item for item in told["items"]}

    def test_a_node_at_work_is_sound(self):
        over = threading.Event()

        def work():
            for number in itertools.count():
                self.close_exams(f"W{number}x", 40)
                if over.is_set():
                    return

        at_work = threading.Thread(target=work)
        at_work.start()
        try:
            ends = [self.verify(self.nodes.path("lyon", "data"), 0)[0]["last_index"] for _ in range(40)]
        finally:
            over.set()
            at_work.join()
        self.assertEqual(ends, sorted(ends))
        self.assertGreater(ends[-1], ends[0] + 100)

    # domain Q4
    def test_all_parts_agree_and_a_damaged_exam_is_named(self):
        data = self.nodes.path("lyon", "data")
        self.close_exams("K", 20)
        demo.wait_until("closed exams", lambda: not json.loads(
            self.nodes.vigie("exams", "--json"))["exams"])
        self.close_exams("L", 20)
        demo.kill(self.nodes.running.pop("lyon"))
        told, items = self.verify(data, 0)
        self.assertLessEqual(told["archived"], 40, "the log closes again what is missing")
        self.assertEqual(items["archive_end"]["checked"], told["archived"])
        self.assertEqual(items["room"]["checked"], told["last_index"])
        self.nodes.start("lyon")
        demo.wait_until("its log to be applied", lambda: self.nodes.metric(
            "lyon", "vigie_raft_applied_index{") >= told["last_index"])
        demo.wait_until("closed exams", lambda: not json.loads(
            self.nodes.vigie("exams", "--json"))["exams"])
        self.assertEqual(self.nodes.stop("lyon"), 0)
        told, items = self.verify(data, 0)
        self.assertEqual(told["archived"], 40)
        self.assertEqual({item["ok"] for item in items.values()}, {True})
        copy = self.nodes.path("copy")
        shutil.copytree(data, copy)
        tables = [os.path.join(copy, name) for name in os.listdir(copy)
                  if name.endswith(".sst") or name.startswith("log-")]
        refused = 0
        for table in tables:
            with open(table, "rb") as file:
                whole = file.read()
            with open(table, "wb") as file:
                file.write(whole[:60] + bytes([whole[60] ^ 1]) + whole[61:])
            ran = subprocess.run([os.path.join(demo.bin_dir(), "vigie"), "journal", "verify", copy],
                                 capture_output=True, text=True, timeout=60, check=False)
            refused += ran.returncode == 65
            self.assertIn(os.path.basename(table), ran.stdout + ran.stderr)
            with open(table, "wb") as file:
                file.write(whole)
        self.assertEqual(refused, len(tables))


if __name__ == "__main__":
    demo.main()
