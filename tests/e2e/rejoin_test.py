#!/usr/bin/python3
"""A voter that forgot may not vote: folders rolled back, wiped or started twice, on real nodes; and the
way back of ops/docs/runbook-rejoin.md."""
import itertools
import json
import os
import pathlib
import re
import shutil
import sys
import urllib.error
import urllib.request

import pytest

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402
from federation.ports import free_base  # noqa: E402

pytestmark = pytest.mark.waits


class Rejoin(demo.Case):
    def setUp(self):
        self.nodes = self.federation("lyon", "bordeaux", "marseille")
        self.nodes.start()
        self.nodes.vigie("submit", "-e", "mesa-xyz", "-o", "R1")

    def data(self, site):
        return self.nodes.path(site, "data")

    def row(self, site):
        return next(row for row in self.nodes.status()["sites"] if row["site"] == site)

    def wait_for_quarantine(self, site):
        row = demo.wait_until("quarantine", lambda: next(
            (row for row in [self.row(site)] if row["mode"] == "QUARANTINED" and row["quarantine"]), None))
        self.assertIn(row["quarantine"], ("itself", "forgot", "duplicate"))  # who never heard the first life

    @pytest.mark.short
    def test_a_folder_rolled_back_is_quarantined_and_rejoins(self):
        nodes = self.nodes
        nodes.stop("bordeaux")
        backup = nodes.path("backup")
        shutil.copytree(self.data("bordeaux"), backup)
        nodes.spawn("bordeaux")
        demo.wait_until("it", lambda: nodes.is_ready("bordeaux")
                        and self.row("bordeaux")["mode"] == "CONNECTED")
        for n in range(3):
            nodes.vigie("submit", "-e", "mesa-xyz", "-o", f"R2{n}")
        nodes.catch_up()
        nodes.stop("bordeaux")
        shutil.rmtree(self.data("bordeaux"))
        shutil.copytree(backup, self.data("bordeaux"))
        nodes.spawn("bordeaux")
        demo.wait_until("its own word", lambda: "rolled back" in nodes.log("bordeaux"))
        self.wait_for_quarantine("bordeaux")
        nodes.stop("bordeaux")
        nodes.vigie("site", "rejoin", "bordeaux", "--wait", "20")
        shutil.move(self.data("bordeaux"), self.data("bordeaux") + ".lost")
        shutil.move(self.data("bordeaux") + ".guard", self.data("bordeaux") + ".guard.lost")
        nodes.spawn("bordeaux")
        nodes.vigie("site", "promote", "bordeaux", "--wait", "40")
        demo.wait_until("all well", lambda: self.row("bordeaux")["mode"] == "CONNECTED")
        rows = nodes.status()["sites"]
        self.assertEqual({row["member"] for row in rows}, {"voter"})

    def test_a_wiped_folder_and_one_without_its_guard_are_refused(self):
        nodes = self.nodes
        nodes.stop("bordeaux")
        shutil.rmtree(self.data("bordeaux"))
        nodes.spawn("bordeaux")
        demo.wait_until("its own word", lambda: "data folder is empty" in nodes.log("bordeaux"))
        self.wait_for_quarantine("bordeaux")
        nodes.stop("marseille")
        os.remove(self.data("marseille") + ".guard")
        nodes.spawn("marseille")
        demo.wait_until("its own word", lambda: "no guard file" in nodes.log("marseille"))

    def test_a_centre_to_which_the_others_do_not_listen_sends_people_away(self) -> None:
        nodes = self.nodes
        self.assertEqual(self.ready("bordeaux"), (200, "CONNECTED", None))
        self.check_that_it_outlives_a_clone("bordeaux")
        nodes.stop("bordeaux")
        shutil.rmtree(self.data("bordeaux"))
        os.remove(self.data("bordeaux") + ".guard")  # nothing tells it that it is not new
        nodes.spawn("bordeaux")
        demo.wait_until("its word", lambda: self.ready("bordeaux")
                        == (503, "QUARANTINED", "refused_by_peers"))
        demo.wait_until("lyon to be ready", lambda: self.ready("lyon") == (200, "CONNECTED", None))

    def check_that_it_outlives_a_clone(self, site: str) -> None:
        nodes = self.nodes
        shutil.copytree(nodes.path(site), nodes.path("clone"))
        settings, ports = pathlib.Path(nodes.settings("clone")), itertools.count(free_base(1))
        settings.write_text(re.sub(r'(?m)^(\w*listen = ".*:)\d+', lambda found: f"{found[1]}{next(ports)}",
                                   settings.read_text("utf-8")), "utf-8")
        nodes.spawn("clone")
        demo.wait_until("the duplicate", lambda: self.ready(site)[2] == "refused_by_peers" and all(
            "peer_reinstated" in nodes.log(peer) for peer in nodes.sites if peer != site), 60)
        nodes.stop("clone")
        demo.wait_until("the real node", lambda: self.ready(site) == (200, "CONNECTED", None), 60)

    def ready(self, site: str) -> tuple[int, str, str | None]:
        """Status, mode and reason of /readyz."""
        url = f'http://127.0.0.1:{self.nodes.port(site, "http_listen")}/readyz'
        try:
            with urllib.request.urlopen(url, timeout=30) as answer:
                code, body = answer.status, answer.read()
        except urllib.error.HTTPError as refused:
            code, body = refused.code, refused.read()
        except urllib.error.URLError:
            return 0, "", None
        told = json.loads(body)
        return code, told["mode"], told.get("reason")


if __name__ == "__main__":
    demo.main()
