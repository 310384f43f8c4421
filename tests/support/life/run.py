"""The order of events in a service's life."""
import contextlib
import os
import shutil
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path
from unittest import mock

from hospitals.messages import acknowledgement
from hospitals.stories import HOSPITALS
from support.alarms.records import Records
from support.programs import bin_dir

from .day import Day
from .measures import Aged, compare, megabytes, peak_memory
from .past import Past
from .service import Service
from .team import QUARTER, Team, at_hour
from .wards import Feeds, stories_of

AGEING_MAX = 1.2


@dataclass(frozen=True)
class Size:
    exams: int = 1000  # a day
    hospitals: int = len(HOSPITALS)
    years: int = 5
    seed: int = 1


class Life:
    def __init__(self, size: Size, folder: Path, cleanup: contextlib.ExitStack):
        self.size, self.folder, self.cleanup, self.begun = size, folder, cleanup, time.monotonic()
        self.hospitals, self.records = HOSPITALS[:size.hospitals], Records(0)
        cleanup.callback(self.records.close)
        self.service = Service(folder / "service", cleanup)
        self.team = Team(self.service, size.seed)
        self.faults: list[str] = []

    def log(self, text: str, service: Service | None = None) -> None:
        today = (service or self.service).now()
        print(f"[{time.monotonic() - self.begun:4.0f} s, {today:%F}] {text}", flush=True)

    def install(self) -> None:
        self.service.install()
        self.team.hire_service(self.size.exams)
        self.records.answer = acknowledgement  # the test report is of no patient
        for hospital in self.hospitals:
            self.service.connect(hospital, self.records.url)
        self.records.answer = self.records.acknowledge
        self.team.hire_at(self.hospitals)
        self.team.publish_roster()
        self.log(f"installed, with {len(self.team.people())} people and {len(self.hospitals)} hospitals")

    def play_day(self, team: Team) -> None:
        service = team.service
        date = (service.now() + timedelta(hours=25)).date()
        if at_hour(date).dst() != at_hour(date + timedelta(days=2)).dst():  # that is no ordinary day
            date += timedelta(days=2)
        trails = {site: Path(service.path(site, "data.audit")) for site in service.sites}
        before = {site: megabytes(trail) for site, trail in trails.items()}
        backups: list[Future[int]] = []
        with Feeds(service, self.records) as feeds, ThreadPoolExecutor() as pool:
            day = Day(team, feeds, stories_of(self.size.seed, date, self.size.exams, self.hospitals))
            self.faults += day.play(
                lambda: backups.extend(pool.submit(service.test_backup, site) for site in service.sites))
        self.log(day.summary(), service)
        audit = max(megabytes(trail) - before[site] for site, trail in trails.items())
        backup = max(one.result() for one in backups) / 1e6
        self.log(f"every centre's backup of {backup:.0f} MB restores; the day's audit trail takes up to "
                 f"{audit:.1f} MB at a centre; {peak_memory(service)}", service)

    def age(self, name: str, team: Team, years: int, exams: int) -> Aged:
        """Leaves it stopped."""
        service, past = team.service, Past(team, self.hospitals, exams)
        for _ in range(4 * years - 1):
            team.prepare_quarter()
            service.stop()
            service.clock.skip(QUARTER)
            service.start()
        team.prepare_quarter()
        self.log(f"{name}: {4 * years} quarters of rosters, staff turnover and renewals", service)
        aged = Aged(name, past, self.records)
        self.log(f"{name}: its exams are written", service)
        aged.settle()
        self.log(f"{name}: {aged.footprint()}", service)
        service.stop()
        return aged

    def side_by_side(self, first: Callable[[Team], Aged], second: Callable[[Team], Aged]) -> list[Aged]:
        """`first` gets a copy of the installed service, and `second` the original. Each keeps a core busy."""
        self.service.stop()
        teams = self.team.copy(self.service.copy(self.folder / "copy", self.cleanup)), self.team

        def live(team: Team, life: Callable[[Team], Aged]) -> Aged:
            team.service.start()
            return life(team)
        with ThreadPoolExecutor() as pool:
            return list(pool.map(live, teams, (first, second)))

    def grow_old(self) -> list[Aged]:
        """@return The copy after its first day and year, and the service after its last year."""
        years, exams = self.size.years, self.size.exams

        def first_year(team: Team) -> Aged:
            self.play_day(team)
            return self.age("year 1", team, 1, exams)
        return self.side_by_side(first_year, lambda team: self.age(f"year {years}", team, years, exams))

    def play(self) -> None:
        young, old = self.grow_old()
        self.faults += compare(young, old, AGEING_MAX)
        self.play_day(self.team)

    def compare_loads(self, factor: int) -> None:
        """At the end of the first year."""
        def year_of(exams: int) -> Callable[[Team], Aged]:
            return lambda team: self.age(f"{exams} a day", team, 1, exams)
        usual, heavy = self.side_by_side(year_of(self.size.exams), year_of(self.size.exams * factor))
        self.faults += compare(usual, heavy, factor)


@contextlib.contextmanager
def installed(size: Size) -> Iterator[Life]:
    """After a fault, the folder is kept."""
    folder = Path(tempfile.mkdtemp(prefix="vigie-life-"))
    print(f"{size}, in {folder}", flush=True)
    variables = {"PATH": f"{bin_dir()}:{os.environ['PATH']}", "no_proxy": "*"}
    with mock.patch.dict(os.environ, variables), contextlib.ExitStack() as cleanup:
        life = Life(size, folder, cleanup)
        life.install()
        yield life
    if not life.faults:
        shutil.rmtree(folder)
