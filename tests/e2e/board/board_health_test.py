"""A board's /healthz, /readyz and /metrics, as the installer and a real Prometheus see them."""
import json
import ssl
import subprocess
import urllib.error
import urllib.request
from pathlib import Path
from unittest import mock

import pytest
import yaml  # type: ignore[import]

from federation import kill, wait_until
from federation.cut import shorten_timers
from installer import channel, inventory, machine, monitoring
from installer.system import Failure
from support.case import EndToEnd
from support.programs import OPS

pytestmark = pytest.mark.waits

TIMEOUT = 90


class Health(EndToEnd):
    def begin(self, *sites: str) -> None:
        nodes = self.nodes = self.federation(*sites)
        certificate = nodes.path("lyon", "tls.pem")
        subprocess.run([*channel.NEW_CERTIFICATE, "-subj", "/CN=board", "-keyout", nodes.path("lyon/tls.key"),
                        "-addext", "subjectAltName=IP:127.0.0.1", "-out", certificate],
                       capture_output=True, check=True)
        nodes.edit("lyon/board.toml", (r"\A", 'certificate = "tls.pem"\nprivate_key = "tls.key"\n'))
        self.context = ssl.create_default_context(cafile=certificate)
        self.address = nodes.toml("lyon", "board.toml")["listen"]
        self.start_board()

    def start_board(self) -> None:
        self.board = self.nodes.start_board(wait=False)
        machine.wait_for_http("vigie-board", self.address, "/healthz", TIMEOUT, True)

    def get(self, path: str) -> tuple[int, str]:
        try:
            reply = urllib.request.urlopen(f"https://{self.address}{path}", context=self.context)
        except urllib.error.HTTPError as error:
            reply = error
        with reply:
            return reply.status, reply.read().decode()

    def becomes(self, status: int, **facts: bool) -> None:
        def is_so() -> bool:
            code, text = self.get("/readyz")
            return code == status and facts.items() <= json.loads(text).items()
        wait_until(f"{status} {facts}", is_so, TIMEOUT, every=0.3)

    @pytest.mark.short
    def test_a_board_is_ready_while_its_users_can_work(self) -> None:
        self.begin("lyon", "bordeaux", "marseille")
        self.becomes(503, has_node=False)
        with self.assertRaisesRegex(Failure, "vigie-board is not ready"):
            machine.wait_for_http("vigie-board", self.address, "/readyz", 0, True)
        shorten_timers(self.nodes, "lyon", 10)
        self.nodes.start()
        self.becomes(200, has_node=True, has_leader=True, works_alone=False)
        metrics = self.get("/metrics")[1]
        subprocess.run(["promtool", "check", "metrics"], input=metrics, text=True, check=True)
        self.assertIn('vigie_board_ready{site="lyon"} 1', metrics)
        self.assertNotRegex(metrics, r'\{(?!site="lyon"\})')
        kill(self.nodes.running.pop("bordeaux"), self.nodes.running.pop("marseille"))
        self.becomes(503, has_node=True, has_leader=False)
        wait_until("the question", lambda: "awaiting" in self.nodes.vigie("local", "--json", code=None),
                   TIMEOUT, every=1)
        self.nodes.vigie("local", "confirm", config=self.nodes.person(101))
        self.becomes(200, has_leader=False, works_alone=True)
        kill(self.nodes.running.pop("lyon"))
        self.becomes(503, has_node=False, works_alone=False)

        self.nodes.stop(self.board.name)
        self.nodes.edit("lyon/board.toml", (r"(?m)^key_file = .*\n", ""))
        self.start_board()
        self.becomes(200)

    def test_prometheus_pages_for_a_dead_board_until_it_is_back(self) -> None:
        self.begin("lyon")
        nodes = self.nodes
        nodes.start()
        self.enterContext(mock.patch.object(monitoring, "SAMPLES", OPS / "alerts"))
        centre = inventory.Centre("lyon", "LYS", "127.0.0.1", board_url="https://" + self.address)
        jobs = monitoring.prometheus(inventory.Inventory("test", "A", [centre]))["scrape_configs"][:2]
        jobs[0]["static_configs"][0]["targets"] = [nodes.toml("lyon", "site.toml")["http_listen"]]
        rules = (monitoring.SAMPLES / "rules.yml").read_text("utf-8").replace("offset 45s", "offset 2s")
        Path(nodes.path("rules.yml")).write_text(rules.replace("for: 1m", "for: 2s"), "utf-8")
        Path(nodes.path("prometheus.yml")).write_text(yaml.safe_dump({
            "global": {"scrape_interval": "2s", "evaluation_interval": "2s"}, "rule_files": ["rules.yml"],
            "scrape_configs": jobs}), "utf-8")
        address = f"127.0.0.1:{nodes.port('lyon', 'client_listen') + 4}"
        nodes.run("prometheus", ["prometheus", "--config.file", nodes.path("prometheus.yml"),
                                 "--storage.tsdb.path", nodes.path("tsdb"), "--web.listen-address", address])
        machine.wait_for_http("prometheus", address, "/-/ready", TIMEOUT)

        def has(path: str, text: str) -> bool:
            with urllib.request.urlopen(f"http://{address}/api/v1/{path}") as reply:
                return text in reply.read().decode()
        page = "Restore the service at lyon. Its web board is down"
        wait_until("a scrape", lambda: has("query?query=vigie_board_ready", '"1"'), TIMEOUT, every=0.5)
        self.board.kill()
        wait_until("the page", lambda: has("alerts", page), TIMEOUT, every=0.5)
        self.start_board()
        wait_until("its end", lambda: not has("alerts", "VigieBoardDown"), TIMEOUT, every=0.5)
