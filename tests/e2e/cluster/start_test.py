"""How vigied starts: its version, its log format, and a listen address that comes up late."""
import json
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

import pytest

from federation import wait_until
from support.case import EndToEnd
from support.programs import ROOT

MISSING = "192.0.2.1"  # reserved for documentation
PRIVATE_NETWORK = ["unshare", "--map-root-user", "--net"]


class Start(EndToEnd):
    def setUp(self):
        self.nodes = self.federation("lyon")
        self.vigied = [self.nodes.program("vigied"), self.nodes.settings("lyon")]

    def listen_on_missing_address(self):
        text = re.sub(r'(?m)^peer_listen = "[\d.]+', f'peer_listen = "{MISSING}', self.nodes.text("lyon"))
        self.nodes.write("lyon", text)

    def run_until(self, event, command):
        self.nodes.run("lyon", command)
        wait_until(event, lambda: event in self.nodes.log("lyon"))

    @pytest.mark.short
    def test_the_log_is_json_by_setting_or_by_flag(self):
        for setting, flags in (("json", []), ("text", ["--log-format", "json"])):
            text = re.sub(r"(?m)^log_format.*\n", "", self.nodes.text("lyon"))
            self.nodes.write("lyon", f'log_format = "{setting}"\n{text}')
            Path(self.nodes.log_file("lyon")).write_text("")
            self.run_until("node_started", self.vigied + flags)
            self.assertEqual(self.nodes.stop("lyon"), 0)
            lines = [json.loads(line) for line in self.nodes.log("lyon").splitlines()]
            self.assertEqual({line["site"] for line in lines}, {"lyon"})
            self.assertIn("node_stopped", [line["event"] for line in lines])

    @pytest.mark.short
    def test_a_missing_address_ends_in_exit_75_and_is_named(self):
        self.listen_on_missing_address()
        ran = subprocess.run(self.vigied + ["--address-wait", "0"], capture_output=True, text=True,
                             timeout=30, check=False)
        self.assertEqual(ran.returncode, 75)
        self.assertIn(f"peer_listen: cannot listen on {MISSING}:", ran.stderr)

    def test_a_node_that_waits_for_an_address_can_be_stopped(self):
        self.listen_on_missing_address()
        self.run_until("listen_address_missing", self.vigied + ["--address-wait", "600"])
        self.assertEqual(self.nodes.stop("lyon"), 0)

    def test_a_node_starts_when_its_address_comes_up(self):
        probe = PRIVATE_NETWORK + ["ip", "link", "set", "lo", "up"]
        if not shutil.which("unshare") or subprocess.run(probe, capture_output=True, check=False).returncode:
            self.skipTest("needs iproute2 and a private network namespace")
        self.listen_on_missing_address()
        trigger = self.nodes.path("address-up")
        os.mkfifo(trigger)
        script = f'ip link set lo up; (read x <"$0"; ip address add {MISSING}/32 dev lo) & exec "$@"'
        command = PRIVATE_NETWORK + ["sh", "-c", script, trigger] + self.vigied + ["--address-wait", "600"]
        try:
            self.run_until("listen_address_missing", command)
        finally:
            Path(trigger).write_text("\n")
        wait_until("the node to start", lambda: "node_started" in self.nodes.log("lyon"))

    def test_the_programs_and_the_status_report_one_version(self):
        def version(program):
            return subprocess.check_output([self.nodes.program(program), "--version"], text=True).strip()

        self.assertRegex(version("vigied"), r"^\d+\.\d+\.\d+(\+[0-9a-f]{7})?$")
        self.assertIn(version("vigied"), version("vigie"))
        self.assertIn(version("vigied"), version("vigie-board"))
        self.nodes.start()
        self.assertEqual(self.nodes.status()["sites"][0]["version"], version("vigied"))


class GeneratedVersion(EndToEnd):
    def test_it_follows_the_commit_and_is_rewritten_only_when_that_changes(self):
        tree = Path(self.enterContext(tempfile.TemporaryDirectory()))
        source = tree / "version.cpp"

        def generate():
            subprocess.run(["cmake", f"-DTREE={tree}", "-DRELEASE=1.2.3", f"-DOUTPUT={source}", "-P",
                            ROOT / "ops/cmake/VigieVersion.cmake"], check=True)
            return source.read_text().split('"')[1]

        self.assertEqual(generate(), "1.2.3")
        archived = tree / "ops/cmake/commit.txt"
        archived.parent.mkdir(parents=True)
        archived.write_text("$Format:%H$\n")  # a plain copy of a checkout
        self.assertEqual(generate(), "1.2.3")
        archived.write_text("cd5ae5e" + 33 * "0" + "\n")
        self.assertEqual(generate(), "1.2.3+cd5ae5e")
        os.utime(source, (0, 0))
        generate()
        self.assertEqual(source.stat().st_mtime, 0)
        git = ["git", "-C", tree, "-c", "user.name=test", "-c", "user.email=test@localhost"]
        subprocess.run(git + ["init", "--quiet"], check=True)
        subprocess.run(git + ["commit", "--quiet", "--allow-empty", "--message", "first"], check=True)
        head = subprocess.check_output(git + ["rev-parse", "HEAD"], text=True)
        self.assertEqual(generate(), "1.2.3+" + head[:7])
