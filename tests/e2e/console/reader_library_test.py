"""One set of scenarios for the C++ and the Python reading client, with real processes.

The selected scenarios run at the same time, because most of them wait for a real lease. VIGIE_READER_CPP and
VIGIE_READER_PYTHON replace the examples by other command lines, such as installed programs.
"""
import contextlib
import functools
import inspect
import itertools
import shutil
import tempfile
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor

import pytest

from support.case import EndToEnd
from support.reading import methods, outages, python_only, workstation
from support.reading.rig import LEARNER, Guard, User

pytestmark = pytest.mark.waits

Scenario = Callable[..., None]
LANGUAGES = ("cpp", "python")
VOTERS, PAIR = ("lyon", "bordeaux", "marseille"), (LEARNER, "lyon")
OUTAGES = {outages.node_is_killed: VOTERS,
           outages.whole_centre_is_killed: VOTERS,
           outages.silent_centre_gets_the_signature_late: PAIR,
           outages.centre_has_no_service_while_another_has: PAIR,
           outages.stored_text_is_refused_after_the_return: PAIR,
           outages.centre_works_alone_and_returns: PAIR}
#: A scenario is given a reader for each of these parameters.
STATUSES = {"user": "autonomous", "colleague": "autonomous", "resident": "supervised"}
#: The fault of the relay for each kind of gap.
GAPS = {"closed": "closed", "silent": "late"}
SHORT = ("side_changes_before", "exam_is_taken_away", "node_is_killed")


def scenarios_of_one_language() -> dict[str, tuple[Scenario, str]]:
    """Every function of `workstation` and `methods` is a scenario."""
    both = {name: function for module in (workstation, methods)
            for name, function in inspect.getmembers(module, inspect.isfunction)
            if function.__module__ == module.__name__}
    gaps = [both.pop(name) for name in ("gap_while_idle", "gap_while_reading")]
    for gap, kind, seconds in itertools.product(gaps, GAPS, (10, 70)):
        both[f"{gap.__name__}_{kind}_{seconds}_s"] = functools.partial(gap, kind=GAPS[kind], seconds=seconds)
    only = (python_only.wrong_settings_are_explained, python_only.https_is_verified,
            python_only.forgotten_mode_is_restored, python_only.ctrl_c_ends_blocked_calls)
    return {**{f"{name}_{language}": (both[name], language) for name in both for language in LANGUAGES},
            **{f"{one.__name__}_python": (one, "python") for one in only}}


SHARING = scenarios_of_one_language()


def play(scenario: Callable[[], None], users: list[User]) -> None:
    try:
        scenario()
    except Exception as failure:
        for user in users:
            for program in user.programs:
                failure.add_note(f"--- {user.language}, {user.person}:\n{program.log.read_text('utf-8')}")
        raise
    finally:
        for user in users:
            user.cleanup.close()


@contextlib.contextmanager
def temporary_guard(*sites: str, works_alone: bool = False) -> Iterator[Guard]:
    """If a journal does not replay, the folder is kept as evidence."""
    guard = Guard(tempfile.mkdtemp(prefix="vigie-e2e-"), *sites, works_alone=works_alone)
    try:
        yield guard
    finally:
        guard.end()
        shutil.rmtree(guard.folder)


def play_outage(scenario: Scenario) -> None:
    works_alone = scenario is outages.centre_works_alone_and_returns
    with temporary_guard(*OUTAGES[scenario], works_alone=works_alone) as guard:
        users = [User(guard, language, guard.add_speciality()) for language in LANGUAGES]
        guard.found()
        play(lambda: scenario(guard), users)


def cast(guard: Guard, scenario: Scenario, language: str) -> tuple[Callable[[], None], list[User]]:
    """Adds the scenario's readers to the directory. @return The arguments of play()."""
    speciality = guard.add_speciality()
    users = [User(guard, language, speciality, STATUSES[parameter])
             for parameter in inspect.signature(scenario).parameters if parameter in STATUSES]
    return functools.partial(scenario, *users), users


@pytest.fixture(scope="class")
def runs(request: pytest.FixtureRequest) -> Iterator[None]:
    """Starts the scenarios that pytest has selected. Each case then waits for its own."""
    selected = {item.name.removeprefix("test_") for item in request.session.items
                if item.parent is request.node}
    with contextlib.ExitStack() as cleanup:
        casts = {}
        if names := sorted(selected & set(SHARING)):
            guard = cleanup.enter_context(temporary_guard("lyon"))
            casts = {name: cast(guard, *SHARING[name]) for name in names}
            guard.found()
        sharing, breaking = (cleanup.enter_context(ThreadPoolExecutor(count)) for count in (len(SHARING), 2))
        request.cls.runs = {name: sharing.submit(play, *casts[name]) for name in casts}
        request.cls.runs.update({one.__name__: breaking.submit(play_outage, one)
                                 for one in OUTAGES if one.__name__ in selected})
        yield


@pytest.mark.usefixtures("runs")
class ReadingClients(EndToEnd):
    runs: dict[str, Future[None]]


def add_case(name: str) -> None:
    def case(self: ReadingClients) -> None:
        self.runs[name].result()
    setattr(ReadingClients, "test_" + name, pytest.mark.short(case) if name.startswith(SHORT) else case)


for scenario_name in (*SHARING, *(one.__name__ for one in OUTAGES)):
    add_case(scenario_name)
