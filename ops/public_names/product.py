"""All public names of this source tree and its build."""
import re
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from . import json_keys, libraries, programs
from .releases import ROOT

#: The folders that declare each program's metrics, and its routes outside the board's API.
SERVERS = {"vigied": ("nodes/site", "ops/telemetry", "ops/exporter"),
           "vigie-board": ("nodes/board",),
           "vigie-pacs": ("nodes/pacs", "ops/exporter")}


def monitoring() -> Iterator[str]:
    """From the sources, because a running program shows some metrics only during a fault."""
    for program, folders in SERVERS.items():
        code = "".join(path.read_text("utf-8") for name in folders for path in (ROOT / name).rglob("*.?pp"))
        code = re.sub(r"(?m)^\s*//.*", "", code)
        for name in re.findall(r'"((?:vigie|process)_\w+)",', code):
            yield f"metric {program} {name}"
        for path in re.findall(r'"(/(?:metrics|healthz|readyz)[\w/]*)"', code):
            yield f"endpoint {program} {path}"
    rules = (ROOT / "ops/alerts/rules.yml").read_text("utf-8")
    for name in re.findall(r"(?m)^[ {-]*alert: (\w+)", rules):
        yield f"alert {name}"


def current_names(build: Path) -> set[str]:
    parts = (libraries.sdk(build), programs.commands(build), programs.settings(build), programs.inventory(),
             libraries.python(), json_keys.api(build), json_keys.replies(), json_keys.printed(), monitoring())
    with ThreadPoolExecutor(2) as pool:  # the first three wait for other processes
        return {name for names in pool.map(lambda part: list(part), parts) for name in names}
