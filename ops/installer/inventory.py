"""Reads the inventory. Values that end up in Vigie's own settings are judged by settings.check()."""
import dataclasses
import ipaddress
import os
import re
import tomllib
import typing
from pathlib import Path

from .destinations import Alerts, read_alerts
from .system import Failure, Table

BOARD_PORT = 7403

Record = typing.TypeVar("Record")


@dataclasses.dataclass
class Centre:
    name: str
    code: str
    address: str
    posts: int = 4
    role: str = "voter"
    board_url: str = ""

    def endpoint(self, port: int) -> str:
        return f"[{self.address}]:{port}" if ":" in self.address else f"{self.address}:{port}"


@dataclasses.dataclass
class Inventory:
    federation: str
    administrator: str
    centre: list[Centre]
    alerts: Alerts = dataclasses.field(default_factory=Alerts)
    profile: str = "wan"
    keep_closed: int = 0
    pacs: list[Table] = dataclasses.field(default_factory=list)
    gateways: list[str] = dataclasses.field(default_factory=list)

    def gateway_centres(self) -> list[Centre]:
        names = self.gateways or [centre.name for centre in self.centre if centre.posts][:2]
        return [centre for centre in self.centre if self.pacs and centre.name in names]


def read_value(kind: typing.Any, value: object, place: str) -> object:
    if dataclasses.is_dataclass(kind):
        return read_record(kind, value, place + ".")
    if typing.get_origin(kind) is list and isinstance(value, list) and 1 <= len(value) <= 64:
        return [read_value(typing.get_args(kind)[0], item, f"{place}[{number}]")
                for number, item in enumerate(value, 1)]
    if kind == Table and isinstance(value, dict):
        return value
    if type(value) is not kind or not str(value).isprintable():
        expected = {str: "one line of text in quotes", int: "a whole number",
                    list[str]: "a list of 1 to 64 names"}.get(kind, "1 to 64 tables")
        raise Failure(f"{place}: got {value!r}; allowed: {expected}")
    return value


def read_record(kind: type[Record], table: object, place: str) -> Record:
    if not isinstance(table, dict):
        raise Failure(f"{place[:-1]}: got {table!r}; allowed: a table")
    fields = {field.name: field for field in dataclasses.fields(kind)}
    for key in table:
        if key not in fields:
            raise Failure(f"{place}{key}: unknown key; allowed: one of {', '.join(fields)}")
    for key, field in fields.items():
        if key not in table and field.default is field.default_factory:  # both are MISSING
            raise Failure(f"{place}{key} is missing")
    return kind(**{key: read_value(fields[key].type, value, place + key) for key, value in table.items()})


def normalise_addresses(centres: list[Centre]) -> None:
    for index, centre in enumerate(centres):
        got = f'centre[{index + 1}].address: got "{centre.address}"'
        try:
            address = ipaddress.ip_address(centre.address.removeprefix("[").removesuffix("]"))
        except ValueError as error:
            raise Failure(f"{got}; allowed: an IPv4 or IPv6 address without a port") from error
        if address.is_unspecified or address.is_multicast or (address.is_loopback and len(centres) > 1):
            raise Failure(f"{got}; allowed: an address at which the other centres reach it")
        centre.address = str(address)
        if any(other.address == centre.address for other in centres[:index]):
            raise Failure(f"{got} again; allowed: a machine for each centre")


def normalise_board_urls(centres: list[Centre]) -> None:
    """Spells each as a browser spells an origin."""
    for index, centre in enumerate(centres):
        got = f'centre[{index + 1}].board_url: got "{centre.board_url}"'
        url = centre.board_url.lower().removesuffix("/") or f"https://{centre.endpoint(BOARD_PORT)}"
        parts = re.fullmatch(r"https://(?:[a-z0-9.-]+|\[[0-9a-f:]+\])(?::([1-9][0-9]*))?", url)
        if not parts or int(parts[1] or 0) > 65535:
            raise Failure(f"{got}; allowed: https://HOST or https://HOST:PORT")
        centre.board_url = url.removesuffix(":443")
        if any(other.board_url == centre.board_url for other in centres[:index]):
            raise Failure(f"{got} again; allowed: an address for each board")


def load(path: Path) -> Inventory:
    try:
        table = tomllib.loads(path.read_text("utf-8-sig"))
    except OSError as error:
        raise Failure(error.strerror, os.EX_NOINPUT) from error
    except UnicodeDecodeError as error:
        raise Failure("it is not UTF-8 text: save it with that encoding") from error
    except tomllib.TOMLDecodeError as error:
        raise Failure(f"invalid TOML: {error}") from error
    alerts = read_alerts(table.pop("alerts", {}), path.parent)
    inventory = dataclasses.replace(read_record(Inventory, table, ""), alerts=alerts)
    normalise_addresses(inventory.centre)
    normalise_board_urls(inventory.centre)
    if unknown := set(inventory.gateways) - {centre.name for centre in inventory.centre}:
        raise Failure(f'gateways: got "{min(unknown)}"; allowed: names of centres')
    return inventory
