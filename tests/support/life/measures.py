"""Compares two aged services. They take turns, so that a change in the machine's speed affects both."""
import contextlib
import itertools
import re
import statistics
import time
from collections import defaultdict
from collections.abc import Generator, Iterator
from datetime import timedelta
from pathlib import Path

from federation import Trouble, wait_until
from hospitals import traffic
from hospitals.catalogue import HEAD
from hospitals.stories import Stories
from support.alarms.records import Records

from .account import Browser, Json
from .past import Past
from .people import generic_protocol
from .service import TIMEOUT, Service
from .wards import Feeds

ROUNDS, RESTARTS = 150, 15
OUTAGE = "out_of_service"
RESTART = "quickest restart, ms"
EXPIRY_AFTER = timedelta(days=2)


def megabytes(folder: Path) -> float:
    return sum(file.stat().st_size for file in folder.rglob("*") if file.is_file()) / 1e6


def memory(service: Service, process: str, kind: str) -> float:
    """In MB. @param kind A line of /proc/PID/status."""
    status = Path(f"/proc/{service.running[process].pid}/status").read_text()
    return int(re.findall(rf"{kind}:\s*(\d+)", status)[0]) * 1024 / 1e6


def peak_memory(service: Service) -> str:
    node, board = (max(memory(service, prefix + site, "VmHWM") for site in service.sites)
                   for prefix in ("", "board-"))
    return f"peak memory: node {node:.0f} MB, board {board:.0f} MB"


class Aged:
    """A service at the end of a written quarter."""

    def __init__(self, name: str, past: Past, records: Records):
        self.name, self.service, self.records = name, past.service, records
        self.figures: dict[str, list[float]] = defaultdict(list)
        self.figures["snapshot, MB"].append(past.write_quarter() / 1e6)
        self.samples, self.exams, self.stories = past.samples, past.exams, Stories(89999)
        self.team = past.team
        self.outages: list[str] = []

    def log_in_on_shift(self) -> list[Browser]:
        """A regulator and a reader. Another day's reader would get no offer."""
        return [Browser(self.service, self.team.on_shift(role, self.service.now())).log_in()
                for role in ("regulator", "reader")]

    def settle(self) -> None:
        """Starts it, and waits until the nodes have indexed the past and erased what has expired."""
        service = self.service
        with self.started_until_expiry():
            service.vigie("patient", "status", "--wait", str(TIMEOUT), patience=TIMEOUT)
            for account in self.team.people():
                if account.role == "regulator":  # one at each centre
                    self.check_retention(Browser(service, account).log_in())
        service.clock.skip(timedelta(minutes=1))  # an authenticator's code works once

    def logged(self, event: str) -> int:
        return sum(self.service.log(site).count(event) for site in self.service.sites)

    @contextlib.contextmanager
    def started_until_expiry(self) -> Iterator[None]:
        """No centre may leave service during the erasure that follows."""
        expiries = self.logged("exams_expired")
        self.service.start()
        outages = self.logged(OUTAGE)
        wait_until("retention", lambda: expiries < self.logged("exams_expired"), TIMEOUT)
        yield
        if count := self.logged(OUTAGE) - outages:
            self.outages.append(f"{self.name}: centres left service {count} times during an erasure")

    def check_retention(self, browser: Browser) -> None:
        wait_until("the search index", lambda: browser.ask("search", {})["complete"], TIMEOUT, every=1)
        days = self.service.inventory.keep_closed
        limit = (self.service.now() - timedelta(days=days + 1)).isoformat(timespec="seconds")
        total, expired = (browser.ask("search", {"count": True} | one)["total"]
                          for one in ({}, {"until": limit}))
        if expired or total < (days - 1) * self.exams:
            raise Trouble(f"{self.name} has {total} exams, of which {expired} should be erased")
        browser.log_out()

    def footprint(self) -> str:
        data = Path(self.service.path(self.service.sites[0], "data"))
        index = megabytes(data / "search")
        return f"data {megabytes(data) - index:.0f} MB, index {index:.0f} MB; {peak_memory(self.service)}"

    @contextlib.contextmanager
    def timed(self, figure: str) -> Iterator[None]:
        begun = time.monotonic()
        yield
        self.figures[figure + ", ms"].append(1000 * (time.monotonic() - begun))

    def measure(self) -> Iterator[None]:
        """Yields when it is the other service's turn."""
        service = self.service
        for site in itertools.islice(itertools.cycle(service.sites), RESTARTS):
            self.figures[RESTART].append(1000 * service.restart(site))
            yield
        regulator, reader = self.log_in_on_shift()
        with contextlib.closing(self.time_orders(regulator, reader, "order to offer")) as orders:
            yield from itertools.islice(orders, ROUNDS)
        yield from self.time_searches(regulator)
        self.figures["node's memory, MB"] = [memory(service, site, "VmRSS") for site in service.sites]
        regulator.log_out()
        reader.log_out()

    def describe_expiry(self) -> str:
        """Of a stopped service. An erasure rewrites every earlier trace, so its duration has no bound."""
        service = self.service
        service.clock.skip(EXPIRY_AFTER)
        completed = self.logged("erasure_completed") + len(service.sites)
        with self.started_until_expiry():
            begun = time.monotonic()
            regulator, reader = self.log_in_on_shift()
            with contextlib.closing(self.time_orders(regulator, reader, "erasing")) as orders:
                def is_erased() -> bool:
                    next(orders)
                    return self.logged("erasure_completed") >= completed
                wait_until("the erasure", is_erased, TIMEOUT, every=0.25)
        regulator.log_out()
        reader.log_out()
        times = self.figures.pop("erasing, ms")
        return (f"{self.name}: an expiry takes {time.monotonic() - begun:.0f} s; order to offer meanwhile: "
                f"median {statistics.median(times):.0f} ms, maximum {max(times):.0f} ms")

    def time_orders(self, regulator: Browser, reader: Browser, figure: str) -> Generator[None, None, None]:
        """From the HL7 order, through its regulation and its images, to the offer on the reader's screen."""
        with Feeds(self.service, self.records) as feeds, contextlib.closing(reader.listen()) as screen:
            reader.do("set_reader", mode="free")
            for sample in itertools.cycle(self.samples):
                story = self.stories.story(sample.hospital, self.service.now().replace(tzinfo=None), HEAD)
                order, done = traffic.order(story), traffic.done(story, 0)
                screen.received.clear()
                with self.timed(figure):
                    (exam,) = feeds.send(story, order)
                    regulator.do("claim", exam=exam)
                    regulator.do("accept", exam=exam, relevance="yes", protocol=generic_protocol(story),
                                 urgency="p0")
                    feeds.send(story, done)
                    wait_until("the offer", lambda: screen.events("ReadOffered"), 120, every=0.0002)
                reader.do("accept_offer", exam=exam)
                reader.do("sign", exam=exam, text=story.report)
                wait_until("the report", lambda: self.records.filed.pop(story.order, None), 120, every=0.002)
                yield

    def time_searches(self, browser: Browser) -> Iterator[None]:
        for story in itertools.islice(itertools.cycle(self.samples), ROUNDS):
            searches: dict[str, Json] = {
                "by name": {"text": f"{story.patient.family} {story.patient.given}", "count": True},
                "by birth date": {"birth_date": str(story.patient.birth)},
                "of all, sorted": {"sort": "patient"}}
            for kind, criteria in searches.items():
                with self.timed("search " + kind):
                    if not browser.ask("search", criteria)["exams"]:
                        raise Trouble(f"{self.name}: nothing is found for {criteria}")
                yield
            with self.timed("search by order number"):
                browser.ask("exams/" + story.order)
            yield


def compare(first: Aged, second: Aged, bound: float) -> list[str]:
    """Prints the figures, and leaves `second` running. @return Ratios above the bound, and outages."""
    first.service.start()
    second.service.start()
    for _ in itertools.zip_longest(first.measure(), second.measure()):
        pass
    faults = []
    print(f"  {'':28}{first.name:>12}{second.name:>12}   ratio (at most {bound})")
    for figure in first.figures:
        # A restarted node waits for the leader's next heartbeat, whose phase would decide a median.
        typical = min if figure == RESTART else statistics.median
        before, after = (typical(one.figures[figure]) for one in (first, second))
        print(f"  {figure:28}{before:12.1f}{after:12.1f}{after / before:8.2f}", flush=True)
        if after > bound * before:
            faults.append(f"{figure}: {second.name} has {after / before:.2f} times that of {first.name}")
    first.service.stop()
    second.service.stop()
    print("  " + second.describe_expiry(), flush=True)
    return faults + first.outages + second.outages
