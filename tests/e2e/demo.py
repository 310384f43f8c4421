"""Lets the tests of this folder run directly too: NAME_test.py BUILD [unittest arguments].

New tests go into a subfolder, and import tests/support."""
import os
import sys
import unittest
from pathlib import Path

TESTS = Path(__file__).resolve().parents[1]
sys.path[:0] = [str(TESTS), str(TESTS.parent / "ops")]

from federation import kill, stop, wait_until  # noqa: E402, F401
from federation.ports import free_base  # noqa: E402, F401
from support.case import EndToEnd as Case, record_board_replies  # noqa: E402, F401
from support.nodes import Nodes  # noqa: E402, F401
from support.programs import bin_dir  # noqa: E402, F401


def main():
    os.environ["VIGIE_BIN"] = os.path.join(os.path.abspath(sys.argv.pop(1)), "bin")
    record_board_replies()
    unittest.main(module="__main__", verbosity=2)
