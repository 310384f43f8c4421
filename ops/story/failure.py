"""Kills a centre when a visitor asks for it, and restarts it later.

    python3 ops/story/failure.py FOLDER BIN SECRET DUTY_HEAD

The visitor's board only logs the request. Requests during a scene are dropped.
"""
import os
import signal
import sys
import time
from pathlib import Path

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [HERE, os.path.dirname(HERE)]

from boards import BOARDS, GUESTS, StartPage  # noqa: E402
from demonstration import Demonstration  # noqa: E402
from federation import stop  # noqa: E402
from night import attempt  # noqa: E402

OUTAGE_SECONDS = 30


def fail(page: StartPage, guests: dict[str, int], site: str) -> None:
    """The start page's board is spared: it shows the failure, and serves the automatic colleagues."""
    federation = page.federation
    lost = {role: person for role, person in guests.items() if BOARDS[role][0] == site}
    with federation.failure_of(site):
        for name in filter(federation.is_alive, (*(f"board-{role}" for role in lost), site)):
            federation.kill9(name)
        page.offer({role: person for role, person in guests.items() if role not in lost})
        time.sleep(OUTAGE_SECONDS)
        federation.start_nodes([site])
        page.start_roles(lost)
        page.offer(guests)


def main() -> None:
    folder, bin_dir, secret, duty_head = sys.argv[1:]
    federation = Demonstration(folder, bin_dir)
    federation.survives = False  # what restarts during `ops/run --stop` must end too
    federation.load()
    page, guests = StartPage(federation, secret), {**GUESTS, "duty_head": int(duty_head)}
    logs = {role: Path(federation.log_file("board-" + role)).open("rb") for role in guests}

    def asked_sites() -> list[str]:
        return [BOARDS[role][0] for role, log in logs.items() if b" failure_asked" in log.read()]

    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    federation.publish("demonstration.json", {"failing": ""})
    try:
        while federation.is_alive("board-start"):
            if sites := asked_sites():
                attempt(lambda: fail(page, guests, sites[0]))
                asked_sites()
            time.sleep(0.2)
    finally:
        stop(*federation.running.values())


if __name__ == "__main__":
    main()
