#!/usr/bin/python3
"""An AI engine's results, sent as HL7 to a real node: whose exam they reach, and what they do to it."""
import os
import socket
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402
from hl7_results_test import TIMEOUT, Guard, order  # noqa: E402
from story import hl7_text  # noqa: E402

ENGINE_FEED = """
[[feed]]
name = "triage"
establishments = ["ch-gap"]
listen = "127.0.0.1:{port}"
engine = "{engine}"
[[feed.finding]]
code = "bleed"
finding = "haemorrhage"
positive = ["YES"]
negative = ["NO"]
"""


def result(accession, value, patient=None, birth="19710305"):
    """MSH-10 is the accession number, so it repeats."""
    return "\r".join((rf"MSH|^~\&|TRIAGE||VIGIE|CHGAP|||ORU^R01|{accession}|P|2.5",
                      f"PID||P{patient or accession}|||ROUX^Anais||{birth}|F", f"OBR|1|{accession}",
                      f"OBX|1|ST|bleed^^L||{value}||||||F", "")).encode()


class Engines(Guard):
    def start(self, engine="triage"):
        self.nodes.edit("directory.toml", (r"\Z", '\n[[engine]]\nname = "triage"\nraises_per_hour = 9\n'
                                                  'finding = [{ code = "haemorrhage", ceiling = "p1" }]\n'))
        port = demo.free_base(1)
        self.nodes.write("lyon", self.nodes.text("lyon") + ENGINE_FEED.format(port=port, engine=engine))
        self.nodes.start()

    def ordered(self, number):
        return self.send(order(number) + f"IPC|{number}\r".encode())

    def engine_sends(self, message):
        with socket.create_connection(("127.0.0.1", self.nodes.port("lyon", "triage")), TIMEOUT) as mllp:
            mllp.sendall(hl7_text.framed(message))
            return mllp.recv(65536).decode()

    def findings(self, exam):
        row = self.nodes.ask("exam", exam)
        return row["urgency"], [(finding["finding"], finding["raised"]) for finding in row["findings"]]

    def test_a_result_reaches_only_its_patients_exam_and_raises_it_once(self):
        self.start()
        exam = self.ordered("A1")
        for other in (result("A1", "YES", patient="B7"), result("A1", "YES", birth="19990101")):
            self.assertIn("MSA|AA|", self.engine_sends(other))
        row = self.nodes.ask("exam", exam)
        self.assertEqual([one["caveat"] for one in row["possible_findings"]], ["patient"] * 2)
        self.assertFalse(row.get("candidate_studies"))
        self.assertIn("POSSIBLY ANOTHER PATIENT", self.nodes.vigie("exam", exam))
        self.assertEqual([(one["task"], one["owner"]) for one in row["tasks"]], [("ai_result", "regulator")])
        self.assertEqual(self.findings(exam), ("p2", []))

        self.assertIn("MSA|AA|", self.engine_sends(result("A1", "FAILED")))
        self.assertEqual(self.findings(exam), ("p2", [("unrecognised", False)]))
        self.assertIn(f"exam={exam} ack=REPLICATED", self.engine_sends(result("A1", "YES")))
        self.assertIn(f"exam={exam} ack=DUPLICATE", self.engine_sends(result("A1", "YES")))
        self.assertEqual(self.findings(exam), ("p1", [("unrecognised", False), ("haemorrhage", True)]))

        for early in (result("A2", "YES"), result("A3", "YES", patient="B7"), result("A4", "NO")):
            self.assertIn("|ack=REPLICATED", self.engine_sends(early))
        self.restart()
        self.assertEqual(self.findings(self.ordered("A2")), ("p1", [("haemorrhage", True)]))
        self.assertEqual(self.findings(self.ordered("A3")), ("p2", []))
        self.assertEqual(self.findings(self.ordered("A4")), ("p2", [("", False)]))

        self.assertIn("MSA|AE|", self.engine_sends(order("A5")), "an engine orders nothing")
        self.assertIn("engine_result_unrecognised", self.nodes.log("lyon"))
        self.assertNotRegex(self.nodes.log("lyon"), "ROUX|FAILED")

    def test_a_late_result_reopens_the_exam_and_waits_for_its_author(self) -> None:
        self.nodes.edit("directory.toml", (r"(?m)^close_after = .*", 'close_after = "1 s"'))
        self.start()
        exam = self.send(order("A1"))
        author = self.reading(exam)
        author.type("signer Normal.")
        author.hears("signed", TIMEOUT)
        author.type("quitter")
        author.hears("detached", TIMEOUT)
        self.reaches(exam, "closed", lambda row: row["state"] == "CLOSED")
        self.assertIn(f"exam={exam} ", self.engine_sends(result("A1", "YES")))
        author = self.desk(self.nodes, "read")
        author.hears("task", TIMEOUT, exam=exam, task="ai_result")
        author.type(f"fait {exam} ia artefact")
        self.reaches(exam, "closed again", lambda row: row["state"] == "CLOSED")
        self.assertIn(f"exam={exam} ", self.engine_sends(result("A1", "YES")))
        self.assertEqual(self.nodes.ask("exam", exam)["state"], "CLOSED")

    def test_an_engine_that_the_directory_lacks_is_refused_and_logged(self):
        self.start(engine="other")
        self.assertRegex(self.engine_sends(result("A1", "YES")), r"(?s)MSA\|AE\|.*absent de l'annuaire")
        demo.wait_until("the warning", lambda: "no [[engine]] named" in self.nodes.log("lyon"), TIMEOUT)


if __name__ == "__main__":
    demo.main()
