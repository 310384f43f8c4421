#!/usr/bin/python3
"""The installer sends each machine the package of its Debian release. The machine is this one."""
import platform
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "ops"))

from installer.access import Ssh  # noqa: E402
from installer.system import Failure  # noqa: E402

RELEASE = int(platform.freedesktop_os_release()["VERSION_ID"])
ARCHITECTURE = subprocess.check_output(["dpkg", "--print-architecture"], text=True).strip()


class Packages(unittest.TestCase):
    def package(self, release, architecture):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "root/DEBIAN").mkdir(parents=True)
        (folder / "root/DEBIAN/control").write_text(
            f"Package: vigie\nVersion: 1.0-1+deb{release}\nArchitecture: {architecture}\n")
        subprocess.run(["dpkg-deb", "--nocheck", "--build", folder / "root"], capture_output=True, check=True)
        return folder / "root.deb"

    def test_only_the_package_of_its_release_and_architecture_is_chosen(self):
        machine = Ssh("sh -c", "lyon", "")
        wrong = [self.package(RELEASE + 1, ARCHITECTURE), self.package(RELEASE, "m68k")]
        right = self.package(RELEASE, ARCHITECTURE)
        self.assertEqual(machine.choose([*wrong, right]), right)
        with self.assertRaisesRegex(Failure, f"lyon needs .*deb{RELEASE}_{ARCHITECTURE}"):
            machine.choose(wrong)


if __name__ == "__main__":
    unittest.main()
