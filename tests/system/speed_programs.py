"""Checks the programs of ops/check speed, so that no measurement is lost to one that is missing."""
import os
import re
import shutil
import subprocess
from collections.abc import Iterable

BENCHMARK = ("vigied", "vigie-bench")
#: The programs that ops/verify runs.
CHECKERS = ("vigie", "vigie-verify", "vigie-journal-dump")
#: The programs that tests/bench/peers runs.
PEERS = {"rabbitmq": ("/usr/lib/rabbitmq/bin/rabbitmq-server", "/usr/lib/rabbitmq/bin/rabbitmqctl", "epmd"),
         "nats": ("nats-server",), "nats-sync": ("nats-server",)}
#: Debian 13's. NATS 2.9 has no sync_interval, and early releases of 2.10 do not apply it to their Raft logs.
SYNCED_NATS_MIN = (2, 10, 27)
LOADER_FAILED = 127


def peer_environment() -> dict[str, str]:
    """Debian puts nats-server in /usr/sbin, which is only on root's PATH."""
    return {**os.environ, "PATH": os.pathsep.join([*os.get_exec_path(), "/usr/sbin"]),
            "GO111MODULE": "off", "GOFLAGS": "", "GOPATH": "/usr/share/gocode"}


def start_errors(folder: str, programs: Iterable[str]) -> list[str]:
    """Starts each program, because one that was built on another Debian release lacks its libraries."""
    errors = []
    for program in (os.path.join(folder, name) for name in programs):
        try:
            done = subprocess.run([program, "--help"], capture_output=True, text=True, check=False)
            if done.returncode == LOADER_FAILED:
                errors.append(done.stderr.strip())
        except OSError as why:
            errors.append(f"{program}: {why.strerror}")
    return errors


def nats_sync_problem() -> str | None:
    version = subprocess.run(["nats-server", "--version"], env=peer_environment(), stdout=subprocess.PIPE,
                             text=True, check=False).stdout.strip()
    if tuple(map(int, re.findall(r"\d+", version))) >= SYNCED_NATS_MIN:
        return None
    needed = ".".join(map(str, SYNCED_NATS_MIN))
    return f'syncing every write needs NATS {needed} or later, as in Debian 13, but this is "{version}"'


def peer_problem(peer: str) -> str | None:
    """Why this machine cannot measure the peer, and the remedy."""
    path = peer_environment()["PATH"]
    if missing := [program for program in ("go", *PEERS[peer]) if not shutil.which(program, path=path)]:
        return f"{', '.join(missing)} not found; run ops/setup --peers"
    return nats_sync_problem() if peer == "nats-sync" else None
