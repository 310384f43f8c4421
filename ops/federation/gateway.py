"""vigie-pacs for a running federation, set up without the installer (ops/docs/connect-a-pacs.md)."""
import json
import re
import socket
import subprocess
from pathlib import Path
from typing import Any

from . import Federation, fetch

PERSON, PERSON_ID = "pacs-gateway", 2900


def enable(federation: Federation, hospitals: list[str], viewer: str = "") -> None:
    """Adds the gateway and its key to the directory, and makes the hospitals' exams wait for the PACS."""
    text = federation.vigie("directory", "show")
    more = "images_from_pacs = true\n" + (f'viewer = "{viewer}"\n' if viewer else "")
    for hospital in hospitals:
        text = re.sub(rf'\[\[establishment\]\]\nid = \d+\nname = "{hospital}"\n', rf"\g<0>{more}", text)
    text += (f'\n[[person]]\nid = {PERSON_ID}\nname = "{PERSON}"\nroles = ["gateway"]\n'
             f'site = "{federation.sites[0]}"\n')
    Path(federation.path("with-pacs.toml")).write_text(text, "utf-8")
    federation.vigie("directory", "apply", federation.path("with-pacs.toml"))
    key = federation.ask("key", "new", federation.path("pacs.key"), config=None)["public"]
    federation.vigie("key", "confirm", PERSON, f'public = "{key}"')


def toml_lines(values: dict[str, Any]) -> str:
    return "".join(f"{key} = {json.dumps(value)}\n" for key, value in values.items())


class Gateway:
    """@param name Of its process, settings file and log. @param port Of its metrics.
    @param server The keys of [[pacs]]. @param hospitals Those of each [[pacs.hospital]]."""

    def __init__(self, federation: Federation, name: str, port: int, server: dict[str, Any],
                 hospitals: list[dict[str, Any]]):
        self.federation, self.name, self.port = federation, name, port
        self.settings, self.log = federation.path(name + ".toml"), federation.log_file(name)
        client = federation.toml("client.toml")
        tables = [("pacs", {"name": "pacs", **server}), *(("pacs.hospital", one) for one in hospitals),
                  *(("centre", one) for one in client["centre"])]
        Path(self.settings).write_text(
            toml_lines({"federation": client["federation"], "site": federation.sites[0],
                        "key_file": "pacs.key", "http_listen": f"127.0.0.1:{port}"})
            + "".join(f"\n[[{table}]]\n{toml_lines(values)}" for table, values in tables), "utf-8")

    def start(self) -> None:
        self.federation.run(self.name, [self.federation.program("vigie-pacs"), self.settings])

    def check(self, *words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([self.federation.program("vigie-pacs"), "--check", *words, self.settings],
                              capture_output=True, text=True, timeout=120, check=False)

    def metric(self, name: str, label: str = "") -> float:
        """The sum of the samples that have `label`; 0 while the gateway does not answer."""
        try:
            text = fetch(socket.create_connection(("127.0.0.1", self.port), 20), "/metrics")
        except OSError:
            return 0
        return sum(float(line.rpartition(" ")[2]) for line in text.splitlines()
                   if line.startswith(name + "{") and label in line)
