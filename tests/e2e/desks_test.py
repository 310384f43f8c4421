#!/usr/bin/python3
"""The desks as people type at them: a hospital, its technologist, a regulator and readers. What is
mistyped is told and does nothing; who sits at a desk keeps it; what is asked reaches who is asked."""
import json
import os
import sys

import pytest

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402
from hospitals import messages  # noqa: E402
from support.terminal import Screen  # noqa: E402

pytestmark = pytest.mark.waits


class Desks(demo.Case):
    @classmethod
    def setUpClass(cls):
        cls.nodes = demo.Nodes("lyon", "bordeaux", "marseille")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.listen()
        cls.nodes.start()

    def setUp(self):
        self.addCleanup(self.cancel_waiting_exams)  # runs last, once the test's consoles are closed

    def cancel_waiting_exams(self):
        """Readers and automatic workers take any exam that waits, so no test may leave one behind."""
        for row in json.loads(self.look("exams", "--json"))["exams"]:
            if row["state"] in ("REQUESTED", "IN_REGULATION", "PROTOCOLLED"):
                self.nodes.vigie("duty", "--say", f"abandonner {row['exam']} essai")
            elif row["state"] not in ("VALIDATED", "DELIVERED", "CLOSED", "CANCELLED"):
                # Once there are images, a cancellation is first requested and then granted.
                self.nodes.vigie("duty", "--say", f"abandonner {row['exam']} essai", code=65)
                self.nodes.vigie("duty", "--say", f"annuler {row['exam']} essai")

    def open(self, verb, *words):
        desk = self.desk(self.nodes, verb, *words)
        desk.hears("attached")
        return desk

    def look(self, *words, **how):
        """What `vigie` prints, once its centre knows what was done at the others."""
        self.nodes.catch_up()
        return self.nodes.vigie(*words, **how)

    def exam(self, number):
        return json.loads(self.look("exam", number, "--json"))

    def usage(self, desk, part):
        demo.wait_until(f"{part} in {desk.said[-3:]}", lambda: any(
            part in row["text"] for row in desk.said if row["op"] == "usage"))

    def submit(self, order, *flags):
        return self.nodes.rows("submit", "-e", "ch-gap", "-o", order, *flags)[0]["exam"]

    def ready(self, order):
        exam = self.submit(order)
        self.nodes.vigie("regulate", "--auto", "--count", "1", "--think-seconds", "0")
        self.nodes.vigie("acquire", "--auto", "--count", "1", "--acquire-seconds", "0")
        return exam

    @pytest.mark.short
    # domain R9
    def test_1_a_question_reaches_the_hospital_and_its_answer_the_regulator(self):
        hospital = self.open("hospital", "--person", "501")
        technologist = self.open("acquire", "--person", self.technologist())
        regulator = self.open("regulate")
        exam = self.submit("D1", "--procedure", "TDM crâne", "--phone", "0492001122")
        regulator.hears("request", exam=exam)
        regulator.type("accepter AVC-TDM v3")
        regulator.hears("nothing")  # nothing is claimed
        regulator.type(f"prendre {exam}")
        regulator.hears("claimed", exam=exam)
        regulator.type("question créatinine ?")
        regulator.hears("ask_info", exam=exam)
        hospital.hears("heard", exam=exam, event="InfoRequested", reason="créatinine ?")
        technologist.hears("asked", exam=exam, event="InfoRequested", text="créatinine ?")
        hospital.type(f"repondre {exam} 80 µmol/L")
        hospital.hears("provide_info", exam=exam)
        regulator.hears("rings", exam=exam, event="InfoProvided")
        answer = {"code": "answer", "text": "80 µmol/L"}
        demo.wait_until("the regulator has the answer before him", lambda: any(
            row["op"] == "request" and answer in row["context"] for row in regulator.said))
        regulator.type(f"prendre {exam}")
        demo.wait_until("he has it again", lambda: sum(
            row["op"] == "claimed" and row["exam"] == exam for row in regulator.said) == 2)
        regulator.type(f"accepter {self.protocol()} p1")
        regulator.hears("accepted", exam=exam)
        technologist.type(f"complet {exam} 12")
        reader = self.open("read", "--person", "101")
        self.assertIn(answer, reader.hears("offered", exam=exam)["context"])
        reader.type("accepter")
        reader.hears("reading", exam=exam)
        reader.type("quitter")
        self.usage(reader, f"{exam} est en main")
        reader.type("signer normal")
        reader.hears("signed", exam=exam, code="ok")
        demo.wait_until("the hospital has its report",
                        lambda: self.exam(exam)["state"] in ("DELIVERED", "CLOSED"))

    # domain R9
    def test_1a_a_hospital_cancels_and_sees_no_other_hospital(self):
        hospital = self.open("hospital", "--person", "501")
        other = self.open("hospital", "--person", "502")
        exam = self.submit("D1C")
        hospital.type(f"annuler {exam} patient transféré")
        hospital.hears("heard", exam=exam, event="ExamCancelled", reason="patient transféré")
        self.assertEqual(self.exam(exam)["state"], "CANCELLED")
        self.assertIn("was cancelled: patient transféré", self.look("why", exam))
        other.type(f"voir {exam}")
        self.usage(other, "pas d'examen ouvert de ce numéro")
        pau = next(name for name in os.listdir(self.nodes.path("people")) if "ch-pau" in name
                   and name.startswith("502"))
        seen = self.look("-C", self.nodes.path("people", pau), "exams", "--json", config=None)
        self.assertEqual(json.loads(seen)["exams"], [])
        self.assertIn(exam, self.look("exams"))

    def test_1b_what_was_cut_and_what_came_as_a_document_is_said_first(self):
        hospital = self.open("hospital", "--person", "501")
        regulator = self.open("regulate")
        file = self.nodes.path("long.hl7")
        with open(file, "w", encoding="utf-8", newline="") as out:
            out.write(messages.order(
                "L1",
                "OBX|1|ED|11488-4^Courrier^LN||^application^PDF^Base64^JVBERi0xLjQ=||||||F",
                "OBX|2|TX|11322-5^Antécédents^LN||" + "HTA, diabète. " * 1500 + "||||||F", obr={13: "AVC ?"}))
        exam = self.nodes.rows("submit", "--hl7", file)[0]["exam"]
        context = regulator.hears("request", exam=exam)["context"]
        self.assertEqual([item["code"] for item in context[:3]], ["cut", "document", "question"])
        self.assertIn("Courrier", context[1]["text"])
        hospital.type(f"annuler {exam} essai")
        hospital.hears("heard", exam=exam, event="ExamCancelled")

    def test_1c_what_its_hospital_raises_while_it_is_regulated_stays_raised(self):
        hospital = self.open("hospital", "--person", "501")
        regulator = self.open("regulate")
        exam = self.submit("D1D")
        regulator.hears("request", exam=exam, urgency="p2")
        regulator.type(f"prendre {exam}")
        regulator.hears("claimed", exam=exam)
        hospital.type(f"urgence {exam} p1 il s'aggrave")
        regulator.hears("heard", exam=exam, event="UrgencySet", text="p1")
        regulator.type("accepter CRANE-TDM v2")
        regulator.hears("accepted", exam=exam, urgency="p1")
        hospital.type(f"annuler {exam} essai")
        hospital.hears("heard", exam=exam, event="ExamCancelled")

    def test_1d_a_wish_for_a_p0_and_the_end_of_a_request_reach_the_regulators(self):
        hospital = self.open("hospital", "--person", "501")
        regulator = self.open("regulate")
        exam = self.submit("D1E")
        regulator.hears("request", exam=exam)
        hospital.type(f"urgence {exam} p0 il convulse")
        regulator.hears("rings", exam=exam, event="UrgencySet")
        hospital.type(f"annuler {exam} transféré")
        regulator.hears("heard", exam=exam, event="ExamCancelled", text="transféré")

    def technologist(self):
        folder = self.nodes.path("people")
        return next(name.split("-")[0] for name in sorted(os.listdir(folder))
                    if "manipulateur-ch-gap" in name)

    # domain R8, F4
    def test_2_a_technologist_knows_the_protocol_and_invents_no_images(self):
        technologist = self.open("acquire", "--person", self.technologist())
        exam = self.submit("D2")
        regulator = self.open("regulate")
        regulator.hears("request", exam=exam)
        regulator.type(f"prendre {exam}")
        regulator.hears("claimed", exam=exam)
        protocol = self.protocol()
        regulator.type(f"accepter {protocol} p7")
        self.assertIn("accepter", [w.split()[0] for w in self.words(regulator)])
        regulator.type(f"accepter {protocol} p1")
        regulator.hears("accepted", exam=exam, protocol=protocol, urgency="p0")  # it is a vital one
        technologist.hears("to_acquire", exam=exam, protocol=protocol)
        for line in (f"images {exam} x", f"complet {exam}", f"complet {exam} a", f"complet {exam} 3 4"):
            technologist.type(line)
        demo.wait_until("four refusals", lambda: sum(
            "des nombres suivent" in row["text"] for row in technologist.said if row["op"] == "usage") == 4)
        self.assertEqual(self.exam(exam)["images"], 0)
        reader = self.open("read", "--person", "101")
        technologist.type(f"complet {exam} 12")
        technologist.hears("images_complete", exam=exam)
        self.assertEqual(self.exam(exam)["images"], 12)
        reader.hears("offered", exam=exam)
        reader.type("decliner fatigue")
        self.usage(reader, "images, competence, conflit ou autre")
        reader.type("decliner images")
        technologist.hears("asked", exam=exam, event="ImagesStalled", text="declined")
        regulator.hears("rings", exam=exam, event="ImagesStalled")
        technologist.type(f"complet {exam} 12")
        self.offered(reader, exam, 2)
        reader.type("accepter")
        reader.hears("reading", exam=exam)
        reader.type("manque coupes fines")
        technologist.hears("asked", exam=exam, event="ImagesWanted", text="coupes fines")
        technologist.type(f"complet {exam} 20")
        self.offered(reader, exam, 3)
        reader.type("accepter")
        demo.wait_until("he reads it again", lambda: sum(
            row["op"] == "reading" and row["exam"] == exam for row in reader.said) == 2)
        reader.type("signer complet")
        reader.hears("signed", exam=exam, code="ok")

    def offered(self, reader, exam, times):
        demo.wait_until(f"{exam} to be offered {times} times", lambda: sum(
            row["op"] == "offered" and row["exam"] == exam for row in reader.said) == times)

    def test_2a_what_has_its_images_already_is_not_to_be_done(self):
        technologist = self.open("acquire", "--person", self.technologist())
        done, to_do = self.submit("D2A", "--images-complete", "--images", "9"), self.submit("D2B")
        self.nodes.vigie("regulate", "--auto", "--count", "2", "--think-seconds", "0")
        technologist.hears("to_acquire", exam=to_do)
        technologist.type("liste")
        demo.wait_until("it to be told again", lambda: [
            row["exam"] for row in technologist.said if row["op"] == "to_acquire"].count(to_do) == 2)
        self.assertFalse([row for row in technologist.said if row.get("exam") == done])
        technologist.type(f"complet {to_do} 12")
        technologist.hears("images_complete", exam=to_do)
        self.nodes.vigie("read", "--auto", "--count", "2", "--read-seconds", "0")

    def test_2b_messages_instructions_and_the_dose_reach_their_addressees(self):
        hospital = self.open("hospital", "--person", "501")
        technologist = self.open("acquire", "--person", self.technologist())
        regulator = self.open("regulate")
        exam = self.submit("D2C")
        regulator.hears("request", exam=exam)
        hospital.type(f"message {exam} regulateur patient agité")
        regulator.hears("message", exam=exam, text="patient agité", role="requester")
        regulator.type(f"lu {exam}")
        regulator.hears("read_messages", exam=exam)
        regulator.type(f"prendre {exam}")
        regulator.hears("claimed", exam=exam)
        regulator.type("accepter CRANE-TDM v2 p2 consignes : sans injection")
        technologist.hears("to_acquire", exam=exam, instructions="sans injection")
        technologist.type(f"complet {exam} 12 dose : PDL 850 mGy.cm")
        technologist.hears("images_complete", exam=exam)
        reader = self.open("read", "--person", "101")
        reader.hears("offered", exam=exam)
        reader.type("accepter")
        reader.hears("reading", exam=exam)
        reader.type(f"message {exam} manipulateur a-t-il bougé ?")
        technologist.hears("message", exam=exam, text="a-t-il bougé ?")
        reader.type("signer normal")
        demo.wait_until("delivery", lambda: self.exam(exam)["state"] == "DELIVERED")
        hospital.type(f"message {exam} lecteur faut-il un contrôle ?")
        reader.hears("message", exam=exam, text="faut-il un contrôle ?")
        self.assertEqual([message["unread"] for message in self.exam(exam)["messages"]], [False, True, True])
        text = self.look("exam", exam)
        for part in ("sans injection", "PDL 850 mGy.cm", "faut-il un contrôle ? [UNREAD]"):
            self.assertIn(part, text)
        reader.type(f"lu {exam}")
        reader.hears("read_messages", exam=exam)
        regulator.type("etudes")
        regulator.hears("empty")

    def protocol(self):
        regulator = self.open("regulate", "--person", "404")
        regulator.type("protocoles")
        return regulator.hears("protocol")["code"]

    def words(self, desk):
        desk.type("aide")
        desk.hears("help", word="quitter")
        return [row["word"] for row in desk.said if row["op"] == "help"]

    # domain F8
    def test_3_a_report_that_may_not_be_final_yet_stays_its_readers(self):
        reader = self.open("read", "--person", "101")
        exam = self.ready("D3")
        reader.hears("offered", exam=exam)
        reader.type("signer trop tôt")
        self.usage(reader, "acceptez-le d'abord")
        reader.type("accepter")
        reader.hears("reading", exam=exam)
        reader.type(f"avis {exam} {'z' * 5000}")  # longer than its field: no node can read it
        reader.hears("refused", what="ask_read", code="bad_value", why="field_long", about=["question"])
        reader.type(f"partager {exam} chest et le thorax ?")
        reader.hears("ask_read")
        reader.type("signer tête normale")
        reader.hears("refused", what="sign", exam=exam, code="wrong_state", why="kept_preliminary")
        child = self.exam(exam)["children"][0]
        other = self.open("read", "--person", "102")
        other.hears("offered", exam=child)
        other.hears("question", exam=child, parent=exam, purpose="region", text="et le thorax ?")
        other.type("accepter")
        other.hears("reading", exam=child)
        other.type("signer thorax normal")
        other.hears("signed", exam=child)
        reader.hears("heard", event="ChildRead")
        self.assertIn("thorax normal", self.look("exam", child))
        reader.type("signer tête et thorax normaux")
        reader.hears("signed", exam=exam, code="ok")
        self.assertIn("  | tête et thorax normaux", self.look("exam", exam))

    def test_4_why_nobody_reads_it_is_told(self):
        exam = self.ready("D4")
        self.assertRegex(self.look("why", exam),
                         rf"{exam} has been waiting since .*no reader has a session open")
        reader = self.open("read", "--person", "103")
        reader.hears("offered", exam=exam)
        reader.type("decliner competence")
        reader.hears("decline_offer", exam=exam)
        readers = json.loads(self.look("why", exam, "--json"))["waits"]["readers"]
        self.assertEqual(list(readers.values()), [["lecteur os Lyon"]])
        self.assertIn("lecteur os Lyon", self.look("why", exam))
        reader.type("pause")
        reader.hears("mode", mode="en pause")

    @pytest.mark.short
    # domain R10
    def test_5_support_sees_no_clinical_text(self):
        exam = self.submit("D5", "--procedure", "TDM secret")
        seen = self.look("-C", self.nodes.path("people", "402-support-technique.toml"),
                         "--json", "exam", exam, config=None)
        self.assertNotIn("secret", seen)
        self.nodes.vigie("-C", self.nodes.path("people", "402-support-technique.toml"),
                         "watch", "--count", "1", config=None, code=77)

    def test_6_a_desk_of_another_role_is_refused(self):
        self.nodes.vigie("read", "--person", "501", "--seconds", "50", code=77)
        self.nodes.vigie("finding", "LYS-0001", "aidoc", "1", "--person", "101", code=77)

    # domain F15
    def test_7_a_call_is_taken_at_the_desk_that_stays_open(self):
        assistant = self.open("regulate", "--person", "404")
        self.nodes.vigie("submit", "-e", "ch-gap", "--phoned", "--procedure", "AVC", code=75)
        assistant.type("appel ch-gap CT head p1 0492001122 AVC probable")
        number = assistant.hears("submit")["exam"]
        row = self.exam(number)
        self.assertIn("phoned", row["flags"])
        self.assertEqual((row["urgency"], row["callback_phone"]), ("p1", "0492001122"))
        assistant.type("xyzzy")
        self.usage(assistant, "commande inconnue : xyzzy")

    def screen(self, person, verb):
        """Somebody's desk in a terminal."""
        file = next(name for name in os.listdir(self.nodes.path("people"))
                    if name.startswith(person + "-"))
        screen = Screen(self.nodes, verb, person=file.removesuffix(".toml"))
        self.addCleanup(screen.end)
        self.addCleanup(demo.stop, screen.process)  # unlike a kill, this closes its session
        screen.sees("session ouverte")
        return screen

    def test_8_two_exams_become_one_once_both_were_shown(self):
        first, second = self.submit("D8A"), self.submit("D8B")
        regulator = self.screen("201", "regulate")
        regulator.type(f"meme-patient {first} {second}\r")
        shown = regulator.sees("c'est un seul examen")
        self.assertEqual(self.exam(first)["state"], "REQUESTED")
        regulator.type(f"meme-patient {first} {second}\r")
        regulator.sees("ordre relié", shown)
        self.assertEqual(self.exam(first)["state"], "CANCELLED")

    def test_9_a_request_is_told_as_people_speak_and_one_line_is_done_at_a_time(self):
        exam = self.submit("D9", "--age", "child", "--region", "head", "--procedure", "TDMC^Scanner crâne^L")
        regulator = self.screen("201", "regulate")
        regulator.sees(f"demande : {exam} p2 ENFANT Scanner crâne, ch-gap")
        self.submit("D9B", "--procedure", "TDM genou gauche ^é")
        regulator.sees("TDM genou gauche ^é, ch-gap")
        regulator.type("prendre\r")
        regulator.sees("plusieurs demandes, prendre laquelle ?")
        regulator.type("prendre D9\r")
        regulator.sees(f"prise : {exam}")
        regulator.type("liste\rrenoncer\r")  # at once, as nobody types
        regulator.sees("rien n'est fait : plusieurs lignes sont venues d'un coup")
        self.assertEqual(self.exam(exam)["state"], "IN_REGULATION")
        regulator.type("accepter AVC-TDM p2\r")
        regulator.sees(f"{exam} : AVC-TDM v3, p0 (protocole vital, toujours p0)")

    # domain F9
    def test_9a_what_is_added_to_a_withdrawn_report_becomes_the_next_one(self):
        exam = self.ready("D9C")
        reader = self.screen("101", "read")
        reader.sees(f"examen proposé : {exam}")
        reader.type("accepter\r")
        reader.sees(f"lecture de {exam}")
        reader.type("libre\r")
        reader.sees(f"vous êtes libre, mais {exam} est encore en main")

        def write(words, told):
            at = len(reader.shown)
            for line in (words, ".", "oui"):
                reader.type(line + "\r")
                at = reader.sees("oui / non" if line == "." else told if line == "oui" else "termine", at)

        write("critique PAS de flux", "compte rendu signé")
        self.assertEqual(self.exam(exam)["reports"][-1]["text"], "PAS de flux")
        reader.type(f"dire {exam} au Dr Blanc il opère\r")
        reader.sees("dit à Dr Blanc par ")
        write(f"retracter {exam} un autre patient", f"rectifier {exam} TEXTE")
        write(f"completer {exam} flux normal", f"rectifier {exam} le reprend")
        reader.type(f"rectifier {exam}\r")
        shown = reader.sees("ce texte était : addendum")
        reader.type("oui\r")
        reader.sees("rectification du compte rendu", shown)
        self.assertEqual([report["kind"] for report in self.exam(exam)["reports"]],
                         ["final", "withdrawal", "correction"])


if __name__ == "__main__":
    demo.main()
