"""The faulty clients of `ops/check clients` that use no SDK. Each is a process, like those of
faulty_client/main.cpp, and prints the same counters when it ends.

    faulty_peers.py replay FOLDER SITE HOSPITAL COUNT   sends orders without awaiting acknowledgements
    faulty_peers.py leak COUNT PORT...                  opens idle connections until SIGTERM; prints "full"
                                                        when it has COUNT to each port
"""
import collections
import contextlib
import itertools
import json
import os
import signal
import socket
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "ops"))
import hl7_sender  # noqa: E402
from alone_centre import Ward  # noqa: E402
from federation import Federation  # noqa: E402
from hospitals import mllp  # noqa: E402

REPLAY_CONNECTIONS, NOTE_BYTES = 4, 900
LEAK_PAUSE = 0.003


def send_all(port: int, frames: list[bytes]) -> None:
    """Returns when all are accepted. After a reset or a refusal it sends the rest again."""
    def write(connection: socket.socket, data: bytes) -> None:
        with contextlib.suppress(OSError):
            connection.sendall(data)

    pending = collections.deque(frames)
    while pending:
        with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", port)) as connection:
            threading.Thread(target=write, args=(connection, b"".join(pending)), daemon=True).start()
            for reply in mllp.received(connection):
                if b"MSA|AA|" in reply:
                    pending.popleft()
                if b"MSA|AA|" not in reply or not pending:
                    break
            connection.shutdown(socket.SHUT_RDWR)
        time.sleep(hl7_sender.RETRY_PAUSE)


def replay(folder: str, site: str, hospital: str, count: str) -> int:
    ward = Ward(Federation(folder, "", [site]), site, hospital)
    numbers = [f"R{os.getpid()}-{i}" for i in range(int(count))]
    frames = [mllp.framed(ward.message(number, hl7_sender.order(number, NOTE_BYTES))) for number in numbers]
    shares = [frames[i::REPLAY_CONNECTIONS] for i in range(REPLAY_CONNECTIONS)]
    with ThreadPoolExecutor(REPLAY_CONNECTIONS) as pool:
        list(pool.map(lambda share: send_all(ward.port, share), shares))
    return len(frames)


def leak(count: str, *ports: str) -> int:
    """Only the newest connections are kept, so that the leak goes on within the limit on descriptors."""
    is_stopped = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: is_stopped.set())
    pool, pool_size, opened = collections.deque(), int(count) * len(ports), 0
    for port in itertools.cycle(ports):
        if is_stopped.is_set():
            break
        with contextlib.suppress(OSError):
            pool.append(socket.create_connection(("127.0.0.1", int(port)), 1))
            opened += 1
            if opened == pool_size:
                print("full", flush=True)
        if len(pool) > pool_size:
            pool.popleft().close()
        time.sleep(LEAK_PAUSE / len(ports))
    return opened


if __name__ == "__main__":
    done = {"replay": replay, "leak": leak}[sys.argv[1]](*sys.argv[2:])
    print(json.dumps({"sent": done, "ok": done, "refused": 0, "index": 0}))
