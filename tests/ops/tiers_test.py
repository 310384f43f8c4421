#!/usr/bin/python3
"""tests/ops/tiers_test.py BUILD: every test is in a tier, so that ops/test or ops/check full runs it."""
import json
import re
import subprocess
import sys
import unittest
from pathlib import Path

TESTS = Path(__file__).resolve().parents[1]
KINDS = {"unit", "scenario", "sim", "e2e"}
TIERS = {"short", "extended", "long"}
BENCHMARKS = {"CapacityValidation.DISABLED_AMonthIsReplayedInUnderThirtySeconds",  # ops/check capacity
              "WeekOfResults.DISABLED_KeepsItsCostAndSnapshotWithinBounds"}  # ops/check memory


def cases(command):
    """The cases that a GoogleTest command lists, including disabled ones."""
    listing = subprocess.check_output([*command, "--gtest_list_tests"], text=True)
    return {suite + case for suite, lines in re.findall(r"(?m)^(\S+\.)(?: .*)?\n((?:  .*\n)+)", listing)
            for case in re.findall(r"(?m)^  (\S+)", lines)}


class Tiers(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        tests = json.loads(subprocess.check_output(
            ["ctest", "-C", "short", "--test-dir", BUILD, "--show-only=json-v1"]))
        cls.commands = {test["name"]: test.get("command", []) for test in tests["tests"]}
        cls.labels = {test["name"]: {label for label in entry["value"] if "/" not in label}  # not folders
                      for test in tests["tests"] for entry in test["properties"] if entry["name"] == "LABELS"}
        cls.default = {name.removesuffix("/short"): labels - TIERS for name, labels in cls.labels.items()
                       if labels.isdisjoint({"extended", "long"})}

    def test_each_test_has_one_kind_and_ops_test_runs_every_kind(self):
        for name in self.commands:
            self.assertIn(self.labels.get(name, set()) - TIERS, [{kind} for kind in KINDS], name)
        self.assertEqual(set().union(*self.default.values()), KINDS)
        self.assertLessEqual({"sim/test", "actors/host/sim", "storage/faults", "e2e/released", "e2e/chaos",
                              "e2e/hl7_orders", "e2e/board_reader", "ops/readme"}, set(self.default))

    def test_each_pattern_of_a_short_test_matches_a_case(self):
        for name in (name for name, labels in self.labels.items() if "short" in labels):
            program, *words = self.commands[name]
            if words[-1].startswith("--gtest_filter="):
                for pattern in words[-1].partition("=")[2].lstrip("-:").split(":"):
                    self.assertTrue(cases([program, "--gtest_filter=" + pattern]), f"{name}: {pattern}")
            for pattern in re.findall(r" -k (\S+)", " ".join(words)):
                self.assertRegex(Path(program).read_text(), r"def \w*" + pattern, name)

    def test_ops_test_runs_a_case_of_each_end_to_end_file_or_of_the_test_that_represents_it(self):
        for file in TESTS.glob("e2e/**/*_test.py"):
            name = "e2e/" + file.name.removesuffix("_test.py")
            if "long" not in self.labels[name] and name + "/short" not in self.labels:
                other = re.search(r'pytest.mark.represented_by\("(.+?)"\)', file.read_text())
                self.assertTrue(other, f"{name} needs one of the markers short, represented_by and long")
                self.assertIn(other[1], self.default, name)

    def test_plain_ctest_runs_no_test_both_whole_and_in_part(self):
        self.assertNotIn("/short", subprocess.check_output(["ctest", "--test-dir", BUILD, "-N"], text=True))

    def test_no_file_imports_a_test_file(self):
        pattern = r"^\s*(import|from [a-z0-9_.]+ import|from) [a-z0-9_., ]+_test\b"
        found = subprocess.run(["grep", "-rIE", pattern, TESTS], capture_output=True, text=True, check=False)
        self.assertEqual((found.returncode, found.stdout), (1, ""))

    def test_each_test_file_is_run_or_compiled(self):
        used = {Path(word).resolve() for command in self.commands.values() for word in command}
        for unit in json.loads((BUILD / "compile_commands.json").read_text()):
            source = Path(unit["file"])
            joined = re.findall(r'#include "(.+)"', source.read_text()) if "Unity" in source.parts else []
            used |= {Path(file).resolve() for file in (source, *joined)}
        used |= set(TESTS.glob("nodes/board/pages/**/*_test.ts"))  # its script `run` finds them
        files = {file for pattern in ("**/*_test", "**/*_test.*", "scenarios/*.txt", "fuzz/*.cpp")
                 for file in TESTS.glob(pattern)
                 if file.is_file() and file.suffix in ("", ".cpp", ".py", ".ts", ".tsx", ".txt")}
        self.assertGreater(len(files), 300)
        self.assertEqual(sorted(map(str, files - used)), [])

    def test_each_googletest_case_is_run_once(self):
        runs = {}
        for name, command in self.commands.items():
            if not name.endswith("/short") and any(word.startswith("--gtest_filter") for word in command):
                runs_disabled = "--gtest_also_run_disabled_tests" in command
                chosen = [case for case in cases(command) if runs_disabled or "DISABLED_" not in case]
                self.assertTrue(chosen, f"{command} runs no case")
                runs.setdefault(command[0], []).extend(chosen)
        self.assertGreater(len(runs), 30)
        for program, chosen in runs.items():
            self.assertCountEqual(chosen, cases([program]) - BENCHMARKS, program)


if __name__ == "__main__":
    BUILD = Path(sys.argv.pop(1))
    unittest.main(verbosity=2)
