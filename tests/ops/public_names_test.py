#!/usr/bin/python3
"""The product has every public name of every release (tests/released/api). Argument: the build folder."""
import sys
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "ops"))
from public_names.product import current_names  # noqa: E402
from public_names.releases import LISTS, lost, versions  # noqa: E402


class PublicNames(unittest.TestCase):
    build: Path

    def test_each_release_since_0_2_0_has_a_list(self) -> None:
        self.assertEqual({path.stem for path in LISTS.glob("*.txt") if path.stat().st_size},
                         set(versions()) - {"0.1.0"}, "run ops/public_names/record VERSION")

    def test_no_released_name_is_lost(self) -> None:
        current = current_names(self.build)
        for path in sorted(LISTS.glob("*.txt")):
            with self.subTest(path.stem):
                if names := lost(path.read_text("utf-8").splitlines(), current):
                    self.fail("\n  ".join(["restore these names (tests/released/api/README.md):", *names]))

    def test_a_name_may_gain_a_guarantee_but_not_lose_it(self) -> None:
        self.assertEqual(lost(["a", "b"], {"a (always)", "b (optional)", "new"}), [])
        recorded = ["a (always)", "b (optional)", "c"]
        self.assertEqual(lost(recorded, {"a", "b"}), recorded)


if __name__ == "__main__":
    PublicNames.build = Path(sys.argv.pop(1)).resolve()
    unittest.main()
