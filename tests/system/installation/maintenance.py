"""Planned jobs. Each takes at most three commands, loses no order and pages nobody."""
import contextlib
import json
import pathlib
import tomllib
from collections.abc import Iterator

from .guide import add_command_line_users
from .machines import Refused, wait_until
from .manual import FOUNDERS
from .orders import Orders, is_accepted
from .trial import WORKSTATION, MONITORING, Federation

TYPED_MAX = 3
INSTALL = "vigie install inventory.toml"


def check_nothing_is_left(federation: Federation) -> None:
    federation.install(f"{INSTALL} --dry-run")
    if "Nothing to change" not in federation.output:
        raise Refused(f"the job is incomplete:\n{federation.output}")


@contextlib.contextmanager
def planned_job(federation: Federation, title: str, centres: int = 3) -> Iterator[None]:
    """An edit of the inventory counts as a command, and so does `apt install` on a new machine."""
    orders, federation.typed = Orders(federation, title[:3]), []
    with orders.flowing():
        yield
        typed = list(federation.typed)
        federation.wait_for_monitoring(centres)
    orders.check_none_is_missing()
    federation.check_nobody_is_paged()
    check_nothing_is_left(federation)
    federation.wait_until_healthy()
    if len(typed) > TYPED_MAX:
        raise Refused(f"{title} takes more than {TYPED_MAX} commands: {typed}")
    federation.log_step(f"{title}: {len(typed)} typed, no page; {len(orders.acknowledged)} orders, at most "
                        f"{orders.longest:.1f} s apart, none missing")


def check_is_stopped(federation: Federation, name: str) -> None:
    units = f"vigied vigie-board vigie-backup.timer vigie-watch-prometheus {' '.join(MONITORING)}"
    states = federation.machines[name].type(f"systemctl show -P ActiveState,UnitFileState {units}").split()
    if {"active", "enabled"} & set(states):
        raise Refused(f"a retired machine still has services: {states}")


def node_keys(federation: Federation) -> set[str]:
    directory = tomllib.loads(federation.machines[WORKSTATION].type("vigie -C client.toml directory show"))
    return {site["node_key"] for site in directory["site"]} | {
        key["key"] for key in directory["key"] if "node" in key and not key.get("revoked")}


def upgrade(federation: Federation, earlier: pathlib.Path) -> None:
    federation.add(earlier, *FOUNDERS, WORKSTATION)
    for heading in ("1. Write the inventory", "2. Install the centres", "3. Invite a radiologist",
                    "4. Connect a hospital"):
        federation.follow("install.md", heading, WORKSTATION)
    federation.take_test_pages()
    add_command_line_users(federation)
    federation.log_step(f"three centres run {earlier.name}, from its own installer")
    federation.machines[WORKSTATION].give(federation.package)
    with planned_job(federation, "upgrade"):
        federation.follow("runbook-upgrade.md", "Rolling upgrade", WORKSTATION)
    federation.machines[WORKSTATION].type("vigie -C client.toml level | grep newest")


def add_and_remove(federation: Federation) -> None:
    nodes = "systemctl show -P MainPID vigied"
    before = federation.on_founders(nodes)
    with planned_job(federation, "add a centre", 4):
        federation.add(federation.package, "strasbourg")
        federation.follow("runbook-new-centre.md", "Add a centre", WORKSTATION)
    with planned_job(federation, "remove a centre"):
        federation.edit_inventory(r'(?s)\[\[centre]]\nname = "strasbourg".*', "")
        federation.install(f"{INSTALL} --yes", answer="yes", failure="not confirmed")
        federation.follow("runbook-new-centre.md", "Remove a centre", WORKSTATION)
    check_is_stopped(federation, "strasbourg")
    if federation.on_founders(nodes) != before:
        raise Refused("another node restarted")


def replace(federation: Federation) -> None:
    machines = federation.machines
    with planned_job(federation, "replace a machine"):
        federation.add(federation.package, "spare")
        federation.edit_inventory('"10.8.0.1"', f'"{machines["spare"].address}"')
        federation.follow("runbook-rejoin.md", "Rejoin on a new machine", WORKSTATION)
        machines["lyon"], machines["spare"] = machines["spare"], machines["lyon"]
    check_is_stopped(federation, "spare")
    wait_until("the feed on the new machine", lambda: is_accepted(machines["lyon"].address, "N1"), 60)


def rotate(federation: Federation) -> None:
    before = node_keys(federation)
    with planned_job(federation, "rotate a key"):
        federation.follow("runbook-keys.md", "Rotate a centre's key", WORKSTATION)
    if len(after := node_keys(federation)) != 3 or len(after - before) != 1:
        raise Refused(f"the valid keys were {before}, and are {after}")


def is_in_service(federation: Federation, name: str, client_file: str) -> bool:
    status = json.loads(federation.machines[WORKSTATION].type(f"vigie -C {client_file} --json status"))
    return any(row["site"] == name and row["in_service"] for row in status["sites"])


def take_over(federation: Federation) -> None:
    """The founder's workstation is lost while a voter is exchanged. Then a centre moves, and one fails."""
    workstation = federation.machines[WORKSTATION]
    workstation.type("mkdir other; vigie key new other/admin.key; vigie key new other/backup.key\n"
                     "vigie -C client.toml invite second --roles administrator\n"
                     "vigie -C client.toml key confirm second other/admin.key")
    federation.add(federation.package, "strasbourg")
    federation.edit_inventory(r'(?s)"bordeaux".*?0\.2"', '"strasbourg"\ncode = "STR"\naddress = "10.8.0.4"')
    orders, elsewhere = Orders(federation), f"cp inventory.toml other; cd other; {INSTALL}"
    with orders.flowing():
        for step in ("] configure strasbourg", "] promote", "] retire"):
            federation.install(INSTALL, interrupt_at=step)
        federation.install(elsewhere)
    orders.check_none_is_missing()
    check_is_stopped(federation, "bordeaux")
    workstation.type("vigie -C other/client.toml key revoke 1")
    federation.install(INSTALL, failure="your key is refused")
    workstation.type("scp 10.8.0.1:$(ssh 10.8.0.1 ls /var/backups/vigie/* | tail -n 1) newest\n"
                     "vigie -C other/client.toml restore newest restored --key other/backup.key")
    federation.log_step("a second administrator finished an interrupted run, and replaced the founder's keys")
    machine = federation.machines["marseille"]
    machine.set_address("delete")
    federation.edit_inventory(machine.address, "10.8.0.33")
    machine.address = "10.8.0.33"
    machine.set_address("add")
    federation.install(elsewhere)
    wait_until("the feed at the new address", lambda: is_accepted(machine.address, "N1"), 60)
    machine.lose()
    wait_until("the others to miss marseille",
               lambda: not is_in_service(federation, "marseille", "other/client.toml"), 60)
    federation.install(f"{elsewhere} --rotate-key lyon --wait 0", failure="would lose the quorum")
    federation.log_step("marseille moved; while it was down, a restart of lyon was refused")
