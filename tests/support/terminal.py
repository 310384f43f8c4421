"""A console of `vigie` on a pseudo-terminal, where a test types and reads as a person would."""
import contextlib
import os
import pty
import re
import subprocess
import termios
import threading
from collections.abc import Callable

from federation import wait_until
from support.nodes import Nodes

PERSON = "105-lecteur-abdomen-bordeaux"


class Screen:
    """`vigie WORDS` in a terminal of its own, with somebody typing."""

    def __init__(self, nodes: Nodes, *words: str, person: str = "") -> None:
        self.keyboard, self.terminal = pty.openpty()
        self.modes = termios.tcgetattr(self.terminal)
        self.shown = ""
        self.process = subprocess.Popen(
            [nodes.program("vigie"), "-C", nodes.path("people", (person or PERSON) + ".toml"), *words],
            stdin=self.terminal, stdout=self.terminal,
            start_new_session=True,
            env={**os.environ, "TERM": "xterm", "XDG_STATE_HOME": nodes.path("state")})
        threading.Thread(target=self.read_output, daemon=True).start()

    def read_output(self) -> None:
        """What is printed, without what steers the terminal."""
        seen = b""
        with contextlib.suppress(OSError):
            while more := os.read(self.keyboard, 65536):
                seen += more
                text = seen.decode(errors="replace")
                self.shown = re.sub(r"\x1b(\[[0-9;?]*[A-Za-z]|[()][A-Z0-9]|[=>])", "", text).replace("\r", "")

    def hang_up(self, last: str) -> None:
        """The terminal goes away once `last` is typed; its echo is the last that read_output() waits for."""
        gone, self.keyboard = self.keyboard, os.open(os.devnull, os.O_RDWR)
        os.write(gone, last.encode())
        os.close(gone)
        self.process.wait(20)

    def type(self, keys: str) -> None:
        left = keys.encode()
        while left:
            left = left[os.write(self.keyboard, left):]

    def write_line(self, line: str) -> None:
        """Of a text. Keys that come before the desk has taken its end would be a paste."""
        before = len(self.shown)
        self.type(line + "\r")
        self.sees("termine | ", self.sees(line, before))

    def paste(self, text: str) -> None:
        threading.Thread(target=self.type, args=(f"\x1b[200~{text}\x1b[201~",), daemon=True).start()

    def sees(self, part: str, after: int = 0) -> int:
        """@return where it ends"""
        try:
            wait_until(part, lambda: part in self.shown[after:])
        except RuntimeError as error:
            raise AssertionError(f"{error} in {self.shown[after:][-800:]}") from error
        return self.shown.index(part, after) + len(part)

    def end(self) -> None:
        self.process.kill()
        self.process.wait(20)
        os.close(self.terminal)
        os.close(self.keyboard)


def printed_on_terminal(nodes: Nodes, person: int, *words: str) -> str:
    """The standard output of a command that ends by itself, on 80 columns."""
    screen, terminal = pty.openpty()
    termios.tcsetwinsize(terminal, (24, 80))
    seen = b""
    with subprocess.Popen([nodes.program("vigie"), "-C", nodes.person(person), *words], stdout=terminal):
        os.close(terminal)
        with contextlib.suppress(OSError):
            while more := os.read(screen, 65536):
                seen += more
    os.close(screen)
    return seen.decode().replace("\r", "")


OpenConsole = Callable[[int, str], Screen]  # the fixture `console`: a person and a subcommand


def enter(screen: Screen, line: str, awaited: str) -> None:
    start = len(screen.shown)
    screen.type(line + "\r")
    screen.sees(awaited, start)


def read(reader: Screen, exam: str) -> Screen:
    reader.sees(f"examen proposé : {exam}")
    enter(reader, "accepter", f"lecture de {exam}")
    return reader
