#!/usr/bin/python3
"""The relays of `ops/check nine`. Timings are checked only as lower bounds, which hold on any machine."""
import os
import random
import socket
import sys
import time
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "ops"))
from federation.wide_area import HOST, WideArea  # noqa: E402

ROUND_TRIP = 0.04


def receive(end, size):
    data = b""
    while len(data) < size and (more := end.recv(size - len(data))):
        data += more
    return data


class Relays(unittest.TestCase):
    def setUp(self):
        self.network = WideArea(lambda one, other: ROUND_TRIP)
        self.addCleanup(self.network.close)

    def connect(self, caller, callee):
        server = self.enterContext(socket.create_server((HOST, 0)))
        port = self.network.relay(caller, callee, server.getsockname()[1])
        near = self.enterContext(socket.create_connection((HOST, port), 30))
        server.settimeout(30)
        far = self.enterContext(server.accept()[0])
        far.settimeout(30)
        return near, far

    def test_each_direction_is_delayed_and_the_end_follows_the_data(self):
        near, far = self.connect("a", "b")
        begun = time.monotonic()
        near.sendall(b"ping")
        far.sendall(receive(far, 4).upper())
        far.close()
        self.assertEqual(receive(near, 5), b"PING")
        self.assertGreaterEqual(time.monotonic() - begun, ROUND_TRIP * 0.95)

    def test_connections_of_a_centre_share_its_line(self):
        self.network.throttle("c", 8_000_000, 0)
        pairs = [self.connect("a", "c"), self.connect("b", "c")]
        data = random.randbytes(100_000)
        begun = time.monotonic()
        for near, _ in pairs:
            near.sendall(data)
        for _, far in pairs:
            self.assertEqual(receive(far, len(data)), data)
        self.assertGreaterEqual(time.monotonic() - begun, 0.2)
        self.assertEqual(self.network.carried["c"], 2 * len(data))

    def test_a_block_drops_one_connection_and_leaves_the_opposite_one(self):
        (blocked, blocked_far), (near, far) = self.connect("a", "b"), self.connect("b", "a")
        self.network.block("a", "b")
        blocked.sendall(b"lost")
        near.sendall(b"ping")
        far.sendall(receive(far, 4))
        self.assertEqual(receive(near, 4), b"ping")
        self.network.heal()
        self.assertEqual(receive(blocked_far, 4), b"")


if __name__ == "__main__":
    unittest.main(verbosity=2)
