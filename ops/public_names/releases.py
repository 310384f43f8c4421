"""The released versions, and the recorded list of the last one."""
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
LISTS = ROOT / "tests/released/api"
#: Guarantees that end a line. A name may gain one, but not lose it.
ALWAYS, OPTIONAL = " (always)", " (optional)"


def versions() -> list[str]:
    """Those of the changelog, newest first."""
    return re.findall(r"(?m)^## \W*v?(\d+\.\d+\.\d+)\b", (ROOT / "CHANGELOG.md").read_text("utf-8"))


def recorded() -> list[str]:
    """The lines of the only list."""
    (path,) = LISTS.glob("*.txt")
    return path.read_text("utf-8").splitlines()


def released(kind: str) -> list[str]:
    """The names of this kind in the list, without the kind."""
    return [line.removeprefix(f"{kind} ") for line in recorded() if line.startswith(f"{kind} ")]


def lost(names: list[str], current: set[str]) -> list[str]:
    return [name for name in names if not {name, name + ALWAYS, name + OPTIONAL} & current]
