"""What hospitals send after an order, through a real node: corrections, late messages, holds, patient
moves and batches, as far as the consoles and the report."""
import re

import pytest

from federation import wait_until
from hospitals import messages, mllp
from support.hl7.order_line import TIMEOUT, Line, about, exchange, message, order, patient


def texts(context, code):
    return [item["text"] for item in context if item["code"] == code]


class WholeExam(Line):
    """The automatic regulator takes any waiting exam, so this case has a node to itself."""

    @pytest.mark.short
    def test_a_corrected_side_reaches_technologist_reader_and_report(self):
        marc = patient("41", "VIDAL^Marc")
        (exam,) = self.send(marc, order("NW", "K1", "LT"))
        self.nodes.vigie("regulate", "--auto", "--count", "1", "--think-seconds", "0")
        technologist = self.technologist()
        technologist.hears("to_acquire", TIMEOUT, exam=exam, side="left")
        self.send(marc, order("XX", "K1", "RT"), at="2130")
        shown = technologist.hears("amended", TIMEOUT, exam=exam, side="right")
        self.assertEqual(texts(shown["context"], "changed"), ["Côté : gauche → droit"])
        self.assertIn(exam, self.nodes.vigie("exams", "tasks"))
        technologist.hears("unacked_change", TIMEOUT, exam=exam)
        technologist.type(f"vu {exam}")
        wait_until("the acknowledgement", lambda: "unacked_change" not in self.exam(exam)["flags"],
                   TIMEOUT)

        self.nodes.stop("lyon")
        self.nodes.start()
        self.send(marc, order("XO", "K1", "LT"), at="2115")
        self.send(marc, "AL1|1|DA|^latex", kind="ADT^A60", at="2140")
        self.send(marc, "ORC|SC|K1|||CM", at="2150")
        reader = self.console("read", "--person", "103")  # has the skill for limbs
        context = reader.hears("offered", TIMEOUT, exam=exam)["context"]
        self.assertEqual(texts(context, "side"), ["côté droit"])
        self.assertRegex(texts(context, "outdated")[0], "^Côté : gauche")
        self.assertIn("latex", texts(context, "allergy")[0])
        reader.type("accepter")
        reader.hears("reading", TIMEOUT, exam=exam)
        self.assertIn("unacked_change", self.exam(exam)["flags"])
        reader.type(f"vu {exam}")
        wait_until("the acknowledgement", lambda: "unacked_change" not in self.exam(exam)["flags"],
                   TIMEOUT)
        reader.type("signer Pas de fracture du coude droit.")
        report = wait_until("the report", lambda: about(self.hospital, "K1"), TIMEOUT)[-1]
        self.assertRegex(messages.field(report, "OBR", 46), "(?i)droit|^RT?\\b")

        requester = self.console("hospital", "--person", "501")
        requester.hears("empty", TIMEOUT)
        self.send(marc, order("XX", "K1", "LT"), at="2200")
        requester.hears("heard", TIMEOUT, exam=exam, event="ProcedureChanged", alert="ring")
        next_shift = self.console("hospital", "--person", "501")
        next_shift.hears("exam", TIMEOUT, exam=exam, outdated_report=True)


class Orders(Line):
    """The cases share a node, which one of them restarts. Each has its own patient and order numbers."""

    def test_sides_holds_and_replacements(self):
        luc = patient("52", "PERRIN^Luc")
        left, right = self.send(luc, order("SN", "K2", "G"), order("SN", "K2", "D"))
        self.send(luc, order("CA", "K2", "G"))
        self.assertEqual([(row["side"], row["state"]) for row in map(self.exam, (left, right))],
                         [("left", "CANCELLED"), ("right", "REQUESTED")])
        regulator = self.console("regulate")
        regulator.hears("request", TIMEOUT, exam=right)
        self.send(luc, order("HD", "K2", "D"))
        self.assertIn(right, self.nodes.vigie("exams", "held"))
        self.assertIn("mise en attente par l'hôpital", self.nodes.vigie("exam", right))
        self.send(luc, order("RL", "K2", "D"))
        self.assertEqual(self.exam(right)["state"], "REQUESTED")
        exams = self.send(luc, order("RP", "K2", "D"), order("RO", "K3", words="IRM du coude droit"))
        (new,) = set(exams) - {right}
        self.assertEqual(self.exam(right)["state"], "CANCELLED")
        regulator.hears("request", TIMEOUT, exam=new)
        self.assertEqual(self.exam(new)["side"], "right")

    def test_the_exam_follows_its_patient_also_after_a_restart(self):
        unknown = patient("61", "INCONNU^X", "S1")
        (first,) = self.send(unknown, order("NW", "K4"))
        self.send(patient("62", "SIMON^Paul"), "MRG|61^^^CHGAP^IPP", kind="ADT^A40", at="2110")
        self.nodes.stop("lyon")
        self.nodes.start()
        (second,) = self.send(patient("61", "INCONNU^X", "S2"), order("NW", "K5"), at="2120")
        self.send(patient("63", "ROYER^Jean", "S1"), "MRG|62^^^CHGAP^IPP||S1", kind="ADT^A44", at="2130")
        self.assertIn("id.usual_name=ROYER\n", self.exam(first)["sealed"])
        self.assertIn("id.usual_name=SIMON\n", self.exam(second)["sealed"])
        self.assertEqual(self.send(patient("99", "AUTRE^Eve"), kind="ADT^Z99"), [])

    def test_a_batch_is_answered_in_one_frame_message_by_message(self):
        bhs, fhs = "BHS|^~\\&|RIS|CHGAP\r", "FHS|^~\\&|RIS|CHGAP\r"
        envelopes = (("", ""), (bhs, "BTS|3\r"), (fhs + bhs, "BTS|3\rFTS|1\r"))
        for n, (opening, closing) in enumerate(envelopes):
            who = patient(f"7{n}", "VIDAL^Marc")
            parts = [message("ORM^O01", who, order(control, f"B{n}", side))
                     for control, side in (("NW", "LT"), ("??", ""), ("XO", "RT"))]
            answer = exchange(self.nodes, opening + "".join(parts) + closing)
            self.assertEqual(answer.count("\x1c"), 1)
            self.assertEqual(re.findall(r"MSA\|(\w+)", answer), ["AA", "AE", "AA"])
            self.assertTrue(answer.startswith("\x0b" + opening[:3]), answer)
            self.assertTrue(answer.endswith(closing + "\x1c\r"), answer)
            exam = self.exam(re.search(r"exam=(\S+)", answer)[1])
            self.assertEqual(exam["side"], "right")
            self.assertNotIn("BTS", exam["sealed"])
        self.assertIn("BTS|0", exchange(self.nodes, bhs + "BTS|0\r"))
        too_many = bhs + message("ADT^A02", patient("1", "A^B")) * 1001
        self.assertEqual(re.findall(r"MSA\|(\w+)", exchange(self.nodes, too_many)), ["AE"])

        file = self.nodes.path("batch.hl7")
        orders = [message("ORM^O01", patient("80", "VIDAL^Marc"), order("NW", n)) for n in ("F1", "F2")]
        with open(file, "wb") as out:
            out.write(mllp.framed(bhs + "".join(orders) + "BTS|2\r"))
        self.assertEqual([(row["order"], row["ack"]) for row in self.nodes.rows("submit", "--hl7", file)],
                         [("F1", "replicated"), ("F2", "replicated")])
