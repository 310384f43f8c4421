"""Settings that only show in the process: its threads, its log."""
import contextlib
import fcntl
import os
import pathlib
import re

import pytest

from federation import wait_until
from federation.board import Board
from support.case import EndToEnd


class Settings(EndToEnd):
    @pytest.mark.short
    def test_threads_and_log_are_as_the_file_says(self):
        nodes = self.federation("lyon")

        def threads():
            return len(os.listdir(f'/proc/{nodes.running["lyon"].pid}/task'))

        nodes.start()
        usual = threads()
        log_text = nodes.log("lyon")
        self.assertIn("info node_started", log_text)
        nodes.stop("lyon")
        log_text = nodes.log("lyon")
        settings, feeds = nodes.text("lyon").split("[[feed]]", 1)
        settings = settings.replace('log_level = "info"', 'log_level = "warning"')
        more = "[limits]\nactor_threads = 3\nhttp_threads = 8\n\n"  # of 1 and 4
        nodes.write("lyon", settings + more + "[[feed]]" + feeds)
        nodes.start()
        wait_until("six threads more", lambda: threads() == usual + 6)
        self.assertNotIn(" info ", nodes.log("lyon")[len(log_text):])

    def test_the_journal_receives_the_severity_of_each_line(self) -> None:
        nodes = self.federation("lyon")
        pathlib.Path(nodes.log_file("lyon")).touch()
        log = os.stat(nodes.log_file("lyon"))  # as systemd says whose standard error it reads
        nodes.variables["JOURNAL_STREAM"] = f"{log.st_dev}:{log.st_ino}"
        nodes.start()
        lines = nodes.log("lyon").splitlines()
        self.assertTrue(any(re.match(r"<6>\d{4}-\S+ info node_started ", line) for line in lines), lines)
        self.assertEqual([line for line in lines if not line.startswith("<")], [])

    def test_a_log_that_is_not_read_stops_neither_node_nor_board(self) -> None:
        nodes = self.federation("lyon")
        os.mkfifo(nodes.log_file("lyon"))
        os.symlink(nodes.log_file("lyon"), nodes.log_file("board-lyon"))
        with open(os.open(nodes.log_file("lyon"), os.O_RDWR | os.O_NONBLOCK), "r+b", 0) as pipe:
            fcntl.fcntl(pipe, fcntl.F_SETPIPE_SZ, 2**20)
            while pipe.write(b"\n" * 4096):
                pass
            nodes.start()
            board = Board(nodes.start_board(wait=False).address)

            def answers():
                with contextlib.suppress(OSError):
                    return board.ask("openapi.json")
            wait_until("the board", answers)
            self.assertGreater(nodes.metric("lyon", "vigie_log_dropped_lines_total"), 0)
            self.assertEqual(nodes.stop("board-lyon"), 0)
            pipe.read()
            self.assertEqual(nodes.stop("lyon"), 0)
            self.assertRegex(pipe.read().decode(), r"(?s)log_lines_dropped site=lyon count=.* node_stopped")

    def test_a_federation_that_nobody_could_change_is_not_founded(self) -> None:
        nodes = self.federation("lyon")
        directory = pathlib.Path(nodes.path("directory.toml"))
        text = directory.read_text("utf-8")
        directory.write_text(text.replace('"observer", "administrator"', '"observer"'), "utf-8")
        code, output = nodes.refused(nodes.settings("lyon"))
        self.assertEqual(code, 78)
        self.assertIn("directory.toml: no administrator has a key in it", output)
        directory.write_text(text, "utf-8")
        nodes.start()

    def test_the_log_says_who_was_missing(self) -> None:
        nodes = self.federation("lyon", "bordeaux", "marseille")
        nodes.start()
        nodes.stop("bordeaux")
        wait_until("another to lead", lambda: nodes.status()["sites"][0]["leader"]
                   in ("lyon", "marseille"))
        nodes.stop("marseille")
        wait_until("lyon to say so", lambda: "warning majority_lost" in nodes.log("lyon"))
        self.assertIn('majority_lost site=lyon missing="bordeaux, marseille"', nodes.log("lyon"))
        nodes.start("marseille")
        wait_until("lyon to be back", lambda: "warning majority_found" in nodes.log("lyon"))
