"""The people of `vigie init`, who work through a board's API. A refusal raises federation.board.Refused."""
from federation import ASSISTANT, wait_until

NEURO_READER, CHEST_READER, BONE_READER = 101, 102, 103  # in Lyon
REGULATOR, DUTY_HEAD, DEPUTY_HEAD = 201, 401, 405
TECHNOLOGIST, REQUESTER = 301, 501  # at Gap's hospital
TIMEOUT = 90  # seconds; only a failing test reaches it


class Staff:
    """A person logs in at their first action, so a person who never acts is absent."""

    def __init__(self, board):
        self.board, self.logins, self.screens = board, {}, {}

    def close(self):
        for screen in self.screens.values():
            screen.close()

    def api(self, person):
        if person not in self.logins:
            self.logins[person] = self.board.log_in(person)
        return self.logins[person]

    def screen(self, person, role):
        """The events that the person's page receives, from the first call on."""
        if (person, role) not in self.screens:
            self.screens[person, role] = self.api(person).listen(role)
        return self.screens[person, role]

    def do(self, person, command, exam=None, **fields):
        return self.api(person).do(command, **fields, **({"exam": exam} if exam else {}))

    def exam(self, exam, person=ASSISTANT):
        """As that person sees it. The assistant sees every exam."""
        self.board.nodes.catch_up()
        return self.api(person).ask("exams/" + exam)

    def tasks(self, exam, person=ASSISTANT):
        return {task["task"]: task for task in self.exam(exam, person)["tasks"]}

    def regulate(self, exam, protocol, urgency="p1"):
        revision = self.exam(exam)["revision"]
        self.do(REGULATOR, "claim", exam)
        self.do(REGULATOR, "accept", exam, protocol=protocol, urgency=urgency, relevance="yes",
                revision=revision)

    def acknowledge_change(self, person, exam):
        self.do(person, "ack_change", exam, revision=self.exam(exam)["revision"])

    def start_reading(self, reader, exam):
        """The reader is available only until this exam is offered."""
        self.screen(reader, "reader")
        self.do(reader, "set_reader", mode="free")
        wait_until(f"the offer of {exam}", lambda: self.exam(exam)["state"] == "OFFERED", TIMEOUT)
        self.do(reader, "accept_offer", exam)
        self.do(reader, "set_reader", mode="away")

    def sign(self, reader, exam, text, **fields):
        return self.do(reader, "sign", exam, text=text, **fields)
