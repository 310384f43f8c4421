"""A desk at a terminal: what people paste arrives whole, what happens meanwhile does not disturb what they
type, and nothing is signed before they have seen it. From a pipe it goes as programs are used to."""
import json
import os
import re
import signal
import subprocess
import termios
from datetime import date
from typing import Any

import pytest

from federation import wait_until
from hospitals import messages
from support.case import EndToEnd
from support.nodes import Nodes
from support.terminal import PERSON, Screen

pytestmark = pytest.mark.waits

REGULATOR = "201-regulateur-1"
REPORT = ["INDICATION : douleur aiguë", "", "\tTDM sans injection.", "z" * 4848 + "fin", ".", "rendre"]
REPORT += [f"Ligne {i} : œdème, 80 µmol/L" for i in range(7, 60)] + ["CONCLUSION : appendicite."]


class Typing(EndToEnd):
    nodes: Nodes

    @classmethod
    def setUpClass(cls) -> None:
        cls.nodes = Nodes("lyon", "bordeaux", "marseille")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.start()

    def ready(self, order: str) -> str:
        rows = self.nodes.rows("submit", "-e", "ch-gap", "-o", order, "--region", "abdomen_pelvis")
        exam: str = rows[0]["exam"]
        self.nodes.vigie("regulate", "--auto", "--count", "1", "--think-seconds", "0")
        self.nodes.vigie("acquire", "--auto", "--count", "1", "--acquire-seconds", "0")
        return exam

    def exam(self, number: str) -> dict[str, Any]:
        self.nodes.catch_up()
        row: dict[str, Any] = json.loads(self.nodes.vigie("exam", number, "--json"))
        return row

    def signed(self, number: str) -> str:
        return str(self.exam(number)["reports"][-1]["text"])

    def reading(self, order: str) -> tuple[Screen, str]:
        screen = Screen(self.nodes, "read")
        self.addCleanup(screen.end)
        screen.sees("session ouverte")
        exam = self.ready(order)
        screen.sees(f"examen proposé : {exam}")
        screen.type("acc\t\r")
        screen.sees(f"lecture de {exam}")
        return screen, exam

    @pytest.mark.short
    def test_a_pasted_report_is_signed_whole_once_it_is_confirmed(self) -> None:
        screen, exam = self.reading("T1")
        screen.type("signer ")
        screen.paste("\r\n".join(REPORT) + "\r\n")
        screen.sees("60 lignes")
        screen.type("Signé : é")
        self.nodes.vigie("duty", "--say", f"retirer {exam} injoignable")
        above = screen.sees("n'est plus en main")
        screen.sees("Signé : é", above)  # whole, below what happened
        screen.write_line("quipe de nuit")
        screen.type(".\r")
        screen.sees("61 lignes", above)
        self.assertEqual(self.exam(exam)["reports"], [])
        screen.type("oui\r")
        screen.sees("compte rendu signé")
        self.assertEqual(self.signed(exam), "\n".join([*REPORT, "Signé : équipe de nuit"]))
        screen.type("quitter\r")
        self.assertEqual(screen.process.wait(20), 0)
        self.assertEqual(termios.tcgetattr(screen.terminal), screen.modes)

    def test_a_text_outlives_the_terminal_that_it_was_begun_at(self) -> None:
        first, exam = self.reading("T3")
        first.type("critique\r")
        first.sees("tapez-le ou collez-le")
        first.write_line("Hématome extradural")
        state_folder = self.nodes.path("state", "vigie")
        wait_until("the text", lambda: os.path.isdir(state_folder) and any(
            name.endswith(".texts.json") for name in os.listdir(state_folder)))
        self.assertEqual([os.stat(os.path.join(state_folder, name)).st_mode & 0o77
                          for name in os.listdir(state_folder)], [0])
        first.type("sous tensio")  # a line without an end
        first.sees("sous tensio")
        first.hang_up("n")
        again = Screen(self.nodes, "read")
        self.addCleanup(again.end)
        again.sees(f"{exam} : un texte écrit ici n'est pas confirmé")
        again.sees(f"{exam} est devant vous")
        again.type("signer\r")  # it stays the critical result that it was
        again.sees("  | Hématome extradural\n  | sous tension")
        again.type("oui\r")
        again.sees("compte rendu signé")
        self.assertEqual(self.signed(exam), "Hématome extradural\nsous tension")
        self.assertEqual(self.exam(exam)["critical"], "CRITIQUE")
        wait_until("the text to be gone", lambda: os.listdir(state_folder) == [])

    def test_what_may_mean_something_else_is_asked(self) -> None:
        screen, exam = self.reading("T2")
        screen.type("rendre scanner normal\r")
        screen.sees("Un compte rendu ? signer")
        screen.type("renoncer\rrenoncer\r")  # at once: pasted, where a terminal does not say so
        screen.sees("rien n'est fait : un texte est collé")
        screen.type("critique Hématome extradural\r")
        screen.sees("RÉSULTAT CRITIQUE, de")
        self.assertEqual(self.exam(exam)["state"], "READING")
        screen.type(".\r")
        screen.sees("oui / non / modifier")
        screen.type("oui\r")
        screen.sees("compte rendu signé")
        self.assertEqual(self.signed(exam), "Hématome extradural")

    def test_a_program_signs_a_line_a_text_or_a_file(self) -> None:
        file = self.nodes.path("report.txt")
        reader = self.desk(self.nodes, "read", "--person", "105", "--report", file)
        reader.hears("attached")

        def read(order: str) -> str:
            exam = self.ready(order)
            reader.hears("offered", exam=exam)
            reader.type("accepter")
            reader.hears("reading", exam=exam)
            return exam

        def refuses(part: str) -> None:
            wait_until(part, lambda: any(part in row.get("text", "") for row in reader.said))

        exam = read("P1")
        with open(file, "wb") as out:
            out.write("hématome".encode("latin-1"))
        reader.type("signer")
        refuses("Windows-1252")
        with open(file, "wb") as out:
            out.write("\ufeffhématome\r\n\r\nopéré\r\n".encode())
        reader.type("signer")
        reader.hears("signed", exam=exam)
        self.assertEqual(self.signed(exam), "hématome\n\nopéré")
        exam = read("P2")
        reader.type("signer")
        refuses("est ce que vous avez signé pour")
        reader.type("signer rien à signaler")
        reader.hears("signed", exam=exam)
        self.assertEqual(self.signed(exam), "rien à signaler")
        reader.type(f"completer {exam}\nun\n\n  deux\n.")
        reader.hears("revise_report", exam=exam)
        self.assertEqual(self.signed(exam), "un\n\n  deux")
        self.assertEqual((self.exam(exam)["accessions"], self.exam(exam)["studies"]), ([], []))

    def test_a_persons_file_is_that_person(self) -> None:
        own = self.nodes.path("people", PERSON + ".toml")
        output = self.nodes.vigie("-C", own, "--json", "read", config=None)
        who = {json.loads(line)["who"] for line in output.splitlines()}
        self.assertEqual(who, {"lecteur abdomen Bordeaux"})
        self.nodes.vigie("-C", own, "read", "--person", "101", config=None, code=78)
        self.nodes.vigie("-C", own, "regulate", "--seconds", "50", config=None, code=77)  # no regulator

    def test_a_command_in_another_encoding_is_not_run(self) -> None:
        self.nodes.vigie("duty", "--say", "absent 101 malade, rentr\udce9", code=65)  # a byte of Latin-1


class Risks(EndToEnd):
    """What the regulator's console asks before it gives a protocol."""
    nodes: Nodes
    ASKS = "La même ligne encore"

    @classmethod
    def setUpClass(cls) -> None:
        cls.nodes = Nodes("lyon", "bordeaux", "marseille")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.start()

    def order(self, number: str, allergy: str = "", day: str = "20260101", act: str = "Scanner") -> str:
        message = messages.message(
            "ORM^O01", messages.patient(number, {5: f"ESSAI^{number}", 7: f"{date.today().year - 36}0403"}),
            *([f"AL1|1|DA|^{allergy}"] if allergy else []), f"ORC|NW|{number}",
            messages.segment("OBR", {1: "1", 2: number, 4: f"TDM^{act}", 24: "CT"}), msh={7: day})
        with open(self.nodes.path("order.hl7"), "w", encoding="utf-8") as file:
            file.write(message)
        exam: str = self.nodes.rows("submit", "-e", "ch-gap", "--hl7", file.name)[0]["exam"]
        self.nodes.catch_up()
        return exam

    def protocol(self, exam: str) -> str:
        self.nodes.catch_up()
        return str(json.loads(self.nodes.vigie("exam", exam, "--json"))["protocol"])

    def open_terminal(self) -> None:
        self.screen = Screen(self.nodes, "regulate", person=REGULATOR)
        self.addCleanup(self.screen.end)
        self.screen.sees("session ouverte")

    def enter(self, line: str, awaited: str) -> str:
        start = len(self.screen.shown)
        self.screen.type(line + "\r")
        end = self.screen.sees(awaited, start)
        return self.screen.shown[start:end]

    def claim(self, exam: str) -> str:
        self.screen.sees(exam)
        self.enter(f"prendre {exam}", f"prise : {exam}")
        return exam

    def test_an_ordinary_order_asks_nothing(self) -> None:
        self.open_terminal()
        for number, allergy in (("R1", ""), ("R2", "aucune")):
            exam = self.claim(self.order(number, allergy))
            self.enter("accepter abdo-tdm", f"{exam} : ABDO-TDM")
            self.enter(f"reviser {exam} crane-tdm : erreur", "protocole révisé")
        self.assertNotIn(self.ASKS, self.screen.shown)

    @pytest.mark.short
    def test_an_allergy_is_confirmed_for_each_patient(self) -> None:
        self.open_terminal()
        for number in ("R3", "R4"):
            exam = self.claim(self.order(number, "iode"))
            warning = self.enter("accepter abdo-tdm", self.ASKS)
            self.assertRegex(warning, "(?is)injection prévue.*allergie : iode")
            self.assertEqual(self.protocol(exam), "")
            self.enter("accepter abdo-tdm", f"{exam} : ABDO-TDM")

    def test_a_revision_that_adds_contrast_is_confirmed(self) -> None:
        self.open_terminal()
        exam = self.claim(self.order("R5", "iode"))
        self.enter("accepter crane-tdm", f"{exam} : CRANE-TDM")
        self.assertIn("iode", self.enter(f"reviser {exam} abdo-tdm : erreur", self.ASKS))
        self.assertEqual(self.protocol(exam), "CRANE-TDM v2")
        self.enter(f"reviser {exam} abdo-tdm : erreur", "protocole révisé")

    def test_a_revision_for_another_region_is_confirmed(self) -> None:
        self.open_terminal()
        exam = self.claim(self.order("R20", act="Scanner du crane"))
        self.enter("accepter crane-tdm", f"{exam} : CRANE-TDM")
        self.assertIn("est pour", self.enter(f"reviser {exam} membre-tdm : erreur", self.ASKS))
        self.enter(f"reviser {exam} membre-tdm : erreur", "protocole révisé")

    def test_an_answer_is_judged_with_its_question(self) -> None:
        self.open_terminal()
        hospital = self.desk(self.nodes, "hospital", "--person", "501")
        for number, question, is_risk in (("R6", "Grossesse exclue ?", True), ("R7", "Allergie ?", False)):
            exam = self.claim(self.order(number))
            self.enter(f"question {question}", "question posée")
            hospital.type(f"repondre {exam} Non")
            self.screen.sees(f"{exam} : Non")
            self.claim(exam)
            if is_risk:
                self.assertIn(f"{question} Non", self.enter("accepter abdo-tdm", self.ASKS))
            self.enter("accepter abdo-tdm", f"{exam} : ABDO-TDM")

    def test_a_risk_that_arrives_after_the_warning_is_shown_too(self) -> None:
        self.open_terminal()
        exam = self.claim(self.order("R8", "latex"))
        self.enter("accepter abdo-tdm", self.ASKS)
        self.order("R8", "gadolinium", "20260102")
        self.screen.sees("gadolinium")
        warning = self.enter("accepter abdo-tdm", self.ASKS)
        self.assertRegex(warning, "(?s)a changé.*injection prévue.*gadolinium")
        self.enter("accepter abdo-tdm", f"{exam} : ABDO-TDM")

    def test_programs_are_not_asked(self) -> None:
        exam = self.order("R9", "iode")
        self.nodes.vigie("regulate", "--auto", "--count", "1", "--think-seconds", "0")
        self.assertNotEqual(self.protocol(exam), "")
        piped = [self.nodes.program("vigie"), "-C", self.nodes.person(201), "regulate"]
        subprocess.run(piped, input=f"reviser {exam} abdo-tdm : erreur\n", text=True, timeout=60, check=True,
                       stdout=subprocess.DEVNULL)
        self.assertEqual(self.protocol(exam), "ABDO-TDM v3")
        exam = self.order("R10", "iode")
        program = self.desk(self.nodes, "regulate")
        program.type(f"prendre {exam}")
        program.hears("claimed", exam=exam)
        program.type("accepter abdo-tdm")
        program.hears("accepted", exam=exam)


class OffDuty(EndToEnd):
    """The console rings if the reader goes off duty without having asked for it."""

    ABSENCE_ALERT = "\aVOUS ÊTES NOTÉ ABSENT"

    def setUp(self) -> None:
        self.nodes = self.federation("lyon", "bordeaux", "marseille")
        self.nodes.set_rules(offer_timeout="2 s", offer_timeout_p0="2 s")
        # Without `site`, the node finds the reader's centre.
        self.nodes.edit(f"people/{PERSON}.toml", (r'(?m)\A([^\[]*)^site = .*\n', r"\1"))
        self.nodes.start()
        self.screen = Screen(self.nodes, "read")
        self.addCleanup(self.screen.end)
        self.wait_for("free")

    def wait_for(self, state: str) -> None:
        wait_until(f"the reader to be {state}", lambda: any(
            re.search(rf'vigie_readers\{{.*state="{state}".*\}} 1', self.nodes.http(site, "/metrics"))
            for site in self.nodes.sites))

    def set_away(self) -> None:
        self.nodes.vigie("duty", "--say", "absent 105 injoignable")

    def test_it_alerts_for_a_missed_offer_and_the_duty_head_but_not_for_a_pause(self) -> None:
        seen = 0
        for command in ("pause", "absent", "libre"):
            self.screen.type(command + "\r")
            seen = self.screen.sees("vous êtes ", seen)
        self.set_away()
        seen = self.screen.sees(self.ABSENCE_ALERT + " (injoignable)")
        self.assertEqual(self.screen.shown.count("\a"), 1)
        self.screen.type("libre\r")
        self.nodes.vigie("submit", "-e", "ch-gap", "-o", "O1", "--region", "abdomen_pelvis")
        self.nodes.vigie("regulate", "--auto", "--count", "1", "--think-seconds", "0")
        self.nodes.vigie("acquire", "--auto", "--count", "1", "--acquire-seconds", "0")
        self.screen.sees(self.ABSENCE_ALERT + " (OFFRE MANQUÉE)", seen)
        self.assertEqual(self.screen.shown.count(self.ABSENCE_ALERT), 2)

    def test_it_alerts_after_a_gap(self) -> None:
        self.screen.type("libre\r")
        self.screen.sees("vous êtes ")
        self.screen.process.send_signal(signal.SIGSTOP)
        for site in self.nodes.sites:  # closes the connection, which would buffer the event
            self.nodes.stop(site)
        self.nodes.start()
        self.set_away()
        self.screen.process.send_signal(signal.SIGCONT)
        self.screen.sees(self.ABSENCE_ALERT)
        self.wait_for("away")

    def test_a_handover_console_is_not_available_for_offers(self) -> None:
        self.screen.process.kill()
        self.desk(self.nodes, "handover", "--person", "105")
        self.wait_for("away")


class Ending(EndToEnd):
    """What a program has signed at a desk, and ends, where nobody leads."""

    def setUp(self) -> None:
        self.nodes = self.federation("lyon", "bordeaux", "marseille")
        self.nodes.start()
        self.exam = self.nodes.rows("submit", "-e", "ch-gap", "-o", "E1")[0]["exam"]
        self.nodes.catch_up()
        self.own = self.nodes.path("people", PERSON + ".toml")
        self.reads = [self.nodes.program("vigie"), "-C", self.own, "--json", "read"]

    def test_it_ends_once_the_centre_keeps_the_text(self) -> None:
        for site in ("lyon", "marseille"):
            self.nodes.stop(site)
        ended = subprocess.run(self.reads, input=f"tardif {self.exam} rien à signaler", timeout=60,
                               capture_output=True, text=True, check=False)  # a line without an end
        self.assertEqual(ended.returncode, 0, ended.stdout + ended.stderr)
        wait_until("the text on the disk of Bordeaux",
                   lambda: self.nodes.metric("bordeaux", "vigie_reports_kept") == 1)
        submits = [self.reads[0], "-C", self.nodes.path("client.toml"), "--patience", "2", "submit"]
        refused = subprocess.run([*submits, "-e", "ch-gap", "-o", "E2"], capture_output=True, text=True,
                                 check=False)
        self.assertIn("Nothing was accepted", refused.stderr)

    def test_what_no_centre_keeps_is_given_back(self) -> None:
        reader = subprocess.Popen(self.reads, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                  stderr=subprocess.PIPE, text=True)
        self.addCleanup(reader.wait)
        self.addCleanup(reader.kill)
        assert reader.stdin and reader.stdout
        next(line for line in reader.stdout if json.loads(line)["op"] == "attached")
        for site in self.nodes.sites:
            self.nodes.running[site].kill()
        reader.stdin.write(f"tardif {self.exam} œdème, 80 µmol/L\naide\n")
        reader.stdin.flush()
        next(line for line in reader.stdout if json.loads(line)["op"] == "help")  # it has read both
        reader.terminate()
        _, given_back = reader.communicate(timeout=30)
        self.assertEqual(reader.returncode, 75)
        self.assertIn(f"{self.exam} : aucun centre ne dit avoir ce texte", given_back)
        self.assertIn("œdème, 80 µmol/L", given_back)
