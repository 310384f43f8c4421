"""A federation that requires a second factor, with its boards: the rig of the token and provider tests."""
import json
import shlex
from pathlib import Path

from federation import wait_until
from federation.board import Board, Refused
from support.nodes import Nodes

PASSWORD = "girafe tabouret violon nuage ficelle"
CLIENT_ID, CLIENT_SECRET = "vigie-test", "secret+with/signs&="
TIMEOUT = 90  # seconds; only a hang reaches it


class Centres(Nodes):
    def __init__(self, *sites):
        super().__init__(*sites)
        self.set_rules(second_factor=True)
        self.person_records = {one["id"]: one for one in self.toml("directory.toml")["person"]}
        self.board_files = {site: Path(self.path(site, "board.toml")).read_text("utf-8") for site in sites}

    def address(self, site="lyon"):
        return "http://" + self.toml(site, "board.toml")["listen"]

    def start_board(self, site="lyon", people=(), **oidc):
        """Starts or restarts it. @param oidc The table [oidc], without the client's own settings."""
        name, text = "board-" + site, self.board_files[site]
        if name in self.running:
            self.stop(name)
        if oidc:
            secret = Path(self.path(site, "oidc.secret"))
            secret.write_text(CLIENT_SECRET + "\n")
            secret.chmod(0o600)
            table = {"client_id": CLIENT_ID, "client_secret_file": secret.name,
                     "redirect_uri": self.address(site) + "/", **oidc}
            text += "\n[oidc]\n" + "".join(f"{key} = {json.dumps(value)}\n" for key, value in table.items()
                                           if value is not None)
        Path(self.path(site, "board.toml")).write_text(text, "utf-8")
        Path(self.log_file(name)).write_text("")
        return super().start_board(site, people)

    def confirm(self, command):
        """Runs the command that a board gave a user for the administrator."""
        for part in command.split(" && "):
            self.vigie(*shlex.split(part)[1:], patience=50)

    def account(self, person):
        return {"name": self.person_records[person]["name"], "password": PASSWORD}

    def enrol(self, person):
        self.confirm(Board(self.address()).ask("enrol", self.account(person))["command"])

    def pending_login(self, person):
        """A browser in which the password was accepted."""
        browser = Board(self.address())

        def is_pending():
            try:
                browser.ask("login", self.account(person))
            except Refused as refused:
                if refused.code not in ("second_factor", "unconfirmed"):
                    raise
                return refused.code == "second_factor"
            raise AssertionError("the password alone was enough")
        wait_until("a pending login", is_pending, TIMEOUT)
        return browser
