"""The RIS of Gap's hospital: it orders exams over MLLP, and acknowledges all that the centres send."""
import dataclasses
import re
from datetime import date

from federation import wait_until
from hospitals import messages, mllp

FEED = "ch-gap-ris"
TIMEOUT = 90  # seconds; only a failing test reaches it


@dataclasses.dataclass(frozen=True)
class Order:
    number: str
    procedure: str  # its name, or all of OBR-4
    question: str
    patient: str
    name: str
    age: int = 58
    sex: str = "M"
    modality: str = "CT"
    stay: str = ""  # PID-18
    has_accession: bool = True

    def pid(self):
        birth = f"{date.today().year - self.age}0101"
        return {3: f"{self.patient}^^^CHGAP^PI", 5: self.name, 7: birth, 8: self.sex, 18: self.stay}

    def message(self, control, *more, status=""):
        procedure = self.procedure if "^" in self.procedure else f"^{self.procedure}"
        accession = "A" + self.number if self.has_accession else ""
        return messages.order(self.number, *more, control=control, pid=self.pid(), orc={5: status},
                              obr={4: procedure, 13: self.question, 18: accession, 24: self.modality})


def distinct_name(number):
    """Names that differ by one letter would open an identity task."""
    return "TEST" + "".join(chr(ord("A") + int(digit)) * 3 for digit in str(number)) + "^Dominique"


class Ris(mllp.Receiver):
    """It listens where `vigie init` sends the results of every feed. Set `site` to send to another centre."""

    def __init__(self, nodes):
        self.nodes, self.site, self.orders = nodes, nodes.sites[0], {}
        feed = next(one for one in nodes.toml(self.site, "site.toml")["feed"] if one["name"] == FEED)
        super().__init__(int(feed["results"].rpartition(":")[2]))

    def send(self, message):
        """The node must accept it. @return The exam that the acknowledgement names, if any."""
        answer = mllp.send_to(self.nodes.port(self.site, FEED), message).decode("latin-1")
        assert messages.field(answer, "MSA", 1) == "AA", answer
        found = re.search(r"exam=([\w-]+)", answer)
        return found and found[1]

    def order(self, procedure, question, *segments, **fields):
        """For a new patient, unless `fields` of Order say otherwise. @return The exam."""
        serial = len(self.orders) + 1
        usual = Order(f"R{serial}", procedure, question, f"P{serial}", distinct_name(serial))
        order = dataclasses.replace(usual, **fields)
        exam = self.send(order.message("NW", *segments))
        self.orders[exam] = order
        return exam

    def change(self, exam, *segments, **fields):
        self.orders[exam] = dataclasses.replace(self.orders[exam], **fields)
        self.send(self.orders[exam].message("XO", *segments))

    def complete_scan(self, exam):
        self.send(self.orders[exam].message("SC", status="CM"))

    def send_lab_result(self, exam, analyte, value, unit, flag=""):
        """About the exam's patient. @param flag OBX-8, such as H or LL."""
        order = self.orders[exam]
        result = {1: "1", 2: "NM", 3: f"^{analyte}", 5: str(value), 6: unit, 8: flag, 11: "F"}
        self.send(messages.message("ORU^R01", messages.patient(order.patient, order.pid()),
                                   "OBR|1|||BIO^Biologie^L", messages.segment("OBX", result), msh={3: "LAB"}))

    def received(self, exam):
        """The messages about the exam so far, as text."""
        return [messages.decoded(one) for one in list(self.messages)
                if messages.field(one, "ORC", 2) == self.orders[exam].number]

    def wait_for(self, exam, text):
        """@return The first message about the exam that contains the text."""
        return wait_until(f"{text!r} in a message about {exam}",
                          lambda: next((one for one in self.received(exam) if text in one), None), TIMEOUT)
