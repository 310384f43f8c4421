"""Ports for a federation on this machine. Stories and tests play side by side: whoever takes a range
says so first, and keeps it until release() or the end of its process."""
import random
import socket

FIRST, LAST = 7400, 32000  # below what Linux gives to outgoing connections
reserved: dict[int, list[socket.socket]] = {}  # by the first port of the range


def is_free(port: int) -> bool:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", port))
            return True
        except OSError:
            return False


def take(base: int, end: int) -> bool:
    """Marks each hundred of [base, end) by a name in Linux's abstract namespace: gone with the process,
    however it ends."""
    marks = []
    for hundred in range(base, end, 100):
        marks.append(socket.socket(socket.AF_UNIX))
        try:
            marks[-1].bind(f"\0vigie-ports-{hundred}")
        except OSError:
            for mark in marks:
                mark.close()
            return False
    reserved[base] = marks
    return True


def release(base: int) -> None:
    for mark in reserved.pop(base, []):
        mark.close()


def free_base(sites: int) -> int:
    """First port of a range in which all that `vigie init` uses for so many sites is free."""
    used = [*range(10 * sites), 99, *(100 * s + f for s in range(1, sites + 1) for f in range(1, 16))]
    span = 100 * (sites + 1)
    bases = list(range(FIRST, LAST - span, 100))
    random.shuffle(bases)
    for base in bases:
        if all(is_free(base + port) for port in used) and take(base, base + span):
            return base
    raise OSError(f"no free range of {span} ports between {FIRST} and {LAST}")
