"""vigie connect: adds a hospital to the directory, and its feed to each of its centres.

Feeds are in each centre's site.toml, so the command runs itself there over ssh, with --here. Every centre
checks the feed before anything is changed.
"""
import argparse
import contextlib
import os
import re
import shlex
import subprocess
import sys
import tempfile
import time
import tomllib
from datetime import date
from pathlib import Path
from typing import Any

from . import saved_settings
from .access import Ssh
from .connect_feed import FIRST_PORT, connect_here, feed_tables, host_of, output_of, remove_here
from .federation import ACCOUNTS, Federation
from .settings import toml
from .system import Failure, Parser, Table, read_toml, echo

FIRST_ENGINE_PORT = 7661
ID_EPOCH = 1_767_225_600  # ids grow with the time, as in messages/types/node/new_id.hpp


def parser() -> argparse.ArgumentParser:
    made = Parser(
        prog="vigie connect", allow_abbrev=False, epilog="See ops/docs/connect-a-hospital.md.",
        description="Add a hospital and its HL7 feed, and test both directions (administrator). The nodes of "
                    "its centres restart, one at a time. To change the feed, repeat the whole command; "
                    "it is refused if it omits a current setting.")
    made.add_patience()
    add = made.add_argument
    add("name", metavar="HOSPITAL", help="its short name, such as ch-gap; the feed is HOSPITAL-ris")
    add("-C", "--config", default=os.environ.get("VIGIE_CONFIG"), help="the administrator's client file")
    add("--centres", nargs="+", metavar="CENTRE", help="its home centre, then the fallback centres")
    add("--phone", help="the number to call when a report does not arrive")
    add("--signed-by", nargs=2, metavar=("HOSPITAL", "SERVICE"), help="the signatories of a new agreement")
    add("--legal-basis", metavar="TEXT", help='of that agreement, such as "CSP L. 6146-2"')
    add("--finess", help="its FINESS number")
    add("--display-name", help="its full name, for screens and reports")
    add("--zone", help="its time zone (default: that of the only calendar, or Europe/Paris if there is none)")
    kind = made.add_mutually_exclusive_group(required=True)
    kind.add_argument("--results", metavar="URL", help="where reports go: mllp[s]://HOST:PORT")
    kind.add_argument("--engine", help="add this AI engine's feed, HOSPITAL-ENGINE, to a connected hospital")
    add("--from", dest="senders", nargs="+", metavar="NETWORK",
        help="where orders come from (default: the address in --results)")
    protection = made.add_mutually_exclusive_group(required=True)
    protection.add_argument("--vpn", action="store_true", help="the network encrypts the traffic")
    protection.add_argument("--tls", metavar="DIR", help="mutual TLS, with hospital-ca.pem, centre.pem and "
                                                         "centre.key in this folder of each centre")
    add("--port", type=int, help="for orders (default: the next free one, from 6661)")
    add("--first-port", type=int, default=FIRST_PORT, help=argparse.SUPPRESS)
    add("--set", action="append", default=[], metavar="KEY=VALUE", help="another [[feed]] setting")
    add("--protocols", action="append_const", dest="set", const="protocol_ack=client",
        help="also send it each protocol, which its system must acknowledge")
    add("--unset", action="extend", nargs="+", default=[], metavar="KEY",
        help="return these [[feed]] settings to their defaults")
    add("--ssh", default="ssh root@{host}", metavar="COMMAND",
        help="runs a command as root at {host} or {centre} (default: %(default)s); "
             "`none` prints the command instead")
    add("--dry-run", action="store_true", help="check and print the changes, but make none")
    add("--here", action="store_true", help="only add and test the feed at this centre")
    add("--remove", action="store_true", help="with --here: close the listener instead")
    add("--site", type=Path, default=Path("/etc/vigie/site.toml"), help="with --here (default: %(default)s)")
    return made


def add_row(directory: Table, kind: str, row: Table, first_id: int = 1) -> Table:
    rows: list[Table] = directory.setdefault(kind, [])
    rows.append({"id": max([first_id, *(one["id"] + 1 for one in rows)]), **row})
    return rows[-1]


def find(directory: Table, kind: str, key: str, value: Any) -> Table | None:
    return next((row for row in directory.get(kind, []) if row.get(key) == value), None)


def calendar_name(directory: Table, zone: str | None) -> str:
    zones = {one["zone"] for one in directory.get("calendar", [])} or {"Europe/Paris"}
    if not zone and len(zones) > 1:
        raise Failure(f"give the hospital's time zone with --zone: {' or '.join(sorted(zones))}")
    zone = zone or zones.pop()
    name = re.sub("[^a-z0-9]", "-", zone.lower())
    known = find(directory, "calendar", "zone", zone)
    return str((known or add_row(directory, "calendar", {"name": name, "zone": zone}))["name"])


def add_hospital(directory: Table, options: argparse.Namespace) -> Table:
    name = options.name
    hospital = find(directory, "establishment", "name", name)
    if not hospital:
        if not options.centres or not options.phone:
            raise Failure(f"{name} is not in the directory: a new hospital needs --centres and --phone")
        if find(directory, "entity", "name", name):  # its hospitals share their patient numbers
            raise Failure(f"{name} is the name of a legal entity: add the hospital to the directory first")
        add_row(directory, "entity", {"name": name})
        row = {"name": name, "legal_entity": name, "calendar": calendar_name(directory, options.zone)}
        hospital = add_row(directory, "establishment", row, int(time.time()) - ID_EPOCH)
    given = {"doors": options.centres, "phone": options.phone, "finess": options.finess,
             "display_name": options.display_name,
             "calendar": options.zone and calendar_name(directory, options.zone)}
    hospital.update({key: value for key, value in given.items() if value})
    if f"{name}-ris" not in hospital.setdefault("recipients", []):
        hospital["recipients"].append(f"{name}-ris")
    return hospital


def agreed_modalities(directory: Table, hospital: Table) -> set[str]:
    names = {"establishments": {hospital["name"]}, "entities": {hospital["legal_entity"]}, "areas": set()}
    area = find(directory, "area", "name", hospital.get("area"))
    while area:
        names["areas"].add(area["name"])
        area = find(directory, "area", "name", area.get("within"))
    return {modality for one in directory.get("agreement", []) for modality in one["modalities"]
            if one.get("until", date.max) > date.today()
            if not names.keys() & one.keys() or any(names[key] & set(one.get(key, [])) for key in names)}


def amend_agreement(agreement: Table, options: argparse.Namespace) -> None:
    if options.legal_basis:
        agreement["legal_basis"] = options.legal_basis
    signatories = [agreement.get(party, {}).get("by") for party in ("requester", "provider")]
    if options.signed_by and options.signed_by != signatories:
        raise Failure(f"the agreement {options.name} has other signatories: omit --signed-by, or change them "
                      "with `vigie directory apply`")


def add_agreement(directory: Table, hospital: Table, options: argparse.Namespace) -> None:
    """For the modalities that have none: with all centres, at any hour, and with regulation."""
    name, signatories, agreed = options.name, options.signed_by, agreed_modalities(directory, hospital)
    if not agreed and not signatories:
        raise Failure(f"no agreement covers {name}: name its signatories with --signed-by")
    read = {modality for person in directory["person"] for privilege in person.get("privilege", [])
            for modality in privilege["modalities"]}
    if not read:
        raise Failure("an agreement needs a radiologist: add one first, with `vigie invite`")
    if own := find(directory, "agreement", "name", name):
        return amend_agreement(own, options)
    missing = sorted(read - agreed - {"US"})
    if not signatories or not missing:
        return
    if not find(directory, "group", "name", "tous"):
        add_row(directory, "group", {"name": "tous", "sites": [site["name"] for site in directory["site"]]})
    requester, provider = ({"by": one, "on": date.today()} for one in signatories)
    directory.setdefault("agreement", []).append(
        {"name": name, "kind": "provider", "establishments": [name], "modalities": missing,
         "group": "tous", "regulation": "required", "requester": requester, "provider": provider}
        | ({"legal_basis": options.legal_basis} if options.legal_basis else {}))


def change_directory(options: argparse.Namespace, *flags: str) -> tuple[list[str], list[str], str]:
    """Returns the hospital's centres, the others that may still have its feed, and the changes."""
    command = ("vigie", "-C", options.config, *options.patience, "directory")
    directory = tomllib.loads(output_of(*command, "show"))
    known = find(directory, "establishment", "name", options.name)
    if options.engine:
        if not known or not find(directory, "engine", "name", options.engine) or options.centres:
            raise Failure("--engine needs the hospital and the [[engine]] in the directory, and no --centres")
        options.first_port = FIRST_ENGINE_PORT + directory["establishment"].index(known)
        return known["doors"], [], ""
    # Not only those that this run drops: an earlier run may have failed after it changed the directory.
    others = [site["name"] for site in directory["site"]
              if known and options.centres and site["name"] not in options.centres]
    hospital = add_hospital(directory, options)
    # So that it normally has the same port at each of its centres.
    options.first_port = FIRST_PORT + directory["establishment"].index(hospital)
    add_agreement(directory, hospital, options)
    with tempfile.NamedTemporaryFile("w", encoding="utf-8", suffix=".new") as file:
        print(toml(directory), file=file, flush=True)
        changes = output_of(*command, "apply", file.name, *flags)
    others_warnings = rf'(?m)^warning: (?!.*"{options.name}").*\n'
    return hospital["doors"], others, re.sub(others_warnings, "", changes)


def centre_command(options: argparse.Namespace, *flags: str) -> str:
    words = ["vigie", "connect", options.name, "--here", *options.patience]
    words += ["--engine", options.engine] if options.engine else ["--results", options.results]
    words += ["--tls", options.tls] if options.tls else ["--vpn"]
    words += ["--from", *options.senders] if options.senders else []
    words += ["--unset", *options.unset] if options.unset else []
    words += ["--port", str(options.port)] if options.port else ["--first-port", str(options.first_port)]
    return shlex.join([*words, *(f"--set={one}" for one in options.set), *flags])


def run_at(centre: str, options: argparse.Namespace, *flags: str) -> int:
    known = find(tomllib.loads(Path(options.config).read_text("utf-8")), "centre", "site", centre)
    if not known:
        raise Failure(f"{options.config} does not have the address of {centre}")
    ssh = Ssh(options.ssh, centre, host_of(known["address"]))
    code = subprocess.run([*ssh.words, centre_command(options, *flags)], check=False).returncode
    if code == 255:
        raise Failure(f"`{shlex.join(ssh.words)}` failed: see --ssh, or give `--ssh none` to work without it")
    return code


def share_settings(options: argparse.Namespace) -> None:
    """Among the machines of `vigie install`, which have on-call accounts. The client file may be outdated."""
    path, machines = Path(options.config), {}
    client, federation = read_toml(path), Federation(path, *options.patience)
    sites, directory = federation.sites(), federation.directory()
    for name in (one for one in sites if find(directory, "person", "name", f"{ACCOUNTS['oncall'][0]}-{one}")):
        with contextlib.suppress(Failure):
            known = find(client, "centre", "site", name)
            channel = Ssh(options.ssh, name, host_of(known["address"])).open() if known else None
            if channel and channel.call("facts", client["federation"], name)["key"] in sites[name]["keys"]:
                machines[name] = channel
                continue
        echo(f"warning: {name} has no copy of the new settings: run `vigie install` when it can be reached")
    saved_settings.share(path.parent, saved_settings.newest(path.parent, sites, machines), machines.values())


def close_listeners(centres: list[str], options: argparse.Namespace) -> None:
    """A centre is often dropped because it is down, so a failure is only a warning."""
    for centre in centres:
        with contextlib.suppress(Failure):
            if options.ssh != "none" and run_at(centre, options, "--remove") == 0:
                continue
        echo(f"If {centre} had this feed, run there as root: {centre_command(options, '--remove')}")


def connect(options: argparse.Namespace) -> int:
    if options.remove:
        raise Failure("--remove needs --here; to drop a centre, omit it from --centres", os.EX_USAGE)
    if not options.config:
        raise Failure("give the administrator's client file with -C, or set VIGIE_CONFIG")
    feed_tables(options, "127.0.0.1", 0)  # refuses wrong options before any centre is asked
    centres, others, changes = change_directory(options, "--dry-run")
    if len(centres) == 1:
        echo(f"warning: with one centre, {options.name} is not served while {centres[0]} is down")
    for centre in centres if options.ssh != "none" else []:
        if code := run_at(centre, options, "--dry-run"):
            raise Failure(f"{centre} cannot take the feed, and nothing was changed", code)
    print(changes if options.dry_run else change_directory(options)[2], end="", flush=True)
    if options.dry_run:
        return 0
    if options.ssh == "none":
        print(f"Run this as root at {', then at '.join(centres)}:\n  {centre_command(options)}")
        close_listeners(others, options)
        echo("Then run `vigie install`, which copies the new settings to the other centres.")
        return 0
    try:
        if code := max(run_at(centre, options) for centre in centres):
            raise Failure(f"{options.name} is not ready: correct the above, then run this command again",
                          code)
        close_listeners(others, options)
    finally:
        try:
            share_settings(options)
        except (Failure, OSError) as error:
            echo(f"warning: the new settings were not copied: run `vigie install`. {error}")
    print(f"{options.engine or options.name} is connected. Give its IT department those addresses, in that "
          "order.\nA sender that takes only one address needs config/samples/haproxy.cfg.")
    return 0


def main(argv: list[str]) -> int:
    words = list(argv)
    words.remove("connect")
    try:
        options = parser().parse_args(words)
    except SystemExit as end:
        return os.EX_USAGE if end.code else 0
    os.environ["PATH"] = f"{Path(sys.argv[0]).resolve().parent}:{os.environ.get('PATH', '/bin')}:/sbin"
    try:
        here = remove_here if options.remove else connect_here
        return here(options) if options.here else connect(options)
    except KeyboardInterrupt:
        echo("\nInterrupted. To continue, run the command again.")
        return 130
    except (Failure, OSError, tomllib.TOMLDecodeError) as error:
        print(f"vigie: {error}", file=sys.stderr)
        return error.code if isinstance(error, Failure) else os.EX_IOERR
