"""A hospital's sender that fails over between its centres."""
import contextlib
import itertools
import re
from collections.abc import Iterable

from federation import wait_until
from hospitals import mllp
from hospitals.messages import field


def send_to_any(ports: Iterable[int], message: bytes | str, seconds: float) -> list[str]:
    """Tries the ports in turn. The first answer must be AA. @return The exams that it names."""
    turns, name = itertools.cycle(ports), f"{field(message, 'MSH', 9)} {field(message, 'MSH', 10)}"

    def attempt() -> bytes:
        with contextlib.suppress(OSError):  # this centre is down
            return mllp.send_to(next(turns), message, seconds)
        return b""
    ack = wait_until(f"a centre to accept {name}", attempt, seconds, every=0.005)
    assert field(ack, "MSA", 1) == "AA", (name, ack)
    exams = re.search(r"exam=(\S+)", field(ack, "MSA", 3))
    return exams[1].split(",") if exams else []
