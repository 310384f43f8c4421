#!/usr/bin/python3
"""A reader who is logged in on the board also opens a console, which has another key."""
import json
import shutil
import sys
from pathlib import Path

sys.dont_write_bytecode = True
import demo  # noqa: E402
from federation.board import Board  # noqa: E402

RELEASED = Path(__file__).resolve().parents[1] / "released/board-cd5ae5e"
TIMEOUT = 90  # seconds


class SecondLogin(demo.Case):
    def test_a_superseded_screen_is_notified_and_raises_no_alert(self):
        nodes = self.federation("lyon")
        nodes.start()
        shutil.copytree(RELEASED, nodes.path("lyon", "board"), dirs_exist_ok=True)
        account = json.loads(next(RELEASED.glob("people/*.json")).read_text("utf-8"))
        nodes.vigie("key", "confirm", account["name"], f'public = "{account["public"]}"', patience=TIMEOUT)
        nodes.run("board", [nodes.program("vigie-board"), nodes.path("lyon", "board.toml")])
        demo.wait_until("the board", lambda: "board_started" in nodes.log("board"), TIMEOUT)
        browser = Board("http://" + nodes.toml("lyon", "board.toml")["listen"])
        browser.ask("login", {"name": account["name"], "password": "password of the released sample"})
        event_stream = browser.listen("reader")
        self.addCleanup(event_stream.close)

        def wait_for(op):
            demo.wait_until(op, lambda: any(one["op"] == op for one in list(event_stream.received)), TIMEOUT)
        wait_for("view")
        self.desk(nodes, "read", "--person", str(browser.ask("me")["person"]))
        wait_for("lost")
        nodes.stop("lyon")
        nodes.start()
        browser.ask("readers")  # the board has reconnected, and renewed its subscriptions
        self.assertNotRegex(nodes.http("lyon", "/metrics"), r'rejected_total.*"unauthorised".*\} [1-9]')


if __name__ == "__main__":
    demo.main()
