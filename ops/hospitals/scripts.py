"""What people do with a story's exam, and how long they take, for the history writer (nodes/history)."""
import random
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from .stories import Story

IMAGES = {"CT": 420, "MR": 180}
ZONE = ZoneInfo("Europe/Paris")


def milliseconds(local: datetime) -> int:
    return int(local.replace(tzinfo=ZONE).timestamp() * 1000)


def critical_code(story: Story) -> str:
    return "CRITIQUE" if story.critical else ""


def exam_script(story: Story, expected_minutes: int, rng: random.Random) -> dict[str, Any]:
    def around(minutes: float) -> int:
        return int(minutes * 60_000 * rng.lognormvariate(0, 0.3))
    is_vital = story.urgency == "p0"
    return {"at": milliseconds(story.at), "feed": story.hospital.name + "-ris",
            "protocol": story.kind.protocol, "urgency": story.urgency,
            "images": IMAGES.get(story.kind.modality, 2),
            "report": story.report, "critical": critical_code(story),
            "regulation_ms": around(0.7 if is_vital else 2.5),
            "acquisition_ms": around(10 if is_vital else 25),
            "reading_ms": around(6 if is_vital else expected_minutes * 0.85)}
