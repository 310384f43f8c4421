"""Nothing that a hospital sends is dropped on the way to the screens.

Orders, changes and ADT messages with a unique marker in each field and component go through a node's MLLP
listener. The change and the ADT message arrive while the exam is in one of STATES. Each marker must then be
visible in Chromium to the regulator, the reader and (until the images are complete) the technologist, or
its place must be on the administrative list of ops/docs/hl7-fields.md.

    tests/e2e/board_markers_test.py BUILD [--seed N] [--rounds N] [--only CASE...] [--pages DIR]

One round sends every field in each kind of message and uses every state. Each further round pairs fields and
states differently; as many rounds as there are states try every pair.
"""
import argparse
import json
import os
import random
import socket
import sys
import tempfile
import time

from federation import wait_until
from federation.browser import Browser
from support.board.world import SITE, TIMEOUT, World
from support.hl7.marked_messages import SHAPES, AdministrativeList, Patient, field_groups

PEOPLE = {"regulator": "201", "technologist": "301", "reader": "104"}
STATES = ("REQUESTED", "NEEDS_INFO", "IN_REGULATION", "PROTOCOLLED", "ACQUIRING", "HELD", "READY", "OFFERED",
          "READING", "PRELIMINARY", "DELIVERED")
SCREEN_SECONDS = 60  # after which a marker counts as not shown
#: Opens the exam as a person would, if it is not open yet, and returns the visible text about it.
SHOWN_TEXT_SCRIPT = """
const [exam, isWhole] = arguments;
const own = `[data-exam="${exam}"]`;
const dialog = [...document.querySelectorAll('dialog[open]')].pop();
const regions = [...document.querySelectorAll(own)].filter((one) => !one.matches('li, tr, .reg-row, button'));
const isOpen = dialog || !isWhole && regions.some((one) => one.querySelector('dl'));
if (!isOpen) {
  const buttons = [...document.querySelectorAll('main button')];
  const wanted = buttons.find((one) => one.innerText.includes(isWhole ? 'Tout l’examen' : exam)) ||
      buttons.find((one) => one.matches(`:is(li, tr)${own} button`) || /^Examen suivant/.test(one.innerText));
  if (wanted) wanted.click();
  return '';
}
for (const region of regions) for (const folded of region.querySelectorAll('details')) folded.open = true;
return regions.map((one) => one.innerText).join('\\n');
"""


class Screens:
    """A tab for each role, under a host name of its own so that each has its own login."""

    def __init__(self, browser, world):
        self.browser, self.tabs = browser, {}
        for role, person in PEOPLE.items():
            browser.driver.switch_to.new_window("tab")
            browser.open(world.links[person].replace("127.0.0.1", f"{role}.localhost", 1))
            browser.reads("liaison ok", TIMEOUT)
            self.tabs[role] = browser.driver.current_window_handle

    def missing(self, role, exam, wanted, is_whole=False):
        """@param is_whole Look in the dialog with the whole file.
        @return The texts of `wanted` that the role's screen does not come to show."""
        self.browser.driver.switch_to.window(self.tabs[role])
        end = time.monotonic() + SCREEN_SECONDS
        while True:
            shown = self.browser.run(SHOWN_TEXT_SCRIPT, exam, is_whole).upper()
            absent = [text for text in wanted if text not in shown]
            if not absent or time.monotonic() > end:
                break
            time.sleep(0.1)
        if absent:
            self.browser.picture(os.path.join(tempfile.gettempdir(), f"vigie-markers-{role}.png"))
        self.browser.run("for (const one of document.querySelectorAll('dialog[open]'))"
                         "  one.dispatchEvent(new Event('cancel', {cancelable: true}))")
        return absent


class Case:
    """One exam from its order to its report."""

    def __init__(self, world, screens, number, state, groups, chance):
        self.world, self.screens, self.state, self.groups = world, screens, state, groups
        self.patient, self.chance = Patient(number), chance
        self.exam, self.is_changed = "", False
        self.expected, self.of_requester, self.faults = [], [], []

    def send(self, message):
        with socket.create_connection(("127.0.0.1", self.world.nodes.port(SITE, "ch-gap-ris")),
                                      TIMEOUT) as connection:
            connection.sendall(b"\x0b" + message + b"\x1c\r")
            answer = b""
            while b"\x1c" not in answer and (more := connection.recv(65536)):
                answer += more
        assert b"\rMSA|AA|" in answer, f"not accepted: {answer!r}\n{message.decode()}".replace("\r", "\n")
        return answer.decode()

    def mark(self, kind, places):
        self.patient.mark(kind, places, lambda: self.chance.choice(SHAPES))

    def do(self, role, command, **fields):
        return self.world.api(PEOPLE[role]).do(command, role, exam=self.exam, **fields)

    def record(self):
        return self.world.exam(self.exam)

    def reach(self, state):
        """Waits for the state. If it is this case's, the change and the ADT message arrive now."""
        wait_until(f"{self.exam} to be {state}", lambda: self.record()["state"] == state, TIMEOUT)
        if state != self.state or self.is_changed:
            return
        self.is_changed = True
        # The side changes too: after the protocol, that is what brings an exam back to the regulator.
        self.patient.fields["OBR"][46] = self.patient.fields["OBR"][46].replace("LT", "RT")
        self.patient.fields["OBR"][4] = self.patient.fields["OBR"][4].replace("genou", "genou et de la jambe")
        self.mark("change", self.groups[1])
        self.send(self.patient.message("ORM^O01", "XO"))
        self.mark("ADT", self.groups[2])
        self.send(self.patient.message("ADT^" + self.chance.choice(("A08", "A31", "A02", "Z99"))))
        self.check_payload()
        if STATES.index(state) > STATES.index("IN_REGULATION"):
            self.check_markers("regulator")

    def check_payload(self):
        """What the API lacks no screen can show: it is reported once, and not waited for."""
        administrative = AdministrativeList()
        record = self.record()
        stored = json.dumps([record["sealed"], record["procedure"], record["callback_phone"]]).upper()
        wanted = [mark for mark in self.patient.marks if not administrative.has(mark)]
        self.expected = [mark for mark in wanted if mark.name in stored]
        clinical = json.dumps([record["sealed"].get(key) for key in ("patient", "procedure", "context")])
        self.of_requester = [mark for mark in self.expected if mark.name not in clinical.upper()]
        is_cut = any(item["code"] == "cut" for item in record["sealed"]["context"])
        self.lost("the board's API" + " (which says that something was cut)" * is_cut,
                  [mark for mark in wanted if mark not in self.expected])

    def check_markers(self, role):
        if not self.is_changed:
            return
        # The technologist's panel leaves the requester's name and phone to the dialog with the whole file.
        apart = self.of_requester if role == "technologist" else []
        wanted = [self.exam] + [mark.name for mark in self.expected if mark not in apart]
        absent = self.screens.missing(role, self.exam, wanted)
        if apart:
            absent += self.screens.missing(role, self.exam, [mark.name for mark in apart], is_whole=True)
        if self.exam in absent:
            self.faults.append(f"the {role} cannot open it")
        else:
            self.lost(f"the {role}'s screen", [mark for mark in self.expected if mark.name in absent])

    def lost(self, where, marks):
        if marks:
            self.faults.append(f"{where} lacks " + ", ".join(map(str, marks)))

    def acknowledge(self, role):
        record = self.record()
        if "unacked_change" in record["flags"]:
            self.do(role, "ack_change", **{key: record[key] for key in ("modality", "side", "procedure")})

    def play(self):
        self.mark("order", self.groups[0])
        answer = self.send(self.patient.message("ORM^O01", "NW"))
        self.exam = answer.split("exam=")[1].split()[0]
        self.regulate()
        self.acquire()
        self.read()
        for task in self.record()["tasks"]:
            if task["owner"] in ("regulator", "assistant"):
                self.do("regulator", "close_task", task=task["task"], reason="vu")

    def regulate(self):
        self.reach("REQUESTED")
        if self.state == "NEEDS_INFO":
            self.do("regulator", "claim")
            self.do("regulator", "ask_info", question="Créatinine ?")
            self.reach("NEEDS_INFO")
            self.do("technologist", "provide_info", text="normale")
        if self.record()["state"] != "IN_REGULATION":
            self.do("regulator", "claim")
        self.reach("IN_REGULATION")
        self.check_markers("regulator")
        self.do("regulator", "accept", relevance="yes", protocol="MEMBRE-TDM v1", urgency="p2", modality="CT",
                region="limb")

    def acquire(self):
        self.reach("PROTOCOLLED")
        if self.state == "HELD":
            self.do("regulator", "hold", reason="patient au bloc")
            self.reach("HELD")
            self.do("regulator", "resume")
        if self.state == "ACQUIRING":
            self.do("technologist", "acquisition_started")
            self.reach("ACQUIRING")
        self.check_markers("technologist")
        self.acknowledge("technologist")
        self.do("technologist", "acquisition_complete", images=200)

    def read(self):
        reader = self.world.api(PEOPLE["reader"])
        self.reach("READY")
        reader.do("set_reader", "reader", mode="free")
        self.reach("OFFERED")
        epoch = self.record()["epoch"]
        self.do("reader", "accept_offer", epoch=epoch)
        reader.do("set_reader", "reader", mode="away")
        self.reach("READING")
        if self.state == "PRELIMINARY":
            self.do("reader", "preliminary", epoch=epoch, report=self.report_id(), text="Pas de fracture.")
            self.reach("PRELIMINARY")
        self.check_markers("reader")
        self.acknowledge("reader")
        self.do("reader", "sign", epoch=epoch, report=self.report_id(), text="Pas de fracture.")
        self.reach("DELIVERED")
        if self.state == "DELIVERED":
            self.check_markers("reader")
            self.acknowledge("reader")

    def report_id(self):
        return str(self.chance.getrandbits(60) + 1)


def cases(rounds):
    """By number: the state, and the fields that are marked in the order, the change and the ADT message."""
    groups = field_groups()
    third = len(groups) // 3
    for number in range(rounds * len(groups)):
        turn, at = divmod(number, len(groups))
        yield number, STATES[(at + turn) % len(STATES)], [groups[(at + n * third) % len(groups)]
                                                          for n in range(3)]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("build", help="the build folder")
    parser.add_argument("--seed", type=int, default=1, help="chooses how each field is filled")
    parser.add_argument("--rounds", type=int, default=1)
    parser.add_argument("--only", type=int, nargs="+", metavar="CASE")
    parser.add_argument("--pages", default="", help="serve the pages from this folder")
    options = parser.parse_args()
    os.environ["VIGIE_BIN"] = os.path.join(os.path.abspath(options.build), "bin")
    world, played = World(PEOPLE.values(), options.pages), []
    try:
        world.start()
        with Browser() as browser:
            screens = Screens(browser, world)
            for number, state, groups in cases(options.rounds):
                if not options.only or number in options.only:
                    chance = random.Random(f"{options.seed} {number}")
                    case = Case(world, screens, number, state, groups, chance)
                    played.append(case)
                    try:
                        case.play()
                    finally:
                        report(case, number, options)
    finally:
        world.end()
    print(f"{len(played)} exams, {sum(len(case.patient.marks) for case in played)} markers, "
          f"{sum(len(case.expected) for case in played)} of them looked for on the screens")
    return 0 if played and not any(case.faults for case in played) else 1


def report(case, number, options):
    for fault in case.faults:
        print(f"case {number}, {case.exam}, changed while {case.state}: {fault}", flush=True)
    if case.faults or sys.exc_info()[0]:
        print(f"replay: {sys.argv[0]} {options.build} --seed {options.seed} --rounds {options.rounds} "
              f"--only {number}", flush=True)


if __name__ == "__main__":
    sys.exit(main())
