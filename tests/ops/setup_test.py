#!/usr/bin/python3
"""What a first run prints: ops/setup with a mock of apt, and ops/check.d/built on a small project."""
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

OPS = Path(__file__).resolve().parents[2] / "ops"
PROJECT = """cmake_minimum_required(VERSION 4.4)
project(small NONE)
foreach(step RANGE 50)
  add_custom_target(step${step} ALL COMMAND seq 10)
endforeach()
add_custom_target(broken COMMAND cat absent.cpp)
"""


class FirstRun(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def output(self, *command):
        environment = {"PATH": f"{self.folder}:{os.environ['PATH']}", "TMPDIR": self.folder,
                       "VIGIE_BUILD": self.folder}
        done = subprocess.run(command, env=environment, cwd=self.folder, text=True, check=False,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        return done.returncode, done.stdout

    def install(self, system, version, apt="seq 2000", group="--run", tools=None):
        """On a system whose only package is clang-22. `tools` maps a program to the script that mocks it."""
        (self.folder / "os-release").write_text(f"ID={system}\nVERSION_ID={version}\nPRETTY_NAME={system}\n")
        mocks = {"apt-get": f'echo "$*" >>calls; {apt}', "dpkg-query": "echo ' clang-22=installed'",
                 "sleep": "", **(tools or {})}
        for name, script in mocks.items():
            (self.folder / name).write_text(f"#!/bin/sh\n{script}\n")
            (self.folder / name).chmod(0o755)
        private = ("unshare", "-rm", "sh", "-c", 'mount --bind os-release /etc/os-release && exec "$@"', "-")
        if self.output(*private, "true")[0]:
            self.skipTest("no user namespaces")
        return self.output(*private, OPS / "setup", group)

    def test_both_releases_install_what_is_missing_in_three_lines(self):
        for version in (12, 13):
            code, output = self.install("debian", version)
            self.assertEqual((code, output.count("\n")), (0, 3), output)
            self.assertIn(" install ninja-build ", (self.folder / "calls").read_text().splitlines()[-1])

    def test_a_failure_shows_the_end_of_the_log_and_keeps_the_rest(self):
        code, output = self.install("debian", 13, "seq 2000; echo 'E: disk full' >&2; exit 100")
        self.assertEqual(code, 69)
        self.assertIn("2000\nE: disk full\n", output)
        self.assertLess(output.count("\n"), 20)
        self.assertEqual(Path(re.findall(r"\S+\.log", output)[-1]).read_text().count("\n"), 2001)

    def test_it_waits_for_another_package_manager(self):
        code, output = self.install("debian", 12, "[ $(wc -l <calls) -gt 3 ] || ! echo Could not get lock")
        self.assertEqual((code, output.count("Another package manager")), (0, 1), output)

    def test_another_system_is_told_what_to_do_before_apt_runs(self):
        for system, version in (("ubuntu", "24.04"), ("debian", 11), ("arch", "")):
            code, output = self.install(system, version)
            self.assertEqual(code, 69)
            self.assertRegex(output, f"(?s)this is {system}.*missing: ninja-build .*virtual machine")
            self.assertFalse((self.folder / "calls").exists())

    def test_each_missing_or_old_tool_is_named_before_apt_runs(self):
        tools = {"g++": "echo 12", "cmake": "echo cmake version 4.3.9", "node": "exit 127"}
        code, output = self.install("debian", 12, tools=tools)
        self.assertEqual(code, 69)
        self.assertRegex(output, r"GCC 16 .* 12\.\n.*CMake 4\.4 .* 4\.3\.9\.\n.*Node\.js 26 .* none\.")
        self.assertFalse((self.folder / "calls").exists())

    def test_later_tools_are_accepted(self):
        tools = {"g++": "echo 17", "cmake": "echo cmake version 4.10.0", "node": "echo v27.1.0",
                 "npm": "echo 12.0.0"}
        code, output = self.install("debian", 12, tools=tools)
        self.assertEqual(code, 0, output)

    def test_npm_runs_only_after_the_lock_file_has_changed_or_a_failure(self):
        script = self.folder / "nodes/board/pages/install"
        script.parent.mkdir(parents=True)
        shutil.copy(OPS.parent / "nodes/board/pages/install", script)
        (self.folder / "npm").touch(0o755)
        (self.folder / "node").touch(0o755)
        steps = (("1", "", "", 0, 1), ("1", "", "", 0, 1), ("2", "false", "", 69, 2),
                 ("2", "", "false", 69, 3), ("2", "", "", 0, 4))
        for lock, npm, bundler, code, calls in steps:
            (self.folder / "node").write_text(f"#!/bin/sh\n{bundler}\n")
            (self.folder / "package-lock.json").write_text(lock)
            (self.folder / "npm").write_text(f'#!/bin/sh\necho "$*" >>calls; mkdir -p node_modules\n{npm}\n')
            self.assertEqual(self.output(script)[0], code)
            self.assertEqual((self.folder / "calls").read_text().count(" --ignore-scripts "), calls)

    def test_the_lock_file_names_no_registry(self):
        self.assertNotIn('"resolved"', (OPS.parent / "package-lock.json").read_text())

    def test_a_build_shows_only_progress_and_its_failure(self):
        (self.folder / "CMakeLists.txt").write_text(PROJECT)
        self.assertEqual(self.output("cmake", "-GNinja", ".")[0], 0)
        code, output = self.output(OPS / "check.d/built", "quick")
        self.assertEqual((code, output.count("\n")), (0, 7), output)
        for target, cause in (("broken", "absent.cpp: No such file"), ("misspelt", "unknown target")):
            code, output = self.output(OPS / "check.d/built", "quick", target)
            self.assertEqual(code, 70)
            self.assertRegex(output, f"(?s){cause}.*build.log")


if __name__ == "__main__":
    unittest.main()
