"""TODO"""
import re
import socket
import threading

import hl7

from federation import wait_until
from story import hl7_text
from support.case import EndToEnd

FEED = "ch-gap-ris"
ENCODINGS = {"UNICODE UTF-8": "utf-8", "8859/1": "latin-1", "8859/15": "iso8859-15", "ASCII": "ascii"}
TIMEOUT = 90


def decoded(data):
    return hl7.parse(data.decode(ENCODINGS[hl7_text.field(data, "MSH", 18)]))


def value(message, segment, number):
    found = message.segment(segment)
    return str(found[number]) if number < len(found) else ""


def observations(message, *types):
    return [segment for segment in message if str(segment[0]) == "OBX" and str(segment[2]) in types]


def text_of(message):
    lines = [message.unescape(str(segment[5])) for segment in observations(message, "FT", "TX")]
    return "\n".join(lines).replace("\r", "\n")


def order(number, control="NW", procedure="TDM abdomen", name="ROUX^Anaïs", charset="UNICODE UTF-8"):
    head = rf"MSH|^~\&|RIS|CHGAP|VIGIE|GARDE|||ORM^O01|{control}-{number}|P|2.5.1||||||{charset}"
    text = "\r".join((head, f"PID|1||P{number}^^^CHGAP^PI||{name}^^^^^L||19710305|F", "PV1|1|E",
                      f"ORC|{control}|{number}", f"OBR|1|{number}||T1^{procedure}^L" + "|" * 20 + "CT", ""))
    return text.encode(ENCODINGS.get(charset, "latin-1"))


class Hospital:
    """Keeps what it receives. `rejections` holds, by order number, the answers to give before AA."""

    def __init__(self):
        self.received, self.rejections, self.is_silent = [], {}, False
        self.socket = socket.create_server(("127.0.0.1", 0))
        threading.Thread(target=self.listen, daemon=True).start()

    def listen(self):
        try:
            while True:
                threading.Thread(target=self.serve, args=(self.socket.accept()[0],), daemon=True).start()
        except OSError:
            pass  # the test has closed the socket

    def serve(self, connection):
        data = b""
        with connection:
            try:
                while piece := connection.recv(65536):
                    *frames, data = (data + piece).split(hl7_text.END)
                    for frame in frames:
                        self.answer(connection, frame[frame.find(hl7_text.START) + 1:])
            except OSError:
                pass  # the node has hung up

    def answer(self, connection, data):
        if self.is_silent:
            return
        message = decoded(data)
        waiting = self.rejections.get(value(message, "ORC", 2))
        code, error = waiting.pop(0) if waiting else ("AA", "0")
        self.received.append(message)
        connection.sendall(hl7_text.framed(
            f"MSH|^~\\&|RIS|CHGAP|VIGIE|GARDE|||ACK|A1|P|2.5.1\rMSA|{code}|{value(message, 'MSH', 10)}\r"
            f"ERR|||{error}\r".encode()))

    def about(self, number, count=1):
        """All messages about an order, once there are `count`."""
        def found():
            return [message for message in list(self.received) if value(message, "ORC", 2) == number]
        wait_until(f"{count} messages about {number}", lambda: len(found()) >= count, TIMEOUT)
        return found()


class Guard(EndToEnd):
    """A federation whose feeds report to one Hospital, and the steps of an exam."""
    sites = ("lyon",)

    def setUp(self):
        self.hospital = Hospital()
        self.addCleanup(self.hospital.socket.close)
        self.nodes = self.federation(*self.sites)
        # The default reader lacks the skill for an abdomen, so each offer would wait for `relax_any`.
        self.nodes.edit("directory.toml", (r"(?m)^relax_any = .*", 'relax_any = "100 ms"'))
        address = f'results = "mllp://127.0.0.1:{self.hospital.socket.getsockname()[1]}"'
        for site in self.sites:
            self.nodes.write(site, re.sub(r"(?m)^results = .*", address, self.nodes.text(site)))

    def send(self, message, site="lyon"):
        """@return The exam that the acknowledgement names."""
        with socket.create_connection(("127.0.0.1", self.nodes.port(site, FEED)), TIMEOUT) as mllp:
            mllp.sendall(hl7_text.framed(message))
            answer = mllp.recv(65536).decode("latin-1")
        self.assertIn("MSA|AA|", answer)
        return re.search(r"exam=(\S+)", answer)[1]

    def regulate(self):
        self.nodes.vigie("regulate", "--auto", "--count", "1", "--think-seconds", "0")

    def make_ready(self):
        self.regulate()
        self.nodes.vigie("acquire", "--auto", "--count", "1", "--acquire-seconds", "0")

    def reading(self, exam):
        """A program at a reader's console that holds `exam`."""
        self.make_ready()
        reader = self.desk(self.nodes, "read")
        reader.hears("offered", TIMEOUT, exam=exam)
        reader.type("accepter")
        reader.hears("reading", TIMEOUT, exam=exam)
        return reader

    def reaches(self, exam, what, check):
        wait_until(f"{exam} to be {what}", lambda: check(self.nodes.ask("exam", exam)), TIMEOUT,
                   every=0.2)

    def settles(self, exam, state="acked"):
        self.reaches(exam, state, lambda row: {d["state"] for d in row["deliveries"]} == {state})

    def restart(self):
        self.nodes.stop("lyon")
        self.nodes.start()
