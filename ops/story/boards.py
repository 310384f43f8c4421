"""The demonstration's web boards, and the links that log a guest in."""
import re

from demonstration import TIMEOUT, Demonstration
from federation import wait_until

REGULATOR, SUPPORT = "201", "402"


def second_name(link: str) -> str:
    """A browser has one login per host name and port: under a second name, two can be open at once."""
    return link.replace("127.0.0.1", "localhost", 1)


def open_board(federation: Demonstration, site: str, people: list[str]) -> list[str]:
    """Starts the board unless it runs. @return For each of `people`, the link that logs them in."""
    name = "board-" + site
    log = federation.log_file(name)
    if name not in federation.running:
        logins = [word for person in people for word in ("--enter", federation.person(int(person)))]
        settings = federation.path(site, "board.toml")
        federation.run(name, [federation.program("vigie-board"), settings, *logins])

    def printed() -> list[str]:
        with open(log, encoding="utf-8", errors="replace") as file:
            return re.findall(r"(?m)^enter (\S+) ", file.read())
    wait_until(f"the board of {site}", lambda: len(printed()) >= len(people), TIMEOUT, log)
    return printed()[-len(people):]


def open_lyon(federation: Demonstration) -> tuple[str, str]:
    """@return The links of the regulator and of the federation view, whose login sees no patient."""
    regulator, support = open_board(federation, "lyon", [REGULATOR, SUPPORT])
    return regulator, second_name(support) + "#federation"
