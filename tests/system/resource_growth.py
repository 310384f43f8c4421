"""Samples a process's memory, descriptors and threads, and decides whether they grow."""
import contextlib
import os
from collections import Counter
from pathlib import Path
from statistics import median_low

Sample = dict[str, int]
SAMPLES_MIN = 8
#: RocksDB keeps its table files open until it merges them, up to max_open_files of the two databases.
TABLE_FILES_MAX = 128 + 64
#: The journal has up to three files more before a snapshot than after it.
TOLERANCE = {"threads": 0, "sockets": 1, "other_descriptors": 0, "journal_files": 3}
MEMORY_TOLERANCE = 0.10


def kind_of(target: str) -> str:
    if target.startswith("socket:"):
        return "sockets"
    if target.endswith(".sst"):
        return "table_files"
    return "journal_files" if Path(target).name.startswith("log-") else "other_descriptors"


def sample(pid: int) -> Sample:
    """Memory is anonymous memory, because the kernel loads and drops the program's pages at any time."""
    status = dict(line.split(":", 1) for line in Path(f"/proc/{pid}/status").read_text("utf-8").splitlines())
    counts = Counter(dict.fromkeys([*TOLERANCE, "table_files"], 0))
    for link in Path(f"/proc/{pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            counts[kind_of(os.readlink(link))] += 1
    return {**counts, "threads": int(status["Threads"]),
            "memory_kb": sum(int(status[key].split()[0]) for key in ("RssAnon", "VmSwap"))}


def before_and_after(samples: list[Sample], name: str) -> tuple[int, int]:
    """The medians of the second and of the last quarter. Caches fill during the first."""
    values, quarter = [one[name] for one in samples], len(samples) // 4
    return median_low(values[quarter:2 * quarter]), median_low(values[-quarter:])


def growing(samples: list[Sample]) -> list[str]:
    """The resources that grew. @param samples At least SAMPLES_MIN, taken between faults."""
    def has_grown(name: str) -> bool:
        before, after = before_and_after(samples, name)
        if name == "table_files":
            return after > TABLE_FILES_MAX
        return after - before > (before * MEMORY_TOLERANCE if name == "memory_kb" else TOLERANCE[name])
    return [name for name in samples[0] if has_grown(name)]
