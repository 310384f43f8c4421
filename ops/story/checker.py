"""The independent checker (ops/verify) at the end of the story. Where it is not built yet, it is built
while the story plays, and so are the boards: nobody waits for them before there is something to see."""
import contextlib
import json
import os
import signal
import subprocess
from pathlib import Path
from typing import Any

from federation import Trouble, launch
from progress import Bar
from report import Teller

OPS = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
#: The board comes first, because the story prints a link to it. $0 is ops/check.d/built, $@ the rest.
BOARD_BUILT = "The board is built."
BOARD_FIRST = f'"$0" --verbose quick vigie-board && echo "{BOARD_BUILT}" && exec "$0" --verbose quick "$@"'


class Checker:
    def __init__(self, bin_dir: str, teller: Teller):
        self.bin, self.teller = bin_dir, teller
        self.build: subprocess.Popen[bytes] | None = None
        self.log = ""

    def begin(self, log: str, has_boards: bool, has_gateway: bool) -> None:
        """Builds it, on what the story leaves of the processors. What the compiler says is in `log`."""
        built = os.path.join(OPS, "check.d", "built")
        builder = ["sh", "-c", BOARD_FIRST, built] if has_boards else [built, "--verbose", "quick"]
        command = ["nice", "-n", "19", *builder, "verify", *(["vigie-pacs"] if has_gateway else [])]
        with open(log, "wb") as file:
            self.build = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=file, stderr=file,
                                          process_group=0)
        self.log = log

    def build_data_program(self, log: str) -> None:
        """Starts to build vigie-data, which the story does not need. The build outlives the story."""
        launch(["nice", "-n", "19", os.path.join(OPS, "check.d", "built"), "quick", "vigie-data"], log,
               survives=True)

    def has_board(self) -> bool:
        """Whether vigie-board is there, and not about to be replaced."""
        if not self.build:
            return os.path.exists(os.path.join(self.bin, "vigie-board"))
        return BOARD_BUILT in self.output()

    def wait(self) -> None:
        """@raise Trouble it does not build."""
        if not self.build:
            return
        bar = Bar("Building the checker", self.teller.out)
        while self.build.poll() is None:
            bar.show(["", *self.output().split("\n")][-2])  # the last whole line
            with contextlib.suppress(subprocess.TimeoutExpired):
                self.build.wait(1)
        bar.end()
        if self.build.returncode != 0:
            raise Trouble("the checker failed to build", self.log)

    def output(self) -> str:
        return Path(self.log).read_text("utf-8", "replace")

    def stop(self) -> None:
        """Ends a build that nobody waits for any more."""
        if self.build and self.build.poll() is None:
            os.killpg(self.build.pid, signal.SIGTERM)
            self.build.wait()

    def verdict(self, folder: str) -> tuple[dict[str, Any], str]:
        """What it says of the evidence in `folder`, and what is wrong if that cannot be read."""
        environment = {**os.environ, "VIGIE_BIN": self.bin}
        verdict: dict[str, Any] = {}
        for word in ("--seal", "--json"):
            command = [os.path.join(OPS, "verify"), word, folder]
            printed = ""
            try:
                done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                                      stdin=subprocess.DEVNULL, env=environment, timeout=900, check=False)
                printed = done.stderr.decode(errors="replace").strip()
                verdict = json.loads(done.stdout) if word == "--json" else {}
            except (OSError, ValueError, subprocess.TimeoutExpired) as error:
                return {"ok": False}, f"`{' '.join(command)}` gave no valid result: {error} {printed}"
        return verdict, ""
