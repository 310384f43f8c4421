"""Probes and examples of both libraries for the people of the pytest kit."""
import contextlib
import datetime
import sys
from pathlib import Path
from typing import Any

from federation.relay import Relay
from support.programs import ROOT
from support.staff import BONE_READER, CHEST_READER, NEURO_READER

from .rig import Program, toml_table

SENIOR, COLLEAGUE, RESIDENT = NEURO_READER, CHEST_READER, BONE_READER
NAMES = {SENIOR: "lecteur neuro Lyon", COLLEAGUE: "lecteur thorax Lyon", RESIDENT: "lecteur os Lyon"}
PROGRAMS = {"probe": ("vigie-reader-probe", "tests/support/reading/probe.py"),
            "example": ("vigie-example-reader", "ops/packaging/example/reader.py")}


def last_day(person: int) -> str:
    """Only the colleague's credentials are about to expire."""
    return str(datetime.date.today() + datetime.timedelta(5 if person == COLLEAGUE else 60))


class Workstations(contextlib.ExitStack):
    """Each reaches Lyon through its language's relay."""

    def __init__(self, nodes: Any, board_port: int):
        super().__init__()
        self.nodes, self.programs, self.tokens = nodes, [], {}
        self.relays = {"cpp": Relay(nodes.port("lyon", "client_listen")), "python": Relay(board_port)}
        for relay in self.relays.values():
            self.callback(relay.close)

    def start(self, language: str, person: int, kind: str = "probe") -> Program:
        environment = {"XDG_STATE_HOME": self.nodes.path("state")}
        if language == "cpp":
            command = [self.nodes.program(PROGRAMS[kind][0]), self.client_file(person)]
        else:
            command = [sys.executable, "-B", str(ROOT / PROGRAMS[kind][1])]
            environment.update(PYTHONPATH=str(ROOT / "nodes/client/python"), VIGIE_TOKEN=self.token(person),
                               VIGIE_BOARDS=f"http://127.0.0.1:{self.relays[language].port}")
        program = Program(command, environment, Path(self.nodes.path(f"output-{len(self.programs)}")))
        self.programs.append(program)
        self.callback(program.kill)
        return program

    def files(self, suffix: str) -> list[Path]:
        return list(Path(self.nodes.path("state")).glob("vigie/*/*." + suffix))

    def token(self, person: int) -> str:
        if person not in self.tokens:
            self.tokens[person] = self.nodes.ask("token", "create", str(person), "--role", "reader",
                                                 "--until", last_day(person), patience=50)["token"]
        return self.tokens[person]

    def client_file(self, person: int) -> str:
        client, path = self.nodes.toml("client.toml"), Path(self.nodes.path(f"reader-{person}.toml"))
        centre = client["centre"][0] | {"address": f"127.0.0.1:{self.relays['cpp'].port}"}
        path.write_text(f'federation = "{client["federation"]}"\nkey_file = "reader-{person}.key"\n'
                        f'role = "reader"\nperson = {person}\nsite = "lyon"\n'
                        + toml_table("centre", **centre), "utf-8")
        return str(path)


def add_readers(nodes: Any) -> None:
    """Before the nodes start."""
    nodes.edit("directory.toml",
               (rf"(?s)(\nid = {RESIDENT}\n.*?privilege = \[\{{ )", r'\1status = "supervised", '))
    with open(nodes.path("directory.toml"), "a", encoding="utf-8") as directory:
        for person, name in NAMES.items():
            nodes.vigie("key", "new", nodes.path(f"reader-{person}.key"), config=None)
            key = nodes.toml(f"reader-{person}.key")["public"]
            directory.write(toml_table("key", id=5000 + person, key=key, person=name)
                            + f"until = {last_day(person)}\n")
