"""A federation that reports to one hospital, which parses each message with python3-hl7."""
import re
import threading

import hl7

from federation import wait_until
from hospitals import messages, mllp
from support.case import EndToEnd

FEED = "ch-gap-ris"
TIMEOUT = 90


def decoded(data):
    """Unlike messages.decoded(), it fails unless MSH-18 names the character set."""
    return hl7.parse(data.decode(messages.ENCODINGS[messages.field(data, "MSH", 18)]))


def value(message, segment, number):
    found = message.segment(segment)
    return str(found[number]) if number < len(found) else ""


def observations(message, *types):
    return [segment for segment in message if str(segment[0]) == "OBX" and str(segment[2]) in types]


def text_of(message):
    lines = [message.unescape(str(segment[5])) for segment in observations(message, "FT", "TX")]
    return "\n".join(lines).replace("\r", "\n")


def order(number, control="NW", procedure="TDM abdomen", name="ROUX^Anaïs", charset="UNICODE UTF-8"):
    """The same number and ORC-1 give the same control id. Without a `charset`, it is in Latin-1."""
    text = messages.order(number, control=control, msh={10: f"{control}-{number}", 18: charset},
                          pid={5: f"{name}^^^^^L"}, obr={4: f"T1^{procedure}^L"})
    return text.encode(messages.ENCODINGS.get(charset, "latin-1"))


class Hospital(mllp.Receiver):
    """Keeps what it receives. `rejections` holds, by order number, the answers to give before AA."""

    def __init__(self):
        self.received, self.rejections, self.is_silent = [], {}, False
        self.serving = threading.local()  # within `answer`, its `connection` is that of the message
        super().__init__(answer=self.acknowledge)

    def _serve(self, connection):
        self.serving.connection = connection
        super()._serve(connection)

    def acknowledge(self, data):
        if self.is_silent:
            return None
        message = decoded(data)
        waiting = self.rejections.get(value(message, "ORC", 2))
        code, error = waiting.pop(0) if waiting else ("AA", "0")
        self.received.append(message)
        return messages.acknowledgement(data, code, "", f"ERR|||{error}")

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
        self.hospital = self.enterContext(Hospital())
        self.nodes = self.federation(*self.sites)
        # The default reader lacks the skill for an abdomen, so each offer would wait for `relax_any`.
        self.nodes.edit("directory.toml", (r"(?m)^relax_any = .*", 'relax_any = "100 ms"'))
        address = f'results = "{self.hospital.url}"'
        for site in self.sites:
            self.nodes.write(site, re.sub(r"(?m)^results = .*", address, self.nodes.text(site)))

    def send(self, message, site="lyon"):
        """@return The exam that the acknowledgement names."""
        answer = mllp.send_to(self.nodes.port(site, FEED), message).decode("latin-1")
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
