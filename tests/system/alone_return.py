"""The parts of `ops/check alone` about the time after the link is back."""
import argparse
import os
import shutil
import threading
import time

import hl7_sender
from alone_centre import OTHER_HOSPITAL, AloneCentre, Ward, expect, stroke, with_side
from federation import Trouble, stop, wait_until
from federation.cut import TIMEOUT, local_state, wait_for_state

SIDE_SECONDS_MAX, FLAPPING_SECONDS_MAX, THIN_SECONDS_MAX = 3, 15, 10
BACKLOG_PATIENTS, BACKLOG_SECONDS_MAX = 400, 5
DOWN_SECONDS, PERIOD_SECONDS = 6, 60
FINISHED_EXAMS, SHARED_EXAMS, THIN_BITS_PER_SECOND = 500, 300, 256_000


def within(seconds: float, limit: int, what: str) -> str:
    result = f"{what} after {seconds:.1f} s"
    expect(seconds < limit, f"{result}; the target is {limit} s")
    return result


def side(nodes: AloneCentre, _options: argparse.Namespace) -> str:
    """Then a reader of the centre gets shared work, while its local room still exists."""
    def elsewhere(key: str) -> object:
        return nodes.ask("exam", exam, config=regulator)[key]
    regulator = nodes.person(nodes.remote("regulator"))
    nodes.own.send("SIDE", with_side("SIDE", "NW", "L"))
    exam = nodes.own.send("SIDE", with_side("SIDE", "SC", "L"))[0]
    wait_until("the exam to be ready", lambda: elsewhere("ready_at"), TIMEOUT, every=0.5)
    nodes.work_alone()
    for count in range(200):
        nodes.own.send(f"UNKNOWN{count}", hl7_sender.cancellation(f"UNKNOWN{count}"))
    nodes.own.send_alone("SIDE", with_side("SIDE", "XO", "R"))
    handed_over = nodes.image_a_stroke(nodes.own, "WAITS")
    served = nodes.repair()
    wait_until("the new side", lambda: elsewhere("side") == "right", TIMEOUT, every=0.1)
    result = within(time.monotonic() - served, SIDE_SECONDS_MAX, "behind 200 messages, the side was shared")
    nodes.automatic_reader(nodes.readers[0]).hears("signed", TIMEOUT, exam=handed_over)
    nodes.wait_for_report("WAITS", "F")
    nodes.wait_for_hand_over()
    nodes.check_agreement()
    return result


def backlog(nodes: AloneCentre, _options: argparse.Namespace) -> str:
    """The allergic patient's order comes after the link is back."""
    def ask(*words: str) -> dict:
        return nodes.ask(*words, config=nodes.person(nodes.remote("regulator")))
    nodes.work_alone()
    for patient in (f"P{count}" for count in range(BACKLOG_PATIENTS)):
        nodes.own.send_alone(patient, with_side(patient, "NW", "L"))
        nodes.own.send(patient, ["AL1|1|DA|^Latex|SV"], kind="ADT^A08")
    for patient in ("WAITS", "ALLERGIC"):
        nodes.own.send(patient, ["AL1|1|DA|^Iode|SV"], kind="ADT^A08")
    waiting = nodes.image_a_stroke(nodes.own, "WAITS")
    reader = nodes.remote_reader()
    served = nodes.repair()
    reader.hears("signed", TIMEOUT, exam=waiting)
    exam = nodes.own.send("ALLERGIC", stroke("ALLERGIC"))[0]
    wait_until("the allergy", lambda: ask("exam", exam)["order"].get("hazards"), TIMEOUT, every=0.2)
    result = within(time.monotonic() - served, BACKLOG_SECONDS_MAX, "the stroke and the allergy were shared")
    nodes.wait_for_hand_over()
    nodes.check_agreement()
    return result


def flapping(nodes: AloneCentre, _options: argparse.Namespace) -> str:
    """A stroke is ordered at a different moment of each drop, and another after it."""
    def time_a_stroke() -> None:
        number, ordered = f"STROKE{len(delays)}", time.monotonic()
        nodes.own.send(number, stroke(number))
        nodes.own.send(number, stroke(number, "SC", "CM"))
        nodes.wait_for_report(number, "F")
        delays.append(time.monotonic() - ordered)
    delays: list[float] = []
    nodes.remote_reader()
    nodes.work_alone()
    nodes.repair()
    for delay in (0, 2, 5):
        next_drop = time.monotonic() + PERIOD_SECONDS
        nodes.cut(nodes.centre)
        threading.Timer(DOWN_SECONDS, nodes.heal).start()
        time.sleep(delay)
        time_a_stroke()
        time_a_stroke()
        time.sleep(max(0.0, next_drop - time.monotonic()))
    wait_for_state(nodes, nodes.centre, "closed")
    statuses = [nodes.statuses(f"STROKE{count}") for count in range(len(delays))]
    expect(statuses == [["F"]] * len(delays), f"the hospital received the statuses {statuses}")
    nodes.check_agreement()
    return within(max(delays), FLAPPING_SECONDS_MAX, f"the slowest of {len(delays)} strokes was read in Lyon")


def thin(nodes: AloneCentre, _options: argparse.Namespace) -> str:
    remote, local = nodes.remote_reader(), nodes.automatic_reader(nodes.readers[0])
    nodes.work_alone()
    for count in range(FINISHED_EXAMS):
        nodes.own.send_alone(f"F{count}", hl7_sender.order(f"F{count}", 1500, ready=True))
    elsewhere = Ward(nodes, nodes.sites[0], OTHER_HOSPITAL)
    for count in range(SHARED_EXAMS):
        elsewhere.send(f"S{count}", hl7_sender.order(f"S{count}", 1500))
    wait_until("the reports", lambda: len(nodes.reports()) >= FINISHED_EXAMS, TIMEOUT, every=1)
    stop(local.process)
    exam = nodes.image_a_stroke(nodes.own, "WAITS")
    nodes.network.throttle(nodes.centre, THIN_BITS_PER_SECOND, 0.220)
    losses = nodes.count_in_log("out_of_service")
    served = nodes.repair()
    remote.hears("signed", TIMEOUT, exam=exam)
    result = within(time.monotonic() - served, THIN_SECONDS_MAX, "the stroke was read in Lyon")
    nodes.wait_for_hand_over()
    result += f", and {FINISHED_EXAMS} exams were imported after {time.monotonic() - served:.0f} s"
    expect(nodes.count_in_log("out_of_service") == losses, f"{result}, but the centre lost service")
    nodes.check_agreement()
    return result


def dead(nodes: AloneCentre, _options: argparse.Namespace) -> str:
    """The last cut outlasts the local reader's shared session, which the import does not wait for."""
    readers = [nodes.desk("read", person) for person in (nodes.remote("reader"), nodes.readers[0])]
    nodes.cut(nodes.centre)
    time.sleep(50)
    nodes.repair()
    time.sleep(3)
    nodes.cut(nodes.centre)
    cut = time.monotonic()
    wait_for_state(nodes, nodes.centre, "awaiting")
    result = within(time.monotonic() - cut, 50, "in the second drop, a confirmation was awaited")
    nodes.work_alone()
    nodes.image_a_stroke(nodes.other, "TWICE")
    nodes.desk("regulate", nodes.remote("regulator"), "--auto", "--think-seconds", "0")
    for segments in (stroke("TWICE"), stroke("TWICE", "SC", "CM")):
        Ward(nodes, nodes.sites[0], OTHER_HOSPITAL).send("TWICE", segments)
    for reader in readers:
        reader.hears("offered", TIMEOUT)
        reader.type("accepter")
        reader.hears("reading", TIMEOUT)
        reader.type("signer Pas de saignement.")
    time.sleep(70)
    nodes.heal()
    for reader in readers:
        reader.hears("read_twice", 30)
    return result + "; both readers learnt of a second reading"


def restored(nodes: AloneCentre, _options: argparse.Namespace) -> str:
    folder, backup = nodes.path(nodes.centre), nodes.path("backup")
    nodes.work_alone()
    exam = nodes.image_a_stroke(nodes.own, "ONCE")
    nodes.kill9(nodes.centre)
    shutil.copytree(folder, backup)
    nodes.spawn(nodes.centre)
    nodes.automatic_reader(nodes.readers[0])
    nodes.wait_for_report("ONCE", "F")
    nodes.repair()
    wait_for_state(nodes, nodes.centre, "closed")
    nodes.kill9(nodes.centre)
    shutil.rmtree(folder)
    shutil.move(backup, folder)
    nodes.spawn(nodes.centre)
    try:
        exams = nodes.own.send("REFUSED", stroke("REFUSED"), 20)
    except Trouble:
        exams = []
    expect(not exams, "the restored node acknowledged an order")
    nodes.wait_for_log("local_room_frozen")
    expect(local_state(nodes, nodes.centre) == "closed", "the restored node works alone")
    nodes.kill9(nodes.centre)
    shutil.rmtree(nodes.path(nodes.centre, "data"))
    os.remove(nodes.path(nodes.centre, "data.guard"))
    nodes.vigie("site", "rejoin", nodes.centre, "--wait", "30")
    closings = nodes.count_in_log("local_room_closed")
    nodes.start(nodes.centre)
    wait_until("the closing", lambda: nodes.count_in_log("local_room_closed") > closings, TIMEOUT, every=0.5)
    nodes.wait_for_hand_over()
    states = [(row["exam"], row["state"]) for row in nodes.ask("exams")["exams"]]
    expect(states == [(exam, "DELIVERED")], f"the shared room has {states}")
    expect(len(nodes.reports()) == 1, f"the hospital received {nodes.reports()}")
    return "the restored node froze its local room, and handed it over after its rejoin"
