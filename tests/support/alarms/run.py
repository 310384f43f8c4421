"""One seed's ordinary or planted exams on a new federation, and the report of their faults."""
import contextlib
import os
import time
from collections import defaultdict
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from hospitals.stories import Stories
from support.programs import bin_dir

from . import ordinary_day, planted_dangers
from .guard import Fault, Guard

#: The parts, and the full size of each.
EXAMS = {"ordinary": 1000, "planted": len(planted_dangers.CELLS)}


@dataclass(frozen=True)
class Run:
    part: str
    count: int
    seed: int = int(os.environ.get("VIGIE_RUN_SEED", "1"))
    day: date = date.today() - timedelta(days=1)
    centres: int = 1
    patient: str | None = None  # only the exams of the patient with this number
    examples: int = 3  # printed of each kind of fault

    def play(self) -> bool:
        """Prints the result. @return Whether it passed."""
        begun = time.monotonic()
        replay = (f"tests/system/alarms {os.path.dirname(bin_dir())} --seeds {self.seed} --day {self.day} "
                  f"--centres {self.centres} --{self.part} {self.count} -k {self.part}")
        try:
            with contextlib.ExitStack() as cleanup:
                guard = (ordinary_day.OrdinaryGuard if self.part == "ordinary" else Guard)(
                    cleanup, self.centres)
                played, faults = self.send(guard)
        except Exception:
            print(f"replay: {replay}", flush=True)
            raise
        print(f"seed {self.seed}: {played} {self.part} exams, {guard.message_count} messages, "
              f"{len({fault.story.order for fault in faults})} exams with a fault, "
              f"{time.monotonic() - begun:.0f} s" + described(faults, self.examples, replay), flush=True)
        return played > 0 and not faults

    def send(self, guard: Guard) -> tuple[int, list[Fault]]:
        """@return The number of exams, and their faults."""
        if self.part == "ordinary":
            day = Stories(self.seed).day(self.day, self.count)
            stories = [story for story in day if self.patient in (None, story.patient.number)]
            return len(stories), ordinary_day.play(guard, day, stories, self.seed)
        evening = datetime.fromisoformat(f"{self.day}T21:00")
        exams = [exam for exam in planted_dangers.generate(guard, self.seed, evening, self.count)
                 if self.patient in (None, exam.story.patient.number)]
        return len(exams), planted_dangers.play(exams)


def described(faults: list[Fault], examples: int, replay: str) -> str:
    by_kind: dict[str, dict[str, Fault]] = defaultdict(dict)
    for fault in faults:
        by_kind[fault.kind].setdefault(fault.story.order, fault)
    text = ""
    for kind, found in sorted(by_kind.items()):
        text += f"\n  {kind}: {len(found)} exams"
        for fault in list(found.values())[:examples]:
            story = fault.story
            text += f"\n    patient {story.patient.number}, {story.hospital.name}, {story.procedure}: "
            text += fault.detail
    return text and f"{text}\n  replay: {replay} --patient {faults[0].story.patient.number}"
