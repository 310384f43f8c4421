"""A centre's systemd units and their files. A unit is outdated if it started before one of them changed."""
import hashlib
import os
from collections.abc import Iterable
from datetime import datetime
from pathlib import Path

from .system import Failure, attempt, read, run, wait_until, with_generated_part
from .watch_prometheus import fetch

#: Each is a Debian package and its unit, with the port of its web interface.
MONITORING = {"prometheus": 9090, "prometheus-alertmanager": 9093}
#: A new machine has no package lists, and old ones name files that the mirror has dropped. It may fail,
#: as when one source is down: the installation then tells whether the lists suffice.
APT_UPDATE = ("apt-get", "update")
APT_INSTALL = ("DEBIAN_FRONTEND=noninteractive", "apt-get", "-oDPkg::Lock::Timeout=300", "install", "--yes")
#: Keeps a package from starting its services before they have their settings.
NO_START = "SYSTEMD_OFFLINE=1"


def is_debian_default(path: Path) -> bool:
    listed = attempt("dpkg-query", "-W", "-f", "${Conffiles}\n", *MONITORING).stdout
    return path.exists() and f"{path} {hashlib.md5(path.read_bytes()).hexdigest()}" in listed


def merged(files: dict[str, str]) -> dict[Path, str]:
    """The new texts of one service's files, or none if one of them is hand-written."""
    texts = {}
    for name, generated in files.items():
        path = Path(name)
        old = "" if "prometheus" in name and is_debian_default(path) else read(path)
        texts[path] = with_generated_part(old, generated) or ""
    return texts if all(texts.values()) else {}


def changed(files: dict[str, str]) -> list[Path]:
    return [path for path, text in merged(files).items() if read(path) != text]


def is_current(unit: str, files: Iterable[str | Path] = ()) -> bool:
    """Is it enabled and running, with the installed program and these files?"""
    shown = run("env", "LC_ALL=C", "systemctl", "show", "--timestamp=us+utc", unit)
    state = dict(line.partition("=")[::2] for line in shown.splitlines())
    if (state["ActiveState"], state.get("UnitFileState")) != ("active", "enabled"):
        return False
    if os.path.realpath(f"/proc/{state.get('MainPID')}/exe").endswith(" (deleted)"):
        return False
    started = datetime.fromisoformat(state["InactiveExitTimestamp"][4:].replace(" UTC", "Z")).timestamp()
    return all(os.path.getmtime(path) <= started for path in files)


def start(unit: str, files: Iterable[str | Path] = ()) -> None:
    if not is_current(unit, files):
        run("systemctl", "enable", unit)  # also reloads the unit's definition
        run("systemctl", "restart", unit)


def stop(*units: str) -> None:
    loaded = [unit for unit in units if run("systemctl", "show", "-P", "LoadState", unit) == "loaded\n"]
    run("systemctl", "disable", "--now", *loaded)


def install_monitoring_packages() -> None:
    missing = [name for name in MONITORING
               if attempt("dpkg-query", "-W", "-f", "${db:Status-Status}", name).stdout != "installed"]
    if missing:
        update = attempt(*APT_UPDATE)
        try:
            run("env", NO_START, *APT_INSTALL, "--no-install-recommends", "--no-upgrade", *missing)
        except Failure as failure:
            raise Failure(f"{update.stderr}{failure}", failure.code) from None
        stop(*missing)  # with Debian's settings they would listen on all addresses


def wait_for_http(unit: str, endpoint: str, path: str, seconds: int, has_tls: bool = False) -> None:
    """For a service of this machine, whose certificate may be self-signed or for another name."""
    url = f"{'https' if has_tls else 'http'}://{endpoint}{path}"
    if not wait_until(lambda: bool(fetch(url)), seconds):
        raise Failure(f"{unit} is not ready after {seconds} s: see `journalctl -u {unit}`", os.EX_TEMPFAIL)
