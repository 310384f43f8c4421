"""ops/run --replay: on a running demonstration, what the federation view is there to show, at a pace that
a person can follow. A Marseille exam is read in Bordeaux, and a centre fails and returns."""
import time

from clients import HeldReader, stop_all
from demonstration import SITES, TIMEOUT, Demonstration
from federation import Trouble, wait_until
from report import Teller

READER, VICTIM = 106, "lyon"
READING_SECONDS, OUTAGE_SECONDS = 8, 20


def take_a_marseille_exam(federation: Demonstration, reader: HeldReader) -> str:
    """The reader signs other exams until the room offers one; the night keeps ordering them."""
    def held() -> str:
        exam = reader.in_hand()
        if not reader.seen("reading", exam=exam):
            return ""
        if federation.home_of(federation.ask("exam", exam)["establishment"]) == "marseille":
            return exam
        reader.sign()
        return ""
    return wait_until("an exam from a hospital of Marseille", held, TIMEOUT, federation.log_file("night"))


def play(federation: Demonstration, teller: Teller) -> None:
    """@raise Trouble"""
    missing = [name for name in (*SITES, "night") if not federation.is_alive(name)]
    if missing:
        raise Trouble(f"not running in {federation.folder}: {', '.join(missing)}; run ops/run first")
    if federation.guest_exam_waits():
        raise Trouble(f"the exam with images, {federation.guest_exam}, still waits for you: open it with the "
                      "reader's link first, or the scripted reader would take it")
    teller.act("Watch the federation view")
    reader = HeldReader(federation, "replay-reader", READER, has_history=False)
    try:
        teller.line("bordeaux", f"{reader.hears('attached')['who']} logs in")
        exam = take_a_marseille_exam(federation, reader)
        teller.line("bordeaux", f"reads {exam}, from a hospital of Marseille")
        time.sleep(READING_SECONDS)
        try:
            federation.kill9(VICTIM)
            teller.line(VICTIM, f"KILLED for {OUTAGE_SECONDS} s; the other two centres go on")
            time.sleep(OUTAGE_SECONDS)
        finally:
            federation.spawn(VICTIM)
        federation.wait_ready([VICTIM])
        teller.line(VICTIM, "has restarted from its disk and caught up")
        reader.type("absent")
        reader.sign()
        teller.line("bordeaux", f"signs {exam}")
    finally:
        stop_all([reader])
