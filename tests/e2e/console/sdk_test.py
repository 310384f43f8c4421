"""The last release's examples build against the installed SDK of today, and the first one works."""
import subprocess
import tarfile
import tempfile
from pathlib import Path

import pytest

from public_names.releases import versions
from support.case import EndToEnd
from support.programs import ROOT, bin_dir

EXAMPLE = ROOT / "tests/released/sdk/example-22b6a0a7.tar.xz"


class ReleasedExample(EndToEnd):
    def succeed(self, *command):
        ran = subprocess.run(command, capture_output=True, text=True, check=False)
        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
        return ran.stdout

    @pytest.mark.short
    def test_they_build_with_the_released_version_number_and_query_a_node(self):
        work = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="vigie-sdk-")))
        self.succeed("cmake", "--install", Path(bin_dir()).parent, "--prefix", work / "usr",
                     "--component", "vigie-dev")
        with tarfile.open(EXAMPLE) as archive:
            archive.extractall(work / "example")
        with open(work / "example/CMakeLists.txt", "a", encoding="utf-8") as project:
            project.write("add_subdirectory(reader)\n")
        numbers = (versions()[0], versions()[0].rpartition(".")[0])
        (work / "versions.cmake").write_text(
            "".join(f"find_package(Vigie {number} REQUIRED)\n" for number in numbers))
        # An unoptimised library contains the precompiled header's code, some of which cannot be linked.
        is_release = "VIGIE_OPTIMISE:BOOL=ON" in Path(bin_dir(), "../CMakeCache.txt").read_text("utf-8")
        runtime = Path(bin_dir(), "../lib/vigie").resolve()
        self.succeed("cmake", "-GNinja", "-S", work / "example", "-B", work / "build",
                     f"-DCMAKE_PREFIX_PATH={work}/usr", f"-DCMAKE_PROJECT_INCLUDE={work}/versions.cmake",
                     f"-DCMAKE_BUILD_RPATH={runtime}",
                     *(() if is_release else ("-DCMAKE_EXE_LINKER_FLAGS=-Wl,--gc-sections",)))
        self.succeed("cmake", "--build", work / "build")

        nodes = self.federation("lyon")
        nodes.start()
        self.assertIn('"site":"lyon"', self.succeed(work / "build/centres", nodes.path("client.toml")))
