"""A progress bar for ops/check.d/built, from ninja's output.

On a terminal the bar is redrawn in place; elsewhere a line is printed for each fifth of the work.
"""
import re
import sys
from collections.abc import Iterable
from typing import TextIO

STEP = re.compile(r"\[(\d+) of (\d+), ([\d.]+) s\]")  # NINJA_STATUS of ops/check.d/built
WIDTH = 30


class Bar:
    def __init__(self, title: str, out: TextIO):
        self.title, self.out = title, out
        self.fifths = -1
        self.is_drawn = False

    def show(self, line: str) -> None:
        step = STEP.match(line)
        if not step:
            return
        done, total = int(step[1]), max(int(step[2]), 1)
        bar = ("#" * (WIDTH * done // total)).ljust(WIDTH, ".")
        text = f"{self.title} [{bar}] {done} of {total}, {float(step[3]):.0f} s"
        if self.out.isatty():
            print(f"\r{text}\x1b[K", end="", file=self.out, flush=True)
            self.is_drawn = True
        elif 5 * done // total != self.fifths:
            self.fifths = 5 * done // total
            print(text, file=self.out, flush=True)

    def end(self) -> None:
        if self.is_drawn:
            print(file=self.out, flush=True)
        self.is_drawn = False


def follow(lines: Iterable[str], title: str, out: TextIO) -> None:
    bar = Bar(title, out)
    for line in lines:
        bar.show(line)
    bar.end()


if __name__ == "__main__":
    try:
        follow((line.decode(errors="replace") for line in sys.stdin.buffer), sys.argv[1], sys.stderr)
    except KeyboardInterrupt:
        sys.exit(130)
