"""What a hospital's system receives from real nodes: the signed text in its character set, the side,
critical results, the end of every order, retries and resends. Messages are decoded by python3-hl7."""
import re
import subprocess

import pytest

from federation import wait_until
from support.hl7.reports import FEED, TIMEOUT, Guard, observations, order, text_of, value
from support.terminal import Screen

pytestmark = pytest.mark.waits


class Reports(Guard):
    def test_a_program_is_warned_and_the_hospital_reads_that_form(self):
        self.nodes.start()
        exam = self.send(order("R1", procedure="TDM du rein gauche", charset="8859/15"))
        reader = self.reading(exam)
        reader.type("signer {\\rtf1\\ansi Normal}")
        reader.hears("refused", TIMEOUT, why="rich_text")
        reader.type("signer Rein droit : kystes 4\v5¾ cm, œde\u0300me ↓. Conclusion :")
        shown = reader.hears("warning", TIMEOUT, warning="altered")["text"]
        self.assertEqual(shown, "Rein droit : kystes 4\n5 3/4 cm, œdème (en baisse). Conclusion :")
        for warning in ("opposite_side", "empty_conclusion"):
            reader.hears("warning", TIMEOUT, warning=warning)
        reader.hears("refused", TIMEOUT, why="side_unconfirmed")
        reader.type(f"confirmer-cote {exam}")
        (report,) = self.hospital.about("R1")
        self.assertEqual((text_of(report), value(report, "MSH", 18)), (shown, "8859/15"))
        self.assertEqual(value(report, "OBR", 46), "L^Gauche^HL70495")
        reader.type(f"completer {exam} un\u2028deux")
        self.assertTrue(text_of(self.hospital.about("R1", 2)[1]).startswith("ADDENDUM\nun\ndeux\n"))

    @pytest.mark.short
    def test_every_kind_of_report_can_be_critical(self):
        self.nodes.start()
        exam = self.send(order("C1"))
        reader = self.reading(exam)
        steps = [("preliminaire-critique AAA rupture", "AAA"), ("preliminaire stable", ""),
                 ("signer Normal", ""), (f"completer-critique {exam} EP embolie", "EP"),
                 (f"rectifier {exam} Embolie droite", "EP"),
                 (f"rectifier-non-critique {exam} Normal enfin", ""),
                 (f"rectifier-critique {exam} PNO air", "PNO")]
        for count, (line, finding) in enumerate(steps, 1):
            reader.type(line)
            report = self.hospital.about("C1", count)[-1]
            self.assertEqual(str(observations(report, "FT")[0][8]), "AA" if finding else "", line)
            named = [str(segment[5]) for segment in observations(report, "ST")
                     if "RESULTAT_CRITIQUE" in str(segment)]
            self.assertEqual(named, [f"RÉSULTAT CRITIQUE : {finding}"] if finding else [], line)

    def test_a_rejected_report_is_retried_and_support_can_resend_it(self):
        self.nodes.start()
        self.hospital.rejections["L1"] = [("AE", "206"), ("CR", "101"), ("AA", "204|E")]
        exam = self.send(order("L1"))
        self.reading(exam).type("signer Normal")
        self.settles(exam, "failed")
        self.assertEqual(len({str(message) for message in self.hospital.about("L1", 3)}), 1)
        for count in (4, 5):  # the second time it was acknowledged already
            self.nodes.vigie("resend", exam)
            self.assertEqual(text_of(self.hospital.about("L1", count)[-1]), "Normal")
            self.reaches(exam, "delivered", lambda row: row["state"] == "DELIVERED")
        self.assertEqual(len({value(message, "MSH", 10) for message in self.hospital.about("L1")}), 3)

    def test_a_learned_character_set_survives_a_restart(self):
        self.nodes.start()
        self.nodes.vigie("duty", "--say", f"abandonner {self.send(order('S1', charset=''))} essai")
        self.hospital.about("S1")
        self.settles("S1")
        self.restart()
        self.reading(self.send(order("S2", name="ROUX^Paul", charset=""))).type("signer Lésion")
        (report,) = self.hospital.about("S2")
        self.assertEqual((value(report, "MSH", 18), text_of(report)), ("8859/1", "Lésion"))


class Console(Guard):
    sites = ("lyon", "bordeaux", "marseille")

    def test_a_reader_sees_the_change_the_read_back_and_the_current_report(self):
        self.nodes.start()
        screen = Screen(self.nodes, "read")
        self.addCleanup(screen.end)
        screen.sees("session ouverte")
        exam = self.send(order("V1", procedure="TDM du rein gauche", charset="8859/1"), "marseille")
        self.make_ready()
        at = screen.sees(">>> CÔTÉ GAUCHE <<<")

        def types(line, seen):
            nonlocal at
            screen.type(line + "\r")
            at = screen.sees(seen, at)

        types("accepter", f"lecture de {exam}")
        types("signer Kyste du rein gauche ≥ 3 cm", "termine |")
        types(".", "  | Kyste du rein gauche >= 3 cm")
        self.send(order("V1", "XO", "TDM du rein droit", charset="8859/1"), "marseille")
        at = screen.sees("gauche → droit", screen.sees(">>> CÔTÉ DROIT <<<", at))
        types("oui", "vu / non")
        types("confirmer", "rien n'est envoyé : la demande a été modifiée")
        types("vu", "confirmer / non")
        types("oui", "ne citent que l'autre côté ; confirmer")
        self.reaches(exam, "acknowledged", lambda row: "unacked_change" not in row["flags"])
        self.assertEqual(self.nodes.ask("exam", exam)["reports"], [])
        types("confirmer", "compte rendu signé")
        (report,) = self.hospital.about("V1")
        self.assertEqual(text_of(report), "Kyste du rein gauche >= 3 cm")
        self.assertEqual(value(report, "OBR", 4), "T1^TDM du rein droit^L")
        self.assertEqual(value(report, "OBR", 46), "R^Droit^HL70495")
        types(f"rectifier {exam}", "  | Kyste du rein gauche >= 3 cm")
        at = screen.sees("confirmer / non", at)
        types("retaper", "tapez-le ou collez-le")
        screen.write_line("Kyste du rein droit de 3 cm")
        types(".", "REMPLACE tout")
        types("oui", "rectification du compte rendu")
        self.assertEqual(text_of(self.hospital.about("V1", 2)[1]), "Kyste du rein droit de 3 cm")

    def test_another_centre_delivers_in_the_learned_character_set(self):
        self.nodes.edit("directory.toml",
                        (r'(name = "ch-gap"\n(?:.+\n)*?doors = ).*', r'\1["lyon", "bordeaux"]'))
        self.nodes.start()
        self.nodes.catch_up()
        first = self.send(order("D1", charset=""), "bordeaux")
        exam = self.send(order("D2", name="ROUX^Paul", charset=""), "bordeaux")
        self.nodes.vigie("duty", "--say", f"attente {first} plus tard")
        self.reading(exam).type("signer Lésion")
        self.assertEqual(value(self.hospital.about("D2")[0], "MSH", 18), "8859/1")
        self.reaches(exam, "sent by lyon", lambda row: row["deliveries"][0]["owner"] == "lyon")

    def test_the_reader_who_asked_is_shown_the_opinion(self):
        self.nodes.start()
        exam = self.send(order("O1"), "marseille")
        reader = self.reading(exam)
        reader.type(f"avis {exam} est-ce un abcès ?")
        colleague = self.desk(self.nodes, "read", "--person", "105")
        self.assertEqual(colleague.hears("question", TIMEOUT, parent=exam)["text"], "est-ce un abcès ?")
        colleague.type("accepter")
        colleague.hears("reading", TIMEOUT)
        colleague.type("signer Oui, à drainer")
        reader.hears("opinion", TIMEOUT, parent=exam, question="est-ce un abcès ?", text="Oui, à drainer")


class Endings(Guard):
    def notices(self, exam, number):
        """ORC-1 and the reason of each message, once the ledger is settled."""
        self.settles(exam)
        return [(value(message, "ORC", 1), value(message, "ORC", 16).lstrip("^"))
                for message in self.hospital.about(number)]

    def begun_and_cancelled(self, number):
        exam = self.send(order(number))
        self.regulate()
        self.send(order(number, "SC").replace(f"ORC|SC|{number}".encode(), f"ORC|SC|{number}|||IP".encode()))
        self.send(order(number, "CA"))
        self.assertEqual(value(self.hospital.about(number)[0], "ORC", 1), "UC")
        return exam

    def test_the_hospital_is_notified_once_whoever_ends_the_order(self):
        self.nodes.start()
        exam = self.send(order("E1"))
        regulator = self.desk(self.nodes, "regulate")
        regulator.hears("attached", TIMEOUT)
        regulator.type(f"prendre {exam}")
        regulator.hears("claimed", TIMEOUT)
        regulator.type("refuser déjà fait hier")
        self.assertEqual(self.notices(exam, "E1"), [("OC", "déjà fait hier")])
        regulator.end()
        exam = self.send(order("E2"))
        self.send(order("E2", "CA"))
        self.assertEqual([control for control, _ in self.notices(exam, "E2")], ["CR"])
        exam = self.send(order("E3").replace(b"|CT\r", b"|US\r"))
        self.assertEqual([control for control, _ in self.notices(exam, "E3")], ["OC"])
        exam = self.begun_and_cancelled("E4")
        self.nodes.vigie("duty", "--say", f"annuler {exam} accord")
        self.assertEqual([control for control, _ in self.notices(exam, "E4")], ["UC", "CR"])
        self.assertEqual(len(self.hospital.received), 5, "no notice came twice")

    def test_a_cancel_that_is_refused_is_followed_by_the_report(self):
        self.nodes.start()
        exam = self.begun_and_cancelled("K1")
        self.nodes.vigie("duty", "--say", f"maintenir {exam} images faites")
        self.send(order("K1", "SC").replace(b"ORC|SC|K1", b"ORC|SC|K1|||CM").replace(b"SC-K1", b"CM-K1"))
        self.nodes.vigie("read", "--auto", "--count", "1", "--read-seconds", "0")
        self.assertEqual([control for control, _ in self.notices(exam, "K1")], ["UC", "RE"])

    @pytest.mark.short
    def test_an_ending_is_still_sent_after_a_restart(self):
        self.nodes.start()
        self.hospital.is_silent = True
        exam = self.send(order("A1"))
        self.nodes.vigie("duty", "--say", f"abandonner {exam} patient transféré")
        self.nodes.stop("lyon")
        self.hospital.is_silent = False
        self.nodes.start()
        self.assertEqual(self.notices(exam, "A1")[-1], ("OC", "patient transféré"))


class Recipients(Guard):
    def check(self):
        ran = subprocess.run([self.nodes.program("vigied"), "--check", self.nodes.settings("lyon")],
                             capture_output=True, text=True, timeout=TIMEOUT, check=False)
        return ran.returncode, ran.stderr

    def test_a_feed_that_is_nobodys_recipient_is_refused_but_its_node_starts(self):
        remedy = f'recipients = ["{FEED}"]'
        self.assertEqual(self.check(), (0, ""))
        self.nodes.edit("directory.toml", (re.escape(remedy), "recipients = []"))
        self.assertEqual(self.check()[0], 78)
        self.assertIn(remedy, self.check()[1])
        self.nodes.vigie("feed", "test", FEED, code=78)
        self.assertEqual(self.hospital.received, [])
        self.nodes.start()
        wait_until("the error", lambda: re.search(r"error.*reports_not_routed", self.nodes.log("lyon")))
        for words in ((), (self.nodes.settings("lyon"),)):
            self.assertIn(remedy, self.nodes.vigie("doctor", *words, code=75))

    def test_a_change_of_the_live_directory_is_checked(self):
        self.nodes.start()
        self.nodes.edit("lyon/site.toml", (r"(?m)^directory = .*\n", ""))  # as install.md advises
        live = self.nodes.vigie("directory", "show").replace(f'["{FEED}"]', '["dpi"]')
        with open(self.nodes.path("edited.toml"), "w", encoding="utf-8") as file:
            file.write(live)
        self.nodes.vigie("directory", "apply", self.nodes.path("edited.toml"))
        wait_until("the error", lambda: "feed=dpi" in self.nodes.log("lyon"), TIMEOUT)
        code, output = self.check()
        self.assertEqual(code, 78)
        self.assertIn("dpi is a recipient of ch-gap, but this centre has no [[feed]]", output)
