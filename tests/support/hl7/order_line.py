"""Orders that a test composes segment by segment, and one node that receives them."""
import os
import re
import socket

from hospitals import messages, mllp
from support.case import EndToEnd
from support.nodes import Nodes

FEED = "ch-gap-ris"
TIMEOUT = 60


def message(kind, *segments, at="2100"):
    return messages.message(kind, *segments, msh={7: f"20260314{at}00"})


def patient(number, name, account=""):
    return messages.segment("PID", {3: f"{number}^^^CHGAP^IPP", 5: name, 8: "M", 18: account})


def order(control, number, side="", words="Scanner du coude", modality="CT"):
    request = {2: number, 4: f"TDMX^{words}^L", 13: "traumatisme", 24: modality, 46: side}
    return f"ORC|{control}|{number}\r" + messages.segment("OBR", request)


def exchange(nodes, frame):
    """@return All that the node answers, with its framing."""
    with socket.create_connection((mllp.HOST, nodes.port("lyon", FEED)), TIMEOUT) as connection:
        mllp.send(connection, frame)
        connection.shutdown(socket.SHUT_WR)
        return b"".join(iter(lambda: connection.recv(65536), b"")).decode()


def about(hospital, number):
    """What a receiver has so far about that order."""
    return [one for one in list(hospital.messages) if messages.field(one, "ORC", 2).split("^")[0] == number]


class Line(EndToEnd):
    """One node, and the hospital at the other end of its feed."""

    @classmethod
    def setUpClass(cls):
        cls.hospital = cls.enterClassContext(mllp.Receiver())
        cls.nodes = Nodes("lyon")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.edit("lyon/site.toml", (r'(?m)^results = ".*"$', f'results = "{cls.hospital.url}"'))
        cls.nodes.start()

    def send(self, *segments, kind="ORM^O01", at="2100"):
        """The exams that the acknowledgement names."""
        answer = exchange(self.nodes, message(kind, *segments, at=at))
        self.assertIn("MSA|AA|", answer)
        return re.findall(r"[A-Z]{3}-\w+", answer.partition("exam=")[2])

    def exam(self, number):
        return self.nodes.ask("exam", number)

    def console(self, *words):
        console = self.desk(self.nodes, *words)
        console.hears("attached", TIMEOUT)
        return console

    def technologist(self):
        key = min(name for name in os.listdir(self.nodes.path("people")) if "manipulateur-ch-gap" in name)
        return self.console("acquire", "--person", key.split("-")[0])
