"""MLLP over a connected socket."""
import socket
from collections.abc import Iterator


def send(connection: socket.socket, message: bytes) -> None:
    connection.sendall(b"\x0b" + message + b"\x1c\r")


def received(connection: socket.socket) -> Iterator[bytes]:
    """Each message, until the peer closes."""
    rest = b""
    while piece := connection.recv(65536):
        *frames, rest = (rest + piece).split(b"\x1c\r")
        yield from (frame.removeprefix(b"\x0b") for frame in frames)


def exchange(connection: socket.socket, message: bytes) -> bytes:
    """@return The acknowledgement; empty if the peer closes without one."""
    send(connection, message)
    return next(received(connection), b"")
