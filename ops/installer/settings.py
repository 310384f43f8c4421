"""Turns an inventory and the centres' public keys into Vigie's settings files."""
import json
import re
import tempfile
from datetime import date
from pathlib import Path
from typing import NamedTuple

from .inventory import BOARD_PORT, Centre, Inventory
from .system import Failure, Table, attempt, public_key

CLIENT_PORT, PEER_PORT, HTTP_PORT, GATEWAY_PORT, READY_PORT = 7400, 7401, 7402, 7404, 7406
NODE_KEY = Path("/var/lib/vigie/node.key")
NODE_DATA = Path("/var/lib/vigie/data")
BOARD_KEY = Path("/var/lib/vigie-board/board-node.key")
CERTIFICATE = Path("/var/lib/vigie-board/board.pem")
CERTIFICATE_KEY = Path("/var/lib/vigie-board/board.key")
GATEWAY_KEY = Path("/var/lib/vigie-pacs/pacs.key")
ONCALL_KEY = Path("/etc/vigie/oncall.key")

#: A request cannot be regulated without a protocol. The medical director adds the real ones.
PROTOCOLS = (("TDM v1", "TDM sans injection", "CT", False), ("TDM-IV v1", "TDM avec injection", "CT", True),
             ("IRM v1", "IRM sans injection", "MR", False), ("IRM-IV v1", "IRM avec injection", "MR", True),
             ("RADIO-CR v1", "Radiographie", "CR", False), ("RADIO-DX v1", "Radiographie", "DX", False))
#: Translates the programs' messages about their own files.
INVENTORY_TERMS = {"site[": "centre[", "[[site]]": "[[centre]]", "person[1].name": "administrator",
                   "rules.": "", ", this site and its peers": ""}


class Member(NamedTuple):
    """A centre whose id and public node key are known."""
    centre: Centre
    id: int
    key: str


def toml_value(value: object) -> str:
    if isinstance(value, dict):
        return "{ " + ", ".join(f"{key} = {toml_value(item)}" for key, item in value.items()) + " }"
    if isinstance(value, list) and value and isinstance(value[0], dict):
        return "[\n" + "".join(f"  {toml_value(item)},\n" for item in value) + "]"
    if isinstance(value, date):
        return value.isoformat()
    return json.dumps(value, ensure_ascii=False, default=str)


def toml(table: Table) -> str:
    """Tables are inline, so that the operator can append top-level keys."""
    return "".join(f"{key} = {toml_value(value)}\n" for key, value in table.items())


def founding_directory(inventory: Inventory, members: list[Member], administrator_key: str) -> Table:
    retention = {"keep_closed": inventory.keep_closed} if inventory.keep_closed else {}
    return {
        "version": 1, "federation": inventory.federation,
        "rules": {"need_to_know": True, "second_factor": True, **retention},
        "site": [{"id": number, "name": centre.name, "code": centre.code, "posts": centre.posts,
                  "node_key": key} for centre, number, key in members],
        "protocol": [dict(zip(("code", "name", "modality", "injection"), row)) for row in PROTOCOLS],
        "person": [{"id": 1, "name": inventory.administrator, "roles": ["administrator", "observer"],
                    "site": members[0].centre.name}],
        "key": [{"id": 1, "person": inventory.administrator, "key": administrator_key}]}


def site(inventory: Inventory, members: list[Member], own: Member) -> Table:
    return {
        "federation": inventory.federation, "site": own.centre.name, "id": own.id, "role": own.centre.role,
        "profile": inventory.profile, "key_file": str(NODE_KEY), "data_dir": str(NODE_DATA),
        "client_listen": own.centre.endpoint(CLIENT_PORT), "peer_listen": own.centre.endpoint(PEER_PORT),
        "http_listen": own.centre.endpoint(HTTP_PORT), "ready_listen": own.centre.endpoint(READY_PORT),
        "peer": [{"site": centre.name, "id": number, "role": centre.role,
                  "address": centre.endpoint(PEER_PORT), "key": key}
                 for centre, number, key in members if number != own.id]}


def client(inventory: Inventory, members: list[Member], own: Member, **more: object) -> Table:
    """What client.toml, board.toml and pacs.toml have in common. The own centre is tried first."""
    return {"federation": inventory.federation, "site": own.centre.name, **more,
            "centre": [{"site": centre.name, "address": centre.endpoint(CLIENT_PORT), "key": key}
                       for centre, _, key in sorted(members, key=lambda member: member != own)]}


def board(inventory: Inventory, members: list[Member], own: Member) -> Table:
    return client(inventory, members, own, listen=own.centre.endpoint(BOARD_PORT), certificate=CERTIFICATE,
                  private_key=CERTIFICATE_KEY, data="/var/lib/vigie-board/data", key_file=BOARD_KEY,
                  other_boards={one.centre.name: one.centre.board_url for one in members if one != own})


def gateway(inventory: Inventory, members: list[Member], own: Member) -> Table:
    if own.centre not in inventory.gateway_centres():
        return {}
    return client(inventory, members, own, key_file=GATEWAY_KEY,
                  http_listen=own.centre.endpoint(GATEWAY_PORT), pacs=inventory.pacs)


def check_file(path: Path, table: Table, *program: str) -> None:
    """Reports the program's objections under the inventory's names for the keys."""
    path.write_text(toml(table), "utf-8")
    result = attempt(*program, path)
    if result.returncode:
        output = result.stdout + result.stderr
        text = "\n".join(re.findall(rf"(?m)^(?!warning).*{re.escape(str(path))}:\d+: (.*)$", output))
        text = re.sub(r"peer\[(\d+)\]", lambda peer: f"site[{int(peer[1]) + 1}]", text or output)
        for theirs, ours in INVENTORY_TERMS.items():
            text = text.replace(theirs, ours)
        raise Failure(re.sub(r"\n(person|key)\[.*| \(line \d+\)", "", text))


def check(inventory: Inventory) -> None:
    """Has the real programs check the settings that the inventory gives, with temporary keys."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        members = [Member(centre, number, public_key(folder / f"{number}.key"))
                   for number, centre in enumerate(inventory.centre, 1)]
        directory = founding_directory(inventory, members, public_key(folder / "admin.key"))
        check_file(folder / "directory.toml", directory, "vigie", "directory", "check")
        node = site(inventory, members, members[0]) | {"key_file": "1.key", "data_dir": "data"}
        check_file(folder / "site.toml", node, "vigied", "--check")
