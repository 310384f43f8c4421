#!/usr/bin/python3
"""Each bug that is planted on purpose still has its place in today's code, and a rig that must find it."""
import os
import pathlib
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import plant  # noqa: E402


class Lines(unittest.TestCase):
    def test_every_bug_has_its_lines_and_a_rig(self) -> None:
        self.assertGreater(len(plant.rigs()), 60)
        self.assertGreater(len(plant.planted()), 30)

    def test_only_the_copy_has_them(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            copy = pathlib.Path(folder)
            (copy / "build").mkdir()
            (copy / "build" / "kept").write_text("")
            (copy / "left.cpp").write_text("")
            plant.plant(copy)
            source = "actors/host/storage/disk_work.cpp"
            self.assertIn("PLANTED(sync_error_ignored)", (copy / source).read_text())
            self.assertNotIn("PLANTED", (plant.ROOT / source).read_text())
            self.assertTrue(os.access(copy / "ops/check", os.X_OK))
            self.assertTrue((copy / "build" / "kept").exists())
            self.assertFalse((copy / "left.cpp").exists())
            before = (copy / "CMakeLists.txt").stat().st_mtime_ns
            plant.plant(copy)
            self.assertEqual((copy / "CMakeLists.txt").stat().st_mtime_ns, before)


if __name__ == "__main__":
    unittest.main()
