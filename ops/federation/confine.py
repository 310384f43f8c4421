"""Runs a server in a network namespace of its own, and relays some of its ports to this machine's loopback.

    python3 ops/federation/confine.py PORT[,PORT...] COMMAND...

Orthanc 1.10 always listens on 0.0.0.0. In the namespace that means nothing but a private loopback interface.
If the kernel allows no such namespace, the server is not started and the exit code is 77.
"""
import contextlib
import ctypes
import fcntl
import os
import signal
import socket
import struct
import subprocess
import sys
import threading

CLONE_NEWUSER, CLONE_NEWNET = 0x10000000, 0x40000000
SIOCSIFFLAGS, IFF_UP = 0x8914, 1


def leave_the_network() -> None:
    """Sockets that are open already stay in the machine's namespace. @raise OSError"""
    user, group = os.geteuid(), os.getegid()
    unshare = ctypes.CDLL(None, use_errno=True).unshare
    if unshare(CLONE_NEWNET) != 0:  # only root may, without a user namespace
        if unshare(CLONE_NEWUSER | CLONE_NEWNET) != 0:
            raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
        for name, text in (("setgroups", "deny"), ("uid_map", f"{user} {user} 1"),
                           ("gid_map", f"{group} {group} 1")):
            with open(f"/proc/self/{name}", "w", encoding="ascii") as file:
                file.write(text)
    with socket.socket() as control:
        fcntl.ioctl(control, SIOCSIFFLAGS, struct.pack("16sH22x", b"lo", IFF_UP))


def copy(source: socket.socket, sink: socket.socket) -> None:
    with contextlib.suppress(OSError):
        sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        while data := source.recv(1 << 16):
            sink.sendall(data)
    with contextlib.suppress(OSError):
        sink.shutdown(socket.SHUT_WR)


def relay(outside: socket.socket, port: int) -> None:
    with outside, contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", port)) as inside:
        replies = threading.Thread(target=copy, args=(inside, outside), daemon=True)
        replies.start()
        copy(outside, inside)
        replies.join()


def serve(listener: socket.socket, port: int) -> None:
    while True:
        threading.Thread(target=relay, args=(listener.accept()[0], port), daemon=True).start()


def main() -> int:
    listeners = {port: socket.create_server(("127.0.0.1", port)) for port in map(int, sys.argv[1].split(","))}
    try:
        leave_the_network()
    except OSError as error:
        print(f"{sys.argv[2]} is not started: it would be open to the network, because this machine allows "
              f"no network namespace ({error}). Allow user namespaces, or run this as root.", file=sys.stderr)
        return 77
    server = subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *sys.argv[2:]])
    signal.signal(signal.SIGTERM, lambda *_: server.terminate())
    for port, listener in listeners.items():
        threading.Thread(target=serve, args=(listener, port), daemon=True).start()
    return server.wait()


if __name__ == "__main__":
    sys.exit(main())
