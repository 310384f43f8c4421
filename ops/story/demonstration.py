"""The demonstration federation: its hospitals, its hastened times, and what outlives the story.

Its folder is all there is to know: DIR/<site>/{site.toml,data,vigied.log}, DIR/people, DIR/histories,
DIR/reports, and DIR/demo.json, which says what runs.
"""
import contextlib
import fcntl
import json
import os
import shutil
import signal
import socket
import sys
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any

from federation import Federation, Trouble, Value, kill, wait_until
from federation.ports import free_base

HERE = os.path.dirname(os.path.abspath(__file__))
SITES = ("lyon", "bordeaux", "marseille")
MARKER = "demo.json"
#: An evening takes half a minute here: waits before others may read are as short.
HASTENED = {"relax_any": "1500 ms", "relax_overflow": "3 s", "bundle": "2 s", "delivery_owner_timeout": "5 s"}
#: Timeouts that a slow machine could run into: their value during the story, and in a real guard.
SUSPENDED = {"offer_timeout": ("10 min", "30 s"), "offer_timeout_p0": ("10 min", "15 s"),
             "claim_lease": ("1 h", "3 min")}
#: Seconds after which a wait is a failure. The story waits for conditions, so this only ends a hang.
TIMEOUT = 240


def is_ours(pid: int, word: str) -> bool:
    """Does `pid` still run what it was started as? Ids of processes are used again."""
    try:
        return word.encode() in Path(f"/proc/{pid}/cmdline").read_bytes()
    except OSError:
        return False


class Demonstration(Federation):
    survives = True  # until ops/run --stop

    def __init__(self, folder: str, bin_dir: str):
        super().__init__(folder, bin_dir, SITES)
        self.pids: dict[str, int] = {}  # also of an earlier run; "hospital" is the listener
        self.listener = ""
        self.guest_exam = ""  # the exam of --images, which is left for the guest to read

    # --- making -----------------------------------------------------------------------------------

    def clear(self) -> None:
        """Makes the folder empty. Only one that is empty, or was made by this, is touched."""
        if os.path.isdir(self.folder) and os.listdir(self.folder):
            if not os.path.exists(self.path(MARKER)):
                raise Trouble(f"{self.folder} is not empty and is not from an earlier run: "
                              "choose another directory")
            shutil.rmtree(self.folder)
        self.guest_exam = ""
        os.makedirs(self.path("histories"), exist_ok=True)
        os.makedirs(self.path("reports"), exist_ok=True)
        self.save()

    def begin(self, base_port: int = 0) -> None:
        try:
            self.make(base_port or free_base(len(SITES)))
        except OSError as error:
            raise Trouble(str(error)) from error
        rules = {**HASTENED, **{rule: value for rule, (value, _) in SUSPENDED.items()},
                 "duty_succession": "24 h"}  # the duty waits for the guest
        self.edit("directory.toml", *((rf'(?m)^{rule} = "[^"]*"', f'{rule} = "{value}"')
                                      for rule, value in rules.items()))
        for site in SITES:
            self.only(site)
        self.listener = self.toml(SITES[0], "site.toml")["feed"][0]["results"].removeprefix("mllp://")
        self.save()

    def save(self) -> None:
        state = {"pids": self.pids, "listener": self.listener, "bin": self.bin, "guest_exam": self.guest_exam}
        Path(self.path(MARKER + ".new")).write_text(json.dumps(state), "utf-8")
        os.replace(self.path(MARKER + ".new"), self.path(MARKER))

    def load(self) -> bool:
        """What an earlier run left running. @return is there anything."""
        try:
            state = json.loads(Path(self.path(MARKER)).read_bytes())
        except (OSError, ValueError):
            return False
        self.pids = {name: pid for name, pid in state["pids"].items() if is_ours(pid, self.folder)}
        self.listener, self.bin = state["listener"], self.bin or state["bin"]
        self.guest_exam = state.get("guest_exam", "")
        self.running = {name: child for name, child in self.running.items() if child.poll() is None}
        return bool(self.pids)

    def publish(self, name: str, content: object) -> None:
        """Writes a JSON file that the boards serve."""
        new = Path(self.path("pages", "." + name))  # a board serves no hidden file
        new.write_text(json.dumps(content), "utf-8")
        new.replace(new.with_name(name))

    # --- running ----------------------------------------------------------------------------------

    def run(self, name: str, command: list[str]) -> None:
        super().run(name, command)
        self.pids[name] = self.running[name].pid
        self.save()

    def start_nodes(self, sites: Sequence[str] = SITES) -> None:
        for site in sites:
            self.spawn(site)
        self.wait_ready(sites)

    def start_hospital(self, forward: str) -> None:
        command = [sys.executable, os.path.join(HERE, "hospital.py"), "--listen", self.listener,
                   "--reports", self.path("reports"), "--log", self.path("reports.log")]
        self.run("hospital", command + (["--forward", forward] if forward else []))
        host, _, port = self.listener.rpartition(":")

        def answers() -> bool:
            try:
                socket.create_connection((host, int(port)), 1).close()
                return True
            except OSError:
                return False
        wait_until("the hospitals' listener", answers, TIMEOUT, self.log_file("hospital"))

    @contextlib.contextmanager
    def failure_of(self, site: str) -> Iterator[None]:
        """For a scene that kills a centre. Several processes play them, and two at once would end the quorum.
        @raise Trouble"""
        with open(self.path("failure.lock"), "w", encoding="utf-8") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                raise Trouble("a centre is already failing: try again when it is back") from None
            self.load()
            if missing := [name for name in SITES if not self.is_alive(name)]:
                raise Trouble(f"not running in {self.folder}: {', '.join(missing)}; run ops/run first")
            self.publish("demonstration.json", {"failing": site})
            try:
                yield
            finally:
                self.publish("demonstration.json", {"failing": ""})

    def kill9(self, site: str) -> None:
        if site in self.running:
            kill(self.running.pop(site))
        else:
            self.signal(site, signal.SIGKILL)
            wait_until(f"{site} to end", lambda: not self.is_alive(site), TIMEOUT)
        del self.pids[site]
        self.save()

    def stop(self, names: Iterable[str] = (), seconds: float = 60) -> list[str]:
        """SIGTERM to all at once, then waits. @return those that had to be killed."""
        names = [name for name in names or self.pids if name in self.pids]
        for name in names:
            self.signal(name, signal.SIGTERM)
        end = time.monotonic() + seconds
        while any(self.is_alive(n) for n in names) and time.monotonic() < end:
            time.sleep(0.02)
        stubborn = [n for n in names if self.is_alive(n)]
        for name in stubborn:
            self.signal(name, signal.SIGKILL)
        wait_until("the killed processes to end", lambda: not any(map(self.is_alive, stubborn)), TIMEOUT)
        for name in names:
            if name in self.running:
                self.running.pop(name).wait()
            self.pids.pop(name, None)
        if os.path.isdir(self.folder):
            self.save()
        return stubborn

    def signal(self, name: str, number: int) -> None:
        """To its process group, so that a command that it is running ends too."""
        with contextlib.suppress(ProcessLookupError):
            if is_ours(self.pids[name], self.folder):
                os.killpg(self.pids[name], number)

    def is_alive(self, name: str) -> bool:
        if name in self.running:
            return self.running[name].poll() is None
        return name in self.pids and is_ours(self.pids[name], self.folder)

    def wait(self, what: str, check: Callable[[], Value | None], log: str = "", every: float = 0.05) -> Value:
        """As wait_until(), but fails as soon as a process ends that nobody stopped."""
        def checked() -> Value | None:
            self.check_alive()
            return check()
        return wait_until(what, checked, TIMEOUT, log, every)

    def check_alive(self) -> None:
        """@raise Trouble if a process ended that nobody stopped."""
        for name, process in self.running.items():
            if process.poll() is not None:
                raise Trouble(f"{name} exited unexpectedly (code {process.returncode})", self.log_file(name))

    # --- looking ----------------------------------------------------------------------------------

    def vigie(self, *words: str, config: str | None = "client.toml", code: int | None = 0,
              patience: int = 50) -> str:
        return super().vigie(*words, config=config, code=code, patience=patience)

    def wait_ready(self, sites: Iterable[str]) -> None:
        for site in sites:
            self.wait(f"{site} to be ready (/readyz)", lambda: self.is_ready(site), self.log_file(site))

    def seen_by(self, site: str) -> list[dict[str, Any]]:
        """All centres, as this one knows them."""
        return list(self.ask("status", config=os.path.join("at", site + ".toml"))["sites"])

    def status_of(self, site: str) -> dict[str, Any]:
        """A node's own row, from its own mouth."""
        return next(row for row in self.seen_by(site) if row["site"] == site)

    def wait_same(self) -> None:
        """Until each node knows of all others, and all are at one index."""
        def same() -> bool:
            views = [row for site in SITES for row in self.seen_by(site)]
            return len({(row["applied_index"], row["digest"]) for row in views}) == 1
        self.wait("all nodes to report the same log index", same, self.log_file(SITES[0]), 0.2)

    def leader(self) -> str:
        def known() -> str:
            for site in filter(self.is_alive, SITES):
                with contextlib.suppress(Trouble):
                    if self.status_of(site).get("raft") == "leader":
                        return site
            return ""
        return wait_until("a leader", known, TIMEOUT)

    def doors(self, establishment: str, first: str) -> list[tuple[str, str, int]]:
        """Where a hospital's orders may go, `first` first: (centre, host, port)."""
        found = []
        for site in sorted(SITES, key=lambda s: s != first):
            for feed in self.toml(site, "site.toml")["feed"]:
                if establishment in feed["establishments"]:
                    host, _, port = feed["listen"].rpartition(":")
                    found.append((site, host, int(port)))
        return found

    def establishment_of(self, names: list[str]) -> str:
        """The establishment that a message names, by the feeds' identifiers; empty: none."""
        wanted = {name.lower() for name in names if name}
        for feed in self.toml(SITES[0], "site.toml")["feed"]:
            for establishment, known in feed.get("identifiers", {}).items():
                if wanted & {str(k).lower() for k in known}:
                    return str(establishment)
        return ""

    def home_of(self, establishment: str) -> str:
        return next((str(place["doors"][0]) for place in self.toml("directory.toml")["establishment"]
                     if place["name"] == establishment), SITES[0])
