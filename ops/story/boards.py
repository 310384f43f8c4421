"""The demonstration's web boards and its start page.

A browser has one login per port, so each role has a board of its own and all can be open at once. Boards
are separate from the nodes, and use another centre when theirs fails. Every login is a link of
`vigie-board --enter`, which only a board on loopback accepts.
"""
import json
import re
import secrets
import shutil
from pathlib import Path

from demonstration import Demonstration

START = "start"
#: Each board's centre, and its port above that centre's client port. `vigie init` gives its own board 3.
BOARDS = {START: ("bordeaux", 7), "reader": ("bordeaux", 3), "requester": ("marseille", 3),
          "technologist": ("marseille", 7), "regulator": ("lyon", 7), "duty_head": ("lyon", 8),
          "administrator": ("lyon", 3)}
GUESTS = {"reader": 105, "requester": 501, "technologist": 301, "regulator": 201, "administrator": 403}
#: The start page is logged in as support, who sees no patient.
SUPPORT = 402
#: The automatic colleagues, by the board whose API they use. A reader works at the centre of that board.
COLLEAGUES = {"reader": (104, 106), "requester": (107, 108), "administrator": (102, 202),
              "technologist": tuple(range(302, 315))}


def port_of(federation: Demonstration, board: str) -> int:
    site, offset = BOARDS[board]
    return federation.port(site, "client_listen") + offset


def settings_of(federation: Demonstration, board: str) -> str:
    site, offset = BOARDS[board]
    own = federation.path(site, "board.toml")
    if offset == 3:
        return own
    copy = str(shutil.copy(own, federation.path(site, f"board-{board}.toml")))
    federation.edit(copy, (r"(?m)^listen = .*", f'listen = "127.0.0.1:{port_of(federation, board)}"'),
                    (r"(?m)^data = .*", f'data = "board-{board}"'), (r"(?m)^key_file = .*\n", ""))
    return copy


def start_board(federation: Demonstration, board: str, *people: int) -> None:
    logins = [word for person in people for word in ("--enter", federation.person(person))]
    federation.run("board-" + board, [federation.program("vigie-board"), settings_of(federation, board),
                                      "--pages", federation.path("pages"), *logins])


def login_link(federation: Demonstration, person: int) -> str:
    def printed() -> list[str]:
        logs = "".join(log.read_text("utf-8", "replace")
                       for log in Path(federation.folder).glob("board-*.log"))
        return re.findall(rf"(?m)^enter (\S+) {re.escape(federation.person(person))}$", logs)
    return federation.wait(f"the login link of person {person}", printed, federation.folder)[0]


class StartPage:
    def __init__(self, federation: Demonstration, replay: str):
        """@param replay The command that makes a centre fail; empty: Enter in the terminal."""
        self.federation, self.replay = federation, replay
        self.secret = secrets.token_hex(8)
        self.link = ""

    def open(self) -> str:
        """Serves the page, at first without roles. @return Its link."""
        if not self.link:
            Path(self.federation.path("pages")).mkdir(0o700)
            self.offer({})
            start_board(self.federation, START, SUPPORT)
            self.link = f"{login_link(self.federation, SUPPORT)}#start/{self.secret}"
        return self.link

    def start_roles(self, duty_head: int) -> dict[str, str]:
        """@return A login link for each role."""
        self.open()
        guests = {**GUESTS, "duty_head": duty_head}
        for role, person in guests.items():
            start_board(self.federation, role, person, *COLLEAGUES.get(role, ()))
        links = {role: login_link(self.federation, person) for role, person in guests.items()}
        links["administrator"] += "#admin/directory"
        return links

    def offer(self, links: dict[str, str]) -> None:
        new = Path(self.federation.path("pages", ".new"))  # a board serves no hidden file
        new.write_text(json.dumps({"links": links, "replay": self.replay,
                                   "has_images": bool(self.federation.guest_exam)}))
        new.replace(new.with_name(f"start-{self.secret}.json"))

    def tunnel(self, host: str) -> str:
        """The command that brings the page and its roles to another machine."""
        ports = sorted(port_of(self.federation, board) for board in BOARDS)
        if self.federation.guest_exam:
            ports += map(int, re.findall(r":(\d+)/", self.federation.toml("pacs.toml")["pacs"][0]["url"]))
        return " ".join(["ssh", *(f"-L {port}:127.0.0.1:{port}" for port in ports), host])
