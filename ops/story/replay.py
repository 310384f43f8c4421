"""ops/run --replay: on a running demonstration, what the federation view is there to show, at a pace that
a person can follow. A Marseille stroke is read in Bordeaux, while a centre fails and returns."""
import time
from collections.abc import Callable

import generator
from colleagues import Colleagues, Row
from demonstration import TIMEOUT, Demonstration
from federation import Trouble, wait_until
from hospitals import traffic
from hospitals.catalogue import STROKE
from hospitals.stories import HOSPITALS, Stories, Story

READER, VICTIM = 104, "lyon"
HOSPITAL = next(one for one in HOSPITALS if one.name == "hopital-marseille-nord")
STEP_SECONDS, OUTAGE_SECONDS = 5, 15
Narrator = Callable[[str, str], None]


def pause(colleagues: Colleagues, seconds: int) -> None:
    for _ in range(seconds):
        colleagues.ask(READER, "me")  # a board closes the sessions of a user who is silent
        time.sleep(1)


def order_a_stroke(colleagues: Colleagues) -> tuple[str, Story]:
    stories = Stories(10000 + int(time.time()) % 80000)
    story = stories.story(HOSPITAL, generator.now(), STROKE)
    while story.patient.hazards:
        story = stories.story(HOSPITAL, generator.now(), STROKE)
    exam = colleagues.send(traffic.order(story))
    colleagues.regulate(exam, story)
    return exam, story


def assign(colleagues: Colleagues, exam: str) -> Row:
    """Frees the Bordeaux reader for one exam, unless another reader was free first. @return The exam."""
    def assigned() -> Row | None:
        detail: Row = colleagues.federation.ask("exam", exam)
        return detail if detail["reader"] else None
    if detail := assigned():
        return detail
    colleagues.do(READER, "set_reader", mode="free", accept="automatic")
    colleagues.do(READER, "set_reader", mode="away")
    return wait_until(f"a reader for {exam}", assigned, TIMEOUT, every=0.5)


def play(federation: Demonstration, narrate: Narrator) -> None:
    """@raise Trouble, Refused, OSError"""
    missing = [name for name in ("night", "board-start") if not federation.is_alive(name)]
    if missing:
        raise Trouble(f"not running in {federation.folder}: {', '.join(missing)}; run ops/run first")
    with federation.failure_of(VICTIM):
        read_during_failure(federation, narrate)


def read_during_failure(federation: Demonstration, narrate: Narrator) -> None:
    colleagues = Colleagues(federation)
    exam, story = order_a_stroke(colleagues)
    colleagues.acquire(exam, HOSPITAL.name, STROKE.modality)
    narrate("marseille", f"has a stroke CT to read, {exam}")
    pause(colleagues, STEP_SECONDS)
    detail = assign(colleagues, exam)
    narrate(detail["reading_site"], f"has a free radiologist, who gets {exam}")
    pause(colleagues, STEP_SECONDS)
    try:
        federation.kill9(VICTIM)
        narrate(VICTIM, "is killed; the other two centres go on")
        pause(colleagues, OUTAGE_SECONDS - STEP_SECONDS)
        if detail["reader"] == colleagues.names[READER]:
            colleagues.sign(READER, exam, story)
            narrate("bordeaux", f"signs the report of {exam}")
        pause(colleagues, STEP_SECONDS)
    finally:
        federation.spawn(VICTIM)
    federation.wait_ready([VICTIM])
    narrate(VICTIM, "has restarted from its disk and caught up")
