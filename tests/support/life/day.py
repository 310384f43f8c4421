"""An ordinary day, minute by minute, and how each of its exams ended."""
import itertools
import time
from collections import Counter
from collections.abc import Callable
from datetime import timedelta

from federation import Trouble, wait_until
from hospitals.stories import Story

from .account import Browser, Json
from .people import ROLES, DutyHead, Floor, HospitalStaff, Reader
from .team import Shift, Team, at_hour
from .wards import Feeds, Wards

#: The last exams have six hours after midnight.
FIRST_MINUTE, LAST_MINUTE = -40, 30 * 60
BACKUP_MINUTE = 16 * 60
ARRIVAL_SECONDS = 3
MEASURES = ("tasks", "reminders", "calls", "pages", "tickets")


class Day:
    def __init__(self, team: Team, feeds: Feeds, stories: list[Story]):
        self.service, self.records, self.stories = team.service, feeds.records, stories
        self.team, self.midnight = team, at_hour(stories[0].at.date())
        self.wards = Wards(feeds, stories)
        self.floor = Floor(self.wards)
        self.coming = list(team.shifts(self.midnight.date() - timedelta(days=1), 3))
        self.working: list[Shift] = []
        self.problems: set[tuple[str, ...]] = set()

    @property
    def head(self) -> DutyHead:
        return next(one for one in self.floor.present.values() if isinstance(one, DutyHead))

    def play(self, start_backups: Callable[[], None]) -> list[str]:
        """@return Its faults."""
        self.records.filed.clear()
        self.records.messages.clear()
        for minute in range(FIRST_MINUTE, LAST_MINUTE):
            self.service.skip_to(self.midnight + timedelta(minutes=minute))
            if minute == BACKUP_MINUTE:
                start_backups()
            self.change_shifts()
            self.count_problems()
            self.wards.work(minute, self.before_scan)
            self.answer_offers()
            for role, person in itertools.product(ROLES, self.floor.present.values()):
                if person.role == role:
                    person.work()
            self.answer_offers()
            if not self.wards.agenda and not self.unfinished():
                break
        faults = self.faults()
        for person in self.floor.present.values():
            person.leave()
        return faults

    def change_shifts(self) -> None:
        now, present = self.service.now(), self.floor.present
        arriving = [one for one in self.coming if one.begin <= now < one.end]
        self.coming = [one for one in self.coming if one.begin > now]
        heads = [one for one in present.values() if isinstance(one, DutyHead)]
        for shift in [one for one in self.working if one.end <= now]:
            if present[shift.account.name] in heads or present[shift.account.name].leave():
                del present[shift.account.name]
                self.working.remove(shift)
        for shift in arriving:
            person = ROLES[shift.account.role](Browser(self.service, shift.account), self.floor)
            present[shift.account.name] = person
            self.working.append(shift)
            if isinstance(person, DutyHead):
                predecessor = heads[0] if heads else self.last_holder(person)
                person.take_duty(predecessor)
                if predecessor:
                    predecessor.leave()

    def last_holder(self, successor: DutyHead) -> DutyHead | None:
        """Leases keep to real time, so the duty head of the last played day may still count as present."""
        name = successor.browser.ask("status")["duty"]["head"]
        return next((DutyHead(Browser(self.service, one), self.floor) for one in self.team.people()
                     if one.name == name != successor.browser.account.name), None)

    def before_scan(self, story: Story, exam: str) -> None:
        for person in self.floor.present.values():
            place = person.role, person.browser.account.hospital
            if isinstance(person, HospitalStaff) and place == ("technologist", story.hospital.name):
                person.acknowledge(person.open(exam))

    def answer_offers(self) -> None:
        """An offer lasts under a minute, so the clock waits until its reader has looked at their screen."""
        def is_answered() -> bool:
            offers = self.head.rows("OFFERED")
            for row in offers:
                if isinstance(reader := self.floor.present.get(row["reader"]), Reader):
                    reader.look()
            return not offers
        wait_until("the readers to answer their offers", is_answered, 120, every=0.002)

    def listed_problems(self) -> set[tuple[str, ...]]:
        """Prometheus raises its alerts from this list."""
        return {(one["role"], one["severity"] + "s", one["kind"], one["subject"], one.get("urgency", ""))
                for one in self.head.browser.ask("problems")["problems"] if one["severity"] != "warning"}

    def count_problems(self) -> None:
        """A report or a heartbeat that was on its way when the clock jumped looks late until it arrives."""
        deadline = time.monotonic() + ARRIVAL_SECONDS
        while (listed := self.listed_problems()) - self.problems and time.monotonic() < deadline:
            time.sleep(0.02)
        self.floor.load.update((role, measure, kind) for role, measure, kind, *_ in listed - self.problems)
        self.problems = listed

    def unfinished(self) -> list[Json]:
        return [row for which in ("open", "tasks", "VALIDATED") for row in self.head.rows(which)]

    def faults(self) -> list[str]:
        faults = [f"{row['exam']} is still {row['state']}, and waits for {row.get('waits')}"
                  for row in self.unfinished()]
        faults += [f"the hospital lacks {missing} of order {story.order}" for story in self.stories
                   if story.order not in self.floor.decided and (missing := self.records.missing(story))]
        self.count_problems()
        return faults + [f"a problem remains: {problem}" for problem in self.problems]

    def summary(self) -> str:
        floor, count = self.floor, len(self.stories)
        cases = {
            "children": sum(one.at.year - one.patient.birth.year < 16 for one in self.stories),
            "at hospitals without the board": sum(not one.hospital.style.technologists_log_in
                                                  for one in self.stories),
            "reviews of residents": floor.actions["supervision"], "shared regions": floor.actions["region"],
            "opinions": floor.actions["opinion"],
            "forgotten steps": len(floor.forgotten) + self.wards.forgotten}
        if count >= 1000 and not all(cases.values()):
            raise Trouble(f"the day lacks some cases: {cases}")
        filed = sum(not self.records.missing(story) for story in self.stories)
        lines = [f"{count} exams: {filed} results filed, {len(floor.decided)} refused or "
                 "cancelled by a person", ", ".join(f"{number} {case}" for case, number in cases.items()),
                 f"{'Per 100 exams':14}" + "".join(f"{measure:>10}" for measure in MEASURES)]
        causes = []
        for role in dict.fromkeys([*ROLES, "engineer", *(role for role, _, _ in floor.load)]):
            lines.append(f"{role:14}")
            for measure in MEASURES:
                own = Counter({key[2]: one for key, one in floor.load.items() if key[:2] == (role, measure)})
                lines[-1] += f"{100 * own.total() / count:10.1f}"
                if listed := ", ".join(f"{number} {cause}" for cause, number in own.most_common()):
                    causes.append(f"{role}, {measure}: {listed}")
        return "\n  ".join(lines + causes)
