"""Somebody at a desk: a `vigie VERB` that is typed at, or works by itself."""
import json
import os
import subprocess
import threading
from typing import Any

from . import Federation, Trouble, kill, wait_until


class Desk:
    """`said` grows by what it prints. @param log Where that goes, too, with its complaints."""

    def __init__(self, nodes: Federation, *words: str, name: str = "", log: str = ""):
        self.name, self.log = name or words[0], log
        self.said: list[dict[str, Any]] = []
        self.copy = open(log or os.devnull, "a", buffering=1, encoding="utf-8")
        self.process = subprocess.Popen(
            [nodes.program("vigie"), "-C", nodes.path("client.toml"), "--json", *words],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=self.copy if log else None,
            encoding="utf-8", start_new_session=True, env=os.environ | nodes.variables)
        self.thread = threading.Thread(target=self.listen, daemon=True)
        self.thread.start()

    def listen(self) -> None:
        assert self.process.stdout
        with self.copy, self.process.stdout:
            for line in self.process.stdout:
                self.copy.write(line)
                self.heard(json.loads(line))

    def heard(self, row: dict[str, Any]) -> None:
        self.said.append(row)

    def type(self, line: str) -> None:
        assert self.process.stdin
        self.process.stdin.write(line + "\n")
        self.process.stdin.flush()

    def seen(self, op: str, **wanted: Any) -> dict[str, Any] | None:
        """The first row of this kind."""
        return next((row for row in list(self.said)
                     if row["op"] == op and all(row.get(k) == v for k, v in wanted.items())), None)

    def hears(self, op: str, seconds: float = 30, **wanted: Any) -> dict[str, Any]:
        def happened() -> dict[str, Any] | None:
            is_over = self.process.poll() is not None and not self.thread.is_alive()
            found = self.seen(op, **wanted)
            if is_over and not found:
                raise Trouble(f"{self.name} ended ({self.process.returncode}) before `{op}`", self.log)
            return found
        more = "".join(f" {key}={value}" for key, value in wanted.items())
        return wait_until(f"{self.name} to say `{op}`{more}", happened, seconds, self.log, 0.01)

    def end(self, seconds: float = 20) -> None:
        """Leaves as somebody does who types no more."""
        assert self.process.stdin
        self.process.stdin.close()
        try:
            self.process.wait(seconds)
        except subprocess.TimeoutExpired:
            kill(self.process)
        self.thread.join(2)
