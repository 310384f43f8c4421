"""A progress bar for a build: reads the build's output and shows how far it is.

    ops/check.d/built quick vigied 2>&1 | python3 ops/story/progress.py TITLE

On a terminal the bar is redrawn in place; elsewhere a line is printed for each fifth of the work.
Compiler messages are printed only if the build fails.
"""
import re
import sys
from collections.abc import Iterable
from typing import TextIO

STEP = re.compile(r"\[(\d+) of (\d+), ([\d.]+) s\]")  # NINJA_STATUS of ops/check.d/built
FAILURE = re.compile(r"FAILED:|ninja: (error|build stopped)|CMake Error")
WIDTH = 30
MESSAGES_SHOWN = 60


class Bar:
    def __init__(self, title: str, out: TextIO):
        self.title, self.out = title, out
        self.fifths = -1
        self.is_drawn = False

    def show(self, line: str) -> bool:
        """@return Whether `line` reports a build step."""
        step = STEP.match(line)
        if not step:
            return False
        done, total = int(step[1]), max(int(step[2]), 1)
        bar = ("#" * (WIDTH * done // total)).ljust(WIDTH, ".")
        text = f"{self.title} [{bar}] {done} of {total}, {float(step[3]):.0f} s"
        if self.out.isatty():
            print(f"\r{text}\x1b[K", end="", file=self.out, flush=True)
            self.is_drawn = True
        elif 5 * done // total != self.fifths:
            self.fifths = 5 * done // total
            print(text, file=self.out, flush=True)
        return True

    def end(self) -> None:
        if self.is_drawn:
            print(file=self.out, flush=True)
        self.is_drawn = False


def follow(lines: Iterable[str], title: str, out: TextIO) -> None:
    bar = Bar(title, out)
    messages: list[str] = []
    for line in lines:
        if line.startswith("Another build"):
            print(line, end="", file=out, flush=True)
        elif not bar.show(line):
            messages.append(line)
    bar.end()
    first = next((i for i, line in enumerate(messages) if FAILURE.match(line)), None)
    if first is not None:
        out.writelines(messages[first:first + MESSAGES_SHOWN])


if __name__ == "__main__":
    try:
        follow((line.decode(errors="replace") for line in sys.stdin.buffer), sys.argv[1], sys.stderr)
    except KeyboardInterrupt:
        sys.exit(130)
