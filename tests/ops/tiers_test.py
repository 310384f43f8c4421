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
BENCHMARKS = {"CapacityValidation.DISABLED_AMonthIsReplayedInUnderThirtySeconds"}  # ops/check capacity


def cases(command):
    """The cases that a GoogleTest command lists, including disabled ones."""
    listing = subprocess.check_output([*command, "--gtest_list_tests"], text=True)
    return {suite + case for suite, lines in re.findall(r"(?m)^(\S+\.)(?: .*)?\n((?:  .*\n)+)", listing)
            for case in re.findall(r"(?m)^  (\S+)", lines)}


class Tiers(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        tests = json.loads(subprocess.check_output(["ctest", "--test-dir", BUILD, "--show-only=json-v1"]))
        cls.commands = {test["name"]: test.get("command", []) for test in tests["tests"]}
        cls.labels = {test["name"]: {label for label in entry["value"] if "/" not in label}  # not folders
                      for test in tests["tests"] for entry in test["properties"] if entry["name"] == "LABELS"}

    def test_each_test_has_one_kind_and_ops_test_runs_every_kind(self):
        for name in self.commands:
            self.assertIn(self.labels.get(name, set()) - TIERS, [{kind} for kind in KINDS], name)
        default = {name.removesuffix("/short"): labels - TIERS for name, labels in self.labels.items()
                   if labels.isdisjoint({"extended", "long"})}
        self.assertEqual(set().union(*default.values()), KINDS)
        self.assertLessEqual({"sim/test", "actors/host/sim", "storage/faults", "e2e/released", "e2e/chaos",
                              "e2e/hl7_orders", "e2e/board_reader", "ops/readme"}, set(default))

    def test_each_pattern_of_a_short_test_matches_a_case(self):
        for name in (name for name, labels in self.labels.items() if "short" in labels):
            program, *words = self.commands[name]
            if words[-1].startswith("--gtest_filter="):
                for pattern in words[-1].partition("=")[2].split(":"):
                    self.assertTrue(cases([program, "--gtest_filter=" + pattern]), f"{name}: {pattern}")
            for pattern in re.findall(r" -k (\S+)", " ".join(words)):
                # A script may make its cases from the scenarios in a subfolder.
                sources = (file.read_text() for file in (Path(program), *TESTS.glob("e2e/*/*.py")))
                self.assertTrue(any(re.search(r"def \w*" + pattern, text) for text in sources),
                                f"{name}: {pattern}")

    def test_ops_test_runs_the_core_test_of_each_variant_that_it_leaves_out(self):
        default = [command for name, command in self.commands.items()
                   if command and self.labels[name].isdisjoint({"extended", "long"})]
        core_tests = {case for command in default if command[-1].startswith("--gtest_filter=")
                      for case in cases(command)}
        shortened = {Path(command[0]).name for command in default if "--without-variants" in command}
        for script in TESTS.glob("e2e/*_test.py"):
            named = set(re.findall(r'@demo.variant_of\("(.+)"\)', script.read_text()))
            self.assertEqual(named - core_tests, set(), script.name)
            self.assertEqual(bool(named), script.name in shortened, script.name)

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
