"""What systemd hears of a node and of its board: ready, alive as long as the work is done, stopping."""
import contextlib
import ctypes
import os
import socket
import time

import pytest

from federation import wait_until
from support.case import EndToEnd

pytestmark = pytest.mark.waits

WATCHDOG = 2  # seconds; a sign is due four times in it
TIMEOUT = 60  # seconds; only a hang reaches it
SEIZE, INTERRUPT, DETACH = 0x4206, 0x4207, 17  # ptrace(2)
ALL_THREADS = 0x40000000  # __WALL of waitpid(2)


class Supervisor:
    """The other end of NOTIFY_SOCKET."""

    def __init__(self, path: str):
        self.variables = {"NOTIFY_SOCKET": path, "WATCHDOG_USEC": str(WATCHDOG * 1000000)}
        self.socket = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self.socket.bind(path)

    def receives(self, line: str, seconds: float = TIMEOUT) -> bool:
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            self.socket.settimeout(left)
            try:
                if line in self.socket.recv(4096).decode().splitlines():
                    return True
            except TimeoutError:
                break
        return False

    def discard_queued(self) -> None:
        self.socket.setblocking(False)
        with contextlib.suppress(BlockingIOError):
            while True:
                self.socket.recv(4096)


class Frozen:
    """Threads of a child that stand still meanwhile, as if they hung."""

    def __init__(self, threads: list[int]):
        self.threads = threads
        self.ptrace = ctypes.CDLL(None, use_errno=True).ptrace
        self.ptrace.argtypes = [ctypes.c_long, ctypes.c_long, ctypes.c_void_p, ctypes.c_void_p]
        self.ptrace.restype = ctypes.c_long

    def ask(self, what: int) -> None:
        for thread in self.threads:
            if self.ptrace(what, thread, None, None) != 0:
                raise OSError(ctypes.get_errno(), f"ptrace {what:#x} of {thread}")

    def __enter__(self) -> None:
        self.ask(SEIZE)
        self.ask(INTERRUPT)
        for thread in self.threads:
            os.waitpid(thread, ALL_THREADS)

    def __exit__(self, *_: object) -> None:
        self.ask(DETACH)


class Notify(EndToEnd):
    def setUp(self) -> None:
        self.nodes = self.federation("lyon")
        self.systemd = Supervisor(self.nodes.path("notify"))
        self.addCleanup(self.systemd.socket.close)
        self.nodes.variables |= self.systemd.variables

    def wait_until_alive(self, name: str) -> int:
        """@return The process id."""
        self.assertTrue(self.systemd.receives("READY=1"), self.nodes.log(name))
        self.assertTrue(self.systemd.receives("WATCHDOG=1"))
        return self.nodes.running[name].pid

    def stop(self, name: str) -> None:
        process = self.nodes.running.pop(name)
        process.terminate()
        self.assertTrue(self.systemd.receives("STOPPING=1"))
        self.assertEqual(process.wait(TIMEOUT), 0)

    @pytest.mark.short
    def test_a_node_is_alive_while_its_room_answers(self) -> None:
        self.nodes.spawn("lyon")
        pid = self.wait_until_alive("lyon")
        self.assertTrue(self.systemd.receives("STATUS=In service"))

        def reports_the_hang() -> bool:
            """A thread may be frozen while it holds a lock that the main thread needs. The node then
            sends nothing at all, and the attempt is repeated."""
            with Frozen([int(name) for name in os.listdir(f"/proc/{pid}/task") if int(name) != pid]):
                self.systemd.discard_queued()  # a slow room is also reported as not responding
                if not self.systemd.receives("STATUS=The room actor is not responding", 5 * WATCHDOG):
                    return False
                self.assertFalse(self.systemd.receives("WATCHDOG=1", 1.5 * WATCHDOG))
                return True
        wait_until("the node to report the hang", reports_the_hang, TIMEOUT)
        self.assertTrue(self.systemd.receives("WATCHDOG=1"))
        self.stop("lyon")

    def test_a_board_is_alive_while_its_loop_turns(self) -> None:
        board = self.nodes.start_board(wait=False)
        pid = self.wait_until_alive(board.name)
        with Frozen([pid]):  # its first thread alone
            self.systemd.discard_queued()
            self.assertFalse(self.systemd.receives("WATCHDOG=1", 1.5 * WATCHDOG))
        self.assertTrue(self.systemd.receives("WATCHDOG=1"))
        self.stop(board.name)
