"""For `ops/check upgrade`: data that the older release writes, and that must open after the upgrade."""
import shlex

import hl7_sender
from federation import ASSISTANT, Trouble, wait_until
from federation.board import Board, Refused
from support.nodes import Nodes

SITE, PATIENT = "lyon", "TEMOIN"
ADMINISTRATOR, OTHER_READER = "client.toml", 109
DRAFT = {"text": "Épanchement pleural gauche."}


def require(is_true: object, otherwise: str) -> None:
    if not is_true:
        raise Trouble(otherwise)


class ReleasedData:
    """A closed exam, a backup, and a board account with a draft. Each method runs the programs in
    `nodes.bin`, so create it while those are the older ones."""

    def __init__(self, nodes: Nodes) -> None:
        self.nodes = nodes
        self.account = {"name": "lecteur thorax Lyon", "password": "une phrase assez longue"}
        number, sender = hl7_sender.new_number(), hl7_sender.Sender(nodes, SITE)
        (self.exam,) = sender.send(PATIENT, hl7_sender.order(number))
        sender.send(PATIENT, hl7_sender.cancellation(number))
        wait_until("an exam to be archived", lambda: not nodes.ask("exams")["exams"], 60, every=0.5)
        nodes.vigie("key", "new", nodes.path("safe.key"), config=None)
        nodes.vigie("backup", nodes.path(SITE), nodes.path("old.backup"), "--to", nodes.path("safe.key"),
                    config=None)
        self.backup_index = self.restore("by-older")
        board = self.start_board()
        nodes.vigie(*shlex.split(board.ask("enrol", self.account)["command"])[1:])
        self.log_in(board).ask(f"drafts/{self.exam}", DRAFT, "PUT")
        nodes.stop(self.server.name)

    def start_board(self) -> Board:
        self.server = self.nodes.start_board(SITE)
        return Board(self.server.address)

    def log_in(self, board: Board) -> Board:
        def logged_in() -> Board | None:
            try:
                board.ask("login", self.account)
            except Refused as refused:
                require(refused.status == 503 or refused.code == "unconfirmed", f"login: {refused}")
                return None
            return board
        return wait_until("a login", logged_in, 60, every=0.5)

    def restore(self, folder: str) -> int:
        """@return The log index of the restored backup."""
        path = self.nodes.path
        restored = self.nodes.ask("restore", path("old.backup"), path(folder), "--key", path("safe.key"),
                                  config=None)
        self.nodes.vigie("journal", "verify", path(folder), config=None)
        return int(restored["index"])

    def sees_patient(self, config: str) -> bool:
        return PATIENT in self.nodes.vigie("exam", self.exam, "--json", config=config, code=None)

    def check_after_upgrade(self) -> None:
        """Everything opens, everybody has the access of before, and no exam is erased."""
        self.check_privacy()
        require(self.restore("by-newer") == self.backup_index, "the older backup restores to another index")
        draft = self.log_in(self.start_board()).ask(f"drafts/{self.exam}")
        require(draft["content"] == DRAFT, f"the older board's draft is now {draft}")
        self.nodes.stop(self.server.name)

    def check_privacy(self) -> None:
        for config in (ADMINISTRATOR, self.nodes.person(OTHER_READER)):
            require(not self.sees_patient(config), f"{config} sees the patient despite need_to_know")
        require(self.sees_patient(self.nodes.person(ASSISTANT)),
                "an exam within the retention period is gone")
