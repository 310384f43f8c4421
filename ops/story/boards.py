"""The demonstration's web boards and its start page.

A browser has one login per port, so each role has a board of its own and all can be open at once. Boards
are separate from the nodes, and use another centre when theirs fails. Every login is a link of
`vigie-board --enter`, which only a board on loopback accepts.
"""
import re
import secrets
import shlex
import shutil
from datetime import date, timedelta
from pathlib import Path

from demonstration import SITES, Demonstration

START = "start"
#: Each board's centre, and its port above that centre's client port. `vigie init` gives its own board 3.
BOARDS = {START: ("bordeaux", 7), "reader": ("bordeaux", 3), "requester": ("marseille", 3),
          "technologist": ("marseille", 7), "regulator": ("lyon", 7), "duty_head": ("bordeaux", 8),
          "administrator": ("lyon", 3)}
#: These take over each other's screens, as the boards of `vigie init` do.
SECOND_BOARDS = ("technologist", "regulator", "duty_head")
GUESTS = {"reader": 105, "requester": 501, "technologist": 301, "regulator": 201, "administrator": 403}
#: The reader of the example clients, and the file with their environment variables.
EXAMPLE_READER, READER_ENV = 103, "reader.env"
#: The start page is logged in as support, who sees no patient.
SUPPORT = 402
#: The automatic colleagues use the start page's board, which no scene kills.
COLLEAGUES = (102, 104, 106, 107, 108, 202, *range(302, 315))


def port_of(federation: Demonstration, board: str) -> int:
    site, offset = BOARDS[board]
    return federation.port(site, "client_listen") + offset


def settings_of(federation: Demonstration, board: str) -> str:
    site, offset = BOARDS[board]
    own = federation.path(site, "board.toml")
    if offset == 3:
        return own
    copy = str(shutil.copy(own, federation.path(site, f"board-{board}.toml")))
    others = ", ".join(f'{BOARDS[other][0]} = "http://127.0.0.1:{port_of(federation, other)}"'
                       for other in SECOND_BOARDS if other != board)
    federation.edit(copy, (r"(?m)^listen = .*", f'listen = "127.0.0.1:{port_of(federation, board)}"'),
                    (r"(?m)^data = .*", f'data = "board-{board}"'),
                    (r"(?m)^(key_file|other_boards) = .*\n", "") if board == START
                    else (r"(?m)^other_boards = .*", f"other_boards = {{{others}}}"))
    return copy


def start_board(federation: Demonstration, board: str, *people: int) -> None:
    logins = [word for person in people for word in ("--enter", federation.person(person))]
    federation.run("board-" + board, [federation.program("vigie-board"), settings_of(federation, board),
                                      "--pages", federation.path("pages"), *logins])


def printed_links(federation: Demonstration, person: int) -> list[str]:
    """One for each start of the person's board."""
    logs = "".join(log.read_text("utf-8", "replace") for log in Path(federation.folder).glob("board-*.log"))
    return re.findall(rf"(?m)^enter (\S+) {re.escape(federation.person(person))}$", logs)


def login_link(federation: Demonstration, person: int, outdated: int = 0) -> str:
    return federation.wait(f"the login link of person {person}",
                           lambda: printed_links(federation, person)[outdated:], federation.folder)[-1]


def write_reader_env(federation: Demonstration) -> None:
    """Creates a token for the example clients (ops/docs/reading-clients.md)."""
    created = federation.ask("token", "create", str(EXAMPLE_READER), "--role", "reader",
                             "--until", str(date.today() + timedelta(30)))
    boards = ",".join("http://" + federation.toml(site, "board.toml")["listen"] for site in SITES)
    path = Path(federation.path(READER_ENV))
    path.touch(0o600)
    path.write_text(f"export VIGIE_BOARDS={boards}\nexport VIGIE_TOKEN={created['token']}\n"
                    f"export VIGIE_READER_CONFIG={shlex.quote(federation.person(EXAMPLE_READER))}\n", "utf-8")


class StartPage:
    def __init__(self, federation: Demonstration, secret: str = ""):
        self.federation, self.secret = federation, secret or secrets.token_hex(8)
        self.link = ""

    def open(self) -> str:
        """Serves the page, at first without roles. @return Its link."""
        if not self.link:
            Path(self.federation.path("pages")).mkdir(0o700)
            self.offer({})
            start_board(self.federation, START, SUPPORT, *COLLEAGUES)
            self.link = f"{login_link(self.federation, SUPPORT)}#start/{self.secret}"
        return self.link

    def start_roles(self, guests: dict[str, int]) -> None:
        """@param guests The person of each role."""
        outdated = {person: len(printed_links(self.federation, person)) for person in guests.values()}
        for role, person in guests.items():
            start_board(self.federation, role, person)
        for person, count in outdated.items():
            login_link(self.federation, person, count)

    def offer(self, guests: dict[str, int]) -> None:
        links = {role: login_link(self.federation, person) for role, person in guests.items()}
        if "administrator" in links:
            links["administrator"] += "#admin/directory"
        self.federation.publish(f"start-{self.secret}.json",
                                {"links": links, "has_images": bool(self.federation.guest_exam)})

    def client_hint(self) -> str:
        return ("For a reading client (ops/docs/reading-clients.md), first run: "
                f". {shlex.quote(self.federation.path(READER_ENV))}")

    def tunnel(self, host: str) -> str:
        """The command that brings the page and its roles to another machine."""
        ports = sorted(port_of(self.federation, board) for board in BOARDS)
        if self.federation.guest_exam:
            ports += map(int, re.findall(r":(\d+)/", self.federation.toml("pacs.toml")["pacs"][0]["url"]))
        return " ".join(["ssh", *(f"-L {port}:127.0.0.1:{port}" for port in ports), host])
