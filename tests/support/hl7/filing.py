"""For tests of how reports are filed: both directions of a feed, frame by frame."""
import socket

import federation
from hospitals import messages, mllp
from support.hl7.reports import FEED, TIMEOUT, Guard, decoded


class Filing(Guard):
    def connect(self, site="lyon"):
        return self.enterContext(socket.create_connection((mllp.HOST, self.nodes.port(site, FEED)), TIMEOUT))

    def exchange(self, *frames, site="lyon"):
        """@return MSA-1 of the first answer."""
        connection = self.connect(site)
        connection.sendall(mllp.framed(*frames))
        return messages.field(next(mllp.received(connection), b""), "MSA", 1)

    def answer_with(self, frames):
        """@param frames Gives the list of the hospital's answers to a message."""
        def answer(data):
            connection = self.hospital.serving.connection
            self.results_connection = self.enterContext(connection.dup())  # outlasts the node's hang-up
            self.hospital.received.append(decoded(data))
            connection.sendall(mllp.framed(*frames(decoded(data))))
        self.hospital.answer = answer

    def has_tasks(self, exam, *tasks):
        self.reaches(exam, f"with {tasks}", lambda row: {one["task"] for one in row["tasks"]} == set(tasks))

    def crash(self, site="lyon"):
        federation.kill(self.nodes.running.pop(site))
