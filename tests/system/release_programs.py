"""Finds or builds the programs that the checks in this folder run."""
import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def programs(*targets: str) -> str:
    """VIGIE_BIN, or the release preset's folder of programs. Exits with 70 if the targets do not build."""
    if given := os.environ.get("VIGIE_BIN"):
        return os.path.abspath(given)
    script = ROOT / "ops" / "check.d" / "built"
    built = subprocess.run([script, "--quiet", "release", *targets], stdout=subprocess.PIPE, text=True,
                           check=False)
    if built.returncode:
        sys.exit(70)
    return os.path.join(built.stdout.strip(), "bin")


def tree_of(commit: str) -> str:
    """The commit's files, extracted once below build/commits. Installs its compiler, or exits with 70.
    @raise CalledProcessError"""
    name = subprocess.check_output(["git", "rev-parse", "--verify", "--quiet", commit + "^{commit}"],
                                   cwd=ROOT, text=True).strip()
    tree = os.path.join(ROOT, "build", "commits", name)
    if not os.path.exists(tree):
        os.makedirs(tree + ".part", exist_ok=True)
        subprocess.run(["bash", "-o", "pipefail", "-c", 'git archive "$0" | tar -xC "$1.part"', name, tree],
                       cwd=ROOT, check=True)
        os.rename(tree + ".part", tree)
    needs_old_packages = "find_package(date" in Path(tree, "CMakeLists.txt").read_text("utf-8")
    if needs_old_packages and subprocess.run([ROOT / "ops/setup", "--released"], check=False).returncode:
        sys.exit(70)
    return tree
