"""What `cmake --install` puts into the package `vigie` is complete, and works without the source tree."""
import json
import os
import re
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

import pytest
from selenium.webdriver import ActionChains

from federation import wait_until
from federation.board import Board
from federation.browser import Browser
from federation.ports import free_base
from support.programs import OPS, bin_dir
from support.reading.rig import Program

LINK = re.compile(r"\]\((?!\w+:)([^)\s#]+)")
CODE_BLOCK = re.compile(r"(?ms)^```.*?^```")  # a C++ lambda looks like a link
INSTALLED_PATH = re.compile(r"/usr/(share/(?!doc/(?:vigie-dev|python3-vigie))[\w./*-]*[\w*])")
TREE_PATH = re.compile(r"(?<![\w/.-])((?:actors|config|messages|nodes|ops|storage|tests)/[\w./*-]*[\w*])")
#: Commands of the source tree, which an operator's page may mention.
DEVELOPER_COMMANDS = {"ops/check", "ops/package", "ops/run", "ops/verify"}


class Installed(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory(prefix="vigie-installed-")
        cls.addClassCleanup(folder.cleanup)
        cls.prefix = Path(folder.name)
        subprocess.run(["cmake", "--install", os.path.dirname(bin_dir()), "--prefix", cls.prefix,
                        "--component", "vigie"], stdout=subprocess.DEVNULL, check=True)
        cls.doc, cls.vigie = cls.prefix / "share/doc/vigie", cls.prefix / "bin/vigie"
        cls.pages = {page: page.read_text("utf-8") for page in cls.doc.rglob("*.md")}

    def run_vigie(self, *words):
        return subprocess.run([self.vigie, *words], capture_output=True, text=True, check=True).stdout

    @pytest.mark.short
    def test_every_link_leads_to_an_installed_file(self):
        links = [(page, link) for page, text in self.pages.items()
                 for link in LINK.findall(CODE_BLOCK.sub("", text))]
        self.assertGreater(len(links), 100)
        self.assertEqual([(page.name, link) for page, link in links if not (page.parent / link).exists()], [])

    @pytest.mark.short
    def test_every_path_that_an_operator_is_given_is_installed(self):
        wanted = {(page.name, self.prefix, path) for page, text in self.pages.items()
                  for path in INSTALLED_PATH.findall(text)}
        for_operators = [*self.doc.glob("ops/docs/runbook-*.md"), self.doc / "ops/docs/install.md",
                         *self.prefix.glob("share/vigie/monitoring/*.yml"),
                         *self.prefix.glob("lib/systemd/system/*")]
        for file in for_operators:
            text = file.read_text("utf-8")
            wanted |= {(file.name, self.prefix, path) for path in INSTALLED_PATH.findall(text)}
            wanted |= {(file.name, self.doc, path) for path in TREE_PATH.findall(text)
                       if path not in DEVELOPER_COMMANDS}
        self.assertGreater(len(wanted), 10)
        self.assertEqual(sorted((by, path) for by, root, path in wanted if not any(root.glob(path))), [])

    def test_the_monitoring_files_are_installed_without_their_tests(self):
        source, installed = Path(OPS, "alerts"), self.prefix / "share/vigie/monitoring"
        names = {str(file.relative_to(installed)) for file in installed.rglob("*")}
        self.assertLessEqual({"rules.yml", "prometheus.yml", "alertmanager.yml"}, names)
        self.assertEqual(names, {str(file.relative_to(source)) for file in source.rglob("*")
                                 if not str(file.relative_to(source)).startswith("cases")})

    def test_all_programs_print_one_version(self):
        versions = {subprocess.run([program, "--version"], capture_output=True, text=True,
                                   check=True).stdout.split()[-1] for program in self.prefix.glob("bin/*")}
        self.assertEqual(len(versions), 1, versions)
        if Path(OPS, "../.git").exists():
            self.assertRegex(versions.pop(), r"^\d+\.\d+\.\d+\+[0-9a-f]{7}$")

    def test_every_program_is_hardened(self):
        ran = subprocess.run([Path(OPS, "../tests/system/hardening"), os.path.dirname(bin_dir()),
                              *self.prefix.glob("bin/*")], capture_output=True, text=True, check=False)
        self.assertEqual((ran.returncode, ran.stderr), (0, ""))

    def completed(self, *words):
        """What bash offers for the last of `words`."""
        script = ('. "$0"; COMP_WORDS=(vigie "$@"); COMP_CWORD=$#; _vigie vigie "${!#}"; '
                  'echo "${COMPREPLY[@]}"')
        file = self.prefix / "share/bash-completion/completions/vigie"
        return set(subprocess.run(["bash", "-c", script, file, *words], capture_output=True, text=True,
                                  check=True).stdout.split())

    def test_completion_offers_what_the_help_lists(self):
        for path in ((), ("key",), ("journal",), ("journal", "replay"), ("restore",)):
            with self.subTest(path):
                page = self.run_vigie(*path, "--help")
                groups = re.sub(r"(?s)\n(Positionals|Options):.*?\n(?=\n)", "", page)
                subcommands = re.findall(r"(?m)^  ([a-z-]+)\s", groups)
                self.assertEqual(self.completed(*path, ""), set(subcommands))
                options = set(re.findall(r"(?m)^  (?:-\w,)?(--[a-z-]+)", page))
                self.assertLessEqual(options | {"--json"}, self.completed(*path, "--"))
        self.assertEqual(self.completed("-C", "site", "key", "ro"), {"rotate"})
        self.assertEqual(self.completed("init", "--profile", "o"), {"overseas"})
        self.assertEqual(self.completed("-C", ""), set(), "file names")

    def test_the_manual_names_every_subcommand(self):
        page = self.pages[self.doc / "ops/docs/command-line.md"]
        self.assertEqual([name for name in self.completed("")
                          if not re.search(rf"(`|vigie ){name}\b", page)], [])

    def start_demo(self, *words):
        """@return The process, and the directory that it must leave empty."""
        scratch = self.enterContext(tempfile.TemporaryDirectory(prefix="vigie-installed-"))
        process = subprocess.Popen([self.vigie, "demo", "--base-port", str(free_base(3)), *words],
                                   env={"TMPDIR": scratch}, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                   text=True)
        self.enterContext(process)
        self.addCleanup(process.kill)
        return process, scratch

    def assert_nothing_is_left(self, scratch):
        self.assertEqual(os.listdir(scratch), [])
        running = subprocess.run(["pgrep", "-af", scratch], capture_output=True, text=True, check=False)
        self.assertEqual(running.stdout, "")

    @pytest.mark.short
    def test_the_demo_delivers_a_report_that_was_read_at_another_centre(self):
        process, scratch = self.start_demo("--json")
        result = json.loads(process.communicate()[0])
        self.assertEqual((process.returncode, result["state"], result["origin_site"], result["reading_site"]),
                         (0, "DELIVERED", "marseille", "bordeaux"))
        self.assertIn("|ORM^O01|", result["order"])
        self.assertRegex(result["report"], rf"(?s)\|ORU\^R01.*\rORC\|RE\|DEMO-1\^RIS\|{result['exam']}\|")
        self.assert_nothing_is_left(scratch)

    def test_the_demo_cleans_up_when_it_is_interrupted(self):
        process, scratch = self.start_demo()
        self.assertIn("elected leader", process.stdout.readline())
        process.send_signal(signal.SIGINT)
        rest = process.communicate()[0]
        self.assertEqual(process.returncode, 0 if "is DELIVERED" in rest else 130)
        self.assert_nothing_is_left(scratch)

    def sign_with_the_guides_example(self, folder):
        """Runs the guide's commands on its own listing, with `folder` in the place that ops/run uses."""
        section = next(page for path, page in self.pages.items() if path.name == "reading-clients.md")
        code, commands = (re.search(rf"(?s)```{kind}\n(.*?)```", section)[1] for kind in ("python", "sh"))
        home = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="vigie-installed-")))
        for part in (".local/state/vigie", "ops/packaging/example"):
            (home / part).mkdir(parents=True)
        (home / ".local/state/vigie/demo").symlink_to(folder)
        (home / "nodes").symlink_to(Path(OPS, "../nodes"))
        (home / "ops/packaging/example/reader.py").write_text(code, "utf-8")
        example = Program(["env", "-i", f"HOME={home}", "PYTHONDONTWRITEBYTECODE=1", "timeout", "120", "bash",
                           "-ec", commands], {}, home / "output")
        self.addCleanup(example.kill)
        example.exam = example.prints(r"Type `report ([\w-]+)`")[1]
        example.signs("Signé par le guide.")
        example.process.terminate()
        wait_until("the report at its hospital", lambda: any(
            b"par le guide." in report.read_bytes() for report in folder.glob("reports/*.hl7")), 120)
        self.assertEqual((folder / "reader.env").stat().st_mode & 0o777, 0o600)

    def kill_a_centre_while_typing(self, browser, start, folder, hospital):
        def pids():
            return json.loads((folder / "demo.json").read_bytes())["pids"]

        def take_the_readers_role():
            browser.open(start)
            browser.open(browser.wait("a link", lambda: browser.find("Radiologue", "a")).get_property("href"))

        def has_text():
            return browser.run("return document.querySelector('textarea')?.value.includes('Avant, après')")

        before = pids()
        take_the_readers_role()
        browser.press("Recevoir un examen", 120)
        browser.press("Accepter", 120)
        browser.type("Compte rendu", "Avant,")
        button = browser.wait("the button", lambda: browser.find("Tuer ce centre"))
        ActionChains(browser.driver).double_click(button).perform()
        wait_until("the kill", lambda: "bordeaux" not in pids())
        hospital.opener.open(hospital.address + "/api/v1/demonstration", b"{}").close()
        ActionChains(browser.driver).send_keys(" après").perform()
        browser.wait("the move", lambda: browser.find("", "[data-region=moved]"), 120)
        self.assertTrue(has_text())
        wait_until("the return", lambda: pids().keys() == before.keys(), 120)
        browser.reads("Tuer ce centre", 120)
        if pictures := os.environ.get("VIGIE_PICTURES"):
            browser.picture(os.path.join(pictures, "demonstration.png"))
        after = pids()
        self.assertEqual({name for name in before if before[name] != after[name]},
                         {"bordeaux", "board-reader", "board-duty_head"})
        take_the_readers_role()
        browser.reads("Tuer ce centre", 120)
        self.assertEqual(pids(), after)

    def test_the_staying_demo_offers_each_role_to_a_newcomer(self):
        process, scratch = self.start_demo("--stay")
        start = next(line.strip() for line in process.stdout if "http://" in line)
        browser = self.enterContext(Browser(language="en-GB"))
        browser.open(start)
        browser.reads("3 of 3 centres in service", 120)
        links = dict(browser.run("return [...document.links].map((one) => [one.text, one.href])"))
        boards = {name: Board(link.partition("/enter")[0]).enter(link) for name, link in links.items()}
        self.assertEqual(len({board.address for board in boards.values()}), 6)
        hospital = boards["Emergency doctor"]
        stroke = {"modality": "CT", "region": "head", "urgency": "p0", "procedure": "Scanner AVC",
                  "question": "Aphasie brutale", "phone": "04 00 00 00 00"}
        exams = [hospital.ask("requests", {**stroke, **more})["exam"] for more in (
            {"patient": {"name": "PREMIER"}}, {"patient": {"name": "SECOND"}, "allergy": "iode : choc"})]

        browser.press("Français")
        browser.reads("Prenez un rôle")
        browser.open(links["Duty head"] + "#statistics?last=30")
        browser.wait("a history", lambda: re.search(r"Demandes\s+1\s?\d{3}", browser.shown()), 120)
        browser.open(boards["Duty head"].address + "/#start/0123456789abcdef")
        browser.reads("Cette page n’existe pas")

        folder = next(Path(scratch).iterdir())
        again = subprocess.run([self.vigie, "-C", folder / "client.toml", "demo", "--write-history",
                                folder / "past"], capture_output=True, text=True, check=False)
        self.assertIn("only a new, unused federation", again.stderr)

        for exam, protocol in zip(exams, ("AVC-TDM v3", "CRANE-TDM v2")):
            wait_until("a protocol", lambda: hospital.ask("exams/" + exam)["protocol"], 120, every=0.5)
            detail = hospital.ask("exams/" + exam)
            self.assertEqual((detail["protocol"], detail["urgency"]), (protocol, "p0"))
        self.sign_with_the_guides_example(folder)
        self.kill_a_centre_while_typing(browser, start, folder, hospital)
        process.send_signal(signal.SIGINT)
        self.assertEqual(process.wait(), 0)
        self.assert_nothing_is_left(scratch)
