"""After the story the night goes on, and whoever opens a board's link takes part in it.

    python3 ops/story/night.py FOLDER BIN

Whenever a link is opened there is something to do, because this program keeps a stock of work for each
role: requests to regulate, exams to read, a question for the hospital, a cancellation for the duty head.
"""
import os
import re
import subprocess
import sys
import time
from collections.abc import Iterator
from typing import Any

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [HERE, os.path.dirname(HERE)]

import generator  # noqa: E402
import hospital  # noqa: E402
from boards import open_board, open_lyon, second_name  # noqa: E402
from clients import Client, HeldReader  # noqa: E402
from demonstration import SUSPENDED, TIMEOUT, Demonstration  # noqa: E402
from federation import ASSISTANT, Trouble, launch, wait_until  # noqa: E402
from hospitals import traffic  # noqa: E402
from hospitals.catalogue import KINDS  # noqa: E402
from hospitals.stories import HOSPITALS, Hospital, Stories, Story  # noqa: E402

Row = dict[str, Any]
GUEST_HOSPITAL = generator.STAR
REQUESTS_IN_STOCK = 2
READINGS_IN_STOCK = 3
#: A request that a guest made is left this long, for the guest to regulate it too.
GUEST_SECONDS = 20
#: The automatic colleagues. None of them is a person whom a link logs in.
TECHNOLOGISTS = ("acquire", "--acquire-seconds", "3")
READERS = ("read", "--person", "102", "--person", "107", "--read-seconds", "45")
REGULATOR, HELD_READER = "202", 105
STOCKED = "every role has something to do"


def restore_timeouts(federation: Demonstration) -> None:
    """Offers, claims and the duty expire as in a real guard from now on."""
    path = federation.path("night.toml")
    text = federation.vigie("directory", "show")
    for rule, (_, usual) in SUSPENDED.items():
        text = re.sub(rf'(?m)^{rule} = "[^"]*"', f'{rule} = "{usual}"', text)
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)
    federation.vigie("directory", "apply", path)


def duty_head(federation: Demonstration) -> str:
    """The person who holds the duty, since nobody else may decide anything. A free duty is taken."""
    if not federation.ask("status")["duty"]["head"]:
        federation.vigie("duty", "--person", "401", "--say", "adjoint 405")
    name = federation.ask("status")["duty"]["head"]
    return next(str(one["id"]) for one in federation.toml("directory.toml")["person"] if one["name"] == name)


def begin(federation: Demonstration) -> dict[str, str]:
    """Starts the boards and the night, and waits until there is work for all. @return A link by role."""
    restore_timeouts(federation)
    log = federation.log_file("night")
    federation.run("night", [sys.executable, os.path.abspath(__file__), federation.folder, federation.bin])
    (reader,) = open_board(federation, "bordeaux", ["104"])
    regulator, overview = open_lyon(federation)
    head, requester = open_board(federation, "marseille", [duty_head(federation), "501"])

    def is_stocked() -> bool:
        federation.check_alive()
        with open(log, encoding="utf-8", errors="replace") as file:
            return STOCKED in file.read()
    wait_until("the night's first exams", is_stocked, TIMEOUT, log)
    return {"federation": overview, "reader": reader, "regulator": regulator, "duty head": head,
            "hospital": second_name(requester)}


def orders(hospitals: list[Hospital], seed: int) -> Iterator[Story]:
    """Single orders for a CT, without end. None is vital: a P0 would ring on every screen."""
    kinds = [kind for kind in KINDS if not kind.is_vital and kind.modality == "CT"]
    stories = Stories(seed)
    while True:
        yield stories.story(stories.random.choice(hospitals), generator.now(), stories.random.choice(kinds))


class Night:
    def __init__(self, federation: Demonstration):
        self.federation = federation
        everywhere = list(HOSPITALS)
        self.orders = orders(everywhere, 50000)
        self.guest_orders = orders([one for one in everywhere if one.name == GUEST_HOSPITAL], 50001)
        self.sent: dict[str, Story] = {}  # by exam
        self.guest_requests: dict[str, float] = {}  # by exam: when it was first seen
        self.cancel_asked = ""  # of the held reader's exam
        self.protocols = federation.toml("directory.toml")["protocol"]
        self.regulator = Client(federation, "night-regulator", ["regulate", "--person", REGULATOR],
                                has_history=False)
        self.reader: HeldReader | None = None
        self.start_worker(TECHNOLOGISTS)

    def start_worker(self, words: tuple[str, ...]) -> None:
        """It ends with this process."""
        launch([self.federation.program("vigie"), "-C", self.federation.path("client.toml"), *words, "--auto",
                "--patience", str(TIMEOUT)], self.federation.log_file("night"))

    def is_alive(self) -> bool:
        return self.regulator.is_alive() and (not self.reader or self.reader.is_alive())

    def restock(self) -> bool:
        """One round. @return Whether every role has something to do."""
        if not self.reader and not self.federation.guest_exam_waits():  # they would take it
            self.reader = HeldReader(self.federation, "night-reader", HELD_READER, has_history=False)
            self.start_worker(READERS)
        rows = self.federation.ask("exams", "open")["exams"]
        requested = sorted((row for row in rows if row["state"] == "REQUESTED"),
                           key=lambda row: str(row["received_at"]))
        has_question = any(row["state"] == "NEEDS_INFO" and row["establishment"] == GUEST_HOSPITAL
                           for row in rows)
        if not has_question:
            self.regulate(self.send(next(self.guest_orders)), "question Créatinine et allergies connues ?",
                          "ask_info")
        for _ in range(len(requested), REQUESTS_IN_STOCK + 1):
            self.send(next(self.orders))
        self.feed_readers(rows, requested)
        has_decision = not self.reader or self.keep_a_cancellation(self.reader, rows)
        has_reading = any(row["state"] == "READY" for row in rows)
        return has_question and has_decision and has_reading and bool(requested)

    def send(self, story: Story, cancels: bool = False) -> str:
        message = traffic.cancellation(story) if cancels else traffic.order(story)
        exams = hospital.send(message.payload, self.federation.doors(message.hospital, message.centre),
                              TIMEOUT).ack.exams()
        self.sent.update(dict.fromkeys(exams, story))
        return str(exams[0]) if exams else ""

    def feed_readers(self, rows: list[Row], requested: list[Row]) -> None:
        coming = sum(row["state"] in ("PROTOCOLLED", "ACQUIRING", "READY") for row in rows)
        own = [row["exam"] for row in requested if row["exam"] in self.sent]
        now = time.monotonic()
        guests = [row["exam"] for row in requested if row["exam"] not in self.sent
                  and now - self.guest_requests.setdefault(row["exam"], now) > GUEST_SECONDS]
        for exam in guests + own[:max(READINGS_IN_STOCK - coming, 0)]:
            self.regulate(exam, f"accepter {self.protocol_for(exam)}", "accepted")

    def protocol_for(self, exam: str) -> str:
        detail = self.federation.ask("exam", exam, config=self.federation.person(ASSISTANT))
        return str(max(self.protocols, key=lambda one: (
            one["modality"] == detail["modality"], one["region"] == detail["region"], not one.get("vital")
        ))["code"])

    def regulate(self, exam: str, line: str, done: str) -> None:
        """Claims the request and types `line`. A guest may be quicker: then nothing is done."""
        self.regulator.hears("request", exam=exam)
        for typed, wanted in ((f"prendre {exam}", "claimed"), (line, done)):
            self.regulator.said[:] = [row for row in self.regulator.said if row["op"] == "request"]
            self.regulator.type(typed)
            answers = (wanted, "refused", "refused_by_rule", "nothing", "usage")
            answer = wait_until(f"the answer to `{typed}`", lambda: next(
                (row for row in list(self.regulator.said) if row["op"] in answers), None),
                TIMEOUT, self.regulator.log)
            if answer["op"] != wanted:
                return

    def keep_a_cancellation(self, reader: HeldReader, rows: list[Row]) -> bool:
        """A hospital asks to cancel what the held reader reads, and the duty head decides. Once that is
        decided the reader signs and takes another. @return Whether a decision is pending."""
        exam = reader.in_hand()
        if any(row["exam"] == exam and "cancel_asked" in row["flags"] for row in rows):
            return True
        if exam in self.sent and exam != self.cancel_asked:
            self.cancel_asked = exam
            self.send(self.sent[exam], cancels=True)
        elif exam and "cancel_asked" not in self.federation.ask("exam", exam)["flags"]:
            reader.sign()
        return False


def main() -> int:
    folder, bin_dir = sys.argv[1:]
    federation = Demonstration(folder, bin_dir)
    federation.load()
    night, was_stocked = Night(federation), False
    while night.is_alive():
        try:
            if night.restock() and not was_stocked:
                was_stocked = True
                print(STOCKED, flush=True)
        except (OSError, Trouble, subprocess.SubprocessError) as error:  # a guest may kill a node
            print(f"the night's round failed: {error}", flush=True)
        time.sleep(2 if was_stocked else 0.2)
    print("the night ends: one of its consoles has stopped", flush=True)
    return 1


if __name__ == "__main__":
    sys.exit(main())
