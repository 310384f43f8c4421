"""Where alerts are drilled: a federation in network namespaces, watched as the samples of ops/alerts say, and
people who type what stands on the pages."""
import json
import os
import re
import shutil
import signal
import subprocess
import sys
from contextlib import suppress
from pathlib import Path
from typing import Any

import yaml  # type: ignore[import]
from alertmanagers import ALERTS, alertmanager_command, alertmanager_config, read_calls
from federation import Trouble, fetch, kill, launch, stop, wait_until
from federation.desk import Desk
from network import CLIENTS, PREFIX, Namespaces, run
from processes import Node
from shim import Levers
from target import Target

HERE = Path(__file__).resolve().parent
OPS = HERE.parents[1] / "ops"
OFFICE = CLIENTS  # the place that reaches all centres: who is on call sits there, and Prometheus runs
PROMETHEUS, ALERTMANAGER, CLUSTER, PHONE = 9090, 9093, 9094, 9095  # the samples' ports


class Places(Namespaces):  # type: ignore[misc]
    """Several federations of one process do not meet."""

    def __init__(self, stage: str, sites: list[str]):
        self.stage = stage
        super().__init__(sites, "lan")

    def name(self, place: str) -> str:
        return f"{PREFIX}{os.getpid()}-{self.stage}-{place}"


class Stage(Target):  # type: ignore[misc]
    """@param shorter What stands in a rule, and what stands there instead, by the rule's name."""

    def __init__(self, name: str, folder: str, bin_dir: str, sites: list[str], library: str,
                 shorter: dict[str, dict[str, str]]):
        super().__init__(folder, bin_dir, Places(name, sites), "lan", library)
        self.name, self.programs, self.shorter = name, os.path.abspath(bin_dir), shorter
        self.desks: dict[tuple[str, str], Desk] = {}
        self.waiting: dict[str, str] = {}  # exams for a reader, by urgency

    def make_programs(self) -> None:
        """`vigie` is the one of the office: what asks the nodes from outside is there."""
        self.bin = self.path("bin")
        os.mkdir(self.bin)
        for name in os.listdir(self.programs):
            if name != "vigie":
                os.symlink(os.path.join(self.programs, name), self.program(name))
        Path(self.program("vigie")).write_text(
            f"#!/bin/sh\nexec {' '.join(self.net.inside(OFFICE))} {self.programs}/vigie \"$@\"\n", "utf-8")
        os.chmod(self.program("vigie"), 0o755)

    def begin(self) -> None:
        self.bin = self.programs
        words = [word for site in self.sites
                 for word in ("--site", f"{site}={self.net.addresses[site]}:{self.net.base_port}")]
        self.make(self.net.base_port, "--extra-readers", "10", *words)
        self.make_programs()
        for site in self.sites:
            self.edit(self.settings(site), ('http_listen = "[^:]*:', 'http_listen = "0.0.0.0:'))
            levers = Levers(self.library, self.path(site, "shim.control")) if self.library else None
            self.nodes[site] = Node(self, site, levers)

    def start(self) -> None:
        for node in self.nodes.values():
            node.start()
        wait_until(f"a leader of {self.name}", self.has_leader, 40, every=0.5)
        self.watch()

    def http(self, site: str, path: str) -> str:
        return fetch(self.net.connect(site, self.port(site, "http_listen"), 5), path)

    def has_leader(self) -> bool:
        try:
            return bool(self.ask("status", patience=2)["has_leader"])
        except (Trouble, ValueError):
            return False

    # --- who watches ------------------------------------------------------------------------------

    def watch(self) -> None:
        """The repository's rules and samples, with the addresses of this place. Each centre has its own
        Prometheus and Alertmanager, and the Alertmanagers are clustered; all of them run in the office."""
        rules = yaml.safe_load((ALERTS / "rules.yml").read_text("utf-8"))
        for rule in (rule for group in rules["groups"] for rule in group["rules"]):
            for old, new in self.shorter.get(rule.get("alert") or rule["record"], {}).items():
                if old in rule["expr"]:
                    rule["expr"] = rule["expr"].replace(old, new)
                elif rule.get("for") == old:
                    rule["for"] = new
        prometheus = yaml.safe_load((ALERTS / "prometheus.yml").read_text("utf-8"))
        del prometheus["scrape_configs"][1:]  # no board runs here
        prometheus["scrape_configs"][0]["static_configs"] = [
            {"targets": [f"{self.net.addresses[site]}:{self.port(site, 'http_listen')}"],
             "labels": {"site": site}} for site in self.sites]
        for site in self.sites:
            os.mkdir(self.watch_folder(site))
            prometheus["alerting"]["alertmanagers"][0]["static_configs"] = [
                {"targets": [f"127.0.0.1:{self.watch_port(site, ALERTMANAGER)}"]}]
            for name, content in {"rules.yml": rules, "prometheus.yml": prometheus,
                                  "alertmanager.yml": alertmanager_config(site, PHONE)}.items():
                Path(self.watch_folder(site), name).write_text(yaml.safe_dump(content), "utf-8")
        self.beside("phone", sys.executable, str(HERE / "phone.py"), str(PHONE), self.path("calls"))
        self.start_watch()
        # A counter tells of what happened since it was first seen.
        wait_until("every Prometheus to have seen all", lambda: all(
            f'"site":"{site}"' in answer for site in self.sites
            for answer in self.ask_all(PROMETHEUS, "/api/v1/query?query=vigie_build_info")), 90, every=2)

    def watch_folder(self, site: str) -> str:
        """The first centre's stands for /etc/prometheus in the runbook's commands."""
        return str(self.path("prometheus" if site == self.sites[0] else f"prometheus-{site}"))

    def watch_port(self, site: str, port: int) -> int:
        return port + 100 * int(self.sites.index(site))

    def beside(self, name: str, *command: str) -> None:
        """A program in the office."""
        self.running[name] = launch([*self.net.inside(OFFICE), *command], self.log_file(name))

    def start_watch(self) -> None:
        cluster = [self.watch_port(site, CLUSTER) for site in self.sites]
        for site, own in zip(self.sites, cluster):
            folder = self.watch_folder(site)
            self.beside(f"prometheus-{site}", "prometheus", f"--config.file={folder}/prometheus.yml",
                        f"--storage.tsdb.path={folder}/tsdb",
                        f"--web.listen-address=127.0.0.1:{self.watch_port(site, PROMETHEUS)}")
            self.beside(f"prometheus-alertmanager-{site}",
                        *alertmanager_command(folder, self.watch_port(site, ALERTMANAGER), own, cluster))
        wait_until("Prometheus and Alertmanager", lambda: all(
            " 200 " in answer for port in (PROMETHEUS, ALERTMANAGER)
            for answer in self.ask_all(port, "/-/ready")), 90, every=0.5)

    def stop_watch(self) -> None:
        stop(*(self.running.pop(name) for name in list(self.running) if name.startswith("prometheus-")))

    def ask_all(self, port: int, path: str) -> list[str]:
        """The answer of each centre's Prometheus or Alertmanager."""
        return [self.asked(self.watch_port(site, port), path) for site in self.sites]

    def asked(self, port: int, path: str) -> str:
        try:
            return fetch(self.net.connect(OFFICE, port, 5), path)
        except OSError:
            return ""

    def calls(self, alert: str, since: float, **labels: str) -> list[dict[str, Any]]:
        """What the phone was told of it."""
        return [row for row in read_calls(self.path("calls")) if row["alertname"] == alert
                and row["at"] >= since and all(row.get(key) == value for key, value in labels.items())]

    def is_active(self, alert: str, **labels: str) -> bool:
        """For any Alertmanager; True, too, while one does not answer."""
        bodies = [answer.partition("\r\n\r\n")[2]
                  for answer in self.ask_all(ALERTMANAGER, "/api/v2/alerts?active=true")]
        return not all(bodies) or any(
            row["labels"]["alertname"] == alert and all(row["labels"].get(k) == v for k, v in labels.items())
            for body in bodies for row in json.loads(body))

    # --- who is on call ---------------------------------------------------------------------------

    def type(self, place: str, command: str) -> tuple[int, str]:
        """A command of a page, at the office or at a centre's machine. systemd is played: the nodes are ours.
        @return its exit code, and what it said"""
        unit = re.fullmatch(
            r"systemctl (\w+) (vigied|vigie-backup|prometheus prometheus-alertmanager)", command)
        if unit:
            return self.systemctl(place, unit[1], unit[2])
        at = self.path(place) if place != OFFICE else self.folder
        command = re.sub(r"/etc/vigie/client.toml", self.path("client.toml"), command)
        command = re.sub(r"/etc/vigie", at, command)
        command = re.sub(r"/srv/vigie/\w+|/var/lib/vigie/data", os.path.join(at, "data"), command)
        command = re.sub(r"/var/backups/vigie", os.path.join(at, "backups"), command)
        command = re.sub(r"/etc/prometheus", self.path("prometheus"), command)
        log = self.log_file(place) if place != OFFICE else os.devnull
        ran = subprocess.run(
            [*self.net.inside(place), "bash", "-c", f"journalctl() {{ cat '{log}'; }}\n{command}"], cwd=at,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, stdin=subprocess.DEVNULL, text=True,
            timeout=900, check=False, env={**os.environ, "VIGIE_CONFIG": self.path("client.toml"),
                                           "PATH": f"{self.programs}:{os.environ['PATH']}"})
        return ran.returncode, ran.stdout

    def systemctl(self, place: str, subcommand: str, unit: str) -> tuple[int, str]:
        if unit == "vigie-backup":
            service = (OPS / "packaging" / "vigie-backup.service").read_text("utf-8")
            return self.type(place, service.partition("ExecStart=/usr/bin/")[2].partition("\n")[0])
        if unit != "vigied":
            self.stop_watch()
            self.start_watch()
            return 0, ""
        node = self.nodes[place]
        if subcommand in ("stop", "restart"):
            node.terminate(30)
        if subcommand in ("start", "restart") and not node.is_up():
            node.start()
        return (0, "active") if node.is_up() else (0 if subcommand == "stop" else 3,
                                                   f"inactive: {node.ended()}")

    def desk(self, person: str, subcommand: str, *words: str) -> Desk:
        """The one at which they sit; it stays open."""
        if (person, subcommand) not in self.desks:
            desk = self.desks[person, subcommand] = Desk(self, subcommand, "--person", person, *words,
                                                         log=self.path(f"{subcommand}-{person}.log"))
            desk.hears("attached")
            if subcommand == "duty" and not desk.hears("duty")["head"]:
                desk.hears("take_duty")  # what nobody has is taken
        return self.desks[person, subcommand]

    def keep(self, what: str, output: str) -> None:
        """What a command of the page said, for whoever looks why a drill failed."""
        with open(self.path("typed"), "a", encoding="utf-8") as file:
            file.write(f"--- {what}\n{output}\n")

    def close(self, keep_files: bool = False) -> list[str]:
        """@return The failure of the journals' replay, if any. The files are then kept."""
        kill(*(desk.process for desk in self.desks.values()), *self.running.values())
        faults = []
        try:
            self.end()
        except Trouble as trouble:
            faults.append(str(trouble))
        for name in self.net.made:  # whoever still works there by themselves
            for number in run("ip", "netns", "pids", name).split():
                with suppress(ProcessLookupError):
                    os.kill(int(number), signal.SIGKILL)
        self.unmount(keep=bool(faults))
        self.net.close()
        if not keep_files and not faults:
            shutil.rmtree(self.folder, ignore_errors=True)
        return faults
