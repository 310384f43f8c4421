"""Reads the commands out of the manual."""
import re
import shlex
import textwrap
from typing import NamedTuple

from .machines import OPS, Refused

PAGES = OPS / "docs"
FOUNDERS = ("lyon", "bordeaux", "marseille")


class Block(NamedTuple):
    """What stands between ``` and ```, and the paragraph before it."""
    kind: str
    text: str
    before: str

    def is_for_the_workstation(self) -> bool:
        return "workstation" in self.before

    def file(self) -> str:
        """It is written into this one, or added to it."""
        return str(re.findall(r"`([\w./-]+\.toml)`", self.before)[0])


def blocks_of(page: str, heading: str) -> list[Block]:
    """The commands and files of one chapter, also inside a list. Expected output (```text) is left out."""
    found: list[Block] = []
    chapter, before, is_over, kind, lines = "", "", True, "", [""]
    for line in (PAGES / page).read_text(encoding="utf-8").splitlines():
        if kind and line.strip() == "```":
            if chapter == heading and kind != "text":
                found.append(Block(kind, textwrap.dedent("\n".join(lines) + "\n"), before))
            kind, is_over = "", True
        elif kind:
            lines.append(line)
        elif line.lstrip().startswith("```"):
            kind, lines = line.lstrip()[3:] or "text", []
        elif line.startswith("#"):
            chapter, before = line.lstrip("# "), ""
        else:
            if line:
                before = line if is_over else f"{before} {line}"
            is_over = not line
    if not found:
        raise Refused(f"{page} has nothing to type under \"{heading}\"")
    return found


def debian_packages() -> list[str]:
    """Those that install.md has the operator install."""
    lines = re.findall(r"(?m)^apt install ([^.].*)$", (PAGES / "install.md").read_text(encoding="utf-8"))
    return shlex.split(" ".join(lines))


def unattended(text: str, name: str) -> str:
    """The commands, with what a person would do around them."""
    # Repeat the health check until it passes twice: once may be before a restart is noticed.
    text = re.sub(r"(?m)^vigie .*status --check$",
                  r"for _ in {1..60}; do (\g<0> && sleep 2 && \g<0>) >/dev/null && break; sleep 1; done"
                  r"\n\g<0>", text)
    # Wait until the owner's earlier session has ended: its lease starts again when the centres boot.
    text = re.sub(r"(?m)^vigie .*key rotate \S+$",
                  r"(for _ in {1..55}; do \g<0> && exit; sleep 5; done; false)", text)
    # Answer the prompt for the lost centres.
    lost = "".join(f" --lost {centre}" for centre in FOUNDERS if centre != name)
    text = re.sub(r"(?m)^runuser .*vigie recover .*$", r"\g<0>" + lost, text)
    # A healthy node's log has no line for grep, and head must not break its pipe.
    text = re.sub(r"(?m)^(journalctl .*\|) (grep .*)$", r"\1 { \2 || true; }", text)
    text = re.sub(r"(?m)\| (head -\S+)$", r"| { \1; cat >/dev/null; }", text)
    return text.replace("--from INDEX", "--from 1")
