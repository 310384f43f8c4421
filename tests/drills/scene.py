"""A federation with its drills, and what several of them do in it."""
import itertools
import os
import signal
import sys
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field

from drill import Drill
from federation import launch, wait_until
from federation.desk import Desk
from processes import Node
from stage import OPS, Stage

CHECK = "vigie status --check"
BOTH_PHONES = ("oncall-phone", "duty-head-phone")
CLAIMING = threading.Lock()  # a regulator judges one at a time


@dataclass(frozen=True)
class Scene:
    """
    @param prepare Before the nodes start. @param works Once they do.
    @param shorter For recorded series that its rules look at.
    """
    name: str
    sites: tuple[str, ...]
    turns: tuple[tuple[Drill, ...], ...]
    prepare: Callable[[Stage], object] | None = None
    works: Callable[[Stage], object] | None = None
    shorter: dict[str, dict[str, str]] = field(default_factory=dict)

    def drills(self) -> Iterator[Drill]:
        return itertools.chain.from_iterable(self.turns)


def leader(stage: Stage) -> str:
    def found() -> str:
        return next((site for site, node in stage.nodes.items()
                     if node.metrics().get("vigie_raft_is_leader") == 1), "")
    return wait_until("a leader", found, 40, every=0.5)


def lead(stage: Stage, site: str) -> None:
    """Until that one leads."""
    while (leads := leader(stage)) != site:
        stand_still(stage.nodes[leads])


def stand_still(node: Node) -> None:
    node.signal(signal.SIGSTOP)
    time.sleep(3)
    node.signal(signal.SIGCONT)
    time.sleep(2)


def exam(stage: Stage, number: str, *words: str) -> str:
    return str(stage.rows("submit", "-o", number, *words)[0]["exam"])


def work(stage: Stage, count: int, *, read: bool = True) -> None:
    """So many exams go all their way, by themselves."""
    for subcommand, pace in {"regulate": "--think-seconds", "acquire": "--acquire-seconds",
                             "read": "--read-seconds"}.items():
        if read or subcommand != "read":
            stage.vigie(subcommand, "--auto", "--count", str(count), pace, "0")


def hospital_listens(stage: Stage) -> None:
    """The hospital's IT starts its system again."""
    os.mkdir(stage.path("reports"))
    address = stage.toml("lyon", "site.toml")["feed"][0]["results"].removeprefix("mllp://")
    stage.running["hospital"] = launch(
        [*stage.net.inside("lyon"), sys.executable, str(OPS / "story" / "hospital.py"),
         "--listen", address, "--reports", stage.path("reports"), "--log", stage.path("reports.log")],
        stage.log_file("hospital"))


def protocol(stage: Stage, found: str, urgency: str) -> None:
    with CLAIMING:
        desk = stage.desk("201", "regulate")
        desk.type(f"prendre {found}")
        desk.hears("claimed", exam=found)
        desk.type(f"accepter CRANE-TDM v2 {urgency}")
        desk.hears("accepted", exam=found)


def ready(stage: Stage, number: str, urgency: str) -> dict[str, str]:
    """An exam that waits for a reader."""
    found = exam(stage, number, "-e", "ch-gap", "--images-complete", "--images", "9")
    protocol(stage, found, urgency)
    stage.waiting[urgency] = found
    return {"LYS-001Q": found, "LECTEUR": "102"}


def accept(reader: Desk, found: str) -> None:
    """What the duty head gives them is theirs a moment later."""
    def is_theirs() -> bool:
        offered = [row["exam"] for row in list(reader.said) if row["op"] == "offered"]
        if offered[-1:] == [found]:
            reader.type("accepter")
        return reader.seen("reading", exam=found) is not None
    wait_until("the reading", is_theirs, 30, every=1)
