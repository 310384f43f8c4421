"""The night in which a guest takes part.

    python3 ops/story/night.py FOLDER BIN

It keeps work in stock for each role, and does that work itself before it is overdue. What a guest orders
waits briefly at each step, for the guest to take the next role, and is then moved on.
"""
import os
import subprocess
import sys
import time
from collections.abc import Callable
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [HERE, os.path.dirname(HERE)]

import generator  # noqa: E402
import past_weeks  # noqa: E402
import replay  # noqa: E402
from boards import EXAMPLE_READER, GUESTS, StartPage, write_reader_env  # noqa: E402
from colleagues import REGULATOR, Colleagues, Row  # noqa: E402
from demonstration import SUSPENDED, Demonstration  # noqa: E402
from federation import Trouble  # noqa: E402
from federation.board import Refused  # noqa: E402
from hospitals import traffic  # noqa: E402
from hospitals.catalogue import ABDOMEN, KINDS, PLAIN_CT, Kind  # noqa: E402
from hospitals.hazards import CONTRAST_ALLERGIES, Hazard  # noqa: E402
from hospitals.scripts import ZONE  # noqa: E402
from hospitals.stories import Stories, Story  # noqa: E402

GUEST_HOSPITAL = generator.STAR
REQUESTS_IN_STOCK, READINGS_IN_STOCK = 2, 3
#: How long a step waits: on a guest's exam, in an automatic reader's hands, and when it is kept for a guest.
#: A request that waits for five minutes would alert the duty head.
GUEST_SECONDS, READING_SECONDS, RESERVED_SECONDS = 15, 240, 280
CALL_SECONDS = 120  # until the regulator phones what a guest has sent to a hospital
VITAL_SECONDS = 5  # until the regulator takes a guest's P0
#: The hospital asks to cancel what the last of them reads, and the duty head decides.
READERS = (102, 107, 108, 106)
#: Kept logged in, or the duty head would be asked to take them off the roster.
STANDING_BY = (GUESTS["reader"], replay.READER)
#: Ordered with contrast for an allergic patient, and reported without.
UNINJECTED = replace(ABDOMEN, technique=PLAIN_CT, cases=ABDOMEN.cases[:1])
QUESTION = "À quelle heure les symptômes ont-ils commencé ?"
ENDED = "no longer open"
STOCKED = "every role has something to do"


def roster(federation: Demonstration, readers: tuple[int, ...]) -> str:
    """A week of nights, for the staffing page. During a shift only the readers on it get offers, so the
    first nights have all who take part. The last ones are thinly staffed."""
    people = {one["id"]: one for one in federation.toml("directory.toml")["person"]}
    team = [people[one] for one in readers]
    first = (datetime.now(ZONE) - timedelta(hours=8)).date()
    return "".join(f'\n[[shift]]\nperson = "{reader["name"]}"\nsite = "{reader["site"]}"\n'
                   f"from = {first + timedelta(day)}T18:00:00\n"
                   f"until = {first + timedelta(day + 1)}T08:00:00\n"
                   for day, count in enumerate((6, 6, 6, 4, 3, 2, 3)) for reader in team[:count])


def prepare_directory(federation: Demonstration, *readers: int) -> None:
    """Adds `readers` to the roster. Offers and claims expire as in a real guard from now on."""
    path = federation.path("night.toml")
    Path(path).write_text(federation.vigie("directory", "show") + roster(federation, readers), "utf-8")
    federation.edit(path, *((rf'(?m)^{rule} = "[^"]*"', f'{rule} = "{usual}"')
                            for rule, (_, usual) in SUSPENDED.items()))
    federation.vigie("directory", "apply", path)


def duty_head(federation: Demonstration) -> int:
    """The person who holds the duty, since nobody else may decide anything. The other is the deputy."""
    head, deputy = (405, 401) if federation.ask("status")["duty"]["number"] > 1 else (401, 405)
    federation.vigie("duty", "--person", str(head), "--say", f"adjoint {deputy}")
    return head


def begin(federation: Demonstration, page: StartPage) -> None:
    """Starts the boards and the night, and offers the roles once there is work for all."""
    prepare_directory(federation, GUESTS["reader"], *READERS, replay.READER)
    write_reader_env(federation)
    head = duty_head(federation)
    guests = {**GUESTS, "duty_head": head}
    page.open()
    page.start_roles(guests)
    log = federation.log_file("night")
    federation.run("night", [sys.executable, os.path.abspath(__file__), federation.folder, federation.bin])
    federation.wait("the night's first exams", lambda: STOCKED in Path(log).read_text("utf-8", "replace"),
                    log)
    federation.run("failure", [sys.executable, os.path.join(HERE, "failure.py"), federation.folder,
                               federation.bin, page.secret, str(head)])
    page.offer(guests)
    attempt(lambda: Colleagues(federation).ask(head, "capacity"))  # starts the study, which takes a while


def attempt(step: Callable[[], object]) -> None:
    """A guest may be quicker, or kill a node. The next round tries again."""
    try:
        step()
    except (OSError, Refused, Trouble, subprocess.SubprocessError) as error:
        print(f"a step failed: {error}", flush=True)


class Night:
    def __init__(self, federation: Demonstration):
        self.federation, self.colleagues = federation, Colleagues(federation)
        self.generator = Stories(past_weeks.SEED + 1)
        # Priors are found by the patient number, which orders of the national profile lack.
        self.former = list({story.patient: story for story in past_weeks.former_stories(federation)
                            if not story.patient.hazards and not story.hospital.style.is_national}.values())
        self.stories: dict[str, Story] = {}  # by exam; any other exam is a guest's
        self.rows: list[Row] = []
        self.since: dict[tuple[str, str], float] = {}  # by exam and state
        self.reserved: dict[str, str] = {}  # by the role that the exam is kept for
        self.calls: dict[str, float] = {}  # when each exam was first seen to need one
        self.is_stocked = self.has_example_reader = False

    def play_round(self) -> None:
        rows = {row["exam"]: row for row in self.federation.ask("exams", "open")["exams"]}
        for row in self.rows:  # an exam that has ended may have a critical result to acknowledge
            rows.setdefault(row["exam"], {**row, "state": ENDED, "flags": []})
        self.rows = sorted(rows.values(), key=lambda row: (row["urgency"], row["received_at"]))
        self.since = {key: self.since.get(key, time.monotonic())
                      for key in ((row["exam"], row["state"]) for row in self.rows)}
        for row in list(self.rows):
            attempt(partial(self.advance, row))
        attempt(self.phone_hospitals)
        self.restock()
        waits_for_guest = any(row["exam"] == self.federation.guest_exam
                              for row in self.having("READY", "OFFERED"))
        for reader in () if waits_for_guest else READERS:  # they would take the exam with images
            attempt(partial(self.read, reader))
        for reader in STANDING_BY:
            attempt(partial(self.colleagues.ask, reader, "me"))
        attempt(self.roster_example_reader)
        has_decision = waits_for_guest or any("cancel_asked" in row["flags"] for row in self.rows)
        if has_decision and len(self.having("READY")) >= READINGS_IN_STOCK and not self.is_stocked:
            self.is_stocked = True
            print(STOCKED, flush=True)

    def exams_with_task(self, name: str) -> list[str]:
        return [row["exam"] for row in self.colleagues.ask(REGULATOR, "exams?of=tasks")["exams"]
                if any(task["task"] == name for task in row["tasks"])]

    def dismiss_duplicates(self) -> None:
        """The evening's stroke was phoned in without a name, so it resembles other patients' exams."""
        for exam in self.exams_with_task("phoned_before"):
            self.colleagues.do(REGULATOR, "close_task", exam=exam, task="phoned_before",
                               reason="un autre patient")

    def phone_hospitals(self) -> None:
        self.calls = {exam: self.calls.get(exam, time.monotonic())
                      for exam in self.exams_with_task("call_technologist")}
        for exam, since in self.calls.items():
            if time.monotonic() - since >= CALL_SECONDS:
                self.colleagues.phone_instructions(exam)

    def roster_example_reader(self) -> None:
        """Waits for their first login, or the duty head would be asked to take them off the roster."""
        if self.has_example_reader:
            return
        if self.colleagues.ask(REGULATOR, f"readers?of={EXAMPLE_READER}")["readers"]:
            prepare_directory(self.federation, EXAMPLE_READER)
            self.has_example_reader = True

    def having(self, *states: str) -> list[Row]:
        return [row for row in self.rows if row["state"] in states]

    def has_waited(self, row: Row, seconds: float) -> bool:
        wanted = RESERVED_SECONDS if row["exam"] in self.reserved.values() else seconds
        return time.monotonic() - self.since[row["exam"], row["state"]] >= wanted

    def order(self, at_guest_hospital: bool = False, kind: Kind | None = None, *hazards: Hazard) -> str:
        """A CT of a former patient, so that it has a prior. None is vital: it would ring on every screen."""
        former = next(one for one in self.former
                      if (one.hospital.name == GUEST_HOSPITAL) == at_guest_hospital)
        self.former.remove(former)
        self.former.append(former)
        kinds = [one for one in KINDS if one.modality == "CT" and not one.is_vital]
        kind = kind or self.generator.random.choices(kinds, [one.share for one in kinds])[0]
        now = generator.now()
        patient = replace(self.generator.patient(now), hazards=hazards) if hazards else former.patient
        story = self.generator.story(former.hospital, now, kind, patient)
        exam = self.colleagues.send(traffic.order(story))
        self.stories[exam] = story
        return exam

    def lacks(self, role: str, *states: str) -> bool:
        return not any(row["exam"] == self.reserved.get(role) for row in self.having(*states))

    def restock(self) -> None:
        if self.lacks("requester", "NEEDS_INFO"):
            exam = self.reserved["requester"] = self.order(True)
            self.colleagues.ask_hospital(exam, QUESTION)
        if self.lacks("technologist", "PROTOCOLLED", "ACQUIRING"):
            exam = self.reserved["technologist"] = self.order(True)
            self.colleagues.regulate(exam, self.stories[exam])
        if self.lacks("regulator", "REQUESTED", "IN_REGULATION"):
            self.reserved["regulator"] = self.order(False, UNINJECTED, CONTRAST_ALLERGIES[0])
        spare = [row for row in self.rows if row["exam"] not in self.reserved.values()]
        requests = [row["exam"] for row in spare
                    if row["state"] == "REQUESTED" and row["exam"] in self.stories]
        coming = sum(row["state"] in ("PROTOCOLLED", "ACQUIRING", "READY") for row in spare)
        missing = max(READINGS_IN_STOCK - coming, 0)
        requests += [self.order() for _ in range(len(requests), REQUESTS_IN_STOCK + missing)]
        for exam in requests[:missing]:
            self.colleagues.regulate(exam, self.stories[exam])

    def advance(self, row: Row) -> None:
        """Does the regulator's or the hospital's next step, once it is due."""
        exam, state, story = row["exam"], row["state"], self.stories.get(row["exam"])
        technologist = self.colleagues.technologists.get(row["establishment"])
        guest_seconds = VITAL_SECONDS if row["asked_urgency"] == "p0" else GUEST_SECONDS
        if state == "REQUESTED" and self.has_waited(row, RESERVED_SECONDS if story else guest_seconds):
            self.colleagues.regulate(exam, story)
        if not technologist:
            return
        answer_seconds = RESERVED_SECONDS if row["establishment"] == GUEST_HOSPITAL else GUEST_SECONDS
        if state == "NEEDS_INFO" and story and self.has_waited(row, answer_seconds):
            self.colleagues.do(technologist, "provide_info", exam=exam, text="Le dossier ne le précise pas.")
        elif state in ("PROTOCOLLED", "ACQUIRING") and "unacked_change" not in row["flags"]:
            if self.has_waited(row, 0 if story else GUEST_SECONDS):
                self.colleagues.acquire(exam, row["establishment"], row["modality"])
        elif state == ENDED and self.has_waited(row, answer_seconds):
            self.rows.remove(row)
            self.colleagues.do_if_offered(technologist, "technologist", exam, "ack_critical")

    def read(self, reader: int) -> None:
        self.colleagues.ask(reader, "me")  # a board closes the sessions of a user who is silent
        row = next((row for row in self.having("READING") if row["reader"] == self.colleagues.names[reader]),
                   None)
        if not row:
            return self.colleagues.do(reader, "set_reader", mode="free", accept="automatic")
        exam, story = row["exam"], self.stories.get(row["exam"])
        if reader == READERS[-1] and story and "cancel_asked" not in row["flags"]:
            if self.reserved.get("duty_head") == exam:  # the cancellation was refused
                return self.colleagues.sign(reader, exam, story)
            self.reserved["duty_head"] = exam
            self.colleagues.send(traffic.cancellation(replace(story, at=generator.now()), 0))
        ready = self.having("READY")
        is_needed = len(ready) > 2 * READINGS_IN_STOCK or any(
            one["exam"] not in self.stories and self.has_waited(one, GUEST_SECONDS) for one in ready)
        if self.has_waited(row, GUEST_SECONDS if is_needed or not story else READING_SECONDS):
            self.colleagues.sign(reader, exam, story)


def main() -> None:
    folder, bin_dir = sys.argv[1:]
    federation = Demonstration(folder, bin_dir)
    federation.load()
    night = Night(federation)
    for reader in STANDING_BY:
        attempt(partial(night.colleagues.do, reader, "set_reader", mode="away"))
    attempt(night.dismiss_duplicates)
    while federation.is_alive("board-start"):
        attempt(night.play_round)
        time.sleep(2 if night.is_stocked else 0.2)


if __name__ == "__main__":
    main()
