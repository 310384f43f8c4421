"""A federation of real nodes on this machine: made by `vigie init`, started, asked, stopped. ops/story,
tests/chaos and tests/support add what is theirs."""
import functools
import json
import os
import re
import socket
import subprocess
import time
import tomllib
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar

from . import ports

if TYPE_CHECKING:
    from .board import BoardServer

Value = TypeVar("Value")
#: People of `vigie init`. The assistant may see every exam, unlike the administrator of client.toml.
ASSISTANT, AUDITOR = 404, 408
#: Polling asks for the same port hundreds of times. Callers must not change the result.
parse_once = functools.lru_cache(tomllib.loads)


class Trouble(RuntimeError):
    """It cannot go on; `log` is where to look."""

    def __init__(self, what: str, log: str = ""):
        super().__init__(what)
        self.log = log


def wait_until(what: str, check: Callable[[], Value | None], seconds: float = 20, log: str = "",
               every: float = 0.05) -> Value:
    """Waits until check() is true; its value. @raise Trouble says what was waited for."""
    end = time.monotonic() + seconds
    while not (value := check()):
        if time.monotonic() > end:
            raise Trouble(f"waited {seconds:.0f} s for {what}", log)
        time.sleep(every)
    return value


def launch(command: list[str], log: str, environment: dict[str, str] | None = None, *,
           survives: bool = False, own_session: bool = True) -> subprocess.Popen[bytes]:
    """A process beside us. @param survives It goes on when we end, however that happens."""
    with open(log, "ab") as out:
        return subprocess.Popen([*(() if survives else ("setpriv", "--pdeathsig", "KILL")), *command],
                                stdin=subprocess.DEVNULL, stdout=out, stderr=out,
                                start_new_session=own_session, env={**os.environ, **(environment or {})})


def kill(*processes: subprocess.Popen[Any]) -> None:
    for process in processes:
        process.kill()
    for process in processes:
        process.wait()


def stop(*processes: subprocess.Popen[Any], seconds: float = 20) -> list[int | None]:
    """SIGTERM to all at once. @return Their exit codes; None: it had to be killed."""
    for process in processes:
        process.terminate()
    end = time.monotonic() + seconds
    codes: list[int | None] = []
    for process in processes:
        try:
            codes.append(process.wait(max(0.0, end - time.monotonic())))
        except subprocess.TimeoutExpired:
            kill(process)
            codes.append(None)
    return codes


def fetch(web: socket.socket, path: str) -> str:
    """What a node answers by HTTP, with its head."""
    with web:
        web.sendall(f"GET {path} HTTP/1.0\r\n\r\n".encode())
        return b"".join(iter(lambda: web.recv(65536), b"")).decode(errors="replace")


class Federation:
    survives = False  # its processes, when we end

    def __init__(self, folder: str, bin_dir: str, sites: Iterable[str]):
        self.folder, self.bin, self.sites = os.path.abspath(folder), bin_dir, tuple(sites)
        self.running: dict[str, subprocess.Popen[bytes]] = {}  # by site, or what else it is
        self.variables: dict[str, str] = {}  # added to the environment of every program
        self.first_port = 0
        #: A node that never started has no journal. A test that damages one adds the code that it expects.
        self.accepted_replay_codes = {os.EX_OK, os.EX_NOINPUT}

    def make(self, base_port: int, *words: str) -> None:
        """@param words More of `vigie init`; without --site: our sites, on loopback."""
        self.first_port = base_port
        if "--site" not in words:
            words += tuple(word for site in self.sites for word in ("--site", site))
        self.vigie("init", self.folder, "--base-port", str(base_port), *words, config=None)

    # --- its files --------------------------------------------------------------------------------

    def path(self, *parts: str) -> str:
        return os.path.join(self.folder, *parts)

    def program(self, name: str) -> str:
        return os.path.join(self.bin, name)

    def settings(self, site: str) -> str:
        return self.path(site, "site.toml")

    def log_file(self, name: str) -> str:
        return self.path(name, "vigied.log") if name in self.sites else self.path(name + ".log")

    def log(self, name: str) -> str:
        """Empty before the first start."""
        file = Path(self.log_file(name))
        return file.read_text("utf-8", "replace") if file.is_file() else ""

    def toml(self, *parts: str) -> dict[str, Any]:
        with open(self.path(*parts), "rb") as file:
            return tomllib.load(file)

    def edit(self, file: str, *changes: tuple[str, str]) -> None:
        """Puts texts in the place of patterns. @raise Trouble One is not there."""
        path = self.path(file)
        text = Path(path).read_text("utf-8")
        for pattern, instead in changes:
            text, found = re.subn(pattern, instead, text)
            if not found:
                raise Trouble(f"nothing in {path} is like {pattern}", path)
        Path(path).write_text(text, "utf-8")

    def set_rules(self, **rules: str | int | None) -> None:
        """Changes [rules] in directory.toml. A rule that is None is removed."""
        path = Path(self.path("directory.toml"))
        text = path.read_text("utf-8")
        for name, value in rules.items():
            text = re.sub(rf"(?m)^{name} = .*\n", "", text)
            if value is not None:
                text = text.replace("[rules]\n", f"[rules]\n{name} = {json.dumps(value)}\n")
        path.write_text(text, "utf-8")

    def as_earlier_release(self) -> None:
        """Removes from the files of `vigie init` what releases below level 9 do not know."""
        self.set_rules(need_to_know=None, keep_closed=None, second_factor=None)
        self.edit("directory.toml", (r"(?m)^display_name = .*\n(address = .*\n)?", ""))
        names = [person["name"] for person in self.toml("directory.toml")["person"]
                 if {"auditor", "board"} & set(person["roles"])]
        for name in names:
            table = rf'(?m)^\[\[(person|key)\]\]\n(.+\n)*?(name|person) = "{name}".*\n(.+\n)*'
            self.edit("directory.toml", (table, ""))
        for site in self.sites:
            self.edit(os.path.join(site, "board.toml"), (r"(?m)^(key_file|other_boards) = .*\n", ""))

    def people(self) -> list[int]:
        """Those who have a client file."""
        return sorted(int(file.name.partition("-")[0]) for file in Path(self.path("people")).glob("*.toml"))

    def person(self, number: int | str) -> str:
        """That person's client file."""
        return str(next(Path(self.path("people")).glob(f"{number}-*.toml")))

    def port(self, site: str, key: str) -> int:
        """client_listen, peer_listen, http_listen; or the name of a feed."""
        settings = parse_once(Path(self.path(site, "site.toml")).read_text("utf-8"))
        feeds = {feed["name"]: feed["listen"] for feed in settings.get("feed", [])}
        return int({**feeds, **settings}[key].rpartition(":")[2])

    def only(self, site: str, client: str = "client.toml") -> str:
        """A client's file that knows this centre alone."""
        head, *centres = Path(self.path(client)).read_text("utf-8").split("[[centre]]")
        head = re.sub(r"(?m)^site = .*", f'site = "{site}"', head)
        keys = os.path.dirname(self.path(client))
        os.makedirs(self.path("at"), exist_ok=True)
        path = self.path("at", site + ".toml")
        Path(path).write_text(head.replace('key_file = "', f'key_file = "{keys}/') + "[[centre]]"
                              + next(c for c in centres if f'site = "{site}"' in c), "utf-8")
        return path

    # --- its nodes --------------------------------------------------------------------------------

    def run(self, name: str, command: list[str]) -> None:
        self.running[name] = launch(command, self.log_file(name), self.variables, survives=self.survives)

    def spawn(self, name: str, settings: str = "") -> None:
        """A node; nobody waits for it. @param settings Without: those of the site `name`."""
        self.run(name, [self.program("vigied"), settings or self.settings(name)])

    def start_board(self, site: str = "", people: Iterable[int | str] = (), options: Iterable[str] = (),
                    settings: str = "board.toml", wait: bool = True) -> "BoardServer":
        """Starts vigie-board as the process "board-SITE", or "NAME-SITE" for the settings NAME.toml.

        @param site By default the first.
        @param people They get a login link.
        @param wait Until the board listens."""
        from .board import BoardServer
        server = BoardServer(self, site or self.sites[0], settings, people, options)
        server.start(wait)
        return server

    def end(self) -> None:
        """Kills every process, and replays the journals."""
        kill(*self.running.values())
        ports.release(self.first_port)
        self.replay_journals()

    def replay_journals(self) -> None:
        """@raise Trouble A shared or local room's journal is damaged, or breaks an invariant or a digest."""
        folder = Path(self.folder)
        for data in [*folder.glob("*/data"), *folder.glob("*/data.local/room")]:
            ran = subprocess.run([self.program("vigie"), "journal", "replay", data], capture_output=True,
                                 text=True, check=False, timeout=1800)
            if ran.returncode not in self.accepted_replay_codes:
                raise Trouble(f"the replay of {data} exited with {ran.returncode}: {ran.stdout}{ran.stderr}")

    def http(self, site: str, path: str) -> str:
        return fetch(socket.create_connection(("127.0.0.1", self.port(site, "http_listen")), 5), path)

    def metric(self, site: str, name: str) -> float:
        """The sum of a metric's samples whose name and labels begin with `name`."""
        return sum(float(line.rsplit(" ", 1)[1]) for line in self.http(site, "/metrics").splitlines()
                   if line.startswith(name))

    def is_ready(self, site: str) -> bool:
        try:
            return " 200 " in self.http(site, "/readyz").partition("\n")[0]
        except OSError:
            return False

    def vigie(self, *words: str, config: str | None = "client.toml", code: int | None = 0,
              patience: int = 10) -> str:
        """What the program says. @param config Its file, None: no need of one. @param code None: any."""
        place = ["-C", self.path(config), "--patience", str(patience)] if config else []
        try:
            ran = subprocess.run([self.program("vigie"), *place, *words], capture_output=True,
                                 stdin=subprocess.DEVNULL, text=True, timeout=patience + 50, check=False,
                                 env=os.environ | self.variables)
        except subprocess.TimeoutExpired as late:
            raise Trouble(str(late)) from None
        if code not in (None, ran.returncode):
            raise Trouble(f"`{' '.join(ran.args)}` ended with {ran.returncode}: "
                          f"{(ran.stderr or ran.stdout).strip()}")
        return ran.stdout

    def ask(self, *words: str, **more: Any) -> Any:
        """A question's answer. @param more As of vigie()."""
        return json.loads(self.vigie(*words, "--json", **more))

    def rows(self, *words: str, **more: Any) -> list[dict[str, Any]]:
        """What a deed says, a line for each thing."""
        return [json.loads(line) for line in self.vigie(*words, "--json", **more).splitlines()]
