"""TODO"""
import itertools
import os
import re
import socket

from story import hl7_text
from support.case import EndToEnd
from support.nodes import Nodes
from support.old_receiver import Hospital

FEED = "ch-gap-ris"
TIMEOUT = 60
SERIAL = itertools.count(1)


def segment(name, **fields):
    """segment("ORC", f1="NW", f9=...)"""
    values = {int(key[1:]): value for key, value in fields.items()}
    return "|".join([name, *(values.get(n, "") for n in range(1, max(values) + 1))])


def message(kind, *segments, at="2100"):
    head = rf"MSH|^~\&|RIS|CHGAP|VIGIE|GARDE|20260314{at}00||{kind}|E{next(SERIAL)}|P|2.5.1"
    return "\r".join([head + "||||||UNICODE UTF-8", *segments, ""])


def patient(number, name, account=""):
    return segment("PID", f3=f"{number}^^^CHGAP^IPP", f5=name, f8="M", f18=account)


def order(control, number, side="", words="Scanner du coude"):
    return (segment("ORC", f1=control, f2=number) + "\r"
            + segment("OBR", f2=number, f4=f"TDMX^{words}^L", f13="traumatisme", f24="CT", f46=side))


class Line(EndToEnd):
    """One node, and the hospital at the other end of its feed."""

    @classmethod
    def setUpClass(cls):
        cls.hospital = Hospital(lambda number: ("AA", ""))
        cls.addClassCleanup(cls.hospital.socket.close)
        cls.nodes = Nodes("lyon")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.edit("lyon/site.toml", (r'(?m)^results = ".*"$',
                                          f'results = "mllp://127.0.0.1:{cls.hospital.port}"'))
        cls.nodes.start()

    def exchange(self, frame):
        with socket.create_connection(("127.0.0.1", self.nodes.port("lyon", FEED)), TIMEOUT) as mllp:
            mllp.sendall(hl7_text.framed(frame if isinstance(frame, bytes) else frame.encode()))
            mllp.shutdown(socket.SHUT_WR)
            return b"".join(iter(lambda: mllp.recv(65536), b"")).decode()

    def send(self, *segments, kind="ORM^O01", at="2100"):
        """The exams that the acknowledgement names."""
        answer = self.exchange(message(kind, *segments, at=at))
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
