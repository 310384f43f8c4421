#!/usr/bin/python3
"""ops/reference.py: rewrites the lists of json-keys.md, waits.md and bounds.md in ops/docs from the sources.

A marker on a line of its own generates the lines up to the next empty one:
  <!--replies:QUERY=STRUCT,...-->  for each struct of messages/replies, what its OpenAPI schema omits
  <!--waits:MACRO-->               a table of the rows of waits.inc that use WAIT or TASK_WAIT
  <!--bounds:MACRO-->              likewise of bounds.inc, with the values of the constants
A marker inside a line generates the `keys`, separated by commas, that follow it:
  <!--struct:STRUCT-->         those of a struct in messages/replies
  <!--code:FILE:NAME,...-->    those that these functions or classes of FILE.cpp write
  <!--op:NAME-->               those that the consoles write inside a call of emit("NAME", ...)
"""
import csv
import functools
import math
import re
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
PAGE = ROOT / "ops/docs/json-keys.md"
WAITS_PAGE = ROOT / "ops/docs/waits.md"
BOUNDS_PAGE = ROOT / "ops/docs/bounds.md"
LIMITS = ROOT / "messages/types/base/limits.hpp"
sys.dont_write_bytecode = True
sys.path.append(str(ROOT / "messages/replies/generator"))
from reply_headers import Member, Replies, Struct  # noqa: E402

BLOCK = re.compile(r"(?m)^<!--replies:(\S+)-->\n(?:.+\n)*")
WAITS = re.compile(r"(?m)^<!--waits:(\w+)-->\n(?:.+\n)*")
BOUNDS = re.compile(r"(?m)^<!--bounds:(\w+)-->\n(?:.+\n)*")
BOUND_COLUMNS = {"WATCHED": ["Table", "Ticket at (%)", "Counts", "Refused when full", "Remedy"],
                 "DROPS": ["Counts", "What is dropped"], "REFUSES": ["Limits", "Beyond it"],
                 "PACES": ["Limits", "The rest"]}
INLINE = re.compile(r"<!--(struct|code|op):(\S+?)-->(?:`\w+`(?:, `\w+`)*)?")
#: After `{"word",` these show a list of words or a table of their meanings, and not a JSON value.
NOT_A_VALUE = r'\s*(?:"[^"]*",|"[^"]*\s[^"]*"\}|[A-Z]\w+::\w+\}|\w+_help,|"en"\})'
KEY = re.compile(r'\{"([a-z][a-z0-9_]*)",(?!' + NOT_A_VALUE + r')|\["([a-z][a-z0-9_]*)"\] = ')
EMIT = re.compile(r'\bemit\(\s*(?:[^,;"]*\? "(\w+)" : )?"(\w+)",([^;]*)')


def quoted(names: Iterable[str]) -> str:
    return ", ".join(f"`{name}`" for name in dict.fromkeys(names))


class ReplyKeys:
    """Visits each member once, so that an inherited or shared key is listed where it is first used."""

    def __init__(self) -> None:
        self.replies = Replies()
        self.visited: set[int] = set()

    def visit(self, struct: Struct, prefix: str = "") -> Iterator[tuple[str, Member, bool]]:
        """Yields a key's path, its member, and whether it is withheld."""
        for member in struct.members:
            if id(member) in self.visited or "board" in member.marks:
                continue
            self.visited.add(id(member))
            is_withheld = (struct.is_tracked and not member.marks.keys() & {"tracked", "no_api"}
                           and member.key not in ("as_of", "withheld", "archived"))  # set afterwards
            yield prefix + member.key, member, is_withheld
            if not is_withheld:
                for inner in self.replies.structs_in(member):
                    yield from self.visit(inner, f"{prefix}{member.key}.")

    def lines(self, query: str, name: str) -> Iterator[str]:
        struct = self.replies.structs[name]
        keys = list(self.visit(struct))
        yield f"- `{query}`: `{struct.marks.get('name', name)}`"
        if withheld := quoted(path for path, _, is_withheld in keys if is_withheld):
            yield f"  - Withheld: {withheld}."
        for path, member, _ in keys:
            if "no_api" in member.marks:
                inner = quoted(key.removeprefix(f"{path}.") for key, *_ in keys if key.startswith(f"{path}."))
                yield f"  - `{path}`: {member.description}" + (f" Its keys are {inner}." if inner else "")

    def own_keys(self, name: str) -> list[str]:
        """Without those that it inherits from a query's reply."""
        return [member.key for member in self.replies.structs[name].members
                if id(member) not in self.visited and "board" not in member.marks and member.key != "as_of"]


@functools.cache
def sources() -> dict[Path, str]:
    """The sources that build JSON without a struct."""
    paths = [ROOT / "nodes/site/readiness.cpp", *sorted((ROOT / "nodes/vigie").rglob("*.?pp"))]
    return {path: path.read_text("utf-8") for path in paths}


def keys_in(code: str) -> list[str]:
    """Without the parts of an epoch, which the page describes once."""
    code = re.sub(r'\{\{"origin", [\w.]+\}, \{"index", [\w.]+\}\}', "epoch", code)
    return [pair or assigned for pair, assigned in KEY.findall(code)]


@functools.cache
def written_keys() -> dict[tuple[str, str], list[str]]:
    """By file and by top-level function or class, which ends with a brace in the first column."""
    written: dict[tuple[str, str], list[str]] = {}
    for path, text in sources().items():
        for code in re.split(r"(?m)^}.*\n", text):
            if keys := keys_in(code):
                *_, name = "", *re.findall(r"(?m)^\w[^(\n]*?(\w+)(?:\(| \{)", code)
                written.setdefault((path.stem, name), []).extend(keys)
    return written


@functools.cache
def emitted_keys() -> dict[str, list[str]]:
    emitted: dict[str, list[str]] = {}
    for first, second, arguments in EMIT.findall("".join(sources().values())):
        for op in {first, second} - {""}:
            emitted.setdefault(op, []).extend(keys_in(arguments))
    return emitted


def macro_rows(file: str, macro: str) -> list[list[str]]:
    """The arguments of each use of the macro in an .inc file."""
    uses = re.findall(rf'(?m)^{macro}\(((?:"[^"]*"|[^")])*)\)', (ROOT / file).read_text("utf-8"))
    if not uses:
        raise KeyError(macro)
    return list(csv.reader((" ".join(use.split()) for use in uses), skipinitialspace=True))


def wait_table(marker: re.Match[str]) -> str:
    rows = macro_rows("actors/core/views/waits.inc", marker[1])
    if marker[1] == "TASK_WAIT":
        owners = {name: owner for name, owner in macro_rows("messages/types/tasks.inc", "TASK")}
        rows = [[name, owners[name], "task", *rest] for name, *rest in rows]
    sections = {row[0]: row[5] for row in macro_rows("messages/workflow/problem_kinds.inc", "PROBLEM")}
    lines = [f"<!--waits:{marker[1]}-->", "| Wait | For | Owner | Schedule | Pages as | Remedies |",
             "|---|---|---|---|---|---|"]
    for name, owner, schedule, problem, remedies, what in rows:
        page = "never" if problem == "none" else f"[`{problem}`](runbook-alerts.md#{sections[problem]})"
        lines.append(f"| `{name}` | {what} | {owner.replace('_', ' ')} | `{schedule}` | {page} | "
                     f"{quoted(remedies.split())} |")
    return "\n".join([*lines, ""])


def constants_in(path: Path) -> dict[str, str]:
    return dict(re.findall(r"constexpr [\w:]+ (\w+) =\s+([^;]+);", path.read_text("utf-8")))


def bound_text(bound: str) -> str:
    """The name and value of a constant in limits.hpp, or of FILE:NAME."""
    file, _, name = bound.rpartition(":")
    path, = [*(ROOT / "actors").rglob(file), *(ROOT / "messages").rglob(file)] if file else [LIMITS]
    product, _, shift = re.sub("['u]", "", constants_in(path)[name]).partition("<<")
    value = math.prod(map(int, product.split("*"))) << int(shift or 0)
    for unit, size in (("MiB", 1 << 20), ("KiB", 1 << 10)):
        if "_bytes" in name and value % size == 0:
            return f"`{name}` {value // size} {unit}"
    return f"`{name}` {value:,}"


def bound_table(marker: re.Match[str]) -> str:
    columns = [*BOUND_COLUMNS[marker[1]], "Bound"]
    rows = [[*cells, "; ".join(map(bound_text, bounds.split()))]
            for bounds, *cells in macro_rows("actors/core/views/bounds.inc", marker[1])]
    lines = [f"| {' | '.join(row)} |" for row in (columns, *rows)]
    return "\n".join([f"<!--bounds:{marker[1]}-->", lines[0], "|---" * len(columns) + "|", *lines[1:], ""])


def regenerated(page: str) -> str:
    """A marker that names nothing in the sources raises KeyError."""
    replies = ReplyKeys()

    def block(marker: re.Match[str]) -> str:
        lines = [line for pair in marker[1].split(",") for line in replies.lines(*pair.split("="))]
        return "\n".join([f"<!--replies:{marker[1]}-->", *lines, ""])

    def inline(marker: re.Match[str]) -> str:
        kind, name = marker.groups()
        if kind == "struct":
            keys = replies.own_keys(name)
        elif kind == "op":
            keys = emitted_keys()[name]
        else:
            file, functions = name.split(":")
            keys = [key for function in functions.split(",") for key in written_keys()[file, function]]
        if not keys:
            raise KeyError(name)
        return f"<!--{kind}:{name}-->{quoted(keys)}"

    return INLINE.sub(inline, BLOCK.sub(block, WAITS.sub(wait_table, BOUNDS.sub(bound_table, page))))


if __name__ == "__main__":
    if sys.argv[1:]:
        sys.exit(__doc__)
    for target in (PAGE, WAITS_PAGE, BOUNDS_PAGE):
        target.write_text(regenerated(target.read_text("utf-8")), "utf-8")
