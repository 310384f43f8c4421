"""The outages of ops/check paging: python3 outages.py BIN_DIR [NAME...]. No rule or timer is shortened."""
import os
import shutil
import signal
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.dont_write_bytecode = True
ROOT = Path(__file__).resolve().parents[2]
sys.path += [str(ROOT / "tests/chaos"), str(ROOT / "ops")]

from alertmanagers import read_calls  # noqa: E402
from centres import line_is_cut  # noqa: E402
from federation import Trouble, wait_until  # noqa: E402
from monitored import PAGE_SECONDS_MAX, Monitored  # noqa: E402
from people import hospital_speaks, order_is_refused, urgent_report_is_signed  # noqa: E402
from scene import exam, hospital_listens, work  # noqa: E402

#: An alert that Prometheus does not repeat expires after four minutes, and is then sent within one.
EXPIRY_SECONDS = 320
PHONES = ("oncall", "duty_head")


def sleep_until(deadline: float) -> None:
    time.sleep(max(0, deadline - time.time()))


def fill_disk(stage: Monitored, site: str) -> float:
    stage.edit(stage.settings(site), (r"\Z", '\n[limits]\nintake_reserve = "1024 GiB"\n'))
    stage.type(site, "systemctl restart vigied")
    return time.time()


def free_disk(stage: Monitored, site: str) -> None:
    stage.edit(stage.settings(site), ("1024 GiB", "1 MiB"))
    stage.type(site, "systemctl restart vigied")


def cut(stage: Monitored) -> None:
    """A full disk and a refused order; then a third centre is cut off, and its Prometheus restarts."""
    stage.start()
    order_is_refused(stage)
    refused = time.time()
    stage.expect("oncall", "VigieDiskUnwritable", "bordeaux", fill_disk(stage, "bordeaux"))
    stage.expect("oncall", "VigieHospitalLink", "mesa-xyz", refused + 300)
    stage.expect("duty_head", "VigiePhoneHospital", "mesa-xyz", refused + 300)
    time.sleep(30)  # every centre has these pages
    line_is_cut(stage)
    since = time.time()
    stage.expect("oncall", "VigieNodeDown", "marseille", since)
    for role in PHONES:
        stage.expect(role, "VigieNoLeader", "", since, "marseille")
    stage.expect("duty_head", "VigieCentreAlone", "marseille", since + 60)
    stage.restart("prometheus", "marseille")
    time.sleep(EXPIRY_SECONDS)
    stage.repaired = time.time()
    stage.net.heal()
    hospital_speaks(stage)
    free_disk(stage, "bordeaux")


def machines(stage: Monitored) -> None:
    """Two boards fail, then one's node and the other's Prometheus. Two hospitals take no reports."""
    stage.start()
    for hospital in ("ch-vienne", "ch-valence"):
        exam(stage, "P1", "-e", hospital)
    work(stage, 2)
    signed = time.time()
    ending, expired = stage.renew_certificate("lyon", 10), stage.renew_certificate("marseille", 0)
    stage.expect("oncall", "VigieCentreFailing", "bordeaux", stage.crash("board", "bordeaux"), "is down")
    stage.expect("oncall", "VigieCentreFailing", "marseille", expired, "certificate")
    stage.expect("tickets", "VigieCertificateEnds", "lyon", ending)
    stage.crash("board", "marseille")
    time.sleep(90)
    stage.nodes["marseille"].kill()
    stage.expect("oncall", "VigieNodeDown", "marseille", time.time())
    died = stage.crash("prometheus", "bordeaux")
    stage.expect("oncall", "VigieNotWatched", "bordeaux", died)
    for hospital, phone in (("ch-vienne", "04 00 00 01 05"), ("ch-valence", "04 00 00 01 06")):
        stage.expect("oncall", "VigieHospitalLink", hospital, signed + 600, phone)
    sleep_until(died + EXPIRY_SECONDS)
    stage.repaired = time.time()
    hospital_listens(stage)
    stage.nodes["marseille"].start()
    stage.restart("prometheus", "bordeaux")
    for site in stage.sites:
        stage.renew_certificate(site, 90)


def majority(stage: Monitored) -> None:
    """Two machines die, one after the other. Only the survivor's board can show the page."""
    def lose(site: str) -> float:
        for program in ("watch", "alertmanager", "prometheus", "board"):
            stage.crash(program, site)
        stage.nodes[site].kill()
        return time.time()

    stage.start()
    stage.expect("oncall", "VigieNodeDown", "bordeaux", lose("bordeaux"))
    since = lose("marseille")
    for role in PHONES:
        stage.expect(role, "VigieNoLeader", "", since, "marseille")
    stage.expect("duty_head", "VigieCentreAlone", "lyon", since + 60)
    stage.repaired = time.time()
    for site in ("bordeaux", "marseille"):
        stage.nodes[site].start()
        stage.restart("board", site)


def pagers(stage: Monitored) -> None:
    """An urgent report is undelivered while the engineer's webhook and the duty head's mail both fail."""
    password, refusal = Path(stage.path("password")), Path(stage.path("calls.refuse-oncall"))
    password.touch(0o600)
    password.write_text("right\n", "utf-8")
    Path(stage.path("mail.password")).write_text("changed", "utf-8")
    refusal.touch()
    stage.alerts |= {"duty_head": "head@guard.invalid", "smtp": f"{stage.office}:587", "smtp_user": "vigie",
                     "smtp_from": "vigie@guard.invalid", "smtp_password_file": password.name}
    stage.start()
    urgent_report_is_signed(stage)
    log = Path(stage.log_file("alertmanager-lyon"))
    wait_until("a failure", lambda: "Notify" in log.read_text("utf-8"), 45 + PAGE_SECONDS_MAX, every=1)
    failed = time.time()
    for kind in ("webhook", "email"):
        for role in ("tickets", "clinical_tickets"):
            stage.expect(role, "VigieNotWatched", kind, failed)
    time.sleep(180)
    if stage.calls("VigieWatchdog", failed + PAGE_SECONDS_MAX):
        stage.faults.append("the watchdog was called while pages failed")
    stage.repaired = time.time()
    refusal.unlink()
    Path(stage.path("mail.password")).write_text("right", "utf-8")
    stage.expect("oncall", "VigieUrgentReportUndelivered", "ch-gap", stage.repaired)
    for kind in ("webhook", "email"):
        stage.expect("oncall", "VigieNotWatched", kind, stage.repaired)
    wait_until("the mail", lambda: "Phone the result" in str(read_calls(stage.path("mails"))), 120, every=1)
    hospital_listens(stage)
    wait_until("the watchdog", lambda: stage.calls("VigieWatchdog", stage.repaired), 300, every=2)


def removal(stage: Monitored) -> None:
    """A centre is removed, which pages nobody. Its node is started again, which is one ticket."""
    stage.watched.remove("marseille")
    stage.edit("directory.toml", (r"(?m)^doors = .*", 'doors = ["lyon", "bordeaux"]'))
    stage.start()
    stage.vigie("site", "remove", "marseille", "--wait", "50")
    stage.type("marseille", "systemctl restart vigied")
    stage.expect("tickets", "VigieRemovedCentreRuns", "marseille", time.time() + 300)
    time.sleep(30)


OUTAGES = {one.__name__: one for one in (cut, machines, majority, pagers, removal)}


def play(name: str, bin_dir: str) -> bool:
    begun = time.monotonic()
    folder = tempfile.mkdtemp(prefix=f"vigie-paging-{name}.", dir=os.environ.get("VIGIE_TMP", "/var/tmp"))
    stage = Monitored(name, folder, bin_dir,
                      lambda text: print(f"{time.monotonic() - begun:5.0f} s  {name}: {text}", flush=True))
    try:
        stage.begin()
        OUTAGES[name](stage)
        stage.verify()
    except Trouble as trouble:
        stage.faults.append(str(trouble))
    finally:
        if stage.faults:
            shutil.copytree(folder, folder + ".kept", symlinks=True, ignore=shutil.ignore_patterns("data*"))
        stage.faults += stage.close()
    stage.announce(f"FAILED, see {folder}.kept: " + "; ".join(stage.faults) if stage.faults else "passed")
    return not stage.faults


def main(bin_dir: str, *names: str) -> int:
    if set(names) - OUTAGES.keys():
        print(f"ops/check paging: the outages are {', '.join(OUTAGES)}", file=sys.stderr)
        return os.EX_USAGE
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # the children die too, and the next run removes namespaces
    with ThreadPoolExecutor(len(OUTAGES)) as threads:
        return 0 if all(list(threads.map(lambda name: play(name, bin_dir), names or OUTAGES))) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
