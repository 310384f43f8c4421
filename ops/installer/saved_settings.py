"""A centre's own settings, which neither the inventory nor a backup has: feeds, certificates and passwords.

Every machine and workstation keeps them as settings/CENTRE.tar.gz, and the centre's next machine gets the
newest copy. That machine generates its own node, board, gateway and on-call keys, so these are left out.
"""
import base64
import io
import os
import re
import shutil
import tarfile
import tomllib
import zlib
from collections.abc import Iterable
from pathlib import Path

from .channel import Channel
from .settings import CERTIFICATE, CERTIFICATE_KEY
from .system import Table, attempt, read, echo

GENERATED_SUBJECT = "Vigie temporary certificate"
SETTINGS = ("etc/vigie/site.toml", "etc/vigie/board.toml", "etc/vigie/pacs.toml")
SMTP_PASSWORD = "etc/prometheus/smtp-password"
FOLDERS = ("etc/vigie/", "var/lib/vigie/", "var/lib/vigie-board/", "var/lib/vigie-pacs/")


def names(settings: str) -> set[str]:
    """The files to save: the settings, and what they may name in Vigie's own folders."""
    values = re.findall(r"""\b(?!key_file|guard_file|directory)\w+ *= *["']([^"'\n]{1,250})["']""", settings)
    paths = {os.path.normpath(Path("/etc/vigie", value))[1:] for value in values}
    return {*SETTINGS, SMTP_PASSWORD, *(path for path in paths if path.startswith(FOLDERS))}


def pack(root: Path = Path("/")) -> str:
    """Files are dated by their ctime, because `mv` and `cp -p` keep an old mtime."""
    wanted, packed = names("".join(read(root / name) for name in SETTINGS)), io.BytesIO()
    if GENERATED_SUBJECT in attempt("openssl", "x509", "-in", f"{root}{CERTIFICATE}", "-subject").stdout:
        wanted -= {str(CERTIFICATE)[1:], str(CERTIFICATE_KEY)[1:]}
    with tarfile.open(fileobj=packed, mode="w:gz", dereference=True) as archive:
        for name in sorted(name for name in wanted if os.path.isfile(root / name)):
            entry = archive.gettarinfo(root / name, name)
            entry.mtime = int(os.path.getctime(root / name))
            archive.addfile(entry, io.BytesIO((root / name).read_bytes()))
    return base64.b64encode(packed.getvalue()).decode()


class Archive:
    """Empty if damaged. Also reads an archive of all of /etc/vigie, which the manual of 0.2.0 asked for."""

    def __init__(self, packed: str = "") -> None:
        try:
            with tarfile.open(fileobj=io.BytesIO(base64.b64decode(packed))) as archive:
                files = {one.name: file.read() for one in archive
                         if one.isfile() and (file := archive.extractfile(one))}
                self.dates = {one.name: one.mtime for one in archive}
            self.site: Table = tomllib.loads(files[SETTINGS[0]].decode())
        except (tarfile.TarError, zlib.error, EOFError, KeyError, ValueError):
            files, self.site = {}, {}
        wanted = names("".join(files.get(name, b"").decode() for name in SETTINGS))
        self.packed, self.files = packed, {name: data for name, data in files.items() if name in wanted}
        self.changed_at = max((self.dates[name] for name in self.files), default=0)

    def unpack(self, root: Path = Path("/")) -> None:
        """Replaces only older settings files, such as those of an interrupted run."""
        for name, data in self.files.items():
            path = root / name
            if not os.path.lexists(path) or (name in SETTINGS and path.stat().st_ctime < self.dates[name]):
                path.parent.mkdir(parents=True, exist_ok=True)
                path.touch(0o640 if name in SETTINGS else 0o600)
                user = "prometheus" if name == SMTP_PASSWORD else "vigie"
                shutil.chown(path, "root" if name in SETTINGS else user, user)
                path.write_bytes(data)


def hospitals_of(site: Table) -> list[str]:
    return [one for feed in site.get("feed", []) for one in feed.get("establishments", [])
            if not feed.get("trial") and not feed.get("engine")]


def store(folder: Path, centre: str, new: Archive) -> None:
    path, old = folder / "settings" / f"{centre}.partial", Archive(load(folder, centre))
    if (old.changed_at, old.files) != (new.changed_at, new.files):
        path.parent.mkdir(0o700, exist_ok=True)
        path.touch(0o600)
        path.write_bytes(base64.b64decode(new.packed))
        path.rename(path.with_suffix(".tar.gz"))


def load(folder: Path, centre: str) -> str:
    path = folder / "settings" / f"{centre}.tar.gz"
    return base64.b64encode(path.read_bytes()).decode() if path.exists() else ""


def newest(folder: Path, centres: Iterable[str], owners: dict[str, Channel],
           others: Iterable[Channel] = ()) -> dict[str, Archive]:
    """`owners` are the machines that have their centre's data. Their own settings win, whatever the dates."""
    found, holders = {}, {*owners.values(), *others}
    for name in centres:
        copies = [owners[name].call("saved_settings", name)] if name in owners else [
            *(channel.call("saved_settings", name) for channel in holders), load(folder, name)]
        if valid := [one for one in map(Archive, copies) if one.site.get("site") == name]:
            found[name] = max(valid, key=lambda one: one.changed_at)
    return found


def share(folder: Path, archives: dict[str, Archive], machines: Iterable[Channel]) -> None:
    """Keeps the workstation's copy of other feeds: a centre may have been restored from an older one."""
    for name, new in archives.items():
        old = Archive(load(folder, name))
        if any(feed not in new.site.get("feed", []) for feed in old.site.get("feed", [])):
            store(folder, copy_name := f"{name}-{old.changed_at:.0f}", old)
            echo(f"The feeds of {name} have changed. Its former settings are in settings/{copy_name}.tar.gz")
        store(folder, name, new)
    for channel in machines:
        channel.call("keep_settings", {name: one.packed for name, one in archives.items()})
