"""Takes an exam with marked fields from its order to its report, and looks for the markers on the screens."""
import json
import os
import tempfile
import time

from federation import wait_until
from hospitals import mllp
from support.board.world import SITE, TIMEOUT
from support.hl7.marked_messages import SHAPES, AdministrativeList, Patient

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
  const buttons = [...document.querySelectorAll('main button:not(.reg-ringing)')];  // that one only scrolls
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


class MarkedExam:
    """After play(), `faults` says which markers were lost, and where."""

    def __init__(self, world, screens, number, state, groups, chance):
        self.world, self.screens, self.state, self.groups = world, screens, state, groups
        self.patient, self.chance = Patient(number), chance
        self.exam, self.is_changed = "", False
        self.expected, self.of_requester, self.faults = [], [], []

    def send(self, message):
        answer = mllp.send_to(self.world.nodes.port(SITE, "ch-gap-ris"), message, TIMEOUT)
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
        self.patient.fields["OBR"][4] = self.patient.fields["OBR"][4].replace("genou", "genou droit et jambe")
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
            shown = {key: record[key] for key in ("modality", "side", "procedure", "revision")}
            self.do(role, "ack_change", **shown)

    def play(self):
        self.mark("order", self.groups[0])
        answer = self.send(self.patient.message("ORM^O01", "NW"))
        self.exam = answer.split("exam=")[1].split()[0]
        self.regulate()
        self.acquire()
        self.read()
        record = self.record()
        for task in record["tasks"]:
            if task["owner"] in ("regulator", "assistant"):
                self.do("regulator", "close_task", task=task["task"], reason="vu",
                        revision=record["revision"])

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
                region="limb", revision=self.record()["revision"])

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
