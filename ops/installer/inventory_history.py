"""Detects an outdated inventory. Every machine and workstation records the last one that it applied.

The record has that inventory's text, and for each setting the checksums of its values so far, oldest first.
"""
import dataclasses
import json
import time
from pathlib import Path

from .inventory import Inventory
from .system import Failure, Table, checksum, read, write

FILE = "settings/inventory.json"


def load(folder: Path) -> Table:
    try:
        return dict(json.loads(read(folder / FILE) or '{"revision": 0, "text": "", "values": {}}'))
    except ValueError as error:
        raise Failure(f"{folder / FILE} is damaged: delete it") from error


def store(folder: Path, record: Table) -> None:
    (folder / FILE).parent.mkdir(exist_ok=True)
    (folder / FILE).parent.chmod(0o700)
    write(folder / FILE, json.dumps(record, sort_keys=True))


def changes(record: Table, inventory: Inventory, backup_key: str) -> dict[str, str]:
    """The new checksum of each setting that differs. A secret file counts by its content."""
    values: Table = dataclasses.asdict(inventory) | {"backup.pub": backup_key}
    values |= {f"alerts.{key}": value for key, value in values.pop("alerts").items()}
    values |= {f"centre {one['name']}": one for one in values.pop("centre")}
    checksums = {key: checksum(values.get(key)) for key in sorted({*values, *record["values"]})}
    return {key: value for key, value in checksums.items() if record["values"].get(key, [""])[-1] != value}


def overwritten(newest: Table, own: Table, changed: dict[str, str]) -> list[str]:
    """The changes that return to a former value, or replace one that this workstation has never applied."""
    return [key for key, history in newest["values"].items() if key in changed
            and (changed[key] in history or own["values"].get(key, [""])[-1] != history[-1])]


def extended(record: Table, changed: dict[str, str], text: str) -> Table:
    values = record["values"] | {key: [*record["values"].get(key, []), one] for key, one in changed.items()}
    revision = max(record["revision"] + 1, int(time.time()))
    return {"revision": revision, "text": text, "values": values} if changed else record
