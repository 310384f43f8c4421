"""A hospital that sends HL7 orders to a node's first feed, for the checks in this folder."""
import base64
import itertools
import random
import re
import time
import zlib
from datetime import date, timedelta

from federation import Federation, Trouble
from hospitals import messages, mllp
from hospitals.messages import segment

RETRY_PAUSE = 0.02
#: Changes to a site file under which a `ready` order needs no regulator and is offered at once.
READY_SETTINGS = ((r"(?m)^unknown_status = .*", 'unknown_status = "request"'),
                  (r"(?m)^\[feed\.identifiers\]",
                   '[[feed.procedure]]\ncode = "ZBQK002"\npathway = "THORAX-RX v1"\n\n[feed.identifiers]'))
_numbers = itertools.count(1)


def new_number() -> str:
    return f"S{next(_numbers)}"


def order(number: str, text_bytes: int = 0, *, ready: bool = False) -> list[str]:
    """A CT that waits for a regulator or, if `ready`, a radiograph whose images are complete.

    @param text_bytes Length of a random note, which makes the log entry that much larger."""
    procedure, modality = ("ZBQK002^Thorax^CCAM", "CR") if ready else ("ACQK001^Scanner^CCAM", "CT")
    note = base64.b64encode(random.randbytes(text_bytes)).decode()[:text_bytes]
    return [segment("ORC", {1: "SC", 2: number, 5: "CM"} if ready else {1: "NW", 2: number}),
            segment("OBR", {2: number, 4: procedure, 24: modality}),
            *([segment("NTE", {1: "1", 3: note})] if note else [])]


def cancellation(number: str) -> list[str]:
    return [segment("ORC", {1: "CA", 2: number}), segment("OBR", {2: number})]


class Sender:
    def __init__(self, nodes: Federation, site: str):
        feed = nodes.toml(site, "site.toml")["feed"][0]
        self.site, self.port = site, nodes.port(site, feed["name"])
        self.facility = feed["identifiers"][feed["establishments"][0]][-1]

    def message(self, patient: str, segments: list[str], kind: str = "ORM^O01") -> str:
        # The node plans an order again when an exam with the same birth date changes meanwhile.
        born = date(1930, 1, 1) + timedelta(zlib.crc32(patient.encode()) % 25_000)
        identity = segment("PID", {3: f"{patient}^^^{self.facility}^PI", 5: f"ESSAI^{patient}",
                                   7: f"{born:%Y%m%d}", 8: "F"})
        return messages.message(kind, identity, *segments,
                                msh={4: self.facility, 7: time.strftime("%Y%m%d%H%M%S"), 18: ""})

    def send(self, patient: str, segments: list[str], seconds: float = 60,
             kind: str = "ORM^O01") -> list[str]:
        """Sends one message, and repeats it until it is acknowledged. @return The exam numbers.

        @raise Trouble The node rejected it, or did not acknowledge it within `seconds`."""
        message = self.message(patient, segments, kind)
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            reply = self.exchange(message, left)
            if "MSA|AA|" in reply:
                return re.findall(r"[A-Z]{3}-\w+", reply.partition("exam=")[2])
            if reply:
                raise Trouble(f"{self.site} rejected an order: {reply!r}")
            time.sleep(RETRY_PAUSE)
        raise Trouble(f"{self.site} did not acknowledge an order within {seconds:.0f} s")

    def exchange(self, message: str, seconds: float) -> str:
        """The reply; empty if the connection was refused, reset or silent."""
        try:
            return mllp.send_to(self.port, message, seconds).decode("latin-1")
        except OSError:
            return ""
