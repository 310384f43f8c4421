"""Where the programs under test are: in VIGIE_BIN. If that is not set, they are built first."""
import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
OPS = ROOT / "ops"


def bin_dir() -> str:
    return os.path.abspath(os.environ["VIGIE_BIN"])


def use_build(preset: str) -> None:
    if not os.environ.get("VIGIE_BIN"):
        built = subprocess.run([OPS / "check.d/built", preset, "programs"], stdout=subprocess.PIPE, text=True,
                               check=False)
        if built.returncode:
            sys.exit(70)
        os.environ["VIGIE_BIN"] = os.path.join(built.stdout.strip(), "bin")
    os.environ["VIGIE_BIN"] = bin_dir()  # a child process may have another working directory


def use_test_build() -> None:
    use_build("quick")


def use_release_build() -> None:
    """The programs as the packages ship them."""
    use_build("release")
