"""The manual's other commands: privacy, gateways, diagnosis, people's keys and encryption."""
import os
import pathlib
import re

from .machines import Refused, run, wait_until
from .manual import blocks_of
from .orders import is_accepted
from .trial import WORKSTATION, Federation, order_message


def add_and_remove_gateways(federation: Federation) -> None:
    """Their PACS does not answer, which is only a warning."""
    def running() -> list[bool]:
        states = federation.on_founders("systemctl is-active vigie-pacs || true")
        return [state.strip() == "active" for state in states]

    workstation = federation.machines[WORKSTATION]
    pacs = '[[pacs]]\nname = "essai"\nurl = "http://127.0.0.1:8042"\nhospital = [{ name = "ch-gap" }]'
    workstation.type(f"cp inventory.toml with-pacs.toml; echo '{pacs}' >>with-pacs.toml")
    federation.install("vigie install with-pacs.toml")
    if running() != [True, True, False] or "FAILED" not in federation.output:
        raise Refused(f"expected two gateways and a warning:\n{federation.output}")
    query = """promtool query instant http://127.0.0.1:9090 'up{job="vigie-pacs"} == 1'"""
    wait_until("each Prometheus to see two gateways",
               lambda: all(text.count("site=") == 2 for text in federation.on_founders(query)), 120)
    federation.machines["lyon"].type("journalctl -u vigie-pacs | grep centre_connected")
    federation.install("vigie install inventory.toml")
    if any(running()):
        raise Refused(f"a removed gateway still runs:\n{federation.output}")
    federation.log_step("two centres ran a monitored PACS gateway while the inventory had a PACS")


def protect_patient_data(federation: Federation) -> None:
    federation.follow("runbook-upgrade.md", "Turn on need-to-know access", WORKSTATION)
    federation.follow("runbook-upgrade.md", "Set a retention period", WORKSTATION)
    federation.follow("runbook-upgrade.md", "Require a second factor", WORKSTATION)
    output = federation.machines["lyon"].type("bash -lc 'vigie doctor' || (($? == 75))")
    if "runbook-upgrade.md#" in output or "ok       privacy" not in output:
        raise Refused(f"lyon: a protection of patient data is off:\n{output}")
    federation.log_step("need-to-know, retention, the second factor and the board's key are on")


def act_as_auditor(federation: Federation) -> None:
    workstation = federation.machines[WORKSTATION]
    order = order_message("E1", "8001234")  # for the patient of runbook-erasure.md
    (workstation.disk / "root/patient.hl7").write_text(order, encoding="utf-8")
    workstation.type("vigie -C hospital.toml submit -e ch-gap --hl7 patient.hl7")
    federation.follow("runbook-erasure.md", "Set a retention period", WORKSTATION)
    federation.follow("runbook-erasure.md", "Find and export a patient's exams", WORKSTATION)
    federation.follow("runbook-erasure.md", "Erase a patient's exams", WORKSTATION)
    federation.follow("runbook-erasure.md", "If a centre does not finish", "lyon")
    federation.follow("audit.md", "Ask who saw what", WORKSTATION)
    federation.follow("audit.md", "Verify", WORKSTATION)
    federation.follow("login.md", "Tokens for programs", WORKSTATION)
    federation.log_step("the commands of the erasure, audit and login pages work")


def encrypt_data_device(federation: Federation) -> None:
    """On a spare machine. The manual's disk becomes a loop device over a file of this check."""
    packages, block = blocks_of("install.md", "Encrypt the data device")
    federation.add(federation.package, "strasbourg")
    machine, name = federation.machines["strasbourg"], federation.work.name
    federation.do(packages, "strasbourg")
    machine.type("type cryptsetup mkfs.ext4 udevadm; echo 'trial /root/none none noauto' >/etc/crypttab\n"
                 "systemctl daemon-reload; systemctl cat systemd-cryptsetup@trial")
    federation.log_step("with the manual's packages, systemd reads /etc/crypttab")
    if not os.path.exists("/sys/module/dm_crypt"):
        return federation.log_step("SKIPPED: the encrypted data device, because this kernel has no dm-crypt")
    with (federation.work / "disk").open("wb") as disk:
        disk.truncate(64 << 20)
    loop = run("losetup", "--find", "--show", disk.name).strip()
    try:
        text = block.text.replace("/dev/sdb", loop).replace("vigie-data", name)
        if others := set(re.findall(r"/dev/[\w/.-]+", text)) - {loop, f"/dev/mapper/{name}"}:
            raise Refused(f"install.md names devices that this check does not own: {others}")
        for node in (loop, "/dev/mapper/control"):
            inside_machine = pathlib.Path(f"/proc/{machine.pid}/root{node}")
            inside_machine.parent.mkdir(exist_ok=True)
            os.mknod(inside_machine, os.stat(node).st_mode, os.stat(node).st_rdev)
        text = re.sub(r"cryptsetup (luksFormat|open)", r"\g<0> --batch-mode --key-file passphrase", text)
        machine.type(f"export DM_DISABLE_UDEV=1\necho check >passphrase\n{text}")
        output = machine.type(
            "vigie init /var/lib/vigie/try --site lyon; mkdir /var/lib/vigie/try/lyon/data\n"
            "vigie --patience 1 doctor /var/lib/vigie/try/lyon/site.toml || true")
    finally:
        machine.type(f"DM_DISABLE_UDEV=1 cryptsetup close --deferred {name} || true")
        run("losetup", "--detach", loop)  # both take effect when the machine is gone
    if "ok       encryption" not in output:
        raise Refused(f"vigie doctor does not see the encrypted device:\n{output}")
    federation.log_step("the data device is encrypted, and vigie doctor sees it")


def start_without_address(federation: Federation) -> None:
    machine = federation.machines["marseille"]
    machine.type("systemctl stop vigied")
    machine.set_address("delete")
    cursor = machine.type("journalctl -q -n 1 --show-cursor").split("cursor: ")[1].strip()
    machine.type("systemctl start --no-block vigied")
    log = f"journalctl -o cat -u vigied --after-cursor '{cursor}'"
    wait_until("the node to miss its address", lambda: machine.address in machine.type(log), 60)
    machine.set_address("add")
    federation.wait_until_healthy()
    federation.log_step("marseille started before its address existed, and is in service")


def fill_other_disks(federation: Federation) -> None:
    """Each folder moves to a small disk of its own."""
    def listed() -> set[str]:
        result = federation.query('vigie_problem{centre="bordeaux"}')[0]
        return set(re.findall(r'kind="(\w+)_disk_filling"', result))

    machine = federation.machines["bordeaux"]
    folders = {"backup": "/var/backups/vigie", "audit": "/var/lib/vigie/data.audit",
               "board": "/var/lib/vigie-board"}
    machine.type("systemctl stop vigied vigie-board")
    for folder in folders.values():
        machine.type(f"mv {folder} old; mount --mkdir -t tmpfs -o size=20M tmpfs {folder}\n"
                     f"cp -aT old {folder}; rm -r old")
    machine.type("systemctl start vigied vigie-board")
    for name, folder in folders.items():
        machine.type(f"fallocate -l 18M {folder}/filler")
        wait_until(f"only {name}_disk_filling", lambda: listed() == {name}, 120)
        machine.type(f"rm {folder}/filler")
    federation.follow_at("runbook-disk-full.md", "Backups, audit trail and drafts", "bordeaux")
    wait_until("the last problem to end", lambda: not listed(), 120)
    federation.log_step("the disks of the backups, the audit trail and the drafts are watched")


def diagnose(federation: Federation) -> None:
    """On a healthy node. ops/check drills causes the faults themselves."""
    federation.follow("runbook-damage.md", "Damaged or slow disk", "bordeaux", WORKSTATION)
    federation.follow("runbook-disk-full.md", "Disk full", "bordeaux", WORKSTATION)
    federation.follow_at("runbook-idle-exams.md", "Settle them", WORKSTATION)
    federation.wait_until_healthy()
    federation.follow_at("runbook-duty.md", "The duty head is unreachable", WORKSTATION)
    federation.follow_at("runbook-duty.md", "Change the roster", WORKSTATION)
    federation.log_step("the commands of the disk, idle exam and duty runbooks work")


def handle_a_halt(federation: Federation) -> None:
    """No centre is halted. Lyon is cut off instead, which also lets it work alone."""
    status, confirm, *at_the_centre = blocks_of("runbook-apply-halted.md", "A centre is halted")
    workstation = federation.machines[WORKSTATION]
    workstation.type("vigie -C client.toml invite chef --roles duty_head; vigie key new duty-head.key\n"
                     "vigie -C client.toml key confirm chef duty-head.key\n"
                     "sed 's/admin.key/duty-head.key/; s/administrator/duty_head/' client.toml "
                     ">duty-head.toml")
    federation.do(status, WORKSTATION)
    for block in at_the_centre:
        federation.do(block, "bordeaux")
    federation.go_home()
    federation.wait_until_healthy()
    for name in ("bordeaux", "marseille"):
        federation.machines[name].type("systemctl stop vigied")
    attempt = f"{confirm.text.strip()} || true"
    wait_until("lyon to work alone", lambda: "WORKING ALONE" in workstation.type(attempt), 120)
    federation.log_step("the commands of the halt runbook work")


def rejoin_with_a_local_exam(federation: Federation) -> None:
    """Lyon still works alone."""
    marseille, rejoin = federation.machines["marseille"], "vigie install inventory.toml --rejoin lyon"
    wait_until("a local order", lambda: is_accepted("10.8.0.1", "L1"), 60)
    federation.install(rejoin, failure="may have the only copy")
    federation.machines["lyon"].type("systemctl stop vigied")
    for name in ("bordeaux", "marseille"):
        federation.machines[name].type("systemctl start vigied")
    wait_until("the service", lambda: is_accepted("10.8.0.3", "L2"), 60)
    federation.install(rejoin)
    if "only copy of local exam" not in federation.output:
        raise Refused(f"the local exam was not named:\n{federation.output}")
    exams = "vigie -C /etc/vigie/client.toml --json exams L1"
    wait_until("the hand-over", lambda: "placer_order" in marseille.type(exams), 240)
    federation.log_step("a rejoin waited for a quorum, named a local exam, and kept it")


def change_personal_keys(federation: Federation) -> None:
    federation.follow_at("runbook-keys.md", "Authorise a key", WORKSTATION)
    federation.follow_at("runbook-keys.md", "Revoke a key", WORKSTATION)
    federation.follow_at("runbook-keys.md", "Rotate a person's key", WORKSTATION)
    federation.follow_at("runbook-keys.md", "A user or node cannot connect", "lyon")
    federation.log_step("people's keys were authorised, revoked and rotated")


def follow_runbooks(federation: Federation) -> None:
    for part in (add_and_remove_gateways, protect_patient_data, act_as_auditor, start_without_address,
                 fill_other_disks, diagnose, change_personal_keys, encrypt_data_device, handle_a_halt,
                 rejoin_with_a_local_exam):
        part(federation)
    federation.follow_at("install.md", "Wait for the clock at boot", "lyon")
