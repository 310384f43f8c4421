"""One drill: something breaks, the alert calls, its page is followed, the alert ends."""
import re
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cache
from typing import Any, cast

import yaml  # type: ignore[import]
from alertmanagers import ALERTS
from federation import Trouble, wait_until
from stage import OFFICE, Stage

DOCS = ALERTS.parent / "docs"
HOME = "runbook-alerts.md"
EVERY = 15  # seconds between two looks of Prometheus, and between two judgements (samples)
GROUPS = 45  # seconds that an Alertmanager gathers alerts and then waits for its peers, at most
SLACK = 45  # of a machine that does other things, too
UNITS = {"s": 1, "m": 60, "h": 3600, "d": 86400}


@dataclass(frozen=True)
class At:
    """A command of the page. @param place A centre's machine, or the office."""
    place: str
    command: str
    asks_own_node: bool = False  # with a client file that names only this centre


@dataclass(frozen=True)
class Types:
    """A command of the page, in a console that stays open. @param subcommand For example, "vigie duty"."""
    person: str
    subcommand: str
    word: str


#: What the page has somebody else do: a function, whose docstring tells it.
Others = Callable[[Stage], object]


class Cause:
    """Of one alert or several: it happens once, and nobody mends it before all of them have called."""

    def __init__(self, breaks: Callable[[Stage], dict[str, str] | None], alerts: int):
        self.breaks, self.lock, self.names = breaks, threading.Lock(), cast(dict[str, str] | None, None)
        self.barrier = threading.Barrier(alerts)

    def happens(self, stage: Stage) -> dict[str, str]:
        with self.lock:
            if self.names is None:
                self.names = self.breaks(stage) or {}
            return self.names

    def call(self, drill: "Drill", stage: Stage, since: float) -> float | Trouble:
        """When the phone rang for it, or why it did not. What is broken is mended all the same."""
        try:
            return drill.call(stage, since)
        except Trouble as late:
            return late
        finally:
            self.barrier.wait()


def seconds(duration: str) -> int:
    return sum(int(n) * UNITS[unit] for n, unit in re.findall(r"(\d+)([smhd])", duration))


@dataclass(frozen=True)
class Drill:
    """
    @param breaks Its docstring describes the fault. It may return what the page's examples stand for here.
    @param grows Seconds until what is broken passes the rule's bound.
    @param lasts Seconds that the rule looks back: so long it goes on after the mending.
    @param shorter Of the rule: what stands there, and what is waited for instead.
    @param within Seconds after the fault in which the call is promised; 0: no promise.
    @param calls The receivers that must all be called; none: any.
    @param paged_as The page of the underlying fault, if this alert is only its consequence.
    @param ends The page's command that exits 0 once all is well.
    """
    alert: str
    breaks: Callable[[Stage], dict[str, str] | None]
    steps: tuple[At | Types | Others, ...]
    labels: dict[str, str] = field(default_factory=dict)
    grows: int = 0
    lasts: int = 0
    shorter: dict[str, str] = field(default_factory=dict)
    ends: str = ""
    within: int = 0
    calls: tuple[str, ...] = ()
    paged_as: str = ""

    @property
    def name(self) -> str:
        return self.alert + (f" ({severity})" if (severity := self.labels.get("severity")) else "")

    def waits(self) -> int:
        """Its `for`, as drilled."""
        rule = next(rule for rule in rules() if rule.get("alert") == self.alert
                    and self.labels.get("severity", rule["labels"]["severity"]) == rule["labels"]["severity"])
        text = str(rule.get("for", "0s"))
        return seconds(self.shorter.get(text, text))

    def call(self, stage: Stage, since: float) -> float:
        """When the phone rang for it. @raise Trouble It did not, in time."""
        def first_calls() -> list[float]:
            rows = stage.calls(self.alert, since, status="firing", **self.labels)
            first = {row["who"]: float(row["at"]) for row in reversed(rows)}
            if rows and rows[0]["severity"] == "detail":  # its page may have called for an earlier cause
                first = {row["who"]: float(row["at"]) for page in (self.paged_as, *pages_of(self.alert))
                         for row in stage.calls(page, 0, status="firing")
                         if row.get("cause", self.alert) == self.alert and stage.is_active(page)}
            return list(first.values()) if set(self.calls) <= set(first) else []
        late = self.within or self.waits() + self.grows + 2 * EVERY + GROUPS + SLACK
        return max(wait_until(f"the call of {self.name}", first_calls, late, every=1))

    def is_over(self, stage: Stage) -> bool:
        return not stage.is_active(self.alert, **self.labels)

    def play(self, stage: Stage, cause: Cause, announce: Callable[[str], None]) -> None:
        since = time.time()
        announce(f"{self.name}: {describe(self.breaks)}")
        names = cause.happens(stage)
        broken = time.time()
        alerted = cause.call(self, stage, since)
        called = str(alerted) if isinstance(alerted, Trouble) else f"called after {alerted - broken:.0f} s"
        announce(f"{self.name}: {called}")
        begun = time.time()
        for step in self.steps:
            self.take(stage, step, names, announce)
        if isinstance(alerted, Trouble):
            raise alerted
        wait_until(f"the end of {self.name}", lambda: self.is_over(stage),
                   self.lasts + 4 * EVERY + SLACK, every=1)
        if self.ends:
            wait_until(f"`{self.ends}`", lambda: stage.type(OFFICE, self.ends)[0] == 0, 60, every=1)
        announce(f"{self.name}: over after {time.time() - begun:.0f} s")

    def take(self, stage: Stage, step: At | Types | Others, names: dict[str, str],
             announce: Callable[[str], None]) -> None:
        def here(text: str) -> str:
            known = "|".join(map(re.escape, meant))
            return re.sub(rf"(?<!\w)({known})(?!\w)", lambda found: meant[found[0]], text)
        meant = {"MOTIF": "exercice", **names}
        if isinstance(step, At):
            config = f"VIGIE_CONFIG={stage.only(step.place)} " if step.asks_own_node else ""
            code, output = stage.type(step.place, config + here(step.command))
            announce(f"{self.name}: {step.place}$ {here(step.command)}   [{code}]")
            if code in (64, 66, 126, 127):  # not words that anything understands
                raise Trouble(f"`{here(step.command)}` ended with {code}: {output.strip()}")
            stage.keep(f"{self.name} {here(step.command)}", output)
        elif isinstance(step, Types):
            announce(f"{self.name}: {step.subcommand}> {here(step.word)}")
            stage.desk(step.person, step.subcommand.split()[1]).type(here(step.word))
        else:
            announce(f"{self.name}: {describe(step)}")
            step(stage)


def describe(action: Callable[..., Any]) -> str:
    return " ".join((action.__doc__ or "").split()).rstrip(".")


# --- what rules and pages say ---------------------------------------------------------------------


@cache
def rules() -> list[dict[str, Any]]:
    return [rule for group in yaml.safe_load((ALERTS / "rules.yml").read_text("utf-8"))["groups"]
            for rule in group["rules"]]


def pages_of(cause: str) -> list[str]:
    """The pages that an alert of the severity `detail` raises."""
    return [rule["alert"] for rule in rules() if "alert" in rule and any(
        re.fullmatch(names, cause)
        for names in re.findall(r'(?<!\) )vigie:cause\{cause=~?"(.+?)"', rule["expr"]))]


def section(page: str, anchor: str) -> str:
    """From its heading to the next one; without an anchor the whole page."""
    text = (DOCS / page).read_text("utf-8")
    if not anchor:
        return text
    found = re.search(rf"(?ims)^#+ {anchor}$.*?(?=^#+ |\Z)", text)
    return found[0] if found else ""


def with_links(text: str, depth: int) -> str:
    """And the pages and sections that it names."""
    named = {(page, "") for page in re.findall(r"runbook-[a-z-]+\.md", text) if page != HOME}
    named |= {(HOME, anchor) for anchor in re.findall(r"\(#(vigie\w+)\)", text)}
    return "\n".join([text, *(with_links(section(*one), depth - 1) for one in sorted(named) if depth)])


@cache
def page_of(alert: str) -> str:
    """What somebody reads whom it called: the page's beginning, its section, and what that leads to."""
    begin = (DOCS / HOME).read_text("utf-8").partition("\n## VigieNoLeader")[0]
    return re.sub(r"\s+", " ", begin + with_links(section(HOME, alert), 2))


def missing(drill: Drill) -> list[str]:
    """Commands of a drill that do not stand on the alert's page."""
    words = [drill.ends]
    for step in drill.steps:
        if isinstance(step, At):
            words.append(step.command)
        elif isinstance(step, Types):
            words += [step.subcommand, step.word]
    return [text for text in words if text not in page_of(drill.alert)]
