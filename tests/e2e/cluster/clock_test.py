"""Real nodes whose clocks are wrong. The chaos rig's shim changes what each process reads."""
import json
import re
import time
import uuid
from datetime import datetime
from pathlib import Path
from unittest import mock

import pytest

from chaos import shim
from federation import ASSISTANT, wait_until
from support.case import EndToEnd

pytestmark = pytest.mark.represented_by("actors/host")

DAY = 86400


class Clock(EndToEnd):
    def setUp(self):
        self.nodes = self.federation("lyon", "bordeaux", "marseille")
        library = shim.compile_shim(self.nodes.folder)
        self.levers = {site: shim.Levers(library, self.nodes.path(site + ".levers"))
                       for site in self.nodes.sites}
        self.nodes.listen()

    def set_clocks(self, *days):
        for levers, ahead in zip(self.levers.values(), days):
            levers.set("wall_offset_ms", ahead * DAY * 1000)

    def cold_start(self, *days):
        for site in set(self.nodes.sites) & set(self.nodes.running):
            self.nodes.stop(site)
        self.set_clocks(*days)
        boot = Path(self.nodes.path("boot_id"))
        boot.write_text(str(uuid.uuid4()), "utf-8")
        for site in self.nodes.sites:
            with mock.patch.dict(self.nodes.variables, self.levers[site].environment(),
                                 VIGIE_CHAOS_BOOT_ID=str(boot)):
                self.nodes.spawn(site)
        wait_until("service", lambda: all(map(self.nodes.is_ready, self.nodes.sites)))
        wait_until("level 10", lambda: self.nodes.status()["sites"][0]["level"] >= 10)

    def order(self, number):
        return json.loads(self.nodes.vigie("submit", "--json", "-e", "mesa-xyz", "-o", number))["exam"]

    def days_ahead(self, exam):
        received = json.loads(self.nodes.vigie("exam", exam, "--json"))["received_at"]
        return round((datetime.fromisoformat(received).timestamp() - time.time()) / DAY)

    def administrator_for_a_year(self):
        """The client file of a second key."""
        public = self.nodes.vigie("key", "new", self.nodes.path("yearly.key"), config=None).splitlines()[0]
        self.nodes.vigie("key", "confirm", "403", public)
        client = Path(self.nodes.path("client.toml")).read_text("utf-8")
        Path(self.nodes.path("yearly.toml")).write_text(
            re.sub("key_file = .*", 'key_file = "yearly.key"', client), "utf-8")
        return "yearly.toml"

    def test_one_wrong_clock_is_outvoted_and_a_wrong_majority_is_corrected_with_an_expired_key(self):
        nodes = self.nodes
        self.cold_start(400, 0, 0)
        first = self.order("FIRST")
        self.assertEqual(self.days_ahead(first), 0)
        administrator = self.administrator_for_a_year()

        self.cold_start(400, 400, 400)
        second = self.order("SECOND")
        self.assertEqual(self.days_ahead(second), 400)
        self.set_clocks(0, 0, 0)
        wait_until("the alert", lambda: all(
            nodes.metric(site, "vigie_federation_time_ahead_seconds") > 399 * DAY for site in nodes.sites))
        self.assertEqual(nodes.metric("lyon", "vigie_retention_suspended"), 1)
        nodes.vigie("status", "--check", code=75)
        self.assertIn("ahead of most centres' clocks", nodes.vigie("doctor", code=75))
        nodes.vigie("clock", "correct", config=nodes.person(ASSISTANT), code=77)

        wait_until("the expired key", lambda: nodes.vigie("clock", config=administrator, code=None))
        self.assertEqual(nodes.vigie("exams", config=administrator, code=None), "")
        self.assertIn("needs no correction", nodes.vigie("clock", "correct", config=administrator))
        nodes.catch_up()
        nodes.vigie("exams", config=administrator)
        self.assertEqual([self.days_ahead(exam) for exam in (first, second)], [0, 0])
        self.assertEqual(nodes.metric("lyon", "vigie_retention_suspended"), 0)
        yesterday, tomorrow = (time.strftime("%F", time.localtime(time.time() + days * DAY))
                               for days in (-1, 1))
        for bound, day, count in (("--until", tomorrow, 2), ("--from", yesterday, 2),
                                  ("--from", tomorrow, 0)):
            found = nodes.vigie("search", bound, day, config=nodes.person(ASSISTANT), code=None)
            self.assertEqual(found.count("mesa-xyz"), count, bound + day)
        self.assertLess(nodes.status()["calendars_days"], 402)

        for role, pace in (("regulate", "think"), ("acquire", "acquire"), ("read", "read")):
            nodes.vigie(role, "--auto", "--count", "2", f"--{pace}-seconds", "0")
        for report in wait_until("a report", lambda: list(Path(nodes.path("reports")).iterdir())):
            sent = wait_until("its text", lambda: report.read_text("latin-1")).split("|")[6]
            self.assertAlmostEqual(datetime.strptime(sent[:8], "%Y%m%d").timestamp(), time.time(),
                                   delta=2 * DAY)
