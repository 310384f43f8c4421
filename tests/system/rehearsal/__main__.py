"""python3 -m rehearsal BIN_DIR OUTAGES, started by ops/check.d/rehearsal: one shift for each lost centre."""
import contextlib
import os
import shutil
import signal
import sys
import tempfile
import time
import unittest
from collections.abc import Callable

from federation import Trouble, wait_until
from monitored import SITES
from network import NotPermitted
from stage import OFFICE
from support.balancer import Balancer, tls_options

from .browser_users import BrowserReader, Regulator, Requester
from .installation import HOSPITALS, QUIET_SECONDS, Installation, failover_order
from .results import Results
from .users import POLL_SECONDS, Hospital, PythonReader, Scanner, Shift, User

TIMEOUT = 240  # seconds; only a hang reaches it
#: Longer than Alertmanager's group_interval, after which it would repeat or resolve a page by mistake.
AFTER_PAGE_SECONDS = 65
#: Before the held commands leave: when the query loop starts and people click, and when replies stop.
LEAD_SECONDS, CUT_LEAD_SECONDS = 5, 0.3
#: From the commands to the kill: enough for a commit, and too short for any client to fail over.
IN_FLIGHT_SECONDS = 1
STARTED_AT = time.monotonic()


def log(text: str) -> None:
    print(f"{time.monotonic() - STARTED_AT:5.0f} s  {text}", flush=True)


class Rehearsal:
    def __init__(self, centres: Installation, cleanup: unittest.TestCase):
        self.centres = centres
        self.users: list[User] = []
        self.balancers = {name: Balancer(cleanup, centres, f"{name}-ris", failover_order(home),
                                         TLS=tls_options(centres.folder)) for home, name in HOSPITALS.items()}
        self.token = centres.token(PythonReader.person, "reader")
        for role in (BrowserReader, Regulator, Requester):
            centres.enrol(role.person)
        centres.record_events()

    def run(self, outages: int) -> None:
        remaining, shifts = list(SITES), []
        for _ in range(outages):
            site = max(remaining, key=self.centres.is_leader)
            remaining.remove(site)
            shifts.append(Shift(self.centres, site))
            self.play(shifts[-1])
            print(f"\n{Results(self.centres, shifts).table()}\n", flush=True)
        self.centres.verify()
        self.centres.verify_journals()

    def play(self, shift: Shift) -> None:
        with contextlib.ExitStack() as sessions:
            self.start_users(shift, sessions)
            shift.lost_at = self.prepare_work()
            self.wait_for_time(shift.lost_at - LEAD_SECONDS)
            with self.centres.query_loop(failover_order(shift.site)[1]):
                self.lose_centre(shift)
                self.expect_page(shift)
                shift.repaired_at = time.time()
                self.centres.repair(shift.site)
                log(f"{shift.site} is in service again")
            self.finish_work(shift)

    def start_users(self, shift: Shift, sessions: contextlib.ExitStack) -> None:
        def logged_in(user: User) -> User:
            return sessions.enter_context(contextlib.closing(user))
        self.users = [logged_in(BrowserReader(shift)), logged_in(PythonReader(shift, self.token)),
                      Scanner(shift), logged_in(Regulator(shift)), logged_in(Requester(shift)),
                      *(Hospital(shift, name, balancer) for name, balancer in self.balancers.items())]
        shift.users = self.users
        for user in self.users:
            sessions.callback(user.must_stop.set)
            user.start()
        log(f"the users work at {shift.site}")

    def prepare_work(self) -> float:
        """@return When to lose the centre: just before a study's quiet time ends."""
        for user in reversed(self.users):
            self.wait(f"{user.name} to have unsent work", lambda: user.is_holding)
        scanner = next(user for user in self.users if isinstance(user, Scanner))
        scanner.may_send.set()
        self.wait("the scanner", lambda: len(scanner.done) > scanner.sends_before_outage)
        return scanner.done[-1].confirmed_at + QUIET_SECONDS - POLL_SECONDS - IN_FLIGHT_SECONDS

    def lose_centre(self, shift: Shift) -> None:
        role = "the leader" if self.centres.is_leader(shift.site) else "a follower"
        for user in self.users:
            user.may_send.set()
        self.wait_for_time(shift.lost_at - CUT_LEAD_SECONDS)
        self.centres.net.cut_one_way(shift.site, OFFICE)
        self.wait_for_time(shift.lost_at + IN_FLIGHT_SECONDS)
        shift.killed_at = time.time()
        self.centres.lose(shift.site)
        shift.is_killed.set()
        log(f"{shift.site}, {role}, is lost")

    def expect_page(self, shift: Shift) -> None:
        page = ("oncall", "VigieNodeDown", shift.site)
        self.wait("the page", lambda: self.centres.history(*page))
        self.centres.expect(*page, shift.lost_at)
        self.wait_for_time(time.time() + AFTER_PAGE_SECONDS)
        calls = [(call["status"], call["at"] > shift.lost_at) for call in self.centres.history(*page)]
        if calls != [("firing", True)]:
            self.centres.faults.append(f"the page for {shift.site} was early, repeated or resolved too soon")

    def finish_work(self, shift: Shift) -> None:
        """Work that is still unfinished after the timeout counts as lost."""
        def is_finished() -> bool:
            reported = {row["order"] for row in self.centres.evidence.reports()}
            return (reported >= {study.accession for study in shift.studies.values()}
                    and shift.exams() <= set(shift.regulated))
        self.stop_users([user for user in self.users if user.creates_exams])
        end = time.monotonic() + TIMEOUT - 10
        self.wait("the last reports", lambda: is_finished() or time.monotonic() > end)
        self.stop_users(self.users)

    def stop_users(self, users: list[User]) -> None:
        for user in users:
            user.must_stop.set()
        self.wait("the users to stop", lambda: not any(user.is_alive() for user in users))

    def wait_for_time(self, end: float) -> None:
        self.wait("time to pass", lambda: time.time() >= end - 2 * POLL_SECONDS)
        time.sleep(max(0.0, end - time.time()))

    def wait(self, what: str, condition: Callable[[], object]) -> None:
        def check() -> object:
            is_met = condition()
            self.centres.check_processes()
            for user in self.users:
                if user.error:
                    raise Trouble(f"{user.name}: {type(user.error).__name__}: {user.error}")
            return is_met
        wait_until(what, check, TIMEOUT, every=POLL_SECONDS)


def rehearse(centres: Installation, outages: int) -> None:
    cleanup = unittest.TestCase()  # what a Balancer registers with
    try:
        with centres.net.entered(OFFICE), centres.authority.trusted():
            centres.install()
            Rehearsal(centres, cleanup).run(outages)
    except Trouble as trouble:
        centres.faults.append(str(trouble))
    except BaseException as error:  # an interrupted run keeps its files too
        centres.faults.append(repr(error))
        raise
    finally:
        cleanup.doCleanups()
        centres.faults += centres.close(keep_files=bool(centres.faults))


def main(bin_dir: str, outages: str) -> int:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    folder = tempfile.mkdtemp(prefix="vigie-rehearsal.", dir=os.environ.get("VIGIE_TMP", "/var/tmp"))
    try:
        centres = Installation(folder, bin_dir, log)
    except NotPermitted as reason:
        shutil.rmtree(folder)
        print(f"ops/check rehearsal: no network namespaces: {reason}", file=sys.stderr)
        return os.EX_SOFTWARE
    log(f"installing three centres in {folder}")
    rehearse(centres, int(outages))
    log("\n  ".join([f"FAILED, see {folder}:", *dict.fromkeys(centres.faults)]) if centres.faults
        else "passed: nothing was lost, and each outage paged once")
    return 1 if centres.faults else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
