"""The tree with every bug of bugs.txt in it, asleep: a copy in which the lines that lines.txt names are
replaced. PLANTED(name) is true in a process whose environment has VIGIE_PLANTED=name."""
import dataclasses
import pathlib
import re
import subprocess

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]


class Unusable(Exception):
    """Says which line of which file is wrong."""


@dataclasses.dataclass
class Replacement:
    number: int  # of its first line in lines.txt
    file: str
    product: str = ""
    planted: str = ""

    def bugs(self) -> set[str]:
        return set(re.findall(r"PLANTED\((\w+)\)", self.planted))


def replacements() -> list[Replacement]:
    found: list[Replacement] = []
    for number, line in enumerate((HERE / "lines.txt").read_text().splitlines(), 1):
        if line.startswith("@ "):
            found.append(Replacement(number, line[2:]))
        elif line[:1] in ("-", "+") and found:
            if line[0] == "-":
                found[-1].product += line[1:] + "\n"
            else:
                found[-1].planted += line[1:] + "\n"
        elif line and line[0] != "#":
            raise Unusable(f"lines.txt:{number}: neither #, @, - nor +")
    return found


def planted() -> dict[str, str]:
    """Text of each file that a bug stands in, with all of them."""
    texts: dict[str, str] = {}
    for change in replacements():
        text = texts.get(change.file) or (ROOT / change.file).read_text()
        count = ("\n" + text).count("\n" + change.product)
        if not change.product or not change.bugs() or count != 1:
            raise Unusable(f"lines.txt:{change.number}: occurs {count} times in {change.file}, not once:\n"
                           + change.product)
        texts[change.file] = ("\n" + text).replace("\n" + change.product, "\n" + change.planted)[1:]
    return texts


def rigs() -> dict[str, list[str]]:
    """What must find each bug: a program with its arguments."""
    rows: dict[str, list[str]] = {}
    for number, line in enumerate((HERE / "bugs.txt").read_text().splitlines(), 1):
        if not line.strip() or line.startswith("#"):
            continue
        bug, *command = line.split()
        if bug in rows or not command:
            raise Unusable(f"bugs.txt:{number}: one bug, one command")
        rows[bug] = command
    standing = set().union(*(change.bugs() for change in replacements()))
    if missing := sorted(standing ^ set(rows)):
        raise Unusable("in one of bugs.txt and lines.txt only: " + ", ".join(missing))
    return rows


def plant(copy: pathlib.Path) -> None:
    """Makes `copy` that tree. What is right there already stays untouched, so that a build goes on."""
    listed = subprocess.run(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], cwd=ROOT,
                            stdout=subprocess.PIPE, text=True, check=True).stdout.split("\0")
    names = {name for name in listed if name and (ROOT / name).is_file()}
    texts = planted()
    for name in names:
        wanted = texts[name].encode() if name in texts else (ROOT / name).read_bytes()
        there = copy / name
        if there.is_file() and there.read_bytes() == wanted:
            continue
        there.parent.mkdir(parents=True, exist_ok=True)
        there.write_bytes(wanted)
        there.chmod((ROOT / name).stat().st_mode)
    for there in copy.rglob("*"):
        name = str(there.relative_to(copy))
        if there.is_file() and name not in names and not name.startswith(("build/", "node_modules/")):
            there.unlink()
