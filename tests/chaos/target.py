"""The federation that is struck: its nodes in their places of the network, and clients that load it."""
import os
import shutil
import subprocess
from typing import Any

from federation import Federation, kill, launch
from network import CLIENTS
from processes import Client, Node
from shim import Levers

NAMES = ("lyon", "bordeaux", "marseille", "toulouse", "reunion")  # the last is overseas
READERS = 4     # of each client
LOCAL_FIRST = 21


def names_of(count: int, profile: str) -> list[str]:
    if profile == "overseas":
        return [*NAMES[:count - 1], NAMES[-1]]
    return list(NAMES[:count])


class Target(Federation):
    def __init__(self, folder: str, bin_dir: str, net: Any, profile: str, library: str):
        super().__init__(folder, bin_dir, net.sites)
        self.net, self.profile, self.library = net, profile, library
        self.nodes: dict[str, Node] = {}
        self.clients: list[Client] = []
        self.small_disk = ""  # the node whose data lie on a small file system
        self.mounted = ""

    def begin(self) -> None:
        words = []
        for i, site in enumerate(self.sites):
            port = self.net.base_port + (0 if self.net.can_cut else 10 * i)
            words += ["--site", f"{site}={self.net.addresses[site]}:{port}"]
        self.make(self.net.base_port, "--extra-readers", "40", "--profile", self.profile, *words)
        os.makedirs(self.path("histories"))
        # No hospitals: nobody is owed a report, no feed listens. Short waits before others read.
        self.edit("directory.toml", (r"(?m)^recipients = .*\n", ""),
                  (r'(?m)^(relax_any|relax_overflow) = "[^"]*"', r'\1 = "1 s"'),
                  (r'(?m)^(offer_timeout\w*) = "[^"]*"', r'\1 = "10 s"'))
        for site in self.sites:
            self.edit(self.settings(site), (r"(?s)\[\[feed\]\].*", ""))
            levers = Levers(self.library, self.path(site, "shim.control")) if self.library else None
            self.nodes[site] = Node(self, site, levers)

    def mount_small_disk(self, mebibytes: int) -> bool:
        """The last node's data folder, on a file system of its own. @return may we?"""
        site = self.sites[-1]
        data = self.path(site, "data")
        os.makedirs(data, mode=0o700)
        ran = subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={mebibytes}m,mode=0700",
                              "vigie-chaos", data], capture_output=True, check=False)
        if ran.returncode == 0:
            self.small_disk, self.mounted = site, data
        return ran.returncode == 0

    def unmount(self, keep: bool) -> None:
        """@param keep Its files go to the folder beneath: they are evidence."""
        if not self.mounted:
            return
        copy = self.mounted + ".copy"
        if keep:
            shutil.copytree(self.mounted, copy)
        subprocess.run(["umount", "-l", self.mounted], check=False)
        if keep:
            os.rmdir(self.mounted)
            os.rename(copy, self.mounted)
        self.mounted = ""

    # --- clients ----------------------------------------------------------------------------------

    def people_file(self, number: int) -> str:
        found = [n for n in os.listdir(self.path("people")) if n.startswith(f"{number}-")]
        return self.path("people", found[0])

    def start_clients(self, seconds: float, rate: float) -> None:
        """One for each centre that reaches all of them, one beside each of two nodes, 2 regulators."""
        sites = self.sites
        for number, site in enumerate(sites, 1):
            self.start_load(f"all-{site}", CLIENTS, self.people_file(600 + number), number, 1, seconds,
                            rate / len(sites))
        for number in (1, len(sites)):
            site = sites[number - 1]
            self.start_load(f"at-{site}", site, self.only(site, self.people_file(600 + number)), number,
                            LOCAL_FIRST, seconds, rate / 6)
        for person in (201, 202):
            self.start_regulator(person, seconds)

    def start_load(self, name: str, place: str, file: str, number: int, first: int, seconds: float,
                   rate: float) -> None:
        history = self.path("histories", name + ".jsonl")
        self.start_client(name, place, history, [
            "vigie-bench", "load", "--client", file, "--name", name, "--history", history, "--site",
            str(number), "--first", str(first), "--readers", str(READERS), "--rate", f"{rate:.3f}",
            "--seconds", f"{seconds:.0f}"])

    def start_regulator(self, person: int, seconds: float) -> None:
        history = self.path("histories", f"regulator-{person}.jsonl")
        self.start_client(f"regulator-{person}", CLIENTS, history, [
            "vigie", "-C", self.people_file(person), "--history", history, "regulate", "--auto",
            "--person", str(person), "--think-seconds", "0.1", "--seconds", f"{seconds + 120:.0f}"])

    def start_client(self, name: str, place: str, history: str, words: list[str]) -> None:
        command = [*self.net.inside(place), self.program(words[0]), *words[1:]]
        process = launch(command, self.log_file(name))
        self.clients.append(Client(name, place, process, history))

    def loads(self, *, everywhere: bool) -> list[Client]:
        """Those that submit; not `everywhere`: that reach all centres."""
        return [c for c in self.clients if not c.name.startswith("regulator-")
                and (everywhere or c.reaches_all)]

    def end(self) -> None:
        """Kills whatever still runs. @raise Trouble A journal does not replay."""
        kill(*(client.process for client in self.clients))
        for node in self.nodes.values():
            node.kill()
        super().end()
