"""A steady flow of orders, by HL7 and from the command line."""
import contextlib
import json
import socket
import subprocess
import threading
import time
from collections.abc import Iterator

from hospitals import mllp

from .machines import Refused, wait_until
from .trial import WORKSTATION, HOSPITAL, Federation, order_message


def is_accepted(address: str, order: str) -> bool:
    with (contextlib.suppress(OSError),
          socket.create_connection((address, 6661), 20, (HOSPITAL[0], 0)) as link):
        return b"MSA|AA" in mllp.exchange(link, order_message(order, f"9{order}"))
    return False


class Orders:
    """A hospital's, one after the other, while flowing()."""

    def __init__(self, federation: Federation, prefix: str = "H") -> None:
        self.prefix = prefix.upper()
        self.machines, self.workstation = federation.machines, federation.machines[WORKSTATION]
        self.acknowledged: dict[str, int] = {}  # the log index, by order
        self.exams: set[str] = set()
        self.longest = 0.0
        self.is_over = threading.Event()

    def wait_for_more(self) -> None:
        count = len(self.acknowledged)
        wait_until("orders", lambda: len(self.acknowledged) > count + 3, 120)

    @contextlib.contextmanager
    def flowing(self) -> Iterator[None]:
        thread = threading.Thread(target=self.order)
        thread.start()
        try:
            self.wait_for_more()
            yield
            self.wait_for_more()
        finally:
            self.is_over.set()
            thread.join()

    def order(self) -> None:
        before = time.monotonic()
        while not self.is_over.wait(1):
            order = f"{self.prefix}{len(self.acknowledged)}"  # the same one again until it is acknowledged
            if not any(is_accepted(self.machines[one].address, f"M{order}") for one in ("lyon", "marseille")):
                continue
            words = f"vigie -C hospital.toml --json --patience 30 submit -e ch-gap -o {order}"
            ran = subprocess.run(self.workstation.command(words), stdin=subprocess.DEVNULL,
                                 capture_output=True, check=False)
            if ran.returncode == 0:
                reply = json.loads(ran.stdout)
                self.acknowledged[order] = self.acknowledged[f"M{order}"] = reply["index"]
                self.exams.add(reply["exam"])
                now = time.monotonic()
                self.longest, before = max(self.longest, now - before), now

    def check_none_is_missing(self) -> None:
        if missing := self.missing():
            raise Refused(f"{len(missing)} acknowledged orders are missing: {missing[:20]}")

    def missing(self) -> list[str]:
        def known(*order: str) -> set[str]:
            output = self.workstation.type(" ".join(("vigie -C client.toml --json exams", *order)))
            return {exam["placer_order"] for exam in json.loads(output)["exams"]}
        sent = list(self.acknowledged)  # before the query: more may be on their way
        listed = known()  # a list has an end
        return [order for order in sent if order not in listed and order not in known(order)]
