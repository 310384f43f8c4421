"""A centre's own settings, which neither the inventory nor a backup has: feeds, certificates and passwords.

The workstation keeps them as settings/CENTRE.tar.gz, for the centre's next machine. That machine generates
its own node, board, gateway and on-call keys, so these are left out.
"""
import base64
import io
import os
import re
import shutil
import tarfile
from pathlib import Path

from .settings import CERTIFICATE, CERTIFICATE_KEY
from .system import Failure, attempt, read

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
    wanted, packed = names("".join(read(root / name) for name in SETTINGS)), io.BytesIO()
    if GENERATED_SUBJECT in attempt("openssl", "x509", "-in", f"{root}{CERTIFICATE}", "-subject").stdout:
        wanted -= {str(CERTIFICATE)[1:], str(CERTIFICATE_KEY)[1:]}
    with tarfile.open(fileobj=packed, mode="w:gz", dereference=True) as archive:
        for name in sorted(name for name in wanted if os.path.isfile(root / name)):
            archive.add(root / name, name)
    return base64.b64encode(packed.getvalue()).decode()


def contents(packed: str) -> dict[str, bytes]:
    """Also reads an archive of all of /etc/vigie, which the manual of 0.2.0 asked for."""
    try:
        with tarfile.open(fileobj=io.BytesIO(base64.b64decode(packed))) as archive:
            files = {one.name: file.read() for one in archive
                     if one.isfile() and (file := archive.extractfile(one))}
    except (tarfile.TarError, EOFError) as error:
        raise Failure("its archive in the folder `settings` is damaged", os.EX_DATAERR) from error
    wanted = names("".join(files.get(name, b"").decode() for name in SETTINGS))
    return {name: data for name, data in files.items() if name in wanted}


def unpack(packed: str, root: Path = Path("/")) -> None:
    """Replaces no file."""
    for name, data in contents(packed).items():
        if not os.path.lexists(path := root / name):
            path.parent.mkdir(parents=True, exist_ok=True)
            path.touch(0o640 if name in SETTINGS else 0o600)
            user = "prometheus" if name == SMTP_PASSWORD else "vigie"
            shutil.chown(path, "root" if name in SETTINGS else user, user)
            path.write_bytes(data)


def store(folder: Path, centre: str, packed: str) -> None:
    path = folder / "settings" / f"{centre}.partial"
    path.parent.mkdir(0o700, exist_ok=True)
    path.write_bytes(base64.b64decode(packed))
    path.rename(path.with_suffix(".tar.gz"))


def load(folder: Path, centre: str) -> str:
    path = folder / "settings" / f"{centre}.tar.gz"
    return base64.b64encode(path.read_bytes()).decode() if path.exists() else ""
