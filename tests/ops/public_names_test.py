#!/usr/bin/python3
"""The product has each documented name of the last release (tests/released/api). Argument: the build."""
import sys
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "ops"))
from public_names.documented import is_documented  # noqa: E402
from public_names.product import current_names  # noqa: E402
from public_names.releases import LISTS, ROOT, lost, recorded, versions  # noqa: E402


class PublicNames(unittest.TestCase):
    build: Path

    def test_only_the_last_release_has_a_list(self) -> None:
        self.assertEqual([path.stem for path in LISTS.glob("*.txt") if path.stat().st_size], versions()[:1],
                         "run ops/public_names/record VERSION")

    def test_no_released_name_is_lost(self) -> None:
        if names := lost(recorded(), current_names(self.build)):
            self.fail("\n  ".join(["restore these names (tests/released/api/README.md):", *names]))

    def test_the_internals_of_the_room_and_of_the_sdk_are_not_recorded(self) -> None:
        shown = ["c++ vigie::client::Client::poll", "c++ vigie::Sign::revision",
                 "header nodes/client/reader.hpp", "alert VigieKeyEnds"]
        internal = ["c++ vigie::Exam::reports", "c++ vigie::client::Session::on_cover",
                    "header messages/types/exam.hpp"]
        self.assertEqual([name for name in shown + internal if is_documented(name, ROOT)], shown)

    def test_a_name_may_gain_a_guarantee_but_not_lose_it(self) -> None:
        self.assertEqual(lost(["a", "b"], {"a (always)", "b (optional)", "new"}), [])
        names = ["a (always)", "b (optional)", "c"]
        self.assertEqual(lost(names, {"a", "b"}), names)


if __name__ == "__main__":
    PublicNames.build = Path(sys.argv.pop(1)).resolve()
    unittest.main()
