"""The base class of end-to-end tests that are written as unittest classes."""
import functools
import json
import unittest
from pathlib import Path

from federation import board
from federation.desk import Desk
from support.nodes import Nodes
from support.programs import bin_dir


@functools.cache
def description():
    """The build's OpenAPI document. Only tests that use a board need its validator."""
    from support.api_description import Description
    return Description(json.loads((Path(bin_dir()).parent / "openapi.json").read_bytes()))


def record_board_replies():
    board.received = set()


def validate_board_replies():
    """Each reply that was recorded since the last call must match the OpenAPI document."""
    if board.received:
        for _ in range(len(board.received)):
            description().check_reply(*board.received.pop())
        faults = description().take_faults()
        assert not faults, faults


class EndToEnd(unittest.TestCase):
    def run(self, result=None):
        self.addCleanup(validate_board_replies)
        return super().run(result)

    def federation(self, *sites):
        made = Nodes(*sites)
        self.addCleanup(made.end)
        return made

    def desk(self, nodes, *words):
        desk = Desk(nodes, *words)
        self.addCleanup(desk.end)
        return desk
