"""What the demonstration's automatic hospitals and colleagues can do. People act through a board's API."""
import re
import socket
from typing import Any

from boards import login_link
from demonstration import TIMEOUT, Demonstration
from federation import Trouble
from federation.board import Board, Refused
from hospitals import mllp
from hospitals.scripts import IMAGES, critical_code
from hospitals.stories import Story
from hospitals.traffic import Message

Row = dict[str, Any]
REGULATOR = 202
#: For an exam whose story is unknown: nothing is invented about a guest's patient.
NO_FINDINGS = ("RÉSULTATS : Compte rendu d'un radiologue automatique, qui n'a vu aucune image.\n"
               "CONCLUSION : Examen de démonstration, sans interprétation.")
WITHOUT_CONTRAST = "Sans injection : contre-indication signalée."
CONTRAINDICATED = "Contre-indication signalée : appelez le régulateur pour choisir un autre examen."


def choose_protocol(exam: Row, story: Story | None, protocols: dict[str, Row]) -> Row | None:
    """The protocol that the request calls for or, if a hazard bears on its injection, one of the same region
    without. Another hazard rules an exam out, except a vital CT. The urgency is never lowered.
    @return The fields of the command `accept`; None: no protocol is safe."""
    advice = exam["protocols"]
    ranked = [*([story.kind.protocol] if story else []), *advice["suggested"]]
    if not ranked:
        return None
    wanted = protocols[ranked[0]]
    asked = story.urgency if story else exam["asked_urgency"]
    urgency = "p0" if wanted.get("vital") else min(asked, exam["urgency"])
    excluded = advice.get("contrast" if (urgency, wanted["modality"]) == ("p0", "CT") else "risks", ())
    if wanted["code"] not in excluded:
        return {"protocol": wanted["code"], "urgency": urgency}
    return next(({"protocol": code, "urgency": urgency, "instructions": WITHOUT_CONTRAST} for code in ranked
                 if code not in excluded and protocols[code]["region"] == wanted["region"]), None)


class Colleagues:
    def __init__(self, federation: Demonstration):
        self.federation = federation
        directory = federation.toml("directory.toml")
        self.names: dict[int, str] = {one["id"]: one["name"] for one in directory["person"]}
        self.protocols = {one["code"]: one for one in directory["protocol"]}
        self.technologists: dict[str, int] = {one["establishment"]: one["id"] for one in directory["person"]
                                              if "technologist" in one["roles"]}
        self.boards: dict[int, Board] = {}

    def ask(self, person: int, path: str, body: Row | None = None) -> Row:
        """@raise Refused"""
        if person not in self.boards:
            link = login_link(self.federation, person)
            self.boards[person] = Board(link.partition("/enter/")[0]).enter(link)
        try:
            return self.boards[person].ask(path, body)
        except Refused as refusal:
            if refusal.code == "log_in":  # it has expired
                del self.boards[person]
            raise

    def do(self, person: int, command: str, **fields: Any) -> None:
        self.ask(person, "commands/" + command, fields)

    def do_if_offered(self, person: int, role: str, exam: str, command: str, **fields: Any) -> None:
        for action in self.ask(person, f"exams/{exam}?role={role}").get("actions", []):
            if action["command"] == command:
                return self.do(person, command, exam=exam, **action.get("fixed", {}), **fields)

    def send(self, message: Message) -> str:
        """To the first centre that takes it. @return The exam."""
        answer = ""
        for _, host, port in self.federation.doors(message.hospital, message.centre):
            try:
                with socket.create_connection((host, port), TIMEOUT) as connection:
                    answer = mllp.exchange(connection, message.payload).decode("latin-1")
            except OSError as error:
                answer = str(error)
            if taken := re.search(r"exam=([\w-]+)", answer):
                return taken[1]
        raise Trouble(f"no centre took message {message.control_id}: {answer!r}")

    def phone_instructions(self, exam: str) -> None:
        self.do_if_offered(REGULATOR, "regulator", exam, "record_call", to="appel simulé")

    def ask_hospital(self, exam: str, question: str) -> None:
        self.do(REGULATOR, "claim", exam=exam)
        self.do(REGULATOR, "ask_info", exam=exam, question=question)
        self.phone_instructions(exam)

    def regulate(self, exam: str, story: Story | None) -> None:
        self.do(REGULATOR, "claim", exam=exam)
        detail = self.ask(REGULATOR, f"exams/{exam}?role=regulator")
        if choice := choose_protocol(detail, story, self.protocols):
            self.do(REGULATOR, "accept", exam=exam, relevance="pertinent", revision=detail["revision"],
                    **choice)
            self.phone_instructions(exam)  # such as a withdrawn injection
        else:
            reason = CONTRAINDICATED if detail["protocols"]["suggested"] else "Aucun protocole ne convient."
            self.do(REGULATOR, "refuse", exam=exam, reason=reason, called_back=True)

    def acquire(self, exam: str, hospital: str, modality: str) -> None:
        for command in ("ack_change", "ack_instructions"):
            self.do_if_offered(self.technologists[hospital], "technologist", exam, command)
        self.do(self.technologists[hospital], "acquisition_complete", exam=exam,
                images=IMAGES.get(modality, 2))

    def sign(self, reader: int, exam: str, story: Story | None) -> None:
        self.do_if_offered(reader, "reader", exam, "ack_change")
        text = story.report if story else NO_FINDINGS
        read_back = self.ask(reader, f"exams/{exam}/read-back", {"text": text})
        self.do(reader, "sign", exam=exam, text=text, critical=critical_code(story) if story else "",
                confirmed=read_back["confirmed"], seen=read_back.get("seen", 0))
