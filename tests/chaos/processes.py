"""The processes of a run: nodes, and clients that load them. All of them die with this one."""
import signal
import subprocess
import time
from dataclasses import dataclass
from typing import Any

from federation import fetch, kill, launch, stop
from network import CLIENTS


def boottime_ms() -> float:
    """The clock of the clients' histories."""
    return time.clock_gettime(time.CLOCK_BOOTTIME) * 1000


class Node:
    """One centre's vigied."""

    def __init__(self, target: Any, site: str, levers: Any):
        self.site, self.net, self.levers = site, target.net, levers
        self.log, self.http = target.log_file(site), target.port(site, "http_listen")
        self.command = [*self.net.inside(site), target.program("vigied"), target.settings(site)]
        self.process: subprocess.Popen[bytes] | None = None
        self.stopped = False

    def start(self) -> None:
        self.stopped = False
        self.process = launch(self.command, self.log, self.levers and self.levers.environment())

    def ended(self) -> int | None:
        """Its exit code, once; None: it runs, or nobody started it."""
        if self.process is None or self.process.poll() is None:
            return None
        code = self.process.returncode
        self.process = None
        return code

    def is_up(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def signal(self, number: int) -> None:
        if self.process is not None and self.is_up():
            self.process.send_signal(number)
            self.stopped = number == signal.SIGSTOP if number != signal.SIGKILL else False

    def kill(self) -> None:
        if self.process is not None:
            kill(self.process)
            self.process = None

    def terminate(self, seconds: float) -> int | None:
        """SIGTERM; its exit code, None if it had to be killed or did not run."""
        code = stop(self.process, seconds=seconds)[0] if self.process else None
        self.process = None
        return code

    def metrics(self, seconds: float = 1.0) -> dict[str, float]:
        """What it says of itself; empty: it does not answer."""
        try:
            said = fetch(self.net.connect(self.site, self.http, seconds), "/metrics")
        except OSError:
            return {}
        found = {}
        for line in said.splitlines():
            name, _, value = line.rpartition(" ")
            if line.startswith("vigie_raft_") and "," not in name:
                found[name.partition("{")[0]] = float(value)
        return found


@dataclass
class Client:
    """One process with a history."""
    name: str
    place: str
    process: subprocess.Popen[bytes]
    history: str

    @property
    def reaches_all(self) -> bool:
        return self.place == CLIENTS
