"""One follower's syncs hang: its hospitals and clients move to the other centres."""
import sys
import time
from pathlib import Path

import pytest

from chaos import shim
from federation import ASSISTANT, wait_until
from hospitals import messages
from support.balancer import SITES, Balancer, new_order, open_readiness_port
from support.case import EndToEnd
from support.nodes import Nodes

pytestmark = [pytest.mark.waits, pytest.mark.represented_by("actors/host")]

MERGE = messages.message("ADT^A40", messages.patient("KEPT"), "MRG|FORMER^^^CHGAP^PI").encode()
READER = 101


class StalledDisk(EndToEnd):
    def setUp(self):
        nodes = self.nodes = Nodes(*SITES, more=("--profile", "wan"))
        self.addCleanup(nodes.end)
        library = shim.compile_shim(nodes.folder)
        self.levers = {site: shim.Levers(library, nodes.path(site + ".levers")) for site in SITES}
        for site, levers in self.levers.items():
            open_readiness_port(nodes, site)
            variables = map("=".join, levers.environment().items())
            nodes.run(site, ["env", *variables, nodes.program("vigied"), nodes.settings(site)])
        wait_until("service", lambda: all(map(nodes.is_ready, SITES)), 40)

    def connect_first_to(self, site, person):
        file = Path(self.nodes.person(person))
        head, *centres = file.read_text("utf-8").split("[[centre]]")
        centres.sort(key=lambda centre: f'site = "{site}"' not in centre)
        file.write_text("[[centre]]".join([head, *centres]), "utf-8")
        return str(file)

    def test_a_hospital_a_reader_and_a_search_move_within_thirty_seconds(self):
        nodes = self.nodes
        sites = tuple(sorted(SITES, key=lambda site: nodes.metric(site, "vigie_raft_is_leader")))
        stalled = sites[0]
        balancer = Balancer(self, nodes, "ch-gap-ris", sites, TLS="no-ssl")
        self.assertIn("MSA|AA|", balancer.send(new_order()))
        self.connect_first_to(stalled, READER)
        reader = self.desk(nodes, "read", "--person", str(READER), "--auto")
        reader.hears("attached", 30)

        self.levers[stalled].set("sync_delay_ms", 900_000)
        began = time.monotonic()
        self.assertIn("MSA|AA|", balancer.send(MERGE))
        self.assertIn("MSA|AA|", balancer.send(new_order()))
        took = time.monotonic() - began
        print(f"\nthe merge and the next order took {took:.1f} s", file=sys.stderr)
        self.assertLess(took, 30)

        reader.hears("attached", 30)
        found = nodes.ask("search", config=self.connect_first_to(stalled, ASSISTANT))
        self.assertEqual(len(found["exams"]), 2)
        self.assertIn(f"{stalled}: out of service: its disk has stalled",
                      nodes.vigie("status", "--check", code=75))
        self.assertRegex(nodes.http(sites[1], "/metrics"), 'vigie_problem.*kind="disk_stalled"')
