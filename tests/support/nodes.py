"""A federation of real nodes in a temporary folder, for one test or one class of tests."""
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from federation import ASSISTANT, Federation, ports, stop, wait_until
from support.programs import OPS, bin_dir


class Nodes(Federation):
    def __init__(self, *sites, more=()):
        """@param more Further arguments of `vigie init`."""
        super().__init__(tempfile.mkdtemp(prefix="vigie-e2e-"), bin_dir(), sites)
        self.make(ports.free_base(len(sites)), *more)

    def vigie(self, *words, **more):
        """Without `config`, the administrator runs it, and the assistant if it shows patient data."""
        if words[0] in ("exam", "why", "watch") and "config" not in more:
            more["config"] = self.person(ASSISTANT)
        return super().vigie(*words, **more)

    def text(self, site):
        return Path(self.settings(site)).read_text("utf-8")

    def write(self, site, text):
        Path(self.settings(site)).write_text(text, "utf-8")

    def start(self, *sites):
        for site in sites or self.sites:
            self.spawn(site)
        # Readiness comes first because it is cheap to poll, whereas each status() starts a program.
        for site in sites or self.sites:
            wait_until(f"{site} to be ready", lambda s=site: self.is_ready(s), 120)

        def is_founded():
            status = self.status() or {}
            return status.get("has_leader") and any(row["level"] >= 12 for row in status["sites"])
        wait_until("a leader, the founding and the newest rules", is_founded, 120)

    def catch_up(self):
        """Waits until every running node has applied all that any of them has applied."""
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
        """Runs a node that must refuse to start. @return Its exit code and output."""
        ran = subprocess.run([self.program("vigied"), settings], capture_output=True, text=True,
                             timeout=30, check=False)
        return ran.returncode, ran.stdout + ran.stderr

    def status(self):
        said = self.vigie("status", "--json", code=None, patience=2)
        return json.loads(said) if said else None

    def end(self):
        """If a journal does not replay, the folder is kept as evidence."""
        super().end()
        shutil.rmtree(self.folder)
