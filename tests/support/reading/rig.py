"""A federation that many scenarios share. Each has a modality and region that only its readers may read."""
import contextlib
import datetime
import itertools
import json
import os
import re
import shlex
import subprocess
import sys
import threading
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any

from federation import ASSISTANT, kill, wait_until
from federation.board import Board
from federation.cut import Cuttable
from federation.ports import free_base
from federation.relay import Relay
from hl7_sender import READY_SETTINGS, Sender
from hospitals.messages import segment
from support.programs import ROOT, bin_dir

TIMEOUT = int(os.environ.get("VIGIE_READER_TIMEOUT", "150"))  # seconds; only a hang reaches it
SPECIALITIES = list(itertools.product(("CT", "MR", "CR", "DX", "XA", "NM", "PT", "MG", "OT"),
                                      ("head", "neck", "chest", "abdomen_pelvis", "spine", "limb")))
LEARNER, DUTY_HEAD, QUESTION = "reunion", 401, "Chute de velo"
expect = unittest.TestCase()


def until(what: str, check: Callable[[], Any]) -> Any:
    return wait_until(what, check, TIMEOUT, every=0.5)


class Program:
    """An example or a probe, with its output so far."""

    def __init__(self, command: list[str], environment: dict[str, str], log: Path):
        self.log, self.position, self.exam = log, 0, ""
        with log.open("wb") as out:
            self.process = subprocess.Popen(["env", "--default-signal=INT", *command], stdin=subprocess.PIPE,
                                            stdout=out, stderr=out, bufsize=0, cwd=log.parent,
                                            env={**os.environ, **environment})

    def type(self, line: str) -> None:
        self.process.stdin.write(line.encode() + b"\n")

    def prints(self, pattern: str) -> re.Match[str]:
        def find() -> re.Match[str] | None:
            has_ended = self.process.poll() is not None
            found = re.compile(pattern, re.S).search(self.log.read_text("utf-8", "replace"), self.position)
            expect.assertTrue(found or not has_ended, f"the program ended before {pattern!r}")
            return found
        found = wait_until(repr(pattern), find, TIMEOUT, every=0.1)
        self.position = found.end()
        return found

    def shows(self, order: str, side: str = "left", word: str = "report") -> None:
        shown = self.prints(r"(N\d+X\d+) [^\n]*, side (\w+).*?Type `(\w+) ([\w-]+)`")
        expect.assertEqual(shown.groups()[:3], (order, side, word))
        self.exam = shown[4]

    def acknowledges(self, order: str, side: str) -> None:
        self.shows(order, side, "seen")
        self.type("seen " + self.exam)
        self.shows(order, side)

    def submits(self, text: str) -> None:
        """For the exam that was shown last."""
        self.type(f"report {self.exam}\n{text}\nend {self.exam}\nsign {self.exam}")

    def signs(self, text: str) -> None:
        self.submits(text)
        self.prints(r"Signed\.")

    def result(self) -> str:
        return self.prints(r"(?m)^\[([^\n]*)\]$")[1]

    def call(self, line: str) -> str:
        self.type(line)
        return self.result()

    def answers(self, line: str, result: str = "done") -> None:
        expect.assertEqual(self.call(line), result, line)

    def exits(self, code: int) -> None:
        expect.assertEqual(self.process.wait(TIMEOUT), code)

    def kill(self) -> None:
        kill(self.process)
        self.process.stdin.close()


class Guard(Cuttable):
    """The readers work at the first of `sites`. A LEARNER can be cut off; its board then has no other node.

    Add the readers, then call found()."""

    def __init__(self, folder: str, *sites: str, works_alone: bool = False):
        super().__init__(folder, bin_dir(), sorted(sites, key=lambda site: site == LEARNER))
        self.home, self.others = sites[0], sites[1:]
        self.users: list[User] = []
        self.specialities, self.one_at_a_time = iter(SPECIALITIES), threading.Lock()
        if LEARNER in sites:
            self.create("--profile", "wan", "--learner", LEARNER, seconds=2 * works_alone,
                        automatic=[LEARNER] * works_alone)
        else:
            self.make(free_base(len(sites)), "--profile", "wan")
        modalities = json.dumps(sorted({modality for modality, _ in SPECIALITIES}))
        self.edit("directory.toml", (r"(?m)^posts = \d+", "posts = 100"),
                  (r'(?m)^modalities = \["CR", "DX"\]', "modalities = " + modalities),
                  (r'\[\[agreement\]\]\nname = "(?!radiographies)(.+\n)*', ""))
        for site in sites:
            self.edit(self.settings(site), READY_SETTINGS[0])

    def add(self, table: str, **values: object) -> None:
        """To the directory."""
        with open(self.path("directory.toml"), "a", encoding="utf-8") as file:
            file.write(toml_table(table, **values))

    def add_speciality(self) -> tuple[str, str]:
        modality, region = next(self.specialities)
        code = {"code": modality + region, "modality": modality, "region": region}
        self.add("protocol", **code, name="Examen", skill="general", expected_minutes=5, injection=False)
        procedure = toml_table("feed.procedure", **code, pathway=modality + region)
        for site in self.sites:
            self.edit(self.settings(site), (r"\[feed\.identifiers\]\nch-gap", procedure + r"\n\g<0>"))
        return modality, region

    def found(self) -> None:
        subprocess.check_output([self.program("vigied"), "--check", self.settings(self.home)])
        self.listen()
        self.start()
        self.hospitals = {site: Sender(self, site) for site in self.sites}
        self.tokens = {user.person: self.token(user.person, "reader") for user in self.users}
        self.tokens[DUTY_HEAD] = self.token(DUTY_HEAD, "duty_head")
        self.tokens[ASSISTANT] = self.token(ASSISTANT, "assistant")
        self.board_ports = {site: self.start_board(site).port for site in (self.home, *self.others[:1])}
        self.observed = [*self.board_ports][-1]  # a centre that no scenario breaks
        self.api(DUTY_HEAD).do("take_duty")

    def token(self, person: int, role: str) -> dict[str, Any]:
        last_day = str(datetime.date.today() + datetime.timedelta(30))
        with self.one_at_a_time:
            return self.ask("token", "create", str(person), "--role", role, "--until", last_day, patience=50)

    def api(self, person: int) -> Board:
        board = Board(f"http://127.0.0.1:{self.board_ports[self.observed]}")
        board.opener.addheaders.append(("Authorization", "Bearer " + self.tokens[person]["token"]))
        return board

    def end(self) -> None:
        for user in self.users:
            user.cleanup.close()
        super().end()


def toml_table(table: str, **values: object) -> str:
    return f"\n[[{table}]]\n" + "".join(f"{key} = {json.dumps(value)}\n" for key, value in values.items())


class User:
    """A radiologist and their workstation, which reaches their own centre through `relay`."""

    def __init__(self, guard: Guard, language: str, speciality: tuple[str, str], status: str = "autonomous"):
        self.guard, self.language, self.speciality = guard, language, speciality
        self.person = 5000 + len(guard.users)
        self.folder = Path(guard.path(f"user-{self.person}"))
        self.exams: dict[str, str] = {}  # by order
        self.programs: list[Program] = []
        self.cleanup = contextlib.ExitStack()
        self.relay: Relay | None = None
        guard.users.append(self)
        self.folder.mkdir()
        guard.vigie("key", "new", str(self.folder / "own.key"), config=None)
        name, key = f"lecteur {self.person}", guard.toml(str(self.folder / "own.key"))["public"]
        guard.add("person", id=self.person, name=name, rpps=rpps(self.person), roles=["reader"],
                  site=guard.home, skills=["neuro", "chest", "body", "msk"])
        guard.add("person.privilege", modalities=speciality[:1], regions=speciality[1:], status=status)
        guard.add("key", id=self.person, key=key, person=name)

    def client_file(self, port: int, sites: tuple[str, ...]) -> str:
        client = self.guard.toml("client.toml")
        centres = {centre["site"]: centre for centre in client["centre"]}
        centres[self.guard.home]["address"] = f"127.0.0.1:{port}"
        path = self.folder / f"client-{len(self.programs)}.toml"
        path.write_text(f'federation = "{client["federation"]}"\nkey_file = "own.key"\nrole = "reader"\n'
                        f'person = {self.person}\nsite = "{self.guard.home}"\n'
                        + "".join(toml_table("centre", **centres[site]) for site in sites), "utf-8")
        return str(path)

    def launch(self, is_probe: bool = False, only_home: bool = False, arguments: tuple[str, ...] = (),
               **environment: str) -> Program:
        guard, is_cpp = self.guard, self.language == "cpp"
        sites = (guard.home, *(() if only_home else guard.others))
        if not self.relay:
            self.relay = Relay(guard.port(sites[0], "client_listen") if is_cpp
                               else guard.board_ports[sites[0]])
            self.cleanup.callback(self.relay.close)
        command = [] if is_probe else shlex.split(os.environ.get("VIGIE_READER_" + self.language.upper(), ""))
        if is_cpp:
            command = command or [guard.program("vigie-reader-probe" if is_probe else "vigie-example-reader")]
            return self.run([*command, self.client_file(self.relay.port, sites), *arguments], environment)
        if not command:
            script = "tests/support/reading/probe.py" if is_probe else "ops/packaging/example/reader.py"
            command = [sys.executable, "-B", str(ROOT / script)]
            environment["PYTHONPATH"] = str(ROOT / "nodes/client/python")
        command += arguments
        ports = [self.relay.port, *(guard.board_ports[site] for site in sites[1:2])]
        return self.run(command, {"VIGIE_BOARDS": ",".join(f"http://127.0.0.1:{port}" for port in ports),
                                  "VIGIE_TOKEN": guard.tokens[self.person]["token"], **environment})

    def run(self, command: list[str], environment: dict[str, str]) -> Program:
        program = Program(command, {"XDG_STATE_HOME": str(self.folder / "state"), **environment},
                          self.folder / f"output-{len(self.programs)}")
        self.programs.append(program)
        self.cleanup.callback(program.kill)
        return program

    def start(self, **options: Any) -> Program:
        """Logins take turns, so that a slow machine does not take a crowd of them for an outage."""
        with self.guard.one_at_a_time:
            program = self.launch(**options)
            self.becomes(mode="free", is_in_contact=True)
        return program

    def log_in_elsewhere(self) -> Program:
        home = self.guard.home
        file = self.client_file(self.guard.port(home, "client_listen"), (home,))
        return self.run([self.guard.program("vigie-example-reader"), file],
                        {"XDG_STATE_HOME": str(self.folder / "elsewhere")})

    def becomes(self, **state: object) -> None:
        until(str(state), lambda: state.items() <= self.guard.api(self.person).ask("reader").items())

    def saved_texts(self, suffix: str = "signed") -> list[Path]:
        return list(self.folder.glob("state/vigie/*/*." + suffix))

    def send(self, order: str, control: str, side: str, site: str = "") -> list[str]:
        request = {2: order, 4: "".join(self.speciality) + "^Examen^L", 5: "S", 24: self.speciality[0],
                   31: "^" + QUESTION, 46: side}
        return self.guard.hospitals[site or self.guard.observed].send(order, [
            segment("ORC", {1: control, 2: order, 5: "CM" * (control == "SC")}), segment("OBR", request)],
            TIMEOUT)

    def order(self, site: str = "") -> str:
        """A P1 of the left side, whose images are complete."""
        order = f"N{self.person}X{len(self.exams)}"
        self.exams[order] = self.send(order, "SC", "L", site)[0]
        return order

    def change_side(self, order: str) -> None:
        self.send(order, "XO", "R")

    def holding(self, **options: Any) -> tuple[Program, str]:
        """The example, while it waits for the text of an exam."""
        example, order = self.start(**options), self.order()
        example.shows(order)
        return example, order

    def reads_and_leaves(self, order: str, text: str, step: str = "sign") -> None:
        probe = self.launch(is_probe=True)
        expect.assertRegex(probe.call("next"), f"^offer ({order}|$)")  # a review has no order number
        probe.answers("accept")
        probe.call("details")
        probe.answers(f"{step} {text}")
        probe.answers("close", "stopping")
        self.becomes(mode="off")

    def offered(self, probe: Program) -> str:
        probe.type("next")
        order = self.order()
        expect.assertEqual(probe.result(), "offer " + order)
        return order

    def exam(self, order: str) -> dict[str, Any]:
        return self.guard.api(ASSISTANT).ask("exams/" + self.exams[order])

    def wait_for(self, order: str, state: str) -> None:
        until(f"{order} to be {state}", lambda: self.exam(order)["state"] == state)

    def count(self, order: str, event: str) -> int:
        return [row["event"] for row in self.exam(order)["timeline"]].count(event)

    def received(self, order: str, status: str) -> list[bytes]:
        """By the hospital. A repeated message has the same MSH-10."""
        files = {row["id"]: row["file"] for row in self.guard.reports(order) if row["status"] == status}
        return [Path(self.guard.path("reports", file)).read_bytes() for file in files.values()]

    def has_one_report(self, order: str, text: str, late: tuple[str, ...] | None = ()) -> None:
        """@param late The texts that the room has kept and not sent; None: any."""
        until(f"the final report of {order}", lambda: self.received(order, "F"))
        self.wait_for(order, "DELIVERED")
        reports = self.exam(order)["reports"]
        expect.assertEqual([row["text"] for row in reports if row["kind"] == "final"], [text])
        if late is not None:
            expect.assertEqual(tuple(row["text"] for row in reports if row["kind"] == "late"), late)
        expect.assertEqual([text.encode() in message for message in self.received(order, "F")], [True])

    def goes_on(self, example: Program, order: str, text: str, late: tuple[str, ...] | None = ()) -> None:
        """The end of a scenario: the reader signs a further exam, and each has exactly one final report."""
        further = self.order()
        example.shows(further)
        example.signs("Examen suivant.")
        self.has_one_report(further, "Examen suivant.")
        self.has_one_report(order, text, late)
        until("the answers to all texts", lambda: not self.saved_texts())
        expect.assertEqual(self.saved_texts("unsent"), [])


def rpps(person: int) -> str:
    """With its Luhn check digit."""
    digits = f"999{person:07}"
    return digits + str(-sum(sum(divmod(int(d) * (1 + i % 2), 10)) for i, d in enumerate(digits)) % 10)
