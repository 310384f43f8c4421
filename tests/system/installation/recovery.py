"""The loss of one centre, of the majority, and of all."""
import json
import re
import shutil

from .machines import Refused, run, wait_until
from .maintenance import INSTALL, check_nothing_is_left
from .manual import FOUNDERS, Block, blocks_of
from .orders import Orders, is_accepted
from .trial import HOSPITAL, PROCESSES, WORKSTATION, Federation, Pager

TYPED_MAX = 5
RESTORE = f"{INSTALL} --restore *.vigie-backup"


def for_centre(name: str, block: Block) -> Block:
    """The backup runbook's example is Bordeaux."""
    return block._replace(text=block.text.replace("bordeaux", name))


def lose_majority(federation: Federation) -> None:
    verify, recover, start, empty, promote = blocks_of("runbook-backup.md",
                                                       "Recover from the loss of the majority")
    for name in FOUNDERS[1:]:
        federation.machines[name].type("systemctl stop vigied")
    for block in (verify, recover, start):
        federation.do(block, "lyon")
    for name in FOUNDERS[1:]:
        federation.do(empty, name)
        federation.do(for_centre(name, promote), WORKSTATION)
    federation.go_home()
    federation.wait_until_healthy()
    federation.log_step("lyon was recovered alone, and the others are back")


def rejoin(federation: Federation) -> None:
    orders, lyon = Orders(federation), federation.machines["lyon"]
    others = federation.on_founders(PROCESSES)[1:]
    with orders.flowing():
        lyon.type("systemctl stop vigied; rm /var/lib/vigie/data.guard; systemctl start vigied")
        status = "vigie -C client.toml status || true"
        wait_until("the quarantine", lambda: "quarantined" in orders.workstation.type(status), 60)
        federation.typed = []
        federation.follow("runbook-rejoin.md", "Rejoin on the same machine", WORKSTATION)
        if len(federation.typed) != 1 or "WARNING" in federation.output:
            raise Refused(f"expected one command and no loss: {federation.typed}\n{federation.output}")
        federation.wait_until_healthy()
        federation.follow_at("runbook-rejoin.md", "Save the reports", "lyon")
        federation.log_step("lyon has left its quarantine with one command")
        lyon.type("systemctl stop vigied; rm /var/lib/vigie/data/MANIFEST-*")
        federation.install(f"{INSTALL} --rejoin lyon", interrupt_at="] configure")
        federation.install(f"{INSTALL} --rejoin lyon")
        if not re.search(r"data\.lost\S+ is empty or damaged", federation.output):
            raise Refused(f"the damaged data was not reported:\n{federation.output}")
    orders.check_none_is_missing()
    federation.wait_until_healthy()
    check_nothing_is_left(federation)
    if federation.on_founders(PROCESSES)[1:] != others:
        raise Refused("another centre restarted")
    federation.log_step("an interrupted rejoin was finished, and reported the damaged data")


def lose_one(federation: Federation) -> None:
    federation.follow("runbook-rejoin.md", "Rejoin by hand", "lyon", WORKSTATION)
    federation.log_step("lyon has rejoined by hand")
    federation.machines["lyon"].lose()
    federation.typed = []
    federation.add(federation.package, "lyon")
    federation.follow("runbook-rejoin.md", "Rejoin on a new machine", WORKSTATION)
    federation.log_step(f"replace a lost machine: {len(federation.typed)} commands")
    wait_until("the feed on the new machine", lambda: is_accepted("10.8.0.1", "N1"), 60)
    federation.copy_client_files()
    federation.wait_until_healthy()


def recover(federation: Federation) -> None:
    orders = Orders(federation)
    with orders.flowing():
        lose_one(federation)
    orders.check_none_is_missing()
    lose_majority(federation)
    orders.check_none_is_missing()


def replace_from_an_outdated_folder(federation: Federation) -> None:
    """One colleague changes the pager. Another, who has only a client file, connects two hospitals."""
    workstation, outdated = federation.machines[WORKSTATION], f"cd old; {INSTALL} --yes --reinstall lyon"
    federation.install(INSTALL)
    workstation.type("mkdir old other; cp -r inventory.toml client.toml admin.key settings old\n"
                     "cp client.toml admin.key other")
    federation.edit_inventory("/oncall", "/new-pager")
    federation.install(INSTALL, answer="no question is expected")
    for words in ("ch-die --port 6700", "ch-dax --ssh none"):
        workstation.type(f"vigie -C other/client.toml connect {words} --centres lyon --phone 0400000000 "
                         f"--vpn --signed-by Hospital Service --results mllp://{HOSPITAL[0]}:{HOSPITAL[1]}")
    federation.machines["lyon"].lose()
    federation.add(federation.package, "lyon")
    federation.install(outdated, answer="yes", failure="newer values of: alerts.oncall.")
    workstation.type("cp old/inventory.applied old/inventory.toml")
    federation.install(outdated, answer="yes", failure="lyon will have no feed for ch-dax")
    federation.install(outdated, answer="without ch-dax")
    federation.machines["lyon"].type("grep ch-die-ris /etc/vigie/site.toml; : </dev/tcp/10.8.0.1/6700")
    federation.on_founders("grep new-pager /etc/prometheus/alertmanager.yml\n"
                           "test $(stat -c %U%a /etc/vigie/settings) = root700")
    federation.log_step("an outdated folder undid nothing, and the hospital without a feed was named")


def listeners(federation: Federation) -> list[set[str]]:
    tables = [run("nsenter", "-t", federation.machines[name].pid, "-n", "ss", "-Hlntu") for name in FOUNDERS]
    return [{" ".join(row.split()[::4]) for row in table.splitlines()} for table in tables]


def back_up(federation: Federation) -> int:
    """Returns the index of the backup, which is then on the workstation."""
    admin_machine, centre = federation.machines[WORKSTATION], federation.machines["bordeaux"]
    federation.follow("runbook-backup.md", "Set up nightly backups", "bordeaux")
    shutil.copy(centre.disk / "var/backups/vigie/today.vigie-backup", admin_machine.disk / "root")
    federation.follow("runbook-backup.md", "Test a backup", WORKSTATION)
    output = admin_machine.type(
        "vigie -C client.toml --json restore *.vigie-backup /tmp/again --key backup.key")
    return int(json.loads(output)["index"])


def resend(orders: Orders, index: int) -> int:
    """Only the orders after the backup may be lost, and their exam numbers must not be reused."""
    lost = orders.missing()
    if missing := [order for order in lost if orders.acknowledged[order] <= index]:
        raise Refused(f"{len(missing)} orders are missing that the backup had: {missing[:20]}")
    for order in reversed(lost):
        reply = orders.workstation.type(f"vigie -C hospital.toml --json submit -e ch-gap -o {order}")
        if (exam := json.loads(reply)["exam"]) in orders.exams:
            raise Refused(f"order {order} got the exam number {exam}, which was issued before")
    orders.check_none_is_missing()
    return len(lost)


def restore(federation: Federation) -> None:
    orders = Orders(federation)
    with orders.flowing():
        index = back_up(federation)
    installed = listeners(federation)
    for name in FOUNDERS:
        federation.machines[name].lose()
    federation.boot(*FOUNDERS)
    federation.typed = []
    federation.follow("runbook-backup.md", "Restore after the loss of all centres", WORKSTATION)
    if (typed := len(federation.typed)) > TYPED_MAX:
        raise Refused(f"the restore takes more than {TYPED_MAX} commands: {federation.typed}")
    if (restored := listeners(federation)) != installed:
        raise Refused(f"the open ports were {installed}, and are {restored}")
    key = (federation.machines[WORKSTATION].disk / "root/backup.pub").read_text("utf-8").split('"')[1]
    search = f"grep -rlF -D skip -e '{key}' /run /tmp /root /var/lib/vigie || true"
    if left := "".join(federation.on_founders(search)):
        raise Refused(f"the restore left the backup key behind:\n{left}")
    federation.take_test_pages()
    federation.copy_client_files()
    lost = resend(orders, index)
    check_nothing_is_left(federation)
    federation.wait_until_healthy()
    federation.wait_for_monitoring(3)
    federation.machines["marseille"].type("systemctl stop vigied")
    wait_until("a page for marseille", lambda: any(b"VigieNodeDown" in page for page in Pager.pages()), 240)
    federation.log_step(f"restore: {typed} commands, the same open ports, and a stopped node pages; of "
                        f"{len(orders.acknowledged)} orders, only the {lost} after the backup "
                        "had to be resent")


def restore_in_stages(federation: Federation) -> None:
    """One machine serves before the others exist. These then join without SSH."""
    back_up(federation)
    for name in FOUNDERS:
        federation.machines[name].lose()
    federation.add(federation.package, "marseille")
    federation.install(f"{RESTORE} --wait 0", failure="lyon, bordeaux could not be reached")
    wait_until("the restored feed", lambda: is_accepted("10.8.0.3", "N1"), 60)
    federation.add(federation.package, "lyon", "bordeaux")
    federation.install(f"{RESTORE} --ssh none")
    check_nothing_is_left(federation)
    federation.machines[WORKSTATION].type("vigie -C client.toml --json exams N1 | grep placer_order")
    federation.log_step("marseille was restored alone, and the others joined later")


def restore_an_only_centre(federation: Federation) -> None:
    """Its recovery cannot replace its key."""
    admin_machine = federation.machines[WORKSTATION]
    for name in FOUNDERS:
        federation.machines[name].lose()
    admin_machine.type("rm -r client.toml settings")
    federation.edit_inventory(r'(?s)\[\[centre]]\nname = "bordeaux".*', "")
    federation.add(federation.package, "lyon")
    federation.install(f"{INSTALL} --ssh none")
    admin_machine.type("scp 10.8.0.1:/var/backups/vigie/* .")
    federation.machines["lyon"].lose()
    federation.add(federation.package, "lyon")
    federation.install(RESTORE)
    check_nothing_is_left(federation)
    federation.log_step("an only centre was installed without SSH, and restored")
