#!/usr/bin/python3
"""ops/reference.py [BUILD]: rewrites the manual's lists of JSON keys and settings and, with BUILD, commands.

A marker on a line of its own generates the lines up to the next empty one:
  <!--help:PROGRAM-->          the subcommands in its --help
  <!--settings:FILE-->         the keys and defaults of that file in config/samples
  <!--reply:STRUCT-->          the keys of a struct in messages/replies, with their comments
A marker inside a line generates the `keys`, separated by commas, that follow it:
  <!--struct:STRUCT-->         those of a struct in messages/replies
  <!--code:FILE:NAME,...-->    those that these functions or classes of FILE.cpp write
  <!--op:NAME-->               those that the consoles write inside a call of emit("NAME", ...)
"""
import functools
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
DOCS = ROOT / "ops/docs"
sys.dont_write_bytecode = True
sys.path.append(str(ROOT / "messages/replies/generator"))
from reply_headers import Replies  # noqa: E402
from reply_lists import ReplyLists, quoted  # noqa: E402

BLOCK = re.compile(r"(?m)^<!--(help|settings|reply):(\S+)-->\n(?:.+\n)*")
INLINE = re.compile(r"<!--(struct|code|op):(\S+?)-->(?:`\w+`(?:, `\w+`)*)?")
#: After `{"word",` these show a list of words or a table of their meanings, and not a JSON value.
NOT_A_VALUE = r'\s*(?:"[^"]*",|"[^"]*\s[^"]*"\}|[A-Z]\w+::\w+\}|\w+_help,|"en"\})'
KEY = re.compile(r'\{"([a-z][a-z0-9_]*)",(?!' + NOT_A_VALUE + r')|\["([a-z][a-z0-9_]*)"\] = ')
EMIT = re.compile(r'\bemit\(\s*(?:[^,;"]*\? "(\w+)" : )?"(\w+)",([^;]*)')
SETTING = re.compile(r'(?m)^(#* ?)(?:(\[+[a-z.]+\]+)$|([a-z][a-z0-9_]*) = (".*?"|\S+))')


def subcommands(*command: str) -> list[tuple[str, str]]:
    text = subprocess.check_output([*command, "--help"], encoding="utf-8")
    rows = re.findall(r"(?m)^  ([a-z-]+)\s+(.*(?:\n   .*)*)", text.partition("Subcommands:")[2])
    return sorted((name, " ".join(summary.split())) for name, summary in rows)


def command_lines(*command: str) -> list[str]:
    lines = []
    for name, summary in subcommands(*command):
        lines += [f"- `{name}`: {summary}", *(f"  {line}" for line in command_lines(*command, name))]
    return lines


def setting_lines(sample: str) -> list[str]:
    tables: dict[str, dict[str, str]] = {}
    keys = tables.setdefault("Top level", {})
    for prefix, table, key, value in SETTING.findall((ROOT / "config/samples" / sample).read_text("utf-8")):
        if table:
            keys = tables.setdefault(f"`{table}`", {})
        else:
            keys.setdefault(key, f"{key}={value}" if prefix == "#" else key)
    return [f"- {table}: {quoted(list(keys.values())) or 'keys of your choice'}"
            for table, keys in tables.items()]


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


def regenerated(page: str, programs: Path | None = None) -> str:
    """A marker that names nothing in the sources raises KeyError."""
    replies = Replies()
    sections = {block[2]: re.findall(r"(?m)^#+ `(.*)`", page[:block.start()])[-1]
                for block in BLOCK.finditer(page) if block[1] == "reply"}
    lists = ReplyLists(replies, sections)

    def block(marker: re.Match[str]) -> str:
        kind, name = marker.groups()
        if kind == "reply":
            lines = lists.lines(replies.structs[name], sections[name])
        elif kind == "settings":
            lines = setting_lines(name)
        elif programs:
            lines = command_lines(str(programs / name))
        else:
            return marker[0]
        return "\n".join([f"<!--{kind}:{name}-->", *lines, ""])

    def inline(marker: re.Match[str]) -> str:
        kind, name = marker.groups()
        if kind == "struct":
            keys = [member.key for member in lists.own_members(replies.structs[name])]
        elif kind == "op":
            keys = emitted_keys()[name]
        else:
            file, functions = name.split(":")
            keys = [key for function in functions.split(",") for key in written_keys()[file, function]]
        if not keys:
            raise KeyError(name)
        return f"<!--{kind}:{name}-->{quoted(list(dict.fromkeys(keys)))}"

    return INLINE.sub(inline, BLOCK.sub(block, page))


if __name__ == "__main__":
    folder = Path(sys.argv[1], "bin").resolve() if sys.argv[1:] else None
    if folder and not folder.is_dir():
        sys.exit(__doc__)
    for file in (DOCS / "json-keys.md", DOCS / "settings.md", DOCS / "command-line.md"):
        file.write_text(regenerated(file.read_text("utf-8"), folder), "utf-8")
