"""The monitored centres of ops/check paging, with hospitals, a PACS and accounts. Everything outside a
centre runs in the office's network namespace, which the calling thread must have entered."""
import contextlib
import datetime
import json
import os
import shlex
import time
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path

from federation import ASSISTANT, Trouble, gateway, kill, stop, wait_until
from federation.board import Board
from federation.cut import Cuttable
from federation.orthanc import Orthanc
from installer import settings, system
from installer.inventory import Centre, Inventory
from monitored import SITES, Monitored
from support.authority import Authority
from support.board.failover_rig import PASSWORD, TIMEOUT
from support.pacs.rig import NUMBERS

#: By home centre.
HOSPITALS = {"lyon": "ch-vienne", "bordeaux": "ch-dax", "marseille": "ch-gap"}
PACS_PORT, RESULTS_PORT = 8042, 6663
QUIET_SECONDS = 30  # the gateway's default
FAULTY_PERSON, QUERIES_PER_SECOND = 103, 2000
RESULTS_PROXY = """listen results
  timeout connect 3s
  timeout client 1h
  timeout server 1h
  bind {address} ssl crt {folder}/hospital.pem ca-file {folder}/ca.pem verify required
  server ris {listener}
"""


def failover_order(home: str) -> tuple[str, ...]:
    return (home, *(site for site in SITES if site != home))


class Installation(Monitored):
    def __init__(self, folder: str, bin_dir: str, log: Callable[[str], None]):
        super().__init__("rehearsal", folder, bin_dir, log)
        self.authority = Authority(folder)
        self.evidence = Cuttable(folder, bin_dir, SITES)  # receives the reports, and runs the verifier
        self.orthanc = Orthanc(self, PACS_PORT, is_confined=False)
        self.pacs = [{"name": "pacs", **self.orthanc.cfind, "address": f"{self.office}:{PACS_PORT + 1}",
                      "hospital": [{"name": name, "issuers": [name]} for name in HOSPITALS.values()]}]

    def end(self) -> None:
        kill(*self.evidence.running.values())
        self.evidence.network.close()
        super().end()

    def install(self) -> None:
        self.begin()
        os.mkdir(self.path("histories"))
        self.names = {person["id"]: person["name"] for person in self.toml("directory.toml")["person"]}
        self.edit("directory.toml", (r"(?m)^group = .*\noverflow = .*", 'group = "tous"'),
                  *((rf'recipients = \["{name}-ris"\]', r"images_from_pacs = true\n\g<0>")
                    for name in HOSPITALS.values()))
        self.authority.make_browser_store(self.path(".pki", "nssdb"))
        self.receive_reports()
        for site in SITES:
            self.configure(site)
            self.add_gateway_account(site)
        self.orthanc.start()
        self.start()
        self.assistant_token = self.token(ASSISTANT, "assistant")

    def record_events(self) -> None:
        """For the verifier."""
        self.run("events", [self.program("vigie"), "-C", self.person(ASSISTANT), "--patience", "3600",
                            "--history", self.path("histories"), "watch"])

    def receive_reports(self) -> None:
        self.evidence.listen()
        self.authority.issue("hospital.test", self.office, *[self.path("hospital.pem")] * 2)
        listener = self.toml(SITES[0], "site.toml")["feed"][0]["results"].removeprefix("mllp://")
        Path(self.path("results.cfg")).write_text(RESULTS_PROXY.format(
            address=f"{self.office}:{RESULTS_PORT}", folder=self.folder, listener=listener), "utf-8")
        self.run("results", ["/usr/sbin/haproxy", "-db", "-f", self.path("results.cfg")])

    def configure(self, site: str) -> None:
        """With the installer's timing profile."""
        address = self.net.addresses[site]
        self.authority.issue(f"{site}.test", address, *[self.path(site, "feed.pem")] * 2)
        tls = {"transport": "tls", "allow_from": [f"{self.office}/32"], "client_ca": "../ca.pem",
               "server_cert": "feed.pem", "server_key": "feed.pem",
               "results": f"mllps://{self.office}:{RESULTS_PORT}"}
        self.edit(self.settings(site), (r"transport = .*\nresults = .*\n", settings.toml(tls)),
                  (r'(?m)^listen = "127.0.0.1', f'listen = "{address}'),
                  ('profile = "lan"', f'profile = "wan"\nready_listen = "{address}:{settings.READY_PORT}"'))
        others = {other: self.board_url(other) for other in failover_order(site)[1:]}
        self.edit(f"{site}/board.toml", (r"\A", settings.toml({"other_boards": others})))

    def renew_certificate(self, site: str, days: int) -> float:
        chain = Path(self.path(site, "tls.pem"))
        self.authority.issue(site, self.net.addresses[site], str(chain), self.path(site, "tls.key"), days)
        chain.write_bytes(chain.read_bytes() + Path(self.authority.certificate).read_bytes())
        self.restart("board", site)
        return time.time()

    def add_gateway_account(self, site: str) -> None:
        number, name = gateway.PERSON_ID + SITES.index(site), f"vigie-pacs-{site}"
        person = {"id": number, "name": name, "roles": ["gateway"], "site": site}
        key = {"id": number, "person": name, "key": system.public_key(Path(self.path(site, "pacs.key")))}
        self.edit("directory.toml",
                  (r"\Z", f"\n[[person]]\n{settings.toml(person)}\n[[key]]\n{settings.toml(key)}"))

    def install_monitoring(self, inventory: Inventory, centre: Centre) -> None:
        """Like the installer, starts the centre's gateway first: its absence would page."""
        site, entries = centre.name, self.toml("directory.toml")["site"]
        members = [settings.Member(one, entry["id"], entry["node_key"])
                   for one, entry in zip(inventory.centre, entries)]
        if table := settings.gateway(inventory, members, members[SITES.index(site)]):
            file = Path(self.path(site, "pacs.toml"))
            file.write_text(settings.toml(table | {"key_file": "pacs.key"}), "utf-8")
            self.commands[f"pacs-{site}"] = [self.program("vigie-pacs"), str(file)]
            self.restart("pacs", site)
        super().install_monitoring(inventory, centre)

    def administer(self, *words: str) -> dict[str, str]:
        """Records the reply for the verifier."""
        history = self.path("histories", f"administrator-{next(NUMBERS)}.jsonl")
        return self.ask("--history", history, *words, patience=50)

    def enrol(self, person: int) -> None:
        account = {"name": self.names[person], "password": PASSWORD}
        command = Board(self.board_url(SITES[0])).ask("enrol", account)["command"]
        self.administer(*shlex.split(command)[1:])

    def token(self, person: int, role: str) -> str:
        last_day = str(datetime.date.today() + datetime.timedelta(30))
        return self.administer("token", "create", str(person), "--role", role, "--until", last_day)["token"]

    def assistant(self, site: str) -> Board:
        board = Board(self.board_url(site))
        board.opener.addheaders.append(("Authorization", "Bearer " + self.assistant_token))
        return board

    def is_leader(self, site: str) -> bool:
        return bool(self.metric(site, "vigie_raft_is_leader"))

    def programs_at(self, site: str) -> list[str]:
        return [name.removesuffix(f"-{site}") for name in self.commands if name.endswith(f"-{site}")]

    def lose(self, site: str) -> None:
        """Like a machine without power, it closes no connection."""
        self.net.isolate(site)
        self.nodes[site].kill()
        for program in reversed(self.programs_at(site)):
            self.crash(program, site)

    def repair(self, site: str) -> None:
        self.repaired = min(self.repaired, time.time())
        self.net.heal()
        self.nodes[site].start()
        for program in self.programs_at(site):
            self.restart(program, site)
        wait_until(f"{site} to be in service", lambda: self.is_ready(site), TIMEOUT, every=0.5)
        wait_until(f"the board of {site}", lambda: self.is_board_ready(site), TIMEOUT, every=0.5)

    def is_board_ready(self, site: str) -> bool:
        try:
            with urllib.request.urlopen(self.board_url(site) + "/readyz", timeout=10) as reply:
                return bool(json.load(reply)["has_leader"])
        except OSError:
            return False

    @contextlib.contextmanager
    def query_loop(self, site: str) -> Iterator[None]:
        name, file = "query-loop", self.only(site, self.person(FAULTY_PERSON))
        self.run(name, [self.program("vigie-faulty-client"), "queries", file, str(QUERIES_PER_SECOND)])
        yield
        if stop(self.running.pop(name)) != [0]:
            raise Trouble("the query loop has failed")
        counts = json.loads(Path(self.log_file(name)).read_text("utf-8").splitlines()[-1])
        self.announce(f"{site} has answered {counts['ok']:,} of the loop's {counts['sent']:,} queries")
        if not counts["ok"]:
            self.faults.append(f"the query loop did not reach {site}")

    def check_processes(self) -> None:
        nodes = {site: node.process for site, node in self.nodes.items() if node.process}
        for name, process in (nodes | self.running | self.evidence.running).items():
            if process.poll() is not None:
                raise Trouble(f"{name} has exited with {process.returncode}")

    def verify_journals(self) -> None:
        """Stops the nodes. @raise Trouble"""
        self.check_processes()
        self.evidence.wait_for_equal_digests()
        stop(self.running.pop("events"))
        stop(*(node.process for node in self.nodes.values()))
        verdict = self.evidence.verify()
        for note in verdict["notes"]:
            self.announce(f"ops/verify: {note}")
        self.announce(f"ops/verify: no violation in {verdict['entries']:,} log entries and "
                      f"{verdict['reports_delivered']} reports")
