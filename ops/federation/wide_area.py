"""A wide-area network on loopback, without root: TCP relays that add delay, limit bandwidth and break links.

Each node reaches each peer through its own relay port, so every ordered pair of centres can be delayed or
blocked separately. All relays run on one background thread.
"""
import asyncio
import collections
import threading
from collections.abc import Callable
from typing import cast

HOST = "127.0.0.1"
SEGMENT_BYTES = 1448
HEADER_BYTES = 52  # TCP and IP, charged to the line for each segment
BUFFER_BYTES = 64 * 1024  # beyond this the relay stops reading, as a closed TCP window would


class Line:
    """One direction of a centre's access line. Connections that have data take turns, segment by segment."""

    def __init__(self, loop: asyncio.AbstractEventLoop, bits_per_second: int):
        self.loop, self.bytes_per_second = loop, bits_per_second / 8
        self.turns: collections.deque[Endpoint] = collections.deque()
        self.free_at: float | None = None  # None while the line is idle

    def request(self, endpoint: "Endpoint") -> None:
        if endpoint not in self.turns:
            self.turns.append(endpoint)
        if self.free_at is None:
            self.free_at = self.loop.time()
            self.transmit()

    def transmit(self) -> None:
        while self.turns and not self.turns[0].unsent:
            self.turns.popleft()
        if not self.turns:
            self.free_at = None
            return
        endpoint = self.turns[0]
        self.turns.rotate(-1)
        assert self.free_at is not None
        size = min(len(endpoint.unsent), SEGMENT_BYTES)
        self.free_at += (size + HEADER_BYTES) / self.bytes_per_second
        endpoint.forward(size, self.free_at)
        self.loop.call_at(self.free_at, self.transmit)


class Endpoint(asyncio.Protocol):
    """One socket of a relayed connection. What it reads travels from `sender` to `receiver`."""

    def __init__(self, connection: "Connection", sender: str, receiver: str):
        self.connection, self.network = connection, connection.network
        self.sender, self.receiver = sender, receiver
        self.transport: asyncio.Transport | None = None
        self.opposite: Endpoint = self
        self.unsent: bytearray = bytearray()
        self.in_flight: collections.deque[bytes] = collections.deque()  # b"" is the end of the stream
        self.last_arrival = 0.0
        self.has_ended = False

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self.transport = cast(asyncio.Transport, transport)
        if self.network.is_refusing:
            self.connection.close()

    def data_received(self, data: bytes) -> None:
        if self.connection.is_blocked:
            return
        self.unsent += data
        if self.transport and len(self.unsent) > BUFFER_BYTES:
            self.transport.pause_reading()
        self.send()

    def connection_lost(self, _error: Exception | None) -> None:
        self.has_ended = True
        self.unsent.clear()
        self.send()
        if self.opposite.has_ended:
            self.network.connections.discard(self.connection)

    def send(self) -> None:
        if not self.connection.is_established:
            return
        line = self.network.line(self.sender, self.receiver)
        if line and self.unsent:
            line.request(self)
        elif self.unsent or self.has_ended:
            self.forward(len(self.unsent), self.network.loop.time())

    def forward(self, size: int, sent_at: float) -> None:
        self.in_flight.append(bytes(self.unsent[:size]))
        del self.unsent[:size]
        if self.transport and len(self.unsent) <= BUFFER_BYTES:
            self.transport.resume_reading()
        self.last_arrival = max(self.last_arrival, sent_at + self.network.delay(self.sender, self.receiver))
        self.network.loop.call_at(self.last_arrival, self.arrive)

    def arrive(self) -> None:
        if self.network.held is not None:
            self.network.held.append(self)
            return
        data, sink = self.in_flight.popleft(), self.opposite.transport
        if self.connection.is_blocked or not sink or sink.is_closing():
            return
        self.network.carried[self.receiver] += len(data)
        if data:
            sink.write(data)
        else:
            sink.close()


class Connection:
    """A connection that centre `caller` opened to centre `callee`."""

    def __init__(self, network: "WideArea", caller: str, callee: str, port: int):
        self.network, self.pair = network, (caller, callee)
        self.near, self.far = Endpoint(self, caller, callee), Endpoint(self, callee, caller)
        self.near.opposite, self.far.opposite = self.far, self.near
        self.is_established = False
        self.is_blocked = self.pair in network.blocked
        network.connections.add(self)
        self.task = network.loop.create_task(self.establish(port))

    async def establish(self, port: int) -> None:
        await asyncio.sleep(2 * self.network.delay(*self.pair))  # the TCP handshake
        if self.is_blocked:
            return
        try:
            await self.network.loop.create_connection(lambda: self.far, HOST, port)
        except OSError:
            self.close()
            return
        self.is_established = True
        self.near.send()
        self.far.send()

    def close(self) -> None:
        self.task.cancel()
        self.network.connections.discard(self)
        for endpoint in (self.near, self.far):
            if endpoint.transport:
                endpoint.transport.abort()


class WideArea:
    """The relays of one federation. Methods without a leading underscore may be called from any thread,
    except `delay` and `line`, which belong to the relay thread."""

    def __init__(self, round_trip: Callable[[str, str], float]):
        """@param round_trip Seconds between two centres."""
        self.round_trip = round_trip
        self.connections: set[Connection] = set()
        self.blocked: set[tuple[str, str]] = set()
        self.is_refusing = False
        self.held: list[Endpoint] | None = None  # during hold(): the arrivals that wait, in order
        self.carried: collections.Counter[str] = collections.Counter()  # bytes delivered to each centre
        self._servers: list[asyncio.Server] = []
        self._slow_site, self._slow_round_trip = "", 0.0
        self._lines: tuple[Line, ...] = ()
        self.loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self.loop.run_forever, daemon=True)
        self._thread.start()

    def relay(self, caller: str, callee: str, port: int) -> int:
        """Opens the relay by which `caller` reaches `callee`'s `port`. @return The relay's port."""
        listening = self.loop.create_server(lambda: Connection(self, caller, callee, port).near, HOST, 0)
        self._servers.append(asyncio.run_coroutine_threadsafe(listening, self.loop).result())
        return int(self._servers[-1].sockets[0].getsockname()[1])

    def block(self, caller: str, callee: str) -> None:
        """Silently drops everything on the connections that `caller` opens to `callee`."""
        def block() -> None:
            self.blocked.add((caller, callee))
            for connection in self.connections:
                connection.is_blocked |= connection.pair == (caller, callee)
        self._run(block)

    def refuse(self) -> None:
        """Closes every connection, and each new one."""
        def refuse() -> None:
            self.is_refusing = True
            for connection in list(self.connections):
                connection.close()
        self._run(refuse)

    def hold(self) -> None:
        """Delivers nothing, and loses nothing."""
        def hold() -> None:
            self.held = self.held or []
        self._run(hold)

    def heal(self) -> None:
        """Ends block(), refuse() and hold(). A connection that lost data is reset."""
        def heal() -> None:
            late, self.held, self.is_refusing = self.held or [], None, False
            for endpoint in late:
                endpoint.arrive()
            self.blocked.clear()
            for connection in [c for c in self.connections if c.is_blocked]:
                connection.close()
        self._run(heal)

    def throttle(self, site: str = "", bits_per_second: int = 0, round_trip: float = 0) -> None:
        """Puts all of `site`'s connections on one slow line. Without arguments: removes the line."""
        def throttle() -> None:
            self._slow_site, self._slow_round_trip = site, round_trip
            self._lines = (Line(self.loop, bits_per_second), Line(self.loop, bits_per_second)) if site else ()
            for connection in self.connections:
                connection.near.send()
                connection.far.send()
        self._run(throttle)

    def close(self) -> None:
        async def close() -> None:
            for server in self._servers:
                server.close()
            connections = list(self.connections)
            for connection in connections:
                connection.close()
            await asyncio.gather(*(c.task for c in connections), asyncio.sleep(0), return_exceptions=True)
        asyncio.run_coroutine_threadsafe(close(), self.loop).result()
        self.loop.call_soon_threadsafe(self.loop.stop)
        self._thread.join()
        self.loop.close()

    def delay(self, sender: str, receiver: str) -> float:
        is_slow = self._slow_site in (sender, receiver)
        return (self._slow_round_trip if is_slow else self.round_trip(sender, receiver)) / 2

    def line(self, sender: str, receiver: str) -> Line | None:
        if self._slow_site not in (sender, receiver):
            return None
        return self._lines[sender == self._slow_site]

    def _run(self, change: Callable[[], None]) -> None:
        async def run() -> None:
            change()
        asyncio.run_coroutine_threadsafe(run(), self.loop).result()
