"""For `ops/check upgrade`: a hospital gets its protocols before and after the level rises."""
import contextlib
import socket

from support.hl7.reports import FEED, TIMEOUT, Hospital, order
from hospitals import mllp
from story.hl7_text import Ack
from federation import Trouble
from federation import kill
from federation import wait_until
from federation.desk import Desk
from support.nodes import Nodes


def check(nodes: Nodes, new: str) -> None:
    """@param nodes Three centres of the older release, not yet started. @raise Trouble"""
    def upgrade(site: str) -> None:
        nodes.stop(site)
        nodes.start(site)

    def has_protocol(text: str) -> None:
        wait_until(f"the protocol ({text})", lambda: text in str(hospital.about("U1")[-1]), TIMEOUT)

    hospital = Hospital()
    results = f'results = "mllp://127.0.0.1:{hospital.socket.getsockname()[1]}"'
    for site in nodes.sites:
        nodes.edit(f"{site}/site.toml", (r"(?m)^results = .*", results),
                   ('protocol_ack = "none"', 'protocol_ack = "client"'))
    with contextlib.ExitStack() as cleanup:
        cleanup.callback(hospital.socket.close)
        cleanup.callback(nodes.end)
        nodes.start()
        nodes.bin = new
        upgrade("marseille")  # the hospital's home centre
        with socket.create_connection(("127.0.0.1", nodes.port("marseille", FEED)), TIMEOUT) as line:
            (exam,) = Ack(mllp.exchange(line, order("U1"))).exams()
        nodes.vigie("regulate", "--auto", "--count", "1", "--think-seconds", "0")
        has_protocol("ORC|OK")
        upgrade("lyon")
        upgrade("bordeaux")
        wait_until("the protocol's row", lambda: nodes.ask("exam", exam)["deliveries"], TIMEOUT)
        kill(nodes.running.pop("marseille"))
        regulator = Desk(nodes, "regulate")
        cleanup.callback(regulator.end)
        regulator.type(f"reviser {exam} COLIQUE-TDM v1 : sans injection")
        has_protocol("COLIQUE")
