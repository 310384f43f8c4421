"""Reads the inventory. Values that end up in Vigie's own settings are judged by settings.check()."""
import dataclasses
import ipaddress
import os
import re
import tomllib
import typing
from pathlib import Path

from .system import Failure

URL = r"https?://([^\s/@]+@)?([\w.-]+|\[[0-9a-fA-F:]+\])(:\d{1,5})?([/?]\S*)?"
MAIL = r"[^\s@:/]+@[\w.-]+"

Record = typing.TypeVar("Record")


@dataclasses.dataclass
class Centre:
    name: str
    code: str
    address: str
    posts: int = 4
    role: str = "voter"

    def endpoint(self, port: int) -> str:
        return f"[{self.address}]:{port}" if ":" in self.address else f"{self.address}:{port}"


@dataclasses.dataclass
class Alerts:
    oncall: str = ""
    duty_head: str = ""
    tickets: str = ""
    clinical_tickets: str = ""
    watchdog: str = ""
    smtp: str = ""
    smtp_from: str = ""
    smtp_user: str = ""


@dataclasses.dataclass
class Inventory:
    federation: str
    administrator: str
    centre: list[Centre]
    alerts: Alerts = dataclasses.field(default_factory=Alerts)
    profile: str = "wan"
    keep_closed: int = 0


def read_value(kind: typing.Any, value: object, place: str) -> object:
    if dataclasses.is_dataclass(kind):
        return read_record(kind, value, place + ".")
    if typing.get_origin(kind) is list and isinstance(value, list) and 1 <= len(value) <= 64:
        return [read_value(typing.get_args(kind)[0], item, f"{place}[{number}]")
                for number, item in enumerate(value, 1)]
    if type(value) is not kind or not str(value).isprintable():
        expected = {str: "one line of text in quotes", int: "a whole number"}.get(kind, "1 to 64 tables")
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


def check_alerts(alerts: Alerts) -> None:
    destination = (f"{URL}|{MAIL}", "a webhook's URL or a mail address")
    forms = {"watchdog": (r"(?=.*\{centre\})" + URL, "a URL with {centre} in its path"),
             "smtp": (r"[\w.-]+:\d{1,5}", "HOST:PORT"), "smtp_from": (MAIL, "a mail address"),
             "smtp_user": (r"\S+", "a user name")}
    for key, value in dataclasses.asdict(alerts).items():
        pattern, expected = forms.get(key, destination)
        if value and not re.fullmatch(pattern, value):
            raise Failure(f'alerts.{key}: got "{value}"; allowed: {expected}')
        if re.fullmatch(MAIL, value) and not (alerts.smtp and alerts.smtp_from):
            raise Failure(f"alerts.{key}: a mail address needs alerts.smtp and alerts.smtp_from")


def load(path: Path) -> Inventory:
    try:
        inventory = read_record(Inventory, tomllib.loads(path.read_text("utf-8-sig")), "")
    except OSError as error:
        raise Failure(error.strerror, os.EX_NOINPUT) from error
    except UnicodeDecodeError as error:
        raise Failure("it is not UTF-8 text: save it with that encoding") from error
    except tomllib.TOMLDecodeError as error:
        raise Failure(f"invalid TOML: {error}") from error
    normalise_addresses(inventory.centre)
    check_alerts(inventory.alerts)
    return inventory
