"""Writes the exams of the years into a stopped service, through vigie-age (tests/bench/ageing).

The last quarter goes through the waiting room's rules. Its first day and its last week also go through the
HL7 intake, with admissions and laboratory results; the days between repeat the first for other patients.
Of earlier exams, only the traces that retention leaves are written.
"""
import contextlib
import json
import random
import subprocess
import tomllib
from collections.abc import Iterator, Sequence
from datetime import date, timedelta

from federation import Trouble
from hospitals import traffic
from hospitals.scripts import exam_script, milliseconds
from hospitals.stories import Hospital, Story
from hospitals.surroundings import Surroundings

from .people import READING_MINUTES, generic_protocol
from .team import QUARTER, Team, at_hour
from .wards import stories_of

MEMO_DAYS = 7


def line(step: str, **values: object) -> bytes:
    return json.dumps({"step": step, **values}).encode() + b"\n"


def message_line(story: Story, message: traffic.Message, **values: object) -> bytes:
    return line("message", at=milliseconds(story.at), feed=message.hospital + "-ris",
                bytes=len(message.payload), **values) + message.payload


def day_lines(stories: list[Story]) -> Iterator[bytes]:
    """A patient's results precede their order. Beyond 1,000 exams a day, the same readers read faster."""
    known = set()
    for story in stories:
        if story.patient not in known:
            known.add(story.patient)
            yield message_line(story, traffic.patient_message(story, "A04", traffic.STAGES["admitted"]))
            for messages in Surroundings(story).messages.values():
                yield from (message_line(story, one) for one in messages if not one.what.startswith("DPI"))
        script = exam_script(story, READING_MINUTES[story.kind.modality], random.Random(story.order))
        script["reading_ms"] = script["reading_ms"] * 1000 // max(1000, len(stories))
        yield message_line(story, traffic.order(story), script=script | {"protocol": generic_protocol(story)})


class Past:
    def __init__(self, team: Team, hospitals: Sequence[Hospital], exams: int):
        self.team, self.service, self.hospitals, self.exams = team, team.service, hospitals, exams
        self.installed_on = self.service.now().date()
        self.samples: list[Story] = []  # closed exams of the last week

    def write_quarter(self) -> int:
        """Stops the service, and moves its clock. @return The size of its snapshot."""
        service = self.service
        people = tomllib.loads(service.administer("directory", "show"))["person"]
        service.stop()
        first = service.now().date() + timedelta(days=1)
        with subprocess.Popen([service.program("vigie-age"), *map(service.settings, service.sites)],
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE) as writer:
            assert writer.stdin
            with contextlib.suppress(BrokenPipeError):  # it has printed why
                writer.stdin.writelines(self.lines(first, {one["name"]: one["id"] for one in people}))
            printed = writer.communicate()[0]
        if writer.returncode:
            raise Trouble(f"vigie-age exited with {writer.returncode}")
        service.skip_to(at_hour(first + QUARTER, 9))
        return int(printed)

    def lines(self, first: date, ids: dict[str, int]) -> Iterator[bytes]:
        for day in map(date.fromordinal, range(self.installed_on.toordinal(), first.toordinal())):
            yield line("traces", at=milliseconds(at_hour(day)), count=self.exams)
        end = at_hour(first + QUARTER, 8)
        for shift in self.team.shifts(first, QUARTER.days + 1):
            if shift.account.role in ("reader", "regulator") and not shift.account.is_resident:
                yield line("shift", person=ids[shift.account.name], until=milliseconds(shift.end),
                           **{"from": milliseconds(shift.begin)}) if shift.end <= end else b""
        for number in range(QUARTER.days):
            day = first + timedelta(days=number)
            if 0 < number < QUARTER.days - MEMO_DAYS:
                yield line("repeat", count=self.exams, days=number)
            else:
                stories = stories_of(90000 + number, day, self.exams, self.hospitals)
                yield from day_lines(stories)
                if number == QUARTER.days - MEMO_DAYS:
                    self.samples = stories
            yield line("play", until=milliseconds(at_hour(day + timedelta(days=1))))
        yield line("play", until=milliseconds(end + timedelta(minutes=30)))
