"""What the story says: a line for each thing that happens, tables, the one JSON object at the end."""
import contextlib
import json
import sys
import threading
import time
import unicodedata
from collections import Counter
from datetime import datetime


class Teller:
    """Prints on standard output, or on standard error when the former is for the JSON object. Details
    are printed only if `is_verbose`; the transcript has everything."""

    def __init__(self, as_json: bool, is_verbose: bool = False):
        self.out = sys.stderr if as_json else sys.stdout
        self.as_json, self.is_verbose = as_json, is_verbose
        self.begun = time.monotonic()
        self.lock = threading.Lock()  # every client and hospital has a thread
        self.transcript = ""

    def line(self, where: str, text: str, is_detail: bool = False) -> None:
        self.raw(f"[{time.monotonic() - self.begun:5.1f} s] {where:<9} {text}", is_detail)

    def detail(self, where: str, text: str) -> None:
        self.line(where, text, True)

    def act(self, title: str, is_detail: bool = False) -> None:
        self.raw(f"\n--- {title} " + "-" * max(3, 92 - len(title)), is_detail)

    def raw(self, text: str, is_detail: bool = False) -> None:
        with self.lock:
            if self.transcript:
                with contextlib.suppress(OSError), open(self.transcript, "a", encoding="utf-8") as file:
                    file.write(text + "\n")
            if self.is_verbose or not is_detail:
                with contextlib.suppress(BrokenPipeError, ValueError):
                    self.out.write(text + "\n")
                    self.out.flush()

    def table(self, rows: list[list], is_detail: bool = False) -> None:
        """The first row is the header; numbers to the right."""
        cells = [["" if c is None else str(c) for c in row] for row in rows]
        widths = [max(width(row[i]) for row in cells) for i in range(len(cells[0]))]
        for row in cells:
            shown = []
            for text, wanted in zip(row, widths):
                gap = " " * (wanted - width(text))
                shown.append(gap + text if text.isdigit() else text + gap)
            self.raw("  " + "  ".join(shown).rstrip(), is_detail)

    def result(self, result: dict) -> None:
        if self.as_json:
            print(json.dumps(result, ensure_ascii=False), flush=True)


def width(text: str) -> int:
    return sum(not unicodedata.combining(c) for c in text)


def tally(rows: list[dict]) -> str:
    """How the orders ended; opinions are no orders."""
    states = Counter(row["state"].lower() for row in rows if not row["parent"])
    counts = ", ".join(f"{count} {state}" for state, count in states.most_common())
    return f"all {states.total()} exams have ended: {counts}"


def centre_table(sites, rows: list[dict], by_site: dict) -> list[list]:
    """A row per centre, from the exams' rows and each node's own status."""
    table = [["centre", "orders received", "exams read", "p0", "p1", "p2", "p3", "raft", "applied", "digest"]]
    for site in sites:
        read = [r for r in rows if r["reading_site"] == site and not r["parent"]]
        status = by_site[site]
        table.append([site, sum(r["origin_site"] == site and not r["parent"] for r in rows), len(read),
                      *(sum(r["urgency"] == u for r in read) for u in ("p0", "p1", "p2", "p3")),
                      status["raft"], status["applied_index"], status["digest"][:16]])
    return table


def timeline_table(exam: dict) -> list[list]:
    times = [datetime.fromisoformat(item["at"]).timestamp() for item in exam["timeline"]]
    rows = [[item["index"], f"+{at - times[0]:.3f} s", item["event"], item["by"], item["site"]]
            for item, at in zip(exam["timeline"], times)]
    return [["index", "at", "event", "by", "centre"], *rows]
