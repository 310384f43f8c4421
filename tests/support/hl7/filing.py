"""TODO"""
import socket

import federation
from story import hl7_text
from support.hl7.reports import FEED, TIMEOUT, Guard, decoded


class Filing(Guard):
    def connect(self, site="lyon"):
        mllp = socket.create_connection(("127.0.0.1", self.nodes.port(site, FEED)), TIMEOUT)
        self.addCleanup(mllp.close)
        return mllp

    def exchange(self, *messages, site="lyon"):
        """@return MSA-1 of the first answer."""
        mllp = self.connect(site)
        mllp.sendall(b"".join(map(hl7_text.framed, messages)))
        return hl7_text.field(mllp.recv(65536)[1:], "MSA", 1)

    def answer_with(self, frames):
        def answer(connection, data):
            self.results_connection = connection
            self.hospital.received.append(decoded(data))
            connection.sendall(b"".join(map(hl7_text.framed, frames(decoded(data)))))
        self.hospital.answer = answer

    def has_tasks(self, exam, *tasks):
        self.reaches(exam, f"with {tasks}", lambda row: {one["task"] for one in row["tasks"]} == set(tasks))

    def crash(self, site="lyon"):
        federation.kill(self.nodes.running.pop(site))
