"""The scene in which a centre works alone. Lyon and Bordeaux fail; Marseille opens its local waiting room,
reads a stroke and delivers it; the others return, and the exam reaches the shared room."""
from collections.abc import Callable
from pathlib import Path
from typing import Any

import generator
from clients import Client, HeldReader, stop_all
from demonstration import SITES, TIMEOUT, Demonstration
from federation import Trouble, wait_until
from federation.cut import shorten_timers, wait_for_state
from hospitals.catalogue import STROKE
from hospitals.traffic import Message
from senders import Senders

CENTRE, OTHERS = SITES[2], SITES[:2]
READER, REGULATOR, ORDER = 107, "201", "AUTONOMIE-1"
TIMER_SECONDS = 3


def message(control: str, status: str, what: str) -> Message:
    text = "\r".join((
        f"MSH|^~\\&|RIS|{generator.STAR}|VIGIE|GARDE|||ORM^O01|{ORDER}-{control}|P|2.5.1",
        f"PID|1||990001^^^{generator.STAR}^PI||VIGNAL^Simone||19510412|F",
        f"ORC|{control}|{ORDER}|||{status}",
        f"OBR|1|{ORDER}||{STROKE.ccam}^{STROKE.label}^CCAM|S{'|' * 19}CT", ""))
    return Message(generator.STAR, CENTRE, f"{ORDER}-{control}", (ORDER,), what, text.encode())


def restart(federation: Demonstration, *sites: str) -> None:
    federation.stop(sites)
    for site in sites:
        federation.spawn(site)
    federation.wait_ready(SITES)


def play(federation: Demonstration, senders: Senders, narrate: Callable[[str, str], None],
         reports: Callable[[], list[dict[str, Any]]]) -> None:
    """@param reports What the hospitals have received. @raise Trouble"""
    settings = Path(federation.settings(CENTRE))
    usual = settings.read_text("utf-8")
    shorten_timers(federation, CENTRE, TIMER_SECONDS)
    restart(federation, CENTRE)
    settings.write_text(usual, "utf-8")  # the node is restarted before a guest takes part
    reader = HeldReader(federation, "reader-alone", READER)
    regulator = Client(federation, "regulator-alone",
                       ["regulate", "--auto", "--think-seconds", "0", "--person", REGULATOR])

    def wait_for_report(status: str) -> None:
        wait_until(f"the report of {ORDER} with status {status}",
                   lambda: any((row["order"], row["status"]) == (ORDER, status) for row in reports()),
                   TIMEOUT, federation.log_file(CENTRE))
    try:
        regulator.hears("attached")
        who = reader.hears("attached")["who"]
        open_local_room(federation, narrate, who)
        exam = order_a_stroke(senders, regulator, narrate)
        reader.hears("reading", exam=exam)
        reader.sign("Occlusion de l'artère sylvienne gauche en M1. Conclusion : thrombectomie à discuter.")
        wait_for_report("P")
        narrate("hospital", f"receives the report of {who} as preliminary, because it also sends orders to "
                            "other centres; the reader is asked to phone")
        restart(federation, *OTHERS)
        narrate(CENTRE, f"Lyon and Bordeaux are back; after {TIMER_SECONDS} s of steady service it returns")
        wait_for_state(federation, CENTRE, "closed")
        wait_for_report("F")
        wait_until(f"{exam} to be DELIVERED",
                   lambda: str(federation.ask("exam", exam)["state"]) == "DELIVERED", TIMEOUT,
                   federation.log_file(CENTRE), 0.3)
        narrate("room",
                f"{exam} is imported into the shared room, and the hospital receives the final report")
    finally:
        stop_all([reader, regulator])


def open_local_room(federation: Demonstration, narrate: Callable[[str, str], None], reader: str) -> None:
    for site in OTHERS:
        federation.kill9(site)
        narrate(site, "KILLED")
    wait_for_state(federation, CENTRE, "awaiting")
    narrate(CENTRE,
            f"has no quorum for {TIMER_SECONDS} s (60 s in a real guard), and asks for a confirmation")
    federation.vigie("local", "confirm", config=federation.person(READER))
    wait_for_state(federation, CENTRE, "open")
    narrate(CENTRE, f"{reader} confirms: the centre works alone, with an empty local waiting room")


def order_a_stroke(senders: Senders, regulator: Client, narrate: Callable[[str, str], None]) -> str:
    ack = senders.send(message("NW", "", "a stroke"), CENTRE).ack
    if "ack=LOCAL" not in ack.text:
        raise Trouble(f"the stroke was answered {ack.code} {ack.text} {ack.error}")
    exam = str(ack.exams()[0])
    narrate(CENTRE, f"{generator.STAR} orders a stroke CT: {ack.text}")
    accepted = regulator.hears("accepted", exam=exam)
    narrate(CENTRE, f"{accepted['who']} accepts it here: protocol {accepted['protocol']}")
    senders.send(message("SC", "CM", "its images"), CENTRE)
    return exam
