"""A small federation of real nodes for a test: made, started, asked, ended with the test."""
import functools
import json
import os
import random
import shutil
import subprocess
import sys
import tempfile
import unittest
from collections.abc import Callable
from datetime import datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

OPS = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "ops")
sys.path.insert(0, OPS)

from federation import ASSISTANT, Federation, Trouble, board, kill, stop, wait_until  # noqa: E402, F401
from federation.desk import Desk  # noqa: E402
from federation.ports import free_base  # noqa: E402

BIN = ""  # folder of vigie and vigied; main() sets it
LEVEL = 1  # that start() waits for; main() raises it: the programs of an old release know no other
Method = Callable[..., None]


class Nodes(Federation):
    def __init__(self, *sites, more=()):
        super().__init__(tempfile.mkdtemp(prefix="vigie-e2e-"), BIN, sites)
        self.make(free_base(len(sites)), *more)

    def vigie(self, *words, **more):
        """Without `config`, the administrator runs it, and the assistant if it shows patient data."""
        if words[0] in ("exam", "why", "watch") and "config" not in more:
            more["config"] = self.person(ASSISTANT)
        return super().vigie(*words, **more)

    def text(self, site):
        return Path(self.settings(site)).read_text("utf-8")

    def write(self, site, text):
        Path(self.settings(site)).write_text(text, "utf-8")

    def log(self, name):
        return Path(self.log_file(name)).read_text("utf-8", "replace")

    def start(self, *sites):
        for site in sites or self.sites:
            self.spawn(site)
        # Readiness comes first because it is cheap to poll, whereas each status() starts a program.
        for site in sites or self.sites:
            wait_until(f"{site} to be ready", lambda s=site: self.is_ready(s), 40)

        def is_founded():
            status = self.status() or {}
            return status.get("has_leader") and any(row["level"] >= LEVEL for row in status["sites"])
        wait_until("a leader, the founding and the newest rules", is_founded)

    def catch_up(self):
        """Waits until every node has applied what was answered at any: each is asked of its own state."""
        def applied():
            return [self.metric(site, "vigie_raft_applied_index{")
                    for site in self.sites if site in self.running]
        last = max(applied())
        wait_until(f"every node to apply {last:.0f}", lambda: min(applied()) >= last)

    def listen(self):
        """Hospitals that receive reports and acknowledge them; ends with the federation."""
        os.mkdir(self.path("reports"))
        address = self.toml(self.sites[0], "site.toml")["feed"][0]["results"].removeprefix("mllp://")
        self.run("hospital", [sys.executable, os.path.join(OPS, "story", "hospital.py"), "--listen", address,
                              "--reports", self.path("reports"), "--log", self.path("reports.log")])

    def stop(self, name):
        return stop(self.running.pop(name))[0]

    def refused(self, settings):
        """A node that must not come up: its exit code and what it says."""
        ran = subprocess.run([self.program("vigied"), settings], capture_output=True, text=True,
                             timeout=30, check=False)
        return ran.returncode, ran.stdout + ran.stderr

    def status(self):
        said = self.vigie("status", "--json", code=None, patience=2)
        return json.loads(said) if said else None

    def end(self):
        kill(*self.running.values())
        shutil.rmtree(self.folder)


@functools.cache
def description():
    """The build's OpenAPI document. Only tests that use a board need its validator."""
    from api_description import Description
    return Description(json.loads((Path(BIN).parent / "openapi.json").read_bytes()))


class Case(unittest.TestCase):
    def run(self, result=None):
        self.addCleanup(self.validate_board_replies)
        return super().run(result)

    def validate_board_replies(self):
        if board.received:
            for _ in range(len(board.received)):
                description().check_reply(*board.received.pop())
            self.assertEqual(description().take_faults(), [])

    def federation(self, *sites):
        made = Nodes(*sites)
        self.addCleanup(made.end)
        return made

    def desk(self, nodes, *words):
        desk = Desk(nodes, *words)
        self.addCleanup(desk.end)
        return desk


def build():
    """For a check that is started without a build folder: builds the programs as the packages ship them."""
    global BIN, LEVEL
    LEVEL, BIN = 9, os.environ.get("VIGIE_BIN")
    if not BIN:
        built = subprocess.run([os.path.join(OPS, "check.d", "built"), "release", "programs"],
                               stdout=subprocess.PIPE, text=True, check=False)
        BIN = os.path.abspath(built.stdout.strip()) + "/bin" if built.returncode == 0 else sys.exit(70)


def avoid_month_end(seconds):
    """Waits for the hospitals' next month if it begins within that time."""
    def is_clear():
        now = datetime.now(ZoneInfo("Europe/Paris"))
        return now.month == (now + timedelta(seconds=seconds)).month
    wait_until("the new month", is_clear, seconds + 10)


def variant_of(core_test: str) -> Callable[[Method], Method]:
    """Marks a case that varies a rule which this GoogleTest case covers. --without-variants leaves it out,
    so an unmarked case must still take the feature from end to end."""
    def mark(case: Method) -> Method:
        vars(case)["core_test"] = core_test
        return case
    return mark


class Loader(unittest.TestLoader):
    """With VIGIE_SHUFFLE=SEED, the tests of each class run in an order drawn from that seed."""
    has_variants = True

    def getTestCaseNames(self, testCaseClass):
        names = [name for name in super().getTestCaseNames(testCaseClass)
                 if self.has_variants or not hasattr(getattr(testCaseClass, name), "core_test")]
        if seed := os.environ.get("VIGIE_SHUFFLE"):
            random.Random(seed).shuffle(names)
        return names


def main():
    """usage: NAME_test.py BUILD [--without-variants] [unittest arguments]"""
    global BIN, LEVEL
    BIN = os.path.join(os.path.abspath(sys.argv.pop(1)), "bin")
    LEVEL = 2  # a federation that is founded goes from 1 to the newest in one step
    board.received = set()
    if "--without-variants" in sys.argv:
        sys.argv.remove("--without-variants")
        Loader.has_variants = False
    unittest.main(module="__main__", verbosity=2, testLoader=Loader())
