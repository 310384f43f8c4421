"""The demonstration does not expire: its dates follow the clock, which these tests put five years ahead."""
import datetime
import os
import subprocess
import tomllib

import pytest

from federation.ports import free_base, release
from support.programs import bin_dir

pytestmark = pytest.mark.short

THEN = datetime.date.today() + datetime.timedelta(days=5 * 366)


def vigie_in_five_years(*words):
    # faketime must see the real clock, also if that of the tests has been moved.
    environment = {name: value for name, value in os.environ.items()
                   if not name.startswith(("FAKETIME", "LD_PRELOAD"))}
    ran = subprocess.run(["faketime", "-m", f"{THEN} 12:00 UTC", f"{bin_dir()}/vigie", *words],
                         env=environment | {"FAKETIME_DONT_FAKE_MONOTONIC": "1"}, stdin=subprocess.DEVNULL,
                         capture_output=True, text=True, timeout=240, check=False)
    assert ran.returncode == 0, ran.stdout + ran.stderr
    return ran.stdout


def test_the_demonstration_delivers_a_report_in_five_years(request):
    base = free_base(3)
    request.addfinalizer(lambda: release(base))
    assert "is DELIVERED" in vigie_in_five_years("demo", "--base-port", str(base))


def test_the_roster_of_a_new_federation_lies_in_its_coming_week(tmp_path):
    directory = tmp_path / "directory.toml"
    vigie_in_five_years("init", tmp_path)
    vigie_in_five_years("roster", "import", tmp_path / "roster.csv", "--directory", directory, "--yes")
    shifts = tomllib.loads(directory.read_text("utf-8"))["shift"]
    assert {(shift["site"], (shift["from"].date() - THEN).days) for shift in shifts} == {
        (site, day) for site in ("lyon", "bordeaux", "marseille") for day in range(1, 8)}
