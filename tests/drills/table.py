"""The table of alert drills in ops/docs/benchmarks.md."""
import re

from drill import DOCS, Played, told

PAGE = DOCS / "benchmarks.md"
HEAD = ["| Alert | Fault | Paged after | Resolved after | Rule shortened |", "|---|---|---|---|---|"]


def rows(played: list[Played], not_here: dict[str, str]) -> dict[str, str]:
    """A line for each alert."""
    made = {}
    for one in played:
        drill = one.drill
        left = ", ".join(f"{new} instead of {old}" for old, new in drill.shorter.items())
        made[drill.name] = (f"| `{drill.alert}`{drill.name.removeprefix(drill.alert)} | {told(drill.breaks)} "
                            f"| {one.called:.0f} s | {one.mended:.0f} s | {left} |")
    for name, why in not_here.items():
        made[name] = f"| `{name}` | not drilled: {why} | | | |"
    return dict(sorted(made.items()))


def lines(made: dict[str, str]) -> list[str]:
    return [*HEAD, *made.values()]


def renew(made: dict[str, str]) -> None:
    """Puts these lines in the place of the page's; the others stay."""
    text = PAGE.read_text("utf-8")
    before, _, rest = text.partition("\n".join(HEAD) + "\n")
    old = re.match(r"(?:\|.*\n)*", rest)
    assert old
    there = {re.sub(r"`", "", line.split("|")[1]).strip(): line for line in old[0].splitlines()}
    new = "\n".join(lines(dict(sorted((there | made).items()))))
    PAGE.write_text(f"{before}{new}\n{rest[old.end():]}", "utf-8")
