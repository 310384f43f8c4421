"""One client's network: a TCP relay in front of a port on loopback, which a test can break."""
import contextlib
from collections.abc import Iterator
from typing import Literal

from .wide_area import WideArea

ENDS = ("client", "server")


class Relay(contextlib.AbstractContextManager["Relay"]):
    """Clients connect to `port` instead of `target`."""

    def __init__(self, target: int):
        self.network = WideArea(lambda _one, _other: 0)
        self.port = self.network.relay(*ENDS, target)

    @contextlib.contextmanager
    def gap(self, fault: Literal["closed", "silent", "late"]) -> Iterator[None]:
        """For the duration of the block:

        closed   every connection is closed
        silent   all data is lost, and the connections are reset afterwards
        late     all data waits, and arrives afterwards"""
        faults = {"closed": self.network.refuse, "silent": lambda: self.network.block(*ENDS),
                  "late": self.network.hold}
        faults[fault]()
        try:
            yield
        finally:
            self.network.heal()

    def close(self) -> None:
        self.network.close()

    def __exit__(self, *_: object) -> None:
        self.close()
