#!/usr/bin/python3
"""ops/check lint: one fault of each kind, planted in a tree of its own, is refused where it stands, and
only in the newer files that a change touches."""
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
PARTS = (".gitignore", ".clang-tidy", "CMakeLists.txt", "CMakePresets.json", ".npmrc", ".oxlintrc.json",
         "package.json", "package-lock.json", "actors", "config", "messages", "nodes", "ops", "storage",
         "tests")
UNUSED = "import os\n"
UNTYPED = "def double(number):\n    return 2 * number\n"
UNQUOTED = "#!/bin/bash\nrm $1\n"
UNFORMATTED = "package p\n\nfunc F()  {}\n"
MISPRINTED = 'package p\n\nimport "fmt"\n\nfunc F() { fmt.Printf("%d", "one") }\n'
LOOSE = "export const isOne = (n: number) => n == 1;\n"
#: Lines 4 to 10 each name a label or a route wrongly.
MISSPELT = """import {addTexts, tr} from './common/labels';
import {call, command} from './common/link';
export const wrong = async (name: string) => [
  tr('state_REDY'),
  tr(`no_group_${name}`),
  tr(name),
  addTexts({state_READY: ['prêt', 'ready']}),
  await call('status', {}),
  (await call(`exams/${name}?role=reader`)).exams,
  await command('sing', 'reader', {}),
];
export const right = async (name: string) => [tr(`state_${name}`), (await call(`exams/${name}`)).exam];
"""
MOVED = """#include <string>
#include <utility>

namespace vigie {
std::size_t lost(std::string text) {
  const std::string taken = std::move(text);
  return taken.size() + text.size();
}
}  // namespace vigie
"""
FOLLOWED = """namespace vigie {
int first(const int* numbers) {
  if (numbers == nullptr) return *numbers;
  return numbers[0];
}
}  // namespace vigie
"""


class Lint(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.tree = tempfile.mkdtemp(prefix="vigie-lint-")
        cls.addClassCleanup(shutil.rmtree, cls.tree)
        for part in PARTS:
            place = os.path.join(cls.tree, part)
            whole = os.path.join(ROOT, part)
            copy = shutil.copytree if os.path.isdir(whole) else shutil.copy
            copy(whole, place)
        cls.write("ops/old.py", UNUSED + UNTYPED)
        cls.git("init", "-q")
        cls.commit(hours_ago=100)
        cls.git("tag", "origin-of-checks")

    @classmethod
    def git(cls, *words: str, hours_ago: int = 0) -> None:
        who = ("-c", "user.name=test", "-c", "user.email=test@localhost", "-c",
               "commit.gpgsign=false", "-c", "core.hooksPath=/dev/null")
        when = {"GIT_COMMITTER_DATE": f"@{int(time.time()) - 3600 * hours_ago} +0000"}
        subprocess.run(["git", *who, *words], cwd=cls.tree, check=True, env=os.environ | when)

    @classmethod
    def commit(cls, hours_ago: int = 0) -> None:
        cls.git("add", "-A")
        cls.git("commit", "-qm", "as it is", hours_ago=hours_ago)

    @classmethod
    def write(cls, path: str, text: str) -> None:
        os.makedirs(os.path.dirname(os.path.join(cls.tree, path)), exist_ok=True)
        with open(os.path.join(cls.tree, path), "w", encoding="utf-8") as file:
            file.write(text)

    def lint(self, *words: str) -> tuple[int, str]:
        environment = {k: v for k, v in os.environ.items() if k != "VIGIE_BUILD"}
        environment["VIGIE_LINT_ORIGIN"] = "origin-of-checks"
        done = subprocess.run(["ops/check.d/lint", *words], cwd=self.tree, env=environment, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        return done.returncode, done.stdout

    def tearDown(self) -> None:
        self.git("reset", "-q", "--hard", "origin-of-checks")
        self.git("clean", "-qfd")

    def assert_refused(self, path: str, text: str, why: str, *options: str) -> None:
        self.write(path, text)
        code, output = self.lint("--since", "HEAD", *options)
        os.remove(os.path.join(self.tree, path))
        self.assertEqual(code, 1, output)
        self.assertIn(path, output)
        self.assertIn(why, output)

    def test_each_kind_of_fault_is_refused_in_a_new_file(self) -> None:
        self.assert_refused("ops/new.py", UNUSED, "F401")
        self.assert_refused("tests/ops/new.py", UNUSED, "F401")
        self.assert_refused("ops/new.py", UNTYPED, "no-untyped-def")
        self.assert_refused("ops/new.py", "import vigie\n\nvigie.Reader.missing\n", "attr-defined")
        self.assert_refused("ops/new.sh", UNQUOTED, "SC2086")
        self.assert_refused("tests/nodes/board/pages/new_test.ts", LOOSE, "eqeqeq")
        self.assert_refused("tests/new/new.go", UNFORMATTED, "gofmt")
        self.assert_refused("tests/new/new.go", MISPRINTED, "wrong type")
        self.assert_refused("messages/types/new.cpp", MOVED, "bugprone-use-after-move")
        self.assert_refused("messages/types/new.cpp", FOLLOWED, "core.NullDereference", "--paths")
        self.write("messages/types/new.cpp", '#include "messages/types/new.hpp"\n')
        self.assert_refused("messages/types/new.hpp", MOVED, "bugprone-use-after-move")

    def test_an_unknown_label_or_route_does_not_compile(self) -> None:
        self.write("nodes/board/pages/new.ts", MISSPELT)
        code, output = self.lint("--since", "HEAD")
        lines = {int(line) for line in re.findall(r"new\.ts\((\d+),\d+\): error TS", output)}
        self.assertEqual((code, lines), (1, set(range(4, 11))), output)

    def test_names_of_two_modules_may_clash_and_hide_no_fault(self) -> None:
        clashing = ("messages/calendar/new.cpp", "actors/core/routing/new.cpp")
        for path in clashing:
            self.write(path, "static int one() { return 1; }\n")
        code, output = self.lint("--since", "HEAD")
        self.assertEqual((code, "checked again alone" in output), (0, True), output)
        self.assert_refused("messages/types/new.cpp", "double third(int n) { return 1.0 * (n / 3); }\n",
                            "bugprone-integer-division")

    def test_older_files_and_tests_without_types_are_left_alone(self) -> None:
        self.git("mv", "ops/old.py", "ops/moved.py")
        self.write("tests/ops/new.py", UNTYPED)
        code, output = self.lint("--since", "HEAD")
        self.assertEqual((code, output.splitlines()[1:]),
                         (0, ["lint: 0 C++, 1 Python, 0 shell files, 0 of pages"]))
        self.assertEqual(self.lint("ops/moved.py")[0], 1)

    def refused_files(self, *words: str) -> set[str]:
        return set(re.findall(r"(?m)^tests/(\w+)\.py:\d+:\d+: F401", self.lint(*words)[1]))

    def test_only_the_change_is_checked(self) -> None:
        for name, hours_ago in (("landed", 50), ("first", 3), ("second", 0)):
            self.write(f"tests/{name}.py", UNUSED)
            self.commit(hours_ago)
        self.assertEqual(self.refused_files(), {"first", "second"})
        self.assertEqual(self.refused_files("--all"), {"landed", "first", "second"})
        self.git("branch", "-q", "upstream", "HEAD~1")
        self.git("branch", "-q", "--set-upstream-to", "upstream")
        self.addCleanup(self.git, "branch", "--unset-upstream")
        self.assertEqual(self.refused_files(), {"second"})
        self.git("branch", "-qf", "upstream", "HEAD")
        self.assertEqual(self.refused_files(), {"first", "second"}, "as in a fresh clone")
        self.write("tests/landed.py", UNUSED + "# modified\n")
        self.write("ops/old.py", UNUSED)
        self.assertEqual(self.refused_files(), {"landed"})
        self.assertIn("0 C++, 1 Python", self.lint()[1])

    def test_a_commit_that_is_not_here_is_named(self) -> None:
        code, output = self.lint("--since", "5" * 40)
        self.assertEqual((code, "no commit 555" in output), (69, True))


if __name__ == "__main__":
    unittest.main(verbosity=2)
