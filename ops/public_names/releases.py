"""The released versions, and their recorded lists."""
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
LISTS = ROOT / "tests/released/api"
#: Guarantees that end a line. A name may gain one, but not lose it.
ALWAYS, OPTIONAL = " (always)", " (optional)"


def versions() -> list[str]:
    """Those of the changelog, newest first."""
    return re.findall(r"(?m)^## \W*v?(\d+\.\d+\.\d+)\b", (ROOT / "CHANGELOG.md").read_text("utf-8"))


def released(kind: str) -> list[str]:
    """The names of this kind in any list, without the kind."""
    lines = {line for path in LISTS.glob("*.txt") for line in path.read_text("utf-8").splitlines()}
    return sorted(line.removeprefix(f"{kind} ") for line in lines if line.startswith(f"{kind} "))


def lost(recorded: list[str], current: set[str]) -> list[str]:
    return [name for name in recorded if not {name, name + ALWAYS, name + OPTIONAL} & current]
