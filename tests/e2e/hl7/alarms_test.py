"""Simulated hospitals (ops/hospitals) send a day's traffic to real nodes by MLLP.

Ordinary exams must raise no alarm, and their reports must be filed. Planted dangers must stop the right
person. The expected results come from the true stories, and are compared with what the board sends to the
regulator, the technologists and the reader.
"""
import argparse
import contextlib
import os
import sys
import time
from collections import defaultdict
from concurrent.futures import ProcessPoolExecutor
from datetime import date, datetime, timedelta

from hospitals.stories import Stories
from support.alarms import ordinary_day, planted_dangers
from support.alarms.guard import Fault, Guard


def play(options: argparse.Namespace, seed: int, part: str) -> bool:
    """Prints the result. @return Whether it passed."""
    os.environ["VIGIE_BIN"] = os.path.abspath(options.build) + "/bin"
    count, begun = getattr(options, part), time.monotonic()
    replay = (f"tests/e2e/alarms_test.py {options.build} --seeds {seed} --day {options.day} "
              f"--centres {options.centres} --{part} {count} -k {part}")
    with contextlib.ExitStack() as cleanup:
        guard = Guard(cleanup, options.centres)
        try:
            if part == "ordinary":
                exams = [story for story in Stories(seed).day(options.day, count)
                         if options.patient in (None, story.patient.number)]
                faults = ordinary_day.play(guard, exams, seed)
            else:
                evening = datetime.fromisoformat(f"{options.day}T21:00")
                exams = [exam for exam in planted_dangers.generate(guard, seed, evening, count)
                         if options.patient in (None, exam.story.patient.number)]
                faults = planted_dangers.play(exams)
        except Exception as error:
            error.add_note(f"replay: {replay}")
            raise
    print(f"seed {seed}: {len(exams)} {part} exams, {guard.message_count} messages, "
          f"{len({fault.story.order for fault in faults})} exams with a fault, "
          f"{time.monotonic() - begun:.0f} s" + described(faults, options.examples, replay), flush=True)
    return bool(exams) and not faults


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


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build")
    parser.add_argument("--seeds", default=os.environ.get("VIGIE_RUN_SEED", "1"), metavar="A..B")
    parser.add_argument("--day", type=date.fromisoformat, default=date.today() - timedelta(days=1))
    parser.add_argument("--centres", type=int, choices=(1, 3), default=1)
    parser.add_argument("--ordinary", type=int, default=1000, metavar="EXAMS")
    parser.add_argument("--planted", type=int, default=len(planted_dangers.CELLS), metavar="EXAMS")
    parser.add_argument("-k", choices=("ordinary", "planted"), help="only this part")
    parser.add_argument("--patient", metavar="NUMBER", help="only this patient's exams")
    parser.add_argument("--examples", type=int, default=3, help="how many to print of each kind of fault")
    options = parser.parse_args()
    first, _, last = options.seeds.partition("..")
    with ProcessPoolExecutor(2) as pool:
        runs = [pool.submit(play, options, seed, part) for seed in range(int(first), int(last or first) + 1)
                for part in ("ordinary", "planted") if options.k in (None, part)]
    return 0 if all([run.result() for run in runs]) else 1


if __name__ == "__main__":
    sys.exit(main())
