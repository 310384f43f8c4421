#!/usr/bin/python3
"""A centre is cut off, reads for its hospitals, and is killed during its return."""
import pathlib
import shutil
import sys
import tempfile

sys.dont_write_bytecode = True
HERE = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(HERE), str(HERE.parent / "system")]
import demo  # noqa: E402
from alone_centre import OTHER_HOSPITAL, OVERSEAS, REGULATOR, AloneCentre, Ward, stroke  # noqa: E402
from federation import AUDITOR  # noqa: E402
from federation.cut import TIMEOUT, wait_for_state  # noqa: E402


class WorkingAlone(demo.Case):
    def setUp(self):
        nodes = self.nodes = AloneCentre(tempfile.mkdtemp(prefix="vigie-e2e-"), demo.BIN, ("lyon", OVERSEAS))
        self.addCleanup(shutil.rmtree, nodes.folder)
        self.addCleanup(nodes.end)
        nodes.found(seconds=2)

    def test_a_hazard_reaches_the_exams_of_its_patient_in_the_other_room(self):
        nodes, iodine = self.nodes, ["AL1|1|DA|^Iode|SV"]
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

        nodes.heal()
        wait_for_state(nodes, OVERSEAS, "closed")
        for number in (waiting, imaged, local):
            exam = nodes.ask("exam", number, config=nodes.person(REGULATOR))
            self.assertEqual([one["kind"] for one in exam["order"]["hazards"]], ["allergy"], number)
            self.assertEqual([one["task"] for one in exam["tasks"]], ["review_change"] * (number != local))
        nodes.check_agreement()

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
        demo.wait_until("three delivered exams in Lyon", lambda: ["DELIVERED"] * 3 == [
            row["state"] for row in nodes.ask("exams", config=nodes.only("lyon"))["exams"]], TIMEOUT, every=1)
        self.assertEqual([nodes.statuses(number) for number in ("OWN", "OTHER", "BEFORE")],
                         [["F"], ["P", "F"], ["P", "F"]])
        found = nodes.ask("patient", "find", "ch-gap", "BEFORE", "--reason", "1",
                          config=nodes.person(AUDITOR))
        self.assertEqual(len(found["memos"]), 1, "the creatinine that only the local room was sent")
        nodes.check_agreement()
        trail = pathlib.Path(nodes.path(OVERSEAS, "data.audit")).glob("*.log")
        self.assertIn("room=local feed=", "".join(file.read_text(encoding="utf-8") for file in trail))


if __name__ == "__main__":
    demo.main()
