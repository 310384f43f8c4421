"""Debian machines under systemd, on a private bridge."""
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from typing import NoReturn, TypeVar

HERE = pathlib.Path(__file__).resolve().parents[1]
OPS = HERE.parents[1] / "ops"
#: Within each machine.
MIRROR = "srv/mirror"
T = TypeVar("T")


class Refused(Exception):
    """The pages do not lead where they say."""


def cannot(why: str) -> NoReturn:
    print(f"install: {why}", file=sys.stderr)
    sys.exit(70)


def run(*words: str | os.PathLike[str]) -> str:
    """What it says. Without it nothing can be told."""
    ran = subprocess.run(words, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                         text=True, check=False)
    if ran.returncode:
        cannot(f"{' '.join(map(str, words))}:\n{ran.stdout[-4000:]}")
    return str(ran.stdout)


def wait_until(what: str, holds: Callable[[], T], seconds: float) -> T:
    end = time.monotonic() + seconds
    while not (found := holds()):
        if time.monotonic() > end:
            raise Refused(f"waited {seconds:.0f} s for {what}")
        time.sleep(min(2, seconds / 120))
    return found


class Machine:
    """A Debian that systemd has started."""

    def __init__(self, name: str, number: int, root: pathlib.Path, work: pathlib.Path,
                 saved: pathlib.Path | None = None) -> None:
        """Its disk is empty, or a copy of `saved`. It has no network until plug_in()."""
        self.name, self.address = name, f"10.8.0.{number}"
        disk = pathlib.Path(tempfile.mkdtemp(prefix=f"{name}.", dir=work))
        for part in ("root", "upper", "work"):
            (disk / part).mkdir()
        layers = f"{saved}:{root}" if saved else root
        # Volatile: no power fails here, so nothing needs to wait for the disk.
        run("mount", "-t", "overlay", "overlay", "-o", "volatile,redirect_dir=on", "-o",
            f"lowerdir={layers},upperdir={disk}/upper,workdir={disk}/work", disk / "root")
        self.disk = disk / "root"
        if saved:
            run("cp", "-r", OPS / "installer", self.disk / "usr/share/vigie")
        (self.disk / "etc/hostname").write_text(self.name + "\n", encoding="utf-8")
        (self.disk / "etc/apt/sources.list").write_text(f"deb [trusted=yes] copy:/{MIRROR} ./\n", "utf-8")
        self.drop_package_lists()
        with (work / "boot.log").open("ab") as log:
            self.process = subprocess.Popen([HERE / "debian", "boot", self.disk], stdin=subprocess.DEVNULL,
                                            stdout=log, stderr=log)
        self.pid = wait_until(f"{self.name} to boot", self.first_process, 60)
        run("ip", "link", "add", f"veth{self.pid}", "up", "type", "veth", "peer", "eth0",
            "address", f"02:00:00:00:00:{number:02x}", "netns", self.pid)
        self.set_address("add")
        run("nsenter", "-t", self.pid, "-n", "ip", "link", "set", "eth0", "up")
        self.directory = "/root"
        state = "systemctl is-system-running || true"
        wait_until(f"{self.name} to be up", lambda: self.type(state).strip() in ("running", "degraded"), 120)

    def drop_package_lists(self) -> None:
        run("find", self.disk / "var/lib/apt/lists", self.disk / "var/cache/apt", "-type", "f", "-delete")

    def plug_in(self) -> None:
        run("ip", "link", "set", f"veth{self.pid}", "master", "centres")

    def set_address(self, change: str) -> None:
        """@param change "add" or "delete"."""
        run("nsenter", "-t", self.pid, "-n", "ip", "address", change, f"{self.address}/16", "dev", "eth0")

    def first_process(self) -> str:
        """systemd's, as it is seen from here."""
        pid = str(self.process.pid)
        for _ in range(2):
            children = pathlib.Path(f"/proc/{pid}/task/{pid}/children").read_text(encoding="utf-8").split()
            if not children:
                return ""
            pid = children[-1]
        return pid if os.readlink(f"/proc/{pid}/exe").endswith("/systemd") else ""

    def lose(self, save_as: pathlib.Path | None = None) -> None:
        """With its disk, unless that is saved."""
        if self.process.returncode is not None:
            return
        os.kill(int(self.pid), signal.SIGKILL)
        self.process.wait()
        run("umount", "-l", self.disk)
        if save_as:
            run("mv", self.disk.parent / "upper", save_as)
        shutil.rmtree(self.disk.parent)

    def command(self, text: str) -> list[str]:
        return ["nsenter", "-t", self.pid, "-m", "-u", "-i", "-n", "-p", "-C", "env", "-i",
                "HOME=/root", "LANG=C.UTF-8", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "bash",
                "-e", "-o", "pipefail", "-c", "cd\n" + text]

    def type(self, text: str, seconds: float = 300) -> str:
        """What is answered to these commands, which have so much time."""
        ran = subprocess.run(self.command(text), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                             stderr=subprocess.STDOUT, text=True, timeout=seconds, check=False)
        if ran.returncode:
            raise Refused(f"{self.name}: exit code {ran.returncode} of\n{text}\n{ran.stdout[-4000:]}")
        return ran.stdout

    def launch(self, text: str) -> "subprocess.Popen[str]":
        return subprocess.Popen(self.command(text), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT, text=True)

    def give(self, package: pathlib.Path) -> None:
        """The only one that lies there."""
        for earlier in self.disk.glob("root/*.deb"):
            earlier.unlink()
        shutil.copy(package, self.disk / "root")
