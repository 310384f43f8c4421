"""An AI engine's results, sent as HL7 to a real node: whose exam they reach, and what they do to it."""
import pytest

from federation import wait_until
from hospitals import mllp
from support.hl7.engines import ENGINE, ENGINE_FEED, result
from support.hl7.reports import TIMEOUT, Guard, order


class Engines(Guard):
    def start(self, engine="triage"):
        self.nodes.edit("directory.toml", (r"\Z", ENGINE))
        port = self.nodes.port("lyon", "client_listen") + 8  # `vigie init` leaves it unused
        self.nodes.write("lyon", self.nodes.text("lyon") + ENGINE_FEED.format(port=port, engine=engine))
        self.nodes.start()

    def ordered(self, number):
        return self.send(order(number) + f"IPC|{number}\r".encode())

    def engine_sends(self, message):
        return mllp.send_to(self.nodes.port("lyon", "triage"), message).decode()

    def findings(self, exam):
        row = self.nodes.ask("exam", exam)
        return row["urgency"], [(finding["finding"], finding["raised"]) for finding in row["findings"]]

    @pytest.mark.short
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
        wait_until("the warning", lambda: "no [[engine]] named" in self.nodes.log("lyon"), TIMEOUT)
