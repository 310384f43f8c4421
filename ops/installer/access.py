"""How the workstation reaches a machine: over SSH, or else through `vigie join`."""
import contextlib
import os
import shlex
import subprocess
import time
from collections.abc import Sequence
from pathlib import Path

from .channel import PORT, Channel, Tokens
from .services import APT_INSTALL, APT_UPDATE, NO_START
from .system import Failure, read, run, echo, version

SSH = "ssh -oConnectTimeout=10 -oServerAliveInterval=15 root@{host}"
#: Runs the workstation's copy of this package, because the machine may have an older release.
BOOTSTRAP = """
import json, pathlib, sys, tempfile
print("installer", flush=True)
with tempfile.TemporaryDirectory() as folder:
    pathlib.Path(folder, "installer").mkdir()
    for name, text in json.loads(sys.stdin.buffer.readline()).items():
        pathlib.Path(folder, "installer", name).write_text(text, "utf-8")
    sys.path.insert(0, folder)
    from installer import channel, machine
machine.serve(channel.Channel(sys.stdin.buffer, sys.stdout.buffer, "the workstation"))
"""


class Ssh:
    def __init__(self, template: str, centre: str, host: str) -> None:
        self.centre = centre
        self.words = [word.replace("{host}", host).replace("{centre}", centre)
                      for word in shlex.split(template)]

    def command(self, script: str) -> list[str]:
        return [*self.words, shlex.join(["sh", "-c", script])]

    def open(self, packages: Sequence[Path] = ()) -> Channel | None:
        """None if the login fails, which ssh explains. A machine without Vigie first gets its package."""
        script = f"test -x /usr/bin/vigied || exit 69; exec /usr/bin/python3 -IBc {shlex.quote(BOOTSTRAP)}"
        with contextlib.suppress(FileNotFoundError):
            process = subprocess.Popen(self.command(script), stdin=subprocess.PIPE, stdout=subprocess.PIPE)
            assert process.stdin and process.stdout
            if b"installer\n" in process.stdout:
                channel = Channel(process.stdout, process.stdin, self.centre)
                channel.send(**{one.name: read(one) for one in Path(__file__).parent.glob("*.py")})
                return channel
            if process.wait() == os.EX_UNAVAILABLE:
                if not packages:
                    raise Failure(f"{self.centre} lacks the package vigie: install it, or see --package")
                echo(f"{self.centre}: installing the package, which starts nothing")
                self.install(packages, is_upgrade=False)
                return self.open()
        return None

    def choose(self, packages: Sequence[Path]) -> Path:
        """The package for the machine's Debian release and architecture."""
        script = '. /etc/os-release && echo "+${ID%ian}${VERSION_ID}_$(dpkg --print-architecture)"'
        suffix = run(*self.command(script)).split()[-1]
        for package in packages:
            if run("dpkg-deb", "-W", "--showformat=${Version}_${Architecture}", package).endswith(suffix):
                return package
        raise Failure(f"{self.centre} needs the package for its system: add --package vigie_*{suffix}.deb",
                      os.EX_USAGE)

    def install(self, packages: Sequence[Path], is_upgrade: bool = True) -> None:
        """apt writes to a file, so that a lost connection does not interrupt it."""
        apt = " ".join([*APT_UPDATE, ";", NO_START if is_upgrade else "", *APT_INSTALL])
        script = (f'cd "$(mktemp -d)" || exit; cat >vigie.deb && ({apt} ./vigie.deb) >log 2>&1; '
                  'code=$?; [ $code = 0 ] || tail log; rm -r "$PWD"; exit $code')
        with self.choose(packages).open("rb") as file:
            if subprocess.run(self.command(script), stdin=file, check=False).returncode:
                raise Failure(f"{self.centre}: the package could not be installed", os.EX_UNAVAILABLE)


def joins(addresses: dict[str, str], seconds: int) -> dict[str, Channel]:
    """Prints a command for each centre, and returns those that ran it in time."""
    tokens, deadline = Tokens(), time.monotonic() + seconds
    echo("Leave this running, and run each command as root on its centre:\n")
    for name, address in addresses.items():
        echo(f"  vigie join {address} {tokens.issue(name)}  # {name}")
    echo("")
    joined: dict[str, Channel] = {}
    while (waiting := [name for name in addresses if name not in joined]) and time.monotonic() < deadline:
        time.sleep(0.5)
        for name in waiting:
            if channel := tokens.connect(name, addresses[name]):
                channel.send(version=version())
                joined[name] = channel
                echo(f"{name} has joined.")
    if waiting:
        echo(f"warning: the tokens have expired without {', '.join(waiting)}. Check port {PORT}")
    return joined
