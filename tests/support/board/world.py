"""One node and its web board, with the people around them: what the browser tests act against."""
import shlex

from federation import wait_until
from federation.board import Board, Refused
from support.nodes import Nodes

TIMEOUT = 120  # seconds; only a hang reaches it
PASSWORD = "une phrase assez longue"
SITE = "lyon"
#: They act through the API only, logged in by link: regulator, observer, assistant.
REGULATOR, OBSERVER, ASSISTANT = "202", "403", "404"


class World:
    """@param linked More people who get a login link."""

    def __init__(self, linked=()):
        self.nodes = Nodes(SITE)
        self.linked = (REGULATOR, OBSERVER, ASSISTANT, *linked)
        self.people = {str(one["id"]): one for one in self.nodes.toml("directory.toml")["person"]}
        self.port = int(self.nodes.toml(SITE, "board.toml")["listen"].rpartition(":")[2])
        self.links, self.logins = {}, {}

    def start(self):
        self.nodes.set_rules(relax_any="100 ms", relax_overflow="200 ms",  # any reader may have any exam
                             offer_timeout="10 min", offer_timeout_p0="10 min", claim_lease="1 h")
        self.nodes.listen()
        self.nodes.start()
        self.start_board()

    def end(self):
        self.nodes.end()

    def start_board(self):
        self.board = self.nodes.start_board(SITE, self.linked)
        self.links = {person: self.board.link(person) for person in self.linked}
        self.logins = {}

    def kill_board(self):
        self.board.kill()

    def enrol(self, person):
        """Gives the person a password at this board."""
        account = {"name": self.people[person]["name"], "password": PASSWORD}
        command = Board(self.board.address).ask("enrol", account)["command"]
        self.nodes.vigie(*shlex.split(command)[1:], patience=50)

    def api(self, person):
        """The board's API as this person, with a login of its own."""
        def logged_in():
            board = Board(self.board.address, "fr")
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
