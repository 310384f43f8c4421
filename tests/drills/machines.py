"""Disks, data, clocks and screens."""
import itertools
import os
import re
import shutil
import struct
import time
from pathlib import Path

from drill import At, Drill
from federation import Trouble, kill, wait_until
from scene import CHECK, Scene, exam, lead
from stage import OFFICE, Stage

# --- disks ----------------------------------------------------------------------------------------


def people_work(stage: Stage) -> None:
    os.makedirs(stage.path("histories"))
    stage.start_load("load", OFFICE, stage.people_file(601), 1, 1, 3000, 3)
    stage.start_regulator(201, 3000)


def exams_close_early(stage: Stage) -> None:
    stage.mount_small_disk(256)
    stage.edit("directory.toml", (r"(?m)^recipients = .*\n", ""),
               ("(?m)^(close_after|relax_any|relax_overflow) = .*", r'\1 = "1 s"'))


def slow(stage: Stage, milliseconds: int) -> None:
    if not stage.library:
        raise Trouble("no C compiler for tests/chaos/shim.c")
    for site in stage.sites[1:]:
        stage.nodes[site].levers.set("sync_delay_ms", milliseconds)


def most_disks_are_slow(stage: Stage) -> None:
    """Writes take two seconds on both followers."""
    lead(stage, "lyon")
    slow(stage, 2000)


def one_disk_stalls(stage: Stage) -> None:
    """Writes take seven seconds on one follower."""
    lead(stage, "lyon")
    stage.nodes["marseille"].levers.set("sync_delay_ms", 7000)


def disks_are_changed(stage: Stage) -> None:
    """What slowed the disks is ended."""
    slow(stage, 0)


def disk_is_filled(stage: Stage) -> None:
    """Other files fill the disk of a centre's data below the reserve."""
    fill(stage, "marseille")


def fill(stage: Stage, site: str) -> None:
    data = stage.path(site, "data")
    space = os.statvfs(data)
    with open(os.path.join(data, "filler"), "wb") as file:
        os.posix_fallocate(file.fileno(), 0, space.f_bavail * space.f_frsize - (15 << 20))


def disk_is_freed(stage: Stage) -> None:
    """The other files are deleted."""
    Path(stage.path("marseille", "data", "filler")).unlink(missing_ok=True)


REJOIN = (At("lyon", "systemctl stop vigied"), At("lyon", "vigie journal kept data"),
          At("lyon", "mv data data.lost; mv data.guard data.guard.lost"),
          At(OFFICE, "vigie -C client.toml site rejoin lyon --wait 30"), At("lyon", "systemctl start vigied"),
          At(OFFICE, "vigie -C client.toml site promote lyon --wait 600"))


def archive_is_damaged(stage: Stage) -> None:
    """A bit flips in a centre's archive on disk."""
    wait_until("exams that are closed", lambda: sum(
        float(line.rpartition(" ")[2]) for line in stage.http("lyon", "/metrics").splitlines()
        if line.startswith("vigie_exams_reported_total")) > 400, 300, every=2)
    kill(*(client.process for client in stage.clients))  # a node reads its archive when exams come slowly
    for _ in range(2):  # at its start a node writes tables of what it has
        stage.type("lyon", "systemctl restart vigied")
        wait_until("the node", lambda: bool(stage.is_ready("lyon")), 60)
    stage.nodes["lyon"].terminate(30)
    for table in Path(stage.path("lyon", "data")).glob("*.sst"):
        whole = table.read_bytes()
        middle = len(whole) // 2
        table.write_bytes(whole[:middle] + bytes([whole[middle] ^ 1]) + whole[middle + 1:])
        if "archive: Corruption" in stage.type("lyon", "vigie journal verify /srv/vigie/lyon")[1]:
            break
        table.write_bytes(whole)
    else:
        raise Trouble("no table of the archive")
    stage.nodes["lyon"].start()


def damage_is_listed(stage: Stage) -> None:
    """The list of problems agrees with the alert."""
    wait_until("the damage in the list", lambda: "records_damaged" in stage.http("bordeaux", "/metrics"), 60)


DISKS = Scene("disks", ("lyon", "bordeaux", "marseille"), (
    (Drill("VigieDiskSlow", most_disks_are_slow, (
        At("marseille", "journalctl -u vigied | grep disk_slow"), disks_are_changed),
        {"site": "marseille"}, grows=60, shorter={"10m": "1m"}, lasts=120),
     Drill("VigieCommitSlow", most_disks_are_slow, (At(OFFICE, "vigie status"), disks_are_changed),
           grows=60, shorter={"5m": "1m"}, lasts=120),
     Drill("VigieNotReplicated", most_disks_are_slow, (At(OFFICE, "vigie status --wide"), disks_are_changed),
           grows=60)),
    (Drill("VigieDiskStalled", one_disk_stalls, (At(OFFICE, "vigie status"), disks_are_changed),
           {"site": "marseille"}, grows=90, lasts=120),),
    (Drill("VigieIntakeStopped", disk_is_filled, (At("marseille", "df"), disk_is_freed),
           {"site": "marseille"}),
     Drill("VigieDiskFilling", disk_is_filled, (At("marseille", "df"), disk_is_freed), {"site": "marseille"},
           shorter={"10m": "1m"}),
     Drill("VigieDiskDamaged", archive_is_damaged, (damage_is_listed, *REJOIN), {"site": "lyon"}, grows=90,
           shorter={"[1h]": "[3m]"}, lasts=180),
     Drill("VigieArchiveDamaged", archive_is_damaged, (
         At("lyon", "journalctl -u vigied | grep archive_"),), {"site": "lyon"}, grows=90, lasts=120))),
    exams_close_early, people_work,
    {"vigie:storage_sync_seconds:p99": {"[5m]": "[1m]"}, "vigie:raft_commit_seconds:p99": {"[5m]": "[1m]"}})


def one_disk_is_filled(stage: Stage) -> None:
    """A centre's disk is full, so it accepts no requests."""
    time.sleep(60)  # the first test exam has come through
    fill(stage, "lyon")


def one_disk_is_freed(stage: Stage) -> None:
    """The other files are deleted."""
    Path(stage.path("lyon", "data", "filler")).unlink()


CANARY = Scene("canary", ("lyon",), ((Drill("VigieCanaryFails", one_disk_is_filled, (
    At(OFFICE, "vigie status --check"), At("lyon", "journalctl -u vigied | grep canary"), one_disk_is_freed),
    {"site": "lyon"}, grows=660, lasts=330, paged_as="VigieDiskUnwritable"),),),
    lambda stage: stage.mount_small_disk(256))


# --- data that are not what they should be --------------------------------------------------------


def node_ends_again_and_again(stage: Stage) -> None:
    """A node is killed and restarted three times within a minute."""
    for _ in range(3):
        stage.nodes["marseille"].kill()
        stage.nodes["marseille"].start()
        time.sleep(17)


def folder_is_wiped(stage: Stage) -> None:
    """A centre's data directory is wiped, and its node started."""
    stage.nodes["lyon"].kill()
    shutil.rmtree(stage.path("lyon", "data"))
    stage.nodes["lyon"].start()


def entry_ends_the_node(stage: Stage) -> None:
    """A node crashes three times while applying one entry."""
    node = stage.nodes["bordeaux"]
    entry = int(node.metrics()["vigie_raft_applied_index"]) + 40  # none that it applies in between
    for _ in range(3):
        node.kill()
        with open(stage.path("bordeaux", "data", "applying"), "r+b") as box:  # actors/host/base/black_box.hpp
            box.write(struct.pack("<Q", entry))
        node.start()
        wait_until("it to come up", lambda: bool(node.metrics()), 20)
    for number in itertools.count():
        if node.metrics()["vigie_raft_commit_index"] > entry:
            return
        exam(stage, f"H{number}", "-e", "mesa-xyz")


PHONE = b"0499887766"


def memory_fails(stage: Stage) -> None:
    """One centre is down, and a byte of an exam changes in another's memory."""
    stage.accepted_replay_codes.add(1)  # that node logs a wrong digest
    stage.nodes["marseille"].kill()
    lead(stage, "lyon")  # what a leader has in memory is sent to others
    exam = stage.rows("submit", "-e", "ch-gap", "-o", "M1", "--phone", PHONE.decode())[0]["exam"]
    process = stage.nodes["bordeaux"].process
    assert process
    time.sleep(2)  # it has applied it
    maps = Path(f"/proc/{process.pid}/maps").read_text("utf-8")
    with open(f"/proc/{process.pid}/mem", "r+b", buffering=0) as memory:
        for begin, end in re.findall(r"(?m)^([0-9a-f]+)-([0-9a-f]+) rw-p .* 0 *(?:\[heap\])?$", maps):
            memory.seek(int(begin, 16))
            try:
                content = memory.read(int(end, 16) - int(begin, 16))
            except OSError:
                continue
            for found in re.finditer(PHONE, content):
                memory.seek(int(begin, 16) + found.start())
                memory.write(b"1")
    stage.desk("201", "regulate").type(f"prendre {exam}")


def it_is_outvoted(stage: Stage) -> None:
    """It leaves by itself."""
    wait_until("its end", lambda: not stage.nodes["bordeaux"].is_up(), 60)


def clock_is_wrong(stage: Stage) -> None:
    """A centre's clock is two seconds off."""
    stage.nodes["marseille"].levers.set("wall_offset_ms", 2000)


def clock_is_set(stage: Stage) -> None:
    """The clock is set by time servers again."""
    stage.nodes["marseille"].levers.set("wall_offset_ms", 0)


DATA = Scene("data", ("lyon", "bordeaux", "marseille"), (
    (Drill("VigieClockWrong", clock_is_wrong, (
        At("marseille", "timedatectl timesync-status"), clock_is_set), {"site": "marseille"}),),
    (Drill("VigieQuarantined", folder_is_wiped, (At(OFFICE, "vigie status"), *REJOIN), {"site": "lyon"},
           ends=CHECK),),
    (Drill("VigieHalted", entry_ends_the_node, (
        At(OFFICE, "vigie -C client.toml status --json"),
        At("bordeaux", "journalctl -u vigied | grep -B5 ended_while_applying"),
        At("bordeaux", "systemctl stop vigied"), At("bordeaux", "rm data/applying"),
        At("bordeaux", "systemctl start vigied")), {"site": "bordeaux"}, ends=CHECK),),
    (Drill("VigieNodeRestarts", node_ends_again_and_again, (
        At("marseille", "journalctl -u vigied | grep -B5 ended_while_applying"),
        At("marseille", "systemctl status vigied")),
        {"site": "marseille"}, shorter={"[15m]": "[3m]"}, lasts=180, ends=CHECK),),
    (Drill("VigieRoomsDiffer", memory_fails, (
        At("bordeaux", "journalctl -u vigied | grep digest_"), At("marseille", "systemctl start vigied"),
        it_is_outvoted, At("bordeaux", "systemctl status vigied"), At("bordeaux", "systemctl start vigied")),
        shorter={"[15m]": "[3m]"}, lasts=180, ends=CHECK),)))


# --- the audit trail --------------------------------------------------------------------------------


def audit_folder_is_replaced(stage: Stage) -> None:
    """A file takes the place of a centre's audit folder."""
    folder = Path(stage.path("lyon", "data.audit"))
    folder.rename(folder.with_suffix(".away"))
    folder.touch()
    stage.type("lyon", "systemctl restart vigied")  # an idle node writes a line only every five minutes


def audit_folder_is_back(stage: Stage) -> None:
    """The folder is put back."""
    folder = Path(stage.path("lyon", "data.audit"))
    folder.unlink()
    folder.with_suffix(".away").rename(folder)
    log = Path(stage.path("lyon", "vigied.log"))
    wait_until("the trail", lambda: "audit_resumed" in log.read_text("utf-8"))


def syslog_is_absent(stage: Stage) -> None:
    """A node is configured to copy its audit trail to a socket that does not exist."""
    stage.edit("lyon/site.toml", (r"\Z", '\n[audit]\nsyslog = "absent"\n'))
    stage.type("lyon", "systemctl restart vigied")


def syslog_is_unset(stage: Stage) -> None:
    """The setting is removed."""
    stage.edit("lyon/site.toml", ('syslog = "absent"\n', ""))


AUDIT = Scene("audit", ("lyon",), (
    (Drill("VigieAuditFailing", audit_folder_is_replaced, (
        At("lyon", "journalctl -u vigied | grep audit_failing"), audit_folder_is_back,
        At("lyon", "journalctl -u vigied | grep audit_resumed")), {"site": "lyon"}),),
    (Drill("VigieAuditSyslogFailing", syslog_is_absent, (
        At("lyon", "journalctl -u vigied | grep audit_syslog"), syslog_is_unset,
        At("lyon", "systemctl restart vigied")), {"site": "lyon"}, shorter={"10m": "1m"}),)))
