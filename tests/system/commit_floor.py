"""The time of a bare commit through the relays of `ops/check nine`, without Vigie.

The entry centre sends 1 kB to the leader. The leader passes it to one other voter, which writes it to a
file, syncs and replies. The leader then replies to the entry centre.
"""
import os
import socket
import statistics
import tempfile
import threading
import time
from collections.abc import Callable

from federation.wide_area import HOST, WideArea

RECORD = bytes(1024)


def connect(port: int) -> socket.socket:
    connection = socket.create_connection((HOST, port), 10)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return connection


def exchange(connection: socket.socket, record: bytes) -> None:
    connection.sendall(record)
    if not connection.recv(1):
        raise ConnectionError("a relay closed the connection")


def serve(handle: Callable[[bytes], None]) -> int:
    """Acknowledges each record of one connection once it is handled. @return The port."""
    listener = socket.create_server((HOST, 0))

    def run() -> None:
        with listener, listener.accept()[0] as connection, connection.makefile("rb") as records:
            while record := records.read(len(RECORD)):
                handle(record)
                connection.sendall(b"+")
    port = listener.getsockname()[1]
    threading.Thread(target=run, daemon=True).start()
    return port


def commit_ms(network: WideArea, entry: str, leader: str, voter: str, folder: str, count: int) -> float:
    """The median of `count` commits."""
    with tempfile.TemporaryFile(dir=folder, buffering=0) as file:
        def store(record: bytes) -> None:
            file.write(record)
            os.fdatasync(file.fileno())

        with connect(network.relay(leader, voter, serve(store))) as to_voter:
            leader_port = serve(lambda record: exchange(to_voter, record))
            with connect(network.relay(entry, leader, leader_port)) as to_leader:
                times = []
                for _ in range(count + 1):
                    begun = time.monotonic()
                    exchange(to_leader, RECORD)
                    times.append((time.monotonic() - begun) * 1000)
    return statistics.median(times[1:])  # the first one also waits for the connections
