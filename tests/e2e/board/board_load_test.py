"""60 browsers on one board while exams come ten times as fast as in a busy hour: the screens get them, in
bounded memory. With VIGIE_TIMED=1, which `ops/check latency` sets, their delay is limited too."""
import os
import selectors
import sys
import time

import pytest

from support.board.three_boards import FORM, Web

pytestmark = pytest.mark.long

BROWSERS = 60
SECONDS = 12
EVERY = 0.36  # 10,000 exams an hour
MEDIAN_MS_MAX, P99_MS_MAX = 50, 100


class Load(Web):
    def sockets(self):
        """The desks of everybody who follows all, as often as it takes."""
        import websocket
        people = {"401": "duty_head", "405": "duty_head", "406": "site_lead", "404": "assistant",
                  "201": "regulator", "202": "regulator", "203": "regulator", "204": "regulator"}
        found = []
        for i in range(BROWSERS):
            person, role = list(people.items())[i % len(people)]
            board = self.at("lyon", person)
            cookie = "; ".join(f"{c.name}={c.value}" for c in board.jar)
            address = board.address.replace("http", "ws", 1) + "/api/v1/events?role=" + role
            # That validation is slow Python, and would count as the board's delay. recv() still decodes.
            found.append(websocket.create_connection(address, cookie=cookie, timeout=20,
                                                     skip_utf8_validation=True))
        return found

    def test_screens_are_of_now(self):
        sockets = self.sockets()
        selector = selectors.DefaultSelector()
        for one in sockets:
            one.send('{"op": "beat", "mark": 1}')
            self.addCleanup(one.close)
            selector.register(one.sock, selectors.EVENT_READ, one)
        hospital = self.at("marseille", "501")
        late, asked, next_at = [], 0, time.monotonic() + 1
        end = next_at + SECONDS
        sent = {}
        while time.monotonic() < end or len(late) <= BROWSERS * asked * 0.9:
            self.assertLess(time.monotonic(), end + 60, f"{len(late)} updates for {asked} exams")
            if next_at <= time.monotonic() < end:
                asked, next_at = asked + 1, next_at + EVERY
                exam = hospital.ask("requests", {**FORM, "id": str(asked)})["exam"]
                sent[exam] = time.monotonic()  # it is committed, and some may have heard of it
                if asked % 8 == 0:
                    for one in sockets:
                        one.send('{"op": "beat", "mark": 1}')
            for key, _ in selector.select(0.005):
                text = key.data.recv()
                now = time.monotonic()
                for exam, at in sent.items():
                    if f'"exam":"{exam}"' in text and "RequestSubmitted" in text:
                        late.append((now - at) * 1000)
        late.sort()
        half, most = late[len(late) // 2], late[len(late) * 99 // 100]
        memory = self.resident_mb("lyon")
        print(f"\n{asked} exams, {len(late)} screens: {half:.0f} ms late, 99 of 100 at most {most:.0f} ms; "
              f"{memory:.0f} MB", file=sys.stderr)
        self.assertLess(memory, 160)
        if os.environ.get("VIGIE_TIMED"):
            self.assertLess(half, MEDIAN_MS_MAX, "board delay, median")
            self.assertLess(most, P99_MS_MAX, "board delay, p99")
