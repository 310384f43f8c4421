"""/readyz, the metrics, status, doctor and incidents agree on which centres are in service, wherever they
are asked."""
import itertools
import os
import pathlib
import shutil

import pytest

from federation import wait_until
from federation.wide_area import HOST, WideArea
from support.case import EndToEnd

pytestmark = pytest.mark.waits

SITES = ("lyon", "bordeaux", "marseille")


class InService(EndToEnd):
    def setUp(self) -> None:
        self.network = WideArea(lambda _one, _other: 0)
        self.addCleanup(self.network.close)
        self.nodes = nodes = self.federation(*SITES)
        for site, peer in itertools.permutations(SITES, 2):
            port = nodes.port(peer, "peer_listen")
            nodes.edit(nodes.settings(site), (f'address = "{HOST}:{port}"',
                                              f'address = "{HOST}:{self.network.relay(site, peer, port)}"'))
        head, *centres = pathlib.Path(nodes.path("client.toml")).read_text("utf-8").split("[[centre]]")
        for site in SITES:  # as on each centre's machine: all centres, its own first
            ordered = sorted(centres, key=lambda centre: f'site = "{site}"' not in centre)
            text = "[[centre]]".join(part + "\n" for part in (head, *ordered))
            pathlib.Path(nodes.path(f"{site}.toml")).write_text(text, "utf-8")
        nodes.start()

    def own_verdicts(self) -> dict[str, set[bool]]:
        return {site: {self.nodes.is_ready(site), self.nodes.metric(site, "vigie_in_service{") == 1}
                for site in SITES}

    def out_of_service(self, asked: str) -> set[str]:
        rows = self.nodes.ask("status", config=f"{asked}.toml")["sites"]
        return {row["site"] for row in rows if not row["in_service"]}

    def await_verdict(self, *out: str) -> None:
        def agree() -> bool:
            try:
                return (self.own_verdicts() == {site: {site not in out} for site in SITES}
                        and all(self.out_of_service(site) == set(out) for site in SITES))
            except OSError:  # a node is still starting
                return False
        wait_until(f"all to agree that {out or 'no centre'} is out of service", agree, 60, every=0.2)

    @pytest.mark.short
    def test_a_broken_link_is_a_warning_and_a_blocked_peer_port_is_an_outage(self) -> None:
        nodes = self.nodes
        leader = nodes.status()["sites"][0]["leader"]
        blocked, third = (site for site in SITES if site != leader)

        self.network.block(leader, blocked)
        for site in SITES:
            wait_until(f"a warning at {site}", lambda: "relayed through" in nodes.vigie(
                "status", config=f"{site}.toml"), 60, every=0.2)
        self.await_verdict()
        nodes.vigie("status", "--check", config=f"{third}.toml")
        self.assertGreater(sum(nodes.metric(site, "vigie_peer_relayed{") for site in SITES), 0)

        self.network.block(third, blocked)
        self.await_verdict(blocked)
        for site in SITES:
            config = f"{site}.toml"
            self.assertIn(f"problem: {blocked}: out of service",
                          nodes.vigie("status", "--check", config=config, code=75))
            self.assertIn(f"{blocked}: out of service", nodes.vigie("doctor", config=config, code=75))
            lines = nodes.vigie("incidents", config=config).splitlines()
            self.assertEqual([line.split(":")[0] for line in lines if not line.startswith("warning: ")],
                             [blocked] + [f"NO SERVICE at {site}"] * (site == blocked))
            self.assertIn("out of service", lines[0])
            self.assertIn(f'vigie_site_in_service{{site="{site}",centre="{blocked}"}} 0',
                          nodes.http(site, "/metrics"))
        self.assertIn("NO SERVICE", nodes.vigie("status", "--check", "--centre", blocked, code=69))
        self.assertIn('"mode":"CUT_OFF"', nodes.http(blocked, "/readyz"))

        self.network.heal()
        self.await_verdict()

    def test_two_wiped_centres_are_a_stopped_service(self) -> None:
        nodes, wiped = self.nodes, SITES[1:]
        for site in wiped:
            nodes.stop(site)
            shutil.rmtree(nodes.path(site, "data"))
            os.remove(nodes.path(site, "data.guard"))
        for site in wiped:
            nodes.spawn(site)

        def is_stopped() -> bool:
            try:
                is_noticed = nodes.metric("lyon", "vigie_raft_peer_quarantined{") == len(wiped)
                return is_noticed and self.own_verdicts() == {site: {False} for site in SITES}
            except OSError:  # a node is still starting
                return False
        wait_until("every centre to be out of service", is_stopped, 60, every=0.2)
        for site in SITES:
            config = f"{site}.toml"
            self.assertIn("problem: NO SERVICE", nodes.vigie("status", "--check", config=config, code=69))
            self.assertIn("vigienoleader", nodes.vigie("doctor", config=config, code=69))
        self.assertTrue(is_stopped(), "it stays so")
