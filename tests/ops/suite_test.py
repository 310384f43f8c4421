#!/usr/bin/python3
"""ops/test on a small project of its own: what it builds and runs, and what it reports at the end."""
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROJECT = """cmake_minimum_required(VERSION 4.4)
project(small NONE)
enable_testing()
include(%s/ops/cmake/VigieTest.cmake)
vigie_script_test(room room_test.py unit 60)
vigie_pytest(room/slow ${CMAKE_SOURCE_DIR}/tests/slow_test.py)
vigie_script_test(other room_test.py unit 60)
vigie_script_test(storage/faults faults_test sim 60)
vigie_script_test(flood flood_test e2e 60)
set_property(TEST flood APPEND PROPERTY LABELS long)
"""
SCRIPTS = {
    "room_test.py": """#!/usr/bin/python3
import unittest
class Room(unittest.TestCase):
    def test_offer(self): pass
    def test_ipv6(self): self.skipTest("no IPv6 loopback")
unittest.main(verbosity=2)
""",
    "pytest.ini": (ROOT / "tests/pytest.ini").read_text(),
    "slow_test.py": """import pytest
@pytest.mark.short
def test_offer(): pass
def test_ipv6(): pytest.skip("no IPv6 loopback")
""",
    "faults_test": """#!/bin/sh
echo "$VIGIE_FAILED_CALLS/$VIGIE_RUN_SEED" >sample
seq 100000
printf 'faults_test.cpp:7: Skipped\\nno tmpfs\\n'
""",
    "flood_test": "#!/bin/sh\necho too many connections\nexit 1\n",
}


class Suite(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.tree = Path(tempfile.mkdtemp(prefix="vigie-suite-"))
        cls.addClassCleanup(shutil.rmtree, cls.tree)
        (cls.tree / "CMakeLists.txt").write_text(PROJECT % ROOT)
        (cls.tree / "tests").mkdir()
        for name, text in SCRIPTS.items():
            (cls.tree / "tests" / name).write_text(text)
            (cls.tree / "tests" / name).chmod(0o755)
        subprocess.run(["cmake", "-GNinja", "-S", cls.tree, "-B", cls.tree / "build"], check=True)

    def suite(self, *words):
        environment = {"PATH": os.environ["PATH"], "VIGIE_BUILD": self.tree / "build"}
        done = subprocess.run([ROOT / "ops/check.d/suite", *words], env=environment, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        return done.returncode, done.stdout.replace("\n  ", " ")  # lists are wrapped

    def sample(self):
        return (self.tree / "sample").read_text().strip().split("/")

    def test_the_default_tier_names_what_it_left_out_shortened_and_skipped(self):
        code, output = self.suite()
        self.assertEqual(code, 0, output)
        self.assertRegex(output, r"Left out .*: flood\nShortened: storage/faults \(40 failed")
        self.assertIn(" room, 1 case(s): no IPv6 loopback", output)
        self.assertIn(" storage/faults, 1 case(s): no tmpfs", output)
        self.assertIn("Testing: 4 of 4", output)
        self.assertNotRegex(output, "Start|Passed")
        self.assertTrue(output.endswith("100% tests passed, 0 tests failed out of 4\n"), output)
        first = self.sample()
        self.suite()
        self.assertEqual(self.sample(), ["40", first[1]], "the same commit has the same seed")

    def test_ci_runs_whole_what_the_default_tier_runs_in_part(self):
        output = self.suite()[1]
        self.assertRegex(output, "Left to CI .*: the other cases of 1 test")
        self.assertNotRegex(output, r"room/slow\S*, 1 case")
        code, output = self.suite("--ci")
        self.assertEqual(code, 0, output)
        self.assertIn(" room/slow, 1 case(s): no IPv6 loopback", output)
        self.assertNotRegex(output, "/short|Left to CI")

    def test_the_full_tier_leaves_out_and_shortens_nothing(self):
        code, output = self.suite("--preset", "release")
        self.assertEqual((code, self.sample()[0]), (1, ""), output)
        self.assertIn("--- flood ---\ntoo many connections\n", output)
        self.assertRegex(output, r"FAILED flood \(Failed [\d.]+ sec\): too many connections\n")
        self.assertRegex(output, r"FAILED: flood\nTo repeat: VIGIE_RUN_SEED=.* release flood\n")
        self.assertNotRegex(output, "Left |Shortened|/short")

    def test_a_module_names_its_slow_part(self):
        self.assertRegex(self.suite("room")[1], r"(?s)Left to CI[^\n]*: room/slow\n.* out of 1\n$")

    def test_a_case_runs_alone(self):
        code, output = self.suite("room", "-k", "offer")
        self.assertEqual((code, "Ran 1 test " in output), (0, True), output)
        code, output = self.suite("room/slow", "-k", "offer")
        self.assertEqual((code, "1 passed, 1 deselected" in output), (0, True), output)

    def test_a_selection_that_matches_nothing_is_refused(self):
        for words, reason in ((["rom"], "did you mean room"), (["room", "-k", "absent"], "no case"),
                              (["room/slow", "-k", "absent"], "no case"),
                              (["unit", "-k", "offer"], "one test"), (["flood", "-k", "x"], "as a whole")):
            code, output = self.suite(*words)
            self.assertEqual((code, reason in output), (64, True), output)


if __name__ == "__main__":
    unittest.main(verbosity=2)
