"""Connecting a hospital to a real node: it tries, it is sent a test, and whatever it answers to its
reports, the others arrive."""
import json
import re
import urllib.request

import pytest

from federation import wait_until
from hospitals import messages, mllp
from hospitals.messages import acknowledgement, field
from support.case import EndToEnd
from support.nodes import Nodes

pytestmark = pytest.mark.waits

EACH = 3  # reports to each hospital
MESA = {4: "XYZ_RADIOLOGY"}


def order_number(message):
    return field(message, "ORC", 2).split("^")[0]


def send(nodes, message):
    return mllp.send_to(nodes.port("lyon", "mesa-xyz-ris"), message).decode()


class Feeds(EndToEnd):
    def change(self, nodes, feed, key, value):
        """In lyon's [[feed]] of that name."""
        text = nodes.text("lyon")
        at = text.index(f'name = "{feed}"')
        end = text.index("\n", at) + 1
        rest = re.sub(rf"(?m)^{key} = .*\n", "", text[end:], count=1) if key == "results" else text[end:]
        nodes.write("lyon", text[:end] + f"{key} = {value}\n" + rest)

    def sends_to(self, nodes, feed, answer):
        hospital = self.enterContext(mllp.Receiver(answer=answer))
        self.change(nodes, feed, "results", f'"{hospital.url}"')
        return hospital

    def test_whatever_hospitals_answer_all_other_reports_arrive(self):
        nodes = self.federation("lyon")
        answers = {
            "ch-gap": lambda one: acknowledgement(one, "CA"),
            "ch-avignon": lambda one: None,
            "ch-orange": lambda one: messages.message("ACK", "MSA|AA|ANOTHER"),
            "ch-pau": lambda one: acknowledgement(one, "AE" if order_number(one).endswith("-0") else "AA")}
        hospitals = {place: self.sends_to(nodes, place + "-ris", answer) for place, answer in answers.items()}
        nodes.start()
        orders = [(place, f"{place}-{i}") for i in range(EACH) for place in hospitals]
        for place, number in orders:
            nodes.vigie("submit", "-e", place, "-o", number)
        count = str(len(orders))
        nodes.vigie("regulate", "--auto", "--count", count, "--think-seconds", "0")
        nodes.vigie("acquire", "--auto", "--count", count, "--acquire-seconds", "0")
        nodes.vigie("read", "--auto", "--count", count, "--read-seconds", "0")
        for place, hospital in hospitals.items():
            wait_until(f"the reports of {place}",
                       lambda h=hospital: len(set(map(order_number, h.messages))) == EACH, 60)

    @pytest.mark.short
    def test_a_hospital_tries(self):
        nodes = self.federation("lyon")
        self.change(nodes, "mesa-xyz-ris", "trial", "true")
        nodes.start()
        answer = send(nodes, messages.order("T1", msh=MESA | {10: "M-T1"}))
        self.assertRegex(answer, r"MSA\|AA\|M-T1\|exam=ESS-\w+ ack=REPLICATED")
        page = f'http://127.0.0.1:{nodes.port("lyon", "http_listen")}/trial'
        with urllib.request.urlopen(page, timeout=10) as shown:
            self.assertRegex(shown.read().decode(), r"M-T1: ESS-\w+ T1 CT p\d REQUESTED")
        exam = re.search(r"ESS-\w+", answer)[0]
        nodes.vigie("exam", exam, code=65)
        self.assertEqual(nodes.metric("lyon", "vigie_exams{"), 0)

    @pytest.mark.short
    def test_a_marked_report_is_sent_and_its_answer_printed(self):
        nodes = self.federation("lyon")
        hospital = self.sends_to(nodes, "ch-gap-ris", acknowledgement)
        (row,) = nodes.rows("feed", "test", "ch-gap-ris")
        self.assertEqual((row["outcome"], row["answer"]), ("delivered", "AA"))
        (message,) = hospital.messages
        self.assertEqual(order_number(message), "ESSAI")
        self.assertEqual(row["message"], field(message, "MSH", 10))
        self.assertEqual(field(message, "MSH", 11), "T")
        self.assertIn(b"MESSAGE D'ESSAI", message)
        hospital.answer = lambda one: acknowledgement(one, "AE")
        self.assertIn("it answered AE", nodes.vigie("feed", "test", "ch-gap-ris", "--live", code=65))
        self.assertEqual(field(hospital.messages[-1], "MSH", 11), "P")
        nodes.vigie("feed", "test", "nobody", code=66)


class LaterMessages(EndToEnd):
    """The cases share a node. Each has its own patient and order numbers."""

    @classmethod
    def setUpClass(cls):
        cls.nodes = Nodes("lyon")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.start()

    def test_a_cancel_ends_the_exam_of_who_had_no_name_yet(self):
        nodes = self.nodes
        exams = []
        for control, patient in (("NW", "T1^^^X^PI||INCONNU^X"), ("CA", "77^^^X^PI||LUNE^Basile")):
            message = messages.message("ORM^O01", f"PID|1||{patient}", f"ORC|{control}|N1",
                                       "OBR|1|N1||TDMC^Crane^L" + "|" * 20 + "CT", msh=MESA | {18: ""})
            exams.append(re.search(r"exam=(\S+)", send(nodes, message))[1])
        regulator = self.desk(nodes, "regulate")
        regulator.hears("attached")
        regulator.type("annonces")
        regulator.hears("announced", exam=exams[1])
        regulator.type(f"meme-patient {exams[1]} {exams[0]}")
        regulator.hears("cancel", exam=exams[0])
        self.assertEqual(json.loads(nodes.vigie("exam", exams[0], "--json"))["state"], "CANCELLED")

    def test_what_follows_an_order_means_its_exam(self):
        nodes = self.nodes

        def send_order(*segments):
            """The exam that the answer names; empty where it is refused."""
            message = messages.message("ORM^O01", "PID|1||123^^^X^PI||DUPONT^Zoé^^^^^L", *segments, msh=MESA)
            found = re.search(r"MSA\|AA\|\w+\|exam=(\S+)", send(nodes, message))
            return found[1] if found else ""

        def asked(number, procedure, accession="", modality="CT"):
            return f"OBR|1|{number}||{procedure}" + "|" * 14 + accession + "|" * 6 + modality

        skull, belly = "TDMC^Crâne^L", "TDMA^Abdomen^L"
        became = {
            send_order("ORC|NW|A1|F1", asked("A1", skull, "ACC1")): ("REQUESTED", skull),
            send_order("ORC|NW|A1|F2", asked("A1", belly, "ACC2")): ("REQUESTED", belly),
            send_order("ORC|NW|A2^DPI", asked("A2^DPI", skull)): ("CANCELLED", skull),
            send_order("ORC|NW|A3", asked("A3", skull)): ("CANCELLED", skull)}
        self.assertTrue(send_order("ORC|CA|A2"), "who gave the number is left out")
        self.assertTrue(send_order("ORC|XO|A3|||Annulée", asked("A3", skull)))
        send_order("ORC|NW|A4", asked("A4", "ECHO^Échographie^L", modality="US"))
        became[send_order("ORC|XO|A4", asked("A4", belly))] = ("REQUESTED", belly)
        first = send_order("ORC|XO|A1|F1", asked("A1", skull), "ZDS|1.2.826.5^100^Application^DICOM")
        self.assertEqual(len(became), 5)
        exams = {exam: json.loads(nodes.vigie("exam", exam, "--json")) for exam in became}
        self.assertEqual({exam: (row["state"], row["procedure"]) for exam, row in exams.items()}, became)
        self.assertEqual(exams[first]["studies"], ["1.2.826.5"])
