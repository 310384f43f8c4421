"""Finds or builds the programs that the checks in this folder run."""
import os
import subprocess
import sys
from pathlib import Path


def programs(*targets: str) -> str:
    """VIGIE_BIN, or the release preset's folder of programs. Exits with 70 if the targets do not build."""
    if given := os.environ.get("VIGIE_BIN"):
        return os.path.abspath(given)
    script = Path(__file__).resolve().parents[2] / "ops" / "check.d" / "built"
    built = subprocess.run([script, "--quiet", "release", *targets], stdout=subprocess.PIPE, text=True,
                           check=False)
    if built.returncode:
        sys.exit(70)
    return os.path.join(built.stdout.strip(), "bin")
