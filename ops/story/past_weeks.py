"""Three weeks of fictitious history, for priors, search, statistics and staffing.

This writes the orders, the shifts and how long each step takes. `vigie demo --write-history` plays them
through the waiting room's rules, so assignments, waits and missed targets are the room's own.
"""
import json
import random
import subprocess
import time
from datetime import date, datetime, timedelta
from pathlib import Path

from demonstration import SITES, Demonstration
from federation import Trouble
from hl7_text import framed
from hospitals import traffic
from hospitals.scripts import ZONE, exam_script, milliseconds
from hospitals.stories import HOSPITALS, Stories, Story

#: A staffing study wants 21 days and 1,000 readings.
DAYS, EXAMS_PER_DAY = 23, range(44, 62)
SEED = 99001
HOUR_MS = 3_600_000
SHIFT_MS = 8 * HOUR_MS


def stories_until(today: date) -> list[Story]:
    stories = Stories(SEED)
    hospitals = HOSPITALS + 3 * HOSPITALS[:1]  # the guest's is the busiest
    return [story for back in range(DAYS, -1, -1) for story in stories.day(
        today - timedelta(days=back), stories.random.choice(EXAMS_PER_DAY), hospitals)]


def former_stories(federation: Demonstration) -> list[Story]:
    """The stories that write() gave this federation, up to two days before it did."""
    today = date.fromisoformat(json.loads(Path(federation.path("past", "script.json")).read_bytes())["today"])
    return [story for story in stories_until(today) if (today - story.at.date()).days > 2]


def shifts(begin: int, end: int) -> list[dict[str, int]]:
    """A regulator, and one reader in each centre. They take turns."""
    return [{"person": first + turn % 3, "from": at, "until": min(at + SHIFT_MS, end)}
            for turn, at in enumerate(range(begin, end, SHIFT_MS)) for first in (201, 101, 104, 107)]


def write(federation: Demonstration, quiet_hours: int) -> None:
    """Founds the new federation, and leaves its nodes stopped.
    @param quiet_hours Between the last shift and now."""
    federation.start_nodes()
    federation.wait_same()
    federation.stop(SITES)
    today, now, rng = datetime.now(ZONE).date(), int(time.time() * 1000), random.Random(SEED)
    end = now - quiet_hours * HOUR_MS
    stories = [story for story in stories_until(today) if milliseconds(story.at) < end - 2 * HOUR_MS]
    begin = milliseconds(stories[0].at) - 1000
    minutes = {one["code"]: one["expected_minutes"] for one in federation.toml("directory.toml")["protocol"]}
    folder = Path(federation.path("past"))
    folder.mkdir()
    (folder / "orders.mllp").write_bytes(b"".join(framed(traffic.order(story).payload) for story in stories))
    (folder / "script.json").write_text(json.dumps({
        "today": today.isoformat(), "from": begin, "until": now, "shifts": shifts(begin, end),
        "exams": [exam_script(story, minutes[story.kind.protocol], rng) for story in stories]}))
    done = subprocess.run([federation.program("vigie"), "-C", federation.path("client.toml"), "demo",
                           "--write-history", folder], capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise Trouble(f"the history was not written: {done.stderr.strip()}")
    (folder / "last_index").write_text(done.stdout)  # for ops/verify
