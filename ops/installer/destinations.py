"""Reads the inventory's [alerts], and turns each destination into an entry of an Alertmanager receiver."""
import dataclasses
import re
from pathlib import Path

from .system import Failure, Table

URL = r"https?://([^\s/@]+@)?([\w.-]+|\[[0-9a-fA-F:]+\])(:\d{1,5})?([/?]\S*)?"
MAIL = r"[^\s@:/]+@[\w.-]+"
#: These refuse the JSON of a generic webhook.
SERVICE_URL = r"https://(hooks\.slack\.com/services|(events|api)(\.eu)?\.(pagerduty|opsgenie)\.com/v2)/"
ROLES = ("oncall", "duty_head", "tickets", "clinical_tickets")
SETTINGS = {"watchdog": (r"(?=.*\{centre\})" + URL, "a URL with {centre} in its path"),
            "smtp": (r"[\w.-]+:\d{1,5}", "HOST:PORT"), "smtp_from": (MAIL, "a mail address"),
            "smtp_user": (r"\S+", "a user name"), "smtp_password_file": (".+", "a file name")}
#: By the inventory's key: Alertmanager's names for the service, its secret and its address.
SERVICES = {"pagerduty_key_file": ("pagerduty", "routing_key", "url"),
            "opsgenie_key_file": ("opsgenie", "api_key", "api_url"),
            "slack_url_file": ("slack", "api_url", "")}

TITLE = ("Vigie: {{ .GroupLabels.alertname }} {{ with .GroupLabels }}"
         "{{ or .site .establishment .centre .feed .pacs }}{{ end }} {{ .Status }}")
SUMMARY, LINK = "{{ (index .Alerts 0).Annotations.summary }}", "{{ (index .Alerts 0).Annotations.link }}"
TEXT = ("{{ range .Alerts }}{{ .Status }}: {{ .Annotations.summary }}\n{{ .Annotations.link }}\n"
        "{{ with .Annotations.second_link }}If that does not open: {{ . }}\n{{ end }}"
        "/usr/share/doc/vigie/{{ .Annotations.runbook }}\n{{ end }}")
IF_PAGE = '{{ if eq .CommonLabels.severity "page" }}%s{{ else }}%s{{ end }}'
#: The default texts link to Alertmanager, which a phone cannot reach.
FORMATS: dict[str, Table] = {
    "email": {"headers": {"Subject": TITLE}, "text": TEXT, "html": ""},
    "webhook": {"send_resolved": True},
    "pagerduty": {"description": SUMMARY, "client": "Vigie", "client_url": LINK,
                  "severity": IF_PAGE % ("critical", "warning")},
    "opsgenie": {"message": SUMMARY, "description": TEXT, "source": "Vigie",
                 "priority": IF_PAGE % ("P1", "P4")},
    "slack": {"send_resolved": True, "title": TITLE, "fallback": TITLE, "title_link": LINK,
              "text": TEXT.replace(".summary", '.summary | reReplaceAll "<" "&lt;"')}}


@dataclasses.dataclass
class Destination:
    kind: str
    address: Table = dataclasses.field(repr=False)


@dataclasses.dataclass
class Alerts:
    oncall: tuple[Destination, ...] = ()
    duty_head: tuple[Destination, ...] = ()
    tickets: tuple[Destination, ...] = ()
    clinical_tickets: tuple[Destination, ...] = ()
    watchdog: str = ""
    smtp: str = ""
    smtp_from: str = ""
    smtp_user: str = ""
    smtp_password: str = dataclasses.field(default="", repr=False)


def checked(value: object, place: str, pattern: str, expected: str) -> str:
    """The message omits the value, which may be a secret."""
    if not (isinstance(value, str) and value.isprintable() and re.fullmatch(pattern, value)):
        raise Failure(f"{place}: allowed: {expected}")
    return value


def read_secret(folder: Path, name: object, place: str) -> str:
    path = folder / checked(name, place, ".+", "a file name")
    try:
        if path.stat().st_mode & 0o007:
            raise Failure(f"{place}: other users can open this secret: run `chmod 600 {path}`")
        return checked(path.read_text("utf-8-sig").strip(), place, ".+", "a file with one line")
    except (OSError, UnicodeDecodeError) as error:
        reason = error.strerror if isinstance(error, OSError) else "it is not UTF-8 text"
        raise Failure(f"{place}: cannot read this file in {folder}: {reason}") from error


def read_destination(value: object, folder: Path, place: str) -> Destination:
    table = f"a table with one of {', '.join(SERVICES)}"
    if not isinstance(value, dict):
        text = checked(value, place, f"{URL}|{MAIL}", f"a webhook's URL, a mail address, or {table}")
        if re.match(SERVICE_URL, text):
            raise Failure(f"{place}: this service is not a generic webhook; allowed: {table}")
        return Destination("webhook", {"url": text}) if "://" in text else Destination("email", {"to": text})
    key = checked(" ".join(value.keys() - {"url"}), place, "|".join(SERVICES), table)
    kind, secret_key, url_key = SERVICES[key]
    form = (r"[\w-]+", "a file with only the key") if url_key else (URL, "a file with only the URL")
    secret = read_secret(folder, value[key], f"{place}.{key}")
    address = {secret_key: checked(secret, f"{place}.{key}", *form)}
    if "url" in value:
        address[url_key] = checked(url_key and value["url"], f"{place}.url", URL,
                                   "the URL of PagerDuty's or Opsgenie's API")
    return Destination(kind, address)


def read_alerts(table: object, folder: Path) -> Alerts:
    """Files with secrets are relative to `folder`."""
    if not isinstance(table, dict):
        raise Failure("alerts: allowed: a table")
    values: Table = {}
    for key, value in table.items():
        place = f"alerts.{key}"
        if key not in (*ROLES, *SETTINGS):
            raise Failure(f"{place}: unknown key; allowed: one of {', '.join((*ROLES, *SETTINGS))}")
        if key in ROLES and isinstance(value, list):
            values[key] = tuple(read_destination(item, folder, f"{place}[{number}]")
                                for number, item in enumerate(value, 1))
        elif value != "":
            values[key] = ((read_destination(value, folder, place),) if key in ROLES
                           else checked(value, place, *SETTINGS[key]))
    if name := values.pop("smtp_password_file", ""):
        if "smtp_user" not in values:
            raise Failure("alerts.smtp_password_file needs alerts.smtp_user")
        values["smtp_password"] = read_secret(folder, name, "alerts.smtp_password_file")
    for role in ROLES:
        if any(one.kind == "email" for one in values.get(role, ())) and {"smtp", "smtp_from"} - values.keys():
            raise Failure(f"alerts.{role}: a mail address needs alerts.smtp and alerts.smtp_from")
    return Alerts(**values)


def receiver(name: str, destinations: tuple[Destination, ...]) -> Table:
    entries: Table = {"name": name}
    for one in destinations:
        entries.setdefault(f"{one.kind}_configs", []).append(FORMATS[one.kind] | one.address)
    return entries


def destinations_of(config: Table) -> list[tuple[str, Destination]]:
    """Every entry of an alertmanager.yml, with its receiver's name."""
    return [(one["name"], Destination(key.removesuffix("_configs"), entry))
            for one in config.get("receivers", []) for key in one if key != "name"
            for entry in one[key] or []]
