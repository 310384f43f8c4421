"""A centre is cut off, reads for its hospitals, and is killed during its return."""
import pathlib
import shutil
import struct
import tempfile
from concurrent.futures import ThreadPoolExecutor

import pytest

from alone_centre import OTHER_HOSPITAL, OVERSEAS, REGULATOR, AloneCentre, Ward, stroke, with_side
from federation import ASSISTANT, AUDITOR, Trouble, wait_until
from federation.cut import TIMEOUT, wait_for_state
from support.case import EndToEnd
from support.programs import bin_dir

pytestmark = pytest.mark.waits


class WorkingAlone(EndToEnd):
    def setUp(self):
        nodes = self.nodes = AloneCentre(tempfile.mkdtemp(prefix="vigie-e2e-"), bin_dir(), ("lyon", OVERSEAS))
        self.addCleanup(self.end)
        nodes.found(seconds=2)

    def end(self):
        """If a journal does not replay, the folder is kept as evidence."""
        self.nodes.end()
        shutil.rmtree(self.nodes.folder)

    def phone(self, patient):
        self.nodes.vigie("submit", "-e", OTHER_HOSPITAL, "--phoned", "--modality", "CT", "--procedure", "AVC",
                         "--name", "ESSAI", "--given", patient)

    def test_hazards_and_repeated_requests_are_noticed_in_the_other_room(self):
        nodes, iodine = self.nodes, ["AL1|1|DA|^Iode|SV"]
        self.phone("CLAIRE")
        waiting, imaged = (nodes.other.send("ANNE", stroke(number))[0] for number in ("WAITING", "IMAGED"))
        nodes.regulator.hears("accepted", TIMEOUT, exam=imaged)
        nodes.other.send("ANNE", stroke("IMAGED", "SC", "CM"))
        nodes.regulator.process.terminate()
        nodes.regulator.end()
        regulator = nodes.desk("regulate", REGULATOR)  # the automatic one prints no tasks

        nodes.cut(OVERSEAS)
        wait_for_state(nodes, OVERSEAS, "open")
        regulator.hears("local", TIMEOUT, state="open")
        nodes.other.send_alone("ANNE", stroke("ALLERGIC") + iodine)
        local = nodes.other.send_alone("BERTHE", stroke("LOCAL"))
        Ward(nodes, "lyon", OTHER_HOSPITAL).send("BERTHE", stroke("ELSEWHERE") + iodine)
        regulator.hears("rings", TIMEOUT, event="TaskOpened")
        self.phone("DENISE")
        written = [nodes.other.send_alone(name, stroke(name)) for name in ("CLAIRE", "DENISE", "EMMA")]
        regulator.hears("rings", TIMEOUT, event="TaskOpened", exam=written[0])

        nodes.heal()
        wait_for_state(nodes, OVERSEAS, "closed")
        for number in (waiting, imaged, local):
            exam = nodes.ask("exam", number, config=nodes.person(REGULATOR))
            self.assertEqual([one["kind"] for one in exam["order"]["hazards"]], ["allergy"], number)
            self.assertEqual([one["task"] for one in exam["tasks"]],
                             ["phoned_before" if number == local else "review_change"])
        self.assertEqual([[one["task"] for one in nodes.ask("exam", number)["tasks"]] for number in written],
                         [["phoned_before"], ["phoned_before"], []])
        nodes.check_agreement()

    @pytest.mark.short
    def test_strokes_are_delivered_during_a_cut_and_reach_the_shared_room(self):
        nodes = self.nodes
        nodes.automatic_reader(nodes.readers[0])
        earlier = nodes.own.send("BEFORE", stroke("BEFORE"))[0]
        nodes.regulator.hears("accepted", TIMEOUT, exam=earlier)

        nodes.cut(OVERSEAS)
        wait_for_state(nodes, OVERSEAS, "open")
        nodes.image_a_stroke(nodes.own, "OWN")
        nodes.image_a_stroke(nodes.other, "OTHER")
        nodes.own.send_alone("BEFORE", stroke("BEFORE", "SC", "CM") + ["OBX|1|NM|C^Creatinine^L||70|umol/L"])
        for number, status in {"OWN": "F", "OTHER": "P", "BEFORE": "P"}.items():
            nodes.wait_for_report(number, status)

        nodes.heal()
        nodes.wait_for_log("local_room_returning")
        nodes.kill9(OVERSEAS)
        nodes.start(OVERSEAS)
        wait_for_state(nodes, OVERSEAS, "closed")
        wait_until("three delivered exams in Lyon", lambda: ["DELIVERED"] * 3 == [
            row["state"] for row in nodes.ask("exams", config=nodes.only("lyon"))["exams"]], TIMEOUT, every=1)
        self.assertEqual([nodes.statuses(number) for number in ("OWN", "OTHER", "BEFORE")],
                         [["F"], ["P", "F"], ["P", "F"]])
        found = nodes.ask("patient", "find", "ch-gap", "BEFORE", "--reason", "1",
                          config=nodes.person(AUDITOR))
        self.assertEqual(len(found["memos"]), 1, "the creatinine that only the local room was sent")
        nodes.check_agreement()
        trail = pathlib.Path(nodes.path(OVERSEAS, "data.audit")).glob("*.log")
        self.assertIn("room=local feed=", "".join(file.read_text(encoding="utf-8") for file in trail))

    def halt(self, site, entry):
        """Restarts the node as after three crashes at that entry (actors/host/base/black_box.cpp)."""
        self.nodes.kill9(site)
        with open(self.nodes.path(site, "data", "applying"), "r+b") as box:
            crashes = (entry, 3, struct.unpack("<5Q", box.read(40))[3])
            checksum = 0x56494749454e0a01
            for part in crashes:
                checksum = (checksum ^ part) * 0x9e3779b97f4a7c15 % 2**64
            box.seek(0)
            box.write(struct.pack("<5Q", 0, *crashes, checksum))
        self.nodes.spawn(site)

    def test_a_stroke_is_read_while_every_centre_is_halted(self):
        nodes = self.nodes
        nodes.automatic_reader(nodes.readers[0])
        exam = nodes.own.send("CRASHES", stroke("CRASHES"))[0]
        entry = nodes.ask("exam", exam, config=nodes.person(REGULATOR))["timeline"][0]["index"]
        for site in nodes.sites:
            self.halt(site, entry)
        wait_for_state(nodes, OVERSEAS, "open")
        dump = nodes.vigie("journal", "dump", nodes.path("lyon"), "--from", str(entry), config=None)
        self.assertIn('"CRASHES"', dump.splitlines()[0])
        with self.assertRaisesRegex(Trouble, "Erreur interne"):
            nodes.own.send_alone("CRASHES", stroke("CRASHES"))
        nodes.image_a_stroke(nodes.own, "HALTED")
        nodes.wait_for_report("HALTED", "P")

        for site in nodes.sites:
            nodes.kill9(site)
            pathlib.Path(nodes.path(site, "data", "applying")).unlink()
        nodes.start()
        nodes.wait_for_report("HALTED", "F")
        wait_for_state(nodes, OVERSEAS, "closed")
        nodes.check_agreement()

    def check_every_tool(self, kinds, *texts):
        """From a client file that begins with Lyon, and from one that begins with the other centre."""
        nodes = self.nodes
        head, *centres = pathlib.Path(nodes.path("client.toml")).read_text("utf-8").split("[[centre]]")
        pathlib.Path(nodes.path("there.toml")).write_text("[[centre]]".join([head, *centres[::-1]]), "utf-8")
        tools = {"status --check-exams --wide": 75, "incidents": 0, "doctor": 75}
        with ThreadPoolExecutor(2 * len(tools)) as pool:
            runs = {(words, config): pool.submit(nodes.vigie, *words.split(), config=config, code=code)
                    for config in ("client.toml", "there.toml") for words, code in tools.items()}
        for name, run in runs.items():
            for text in texts:
                self.assertIn(text, run.result(), name)
            self.assertNotIn("vigienodedown", run.result())
        for kind in kinds:
            self.assertRegex(nodes.http(OVERSEAS, "/metrics"), f'vigie_outstanding_seconds.*kind="{kind}"')

    def reader_who_tries_lyon_first(self, person):
        file = pathlib.Path(self.nodes.person(person))
        head = file.read_text("utf-8").partition("[[centre]]")[0]
        _, *centres = pathlib.Path(self.nodes.path("client.toml")).read_text("utf-8").partition("[[centre]]")
        file.write_text(head + "".join(centres), "utf-8")
        return self.nodes.automatic_reader(person)

    def test_a_reader_who_is_connected_elsewhere_gets_the_exams_of_their_own_centre(self):
        self.reader_who_tries_lyon_first(self.nodes.readers[0])
        self.nodes.cut(OVERSEAS)
        wait_for_state(self.nodes, OVERSEAS, "open")
        self.nodes.image_a_stroke(self.nodes.other, "READ")
        self.nodes.wait_for_report("READ", "P")

    def test_a_reader_whose_own_centre_is_down_is_notified_of_another_local_room(self):
        reader = self.reader_who_tries_lyon_first(self.nodes.remote("reader"))
        self.nodes.kill9("lyon")
        reader.hears("local", TIMEOUT, site=OVERSEAS, state="open")

    def test_every_tool_shows_the_local_work_and_then_its_loss(self):
        nodes = self.nodes
        sided = nodes.own.send("SIDED", with_side("SIDED", "NW", "L"))[0]
        nodes.own.send("SIDED", with_side("SIDED", "SC", "L"))
        nodes.cut(OVERSEAS)
        wait_for_state(nodes, OVERSEAS, "open")
        nodes.own.send_alone("SIDED", with_side("SIDED", "XO", "R"))
        reader = nodes.automatic_reader(nodes.readers[0])
        read = nodes.image_a_stroke(nodes.other, "READ")
        nodes.wait_for_report("READ", "P")
        reader.process.terminate()
        reader.end(TIMEOUT)
        waiting = nodes.image_a_stroke(nodes.own, "WAITS")

        self.check_every_tool(("side_stored", "local_wait"), f"SIDE CHANGED {sided}", f"WAITING {waiting}")
        self.assertEqual(nodes.ask("status", config="there.toml")["served_by"], OVERSEAS)
        self.assertRegex(nodes.vigie("incidents"), f"task {read} .*phone_preliminary")
        self.assertRegex(nodes.vigie("local"), f"^{OVERSEAS}: WORKING ALONE.*stored HL7 messages: [1-9]")
        self.assertEqual(nodes.vigie("local", "--centre", "lyon"), "lyon is not working alone\n")
        exam = nodes.ask("exam", read, config=nodes.person(REGULATOR))
        self.assertEqual((exam["state"], exam["deliveries"][0]["state"]), ("VALIDATED", "acked"))
        self.assertNotIn("ExamDelivered", [one["event"] for one in exam["timeline"]])

        nodes.kill9(OVERSEAS)
        self.assertRegex(nodes.vigie("journal", "kept", nodes.path(OVERSEAS, "data"), config=None),
                         f"local exam {waiting} .* ch-gap WAITS")
        guard = pathlib.Path(nodes.path(OVERSEAS, "data.guard"))
        guard.unlink()  # the node quarantines itself
        nodes.heal()
        nodes.spawn(OVERSEAS)
        at_lyon = ("status", "--wide", "--centre", "lyon")
        wait_until("the frozen room", lambda: "FROZEN" in nodes.vigie(*at_lyon), TIMEOUT, every=0.3)
        self.assertIn(f"WAITING {waiting}", nodes.vigie(*at_lyon))

        nodes.kill9(OVERSEAS)
        for folder in ("data", "data.local"):
            shutil.rmtree(nodes.path(OVERSEAS, folder))
        guard.unlink(missing_ok=True)
        nodes.vigie("site", "rejoin", OVERSEAS, "--wait", "30")
        nodes.start(OVERSEAS)
        self.check_every_tool(("resend",), "RESEND ch-gap", f"RESEND {OTHER_HOSPITAL}")
        self.check_a_hospitals_assistant_sees_only_its_resend()
        nodes.vigie("duty", "--say", "prendre")
        nodes.vigie("duty", "--say", "renvoi-fait ch-gap")
        left = [row["establishment"] for row in nodes.ask("status")["outstanding"]]
        self.assertEqual(("ch-gap" in left, OTHER_HOSPITAL in left), (False, True))

    def check_a_hospitals_assistant_sees_only_its_resend(self):
        nodes = self.nodes
        nodes.edit("directory.toml", (r'roles = \["assistant"\]', r'\g<0>\nestablishment = "ch-gap"'))
        nodes.vigie("directory", "apply", nodes.path("directory.toml"))
        rows = nodes.ask("status", config=nodes.person(ASSISTANT))["outstanding"]
        self.assertEqual({row["establishment"] for row in rows}, {"ch-gap"})
