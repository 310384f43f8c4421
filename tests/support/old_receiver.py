"""TODO"""
import socket
import threading

from story import hl7_text
from support.old_order import framed


class Hospital:
    """Takes reports at a port of its own, and answers as `answer` says of an order's number: with a code
    and whose message it means (empty: the right one), or not at all."""

    def __init__(self, answer):
        self.answer = answer
        self.came = {}  # order -> its message
        self.socket = socket.create_server(("127.0.0.1", 0))
        self.port = self.socket.getsockname()[1]
        threading.Thread(target=self.listen, daemon=True).start()

    def listen(self):
        while True:
            connection, _ = self.socket.accept()
            threading.Thread(target=self.serve, args=(connection,), daemon=True).start()

    def serve(self, connection):
        data = b""
        try:
            while piece := connection.recv(65536):
                data += piece
                while hl7_text.END in data:
                    frame, data = data.split(hl7_text.END, 1)
                    self.take(connection, frame[frame.rfind(hl7_text.START) + 1:])
        except OSError:
            pass  # the node has hung up
        connection.close()

    def take(self, connection, message):
        number = hl7_text.field(message, "ORC", 2).split("^")[0]
        self.came[number] = message
        output = self.answer(number)
        if output:
            code, meant = output
            meant = meant or hl7_text.control_id(message)
            connection.sendall(framed(f"MSH|^~\\&|RIS|CH|VIGIE|GARDE|||ACK|A1|P|2.5.1\rMSA|{code}|{meant}\r"))
