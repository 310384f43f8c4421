"""One set of scenarios for the C++ and the Python reading client, with real processes.

The selected scenarios run at the same time, because most of them wait for a real lease. VIGIE_READER_CPP and
VIGIE_READER_PYTHON replace the examples by other command lines, such as installed programs.
"""
import functools
import inspect
import itertools
import tempfile
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from support.case import EndToEnd
from support.reading import methods, outages, python_only, workstation
from support.reading.rig import LEARNER, Guard, User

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


def scenarios_of_one_language() -> dict[str, tuple[Scenario, str]]:
    """Every function of `workstation` and `methods` is a scenario."""
    both = {name: function for module in (workstation, methods)
            for name, function in inspect.getmembers(module, inspect.isfunction)
            if function.__module__ == module.__name__}
    gaps = [both.pop(name) for name in ("gap_while_idle", "gap_while_reading")]
    for gap, kind, seconds in itertools.product(gaps, ("closed", "silent"), (10, 70)):
        both[f"{gap.__name__}_{kind}_{seconds}_s"] = functools.partial(gap, kind=kind, seconds=seconds)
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


def play_outage(scenario: Scenario) -> None:
    with tempfile.TemporaryDirectory(prefix="vigie-e2e-") as folder:
        works_alone = scenario is outages.centre_works_alone_and_returns
        guard = Guard(folder, *OUTAGES[scenario], works_alone=works_alone)
        try:
            users = [User(guard, language, guard.add_speciality()) for language in LANGUAGES]
            guard.found()
            play(lambda: scenario(guard), users)
        finally:
            guard.end()


class ReadingClients(EndToEnd):
    selected: set[str] = set()

    def __init__(self, name: str):
        super().__init__(name)
        self.scenario = name.removeprefix("test_")
        self.selected.add(self.scenario)

    @classmethod
    def setUpClass(cls) -> None:
        guard = Guard(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="vigie-e2e-")), "lyon")
        cls.addClassCleanup(guard.end)
        casts = {}
        for name in sorted(cls.selected & set(SHARING)):
            (scenario, language), speciality = SHARING[name], guard.add_speciality()
            users = [User(guard, language, speciality, STATUSES[parameter])
                     for parameter in inspect.signature(scenario).parameters if parameter in STATUSES]
            casts[name] = (functools.partial(scenario, *users), users)
        guard.found()
        sharing, breaking = (cls.enterClassContext(ThreadPoolExecutor(count)) for count in (len(SHARING), 2))
        cls.runs = {name: sharing.submit(play, *cast) for name, cast in casts.items()}
        cls.runs.update({one.__name__: breaking.submit(play_outage, one)
                         for one in OUTAGES if one.__name__ in cls.selected})


for scenario_name in (*SHARING, *(one.__name__ for one in OUTAGES)):
    setattr(ReadingClients, "test_" + scenario_name, lambda self: self.runs[self.scenario].result())