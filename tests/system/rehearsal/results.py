"""Compares the work that was confirmed to each user with the waiting room and the hospitals' reports."""
from collections import defaultdict
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path

from .installation import QUIET_SECONDS, Installation
from .users import Reader, Record, Scanner, Shift, User, Work

REPORTS = "Hospital's reports (MLLP)"
#: One item that was pending at the outage, and one that started during it.
WORK_DURING_OUTAGE_MIN = 2


@dataclass
class Row:
    done: int = 0
    during_outages: int = 0
    lost: int = 0
    longest_wait: dict[str, float] = field(default_factory=lambda: defaultdict(float))  # by lost centre


def unix_time(text: str) -> float:
    return datetime.fromisoformat(text).timestamp()


class Results:
    def __init__(self, centres: Installation, shifts: list[Shift]):
        """Reads the exams from the centre that was lost last, and adds to `centres.faults`."""
        self.centres = centres
        self.rows: dict[str, Row] = defaultdict(Row)
        board = centres.assistant(shifts[-1].site)
        exams = {row["exam"] for row in board.ask("exams")["exams"]}
        self.records: dict[str, Record] = {exam: board.ask("exams/" + exam) for exam in exams}
        for shift in shifts:
            self.add_shift(shift)
            exams -= shift.exams()
        self.check_work_in_flight(shifts[-1])
        centres.faults += [f"{exam} is a duplicate: no sender knows it" for exam in exams]

    def check_work_in_flight(self, shift: Shift) -> None:
        """The centre's users all awaited a reply at the kill, some for a command that was committed."""
        committed = []
        for user in (user for user in shift.users if user.event):
            work = user.done[user.sends_before_outage]
            if not work.sent_at < shift.killed_at < work.confirmed_at:
                self.centres.faults.append(f"{user.name}: no work in flight when {shift.site} was killed")
            elif any(row["event"] == user.event and unix_time(row["at"]) < shift.killed_at
                     for row in self.records.get(work.exam, {}).get("timeline", ())):
                committed.append(user.name)
        self.centres.announce(f"committed but unanswered at the kill: {', '.join(committed) or 'nothing'}")
        if not committed:
            self.centres.faults.append(f"no committed command lost its reply at {shift.site}")

    def add_shift(self, shift: Shift) -> None:
        for user in shift.users:
            self.add_user(shift, user)
        signed = {work.exam: work for user in shift.users if isinstance(user, Reader) for work in user.done}
        for hospital in sorted({study.issuer for study in shift.studies.values()}):
            self.add(shift, REPORTS, f"reports to {hospital}", [
                (exam, self.delivery_of(signed.get(exam))) for exam, study in shift.studies.items()
                if study.issuer == hospital])

    def add_user(self, shift: Shift, user: User) -> None:
        def outcome(work: Work) -> Work | None:
            record = self.records.get(work.exam)
            if not record or not user.is_intact(work, record):
                return None
            if isinstance(user, Scanner):
                return work._replace(sent_at=work.confirmed_at + QUIET_SECONDS,
                                     confirmed_at=unix_time(record["ready_at"]))
            return work
        self.add(shift, user.kind, user.name, [(work.exam, outcome(work)) for work in user.done],
                 user.longest_wait)

    def delivery_of(self, report: Work | None) -> Work | None:
        """None unless exactly one final report arrived, as signed. A retry has the same MSH-10."""
        if not report or not (record := self.records.get(report.exam)):
            return None
        finals = [row for row in self.centres.evidence.reports(record["placer_order"])
                  if row["status"] == "F"]
        if len({row["id"] for row in finals}) != 1:
            return None
        file = Path(self.centres.path("reports", finals[0]["file"]))
        if report.content.encode() not in file.read_bytes():
            return None
        return report._replace(confirmed_at=file.stat().st_mtime)

    def add(self, shift: Shift, kind: str, name: str, outcomes: list[tuple[str, Work | None]],
            longest_wait: float = 0) -> None:
        row, intact = self.rows[kind], [work for _, work in outcomes if work]
        during_outage = sum(map(shift.is_during_outage, intact))
        row.done += len(outcomes)
        row.during_outages += during_outage
        row.lost += len(outcomes) - len(intact)
        row.longest_wait[shift.site] = max(row.longest_wait[shift.site], longest_wait,
                                           *(work.confirmed_at - work.sent_at for work in intact))
        if lost := [exam for exam, work in outcomes if not work]:
            self.centres.faults.append(f"{name}: lost, changed or duplicated for {', '.join(lost)}")
        if during_outage < WORK_DURING_OUTAGE_MIN:
            self.centres.faults.append(f"{name}: no new work while {shift.site} was down")

    def table(self) -> str:
        lines = [f"{'':28}{'sent':>6}{'in outages':>12}{'lost':>6}  longest interruption"]
        for kind, row in self.rows.items():
            each = ", ".join(f"{site} {seconds:.1f}" for site, seconds in row.longest_wait.items())
            lines.append(f"{kind:28}{row.done:6}{row.during_outages:12}{row.lost:6}"
                         f"{max(row.longest_wait.values()):6.1f} s ({each})")
        return "\n".join(lines)
