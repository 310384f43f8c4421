"""Over real MLLP: a report reaches the hospital with its patient and numbers, and a person learns of
every rejected report and refused order. The patients are fictitious."""
import base64
import re

import pytest

from federation import wait_until
from hospitals import messages, mllp
from support.hl7.filing import Filing
from support.hl7.reports import TIMEOUT, order, text_of, value

pytestmark = pytest.mark.waits


def acknowledgement(report, code, severity=""):
    """In enhanced mode: it asks for a commit acknowledgement."""
    error = [f"ERR||PID^1^3|204|{severity}||||Dossier introuvable"] if severity else []
    return messages.message("ACK^R01^ACK", f"MSA|{code}|{value(report, 'MSH', 10)}", *error,
                            msh={10: "K1", 15: "AL", 16: "NE", 18: ""})


def admission(event, patient, more=""):
    return messages.message(f"ADT^{event}", messages.patient(patient) + more, msh={3: "GAM", 10: event})


class OneCentre(Filing):
    def test_a_report_is_resent_for_new_numbers_and_for_nothing_else(self):
        self.nodes.write("lyon", re.sub(r"(?m)^results = .*", r"\g<0>\ncda = true",
                                        re.sub(r"(?m)^cda = .*", "", self.nodes.text("lyon"))))
        self.nodes.start()
        exam = self.send(order("N1"))
        self.reading(exam).type("signer Normal")
        done = order("N1", "SC").replace(b"SC|N1", b"SC|N1|F9||CM") + b"IPC|ACC9\r"
        merge = admission("A40", "P77", "\rMRG|PN1^^^CHGAP^PI")
        for message in (admission("A08", "PN1", "|||2 rue Haute^^GAP"), done, done, merge, merge):
            self.settles(exam)
            self.assertEqual(self.exchange(message), "AA")
        self.settles(exam)
        reports = self.hospital.about("N1", 3)
        self.assertEqual([(value(one, "PID", 3)[:3], value(one, "OBR", 18)) for one in reports],
                         [("PN1", ""), ("PN1", "ACC9"), ("P77", "ACC9")])
        self.assertEqual(len({value(one, "MSH", 10) for one in reports}), 3)
        documents = [base64.b64decode(re.search(r"XML\^Base64\^([^|]*)", str(one))[1]) for one in reports]
        ids = [re.search(rb"<id [^>]*>", one)[0] for one in documents]
        self.assertEqual(len(set(ids)), 3)
        for replaced, document in zip(ids, documents[1:]):
            self.assertIn(b"<parentDocument>" + replaced, document)

    def test_a_closed_phoned_exam_is_filed_under_its_written_order(self):
        self.nodes.set_rules(close_after="1 s")
        self.nodes.start()
        regulator = self.desk(self.nodes, "regulate")
        regulator.type("appel ch-gap CT abdomen p2 0492000000 douleur")
        exam = regulator.hears("request", TIMEOUT)["exam"]
        regulator.end()
        self.reading(exam).type("signer Appendicite")
        self.has_tasks(exam, "order_awaited")
        regulator = self.desk(self.nodes, "regulate")
        regulator.type(f"fait {exam} demande-ecrite demain")
        self.reaches(exam, "closed", lambda row: row["state"] == "CLOSED")
        second = self.send(order("W1"))
        self.has_tasks(second, "phoned_before")
        regulator.type(f"relier {exam} ch-gap {self.nodes.ask('exam', second)['order_authority']} W1")
        (report,) = self.hospital.about("W1")
        self.assertEqual((text_of(report), value(report, "PID", 3)[:3], value(report, "MSH", 5)),
                         ("Appendicite", "PW1", "RIS"))

    def test_the_order_that_a_reported_exam_was_linked_to_is_no_second_exam(self):
        self.nodes.start()
        regulator = self.desk(self.nodes, "regulate")
        regulator.type("appel ch-gap CT abdomen p2 0492000000 douleur")
        exam = regulator.hears("request", TIMEOUT)["exam"]
        regulator.type(f"relier {exam} ch-gap DPI W1")
        regulator.end()
        self.reading(exam).type("signer Appendicite")
        self.settles(exam)
        self.assertEqual(self.send(order("W1").replace(b"|W1", b"|W1^DPI")), exam)
        self.assertEqual(value(self.hospital.about("W1^DPI", 2)[1], "PID", 3)[:3], "PW1")
        self.has_tasks(exam)
        self.assertNotIn("phoned", self.nodes.ask("exam", exam)["flags"])

    def test_a_message_about_a_closed_exam_is_compared_with_the_archive(self):
        self.nodes.set_rules(close_after="1 s")
        self.nodes.start()
        exam = self.send(order("C1", procedure="TDM genou gauche"))
        self.reading(exam).type("signer Normal")
        self.reaches(exam, "closed", lambda row: row["state"] == "CLOSED")
        self.assertEqual(self.send(order("C1", "XO", "SCANNER DU GENOU GAUCHE")), exam)
        self.assertNotEqual(self.send(order("C1", "SC", "TDM genou droit")), exam)
        self.nodes.vigie("resend", exam, "contrôle")
        self.hospital.about("C1", 2)

    @pytest.mark.short
    def test_a_preliminary_survives_a_crash_and_its_rejection_reaches_people(self):
        self.answer_with(lambda report: [])
        self.nodes.start()
        exam = self.send(order("P1"))
        self.reading(exam).type("preliminaire Hématome")
        self.hospital.about("P1")
        self.crash()
        self.answer_with(lambda report: [acknowledgement(report, "AA", "E")])
        self.nodes.start()
        first, again = self.hospital.about("P1", 2)
        self.assertEqual((str(again), value(again, "OBR", 25)), (str(first), "P"))
        self.has_tasks(exam, "undelivered", "call_hospital")
        self.assertIn("preliminary report", self.nodes.vigie("incidents"))

    def test_idle_connections_lock_nobody_out(self):
        self.nodes.start()
        idle = [self.connect() for _ in range(8 + 256)]
        for connection in reversed(idle):
            mllp.exchange(connection, order("I1"))
        self.assertEqual(self.exchange(b"\x06", order("I2")), "AA")
        with self.assertRaises(ConnectionResetError):
            idle[-1].recv(1)


class ThreeCentres(Filing):
    sites = ("lyon", "bordeaux", "marseille")

    def setUp(self):
        super().setUp()
        self.nodes.set_rules(delivery_owner_timeout="3 s")
        self.nodes.start()

    def refused(self, *orders):
        def listed():
            return sorted(row["order"] for row in self.nodes.ask("incidents")["refused"]) == list(orders)
        wait_until(f"the refused orders to be {orders}", listed, TIMEOUT)

    def test_a_restarted_centre_drops_its_preliminary_and_accepts_a_late_rejection(self):
        self.answer_with(lambda report: [])
        exam = self.send(order("L1"))
        reader = self.reading(exam)
        reader.type("preliminaire Hématome")
        self.hospital.about("L1")
        owner = self.nodes.ask("exam", exam)["deliveries"][0]["owner"]
        self.crash(owner)
        self.answer_with(lambda report: [b"\x06", acknowledgement(report, "AA", "W")])
        reader.type("signer Normal")
        self.reaches(exam, "delivered", lambda row: row["state"] == "DELIVERED")
        final = self.hospital.received[-1]
        self.nodes.start(owner)
        rejection = acknowledgement(final, "AE", "E")
        self.assertEqual(self.exchange(rejection, site=owner), "CA")
        self.has_tasks(exam, "undelivered")
        self.nodes.vigie("resend", exam)
        self.settles(exam)
        self.assertEqual(self.exchange(rejection), "CA")
        self.has_tasks(exam)
        mllp.send(self.results_connection, acknowledgement(self.hospital.received[-1], "AR"))
        self.has_tasks(exam, "undelivered")
        self.assertRegex("".join(value(one, "OBR", 25) for one in self.hospital.received), "^P+F+$")

    @pytest.mark.short
    def test_a_refused_order_is_listed_until_it_gets_through_or_is_dismissed(self):
        regulator = self.desk(self.nodes, "regulate")
        unanswered = order("R1").replace(b"NW-R1|P|2.5.1||||", b"|P|2.5.1|||NE|NE")
        unreadable = order("R2", "CA").replace(b"MSH", b"MHS")
        for message in (unreadable, unreadable, b"PING"):
            self.assertEqual(self.exchange(unanswered, message, site="marseille"), "AE")
        self.assertEqual(self.exchange(order("R3").replace(b"ORM^O01", b"ORU^R01"), site="marseille"), "AA")
        self.refused("R1", "R2")
        row = regulator.hears("refused_message", TIMEOUT, order="R2")
        self.assertRegex(row["reason"], "^Annulation refusée")
        self.assertIn(f"; phone {row['phone']}", self.nodes.vigie("incidents"))
        self.assertIn('vigie_orders_refused{', self.nodes.http("marseille", "/metrics"))
        self.send(order("R1"))
        self.refused("R2")
        regulator.type("rejets-vus ch-gap")
        self.refused()
        self.assertEqual(sum(one["op"] == "refused_message" for one in regulator.said), 2)
