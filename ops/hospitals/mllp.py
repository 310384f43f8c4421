"""MLLP: framing, a sender, and a hospital's receiver. All of it is on loopback."""
import contextlib
import socket
import threading
from collections.abc import Callable, Iterator

from .messages import acknowledgement, encoded

HOST = "127.0.0.1"


def framed(*messages: bytes | str) -> bytes:
    """A text is encoded as its MSH-18 says."""
    return b"".join(b"\x0b" + encoded(message) + b"\x1c\r" for message in messages)


def send(connection: socket.socket, message: bytes | str) -> None:
    connection.sendall(framed(message))


def received(connection: socket.socket) -> Iterator[bytes]:
    """Each message, until the peer closes."""
    rest = b""
    while piece := connection.recv(65536):
        *frames, rest = (rest + piece).split(b"\x1c\r")
        yield from (frame.removeprefix(b"\x0b") for frame in frames)


def exchange(connection: socket.socket, message: bytes | str) -> bytes:
    """@return The acknowledgement; empty if the peer closes without one."""
    send(connection, message)
    return next(received(connection), b"")


def send_to(port: int, message: bytes | str, seconds: float = 90) -> bytes:
    """exchange() on a new connection."""
    with socket.create_connection((HOST, port), seconds) as connection:
        return exchange(connection, message)


class Receiver:
    """Listens until close(), and keeps each message in `messages`.

    @param answer Gives the acknowledgement of a message, or None for silence. It may be replaced later.
    @param is_serial It serves one connection at a time; the others wait in the kernel's backlog."""

    def __init__(self, port: int = 0, answer: Callable[[bytes], bytes | str | None] = acknowledgement,
                 is_serial: bool = False):
        self.answer, self.is_serial = answer, is_serial
        self.messages: list[bytes] = []
        self._listener = socket.create_server((HOST, port))
        self._connections: set[socket.socket] = set()
        self.port = int(self._listener.getsockname()[1])
        self.url = f"mllp://{HOST}:{self.port}"
        threading.Thread(target=self._accept, daemon=True).start()

    def close(self) -> None:
        for one in (self._listener, *self._connections.copy()):
            with contextlib.suppress(OSError):  # already closed
                one.shutdown(socket.SHUT_RDWR)
        self._listener.close()

    def __enter__(self) -> "Receiver":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):  # closed
            while True:
                connection = self._listener.accept()[0]
                self._connections.add(connection)
                if self.is_serial:
                    self._serve(connection)
                else:
                    threading.Thread(target=self._serve, args=(connection,), daemon=True).start()

    def _serve(self, connection: socket.socket) -> None:
        with connection, contextlib.suppress(OSError):  # the node has disconnected
            for message in received(connection):
                reply = self.answer(message)
                self.messages.append(message)
                if reply is not None:
                    send(connection, reply)
        self._connections.discard(connection)
