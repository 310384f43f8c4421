"""The hospitals' receiving system. It files a report by patient and order number, or rejects it."""
import threading

from hospitals import mllp
from hospitals.messages import acknowledgement, field
from hospitals.stories import Story
from hospitals.styles import ENCODINGS


class Records(mllp.Receiver):
    def __init__(self, port: int):
        self.orders: dict[str, Story] = {}  # those that the hospitals have written, by number
        self.filed: dict[str, bytes] = {}  # the last final report, by order number
        self.pause = threading.Lock()  # while it is held, nothing is acknowledged
        super().__init__(port, self.acknowledge)

    def acknowledge(self, message: bytes) -> str | None:
        with self.pause:
            error = self.file(message)
        return acknowledgement(message, "AE" if error else "AA", error)

    def file(self, message: bytes) -> str:
        """@return Why it is rejected."""
        story = self.orders.get(field(message, "ORC", 2).split("^")[0])
        if not story:
            return "Demande inconnue"
        numbers = {one.split("^")[0] for one in field(message, "PID", 3).split("~")}
        if (story.patient.ins if story.hospital.style.is_national else story.patient.number) not in numbers:
            return "Patient inconnu"
        if field(message, "OBR", 25) in ("F", "C"):
            self.filed[story.order] = message
        return ""

    def missing(self, story: Story) -> str:
        """What the patient's record still lacks."""
        report = self.filed.get(story.order)
        if not report:
            return "the report"
        if story.report.rpartition(" : ")[2] not in report.decode(ENCODINGS[field(report, "MSH", 18)]):
            return "the conclusion"
        return "" if field(report, "OBR", 18) == story.accession else "the accession number"
