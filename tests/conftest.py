"""The fixtures of the end-to-end tests (ops/docs/testing.md). tests/support has the classes behind them."""
import contextlib
import os
import random
import unittest
from pathlib import Path

import pytest

from federation.browser import Browser
from federation.relay import Relay
from support import programs
from support.case import record_board_replies, validate_board_replies
from support.clock import Clock
from support.nodes import Nodes
from support.ris import Ris
from support.staff import Staff
from support.terminal import Screen


def pytest_configure():
    record_board_replies()


def pytest_collection_modifyitems(items):
    """VIGIE_SHUFFLE=N draws the order. The cases of a file or class stay together: they share its set-up."""
    if seed := os.environ.get("VIGIE_SHUFFLE"):
        items.sort(key=lambda item: [random.Random(seed + node.nodeid).random() for node in item.listchain()])


def pytest_collection_finish(session):
    if not session.config.option.collectonly and any("e2e" in item.path.parts for item in session.items):
        programs.use_test_build()


@pytest.hookimpl(trylast=True)
def pytest_runtest_logreport(report):
    """Prints a failure's cause at once. A timeout would lose pytest's own report, which comes last, and
    whose summary line omits a cause that does not fit the terminal."""
    if report.failed:
        causes = [line[1:].strip() for line in report.longreprtext.splitlines() if line.startswith("E ")]
        print(f"\nFAILED {report.head_line}: {' '.join(causes)[:500]}", flush=True)


@pytest.fixture(scope="class", autouse=True)
def class_cleanups(request):
    """Before version 8, pytest ignores unittest's addClassCleanup."""
    yield
    if request.cls and issubclass(request.cls, unittest.TestCase):
        request.cls.doClassCleanups()
        for _, error, _ in request.cls.tearDown_exceptions:
            raise error


@pytest.fixture
def new_federation(request):
    """The files of `vigie init`, by default for Lyon alone. A file overrides this fixture to edit them."""
    marker = request.node.get_closest_marker("federation", pytest.mark.federation.mark)
    nodes = Nodes(*marker.args or ["lyon"])
    request.addfinalizer(nodes.end)
    nodes.set_rules(**marker.kwargs)
    yield nodes
    validate_board_replies()


@pytest.fixture
def clock(new_federation):
    return Clock(new_federation)


@pytest.fixture
def federation(request, new_federation):
    """Running nodes. Their journals are replayed after the test."""
    if "clock" in request.fixturenames:
        request.getfixturevalue("clock")  # it only reaches processes that start after it
    new_federation.start()
    return new_federation


@pytest.fixture
def board(federation):
    """The first centre's board, at which every person can log in."""
    return federation.start_board(people=federation.people())


@pytest.fixture
def staff(board):
    with contextlib.closing(Staff(board)) as made:
        yield made


@pytest.fixture
def ris(federation):
    with Ris(federation) as made:
        yield made


@pytest.fixture
def console(federation):
    """console(person, "read") opens that person's console on a terminal."""
    with contextlib.ExitStack() as stack:
        def open_console(person, subcommand):
            screen = Screen(federation, subcommand, person=Path(federation.person(person)).stem)
            stack.callback(screen.end)
            screen.sees("session ouverte")
            return screen

        yield open_console


@pytest.fixture
def relay():
    """relay(port) puts a breakable TCP link in front of that port."""
    with contextlib.ExitStack() as stack:
        yield lambda port: stack.enter_context(Relay(port))


@pytest.fixture
def browser():
    """Chromium. An error in a page's script fails the test."""
    with Browser() as made:
        yield made
        assert made.complaints() == []
