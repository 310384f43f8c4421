"""One node and its web board, with the people around them: what the browser tests act against."""
import glob
import os
import re
import shlex

from federation import kill, wait_until
from federation.board import Board, Refused
from support.nodes import Nodes

TIMEOUT = 120  # seconds; only a hang reaches it
PASSWORD = "une phrase assez longue"
SITE = "lyon"
#: They act through the API only, logged in by link: regulator, observer, assistant.
REGULATOR, OBSERVER, ASSISTANT = "202", "403", "404"


class World:
    """@param linked More people who get a login link. @param pages A folder to serve the pages from."""

    def __init__(self, linked=(), pages=""):
        self.nodes = Nodes(SITE)
        self.linked, self.pages = (REGULATOR, OBSERVER, ASSISTANT, *linked), pages
        self.people = {str(one["id"]): one for one in self.nodes.toml("directory.toml")["person"]}
        self.port = int(self.nodes.toml(SITE, "board.toml")["listen"].rpartition(":")[2])
        self.links, self.logins = {}, {}

    def start(self):
        rules = {"relax_any": "100 ms", "relax_overflow": "200 ms",  # any reader may have any exam
                 "offer_timeout": "10 min", "offer_timeout_p0": "10 min", "claim_lease": "1 h"}
        self.nodes.edit("directory.toml", *((rf'(?m)^{rule} = "[^"]*"', f'{rule} = "{value}"')
                                            for rule, value in rules.items()))
        self.nodes.spawn(SITE)
        self.nodes.listen()
        wait_until("the node and the newest rules", lambda: self.nodes.is_ready(SITE) and any(
            row["level"] >= demo.LEVEL for row in (self.nodes.status() or {}).get("sites", [])), TIMEOUT)
        self.start_board()

    def end(self):
        self.nodes.end()

    def start_board(self):
        files = [glob.glob(self.nodes.path("people", person + "-*.toml"))[0] for person in self.linked]
        log = self.nodes.log_file("board")
        if os.path.exists(log):
            os.remove(log)
        self.nodes.run("board", [self.nodes.program("vigie-board"), self.nodes.path(SITE, "board.toml"),
                                 *(("--pages", self.pages) if self.pages else ()),
                                 *(word for file in files for word in ("--enter", file))])

        def printed():
            links = re.findall(r"(?m)^enter (\S+) ", self.nodes.log("board"))
            return links if len(links) == len(files) else None
        self.links = dict(zip(self.linked, wait_until("the board", printed, TIMEOUT)))
        self.logins = {}

    def kill_board(self):
        kill(self.nodes.running.pop("board"))

    def is_board_up(self):
        return "board" in self.nodes.running

    def enrol(self, person):
        """Gives the person a password at this board."""
        account = {"name": self.people[person]["name"], "password": PASSWORD}
        command = Board(f"http://127.0.0.1:{self.port}").ask("enrol", account)["command"]
        self.nodes.vigie(*shlex.split(command)[1:], patience=50)

    def api(self, person):
        """The board's API as this person, with a login of its own."""
        def logged_in():
            board = Board(f"http://127.0.0.1:{self.port}", "fr")
            try:
                if person in self.links:
                    board.enter(self.links[person])
                else:
                    board.ask("login", {"name": self.people[person]["name"], "password": PASSWORD})
                return board
            except Refused as refused:
                if refused.status != 503 and refused.code != "unconfirmed":
                    raise
                return None
        if person not in self.logins:
            self.logins[person] = wait_until(f"the login of {person}", logged_in, TIMEOUT, every=0.5)
        return self.logins[person]

    def exam(self, number):
        return self.api(ASSISTANT).ask("exams/" + number)

    def accept(self, exam, protocol="CRANE-TDM v2", urgency="p2"):
        self.api(REGULATOR).do("claim", exam=exam)
        self.api(REGULATOR).do("accept", exam=exam, relevance="yes", protocol=protocol, urgency=urgency)

    def complete_images(self, exam):
        self.api(REGULATOR).do("acquisition_complete", exam=exam, images=12)
