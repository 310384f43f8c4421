"""For `ops/check upgrade`: a hospital gets its protocols before and after the level rises."""
import contextlib

from federation import kill, wait_until
from federation.desk import Desk
from hospitals import messages, mllp
from story.hl7_text import Ack
from support.nodes import Nodes

FEED = "ch-gap-ris"
TIMEOUT = 90  # seconds; only a hang reaches it


def check(nodes: Nodes, new: str) -> None:
    """@param nodes Three centres of the older release, not yet started. @raise Trouble"""
    def upgrade(site: str) -> None:
        nodes.stop(site)
        nodes.start(site)

    def has_protocol(text: str) -> None:
        wait_until(f"the protocol ({text})",
                   lambda: hospital.messages and text in messages.decoded(hospital.messages[-1]), TIMEOUT)

    hospital = mllp.Receiver()
    results = f'results = "{hospital.url}"'
    for site in nodes.sites:
        nodes.edit(f"{site}/site.toml", (r"(?m)^results = .*", results),
                   ('protocol_ack = "none"', 'protocol_ack = "client"'))
    with contextlib.ExitStack() as cleanup:
        cleanup.callback(hospital.close)
        cleanup.callback(nodes.end)
        nodes.start()
        nodes.bin = new
        upgrade("marseille")  # the hospital's home centre
        order = messages.order("U1", procedure="TDM abdomen")
        (exam,) = Ack(mllp.send_to(nodes.port("marseille", FEED), order, TIMEOUT)).exams()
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
