"""The staff, their shifts, and what the administrator does for them each quarter."""
import copy
import itertools
import random
from collections.abc import Iterator, Sequence
from datetime import date, datetime, time, timedelta
from pathlib import Path
from typing import NamedTuple

from hospitals.scripts import ZONE
from hospitals.stories import FAMILIES, GIVEN, Hospital, with_luhn_digit

from .account import Account, Browser
from .service import Service

QUARTER = timedelta(days=92)
PLANNED_AHEAD = QUARTER + timedelta(days=45)
SHIFT = timedelta(hours=8)
WATCHES = (0, 8, 16)
#: For 1,000 exams a day: how many readers begin at each hour. That is 272 reader-hours.
READERS = {0: 6, 8: 7, 12: 4, 16: 9, 19: 8}
LEAVING_PER_QUARTER = 0.04


class Shift(NamedTuple):
    account: Account
    begin: datetime

    @property
    def end(self) -> datetime:
        return self.begin + SHIFT


def at_hour(day: date, hour: int = 0) -> datetime:
    return datetime.combine(day, time(hour), ZONE)


class Team:
    def __init__(self, service: Service, seed: int):
        self.service, self.random = service, random.Random(seed)
        names = [f"{given} {family}" for family in FAMILIES for group in GIVEN.values() for given in group]
        self.names = enumerate(self.random.sample(names, len(names)))
        #: The hour at which a daily shift begins, and the people who take turns at it.
        self.lines: list[tuple[int, list[Account]]] = []

    def copy(self, service: Service) -> "Team":
        """The same people, at a copy of their service."""
        return copy.deepcopy(self, {id(self.service): service})

    def hire_service(self, exams: int) -> None:
        sites, turns = itertools.cycle(self.service.sites), 1 + min(2, exams // 400)
        for hour, count in READERS.items():
            for place in range(max(3 * (hour in WATCHES), count * min(exams, 1000) // 1000)):
                site = next(sites)
                self.lines.append((hour, [self.hire("reader", site, is_resident=place == 2)
                                          for _ in range(turns)]))
        for role, hour in itertools.product(("regulator", "duty_head"), WATCHES):
            self.lines.append((hour, [self.hire(role, next(sites))]))

    def hire_at(self, hospitals: Sequence[Hospital]) -> None:
        """One account stands for all of a hospital's technologists, and one for its doctors."""
        for hospital, role in itertools.product(hospitals, ("technologist", "requester")):
            if hospital.style.technologists_log_in:
                people = [self.hire(role, hospital.centre, hospital.name)]
                self.lines += [(hour, people) for hour in WATCHES]

    def hire(self, role: str, site: str, hospital: str = "", is_resident: bool = False) -> Account:
        number, name = next(self.names)
        rpps = with_luhn_digit(f"999002{number:04}")
        options = ["--hospital", hospital] if hospital else ["--centre", site]
        options += ["--rpps", rpps] if role == "reader" else ["--roles", role]
        if role == "regulator":
            options += ["--regulator-until", f"{self.service.now() + timedelta(days=3 * 365):%F}"]
        link = self.service.administer("invite", name, *options)
        if is_resident:
            self.import_table("directory", ["Nom;RPPS;Habilitations", f"{name};{rpps};Scanner, supervisé"])
        browser = Browser(self.service, Account(name, role, site, hospital, is_resident))
        browser.accept_invitation(link)
        browser.listen().close()
        browser.log_out()
        return browser.account

    def import_table(self, kind: str, rows: list[str], *options: str) -> None:
        file = Path(self.service.path(kind + ".csv"))
        file.write_text("\n".join(rows), "utf-8")
        self.service.administer(kind, "import", str(file), "--yes", *options)

    def shifts(self, first: date, days: int = 1) -> Iterator[Shift]:
        for day in (first + timedelta(days=number) for number in range(days)):
            for hour, people in self.lines:
                yield Shift(people[day.toordinal() % len(people)], at_hour(day, hour))

    def people(self) -> dict[Account, list[Account]]:
        """Each with those who take turns with them."""
        return {one: people for _, people in self.lines for one in people}

    def on_shift(self, role: str, now: datetime) -> Account:
        return next(shift.account for shift in self.shifts(now.date())
                    if shift.account.role == role and shift.begin <= now < shift.end)

    def publish_roster(self) -> None:
        self.import_table("roster", ["Date;Début;Fin;Nom;Centre", *(
            f"{one.begin:%d/%m/%Y;%H:%M};{one.end:%H:%M};{one.account.name};{one.account.site}"
            for one in self.shifts(self.service.now().date(), PLANNED_AHEAD.days)
            if one.account.role == "reader")], "--allow-removals")

    def prepare_quarter(self) -> None:
        """Replaces the people who leave, and extends only the rights that Vigie lists as ending."""
        places = self.people()
        for one in self.random.sample(list(places), max(1, round(LEAVING_PER_QUARTER * len(places)))):
            self.service.administer("directory", "retire", one.name)
            places[one][places[one].index(one)] = self.hire(one.role, one.site, one.hospital, one.is_resident)
        self.service.administer("extend", "--kind", "all", "--within", str(PLANNED_AHEAD.days))
        self.service.renew_certificates()
        self.publish_roster()
