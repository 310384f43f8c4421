"""Subcommands, flags and settings, as the built programs list them."""
import os
import re
import subprocess
import tempfile
from collections.abc import Iterable, Iterator
from pathlib import Path

from installer.inventory import load as load_inventory
from installer.system import Failure

from .releases import ROOT

COMPILED = ("vigie", "vigied", "vigie-board", "vigie-data", "vigie-pacs", "vigie-pdf")
#: For each settings file, a command that reads it.
READERS = {"site.toml": "vigied --check", "board.toml": "vigie-board --check",
           "pacs.toml": "vigie-pacs --check", "client.toml": "vigie status --config",
           "directory.toml": "vigie directory check"}
UNKNOWN_KEY = "no_such_key"


def run(build: Path, command: str, files: dict[str, str] | None = None) -> subprocess.CompletedProcess[str]:
    """In a temporary folder with these files, and without the user's settings and drafts."""
    program, *arguments = command.split()
    with tempfile.TemporaryDirectory() as folder:
        for name, text in (files or {}).items():
            Path(folder, name).write_text(text, "utf-8")
        return subprocess.run([str(build / "bin" / program), *arguments], cwd=folder, encoding="utf-8",
                              env={"HOME": folder, "PATH": os.defpath}, timeout=60, check=False,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def command_names(build: Path, command: str) -> Iterator[str]:
    page = run(build, f"{command} --help")
    page.check_returncode()
    yield f"command {command}"
    # A row of the page is indented by two spaces, and at least two precede its description.
    for row in re.findall(r"(?m)^  (\S+(?: \S+)*)", page.stdout):
        if re.fullmatch(r"[a-z][a-z-]*", row) and command.split()[0] == "vigie":  # it runs its companions
            yield from command_names(build, f"{command} {row}")
        values = ",".join(re.findall(r"\{([\w,-]+)\}", row)).split(",")
        flags = re.findall(r"(?:^|, ?)(--?[a-zA-Z][\w-]*)", row) if row.startswith("-") else []
        for flag in set(flags) - {"-h", "--help"}:
            # Only this program's help is not generated from its parser.
            if command != "vigie-pacs" or run(build, f"{command} {flag} --help --help").returncode == 0:
                yield f"flag {command} {flag}"
                yield from (f"flag {command} {flag}={value}" for value in values if value)
        if not flags:
            yield from (f"command {command} {value}" for value in values if value)


def commands(build: Path) -> Iterator[str]:
    for program in (*COMPILED, "vigie-install"):
        yield from command_names(build, program)


def table_keys(build: Path, file: str, switches: set[str], headers: str, path: str) -> Iterator[str]:
    """The error for an unknown key lists the table's keys, and that for a bad value shows the subtables."""
    def errors(keys: Iterable[str]) -> dict[str, str]:
        text = headers + "".join(f"{key} = 0.5\n" for key in (UNKNOWN_KEY, *sorted(keys)))
        output = run(build, f"{READERS[file]} {file}", {file: text}).stdout.replace("[1]", "")
        if "; allowed: " not in output or re.search(r"and \d+ more", output):
            raise RuntimeError(f"{file}: expected all errors of [{path}], but got: {output}")
        error = rf": {re.escape(path)}(\w+): got (?:0\.5|an unknown key); allowed: (.*)"
        return dict(re.findall(error, output))

    def listed(allowed: dict[str, str]) -> set[str]:
        """Nothing if the user chooses the table's keys."""
        keys = allowed.get(UNKNOWN_KEY, "")
        return set(keys.split(", ")) if re.fullmatch(r"\w+(, \w+)*", keys) else set()

    keys = listed(errors([]))
    allowed = errors(keys | switches)
    for key in keys | listed(allowed):
        yield path + key
        if table := re.search(rf"tables? (\[+){key}(\]+)", allowed.get(key, "")):
            header = f"{table[1]}{path}{key}{table[2]}\n"
            yield from table_keys(build, file, switches, headers + header, f"{path}{key}.")


def settings(build: Path) -> Iterator[str]:
    # Some keys are read only if a certain key is present, such as a PACS's `address`.
    code = "".join(path.read_text("utf-8") for path in (ROOT / "config/settings").rglob("*.cpp"))
    switches = set(re.findall(r'\.has\("(\w+)"\)', code))
    for file in READERS:
        yield from (f"setting {file} {key}" for key in table_keys(build, file, switches, "", ""))


def inventory() -> Iterator[str]:
    """The installer stops at the first error, so the rest of each file is valid."""
    start = 'federation = "a"\nadministrator = "a"\n'
    centre = '[[centre]]\nname = "a"\ncode = "AAA"\naddress = "127.0.0.1"\n'
    tables = {"": "", "centre.": centre, "alerts.": centre + "[alerts]\n",
              "alerts.oncall.": centre + "[alerts.oncall]\n"}
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "inventory.toml")
        for path, headers in tables.items():
            file.write_text(f"{start}{headers}{UNKNOWN_KEY} = 1\n", "utf-8")
            try:
                load_inventory(file)
            except Failure as error:
                for key in re.findall(r"\w+", str(error).partition(" one of ")[2]):
                    yield f"setting {file.name} {path}{key}"
