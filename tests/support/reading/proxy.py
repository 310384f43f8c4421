"""A workstation's network: a TCP proxy on loopback that can close its connections or hold their bytes."""
import contextlib
import socket
import threading
from collections.abc import Iterator


def shut(*streams: socket.socket) -> None:
    for stream in streams:
        with contextlib.suppress(OSError):
            stream.shutdown(socket.SHUT_RDWR)


class Proxy:
    def __init__(self, target: int):
        self.target, self.listener = target, socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        self.streams: set[socket.socket] = set()
        self.is_closed, self.flows = False, threading.Event()
        self.flows.set()
        threading.Thread(target=self.accept, daemon=True).start()

    @contextlib.contextmanager
    def gap(self, kind: str) -> Iterator[None]:
        """@param kind "closed"; or "silent", after which all that was sent arrives late."""
        if kind == "closed":
            self.is_closed = True
            shut(*self.streams.copy())
        else:
            self.flows.clear()
        try:
            yield
        finally:
            self.is_closed = False
            self.flows.set()

    def accept(self) -> None:
        with self.listener, contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self.serve, args=self.listener.accept()[:1], daemon=True).start()

    def serve(self, client: socket.socket) -> None:
        self.streams.add(client)
        self.flows.wait()
        with client, contextlib.suppress(OSError):
            if not self.is_closed:
                with socket.create_connection(("127.0.0.1", self.target)) as server:
                    back = threading.Thread(target=self.copy, args=(server, client), daemon=True)
                    back.start()
                    self.copy(client, server)
                    back.join()
        self.streams.discard(client)

    def copy(self, source: socket.socket, sink: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                self.flows.wait()
                sink.sendall(data)
        self.flows.wait()
        shut(source, sink)

    def close(self) -> None:
        shut(self.listener, *self.streams.copy())
