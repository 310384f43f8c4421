"""The hospitals' receiving system. It files a report by patient and order number, or rejects it."""
import contextlib
import socket
import threading

from hospitals import mllp
from hospitals.stories import Story
from hospitals.styles import ENCODINGS
from story.hl7_text import control_id, field


class Records:
    def __init__(self, port: int):
        self.orders: dict[str, Story] = {}  # those that the hospitals have written, by number
        self.filed: dict[str, bytes] = {}  # the last final report, by order number
        self.pause = threading.Lock()  # while it is held, nothing is acknowledged
        self.listener = socket.create_server(("127.0.0.1", port))
        threading.Thread(target=self.accept, daemon=True).start()

    def close(self) -> None:
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()

    def accept(self) -> None:
        with contextlib.suppress(OSError):  # closed
            while True:
                threading.Thread(target=self.serve, args=(self.listener.accept()[0],), daemon=True).start()

    def serve(self, connection: socket.socket) -> None:
        with connection, contextlib.suppress(ConnectionError):  # the node is killed at the end
            for message in mllp.received(connection):
                with self.pause:
                    error = self.file(message)
                mllp.send(connection, ("MSH|^~\\&|DPI||VIGIE|GARDE|||ACK|1|P|2.5.1\r"
                                       f"MSA|{'AE' if error else 'AA'}|{control_id(message)}|{error}\r"
                                       ).encode())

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
