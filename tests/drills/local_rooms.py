"""A centre that works alone. Its two timers are 10 seconds instead of 60."""
import os
import shutil
from pathlib import Path

from centres import line_is_cut, line_is_repaired
from drill import At, Drill, pages_of
from federation import Trouble, wait_until
from federation.cut import shorten_timers, wait_for_state
from hospitals import messages, mllp
from scene import BOTH_PHONES, CHECK, Scene, hospital_listens
from stage import OFFICE, Stage

SITES, CENTRE, READER, TIMER_SECONDS = ("lyon", "bordeaux", "marseille"), "marseille", "107", 10
REQUESTER = 501  # of a hospital of that centre
STATE = At(CENTRE, "vigie local", asks_own_node=True)


def timers_are_short(stage: Stage) -> None:
    shorten_timers(stage, CENTRE, TIMER_SECONDS)


def has_open_page(stage: Stage, alert: str) -> bool:
    return "firing" in {row["who"]: row["status"] for row in stage.calls(alert, 0)}.values()


def centre_is_cut_off(stage: Stage) -> None:
    """A centre is cut off (its timers are 10 s)."""
    wait_for_state(stage, CENTRE, "closed", every=1)
    # An Alertmanager does not page again for an alert that it has not yet reported as resolved.
    alerts = pages_of("VigieWorksAlone")
    wait_until("the end of the last cut's pages", lambda: not any(
        stage.is_active(alert) or has_open_page(stage, alert) for alert in alerts), 180, every=1)
    line_is_cut(stage)


def reader_confirms(stage: Stage) -> None:
    """A reader at the centre confirms."""
    wait_for_state(stage, CENTRE, "awaiting", every=1)
    stage.vigie("local", "confirm", config=stage.person(int(READER)), code=None)


def centre_works_alone(stage: Stage) -> None:
    """A centre is cut off, and a reader confirms that it works alone."""
    centre_is_cut_off(stage)
    reader_confirms(stage)
    wait_for_state(stage, CENTRE, "open", every=1)


def folder_is_blocked(stage: Stage) -> None:
    """A file takes the place of the local room's folder, and the centre is cut off."""
    Path(stage.path(CENTRE, "data.local")).touch()
    centre_is_cut_off(stage)
    reader_confirms(stage)


def file_is_removed(stage: Stage) -> None:
    """The file is removed, and the centre opens its local room."""
    os.remove(stage.path(CENTRE, "data.local"))
    stage.vigie("local", "confirm", config=stage.person(int(READER)), code=None)
    wait_for_state(stage, CENTRE, "open", every=1)


def reader_keeps_an_exam(stage: Stage) -> None:
    """A reader does not sign a local exam when the centre returns."""
    reader = stage.desk(READER, "read", "--accept-at-once")
    centre_works_alone(stage)
    exam = stage.rows("submit", "-o", "KEPT", "-e", "ch-gap", "--images-complete", "--images", "9",
                      config=stage.person(REQUESTER))[0]["exam"]
    reader.hears("local", state="open")
    reader.type(f"reguler prendre {exam}")
    reader.hears("claimed", exam=exam)
    reader.type("reguler accepter CRANE-TDM v2 p1")
    reader.hears("reading", 120, exam=exam)
    line_is_repaired(stage)


def reader_signs(stage: Stage) -> None:
    """The reader signs."""
    stage.desk(READER, "read").type("signer Pas de saignement.")


def unknown_order_is_cancelled(stage: Stage) -> None:
    """A centre that works alone acknowledges the cancellation of an unknown order, and returns."""
    centre_works_alone(stage)
    send(stage, messages.order("UNKNOWN", control="CA", obr={4: "", 24: ""}), b"ack=LOCAL")
    line_is_repaired(stage)


def send(stage: Stage, message: str, expected: bytes) -> None:
    with stage.net.connect(CENTRE, stage.port(CENTRE, "ch-gap-ris"), 10) as connection:
        if expected not in (reply := mllp.exchange(connection, message)):
            raise Trouble(f"the message was answered {reply!r}")


def side_changes_during_a_cut(stage: Stage) -> None:
    """A centre that works alone acknowledges a change of side to an earlier order."""
    def order(control: str, side: str) -> str:
        return messages.order("SIDE", control=control, obr={4: "ZBQK002^Thorax^CCAM", 24: "", 46: side})
    send(stage, order("NW", "L"), b"MSA|AA")
    centre_works_alone(stage)
    send(stage, order("XO", "R"), b"ack=LOCAL")


def disk_is_lost_during_a_cut(stage: Stage) -> None:
    """A centre that works alone loses its disk, and rejoins."""
    centre_works_alone(stage)
    stage.nodes[CENTRE].terminate(30)
    for folder in ("data", "data.local"):
        shutil.rmtree(stage.path(CENTRE, folder))
    os.remove(stage.path(CENTRE, "data.guard"))
    line_is_repaired(stage)
    stage.vigie("site", "rejoin", CENTRE, "--wait", "30")
    stage.nodes[CENTRE].start()
    stage.vigie("site", "promote", CENTRE, "--wait", "60")


def hospitals_have_resent(stage: Stage) -> None:
    """The duty head closes each hospital's task."""
    desk = stage.desk("401", "duty")
    desk.type("prendre")
    for row in stage.ask("status")["outstanding"]:
        desk.type("renvoi-fait " + row["establishment"])


ALONE = Scene("alone", SITES, (
    (Drill("VigieLocalRoomUnusable", folder_is_blocked, (
        At(CENTRE, "journalctl -u vigied | grep local_room_unusable"), file_is_removed, line_is_repaired),
        ends=CHECK),),
    (Drill("VigieAwaitsConfirmation", centre_is_cut_off, (STATE, reader_confirms, line_is_repaired),
           grows=TIMER_SECONDS, ends=CHECK, calls=BOTH_PHONES),),
    (Drill("VigieWorksAlone", centre_works_alone, (STATE, line_is_repaired), lasts=TIMER_SECONDS, ends=CHECK,
           calls=BOTH_PHONES),)), timers_are_short)
RETURN = Scene("return", SITES, (
    (Drill("VigieReturnStuck", reader_keeps_an_exam, (STATE, reader_signs), grows=2 * TIMER_SECONDS,
           shorter={"15m": "1m"}, lasts=30, ends=CHECK),),
    (Drill("VigieStoredMessageRefused", unknown_order_is_cancelled, (
        At(OFFICE, "vigie exams tasks"), At(CENTRE, "journalctl -u vigied | grep stored_message_")),
        grows=2 * TIMER_SECONDS, shorter={"[15m]": "[2m]"}, lasts=120),),
    (Drill("VigieSideUnacknowledged", side_changes_during_a_cut, (
        At(CENTRE, "vigie incidents", asks_own_node=True), line_is_repaired), shorter={"2m": "20s"}),),
    (Drill("VigieResendNeeded", disk_is_lost_during_a_cut, (
        At(OFFICE, "vigie incidents"), hospitals_have_resent)),)),
    timers_are_short, hospital_listens)
